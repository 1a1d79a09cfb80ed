// Builds the link to an element's current state, and the HTML that embeds that state in another page.
//
// Throughout this file, `example` is the open example with its step (`split-vote&step=2`) or the open puzzle. If it is
// empty, the link carries the cluster's whole recording instead. A link therefore looks like one of these:
//
//     PAGE#example=split-vote&step=2    a step of an example
//     PAGE?names=east#v1.…              a recording, optionally with the servers' names
//     PAGE?trace=URL, PAGE#trace=…      a trace, which is another Raft implementation's event log
//
// A custom puzzle's ID is its whole script. Unless `keepsSolution` is set, a link has the ID of the same puzzle without
// the author's solution.
//
// The "failure table" shows which outages a cluster survives. A link opens it with the flag `failure-table`.

import { SUMMARY } from "../api/summary.js";
import { figureNumber, folderFromMeta, queryOptions } from "../opening/address.js";
import { originOf, targetKind } from "../opening/link-parser.js";
import { folder } from "../loading/loader.js";
import { loadedProgram } from "../loading/program.js";

/** @typedef {import("../element.js").RaftPlayground} Element */

/**
 * What a link opens.
 * @typedef {object} Subject
 * @property {string} example
 * @property {string} task The suffix that keeps a homework task and the student's name attached, however the cluster
 *   has changed.
 */

// `cargo xtask package --page` replaces this with a URL, and `cargo xtask site` with the single-file build's path.
const CONFIGURED_PAGE = "<page>";

/** In the single-file build, iframes load the page itself, because there is no `embed.html` or separate script. */
const isOneFile = CONFIGURED_PAGE.startsWith("/");

/** The URL of the full playground, which links point to. A site that bundles our scripts itself may have none. */
export function pageAddress() {
  const isPlaceholder = CONFIGURED_PAGE.startsWith("<");
  return folderFromMeta() ?? (isPlaceholder ? folder : new URL(CONFIGURED_PAGE, location.href).href);
}

const hostPageAddress = () => location.href.split("#")[0];

/**
 * What a link to `example` opens. Without the solution, a step of that solution becomes the puzzle's start.
 * @param {Element} element
 * @param {string} example
 * @param {boolean} keepsSolution
 * @returns {Subject}
 */
export function subjectOf(element, example, keepsSolution) {
  const task = element[SUMMARY]().task ?? "";
  if (keepsSolution) return { example, task };

  const target = example && withoutSolutions(element, `${targetKind(example)}=${example}`);
  return { example: target.slice(target.indexOf("=") + 1), task: task && withoutSolutions(element, task) };
}

/**
 * A link's fragment, or its task's suffix, without the solution of any custom puzzle.
 * @type {(element: Element, fragment: string) => string}
 */
export const withoutSolutions = (element, fragment) =>
  loadedProgram.withoutScriptedSolutions(fragment, element[SUMMARY]().names.join(", "));

/**
 * The link to whatever an element shows: its trace, or else its cluster.
 * @param {import("../lifecycle.js").Lifecycle} instance
 * @param {string} example
 */
export function currentLink({ element, opener }, example, keepsSolution = false) {
  if (opener.hasTrace) return traceLink(opener);
  return clusterLink(element, subjectOf(element, example, keepsSolution));
}

/**
 * The link to the example, or else to the cluster's current moment. If the site has no full playground, the link
 * points to this element on the host page.
 * @param {Element} element
 * @param {Subject} subject
 * @param {boolean} opensTable Whether the link opens the failure table.
 */
export function clusterLink(element, subject, opensTable = showsFailureTable(element)) {
  const page = pageAddress();
  if (!page) return `${hostPageAddress()}${fragmentOf(element, subject)}&figure=${figureNumber(element)}`;

  const names = namesOption("?", serverNames(element, subject.example));
  const table = !subject.example && opensTable ? "&failure-table" : "";
  return page + names + fragmentOf(element, subject) + table;
}

/**
 * The link to the open trace, which embeds its events. If they are too long for that, it names the trace's URL. Empty
 * if the page cannot fetch that either.
 * @param {import("../opening/opener.js").Opener} opener
 */
export function traceLink({ traceCode, traceUrl }) {
  const page = pageAddress();
  if (!page) return hostPageAddress();
  if (traceCode) return fragmentLink(`trace=${traceCode}`);
  const url = traceUrl && new URL(traceUrl, document.baseURI);
  return url && url.origin === originOf(page) ? `${page}?trace=${encodeURIComponent(url.href)}` : "";
}

/**
 * The part of a link from `#` on: the example, the puzzle or the encoded recording, followed by any homework task.
 * @param {Element} element
 * @param {Subject} subject
 */
