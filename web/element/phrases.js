// Runs scenario instructions and evaluates conditions on a live cluster.

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

/**
 * @param {Lifecycle} instance
 * @param {import("./web.js").PhraseKind} kind
 * @param {string} text
 */
export function ask(instance, kind, text) {
  const playground = instance.requirePlayground();
  try {
    return playground.phrase(kind, text);
  } catch (reason) {
    throw new BadPhrase(/** @type {Error} */ (reason).message);
  }
}

/** An invalid phrase. The playground has already shown the reason. */
export class BadPhrase extends Error {}

/**
 * Plays until a goal is met, and pauses at exactly that moment.
 * @param {Lifecycle} instance
 * @param {string} goal
 * @param {AbortSignal} signal Ends the wait.
 */
export async function playUntil(instance, goal, signal) {
  ask(instance, "until", goal);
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
      instance.element.addEventListener("raft-change", look, { signal: over.signal });
      instance.element.play();
    });
  } finally {
    over.abort();
  }
}
