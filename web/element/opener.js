// Opens what an element is to show: an example, a scenario, a recording or a trace.

import { linkedExample, parseLink, query, restored } from "./address.js";
import { asked } from "./attributes.js";
import { fetchFiles, fetchScenario, missing } from "./program.js";

export class Opener {
  // The open example and its step, as in `split-vote&step=2`.
  example = "";
  hasTrace = false;
  // Is fulfilled when what `reset` has asked for is open: with false if it cannot be opened.
  done = Promise.resolve(true);
  /** @type {((isOpen: boolean) => void) | undefined} */
  #onDone;
  #life;

  /** @param {import("./lifecycle.js").Lifecycle} life */
  constructor(life) {
    this.#life = life;
  }

  /** A page that has been replaced leaves the address and the files to the new one. */
  isInPage() {
    return this.#life.element.isConnected;
  }

  /** Opens what a playground that has just started cannot open by itself. Returns whether there is such a thing. */
  begin() {
    const { element, kept, isPage } = this.#life;
    if (kept) return this.#open({ trace: kept.trace, ...parseLink(`#example=${kept.example}`) });
    const example = isPage && linkedExample();
    return this.#open({ ...asked(element), ...(example && { example }) }) || Boolean(isPage && query().get("trace"));
  }

  /**
   * Begins again, as the attributes say.
   * @param {import("./web.js").Playground} playground
   */
  reset(playground) {
    const { element } = this.#life;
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
    if (trace) this.after(fetchFiles(), ({ openAddress }) => openAddress(trace, this));
    else if (example) this.goTo(example);
    else if (scenario) this.scenario(scenario);
    return Boolean(trace || example || scenario);
  }

  /**
   * Something is open now; without a kind, it has failed.
   * @param {"example" | "trace" | "recording"} [kind]
   */
  opened(kind) {
    const { element, playground, kept } = this.#life;
    if (kind === "trace") {
      this.hasTrace = true;
      const speed = element.getAttribute("speed");
      if (speed) playground?.change("speed", speed);
      if (element.hasAttribute("autoplay") && this.traceAddress() && !kept) {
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
    const { element, playground } = this.#life;
    const at = element.getAttribute("at");
    // An example would run on to its next caption.
    if (at && playground?.change("at", at) && !element.hasAttribute("autoplay")) playground.pause();
  }

  /** The address of the trace, while that is open. */
  traceAddress() {
    return (this.hasTrace && this.#life.element.getAttribute("trace")) || "";
  }

  /**
   * Opens an example: one of ours, or a scenario that is its own name.
   * @param {{ id: string, step: number, at?: number, proof?: string }} example
   */
  goTo({ id, step, at, proof }) {
    if (!id.includes(".")) this.#life.playground?.openExample(id, step, at, proof);
    else this.after(fetchScenario(), async ({ unpack }) => this.#life.playground?.playScenario(await unpack(id), id, step, at, proof));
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
    this.#life.whenReady(() => this.#life.playground?.change("classroom", `#${restored(link)}`));
  }

  /** @param {string} code */
  code(code) {
    this.#life.whenReady(() => this.#life.playground?.change("state", code));
  }

  /** @param {string} file */
  scenario(file) {
    this.after(fetchScenario(), async ({ opened, pack }) => {
      const { text, step } = opened(file);
      this.#life.playground?.playScenario(text, await pack(text).catch(() => ""), step);
    });
  }

  /**
   * Finds out what a file is.
   * @param {import("./web.js").ShortFile} file
   */
  file(file) {
    this.#life.playground?.openFile(file);
  }

  /** @param {import("./web.js").TraceSource} source */
  trace(source) {
    this.#life.playground?.readTrace(source);
  }

  /**
   * Does something with a script, or tells that it did not come.
   * @template Module
   * @param {Promise<Module>} script
   * @param {(module: Module) => unknown} act
   */
  after(script, act) {
    script.then(act, () => this.#life.playground?.report("missing", missing));
  }
}
