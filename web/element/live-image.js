// Replaces one image by a live figure, which keeps the image's box until the reader uses it. Changing a height any
// earlier, even out of view, would make anchors miss and reloads lose their place.
//
// The image is an SVG file that carries its scenario. It shows either one step, or all steps as a "strip" of stills.
// The live figure is a <raft-playground> in a box, whose `data-fit` tells `live-image.css` how to show it:
//
// - none: the figure is still starting, out of sight.
// - `scaled`: the figure is laid out at the image's own width, and scaled as the page has scaled the image. Where that
//   is too small to use, a button offers to enlarge it.
// - `narrow`: the reader has used a figure that was too small, so it has its layout for phones.
// - `strip`: the box shows a copy of the strip, with a button that offers to step through it.

import loadingTexts from "texts:loading";

import { COLUMN_WIDTH } from "./built.js";
import rules from "./live-image.css";
import { wordsOf } from "./words.js";

// Below this width, a figure in use gets its narrow layout instead of smaller text.
const SCALED_WIDTH_MIN = 0.85 * COLUMN_WIDTH;
// A narrow ring has its logs above and below the servers, and would leave out the author's notes at the image's height.
const NARROW_RING_EXTRA = 90;

/** @type {CSSStyleSheet | undefined} */
let sheet;

export class LiveImage {
  #originalSrc;
  #box = Object.assign(document.createElement("span"), { className: "raft-figure" });
  #element = /** @type {import("./element.js").RaftPlayground} */ (document.createElement("raft-playground"));
  #button = Object.assign(document.createElement("button"), { type: "button" });
  /**
   * A copy of the image, while a strip waits for the reader.
   * @type {HTMLImageElement | undefined}
   */
  #strip;
  /** Whether the reader has clicked the figure or pressed a key in it. From then on, its height may change. */
  #isUsed = false;
  /** The pending animation frame for `#fit`, or 0. */
  #fitRequest = 0;
  // `#fit` waits for the next frame, because resizing a box inside its own observer is reported as an error.
  #resizeObserver = new ResizeObserver(() => (this.#fitRequest ||= requestAnimationFrame(() => this.#fit())));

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
    const isApart = Boolean(this.#box.dataset.fit) && this.holder.previousElementSibling !== this.#box;
    return isApart || !this.image.isConnected || this.image.src !== this.#originalSrc;
  }

  /**
   * Starts the figure out of sight, and shows it once it has drawn the image's step. Rejects if it cannot.
   * @param {import("./image-file.js").Source} source
   */
  async start(source) {
    const box = this.#box;
    const element = this.#element;
    adoptRules();
    this.#fillBox(source);
    // A sibling would already change the image's look under a rule such as `img:only-child`.
    document.body.append(box);

    await this.#waitUntilOpen();

    const words = wordsOf(element.snapshot().lang, loadingTexts);
    this.#button.textContent = words(this.#strip ? "step_through" : "enlarge");
    // The reader may have closed the tab or the section that has the image.
    await waitUntilShown(this.image);
    if (box.isConnected) this.#show();
  }

  /** Waits until the element is ready. Throws its first error if it could not open the scenario. */
  async #waitUntilOpen() {
    const box = this.#box;
    const element = this.#element;
    let problem = "";
    // The element is still hidden, so keep its errors from the page's listeners.
    const onError = (/** @type {Event} */ event) => {
      event.stopPropagation();
      problem ||= /** @type {CustomEvent} */ (event).detail.message;
    };

    box.addEventListener("raft-error", onError);
    await element.ready;
    box.removeEventListener("raft-error", onError);
    if (!element.snapshot().example) throw new Error(problem);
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
    // English is the default rather than the author's choice, so such a figure follows the page.
    const language = lang === "en" ? image.closest("[lang]")?.getAttribute("lang") : lang;
    if (language) element.lang = language;

