// Loads the program, its texts and the other scripts, once for all elements of the page.

import { namedFolder } from "./address.js";
import { addRules, lives } from "./styles.js";

/** @typedef {typeof import("./web.js")} Web */

/** @type {Promise<Web> | undefined} */
let program;
/**
 * The texts of each language that somebody reads: a file for the first picture, and one with all of them.
 * @type {Record<string, Promise<string>>[]}
 */
const texts = [{}, {}];
/**
 * The languages that somebody reads.
 * @type {Set<string>}
 */
const languages = new Set();
// Whether the second file of the program is wanted: then a language comes with all of its texts.
export let isWhole = false;
/**
 * Why the program has stopped for good: then nothing starts any more.
 * @type {string | undefined}
 */
export let stopped;
/**
 * What to say then, by language: asked for while the program still runs.
 * @type {Record<string, string[]>}
 */
export const stoppedWords = {};

/**
 * What scripts and presses need, once the second file of the program is there.
 * @type {typeof import("./steering.js")}
 */
export let steering;
// The last file that did not come, and what to do about it.
export let missing = "";

/**
 * How often a script did not come.
 * @type {Record<string, number>}
 */
const failures = {};

/**
 * @param {string} file
 * @param {unknown} reason
 */
function notLoaded(file, reason) {
  missing = `${file} could not be loaded (${reason}). If it is missing, copy all files of the playground into a folder ` +
    'of your site, and name that: <meta name="raft-playground" content="/folder/">.';
  return new Error(missing);
}

/**
 * Loads a script: from the folder that the page names, or else from where this script or a bundler knows it.
 * @template Module
 * @param {string} name
 * @param {() => Promise<Module>} load
 * @returns {Promise<Module>}
 */
export async function fetchScript(name, load) {
  const [folder, failed] = [namedFolder(), failures[name] ?? 0];
  try {
    return await (folder ? import(folder + name) : load()).catch((reason) => {
      if (!failed) throw reason;
      // Some browsers never ask for an address again after a failure. Only their message tells what a bundler has made of it.
      const address = /\bhttps?:\/\/[^\s?]+/.exec(reason)?.[0] ?? (folder ?? "./") + name;
      return import(address + "?again=" + failed);
    });
  } catch (reason) {
    failures[name] = failed + 1;
    throw notLoaded(name, reason);
  }
}

export const fetchSurroundings = () => fetchScript("surroundings.js", () => import("./surroundings.js"));
export const fetchFiles = () => fetchScript("files.js", () => import("./files.js"));
export const fetchScenario = () => fetchScript("scenario.js", () => import("./scenario.js"));
/** @param {string} lang */
export const fetchExamples = (lang) => fetchScript(`examples.${lang}.js`, () => import(`./examples.${lang}.js`)).catch(() => undefined);
export const fetchShare = () => fetchScript("share.js", () => import("./share.js"));

/**
 * Loads a WebAssembly file. Bundlers do not agree on how to copy such files, so a bundle has each packed into a script.
 * @param {string} file
 */
async function fetchProgram(file) {
  const { folder } = await fetchSurroundings();
  if (!folder) {
    const packed = await fetchScript(`packed.${file}.js`, () => import(`./packed.${file}.js`));
    const bytes = new Blob([Uint8Array.from(atob(packed.default), (letter) => letter.charCodeAt(0))]);
    return new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip")), { headers: { "content-type": "application/wasm" } });
  }
  const answer = await fetch(folder + file).catch((reason) => Promise.reject(notLoaded(folder + file, reason)));
  // Many servers answer with their home page for any address.
  const isPage = answer.headers.get("content-type")?.includes("html");
  if (!answer.ok || isPage) throw notLoaded(folder + file, answer.ok ? "it is a web page" : answer.status);
  return answer;
}

// One program for all.
export function load() {
  program ??= fetchScript("web.js", () => import("./web.js")).then(async (web) => {
    await web.start(fetchProgram);
    addRules(web.styleSheet());
    web.onLateStyle(addRules);
    web.onLate(() => {
      isWhole = true;
      const script = fetchScript("steering.js", () => import("./steering.js")).then((module) => (steering = module));
      return Promise.all([script, ...[...languages].map((lang) => installTexts(web, lang))]);
    });
    // All elements share the memory that the panic has left in disorder.
    web.onPanic((reason) => {
      stopped = reason;
      for (const life of lives) life.stopped(reason);
    });
    return web;
  });
  // The next call tries again.
  program.catch(() => (program = undefined));
  return program;
}

/**
 * Loads what the first picture does not need. Tells whether it is there.
 * @param {Web} web
 * @returns {Promise<boolean>}
 */
export function loadLate(web) {
  return new Promise((resolve) => web.loadLate(resolve));
}

/**
 * @param {string} lang
 * @param {boolean} isWhole
 */
export function fetchTexts(lang, isWhole) {
  const known = texts[Number(isWhole)];
  known[lang] ??= (
    isWhole
      ? fetchScript(`texts.${lang}.js`, () => import(`./texts.${lang}.js`))
      : fetchScript(`text.${lang}.js`, () => import(`./text.${lang}.js`))
  ).then((file) => file.default);
  known[lang].catch(() => delete known[lang]);
  return known[lang];
}

/**
 * Gives the program the texts of a language: those of the first picture, or all.
 * @param {Web} web
 * @param {string} lang
 */
export async function installTexts(web, lang, all = isWhole) {
  languages.add(lang);
  web.installTexts(lang, await fetchTexts(lang, all), all);
  stoppedWords[lang] ??= web.stoppedWords(lang);
}
