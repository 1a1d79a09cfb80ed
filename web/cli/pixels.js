// Turns SVG into a GIF or a PNG with sharp.

import { availableParallelism } from "node:os";

import { encode } from "../clips/gif.js";
import { sizeIn } from "../element/images/image-file.js";
import { checkGlyphs } from "./glyphs.js";
import { labelFitter } from "./labels.js";
import { loadSharp } from "./load-sharp.js";
import { Refusal } from "./refusal.js";
import { words } from "./words.js";

// By default, a PNG has two pixels for each of the SVG's, for sharp screens.
const PNG_SCALE = 2;
const DOTS_PER_INCH = 72;
// sharp draws no larger SVG image.
const SIDE_MAX = 32_767;
// Frames that are drawn ahead of the encoder. Node has four threads for such work.
const FRAMES_AHEAD = Math.min(availableParallelism(), 4);
// In files from earlier versions, this follows the stamp if there are boxes in place of some characters.
const INCOMPLETE = " with missing glyphs";
const CHARACTERS_SHOWN_MAX = 20;

/**
 * Whether a file is up to date.
 * @type {(file: Buffer, stamp: string) => boolean}
 */
export const hasStamp = (file, stamp) => file.includes(stamp) && !file.includes(stamp + INCOMPLETE);

/**
 * Why these images cannot be drawn here: the characters that no installed font has. Undefined if there are none, or if
 * there is no sharp to ask, which `--check` does not need.
 * @param {string[]} images
 */
export async function missingGlyphsIn(images) {
  try {
    const { missing } = await checkGlyphs(loadSharp(), images);
    return missing.length > 0 ? describeMissing(missing) : undefined;
  } catch (reason) {
    if (reason instanceof Refusal) return undefined;
    throw reason;
  }
}

/**
 * @param {string} svg
 * @param {{ name: string, stamp: string, width?: number }} job `name` is the script's.
 */
export async function drawPNG(svg, { name, stamp, width }) {
  const size = sizeIn(svg);
  const scale = width === undefined ? PNG_SCALE : width / size.width;
  const height = Math.ceil(size.height * scale);
  if (height > SIDE_MAX) throw new Refusal(`${name}: ${words("too_tall", height, SIDE_MAX)}`);
  const open = await prepare([svg], name);
  // sharp resizes an SVG image by drawing it at the new size, but checks its limit before that.
  return open(svg, { density: DOTS_PER_INCH * Math.min(scale, PNG_SCALE) })
    .resize(width)
    .withExif({ IFD0: { Software: stamp } })
    .png()
    .toBuffer();
}

/**
 * @param {import("../clips/reel.js").Reel} reel
 * @param {{ name: string, comment: string, onProgress: (share: number) => void }} job
 */
export async function drawGIF(reel, { name, comment, onProgress }) {
  const { width, height, frames } = reel;
  const open = await prepare(frames, name);
  /** @param {string} svg */
  const draw = async (svg) => {
    const bytes = await open(svg).resize(width, height, { fit: "fill" }).ensureAlpha().raw().toBuffer();
    return new Uint32Array(new Uint8Array(bytes).buffer);
  };

  /** @type {Map<number, ReturnType<typeof draw>>} */
  const begun = new Map();
  let previous = -1;
  /** @param {number} frame */
  const pixelsOf = (frame) => {
    // The encoder samples a few frames for its palette, and then takes all of them in order.
    const ahead = frame === previous + 1 ? FRAMES_AHEAD : 0;
    previous = frame;
    for (let next = frame; next <= frame + ahead && next < frames.length; next++) {
      if (!begun.has(next)) begun.set(next, draw(frames[next]));
    }
    const pixels = /** @type {ReturnType<typeof draw>} */ (begun.get(frame));
    begun.delete(frame);
    return pixels;
  };
  return encode(reel, pixelsOf, { comment, onProgress });
}

/**
 * Loads sharp, and checks and measures its fonts for these images. Returns a function that opens one of them in sharp.
 * @param {string[]} images
 * @param {string} name The script's name.
 */
async function prepare(images, name) {
  const sharp = loadSharp();
  const { advice, missing } = await checkGlyphs(sharp, images);
  if (advice) throw new Refusal(words(advice));
  if (missing.length > 0) throw new Refusal(`${name}: ${describeMissing(missing)}`);
  const fitLabels = await labelFitter(sharp, images);
  /** @type {(svg: string, options?: { density: number }) => ReturnType<typeof sharp>} */
  const open = (svg, options) => sharp(Buffer.from(fitLabels(svg)), options);
  return open;
}

/** @param {string[]} missing */
function describeMissing(missing) {
  // The terminal probably lacks the same font, so give the code points too.
  const names = missing.slice(0, CHARACTERS_SHOWN_MAX).map((letter) => `${letter} (${codePointOf(letter)})`);
  if (missing.length > names.length) names.push("…");
  return words("missing_glyphs", names.join(", "));
}

/** @param {string} letter */
const codePointOf = (letter) => `U+${letter.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}`;
