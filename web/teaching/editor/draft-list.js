// The user's drafts in the editor's "New or recent" panel. Each can be opened or deleted, and a deletion can be undone.

import { button, html } from "../../element/dom.js";
import { deleteDraft, isUnshared, latestVersion, storeDraft, storedDrafts } from "./drafts.js";

/** @typedef {import("./drafts.js").Draft} Draft */
/**
 * @typedef {object} Context
 * @property {import("../../element/words.js").Words} words of the topic `editor`
 * @property {(draft: Draft) => string} titleOf
 * @property {(draft: Draft) => void} open
 * @property {() => void} onDelete
 */

/**
 * The list with its heading, or nothing if there are no drafts.
 * @param {Context} context
 */
export function draftList(context) {
  const { words } = context;
  const rows = storedDrafts().map((draft) => draftRow(draft, context));
  if (rows.length === 0) return [];
  return [html("h3", {}, words("drafts")), ...rows, html("p", {}, html("span", {}, words("keep_a_file")))];
}

/** @type {(draft: Draft, context: Context) => HTMLElement} */
function draftRow(draft, context) {
  const { words, titleOf, open, onDelete } = context;
  const remove = button("plain", words("delete"), () => {
    const deleted = latestVersion(draft);
    deleteDraft(deleted.id);
    replaceRow(row, deletedRow(deleted, context));
    onDelete();
  });
  remove.ariaLabel = words("delete_draft", titleOf(draft));
  const choose = button("choice", titleOf(draft), () => open(latestVersion(draft)));
  const row = html("p", { class: "draft" }, choose, remove);
  if (isUnshared(draft.id)) choose.after(html("span", {}, words("only_in_tab")));
  return row;
}

/** @type {(draft: Draft, context: Context) => HTMLElement} */
function deletedRow(draft, context) {
  const { words, titleOf } = context;
  const undo = button("plain", words("undo"), () => replaceRow(row, draftRow(storeDraft(draft), context)));
  const row = html("p", { class: "draft" }, html("span", {}, words("deleted", titleOf(draft))), undo);
  return row;
}

/** @type {(row: HTMLElement, next: HTMLElement) => void} */
function replaceRow(row, next) {
  row.replaceWith(next);
  next.querySelector("button")?.focus();
}
