// Shows a draft's image beside the script, exactly as it will be saved. The pane's two menus only edit the script's
// `show:` and `image:` lines, so the script alone determines the image.

import clipTexts from "texts:clip";
import editorTexts from "texts:editor";
import renderTexts from "texts:render";

import { viewsOf } from "../../clips/form.js";
import { ScriptImage } from "../../clips/image.js";
import { markdown } from "../../clips/markdown.js";
import { download } from "../../element/download.js";
import { imageOf } from "../../element/raster.js";
import { fileTag, wordsOf } from "../../element/words.js";
import { button, html } from "../../experiments/dom.js";

export class FigurePane {
  element = html("div", { class: "figure-pane" });
  #web;
  #tools = html("div", { class: "tools" });
  #sheet = html("div", { class: "image scroller", tabindex: "0" });
  #picture = html("select");
  #step = html("select");
  #save = button("primary", "", () => download(this.#file.svg, "image/svg+xml", this.#file.name));
  #file = { name: "", svg: "" };

  /**
   * @param {typeof import("../../element/web.js")} web
   * @param {(heading: "show" | "image", value: string) => void} setHeading Changes a line in the script's header.
   */
  constructor(web, setHeading) {
    this.#web = web;
    this.#picture.addEventListener("change", () => {
      const [picture, step] = [this.#picture.value, this.#step.value];
      setHeading("show", picture);
      // The default depends on the picture, so keep what the other menu says.
      setHeading("image", step);
    });
    this.#step.addEventListener("change", () => setHeading("image", this.#step.value));
    this.#tools.append(this.#picture, this.#step, this.#save);
    this.element.append(this.#tools, this.#sheet);
  }

  /** Keeps the last image in view, but not for saving, because the script has changed. */
  markOutdated() {
    this.#save.disabled = true;
  }

  /**
   * @param {string} script It must be playable.
   * @param {{ title: string, lang: string, canSave: boolean }} details
   */
  async show(script, { title, lang, canSave }) {
    const image = new ScriptImage(
      this.#web,
      script,
      { theme: "auto", lang: fileTag(lang) },
      wordsOf(lang, renderTexts),
    );
    try {
      image.play();
      this.#updateTools(image.outline, lang);
      const { svg, alternative } = image.draw();
      const file = {
        name: `${
          title
            .toLowerCase()
            .match(/[\p{L}\p{N}]+/gu)
            ?.join("-") ?? "figure"
        }.raft.svg`,
        svg,
      };
      this.#file = file;
      this.#save.disabled = !canSave;

      const preview = Object.assign(await imageOf(svg), { alt: alternative });
      const usage = html("p", {}, wordsOf(lang, editorTexts)("use_image"));
      if (file === this.#file)
        this.#sheet.replaceChildren(preview, usage, html("code", {}, markdown(title, file.name, "")));
    } catch (reason) {
      this.#sheet.replaceChildren(html("p", { role: "alert" }, /** @type {Error} */ (reason).message));
    } finally {
      image.free();
    }
  }

  /** @type {(outline: import("../../element/web.js").Outline, lang: string) => void} */
  #updateTools({ steps, show, asked }, lang) {
    const words = wordsOf(lang, clipTexts);
    const single = Array.from({ length: steps }, (_, nth) => [`step ${nth + 1}`, words("one_step", nth + 1)]);
    const all = ["strip", wordsOf(lang, editorTexts)("all_steps")];
    const showsAll = asked ? asked.step === null : show === "sequence";
    fillMenu(this.#picture, words("show"), viewsOf("figure", words), show);
    fillMenu(this.#step, words("steps"), [...single, all], showsAll ? "strip" : `step ${asked?.step ?? 1}`);
    this.#save.textContent = words("save_image");
  }
}

/** @type {(menu: HTMLSelectElement, label: string, options: string[][], chosen: string) => void} */
function fillMenu(menu, label, options, chosen) {
  menu.replaceChildren(...options.map(([value, text]) => html("option", { value }, text)));
  Object.assign(menu, { ariaLabel: label, value: chosen });
}
