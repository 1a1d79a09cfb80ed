// Parses links and saves the full page's state for the next visit in the URL or in local storage.
//
// A link's query string has the options, such as `?nodes=3&lang=zh`. Its fragment says what to open:
//
//     #v1.…                       a recording, as a "code"
//     #example=split-vote&step=2  a step of an example
//     #puzzle=a-tie&v1.…          a puzzle, here with a solution
//
// Links travel through mail and chat programs, so the parsers accept the usual damage.

// The reader's preferences that are saved in local storage.
export const REMEMBERED = ["theme", "lang"];
// The storage key of the reader's current tour step.
export const TOUR = "tour";

/**
 * Repairs a link that a mail or chat program has mangled with percent-encoding, `&amp;`, spaces or capital letters.
 * @param {string} text
 */
export function restored(text) {
  // Some programs encode a link twice, so decode ASCII characters once more.
  const decoded = percentDecoded(text).replace(/%[2-7][\da-f]/gi, decodeURIComponent);
  return decoded
    .replace(/&(amp;)+/gi, "&")
    .replace(/#[\s#/]*((?:example|puzzle)=[\w-]*|v\d)/gi, (_, start) => `#${start.toLowerCase()}`);
}

/**
 * Unlike `decodeURIComponent`, this accepts a stray percent sign.
 * @param {string} text
 */
export function percentDecoded(text) {
  return text.replace(/(%[\da-f]{2})+/gi, (bytes) => new URLSearchParams(`=${bytes}`).get("") ?? "");
}

// The URL fragment, without trailing punctuation from the sentence that contained the link.
function fragment() {
  return restored(location.hash).replace(/^#|[^\p{L}\d_-]+$/gu, "");
}

// The options in the query string, with their names in lowercase. A query without any `=` may have been percent-encoded
// as a whole. Other queries must not be decoded here, because their values may contain an encoded `&`.
export function query() {
  const search = location.search.includes("=")
    ? location.search.replace(/&(amp(;|%3B))+/gi, "&")
    : restored(location.search);
  return new URLSearchParams(search.replace(/[?&]\w+=/g, (name) => name.toLowerCase()));
}

// The recording code in the URL. It goes in the fragment, which can be long and is never sent to a server. Anything
// that merely looks like a code is returned too, so that the page can explain why it cannot be opened.
export function linked() {
  const code = fragment();
  const looksLikeCode = /^v\d|^example|^puzzle|&step=|\.[\w-]{8}/.test(code);
  return looksLikeCode && !linkedExample() ? code.split(/[?&]/)[0] : null;
}

// The example in the URL, as in `#example=split-vote&step=2`, optionally with a time after that step in microseconds:
// `&at=652417`. Or the puzzle, optionally with a solution's code: `#puzzle=a-tie&v1.…`.
export function linkedExample() {
  const id = /(?:^|&)(?:example|puzzle)=([^&?]+)/.exec(fragment())?.[1];
  return id ? targetIn(id, fragment()) : null;
}

// Whether the URL's recording opens with the failure table.
export function linksToTable() {
  return fragment().split("&").includes("failure-table") || query().has("failure-table");
}

/**
 * Whether the article's URL links to a moment in this element; see `link` in `links.js`.
 * @param {Element} element
 */
export function linkedFigure(element) {
  const figure = /&figure=(\d+)/.exec(location.hash)?.[1];
  return Boolean(figure) && Number(figure) === figureNumber(element);
}

/**
 * An element's number in links, from 1. Images come alive in any order, so their elements don't count.
 * @param {Element} element
 */
export const figureNumber = (element) =>
  [...document.querySelectorAll("raft-playground:not(.raft-figure > *)")].indexOf(element) + 1;

/**
 * A URL's origin, or undefined if the URL is invalid. Older browsers lack `URL.canParse`.
 * @param {string} address
 * @param {string} [base]
 */
export function originOf(address, base) {
  try {
    return new URL(address, base).origin;
  } catch {
    return undefined;
  }
}

// The folder for the playground's files, if the page names one in a `<meta>` tag.
export function namedFolder() {
  const named = document.querySelector("meta[name=raft-playground]")?.getAttribute("content");
  return named ? new URL(named.replace(/\/?$/, "/"), document.baseURI).href : undefined;
}

/**
 * The example or puzzle `id`, at the place that the link's other fields name.
 * @param {string} id
 * @param {string} link
 */
function targetIn(id, link) {
  const number = (/** @type {RegExp} */ field) => Number(field.exec(link)?.[1]) || undefined;
  return {
    id,
    step: number(/\bstep=(\d+)/i) ?? 1,
    at: number(/\bat=(\d+)/i),
    question: number(/\bquestion=(\d+)/i),
    proof: /&(v\d[\w.-]*[\w-])/.exec(link)?.[1],
  };
}

/**
 * The parameter name for a target in a link. Only examples have steps.
 * @param {string} target
 */
export const kindOf = (target) => (target.includes("&step=") ? "example" : "puzzle");

/**
 * Saves one of the reader's choices: a preference or the tour's step in local storage, and anything else in the URL.
 * @param {import("./web.js").Choice} choice
 */
export function keep([name, value]) {
  try {
    if ([...REMEMBERED, TOUR].includes(name)) {
      localStorage.setItem(`raft-playground-${name}`, value);
      // A link's language would override the reader's choice after a reload.
      if (query().has(name)) keepInAddress(name, "");
    } else {
      keepInAddress(name, value);
    }
  } catch {
    // A sandboxed page has no storage and cannot change its URL, so nothing is saved.
  }
}

/**
 * @param {string} name `recording` and `example` replace the fragment. So does `state`, but only if the fragment has a
 *   recording already. Any other name is a query parameter.
 * @param {string} value An empty value removes the parameter.
 */
function keepInAddress(name, value) {
  if (name === "state" && !linked()) return;
  if (name === "example" && !value && !linkedExample()) return;

  const address = new URL(location.href);
  if (name !== "state" && name !== "example") address.search = String(query());
  const isRecording = name === "state" || name === "recording";

  // The table belongs to the recording or example that the URL was opened with.
  const isOtherExample = name === "example" && value.split("&")[0] !== linkedExample()?.id;
  if ((isRecording || isOtherExample) && address.searchParams.has("failure-table")) {
    address.searchParams.delete("failure-table");
  }

  if (isRecording) address.hash = value;
  else if (name === "example") address.hash = value && `${kindOf(value)}=${value}`;
  else if (value) address.searchParams.set(name, value);
  else address.searchParams.delete(name);

  // Safari limits how often the address can be replaced.
  if (address.href !== location.href) history.replaceState(history.state, "", address);
}

/** @param {string} name */
export function remembered(name) {
  try {
    return localStorage.getItem(`raft-playground-${name}`);
  } catch {
    return null;
  }
}

/**
 * Finds the example or recording code in a text, which can be a link, a bare code, or a file containing either.
 * @param {string} text
 * @returns {{ example?: import("./web.js").Target, code?: string }}
 */
export function parseLink(text) {
  const plain = restored(text);
  const [link, id] = /#(?:example|puzzle)=((?:s\d+\.)?[\w-]+)\S*/.exec(plain) ?? [];
  return link ? { example: targetIn(id, link) } : { code: /\bv\d+\.[\w-]{8,}/.exec(plain)?.[0] };
}
