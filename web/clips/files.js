// Creates the files for the element's `toGIF` and `toStrip` methods, and for the dialog.

import { nextTask } from "../element/pauses.js";
import { imageOf, pngOf } from "../element/sharing/raster.js";
import { encode } from "./gif.js";
import { checked } from "./options.js";

/** @typedef {import("../element/web.js").Clip} Clip */

/** @typedef {Pick<import("./reel.js").Reel, "width" | "height" | "delays" | "frame">} Frames */

/**
 * @param {Clip} clip
 * @param {unknown} options
 */
export function toGIF(clip, options) {
  const valid = checked("toGIF", options);
  return drawGIF(inRange(() => planFrames(clip, valid)));
}

/**
 * The frames are drawn on demand, until the clip is planned again.
 * @type {(clip: Clip, options: import("../element/web.js").ClipOptions) => Frames}
 */
export function planFrames(clip, options) {
  const [width, height, delays] = clip.plan(options);
  return { width, height, delays, frame: (nth) => clip.frame(nth) };
}

/**
 * @param {Frames} reel
 * @param {import("./gif.js").Job} [job]
 */
export async function drawGIF(reel, job) {
  const { width, height } = reel;
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  const pixelsOf = async (/** @type {number} */ frame) => {
    // Yield explicitly, because an image can load without giving the browser a chance to handle input.
    await nextTask();
    job?.signal?.throwIfAborted();
    context.drawImage(await imageOf(reel.frame(frame)), 0, 0, width, height);
    const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
    await nextTask();
    return pixels;
  };
  return new Blob([await encode(reel, pixelsOf, job)], { type: "image/gif" });
}

/**
 * @param {Clip} clip
 * @param {unknown} options
 */
export async function toStrip(clip, options) {
  const valid = checked("toStrip", options);
  const svg = inRange(() => clip.strip(valid));
  return stillFile(svg, valid.format);
}

/** @type {(svg: string, format?: string) => Promise<Blob>} */
export const stillFile = async (svg, format) =>
  format === "png" ? pngOf(svg) : new Blob([svg], { type: "image/svg+xml" });

/**
 * Rethrows the program's errors as range errors. It throws plain errors, all of which are about invalid values.
 * @template T
 * @param {() => T} call
 */
function inRange(call) {
  try {
    return call();
  } catch (reason) {
    throw new RangeError(/** @type {Error} */ (reason).message, { cause: reason });
  }
}
