// Watches the URL, the element's attributes and the page's life cycle on behalf of the WebAssembly program
// (`visits.rs`), in order to:
//
// - Open lessons. A lesson is a teacher's list of examples, puzzles and recordings, encoded in a link. The full page
//   finds that link in its URL, and an embedded playground in its attributes.
// - Save the full page's state (a "visit") when the reader leaves, and restore it after a reload, Back or Forward.
// - Follow a link to one of an article's embedded playgrounds (`&figure=2`).

import { isLinkedFigure } from "./address.js";
import { entryName, storedVisit } from "./history.js";
import { instances } from "./sheets.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

// The storage key for the name of the browser history entry that the reader left last. The program's latest saved visit
// belongs to that entry. The URL is only a fallback for the name, because a playing example can change the URL after a
// reload has begun.
const LEFT_AT_KEY = "raft-playground-left-at";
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
 * Opens what the URL or the attributes link to, and watches them for changes. Called when the element becomes ready.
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
  const observer = new MutationObserver(() => opener.openLesson(linkInAttributes(element)));
  observer.observe(element, { attributeFilter: LINK_ATTRIBUTES });
  if (instance.isPage) watchFullPage(instance);
}

/**
 * Restores a returning reader's visit, or else opens the lesson in the URL. This happens once per page load.
 * @param {Lifecycle} instance
 */
function handleArrival(instance) {
  const hasReturned = Boolean(arrivalUrl) && isReloadOrBackForward();
  if (hasReturned && isLastLeftEntry()) {
    // Without an argument, the program restores the visit that it saved last.
    instance.playground?.restoreVisit();
  } else if (hasReturned && storedVisit()) {
    // This is an older history entry, whose visit `history.js` has kept.
    instance.playground?.restoreVisit(storedVisit());
  } else {
    openLessonIfAny(instance, arrivalUrl ?? "");
  }
  arrivalUrl = "";
}

/** @type {(instance: Lifecycle, link: string) => void} */
function openLessonIfAny({ opener }, link) {
  if (LESSON_FIELDS.test(link)) opener.openLesson(link);
}

/** @param {HTMLElement} element */
const linkInAttributes = (element) => LINK_ATTRIBUTES.map((name) => element.getAttribute(name) ?? "").join(" ");

/**
 * Opens the lesson in each new URL, and stores the visit when the reader leaves.
 * @param {Lifecycle} instance
 */
function watchFullPage(instance) {
  const { element } = instance;
  addEventListener("hashchange", ({ newURL }) => {
    if (element.isConnected) instance.opener.openLesson(newURL);
  });
  const saveVisit = () => {
    if (element.isConnected) instance.playground?.storeVisit();
    try {
      sessionStorage.setItem(LEFT_AT_KEY, entryName() ?? location.href);
    } catch {
      // A sandboxed page has no storage, so nothing is saved.
    }
  };
  addEventListener("pagehide", saveVisit);
  // A browser can discard a hidden tab without firing `pagehide`.
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) saveVisit();
  });
}

function isReloadOrBackForward() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return navigation?.type !== "navigate";
}

/** Whether this is the history entry at which the tab last left a playground. */
function isLastLeftEntry() {
  try {
    const leftAt = sessionStorage.getItem(LEFT_AT_KEY);
    // Older releases always stored the URL.
    return leftAt === entryName() || leftAt === arrivalUrl;
  } catch {
    return false;
  }
}

/**
 * Opens the moment that an article's URL specifies for one of its playgrounds.
 * @param {HTMLElement} element
 * @param {Lifecycle["opener"]} opener
 */
function openFigure(element, opener) {
  if (opener.tryOpenLink(location.hash)) element.scrollIntoView({ block: "center" });
}
