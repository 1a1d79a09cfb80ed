// The CSS that makes an element look the same in any container.

import { COLUMN_WIDTH } from "../built.js";

// A size container has no width of its own. This empty box gives the element a natural width, as a video has, wherever
// the page sizes it by its content: an article's column if there is room, and at least a small phone's.
const NATURAL_WIDTH = `
  :host { writing-mode: horizontal-tb }
  :host::before { content: ""; display: grid; grid-template-columns: minmax(280px, ${COLUMN_WIDTH}px) }`;

// The author's fallback inherits the page's text styles. Everything else inherits only its font family.
const OWN_TEXT_STYLES = `
  :where(.mount, .placeholder, .sheet, .failure) {
    all: initial; display: block; direction: ltr; font-family: inherit;
    color-scheme: inherit; visibility: inherit; pointer-events: inherit; interactivity: inherit;
  }`;

// In a page without a doctype, a height of 100% refers to the window, unless a flex container is in between.
const QUIRKS = ":host(:not([hidden])) { display: flex; flex-direction: column }";

/** @param {Document} document */
export const hostRules = (document) =>
  NATURAL_WIDTH + OWN_TEXT_STYLES + (document.compatMode === "BackCompat" ? QUIRKS : "");
