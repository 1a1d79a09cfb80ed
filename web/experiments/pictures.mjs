// Runs each experiment and draws its chart as an SVG file for readers without JavaScript.
//
// The build has no DOM, so an SVG element is plain data: a `Shape` is `[tag, attributes, ...children]`.

import { wordsOf } from "../element/words.js";
import { Chart, HUES } from "./chart.js";
import { downtime } from "./downtime.js";
import { entries } from "./legend.js";
import { reports } from "./program.js";
import { addReport, withNewRun } from "./runs.js";
import { throughput } from "./throughput.js";

/** @import { Experiment, Plot, Published, Run, Settings, Shape, Words } from "./types.js" */

/**
 * Each experiment, and how its runs differ from the initial settings.
 * @type {{ experiment: Experiment, changes: Settings[] }[]}
 */
const PICTURES = [
  { experiment: downtime, changes: [{}, { timeoutMax: 155 }, { timeoutMax: 151 }] },
  { experiment: throughput, changes: [{}, { clientsLose: 1 }] },
];

// The picture is small, so that its text is still legible on a phone.
const WIDTH = 440;
const CHART_HEIGHT = 300;
const PADDING = 10;
const LEGEND_LINE = 18;
/** The image's pixels for each unit of the sizes above. */
const ZOOM = 1.25;

// An image cannot see its page's colors, so it needs its own background.
const LIGHT = { paper: "#ffffff", ink: "#1a1d24" };
const DARK = { paper: "#1b1e24", ink: "#eceff3" };

/**
 * Yields the name and content of each file.
 * @param {WebAssembly.Module} program
 * @param {Published[]} published Other people's results, which a chart shows for comparison.
 * @param {(name: string) => import("../element/words.js").Topic} readTopic Returns a group of texts, by language.
 */
export async function* pictures(program, published, readTopic) {
  for (const { experiment, changes } of PICTURES) {
    const initial = Object.fromEntries(experiment.controls.map((control) => [control.name, control.initial]));
    const settingsOfRuns = changes.map((change) => ({ ...initial, ...change }));
    const runs = await runExperiment(program, experiment, settingsOfRuns);

    const topics = ["experiments", experiment.name].map(readTopic);
    for (const lang of Object.keys(topics[0])) {
      const words = wordsOf(lang, ...topics);
      const plot = experiment.plot(runs, { words, isNarrow: false, settings: initial, published });
      const fileName = `experiment-${experiment.name}.${lang.replace("zh-CN", "zh")}.svg`;
      const svg = serialize(drawPicture(experiment.name, plot, lang, words));
      yield [fileName, `${svg}\n`];
    }
  }
}

/**
 * Completes one run for each of the settings.
 * @param {WebAssembly.Module} program
 * @param {Experiment} experiment
 * @param {Settings[]} settingsOfRuns
 */
async function runExperiment(program, experiment, settingsOfRuns) {
  let runs = /** @type {Run[]} */ ([]);
  for (const settings of settingsOfRuns) {
    runs = withNewRun(runs, settings);
    const run = runs[runs.length - 1];
    // Nothing has to stay responsive during a build, so the time slice is unlimited.
    for await (const report of reports(program, experiment.job(run.settings), Infinity)) addReport(run, report);
  }
  return runs;
}

/** @type {(name: Experiment["name"], plot: Plot, lang: string, words: Words) => Shape} */
function drawPicture(name, plot, lang, words) {
  const legend = drawLegend(name, words);
  const chart = new Chart(plot, WIDTH, CHART_HEIGHT).shapes().map(withLightColor);

  const width = WIDTH + 2 * PADDING;
  const height = CHART_HEIGHT + legend.length * LEGEND_LINE + 2 * PADDING;
  const size = { width: width * ZOOM, height: Math.round(height * ZOOM), viewBox: `0 0 ${width} ${height}` };
  return [
    "svg",
    {
      xmlns: "http://www.w3.org/2000/svg",
      lang,
      role: "img",
      ...size,
      color: LIGHT.ink,
      "font-family": "system-ui, sans-serif",
    },
    ["title", {}, words("title")],
    ["style", {}, darkStyleSheet()],
    ["rect", { width, height, rx: 8, fill: LIGHT.paper }],
    ["g", { transform: `translate(${PADDING} ${PADDING})` }, ...chart, ...legend],
  ];
}

/**
 * One line below the chart for each kind of mark: its symbol, and its label to the right.
 * @type {(name: Experiment["name"], words: Words) => Shape[]}
 */
function drawLegend(name, words) {
  const top = CHART_HEIGHT + 8;
  return entries(name, words).map(([symbol, label, licence = ""], line) => [
    "g",
    { transform: `translate(0 ${top + line * LEGEND_LINE})` },
    symbol,
    ["text", { x: 24, y: 9, fill: "currentColor", "font-size": 12 }, label + licence],
  ]);
}

/**
 * Gives a run's curve its color in the light theme, and leaves other shapes alone. The color is an attribute, because a
 * strict Content Security Policy may block the style sheet.
 * @type {(shape: Shape) => Shape}
 */
function withLightColor(shape) {
  const [tag, attributes, ...children] = shape;
  // A run's group has the class `run-N`, where the digit N is the index of its hue.
  const hueIndex = Number(String(attributes.class).at(-1));
  const hue = HUES[hueIndex];
  if (!hue) return shape;
  return [tag, { ...attributes, color: mixWithInk(hue, LIGHT) }, ...children];
}

/** Overrides the light colors if the reader prefers a dark theme. */
function darkStyleSheet() {
  const runRules = HUES.map((hue, index) => `.run-${index}{color:${mixWithInk(hue, DARK)}}`);
  const rules = [`svg{color:${DARK.ink}}`, `rect{fill:${DARK.paper}}`, ...runRules];
  return `@media (prefers-color-scheme:dark){${rules.join("")}}`;
}

/**
 * Mixes a hue with 30% of the text color, as the element's style sheet does. Both colors are written `#rrggbb`.
 * @type {(hue: string, theme: typeof LIGHT) => string}
 */
function mixWithInk(hue, { ink }) {
  const channel = (/** @type {string} */ color, /** @type {number} */ at) => parseInt(color.slice(at, at + 2), 16);
  const channelOffsets = [1, 3, 5];
  return `rgb(${channelOffsets.map((at) => Math.round(0.7 * channel(hue, at) + 0.3 * channel(ink, at)))})`;
}

/** @type {(shape: Shape | string) => string} */
function serialize(shape) {
  const escapeXml = (/** @type {string | number} */ text) =>
    String(text).replace(/[&<"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
  if (typeof shape === "string") return escapeXml(shape);
  const [tag, attributes, ...children] = shape;
  const start = [tag, ...Object.entries(attributes).map(([name, value]) => `${name}="${escapeXml(value)}"`)].join(" ");
  return children.length ? `<${start}>${children.map(serialize).join("")}</${tag}>` : `<${start}/>`;
}
