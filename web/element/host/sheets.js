// The two style sheets that all <raft-playground> elements in a document share. The first reserves each element's space
// and is available at once. The second styles the playground itself, and is empty until its CSS has been downloaded.

import { FIGURE_SIZES, LOADING_PALETTE } from "../built.js";
import heightRules from "./height.css";
import { hostRules } from "./host-rules.js";
import placeholderRules from "./placeholder.css";
import shadowRules from "./shadow.css";

/**
 * The lifecycles of all elements that are in a document.
 * @type {Set<import("../lifecycle.js").Lifecycle>}
 */
export const instances = new Set();
/** The playground's CSS, once it has been downloaded. */
let rules = "";
/**
 * Each document's two sheets, and the CSS that its second sheet currently holds.
 * @type {WeakMap<Document, { sheets: CSSStyleSheet[], rules: string }>}
 */
const styles = new WeakMap();

/**
 * Creates or updates a document's sheets, and returns them. A constructed sheet only works in its own document.
 * @param {Document} document
 */
export function sheetsOf(document) {
  const view = document.defaultView;
  if (!view) return [];
  let style = styles.get(document);
  if (!style) {
    style = { sheets: [new view.CSSStyleSheet(), new view.CSSStyleSheet()], rules: "" };
    const rules = [hostRules(document), FIGURE_SIZES, LOADING_PALETTE, heightRules, shadowRules, placeholderRules];
    style.sheets[0].replaceSync(rules.join(""));
    styles.set(document, style);
    // Elements get no `disconnectedCallback` when their frame or window closes.
    if (view !== window) view.addEventListener("pagehide", () => removeElementsFrom(document));
  }
  if (style.rules !== rules) style.sheets[1].replaceSync(rules);
  style.rules = rules;
  return style.sheets;
}

/** @param {Document} document */
function removeElementsFrom(document) {
  for (const { element } of [...instances]) if (element.ownerDocument === document) element.remove();
}

/**
 * Applies the playground's CSS in every document that has an element.
 * @param {string} loaded
 */
export function setRules(loaded) {
  rules = loaded;
  for (const { element } of instances) sheetsOf(element.ownerDocument);
}
