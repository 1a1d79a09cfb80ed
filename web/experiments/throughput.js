// The second experiment: writes per second against message loss, with a dot per trial and a line through the means.
//
// Each trial counts the writes that a cluster completes in `run.trialUsMax` at one loss rate. A run has several trials
// for each loss rate, all with the same settings. `types.d.ts` describes the methods.

import { formatCount, formatTime, rate } from "./numbers.js";
import { differs } from "./runs.js";

/** @import { Axis, Experiment, Pair, Point, Run, Words } from "./types.js" */

const LOSS_PERCENT_MAX = 70;
// The loss rate quoted in the summary sentence.
const QUOTED_LOSS_PERCENT = 20;
// A write travels from the client to the leader, on to the followers, and back the same way.
const DELAYS_PER_WRITE = 4;
// In a replay, a message is in flight for about this long in real time.
const REPLAYED_FLIGHT_MS = 500;
const SLOWDOWN_MAX = 200;
const AXIS_STEPS_MAX = 6;
const SECOND_US = 1_000_000;

/** @type {Experiment} */
export const throughput = {
  name: "throughput",
  controls: [
    { name: "clients", label: "clients_label", initial: 4, stops: () => [1, 2, 4, 8, 16] },
    { name: "servers", label: "servers_label", initial: 5, stops: () => [3, 4, 5, 6, 7, 8, 9] },
    { name: "latency", label: "latency_label", initial: 10, isMs: true, stops: () => [1, 2, 3, 5, 10, 20, 30, 50] },
    { name: "clientsLose", label: "clients_lose_label", initial: 0 },
  ],

  job: ({ clients, servers, latency, clientsLose }) => [
    "start_throughput",
    clients,
    servers,
    latency * 1_000,
    clientsLose,
  ],

  plot(runs, { words, isNarrow, settings }) {
    const series = runs.map((run) => seriesOf(run, runs, words));

    // Before the first run, scale the axis to the ideal rate.
    const expected = (settings.clients * 1_000) / (DELAYS_PER_WRITE * settings.latency);
    const highest = runs.length
      ? Math.max(1, ...series.flatMap(({ dots }) => dots.map(([, writes]) => writes)))
      : expected;
    return { x: lossAxis(words, isNarrow), y: writesAxis(highest, words), series };
  },

  points,

  typical(points) {
    const atQuotedLoss = points.filter(({ trial }) => trial.loss === QUOTED_LOSS_PERCENT);
    return atQuotedLoss[Math.floor(atQuotedLoss.length / 2)] ?? points[0];
  },

  sentence(run, words) {
    const line = meanThroughputs(run);
    const [[, lossless]] = line;
    const atQuotedLoss = line.find(([loss]) => loss === QUOTED_LOSS_PERCENT);
    if (!atQuotedLoss) return words("lossless", rate(lossless));

    const [, writesAtQuotedLoss] = atQuotedLoss;
    const halvingLoss = findHalvingLoss(line);
    const result = words(
      "result",
      rate(lossless),
      words("percent", formatCount(QUOTED_LOSS_PERCENT)),
      rate(writesAtQuotedLoss),
    );
    if (halvingLoss === null) return result;
    return words("sentences", result, words("halved", words("percent", formatCount(halvingLoss))));
  },

  describe: ({ at: [loss, writes], trial }, _, words) =>
    words(
      trial.terms === 0 ? "without_election" : "with_elections",
      words("percent", formatCount(loss)),
      rate(writes),
      formatCount(trial.terms),
    ),

  slowdown: (_, { settings }) => Math.round(Math.min(REPLAYED_FLIGHT_MS / settings.latency, SLOWDOWN_MAX)),

  table(runs, words) {
    const lines = runs.map((run) => new Map(meanThroughputs(run)));
    const losses = [...new Set(lines.flatMap((line) => [...line.keys()]))];
    const names = runs.map((run) => Object.values(describeSettings(run, words)).join(words("comma")));
    const formatCell = (/** @type {number | undefined} */ writes) => (writes === undefined ? "–" : rate(writes));
    return [
      [words("x_axis"), ...names],
      ...losses.map((loss) => [
        words("percent", formatCount(loss)),
        ...lines.map((line) => formatCell(line.get(loss))),
      ]),
    ];
  },

  figures(run) {
    const line = meanThroughputs(run);
    return { writesPerSecond: Object.fromEntries(line), halvedAtPercent: findHalvingLoss(line) };
  },
};

