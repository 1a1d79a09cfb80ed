// The dialog in which a teacher pastes the links that a class has handed in. The list stays in memory until the page is
// left, and is never stored or sent.
//
// Every edit starts over: the text is parsed into rows, the program grades each link, and the results are shown in a
// table. The work pauses at each call of `checkpoint`, so that the page stays responsive and a later edit can abort it.

import classTexts from "texts:class";

import { wordsOf } from "../element/words.js";
import { html } from "../element/dom.js";
import css from "./class.css";
import { hiddenColumns, proposedColumns } from "./class/columns.js";
import { linksIn } from "./class/links.js";
import { readList } from "./class/list.js";
import { buildReport, summarize } from "./class/report.js";
import { resultsOf } from "./class/results.js";
import {
  createExportBar,
  createTable,
  encodingMenu,
  homeworkMenu,
  identifyingBoxes,
  separatorMenu,
} from "./class/view.js";
import { adoptSheet } from "./sheet.js";

/** @typedef {import("../element/web.js").Grader} Grader */

/** How long checking may block the page. */
const SLICE_MS = 12;
/** How often the progress is shown. */
const LINKS_PER_UPDATE = 50;

export class ClassDialog {
  #dialog;
  #homeworkField = html("input", { spellcheck: "false", autocomplete: "off" });
  #homeworkLink;
  #homeworkStatus = html("p", { class: "hint", "aria-live": "polite" });
  /** About the file that the list came from: that its encoding was guessed, or that it cannot be read. */
  #fileNote = html("p");
  #listField = html("textarea", { rows: "6", wrap: "off", spellcheck: "false", autocomplete: "off" });
  #status = html("p", { role: "status" });
  #columnBoxes = html("div");
  #results = html("div");
  #words = wordsOf("en", classTexts);
  /** @type {Grader | undefined} */
  #grader;
  /** @type {AbortController | undefined} */
  #grading;
  /**
   * The identifying columns that the teacher has checked. The choice survives edits to the list as long as
   * `firstRow`, which encodes the list's first row and the kinds of its columns, stays the same.
   * @type {{ firstRow: string, columns: number[] } | undefined}
   */
  #columnChoice;