function fragmentOf(element, { example, task }) {
  const target = example ? `${targetKind(example)}=${example}` : element.getState();
  return `#${target}${task}`;
}

/** @param {string} fragment what the page should open, such as a lesson and its first moment */
export const fragmentLink = (fragment) => `${pageAddress() ?? hostPageAddress()}#${fragment}`;

/**
 * The link to the failure table. It spells out the cluster, so that people can read and edit it.
 * @param {Element} element
 * @param {string} options The cluster's options, as an unescaped query string. Empty if only a recording can hold them.
 */
function tableLink(element, options) {
  if (pageAddress() && options) return `${pageAddress()}?${encodeURI(options)}`;
  return clusterLink(element, subjectOf(element, "", false));
}

/**
 * The names that a link has to carry. An example brings its own, but a recording has none.
 * @param {Element} element
 * @param {string} example
 */
function serverNames(element, example) {
  const namesInUrl = element.hasAttribute("full-page") && queryOptions().get("names");
  const explicitNames = namesInUrl || element.getAttribute("names");
  if (explicitNames) return explicitNames;
  return example ? "" : element[SUMMARY]().names.join(", ");
}

/**
 * The `names` option of a query string, or an empty string if there are no names.
 * @param {"?" | "&"} separator
 * @param {string} names
 */
const namesOption = (separator, names) => (names ? `${separator}names=${encodeURIComponent(names)}` : "");

/** @param {Element} element */
const showsFailureTable = (element) => Boolean(element.shadowRoot?.querySelector(".failures"));

/** @param {string} text */
const escapeAmpersands = (text) => text.replaceAll("&", "&amp;");

/**
 * The height of a copied iframe in pixels. `crates/playground-assets/src/sizes.rs` derives it from the layout's own
 * sizes, and declares it in the element's style sheet.
 * @param {Element} element
 * @param {"example" | "puzzle" | "failure-table"} layout
 */
function frameHeight(element, layout) {
  return parseFloat(getComputedStyle(element).getPropertyValue(`--${layout}-iframe-height`));
}

/**
 * The HTML of an iframe that shows the element's content.
 * @param {Element} element
 * @param {Subject} subject
 * @param {Record<string, string>} attributes Further attributes of the element in the frame.
 */
function iframeHtml(element, subject, attributes) {
  const { example } = subject;
  const height = frameHeight(element, "failure-table" in attributes ? "failure-table" : targetKind(example));
  const names = namesOption("&", serverNames(element, example));
  const options = `?${new URLSearchParams({ lang: element[SUMMARY]().lang, ...attributes })}${names}`;
  const page = isOneFile ? pageAddress() : new URL("embed.html", pageAddress());
  const address = escapeAmpersands(`${page}${options}${fragmentOf(element, subject)}`);
  const size = `width="100%" height="${height}"`;
  // A frame from another origin can copy links and enter full screen only if its parent allows that.
  const behavior = 'allow="clipboard-write; fullscreen" loading="lazy"';
  return `<iframe src="${address}" title="Raft Playground" ${size} frameborder="0" ${behavior}></iframe>`;
}

/**
 * What the dialog for figures needs in order to embed an element's content in another page.
 * @param {Element} element
 * @param {Subject} subject Its example is the open one, if the cluster is still that example's.
 */
export function describeEmbedding(element, subject) {
  const { example, task } = subject;
  /** @type {Record<string, string>} */
  const attributes = example ? { [targetKind(example)]: example + task } : { state: element.getState() + task };
  const names = serverNames(element, example);
  if (names) attributes.names = names;

  return {
    scriptAddress: new URL("raft-playground.js", pageAddress()).href,
    attributes,
    hasTask: Boolean(task),
    link: clusterLink(element, subject, false),
    // The failure table can be embedded only while it is open.
    linkWithTable: showsFailureTable(element) ? clusterLink(element, subject, true) : undefined,
    frame: isOneFile ? iframeHtml.bind(undefined, element, subject) : undefined,
  };
}

/**
 * Builds the text that each item of the Share menu copies. `detail` is the example for `link` and `frame`, the
 * cluster's options for `table`, and the lesson's fragment for `lesson`.
 * @type {Record<string, (element: Element, detail: string, keepsSolution: boolean) => string>}
 */
export const SHARED_TEXTS = {
  link: (element, example, keepsSolution) => clusterLink(element, subjectOf(element, example, keepsSolution)),
  table: tableLink,
  lesson: (_, lesson) => fragmentLink(lesson),
  frame(element, example, keepsSolution) {
    const subject = subjectOf(element, example, keepsSolution);
    return iframeHtml(element, subject, showsFailureTable(element) ? { "failure-table": "" } : {});
  },
};
