// The tutorial's exercises. None has an answer key: a guess is right if its condition holds after the cluster has run.
//
// An `.exercise` says in its attributes how it is judged:
//
// - `data-run`: it is a guess with a button for each choice. Choosing runs these commands in the exercise's figure.
// - `data-needs`: the first guess can only be made while this condition holds.
// - `data-goal`: it is solved once this condition holds.
// - `data-event`: it is solved by this event. `data-figure` and `data-at-most` can limit one of the event's numbers.
//
// This script counts the guesses in `data-turn`, and puts the outcome in `data-verdict`.

import { evaluateConditions, fillPlaceholders, playgroundOf, queryAll, sceneOf, sentencesOf } from "./parts.js";
import { noteDone, showProgress } from "./progress.js";

export function attachExerciseListeners() {
  showProgress();
  for (const exercise of queryAll(document, ".exercise[data-run]")) {
    const choices = queryAll(exercise, ":scope > button");
    for (const choice of choices) {
      choice.ariaPressed = "false";
      choice.addEventListener("click", () => guess(exercise, choices, choice));
    }
  }

  for (const exercise of queryAll(document, ".exercise[data-needs]")) setChoicesEnabled(exercise, false);
  document.addEventListener("raft-change", updateUnansweredGuesses);

  // A section without an exercise is done once the reader has run one of its commands.
  for (const word of queryAll(document, "section:not(:has(.exercise)) .text [commandfor]")) {
    word.addEventListener("click", () => noteDone(word.closest("section")?.id ?? ""));
  }

  for (const name of ["raft-solved", "raft-result"]) {
    document.addEventListener(name, (event) => {
      const [exercise] = queryAll(sceneOf(event.target), `.exercise[data-event="${name}"]`);
      if (exercise) judgeEvent(exercise, /** @type {CustomEvent} */ (event).detail);
    });
  }
  document.addEventListener("raft-change", judgeGoal);
}

/**
 * Opens or closes the unanswered guesses of a figure that has changed.
 * @param {Event} event
 */
async function updateUnansweredGuesses({ target }) {
  for (const exercise of queryAll(sceneOf(target), ".exercise[data-needs]:not([data-turn])")) {
    const isReady = await playgroundOf(exercise)
      ?.holds(exercise.dataset.needs ?? "")
      .catch(() => true);
    // The reader may have guessed during the wait.
    if (!exercise.dataset.turn) setChoicesEnabled(exercise, Boolean(isReady));
  }
}

/** @param {Event} event A figure's change. */
async function judgeGoal({ target }) {
  const [exercise] = queryAll(sceneOf(target), ".exercise[data-goal]");
  if (!exercise) return;
  const isMet = playgroundOf(exercise)?.holds(exercise.dataset.goal ?? "");
  if (await isMet?.catch(() => false)) showVerdict(exercise, "solved");
}

/**
 * A guess that must be read off the figure is open only while the figure shows the situation that it asks about. After
 * the first guess, the choices stay open.
 * @param {HTMLElement} exercise
 * @param {boolean} isReady
 */
function setChoicesEnabled(exercise, isReady) {
  for (const choice of queryAll(exercise, ":scope > button")) choice.toggleAttribute("disabled", !isReady);
  showVerdict(exercise, isReady ? "open" : "early");
}

/**
 * @param {HTMLElement} exercise
 * @param {HTMLElement[]} choices
 * @param {HTMLElement} chosen
 */
async function guess(exercise, choices, chosen) {
  await customElements.whenDefined("raft-playground");
  const playground = playgroundOf(exercise);
  if (!playground) return;

  const turn = String(Number(exercise.dataset.turn ?? 0) + 1);
  exercise.dataset.turn = turn;
  for (const choice of choices) {
    choice.ariaPressed = String(choice === chosen);
    choice.classList.remove("true");
  }
  showVerdict(exercise, "running");
  playground.closest("figure")?.scrollIntoView({ block: "nearest" });

  try {
    await playground.command(exercise.dataset.run ?? "");
    const isTrue = await evaluateConditions(playground, choices);
    const [answer, ...others] = choices.filter((_, index) => isTrue[index]);
    if (!answer || others.length) {
      showVerdict(exercise, "unclear");
      return;
    }
    answer.classList.add("true");
    showVerdict(exercise, answer === chosen ? "right" : "wrong", { answer: answer.textContent });
    // On a phone, showing the figure has pushed the verdict off the screen.
    exercise.querySelector("output")?.scrollIntoView({ block: "nearest" });
  } catch (reason) {
    // The run was interrupted by another guess, by a command button in the text, or by a change to the cluster.
    if (exercise.dataset.turn !== turn) return;
    const wasStopped = reason instanceof DOMException && reason.name === "AbortError";
    showVerdict(exercise, wasStopped ? "unclear" : "failed");
    if (wasStopped) return;
  }
  exercise.querySelector("details")?.setAttribute("open", "");
}

/**
 * The event solves the exercise, unless the exercise also sets an upper limit on one of the event's numbers.
 * @param {HTMLElement} exercise
 * @param {Record<string, unknown>} detail
 */
function judgeEvent(exercise, detail) {
  const { figure: limitedField, atMost } = exercise.dataset;
  if (!limitedField) {
    showVerdict(exercise, "solved");
    return;
  }

  const value = Math.round(Number(detail[limitedField] ?? Infinity));
  if (value <= Number(atMost)) showVerdict(exercise, "solved");
  else if (exercise.dataset.verdict !== "solved") {
    showVerdict(exercise, "not-yet", { value: Number.isFinite(value) ? value : "∞" });
  }
}

/**
 * @param {HTMLElement} exercise
 * @param {"early" | "open" | "running" | "right" | "wrong" | "unclear" | "failed" | "solved" | "not-yet"} verdict
 * @param {Record<string, unknown>} [values]
 */
function showVerdict(exercise, verdict, values = {}) {
  const [output] = queryAll(exercise, "output");
  const sentence = sentencesOf(document.querySelector("#verdicts")).find(({ className }) => className === verdict);
  const text = fillPlaceholders(sentence, values);
  if (output.textContent !== text) output.textContent = text;
  exercise.dataset.verdict = verdict;
  if (["right", "wrong", "solved"].includes(verdict)) noteDone(exercise.closest("section")?.id ?? "");
}
