// The worker: executes one run and posts its reports or its error. The page terminates it.

import { reports } from "./program.js";

const REPORT_MS = 50;

onmessage = async ({ data: { program, job } }) => {
  try {
    for await (const report of reports(program, job, REPORT_MS)) postMessage(report);
  } catch (reason) {
    postMessage(String(reason));
  }
};