  /**
   * @param {HTMLDialogElement} dialog An empty dialog inside the playground.
   * @param {(source: string) => Promise<string>} homeworkLink Creates the link to a puzzle without its solution.
   */
  constructor(dialog, homeworkLink) {
    this.#dialog = dialog;
    this.#homeworkLink = homeworkLink;
    adoptSheet(dialog, css);
    this.#listField.addEventListener("input", () => {
      // The text no longer matches the file, so choosing another encoding would undo the edit.
      this.#fileNote.replaceChildren();
      this.#regrade();
    });
    this.#homeworkField.addEventListener("input", () => this.#regrade());
    // Scroll back to the names, instead of staying at the end of the last link.
    this.#listField.addEventListener("paste", () => requestAnimationFrame(() => this.#listField.scrollTo({ left: 0 })));
  }

  /**
   * @param {string} lang
   * @param {Grader} grader The grader for that language.
   * @param {import("../element/web.js").ClassFile} [file] Replaces the previous list.
   */
  open(lang, grader, file) {
    const words = wordsOf(lang, classTexts);
    this.#words = words;
    this.#grader?.free();
    this.#grader = grader;

    this.#fileNote.querySelector("[role=alert]")?.remove();
    if (file) this.#loadFile(file);
    const onPick = (/** @type {string} */ link) => this.#fill(this.#homeworkField, link);
    this.#layOut(homeworkMenu(grader, lang, words, this.#homeworkLink, onPick));

    if (!this.#dialog.open) this.#dialog.showModal();
    this.#listField.focus();
    // The old list stays, but its grades must not be taken for those of a file that was refused.
    if (file?.refusedName === undefined) this.#regrade();
    else this.#clearGrades();
  }

  #clearGrades() {
    this.#grading?.abort();
    for (const part of [this.#columnBoxes, this.#status, this.#results]) part.replaceChildren();
  }

  /** @param {import("../element/web.js").ClassFile} file */
  #loadFile({ text, guessed, refusedName }) {
    this.#fileNote.replaceChildren();
    if (refusedName !== undefined) {
      this.#fileNote.append(html("span", { class: "wrong", role: "alert" }, this.#words("not_text", refusedName)));
      return;
    }
    this.#listField.value = text;
    if (!guessed) return;
    this.#fileNote.append(encodingMenu(guessed, this.#words, (decoded) => this.#fill(this.#listField, decoded)));
  }

  /** @type {(field: { value: string }, text: string) => void} */
  #fill(field, text) {
    field.value = text;
    this.#regrade();
  }

  /**
   * Fills the dialog from top to bottom, in the current language.
   * @param {HTMLSelectElement} menu The menu of puzzles.
   */
  #layOut(menu) {
    const words = this.#words;
    this.#homeworkField.oninput = () => (menu.selectedIndex = 0);
    this.#homeworkField.placeholder = words("homework_link");
    const homework = html(
      "div",
      { class: "homework" },
      html("label", {}, words("homework"), this.#homeworkField),
      menu,
    );

    this.#listField.ariaLabel = words("list");
    this.#dialog.ariaLabel = words("title");
    const titleBar = html(
      "form",
      { method: "dialog" },
      html("h2", {}, words("title")),
      html("button", {}, words("close")),
    );
    this.#dialog.replaceChildren(
      titleBar,
      homework,
      this.#homeworkStatus,
      html("p", {}, words("intro")),
      this.#listField,
      this.#fileNote,
      this.#columnBoxes,
      this.#status,
      this.#results,
    );
  }

  /** Aborts any grading in progress, and grades the list in slices. */
  async #regrade() {
    this.#grading?.abort();
    this.#grading = new AbortController();
    const { signal } = this.#grading;

    let yieldAt = 0;
    const checkpoint = async () => {
      if (performance.now() < yieldAt) return;
      await new Promise((resume) => setTimeout(resume));
      signal.throwIfAborted();
      yieldAt = performance.now() + SLICE_MS;
    };

    try {
      // Yield at once: some ways of entering text send an event for each line, and only the last needs grading.
      await checkpoint();
      if (this.#grader) await this.#grade(this.#grader, checkpoint);
    } catch (reason) {
      if (!signal.aborted) throw reason;
    }
  }

  /**
   * @param {Grader} grader
   * @param {() => Promise<void>} checkpoint
   */
  async #grade(grader, checkpoint) {
    const words = this.#words;
    this.#columnBoxes.replaceChildren();
    this.#results.replaceChildren();
    this.#status.textContent = words("reading");

    const hasHomework = this.#setHomework(grader);
    const list = await readList(this.#listField.value, (link) => grader.isWhole(link), checkpoint);
    const links = new Set(list.rows.flatMap((row) => row.links));

    const grades = new Map();
    for (const link of links) {
      await checkpoint();
      if (grades.size % LINKS_PER_UPDATE === 0) this.#status.textContent = words("checking", grades.size, links.size);
      grades.set(link, grader.grade(link));
    }

    if (links.size === 0) {
      this.#status.textContent = this.#listField.value.trim() ? words("no_links") : "";
      return;
    }
    this.#show(list, grades, hasHomework);
  }

  /**
   * @param {import("./class/list.js").List} list
   * @param {Map<string, import("../element/web.js").Grade>} grades
   * @param {boolean} hasHomework
   */
  #show(list, grades, hasHomework) {
    const words = this.#words;
    const separator = separatorMenu(list.separator, words);
    const showResults = (/** @type {number[]} */ columns) => {
      const results = resultsOf(list, columns, grades, hasHomework);
      const table = buildReport(list, results, words);
      this.#status.textContent = summarize(list, results, hasHomework, words);
      const shown = createTable(table, hiddenColumns(list.kinds, columns), results, words);
      this.#results.replaceChildren(createExportBar(table, separator, words), ...shown);
    };

    const firstRow = JSON.stringify([list.headings ?? list.rows[0].cells, list.kinds]);
    const checked = this.#columnChoice?.firstRow === firstRow ? this.#columnChoice.columns : proposedColumns(list);
    const boxes = identifyingBoxes(list, checked, words, (columns) => {
      this.#columnChoice = { firstRow, columns };
      showResults(columns);
    });
    this.#columnBoxes.replaceChildren(boxes);
    showResults(checked);
  }

  /**
   * Passes the link in the homework field to the grader and shows the outcome. Returns whether it is homework.
   * @param {Grader} grader
   */
  #setHomework(grader) {
    const given = this.#homeworkField.value.replace(/\s/g, "");
    const title = grader.setHomework(linksIn(given)[0] ?? "");
    const isWrong = given !== "" && title === undefined;
    const problem = this.#words(isWrong ? "not_a_puzzle" : "no_homework");
    this.#homeworkStatus.textContent = title === undefined ? problem : this.#words("judged_against", title);
    this.#homeworkStatus.classList.toggle("wrong", isWrong);
    return title !== undefined;
  }
}
