// Draws a `.raft` script as an SVG image, and embeds the script in that image so that a page can play it later. The
// image shows either one step of the script or a "strip" of numbered stills. `raft-playground render` and the Share
// dialog both use this module, so they produce the same file.

import { withSource } from "../element/image-file.js";
import { parseScenarioFile } from "../element/scenario.js";

/**
 * What to draw instead of what the script asks for.
 * @typedef {{ step?: string, strip?: boolean }} Choice
 */

/** Call `play`, then `draw`, and finally `free`. Error messages are meant for the script's author. */
export class ScriptImage {
  #figure;
  #script;
  #lang;
  #words;

  /**
   * @param {typeof import("../element/web.js")} web
   * @param {string} script
   * @param {{ theme: string, lang: string }} appearance
   * @param {import("../element/words.js").Words} words of the topic `render`
   */
  constructor(web, script, { theme, lang }, words) {
    // Normalize line endings, so that a checkout on Windows gives the same image.
    this.#script = script.replace(/\r\n?/g, "\n");
    this.#lang = lang;
    this.#words = words;
    this.#figure = new web.Figure({
      seed: "1",
      theme,
      lang,
      languages: [],
      autoplay: false,
      readonly: true,
      fullPage: false,
    });
  }

  /** Throws if the script cannot be played. Returns its first failure, and a note if it depends on an older release. */
  play() {
    return { failure: this.#figure.play(this.#script), note: this.#figure.note() };
  }

  get exceedsLimit() {
    return this.#figure.exceedsLimit();
  }

  get outline() {
    return this.#figure.outline();
  }

  /** @param {Choice} choice */
  draw(choice = {}) {
    const { steps, stillsMax } = this.outline;
    const { step, refusal } = this.#request(choice);
    if (step !== "strip" && !(Number.isInteger(step) && step >= 1 && step <= steps)) {
      throw refusal("no_such_step", steps);
    }

    this.#figure.open(step === "strip" ? "1" : String(step));
    let drawn;
    try {
      drawn = step === "strip" ? this.#figure.strip() : this.#figure.poster();
    } catch (reason) {
      // Pass a crash on. Reword other errors, whose advice is about a time range that cannot be chosen here.
      throw reason instanceof WebAssembly.RuntimeError ? reason : refusal("long_strip", stillsMax);
    }

    const [svg, alternative] = drawn;
    return { svg: withSource(svg, { script: this.#script, step, lang: this.#lang }), alternative, step };
  }

  free() {
    this.#figure.free();
  }

  /**
   * Decides which step to draw: `choice` overrides the script's `image:` line, which overrides the step saved in its
   * first line. `refusal` builds an error that quotes the flag or line that decided, such as `--step 9`.
   * @param {Choice} choice
   * @returns {{ step: number | "strip", refusal: (text: string, limit: number) => Error }}
   */
  #request({ step, strip }) {
    const { asked, steps, isSequence } = this.outline;
    // A sequence diagram up to its last step already shows all of them.
    const allSteps = isSequence ? steps : "strip";
    /** @type {(written: string, line?: number) => (text: string, limit: number) => Error} */
    const refusalOf = (written, line) => (text, limit) => {
      const why = this.#words(text, written, limit);
      return new Error(line ? this.#words("in_line", line, why) : why);
    };

    if (strip) return { step: allSteps, refusal: refusalOf("--strip") };
    if (step !== undefined) return { step: Number(step), refusal: refusalOf(`--step ${step}`) };
    if (asked) {
      const value = asked.step === null ? "strip" : `step ${asked.step}`;
      return { step: asked.step ?? allSteps, refusal: refusalOf(`image: ${value}`, asked.line) };
    }
    const saved = isSequence ? steps : parseScenarioFile(this.#script).step;
    return { step: saved, refusal: refusalOf(this.#script.split("\n", 1)[0], 1) };
  }
}
