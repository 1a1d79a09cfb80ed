// Tests the check that keeps each style sheet to its own part of the page. A sheet owns the class that it is named
// after, so `logs.css` owns `.logs`. A selector leaks if it can match outside that element.

import assert from "node:assert/strict";
import { test } from "node:test";

import { leaks } from "./scope.mjs";
import { unlistedUsers } from "./users.mjs";

/** The leaks of one sheet, in a project whose only other sheet owns `.puzzle`. */
const check = (path, css) =>
  leaks([
    { path: "guide/puzzle.css", css: "" },
    { path, css },
  ]);

const CASES = {
  "logs/logs.css": {
    scoped: [
      ".logs",
      ".logs .next",
      ":where(.logs) .next",
      ".tall .logs > td + td",
      "#logs p",
      ":is(.logs a, .logs b)",
    ],
    leaking: [
      ".next",
      "td",
      ".logs a, .next",
      ".logs + .next",
      ".logs-in-tab .next",
      ".puzzle .next",
      ":not(.logs) .next",
      ".body:has(.logs) .next",
      ":is(.logs, .puzzle) .next",
      ".playground .next",
      ".body > .next",
    ],
  },
  "page/frame.css": {
    scoped: [".playground", ".wide > .body", ".body > *", ".article .puzzle .next"],
    leaking: [".next", ".article .next", ".body .next", ".body > * > .next", ".playground .next", ".frame .next"],
  },
};

for (const [path, { scoped, leaking }] of Object.entries(CASES)) {
  test(`${path} accepts scoped selectors and rejects the others`, () => {
    for (const selector of scoped) assert.deepEqual(check(path, `${selector} { top: 0 }`), []);
    for (const selector of leaking) assert.equal(check(path, `${selector} { top: 0 }`).length, 1, selector);
  });
}

test("a leak is reported with its line, also inside a query or a nested rule", () => {
  const css = "@media print {\n.next { top: 0 }\n}\n.logs {\n.next { top: 0 }\n& + p { top: 0 }\n}";
  assert.deepEqual(check("logs/logs.css", css), [
    "logs/logs.css:2: `.next` can match in other parts: put it inside `.logs`",
    "logs/logs.css:6: `& + p` can match in other parts: put it inside `.logs`",
  ]);
});

test("two sheets cannot own the same class", () => {
  assert.match(check("menus/puzzle.css", "").join(), /same name/);
});

test("a part has no global at-rules", () => {
  assert.match(
    check("logs/logs.css", "@keyframes fade { from { top: 0 } }").join(),
    /`@keyframes` applies to all parts/,
  );
});

test("another part uses the name of a sheet only if the sheet lists it", () => {
  const sources = [
    { path: "logs/mod.rs", code: 'html! { <svg class="next" /> }' },
    { path: "guide/puzzle.rs", code: 'let class = Some("primary next"); html! { <button {class} /> }' },
    { path: "guide/tabs.rs", code: 'html! { <a rel="next" /> }' },
  ];
  const users = (path, css) => unlistedUsers([{ path, css }], sources).map((message) => message.split(":")[0]);
  assert.deepEqual(users("logs/next.css", ".next { top: 0 }"), ["guide/puzzle.rs"]);
  assert.deepEqual(users("logs/button.css", "button { top: 0 }"), ["guide/puzzle.rs"]);
  assert.deepEqual(users("logs/next.css", "/* Used in: guide/puzzle.rs */ .next { top: 0 }"), []);
});
