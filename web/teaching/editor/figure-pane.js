// Shows a draft's image beside the script, exactly as it will be saved. The pane's two menus only edit the script's
// `show:` and `image:` lines, so the script alone determines the image.

import clipTexts from "texts:clip";
import editorTexts from "texts:editor";
import renderTexts from "texts:render";

import { drawGIF } from "../../clips/files.js";
import { viewsOf } from "../../clips/form.js";
import { ScriptImage } from "../../clips/image.js";
import { markdown } from "../../clips/markdown.js";
import { Preview } from "../../clips/preview.js";
import { kilobytes, secondsAndFrames } from "../../clips/reel.js";
import { nameOfFile } from "../../element/images/image-file.js";
import { download } from "../../element/sharing/download.js";
import { imageOf } from "../../element/sharing/raster.js";
import { layersOf } from "../../element/sharing/svg-layers.js";
import { fileTag, wordsOf } from "../../element/words.js";
import { button, html } from "../../element/dom.js";
import { afterFrame } from "../../element/pauses.js";
import { fileNameOf } from "./drafts.js";

/** @typedef {{ title: string, lang: string, canSave: boolean }} Details */

// A larger image, such as a long strip, would freeze a slow phone, so it is drawn on a canvas layer by layer.
const LAYERS_AT_ONCE = 3;

export class FigurePane {
  element = html("div", { class: "figure-pane" });
  #page;
  #tools = html("div", { class: "tools" });
  #sheet = html("div", { class: "image scroller", tabindex: "0" });
  #clipFacts = html("span", { "aria-live": "polite" });
  #picture = html("select");
  #step = html("select");
  #saveImage = button("primary", "", () => download(this.#file.svg, "image/svg+xml", `${this.#file.name}.svg`));
  #saveClip = button("", "", () => this.#downloadClip());
  #cancel = button("plain", "", () => this.#saving?.abort());
  #preview = new Preview((reason) => this.#showError(reason));
  /** What the pane shows. `name` lacks the last extension. */
  #file = { name: "", svg: "", script: "", lang: "en" };
  /** The parts in the `show:` line that are not pictures. */
  #otherParts = "";
  #hasImageLine = false;
  /** Aborted once the image is outdated. */
  #showing = new AbortController();
  #canSave = false;
  /**
   * Set while a clip is being saved.
   * @type {AbortController | undefined}
   */
  #saving;

