// What an embed shows until its program has arrived.

import { holdRequests } from "../support/network.mjs";
import { t, zh } from "../support/texts.mjs";
import { serveHost } from "./hosts.mjs";
import { ALL_SERVERS, expect, isolated as test, Playground } from "./playground.mjs";

/** Shows a page without its program. Returns the function that lets the program arrive. */
async function openWithoutProgram(page, body) {
  await serveHost(page, body);
  const release = await holdRequests(page, "**/*.wasm");
  await page.goto("host.html", { waitUntil: "domcontentloaded" });
  return release;
}

for (const width of [358, 680]) {
  test(`the default cluster's servers are in place from the start, at ${width} pixels @firefox`, async ({ page }) => {
    const release = await openWithoutProgram(
      page,
      `<main style="width: ${width}px"><raft-playground autoplay></raft-playground></main>`,
    );
    const figure = new Playground(page.locator("raft-playground"));
    const placeholder = page.locator(".placeholder");
    await expect(placeholder.getByText(t("loading.loading"))).toBeVisible();
    const centersOfNames = async (picture) => {
      const names = ALL_SERVERS.map((server) =>
        picture.getByText(`S${server}`, { exact: true }).filter({ visible: true }),
      );
      const boxes = await Promise.all(names.map((name) => name.boundingBox()));
      return boxes.flatMap(({ x, y, width, height }) => [x + width / 2, y + height / 2]);
    };
    const frame = await placeholder.boundingBox();
    const before = await centersOfNames(placeholder);

    release();
    await figure.ready();
    await expect(placeholder).toHaveCount(0);
    expect(await figure.host.locator(".playground").boundingBox()).toEqual(frame);
    const after = await centersOfNames(figure.host.locator(".words"));
    for (const [nth, pixels] of before.entries()) expect(Math.abs(after[nth] - pixels)).toBeLessThan(2);
  });
}

test("any other cluster has a frame in its language, with the author's fallback", async ({ page }) => {
  const release = await openWithoutProgram(
    page,
    '<raft-playground nodes="3" lang="zh">Three servers.</raft-playground>',
  );
  await expect(page.getByText(zh("loading.loading"))).toBeVisible();
  await expect(page.getByText("Three servers.")).toBeVisible();
  await expect(page.locator(".placeholder")).toHaveCSS("border-top-style", "solid");
  await expect(page.locator(".placeholder svg")).toHaveCount(0);
  release();
  await expect(page.locator(".sized-box.live")).toBeVisible();
});

test("the script and the element alone, without a doctype, have the usual height @firefox", async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 1200 });
  const lines = '<script type="module" src="raft-playground.js"></script><raft-playground autoplay></raft-playground>';
  const heights = [];
  for (const doctype of ["<!doctype html>", ""]) {
    const body = `${doctype}<meta charset="utf-8"><link rel="icon" href="data:,">${lines}`;
    await page.route("**/lines.html", (route) => route.fulfill({ contentType: "text/html", body }));
    const figure = await Playground.open(page, "lines.html");
    heights.push((await figure.host.locator(".playground").boundingBox()).height);
  }
  expect(heights[1]).toBe(heights[0]);
});
