// A scene's story: its steps in reading order, and how far the reader has come. A step is a ▸ button in the text or a
// guess. The story is told of clicks and of the figure's events, so it does not matter what has started a step.

import { commandsOf, isGuess, stepsOf } from "./parts.js";

/**
 * What Continue does next.
 * - `resume` plays on in a paused step, and `finish` jumps to the end of a playing one.
 * - `run` presses a ▸ button.
 * - `ask` leads to a guess, and `reveal` then shows its answer to a reader who does not choose.
 * - `read-on` leaves the figure.
 * @typedef {{ kind: "resume" | "finish" | "run" | "ask" | "reveal", step: HTMLElement } | { kind: "read-on" }} Move
 */

export class Story {
  #hasStrayed = false;
  /** The index of `started`, or -1 at the beginning. */
  #index = -1;
  /** How many `--until` goals the step has yet to reach. */
  #goalsLeft = 0;
  /** @type {"played" | "paused" | "interrupted"} What last happened to the step on its way. */
  #playback = "played";
  /** @type {HTMLElement | undefined} The guess to which Continue has led. */
  #asked;

  /** @param {Element} scene */
  constructor(scene) {
    this.steps = stepsOf(scene);
  }

  /** The step that was started last. */
  get started() {
    return this.steps[this.#index];
  }

  /** The step that lights up in the text. */
  get current() {
    return this.#asked ?? this.started;
  }

  /** Whether a step is on its way to its end, even if it is paused. */
  get isInStep() {
    return this.#goalsLeft > 0 && this.#playback !== "interrupted";
  }

  /** Whether the cluster is the reader's to play: the story is over, or they have strayed from it. */
  get isFree() {
    return this.#hasStrayed || this.nextMove.kind === "read-on";
  }

  /** @returns {Move} */
  get nextMove() {
    const { started } = this;
    // An interrupted step starts again, because the reader has not seen its end.
    const step = this.#playback === "interrupted" ? started : this.steps[this.#index + 1];

    if (this.isInStep && this.#playback === "paused") return { kind: "resume", step: started };
    // A guess must reach its verdict. Other steps can be left early, because the next one begins with their result.
    if (this.isInStep && (isGuess(started) || !step)) return { kind: "finish", step: started };
    if (!step) return { kind: "read-on" };
    if (!isGuess(step)) return { kind: "run", step };
    return { kind: step === this.#asked ? "reveal" : "ask", step };
  }

  /** @param {HTMLElement} [step] Without it, the story starts again. */
  start(step) {
    this.#hasStrayed = false;
    this.#index = step ? this.steps.indexOf(step) : -1;
    this.#goalsLeft = step ? commandsOf(step).split("--until=").length - 1 : 0;
    this.#playback = "played";
    this.#asked = undefined;
  }

  finishStep() {
    this.#goalsLeft = 0;
  }

  /** The reader has acted on the figure. Within a step, that only counts if the figure reports an interruption. */
  stray() {
    if (!this.isInStep) this.#hasStrayed = true;
  }

  /** @param {HTMLElement} guess */
  ask(guess) {
    this.#asked = guess;
  }

  /** @param {string} kind The `kind` of one of the figure's `raft-change` events. */
  follow(kind) {
    if (!this.isInStep) return;
    if (kind === "reached") this.#goalsLeft -= 1;
    if (kind === "played" || kind === "paused" || kind === "interrupted") this.#playback = kind;
    this.#hasStrayed = kind === "interrupted";
  }
}
