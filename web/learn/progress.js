// Ticks off a section in the table of contents once the reader has done its exercise, or run a figure if it has no
// exercise. Progress is shared between the two languages.

import { queryAll, sentencesOf } from "./parts.js";

const KEY = "raft-playground-learned";

/**
 * The IDs of the finished sections.
 * @type {Set<string>}
 */
const done = new Set();

/** Adds a tick to each finished section that has none yet. */
export function showProgress() {
  loadProgress();
  // The article's template has the tick's label in the reader's language.
  const sentences = sentencesOf(document.querySelector("#verdicts"));
  const ariaLabel = sentences.find(({ className }) => className === "done")?.textContent;
  for (const item of queryAll(document, "nav li:not(:has(.tick))")) {
    const section = item.querySelector("a")?.hash.slice(1) ?? "";
    if (!done.has(section)) continue;
    const tick = document.createElement("span");
    Object.assign(tick, { className: "tick", role: "img", ariaLabel, textContent: "✓" });
    item.append(tick);
  }
}

function loadProgress() {
  try {
    for (const id of localStorage.getItem(KEY)?.split(" ") ?? []) done.add(id);
  } catch {
    // Without storage, the ticks last as long as the page.
  }
}

/** @param {string} section its id */
export function noteDone(section) {
  if (done.has(section)) return;
  done.add(section);
  // This also merges in what other tabs have stored, so it must come before saving.
  showProgress();
  try {
    localStorage.setItem(KEY, [...done].join(" "));
  } catch {
    // Without storage, the ticks last as long as the page.
  }
}
