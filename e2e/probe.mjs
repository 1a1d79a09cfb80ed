// Prints the reason why the tests cannot use a browser, or nothing if they can:
//
//     node probe.mjs chromium|firefox

import * as playwright from 'playwright-core';

import * as settings from './playwright.config.mjs';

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
  const problem = browser ? `Playwright cannot drive version ${browser.version()}` : `${launchOptions.executablePath} does not start`;
  console.log(`${problem}: ${error.message.split('\n')[0]}`);
} finally {
  await browser?.close();
}
