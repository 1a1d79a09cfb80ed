// Saves the reader's choices on the full page, so that they survive a reload.
//
// Preferences and the tour's step go into local storage. Everything else describes what the page shows, and goes into
// the URL: the open example or recording (an encoded history) into its fragment, and options into its query.

import { linkedExample, linkedRecording, queryOptions } from "../opening/address.js";
import { targetKind } from "../opening/link-parser.js";

// The reader's preferences that are saved in local storage.
export const PREFERENCE_KEYS = ["theme", "lang"];

// The storage key of the reader's current tour step.
export const TOUR_KEY = "tour";

/**
 * Saves one of the reader's choices: a preference or the tour's step in local storage, and anything else in the URL.
 * @param {import("../web.js").Choice} choice
 */
export function saveChoice([name, value]) {
  try {
    if ([...PREFERENCE_KEYS, TOUR_KEY].includes(name)) {
      localStorage.setItem(`raft-playground-${name}`, value);
      // A link's language would override the reader's choice after a reload.
      if (queryOptions().has(name)) saveQueryOption(name, "");
    } else if (name === "example") {
      saveExample(value);
    } else if (name === "recording") {
      saveRecording(addressWithRepairedQuery(), value);
    } else if (name === "state") {
      // The cluster's state updates or clears a recording that is in the URL, but never adds one.
      if (linkedRecording()) saveRecording(new URL(location.href), value);
    } else {
      saveQueryOption(name, value);
    }
  } catch {
    // A sandboxed page has no storage and cannot change its URL, so nothing is saved.
  }
}

/**
 * Reads a choice from local storage. Returns null if it is missing or the page has no storage.
 * @param {string} name
 */
export function loadChoice(name) {
  try {
    return localStorage.getItem(`raft-playground-${name}`);
  } catch {
    return null;
  }
}

/** @param {string} target An example (`split-vote&step=2`), a puzzle (`a-tie`), or "" if it has been closed. */
function saveExample(target) {
  // Closing an example must not clear a fragment that holds something else.
  if (!target && !linkedExample()) return;

  const address = new URL(location.href);
  const [id] = target.split("&");
  if (id !== linkedExample()?.id) removeFailureTable(address);
  address.hash = target ? `${targetKind(target)}=${target}` : "";
  replaceAddress(address);
}

/**
 * @param {URL} address
 * @param {string} code The encoded recording, or "" to remove it.
 */
function saveRecording(address, code) {
  removeFailureTable(address);
  address.hash = code;
  replaceAddress(address);
}

/**
 * @param {string} name
 * @param {string} value An empty value removes the option.
 */
function saveQueryOption(name, value) {
  const address = addressWithRepairedQuery();
  if (value) address.searchParams.set(name, value);
  else address.searchParams.delete(name);
  replaceAddress(address);
}

/** The page's URL, with its options' names in lowercase and any stray escaping undone. */
function addressWithRepairedQuery() {
  const address = new URL(location.href);
  address.search = String(queryOptions());
  return address;
}

/**
 * Removes `?failure-table`, which applies only to the recording or example that the URL was opened with.
 * @param {URL} address
 */
function removeFailureTable({ searchParams }) {
  // Even deleting a missing option would encode the query anew.
  if (searchParams.has("failure-table")) searchParams.delete("failure-table");
}

const FORMER_URLS_MAX = 4;
/**
 * The page's last few URLs before the current one, newest first.
 * @type {string[]}
 */
export const formerUrls = [];

/** @param {URL} address */
function replaceAddress(address) {
  // Safari limits how often the address can be replaced.
  if (address.href === location.href) return;
  formerUrls.unshift(location.href);
  formerUrls.splice(FORMER_URLS_MAX);
  history.replaceState(history.state, "", address);
}
