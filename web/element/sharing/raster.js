// Rasterizes an SVG image.

import { nextTask } from "../pauses.js";
import { layersOf } from "./svg-layers.js";

// Safari refuses a canvas with more pixels than this.
const PIXELS_MAX = 16_000_000;
// PNG pixels per SVG pixel: enough for a slide.
const PNG_SCALE = 3;
// A PNG is drawn in horizontal bands of this size, so that the page stays responsive.
const BAND_PIXELS = 1_000_000;

/** Thrown if the page's Content Security Policy blocks images that a script has generated. */
export class ImagesBlocked extends Error {
  static NEEDED = "img-src data:";

  constructor() {
    super(`The picture cannot be drawn: the page's Content Security Policy lacks "${ImagesBlocked.NEEDED}".`);
  }
}

/**
 * Loads an image. It waits for the `load` event, because `decode()` may not finish in a hidden tab.
 * @param {string} src
 * @returns {Promise<HTMLImageElement>}
 */
const loadImage = (src) =>
  new Promise((resolve, reject) => {
    const image = Object.assign(new Image(), {
      onload: () => resolve(image),
      onerror: () => reject(new ImagesBlocked()),
      src,
    });
  });

/** @param {string} svg */
export async function imageOf(svg) {
  // Content Security Policies allow `data:` more often than `blob:`.
  try {
    return await loadImage(`data:image/svg+xml,${encodeURIComponent(svg)}`);
  } catch {
    const address = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
    return loadImage(address).finally(() => URL.revokeObjectURL(address));
  }
}

/**
 * @param {string} svg
 * @returns {Promise<Blob>}
 */
export async function pngOf(svg) {
  const layers = [];
  for (const layer of layersOf(svg)) {
    await nextTask();
    layers.push(await imageOf(layer));
  }
  await nextTask();
  const [{ width, height }] = layers;
  const scale = Math.min(PNG_SCALE, Math.sqrt(PIXELS_MAX / (width * height)));
  const canvas = Object.assign(document.createElement("canvas"), { width: width * scale, height: height * scale });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d", { willReadFrequently: true }));
  const bandHeight = Math.ceil(BAND_PIXELS / canvas.width);
  for (let top = 0; top < canvas.height; top += bandHeight) {
    context.save();
    context.beginPath();
    context.rect(0, top, canvas.width, bandHeight);
    context.clip();
    for (const layer of layers) context.drawImage(layer, 0, 0, canvas.width, canvas.height);
    context.restore();
    // Browsers put off drawing until a pixel is read.
    context.getImageData(0, top, 1, 1);
    await nextTask();
  }
  return new Promise((resolve, reject) =>
    canvas.toBlob((png) => (png ? resolve(png) : reject(new Error("The browser could not make a PNG.")))),
  );
}
