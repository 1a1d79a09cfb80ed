// Tells the program about lessons in links, and about page exits and reloads. `visits.rs` is the other end.
//
// A lesson is a teacher's list of moments, which travels in a link. A "visit" is what the full page shows. It is stored
// when the reader leaves, and restored after a reload, Back or Forward.

import { isLinkedFigure } from "./address.js";
import { entryName, storedVisit } from "./history.js";
import { instances } from "./sheets.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */

// The storage key for the name of the history entry that the reader left last. The saved visit is only restored in that
// entry. A URL cannot identify the entry, because a playing example can change the URL after a reload has begun.
// Releases up to `f6458532` did store the URL, so `wasLeftLast` accepts both.
const LEFT_AT_KEY = "raft-playground-left-at";
const LINK_ATTRIBUTES = ["state", "example", "puzzle"];

/**
 * The URL that the page was loaded with. Empty once it has been used.
 * @type {string | undefined}
 */
let arrivalUrl;
/** @type {WeakSet<Lifecycle>} */
const listening = new WeakSet();

/** Call this before opening an example, which shortens the URL. */
export function noteArrival() {
  arrivalUrl ??= location.href;
}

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
 * Called when the element becomes ready.
 * @param {Lifecycle} instance
 */
export function attachLessonListeners(instance) {
  const { element, opener } = instance;
  if (instance.isPage) handleArrival(instance);
  else openLessonIfAny(instance, linkInAttributes(element));
  if (!instance.detachedState && isLinkedFigure(element)) openFigure(element, opener);

  // A reattached element becomes ready again, but still has its listeners.
  if (listening.has(instance)) return;
  listening.add(instance);
  const observer = new MutationObserver(() => opener.openLesson(linkInAttributes(element)));
  observer.observe(element, { attributeFilter: LINK_ATTRIBUTES });
  if (instance.isPage) followPage(instance);
}

/**
 * Restores a returning reader's visit, or else opens the lesson in the URL. This happens once per page load.
 * @param {Lifecycle} instance
 */
function handleArrival(instance) {
  const hasReturned = Boolean(arrivalUrl) && isReturn();
  if (hasReturned && wasLeftLast()) instance.playground?.restoreVisit();
  else if (hasReturned && storedVisit()) instance.playground?.restoreVisit(storedVisit());
  else openLessonIfAny(instance, arrivalUrl ?? "");
  arrivalUrl = "";
}

/** @type {(instance: Lifecycle, link: string) => void} */
function openLessonIfAny({ opener }, link) {
  if (/lesson=|by=/.test(link)) opener.openLesson(link);
}

/** @param {HTMLElement} element */
const linkInAttributes = (element) => LINK_ATTRIBUTES.map((name) => element.getAttribute(name) ?? "").join(" ");

/**
 * Opens the lesson in each new URL, and stores the visit when the reader leaves.
 * @param {Lifecycle} instance
 */
function followPage(instance) {
  const { element } = instance;
  addEventListener("hashchange", ({ newURL }) => {
    if (element.isConnected) instance.opener.openLesson(newURL);
  });
  const leave = () => {
    if (element.isConnected) instance.playground?.storeVisit();
    try {
      sessionStorage.setItem(LEFT_AT_KEY, entryName() ?? location.href);
    } catch {
      // A sandboxed page has no storage, so nothing is saved.
    }
  };
  addEventListener("pagehide", leave);
  // A browser can discard a hidden tab without firing `pagehide`.
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) leave();
  });
}

/** Whether the page was loaded by a reload, Back or Forward. */
function isReturn() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return navigation?.type !== "navigate";
}

/** Whether this is the history entry at which the tab last left a playground. */
function wasLeftLast() {
  try {
    const leftAt = sessionStorage.getItem(LEFT_AT_KEY);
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
