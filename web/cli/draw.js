// Reads a `.raft` script and plans its image, by running the page's WebAssembly module (the "program") in Node.

import { createReadStream, readFileSync } from "node:fs";
import { Readable } from "node:stream";

import { stampOf } from "../clips/reel.js";
import { ScriptImage } from "../clips/image.js";
import { NAMES } from "../element/built.js";
import { readScript } from "../element/script-file.js";
import { STDIO_PATH, formatOf } from "./command-line.js";
import { packaged, unreadable } from "./files.js";
import { drawGIF, drawPNG } from "./pixels.js";
import { FAILED, Refusal, TOO_LARGE } from "./refusal.js";
import { words } from "./words.js";

/** @type {Promise<typeof import("../element/web.js")> | undefined} */
let program;
/** The languages whose texts have been installed in the program. */
const languages = new Set();

/**
 * A file that is planned. Pixels take long to draw, so a GIF or a PNG is drawn only when `content` is called.
 * @typedef {object} Drawing
 * @property {"svg" | "png" | "gif"} format
 * @property {(old: Buffer) => boolean} matches Whether an existing file shows the same.
 * @property {() => Promise<string | Uint8Array>} content
 * @property {{ svg: string, alternative: string }} [poster] If the file is an SVG image of one step.
 */

/**
 * @param {string} file
 * @param {string | undefined} output The file's name, which decides the format and the default theme and language.
 *   Without a name, the script decides.
 * @param {import("./command-line.js").Flags} flags
 * @returns {Promise<Drawing>}
 */
export async function draw(file, output, flags) {
  const name = file === STDIO_PATH ? words("standard_input") : file;
  const stream = /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */ (
    Readable.toWeb(file === STDIO_PATH ? process.stdin : createReadStream(file))
  );
  const script = await readScript(stream, words).catch((reason) => {
    throw unreadable(name, reason, reason instanceof RangeError ? TOO_LARGE : FAILED);
  });

  // By default, an SVG image that is not a `.raft.svg` is light and in English. Pixels cannot follow a site's theme.
  const named = output === undefined ? undefined : formatOf(output);
  const isPlainSvg = output !== undefined && named !== "png" && named !== "gif" && !/\.raft\.svg$/i.test(output);
  const { theme = isPlainSvg ? "light" : "auto", lang = isPlainSvg ? "en" : languageOf(script) } = flags;
  const appearance = { theme: named === "png" && theme === "auto" ? "light" : theme, lang };
  const image = new ScriptImage(await programWithTexts(lang), script, appearance, words);
  try {
    const { failure, note } = image.play();
    if (note) console.error(`${name}: ${note}`);
    if (failure) throw new Error(failure);

    const isStill = flags.strip || flags.step !== undefined;
    const format = named ?? (image.asksForClip && !isStill ? "gif" : "svg");
    if (format !== "gif") return await stillDrawing(image.draw(flags), format);
    if (image.outline.show === "sequence") console.error(`${name}: ${words("clip_of_sequence")}`);
    return await clipDrawing(image.reel(), name);
  } catch (reason) {
    throw new Refusal(`${name}: ${/** @type {Error} */ (reason).message}`, image.exceedsLimit ? TOO_LARGE : FAILED);
  } finally {
    image.free();
  }
}

/** @type {(drawn: ReturnType<ScriptImage["draw"]>, format: "svg" | "png") => Promise<Drawing>} */
async function stillDrawing({ svg, picture, alternative, step }, format) {
  if (format === "png") {
    const stamp = await stampOf([picture]);
    return { format, matches: (old) => old.includes(stamp), content: () => drawPNG(picture, stamp) };
  }
  return {
    format,
    // Ignore the final newline, which Git may have converted.
    matches: (old) => old.toString().trimEnd() === svg.trimEnd(),
    content: async () => svg,
    poster: step === "strip" ? undefined : { svg, alternative },
  };
}

/** @type {(reel: import("../clips/reel.js").Reel, name: string) => Promise<Drawing>} */
async function clipDrawing(reel, name) {
  const comment = await reel.stamp();
  /** @param {string} text */
  const showStatus = (text) => {
    if (!process.stderr.isTTY) return;
    process.stderr.cursorTo(0);
    // A line that wraps could not be overwritten.
    process.stderr.write(text.slice(0, process.stderr.columns / 2 || undefined));
    process.stderr.clearLine(1);
  };
  const onProgress = (/** @type {number} */ share) => showStatus(words("drawing", Math.floor(100 * share), name));
  return {
    format: "gif",
    matches: (old) => old.includes(comment),
    content: () => drawGIF(reel, { comment, onProgress }).finally(() => showStatus("")),
  };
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