/**
 * A run's dots and line. Its label names the settings in which the runs differ.
 * @param {Run} run
 * @param {Run[]} runs All runs in the chart.
 * @param {Words} words
 */
function seriesOf(run, runs, words) {
  const names = describeSettings(run, words);
  const different = Object.keys(names).filter((name) => differs(runs, name));
  const label = (different.length ? different : ["clients", "servers"]).map((name) => names[name]);

  const all = points(run);
  const dots = all.map(({ at }) => at);
  const marked = throughput.typical(all).at;
  return { id: `run ${run.color}`, color: run.color, line: meanThroughputs(run), dots, marked, label };
}

/**
 * @param {Run} run
 * @param {Words} words
 * @returns {Record<string, string>}
 */
function describeSettings({ settings }, words) {
  return {
    clients: words("clients", formatCount(settings.clients)),
    servers: words("servers", formatCount(settings.servers)),
    latency: words("latency", formatTime(settings.latency)),
    clientsLose: settings.clientsLose ? words("clients_lose") : words("servers_lose"),
  };
}

/**
 * @param {Run} run
 * @returns {Point[]}
 */
function points({ trials, trialUsMax }) {
  const sorted = [...trials].sort((one, other) => one.loss - other.loss || other.writes - one.writes);
  return sorted.map((trial) => ({ trial, at: [trial.loss, (trial.writes * SECOND_US) / trialUsMax] }));
}

/**
 * The mean writes per second for each loss rate, starting at zero loss.
 * @param {Run} run
 * @returns {Pair[]}
 */
function meanThroughputs({ trials, trialUsMax }) {
  return [...new Set(trials.map((trial) => trial.loss))].map((loss) => {
    const trialsAtLoss = trials.filter((trial) => trial.loss === loss);
    const totalWrites = trialsAtLoss.reduce((sum, trial) => sum + trial.writes, 0);
    const totalUs = trialUsMax * trialsAtLoss.length;
    return [loss, (totalWrites * SECOND_US) / totalUs];
  });
}

/**
 * The lowest loss rate at which throughput drops below half of its lossless value, or null if it never does.
 * @param {Pair[]} line
 */
function findHalvingLoss(line) {
  for (const [loss, writes] of line) {
    const [, losslessWrites] = line[0];
    if (writes < losslessWrites / 2) return loss;
  }
  return null;
}

/**
 * An axis with a tick every 10%. A narrow chart labels only every other tick.
 * @param {Words} words
 * @param {boolean} isNarrow
 * @returns {Axis}
 */
function lossAxis(words, isNarrow) {
  /** @type {Axis["ticks"]} */
  const ticks = [];
  for (let loss = 0; loss <= LOSS_PERCENT_MAX; loss += 10) {
    const hasLabel = !isNarrow || loss % 20 === 0;
    ticks.push([loss, hasLabel ? words("percent", formatCount(loss)) : ""]);
  }
  return { title: words("x_axis"), min: 0, max: LOSS_PERCENT_MAX, ticks };
}

/**
 * An axis from zero to a round number. Its step is 1, 2 or 5 times a power of ten, and the smallest that needs at
 * most `AXIS_STEPS_MAX` steps. For example, a highest value of 130 gives the ticks 0, 50, 100 and 150.
 * @param {number} highest
 * @param {Words} words
 * @returns {Axis}
 */
function writesAxis(highest, words) {
  const decade = 10 ** Math.floor(Math.log10(highest / AXIS_STEPS_MAX));
  const step = decade * ([1, 2, 5].find((digit) => AXIS_STEPS_MAX * digit * decade >= highest) ?? 10);
  const steps = Math.ceil(highest / step);
  /** @type {Axis["ticks"]} */
  const ticks = Array.from({ length: steps + 1 }, (_, nth) => [nth * step, formatCount(nth * step)]);
  return { title: words("y_axis"), min: 0, max: steps * step, ticks };
}
