// Shows the results as a table, with buttons that copy or save it.

import { download } from "../../element/download.js";
import { button, html } from "../../experiments/dom.js";
import { asFile, asText } from "./export.js";
import { ADDRESS, linksIn } from "./links.js";

/** @typedef {ReturnType<typeof import("./report.js").buildReport>} Report */
/** @typedef {import("./results.js").Result} Result */
/** @typedef {import("../../element/words.js").Words} Words */

/** Laying out a table takes time, so a long one is shown in batches. */
const ROWS_PER_BATCH = 150;
/** A cell with more characters than this may wrap. */
const SHORT_CELL_LENGTH_MAX = 24;
const SIGNS = { solved: "✓ ", unconfirmed: "", unsolved: "✗ ", different: "✗ ", invalid: "✗ ", ungraded: "" };

/**
 * Returns the table, and the button that shows its next batch of rows.
 * @type {(report: Report, results: Result[], words: Words) => HTMLElement[]}
 */
export function createTable({ headings, rows, pastedColumns }, results, words) {
  const body = html("tbody");
  const showMore = () => {
    const end = Math.min(rows.length, body.children.length + ROWS_PER_BATCH);
    for (let nth = body.children.length; nth < end; nth++) {
      body.append(createRow(rows[nth], results[nth], pastedColumns, words));
    }
    moreButton.textContent = words("more", rows.length - end);
    moreButton.hidden = end === rows.length;
  };
  const moreButton = button("", "", showMore);
  showMore();

  const head = html("thead", {}, html("tr", {}, ...headings.map((heading) => html("th", { scope: "col" }, heading))));
  const scrollerAttributes = { class: "scroller", tabindex: "0", role: "group", "aria-label": words("results") };
  return [html("div", scrollerAttributes, html("table", {}, head, body)), moreButton];
}

/**
 * A row has the pasted columns, then the verdict, and then the other results.
 * @type {(texts: string[], result: Result, pastedColumns: number, words: Words) => HTMLElement}
 */
function createRow(texts, { grade, link, status }, pastedColumns, words) {
  const cells = texts.map((text, column) => {
    if (column < pastedColumns) return pastedCell(text, link, words);
    if (column === pastedColumns && grade) return verdictCell(text, grade.verdict);
    return textCell(text);
  });
  return html("tr", { class: status }, ...cells);
}

/**
 * Replaces a pasted URL with a short link, which opens on this page whichever site the URL names.
 * @type {(text: string, bestLink: string | undefined, words: Words) => HTMLElement}
 */
function pastedCell(text, bestLink, words) {
  const hasFragment = text.search(ADDRESS) >= 0 && /#|%23/.test(text);
  const fragment = hasFragment && (bestLink ?? linksIn(text)[0]);
  if (!fragment) return textCell(text);
  return html("td", {}, html("div", {}, html("a", { href: `#${fragment}`, target: "_blank" }, words("open"))));
}

/** @type {(text: string, verdict: keyof typeof SIGNS) => HTMLElement} */
function verdictCell(text, verdict) {
  const sign = html("span", { "aria-hidden": "true" }, SIGNS[verdict]);
  return html("td", { class: verdict }, html("div", {}, sign, text));
}

/** @param {string} text */
const textCell = (text) =>
  html("td", {}, html("div", { class: text.length > SHORT_CELL_LENGTH_MAX ? "long" : "" }, text));

/** @type {(table: Report, separator: HTMLSelectElement, words: Words) => HTMLElement} */
export function createExportBar(table, separator, words) {
  const outcome = html("span", { role: "status" });
  const copy = async () => {
    const isCopied = await navigator.clipboard?.writeText(asText(table, "\t")).then(
      () => true,
      () => false,
    );
    outcome.textContent = words(isCopied ? "copied" : "not_copied");
  };
  const save = () => {
    const { text, type, name } = asFile(table, separator.value);
    download(text, type, name);
  };

  const buttons = [button("primary", words("copy"), copy), button("", words("save"), save)];
  return html("div", { class: "exports" }, ...buttons, html("label", {}, words("separator"), " ", separator), outcome);
}
