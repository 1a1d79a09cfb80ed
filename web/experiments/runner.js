// Runs an experiment's trials without blocking the page: in a worker, or in short slices if workers are forbidden.

import { fetchWasm, startWorker } from "../element/loading/loader.js";
import { reports } from "./program.js";

/** @import { Job, Report } from "./types.js" */

// Short enough to keep scrolling and the Stop button responsive.
const SLICE_MS = 12;

/** @type {Promise<WebAssembly.Module> | undefined} */
let program;
// Every blocked worker sends the site a policy violation report, so don't try again after the first.
let hasWorkers = true;

/**
 * Resolves after the last report or on abort. No reports arrive after that.
 * @param {Job} job
 * @param {(report: Report) => void} onReport
 * @param {AbortSignal} signal
 */
export async function runJob(job, onReport, signal) {
  program ??= compile();
  // After a failure, the next call tries again.
  program.catch(() => (program = undefined));
  const compiled = await program;
  if (signal.aborted) return;

  if (hasWorkers) {
    hasWorkers = await runInWorker(compiled, job, onReport, signal);
    if (hasWorkers) return;
  }

  // Fall back to the main thread, and yield after each slice.
  for await (const report of reports(compiled, job, SLICE_MS)) {
    if (signal.aborted) return;
    onReport(report);
    await new Promise((resolve) => setTimeout(resolve));
  }
}

async function compile() {
  const response = await fetchWasm("experiments.wasm");
  // Streaming would fail where a server sends the wrong MIME type.
  return WebAssembly.compile(await response.arrayBuffer());
}

/**
 * Runs the job in a worker until it ends or is aborted. Resolves to false if no worker could be started.
 * @param {WebAssembly.Module} compiled
 * @param {Job} job
 * @param {(report: Report) => void} onReport
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>}
 */
async function runInWorker(compiled, job, onReport, signal) {
  const worker = tryWorker();
  if (!worker) return false;
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => resolve(true));
    // These only fire if the worker cannot start: once running, it posts its own errors.
    worker.onerror = worker.onmessageerror = () => resolve(false);
    worker.onmessage = (/** @type {MessageEvent<Report | string>} */ { data }) => {
      if (typeof data === "string") reject(new Error(data));
      else if (!signal.aborted) {
        onReport(data);
        if (data.isLast) resolve(true);
      }
    };
    worker.postMessage({ program: compiled, job });
  }).finally(() => worker.terminate());
}

/** Returns undefined if the page's policy forbids workers, or if the scripts come from another origin. */
function tryWorker() {
  try {
    return startWorker("experiments-worker.js", "raft-experiment");
  } catch {
    return undefined;
  }
}
