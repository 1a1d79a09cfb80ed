// The CSS that makes an element look the same in any container.

import { COLUMN_WIDTH } from "../built.js";

// A size container has no width of its own. This empty box gives the element a natural width, as a video has, wherever
// the page sizes it by its content: an article's column if there is room, and at least a small phone's.
const NATURAL_WIDTH = `
  :host { writing-mode: horizontal-tb }
  :host::before { content: ""; display: grid; grid-template-columns: minmax(280px, ${COLUMN_WIDTH}px) }`;

// The author's fallback inherits the page's text styles, and nothing else does.
const OWN_TEXT_STYLES = `
  :where(.mount, .sheet, .failure) {
    all: initial; display: block; direction: ltr;
    color-scheme: inherit; visibility: inherit; pointer-events: inherit; interactivity: inherit;
  }`;

export const HOST_RULES = NATURAL_WIDTH + OWN_TEXT_STYLES;
