// Rust and JavaScript must agree on the formats of links. This file checks JavaScript against a shared table of cases.
// `crates/playground-session/tests/formats.rs` runs the same table on the Rust side.
//
// A link's "target" is the part after `#`. It names an example, a puzzle or a recorded history (a "code", `v1.…`). A
// puzzle's "proof" is the code of a student's moves. A custom scenario's "name" is its compressed text (`s1.…`).

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { test as withoutBrowser } from "@playwright/test";

import { targetKind, parseLink } from "../../web/element/opening/link-parser.js";
import { CODE_LEN_MAX } from "../../web/element/opening/traces.js";
import { linksIn } from "../../web/teaching/class/links.js";
import { inOrder, t } from "../support/texts.mjs";
import { Playground, expect, isolated as test } from "./playground.mjs";

const table = JSON.parse(
  readFileSync(new URL("../../crates/playground-session/tests/formats.json", import.meta.url), "utf8"),
);

/** Opens the teacher's class list. Returns its element, and `pack` and `unpack`, which run in the browser. */
async function openClassList(page) {
  const { host } = await Playground.open(page, "index.html#class");
  // The built page has these modules only inside a bundle, so serve their source.
  for (const name of ["scenario.js", "base64url.js"]) {
    const path = fileURLToPath(new URL(`../../web/element/opening/${name}`, import.meta.url));
    await page.route(`**/${name}`, (route) => route.fulfill({ path }));
  }
  return {
    host,
    pack: (text) => page.evaluate(async (text) => (await import("./scenario.js")).pack(text), text),
    unpack: (name) => page.evaluate(async (name) => (await import("./scenario.js")).unpack(name), name),
  };
}

test("the page unpacks scenarios from any writer @firefox", async ({ page }) => {
  const { unpack } = await openClassList(page);
  for (const { about, name, text } of table.scenarios) {
    // A name that cannot be unpacked gives `undefined`, for which the JSON table has `null`.
    expect((await unpack(name)) ?? null, about).toBe(text);
  }
});

test("the Rust grader reads a puzzle that this browser has packed @firefox", async ({ page }) => {
  const { host, pack, unpack } = await openClassList(page);
  const repacked = await pack(await unpack(table.puzzle.name));

  await host.getByLabel(t("class.list")).fill(`#puzzle=${repacked}&${table.puzzle.proof}${table.handIn.suffix}`);

  // The row shows the student's name, the result, the number of moves and the puzzle's title.
  const moves = 1;
  await expect(host.getByRole("row", { name: "Let S2 lead" })).toContainText(
    inOrder(table.handIn.name, `${t("class.unconfirmed")}${moves}`),
  );
});

const parseTarget = (written) => parseLink(`https://example.org/#${written}`);

withoutBrowser("a link to a recorded history gives its code", () => {
  for (const { written, code } of table.targets.filter((target) => target.code)) {
    expect(parseTarget(written), written).toEqual({ code });
  }
});

withoutBrowser("a link to an example gives its ID and position", () => {
  for (const { written, example } of table.targets.filter((target) => target.example)) {
    expect(parseTarget(written), written).toEqual({ example });
    expect(targetKind(written), written).toBe("example");
  }
});

withoutBrowser("a link to a puzzle is parsed as an example at its first step", () => {
  for (const { written, puzzle } of table.targets.filter((target) => target.puzzle)) {
    expect(parseTarget(written), written).toEqual({ example: { ...puzzle, step: 1 } });
    expect(targetKind(written), written).toBe("puzzle");
  }
});

withoutBrowser("a solution's link is parsed even if a mail or chat program has mangled it", () => {
  const { id, proof, links } = table.solutions;
  for (const link of links) expect(parseLink(link), link).toEqual({ example: { id, proof, step: 1 } });
});

withoutBrowser("the class list finds the solution in a mangled link", () => {
  const { id, proof, links } = table.solutions;
  const withoutLesson = (target) => target.split("&lesson=")[0];
  for (const link of links) expect(linksIn(link).map(withoutLesson), link).toEqual([`puzzle=${id}&${proof}`]);
});

test("URL options give the same cluster as the native build", async ({ page }) => {
  const { query, changed: mangledQuery, atUs, code } = table.address;
  for (const search of [query, mangledQuery]) {
    await page.goto("about:blank");
    const playground = await Playground.openPaused(page, `index.html?${search}`);
    await playground.call("seek", atUs);
    expect(await playground.call("getState"), search).toBe(code);
  }
});

test("a lesson link opens each of its moments", async ({ page }) => {
  const { host } = await Playground.open(page, `index.html#${table.lesson.link}`);
  for (const [index, { title, shows }] of table.lesson.moments.entries()) {
    await host.getByRole("button", { name: t("lesson.go_to", index + 1, title) }).click();
    await expect(host.locator(".lesson h2")).toHaveText(title);
    await expect(host.locator(".example")).toContainText(shows);
  }
});

withoutBrowser("a trace link has the same length limit as in the Rust code", () => {
  expect(CODE_LEN_MAX).toBe(table.traces.codeLengthMax);
});

for (const [writer, code] of Object.entries(table.traces.codes)) {
  test(`a trace link written by the ${writer} opens`, async ({ page }) => {
    const { host } = await Playground.open(page, `index.html#trace=${code}`);
    await expect(host.locator(".broken h2")).toHaveText(table.traces.headline);
  });
}
