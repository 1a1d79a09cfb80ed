// Finds out whether an image shows its script as it is now, but was drawn with other options.

import { sourceIn } from "../element/images/image-file.js";
import { formatOf } from "./command-line.js";
import { draw, flagsFor } from "./draw.js";
import { contentOf } from "./files.js";
import { Refusal } from "./refusal.js";

/** @typedef {import("./command-line.js").Flags} Flags */

const GIF_WIDTH_OFFSET = 6;
const PNG_WIDTH_OFFSET = 16;

/**
 * Tries the script's own choice, and then the steps that the image could show. An `image:` line rules those steps out
 * for the script's own image.
 * @param {string} script
 * @param {string} path An existing image.
 * @param {Flags[]} looks The other options to try. The first are the ones to advise.
 * @param {boolean} [isOwnImage] Whether the path is where `render` puts the script's image without being told.
 * @returns {Promise<{ isCurrent: boolean, advised: Flags }>} `advised` keeps a still's step if the story still has it.
 */
export async function findVariant(script, path, looks, isOwnImage = false) {
  const old = contentOf(path) ?? Buffer.alloc(0);
  let [advised] = looks;
  for (const look of looks) {
    for await (const { options, drawing } of drawingsOf(script, path, look, old)) {
      if (drawing.matches(old)) return { isCurrent: true, advised: options };
      if (look === looks[0] && drawing.format !== "gif") advised = options;
      if (isOwnImage && drawing.isStepNamed) break;
    }
  }
  return { isCurrent: false, advised };
}

/**
 * @param {string} script
 * @param {string} path
 * @param {Flags} look
 * @param {Buffer} old
 */
async function* drawingsOf(script, path, look, old) {
  /** @param {Flags} options */
  const tryDrawing = (options) =>
    draw(script, path, { ...options, quiet: true }).then(
      (drawing) => ({ options, drawing }),
      (reason) => {
        // The story may have lost that step, or become too long for a clip.
        if (!(reason instanceof Refusal)) throw reason;
      },
    );
  for (const choice of [{}, ...recordedChoice(old)]) {
    const variant = await tryDrawing({ ...look, ...choice });
    if (variant) yield variant;
  }
  // A clip does not record its step.
  for (let step = 1; formatOf(path) === "gif"; step++) {
    const variant = await tryDrawing({ ...look, step: String(step) });
    if (!variant) return;
    yield variant;
  }
}

/**
 * The themes, languages and widths with which an image may have been drawn, beginning with those of the flags.
 * @type {(path: string, flags: Flags) => Flags[]}
 */
export function possibleLooks(path, flags) {
  const old = contentOf(path) ?? Buffer.alloc(0);
  const format = formatOf(path);
  const isSvg = format !== "gif" && format !== "png";
  const lang = sourceIn(String(old))?.lang ?? flags.lang;
  const widths = new Set(isSvg ? [undefined] : [flags.width, undefined, widthOf(old, format)]);
  const themes = new Set([flags.theme, undefined, "dark", isSvg ? "light" : undefined]);
  return [...widths].flatMap((width) => [...themes].map((theme) => ({ theme, lang, width })));
}

/** @type {(image: Buffer, format: "gif" | "png") => string | undefined} */
function widthOf(image, format) {
  if (image.length < PNG_WIDTH_OFFSET + 4) return undefined;
  return String(format === "gif" ? image.readUInt16LE(GIF_WIDTH_OFFSET) : image.readUInt32BE(PNG_WIDTH_OFFSET));
}

/** @type {(image: Buffer) => Flags[]} */
function recordedChoice(image) {
  const step = sourceIn(String(image))?.step;
  return step === undefined ? [] : [flagsFor(step)];
}
