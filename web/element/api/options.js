// Works out what an element starts with, from its attributes and, on the full page, from the URL and local storage.
//
// The "full page" is the playground's own site, as opposed to an element embedded in someone else's page. There, the
// URL overrides the stored preferences, which override the attributes. A "history" is a run of the cluster, and a
// "code" is a recorded history as text, which the `state` option holds.

import { linkedExample, linkedRecording, queryOptions } from "../opening/address.js";
import { attributesWith } from "./attributes.js";
import { CLUSTER_OPTIONS, COMMIT, VERSION } from "../built.js";
import { PREFERENCE_KEYS, TOUR_KEY, loadChoice } from "../full-page/choices.js";
import { themeAround } from "../host/host-colors.js";
import { parseLink } from "../opening/link-parser.js";
import { followsPage } from "../host/theme.js";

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
  /**
   * Sets an option, unless the value is missing or blank.
   * @type {(name: string, value: string | null | undefined) => void}
   */
  const override = (name, value) => {
    if (value?.trim()) options[name] = value;
  };

  for (const name of attributesWith("isOption")) override(name, element.getAttribute(name));

  // The `state` attribute can hold a whole link. Pass on only its code, or nothing if an example is to be opened.
  const { code, example, trace, src, scenario } = requestedContent(element);
  if (example) delete options.state;
  override("state", code);
  // Such content can bring the names that the highlight uses, so the opener applies it later.
  if (example || trace || src || scenario) delete options.highlight;

  if (fullPage) {
    // Only the full page reads its URL and local storage; an embed never does.
    for (const name of [...PREFERENCE_KEYS, TOUR_KEY]) override(name, loadChoice(name));
    for (const name of ["lang", ...QUERY_OPTIONS]) override(name, queryOptions().get(name));
    override("state", linkedRecording());
  } else {
    // An element that is removed and reattached may start over. The same seed then gives it the same history.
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
    playsOpening: playsOpening(element),
  });
}

/**
 * Whether an embed plays by itself, and its author has chosen no history. The program then plays its opening, unless
 * the cluster has zones or a workload.
 * @param {HTMLElement} element
 */
export function playsOpening(element) {
  const choosesHistory = ["seed", "at"].some((name) => element.getAttribute(name)?.trim()) || hasContent(element);
  return element.hasAttribute("autoplay") && !element.hasAttribute("full-page") && !choosesHistory;
}

/**
 * Whether the element will show the usual picture of a new cluster with five servers.
 * @param {HTMLElement} element
 */
export function isDefaultCluster(element) {
  const attribute = (/** @type {string} */ name) => element.getAttribute(name)?.trim() ?? "";
  const looksUsual = !["zones", "show", "layers", "names"].some(attribute);
  return looksUsual && ["", "5"].includes(attribute("nodes")) && !hasContent(element);
}

/**
 * Whether the element has something to open, instead of starting a new cluster.
 * @param {HTMLElement} element
 */
function hasContent(element) {
  const { trace, example, src, scenario } = requestedContent(element);
  return Boolean(trace || example || src || scenario || element.getAttribute("state")?.trim());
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
 * The specific history, if any, requested by the attributes or by an inline scenario. `puzzle` overrides
 * `example`, and both override `state`, which in turn overrides a scenario.
 * @param {HTMLElement} element
 */
export function requestedContent(element) {
  const attribute = (/** @type {string} */ name) => element.getAttribute(name) ?? "";
  const state = attribute("state");
  // Either an ID, such as `split-vote`, or a whole link, such as `https://…#example=split-vote`.
  const example = attribute("puzzle") || attribute("example");
  const exampleId = example.replace(/^.*#\w+=/, "");
  const link = example ? `#example=${exampleId}` : state;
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

/**
 * Language tags, best first: the reader's stored choice (full page) or the host page's language (embed), and then the
 * browser's languages.
 * @param {HTMLElement} element
 */
function preferredLanguages(element) {
  const hostLanguage = element.parentElement?.closest("[lang]")?.getAttribute("lang");
  const first = element.hasAttribute("full-page") ? loadChoice("lang") : hostLanguage;
  return first ? [first, ...navigator.languages] : [...navigator.languages];
}
