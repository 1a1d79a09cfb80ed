// Finds markup that accidentally takes another part's style, by using the class or tag that a sheet is named after.
//
// The module beside a sheet can use its name: `x.rs` and `x/` for `x.css`, and the folder's `mod.rs`. A sheet lists
// any other module in a comment, `/* Used in: time/branches.rs, guide/details/ */`. Sheets in `ui/` are shared.

import { isLayout, nameOf } from "./scope.mjs";

/** @typedef {{ path: string, code: string }} Source the path is relative to `web/src`, with forward slashes */

/**
 * One message for each module that uses a sheet's name without being listed.
 * @param {import('./scope.mjs').Sheet[]} sheets
 * @param {Source[]} sources
 * @returns {string[]}
 */
export function unlistedUsers(sheets, sources) {
  const views = sources
    .filter(({ code }) => /html!|class/.test(code))
    .map(({ path, code }) => ({ path, ...namesIn(code) }));
  const parts = sheets.filter(({ path }) => !isLayout(path) && !path.startsWith("ui/"));
  return parts.flatMap(({ path, css }) => {
    const name = nameOf(path);
    const listed = /\/\* Used in: ([^*]*)\*\//.exec(css)?.[1].trim().split(/,\s+/) ?? [];
    const allowed = [
      path.replace(".css", ".rs"),
      path.replace(".css", "/"),
      path.replace(/[^/]*$/, "mod.rs"),
      ...listed,
    ];
    const selectors = css.replace(/\/\*.*?\*\//gs, "");
    // The sheet can select its name as a class (`.name`), or as a tag at the start of a selector.
    const isClass = new RegExp(`\\.${name}(?![\\w-])`, "m").test(selectors);
    const isTag = new RegExp(`(^|[,(])\\s*${name}(?![\\w-])`, "m").test(selectors);
    return views
      .filter((view) => (isClass && view.classes.has(name)) || (isTag && view.tags.has(name)))
      .filter((view) => !allowed.some((start) => view.path.startsWith(start)))
      .map(
        (view) => `${view.path}: \`${name}\` is styled by ${path}: rename it, or list this file there under "Used in:"`,
      );
  });
}

/**
 * A class can reach its element through any variable, so every string counts, unless it is clearly something else.
 * @param {string} code
 */
function namesIn(code) {
  // Comments, attributes other than `class`, the first argument of calls that take a name, and the key "class" itself.
  const notClasses =
    /^\s*\/\/.*|\b(?!class=)[\w-]+="[^"]*"|(?:popover::\w+|menu\w*|Share|_attribute)\(\s*"[^"]*"|\("class",/gm;
  const markup = code.replace(notClasses, "");
  return {
    classes: new Set([...markup.matchAll(/"([a-z -]+)"/g)].flatMap(([, words]) => words.split(" "))),
    tags: new Set([...markup.matchAll(/<([a-z]+)[\s>]/g)].map(([, tag]) => tag)),
  };
}
