// The row of buttons below each figure, which is a copy of the article's `#controls` template. Its main button,
// Continue, leads through the scene's story and then on to the next scene.
//
// A button has all its labels in the template, each with a `data-for` that names when it is shown.
//
// The element's Play would only let the cluster run, which in most figures shows nothing, so Play is offered only after
// a story or once the reader has left it. At a prediction, Continue first leads to the question and then shows the
// answer, so that it never stops a reader.

import { finishGuess, revealAnswer } from "./exercises.js";
import { commandsOf, isGuess, playgroundOf, queryAll, sceneOf, withoutPlayback } from "./parts.js";
import { readOn, showStep, showWithFigure } from "./scrolling.js";
import { Story } from "./story.js";

const ELEMENT = "raft-playground";

export function addControls() {
  const template = /** @type {HTMLTemplateElement} */ (document.querySelector("#controls"));
  /** @type {Map<Element | null, Controls>} */
  const controlsByScene = new Map();
  for (const scene of queryAll(document, ".scene:not(:has(raft-experiment))")) {
    scene.querySelector("figure")?.append(template.content.cloneNode(true));
    controlsByScene.set(scene, new Controls(scene));
  }

  // While one scene is in sight, the next one's buttons would pass for its own if they waited at the window's edge.
  const scenes = queryAll(document, ".scene");
  const observer = new IntersectionObserver((changes) => {
    for (const { target, isIntersecting } of changes) {
      scenes[scenes.findIndex((scene) => scene === target) + 1]?.classList.toggle("upcoming", isIntersecting);
    }
  });
  for (const scene of scenes) observer.observe(scene);

  // Listen on the document: a listener on the element would load it before the reader scrolls near.
  for (const name of ["raft-change", "raft-error"]) {
    document.addEventListener(name, (event) => {
      controlsByScene.get(sceneOf(event.target))?.follow(/** @type {CustomEvent} */ (event));
    });
  }
}

class Controls {
  #scene;
  #story;
  /** A figure that is only a drawing has none. */
  #playground;
  #isPlaying = false;
  #playButton;
  #continueButton;

  /** @param {HTMLElement} scene */
  constructor(scene) {
    this.#scene = scene;
    this.#story = new Story(scene);
    this.#playground = playgroundOf(scene);
    for (const step of this.#story.steps) {
      const buttons = isGuess(step) ? queryAll(step, ":scope > button") : [step];
      for (const button of buttons) button.addEventListener("click", () => this.#onStepClick(step, button));
    }
    this.#playground?.addEventListener("click", () => {
      this.#story.stray();
      this.#update();
    });

    const [startButton, playButton, continueButton] = queryAll(scene, ".controls button");
    startButton.hidden = this.#story.steps.length === 0;
    startButton.addEventListener("click", () => this.#startAgain());
    playButton.addEventListener("click", () => this.#playOrPause());
    continueButton.addEventListener("click", ({ detail: clicks }) => {
      // A double click must not skip a step.
      if (clicks !== 2) this.#continue();
    });
    this.#playButton = playButton;
    this.#continueButton = continueButton;
    this.#update();
  }

  /** @param {CustomEvent} event One of the figure's events. */
  follow({ type, detail }) {
    // An error ends a step's commands.
    const kind = type === "raft-error" ? "interrupted" : detail.kind;
    if (kind === "played" || kind === "paused") this.#isPlaying = kind === "played";
    this.#story.follow(kind);
    // Playback pauses for an instant at each of a step's goals, which must not take Pause away from its user.
    requestAnimationFrame(() => this.#update());
  }

  /**
   * @param {HTMLElement} step
   * @param {HTMLElement} button The step itself, or one of a guess's choices.
   */
  async #onStepClick(step, button) {
    this.#start(step);
    // A command scrolls its figure into view, which can push the task below it out of the window.
    const task = step.closest("[data-goal]");
    if (task) showWithFigure(task, step);
    if (isGuess(step) || customElements.get(ELEMENT)) return;
    // On a slow network, nothing listens to command buttons yet.
    await customElements.whenDefined(ELEMENT);
    if (this.#story.isInStep && this.#story.started === step) button.click();
  }

  /** @param {HTMLElement} [step] */
  #start(step) {
    this.#story.start(step);
    this.#update();
  }

  #startAgain() {
    this.#start();
    this.#command("--reset");
    this.#scene.querySelector("figure")?.scrollIntoView({ block: "nearest" });
  }

  /** Unlike `--play` and `--pause`, these methods leave a step's commands running. */
  async #playOrPause() {
    await customElements.whenDefined(ELEMENT);
    const playground = await this.#playground?.ready;
    this.#story.stray();
    if (this.#isPlaying) playground?.pause();
    else playground?.play();
  }

  #continue() {
    const move = this.#story.nextMove;
    switch (move.kind) {
      case "read-on":
        readOn(this.#scene);
        return;
      case "resume":
        this.#playground?.play();
        break;
      case "finish":
        this.#story.finishStep();
        if (isGuess(move.step)) finishGuess(move.step);
        else this.#command(withoutPlayback(commandsOf(move.step)));
        break;
      case "run":
        move.step.click();
        break;
      case "ask":
        this.#story.ask(move.step);
        break;
      case "reveal":
        this.#story.start(move.step);
        revealAnswer(move.step);
        break;
    }
    this.#update();
    showStep(move.step);
  }

  /** @param {string} commands */
  async #command(commands) {
    await customElements.whenDefined(ELEMENT);
    // The playground shows the error itself.
    this.#playground?.command(commands).catch(() => {});
  }

  #update() {
    const { steps, current, nextMove, isFree } = this.#story;
    for (const step of steps) step.ariaCurrent = step === current ? "step" : null;

    const hasSteps = steps.length > 0;
    const hasOpenTask = Boolean(this.#scene.querySelector('[data-goal]:not([data-verdict="solved"])'));
    if (nextMove.kind === "read-on") showLabel(this.#continueButton, hasSteps && !hasOpenTask ? "done" : "read-on");
    else showLabel(this.#continueButton, nextMove.kind === "reveal" ? "reveal" : "continue");

    // Within the story, only Continue starts playback.
    const isOffered = this.#isPlaying || (isFree && Boolean(this.#playground));
    if (!isOffered && document.activeElement === this.#playButton) this.#continueButton.focus({ preventScroll: true });
    this.#playButton.hidden = !isOffered;
    if (this.#isPlaying) showLabel(this.#playButton, "pause");
    else showLabel(this.#playButton, hasSteps ? "play-freely" : "play");
  }
}

/**
 * @param {HTMLElement} button
 * @param {string} name
 */
function showLabel(button, name) {
  for (const label of queryAll(button, "[data-for]")) label.hidden = label.dataset.for !== name;
}
