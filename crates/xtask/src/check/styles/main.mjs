// Fails if a rule in a style sheet of the playground can leak into another part of the page. A sheet may only select
// its `roots` and their descendants, or its `boxes` and their direct children; see `scope.mjs`.

import { readdirSync, readFileSync } from "node:fs";
import { sep } from "node:path";

import { leaks, leaksOf } from "./scope.mjs";
import { unlistedUsers } from "./users.mjs";

const FOLDER = "web/src";
const paths = readdirSync(FOLDER, { recursive: true, encoding: "utf8" }).map((path) => path.replaceAll(sep, "/"));
/** @param {string} path */
const read = (path) => readFileSync(`${FOLDER}/${path}`, "utf8");
const sheets = paths.filter((path) => path.endsWith(".css")).map((path) => ({ path, css: read(path) }));
// Skip `app/` and `element/`: they render no parts, and their attribute and event names would be mistaken for classes.
const isView = (/** @type {string} */ path) => path.endsWith(".rs") && !/^(app|element)\//.test(path);
const sources = paths.filter(isView).map((path) => ({ path, code: read(path) }));

// The custom element's own sheets apply to the same shadow root.
const elementLeaks = ["web/element/host/shadow.css", "web/element/host/height.css"].flatMap((path) => {
  const scope = { roots: ["sheet", "failure"], boxes: [":host", "width", "sized-box"] };
  return leaksOf({ path, css: readFileSync(path, "utf8") }, scope);
});

// The tools that are loaded on first use bring their own sheets.
const TOOLS = [
  { root: "editor", path: "web/teaching/editor.css" },
  { root: "class", path: "web/teaching/class.css" },
  { root: "clip", path: "web/clips/clip.css" },
];
const toolLeaks = TOOLS.flatMap(({ root, path }) =>
  leaksOf({ path, css: readFileSync(path, "utf8") }, { roots: [root], boxes: [] }),
);

// Each message begins with a path that is relative to the folder.
const partLeaks = [...leaks(sheets), ...unlistedUsers(sheets, sources)].map((leak) => `${FOLDER}/${leak}`);

for (const leak of [...partLeaks, ...elementLeaks, ...toolLeaks]) {
  console.error(leak);
  process.exitCode = 1;
}
