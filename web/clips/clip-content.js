// The dialog's content for a clip (an animated GIF) or a strip (one image of numbered stills): a preview, the form that
// changes it, and buttons that save the file or copy its Markdown. Only one file is saved at a time.

import clipTexts from "texts:clip";

import { download } from "../element/sharing/download.js";
import { ImagesBlocked } from "../element/sharing/raster.js";
import { wordsOf } from "../element/words.js";
import { button, html } from "../element/dom.js";
import { toGIF, toStrip } from "./files.js";
import { Choices } from "./form.js";
import { fileName, inLanguage, isLocal, markdown } from "./markdown.js";
import { Preview } from "./preview.js";
import { kilobytes, secondsAndFrames } from "./reel.js";

/** @typedef {import("./clip.js").Subject} Subject */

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
  /** @type {number[]} Of the clip in the preview. */
  #secondsAndFrames = [];
  /** The name under which the file was last saved. */
  #savedName = "";
  /** @type {AbortController | undefined} */
  #saving;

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

    this.#pauseButton = button("plain", "", () => {
      this.#isPaused = !this.#isPaused;
      this.#update();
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
    this.#saving?.abort();
    this.#preview.stop();
    this.#subject.clip.free();
  }

  /** Previews the current choices. */
  #update() {
    const { clip, kind } = this.#subject;
    this.#preview.stop();
    this.#pauseButton.textContent = this.#words(this.#isPaused ? "play" : "pause");
    try {
      if (kind === "strip") {
        this.#preview.show(clip.strip(this.#choices.options()));
        this.#showStatus();
      } else {
        this.#previewClip();
      }
      this.#buttons.disabled = this.#preview.canvas.hidden = false;
    } catch (reason) {
      this.#buttons.disabled = this.#preview.canvas.hidden = true;
      this.#fail(reason);
    }
  }

  /** Plays the clip, or shows its last frame while the preview is paused. */
  #previewClip() {
    const { clip } = this.#subject;
    const [width, height, delays] = clip.plan(this.#choices.options());
    if (this.#isPaused) this.#preview.show(clip.frame(delays.length - 1));
    else this.#preview.play(clip, delays);

    this.#secondsAndFrames = secondsAndFrames(delays);
    this.#showStatus(this.#words("clip_facts", ...this.#secondsAndFrames, width, height));
  }

  /** @param {string} format */
  async #save(format) {
    this.#saving = new AbortController();
    const { signal } = this.#saving;
    const { clip } = this.#subject;
    const options = this.#choices.options();
    const focused = /** @type {ShadowRoot} */ (this.#buttons.getRootNode()).activeElement;
    const progress = html("progress", { "aria-label": this.#words("saving") });
    const cancel = button("", this.#words("cancel"), () => this.#saving?.abort());
    this.#format = format;
    const { name } = this.#describeFile();

    this.#preview.stop();
    this.#showStatus(this.#words("saving"), progress, cancel);
    cancel.focus();
    this.#inputs.disabled = this.#buttons.disabled = this.#pauseButton.disabled = true;

    // `#update` overwrites the status, so the outcome can only be shown after it.
    let showOutcome;
    try {
      const job = { signal, onProgress: (/** @type {number} */ share) => (progress.value = share) };
      const file = await (format === "gif" ? toGIF(clip, options, job) : toStrip(clip, { ...options, format }));
      signal.throwIfAborted();
      this.#savedName = name;
      download(file, file.type, name);
      const size = kilobytes(file.size);
      const saved =
        format === "gif"
          ? this.#words("saved_clip", name, ...this.#secondsAndFrames, size)
          : this.#words("saved", name, size);
      showOutcome = () => this.#showStatus(saved);
    } catch (reason) {
      showOutcome = () => (signal.aborted ? this.#showStatus(this.#words("cancelled")) : this.#fail(reason));
    }

    // If the dialog was closed in the meantime, the clip has been freed and cannot be previewed.
    if (!this.#buttons.closest("dialog")?.open) return;
    this.#inputs.disabled = this.#pauseButton.disabled = false;
    this.#update();
    showOutcome();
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
