// The first experiment: the time without a leader after a crash, as a cumulative distribution beside the published
// ones.
//
// Each trial crashes a leader and measures the time until the next one is elected (`trial.us`). That time is null if
// the trial gave up after `run.trialUsMax`. A run is many trials with the same settings. Its curve shows which share of
// them had a leader after a given time, as in figure 16 of the Raft paper. `types.d.ts` describes the methods.
//
// `run.figures` holds a run's statistics in microseconds. A statistic is null if it falls among the trials that gave
// up. Settings and chart coordinates are in milliseconds. `words(key, ...values)` returns a translated text.

import { formatCount, formatTime } from "./numbers.js";
import { differs } from "./runs.js";

/** @import { Axis, Experiment, Pair, Point, Published, Run, Series, Settings, Words } from "./types.js" */

// The settings behind the published curves.
const PAPER = { latency: 3, servers: 5 };
// The maximum timeouts of the published curves that are always drawn. The other two curves nearly overlap 150–300 ms,
// so they are only drawn if the reader picks their timeouts.
const ALWAYS_PUBLISHED = [150, 151, 155, 300];
// The longest that a trial waits for a leader.
const AXIS_MS_MAX = 60_000;
// The choices for the difference between the minimum and the maximum timeout.
const RANDOMNESS_MS = [0, 1, 2, 5, 10, 25, 50, 100, 150, 300, 500, 1_000];
// In real time, a replay takes about this long, unless a timeout would then pass too quickly to follow.
const REPLAY_MS = 10_000;
const REPLAYED_TIMEOUT_MS_MIN = 1_500;
const SLOWDOWN_MAX = 200;
// The entries of `run.figures` that the summary and the table show.
const STATISTICS = ["medianUs", "p99Us", "longestUs"];
const COLUMNS = [
  "cluster_column",
  "crashes_column",
  "median_column",
  "p99_column",
  "longest_column",
  "published_column",
];

/** @type {Experiment} */
export const downtime = {
  name: "downtime",
  controls: [
    {
      name: "timeoutMin",
      label: "timeout_min_label",
      initial: 150,
      isMs: true,
      stops: () => [10, 12, 15, 20, 25, 30, 50, 75, 100, 150, 200, 300, 500, 1_000],
    },
    {
      name: "timeoutMax",
      label: "timeout_max_label",
      initial: 300,
      isMs: true,
      follows: "timeoutMin",
      stops: ({ timeoutMin }) => RANDOMNESS_MS.map((ms) => timeoutMin + ms),
    },
    {
      name: "latency",
      label: "latency_label",
      initial: PAPER.latency,
      isMs: true,
      stops: () => [1, 2, 3, 5, 10, 20, 30, 50, 75, 100],
    },
    { name: "servers", label: "servers_label", initial: PAPER.servers, stops: () => [3, 4, 5, 6, 7, 8, 9] },
    { name: "crashes", label: "crashes_label", initial: 1_000, stops: () => [10, 30, 100, 300, 1_000, 3_000, 10_000] },
  ],

  // The simulator's function and its arguments, with the times in microseconds.
  job: ({ timeoutMin, timeoutMax, latency, servers, crashes }) => [
    "start_downtime",
    timeoutMin * 1_000,
    timeoutMax * 1_000,
    latency * 1_000,
    servers,
    crashes,
  ],

  plot(runs, { words, isNarrow, settings, published }) {
    const chosen = [settings, ...runs.map((run) => run.settings)];
    const shown = published.filter(
      (curve) => ALWAYS_PUBLISHED.includes(curve.timeoutMax) || chosen.some((one) => hasTimeouts(one, curve)),
    );
    const paperSeries = shown.map((curve) => publishedSeries(curve, runs, isNarrow));
    const runSeries = runs.map((run) => measuredSeries(run, runs, words, isNarrow));

    /** @type {Axis["ticks"]} */
    const ticks = [0, 25, 50, 75, 100].map((percent) => [percent / 100, words("percent", formatCount(percent))]);
    return {
      x: timeAxis(runs, words, isNarrow),
      y: { title: words("y_axis"), min: 0, max: 1, ticks },
      series: [...paperSeries, ...runSeries],
    };
  },

  points,

  // The median trial.
  typical: (points) => points[Math.floor(points.length / 2)],

  sentence(run, words, published) {
    const crashes = formatCount(run.trials.length);
    const failed = countLeaderlessTrials(run);
    const wait = formatTime(run.trialUsMax / 1_000);
    if (failed === run.trials.length) {
      const result = words("all_failed", crashes, wait);
      const cause = explainNoLeader(run.settings, words);
      return cause === undefined ? result : words("sentences", result, cause);
    }

    const [median, p99, longest] = STATISTICS.map((name) => formatStatistic(run, name, words));
    const paperCurve = publishedFor(run, published);
    const result = failed
      ? words("some_failed", crashes, formatCount(failed), wait, median)
      : words("result", crashes, median, p99, longest);
    return paperCurve ? words("sentences", result, words("comparison", formatTime(paperCurve.medianMs))) : result;
  },

  describe({ trial: { seed, us, terms } }, run, words) {
    // Trials are seeded from 0, but the reader counts them from 1.
    const trialNumber = seed + 1;
    return words(
      us === null ? "not_elected" : "elected",
      formatCount(trialNumber),
      formatTime((us ?? run.trialUsMax) / 1_000),
      formatCount(terms),
    );
  },

  slowdown(point, { settings }) {
    const [downtimeMs] = point.at;
    const wanted = Math.max(REPLAY_MS / downtimeMs, REPLAYED_TIMEOUT_MS_MIN / settings.timeoutMin);
    return Math.round(Math.min(wanted, SLOWDOWN_MAX));
  },

  table(runs, words, published) {
    const rows = [COLUMNS.map((name) => words(name))];
    for (const run of runs) {
      const paperCurve = publishedFor(run, published);
      rows.push([
        [formatTimeouts(run.settings), ...distinguishingSettings(run, runs, words)].join(words("comma")),
        formatCount(run.trials.length),
        ...STATISTICS.map((name) => formatStatistic(run, name, words)),
        paperCurve ? formatTime(paperCurve.medianMs) : "–",
      ]);
    }
    return rows;
  },

  figures(run) {
    const [medianMs, p90Ms, p99Ms, longestMs] = ["medianUs", "p90Us", "p99Us", "longestUs"].map(
      (name) => (run.figures[name] ?? Infinity) / 1_000,
    );
    return { medianMs, p90Ms, p99Ms, longestMs, withoutLeader: countLeaderlessTrials(run) };
  },
};

