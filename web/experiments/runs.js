// The runs that an experiment's chart compares. A run measures one choice of settings in many trials, whose results
// arrive in batches called reports.

/** @import { Report, Run, Settings } from "./types.js" */

// Each run has its own color. More runs would leave no room for their labels.
const RUNS_MAX = 4;

/**
 * Adds a run at the end. It replaces a run with the same cluster, or else the oldest if there are too many.
 * @param {Run[]} runs
 * @param {Settings} settings
 * @returns {Run[]}
 */
export function withNewRun(runs, settings) {
  const replaced = runs.find((run) => isSameCluster(run.settings, settings));
  const othersMax = RUNS_MAX - 1;
  const kept = runs.filter((run) => run !== replaced).slice(-othersMax);
  const color = replaced?.color ?? firstFreeColor(kept);
  return [...kept, { settings, color, state: "running", trials: [], planned: 1, trialUsMax: 0, figures: {} }];
}

/**
 * Ignores the number of crashes to simulate, which only decides how long a run is.
 * @param {Settings} earlier
 * @param {Settings} settings
 */
function isSameCluster(earlier, settings) {
  return Object.keys(settings).every((name) => name === "crashes" || earlier[name] === settings[name]);
}

/** @param {Run[]} runs */
function firstFreeColor(runs) {
  const used = runs.map((run) => run.color);
  let color = 0;
  while (used.includes(color)) color++;
  return color;
}

/**
 * Appends a report's trials to the run. The report's other values replace the run's.
 * @param {Run} run
 * @param {Report} report
 */
export function addReport(run, { trials, isLast, ...rest }) {
  run.trials.push(...trials);
  Object.assign(run, rest);
  if (isLast) run.state = "complete";
}

/**
 * Whether a setting differs between runs, and so belongs in their labels.
 * @param {Run[]} runs
 * @param {string} name
 */
export const differs = (runs, name) => runs.some((run) => run.settings[name] !== runs[0].settings[name]);
