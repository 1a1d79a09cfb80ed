// Creates the files for the element's `toGIF` and `toStrip` methods, and for the dialog.

import { nextTask, unwatched } from "../element/pauses.js";
import { imageOf, pngOf } from "../element/sharing/raster.js";
import { encode } from "./gif.js";
import { checked } from "./options.js";
import { planFrames } from "./reel.js";

/** @typedef {import("../element/web.js").Clip} Clip */
/** @typedef {import("./reel.js").Frames} Frames */

/**
 * @param {Clip} clip
 * @param {unknown} options
 */
export async function toGIF(clip, options) {
  const valid = checked("toGIF", options);
  return drawGIF(await planFrames(clip, valid, unwatched()).catch(outOfRange));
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
  const svg = await clip.strip(valid, unwatched()).catch(outOfRange);
  return stillFile(svg, valid.format);
}

/** @type {(svg: string, format?: string) => Promise<Blob>} */
export const stillFile = async (svg, format) =>
  format === "png" ? pngOf(svg) : new Blob([svg], { type: "image/svg+xml" });

/**
 * Rethrows the program's errors as range errors. It throws plain errors, all of which are about invalid values.
 * @param {Error} reason
 * @returns {never}
 */
function outOfRange(reason) {
  throw new RangeError(reason.message, { cause: reason });
}