/**
 * Says why no trial elected a leader, or returns undefined if the settings show no obvious cause.
 * @param {Settings} settings
 * @param {Words} words
 */
function explainNoLeader({ timeoutMin, timeoutMax, latency }, words) {
  if (timeoutMin === timeoutMax) return words("no_randomness");
  // With a timeout this close to the round-trip time, servers time out again before an election can finish.
  const roundTrip = 2 * latency;
  if (timeoutMin < 2 * roundTrip) return words("too_short");
  return undefined;
}

/**
 * One of the paper's curves, as a dashed line.
 * @param {Published} curve
 * @param {Run[]} runs
 * @param {boolean} isNarrow
 * @returns {Series}
 */
function publishedSeries(curve, runs, isNarrow) {
  // If a run has the same settings and a median, the curve takes that run's color and needs no label of its own.
  const run = runs.find((run) => publishedFor(run, [curve]) && run.figures.medianUs);
  const label = run ? [] : [curveName(curve, isNarrow)];
  return { id: formatTimeouts(curve), line: curve.line, isDashed: true, color: run?.color, label };
}

/**
 * A run's curve, with its median marked.
 * @param {Run} run
 * @param {Run[]} runs All runs in the chart.
 * @param {Words} words
 * @param {boolean} isNarrow
 * @returns {Series}
 */
function measuredSeries(run, runs, words, isNarrow) {
  return {
    id: `run ${run.color}`,
    line: stepCurve(run),
    color: run.color,
    marked: downtime.typical(points(run)).at,
    label: [curveName(run.settings, isNarrow), ...distinguishingSettings(run, runs, words)],
    note: run.figures.medianUs && !isNarrow ? words("median", formatStatistic(run, "medianUs", words)) : undefined,
  };
}

/** @type {(range: Settings | Published, isNarrow: boolean) => string} */
const curveName = (range, isNarrow) => (isNarrow ? `${range.timeoutMin}–${range.timeoutMax}` : formatTimeouts(range));

