// Works out what an element starts with, from its attributes and, on the full page, from the URL and local storage.

import { linkedExample, linkedRecording, queryOptions } from "./address.js";
import { attributesWith } from "./attributes.js";
import { CLUSTER_OPTIONS, COMMIT, VERSION } from "./built.js";
import { PREFERENCE_KEYS, TOUR_KEY, loadChoice } from "./choices.js";
import { themeAround } from "./host-colors.js";
import { parseLink } from "./link-parser.js";
import { followsPage } from "./theme.js";

// The options in the full page's query string, apart from the language.
const QUERY_OPTIONS = ["seed", "names", ...CLUSTER_OPTIONS];

/**
 * The object that `page/options.rs` parses.
 * @param {HTMLElement} element
 * @param {string} seed Used if the author gives none.
 */
export function readOptions(element, seed) {
  const fullPage = element.hasAttribute("full-page");
  /** @type {Record<string, string>} */
  const options = {};
  /** @type {(name: string, value: string | null | undefined) => void} */
  const override = (name, value) => {
    if (value?.trim()) options[name] = value;
  };

  for (const name of attributesWith("isOption")) override(name, element.getAttribute(name));
  const { code, example } = requestedContent(element);
  if (example) delete options.state;
  override("state", code);

  if (fullPage) {
    // Only the full page reads its URL and local storage; an embed never does.
    for (const name of [...PREFERENCE_KEYS, TOUR_KEY]) override(name, loadChoice(name));
    for (const name of ["lang", ...QUERY_OPTIONS]) override(name, queryOptions().get(name));
    override("state", linkedRecording());
  } else {
    // The element can be moved before its history is worth saving. A fixed seed gives it the same history afterwards.
    options.seed ??= seed;
    if (followsPage(element)) options.theme = themeAround(element);
  }

  return Object.assign(options, {
    languages: preferredLanguages(element),
    autoplay: element.hasAttribute("autoplay"),
    readonly: element.hasAttribute("readonly"),
    fullPage,
    version: COMMIT ? `${VERSION} (${COMMIT})` : VERSION,
    plainAddress: fullPage && !asksForHistory(element),
  });
}

/**
 * Whether the full page's URL or attributes say what to show.
 * @param {HTMLElement} element
 */
function asksForHistory(element) {
  const inQuery = [...QUERY_OPTIONS, "trace", "failure-table"].some((name) => queryOptions().has(name));
  const inFragment = Boolean(linkedRecording() || linkedExample());
  const inAttributes = attributesWith("choosesHistory").some((name) => element.hasAttribute(name));
  return inQuery || inFragment || inAttributes;
}

/**
 * The specific history, if any, requested by the attributes or by an inline scenario.
 * @param {HTMLElement} element
 */
export function requestedContent(element) {
  const attribute = (/** @type {string} */ name) => element.getAttribute(name) ?? "";
  const state = attribute("state");
  // Either an ID or a whole link.
  const example = attribute("puzzle") || attribute("example");
  const link = example ? `#example=${example.replace(/^.*#\w+=/, "")}` : state;
  const text = element.getAttribute("scenario") ?? element.querySelector("script[type='text/x-raft']")?.textContent;
  return {
    trace: attribute("trace"),
    src: state ? "" : attribute("src").trim(),
    scenario: state ? "" : stripIndentation(text ?? ""),
    ...parseLink(link),
  };
}

/**
 * Strips the indentation that only serves to line a text up with the surrounding HTML.
 * @param {string} text
 */
function stripIndentation(text) {
  // If the text starts with a line break, the first line after it decides how much to strip from every line.
  const [, indentation] = /^\s*\n([ \t]*)/.exec(text) ?? ["", ""];
  return text.replaceAll(`\n${indentation}`, "\n").trim();
}

/** @param {HTMLElement} element */
function preferredLanguages(element) {
  const around = element.parentElement?.closest("[lang]")?.getAttribute("lang");
  const first = element.hasAttribute("full-page") ? loadChoice("lang") : around;
  return first ? [first, ...navigator.languages] : [...navigator.languages];
}
