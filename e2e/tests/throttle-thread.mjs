// Stops and continues processes in turn, so that they run for only a share of the time. It is a thread of its own to
// keep that rhythm while a test is busy. A message is the current list of process IDs, or null to end.

import { parentPort, receiveMessageOnPort, workerData as slowdown } from "node:worker_threads";

/** Much shorter than a frame, so that every task of any length takes longer. */
const RUN_MS = 2;

let processes = [];

function signal(name) {
  for (const id of processes) {
    try {
      process.kill(id, name);
    } catch (error) {
      if (error.code !== "ESRCH") throw error;
      // Its page has closed.
      processes = processes.filter((other) => other !== id);
    }
  }
}

const never = new Int32Array(new SharedArrayBuffer(4));
const sleep = (ms) => Atomics.wait(never, 0, 0, ms);

while (processes) {
  signal("SIGSTOP");
  sleep(RUN_MS * (slowdown - 1));
  signal("SIGCONT");
  sleep(RUN_MS);
  const next = receiveMessageOnPort(parentPort);
  if (next) processes = next.message;
}