/** @param {Settings | Published} range */
const formatTimeouts = ({ timeoutMin, timeoutMax }) => `${timeoutMin}–${timeoutMax}\u00a0ms`;

/** @type {(settings: Settings, curve: Published) => boolean} */
const hasTimeouts = (settings, curve) => formatTimeouts(settings) === formatTimeouts(curve);

/** @param {Run} run */
const countLeaderlessTrials = (run) => run.trials.filter((trial) => trial.us === null).length;

/**
 * The settings other than timeouts that distinguish a run from the other runs or from the paper.
 * @param {Run} run
 * @param {Run[]} runs
 * @param {Words} words
 */
function distinguishingSettings({ settings: { servers, latency } }, runs, words) {
  const phrases = [];
  if (differs(runs, "servers") || servers !== PAPER.servers) phrases.push(words("servers", formatCount(servers)));
  if (differs(runs, "latency") || latency !== PAPER.latency) phrases.push(words("latency", formatTime(latency)));
  return phrases;
}

/**
 * The published curve with the same settings, if there is one.
 * @param {Run} run
 * @param {Published[]} published
 */
function publishedFor({ settings }, published) {
  const hasPaperSettings = settings.servers === PAPER.servers && settings.latency === PAPER.latency;
  return published.find((curve) => hasPaperSettings && hasTimeouts(settings, curve));
}

/**
 * Formats a statistic as a time. A null statistic is only known to be over the trials' time limit.
 * @param {Run} run
 * @param {string} name A key of `run.figures`.
 * @param {Words} words
 */
function formatStatistic(run, name, words) {
  const us = run.figures[name];
  return us === null ? words("over", formatTime(run.trialUsMax / 1_000)) : formatTime(us / 1_000);
}

/**
 * A run's points, sorted by duration. Trials that elected no leader come last and do not raise the curve.
 * @param {Run} run
 * @returns {Point[]}
 */
function points({ trials, trialUsMax }) {
  const neverUs = trialUsMax + 1;
  const sorted = [...trials].sort((one, other) => (one.us ?? neverUs) - (other.us ?? neverUs));
  let elected = 0;
  return sorted.map((trial) => {
    if (trial.us !== null) elected += 1;
    return { trial, at: [(trial.us ?? trialUsMax) / 1_000, elected / trials.length] };
  });
}

/**
 * A run's step curve, which rises at each trial.
 * @param {Run} run
 */
function stepCurve(run) {
  const all = points(run);
  // Leaderless trials sort last, so if the first is one, all are. The curve is then a flat line at zero.
  const neverElected = all[0].trial.us === null;
  /** @type {Pair[]} */
  const line = neverElected ? [[run.settings.timeoutMin, 0]] : [];

  let previousShare = 0;
  for (const { at } of all) {
    const [ms, share] = at;
    line.push([ms, previousShare], at);
    previousShare = share;
  }
  return line;
}

/**
 * The axis depends on the settings rather than the results, so it stays fixed while a curve grows.
 * @param {Run[]} runs
 * @param {Words} words
 * @param {boolean} isNarrow
 * @returns {Axis}
 */
function timeAxis(runs, words, isNarrow) {
  // The leader crashes at most half a timeout after its heartbeat, so no election starts sooner than half a timeout
  // after the crash. For the published curves, that is 75 ms. The axis begins at a round number below the earliest.
  const earliestMs = Math.min(75, ...runs.map((run) => run.settings.timeoutMin / 2));
  const min = [20, 10].find((ms) => ms < earliestMs) ?? 5;

  // Logarithmic ticks: 10, 20, … 90, 100, 200, and so on. The powers of ten and the end of the axis have labels, and
  // a wide chart also labels 30, 300 and so on.
  /** @type {Axis["ticks"]} */
  const ticks = [];
  for (let decade = 1; decade < AXIS_MS_MAX; decade *= 10) {
    for (let digit = 1; digit <= 9; digit += 1) {
      const ms = digit * decade;
      const hasLabel = digit === 1 || ms === AXIS_MS_MAX || (!isNarrow && digit === 3);
      const label = ms < 1_000 ? `${ms} ms` : `${ms / 1_000} s`;
      if (ms >= min && ms <= AXIS_MS_MAX) ticks.push([ms, hasLabel ? label : ""]);
    }
  }
  return { title: words("x_axis"), min, max: AXIS_MS_MAX, isLog: true, ticks };
}
