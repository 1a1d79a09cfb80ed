// Runs an experiment in `experiments.wasm`, whose functions are defined in `crates/raft-experiments/src/exports.rs`.
// This module is used by a worker, by the page and by the build.

/** @import { Job, Report } from "./types.js" */

/**
 * Runs a job in a new instance of the program, in slices of time, and yields a report after each slice. The run only
 * makes progress while the caller awaits the next report.
 * @param {WebAssembly.Module} program
 * @param {Job} job The name of the exported function that starts the run, followed by its arguments.
 * @param {number} sliceMs How long to compute between reports.
 * @returns {AsyncGenerator<Report>}
 */
export async function* reports(program, [startFunction, ...startArguments], sliceMs) {
  const { exports } = await WebAssembly.instantiate(program);
  const functions = /** @type {Record<string, (...values: number[]) => number>} */ (exports);
  const memory = /** @type {WebAssembly.Memory} */ (exports.memory);
  functions[startFunction](...startArguments);

  let hasMoreWork = true;
  while (hasMoreWork) {
    // Each call computes for about a millisecond. Make at least one, however short the slice is.
    const sliceEnd = performance.now() + sliceMs;
    do {
      hasMoreWork = Boolean(functions.advance_run());
    } while (hasMoreWork && performance.now() < sliceEnd);

    // WebAssembly cannot return a string, so the program writes the report into its memory as JSON.
    const byteLength = functions.write_report();
    const bytes = new Uint8Array(memory.buffer, functions.report_address(), byteLength);
    const report = JSON.parse(new TextDecoder().decode(bytes));
    yield { ...report, isLast: !hasMoreWork };
  }
}
