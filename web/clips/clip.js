// The dialog that previews and saves a clip, a strip or a figure. This file is loaded on first use.
//
// The program's `Clip` object draws the pictures as SVG. It lives in WebAssembly memory, so it must be freed.

import clipTexts from "texts:clip";

import { keepOffline } from "../element/loading/offline.js";
import { wordsOf } from "../element/words.js";
import { html } from "../element/dom.js";
import { adoptSheet } from "../teaching/sheet.js";
import { ClipContent } from "./clip-content.js";
import css from "./clip.css";
import { FigureContent } from "./figure.js";
import { toGIF, toStrip } from "./files.js";

export { toGIF, toStrip };

/**
 * What the dialog is opened for.
 * @typedef {object} Subject
 * @property {"clip" | "strip" | "figure"} kind
 * @property {import("./embed-code.js").Figure} [figure]
 * @property {Awaited<ReturnType<typeof import("../element/sharing/clips.js").imageOf>>} [image] Missing if the figure
 *   can have no image.
 * @property {import("../element/web.js").Clip} clip The dialog frees it when it closes.
 * @property {string} lang
 * @property {(fragment: string) => string} linkTo
 * @property {boolean} isInFolder Whether the page is in the playground's own folder, which can be cached for offline
 *   use.
 */

export class ClipDialog {
  #dialog;

  /** @param {HTMLDialogElement} dialog empty, inside the playground */
  constructor(dialog) {
    this.#dialog = dialog;
    adoptSheet(dialog, css);
    // The playground's shortcuts would change the cluster behind the dialog.
    dialog.addEventListener("keydown", (event) => event.stopPropagation());
  }

  /** @param {Subject} subject */
  open(subject) {
    if (this.#dialog.open) {
      subject.clip.free();
      return;
    }
    if (subject.isInFolder) keepOffline();
    const words = wordsOf(subject.lang, clipTexts);
    this.#dialog.ariaLabel = words(subject.kind);
    this.#dialog.replaceChildren(
      html("form", { method: "dialog" }, html("h2", {}, words(subject.kind)), html("button", {}, words("close"))),
    );
    const content = subject.figure
      ? new FigureContent(this.#dialog, subject, subject.figure, words)
      : new ClipContent(this.#dialog, subject);
    this.#dialog.addEventListener("close", () => content.close(), { once: true });
  }
}
