// Finds the SVG images that carry a scenario, and replaces each with a figure. This includes images that a single-page
// site adds later. The page's own nodes are never moved or left changed, because a framework may own them.
//
// A MutationObserver finds the images whose URL could be a figure's. Their files are read at once, so that the page's
// height is settled before the reader scrolls. An IntersectionObserver retries a failure when the reader comes near.
//
// A link or a button finds a figure by one of its image's names, and can give it a command before it is live.

import { CLICK } from "../api/methods.js";
import { waitForHydration } from "./hydration.js";
import { LiveImage, waitUntilLoaded, waitUntilShown } from "./live-image.js";
import { fileNameIn } from "./linked-file.js";
import { panicMessage, programStopped } from "../loading/program.js";
import { isPageSettled, watchReadingPosition } from "./reading-position.js";

// A figure's file is named like `a.raft.svg`. Site generators may inline it as a `data:` URL, or rename it, as in
// `a.raft.D3jb.svg`, `a.raft-61d0.svg` and `a.raft1.svg`.
const FIGURE_ADDRESS = /^data:image\/svg\+xml|^(?!data:).*\.raft[^/]*\.svg\b/i;
// An image inside one of these stays an image, because a click on it already has a meaning.
const INTERACTIVE = "a[href], button, summary, [contenteditable]:not([contenteditable=false])";
// A narrower image is a thumbnail.
const WIDTH_PX_MIN = 200;

/**
 * The figures that are loading or live.
 * @type {Set<LiveImage>}
 */
const figures = new Set();
/** The console messages so far, which a retry does not repeat. */
const warnings = new Set();
/** The images that the reader could see before this script arrived, if it came late. */
const seenImages = new WeakSet();

export function watchImages() {
  if (!globalThis.document) return;
  watchReadingPosition();
  if (isPageSettled()) {
    for (const image of document.images) if (image.offsetHeight) seenImages.add(image);
  }
  programStopped.then(() => figures.forEach(removeFigure));
  const nearbyObserver = new IntersectionObserver(replaceNearbyImages, { rootMargin: "100% 0px" });
  const changes = new MutationObserver((records) => followChanges(records, nearbyObserver));
  changes.observe(document, { childList: true, subtree: true, attributeFilter: ["src"] });
  for (const image of [...document.images]) watchImage(image, nearbyObserver);
}

/**
 * The image that is known by this name so far.
 * @param {string} name
 * @returns {import("../api/invokers.js").Target | undefined}
 */
export function findImage(name) {
  const figure = figureNamed(name);
  return figure && { element: figure.image, run: (words) => runInFigure(name, words) };
}

/** Learns the names that are stored in the page's images, even in lazy ones. It also retries those that have failed. */
export async function readImages() {
  for (const image of [...document.images].filter(mayBeFigure)) replaceWithFigure(image);
  await Promise.allSettled([...figures].map(({ file }) => file.read()));
}

/**
 * Of several figures with one name, this prefers those that are shown, then the best match, and then the first.
 * @param {string} name
 */
function figureNamed(name) {
  const named = [...document.images].flatMap((image) =>
    [...figures].filter((figure) => figure.image === image && figure.names.includes(name)),
  );
  return named.sort(
    (a, b) => Number(b.isShown) - Number(a.isShown) || a.names.indexOf(name) - b.names.indexOf(name),
  )[0];
}

/** @type {(name: string, words: string) => Promise<void>} */
async function runInFigure(name, words) {
  // The copy for the other theme may have this name only in its file.
  if (!figureNamed(name)?.isShown) await readImages();
  // If the page redraws the image while its figure starts, the next figure gets the command.
  for (let figure; (figure = figureNamed(name));) {
    const element = await figure.summon();
    if (!element) continue;
    await element.command(words, CLICK);
    return;
  }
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
  for (const figure of [...figures].filter(
    ({ isOutdated, image, holder }) => isOutdated || holderOf(image) !== holder,
  )) {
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
  nearbyObserver.unobserve(image);
  if (!mayBeFigure(image)) return;
  nearbyObserver.observe(image);
  replaceWithFigure(image);
}

/** @param {HTMLImageElement} image */
function mayBeFigure(image) {
  const isPoster = image.closest("raft-playground, .raft-figure");
  return image.isConnected && !isPoster && FIGURE_ADDRESS.test(image.src);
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
  if (panicMessage || [...figures].some((figure) => figure.holder === holder)) return;

  // A site that restores a saved copy of its page has also copied an earlier figure.
  if (holder.previousElementSibling?.matches(".raft-figure")) holder.previousElementSibling.remove();
  const figure = new LiveImage(image, holder);
  figures.add(figure);
  try {
    // A lazy image that states its size need not load first.
    if (!image.matches("[loading=lazy][width][height]")) await waitUntilLoaded(image);
    const { source, size } = await figure.file.read();
    if (!source) {
      // Most inlined images are not meant to be figures. A figure that has been removed gets no warning.
      if (image.src.startsWith("data:")) removeFigure(figure);
      throw new Error("It carries no script that this version can read. An optimizer may have removed the script.");
    }
    // A framework must adopt its server-rendered markup before any node is added to it.
    await waitForHydration(holder);
    await waitUntilShown(image);
    checkReplaceable(image, holder);
    await figure.start(source, size, seenImages.has(image));
  } catch (reason) {
    const warning = `<raft-playground> cannot bring ${image.src.slice(0, 200)} to life. ${reason}`;
    // `followChanges` may have removed the figure during any of these waits.
    if (figures.has(figure) && !warnings.has(warning)) {
      warnings.add(warning);
      console.warn(warning);
    }
    removeFigure(figure);
  }
}

/**
 * Throws the reason why an image must stay as it is, if there is one.
 * @type {(image: HTMLImageElement, holder: Element) => void}
 */
function checkReplaceable(image, holder) {
  const control = (linkToItself(image)?.parentElement ?? image).closest(INTERACTIVE);
  if (control) throw new Error(`It is inside <${control.localName}>, where a click already has a meaning.`);
  if (holder.textContent?.trim()) throw new Error(`Its <${holder.localName}> has text, which the figure would hide.`);
  if (image.width < WIDTH_PX_MIN) throw new Error(`It is less than ${WIDTH_PX_MIN} pixels wide.`);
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
const holderOf = (image) => linkToItself(image) ?? image.closest("label") ?? image.closest("picture") ?? image;

/**
 * The link from an image to its own file, which lightboxes and Sphinx add. A site may keep that file in two folders.
 * @param {HTMLImageElement} image
 */
function linkToItself(image) {
  const link = image.closest("a");
  return link && fileNameIn(link.href) === fileNameIn(image.src) ? link : undefined;
}
