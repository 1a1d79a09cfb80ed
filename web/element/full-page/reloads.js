// Keeps the full page's state, its "visit", in the tab's storage, and restores it after a reload. The visit is saved
// after each action, because neither a program that has stopped nor a tab that has crashed can save it any more.

import { formerUrls } from "./choices.js";
import { entryName, storedVisit, storeVisit } from "./history.js";
import { stopProgram } from "../loading/program.js";
import { afterFrame } from "../pauses.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

// The name of the history entry that the latest saved visit belongs to. The URL is only a fallback for the name,
// because a playing example can change the URL after a reload has begun.
const LEFT_AT_KEY = "raft-playground-left-at";
// The URLs that the page had shortly before it was left, one per line. If the URL changes after a reload has begun,
// Chromium loads the former one and drops the entry's name.
const FORMER_URLS_KEY = "raft-playground-former-urls";
// The page's URL, from the first action until the page is left. A crash leaves it behind, but can lose the history
// entry's name.
const OPEN_AT_KEY = "raft-playground-open-at";
// The latest visit, which `visits.rs` writes.
const VISIT_KEY = "raft-playground-visit";
// A link to the saved moment.
const LINK_KEY = "raft-playground-link";
// Present for `RESTORING_MS` after a visit has been restored. If it is left behind, that visit crashes the tab.
// Its value names a lock that the tab holds for as long as it lives.
const RESTORING_KEY = "raft-playground-restoring";
const RESTORING_MS = 5_000;
// The events with which an action of the reader's can end.
const INPUT_EVENTS = ["click", "pointerup", "keyup", "change", "drop", "paste"];
// A running cluster is saved at most this often.
const PLAYBACK_MS = 1_000;

/** @param {string} key */
function read(key) {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null;
  }
}

/** @type {(key: string, value: string | null) => void} */
function write(key, value) {
  try {
    if (value === null) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, value);
  } catch {
    // A sandboxed page has no storage, so nothing is saved.
  }
}

/** Marks the tab as restoring its visit. */
function markRestoring() {
  const name = `${RESTORING_KEY}-${Math.random()}`;
  write(RESTORING_KEY, name);
  setTimeout(() => write(RESTORING_KEY, null), RESTORING_MS);
  const left = new Promise((resolve) => addEventListener("pagehide", resolve, { once: true }));
  // An insecure or sandboxed page has no locks.
  navigator.locks?.request(name, () => left).catch(() => {});
}

/** A duplicated tab gets a copy of the storage. If the tab that set the mark is still alive, nothing has crashed. */
async function dropCopiedMark() {
  const name = read(RESTORING_KEY);
  if (!name) return;
  const locks = await navigator.locks?.query();
  if (locks?.held?.some((lock) => lock.name === name)) write(RESTORING_KEY, null);
}

// Ask while the program is loading, because `restoreVisit` cannot wait.
dropCopiedMark().catch(() => {});

/** @param {Lifecycle} instance */
export function keepSavingVisit(instance) {
  const { element, opener } = instance;
  let hasActed = false;
  let hasWarned = false;
  const save = () => {
    const { playground } = instance;
    if (!element.isConnected || !playground) return;
    const isWhole = playground.storeVisit();
    // A reader who has only watched has nothing to lose.
    if (!isWhole && hasActed && !hasWarned) {
      hasWarned = true;
      playground.report("not-stored", "");
    }
    write(LEFT_AT_KEY, entryName() ?? location.href);
    write(LINK_KEY, opener.hasTrace ? null : `${location.href.split("#")[0]}#${playground.getState()}`);
  };
  const saverAfter = (/** @type {() => Promise<unknown>} */ wait) => {
    let isScheduled = false;
    return async () => {
      if (isScheduled) return;
      isScheduled = true;
      await wait();
      isScheduled = false;
      save();
      write(OPEN_AT_KEY, location.href);
    };
  };

  // The action's result is drawn first.
  const saveAfterInput = saverAfter(afterFrame);
  const onInput = () => {
    hasActed = true;
    saveAfterInput();
  };
  for (const name of INPUT_EVENTS) addEventListener(name, onInput, { capture: true });
  const saveSoon = saverAfter(() => new Promise((due) => setTimeout(due, PLAYBACK_MS)));
  element.addEventListener("raft-change", saveSoon);
  // A browser can discard a hidden tab without firing `pagehide`.
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) save();
  });
  addEventListener("pagehide", () => {
    save();
    write(FORMER_URLS_KEY, formerUrls.join("\n"));
    write(OPEN_AT_KEY, null);
    write(RESTORING_KEY, null);
  });
}

/**
 * Restores what the page showed before a reload, Back or Forward. Returns whether there was anything to restore.
 * @param {Lifecycle} instance
 * @param {string} arrivalUrl The URL that the page was loaded with.
 */
export function restoreVisit({ playground }, arrivalUrl) {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const hasReturned = navigation?.type !== "navigate";
  const leftAt = read(LEFT_AT_KEY);
  const crashedAt = read(OPEN_AT_KEY);
  const reloadsFormerUrl = navigation?.type === "reload" && read(FORMER_URLS_KEY)?.split("\n").includes(arrivalUrl);
  // Older releases always stored the URL.
  const isLatestEntry = hasReturned && leftAt && (leftAt === entryName() || leftAt === arrivalUrl || reloadsFormerUrl);
  // An older history entry has a visit of its own, which `history.js` has kept.
  const olderVisit = hasReturned && !isLatestEntry ? storedVisit() : "";
  const hasCrashed = Boolean(crashedAt) && (hasReturned || crashedAt === arrivalUrl);
  if (!isLatestEntry && !olderVisit && !hasCrashed) return false;

  // The entry has a new name, under which the next reload must find the visit.
  if (hasCrashed && !olderVisit) write(LEFT_AT_KEY, entryName() ?? location.href);
  if (read(RESTORING_KEY)) {
    write(RESTORING_KEY, null);
    stopProgram("The tab crashed while it was restoring its state.");
    return true;
  }
  markRestoring();
  // Without an argument, the program restores the visit that it saved last.
  playground?.restoreVisit(olderVisit || undefined);
  return true;
}

/** The link to the last moment that was saved. */
export const lastLink = () => read(LINK_KEY) ?? location.href;

/** Loads the page with a new cluster, in a new history entry. Back still returns to the saved visit. */
export function startFresh() {
  if (read(LEFT_AT_KEY) === entryName()) storeVisit(read(VISIT_KEY) ?? "");
  for (const key of [LEFT_AT_KEY, OPEN_AT_KEY, LINK_KEY, RESTORING_KEY]) write(key, null);
  try {
    history.pushState(null, "", location.pathname);
  } catch {
    // A sandboxed page cannot change its history, but has stored nothing either.
  }
  location.reload();
}
