// Applies a "phrase" to a live cluster. A phrase is one instruction or condition in the scenario language, such as
// `crash S1` or `S1 leads`.

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

/**
 * Passes a phrase to the playground and returns its answer. Throws `BadPhrase` if the playground rejects the phrase.
 * @param {Lifecycle} instance
 * @param {import("../web.js").PhraseKind} kind What to do with the phrase: `do` runs it, for example.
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
 * @param {AbortSignal} [signal] Ends the wait.
 */
export async function playUntil(instance, goal, signal) {
  // Events are dispatched in microtasks. Those that are already queued tell how an earlier wait has ended.
  let isListening = false;
  queueMicrotask(() => (isListening = true));
  ask(instance, "until", goal);

  // Removes both listeners below, however the wait ends.
  const cleanup = new AbortController();
  try {
    await new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      signal?.addEventListener("abort", () => reject(signal.reason), { signal: cleanup.signal });
      const onChange = (/** @type {Event} */ event) => {
        if (!isListening) return;
        const { kind } = /** @type {CustomEvent} */ (event).detail;
        if (kind === "reached") resolve(true);
        if (kind === "interrupted") reject(new DOMException("The cluster was changed.", "AbortError"));
      };
      instance.element.addEventListener("raft-change", onChange, { signal: cleanup.signal });
      instance.playground?.resume();
    });
  } finally {
    cleanup.abort();
  }
}
