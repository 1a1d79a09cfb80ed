// Finds markup that takes the style of another part by accident, by using the class or the tag that a sheet is named after.
//
// The module beside a sheet can use its name: `x.rs` and `x/` for `x.css`, and the folder's `mod.rs`. A sheet lists any other
// module in a comment, `/* Used in: time/branches.rs, guide/details/ */`. Everybody can use the sheets in `ui/`.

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
    const [isClass, isTag] = ["\\.", "(^|[,(])\\s*"].map((before) =>
      new RegExp(`${before}${name}(?![\\w-])`, "m").test(selectors),
    );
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
  const other =
    /^\s*\/\/.*|\b(?!class=)[\w-]+="[^"]*"|(?:popover::\w+|menu\w*|Share|_attribute)\(\s*"[^"]*"|\("class",/gm;
  const markup = code.replace(other, "");
  return {
    classes: new Set([...markup.matchAll(/"([a-z -]+)"/g)].flatMap(([, words]) => words.split(" "))),
    tags: new Set([...markup.matchAll(/<([a-z]+)[\s>]/g)].map(([, tag]) => tag)),
  };
}
