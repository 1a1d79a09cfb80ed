// Draws a `.raft` script as an SVG image, and embeds the script in that image so that a page can play it later. The
// image shows either one step of the script or a "strip" of numbered stills. The script can also be filmed as a "clip".
// `raft-playground render`, the editor and the Share dialog all use this module, so they produce the same files.

import { withSource } from "../element/images/image-file.js";
import { parseScenarioFile } from "../element/opening/scenario.js";
import { nextTask, unwatched } from "../element/pauses.js";
import { planFrames, Reel } from "./reel.js";

/**
 * What to draw, and where that was asked for, so that an error can point there. A caller's request overrides the
 * script's own.
 * @typedef {object} ImageRequest
 * @property {import("../element/images/image-file.js").Subject} subject
 * @property {string} source The flag or line that asked, such as `--step 9`.
 * @property {number} [line] Its line number, if it is in the script.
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

  /** The value of the script's `image:` line, or the value that it would have. */
  get imageLine() {
    const { subject } = this.#ownRequest;
    return this.outline.asked?.value ?? (subject === "strip" ? "strip" : `step ${subject}`);
  }

  /** What the image records as its `step` if it is drawn as the script asks. */
  get recordedSubject() {
    return this.#recorded(this.#ownRequest.subject);
  }

  /**
   * The frames of the way to the requested step, or else of the whole script. Throws if that is too long for a clip.
   * The frames are drawn on demand, until the caller frees them.
   * @param {{ request?: ImageRequest, width?: number }} options
   */
  async film({ request, width }, watcher = unwatched()) {
    if (request) this.#checkStep(request);
    this.#figure.open(String(this.outline.steps));
    await rest(watcher);
    const clip = this.#figure.animation(typeof request?.subject === "number" ? request.subject - 1 : undefined);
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
   * @param {{ request?: ImageRequest, width?: number }} options
   */
  async reel(options, watcher = unwatched()) {
    const film = await this.film(options, watcher);
    return Reel.draw(film, watcher.signal).finally(film.free);
  }

  /**
   * Returns the SVG file's text, the `picture` without the script, the alt text and the subject that the file records.
   * Throws if the watcher cancels.
   * @param {{ request?: ImageRequest, name?: string }} options A page's links and buttons find the image by its `name`.
   */
  async draw({ request = this.#ownRequest, name }, watcher = unwatched()) {
    const { stillsMax } = this.outline;
    this.#checkStep(request);

    const isStrip = request.subject === "strip";
    this.#figure.open(isStrip ? "1" : String(request.subject));
    await rest(watcher);
    let drawn;
    try {
      drawn = isStrip ? await this.#figure.strip(watcher) : this.#figure.poster();
    } catch (reason) {
      // Pass a crash on. Reword other errors, whose advice is about a time range that cannot be chosen here.
      if (reason instanceof WebAssembly.RuntimeError) throw reason;
      watcher.signal.throwIfAborted();
      throw this.#limitError(request, "long_strip", stillsMax);
    }
    await rest(watcher);

    const [svg, alternative] = drawn;
    const subject = this.#recorded(request.subject);
    const source = { script: this.#script, step: subject, lang: this.#lang, name };
    return { svg: withSource(svg, source, this.#figure.narrowHeight()), picture: svg, alternative, subject };
  }

  free() {
    this.#figure.free();
  }

  /**
   * What the script asks for in its `image:` line, or else in its first line. A script that asks for a clip has the
   * same still image as one without an `image:` line.
   * @returns {ImageRequest}
   */
  get #ownRequest() {
    const { asked, show } = this.outline;
    if (asked && !this.asksForClip) return parseImageLine(asked);
    const subject = show === "sequence" ? "strip" : parseScenarioFile(this.#script).step;
    const [firstLine] = this.#script.split("\n", 1);
    return { subject, source: firstLine, line: 1 };
  }

  /**
   * A diagram of the whole script comes alive at its end.
   * @param {ImageRequest["subject"]} subject
   */
  #recorded(subject) {
    const { show, steps } = this.outline;
    return subject === "strip" && show === "sequence" ? steps : subject;
  }

  /** @param {ImageRequest} request */
  #checkStep(request) {
    const { subject } = request;
    const { steps } = this.outline;
    if (subject !== "strip" && !(Number.isInteger(subject) && subject >= 1 && subject <= steps)) {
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

/**
 * @param {{ value: string, line: number }} asked An `image:` line whose value is `strip` or a step, such as `step 2`.
 * @returns {ImageRequest}
 */
function parseImageLine({ value, line }) {
  const subject = value === "strip" ? value : Number(value.slice("step ".length));
  return { subject, source: `image: ${value}`, line };
}

/** @param {import("../element/web.js").Watcher} watcher */
async function rest({ signal }) {
  await nextTask();
  signal.throwIfAborted();
}
