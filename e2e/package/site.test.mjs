// The folder for public hosting, which `cargo xtask test` builds in target/site.

import assert from "node:assert/strict";
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { brotliDecompressSync, gunzipSync } from "node:zlib";

import { chromium, firefox } from "playwright-core";

import { needs } from "../support/machine.mjs";
import * as settings from "../playwright.config.mjs";
import { serve } from "../support/server.mjs";
import { t, zh } from "../support/texts.mjs";

const target = fileURLToPath(new URL("../../target/", import.meta.url));
const readSiteFile = (name) => readFileSync(`${target}site/${name}`);

let server;
let browser;

before(async () => {
  server = await serve(target, 0);
  if (!needs("Chromium").skip) browser = await chromium.launch(settings.chromium.launchOptions);
});

after(async () => {
  await browser?.close();
  server?.close();
});

test("the site runs under a subpath", needs("Chromium"), async () => {
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${server.address().port}/site/`);
  await page.locator(".playground").waitFor();
});

test("the single-file build opens a trace next to it", needs("Chromium"), async () => {
  writeFileSync(
    `${target}site/.run.jsonl`,
    '{"t":0,"server":"S1","term":1,"role":"leader"}\n{"t":1,"server":"S2","term":1,"role":"leader"}\n',
  );
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${server.address().port}/site/raft-playground.html?trace=.run.jsonl`);
  await page
    .locator(".playground.trace")
    .waitFor()
    .finally(() => rmSync(`${target}site/.run.jsonl`));
});

test("every file has Brotli and gzip copies", () => {
  const plain = readdirSync(`${target}site`).filter((name) => !/^\.|\.(br|gz)$|from-disk/.test(name));
  assert.ok(plain.includes("index.html") && plain.includes("LICENSES.txt"));
  for (const name of plain) {
    assert.deepEqual(brotliDecompressSync(readSiteFile(`${name}.br`)), readSiteFile(name));
    assert.deepEqual(gunzipSync(readSiteFile(`${name}.gz`)), readSiteFile(name));
  }
});

for (const [name, launch] of Object.entries({
  Chromium: () => chromium.launch(settings.chromium.launchOptions),
  Firefox: () => firefox.launch({ channel: settings.firefox.channel, ...settings.firefox.launchOptions }),
})) {
  test(`the single-file build runs from disk in ${name}, alone and in a slide`, needs(name), async (context) => {
    const folder = mkdtempSync(join(tmpdir(), "raft-playground-"));
    context.after(() => rmSync(folder, { recursive: true }));
    copyFileSync(`${target}site/raft-playground.html`, join(folder, "raft-playground.html"));
    writeFileSync(
      join(folder, "slides.html"),
      '<iframe src="raft-playground.html?nodes=3&lang=zh" width="900" height="470"></iframe>',
    );
    const browser = await launch();
    context.after(() => browser.close());
    const page = await browser.newPage();
    const requestedUrls = [];
    page.on("request", (request) => requestedUrls.push(request.url()));

    await page.goto(`${pathToFileURL(folder)}/raft-playground.html?seed=7`);
    for (const name of [t("controls.menu"), t("controls.help")]) {
      await page.getByRole("button", { name, exact: true }).click();
    }
    await page.getByRole("dialog").waitFor();
    const link = await page.locator("raft-playground").evaluate((element) => element.shareUrl());
    assert.match(link, /^file:.*\/raft-playground\.html#v1\./);

    // A figure is a frame, with the chosen picture.
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: t("share.share") }).click();
    await page.getByRole("button", { name: t("share.element") }).click();
    await page.getByRole("radio", { name: t("clip.as_html") }).check();
    await page.getByRole("radio", { name: t("clip.sequence"), exact: true }).check();
    assert.match(await page.getByLabel(t("clip.code")).inputValue(), /^<iframe [^>]*show=sequence/);

    // The editor, which normally loads on demand, is in the file too.
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: t("share.share") }).click();
    await page.getByRole("button", { name: t("share.edit") }).click();
    await page.getByText(t("editor.works")).waitFor();

    // The file also works in a frame, and requests nothing but HTML.
    await page.goto(`${pathToFileURL(folder)}/slides.html`);
    const slide = page.frameLocator("iframe");
    await slide.getByRole("button", { name: zh("controls.play") }).waitFor();
    assert.equal(await slide.locator("[data-server]").count(), 3);
    assert.ok(
      requestedUrls.every((address) => /\.html(\?.*)?$/.test(address)),
      requestedUrls.join("\n"),
    );
  });
}

test("the tutorial runs from a local folder", needs("Chromium"), async () => {
  const page = await browser.newPage();
  await page.goto(pathToFileURL(`${target}site/learn.html`).href);
  await page.getByRole("button", { name: "It waits for a third server" }).click();
  await page.locator("#break").evaluate((element) => (element.speed = 1));
  await page.locator("[data-verdict=right]").waitFor();
  const { trials } = await page
    .locator("raft-experiment")
    .first()
    .evaluate((element) => element.run());
  assert.equal(trials, 1_000);
});
