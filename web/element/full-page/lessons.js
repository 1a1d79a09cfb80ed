// Watches the URL and the element's attributes on behalf of the WebAssembly program (`visits.rs`), in order to:
//
// - Open lessons. A lesson is a teacher's list of examples, puzzles and recordings, encoded in a link. The full page
//   finds that link in its URL, and an embedded playground in its attributes. A restored visit has its own lesson.
// - Follow a link to one of an article's embedded playgrounds (`&figure=2`).

import { isLinkedFigure } from "../opening/address.js";
import { keepSavingVisit, restoreVisit } from "./reloads.js";
import { instances } from "../host/sheets.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

// The attributes that can hold a link.
const LINK_ATTRIBUTES = ["state", "example", "puzzle"];
// A link's fields for a lesson, and for a student's name and answer.
const LESSON_FIELDS = /lesson=|by=/;

/**
 * The URL that the page was loaded with. Undefined until `noteArrival`, and empty after `handleArrival`.
 * @type {string | undefined}
 */
let arrivalUrl;
/** @type {WeakSet<Lifecycle>} */
const instancesWithListeners = new WeakSet();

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
  if (instance.isPage) handleArrival(instance);
  else openLessonIfAny(instance, linkInAttributes(element));
  // A reattached element resumes from its saved state instead of following the URL again.
  if (!instance.detachedState && isLinkedFigure(element)) openFigure(element, opener);

  // A reattached element becomes ready again, but still has its listeners.
  if (instancesWithListeners.has(instance)) return;
  instancesWithListeners.add(instance);
  if (instance.isPage) watchFullPage(instance);
}

/**
 * Opens the lesson in the attributes, if the one that has changed can hold a link.
 * @type {(instance: Lifecycle, name: string) => void}
 */
export function followLessonAttribute({ element, opener }, name) {
  if (LINK_ATTRIBUTES.includes(name)) opener.openLesson(linkInAttributes(element));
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

/** @param {HTMLElement} element */
const linkInAttributes = (element) => LINK_ATTRIBUTES.map((name) => element.getAttribute(name) ?? "").join(" ");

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
