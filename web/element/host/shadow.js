// An element's shadow root, which shows the author's fallback, the playground, or an error.
//
// The fallback is the element's own content. If it has an image of the figure, that image is the "poster", and decides
// the element's height. `shadow.css` has a map of the boxes.
//
// The fallback is shown first, in the frame of a placeholder unless it has a poster. `prepare` adds the playground
// behind it, and `reveal` then shows the playground.

import { COLUMN_WIDTH } from "../built.js";
import { holdChangeUntilRelease } from "./held-change.js";
import { createPlaceholder } from "./placeholder.js";
import { sheetsOf } from "./sheets.js";

// A narrower image is an icon rather than a poster.
const POSTER_WIDTH_MIN = 320;

/** @param {string} className */
export const createBox = (className) => Object.assign(document.createElement("div"), { className });

export class Shadow {
  #root;
  #slot = document.createElement("slot");
  #outerBox = createBox("width");
  #sizedBox = createBox("sized-box");
  /** @type {HTMLElement | undefined} */
  #placeholder;

  /**
   * @param {HTMLElement} element
   * @param {() => void} onChange Called when the element's children or the page's colors have changed.
   */
  constructor(element, onChange) {
    this.#root = element.attachShadow({ mode: "open" });
    holdChangeUntilRelease(this.#root);
    this.adoptStyles();
    this.#outerBox.append(this.#sizedBox);
    this.showFallback();
    this.#slot.addEventListener("slotchange", () => this.#reservePosterHeight());
    this.#slot.addEventListener("slotchange", onChange);
    this.watchColors(onChange);
    // An image's events don't bubble, so they have to be captured.
    for (const event of ["load", "error"]) {
      element.addEventListener(event, () => this.#reservePosterHeight(), { capture: true });
    }
  }

  /** The image that stands in for the figure. */
  get poster() {
    const { host } = this.#root;
    if (host.hasAttribute("full-page")) return undefined;
    const isIcon = (/** @type {HTMLImageElement} */ image) => sizeOf(image).width < POSTER_WIDTH_MIN;
    return [...host.querySelectorAll("img")].find((image) => !isIcon(image));
  }

  /** Reserves the height that the poster has in an article's column, even if the page scales it down. */
  #reservePosterHeight() {
    const { poster } = this;
    // An unknown length is `NaN`, which fails the comparison below and reserves a height of 0.
    const { width, height } = poster ? sizeOf(poster) : { width: NaN, height: NaN };
    const isLoading = poster?.complete === false;
    this.#sizedBox.classList.toggle("with-poster", isLoading || height > 0);
    // A figure that replaces an image has extra room on a phone. Any other poster has only its own height.
    const replacesImage = Boolean(this.#root.host.closest(".raft-figure"));
    this.#sizedBox.classList.toggle("tight", Boolean(poster) && !replacesImage);
    this.#sizedBox.classList.toggle("from-image", Boolean(poster) || replacesImage);
    const heightInColumn = height * Math.min(1, COLUMN_WIDTH / width);
    this.#sizedBox.style.setProperty("--poster", `${heightInColumn || 0}px`);
  }

  /** @param {boolean} hasFailed Whether the requested figure could not be opened. Its poster then stays. */
  setUnopened(hasFailed) {
    this.#sizedBox.classList.toggle("unopened", hasFailed && Boolean(this.poster));
  }

  /**
   * Adds the picture that replaces the element in print. A figure that failed to open keeps its poster instead.
   * @param {Element} sheet
   */
  addSheet(sheet) {
    if (!this.#sizedBox.classList.contains("unopened")) this.#sizedBox.before(sheet);
  }

  /**
   * Calls `onChange` when the page's text color or `--raft-background` changes. No event reports that, so `shadow.css`
   * gives the colors a brief transition, and this listens for its end.
   * @param {() => void} onChange
   * @param {AbortSignal} [signal] Stops the watching.
   */
  watchColors(onChange, signal) {
    const onTransitionEnd = (/** @type {Event} */ event) => {
      if (event.target === this.#outerBox) onChange();
    };
    this.#outerBox.addEventListener("transitionend", onTransitionEnd, { signal });
  }

  adoptStyles() {
    this.#root.adoptedStyleSheets = sheetsOf(this.#root.ownerDocument);
  }

  showFallback() {
    delete this.#sizedBox.dataset.layout;
    this.#sizedBox.classList.remove("live", "unopened");
    this.#sizedBox.replaceChildren(this.#slot);
    this.#root.replaceChildren(this.#outerBox);
  }

  /**
   * Shows that the playground is loading, until `reveal` is called.
   * @param {import("./placeholder.js").Look} look
   */
  showPlaceholder(look) {
    this.#placeholder?.remove();
    this.#placeholder = createPlaceholder(look);
    this.#sizedBox.prepend(this.#placeholder);
  }

  /**
   * Gives the playground its size. It stays hidden behind the fallback until `reveal` is called.
   * @param {HTMLElement} mount The box into which the playground is rendered.
   */
  prepare(mount) {
    this.#reservePosterHeight();
    this.#sizedBox.append(mount);
  }

  reveal() {
    this.#sizedBox.classList.add("live");
    this.#placeholder?.remove();
  }

  /**
   * Shows an error panel above the fallback.
   * @param {import("../loading/failures.js").Failure} failure
   */
  showFailure({ lines, reason, buttons, link }) {
    const panel = createBox("failure");
    panel.setAttribute("role", "alert");
    const add = (/** @type {string} */ tag, /** @type {object} */ properties) =>
      panel.append(Object.assign(document.createElement(tag), properties));
    for (const textContent of lines) add("p", { textContent });
    for (const { label, onClick } of buttons) add("button", { textContent: label, onclick: onClick });
    if (link) add("a", { textContent: link.label, href: link.href, target: "_blank" });
    // The cause can be a whole stack trace, so it comes last.
    add("p", { textContent: reason, className: "cause" });
    this.#root.replaceChildren(panel, this.#slot);
  }
}

/**
 * The size that an image's attributes and its file give it. A length is `NaN` until it is known.
 * @param {HTMLImageElement} image
 */
function sizeOf(image) {
  const [width, height] = ["width", "height"].map((name) => Number(image.getAttribute(name)));
  // In WebKit, a displayed SVG image reports its displayed size as its natural one, so ask a copy of the loaded image.
  const copy = image.naturalWidth && !(width && height) ? Object.assign(new Image(), { src: image.currentSrc }) : image;
  const { naturalWidth, naturalHeight } = copy.naturalWidth ? copy : image;
  // A missing attribute is 0, and the ratio is `NaN` until the file has loaded. `||` skips both.
  const ratio = naturalHeight / naturalWidth;
  const knownWidth = width || height / ratio || naturalWidth || NaN;
  return { width: knownWidth, height: height || knownWidth * ratio };
}
