// Finds the rules of a style sheet that can leak into other parts of the playground, which all share one shadow root.
//
// A sheet owns the class, the ID or the tag that it is named after: `role_diagram.css` owns `.role-diagram`. All its
// selectors must select that element or something inside it. `:where(.logs) .next` does so without adding specificity.
//
// The sheets in `page/` arrange the parts, so they can use what any sheet owns, and the children of the frame's boxes.
// `web/build.mjs` concatenates the sheets folder by folder, with `page/` last.
//
// One rule is not checked: after a `:has()`, end a selector with a class or with tags, as in
// `> :where(div, section, p, ul):not(.panel)`. A single rule that ends in `*` or a bare `:not()` makes Chromium restyle
// the whole playground whenever any `:has()` changes.

import { basename } from "node:path";

import postcss from "postcss";
import selectorParser from "postcss-selector-parser";

/** The one sheet for what all parts share: buttons, headings, and a few classes. */
const SHARED = "ui/base.css";

/** The boxes around the parts. Everything is inside them, so being inside one does not scope a rule. */
const FRAME = ["mount", "playground", "body"];

/** @typedef {{ path: string, css: string }} Sheet the path is relative to `web/src`, with forward slashes */
/** @typedef {import('postcss-selector-parser').Node} Node */
/** @typedef {import('postcss-selector-parser').Selector} Selector */
/**
 * @typedef {object} Scope
 * @property {string[]} roots a rule can select these and anything inside them
 * @property {string[]} boxes a rule can select these and their children
 */

/**
 * One message for each selector that can leak, and for each name that two sheets have.
 * @param {Sheet[]} sheets
 * @returns {string[]}
 */
export function leaks(sheets) {
  const parts = sheets.filter(({ path }) => path !== SHARED && !isLayout(path));
  const names = parts.map(({ path }) => nameOf(path));
  const messages = [];

  for (const [index, { path }] of parts.entries()) {
    const name = names[index];
    const isTaken = names.indexOf(name) < index;
    if (isTaken) messages.push(`${path}: another sheet has the same name, so both would own \`.${name}\``);
  }

  for (const sheet of sheets) {
    if (sheet.path === SHARED) continue;
    /** @type {Scope} */
    const scope = isLayout(sheet.path) ? { roots: names, boxes: FRAME } : { roots: [nameOf(sheet.path)], boxes: [] };
    messages.push(...leaksOf(sheet, scope));
  }
  return messages;
}

/** @param {string} path */
export const isLayout = (path) => path.startsWith("page/");

/** @param {string} path */
export const nameOf = (path) => basename(path, ".css").replaceAll("_", "-");

/**
 * One message for each at-rule and each selector of a sheet that can have an effect outside its scope.
 * @param {Sheet} sheet
 * @param {Scope} scope
 */
export function leaksOf({ path, css }, scope) {
  const advice = `put it inside ${scope.roots.length === 1 ? `\`.${scope.roots[0]}\`` : "the class of a part"}`;
  /** @type {string[]} */
  const found = [];
  const sheet = postcss.parse(css, { from: path });

  // Conditional at-rules only wrap other rules. The rest, such as `@keyframes`, are global.
  sheet.walkAtRules(({ name, source }) => {
    const isAllowed = ["media", "container", "supports"].includes(name) || (name === "keyframes" && isLayout(path));
    if (!isAllowed) found.push(`${path}:${source?.start?.line}: \`@${name}\` applies to all parts`);
  });

  sheet.walkRules((rule) => {
    // The steps of an animation, such as `from` and `50%`, parse as rules but select nothing.
    if (rule.parent && "name" in rule.parent && rule.parent.name === "keyframes") return;
    for (const text of rule.selectors) {
      const [selector] = selectorParser().astSync(unnested(text, rule)).nodes;
      if (isScoped(selector, scope)) continue;
      found.push(`${path}:${rule.source?.start?.line}: \`${text}\` can match in other parts: ${advice}`);
    }
  });
  return found;
}

/**
 * Writes a selector of a nested rule as it would be at the top level: `p` inside `.a, .b` becomes `:is(.a, .b) p`.
 * @param {string} text
 * @param {import('postcss').Rule} rule
 * @returns {string}
 */
function unnested(text, rule) {
  // Find the enclosing rule, skipping at-rules such as `@media`.
  /** @type {import('postcss').Node | undefined} */
  let outer = rule.parent;
  while (outer && !(outer instanceof postcss.Rule)) outer = outer.parent;
  if (!outer) return text;
  const parents = outer.selectors.map((parent) => unnested(parent, outer));
  return (text.includes("&") ? text : `& ${text}`).replaceAll("&", `:is(${parents.join(", ")})`);
}

/**
 * Walks from the selected element up through its ancestors, looking for one that the sheet owns.
 * @param {Selector} selector
 * @param {Scope} scope
 * @returns {boolean}
 */
function isScoped(selector, scope) {
  // In `.logs + .next`, `.logs` is only a sibling. It does not contain `.next`, so it cannot scope the rule.
  let isSibling = false;
  // A box of the frame only counts as the selected element or its parent: `.body > p` is scoped, but `.body p` is not.
  let boxes = scope.boxes;
  let depth = 0;
  for (const node of [...selector.nodes].reverse()) {
    if (node.type === "combinator") {
      const combinator = node.value.trim();
      isSibling = ["+", "~"].includes(combinator);
      if (isSibling) continue;

      depth += 1;
      const isParent = combinator === ">" && depth === 1;
      if (!isParent) boxes = [];
    } else if (!isSibling && namesScope(node, { ...scope, boxes })) {
      return true;
    }
  }
  return false;
}

/**
 * Whether a simple selector, such as `.logs`, names one of the scope's roots or boxes.
 * `:not()` and `:has()` never scope a rule. `:is()` and `:where()` do if each of their alternatives does.
 * @param {Node} node
 * @param {Scope} scope
 */
function namesScope(node, scope) {
  if (node.type === "pseudo" && [":is", ":where"].includes(node.value)) {
    return node.nodes.every((alternative) => isScoped(alternative, scope));
  }
  return (
    ["class", "id", "tag", "pseudo"].includes(node.type) && [...scope.roots, ...scope.boxes].includes(node.value ?? "")
  );
}
