// Replaces one image with a live figure of the same width.
//
// An image shrinks with its column, but a figure keeps its text legible, so in a narrow column it is taller. It takes
// that room at once, from the sizes in the image's file, and shows a copy of the image until the element has started.
//
// The figure is a <raft-playground> in a box. Only `#fit` changes the box's height, so that the reader's place can be
// kept. A strip stays until the reader asks to step through it, if it is legible.

import loadingTexts from "texts:loading";

import rules from "./live-image.css";
import { keepingPosition } from "./reading-position.js";
import { wordsOf } from "./words.js";

// A narrower figure has the phone's layout; see `height.css`.
const WIDE_WIDTH_MIN = 520;
// The room that a phone adds to an older image, which does not say how much it needs.
const NARROW_EXTRA = 120;

/** @type {CSSStyleSheet | undefined} */
let sheet;

export class LiveImage {
  #originalSrc;
  #box = Object.assign(document.createElement("span"), { className: "raft-figure" });
  #element = /** @type {import("./element.js").RaftPlayground} */ (document.createElement("raft-playground"));
  #copy = Object.assign(new Image(), { alt: "" });
  /** @type {import("./image-file.js").Size} */
  #size = { width: 0, height: 0, narrowHeight: 0, isResponsive: false };
  #isStrip = false;
  #isPlaced = false;
  #isRemoved = false;
  /** The pending animation frame for `#refit`, or 0. */
  #fitRequest = 0;
  // `#refit` waits for the next frame, because resizing a box inside its own observer is reported as an error.
  #resizeObserver = new ResizeObserver(() => (this.#fitRequest ||= requestAnimationFrame(() => this.#refit())));

  /**
   * @param {HTMLImageElement} image
   * @param {Element} holder The image, or the element around it that is to be replaced as a whole.
   */
  constructor(image, holder) {
    this.image = image;
    this.holder = holder;
    this.#originalSrc = image.src;
  }

  /** Whether the page has removed, moved or changed the image. */
  get isOutdated() {
    const isApart = this.#isPlaced && this.holder.previousElementSibling !== this.#box;
    return isApart || !this.image.isConnected || this.image.src !== this.#originalSrc;
  }

