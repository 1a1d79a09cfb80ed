// The dialog's content for a figure: its image at an article's width, and the Markdown or the HTML that embeds it.
//
// The author chooses between two formats. An image is an SVG file that carries its scenario; the author saves the file
// and copies a line of Markdown. HTML is only copied. Each change of the form redraws the preview and the code.

import renderTexts from "texts:render";

import { download } from "../element/download.js";
import { wordsOf } from "../element/words.js";
import { button, html } from "../experiments/dom.js";
import { embedCode, scriptTag, sentenceTag } from "./embed-code.js";
import { group, viewsOf } from "./form.js";
import { ScriptImage } from "./image.js";
import { fileName, inLanguage, isLocal, markdown } from "./markdown.js";
import { Preview } from "./preview.js";

/**
 * @typedef {object} Choices
 * @property {"image" | "html"} [format]
 * @property {"ring" | "ring logs" | "logs" | "sequence"} show
 * @property {"one" | "all"} [steps]
 */

export class FigureContent {
  #subject;
  #figure;
  #words;
  /** The first caption or the headline, and the moment that it describes. */
  #opening;
  #status = html("div", { role: "status" });
  #preview = new Preview((reason) => this.#showStatus(/** @type {Error} */ (reason).message));
  #form = html("form", { class: "choices-of-clip" });
  #stepChoices;
  #codeField = html("textarea", { class: "embed-code", readonly: "" });
  #imageHelp = html("div", { class: "about-image" });
  #saveButton;
  #copyButton;
  /** @type {{ name: string, svg: string } | undefined} */
  #file;
  #savedName = "";

