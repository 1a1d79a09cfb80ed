// Reads a `.raft` script and plans its image, by running the page's WebAssembly module (the "program") in Node.

import { createReadStream, readFileSync } from "node:fs";
import { basename } from "node:path";
import { Readable } from "node:stream";

import { stampOf } from "../clips/reel.js";
import { ScriptImage } from "../clips/image.js";
import { NAMES } from "../element/built.js";
import { nameOfFile, sourceIn } from "../element/images/image-file.js";
import { readScript } from "../element/opening/script-file.js";
import { STDIO_PATH, formatOf } from "./command-line.js";
import { packaged, unreadable } from "./files.js";
import { drawGIF, drawPNG, hasStamp } from "./pixels.js";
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
 * @property {boolean} isStepNamed Whether the script's `image:` line names a step or the strip. It cannot name a clip's step.
 * @property {string[]} [frames] If the file has pixels, the SVG images that they are drawn from.
 * @property {(old: Buffer) => boolean} matches Whether an existing file shows the same.
 * @property {() => Promise<string | Uint8Array>} content
 * @property {{ svg: string, alternative: string }} [poster] If the file is an SVG image of one step.
 * @property {number[]} [delays] If the file is a clip, how long each frame is shown.
 */

/** @typedef {import("./command-line.js").Flags} Flags */
/** @typedef {import("../element/images/image-file.js").Subject} Subject */
/**
 * `quiet` leaves out the warnings. `shown` is the subject of the image from which the script was taken.
 * `storedName` goes into an SVG image, for the page's links and buttons.
 * @typedef {Flags & { quiet?: boolean, isFromImage?: boolean, shown?: Subject, storedName?: string }} Options
 */
/** @typedef {{ name: string, width?: number, isStepNamed: boolean }} Job */

/** @param {string} file */
export const scriptName = (file) => (file === STDIO_PATH ? words("standard_input") : file);

/**
 * @param {string} file
 * @param {string | undefined} output The file's name, which decides the format and the default theme and language.
 *   Without a name, the script decides.
 * @param {Options} flags
 * @returns {Promise<Drawing>}
 */
export async function draw(file, output, flags) {
  const name = scriptName(file);
  const stream = /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */ (
    Readable.toWeb(file === STDIO_PATH ? process.stdin : createReadStream(file))
  );
  const text = await readScript(stream, words).catch((reason) => {
    if (reason instanceof TypeError && formatOf(file)) throw new Refusal(words("no_script", name));
    throw unreadable(name, reason, reason instanceof RangeError ? TOO_LARGE : FAILED);
  });
  const storedName = nameOfFile(basename(file)) ?? nameOfFile(basename(output ?? ""));
  if (!/^\s*<(\?xml|svg|!)/.test(text)) return drawScript(text, name, output, { ...flags, storedName });

  const source = sourceIn(text);
  if (!source) throw new Refusal(words("no_script", name));
  return drawScript(source.script, name, output, {
    ...flags,
    lang: flags.lang ?? source.lang,
    isFromImage: true,
    shown: source.step,
    storedName: source.name ?? storedName,
  });
}

/** @type {(script: string, name: string, output: string | undefined, flags: Options) => Promise<Drawing>} */
async function drawScript(script, name, output, flags) {
  const width = flags.width === undefined ? undefined : Number(flags.width);
  const warn = (/** @type {string} */ text) => {
    if (!flags.quiet) console.error(`${name}: ${text}`);
  };

  // By default, an SVG image that is not a `.raft.svg` is light and in English. Pixels cannot follow a site's theme.
  const named = output === undefined ? undefined : formatOf(output);
  const isPlainSvg = output !== undefined && named !== "png" && named !== "gif" && !/\.raft\.svg$/i.test(output);
  const { theme = isPlainSvg ? "light" : "auto", lang = isPlainSvg ? "en" : languageOf(script) } = flags;
  const appearance = { theme: named === "png" && theme === "auto" ? "light" : theme, lang };
  const image = new ScriptImage(await programWithTexts(lang), script, appearance, words);
  let hasCrashed = false;
  try {
    // A stored image is converted as its readers see it.
    const { failure, note } = image.play(flags.isFromImage ? "reader" : "author");
    const { shown, storedName } = flags;
    const request = parseRequest(flags);
    const format = named ?? (image.asksForClip && !request && shown === undefined ? "gif" : "svg");
    // Only playing reveals that standard output gets a clip, which has the script's language.
    const clipLang = flags.lang ?? languageOf(script);
    if (format === "gif" && lang !== clipLang) return drawScript(script, name, output, { ...flags, lang: clipLang });

    if (note) warn(note);
    if (failure) throw new Error(failure);
    const job = { name, width, isStepNamed: image.outline.asked !== null && !image.asksForClip };
    if (format === "gif") {
      if (image.outline.show === "sequence") warn(words("clip_of_sequence"));
      return await clipDrawing(await image.reel({ request, width }), job);
    }
    // An image that was drawn with `--step` or `--strip` keeps its subject.
    const kept = shown === undefined || shown === image.recordedSubject ? undefined : parseRequest(flagsFor(shown));
    return await stillDrawing(await image.draw({ request: request ?? kept, name: storedName }), format, job);
  } catch (reason) {
    // After a crash, any further call would fail and hide the cause.
    hasCrashed = reason instanceof WebAssembly.RuntimeError;
    const code = !hasCrashed && image.exceedsLimit ? TOO_LARGE : FAILED;
    throw new Refusal(`${name}: ${/** @type {Error} */ (reason).message}`, code);
  } finally {
    if (!hasCrashed) image.free();
  }
}

/** @type {(flags: Flags) => import("../clips/image.js").ImageRequest | undefined} */
function parseRequest({ step, strip }) {
  if (strip) return { subject: "strip", source: "--strip" };
  return step === undefined ? undefined : { subject: Number(step), source: `--step ${step}` };
}

/** @type {(subject: Subject) => Flags} */
export const flagsFor = (subject) => (subject === "strip" ? { strip: true } : { step: String(subject) });

/** @type {(drawn: Awaited<ReturnType<ScriptImage["draw"]>>, format: "svg" | "png", job: Job) => Promise<Drawing>} */
async function stillDrawing({ svg, picture, alternative, subject }, format, { name, width, isStepNamed }) {
  if (format === "png") {
    const stamp = await stampOf([picture, String(width ?? "")]);
    return {
      format,
      isStepNamed,
      frames: [picture],
      matches: (old) => hasStamp(old, stamp),
      content: () => drawPNG(picture, { name, stamp, width }),
    };
  }
  return {
    format,
    isStepNamed,
    // Ignore the final newline, which Git may have converted.
    matches: (old) => old.toString().trimEnd() === svg.trimEnd(),
    content: async () => svg,
    poster: subject === "strip" ? undefined : { svg, alternative },
  };
}

/** @type {(reel: import("../clips/reel.js").Reel, job: Job) => Promise<Drawing>} */
async function clipDrawing(reel, { name, isStepNamed }) {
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
    isStepNamed,
    frames: reel.frames,
    matches: (old) => hasStamp(old, comment),
    delays: reel.delays,
    content: () => drawGIF(reel, { name, comment, onProgress }).finally(() => showStatus("")),
  };
}

/**
 * Guesses Chinese if the script's title has a Chinese character. Without a `title:` line, the whole script is searched,
 * so `标题:` alone is enough.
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
