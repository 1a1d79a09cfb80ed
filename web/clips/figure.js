// The content of the dialog that exports the playground as a figure for an article: a preview, a form, and the code to
// paste. Each change of the form redraws the preview and the code.
//
// The author chooses between two formats:
//
// - An image: an SVG file to save, and a line of Markdown to copy. The file contains its scenario (the script that
//   reproduces the cluster), so a page that loads the playground can make the image interactive.
// - HTML: a snippet to copy, which embeds a live playground.

import renderTexts from "texts:render";

import { download } from "../element/sharing/download.js";
import { wordsOf } from "../element/words.js";
import { button, html } from "../element/dom.js";
import { afterFrame } from "../element/pauses.js";
import { ElementPreview } from "./element-preview.js";
import { embedCode, scriptTag, sentenceTag } from "./embed-code.js";
import { group, viewsOf } from "./form.js";
import { ScriptImage } from "./image.js";
import { fileName, inLanguage, isLocal, markdown } from "./markdown.js";
import { Preview } from "./preview.js";
import { kilobytes } from "./reel.js";

// The room that the HTML reserves, until the preview has shown how tall the figure is.
const USUAL_HEIGHT = 500;

/**
 * The form's values.
 * @typedef {object} Choices
 * @property {"image" | "html"} [format] Missing if only HTML is possible.
 * @property {"ring" | "ring logs" | "logs" | "sequence" | "failure-table"} show Which views of the cluster the figure
 *   has.
 * @property {"one" | "all"} [steps] Whether an image shows one captioned step, or a strip of all steps.
 */

/**
 * The chosen figure, from which the preview, the HTML and the image are made.
 * @typedef {object} Description
 * @property {Choices["show"]} show
 * @property {boolean} overridesShow Whether the figure's example or cluster would show something else by itself.
 * @property {boolean} hasAllSteps
 * @property {number} [atUs] The time at which the figure opens, unless that is the moment on screen.
 */

export class FigureContent {
  /** What is exported. Its `clip` describes the history, and its `image` supplies the scenario for an image. */
  #subject;
  /** What a page needs to embed the playground: its link, the element's attributes and the script's URL. */
  #embedding;
  #words;
  /** The step's caption or the headline, and the moment that it describes. */
  #opening;
  #status = html("div", { role: "status" });
  #elementPreview = new ElementPreview();
  #imagePreview = new Preview((reason) => this.#showStatus(/** @type {Error} */ (reason).message));
  #form = html("form", { class: "choices-of-clip" });
  #stepChoices;
  #codeField = html("textarea", { class: "embed-code", readonly: "" });
  #imageHelp = html("div", { class: "about-image" });
  #saveButton;
  #copyButton;
  /**
   * The image that the Save button downloads; undefined for HTML, or if drawing has failed.
   * @type {{ name: string, svg: string } | undefined}
   */
  #file;
  /** The last file that was saved. Copying the Markdown for any other file reminds the author to save it. */
  #savedName = "";
  /** The image's scenario, once it has been written. The form only changes its header. */
  #script = "";
  /**
   * The drawing for the current choices, while it is under way. A long history's script takes seconds to play.
   * @type {{ controller: AbortController, done: Promise<void> } | undefined}
   */
  #drawing;

