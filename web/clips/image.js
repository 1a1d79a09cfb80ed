// Draws a `.raft` script as an SVG image, and embeds the script in that image so that a page can play it later. The
// image shows either one step of the script or a "strip" of numbered stills. The script can also be filmed as a "clip".
// `raft-playground render`, the editor and the Share dialog all use this module, so they produce the same files.

import { withSource } from "../element/images/image-file.js";
import { parseScenarioFile } from "../element/opening/scenario.js";
import { nextTask, unwatched } from "../element/pauses.js";
import { planFrames, Reel } from "./reel.js";

/**
 * What to draw instead of what the script asks for.
 * @typedef {{ step?: string, strip?: boolean }} Choice
 */

/**
 * What to draw, and where that was asked for, so that an error can point there.
 * @typedef {object} ImageRequest
 * @property {number | "strip"} step counted from 1
 * @property {string} source the flag or line that asked, such as `--step 9`
 * @property {number} [line] its line number, if it is in the script
 */

/** Call `play` or `takeDraft`, then `draw`, `film` or `reel`, and finally `free`. Error messages are meant for the script's author. */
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

  /**
   * Throws if the script cannot be played. Returns its first failure, and a note with its warnings.
   * @param {"author" | "reader"} audience A line that has not run or has passed by accident fails only for the author.
   */
  play(audience) {
    return { failure: this.#figure.play(this.#script, audience === "author"), note: this.#figure.note() };
  }

  /**
   * Like `play`, but the page stays responsive. Returns the first failure. Throws if the watcher cancels.
   * @param {"author" | "reader"} audience
   * @param {import("../element/web.js").Watcher} watcher
   */
  async playInSlices(audience, watcher) {
    const failure = await this.#figure.playInSlices(this.#script, audience === "author", watcher);
    watcher.signal.throwIfAborted();
    return failure;
  }

  /**
   * Takes the script from the editor's playground, and plays it only if that has not just done so.
   * @param {import("../element/web.js").Playground} playground
   */
  takeDraft(playground) {
    if (!playground.lendDraft(this.#script, this.#figure)) this.play("author");
  }

  get exceedsLimit() {
    return this.#figure.exceedsLimit();
  }

  /** The played script's number of steps, its `image:` line (`asked`), and the most stills that fit in a strip. */
  get outline() {
    return this.#figure.outline();
  }

  get asksForClip() {
    return this.outline.asked?.value === "clip";
  }

  /** What the script's image shows, as an `image:` line would say it, whether or not the script has one. */
  get subject() {
    const { step } = this.#resolveRequest({});
    return this.outline.asked?.value ?? (step === "strip" ? "strip" : `step ${step}`);
  }

  /**
   * The frames of the whole script, or of the way to one step. Throws if that is too long for a clip. The frames
   * are drawn on demand, until the caller frees them.
   * @param {{ step?: string, width?: number }} choice
   */
  async film({ step, width }, watcher = unwatched()) {
    if (step !== undefined) this.#checkStep(this.#resolveRequest({ step }));
    this.#figure.open(String(this.outline.steps));
    await rest(watcher);
    const clip = this.#figure.animation(step === undefined ? undefined : Number(step) - 1);
    try {
      return { ...(await planFrames(clip, { width }, watcher)), free: () => clip.free() };
    } catch (reason) {
      clip.free();
      watcher.signal.throwIfAborted();
      throw new Error(this.#words("long_clip", this.outline.secondsMax), { cause: reason });
    }
  }

  /**
   * Like `film`, but draws all the frames.
   * @param {{ step?: string, width?: number }} choice
   */
  async reel(choice, watcher = unwatched()) {
    const film = await this.film(choice, watcher);
    return Reel.draw(film, watcher.signal).finally(film.free);
  }

  /**
   * Returns the SVG file's text, the `picture` without the script, the alt text and the step that it shows. Throws if
   * the watcher cancels.
   * @param {Choice} choice
   * @param {string} [name] The script's name, by which a page's links and buttons find the image.
   */
  async draw(choice, name, watcher = unwatched()) {
    const { stillsMax } = this.outline;
    const request = this.#resolveRequest(choice);
    const { step } = request;
    this.#checkStep(request);

    this.#figure.open(step === "strip" ? "1" : String(step));
    await rest(watcher);
    let drawn;
    try {
      drawn = step === "strip" ? await this.#figure.strip(watcher) : this.#figure.poster();
    } catch (reason) {
      // Pass a crash on. Reword other errors, whose advice is about a time range that cannot be chosen here.
      if (reason instanceof WebAssembly.RuntimeError) throw reason;
      watcher.signal.throwIfAborted();
      throw this.#limitError(request, "long_strip", stillsMax);
    }
    await rest(watcher);

    const [svg, alternative] = drawn;
    const source = { script: this.#script, step: this.#recordedStep(step), lang: this.#lang, name };
    return { svg: withSource(svg, source, this.#figure.narrowHeight()), picture: svg, alternative, step: source.step };
  }

  /**
   * The choice that draws an image again, given the step that the image records.
   * @param {number | "strip"} step
   * @returns {Choice}
   */
  choiceOf(step) {
    if (step === this.#recordedStep(this.#resolveRequest({}).step)) return {};
    return step === "strip" ? { strip: true } : { step: String(step) };
  }

  free() {
    this.#figure.free();
  }

  /**
   * A diagram of the whole script comes alive at its end.
   * @param {number | "strip"} step
   */
  #recordedStep(step) {
    const { show, steps } = this.outline;
    return step === "strip" && show === "sequence" ? steps : step;
  }

  /**
   * Decides which step to draw: `choice` overrides the script's `image:` line, which overrides the step saved in its
   * first line. A script that asks for a clip has the same still image as one that asks for nothing.
   * @param {Choice} choice
   * @returns {ImageRequest}
   */
  #resolveRequest({ step, strip }) {
    const { asked, show } = this.outline;
    if (strip) return { step: "strip", source: "--strip" };
    if (step !== undefined) return { step: Number(step), source: `--step ${step}` };
    if (asked && !this.asksForClip) {
      const { value, line } = asked;
      return { step: value === "strip" ? value : Number(value.replace("step ", "")), source: `image: ${value}`, line };
    }
    const saved = show === "sequence" ? "strip" : parseScenarioFile(this.#script).step;
    const [firstLine] = this.#script.split("\n", 1);
    return { step: saved, source: firstLine, line: 1 };
  }

  /** @param {ImageRequest} request */
  #checkStep(request) {
    const { step } = request;
    const { steps } = this.outline;
    if (step !== "strip" && !(Number.isInteger(step) && step >= 1 && step <= steps)) {
      throw this.#limitError(request, "no_such_step", steps);
    }
  }

  /**
   * The error for a request that is out of range. It quotes the flag or line that made the request.
   * @param {ImageRequest} request
   * @param {string} textName
   * @param {number} limit
   */
  #limitError({ source, line }, textName, limit) {
    const message = this.#words(textName, source, limit);
    return new Error(line ? this.#words("in_line", line, message) : message);
  }
}

/** @param {import("../element/web.js").Watcher} watcher */
async function rest({ signal }) {
  await nextTask();
  signal.throwIfAborted();
}
