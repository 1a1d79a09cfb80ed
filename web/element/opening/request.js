// A "request" is what the attributes ask the element to show, as of one call. The attributes themselves may have
// changed again by the time that call gets its turn.

import { playsOpening, requestedContent } from "../api/options.js";
import { readStart } from "./start.js";

/** @typedef {ReturnType<typeof readRequest>} Request */

/** @param {HTMLElement} element */
export function readRequest(element) {
  return {
    content: requestedContent(element),
    state: element.getAttribute("state"),
    seed: element.getAttribute("seed") ?? "",
    playsOpening: playsOpening(element),
    start: readStart(element),
    /** Whether the content has opened, has failed to open, or has been given up. */
    isOver: false,
  };
}
