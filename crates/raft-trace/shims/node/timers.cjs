// Owns virtual time, and replaces every kind of timer.
//
// A timer never fires by itself: it only joins `pending`. The shim moves the clock with `advanceTo`, asks `next` for
// the earliest timer, and fires it if it is due. Immediates stay real, unless a node keeps setting them to poll.

const timers = require("node:timers");
const promises = require("node:timers/promises");
const { promisify } = require("node:util");

const DELAY_MS_MAX = 2 ** 31 - 1;
// A node that sets this many immediates while no time passes is polling. Its next one waits for POLL_MS.
const IMMEDIATES_MAX = 200;
// After that wait, it gets only this many before it has to wait again.
const IDLE_IMMEDIATES_MAX = 5;
const POLL_MS = 10;

const real = { setImmediate, clearImmediate };
// By their ids, in the order in which they were set.
const pending = new Map();
let nowUs = 0;
let lastId = 0;
let immediatesLeft = IMMEDIATES_MAX;

// Stands in for the object that Node's setTimeout and setInterval return.
class Timeout {
  #id = ++lastId;
  #hasRef = true;
  #isCleared = false;

  constructor({ repeats = false, callback, ms, args = [] }) {
    if (typeof callback !== "function") throw new TypeError('The "callback" argument must be of type function.');
    const delayMs = ms >= 1 && ms <= DELAY_MS_MAX ? Number(ms) : 1;
    Object.assign(this, { repeats, callback, args, delayUs: Math.ceil(delayMs * 1000) });
    this.refresh();
  }

  fire() {
    if (this.repeats) this.refresh();
    else pending.delete(this.#id);
    this.callback(...this.args);
  }

  refresh() {
    this.atUs = nowUs + this.delayUs;
    pending.delete(this.#id);
    if (!this.#isCleared) pending.set(this.#id, this);
    return this;
  }

  close() {
    this.#isCleared = true;
    pending.delete(this.#id);
    return this;
  }

  ref() {
    this.#hasRef = true;
    return this;
  }

  unref() {
    this.#hasRef = false;
    return this;
  }

  hasRef() {
    return this.#hasRef;
  }

  [Symbol.toPrimitive]() {
    return this.#id;
  }
}

function clear(timer) {
  (timer instanceof Timeout ? timer : pending.get(Number(timer)))?.close();
}

const virtual = {
  setTimeout: (callback, ms, ...args) => new Timeout({ callback, ms, args }),
  setInterval: (callback, ms, ...args) => new Timeout({ repeats: true, callback, ms, args }),
  clearTimeout: clear,
  clearInterval: clear,
  setImmediate(callback, ...args) {
    if (immediatesLeft-- > 0) return real.setImmediate(callback, ...args);
    const poll = () => {
      immediatesLeft = IDLE_IMMEDIATES_MAX;
      callback(...args);
    };
    return new Timeout({ callback: poll, ms: POLL_MS });
  },
  clearImmediate: (timer) => (timer instanceof Timeout ? clear(timer) : real.clearImmediate(timer)),
};

// A promise for a timer that `set` starts and that `signal` can abort.
function abortable(set, cancel, value, signal) {
  return new Promise((resolve, reject) => {
    const timer = set(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    });
    function abort() {
      cancel(timer);
      const error = new Error("The operation was aborted", { cause: signal.reason });
      reject(Object.assign(error, { name: "AbortError", code: "ABORT_ERR" }));
    }
    if (signal?.aborted) abort();
    else signal?.addEventListener("abort", abort, { once: true });
  });
}

// The replacements for node:timers/promises.
const promised = {
  setTimeout: (ms, value, options) => abortable((done) => virtual.setTimeout(done, ms), clear, value, options?.signal),
  setImmediate: (value, options) => abortable(virtual.setImmediate, virtual.clearImmediate, value, options?.signal),
  async *setInterval(ms, value, options) {
    // As in Node, ticks that the consumer has missed are delivered at once.
    const periodUs = Math.ceil(Math.max(Number(ms) || 1, 1) * 1000);
    for (let atUs = nowUs + periodUs; ; atUs += periodUs) {
      if (atUs > nowUs || options?.signal?.aborted) await promised.setTimeout((atUs - nowUs) / 1000, value, options);
      yield value;
    }
  },
};

function install() {
  virtual.setTimeout[promisify.custom] = promised.setTimeout;
  virtual.setImmediate[promisify.custom] = promised.setImmediate;
  Object.assign(globalThis, virtual);
  Object.assign(timers, virtual);
  Object.assign(promises, promised);
  promises.scheduler.wait = (ms, options) => promised.setTimeout(ms, undefined, options);
  promises.scheduler.yield = () => promised.setImmediate();
  AbortSignal.timeout = (ms) => {
    const controller = new AbortController();
    const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
    virtual.setTimeout(() => controller.abort(reason), ms);
    return controller.signal;
  };
}

function advanceTo(us) {
  nowUs = us;
  immediatesLeft = IMMEDIATES_MAX;
}

// The earliest pending timer, if any. Of several with the same time, it is the one that was set first.
function next() {
  let first;
  for (const timer of pending.values()) {
    if (first === undefined || timer.atUs < first.atUs) first = timer;
  }
  return first;
}

module.exports = { install, advanceTo, next, nowUs: () => nowUs, realSetImmediate: real.setImmediate };
