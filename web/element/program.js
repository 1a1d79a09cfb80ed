// Loads and starts the "program", the playground's WebAssembly module, once for all elements on the page.

import { fetchWasm, loadScript } from "./loader.js";
import { instances, setRules } from "./sheets.js";
import { beforeRender } from "./translation.js";

/** @typedef {typeof import("./web.js")} Web */

/** @type {Promise<Web> | undefined} */
let program;
/**
 * The panic message, if the program has crashed. Nothing starts after that.
 * @type {string | undefined}
 */
export let panicMessage;
/**
 * The crash texts by language, fetched in advance because a crashed program cannot be called.
 * @type {Record<string, string[]>}
 */
export const panicTexts = {};

/** @type {(value?: unknown) => void} */
let resolveProgramRequested;
/** Resolves once any element has asked for the program. */
export const programRequested = new Promise((resolve) => (resolveProgramRequested = resolve));

export function loadProgram() {
  resolveProgramRequested();
  program ??= instantiateProgram();
  // After a failure, the next call tries again.
  program.catch(() => (program = undefined));
  return program;
}

async function instantiateProgram() {
  /** @type {[Web, Response, { default: string }]} */
  const [web, wasm, styles] = await Promise.all([
    loadScript("bindings.js"),
    fetchWasm("web_bg.wasm"),
    loadScript("styles.js"),
  ]);
  // Set the style rules now, so that the browser parses them while the program is still downloading.
  setRules(styles.default);
  await web.default({ module_or_path: wasm });
  web.onRender(beforeRender);
  // All elements share the memory, which a panic leaves inconsistent.
  web.onPanic((reason) => {
    panicMessage = reason;
    for (const instance of instances) instance.onPanic(reason);
  });
  return web;
}

/**
 * Loads a language's texts into the program.
 * @param {string} lang
 */
export async function loadTexts(lang) {
  const [web, texts] = await Promise.all([loadProgram(), loadScript(`texts.${lang}.js`)]);
  web.installTexts(lang, texts.default);
  panicTexts[lang] ??= web.stoppedWords(lang);
}
