// The dialog's content for a clip (an animated GIF) or a strip (one image of numbered stills): a preview, the form that
// changes it, and buttons that save the file or copy its Markdown. Only one file is saved at a time.

import clipTexts from "texts:clip";

import { download } from "../element/sharing/download.js";
import { ImagesBlocked } from "../element/sharing/raster.js";
import { wordsOf } from "../element/words.js";
import { button, html } from "../element/dom.js";
import { afterFrame } from "../element/pauses.js";
import { drawGIF, stillFile } from "./files.js";
import { Choices } from "./form.js";
import { fileName, inLanguage, isLocal, markdown } from "./markdown.js";
import { Preview } from "./preview.js";
import { kilobytes, planFrames, secondsAndFrames } from "./reel.js";

/** @typedef {import("./clip.js").Subject} Subject */
/** @typedef {import("./reel.js").Frames | string} Content A clip's frames, or a strip's SVG. */

/** Lives from the dialog's opening to its closing. */
export class ClipContent {
  #subject;
  #words;
  #choices;
  #preview = new Preview((reason) => this.#fail(reason));
  #isPaused = matchMedia("(prefers-reduced-motion: reduce)").matches;
  #inputs = html("fieldset", { class: "inputs" });
  #buttons = html("fieldset", { class: "saving" });
  #status = html("div", { role: "status" });
  #pauseButton;
  /** The file's extension. */
  #format;
  /**
   * The content for the current choices; undefined if those are invalid.
   * @type {Promise<Content | undefined>}
   */
  #content = Promise.resolve(undefined);
  #isClosed = false;
  /** The name under which the file was last saved. */
  #savedName = "";
  /** @type {AbortController | undefined} */
  #saving;
  /** @type {AbortController | undefined} */
  #drawing;

