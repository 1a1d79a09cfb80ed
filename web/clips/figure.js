// The dialog's content for a figure: its poster at an article's width, and the code that embeds it.

import { download } from "../element/download.js";
import { button, html } from "../experiments/dom.js";
import { embedCode, posterTag, sentenceTag } from "./embed-code.js";
import { group } from "./form.js";
import { fileName, inLanguage, isLocal } from "./markdown.js";
import { Preview } from "./preview.js";

export class FigureContent {
  #subject;
  #figure;
  #words;
  #status = html("div", { role: "status" });
  #preview = new Preview((reason) => this.#status.replaceChildren(/** @type {Error} */ (reason).message));
  #form = html("form", { class: "choices-of-clip" });
  #hasPoster = html("input", { type: "checkbox" });
  #code = html("textarea", { class: "embed-code", readonly: "", wrap: "off" });
  #poster = { name: "", svg: "" };
  #savedName = "";

  /**
   * @param {HTMLDialogElement} dialog
   * @param {import("./clip.js").Subject} subject
   * @param {import("./embed-code.js").Figure} figure
   * @param {import("../element/words.js").Words} words
   */
  constructor(dialog, subject, figure, words) {
    this.#subject = subject;
    this.#figure = figure;
    this.#words = words;
    const { show, theme } = subject.clip.defaults();
    this.#code.ariaLabel = words("code");
    this.#form.append(
      group(words("show"), "radio", "show", [["ring", words("ring")], ["ring logs", words("both")], ["logs", words("table")]], [show]),
      group(words("theme"), "radio", "theme", [["light", words("light")], ["dark", words("dark")]], [theme]),
      html("label", {}, this.#hasPoster, " ", words("with_poster")),
      this.#code,
    );
    this.#form.addEventListener("change", () => this.#update());
    this.#form.addEventListener("submit", (event) => event.preventDefault());
    const copy = button("primary", words("copy_code"), () => this.#copy());
    const buttons = html("fieldset", { class: "saving" }, copy, button("", words("save_poster"), () => this.#save()));
    dialog.append(
      html("div", { class: "preview as-in-article" }, html("div", {}, this.#preview.canvas)),
      html("fieldset", { class: "inputs" }, this.#form),
      html("div", { class: "outcome" }, buttons, this.#status),
    );
    dialog.showModal();
    this.#update();
    copy.focus({ preventScroll: true });
  }

  close() {
    this.#preview.stop();
    this.#subject.clip.free();
  }

  #update() {
    const { clip, lang } = this.#subject;
    const { attributes, nowUs, link, frame } = this.#figure;
    const options = /** @type {{ show: "ring", theme: "light" }} */ (Object.fromEntries(new FormData(this.#form)));
    const [svg, caption, atUs] = clip.poster(options);
    const name = fileName(new URL(link).hash.slice(1), svg, "svg", "figure");
    const fallback = this.#hasPoster.checked ? posterTag(name, svg, caption) : sentenceTag(caption, inLanguage(link, lang), this.#words("open_live"));
    const look = {
      // The poster skips to a moment worth showing if nothing has happened yet.
      ...(attributes.state && atUs !== nowUs && { at: `${atUs / 1_000} ms` }),
      ...(options.show !== clip.defaults().show && { show: `${options.show} headline controls` }),
      lang,
    };
    this.#poster = { name, svg };
    this.#code.value = frame ?? embedCode(this.#figure, look, fallback);
    this.#preview.canvas.ariaLabel = caption || this.#words("preview");
    this.#preview.show(svg);
    this.#status.replaceChildren();
  }

  #save() {
    this.#hasPoster.checked = true;
    this.#update();
    const { name, svg } = this.#poster;
    download(svg, "image/svg+xml", (this.#savedName = name));
    this.#status.replaceChildren(this.#words("saved", name, Math.ceil(svg.length / 1_000)));
  }

  /** Don't await anything first: Safari only allows copying during the click. */
  async #copy() {
    const { name } = this.#poster;
    const outcome = !this.#hasPoster.checked ? "code_copied" : name === this.#savedName ? "copied" : "copied_unsaved";
    try {
      await navigator.clipboard.writeText(this.#code.value);
      this.#status.replaceChildren(this.#words(outcome, name), isLocal(this.#figure.link) ? ` ${this.#words("local_link")}` : "");
    } catch {
      this.#status.replaceChildren(this.#words("cannot_copy"));
      this.#code.select();
    }
  }
}
