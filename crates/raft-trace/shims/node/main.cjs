// Runs a Maelstrom node in virtual time. The protocol is described in raft-trace-run/src/maelstrom.rs.

const Module = require("node:module");
const { resolve } = require("node:path");

const clocks = require("./clocks.cjs");
const limits = require("./limits.cjs");
const streams = require("./streams.cjs");
const timers = require("./timers.cjs");

let onIdle;

async function main(readLine) {
  streams.answer({});
  let call = JSON.parse(readLine());
  timers.advanceTo(call.us);
  start(call.seed);
  await settle();
  for (;;) {
    if (call.line) await settle(() => streams.addLine(call.line));
    for (let timer = timers.next(); timer?.atUs <= call.us; timer = timers.next()) await settle(() => timer.fire());
    streams.answer({ lines: streams.takeLines(), wake: timers.next()?.atUs });
    call = JSON.parse(readLine());
    timers.advanceTo(call.us);
  }
}

function start(seed) {
  timers.install();
  clocks.install(seed);
  streams.install();
  limits.install();
  Module.syncBuiltinESMExports();
  // The event belongs to the shim: the node itself is not about to exit.
  const emit = process.emit.bind(process);
  process.emit = (event, ...args) => (event === "beforeExit" ? onIdle() : emit(event, ...args));
  process.argv[1] = resolve(process.argv[1]);
  // This runs ES modules too, and does not wait for a top-level `await`.
  timers.realSetImmediate(() => Module.runMain());
}

// Runs a task, and resolves when the event loop is empty: no promise, stream, import or file has anything left to do.
// The shim keeps no handle open and all timers are virtual, so Node reports this as `beforeExit`.
function settle(task = () => {}) {
  timers.realSetImmediate(task);
  return new Promise((done) => {
    onIdle = done;
  });
}

module.exports = { main };
