// Runs each experiment and draws its chart as an SVG file for readers without JavaScript.

import { Chart, HUES } from "./chart.js";
import { downtime } from "./downtime.js";
import { entries } from "./legend.js";
import { reports } from "./program.js";
import { addReport, withNewRun } from "./runs.js";
import { en, zh } from "./texts.js";
import { throughput } from "./throughput.js";

/** @import { Experiment, Plot, Published, Run, Settings, Shape, Texts } from "./types.js" */

/**
 * Each experiment, and how its runs differ from the initial settings.
 * @type {[Experiment, Settings[]][]}
 */
const PICTURES = [
  [downtime, [{}, { timeoutMax: 155 }, { timeoutMax: 151 }]],
  [throughput, [{}, { clientsLose: 1 }]],
];

// The picture is small, so that its text is still legible on a phone.
const [WIDTH, CHART_HEIGHT, PADDING, LEGEND_LINE] = [440, 300, 10, 18];
const ZOOM = 1.25;

// An image cannot see its page's colours, so it needs its own background.
const LIGHT = { paper: "#ffffff", ink: "#1a1d24" };
const DARK = { paper: "#1b1e24", ink: "#eceff3" };

/**
 * Yields the name and content of each file.
 * @param {WebAssembly.Module} program
 * @param {Published[]} published
 */
export async function* pictures(program, published) {
  for (const [experiment, changes] of PICTURES) {
    const initial = Object.fromEntries(experiment.controls.map(({ name, initial }) => [name, initial]));
    let runs = /** @type {Run[]} */ ([]);
    for (const change of changes) {
      runs = withNewRun(runs, { ...initial, ...change });
      const run = runs[runs.length - 1];
      for await (const report of reports(program, experiment.job(run.settings), Infinity)) addReport(run, report);
    }
    for (const [lang, texts] of Object.entries({ en, zh })) {
      const plot = experiment.plot(runs, { texts, isNarrow: false, settings: initial, published });
      yield [`experiment-${experiment.name}.${lang}.svg`, `${serialize(picture(experiment.name, plot, texts))}\n`];
    }
  }
}

/** @type {(name: Experiment["name"], plot: Plot, texts: Texts) => Shape} */
function picture(name, plot, texts) {
  /** @type {Shape[]} */
  const legend = entries(name, texts).map(([sign, words, licence = ""], nth) => [
    "g",
    { transform: `translate(0 ${CHART_HEIGHT + 8 + nth * LEGEND_LINE})` },
    sign,
    ["text", { x: 24, y: 9, fill: "currentColor", "font-size": 12 }, words + licence],
  ]);
  const [width, height] = [WIDTH + 2 * PADDING, CHART_HEIGHT + legend.length * LEGEND_LINE + 2 * PADDING];
  // The light colours are attributes, because a strict policy may block the style sheet.
  /** @type {Shape[]} */
  const curves = new Chart(plot, WIDTH, CHART_HEIGHT).shapes().map(([tag, attributes, ...children]) => {
    const hue = HUES[Number(String(attributes.class).at(-1))];
    return [tag, { ...attributes, ...(hue && { color: tinted(hue, LIGHT) }) }, ...children];
  });
  const dark = `svg{color:${DARK.ink}}rect{fill:${DARK.paper}}${HUES.map((hue, nth) => `.run-${nth}{color:${tinted(hue, DARK)}}`).join("")}`;
  const size = { width: width * ZOOM, height: Math.round(height * ZOOM), viewBox: `0 0 ${width} ${height}` };
  return [
    "svg",
    { xmlns: "http://www.w3.org/2000/svg", lang: texts.lang, role: "img", ...size, color: LIGHT.ink, "font-family": "system-ui, sans-serif" },
    ["title", {}, texts[name].title],
    ["style", {}, `@media (prefers-color-scheme:dark){${dark}}`],
    ["rect", { width, height, rx: 8, fill: LIGHT.paper }],
    ["g", { transform: `translate(${PADDING} ${PADDING})` }, ...curves, ...legend],
  ];
}

/**
 * The same colour mix as in the element's style sheet.
 * @type {(hue: string, theme: typeof LIGHT) => string}
 */
function tinted(hue, { ink }) {
  const channel = (/** @type {string} */ colour, /** @type {number} */ at) => parseInt(colour.slice(at, at + 2), 16);
  return `rgb(${[1, 3, 5].map((at) => Math.round(0.7 * channel(hue, at) + 0.3 * channel(ink, at)))})`;
}

/** @type {(shape: Shape | string) => string} */
function serialize(shape) {
  const escaped = (/** @type {string | number} */ text) => String(text).replace(/[&<"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
  if (typeof shape === "string") return escaped(shape);
  const [tag, attributes, ...children] = shape;
  const start = [tag, ...Object.entries(attributes).map(([name, value]) => `${name}="${escaped(value)}"`)].join(" ");
  return children.length ? `<${start}>${children.map(serialize).join("")}</${tag}>` : `<${start}/>`;
}
