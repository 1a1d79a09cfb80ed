// Loads and starts the "program", the playground's WebAssembly module, once for all elements on the page.

import { fetchWasm, loadScript } from "./loader.js";
import { instances, setRules } from "../host/sheets.js";
import { beforeRender } from "../host/translation.js";

/** @typedef {typeof import("../web.js")} Web */

// A stack overflow is a `RangeError`, or an `InternalError` in Firefox.
const TRAP_NAMES = ["RuntimeError", "RangeError", "InternalError"];

/** @type {Promise<Web> | undefined} */
let program;
/**
 * The program, for callers that cannot wait. It is set before any element starts.
 * @type {Web}
 */
export let loadedProgram;
/**
 * The cause, if the program has crashed. Nothing starts after that.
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

/** @type {(value?: unknown) => void} */
let resolveProgramStopped;
/** Resolves if the program crashes. */
export const programStopped = new Promise((resolve) => (resolveProgramStopped = resolve));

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
  web.onPanic(stopProgram);
  watchForTraps(web);
  loadedProgram = web;
  return web;
}

/**
 * Stops all elements, because they share the memory, which a panic or a trap leaves inconsistent.
 * @param {string} reason
 */
export function stopProgram(reason) {
  // Any later fault is a consequence of the first.
  if (panicMessage) return;
  panicMessage = reason;
  for (const instance of instances) instance.onPanic(reason);
  resolveProgramStopped();
}

/**
 * Treats a trap, such as an access outside the memory, like a panic. It reaches the page as an uncaught error.
 * @param {Web} web
 */
function watchForTraps(web) {
  const idlePosition = web.stackPosition();
  const check = (/** @type {unknown} */ error) => {
    if (!(error instanceof Error && TRAP_NAMES.includes(error.name))) return;
    // The host page's own errors leave our stack alone. Wait, because its listeners can throw while the program runs.
    queueMicrotask(() => {
      if (web.stackPosition() !== idlePosition) stopProgram(String(error));
    });
  };
  // The command line runs the program without a window.
  globalThis.addEventListener?.("error", ({ error }) => check(error));
  globalThis.addEventListener?.("unhandledrejection", ({ reason }) => check(reason));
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
