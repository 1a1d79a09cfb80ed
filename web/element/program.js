// Loads the program, its texts and the other scripts, once for all elements of the page.

import { addRules, elements } from "./styles.js";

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
 * How often a script did not come.
 * @type {Record<string, number>}
 */
const failures = {};

/**
 * Loads a script. Firefox never asks for the same address again after a failure, so the next try has another one.
 * @template Module
 * @param {string} name
 * @param {() => Promise<Module>} load
 * @returns {Promise<Module>}
 */
export async function fetchScript(name, load) {
  const failed = failures[name] ?? 0;
  try {
    return await (failed ? import(/* @vite-ignore */ /* webpackIgnore: true */ `./${name}?again=${failed}`) : load());
  } catch (reason) {
    failures[name] = failed + 1;
    throw reason;
  }
}

export const fetchFiles = () => fetchScript("files.js", () => import("./files.js"));
export const fetchScenario = () => fetchScript("scenario.js", () => import("./scenario.js"));
/** @param {string} lang */
export const fetchExamples = (lang) => fetchScript(`examples.${lang}.js`, () => import(`./examples.${lang}.js`)).catch(() => undefined);
export const fetchShare = () => fetchScript("share.js", () => import("./share.js"));

// One program for all.
export function load() {
  program ??= fetchScript("web.js", () => import("./web.js")).then(async (web) => {
    await web.default();
    addRules(web.styleSheet());
    web.onLateStyle(addRules);
    web.onLate(() => {
      isWhole = true;
      return Promise.all([...languages].map((lang) => installTexts(web, lang)));
    });
    // All elements share the memory that the panic has left in disorder.
    web.onPanic((reason) => {
      stopped = reason;
      for (const element of elements) element.stopped(reason);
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
