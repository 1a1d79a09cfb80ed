// Creates the files for the element's `toGIF` and `toStrip` methods, which the dialog uses too.

import { imageOf, pngOf } from "../element/sharing/raster.js";
import { encode } from "./gif.js";
import { checked } from "./options.js";

/** @typedef {import("../element/web.js").Clip} Clip */

/**
 * @param {Clip} clip
 * @param {unknown} options
 * @param {import("./gif.js").Job} [job]
 */
export function toGIF(clip, options, job) {
  const valid = checked("toGIF", options);
  const [width, height, delays] = inRange(() => clip.plan(valid));
  return drawGIF({ width, height, delays, frame: (nth) => clip.frame(nth) }, job);
}

/**
 * @param {Pick<import("./reel.js").Reel, "width" | "height" | "delays" | "frame">} reel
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
    return new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
  };
  return new Blob([await encode(reel, pixelsOf, job)], { type: "image/gif" });
}

/** Yields to the event loop. It uses a message, because a timer would be delayed in a hidden tab. */
const nextTask = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });

/**
 * @param {Clip} clip
 * @param {unknown} options
 */
export async function toStrip(clip, options) {
  const valid = checked("toStrip", options);
  const svg = inRange(() => clip.strip(valid));
  return valid.format === "png" ? pngOf(svg) : new Blob([svg], { type: "image/svg+xml" });
}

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
