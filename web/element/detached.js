// What a removed element keeps once its playground has been freed, and how it resumes when it is added back.

import { readRequest } from "./opening/request.js";

/** @typedef {import("./web.js").Playground} Playground */

/**
 * The answers that a removed element gives in place of its playground.
 * @typedef {object} DetachedState
 * @property {string} code
 * @property {boolean} hasTrace
 * @property {import("./web.js").Snapshot} snapshot
 */

/**
 * Saves what the playground shows, and queues the calls that bring it back. The script's calls line up behind them.
 * @param {import("./lifecycle.js").Lifecycle} instance An element that is no longer ready.
 * @param {Playground} playground
 * @returns {DetachedState}
 */
export function detach(instance, playground) {
  const { element, opener } = instance;
  const snapshot = playground.snapshot();
  const trace = opener.traceAddress();
  // The visit of a playing example has only its step.
  playground.pause();
  const visit = playground.wholeVisit();
  const request = readRequest(element);

  instance.enqueue("replacement", (next) => {
    if (trace) opener.resumeTrace(trace);
    // A scenario that is too long for a link has no ID to open it by.
    else if (snapshot.example?.id === "") opener.reset(next, request);
    else opener.resumeVisit(next, visit);
  });
  instance.enqueue("action", (next) => returnToMoment(next, snapshot));
  return { code: playground.getState(), hasTrace: opener.hasTrace, snapshot };
}

/** @type {(playground: Playground, snapshot: import("./web.js").Snapshot) => void} */
function returnToMoment(playground, { example, nowUs, playing }) {
  // An example that opens at its first step plays up to it again.
  if (example?.step && playground.summary().playing) playground.change("step", String(example.step));
  if (playground.summary().nowUs !== nowUs) playground.seek(nowUs);
  if (playing) playground.play();
  else playground.pause();
}
