// Measures the room that a page's CSS gives an image.

// An image that can be this many pixels tall has no limit.
const UNLIMITED_HEIGHT = 10_000;
// An image that can be this many pixels wide takes its width from its file.
const UNLIMITED_WIDTH = 10_000;

/**
 * @typedef {object} HeightLimit
 * @property {number} pixels `Infinity` if there is no limit.
 * @property {boolean} isReached Whether the image is that tall.
 */

/**
 * Finds the `height` or `max-height` that the author has given an image, by trying to stretch the image. Computed
 * styles won't do, because they report an automatic height in pixels too.
 * @param {HTMLImageElement} image
 * @returns {HeightLimit}
 */
export function heightLimitOf(image) {
  const { offsetWidth, offsetHeight } = image;
  // Generators add both attributes to state the file's size, which is not the author's choice.
  const statedHeight = image.hasAttribute("width") && image.getAttribute("height");
  if (statedHeight) image.removeAttribute("height");
  // Unlike an inline style, an animation starts none of the page's transitions.
  const tall = { width: `${offsetWidth}px`, aspectRatio: "1 / 1000" };
  const stretch = image.animate([tall, tall], { fill: "both" });
  const pixels = image.offsetHeight < UNLIMITED_HEIGHT ? image.offsetHeight : Infinity;
  stretch.cancel();
  if (statedHeight) image.setAttribute("height", statedHeight);
  return { pixels, isReached: offsetHeight >= pixels };
}

/**
 * Measures a copy of an image that is alone in a copy of its parent, for rules such as `p > img:only-child`. The copies
 * are never painted.
 * @template T
 * @param {HTMLImageElement} image
 * @param {HTMLImageElement} copy A clone that has loaded. In Firefox, a new clone has no size yet.
 * @param {(copy: HTMLImageElement) => T} measure
 */
export function withLoneCopy(image, copy, measure) {
  const parent = /** @type {Element} */ (image.parentElement);
  copy.className = image.className;
  copy.style.cssText = image.style.cssText;
  const parentCopy = /** @type {Element} */ (parent.cloneNode());
  parentCopy.append(copy);
  parent.before(parentCopy);
  // The copy takes the parent's place, or the two would share a row.
  const outOfFlow = { position: "absolute" };
  const lift = parent.animate([outOfFlow, outOfFlow], { fill: "both" });
  try {
    return measure(copy);
  } finally {
    lift.cancel();
    parentCopy.remove();
  }
}

/**
 * The styles that put another box exactly where an image is.
 * @param {HTMLImageElement} image
 * @param {number} naturalWidth
 */
export function placementStyles(image, naturalWidth) {
  const { display, float, verticalAlign, flex, minWidth, maxWidth, marginTop, marginRight, marginBottom, marginLeft } =
    getComputedStyle(image);
  const isInline = display.startsWith("inline");
  // Browsers report automatic margins in pixels. Firefox cannot tell a width's percentage either.
  const isCentered =
    !isInline &&
    float === "none" &&
    parseFloat(marginLeft) > 0 &&
    Math.abs(parseFloat(marginLeft) - parseFloat(marginRight)) < 1;
  // In a column, `flex` would override the box's height.
  const isInColumn = getComputedStyle(image.parentElement ?? image).flexDirection.startsWith("column");
  const width = String(image.computedStyleMap?.().get("width") ?? "auto");
  return {
    display: isInline ? "inline-block" : "block",
    float,
    verticalAlign,
    width: width === "auto" ? probeWidth(image, naturalWidth) : width,
    flex: isInColumn ? "" : flex,
    minWidth,
    maxWidth,
    margin: isCentered
      ? `${marginTop} auto ${marginBottom}`
      : `${marginTop} ${marginRight} ${marginBottom} ${marginLeft}`,
  };
}

/**
 * The `width` for a box that grows and shrinks as an image does. In a narrow column, an image that fills its parent, as
 * in a flex column, looks just like one that `max-width` holds back. They differ once the image gets a wider shape.
 * Its height stays the same meanwhile, so the page keeps its scroll position.
 * @param {HTMLImageElement} image
 * @param {number} naturalWidth
 */
function probeWidth(image, naturalWidth) {
  const { offsetWidth, offsetHeight } = image;
  const wide = { height: `${offsetHeight}px`, aspectRatio: "1000 / 1", maxWidth: "none", flex: "none" };
  const stretch = image.animate([wide, wide], { fill: "both" });
  const pixels = image.offsetWidth;
  stretch.cancel();
  if (pixels >= UNLIMITED_WIDTH) return `${naturalWidth}px`;
  const isStated = pixels === Number(image.getAttribute("width"));
  return pixels === offsetWidth && !isStated ? "100%" : `${pixels}px`;
}
