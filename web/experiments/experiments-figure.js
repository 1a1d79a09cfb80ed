// A started <raft-experiment>: owns the runs, and connects the controls, the chart and the text.
//
// The reader chooses settings and starts a run, which is a series of simulated trials. A worker reports the trials in
// batches, so the run's curve grows in the chart, beside the curves of earlier runs. Only the last run can be in
// progress. The reader can choose a trial in the chart (`Picker`) and replay it in a playground (`Viewer`).
//
// Everything that differs between the two experiments is behind the interface `Experiment`.

import downtimeTexts from "texts:downtime";
import experimentsTexts from "texts:experiments";
import throughputTexts from "texts:throughput";

import { LoadError } from "../element/loading/loader.js";
import { wordsOf } from "../element/words.js";
import { Controls, attributeOf } from "./controls.js";
import { button, html, renderMarkup, stripMarkup } from "../element/dom.js";
import { downtime } from "./downtime.js";
import { legend } from "./legend.js";
import { Picker } from "./picker.js";
import { runJob } from "./runner.js";
import { addReport, withNewRun } from "./runs.js";
import { sheet } from "./styles.js";
import { throughput } from "./throughput.js";
import { Viewer } from "./viewer.js";

/** @import { Published, Run } from "./types.js" */

// How often a growing curve is redrawn.
const REDRAW_MS = 80;

const TEXTS = { downtime: downtimeTexts, throughput: throughputTexts };

export class Figure {
  #host;
  #experiment;
  /** Looks up a text by its key, in the reader's language. */
  #words;
  /** The curves from the Raft paper's figure 16, for comparison. */
  #published;
  /** @type {Run[]} */
  #runs = [];
  /**
   * Aborts the run in progress, if there is one.
   * @type {AbortController | undefined}
   */
  #running;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #redrawTimer;
  /** The error message that is shown in place of the result; empty if there is none. */
  #failure = "";
  /** Whether another build has replaced this one, so that only a reload helps. */
  #isOutdated = false;

  #controls;
  #picker;
  #viewer;
  #figure;
  #buttons;
  #progress;
  #result = html("p", { class: "result" });
  #choiceText = html("p");
  #table = html("div", { class: "table", id: "table", tabindex: "0", role: "group" });
  /** Only for screen readers. */
  #announcement = html("p", { class: "unseen", role: "status" });

  /**
   * @param {HTMLElement} host
   * @param {HTMLElement} container A fixed-height container in the element's shadow root.
   * @param {string} lang
   * @param {Published[]} published
   */
  constructor(host, container, lang, published) {
    const name = host.getAttribute("name");
    const experiment = [downtime, throughput].find((one) => one.name === name);
    if (!experiment) throw new RangeError(`name="${name ?? ""}": expected "downtime" or "throughput".`);
    const words = wordsOf(lang, experimentsTexts, TEXTS[experiment.name]);
    this.#host = host;
    this.#experiment = experiment;
    this.#words = words;
    this.#published = published;

    this.#controls = new Controls(experiment.controls, words, () => this.#redrawSoon());
    this.#viewer = new Viewer(host, lang, words);
    this.#picker = new Picker({
      plot: (isNarrow) =>
        experiment.plot(this.#measuredRuns(), { words, isNarrow, settings: this.#controls.settings, published }),
      onChoice: () => this.#showChoice(),
      onOpen: () => this.#replayChoice(this.#picker.element),
    });
    this.#picker.element.setAttribute("aria-label", `${words("y_axis")}${words("comma")}${words("x_axis")}`);
    this.#table.setAttribute("aria-label", words("table"));
    this.#progress = html("progress", { "aria-label": words("progress") });

