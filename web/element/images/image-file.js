// The script inside a figure's image. It is JSON, so that it survives tools that change line endings or collapse white
// space. It is in a data attribute, which optimizers keep; the oldest images have it in `<metadata>` instead. No XML
// parser reads it: Node has none, and Trusted Types forbid the browser's.

/**
 * What an image shows: one step, counted from 1, or the strip of all steps.
 * @typedef {number | "strip"} Subject
 */

/**
 * @typedef {object} Source
 * @property {string} script
 * @property {Subject} step
 * @property {string} lang
 * @property {string} [name] What links and buttons call the image; see `nameOfFile`. Older images don't have it.
 */

/**
 * In pixels. A length that the file does not give is 0.
 * @typedef {object} Size
 * @property {number} width
 * @property {number} height
 * @property {number} narrowHeight The live figure's height on a phone. Older images don't have it.
 * @property {boolean} isResponsive Whether the image has a layout for phones, which it shows if only its width shrinks.
 */

const VERSION = 1;
const ATTRIBUTE = /\sdata-raft-playground=(["'])([^]*?)\1/;
const METADATA = /<metadata\s[^>]*\bid=["']raft-playground["'][^>]*>([^<]*)</;
/** @type {Record<string, string>} */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/**
 * @param {string} svg
 * @param {Source} source
 * @param {number} narrowHeight See `Size`.
 */
export function withSource(svg, source, narrowHeight) {
  // JSON's own escapes also cover what XML cannot hold.
  const escaped = (/** @type {string} */ letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const json = JSON.stringify({ version: VERSION, ...source }).replace(/[<>&'\ufffe\uffff]|[^\S ]| (?= )/g, escaped);
  return `${svg.replace(">", () => ` data-narrow-height="${narrowHeight}" data-raft-playground='${json}'>`)}\n`;
}

/**
 * Returns undefined for any other image.
 * @param {string} svg
 * @returns {Source | undefined}
 */
export function sourceIn(svg) {
  // An editor that has saved the file again may have added entities.
  const json = (ATTRIBUTE.exec(svg)?.[2] ?? METADATA.exec(svg)?.[1])?.replace(
    /&(amp|lt|gt|quot|apos);/g,
    (_, name) => ENTITIES[name],
  );
  try {
    const { version, script, step, lang, name } = JSON.parse(json ?? "");
    return version === VERSION && typeof script === "string" ? { script, step, lang, name } : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The name of a script or its image: `a` for `a.raft`, `a.raft.svg` and `a.raft.D3jb.svg`. Other files have none.
 * @param {string} fileName Without its folder. macOS may have stored its accents as separate characters.
 */
export const nameOfFile = (fileName) => /^(.+)\.raft(?![a-z])/i.exec(fileName)?.[1].normalize();

/**
 * Reads an image's size from its file. In WebKit, an SVG image's `naturalWidth` is the width at which it is displayed.
 * @param {string} svg
 * @returns {Size}
 */
export function sizeIn(svg) {
  const root = /<svg\s[^>]*/.exec(svg)?.[0] ?? "";
  const attribute = (/** @type {string} */ name) => new RegExp(`\\s${name}=["']([^"']*)`).exec(root)?.[1];
  // An optimizer may have removed either the view box or the dimensions.
  const viewBox = attribute("viewBox")?.split(/[\s,]+/);
  return {
    width: parseFloat(viewBox?.[2] ?? attribute("width") ?? "0"),
    height: parseFloat(viewBox?.[3] ?? attribute("height") ?? "0"),
    narrowHeight: Number(attribute("data-narrow-height") ?? 0),
    isResponsive: Boolean(viewBox) && /class=["']narrow["']/.test(svg),
  };
}
