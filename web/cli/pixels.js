// Turns SVG into a GIF or a PNG with sharp.

import { availableParallelism } from "node:os";

import { encode } from "../clips/gif.js";
import { sizeIn } from "../element/images/image-file.js";
import { checkGlyphs } from "./glyphs.js";
import { labelFitter } from "./labels.js";
import { loadSharp } from "./load-sharp.js";
import { Refusal } from "./refusal.js";
import { words } from "./words.js";

/** @typedef {(text: string) => void} Warn */

// By default, a PNG has two pixels for each of the SVG's, for sharp screens.
const PNG_SCALE = 2;
const DOTS_PER_INCH = 72;
// sharp draws no larger SVG image.
const SIDE_MAX = 32_767;
// Frames that are drawn ahead of the encoder. Node has four threads for such work.
const FRAMES_AHEAD = Math.min(availableParallelism(), 4);
// Follows the stamp of a file that has boxes in place of some characters.
const INCOMPLETE = " with missing glyphs";
const CHARACTERS_SHOWN_MAX = 20;

/**
 * Whether a file is up to date. One with missing glyphs is always drawn again, because the font may have been installed
 * since. `--check` only warns of it, as drawing it did.
 * @type {(file: Buffer, stamp: string, options: { check?: boolean, warn: Warn }) => boolean}
 */
export function hasStamp(file, stamp, { check = false, warn }) {
  if (!file.includes(stamp + INCOMPLETE)) return file.includes(stamp);
  if (check) warn(words("drawn_without_glyphs"));
  return check;
}

/**
 * @param {string} svg
 * @param {{ stamp: string, width?: number, warn: Warn }} job
 */
export async function drawPNG(svg, { stamp, width, warn }) {
  const size = sizeIn(svg);
  const scale = width === undefined ? PNG_SCALE : width / size.width;
  const height = Math.ceil(size.height * scale);
  if (height > SIDE_MAX) throw new RangeError(words("too_tall", height, SIDE_MAX));
  const { open, stampSuffix } = await prepare([svg], warn);
  // sharp resizes an SVG image by drawing it at the new size, but checks its limit before that.
  return open(svg, { density: DOTS_PER_INCH * Math.min(scale, PNG_SCALE) })
    .resize(width)
    .withExif({ IFD0: { Software: stamp + stampSuffix } })
    .png()
    .toBuffer();
}

/**
 * @param {import("../clips/reel.js").Reel} reel
 * @param {{ comment: string, onProgress: (share: number) => void, warn: Warn }} job
 */
export async function drawGIF(reel, { comment, onProgress, warn }) {
  const { width, height, frames } = reel;
  const { open, stampSuffix } = await prepare(frames, warn);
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
  return encode(reel, pixelsOf, { comment: comment + stampSuffix, onProgress });
}

/**
 * Loads sharp, and checks and measures its fonts for these images.
 * @param {string[]} images
 * @param {Warn} warn
 */
async function prepare(images, warn) {
  const sharp = loadSharp();
  const { advice, missing } = await checkGlyphs(sharp, images);
  if (advice) throw new Refusal(words(advice));
  if (missing.length > 0) {
    // The terminal probably lacks the same font, so give the code points too.
    const names = missing.slice(0, CHARACTERS_SHOWN_MAX).map((letter) => `${letter} (${codePointOf(letter)})`);
    if (missing.length > names.length) names.push("…");
    warn(words("missing_glyphs", names.join(", ")));
  }
  const fitLabels = await labelFitter(sharp, images);
  /** @type {(svg: string, options?: { density: number }) => ReturnType<typeof sharp>} */
  const open = (svg, options) => sharp(Buffer.from(fitLabels(svg)), options);
  return { open, stampSuffix: missing.length > 0 ? INCOMPLETE : "" };
}

/** @param {string} letter */
const codePointOf = (letter) => `U+${letter.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}`;
