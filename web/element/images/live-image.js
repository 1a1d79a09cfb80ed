// Replaces one image with a live figure of the same width.
//
// An image shrinks with its column, but a figure keeps its text legible, so in a narrow column it is taller. It takes
// that room at once, from the sizes in the image's file, and shows a copy of the image until the element has started.
// But if the script is late and that would move the text that the reader is looking at, the figure keeps the image's
// room, behind a "cover" that is another copy, until the reader asks to enlarge it.
// If the author has limited the image's height, as on a slide, the figure is scaled to stay within that limit.
//
// The figure is a <raft-playground> in a box. Only `#fit` changes the box's height, so that the reader's place can be
// kept. A strip stays until the reader asks to step through it, if it is legible.

import loadingTexts from "texts:loading";

import { heightLimitOf, placementStyles, withLoneCopy } from "./image-room.js";
import { LinkedFile } from "./linked-file.js";
import rules from "./live-image.css";
import { keepingPosition, wouldMoveText } from "./reading-position.js";
import { wordsOf } from "../words.js";

// A narrower figure has the phone's layout; see `height.css`.
const WIDE_WIDTH_MIN = 520;
// A scaled figure is laid out at least as wide as a phone's column.
const NARROW_WIDTH_MIN = 358;
// The room that a phone adds to an older image, which does not say how much it needs.
const NARROW_EXTRA = 120;

/** @type {CSSStyleSheet | undefined} */
let sheet;

export class LiveImage {
  #box = Object.assign(document.createElement("span"), { className: "raft-figure" });
  #element = /** @type {import("../element.js").RaftPlayground} */ (document.createElement("raft-playground"));
  #copy = Object.assign(new Image(), { alt: "" });
  /** @type {import("./image-file.js").Size} */
  #size = { width: 0, height: 0, narrowHeight: 0, isResponsive: false };
  #limit = { pixels: Infinity, isReached: false };
  /**
   * Measures the image again after a resize. Undefined if its room is just its column, or if it cannot be measured.
   * @type {(() => void) | undefined}
   */
  #takeRoomAgain;
  /** Whether the box's width had to be set in pixels. */
  #hasFixedWidth = false;
  #isStrip = false;
  #isPlaced = false;
  #isRemoved = false;
  /** Reports the stages `placed`, `live` and `removed`. */
  #stages = new EventTarget();
  #placedOrRemoved = firstEvent(this.#stages, ["placed", "removed"]);
  #liveOrRemoved = firstEvent(this.#stages, ["live", "removed"]);
  /**
   * The button that offers a strip's steps.
   * @type {HTMLButtonElement | undefined}
   */
  #stepsButton;
  /**
   * The cover, its button and the image's height per pixel of width, while the figure keeps the image's room.
   * @type {{ image: HTMLImageElement, button: HTMLButtonElement, ratio: number } | undefined}
   */
  #cover;
  /** The pending animation frame for `#refit`, or 0. */
  #fitRequest = 0;
  // `#refit` waits for the next frame, because resizing a box inside its own observer is reported as an error.
  #requestFit = () => (this.#fitRequest ||= requestAnimationFrame(() => this.#refit()));
  #resizeObserver = new ResizeObserver(this.#requestFit);

  /**
   * @param {HTMLImageElement} image
   * @param {Element} holder The image, or the element around it that is to be replaced as a whole.
   */
  constructor(image, holder) {
    this.image = image;
    this.holder = holder;
    this.file = new LinkedFile(image.src);
  }

  /** Whether the page has removed, moved or changed the image. */
  get isOutdated() {
    const isApart = this.#isPlaced && this.holder.previousElementSibling !== this.#box;
    return isApart || !this.image.isConnected || this.image.src !== this.file.address;
  }

  /** What a link or a button can call this figure, beginning with the best match. */
  get names() {
    return [this.image.id, this.file.nameInAddress, this.file.storedName];
  }

  /** A lazy image that has not loaded counts as shown, although it has no size yet. */
  get isShown() {
    return this.image.getClientRects().length > 0;
  }

  get #words() {
    return wordsOf(this.#element.lang || navigator.language, loadingTexts);
  }