  /**
   * @param {HTMLDialogElement} dialog
   * @param {import("./clip.js").Subject} subject
   * @param {import("./embed-code.js").Figure} figure
   * @param {import("../element/words.js").Words} words
   */
  constructor(dialog, subject, figure, words) {
    const { clip, image } = subject;
    this.#subject = subject;
    this.#embedding = figure;
    this.#words = words;
    const [caption, atUs] = clip.opening(figure.step - 1);
    this.#opening = { caption, atUs };

    const steps = Object.entries({ one: words("one_step", figure.step), all: words("all_steps") });
    this.#stepChoices = group(words("steps"), "radio", "steps", steps, ["one"]);
    this.#fillForm();
    // The single-file build has no script that a page could load. It supplies an iframe's HTML as `frame` instead.
    if (!figure.frame) this.#explainScript();

    this.#saveButton = button("primary", words("save_image"), () => this.#save());
    this.#copyButton = button("", "", () => this.#copy());
    const preview = html(
      "div",
      { class: "preview as-in-article" },
      html("div", { tabindex: "0" }, this.#imagePreview.canvas, this.#elementPreview.element),
    );
    const inputs = html("fieldset", { class: "inputs" }, this.#form);
    const buttons = html("fieldset", { class: "saving" }, this.#saveButton, this.#copyButton);
    dialog.append(preview, inputs, html("div", { class: "outcome" }, buttons, this.#status));

    dialog.showModal();
    this.#update();
    (image ? this.#saveButton : this.#copyButton).focus({ preventScroll: true });
  }

  close() {
    this.#setDrawing(undefined);
    this.#codeField.value = "";
    this.#imagePreview.stop();
    this.#elementPreview.clear();
    this.#subject.clip.free();
  }

  #fillForm() {
    const { clip, image } = this.#subject;
    const words = this.#words;
    const formats = Object.entries({ image: words("as_image"), html: words("as_html") });
    // The logs alone leave no room for a puzzle's task.
    const offered = viewsOf("figure", words).filter(([view]) => view !== "logs" || !this.#embedding.isPuzzle);
    const hasTable = Boolean(this.#embedding.linkWithTable);
    if (hasTable) offered.push(["failure-table", words("failure_table")]);
    const show = hasTable ? "failure-table" : clip.defaults().show;
    const chosen = offered.some(([view]) => view === show) ? show : "ring logs";
    const views = group(words("show"), "radio", "show", offered, [chosen]);
    if (image) this.#form.append(group(words("format"), "radio", "format", formats, ["image"]));
    this.#form.append(views, this.#stepChoices, this.#codeField, this.#imageHelp);
    this.#form.addEventListener("change", () => this.#update());
    this.#form.addEventListener("submit", (event) => event.preventDefault());
  }

  /** Tells the author which script makes the image interactive, and what that script needs in either format. */
  #explainScript() {
    const { scriptAddress, link } = this.#embedding;
    this.#imageHelp.append(html("p", {}, this.#words("about_image")), html("code", {}, scriptTag(scriptAddress)));
    if (isLocal(link)) this.#imageHelp.append(html("p", {}, this.#words("local_link")));
    this.#form.append(html("p", { class: "about-cors" }, this.#words("needs_cors")));
  }

  #update() {
    const { format, show, steps } = /** @type {Choices} */ (Object.fromEntries(new FormData(this.#form)));
    const description = this.#describe(show, steps);
    this.#setDrawing(undefined);
    this.#showStatus();
    this.#file = undefined;
    this.#updateControls(format === "image", show);
    this.#elementPreview.clear();
    this.#saveButton.disabled = this.#copyButton.disabled = false;

    if (format === "image") {
      const controller = new AbortController();
      this.#setDrawing({ controller, done: this.#updateImage(description, controller.signal) });
    } else {
      this.#imagePreview.canvas.hidden = true;
      this.#showHtml(description);
    }
  }

  /**
   * Cancels the drawing that is under way, if any.
   * @param {{ controller: AbortController, done: Promise<void> } | undefined} drawing The one that replaces it.
   */
  #setDrawing(drawing) {
    this.#drawing?.controller.abort();
    this.#drawing = drawing;
    this.#imagePreview.canvas.ariaBusy = this.#codeField.ariaBusy = drawing ? "true" : null;
  }

  /** @type {(description: Description, signal: AbortSignal) => Promise<void>} */
  async #updateImage(description, signal) {
    try {
      await this.#showImage(description, { signal, onProgress: this.#progressViewFor(description) });
    } catch (reason) {
      if (signal.aborted) return;
      this.#imagePreview.canvas.hidden = true;
      this.#showStatus(/** @type {Error} */ (reason).message);
    }
    this.#setDrawing(undefined);
    this.#saveButton.disabled = this.#copyButton.disabled = !this.#file;
    if (!this.#file) this.#codeField.value = "";
  }

  /**
   * Returns the function that shows how far a long script has got. In the meantime, the preview is drawn from the
   * playground's own history.
   * @param {Description} description
   */
  #progressViewFor({ show, hasAllSteps }) {
    const label = html("span");
    const cancel = button("", this.#words("cancel"), () => {
      this.#setDrawing(undefined);
      this.#showStatus(this.#words("cancelled"));
      // Either button starts the drawing again.
      this.#saveButton.disabled = this.#copyButton.disabled = false;
      this.#form.querySelector("input")?.focus();
    });
    return (/** @type {string} */ progress) => {
      label.textContent = progress;
      if (label.isConnected) return;
      const hadFocus = this.#saveButton.matches(":focus") || this.#copyButton.matches(":focus");
      this.#showStatus(label, cancel);
      if (hadFocus) cancel.focus();
      this.#saveButton.disabled = this.#copyButton.disabled = true;
      this.#codeField.value = "";
      this.#imagePreview.canvas.hidden = hasAllSteps;
      if (hasAllSteps) return;
      const options = /** @type {import("../element/web.js").ClipOptions} */ ({ show });
      this.#imagePreview.show(this.#subject.clip.sketch(this.#embedding.step - 1, options));
    };
  }

  /**
   * Shows and labels the controls that apply to the chosen format.
   * @param {boolean} isImage
   * @param {Choices["show"]} show
   */
  #updateControls(isImage, show) {
    this.#saveButton.hidden = this.#imageHelp.hidden = !isImage;
    // A sequence diagram shows all steps anyway.
    this.#stepChoices.hidden = !isImage || show === "sequence";
    this.#copyButton.textContent = this.#words(isImage ? "markdown" : "copy_code");
    this.#copyButton.classList.toggle("primary", !isImage);
    this.#codeField.ariaLabel = this.#words(isImage ? "image_code" : "code");
    this.#codeField.wrap = isImage ? "soft" : "off";
  }

  /** @type {(show: Choices["show"], steps: Choices["steps"]) => Description} */
  #describe(show, steps) {
    const { attributes, nowUs } = this.#embedding;
    const { atUs } = this.#opening;
    const isRecordedHistory = Boolean(attributes.state);
    // The form begins with what the reader was looking at, but a figure knows nothing of the page's tabs.
    const ownShow = isRecordedHistory ? "ring" : this.#subject.clip.defaults().showOfExample;
    return {
      show,
      overridesShow: show !== ownShow,
      hasAllSteps: steps === "all" || show === "sequence",
      // A cluster in which nothing has happened yet would make an empty figure, so it skips ahead.
      atUs: isRecordedHistory && atUs !== nowUs ? atUs : undefined,
    };
  }

  /**
   * Draws the image and shows its Markdown. The author's choices are written into the image's scenario, so that
   * `raft-playground render` draws the same image from that scenario.
   * @param {Description} description
   * @param {import("../element/web.js").Watcher} watcher
   */
  async #showImage({ show, overridesShow, hasAllSteps, atUs }, watcher) {
    const { lang, image } = this.#subject;
    if (!image) return;
    // `web` is the WebAssembly module. Its `withHeading` sets a header line of a scenario, such as `show: logs`.
    const { web } = image;
    const { step } = this.#embedding;
    const rest = () => afterFrame().then(() => watcher.signal.throwIfAborted());
    await rest();
    this.#script ||= await image.script(atUs, watcher);
    let script = this.#script;
    if (overridesShow) script = web.withHeading(script, "show", show);
    script = web.withHeading(script, "image", hasAllSteps ? "strip" : `step ${step}`);
    await rest();
    // A line that was written for another picture would put a warning in every reader's console.
    script = web.withoutIdleLines(script);
    await rest();

    const options = { theme: "auto", lang: lang.replace("zh-CN", "zh") };
    const renderWords = wordsOf(lang, renderTexts);
    const scriptImage = new ScriptImage(web, script, options, renderWords);
    try {
      const failure = await scriptImage.playInSlices(image.audience, watcher);
      await rest();
      const { svg, alternative } = await scriptImage.draw({}, watcher);
      await rest();
      // A generated script has no captions, so only its strip, which lists the events, describes itself.
      const isStrip = hasAllSteps && show !== "sequence";
      const altText = this.#embedding.attributes.state && !isStrip ? this.#opening.caption : alternative;
      const fragment = new URL(this.#embedding.link).hash.slice(1);
      const name = fileName(fragment, svg, "raft.svg", "figure");
      // Like `render` and the editor, the dialog saves no image of a script that fails.
      if (failure) {
        const asWritten = new ScriptImage(web, this.#script, options, renderWords);
        // Without the dialog's header lines, the failure names the line that the editor shows.
        const ownFailure = await asWritten.playInSlices(image.audience, watcher).finally(() => asWritten.free());
        this.#showStatus(ownFailure ?? failure);
      } else {
        const hadFocus = this.#status.matches(":focus-within");
        this.#showStatus();
        this.#saveButton.disabled = false;
        if (hadFocus) this.#saveButton.focus({ preventScroll: true });
        this.#file = { name, svg };
        this.#codeField.value = markdown(altText, name, "");
      }
      this.#imagePreview.canvas.ariaLabel = altText || this.#words("preview");
      this.#imagePreview.canvas.hidden = false;
      this.#imagePreview.show(svg);
    } finally {
      scriptImage.free();
    }
  }

  /** @param {Description} description */
  #showHtml({ show, overridesShow, atUs }) {
    const { clip, lang } = this.#subject;
    const { frame, script, linkWithTable } = this.#embedding;
    const isTable = show === "failure-table";
    const link = isTable && linkWithTable ? linkWithTable : this.#embedding.link;
    const caption = isTable ? this.#words("about_table") : this.#opening.caption;

    /** @type {Record<string, string>} */
    const attributes = {};
    if (atUs !== undefined) attributes.at = `${atUs / 1_000} ms`;
    if (isTable) attributes["failure-table"] = "";
    else if (overridesShow) attributes.show = `${show} headline controls`;
    attributes.lang = lang;

    // Readers see the caption and a link if the playground does not run.
    const writeCode = (/** @type {number} */ height) => {
      const fallback = () => sentenceTag(caption, inLanguage(link, lang), this.#words("open_live"), height);
      this.#codeField.value = frame?.(attributes) ?? embedCode(this.#embedding, attributes, fallback());
    };
    writeCode(USUAL_HEIGHT);

    const content = { ...this.#embedding.attributes, ...attributes, ...(script && { scenario: script }) };
    const description = caption || this.#words("preview");
    this.#elementPreview.show({ ...content, theme: clip.defaults().theme }, description, writeCode);
  }

  /** Waits until the current choices have been drawn, or until the author has given up. */
  async #finishDrawing() {
    if (!this.#drawing) this.#update();
    while (this.#drawing) await this.#drawing.done;
  }

  async #save() {
    if (!this.#file) await this.#finishDrawing();
    if (!this.#file) return;
    const { name, svg } = this.#file;
    this.#savedName = name;
    download(svg, "image/svg+xml", name);
    this.#showStatus(this.#words("saved", name, kilobytes(new Blob([svg]).size)));
  }

  /** If the code is ready, nothing is awaited before `writeText`, because Safari only allows copying during the click. */
  async #copy() {
    if (this.#drawing || !this.#codeField.value) await this.#finishDrawing();
    if (!this.#codeField.value) return;
    const name = this.#file?.name;
    try {
      await navigator.clipboard.writeText(this.#codeField.value);
      if (name) {
        this.#showStatus(this.#words(name === this.#savedName ? "copied" : "copied_unsaved", name));
      } else {
        const warning = isLocal(this.#embedding.link) ? ` ${this.#words("local_link")}` : "";
        this.#showStatus(this.#words("code_copied"), warning);
      }
    } catch {
      this.#showStatus(this.#words("cannot_copy"));
      this.#codeField.select();
    }
  }

  /** @param {(string | Node)[]} sentences With none, the status is cleared. */
  #showStatus(...sentences) {
    this.#status.replaceChildren(...sentences);
  }
}
