// The element reserves its height before the program has loaded.

import { snippetsOf } from "../support/manual.mjs";
import { holdRequests } from "../support/network.mjs";
import { elementHtml, serveHost } from "./hosts.mjs";
import { expect, isolated as test } from "./playground.mjs";

/** The element's attributes for each layout under test. */
const LAYOUTS = [
  "",
  'show=""',
  'nodes="3"',
  'show="ring" readonly',
  'show="logs"',
  'show="ring logs headline" nodes="7"',
  'show="sequence"',
  'show="ring guide time"',
  'show="ring rules controls"',
  'show="all"',
  'puzzle="next-in-line"',
];

/** Returns the elements' heights while a file is held back, and once they have started. */
async function heightsBeforeAndAfterLoad(page, file, width, body) {
  // An element that is off screen would not be laid out.
  await page.setViewportSize({ width: 800, height: 7000 });
  await serveHost(page, `<main style="width: ${width}px">${body}</main>`);
  const release = await holdRequests(page, file);
  const requested = page.waitForRequest(file);
  await page.goto("host.html", { waitUntil: "commit" });
  await requested;
  const elements = page.locator("raft-playground");
  await expect(elements.last()).toBeVisible();
  const heights = () => elements.evaluateAll((all) => all.map((one) => one.offsetHeight));
  const before = await heights();

  release();
  await expect(page.locator(".sized-box.live")).toHaveCount(before.length);
  return { before, after: await heights() };
}

for (const width of [360, 680]) {
  test(`no layout changes its height when the program starts, at ${width} pixels`, async ({ page }) => {
    const { before, after } = await heightsBeforeAndAfterLoad(
      page,
      "**/*.wasm",
      width,
      LAYOUTS.map(elementHtml).join(""),
    );
    expect(after).toEqual(before);
  });
}

// A figure changes its layout between these two widths.
for (const width of [519, 520]) {
  test(`the manual's rule reserves the default height, at ${width} pixels`, async ({ page }) => {
    const [rule] = snippetsOf("Prevent layout shift", 1);
    const body = `<style>${rule}</style>${elementHtml()}`;
    const { before, after } = await heightsBeforeAndAfterLoad(page, "**/raft-playground.js", width, body);
    expect(after).toEqual(before);
  });

  test(`the sample articles reserve the default height, at ${width} pixels`, async ({ page }) => {
    const body = `<link rel="stylesheet" href="example.css">${elementHtml()}`;
    const { before, after } = await heightsBeforeAndAfterLoad(page, "**/raft-playground.js", width, body);
    expect(after).toEqual(before);
  });
}
