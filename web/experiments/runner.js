// Makes a run without blocking the page: in a worker, or in short slices where the page may not start one.

import { fetchWasm, startWorker } from "../element/loader.js";
import { reports } from "./program.js";

/** @import { Job, Report } from "./types.js" */

// Short enough for scrolling and for Stop.
const SLICE_MS = 12;

/** @type {Promise<WebAssembly.Module> | undefined} */
let program;
// A refusal is reported to the site each time, so it is provoked only once.
let hasWorkers = true;

/**
 * Is fulfilled after the last report, or when it is aborted. No report comes after that.
 * @param {Job} job
 * @param {(report: Report) => void} onReport
 * @param {AbortSignal} signal
 */
export async function runJob(job, onReport, signal) {
  program ??= compile();
  program.catch(() => (program = undefined));
  const compiled = await program;
  if (signal.aborted) return;
  hasWorkers &&= await runInWorker(compiled, job, onReport, signal);
  if (hasWorkers) return;
  for await (const report of reports(compiled, job, SLICE_MS)) {
    if (signal.aborted) return;
    onReport(report);
    await new Promise((resolve) => setTimeout(resolve));
  }
}

async function compile() {
  const answer = await fetchWasm("experiments.wasm");
  // Streaming would fail where a server sends the wrong MIME type.
  return WebAssembly.compile(await answer.arrayBuffer());
}

/**
 * Tells whether a worker could be started.
 * @param {WebAssembly.Module} program
 * @param {Job} job
 * @param {(report: Report) => void} onReport
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>}
 */
async function runInWorker(program, job, onReport, signal) {
  const worker = tryWorker();
  if (!worker) return false;
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => resolve(true));
    // Only a worker that cannot start ends so: it posts its own failures.
    worker.onerror = worker.onmessageerror = () => resolve(false);
    worker.onmessage = (/** @type {MessageEvent<Report | string>} */ { data }) => {
      if (typeof data === "string") reject(new Error(data));
      else if (!signal.aborted) {
        onReport(data);
        if (data.isLast) resolve(true);
      }
    };
    worker.postMessage({ program, job });
  }).finally(() => worker.terminate());
}

/** None if the page's policy forbids it, or if the scripts come from another origin. */
function tryWorker() {
  try {
    return startWorker("experiments-worker.js", "raft-experiment");
  } catch {
    return undefined;
  }
}
