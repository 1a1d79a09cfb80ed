// Saves the reader's choices on the full page, so that they survive a reload.
//
// Preferences and the tour's step go into local storage. Everything else describes what the page shows, and goes into
// the URL.

import { linkedExample, linkedRecording, queryOptions } from "./address.js";
import { targetKind } from "./link-parser.js";

// The reader's preferences that are saved in local storage.
export const PREFERENCE_KEYS = ["theme", "lang"];

// The storage key of the reader's current tour step.
export const TOUR_KEY = "tour";

/**
 * Saves one of the reader's choices: a preference or the tour's step in local storage, and anything else in the URL.
 * @param {import("./web.js").Choice} choice
 */
export function saveChoice([name, value]) {
  try {
    if ([...PREFERENCE_KEYS, TOUR_KEY].includes(name)) {
      localStorage.setItem(`raft-playground-${name}`, value);
      // A link's language would override the reader's choice after a reload.
      if (queryOptions().has(name)) saveInUrl(name, "");
    } else {
      saveInUrl(name, value);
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

/**
 * @param {string} name `recording` and `example` replace the fragment. So does `state`, but only if the fragment has a
 *   recording already. Any other name is a query parameter.
 * @param {string} value An empty value removes the parameter.
 */
function saveInUrl(name, value) {
  if (name === "state" && !linkedRecording()) return;
  // Closing an example must not clear a fragment that holds something else.
  if (name === "example" && !value && !linkedExample()) return;

  const address = new URL(location.href);
  if (name !== "state" && name !== "example") address.search = String(queryOptions());
  const isRecording = name === "state" || name === "recording";

  // `?failure-table` applies only to the recording or example that the URL was opened with.
  const isOtherExample = name === "example" && value.split("&")[0] !== linkedExample()?.id;
  if ((isRecording || isOtherExample) && address.searchParams.has("failure-table")) {
    address.searchParams.delete("failure-table");
  }

  if (isRecording) address.hash = value;
  else if (name === "example") address.hash = value && `${targetKind(value)}=${value}`;
  else if (value) address.searchParams.set(name, value);
  else address.searchParams.delete(name);

  // Safari limits how often the address can be replaced.
  if (address.href !== location.href) history.replaceState(history.state, "", address);
}
