// Makes an embedded playground as light or dark as the page around it.

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

const PREFERS_DARK = "(prefers-color-scheme: dark)";
// Pages change their theme by an attribute of their root, and some fade to it.
const FADED_MS = 600;

/** @param {HTMLElement} element */
export function followsPage(element) {
  return !element.hasAttribute("full-page") && ["", "auto"].includes(element.getAttribute("theme")?.trim() ?? "");
}

/**
 * Takes over the theme of the page, or that of the attribute.
 * @param {Lifecycle} instance
 */
export function updateTheme({ element, playground }) {
  playground?.change("theme", (followsPage(element) ? themeAround(element) : element.getAttribute("theme")) ?? "auto");
}

/**
 * Follows the theme of the page from now on.
 * @param {Lifecycle} instance
 * @param {AbortSignal} signal ends that
 */
export function followTheme(instance, signal) {
  const { element } = instance;
  let last = "";
  const look = () => {
    const theme = signal.aborted ? last : themeAround(element);
    // What the reader has chosen stays until the page changes.
    if (theme !== last && followsPage(element)) updateTheme(instance);
    last = theme;
  };
  const onChange = () => {
    look();
    setTimeout(look, FADED_MS);
  };
  const observer = new MutationObserver(onChange);
  for (const root of [element.ownerDocument.documentElement, element.ownerDocument.body]) observer.observe(root, { attributes: true });
  signal.addEventListener("abort", () => observer.disconnect());
  matchMedia(PREFERS_DARK).addEventListener("change", onChange, { signal });
  look();
}

/**
 * How light colours are, from 0 to 1; nothing if one sees through them.
 * @type {Map<string, number | undefined>}
 */
const lights = new Map();

/** @param {string} colour */
function lightness(colour) {
  if (!lights.has(colour)) lights.set(colour, measuredLightness(colour));
  return lights.get(colour);
}

/**
 * A canvas understands every notation.
 * @param {string} colour
 */
function measuredLightness(colour) {
  const pixel = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  if (!pixel) return undefined;
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  const [red, green, blue, alpha] = pixel.getImageData(0, 0, 1, 1).data;
  return alpha < 128 ? undefined : (0.2126 * red + 0.7152 * green + 0.0722 * blue) / 255;
}

/**
 * Each document has its own class `Element`.
 * @param {Node} node
 * @returns {node is Element}
 */
const isElement = (node) => node.nodeType === Node.ELEMENT_NODE;

/**
 * The theme of the page where an element stands. What counts is the ground behind it: every site has its own way to mark a
 * dark theme, and all of them end in a colour.
 * @param {Element} element
 * @returns {"light" | "dark"}
 */
export function themeAround(element) {
  /** @type {Node | null} */
  let node = element.assignedSlot ?? element.parentNode;
  while (node) {
    if (isElement(node)) {
      const light = lightness(getComputedStyle(node).backgroundColor);
      if (light !== undefined) return light < 0.5 ? "dark" : "light";
      node = node.assignedSlot ?? node.parentNode;
    } else {
      node = /** @type {Partial<ShadowRoot>} */ (node).host ?? null;
    }
  }
  // Without a colour of its own, the page has that of the browser's canvas.
  const { ownerDocument } = element;
  const { colorScheme } = getComputedStyle(ownerDocument.documentElement);
  /** @type {HTMLMetaElement | null} */
  const meta = ownerDocument.querySelector("meta[name=color-scheme]");
  const schemes = colorScheme === "normal" ? (meta?.content ?? "") : colorScheme;
  return schemes.includes("dark") && (matchMedia(PREFERS_DARK).matches || !schemes.includes("light")) ? "dark" : "light";
}
