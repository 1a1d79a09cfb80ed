// The tutorial's exercises. None has an answer key: a guess is right if its condition holds after the cluster has run.
//
// Each `.exercise` shares a `.scene` with a figure, which is a live playground. There are three kinds of exercise:
//
// - A guess (`data-run`) has a button for each choice, with a condition in `data-if`. Choosing runs the commands in
//   `data-run` and then checks which condition holds. With `data-needs`, the first guess can only be made while that
//   condition holds, or once the reader has pressed the last command before the choices, which leads there.
// - A goal (`data-goal`) is solved once the reader has made that condition hold.
// - An event exercise (`data-event`) is solved when the figure fires that event. If `data-figure` names a number in the
//   event's detail, that number must not exceed `data-at-most`.
//
// This script counts the guesses in `data-turn`, and puts the outcome in `data-verdict`.

import {
  commandsOf,
  evaluateConditions,
  fillPlaceholders,
  playgroundOf,
  queryAll,
  sceneOf,
  sentencesOf,
  stepsOf,
  withoutPlayback,
} from "./parts.js";
import { noteDone, showProgress } from "./progress.js";
import { showWithFigure } from "./scrolling.js";

/**
 * The guesses whose figure was last told to play to their `data-needs`.
 * @type {WeakSet<HTMLElement>}
 */
const preparedGuesses = new WeakSet();

