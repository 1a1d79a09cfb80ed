// Orders the calls to one element: its methods, its commands, and the changes of attributes that choose a history.
//
// A call runs at once if it can, so that the caller's next line sees the result. It has to wait while the element is
// starting, loading content or out of the document, and behind any call that is already waiting.

/**
 * What a call does, which matters when content is replaced before it has loaded.
 * - An `action` changes the cluster. It is dropped with the content that it was waiting for.
 * - A `question` is about that content, so the replacement waits until it has been answered.
 * - A `replacement` opens other content. Unless a question is waiting, it doesn't wait for what is loading, so that the
 *   latest request wins instead of the slowest.
 * @typedef {"action" | "question" | "replacement"} Kind
 */

/**
 * @typedef {object} Call
 * @property {Kind} kind
 * @property {() => void} run
 * @property {(reason: Error) => void} [onCanceled] Runs instead if the call is dropped, or the element fails.
 */

export class CallQueue {
  /** @type {Call[]} */
  #waiting = [];
  #instance;

  /** @param {import("./lifecycle.js").Lifecycle} instance */
  constructor(instance) {
    this.#instance = instance;
  }

  /** Whether a new call would run at once. */
  get isIdle() {
    return this.#waiting.length === 0 && this.#canRun;
  }

  /** Whether a replacement would run at once. */
  get canReplace() {
    return this.#instance.isReady && !this.#hasQuestion;
  }

  get #canRun() {
    return this.#instance.isReady && !this.#instance.opener.isLoading;
  }

  get #hasQuestion() {
    return this.#waiting.some(({ kind }) => kind === "question");
  }

  /**
   * If the call runs at once, its exception goes to the caller.
   * @param {Call} call
   */
  add(call) {
    const replaces = call.kind === "replacement";
    if (replaces && this.canReplace) {
      this.#cancel(({ kind }) => kind === "action", replaced());
      // An earlier replacement can still matter: a new seed keeps the number of servers.
      while (this.#waiting.length > 0) this.runNext();
      call.run();
    } else if (this.isIdle) {
      call.run();
    } else {
      // A removed element need not resume what is replaced anyway.
      if (replaces && this.#instance.detachedState && !this.#hasQuestion) this.drop();
      this.#waiting.push(call);
    }
  }

  /** Drops the waiting calls, because their content has been replaced. Questions are answered about the new content. */
  drop() {
    this.#cancel(({ kind }) => kind !== "question", replaced());
  }

  /**
   * Tells the waiting callers that the element has failed. Its own calls stay, because it may try again.
   * @param {Error} reason
   */
  fail(reason) {
    this.#cancel(({ onCanceled }) => Boolean(onCanceled), reason);
  }

  /** @type {(isCanceled: (call: Call) => boolean, reason: Error) => void} */
  #cancel(isCanceled, reason) {
    const canceled = this.#waiting.filter(isCanceled);
    this.#waiting = this.#waiting.filter((call) => !isCanceled(call));
    for (const { onCanceled } of canceled) onCanceled?.(reason);
  }

  /** Runs the waiting calls, until one of them has to load content. */
  flush() {
    while (this.#waiting.length > 0 && this.#canRun) this.runNext();
  }

  /** Runs the first waiting call, even if the element is not ready. */
  runNext() {
    const call = this.#waiting.shift();
    if (call) this.runAhead(call.run);
  }

  /**
   * Runs a function as if no call were waiting. The calls that it makes are part of it, so they go first too.
   * @param {() => void} run
   */
  runAhead(run) {
    const later = this.#waiting.splice(0);
    let message;
    try {
      run();
    } catch (reason) {
      message = /** @type {Error} */ (reason).message;
    }
    this.#waiting.push(...later);
    // The caller has long returned.
    if (message !== undefined) this.#instance.dispatch("error", { message });
  }
}

const replaced = () => new DOMException("The cluster was replaced.", "AbortError");
