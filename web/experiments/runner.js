// Makes a run without blocking the page: in a worker, or in short slices where the page may not start one.

import { reports } from "./program.js";

/** @import { Job, Report } from "./types.js" */

// Short enough for scrolling and for Stop.
const SLICE_MS = 12;

/** @type {Promise<WebAssembly.Module> | undefined} */
let program;
/** @type {{ createScriptURL(address: string): string } | undefined} */
let policy;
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
  const address = new URL("experiments.wasm", import.meta.url);
  const answer = await (globalThis.raftExperimentFiles?.["experiments.wasm"]() ?? fetch(address));
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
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
  const worker = startWorker();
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
function startWorker() {
  const address = new URL("experiments-worker.js", import.meta.url).href;
  try {
    policy ??= /** @type {any} */ (globalThis).trustedTypes?.createPolicy("raft-experiment", { createScriptURL: () => address });
    return new Worker(policy?.createScriptURL(address) ?? address, { type: "module" });
  } catch {
    return undefined;
  }
}
