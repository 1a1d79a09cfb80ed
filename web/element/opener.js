// Opens what an element is to show: an example, a scenario, a recording or a trace.

import { linkedExample, parseLink, restored } from "./address.js";
import { asked } from "./attributes.js";
import { openAddress } from "./files.js";
import { opened, pack, unpack } from "./scenario.js";

export class Opener {
  // The open example and its step, as in `split-vote&step=2`.
  example = "";
  hasTrace = false;
  /**
   * The open trace as a link has it. It is empty if the trace is too long for that.
   * @type {string | undefined}
   */
  traceCode;
  // Is fulfilled when what `reset` has asked for is open: with false if it cannot be opened.
  done = Promise.resolve(true);
  /** @type {((isOpen: boolean) => void) | undefined} */
  #onDone;
  #instance;

  /** @param {import("./lifecycle.js").Lifecycle} instance */
  constructor(instance) {
    this.#instance = instance;
  }

  /** A page that has been replaced leaves the address and the files to the new one. */
  isInPage() {
    return this.#instance.element.isConnected;
  }

  /** Opens what a playground that has just started cannot open by itself. Returns whether there is such a thing. */
  begin() {
    const { element, detachedState, isPage } = this.#instance;
    if (detachedState) return this.#open({ trace: detachedState.trace, ...parseLink(`#example=${detachedState.example}`) });
    const example = isPage && linkedExample();
    return this.#open({ ...asked(element), ...(example && { example }) });
  }

  /**
   * Begins again, as the attributes say.
   * @param {import("./web.js").Playground} playground
   */
  reset(playground) {
    const { element } = this.#instance;
    if (!element.hasAttribute("autoplay")) playground.pause();
    this.#onDone?.(false);
    this.done = new Promise((done) => (this.#onDone = done));
    const wanted = asked(element);
    if (this.#open(wanted)) return;
    const code = wanted.code ?? element.getAttribute("state");
    const isValid = playground.change(code ? "state" : "seed", code || (element.getAttribute("seed") ?? ""));
    this.opened(isValid ? "recording" : undefined);
  }

  /** @param {Partial<ReturnType<typeof asked>>} wanted */
  #open({ trace, example, scenario }) {
    if (trace) openAddress(trace, this);
    else if (example) this.goTo(example);
    else if (scenario) this.scenario(scenario);
    return Boolean(trace || example || scenario);
  }

  /**
   * Something is open now; without a kind, it has failed.
   * @param {"example" | "trace" | "recording"} [kind]
   */
  opened(kind) {
    const { element, playground, detachedState } = this.#instance;
    if (kind === "trace") {
      this.hasTrace = true;
      const speed = element.getAttribute("speed");
      if (speed) playground?.change("speed", speed);
      if (element.hasAttribute("autoplay") && this.traceAddress() && !detachedState) {
        playground?.seek(0);
        playground?.play();
      }
    }
    const onDone = this.#onDone;
    this.#onDone = undefined;
    if (onDone && kind) this.goToStart();
    onDone?.(Boolean(kind));
  }

  /** Goes to the time of the attribute `at`. */
  goToStart() {
    const { element, playground } = this.#instance;
    const at = element.getAttribute("at");
    // An example would run on to its next caption.
    if (at && playground?.change("at", at) && !element.hasAttribute("autoplay")) playground.pause();
  }

  /** The address of the trace, while that is open. */
  traceAddress() {
    return (this.hasTrace && this.#instance.element.getAttribute("trace")) || "";
  }

  /**
   * Opens an example: one of ours, or a scenario that is its own name.
   * @param {{ id: string, step: number, at?: number, proof?: string }} example
   */
  goTo({ id, step, at, proof }) {
    if (!id.includes(".")) this.#instance.playground?.openExample(id, step, at, proof);
    else unpack(id).then((text) => this.#instance.playground?.playScenario(text, id, step, at, proof));
  }

  /**
   * Opens the link in a text. Returns whether there is one.
   * @param {string} text
   */
  link(text) {
    const { example, code } = parseLink(text);
    if (example) this.goTo(example);
    else if (code) this.code(code);
    if (example ?? code) this.lesson(text);
    return Boolean(example ?? code);
  }

  /** @param {string} link whose moment is being opened */
  lesson(link) {
    this.#instance.whenReady(() => this.#instance.playground?.openLesson(`#${restored(link)}`));
  }

  openClass() {
    this.#instance.playground?.openClass();
  }

  /** @param {string} code */
  code(code) {
    this.#instance.whenReady(() => this.#instance.playground?.change("state", code));
  }

  /** @param {string} file */
  scenario(file) {
    const { text, step } = opened(file);
    pack(text).catch(() => "").then((id) => this.#instance.playground?.playScenario(text, id, step));
  }

  /**
   * Finds out what a file is.
   * @param {import("./web.js").ShortFile} file
   */
  file(file) {
    this.#instance.playground?.openFile(file);
  }

  /** @param {import("./web.js").TraceSource} source */
  trace(source) {
    this.#instance.playground?.readTrace(source);
  }
}
