// Encodes a clip's frames as an animated GIF, in a browser or in Node.
// All frames share one palette, so that no color flickers,
// and each frame holds only the pixels that have changed.
//
// The encoder is gifenc, without dithering. It has no dependencies and takes one frame at a time; holding all frames
// would take gigabytes. On the page, each frame is a task on the main thread, because workers cannot draw SVG.

import { GIFEncoder, nearestColorIndex, quantize } from "gifenc/dist/gifenc.esm.js";

import { nextTask } from "../element/pauses.js";

// The palette's last entry means "same as in the previous frame".
const UNCHANGED = 255;
// GIF's disposal method that leaves a frame in place, so that it shows through the next one.
const DO_NOT_DISPOSE = 1;
// The palette is made from this many evenly spaced frames, and from the frames that are shown longest.
const SAMPLES = 12;
// This many of the most common colors are kept exactly: backgrounds, fills and text. The rest are blends at the edges.
const EXACT_COLORS = 40;
// The palette is made from this many of the most common blends. Rarer ones would slow the quantizer down quadratically.
const BLENDS_MAX = 4_000;
// A blend is not repainted if no channel would change by more than this.
const TOLERANCE = 8;

/**
 * @typedef {object} Job
 * @property {AbortSignal} [signal]
 * @property {(share: number) => void} [onProgress]
 * @property {string} [comment] Up to 255 ASCII characters to store in the file.
 */

/**
 * @param {{ width: number, height: number, delays: number[] }} plan
 * @param {(frame: number) => Promise<Uint32Array<ArrayBuffer>>} pixelsOf Draws a frame as RGBA.
 * @param {Job} [job]
 */
export async function encode({ width, height, delays }, pixelsOf, { signal, onProgress, comment } = {}) {
  const samples = sampleFrames(delays);
  let drawn = 0;
  const renderFrame = async (/** @type {number} */ frame) => {
    signal?.throwIfAborted();
    const pixels = await pixelsOf(frame);
    onProgress?.(++drawn / (samples.length + delays.length));
    return pixels;
  };

  /** @type {Map<number, number>} */
  const counts = new Map();
  for (const frame of samples) countColors(await renderFrame(frame), counts);
  const palette = await buildPalette(counts);

  const gif = GIFEncoder();
  const diffFrame = createFrameDiffer(palette, width * height);
  for (const [frame, delay] of delays.entries()) {
    const changes = diffFrame(await renderFrame(frame));
    const options = { delay, transparent: frame > 0, transparentIndex: UNCHANGED, dispose: DO_NOT_DISPOSE };
    // Only the first frame's palette is global; a later one would be local to its frame. The global palette must be
    // long enough to include the transparent entry.
    gif.writeFrame(changes, width, height, frame > 0 ? options : { ...options, palette: padPalette(palette) });
  }

  signal?.throwIfAborted();
  if (comment) gif.stream.writeBytes(commentBlock(comment));
  gif.finish();
  return gif.bytes();
}

/** @param {string} comment */
function commentBlock(comment) {
  const [EXTENSION, COMMENT, END] = [0x21, 0xfe, 0];
  return [EXTENSION, COMMENT, comment.length, ...new TextEncoder().encode(comment), END];
}

/**
 * Returns a function that must be given each frame's pixels in order. For each pixel, it returns the new palette index
 * or `UNCHANGED`. Its next call overwrites that result.
 * @param {number[][]} palette
 * @param {number} pixelCount
 * @returns {(pixels: Uint32Array<ArrayBuffer>) => Uint8Array<ArrayBuffer>}
 */
function createFrameDiffer(palette, pixelCount) {
  const indexOf = createPaletteLookup(palette);
  // The palette index that a viewer of the GIF sees at each pixel.
  const shown = new Uint8Array(pixelCount).fill(UNCHANGED);
  const changes = new Uint8Array(pixelCount);
  let previousPixels = new Uint32Array(pixelCount);
  let isFirstFrame = true;

  return (pixels) => {
    changes.fill(UNCHANGED);
    for (let at = 0; at < pixels.length; at++) {
      if (pixels[at] === previousPixels[at]) continue;
      const index = indexOf(pixels[at]);
      const isBlend = index >= EXACT_COLORS;
      if (isBlend && !isFirstFrame && colorDistance(palette[index], palette[shown[at]]) <= TOLERANCE) continue;
      if (index !== shown[at]) changes[at] = shown[at] = index;
    }
    previousPixels = pixels;
    isFirstFrame = false;
    return changes;
  };
}

/**
 * The indexes of the frames that the palette is made from, in order.
 * @param {number[]} delays
 */
function sampleFrames(delays) {
  const spaced = Array.from({ length: SAMPLES }, (_, nth) => Math.floor(((nth + 0.5) * delays.length) / SAMPLES));
  const longest = [...delays.keys()].sort((one, other) => delays[other] - delays[one]).slice(0, SAMPLES);
  return [...new Set([...spaced, ...longest])].sort((one, other) => one - other);
}

/**
 * Adds a frame's pixels to `counts`, one run of equal pixels at a time.
 * @param {Uint32Array} pixels
 * @param {Map<number, number>} counts How often each color occurs.
 */
function countColors(pixels, counts) {
  for (let start = 0, end = 0; start < pixels.length; start = end) {
    while (pixels[end] === pixels[start]) end++;
    counts.set(pixels[start], (counts.get(pixels[start]) ?? 0) + end - start);
  }
}

/** @param {number} pixel */
const toRgb = (pixel) => [pixel & 0xff, (pixel >> 8) & 0xff, (pixel >> 16) & 0xff];

/** @type {(one: number[], other: number[]) => number} */
const colorDistance = (one, other) =>
  Math.max(Math.abs(one[0] - other[0]), Math.abs(one[1] - other[1]), Math.abs(one[2] - other[2]));

/**
 * The most common colors unchanged, followed by a quantization of the blends.
 * @param {Map<number, number>} counts How often each color occurs.
 */
async function buildPalette(counts) {
  await nextTask();
  const colors = [...counts].sort(([, one], [, other]) => other - one);
  // A wrong tint is noticeable in an area, such as a fading halo, but hardly in the few pixels of an edge. So the
  // quantizer sees each color repeated, by the square root of its count.
  const weighted = colors
    .slice(EXACT_COLORS, EXACT_COLORS + BLENDS_MAX)
    .flatMap(([color, count]) => Array(Math.ceil(Math.sqrt(count))).fill(color));
  await nextTask();
  const blends = weighted.length
    ? quantize(new Uint8Array(Uint32Array.from(weighted).buffer), UNCHANGED - EXACT_COLORS)
    : [];
  return [...colors.slice(0, EXACT_COLORS).map(([color]) => toRgb(color)), ...blends];
}

/** @param {number[][]} palette */
const padPalette = (palette) => Array.from({ length: UNCHANGED + 1 }, (_, index) => palette[index] ?? palette[0]);

/**
 * Maps a pixel to the nearest entry of a palette. The library's own mapping rounds colors first, which tints flat
 * areas.
 * @param {number[][]} palette
 */
function createPaletteLookup(palette) {
  /** @type {Map<number, number>} */
  const known = new Map();
  return (/** @type {number} */ pixel) => {
    const index = known.get(pixel) ?? nearestColorIndex(palette, toRgb(pixel));
    known.set(pixel, index);
    return index;
  };
}
