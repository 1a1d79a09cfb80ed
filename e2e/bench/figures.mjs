// Takes, summarizes and prints the benchmark's figures.

export const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
export const percentile = (values, share) => values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) * share)];

/**
 * Prints a figure. Its budget is either `atMost` or `atLeast`, and missing it makes the program fail. A figure without a
 * budget or an aim is a yardstick.
 */
export function report(name, figure, unit, { atMost, atLeast, aim } = {}) {
  let verdict = aim ? "no budget" : "yardstick";
  const budget = atMost ?? atLeast;
  if (budget !== undefined) {
    const isUpperLimit = atMost !== undefined;
    const isMet = isUpperLimit ? figure <= budget : figure >= budget;
    verdict = `${isUpperLimit ? "at most" : "at least"} ${String(budget).padStart(6)}  ${isMet ? "met" : "MISSED"}`;
    if (!isMet) process.exitCode = 1;
  }
  if (aim) verdict += ` (aim ${aim})`;
  console.log(`${name.padEnd(64)} ${figure.toFixed(2).padStart(10)} ${unit.padEnd(26)} ${verdict}`);
}

/** `client` is a DevTools session in which `Performance.enable` has been sent. */
export async function readMainThreadClocks(client) {
  const { metrics } = await client.send("Performance.getMetrics");
  const value = (name) => metrics.find((metric) => metric.name === name).value;
  return { wallSeconds: value("Timestamp"), busySeconds: value("TaskDuration") };
}
