// The scenario editor: a CodeMirror view with a toolbar above it and a status line below. Beside it is either the
// page's cluster or the draft's figure.
//
// The script being edited is a "draft". Every change is stored in the browser. When the user stops typing, the program
// plays the draft (`web/src/app/editor.rs`) and answers through `showOutcome` and `markLine`. A draft has both its
// current `text` and its last `playable` text; they differ while the script has a mistake or has not been played yet.

import { acceptCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { lintGutter } from "@codemirror/lint";
import { EditorState, StateEffect } from "@codemirror/state";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";

import editorTexts from "texts:editor";

import { download } from "../element/sharing/download.js";
import { keepOffline } from "../element/loading/offline.js";
import { pack, parseScenarioFile } from "../element/opening/scenario.js";
import { afterFrame } from "../element/pauses.js";
import { wordsOf } from "../element/words.js";
import { button, html } from "../element/dom.js";
import css from "./editor.css";
import { draftList } from "./editor/draft-list.js";
import {
  fileNameOf,
  isUnshared,
  loadOpenDraft,
  newDraft,
  setOpenDraft,
  storeDraft,
  storedDrafts,
  titleOf,
} from "./editor/drafts.js";
import exampleEn from "./editor/example.en.raft";
import exampleZh from "./editor/example.zh.raft";
import { FigurePane } from "./editor/figure-pane.js";
import { galleryScripts } from "./editor/gallery.js";
import { scenarioLanguage } from "./editor/language.js";
import { markPlayedLine, markRemarks, playedLine, rangeOf } from "./editor/marks.js";
import puzzleEn from "./editor/puzzle.en.raft";
import puzzleZh from "./editor/puzzle.zh.raft";
import { cheatSheet } from "./editor/syntax.js";
import { adoptSheet } from "./sheet.js";

/** @typedef {import("./editor/drafts.js").Draft} Draft */
/**
 * @typedef {object} Page
 * @property {import("../element/web.js").Playground} playground
 * @property {typeof import("../element/web.js")} web
 * @property {(source: string) => Promise<boolean>} copyHomework
 * @property {() => void} requestPersistentStorage
 * @property {boolean} isInFolder Whether the page is served from the playground's own folder.
 * @property {string} storageKey The key under which the tab stores the open draft.
 */

/** A draft is played once the user has stopped typing for this long. */
const TYPING_PAUSE_MS = 300;
/** The English and Chinese templates, keyed by the name of their label. */
const TEMPLATES = new Map([
  ["new_example", { en: exampleEn, zh: exampleZh }],
  ["new_puzzle", { en: puzzleEn, zh: puzzleZh }],
]);

export class Editor {
  #container;
  #page;
  #view;
  #toolbar = html("div", { class: "tools" });
  /** The panel below the script, which shows the cheat sheet or the templates and drafts. */
  #panel = html("div", { class: "syntax scroller", hidden: "" });
  /** The script's warnings, if it has any. */
  #warnings = html("p", { class: "warnings", "aria-live": "polite", hidden: "" });
  /** Shown while the browser refuses to store the open draft. */
  #storageAlert = html("p", { class: "storage-alert", role: "alert", hidden: "" });
  #status = html("div", { class: "status scroller", role: "status" });
  #lang = "en";
  #words = wordsOf("en", editorTexts);
  /**
   * The open draft; undefined while the editor is closed.
   * @type {Draft | undefined}
   */
  #draft;
  /** The text that the program is playing, or has played last. */
  #playedText = "";
  #typingTimer = 0;
  /** The example IDs under which drafts have been played. */
  #playedIds = new Set();
  /**
   * The result of playing the current text; undefined until it is known.
   * @type {import("../element/web.js").DraftOutcome | undefined}
   */
  #outcome;
  #figurePane;
  /**
   * What is beside the script. It is undefined, and the cluster is shown, until the script or the user has chosen.
   * @type {"figure" | "cluster" | undefined}
   */
  #beside;
  #besideButton = button("", "", () => this.#showBeside(this.#beside === "figure" ? "cluster" : "figure"));

  /**
   * @param {HTMLElement} container An empty element inside the playground.
   * @param {Page} page
   */
  constructor(container, page) {
    this.#container = container;
    this.#page = page;
    adoptSheet(container, css);
    this.#view = new EditorView({ root: /** @type {ShadowRoot} */ (container.getRootNode()) });
    this.#figurePane = new FigurePane(page, (heading, value) => {
      const text = this.#view.state.doc.toString();
      this.#view.dispatch({ changes: changeOfHeader(text, page.web.withHeading(text, heading, value)) });
    });
    const parts = [this.#toolbar, this.#view.dom, this.#panel, this.#warnings, this.#storageAlert, this.#status];
    container.append(html("div", { class: "script-pane" }, ...parts), this.#figurePane.element);
    if (page.isInFolder) keepOffline();
  }

  /**
   * @param {string} lang
   * @param {string} [source] The script for what the page shows. If missing, the draft from before a reload opens.
   * @param {number} [line] The line to show, if the page does not show this script yet.
   */
  async open(lang, source, line) {
    const text = source && parseScenarioFile(source).text.replace(/\r\n?/g, "\n");
    // If a draft of this script was left with a mistake in it, resume that draft.
    const draft = text
      ? (storedDrafts().find(({ playable }) => playable === text) ?? newDraft(text))
      : loadOpenDraft(this.#page.storageKey);
    if (!draft) return;

    this.#lang = lang;
    this.#loadDraft(draft);
    await afterFrame();
    // The user may have closed the editor.
    if (!this.#draft) return;
    this.#page.playground.showEditor(true);
    // The container is visible once the page has been rendered.
    if (source) requestAnimationFrame(() => this.#view.focus());
    await afterFrame();
    if (this.#draft) this.#playDraft(line);
  }

  /** @param {string} lang */
  openNewFigure(lang) {
    this.#lang = lang;
    this.#beside = undefined;
    return this.open(lang, galleryScripts(this.#isChinese)[0], 1);
  }

  /**
   * Uncovers the cluster if the user has opened something other than a draft.
   * @param {string} id
   */
  onExampleChanged(id) {
    if (this.#beside === "figure" && !this.#playedIds.has(id)) this.#showBeside("cluster");
  }

  /** @param {string} lang */
  translate(lang) {
    if (!this.#draft) return;
    this.#lang = lang;
    this.#loadDraft(this.#draft);
    this.#playDraft();
  }

  /** @param {number} line */
  markLine(line) {
    markPlayedLine(this.#view, line);
  }

  /** @param {import("../element/web.js").DraftOutcome} outcome */
  showOutcome(outcome) {
    const draft = this.#draft;
    // The user has kept typing, so another outcome will follow.
    if (!draft || draft.text !== this.#playedText) return;

    if (outcome.isPlayable && draft.playable !== draft.text) this.#updateDraft({ playable: draft.text });
    markRemarks(this.#view, outcome);
    this.#warnings.hidden = !outcome.note;
    this.#warnings.textContent = outcome.note;
    this.#outcome = outcome;
    this.#showBeside(this.#beside ?? (outcome.kind === "figure" ? "figure" : undefined));
  }

  /** @param {"figure" | "cluster" | undefined} beside */
  #showBeside(beside) {
    const draft = this.#draft;
    const outcome = this.#outcome;
    const showsFigure = beside === "figure";
    this.#beside = beside;
    this.#container.toggleAttribute("data-figure", showsFigure);
    this.#besideButton.textContent = this.#words(showsFigure ? "cluster" : "figure");
    if (!draft || !outcome) return;

    this.#showVerdict(outcome);
    // Like `render`, the editor saves no image of a script that fails.
    const details = { title: this.#titleOf(draft), lang: this.#lang, canSave: outcome.remarks.length === 0 };
    if (showsFigure) this.#figurePane.show(draft.playable, details);
    else this.#figurePane.markOutdated();
  }

  /**
   * Shows the draft's first problem in the status line, or else that the draft works.
   * @param {import("../element/web.js").DraftOutcome} outcome
   */
  #showVerdict(outcome) {
    const words = this.#words;
    const [remark] = outcome.remarks;
    if (remark?.line) {
      const goThere = () => this.#moveCursor(rangeOf(this.#view, remark).from);
      this.#showStatus("bad", button("plain", words("in_line", remark.line, remark.message), goThere));
    } else if (remark) {
      this.#showStatus("bad", remark.message);
    } else if (outcome.kind === "puzzle") {
      this.#offerHomework(words(outcome.hasSolution ? "puzzle_works" : "puzzle_unchecked"));
    } else {
      this.#showStatus("", words(this.#beside === "figure" ? "figure_works" : "works"));
    }
  }

  /**
   * Shows a verdict on a puzzle, with a button that copies a link to the puzzle without its solution.
   * @param {string} sentence
   */
  #offerHomework(sentence) {
    const label = html("span", {}, sentence);
    const copy = async () => {
      const isCopied = await this.#page.copyHomework(this.#playedText);
      label.textContent = this.#words(isCopied ? "homework_copied" : "not_copied");
    };
    this.#showStatus("", label, button("", this.#words("homework"), copy));
  }

  /**
   * @param {"bad" | ""} kind
   * @param {(Node | string)[]} content
   */
  #showStatus(kind, ...content) {
    this.#status.classList.toggle("bad", kind === "bad");
    this.#status.replaceChildren(...content);
  }

  /**
   * Makes this the open draft and rebuilds the editor in the current language. It does not play the draft.
   * @param {Draft} draft
   */
  #loadDraft(draft) {
    const words = wordsOf(this.#lang, editorTexts);
    this.#words = words;
    clearTimeout(this.#typingTimer);
    this.#forgetOutcome();
    this.#showBeside(draft.id === this.#draft?.id ? this.#beside : undefined);
    this.#setDraft(draft);

    const extensions = this.#extensions();
    // If the text is unchanged, keep the cursor and the undo history.
    if (draft.text === this.#view.state.doc.toString()) {
      this.#view.dispatch({ effects: StateEffect.reconfigure.of(extensions) });
    } else {
      this.#view.setState(EditorState.create({ doc: draft.text, extensions }));
    }

    this.#container.ariaLabel = words("script");
    this.#renderToolbar();
  }

  /** CodeMirror's configuration, in the current language. */
  #extensions() {
    const words = this.#words;
    return [
      lineNumbers({ domEventHandlers: { click: (_, { from }) => this.#moveCursor(from) } }),
      lintGutter(),
      history(),
      scenarioLanguage(this.#page.web.completions),
      playedLine,
      // Tab accepts a completion if there is one, and otherwise moves the focus.
      keymap.of([{ key: "Tab", run: acceptCompletion }, ...defaultKeymap, ...historyKeymap]),
      EditorView.lineWrapping,
      EditorView.domEventHandlers({
        beforeinput: replaceSelection,
        // The page opens a dropped file. The editor would also paste it into the draft.
        drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length),
      }),
      EditorView.contentAttributes.of({ "aria-label": words("script"), tabindex: "0" }),
      EditorState.phrases.of({ Completions: words("completions") }),
      EditorView.updateListener.of((update) => this.#onUpdate(update)),
    ];
  }

  #renderToolbar() {
    const words = this.#words;
    const openers = [
      this.#panelButton("open", () => this.#draftMenu()),
      this.#panelButton("syntax", () => this.#syntaxHelp()),
    ];

    const save = button("", words("save"), () => {
      if (this.#draft) download(this.#draft.text, "text/plain", fileNameOf(this.#titleOf(this.#draft)));
    });
    const close = button("icon", "✕", () => this.#close());
    close.ariaLabel = close.title = words("close");
    this.#toolbar.replaceChildren(...openers, save, this.#besideButton, close);
    this.#panel.hidden = true;
  }

  /**
   * A button that shows or hides its content in the panel. At most one such button is expanded.
   * @param {string} name The name of its label.
   * @param {() => Node[]} content
   */
  #panelButton(name, content) {
    const opener = button("", this.#words(name), () => {
      const opens = opener.ariaExpanded !== "true";
      for (const other of this.#toolbar.querySelectorAll("[aria-expanded]")) {
        other.ariaExpanded = String(opens && other === opener);
      }
      this.#panel.hidden = !opens;
      this.#panel.replaceChildren(...content());
      this.#panel.scrollTop = 0;
    });
    opener.ariaExpanded = "false";
    return opener;
  }

  #syntaxHelp() {
    return [html("p", { class: "hint" }, this.#words("syntax_intro")), ...cheatSheet(this.#view, this.#lang)];
  }

  /** The templates, the stored drafts and the gallery. */
  #draftMenu() {
    /** @type {Node[]} */
    const items = [html("h3", {}, this.#words("templates"))];
    for (const [name, { en, zh }] of TEMPLATES) {
      const text = this.#isChinese ? zh : en;
      items.push(this.#menuItem(this.#words(name), newDraft(text.replaceAll("\r", ""))));
    }

    const drafts = draftList({
      words: this.#words,
      titleOf: (draft) => this.#titleOf(draft),
      open: (draft) => this.#chooseDraft(draft),
      onDelete: () => this.#updateStorageAlert(),
    });
    items.push(...drafts);

    items.push(html("h3", {}, this.#words("new_figure")));
    for (const script of galleryScripts(this.#isChinese)) {
      const draft = newDraft(script);
      items.push(this.#menuItem(this.#titleOf(draft), draft));
    }
    return items;
  }

  /** @type {(label: string, draft: Draft) => HTMLElement} */
  #menuItem(label, draft) {
    const choose = button("choice", label, () => this.#chooseDraft(draft));
    return html("p", {}, choose);
  }

  /**
   * Opens a draft at its first line.
   * @param {Draft} draft
   */
  #chooseDraft(draft) {
    this.#loadDraft(draft);
    this.#playDraft(1);
    this.#view.focus();
  }

  get #isChinese() {
    return this.#lang.startsWith("zh");
  }

  /** @param {Draft} draft */
  #titleOf(draft) {
    return titleOf(draft, this.#isChinese) || this.#words("untitled");
  }

  #close() {
    clearTimeout(this.#typingTimer);
    this.#figurePane.markOutdated();
    this.#draft = undefined;
    setOpenDraft(this.#page.storageKey, undefined);
    /** @type {HTMLElement | null} */ (this.#container.closest(".playground"))?.focus();
    this.#page.playground.showEditor(false);
  }

  /**
   * Stores an edit and plays it after a pause. If only the cursor has moved, shows the cluster at the cursor's line.
   * @param {import("@codemirror/view").ViewUpdate} update
   */
  #onUpdate({ docChanged, selectionSet, state, startState, transactions }) {
    if (docChanged && this.#draft) {
      this.#updateDraft({ text: state.doc.toString() });
      this.#forgetOutcome();
      clearTimeout(this.#typingTimer);
      this.#typingTimer = window.setTimeout(() => this.#playDraft(cursorLine(this.#view.state)), TYPING_PAUSE_MS);
    } else if (selectionSet && state.selection.main.empty && this.#draft?.text === this.#draft?.playable) {
      // If the script has a mistake, its lines no longer correspond to the cluster that is shown.
      const isClick = transactions.some((transaction) => transaction.isUserEvent("select.pointer"));
      if (isClick || cursorLine(state) !== cursorLine(startState)) this.#page.playground.goToLine(cursorLine(state));
    }
  }

  #forgetOutcome() {
    this.#outcome = undefined;
    this.#figurePane.markOutdated();
  }

  /** @param {Partial<Draft>} changes */
  #updateDraft(changes) {
    if (!this.#draft) return;
    this.#setDraft(storeDraft(this.#draft, changes));
    this.#page.requestPersistentStorage();
  }

  /** @param {Draft} draft */
  #setDraft(draft) {
    this.#draft = draft;
    setOpenDraft(this.#page.storageKey, draft);
    this.#updateStorageAlert();
  }

  #updateStorageAlert() {
    const message = this.#draft && isUnshared(this.#draft.id) ? this.#words("not_stored") : "";
    this.#storageAlert.hidden = !message;
    // Screen readers would repeat the alert after every key.
    if (this.#storageAlert.textContent !== message) this.#storageAlert.textContent = message;
  }

  /**
   * Sends the editor's text to the program, which answers later through `showOutcome`.
   * @param {number} [line] The line to show. Without it, the cluster stays as it is.
   */
  async #playDraft(line) {
    const text = this.#view.state.doc.toString();
    const id = await pack(text).catch(() => undefined);
    // The user may have typed on, or closed the editor.
    if (text !== this.#draft?.text) return;

    this.#playedText = text;
    if (id) {
      this.#playedIds.add(id);
      this.#showStatus("", this.#words("running"));
      this.#page.playground.playDraft(text, id, line);
    } else {
      this.#showStatus("bad", this.#words("too_long"));
    }
  }

  /**
   * Moves the cursor as a click would. Returns true, which tells CodeMirror that an event has been handled.
   * @param {number} position
   */
  #moveCursor(position) {
    this.#view.dispatch({ selection: { anchor: position }, scrollIntoView: true, userEvent: "select.pointer" });
    this.#view.focus();
    return true;
  }
}

/** @param {EditorState} state */
function cursorLine({ doc, selection }) {
  return doc.lineAt(selection.main.head).number;
}

/**
 * Replaces the selection with the typed text. Chromium would do that using a `style` attribute, which violates a strict
 * Content Security Policy.
 * @param {InputEvent} event
 * @param {EditorView} view
 */
function replaceSelection({ inputType, data, isComposing }, view) {
  if (inputType !== "insertText" || !data || isComposing || view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  return true;
}

/**
 * The change from one text to another that leaves their common ending alone, so that CodeMirror need not redraw it.
 * @type {(before: string, after: string) => import("@codemirror/state").ChangeSpec}
 */
function changeOfHeader(before, after) {
  const shortest = Math.min(before.length, after.length);
  let kept = 0;
  while (kept < shortest && before.at(-1 - kept) === after.at(-1 - kept)) kept++;
  return { from: 0, to: before.length - kept, insert: after.slice(0, after.length - kept) };
}