    this.#buttons = this.#createButtons();
    this.#figure = this.#layOut(lang);
    /** @type {ShadowRoot} */ (host.shadowRoot).adoptedStyleSheets.push(sheet);
    container.append(this.#figure);
    container.after(html("div", { class: "below", lang }, this.#table, this.#viewer.element));

    for (const attribute of experiment.controls.map(attributeOf)) {
      if (host.hasAttribute(attribute)) this.readAttribute(attribute);
    }
    this.#setTableOpen(false);
    this.#redraw();
  }

  /** @returns {Record<"run" | "clear" | "watch" | "table", HTMLButtonElement>} */
  #createButtons() {
    const words = this.#words;
    const buttons = {
      run: button("run", words("run"), (event) => this.#onRunButton(event)),
      clear: button("", words("clear"), () => this.#clear()),
      watch: button("", words("watch"), () => this.#replayChoice(this.#buttons.watch)),
      table: button("quiet", words("table"), () => this.#setTableOpen(!this.#table.classList.contains("open"))),
    };
    buttons.table.setAttribute("aria-controls", "table");
    return buttons;
  }

  /**
   * Puts the parts into the figure's box, from top to bottom.
   * @param {string} lang
   * @returns {HTMLElement}
   */
  #layOut(lang) {
    const words = this.#words;
    const { name } = this.#experiment;
    const { run, clear, watch, table } = this.#buttons;
    const actions = html("div", { class: "actions" }, run, clear, this.#progress);
    return html(
      "div",
      { class: `figure ${name}`, lang, role: "group", "aria-label": words("title") },
      html("div", { class: "controls" }, ...this.#controls.elements, actions),
      this.#result,
      this.#picker.element,
      html("div", { class: "row key" }, legend(name, words), table),
      html("div", { class: "row chosen" }, this.#choiceText, watch),
      html("p", { id: "keys", hidden: "" }, words("keys")),
      this.#announcement,
    );
  }

  #runButtonLabel() {
    if (this.#isOutdated) return this.#words("reload");
    return this.#words(this.#running ? "stop" : "run");
  }

  /**
   * One button serves as Run, Stop and Reload.
   * @param {MouseEvent} click
   */
  #onRunButton({ detail: clicks }) {
    // A double click must not stop the run that it has started.
    if (clicks === 2) return;
    if (this.#isOutdated) location.reload();
    else if (this.#running) this.stop();
    else this.run();
  }

  /**
   * Applies one of the host's attributes to its control. An invalid value is reported as `raft-error`.
   * @param {string} attribute
   */
  readAttribute(attribute) {
    const control = this.#experiment.controls.find((one) => attributeOf(one) === attribute);
    if (!control) return;
    const message = this.#controls.read(control, this.#host.getAttribute(attribute));
    if (!message) return;
    console.warn(`<raft-experiment> ${message}`);
    this.#dispatch("error", { message });
  }

  /** Starts a run with the current settings. Resolves to the detail of `raft-result` if the run completes. */
  async run() {
    this.stop();
    const { settings } = this.#controls;
    this.#runs = withNewRun(this.#measuredRuns(), settings);
    const run = this.#runs[this.#runs.length - 1];
    const running = new AbortController();
    this.#running = running;

    this.#failure = "";
    this.#announcement.textContent = this.#words("starting");
    this.#picker.choose(undefined);
    this.#redraw();

    const onReport = (/** @type {import("./types.js").Report} */ report) => {
      addReport(run, report);
      this.#redrawSoon();
    };
    try {
      await runJob(this.#experiment.job(settings), onReport, running.signal);
    } catch (reason) {
      if (!running.signal.aborted) this.#fail(reason);
    }

    // An aborted run has already been stopped. A newer one may be in progress, which `stop` must not end.
    if (running.signal.aborted) return null;
    this.stop();
    if (run.state !== "complete") return null;

    const detail = {
      name: this.#experiment.name,
      settings: this.#publicSettings(run),
      trials: run.trials.length,
      ...this.#experiment.figures(run),
    };
    this.#dispatch("result", detail);
    return detail;
  }

  /** Ends the run, if there is one, and keeps what it has measured. */
  stop() {
    const run = this.#runs.at(-1);
    if (!this.#running || !run) return;

    this.#running.abort();
    this.#running = undefined;
    if (run.state === "running") run.state = "stopped";
    this.#runs = this.#measuredRuns();

    // Unless the reader has chosen a trial, choose a typical one, so that there is something to replay.
    const curves = this.#redraw();
    const curve = curves.find((one) => one.run === run);
    if (curve && !this.#picker.choice) this.#picker.choose({ run, point: this.#experiment.typical(curve.points) });
    this.#announcement.textContent = this.#result.textContent;
  }

  #clear() {
    this.stop();
    this.#runs = [];
    this.#failure = "";
    this.#viewer.close();
    this.#buttons.run.focus();
    this.#setTableOpen(false);
    this.#redraw();
  }

  /** @param {HTMLElement} opener The control with which the reader asked for the replay. */
  #replayChoice(opener) {
    if (!this.#picker.choice) return;
    const { point, run } = this.#picker.choice;
    const description = this.#experiment.describe(point, run, this.#words);
    const caption = this.#words("sentences", description, this.#words("watching"));
    const trial = { code: point.trial.code, slowdown: this.#experiment.slowdown(point, run), caption };

    // Remove an earlier error message.
    if (this.#failure) {
      this.#failure = "";
      this.#redrawSoon();
    }
    this.#viewer.open(trial, opener).catch((reason) => this.#fail(reason));
  }

  /** The runs that have something to show. */
  #measuredRuns() {
    return this.#runs.filter((run) => run.trials.length);
  }

  #redrawSoon() {
    this.#redrawTimer ??= setTimeout(() => this.#redraw(), REDRAW_MS);
  }

  /** Updates the whole figure and returns the curves. */
  #redraw() {
    clearTimeout(this.#redrawTimer);
    this.#redrawTimer = undefined;

    const runs = this.#measuredRuns();
    const last = this.#runs.at(-1);
    this.#figure.classList.toggle("has-runs", runs.length > 0);
    this.#figure.classList.toggle("running", Boolean(this.#running));

    this.#buttons.run.textContent = this.#runButtonLabel();
    this.#buttons.table.disabled = runs.length === 0;
    this.#buttons.clear.disabled = runs.length === 0;
    this.#progress.value = last ? last.trials.length / last.planned : 0;

    this.#result.replaceChildren(...renderMarkup(this.#failure || this.#describeRun(last)));
    this.#result.className = last ? `result run-${last.color}` : "result";

    this.#table.replaceChildren();
    if (runs.length > 0) {
      const rows = this.#experiment.table(runs, this.#words, this.#published);
      this.#table.append(createTable(rows, this.#words("caption")));
    }

    const curves = runs.map((run) => ({ run, points: this.#experiment.points(run) }));
    this.#picker.show(curves);
    return curves;
  }

  /** @param {Run | undefined} run */
  #describeRun(run) {
    if (!run) return this.#words("invitation");
    if (!run.trials.length) return this.#words("starting");
    const result = this.#experiment.sentence(run, this.#words, this.#published);
    return run.state === "stopped" ? this.#words("stopped", result) : result;
  }

  #showChoice() {
    const { choice, element } = this.#picker;
    const description = choice ? this.#experiment.describe(choice.point, choice.run, this.#words) : this.#words("hint");
    this.#choiceText.replaceChildren(...renderMarkup(description));
    this.#choiceText.className = choice ? `run-${choice.run.color}` : "";
    this.#buttons.watch.disabled = !choice;

    // Tell screen readers about the chosen trial. The hidden paragraph `#keys` explains the keyboard controls.
    if (choice) {
      element.setAttribute("aria-valuetext", stripMarkup(description));
      element.setAttribute("aria-describedby", "keys");
    } else {
      element.removeAttribute("aria-valuetext");
      element.removeAttribute("aria-describedby");
    }
  }

  /** @param {boolean} isOpen */
  #setTableOpen(isOpen) {
    this.#table.classList.toggle("open", isOpen);
    this.#buttons.table.setAttribute("aria-expanded", String(isOpen));
  }

  /**
   * A run's settings for `raft-result`. A control without slider stops is a switch, whose value becomes a boolean.
   * @param {Run} run
   */
  #publicSettings({ settings }) {
    return Object.fromEntries(
      this.#experiment.controls.map(({ name, stops }) => [name, stops ? settings[name] : Boolean(settings[name])]),
    );
  }

  /** @param {unknown} reason */
  #fail(reason) {
    this.#isOutdated = reason instanceof LoadError && reason.isOutdated;
    this.#failure = this.#words("failed", String(reason));
    this.#announcement.textContent = this.#failure;
    this.#redraw();
    this.#dispatch("error", { message: String(reason) });
  }

  /**
   * @param {string} event
   * @param {object} detail
   */
  #dispatch(event, detail) {
    this.#host.dispatchEvent(new CustomEvent(`raft-${event}`, { detail, bubbles: true, composed: true }));
  }
}

/**
 * @param {string[][]} rows The first row and the first column are headings.
 * @param {string} title
 */
function createTable([head, ...rows], title) {
  const body = rows.map(([name, ...cells]) =>
    html("tr", {}, html("th", { scope: "row" }, name), ...cells.map((cell) => html("td", {}, cell))),
  );
  const columns = html("tr", {}, ...head.map((name) => html("th", { scope: "col" }, name)));
  return html("table", {}, html("caption", {}, title), html("thead", {}, columns), html("tbody", {}, ...body));
}