  /**
   * @param {HTMLDialogElement} dialog
   * @param {import("./clip.js").Subject} subject
   * @param {import("./embed-code.js").Figure} figure
   * @param {import("../element/words.js").Words} words
   */
  constructor(dialog, subject, figure, words) {
    const { clip, image } = subject;
    this.#subject = subject;
    this.#figure = figure;
    this.#words = words;
    const [caption, atUs] = clip.opening();
    this.#opening = { caption, atUs };

    const steps = Object.entries({ one: words("one_step", image?.step ?? 1), all: words("all_steps") });
    this.#stepChoices = group(words("steps"), "radio", "steps", steps, ["one"]);
    this.#fillForm();
    // The single-file build has no script that a page could load.
    if (!figure.frame) this.#explainImage();

    this.#saveButton = button("primary", words("save_image"), () => this.#save());
    this.#copyButton = button("", "", () => this.#copy());
    const preview = html(
      "div",
      { class: "preview as-in-article" },
      html("div", { tabindex: "0" }, this.#preview.canvas),
    );
    const inputs = html("fieldset", { class: "inputs" }, this.#form);
    const buttons = html("fieldset", { class: "saving" }, this.#saveButton, this.#copyButton);
    dialog.append(preview, inputs, html("div", { class: "outcome" }, buttons, this.#status));

    dialog.showModal();
    this.#update();
    (image ? this.#saveButton : this.#copyButton).focus({ preventScroll: true });
  }

  close() {
    this.#preview.stop();
    this.#subject.clip.free();
  }

  #fillForm() {
    const { clip, image } = this.#subject;
    const words = this.#words;
    const formats = Object.entries({ image: words("as_image"), html: words("as_html") });
    const views = group(words("show"), "radio", "show", viewsOf("figure", words), [clip.defaults().show]);
    if (image) this.#form.append(group(words("format"), "radio", "format", formats, ["image"]));
    this.#form.append(views, this.#stepChoices, this.#codeField, this.#imageHelp);
    this.#form.addEventListener("change", () => this.#update());
    this.#form.addEventListener("submit", (event) => event.preventDefault());
  }

  /** Tells the author which script makes the image interactive. */
  #explainImage() {
    const { scriptAddress, link } = this.#figure;
    this.#imageHelp.append(html("p", {}, this.#words("about_image")), html("code", {}, scriptTag(scriptAddress)));
    if (isLocal(link)) this.#imageHelp.append(html("p", {}, this.#words("local_link")));
  }

  #update() {
    const { format, show, steps } = /** @type {Choices} */ (Object.fromEntries(new FormData(this.#form)));
    const isImage = format === "image";
    this.#showStatus();
    this.#file = undefined;

    this.#saveButton.hidden = this.#imageHelp.hidden = !isImage;
    // A sequence diagram shows all steps anyway.
    this.#stepChoices.hidden = !isImage || show === "sequence";
    this.#copyButton.textContent = this.#words(isImage ? "markdown" : "copy_code");
    this.#copyButton.classList.toggle("primary", !isImage);
    this.#codeField.ariaLabel = this.#words(isImage ? "image_code" : "code");
    this.#codeField.wrap = isImage ? "soft" : "off";

    this.#codeField.value = "";
    try {
      if (isImage) this.#showImage(show, steps === "all" || show === "sequence");
      else this.#showHtml(show);
    } catch (reason) {
      this.#showStatus(/** @type {Error} */ (reason).message);
    }

    const hasFailed = !this.#codeField.value;
    this.#saveButton.disabled = this.#copyButton.disabled = this.#preview.canvas.hidden = hasFailed;
  }

  /** The figure's start time, or undefined for the current time. A cluster without any events yet skips ahead. */
  get #skipToUs() {
    const { atUs } = this.#opening;
    return this.#figure.attributes.state && atUs !== this.#figure.nowUs ? atUs : undefined;
  }

  /**
   * Draws the image and shows its Markdown. The author's choices are written into the image's scenario, so that
   * `raft-playground render` draws the same image from that scenario.
   * @type {(show: Choices["show"], isStrip: boolean) => void}
   */
  #showImage(show, isStrip) {
    const { clip, lang, image } = this.#subject;
    if (!image) return;
    const { web, step } = image;
    let script = image.script(this.#skipToUs);
    if (show !== clip.defaults().show) script = web.withHeading(script, "show", show);
    script = web.withHeading(script, "image", isStrip ? "strip" : `step ${step}`);

    const options = { theme: "auto", lang: lang.replace("zh-CN", "zh") };
    const scriptImage = new ScriptImage(web, script, options, wordsOf(lang, renderTexts));
    try {
      scriptImage.play();
      const { svg, alternative } = scriptImage.draw();
      const name = fileName(new URL(this.#figure.link).hash.slice(1), svg, "raft.svg", "figure");
      this.#file = { name, svg };
      this.#codeField.value = markdown(alternative, name, "");
      this.#showPreview(svg, alternative);
    } finally {
      scriptImage.free();
    }
  }

  /** @param {Choices["show"]} show */
  #showHtml(show) {
    const { clip, lang } = this.#subject;
    const { link, frame } = this.#figure;
    const { caption } = this.#opening;
    const attributes = {
      ...(this.#skipToUs !== undefined && { at: `${this.#skipToUs / 1_000} ms` }),
      ...(show !== clip.defaults().show && { show: `${show} headline controls` }),
      lang,
    };
    this.#codeField.value =
      frame ??
      embedCode(this.#figure, attributes, sentenceTag(caption, inLanguage(link, lang), this.#words("open_live")));
    this.#showPreview(clip.poster({ show }), caption);
  }

  /** @type {(svg: string, alternative: string) => void} */
  #showPreview(svg, alternative) {
    this.#preview.canvas.ariaLabel = alternative || this.#words("preview");
    this.#preview.show(svg);
  }

  #save() {
    if (!this.#file) return;
    const { name, svg } = this.#file;
    this.#savedName = name;
    download(svg, "image/svg+xml", name);
    this.#showStatus(this.#words("saved", name, Math.ceil(new Blob([svg]).size / 1_000)));
  }

  /** Nothing may be awaited before `writeText`, because Safari only allows copying during the click. */
  async #copy() {
    const name = this.#file?.name;
    try {
      await navigator.clipboard.writeText(this.#codeField.value);
      if (name) this.#showStatus(this.#words(name === this.#savedName ? "copied" : "copied_unsaved", name));
      else {
        this.#showStatus(this.#words("code_copied"), isLocal(this.#figure.link) ? ` ${this.#words("local_link")}` : "");
      }
    } catch {
      this.#showStatus(this.#words("cannot_copy"));
      this.#codeField.select();
    }
  }

  /** @param {string[]} sentences */
  #showStatus(...sentences) {
    this.#status.replaceChildren(...sentences);
  }
}
