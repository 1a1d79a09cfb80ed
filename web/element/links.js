// The link to what an element shows, and the HTML that shows the same in another page.

import { kindOf, namedFolder } from "./address.js";
import { folder } from "./loader.js";

/** @typedef {import("./element.js").RaftPlayground} Element */

// `cargo xtask package --page` puts an address here, and `cargo xtask site` the path of the one file.
const GIVEN_PAGE = "<page>";

/** Then the page is also the frame, and there is no script to link to. */
const isOneFile = GIVEN_PAGE.startsWith("/");

/** The page to which links lead. A bundle may have none. */
export const pageAddress = () => namedFolder() ?? (GIVEN_PAGE.startsWith("<") ? folder : new URL(GIVEN_PAGE, location.href).href);

/**
 * The link to a trace, to a step of an example if the element shows exactly that, or else to this moment. Without a page it
 * leads to the element itself.
 * @param {Element} element
 * @param {string} example
 * @param {string} [trace] its address
 */
export function link(element, example, trace) {
  const [page, here] = [pageAddress(), location.href.split("#")[0]];
  if (trace?.includes("#trace=")) return page ? page + trace.slice(trace.indexOf("#trace=")) : here;
  if (trace) return page ? `${page}?trace=${encodeURIComponent(new URL(trace, document.baseURI).href)}` : here;
  return page ? page + moment(element, example) : `${here}${moment(element, example)}&figure=${figure(element)}`;
}

/**
 * The link that has the open trace in it; empty if the trace is too long for that.
 * @param {import("./opener.js").Opener} opener
 */
export const traceLink = ({ traceCode }) => (traceCode ? `${pageAddress() ?? location.href.split("#")[0]}#trace=${traceCode}` : "");

/**
 * @param {Element} element
 * @param {string} example
 */
const moment = (element, example) => `#${example ? `${kindOf(example)}=${example}` : element.getState()}${task(element)}`;

/**
 * Homework travels with whatever has become of its cluster.
 * @param {Element} element
 */
const task = (element) => element.snapshot().task ?? "";

/**
 * @param {Element} _element
 * @param {string} lesson with its first moment
 */
export const lessonLink = (_element, lesson) => `${pageAddress() ?? location.href.split("#")[0]}#${lesson}`;

/** @param {Element} element */
const figure = (element) => [...document.querySelectorAll("raft-playground")].indexOf(element) + 1;

/** @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;");

/**
 * @param {Element} element
 * @param {string} example
 */
function frame(element, example) {
  const address = `${isOneFile ? pageAddress() : new URL("embed.html", pageAddress())}?lang=${element.snapshot().lang}${moment(element, example)}`;
  return `<iframe src="${escaped(address)}" title="Raft Playground" width="100%" height="424" frameborder="0" loading="lazy"></iframe>`;
}

/**
 * @param {Element} element
 * @param {string} example
 */
function tag(element, example) {
  const history = example ? `${kindOf(example)}="${escaped(example)}` : `state="${element.getState()}`;
  return `<script type="module" src="${new URL("raft-playground.js", pageAddress())}"></script>\n` +
    `<raft-playground ${history}${escaped(task(element))}" lang="${element.snapshot().lang}"></raft-playground>`;
}

/**
 * What the menu "Share" copies.
 * @type {Record<string, (element: Element, example: string) => string>}
 */
export const texts = { link, lesson: lessonLink, frame, element: isOneFile ? frame : tag };