  /**
   * @param {Pick<import("../editor.js").Page, "web" | "playground">} page
   * @param {(heading: "show" | "image", value: string) => void} setHeading Changes a line in the script's header.
   */
  constructor(page, setHeading) {
    this.#page = page;
    this.#picture.addEventListener("change", () => {
      setHeading("show", `${this.#picture.value} ${this.#otherParts}`.trim());
      // The default depends on the picture, so keep what the other menu says.
      if (!this.#hasImageLine) setHeading("image", this.#step.value);
    });
    this.#step.addEventListener("change", () => setHeading("image", this.#step.value));
    this.#cancel.hidden = true;
    this.#tools.append(this.#picture, this.#step, this.#saveImage, this.#saveClip);
    const facts = html("div", { class: "clip-facts" }, this.#clipFacts, this.#cancel);
    this.element.append(this.#tools, facts, this.#sheet);
  }

  /** Keeps the last image in view, but not for saving, because the script has changed or the pane is hidden. */
  markOutdated() {
    this.#preview.stop();
    this.#showing.abort();
    this.#allowSaving(false);
  }

  /**
   * @param {string} script It must be playable.
   * @param {Details} details
   */
  async show(script, { title, lang, canSave }) {
    const file = { name: fileNameOf(title), svg: "", script, lang };
    this.#file = file;
    this.markOutdated();
    this.#showing = new AbortController();
    const { signal } = this.#showing;
    const onProgress = (/** @type {string} */ progress) => (this.#clipFacts.textContent = progress);
    // The playground is still reporting that it has played the script, and can lend it only afterwards.
    await afterFrame();
    if (signal.aborted) return;
    this.#clipFacts.textContent = "";

    const image = this.#imageOfFile();
    try {
      image.takeDraft(this.#page.playground);
      this.#updateTools(image, lang);
      const { svg, alternative } = await image.draw({ name: nameOfFile(file.name) }, { signal, onProgress });
      this.#clipFacts.textContent = "";
      file.svg = svg;
      this.#allowSaving(canSave);

      const isClip = image.asksForClip;
      await afterFrame();
      signal.throwIfAborted();
      const preview = isClip
        ? this.#animate(await image.film({}, { signal, onProgress }), title, signal)
        : await this.#previewOf(svg, alternative);
      const usage = html("p", {}, wordsOf(lang, editorTexts)(isClip ? "use_clip" : "use_image"));
      const code = html("code", {}, markdown(title, `${file.name}.${isClip ? "gif" : "svg"}`, ""));
      await afterFrame();
      if (!signal.aborted) this.#sheet.replaceChildren(preview, usage, code);
    } catch (reason) {
      if (signal === this.#showing.signal) this.#clipFacts.textContent = "";
      if (!signal.aborted) this.#showError(reason);
    } finally {
      image.free();
    }
  }

  /** The caller frees the result. */
  #imageOfFile() {
    const { script, lang } = this.#file;
    return new ScriptImage(this.#page.web, script, { theme: "auto", lang: fileTag(lang) }, wordsOf(lang, renderTexts));
  }

  /** @type {(svg: string, alternative: string) => Promise<HTMLElement>} */
  async #previewOf(svg, alternative) {
    if (layersOf(svg).length <= LAYERS_AT_ONCE) return Object.assign(await imageOf(svg), { alt: alternative });
    await this.#preview.show(svg);
    return Object.assign(this.#preview.canvas, { ariaLabel: alternative });
  }

  /**
   * Plays the frames until the signal aborts, and then frees them.
   * @type {(reel: Awaited<ReturnType<ScriptImage["film"]>>, title: string, signal: AbortSignal) => HTMLElement}
   */
  #animate(reel, title, signal) {
    if (signal.aborted) reel.free();
    signal.throwIfAborted();
    signal.addEventListener("abort", reel.free);
    const { canvas } = this.#preview;
    const words = wordsOf(this.#file.lang, clipTexts);
    this.#clipFacts.textContent = words("clip_facts", ...secondsAndFrames(reel.delays), reel.width, reel.height);
    canvas.ariaLabel = title;
    if (matchMedia("(prefers-reduced-motion: reduce)").matches) this.#preview.show(reel.frame(reel.delays.length - 1));
    else this.#preview.play(reel, reel.delays);
    return canvas;
  }

  async #downloadClip() {
    const { name, lang } = this.#file;
    const words = wordsOf(lang, editorTexts);
    const onProgress = (/** @type {number} */ share) => {
      this.#saveClip.textContent = words("saving_clip", Math.floor(100 * share));
    };
    const image = this.#imageOfFile();
    const clipWords = wordsOf(lang, clipTexts);
    this.#saving = new AbortController();
    const { signal } = this.#saving;
    Object.assign(this.#cancel, { textContent: clipWords("cancel"), hidden: false }).focus();
    this.#saveClip.disabled = true;
    try {
      image.takeDraft(this.#page.playground);
      onProgress(0);
      const reel = await image.reel({}, { signal, onProgress() {} });
      const gif = await drawGIF(reel, { comment: await reel.stamp(), signal, onProgress });
      download(gif, gif.type, `${name}.gif`);
      const facts = [...secondsAndFrames(reel.delays), kilobytes(gif.size)];
      this.#clipFacts.textContent = clipWords("saved_clip", `${name}.gif`, ...facts);
    } catch (reason) {
      if (signal.aborted) this.#clipFacts.textContent = clipWords("cancelled");
      else this.#showError(reason);
    } finally {
      image.free();
      this.#saving = undefined;
      this.#saveClip.textContent = words("save_clip");
      this.#allowSaving(this.#canSave);
      if (this.#cancel.matches(":focus")) this.#saveClip.focus();
      this.#cancel.hidden = true;
    }
  }

  /** @param {boolean} canSave */
  #allowSaving(canSave) {
    this.#canSave = canSave;
    this.#saveImage.disabled = !canSave;
    this.#saveClip.disabled = !canSave || this.#saving !== undefined;
  }

  /** @param {unknown} reason */
  #showError(reason) {
    this.#sheet.replaceChildren(html("p", { role: "alert" }, /** @type {Error} */ (reason).message));
  }

  /** @type {(image: ScriptImage, lang: string) => void} */
  #updateTools({ outline, imageLine }, lang) {
    const words = wordsOf(lang, clipTexts);
    const editorWords = wordsOf(lang, editorTexts);
    const single = Array.from({ length: outline.steps }, (_, nth) => [`step ${nth + 1}`, words("one_step", nth + 1)]);
    const subjects = [...single, ["strip", editorWords("all_steps")], ["clip", editorWords("as_clip")]];
    // The script may ask for a caption that has been deleted. The pane says so, and the author chooses another.
    if (!subjects.some(([value]) => value === imageLine)) subjects.unshift([imageLine, imageLine]);

    fillMenu(this.#picture, words("show"), viewsOf("figure", words), outline.show);
    fillMenu(this.#step, words("steps"), subjects, imageLine);
    this.#otherParts = outline.otherParts;
    this.#hasImageLine = outline.asked !== null;
    this.#saveImage.classList.toggle("primary", imageLine !== "clip");
    this.#saveClip.classList.toggle("primary", imageLine === "clip");
    this.#saveImage.textContent = words("save_image");
    this.#saveClip.textContent = editorWords("save_clip");
  }
}

/** @type {(menu: HTMLSelectElement, label: string, options: string[][], chosen: string) => void} */
function fillMenu(menu, label, options, chosen) {
  menu.replaceChildren(...options.map(([value, text]) => html("option", { value }, text)));
  Object.assign(menu, { ariaLabel: label, value: chosen });
}