export function attachExerciseListeners() {
  showProgress();
  for (const exercise of queryAll(document, ".exercise[data-run]")) {
    for (const choice of choicesOf(exercise)) {
      choice.ariaPressed = "false";
      choice.addEventListener("click", () => runGuess(exercise, choice));
    }
  }

  for (const exercise of queryAll(document, ".exercise[data-needs]")) awaitPreparation(exercise);
  document.addEventListener("raft-change", updateUnansweredGuesses);

  // A section without an exercise is done once the reader has run one of its commands.
  for (const command of queryAll(document, "section:not(:has(.exercise)) .text [commandfor]")) {
    command.addEventListener("click", () => noteDone(command.closest("section")?.id ?? ""));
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
 * Plays a guess for a reader who has not chosen.
 * @param {HTMLElement} exercise
 */
export function revealAnswer(exercise) {
  runGuess(exercise, undefined);
}

/**
 * Jumps to the verdict of a guess that is playing.
 * @param {HTMLElement} exercise
 */
export function finishGuess(exercise) {
  const chosen = choicesOf(exercise).find(({ ariaPressed }) => ariaPressed === "true");
  runGuess(exercise, chosen, withoutPlayback(commandsOf(exercise)));
}

/** @param {HTMLElement} exercise */
const choicesOf = (exercise) => queryAll(exercise, ":scope > button");

/**
 * Disables a guess until the reader presses the command that prepares it. The reader can then answer while that command
 * still plays, because `data-run` sets its own scene.
 * @param {HTMLElement} exercise
 */
function awaitPreparation(exercise) {
  setChoicesEnabled(exercise, false);
  const scene = sceneOf(exercise);
  const steps = stepsOf(scene);
  const preparation = steps[steps.indexOf(exercise) - 1];
  for (const command of queryAll(scene, "[commandfor], .start-again")) {
    command.addEventListener("click", (event) => {
      if (command === preparation) preparedGuesses.add(exercise);
      else preparedGuesses.delete(exercise);
      updateUnansweredGuesses(event);
    });
  }
}

/**
 * Enables or disables the unanswered guesses of a figure that has changed, according to their `data-needs`. A condition
 * that cannot be evaluated does not block the reader.
 * @param {Event} event
 */
async function updateUnansweredGuesses({ target }) {
  for (const exercise of queryAll(sceneOf(target), ".exercise[data-needs]:not([data-turn])")) {
    const isReady = await playgroundOf(exercise)
      ?.holds(exercise.dataset.needs ?? "")
      .catch(() => true);
    // The reader may have guessed during the wait.
    if (!exercise.dataset.turn) setChoicesEnabled(exercise, isReady || preparedGuesses.has(exercise));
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
 * Enables a guess's buttons, or disables them and tells the reader that it is too early to guess.
 * @param {HTMLElement} exercise
 * @param {boolean} isReady
 */
function setChoicesEnabled(exercise, isReady) {
  for (const choice of choicesOf(exercise)) choice.toggleAttribute("disabled", !isReady);
  showVerdict(exercise, isReady ? "open" : "early");
}

/**
 * Runs a guess's commands, judges the reader's choice and reveals the explanation.
 * @param {HTMLElement} exercise
 * @param {HTMLElement | undefined} chosen
 * @param {string} commands
 */
async function runGuess(exercise, chosen, commands = commandsOf(exercise)) {
  await customElements.whenDefined("raft-playground");
  const playground = playgroundOf(exercise);
  if (!playground) return;

  const choices = choicesOf(exercise);
  const turn = String(Number(exercise.dataset.turn ?? 0) + 1);
  exercise.dataset.turn = turn;
  for (const choice of choices) {
    choice.ariaPressed = String(choice === chosen);
    choice.classList.remove("true");
    choice.removeAttribute("disabled");
  }
  showVerdict(exercise, "running");
  playground.closest("figure")?.scrollIntoView({ block: "nearest" });

  try {
    await playground.command(commands);
    const holds = await evaluateConditions(playground, choices);
    const trueChoices = choices.filter((_, index) => holds[index]);
    if (trueChoices.length === 1) showAnswer(exercise, trueChoices[0], chosen);
    else showVerdict(exercise, "unclear");
  } catch (reason) {
    // If a later guess has interrupted this one, the later guess gives the verdict.
    if (exercise.dataset.turn === turn) showFailure(exercise, reason);
  }
}

/**
 * @param {HTMLElement} exercise
 * @param {HTMLElement} answer The choice that came true.
 * @param {HTMLElement | undefined} chosen The reader's choice.
 */
function showAnswer(exercise, answer, chosen) {
  answer.classList.add("true");
  const judgement = answer === chosen ? "right" : "wrong";
  showVerdict(exercise, chosen ? judgement : "revealed", { answer: answer.textContent });
  revealExplanation(exercise);

  // A reader who has scrolled on in the meantime is not called back.
  const { top, bottom } = exercise.closest(".scene")?.querySelector("figure")?.getBoundingClientRect() ?? new DOMRect();
  const [verdict, explanation] = queryAll(exercise, "output, details");
  if (bottom > innerHeight / 2 && top < innerHeight / 2) showWithFigure(explanation, verdict);
}

/**
 * Reports a run that did not finish. If the reader interrupted it, with a command button in the text or by changing the
 * cluster, the explanation is not revealed, so that they can guess again.
 * @param {HTMLElement} exercise
 * @param {unknown} reason
 */
function showFailure(exercise, reason) {
  const wasInterrupted = reason instanceof DOMException && reason.name === "AbortError";
  showVerdict(exercise, wasInterrupted ? "unclear" : "failed");
  if (!wasInterrupted) revealExplanation(exercise);
}

/** @param {HTMLElement} exercise */
function revealExplanation(exercise) {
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
 * Shows the verdict's sentence from the `#verdicts` template. A solution or an answered guess, even a wrong one, marks
 * the section as done.
 * @param {HTMLElement} exercise
 * @param {"early" | "open" | "running" | "right" | "wrong" | "revealed" | "unclear" | "failed" | "solved" | "not-yet"} verdict
 * @param {Record<string, unknown>} [values] The values for the sentence's placeholders.
 */
function showVerdict(exercise, verdict, values = {}) {
  const [output] = queryAll(exercise, "output");
  const sentence = sentencesOf(document.querySelector("#verdicts")).find(({ className }) => className === verdict);
  const text = fillPlaceholders(sentence, values);
  if (output.textContent !== text) output.textContent = text;
  exercise.dataset.verdict = verdict;
  if (["right", "wrong", "revealed", "solved"].includes(verdict)) noteDone(exercise.closest("section")?.id ?? "");
}
