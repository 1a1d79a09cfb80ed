// The files of the experiments, which lie beside `lesson.js` only when the build joins them.

declare module "*experiments.js" {}
declare module "*experiments-figure.js" {}
declare module "*experiments-published.js" {}
declare module "*experiments.wasm.js" {
  const packed: string;
  export default packed;
}
