// Reads a `.raft` script and draws it as SVG, by running the page's WebAssembly module (the "program") in Node.

import { createReadStream, readFileSync } from "node:fs";
import { Readable } from "node:stream";

import { ScriptImage } from "../clips/image.js";
import { NAMES } from "../element/built.js";
import { readScript } from "../element/script-file.js";
import { STDIO_PATH } from "./command-line.js";
import { packaged, unreadable } from "./files.js";
import { FAILED, Refusal, TOO_LARGE } from "./refusal.js";
import { words } from "./words.js";

/** @type {Promise<typeof import("../element/web.js")> | undefined} */
let program;
/** The languages whose texts have been installed in the program. */
const languages = new Set();

/**
 * @param {string} file
 * @param {string} output Where the caller will write the image. Here, it only decides the default theme and language.
 * @param {import("./command-line.js").Flags} flags
 */
export async function draw(file, output, flags) {
  const name = file === STDIO_PATH ? words("standard_input") : file;
  const stream = /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */ (
    Readable.toWeb(file === STDIO_PATH ? process.stdin : createReadStream(file))
  );
  const script = await readScript(stream, words).catch((reason) => {
    throw unreadable(name, reason, reason instanceof RangeError ? TOO_LARGE : FAILED);
  });

  // By default, a `.raft.svg` has its site's theme and its script's language. Any other image is light and in English.
  const isFigure = /\.raft\.svg$/i.test(output);
  const { theme = isFigure ? "auto" : "light", lang = isFigure ? languageOf(script) : "en" } = flags;
  const image = new ScriptImage(await programWithTexts(lang), script, { theme, lang }, words);
  try {
    const { failure, note } = image.play();
    if (note) console.error(`${name}: ${note}`);
    if (failure) throw new Error(failure);
    return image.draw(flags);
  } catch (reason) {
    throw new Refusal(`${name}: ${/** @type {Error} */ (reason).message}`, image.exceedsLimit ? TOO_LARGE : FAILED);
  } finally {
    image.free();
  }
}

/**
 * Guesses Chinese if the script's title has a Chinese character. If there is no title, the whole script is searched.
 * @param {string} script
 */
function languageOf(script) {
  const title = /^[ \t]*title[ \t]*[:：](.*)/im.exec(script)?.[1];
  return /\p{Script=Han}/u.test(title ?? script) ? "zh" : "en";
}

/** @param {string} lang */
async function programWithTexts(lang) {
  program ??= loadProgram();
  const web = await program;
  if (!languages.has(lang)) web.installTexts(lang, (await import(packaged(NAMES[`texts.${lang}.js`]).href)).default);
  languages.add(lang);
  return web;
}

async function loadProgram() {
  /** @type {typeof import("../element/web.js")} */
  const web = await import(packaged(NAMES["bindings.js"]).href);
  await web.default({ module_or_path: readFileSync(packaged(NAMES["web_bg.wasm"])) });
  return web;
}
