// What the article needs, with everything inside.

import "./raft-playground.js";
import "./experiments.js";

const files = {
  "experiments-figure.js": () => import("./experiments-figure.js"),
  "experiments-published.js": () => import("./experiments-published.js"),
  async "experiments.wasm"() {
    const { default: packed } = await import("./packed.experiments.wasm.js");
    const bytes = new Blob([Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0))]);
    return new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip")));
  },
};
Object.assign(globalThis, { raftExperimentFiles: files });
