// Prints the reason why the tests cannot use a browser, or nothing if they can:
//
//     node probe.mjs chromium|firefox

import * as playwright from "playwright-core";

import * as settings from "../playwright.config.mjs";

// The oldest versions that the page supports; see docs/using.md.
const OLDEST = { chromium: 120, firefox: 128 };

const name = process.argv[2];
const { channel, launchOptions } = settings[name];
let browser;
try {
  browser = await playwright[name].launch({ channel, timeout: 60_000, ...launchOptions });
  await browser.newPage();
  if (Number.parseInt(browser.version()) < OLDEST[name]) console.log(`version ${browser.version()} is too old`);
} catch (error) {
  const [reason] = error.message.split("\n");
  const problem = reason.includes("unknown command")
    ? "is too old for Playwright to drive"
    : `does not work: ${reason}`;
  console.log(`${launchOptions.executablePath} ${problem}`);
} finally {
  await browser?.close();
}
