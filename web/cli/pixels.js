// Turns SVG into a GIF or a PNG with sharp. It is an optional dependency, and is loaded only when a file needs it.

import { createRequire } from "node:module";
import { availableParallelism } from "node:os";
import { resolve } from "node:path";

import { encode } from "../clips/gif.js";
import { Refusal } from "./refusal.js";
import { words } from "./words.js";

/** @typedef {typeof import("sharp").default} Sharp */

// A PNG has two pixels for each of the SVG's, for sharp screens.
const PNG_DOTS_PER_INCH = 2 * 72;
// Frames that are drawn ahead of the encoder. Node has four threads for such work.
const FRAMES_AHEAD = Math.min(availableParallelism(), 4);

/** For each script, a letter that is only a flat stroke, and the advice if no font has it. */
const SAMPLES = [
  { script: /[a-z]/i, stroke: "-", advice: "no_font" },
  { script: /\p{Script=Han}/u, stroke: "一", advice: "no_chinese_font" },
];

/**
 * @param {string} svg
 * @param {string} stamp
 */
export async function drawPNG(svg, stamp) {
  const sharp = await sharpFor([svg]);
  const image = sharp(Buffer.from(svg), { density: PNG_DOTS_PER_INCH });
  return image
    .withExif({ IFD0: { Software: stamp } })
    .png()
    .toBuffer();
}

/**
 * @param {import("../clips/reel.js").Reel} reel
 * @param {import("../clips/gif.js").Job} job
 */
export async function drawGIF(reel, job) {
  const { width, height, frames } = reel;
  const sharp = await sharpFor(frames);
  /** @param {string} svg */
  const draw = async (svg) => {
    const bytes = await sharp(Buffer.from(svg)).resize(width, height, { fit: "fill" }).ensureAlpha().raw().toBuffer();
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
  return encode(reel, pixelsOf, job);
}

/**
 * Loads sharp, and checks that it has fonts for these images. Without a font, it would silently draw boxes.
 * @param {string[]} images
 */
async function sharpFor(images) {
  const sharp = loadSharp();
  const font = /font-family="[^"]*"/.exec(images[0])?.[0] ?? "";
  for (const { script, stroke, advice } of SAMPLES) {
    const isUsed = images.some((svg) => script.test(svg));
    if (isUsed && !(await drawsFlat(sharp, font, stroke))) throw new Refusal(words(advice));
  }
  return sharp;
}

/**
 * Looks beside this package, and then in the current project, which `npx` keeps apart.
 * @returns {Sharp}
 */
function loadSharp() {
  for (const from of [import.meta.url, resolve("package.json")]) {
    const require = createRequire(from);
    try {
      require.resolve("sharp");
    } catch {
      continue;
    }
    try {
      return require("sharp");
    } catch (reason) {
      throw new Refusal(words("broken_sharp", /** @type {Error} */ (reason).message));
    }
  }
  throw new Refusal(words("no_sharp"));
}

/**
 * Whether a letter comes out as a flat stroke, rather than as nothing or as the box that stands for a missing letter.
 * @type {(sharp: Sharp, font: string, letter: string) => Promise<boolean>}
 */
async function drawsFlat(sharp, font, letter) {
  const SIZE = 60;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${SIZE}" height="${SIZE}" ${font}>
    <rect width="100%" height="100%" fill="white"/><text x="5" y="45" font-size="40">${letter}</text></svg>`;
  const shades = await sharp(Buffer.from(svg)).greyscale().raw().toBuffer();
  const rowLength = shades.length / SIZE;
  const inkedRows = new Set([...shades].flatMap((shade, at) => (shade < 200 ? Math.floor(at / rowLength) : [])));
  return inkedRows.size > 0 && inkedRows.size < SIZE / 6;
}
