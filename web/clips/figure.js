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
import { ElementPreview } from "./element-preview.js";
import { embedCode, scriptTag, sentenceTag } from "./embed-code.js";
import { group, viewsOf } from "./form.js";
import { ScriptImage } from "./image.js";
import { fileName, inLanguage, isLocal, markdown } from "./markdown.js";
import { Preview } from "./preview.js";
import { kilobytes } from "./reel.js";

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
    const isImage = format === "image";
    this.#showStatus();
    this.#file = undefined;
    this.#updateControls(isImage, show);

    this.#codeField.value = "";
    this.#imagePreview.canvas.hidden = true;
    this.#elementPreview.clear();
    try {
      const description = this.#describe(show, steps);
      if (isImage) this.#showImage(description);
      else this.#showHtml(description);
    } catch (reason) {
      this.#showStatus(/** @type {Error} */ (reason).message);
    }

    const hasFailed = !this.#codeField.value;
    this.#saveButton.disabled = this.#copyButton.disabled = hasFailed;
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
   */
  #showImage({ show, overridesShow, hasAllSteps, atUs }) {
    const { lang, image } = this.#subject;
    if (!image) return;
    // `web` is the WebAssembly module. Its `withHeading` sets a header line of a scenario, such as `show: logs`.
    const { web } = image;
    const { step } = this.#embedding;
    let script = image.script(atUs);
    const asWritten = script;
    if (overridesShow) script = web.withHeading(script, "show", show);
    script = web.withHeading(script, "image", hasAllSteps ? "strip" : `step ${step}`);
    // A line that was written for another picture would put a warning in every reader's console.
    script = web.withoutIdleLines(script);

    const options = { theme: "auto", lang: lang.replace("zh-CN", "zh") };
    const renderWords = wordsOf(lang, renderTexts);
    const scriptImage = new ScriptImage(web, script, options, renderWords);
    try {
      const { failure } = scriptImage.play(image.audience);
      const { svg, alternative } = scriptImage.draw();
      // A generated script has no captions, so only its strip, which lists the events, describes itself.
      const isStrip = hasAllSteps && show !== "sequence";
      const altText = this.#embedding.attributes.state && !isStrip ? this.#opening.caption : alternative;
      const fragment = new URL(this.#embedding.link).hash.slice(1);
      const name = fileName(fragment, svg, "raft.svg", "figure");
      // Like `render` and the editor, the dialog saves no image of a script that fails.
      if (failure) {
        this.#showStatus(failureOf(new ScriptImage(web, asWritten, options, renderWords), image.audience) ?? failure);
      } else {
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
    const fallback = () => sentenceTag(caption, inLanguage(link, lang), this.#words("open_live"));
    this.#codeField.value = frame?.(attributes) ?? embedCode(this.#embedding, attributes, fallback());

    const content = { ...this.#embedding.attributes, ...attributes, ...(script && { scenario: script }) };
    this.#elementPreview.show({ ...content, theme: clip.defaults().theme }, caption || this.#words("preview"));
  }

  #save() {
    if (!this.#file) return;
    const { name, svg } = this.#file;
    this.#savedName = name;
    download(svg, "image/svg+xml", name);
    this.#showStatus(this.#words("saved", name, kilobytes(new Blob([svg]).size)));
  }

  /** Nothing may be awaited before `writeText`, because Safari only allows copying during the click. */
  async #copy() {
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

  /** @param {string[]} sentences With none, the status is cleared. */
  #showStatus(...sentences) {
    this.#status.replaceChildren(...sentences);
  }
}

/**
 * Plays a script without the dialog's header lines, so that its failure names the line that the editor shows.
 * @type {(scriptImage: ScriptImage, audience: "author" | "reader") => string | undefined}
 */
function failureOf(scriptImage, audience) {
  try {
    return scriptImage.play(audience).failure;
  } finally {
    scriptImage.free();
  }
}
