// Runs each experiment and draws its chart as an SVG file for readers without JavaScript.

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
 * @type {[Experiment, Settings[]][]}
 */
const PICTURES = [
  [downtime, [{}, { timeoutMax: 155 }, { timeoutMax: 151 }]],
  [throughput, [{}, { clientsLose: 1 }]],
];

// The picture is small, so that its text is still legible on a phone.
const WIDTH = 440;
const CHART_HEIGHT = 300;
const PADDING = 10;
const LEGEND_LINE = 18;
const ZOOM = 1.25;

// An image cannot see its page's colors, so it needs its own background.
const LIGHT = { paper: "#ffffff", ink: "#1a1d24" };
const DARK = { paper: "#1b1e24", ink: "#eceff3" };

/**
 * Yields the name and content of each file.
 * @param {WebAssembly.Module} program
 * @param {Published[]} published
 * @param {(name: string) => import("../element/words.js").Topic} readTopic
 */
export async function* pictures(program, published, readTopic) {
  for (const [experiment, changes] of PICTURES) {
    const initial = Object.fromEntries(experiment.controls.map((control) => [control.name, control.initial]));
    const runs = await runExperiment(
      program,
      experiment,
      changes.map((change) => ({ ...initial, ...change })),
    );

    const topics = ["experiments", experiment.name].map(readTopic);
    for (const lang of Object.keys(topics[0])) {
      const words = wordsOf(lang, ...topics);
      const plot = experiment.plot(runs, { words, isNarrow: false, settings: initial, published });
      yield [
        `experiment-${experiment.name}.${lang.replace("zh-CN", "zh")}.svg`,
        `${serialize(drawPicture(experiment.name, plot, lang, words))}\n`,
      ];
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
  /** @type {Shape[]} */
  const legend = entries(name, words).map(([sign, label, licence = ""], nth) => [
    "g",
    { transform: `translate(0 ${CHART_HEIGHT + 8 + nth * LEGEND_LINE})` },
    sign,
    ["text", { x: 24, y: 9, fill: "currentColor", "font-size": 12 }, label + licence],
  ]);

  const width = WIDTH + 2 * PADDING;
  const height = CHART_HEIGHT + legend.length * LEGEND_LINE + 2 * PADDING;

  // The light colors are attributes, because a strict policy may block the style sheet.
  /** @type {Shape[]} */
  const curves = new Chart(plot, WIDTH, CHART_HEIGHT).shapes().map(([tag, attributes, ...children]) => {
    // A run's group has the class `run-N`, where N is the index of its hue.
    const hue = HUES[Number(String(attributes.class).at(-1))];
    return [tag, { ...attributes, ...(hue && { color: mixWithInk(hue, LIGHT) }) }, ...children];
  });

  const darkRuns = HUES.map((hue, nth) => `.run-${nth}{color:${mixWithInk(hue, DARK)}}`);
  const dark = `svg{color:${DARK.ink}}rect{fill:${DARK.paper}}${darkRuns.join("")}`;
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
    ["style", {}, `@media (prefers-color-scheme:dark){${dark}}`],
    ["rect", { width, height, rx: 8, fill: LIGHT.paper }],
    ["g", { transform: `translate(${PADDING} ${PADDING})` }, ...curves, ...legend],
  ];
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
