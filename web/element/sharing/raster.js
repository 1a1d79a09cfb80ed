// Rasterizes an SVG image.

// Safari refuses a canvas with more pixels than this.
const PIXELS_MAX = 16_000_000;
// PNG pixels per SVG pixel: enough for a slide.
const PNG_SCALE = 3;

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
  const image = await imageOf(svg);
  const scale = Math.min(PNG_SCALE, Math.sqrt(PIXELS_MAX / (image.width * image.height)));
  const canvas = Object.assign(document.createElement("canvas"), {
    width: image.width * scale,
    height: image.height * scale,
  });
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) =>
    canvas.toBlob((png) => (png ? resolve(png) : reject(new Error("The browser could not make a PNG.")))),
  );
}
