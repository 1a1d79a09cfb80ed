// Instructions and conditions in the language of scenarios, for a cluster that runs already.

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

/**
 * @param {Lifecycle} life
 * @param {import("./web.js").Phrase["kind"]} kind
 * @param {string} text
 * @returns {Promise<boolean>}
 */
export function ask(life, kind, text) {
  return new Promise((resolve, reject) => life.running().phrase({ kind, text, resolve, reject: (why) => reject(new BadPhrase(why)) }));
}

/** The playground has said why. */
export class BadPhrase extends Error {}

/**
 * Plays until a goal is met, and pauses at exactly that moment.
 * @param {Lifecycle} life
 * @param {string} goal
 * @param {AbortSignal} signal ends the wait
 */
export async function playUntil(life, goal, signal) {
  await ask(life, "until", goal);
  const over = new AbortController();
  try {
    await new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener("abort", () => reject(signal.reason), { signal: over.signal });
      const look = (/** @type {Event} */ event) => {
        const { kind } = /** @type {CustomEvent} */ (event).detail;
        if (kind === "reached") resolve(true);
        if (kind === "interrupted") reject(new DOMException("The cluster was changed.", "AbortError"));
      };
      life.element.addEventListener("raft-change", look, { signal: over.signal });
      life.element.play();
    });
  } finally {
    over.abort();
  }
}
