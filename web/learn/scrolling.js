// Scrolls the tutorial so that the reader sees a text together with its figure. On a wide screen, the figure stays
// beside the text. On a narrow one, it stays at the top and covers the text that scrolls by.

import { queryAll, sceneOf } from "./parts.js";

/** The gap that is left at the window's edges and below a figure, in pixels. */
const MARGIN = 8;

/**
 * Shows a step: a whole guess, or the paragraph of a ▸ button together with the stages that follow it.
 * @param {HTMLElement} step
 */
export function showStep(step) {
  const paragraph = step.closest("legend, li, p");
  const hasStages = paragraph?.nextElementSibling?.matches(".stages");
  showWithFigure((hasStages ? paragraph?.parentElement : paragraph) ?? step, step);
}

/**
 * Scrolls as little as possible to show a text. If there is not enough room, its essential part comes first.
 * @param {Element} text
 * @param {Element} [essential]
 */
export function showWithFigure(text, essential = text) {
  const [figure] = queryAll(sceneOf(text), "figure");
  const { top, bottom } = roomFor(text, figure);
  const scroll = new ScrollRange();
  const textBox = text.getBoundingClientRect();
  const place = placeInText(figure);
  scroll.keep(essential.getBoundingClientRect(), top, bottom);
  // If scrolling moves the figure, it matters more than the rest of the text.
  if (textBox.bottom <= place.top || !isSticky(figure)) scroll.keep(place, 0, innerHeight);
  scroll.keep(textBox, top, bottom);
  scroll.keep(figure.getBoundingClientRect(), 0, innerHeight);
  scrollSmoothly(scroll.shortest);
}

/**
 * Turns the page to the rest of a scene's text, or else goes to the next scene.
 * @param {Element} scene
 */
export function readOn(scene) {
  const [figure] = queryAll(scene, "figure");
  const lastText = queryAll(scene, ":scope > :not(figure)").at(-1) ?? scene;
  const { top, bottom } = roomFor(lastText, figure);
  const unseen = lastText.getBoundingClientRect().bottom - innerHeight;
  if (unseen > 0 && isSticky(figure)) {
    // The last line or two stay in sight.
    scrollSmoothly(Math.min(unseen + MARGIN, 0.8 * (bottom - top)));
    return;
  }

  const scenes = queryAll(document, ".scene");
  const next = scenes[scenes.findIndex((other) => other === scene) + 1];
  const start = next.previousElementSibling?.matches("h2") ? next.previousElementSibling : next;
  queryAll(next, ".continue")[0]?.focus({ preventScroll: true });
  scrollSmoothly(start.getBoundingClientRect().top - MARGIN);
}

/** The distances by which the page may scroll. Each element that must be seen narrows them as far as it can. */
class ScrollRange {
  #min = -Infinity;
  #max = Infinity;

  /**
   * Keeps a box between two heights in the window. Of a taller box, the top is shown.
   * @param {DOMRect} box
   * @param {number} top
   * @param {number} bottom
   */
  keep(box, top, bottom) {
    this.#max = this.#clamp(box.top - top);
    this.#min = this.#clamp(box.bottom - bottom);
  }

  get shortest() {
    return this.#clamp(0);
  }

  /** @param {number} distance */
  #clamp(distance) {
    return Math.min(Math.max(distance, this.#min), this.#max);
  }
}

/**
 * The heights in the window between which a text can be seen.
 * @param {Element} text
 * @param {HTMLElement} figure
 */
function roomFor(text, figure) {
  const isInOneColumn = text.getBoundingClientRect().right > figure.getBoundingClientRect().left;
  const followsFigure = figure.compareDocumentPosition(text) & Node.DOCUMENT_POSITION_FOLLOWING;
  const covered = isSticky(figure) && isInOneColumn && followsFigure ? figure.offsetHeight : 0;
  return { top: covered + MARGIN, bottom: innerHeight - MARGIN };
}

/**
 * Where a figure would be if it did not stay in sight.
 * @param {HTMLElement} figure
 */
function placeInText(figure) {
  figure.style.position = "static";
  const box = figure.getBoundingClientRect();
  figure.style.position = "";
  return box;
}

/** @param {Element} figure */
const isSticky = (figure) => getComputedStyle(figure).position === "sticky";

/** @param {number} top */
function scrollSmoothly(top) {
  const reducesMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
  scrollBy({ top, behavior: reducesMotion ? "instant" : "smooth" });
}
