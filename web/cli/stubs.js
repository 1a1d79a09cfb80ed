// Stand-ins for the scripts in which the npm package wraps each WebAssembly file. Tools that follow imports fail if a
// file is missing, although only a bundle ever runs these scripts.

const MESSAGE =
  "To bundle the playground or to make a self-contained page, load raft-playground.js from the npm package, " +
  "in node_modules/raft-playground.";

export const STUB = `throw new Error(${JSON.stringify(MESSAGE)});\nexport default "";\n`;

/** @param {string} program A WebAssembly file's name. */
export const packedName = (program) => `packed.${program}.js`;

/** @param {string[]} files */
export const stubNames = (files) => files.filter((name) => name.endsWith(".wasm")).map(packedName);
