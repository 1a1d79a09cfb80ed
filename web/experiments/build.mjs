// The last step in building the experiments, for a folder that has `experiments.wasm`:
//
//     node build.mjs <folder>
//
// It writes the published curves, and a picture of each experiment in each language.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { pictures } from "./pictures.mjs";
import { readPublished } from "./published.mjs";

const [folder] = process.argv.slice(2);
const published = readPublished();
const credit = "// Figure 16, by Diego Ongaro, CC BY 4.0: https://creativecommons.org/licenses/by/4.0/";
writeFileSync(join(folder, "experiments-published.js"), `${credit}\nexport default ${JSON.stringify(published)};\n`);
const program = await WebAssembly.compile(readFileSync(join(folder, "experiments.wasm")));
for await (const [name, picture] of pictures(program, published)) writeFileSync(join(folder, name), picture);
