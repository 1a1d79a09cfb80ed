// The HTML that Share gives: pasted into another page, it shows what its preview showed, and its buttons work there.

import { serve } from "../support/server.mjs";
import { pageFolder } from "../support/machine.mjs";
import { t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";

const ZONES = "index.html?seed=7&zones=north:2+south:3";

async function share(playground, item) {
  await playground.button(t("share.share")).click();
  await playground.host.getByRole("button", { name: t(item) }).click();
}

/** Opens the dialog for figures. */
async function openDialog(playground) {
  await share(playground, "share.element");
  const dialog = playground.host.getByRole("dialog", { name: t("clip.figure") });
  return {
    choice: (name) => dialog.getByRole("radio", { name: t(name), exact: true }),
    code: () => dialog.getByLabel(t("clip.code")).inputValue(),
    preview: new Playground(dialog.locator("raft-playground")),
  };
}

/** Pastes code into an article that is as wide as the preview. */
async function paste(article, code, preview) {
  await preview.ready();
  const width = await preview.host.evaluate((element) => element.clientWidth);
  const [pasted] = await openHost(article, `<div style="width: ${width}px">${code}</div>`);
  return pasted;
}

/** A figure's pictures, its height and the rows of its diagram that are in sight. */
const viewOf = ({ host }) =>
  host.evaluate(({ shadowRoot, clientHeight }) => {
    const isInSight = (row) => row.getBoundingClientRect().top >= row.closest(".sequence").getBoundingClientRect().top;
    return {
      pictures: ["ring", "logs", "sequence", "failures"].filter((name) => shadowRoot.querySelector(`.${name}`)),
      height: clientHeight,
      rows: [...shadowRoot.querySelectorAll(".sequence .row")].filter(isInSight).map((row) => row.ariaLabel),
    };
  });

/** Waits until both figures look the same, and returns what they show. */
async function sharedView(preview, pasted) {
  await expect(async () => expect(await viewOf(pasted)).toEqual(await viewOf(preview))).toPass();
  return viewOf(pasted);
}

test("an open failure table is one of the choices, and only its own code opens it", async ({ page, context }) => {
  const source = await Playground.openPaused(page, ZONES);
  const { choice, code, preview } = await openDialog(source);
  const article = await context.newPage();

  await expect(choice("clip.failure_table")).toBeChecked();
  const table = await paste(article, await code(), preview);
  await expect(table.host.locator(".failures")).toBeVisible();
  expect((await sharedView(preview, table)).pictures).toContain("failures");

  await choice("clip.ring").check();
  expect(await code()).not.toContain("failure-table");
  const ring = await paste(article, await code(), preview);
  expect((await sharedView(preview, ring)).pictures).toEqual(["ring"]);
});

for (const address of ["index.html?seed=7", "index.html#example=split-vote&step=3"]) {
  test(`the diagram of ${address} has the rows of its preview`, async ({ page, context }) => {
    const source = await Playground.openPaused(page, address);
    const { choice, code, preview } = await openDialog(source);
    await expect(choice("clip.failure_table")).toHaveCount(0);
    await choice("clip.as_html").check();
    await choice("clip.sequence").check();

    const pasted = await paste(await context.newPage(), await code(), preview);
    await expect(pasted.host.locator(".sequence .row").last()).toBeVisible();
    expect((await sharedView(preview, pasted)).pictures).toEqual(["sequence"]);
  });
}

test("the preview keeps its events to itself, and ends with the dialog", async ({ page }) => {
  const source = await Playground.openWithLeader(page);
  const heard = await source.host.evaluateHandle((element) => {
    const events = [];
    element.addEventListener("raft-ready", ({ type }) => events.push(type));
    return events;
  });
  const { choice, preview } = await openDialog(source);
  await choice("clip.as_html").check();
  await preview.ready();
  expect(await heard.jsonValue()).toEqual([]);

  await page.keyboard.press("Escape");
  await expect(page.locator("raft-playground")).toHaveCount(1);
});

test("an iframe on another origin can copy a link and enter full screen", async ({ page, context, watch }) => {
  watch.expects(/left the origin/);
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await share(await Playground.openPaused(page, ZONES), "share.frame");
  await expect.poll(readClipboard).toMatch(/^<iframe /);
  const code = await readClipboard();

  // A page that `page.route` serves may not embed another local origin, so the article needs a real server.
  const server = await serve(pageFolder, 0);
  try {
    await page.goto(`http://127.0.0.1:${server.address().port}/embed.html`);
    await page.locator("body").evaluate((body, html) => (body.innerHTML = html), code);
    const frame = page.frameLocator("iframe");
    await frame.getByRole("button", { name: t("zones.copy_link") }).click();
    await expect(frame.getByText(t("share.copied"), { exact: true }).first()).toBeAttached();
    await expect.poll(readClipboard).toMatch(/^http.*zones=/);
    expect(await frame.locator("body").evaluate(() => document.fullscreenEnabled)).toBe(true);
  } finally {
    await page.goto("about:blank");
    server.close();
  }
});