  /**
   * @param {HTMLDialogElement} dialog
   * @param {Subject} subject
   */
  constructor(dialog, subject) {
    const words = wordsOf(subject.lang, clipTexts);
    const isClip = subject.kind === "clip";
    const formats = isClip ? ["gif"] : ["svg", "png"];
    this.#words = words;
    this.#subject = subject;
    this.#format = formats[0];
    this.#choices = new Choices(subject.clip, subject.kind, words);
    this.#choices.element.addEventListener("change", () => this.#update());
    this.#inputs.append(this.#choices.element);

    this.#pauseButton = button("plain", words(this.#isPaused ? "play" : "pause"), () => {
      this.#isPaused = !this.#isPaused;
      this.#pauseButton.textContent = words(this.#isPaused ? "play" : "pause");
      this.#showPreview();
    });
    const saveButtons = formats.map((format, nth) =>
      button(nth === 0 ? "primary" : "", words("save_as", format.toUpperCase()), () => this.#save(format)),
    );
    this.#buttons.append(
      ...saveButtons,
      button("", words("markdown"), () => this.#copyMarkdown()),
    );

    this.#preview.canvas.ariaLabel = words("preview");
    const preview = isClip
      ? html("div", { class: "preview" }, html("div", {}, this.#preview.canvas), this.#pauseButton)
      : html("div", { class: "preview as-in-article" }, html("div", { tabindex: "0" }, this.#preview.canvas));
    dialog.append(preview, this.#inputs, html("div", { class: "outcome" }, this.#buttons, this.#status));
    dialog.showModal();
    this.#update();
    saveButtons[0].focus({ preventScroll: true });
  }

  close() {
    this.#isClosed = true;
    this.#saving?.abort();
    this.#drawing?.abort();
    this.#preview.stop();
    this.#subject.clip.free();
  }

  /** Draws and previews the current choices. */
  #update() {
    this.#preview.stop();
    this.#preview.canvas.ariaBusy = "true";
    this.#drawing?.abort();
    this.#drawing = new AbortController();
    this.#content = this.#draw(this.#drawing.signal);
    this.#showPreview();
  }

  /** @param {AbortSignal} signal */
  async #draw(signal) {
    await afterFrame();
    if (signal.aborted) return undefined;
    const { clip, kind } = this.#subject;
    const options = this.#choices.options();
    const watcher = { signal, onProgress: (/** @type {string} */ progress) => this.#showStatus(progress) };
    try {
      const content = await (kind === "strip" ? clip.strip(options, watcher) : planFrames(clip, options, watcher));
      signal.throwIfAborted();
      this.#preview.canvas.ariaBusy = null;
      this.#buttons.disabled = this.#preview.canvas.hidden = false;
      if (typeof content === "string") this.#showStatus();
      else
        this.#showStatus(this.#words("clip_facts", ...secondsAndFrames(content.delays), content.width, content.height));
      return content;
    } catch (reason) {
      if (signal.aborted) return undefined;
      this.#preview.canvas.ariaBusy = null;
      this.#buttons.disabled = this.#preview.canvas.hidden = true;
      this.#fail(reason);
      return undefined;
    }
  }

  /** Shows the strip, plays the clip, or shows the clip's last frame while the preview is paused. */
  async #showPreview() {
    const pending = this.#content;
    const content = await pending;
    if (!content || pending !== this.#content || this.#isClosed || this.#inputs.disabled) return;
    if (typeof content === "string") this.#preview.show(content);
    else if (this.#isPaused) this.#preview.show(content.frame(content.delays.length - 1));
    else this.#preview.play(content, content.delays);
  }

  /**
   * Waits for the content, even if the choices change in the meantime.
   * @returns {Promise<Content | undefined>}
   */
  async #latestContent() {
    const pending = this.#content;
    const content = await pending;
    return pending === this.#content ? content : this.#latestContent();
  }

  /** @param {string} format */
  async #save(format) {
    const content = await this.#latestContent();
    if (!content || this.#isClosed || this.#inputs.disabled) return;
    this.#saving = new AbortController();
    const { signal } = this.#saving;
    const focused = /** @type {ShadowRoot} */ (this.#buttons.getRootNode()).activeElement;
    const progress = html("progress", { "aria-label": this.#words("saving") });
    const cancel = button("", this.#words("cancel"), () => this.#saving?.abort());
    this.#format = format;
    const { name } = this.#describeFile();

    if (typeof content !== "string") this.#preview.stop();
    this.#showStatus(this.#words("saving"), progress, cancel);
    cancel.focus();
    this.#inputs.disabled = this.#buttons.disabled = this.#pauseButton.disabled = true;

    try {
      const job = { signal, onProgress: (/** @type {number} */ share) => (progress.value = share) };
      const file = await (typeof content === "string" ? stillFile(content, format) : drawGIF(content, job));
      signal.throwIfAborted();
      this.#savedName = name;
      download(file, file.type, name);
      const size = kilobytes(file.size);
      this.#showStatus(
        typeof content === "string"
          ? this.#words("saved", name, size)
          : this.#words("saved_clip", name, ...secondsAndFrames(content.delays), size),
      );
    } catch (reason) {
      if (signal.aborted) this.#showStatus(this.#words("cancelled"));
      else this.#fail(reason);
    }

    if (this.#isClosed) return;
    this.#inputs.disabled = this.#buttons.disabled = this.#pauseButton.disabled = false;
    if (typeof content !== "string") this.#showPreview();
    if (focused instanceof HTMLElement) focused.focus();
  }

  /** Nothing may be awaited before `writeText`, because Safari only allows copying during the click. */
  async #copyMarkdown() {
    const { name, alternative, link } = this.#describeFile();
    const text = markdown(alternative, name, link);
    const warning = this.#warningAbout(link);
    try {
      await navigator.clipboard.writeText(text);
      this.#showStatus(this.#words(name === this.#savedName ? "copied" : "copied_unsaved", name), warning);
    } catch {
      this.#showStatus(
        this.#words("cannot_copy"),
        html("textarea", { readonly: "", "aria-label": this.#words("markdown") }, text),
      );
    }
  }

  /**
   * A sentence to append to the status if the link will not work for others.
   * @param {string} link
   */
  #warningAbout(link) {
    if (!link) return ` ${this.#words("no_link")}`;
    return isLocal(link) ? ` ${this.#words("local_link")}` : "";
  }

  /** The file name, alt text and link for the current choices. */
  #describeFile() {
    const { clip, lang, linkTo } = this.#subject;
    const options = this.#choices.options();
    const [alternative, fragment] = clip.describe(options);
    return {
      name: fileName(fragment, [lang, options, alternative], this.#format),
      alternative,
      link: inLanguage(linkTo(fragment), lang),
    };
  }

  /** @param {(string | Node)[]} content */
  #showStatus(...content) {
    this.#status.classList.remove("failed");
    this.#status.replaceChildren(...content);
  }

  /** @param {unknown} reason */
  #fail(reason) {
    this.#showStatus(
      reason instanceof ImagesBlocked
        ? this.#words("cannot_draw", ImagesBlocked.NEEDED)
        : /** @type {Error} */ (reason).message,
    );
    this.#status.classList.add("failed");
  }
}
