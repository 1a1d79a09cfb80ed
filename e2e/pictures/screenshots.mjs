// `npm run screenshots`: saves pictures of a busy cluster to screenshots/, in several window sizes, both themes and
// both languages. They are for manual review; nothing compares them.

import { mkdirSync, rmSync } from "node:fs";

import playwright from "playwright-core";

import { goToLivelyMoment } from "./moment.mjs";
import { chromium, firefox } from "../playwright.config.mjs";
import { serve } from "../support/server.mjs";

const WINDOWS = [
  [1920, 1080],
  [1280, 800],
  [1024, 640],
  [768, 1024],
  [390, 844],
  [320, 568],
];
const THEMES = ["light", "dark"];
const LANGUAGES = ["en", "zh-CN"];

const folder = new URL("../screenshots/", import.meta.url);

function allPictures() {
  const pictures = [];
  for (const size of WINDOWS) {
    for (const theme of THEMES) {
      for (const language of LANGUAGES) pictures.push({ address: "index.html", size, theme, language });
      pictures.push({ address: "example.html", size, theme, language: "en" });
    }
  }
  return pictures;
}

/** Firefox looks the same; a few screenshots are enough to confirm that. */
function samplePictures() {
  return [
    { address: "index.html", size: [1280, 800], theme: "light", language: "en" },
    { address: "index.html", size: [390, 844], theme: "dark", language: "zh-CN" },
  ];
}

async function takeScreenshot(browser, origin, { address, size: [width, height], theme, language }) {
  const context = await browser.newContext({
    viewport: { width, height },
    colorScheme: theme,
    locale: language,
    deviceScaleFactor: width < 500 ? 2 : 1,
  });
  const page = await context.newPage();
  await page.goto(`${origin}/${address}`);
  const playgrounds = page.locator("raft-playground");
  await playgrounds.first().evaluate(goToLivelyMoment);
  for (const playground of await playgrounds.all()) {
    // Not every browser takes theme and language from its context.
    await playground.evaluate(
      (element, [theme, lang]) => {
        element.setAttribute("theme", theme);
        element.setAttribute("lang", lang);
      },
      [theme, language],
    );
  }
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  const name = [browser.browserType().name(), address.replace(".html", ""), width, theme, language].join("-");
  await page.screenshot({ path: new URL(`${name}.png`, folder).pathname, fullPage: true });
  await context.close();
  console.log(`${name}.png`);
}

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder);
const server = await serve(new URL("../../dist", import.meta.url).pathname, 0);
const origin = `http://127.0.0.1:${server.address().port}`;
for (const [{ browserName, launchOptions, channel }, pictures] of [
  [chromium, allPictures()],
  [firefox, samplePictures()],
]) {
  const browser = await playwright[browserName].launch({ ...launchOptions, channel });
  for (const picture of pictures) await takeScreenshot(browser, origin, picture);
  await browser.close();
}
server.close();
console.log(`\nThe pictures are in ${folder.pathname}`);
