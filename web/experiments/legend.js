// The legend of an experiment's chart. It credits the "published" curves, which come from the Raft paper's figure 16.

import { html } from "../element/dom.js";
import { svg } from "./svg.js";

/** @import { Experiment, Shape, Words } from "./types.js" */

const LICENCE_URL = "https://creativecommons.org/licenses/by/4.0/";

/** @type {Record<string, Shape>} */
const SYMBOLS = {
  solid: ["path", { d: "M0 5H18", stroke: "currentColor", "stroke-width": 2.4 }],
  dashed: ["path", { d: "M0 5H18", stroke: "currentColor", "stroke-width": 1.4, "stroke-dasharray": "4 3" }],
  dot: ["circle", { cx: 12, cy: 5, r: 2.6, fill: "currentColor", opacity: 0.6 }],
};

/**
 * Each entry is an 18×10 pixel symbol, its label, and optionally a licence name.
 * @param {Experiment["name"]} name
 * @param {Words} words
 * @returns {[symbol: Shape, label: string, licence?: string][]}
 */
export function entries(name, words) {
  if (name === "throughput") {
    return [
      [SYMBOLS.solid, words("mean")],
      [SYMBOLS.dot, words("dot")],
    ];
  }
  return [
    [SYMBOLS.solid, words("ours")],
    [SYMBOLS.dashed, words("published"), "CC\u00a0BY\u00a04.0"],
  ];
}

/**
 * @param {Experiment["name"]} name
 * @param {Words} words
 */
export function legend(name, words) {
  const items = entries(name, words).map(([symbol, label, licence]) => {
    const link = licence ? [html("a", { href: LICENCE_URL, rel: "license" }, licence)] : [];
    return html("span", {}, svg(["svg", { viewBox: "0 0 18 10", "aria-hidden": "true" }, symbol]), label, ...link);
  });
  return html("p", { class: "legend" }, ...items);
}
