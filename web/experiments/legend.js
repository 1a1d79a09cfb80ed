// A chart's legend, with the credit for the published curves.

import { html, svg } from "./dom.js";

/** @import { Experiment, Shape, Texts } from "./types.js" */

const LICENCE = "https://creativecommons.org/licenses/by/4.0/";

/** @type {Record<string, Shape>} */
const SIGNS = {
  solid: ["path", { d: "M0 5H18", stroke: "currentColor", "stroke-width": 2.4 }],
  dashed: ["path", { d: "M0 5H18", stroke: "currentColor", "stroke-width": 1.4, "stroke-dasharray": "4 3" }],
  dot: ["circle", { cx: 12, cy: 5, r: 2.6, fill: "currentColor", opacity: 0.6 }],
};

/**
 * Each entry is an 18×10 pixel symbol, its label, and optionally a licence name.
 * @param {Experiment["name"]} name
 * @param {Texts} texts
 * @returns {[sign: Shape, words: string, licence?: string][]}
 */
export function entries(name, { downtime, throughput }) {
  if (name === "throughput") return [[SIGNS.solid, throughput.mean], [SIGNS.dot, throughput.dot]];
  return [[SIGNS.solid, downtime.ours], [SIGNS.dashed, downtime.published, "CC\u00a0BY\u00a04.0"]];
}

/**
 * @param {Experiment["name"]} name
 * @param {Texts} texts
 */
export function legend(name, texts) {
  const items = entries(name, texts).map(([sign, words, licence]) => {
    const link = licence ? [html("a", { href: LICENCE, rel: "license" }, licence)] : [];
    return html("span", {}, svg(["svg", { viewBox: "0 0 18 10", "aria-hidden": "true" }, sign]), words, ...link);
  });
  return html("p", { class: "legend" }, ...items);
}
