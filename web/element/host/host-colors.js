// Measures the host page's colors around an element, to tell whether the page is light or dark there.

export const PREFERS_DARK = "(prefers-color-scheme: dark)";

/**
 * The page's theme at an element, judged by the background behind it. Sites mark a dark theme in many ways, but all of
 * them end up setting a color.
 * @param {Element} element
 * @returns {"light" | "dark"}
 */
export function themeAround(element) {
  const light = lightness(colorBehind(element) ?? "transparent");
  if (light !== undefined) return light < 0.5 ? "dark" : "light";

  // A page without a background color gets the browser's default for its color scheme.
  const { ownerDocument } = element;
  const { colorScheme } = getComputedStyle(ownerDocument.documentElement);
  /** @type {HTMLMetaElement | null} */
  const meta = ownerDocument.querySelector("meta[name=color-scheme]");
  const schemes = colorScheme === "normal" ? (meta?.content ?? "") : colorScheme;
  if (!schemes.includes("dark")) return "light";
  if (!schemes.includes("light")) return "dark";
  return matchMedia(PREFERS_DARK).matches ? "dark" : "light";
}

/**
 * The background color of the element, or else of the nearest ancestor that has one.
 * @param {Element} element
 */
export function colorBehind(element) {
  /** @type {Node | null} */
  let node = element;
  while (node) {
    if (isElement(node)) {
      const color = getComputedStyle(node).backgroundColor;
      if (lightness(color) !== undefined) return color;
      node = node.assignedSlot ?? node.parentNode;
    } else {
      // Continue from a shadow root to its host. The document has no host, which ends the search.
      node = /** @type {Partial<ShadowRoot>} */ (node).host ?? null;
    }
  }
  return undefined;
}

/**
 * Caches each color's lightness, from 0 to 1; undefined for a transparent color.
 * @type {Map<string, number | undefined>}
 */
const lightnessCache = new Map();

/** @param {string} color */
function lightness(color) {
  if (!lightnessCache.has(color)) lightnessCache.set(color, measuredLightness(color));
  return lightnessCache.get(color);
}

/**
 * Measures a color's lightness with a canvas, which can parse every CSS color notation.
 * @param {string} color
 */
function measuredLightness(color) {
  const pixel = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  if (!pixel) return undefined;
  pixel.fillStyle = color;
  pixel.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = pixel.getImageData(0, 0, 1, 1).data;
  const isMostlyTransparent = alpha < 128;
  if (isMostlyTransparent) return undefined;
  // The weights are the luminances of sRGB's primary colors.
  return (0.2126 * red + 0.7152 * green + 0.0722 * blue) / 255;
}

/**
 * `instanceof` won't do: each document has its own `Element` class.
 * @param {Node} node
 * @returns {node is Element}
 */
const isElement = (node) => node.nodeType === Node.ELEMENT_NODE;
