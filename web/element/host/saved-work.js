// Keeps the reader's work on an embedded puzzle or homework in the tab's storage, and restores it after a reload.
//
// The work is stored under a key that says where the element is and what its author has asked it to show, the
// "request". So elements never share their work, and a changed puzzle starts from the beginning. What is stored always
// follows what is on screen, so starting over needs no treatment of its own. Nothing is stored until something changes.

import { requestedContent } from "../api/options.js";
import { isLinkedFigure } from "../opening/address.js";
import { instances } from "./sheets.js";

const KEY_PREFIX = "raft-playground-work ";
// A change of any of these attributes opens the element's content anew.
const CONTENT_ATTRIBUTES = ["state", "example", "puzzle", "scenario", "src", "trace"];
// The events with which an action of the reader's can end.
const INPUT_EVENTS = ["click", "pointerup", "keyup", "input"];

export class SavedWork {
  #instance;
  /**
   * The request whose content is on screen. Undefined before the start, or if the content has failed to open.
   * @type {string | undefined}
   */
  #request;
  /** The requests that the element has shown since the page was loaded. */
  #shownRequests = new Set();
  /** The ID of the scenario in the `src` file, which can change while the attribute stays the same. */
  #fileId = "";
  /** The latest key. An element that has left the document can no longer work it out. */
  #key = "";
  /**
   * The work as it was last seen.
   * @type {string | undefined}
   */
  #work;
  /** @type {AbortController | undefined} */
  #listeners;

  /** @param {import("../lifecycle.js").Lifecycle} instance */
  constructor(instance) {
    this.#instance = instance;
  }

  /** Restores the stored work and keeps saving it. Call this when an embed becomes ready. */
  start() {
    const { element, detachedState } = this.#instance;
    // An element inside a playground is only the preview of a figure.
    if ([...instances].some(({ mount }) => mount?.contains(element))) return;

    // An element that is added back has resumed with its work.
    if (!detachedState) {
      this.#noteRequest();
      this.#restore();
    }

    this.#listeners = new AbortController();
    const { signal } = this.#listeners;
    const save = () => this.#save();
    for (const name of INPUT_EVENTS) element.addEventListener(name, () => setTimeout(save), { capture: true, signal });
    // A browser can discard a hidden tab without firing `pagehide`.
    document.addEventListener("visibilitychange", save, { signal });
    addEventListener("pagehide", save, { signal });
  }

  /** Saves the work one last time, before the element's playground is freed. */
  stop() {
    this.#save();
    this.#listeners?.abort();
  }

  /**
   * Call this when the content that the attributes ask for has opened or failed, before any call acts on it. The page's
   * script may be choosing the same puzzle as before a reload, so a request that is new since then gets its work back.
   * Any other starts over.
   * @param {boolean} hasOpened
   */
  onReset(hasOpened) {
    if (!this.#listeners) return;
    this.#request = undefined;
    if (!hasOpened) return;

    const isNew = !this.#shownRequests.has(requestOf(this.#instance.element));
    this.#noteRequest();
    if (isNew) this.#restore();
  }

  #noteRequest() {
    const { element, opener } = this.#instance;
    this.#request = requestOf(element);
    this.#shownRequests.add(this.#request);
    this.#fileId = requestedContent(element).src && opener.example.split("&")[0];
  }

  #restore() {
    const { playground } = this.#instance;
    if (!playground || !this.#request) return;
    const stored = read(this.#updateKey());
    if (stored) playground.restoreVisit(stored);
    this.#work = playground.work();
  }

  #save() {
    const { playground, opener } = this.#instance;
    if (!playground || !this.#request || opener.isLoading) return;
    const work = playground.work();
    if (work === this.#work) return;
    this.#work = work;
    write(this.#updateKey(), work);
  }

  #updateKey() {
    const { element } = this.#instance;
    if (element.isConnected) {
      // A link to a moment in this element is a request of its own.
      const link = isLinkedFigure(element) ? location.hash : "";
      const place = [framePath(window), location.pathname, elementPath(element)];
      this.#key = KEY_PREFIX + JSON.stringify([...place, link, this.#request, this.#fileId]);
    }
    return this.#key;
  }
}

/** @param {Element} element */
function requestOf(element) {
  const attributes = CONTENT_ATTRIBUTES.map((name) => element.getAttribute(name) ?? "");
  return [...attributes, requestedContent(/** @type {HTMLElement} */ (element)).scenario].join("\n");
}

/**
 * The element's index among those with the same request, after the indexes of any shadow hosts around it.
 * @param {Element} element
 * @returns {number[]}
 */
function elementPath(element) {
  const root = /** @type {Document | ShadowRoot} */ (element.getRootNode());
  const request = requestOf(element);
  const twins = [...root.querySelectorAll(CSS.escape(element.localName))].filter((twin) => requestOf(twin) === request);
  return [...(root instanceof ShadowRoot ? elementPath(root.host) : []), twins.indexOf(element)];
}

/**
 * The frame's index in each page around it. All of a tab's frames from one origin share their storage.
 * @param {Window} frame
 * @returns {number[]}
 */
function framePath(frame) {
  const { parent } = frame;
  if (!parent || parent === frame) return [];
  // A page from another origin reveals its frames only by index.
  const siblings = Array.from({ length: parent.length }, (_, nth) => parent[nth]);
  return [...framePath(parent), siblings.indexOf(frame)];
}

/** @param {string} key */
function read(key) {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null;
  }
}

/** @type {(key: string, work: string | undefined) => void} */
function write(key, work) {
  try {
    // If the write fails, older work must not be restored instead.
    sessionStorage.removeItem(key);
    if (work) sessionStorage.setItem(key, work);
  } catch {
    // The storage is full, or the frame is sandboxed and has none.
  }
}
