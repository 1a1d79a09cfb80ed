export default {
  vue: { compilerOptions: { isCustomElement: (tag) => tag === "raft-playground" } },
  nitro: { output: { publicDir: "out" } },
  telemetry: false,
};
