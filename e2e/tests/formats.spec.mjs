// Rust and JavaScript must agree on the formats of links. This file checks JavaScript against a shared table of cases.
// `crates/raft-playground/tests/formats.rs` runs the same table on the Rust side.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { test as withoutBrowser } from "@playwright/test";

import { targetKind, parseLink } from "../../web/element/link-parser.js";
import { CODE_LEN_MAX } from "../../web/element/traces.js";
import { linksIn } from "../../web/teaching/class/links.js";
import { inOrder, t } from "../texts.mjs";
import { Playground, expect, isolated as test } from "./playground.mjs";

const table = JSON.parse(
  readFileSync(new URL("../../crates/raft-playground/tests/formats.json", import.meta.url), "utf8"),
);

test("the page unpacks scenarios from any writer, and the program reads what this browser packs @firefox", async ({
  page,
}) => {
  const { host } = await Playground.open(page, "index.html#class");
  await page.route("**/scenario.js", (route) =>
    route.fulfill({ path: fileURLToPath(new URL("../../web/element/scenario.js", import.meta.url)) }),
  );
  const call = (name, argument) =>
    page.evaluate(async ([name, argument]) => (await import("./scenario.js"))[name](argument), [name, argument]);
  for (const { about, name, text } of table.scenarios) expect((await call("unpack", name)) ?? null, about).toBe(text);

  const { name, proof } = table.puzzle;
  const packed = await call("pack", await call("unpack", name));
  await host.getByLabel(t("class.list")).fill(`#puzzle=${packed}&${proof}${table.handIn.suffix}`);
  await expect(host.getByRole("row", { name: "Let S2 lead" })).toContainText(
    inOrder(`${t("class.unconfirmed")}1`, table.handIn.name),
  );
});

withoutBrowser("link targets and solutions are parsed as in the Rust code", () => {
  for (const { written, code, example, puzzle } of table.targets) {
    expect(parseLink(`https://example.org/#${written}`), written).toEqual(
      code ? { code } : { example: example ?? { ...puzzle, step: 1 } },
    );
    if (!code) expect(`${targetKind(written)}=`).toBe(written.slice(0, written.indexOf("=") + 1));
  }
  const { id, proof, links } = table.solutions;
  for (const link of links) expect(parseLink(link), link).toEqual({ example: { id, proof, step: 1 } });

  for (const link of links) {
    expect(
      linksIn(link).map((found) => found.split("&lesson=")[0]),
      link,
    ).toEqual([`puzzle=${id}&${proof}`]);
  }
});

test("URL options give the same cluster as the native build", async ({ page }) => {
  const { query, changed, atUs, code } = table.address;
  for (const search of [query, changed]) {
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

for (const [writer, code] of Object.entries(table.traces.codes)) {
  test(`a trace link written by the ${writer} opens`, async ({ page }) => {
    expect(CODE_LEN_MAX).toBe(table.traces.codeLengthMax);
    const { host } = await Playground.open(page, `index.html#trace=${code}`);
    await expect(host.locator(".broken h2")).toHaveText(table.traces.headline);
  });
}
