// Finds out whether an image shows its script as it is now, but was drawn with other options.

import { sourceIn } from "../element/image-file.js";
import { formatOf } from "./command-line.js";
import { draw } from "./draw.js";
import { contentOf } from "./files.js";
import { Refusal } from "./refusal.js";

/** @typedef {import("./command-line.js").Flags} Flags */

/** Where a GIF file has its width. */
const GIF_WIDTH_OFFSET = 6;

/**
 * Tries the script's own choice, and then the steps that the image could show.
 * @param {string} script
 * @param {string} path An existing image.
 * @param {Flags[]} looks The other options to try. The first are the ones to advise.
 * @returns {Promise<{ isCurrent: boolean, advised: Flags }>} `advised` keeps a still's step if the story still has it.
 */
export async function findVariant(script, path, looks) {
  const old = contentOf(path) ?? Buffer.alloc(0);
  let [advised] = looks;
  for (const look of looks) {
    for await (const { options, drawing } of drawingsOf(script, path, look, old)) {
      if (drawing.matches(old)) return { isCurrent: true, advised: options };
      if (look === looks[0] && drawing.format !== "gif") advised = options;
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
    draw(script, path, { ...options, check: true, quiet: true }).then(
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
 * The themes, languages and widths with which an image may have been drawn, as far as the flags leave them open.
 * @type {(path: string, flags: Flags) => Flags[]}
 */
export function possibleLooks(path, flags) {
  const old = contentOf(path) ?? Buffer.alloc(0);
  const isClip = formatOf(path) === "gif";
  const lang = sourceIn(String(old))?.lang ?? flags.lang;
  const ownWidth = old.length >= GIF_WIDTH_OFFSET + 2 ? String(old.readUInt16LE(GIF_WIDTH_OFFSET)) : undefined;
  const widths = isClip ? [...new Set([flags.width, flags.width ?? ownWidth])] : [undefined];
  const themes = flags.theme ? [flags.theme] : [undefined, "dark", ...(isClip ? [] : ["light"])];
  return widths.flatMap((width) => themes.map((theme) => ({ theme, lang, width })));
}

/** @type {(image: Buffer) => Flags[]} */
function recordedChoice(image) {
  const step = sourceIn(String(image))?.step;
  if (step === undefined) return [];
  return [step === "strip" ? { strip: true } : { step: String(step) }];
}