    const copy = Object.assign(new Image(image.naturalWidth, image.naturalHeight), { src: image.src, alt: "" });
    if (step === "strip") {
      this.#strip = copy;
      box.append(copy);
    } else {
      element.append(copy);
    }
    Object.assign(box, { role: "figure", ariaLabel: image.alt || null });
    box.append(element, this.#button);
  }

  remove() {
    this.#box.remove();
    this.#resizeObserver.disconnect();
  }

  /** Moves the box into the image's place. */
  #show() {
    const { image } = this;
    const box = this.#box;
    const element = this.#element;
    const { width, height } = image.getBoundingClientRect();
    const layoutWidth = image.offsetWidth;
    if (element.shadowRoot?.querySelector(".as-figure.has-ring") && !this.#strip) {
      box.style.setProperty("--narrow-height", `${element.offsetHeight + NARROW_RING_EXTRA}px`);
    }

    Object.assign(box.style, placementStyles(image));
    box.style.setProperty("--ratio", `${width} / ${height}`);
    box.dataset.fit = this.#strip ? "strip" : "scaled";
    this.holder.before(box);
    // The page sizes images in a way that other boxes don't share, as in a flex row.
    if (Math.abs(box.offsetWidth - layoutWidth) > 1) {
      Object.assign(box.style, { width: `${layoutWidth}px`, maxWidth: "none", flex: "none" });
    }
    this.#fit();

    for (const target of [box, element, image]) this.#resizeObserver.observe(target);
    // Using the figure can change its layout, so let it handle the click first, while the target is under the pointer.
    box.addEventListener("click", () => setTimeout(() => this.#onInteraction()), { capture: true, once: true });
    element.addEventListener("keyup", () => this.#onInteraction(), { capture: true, once: true });
  }

  #onInteraction() {
    const hadFocus = document.activeElement === this.#button;
    const wasStrip = Boolean(this.#strip);

    this.#isUsed = true;
    this.#strip?.remove();
    this.#strip = undefined;
    this.#fit();

    // The click may have been far down the strip.
    if (wasStrip) this.#box.scrollIntoView({ block: "nearest", behavior: "instant" });
    const playground = this.#element.shadowRoot?.querySelector(".playground");
    if (hadFocus && playground instanceof HTMLElement) playground.focus({ preventScroll: true });
  }

  /** Chooses the box's `data-fit` and the figure's scale for the box's current size. */
  #fit() {
    const box = this.#box;
    this.#fitRequest = 0;
    // A site may hide one of two images, for example in one theme.
    box.hidden = !this.image.offsetWidth;
    if (!box.offsetWidth) return;

    const width = parseFloat(getComputedStyle(box).width);
    const liveFit = this.#isUsed && width < SCALED_WIDTH_MIN ? "narrow" : "scaled";
    box.dataset.fit = this.#strip ? "strip" : liveFit;

    const height = this.#element.offsetHeight;
    if (this.#isUsed) box.style.setProperty("--ratio", `${COLUMN_WIDTH} / ${height}`);
    // The height can limit the scale too, because a puzzle is taller than its image. `offsetHeight` is rounded,
    // so allow for one more pixel.
    const scale = Math.min(width / COLUMN_WIDTH, (box.offsetHeight + 1) / height);
    box.style.setProperty("--scale", String(scale));

    const isLargeEnough = scale * COLUMN_WIDTH >= SCALED_WIDTH_MIN;
    this.#button.hidden = this.#isUsed || (!this.#strip && isLargeEnough);
  }
}

function adoptRules() {
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(`.raft-figure { --column-width: ${COLUMN_WIDTH}px } ${rules}`);
  }
  if (!document.adoptedStyleSheets.includes(sheet)) {
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  }
}

/**
 * Resolves once an element has a size.
 * @param {HTMLElement} element
 */
async function waitUntilShown(element) {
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
 */
function placementStyles(image) {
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
    width: width === "auto" ? `${image.naturalWidth}px` : width,
    maxWidth,
    margin: isCentered
      ? `${marginTop} auto ${marginBottom}`
      : `${marginTop} ${marginRight} ${marginBottom} ${marginLeft}`,
  };
}
