// Runs a Maelstrom node in virtual time: see src/run/maelstrom.rs. After each call, the node's timers that are due and
// its promises run; then the shim answers with what the node has written.

const { createInterface } = require("node:readline");
const { syncBuiltinESMExports } = require("node:module");
const { resolve } = require("node:path");
const { PassThrough } = require("node:stream");
const nodeTimers = require("node:timers");
const promisedTimers = require("node:timers/promises");
const { pathToFileURL } = require("node:url");

const EPOCH_MS = 1_700_000_000_000;

const calls = createInterface({ input: process.stdin });
const answer = process.stdout.write.bind(process.stdout);
const input = new PassThrough();
const timers = new Set();
let [nowUs, output, randomState] = [0, "", 0];

class Timer {
  constructor(repeats, act, ms, ...args) {
    Object.assign(this, { repeats, act: () => act(...args), us: Math.ceil(Math.max(Number(ms) || 1, 1) * 1000) });
    this.refresh();
  }

  refresh() {
    this.atUs = nowUs + this.us;
    timers.add(this);
    return this;
  }

  ref = () => this;
  unref = () => this;
}

const clear = (timer) => void timers.delete(timer);
const nextTimer = () => [...timers].reduce((first, timer) => (first?.atUs <= timer.atUs ? first : timer), undefined);
const nowMs = () => EPOCH_MS + Math.floor(nowUs / 1000);

function replaceSurroundings() {
  const virtual = {
    setTimeout: (...args) => new Timer(false, ...args),
    setInterval: (...args) => new Timer(true, ...args),
    clearTimeout: clear,
    clearInterval: clear,
  };
  Object.assign(globalThis, virtual);
  Object.assign(nodeTimers, virtual);
  promisedTimers.setTimeout = (ms, value) => new Promise((done) => void new Timer(false, done, ms, value));
  syncBuiltinESMExports();
  Date.now = nowMs;
  globalThis.Date = new Proxy(Date, { construct: (Real, args) => new Real(...(args.length ? args : [nowMs()])) });
  performance.now = () => nowUs / 1000;
  process.hrtime.bigint = () => BigInt(nowUs) * 1000n;
  // A counter, mixed as in the last step of MurmurHash3.
  Math.random = () => {
    randomState = (randomState + 0x9e3779b9) | 0;
    let bits = Math.imul(randomState ^ (randomState >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  };
  Object.defineProperty(process, "stdin", { value: input });
  process.stdout.write = (text, ...rest) => {
    output += text;
    rest.find((it) => typeof it === "function")?.();
    return true;
  };
}

// Two turns of the event loop: one for streams and promises, and one for what they put off.
async function settle() {
  await promisedTimers.setImmediate();
  await promisedTimers.setImmediate();
}

async function main() {
  replaceSurroundings();
  for await (const text of calls) {
    const call = JSON.parse(text);
    nowUs = call.us;
    if ("seed" in call) {
      randomState = call.seed;
      process.argv[1] = resolve(process.argv[1]);
      // As the main module, for nodes that ask `require.main === module`.
      if (process.argv[1].endsWith(".mjs")) await import(pathToFileURL(process.argv[1]));
      else require("node:module").runMain();
    }
    if (call.line) input.write(`${JSON.stringify(call.line)}\n`);
    await settle();
    for (let timer = nextTimer(); timer?.atUs <= nowUs; timer = nextTimer()) {
      if (timer.repeats) timer.refresh();
      else clear(timer);
      timer.act();
      await settle();
    }
    const lines = output.split("\n");
    output = lines.pop();
    answer(`${JSON.stringify({ lines: lines.filter((line) => line.trim()), wake: nextTimer()?.atUs })}\n`);
  }
}

main();
