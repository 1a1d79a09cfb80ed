// Gives the full page an entry in the browser's history for each cluster and example that the reader opens, so that
// Back and Forward return to them. `visits.rs` is the other end.
//
// An entry's state holds only its name. What the entry showed, its "visit", is in session storage, because by the time
// the page learns that the reader has left an entry, it can no longer change that entry's state.

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

const STORAGE_KEY = "raft-playground-history";
// Browsers keep about this many entries.
const ENTRIES_MAX = 50;

// The name of the current history entry.
let currentEntry = "";
// Whether the reader has acted since the last navigation. Only the reader adds entries: a link or a script must not.
let hasActed = false;
// Whether the page has restored the current entry, so that its address must not be opened as well.
let isRestored = false;

/** The name of the tab's current entry, which survives a reload and a change of its URL. */
export const entryName = () => /** @type {string | undefined} */ (history.state?.raftPlayground);

/** @returns {[name: string, visit: string][]} */
function loadVisits() {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]");
  } catch {
    return [];
  }
}

/** What the current entry showed when the reader last left it. Empty if that cannot be restored. */
export const storedVisit = () => loadVisits().find(([name]) => name === currentEntry)?.[1] ?? "";

/** @param {string} visit what the current entry shows; empty if it cannot be restored */
export function storeVisit(visit) {
  const others = loadVisits().filter(([name]) => name !== currentEntry);
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify([...others, [currentEntry, visit]].slice(-ENTRIES_MAX)));
  } catch {
    // Without storage, Back and Forward open the entry's address.
  }
}

/**
 * Gives a random name to a new entry (`pushState`) or to the current one (`replaceState`).
 * @param {"pushState" | "replaceState"} method
 */
function nameEntry(method) {
  currentEntry = crypto.getRandomValues(new Uint32Array(2)).join("-");
  try {
    history[method]({ raftPlayground: currentEntry }, "");
  } catch {
    // A sandboxed page cannot change its history.
  }
}

/** @param {Lifecycle} instance */
const visitOf = ({ playground }) => playground?.visit() ?? "";

/**
 * Call this before anything else listens for `hashchange`.
 * @param {Lifecycle} instance
 */
export function followHistory(instance) {
  currentEntry = entryName() ?? "";
  if (!currentEntry) nameEntry("replaceState");
  for (const name of ["click", "keydown", "paste", "drop", "change"]) {
    addEventListener(name, () => (hasActed = true), { capture: true });
  }

  // Another page in this tab may store its own clusters before the reader comes back.
  addEventListener("pagehide", () => leaveEntry(instance, instance.playground?.wholeVisit()));
  addEventListener("popstate", (event) => switchEntry(instance, event));

  const suppressIfRestored = (/** @type {Event} */ event) => {
    if (isRestored) event.stopImmediatePropagation();
  };
  addEventListener("hashchange", suppressIfRestored, { capture: true });
}

/** @param {Lifecycle} instance */
function leaveEntry(instance, visit = visitOf(instance)) {
  // Until the element is ready, the entry's stored visit has not been restored and must not be overwritten.
  if (instance.opener.isInPage() && instance.isReady) storeVisit(visit);
}

/**
 * Stores the visit of the entry that the reader has left, and restores the new entry's visit if it has one.
 * @type {(instance: Lifecycle, event: PopStateEvent) => void}
 */
function switchEntry(instance, { state }) {
  if (!instance.opener.isInPage()) return;
  leaveEntry(instance);
  hasActed = false;

  // An entry without a name is new: the reader has followed a link or edited the address.
  if (state?.raftPlayground) currentEntry = state.raftPlayground;
  else nameEntry("replaceState");

  const visit = storedVisit();
  isRestored = Boolean(visit);
  if (visit) instance.playground?.returnTo(visit);
}

/**
 * Adds an entry for what the reader is about to open.
 * @param {Lifecycle} instance
 * @param {string} visit What the page has shown until now.
 */
export function addEntry(instance, visit = visitOf(instance)) {
  if (!instance.isPage || !hasActed) return;
  hasActed = false;
  storeVisit(visit);
  nameEntry("pushState");
}
