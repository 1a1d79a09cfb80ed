// Ticks off a section in the table of contents once the reader has done its exercise, or run a figure if it has no
// exercise. Progress is shared between the two languages.

import { queryAll, sentencesOf } from "./parts.js";

const KEY = "raft-playground-learned";

/** @type {Set<string>} */
const done = new Set();

export function showProgress() {
  try {
    for (const id of localStorage.getItem(KEY)?.split(" ") ?? []) done.add(id);
  } catch {
    // Without storage, the ticks last as long as the page.
  }
  const label = sentencesOf(document.querySelector("#verdicts")).find(
    ({ className }) => className === "done",
  )?.textContent;
  for (const item of queryAll(document, "nav li:not(:has(.tick))")) {
    if (!done.has(item.querySelector("a")?.hash.slice(1) ?? "")) continue;
    item.append(
      Object.assign(document.createElement("span"), {
        className: "tick",
        role: "img",
        ariaLabel: label,
        textContent: "✓",
      }),
    );
  }
}

/** @param {string} section its id */
export function noteDone(section) {
  if (done.has(section)) return;
  done.add(section);
  showProgress();
  try {
    localStorage.setItem(KEY, [...done].join(" "));
  } catch {
    // Without storage, the ticks last as long as the page.
  }
}
