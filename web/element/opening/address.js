// Reads what the page's own URL asks for.
//
// A link's query string has the options, such as `?nodes=3&lang=zh`. Its fragment says what to open:
//
//     #v1.…                       a recording, as a "code"
//     #example=split-vote&step=2  a step of an example
//     #puzzle=a-tie&v1.…          a puzzle, here with a solution
//
// `link-parser.js` repairs and parses links from any source, and `choices.js` writes to the URL.

import { parseTarget, repairLink } from "./link-parser.js";

/** An `&` that has been escaped for HTML once or more, and perhaps percent-encoded afterwards. */
const ESCAPED_AMPERSAND = /&(amp(;|%3B))+/gi;
const OPTION_NAME = /[?&]\w+=/g;
/** Any recognizable piece of one of our fragments. */
const PIECE_OF_LINK = /^v\d|^example|^puzzle|&step=|\.[\w-]{8}/;
/** Captures the ID of an example or a puzzle. */
const EXAMPLE_FIELD = /(?:^|&)(?:example|puzzle)=([^&?]+)/;

// The URL fragment, without trailing punctuation from the sentence that contained the link.
function cleanFragment() {
  // Not at the top level: a browser without `\p` must still load this script, to learn that it is unsupported.
  const hashAndPunctuation = /^#|[^\p{L}\d_-]+$/gu;
  return repairLink(location.hash).replace(hashAndPunctuation, "");
}

// The options in the query string, with their names in lowercase. A query without any `=` may have been percent-encoded
// as a whole. Other queries must not be decoded here, because their values may contain an encoded `&`.
export function queryOptions() {
  const search = location.search.includes("=")
    ? location.search.replace(ESCAPED_AMPERSAND, "&")
    : repairLink(location.search);
  return new URLSearchParams(search.replace(OPTION_NAME, (name) => name.toLowerCase()));
}

// The recording code in the URL. It goes in the fragment, which can be long and is never sent to a server. Anything
// that merely looks like a code is returned too, so that the page can explain why it cannot be opened.
export function linkedRecording() {
  const code = cleanFragment();
  const looksLikeCode = PIECE_OF_LINK.test(code);
  return looksLikeCode && !linkedExample() ? code.split(/[?&]/)[0] : null;
}

// The example in the URL, as in `#example=split-vote&step=2`, optionally with a time after that step in microseconds:
// `&at=652417`. Or the puzzle, optionally with a solution's code: `#puzzle=a-tie&v1.…`.
export function linkedExample() {
  const id = EXAMPLE_FIELD.exec(cleanFragment())?.[1];
  return id ? parseTarget(id, cleanFragment()) : null;
}

// Whether the URL opens the editor on a new figure.
export const linksToNewFigure = () => cleanFragment() === "figure";

// Whether the URL's recording opens with the failure table.
export function linksToTable() {
  return cleanFragment().split("&").includes("failure-table") || queryOptions().has("failure-table");
}

/**
 * Whether the article's URL links to a moment in this element; see `clusterLink` in `links.js`.
 * @param {Element} element
 */
export function isLinkedFigure(element) {
  const figure = /&figure=(\d+)/.exec(location.hash)?.[1];
  return Boolean(figure) && Number(figure) === figureNumber(element);
}

/**
 * An element's position among the page's playgrounds, from 1, as in `&figure=2`. Elements that replace images are
 * created in no fixed order, so they are not counted and get 0.
 * @param {Element} element
 */
export const figureNumber = (element) =>
  [...document.querySelectorAll("raft-playground:not(.raft-figure > *)")].indexOf(element) + 1;

// The folder for the playground's files, if the page names one in a `<meta>` tag.
export function folderFromMeta() {
  const named = document.querySelector("meta[name=raft-playground]")?.getAttribute("content");
  return named ? new URL(named.replace(/\/?$/, "/"), document.baseURI).href : undefined;
}