  get #isNarrow() {
    return this.#box.offsetWidth < WIDE_WIDTH_MIN;
  }

  /**
   * Takes the image's place. Resolves once the reader has come near and the figure is live, or rejects if it cannot be.
   * @param {import("./image-file.js").Source} source
   * @param {import("./image-file.js").Size} size
   */
  async start(source, size) {
    this.#size = size;
    this.#isStrip = source.step === "strip";
    this.#fillBox(source);
    await waitUntilLoaded(this.#copy);
    // The reader may have closed the tab or the section that has the image.
    await waitUntilShown(this.image);
    if (this.#isRemoved) return;

    keepingPosition(this.image, () => this.#place());
    await this.#waitUntilOpen();
    if (this.#isStrip && this.#isNarrow) this.#copy.remove();
    else if (this.#isStrip) this.#offerSteps();
  }

  remove() {
    this.#isRemoved = true;
    this.#resizeObserver.disconnect();
    const restoreImage = () => {
      this.#box.remove();
      return this.image;
    };
    if (this.#box.offsetWidth && !this.isOutdated) keepingPosition(this.#box, restoreImage);
    else restoreImage();
  }

  /** @param {import("./image-file.js").Source} source */
  #fillBox({ script, step, lang }) {
    const { image } = this;
    const box = this.#box;
    const element = this.#element;
    // If the script starts indented, add a line break, so that the element strips that indentation from every line.
    element.setAttribute("scenario", /^[ \t]/.test(script) ? `\n${script}` : script);
    // An element that contains an image waits at step 1 by default. A strip is outside it, so the step must be set.
    if (step !== 1) element.setAttribute("step", step === "strip" ? "1" : String(step));
    // The image prints, so the element need not download anything in advance.
    element.setAttribute("loading", "lazy");
    // English is the default rather than the author's choice, so such a figure follows the page.
    const language = lang === "en" ? image.closest("[lang]")?.getAttribute("lang") : lang;
    if (language) element.lang = language;

    const { width, height } = this.#size;
    Object.assign(this.#copy, { src: image.src, width, height });
    (this.#isStrip ? box : element).append(this.#copy);
    Object.assign(box, { role: "figure", ariaLabel: image.alt || null });
    box.append(element);
  }

  /** Puts the box in the image's place, and returns it. */
  #place() {
    const { image } = this;
    const box = this.#box;
    const { offsetWidth, offsetHeight } = image;
    // The page must not get shorter even for a moment, or it could lose its scroll position.
    Object.assign(box.style, placementStyles(image, this.#size.width), { height: `${offsetHeight}px` });
    this.holder.before(box);
    adoptRules();
    this.#isPlaced = true;
    // The page sizes images in a way that other boxes don't share, as in a flex row.
    if (Math.abs(box.offsetWidth - offsetWidth) > 1) {
      Object.assign(box.style, { width: `${offsetWidth}px`, maxWidth: "none", flex: "none" });
    }
    for (const target of [box, this.#element, image]) this.#resizeObserver.observe(target);
    return this.#fit();
  }

  #refit() {
    const box = this.#box;
    this.#fitRequest = 0;
    // A site may hide one of two images, for example in one theme.
    box.hidden = !this.image.offsetWidth;
    if (box.offsetWidth) keepingPosition(box, () => this.#fit());
  }

  /** Gives the box the height that the figure needs at its current width, and returns the box. */
  #fit() {
    const box = this.#box;
    const { width, height, narrowHeight, isResponsive } = this.#size;
    const imageHeight = (height * box.offsetWidth) / width;
    // A strip's height says nothing about one step's, so the element chooses its own.
    const [wide, narrow] = this.#isStrip ? [0, 0] : [Math.max(height, imageHeight), height + NARROW_EXTRA];
    const reserved = this.#isNarrow ? narrowHeight || narrow : wide;
    box.style.setProperty("--raft-reserved", reserved ? `${reserved}px` : "");
    box.style.setProperty("--copy-height", isResponsive && this.#isNarrow ? `${height}px` : "auto");

    const showsStrip = this.#isStrip && this.#copy.isConnected && !this.#isNarrow;
    box.style.height = `${showsStrip ? imageHeight : Math.max(reserved, this.#element.offsetHeight)}px`;
    return box;
  }

  /** Waits until the element is ready. Throws its first error if it could not open the scenario. */
  async #waitUntilOpen() {
    const box = this.#box;
    const element = this.#element;
    // The page has not asked for this element, so keep its errors from the page's listeners.
    const silence = (/** @type {Event} */ event) => event.stopPropagation();
    box.addEventListener("raft-error", silence);
    // Asking for `ready` first would start the element before the reader is near.
    const { detail } = /** @type {CustomEvent} */ (await firstEvent(box, ["raft-ready", "raft-error"]));
    await element.ready;
    box.removeEventListener("raft-error", silence);
    if (!element.snapshot().example) throw new Error(detail.message);
  }

  /** Lets a click on the strip, or on a button above it, replace the strip with the live figure. */
  #offerSteps() {
    const textContent = wordsOf(this.#element.snapshot().lang, loadingTexts)("step_through");
    const button = Object.assign(document.createElement("button"), { type: "button", textContent });
    const showSteps = () => {
      const hadFocus = document.activeElement === button;
      button.remove();
      this.#copy.remove();
      // The click may have been far down the strip.
      this.#fit().scrollIntoView({ block: "nearest", behavior: "instant" });
      const playground = this.#element.shadowRoot?.querySelector(".playground");
      if (hadFocus && playground instanceof HTMLElement) playground.focus({ preventScroll: true });
    };
    this.#box.append(button);
    this.#box.addEventListener("click", showSteps, { once: true });
  }
}

/** @type {(target: EventTarget, names: string[]) => Promise<Event>} */
const firstEvent = (target, names) =>
  new Promise((done) => names.forEach((name) => target.addEventListener(name, done, { once: true })));

/** @param {HTMLImageElement} image */
export async function waitUntilLoaded(image) {
  if (!image.complete) await firstEvent(image, ["load", "error"]);
}

function adoptRules() {
  sheet ??= new CSSStyleSheet();
  // WebKit does not always restyle an image that gets a new sibling, but it does when the rules are replaced.
  sheet.replaceSync(rules);
  if (!document.adoptedStyleSheets.includes(sheet)) {
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  }
}

/**
 * Resolves once an element has a size.
 * @param {HTMLElement} element
 */
export async function waitUntilShown(element) {
  if (element.offsetWidth) return;
  await new Promise((done) => {
    const observer = new ResizeObserver(() => {
      if (!element.offsetWidth) return;
      observer.disconnect();
      requestAnimationFrame(done);
    });
    observer.observe(element);
  });
}

/**
 * The styles that put another box exactly where an image is.
 * @param {HTMLImageElement} image
 * @param {number} naturalWidth
 */
function placementStyles(image, naturalWidth) {
  const { display, float, verticalAlign, maxWidth, marginTop, marginRight, marginBottom, marginLeft } =
    getComputedStyle(image);
  const isInline = display.startsWith("inline");
  // Browsers report automatic margins in pixels. Firefox cannot tell a width's percentage either.
  const isCentered =
    !isInline &&
    float === "none" &&
    parseFloat(marginLeft) > 0 &&
    Math.abs(parseFloat(marginLeft) - parseFloat(marginRight)) < 1;
  const width = String(image.computedStyleMap?.().get("width") ?? "auto");
  return {
    display: isInline ? "inline-block" : "block",
    float,
    verticalAlign,
    width: width === "auto" ? `${naturalWidth}px` : width,
    maxWidth,
    margin: isCentered
      ? `${marginTop} auto ${marginBottom}`
      : `${marginTop} ${marginRight} ${marginBottom} ${marginLeft}`,
  };
}
