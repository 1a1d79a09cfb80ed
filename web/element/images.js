// Finds the SVG images that carry a scenario, and replaces each with a live figure when the reader scrolls near it.
// This includes images that a single-page site adds later. The page's own nodes are never changed or moved, because a
// framework may own them.
//
// A MutationObserver finds the images whose URL could be a figure's, and an IntersectionObserver reports when one is
// within a screen's height of the viewport. Only then is its file searched for a scenario.

import { waitForHydration } from "./hydration.js";
import { sourceIn } from "./image-file.js";
import { percentDecode } from "./link-parser.js";
import { LiveImage } from "./live-image.js";

// A figure's file is named like `a.raft.svg`. Site generators may inline it as a `data:` URL, or rename it, as in
// `a.raft.D3jb.svg`, `a.raft-61d0.svg` and `a.raft1.svg`.
const FIGURE_ADDRESS = /^data:image\/svg\+xml|^(?!data:).*\.raft[^/]*\.svg\b/i;
// An image inside one of these stays an image, because a click on it already has a meaning.
const INTERACTIVE =
  "a[href], button, summary, [contenteditable]:not([contenteditable=false]), raft-playground, .raft-figure";
// A narrower image is a thumbnail.
const WIDTH_PX_MIN = 200;

/**
 * The figures that are loading or live.
 * @type {Set<LiveImage>}
 */
const figures = new Set();

export function watchImages() {
  if (!globalThis.document) return;
  const nearbyObserver = new IntersectionObserver(replaceNearbyImages, { rootMargin: "100% 0px" });
  const changes = new MutationObserver((records) => followChanges(records, nearbyObserver));
  changes.observe(document, { childList: true, subtree: true, attributeFilter: ["src"] });
  for (const image of [...document.images]) watchImage(image, nearbyObserver);
}

/** @param {IntersectionObserverEntry[]} entries */
function replaceNearbyImages(entries) {
  for (const { isIntersecting, target } of entries) {
    if (isIntersecting) replaceWithFigure(/** @type {HTMLImageElement} */ (target));
  }
}

/**
 * Removes the figures whose images the page has changed, and watches the page's new images.
 * @param {MutationRecord[]} records
 * @param {IntersectionObserver} nearbyObserver
 */
function followChanges(records, nearbyObserver) {
  for (const figure of [...figures].filter(({ isOutdated }) => isOutdated)) {
    removeFigure(figure);
    watchImage(figure.image, nearbyObserver);
  }

  for (const { type, target, addedNodes, removedNodes } of records) {
    for (const image of [...removedNodes].flatMap(imagesIn)) {
      // An image that was only moved is reported as removed too.
      if (!image.isConnected) nearbyObserver.unobserve(image);
    }
    const changed = type === "attributes" ? [target] : [...addedNodes];
    for (const image of changed.flatMap(imagesIn)) watchImage(image, nearbyObserver);
  }
}

/** @type {(image: HTMLImageElement, nearbyObserver: IntersectionObserver) => void} */
function watchImage(image, nearbyObserver) {
  // Observing an image anew reports whether it is near now.
  nearbyObserver.unobserve(image);
  if (image.isConnected && FIGURE_ADDRESS.test(image.src)) nearbyObserver.observe(image);
}

/**
 * @param {Node} node
 * @returns {HTMLImageElement[]}
 */
function imagesIn(node) {
  if (node instanceof HTMLImageElement) return [node];
  return node instanceof Element ? [...node.getElementsByTagName("img")] : [];
}

/**
 * Replaces an image with a live figure. After a failure, the image stays and is retried when the reader comes back.
 * @param {HTMLImageElement} image
 */
async function replaceWithFigure(image) {
  const holder = holderOf(image);
  const hasFigure = [...figures].some((figure) => figure.holder === holder);
  if (hasFigure || image.closest(INTERACTIVE)) return;
  // Replacing a holder that also contains text would hide that text.
  if (holder.textContent?.trim()) return;

  // A site that restores a saved copy of its page has also copied an earlier figure.
  if (holder.previousElementSibling?.matches(".raft-figure")) holder.previousElementSibling.remove();
  const figure = new LiveImage(image, holder);
  figures.add(figure);
  try {
    await waitUntilLoaded(image);
    // An image that failed to load has no natural width.
    const isUsable = image.naturalWidth > 0 && image.width >= WIDTH_PX_MIN;
    const source = isUsable ? sourceIn(await fetchText(image.src)) : undefined;
    // A framework must adopt its server-rendered markup before any node is added to it.
    if (source) await waitForHydration(holder);
    // `followChanges` may have removed the figure during any of these waits.
    if (source && figures.has(figure)) await figure.start(source);
    else removeFigure(figure);
  } catch (reason) {
    if (figures.has(figure)) console.warn(`<raft-playground> cannot bring ${image.src.slice(0, 200)} to life:`, reason);
    removeFigure(figure);
  }
}

/** @param {LiveImage} figure */
function removeFigure(figure) {
  figures.delete(figure);
  figure.remove();
}

/**
 * The element that the figure replaces. mdBook puts each image into a label, where a click enlarges it.
 * @param {HTMLImageElement} image
 * @returns {Element}
 */
const holderOf = (image) => image.closest("label") ?? image.closest("picture") ?? image;

/** @param {HTMLImageElement} image */
async function waitUntilLoaded(image) {
  if (image.complete) return;
  await new Promise((done) =>
    ["load", "error"].forEach((event) => image.addEventListener(event, done, { once: true })),
  );
}

/** @param {string} address */
async function fetchText(address) {
  // A Content Security Policy rarely allows fetching a `data:` URL, so decode it here.
  const [, mediaType, data] = /^data:([^,]*),(.*)/s.exec(address) ?? [];
  if (mediaType) return decodeDataUrl(mediaType, data);

  const response = await fetch(address);
  if (!response.ok) throw new Error(`${response.status} ${response.statusText}`);
  return response.text();
}

/**
 * The text in the URL `data:<mediaType>,<data>`.
 * @param {string} mediaType
 * @param {string} data
 */
function decodeDataUrl(mediaType, data) {
  const content = percentDecode(data);
  if (!mediaType.endsWith(";base64")) return content;
  const bytes = Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0));
  return new TextDecoder().decode(bytes);
}