  get #isNarrow() {
    return this.#element.offsetWidth < WIDE_WIDTH_MIN;
  }

  /** A strip is too small to read in a narrow column, unless its size is the author's choice. */
  get #fitsStrip() {
    return this.#limit.isReached || !this.#isNarrow;
  }

  /**
   * Takes the image's place. Resolves once the reader has come near and the figure is live, or rejects if it cannot be.
   * @param {import("./image-file.js").Source} source
   * @param {import("./image-file.js").Size} size
   * @param {boolean} hasBeenSeen Whether the reader may be reading around the image already.
   */
  async start(source, size, hasBeenSeen) {
    this.#size = size;
    this.#isStrip = source.step === "strip";
    this.#fillBox(source);
    const clone = Object.assign(/** @type {HTMLImageElement} */ (this.image.cloneNode()), { loading: "eager" });
    const cover = /** @type {HTMLImageElement} */ (this.#copy.cloneNode());
    await Promise.all([this.#copy, clone, cover].map(waitUntilLoaded));
    // The reader may have closed the tab or the section that has the image.
    await waitUntilShown(this.image);
    if (this.#isRemoved) return;

    keepingPosition(this.image, () => {
      this.#place(clone);
      const changesHeight = this.#box.offsetWidth < WIDE_WIDTH_MIN && !this.#limit.isReached;
      if (hasBeenSeen && changesHeight && wouldMoveText(this.#box)) this.#keepRoom(cover);
      return this.#fit();
    });
    this.#stages.dispatchEvent(new Event("placed"));
    await this.#waitUntilOpen();
    if (this.#isStrip && this.#fitsStrip) this.#offerSteps();
    else if (this.#isStrip) this.#copy.remove();
    this.#stages.dispatchEvent(new Event("live"));
  }

  /** Scrolls to the figure and starts it. Resolves to its element, or to undefined if the figure is removed first. */
  async summon() {
    // As for a link to any other part of the page.
    let closed;
    while ((closed = this.image.closest("details:not([open])"))) closed.setAttribute("open", "");
    // This also makes a lazy image load.
    if (!this.#isPlaced) this.image.scrollIntoView({ block: "nearest" });
    await this.#placedOrRemoved;
    if (this.#isRemoved) return undefined;

    this.#enlarge();
    this.#box.scrollIntoView({ block: "nearest" });
    // Asking for `ready` starts the element even if the reader scrolls away. `start` reports a failure.
    this.#element.ready.catch(() => {});
    this.#box.dataset.note = this.#words("loading");
    await this.#liveOrRemoved;
    delete this.#box.dataset.note;
    if (this.#isRemoved) return undefined;

    this.#showSteps();
    return this.#element;
  }

  remove() {
    this.#isRemoved = true;
    this.#stages.dispatchEvent(new Event("removed"));
    this.#resizeObserver.disconnect();
    removeEventListener("resize", this.#requestFit);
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

  /**
   * Puts the box in the image's place, at the image's size.
   * @param {HTMLImageElement} clone The image's clone, for `withLoneCopy`.
   */
  #place(clone) {
    const { image } = this;
    const box = this.#box;
    const wasAlone = image === this.holder && image.matches(":only-child") && image.parentElement !== document.body;
    this.#takeRoom(image, () => {
      this.holder.before(box);
      adoptRules();
    });
    this.#isPlaced = true;
    if (this.#limit.pixels < Infinity || this.#hasFixedWidth) {
      this.#takeRoomAgain = this.#chooseMeasurement(wasAlone, clone);
      addEventListener("resize", this.#requestFit);
      if (box.parentElement) this.#resizeObserver.observe(box.parentElement);
    }
    for (const target of [box, this.#element, image]) this.#resizeObserver.observe(target);
  }

  /**
   * Finds a way to measure the image that gives the same limit as before the box was added.
   * @param {boolean} wasAlone Whether a rule such as `img:only-child` can have applied, which it no longer does.
   * @param {HTMLImageElement} clone
   */
  #chooseMeasurement(wasAlone, clone) {
    const { image } = this;
    const { classList } = this.#box;
    const hasSameLimit = (/** @type {HTMLImageElement} */ one) => heightLimitOf(one).pixels === this.#limit.pixels;
    classList.add("raft-measuring");
    const isMeasurable = hasSameLimit(image);
    classList.remove("raft-measuring");
    if (isMeasurable) {
      return () => {
        classList.add("raft-measuring");
        this.#takeRoom(image, () => classList.remove("raft-measuring"));
      };
    }
    if (!wasAlone || !withLoneCopy(image, clone, hasSameLimit)) return undefined;
    return () => withLoneCopy(image, clone, (copy) => this.#takeRoom(copy));
  }

  /**
   * Measures the image, and gives the box its position and size.
   * @param {HTMLImageElement} image
   * @param {() => void} [swap] Shows the box instead of the image.
   */
  #takeRoom(image, swap) {
    const box = this.#box;
    const { offsetWidth, offsetHeight } = image;
    this.#limit = heightLimitOf(image);
    // The page must not get shorter even for a moment, or it could lose its scroll position.
    Object.assign(box.style, placementStyles(image, this.#size.width), { height: `${offsetHeight}px` });
    swap?.();
    // The page sizes images in a way that other boxes don't share, as by their height.
    this.#hasFixedWidth = Math.abs(box.offsetWidth - offsetWidth) > 1;
    if (this.#hasFixedWidth) Object.assign(box.style, { width: `${offsetWidth}px`, maxWidth: "none", flex: "none" });
  }

  #refit() {
    const box = this.#box;
    this.#fitRequest = 0;
    // A site may hide one of two images, for example in one theme.
    box.hidden = !this.image.offsetWidth;
    if (box.hidden) return;
    keepingPosition(box, () => {
      this.#takeRoomAgain?.();
      return box.offsetWidth ? this.#fit() : box;
    });
  }

  /** Gives the box the height that the figure needs at its current width, up to the limit, and returns the box. */
  #fit() {
    const box = this.#box;
    const element = this.#element;
    const { width, height, narrowHeight, isResponsive } = this.#size;
    const { pixels: limit, isReached } = this.#limit;
    const imageHeight = (height * box.offsetWidth) / width;
    // A strip's height says nothing about one step's, so the element chooses its own.
    const [wide, narrow] = this.#isStrip ? [0, 0] : [Math.max(height, imageHeight), height + NARROW_EXTRA];
    const wanted = box.offsetWidth < WIDE_WIDTH_MIN ? narrowHeight || narrow : wide;
    const isScaled = isReached || wanted > limit;
    const stepSize = this.#isStrip ? { ...this.#size, height: narrowHeight || height } : this.#size;
    const scale = isScaled ? scaleWithin(box.offsetWidth, limit, stepSize) : 1;
    const reserved = isScaled ? limit / scale : wanted;
    box.style.setProperty("--layout-width", `${100 / scale}%`);
    box.style.setProperty("--raft-reserved", reserved ? `${reserved}px` : "");
    const keepsCopyHeight = this.#isNarrow ? isResponsive : isScaled && !this.#isStrip;
    box.style.setProperty("--copy-height", keepsCopyHeight ? `${height}px` : "auto");
    box.style.setProperty("--strip-fit", this.#fitsStrip ? "contain" : "cover");

    // The element can outgrow what is reserved. Only its scale follows, because a new width would change its height.
    const needed = Math.max(reserved, element.offsetHeight);
    element.style.scale = isScaled || needed > limit ? String(limit / needed) : "";
    const showsStrip = this.#isStrip && this.#copy.isConnected && this.#fitsStrip;
    const ownHeight = isScaled ? limit : Math.min(limit, showsStrip ? imageHeight : needed);
    box.style.height = `${this.#cover ? this.#cover.ratio * box.offsetWidth : ownHeight}px`;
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
    const label = wordsOf(this.#element.snapshot().lang, loadingTexts)("step_through");
    this.#stepsButton = this.#offer(label, () => this.#showSteps());
  }

  /**
   * Keeps the box at the image's size, which is too small for a legible figure, and offers to enlarge it.
   * @param {HTMLImageElement} image The cover.
   */
  #keepRoom(image) {
    const box = this.#box;
    image.className = "raft-cover";
    box.prepend(image);
    const button = this.#offer(this.#words("enlarge"), () => this.#enlarge());
    this.#cover = { image, button, ratio: box.offsetHeight / box.offsetWidth };
  }

  /** Gives the figure its own room, if it is still behind the cover. */
  #enlarge() {
    if (!this.#cover) return;
    this.#cover.image.remove();
    this.#cover.button.remove();
    this.#cover = undefined;
    this.#fit().scrollIntoView({ block: "nearest", behavior: "instant" });
  }

  /**
   * Adds a button and returns it. A click on it, or anywhere else in the box, reveals the live figure.
   * @param {string} textContent
   * @param {() => void} reveal
   */
  #offer(textContent, reveal) {
    const button = Object.assign(document.createElement("button"), { type: "button", textContent });
    const onClick = (/** @type {MouseEvent} */ { detail: clicks }) => {
      const hadFocus = document.activeElement === button;
      reveal();
      const playground = this.#element.shadowRoot?.querySelector(".playground");
      if (!hadFocus || !(playground instanceof HTMLElement)) return;
      playground.parentElement?.toggleAttribute("data-clicked", clicks > 0);
      playground.focus({ preventScroll: true });
    };
    this.#box.addEventListener("click", onClick, { once: true });
    return this.#box.appendChild(button);
  }

  /** Replaces the strip with the live figure, if that is still on offer. */
  #showSteps() {
    if (!this.#stepsButton?.isConnected) return;
    this.#stepsButton.remove();
    this.#copy.remove();
    // The reader may have been far down the strip.
    this.#fit().scrollIntoView({ block: "nearest", behavior: "instant" });
  }
}

/**
 * The scale at which a figure fits a box. It is the image's own scale, unless a phone's layout suits the box.
 * @type {(boxWidth: number, boxHeight: number, size: import("./image-file.js").Size) => number}
 */
function scaleWithin(boxWidth, boxHeight, { width, height, narrowHeight }) {
  const narrowScale = Math.min(1, boxWidth / NARROW_WIDTH_MIN, boxHeight / (narrowHeight || height + NARROW_EXTRA));
  return boxWidth / narrowScale < WIDE_WIDTH_MIN ? narrowScale : Math.min(boxWidth / width, boxHeight / height);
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
  // The page may hide the element again before the next frame.
  while (!element.offsetWidth) {
    await new Promise((done) => {
      const observer = new ResizeObserver(() => {
        if (!element.offsetWidth) return;
        observer.disconnect();
        requestAnimationFrame(done);
      });
      observer.observe(element);
    });
  }
}
