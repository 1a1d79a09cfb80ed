// Watches the URL and the element's attributes on behalf of the WebAssembly program (`visits.rs`), in order to:
//
// - Open lessons. A lesson is a teacher's list of examples, puzzles and recordings, encoded in a link. The full page
//   finds that link in its URL, and an embedded playground in its attributes. A restored visit has its own lesson.
// - Follow a link to one of an article's embedded playgrounds (`&figure=2`).

import { isLinkedFigure } from "../opening/address.js";
import { linkInAttributes } from "../opening/link-parser.js";
import { keepSavingVisit, restoreVisit } from "./reloads.js";
import { instances } from "../host/sheets.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

// A link's fields for a lesson, and for a student's name and answer.
const LESSON_FIELDS = /lesson=|by=/;

/**
 * The URL that the page was loaded with. Undefined until `noteArrival`, and empty after `handleArrival`.
 * @type {string | undefined}
 */
let arrivalUrl;

/** Remembers the original URL. Call this before opening an example, which rewrites the URL. */
export function noteArrival() {
  arrivalUrl ??= location.href;
}

// Follows links to figures within an article. Outside a browser, there is no `addEventListener`.
globalThis.addEventListener?.("hashchange", () => {
  for (const { element, opener } of instances) {
    if (isLinkedFigure(element)) {
      element.ready.then(
        () => openFigure(element, opener),
        // An element that fails to start shows the error itself.
        () => {},
      );
    }
  }
});

/**
 * Opens what the URL or the attributes link to, and watches the URL for changes. Called when the element becomes ready.
 * @param {Lifecycle} instance
 */
export function attachLessonListeners(instance) {
  const { element, opener } = instance;
  // A reattached element has resumed from its saved state, and still has its listeners.
  if (instance.detachedState) return;
  if (instance.isPage) handleArrival(instance);
  else openLessonInAttributes(instance);
  if (isLinkedFigure(element)) openFigure(element, opener);
  if (instance.isPage) watchFullPage(instance);
}

/** @param {Lifecycle} instance */
export function openLessonInAttributes(instance) {
  openLessonIfAny(instance, linkInAttributes(instance.element));
}

/**
 * Restores a returning reader's visit, or else opens the lesson in the URL. This happens once per page load.
 * @param {Lifecycle} instance
 */
function handleArrival(instance) {
  if (arrivalUrl && !restoreVisit(instance, arrivalUrl)) openLessonIfAny(instance, arrivalUrl);
  arrivalUrl = "";
}

/** @type {(instance: Lifecycle, link: string) => void} */
function openLessonIfAny({ opener }, link) {
  if (LESSON_FIELDS.test(link)) opener.openLesson(link);
}

/**
 * Opens the lesson in each new URL, and keeps the visit saved.
 * @param {Lifecycle} instance
 */
function watchFullPage(instance) {
  const { element } = instance;
  addEventListener("hashchange", ({ newURL }) => {
    if (element.isConnected) instance.opener.openLesson(newURL);
  });
  keepSavingVisit(instance);
}

/**
 * Opens the moment that an article's URL specifies for one of its playgrounds.
 * @param {HTMLElement} element
 * @param {Lifecycle["opener"]} opener
 */
function openFigure(element, opener) {
  if (opener.tryOpenLink(location.hash)) element.scrollIntoView({ block: "center" });
}
