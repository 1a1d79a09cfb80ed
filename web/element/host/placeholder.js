// What an embed without a poster shows until the program runs: its frame, that it is loading, and for the default
// cluster a picture.

import loadingTexts from "texts:loading";

import { LOADING_PICTURES } from "../built.js";
import { html } from "../dom.js";
import { closestLanguage, wordsOf } from "../words.js";

const SVG_NAMESPACE = "http://www.w3.org/2000/svg";

/**
 * @typedef {object} Look
 * @property {string} lang
 * @property {string} theme
 * @property {boolean} isDefaultCluster Whether the element will show the ring of five servers, and nothing unusual.
 */

/** @param {Look} look */
export function createPlaceholder({ lang, theme, isDefaultCluster }) {
  const tag = closestLanguage(lang, loadingTexts);
  const placeholder = html("div", { class: "placeholder", lang: tag, "data-theme": theme });
  for (const [name, tree] of isDefaultCluster ? Object.entries(LOADING_PICTURES[tag]) : []) {
    placeholder.append(html("div", { class: name, "aria-hidden": "true" }, createSvg(tree)));
  }
  placeholder.append(html("p", {}, wordsOf(tag, loadingTexts)("loading")));
  return placeholder;
}

/**
 * @param {import("../built.js").Tree} tree
 * @returns {Element}
 */
function createSvg([name, attributes, text, children]) {
  const element = document.createElementNS(SVG_NAMESPACE, name);
  for (const [name, value] of Object.entries(attributes)) {
    if (name !== "xmlns") element.setAttribute(name, value);
  }
  element.append(text, ...children.map(createSvg));
  return element;
}
