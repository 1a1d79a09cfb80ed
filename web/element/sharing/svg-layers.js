// Splits a large SVG image into layers, because a browser parses and lays out an image without a break.
//
// This relies on how the program writes SVG: every "<" begins a tag, and no element refers to another.

/** A slow phone needs about 50 ms for this many tags. */
const LAYER_TAGS = 400;

/**
 * Returns images of the same size that give the original if they are drawn over each other, in this order. Each child
 * of the root stays whole, and every layer has all the styles.
 * @param {string} svg
 */
export function layersOf(svg) {
  const [root, ...tags] = svg.split(/(?=<)/);
  const end = tags.pop();
  const styles = svg.match(/<style>.*?<\/style>/gs)?.join("") ?? "";
  /** @type {string[][]} */
  const layers = [[]];
  let depth = 0;
  for (const tag of tags) {
    if (depth === 0 && layers[layers.length - 1].length >= LAYER_TAGS) layers.push([]);
    layers[layers.length - 1].push(tag);
    if (tag.startsWith("</")) depth--;
    else if (!tag.endsWith("/>")) depth++;
  }
  return layers.map((layer) => root + layer.join("") + styles + end);
}
