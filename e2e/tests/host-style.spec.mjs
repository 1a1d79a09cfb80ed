// An embed takes its page's font and the `--raft-…` properties, and an image keeps its look when it comes alive.

import { readFileSync } from "node:fs";

import { t } from "../support/texts.mjs";
import { elementHtml, openHost, serveHost } from "./hosts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { imageOf } from "./posters.mjs";

const LONG_NAMES = `version: 2
title: With PreVote
servers: 3
names: db-fra-1, db-ams-1, db-lon-1
leader: db-fra-1
at 0 ms: isolate db-lon-1
+100 ms: say: db-lon-1 is cut off.
then: heal everything
+100 ms: say: The link is back.`;
const PROPERTIES = "--raft-accent: rgb(0, 80, 200); --raft-border: rgb(200, 0, 200); --raft-radius: 3px";

/** Shows an image in a column of 680 pixels, and waits until it has come alive. */
async function openImage(page, svg, style = "") {
  await page.route("**/a.raft.svg", (route) => route.fulfill({ contentType: "image/svg+xml", body: svg }));
  await serveHost(page, `<main style="width: 680px; ${style}"><img src="a.raft.svg" alt="A figure"></main>`);
  await page.goto("host.html");
  await expect(page.locator(".sized-box.live")).toBeVisible();
  return new Playground(page.locator("raft-playground"));
}

for (const [theme, background] of Object.entries({ light: "rgb(255, 250, 230)", dark: "rgb(10, 20, 40)" })) {
  test(`an ancestor's properties and font reach a live image, on a ${theme} background @firefox`, async ({ page }) => {
    const style = `${PROPERTIES}; --raft-background: ${background}; font-family: serif`;
    const figure = await openImage(page, imageOf(LONG_NAMES), style);
    const frame = figure.host.locator(".playground");
    await expect(frame).toHaveCSS("border-top-color", "rgb(200, 0, 200)");
    await expect(frame).toHaveCSS("border-top-left-radius", "3px");
    await expect(frame).toHaveAttribute("data-theme", theme);
    await expect(figure.host).toHaveCSS("background-color", background);

    await figure.fromFigureMenu(t("examples.start_over"));
    await expect(figure.button(t("examples.next"))).toHaveCSS("background-color", /color\(srgb 0 0.31\d+ 0.78\d+\)/);
    for (const part of [figure.host.locator(".caption"), figure.button(t("examples.next"))]) {
      await expect(part).toHaveCSS("font-family", "serif");
    }
    await expect(figure.face(1).locator("text").first()).toHaveCSS("font-family", /Helvetica/);
  });
}

test("text on the accent is black or white, whichever is more readable @firefox", async ({ page }) => {
  const [figure] = await openHost(page, elementHtml());
  const textColor = () =>
    figure.invitation().evaluate((label) => {
      const context = new OffscreenCanvas(1, 1).getContext("2d");
      context.fillStyle = getComputedStyle(label).color;
      context.fillRect(0, 0, 1, 1);
      return context.getImageData(0, 0, 1, 1).data[0] ? "white" : "black";
    });
  const expected = {
    gold: "black",
    navy: "white",
    "#707070": "white",
    "#808080": "black",
    "oklch(0.9 0.1 150)": "black",
  };
  for (const [accent, color] of Object.entries(expected)) {
    await page.locator("body").evaluate(({ style }, accent) => style.setProperty("--raft-accent", accent), accent);
    expect(await textColor(), accent).toBe(color);
  }
});

const galleryScript = (name) => readFileSync(new URL(`../../docs/gallery/${name}.raft`, import.meta.url), "utf8");

for (const [name, script] of Object.entries({
  "long names": LONG_NAMES,
  "a partition": galleryScript("partition"),
  "a newcomer": galleryScript("learner"),
})) {
  test(`at 680 pixels, nothing moves when an image comes alive: ${name}`, async ({ page }) => {
    const svg = imageOf(script);
    const figure = await openImage(page, svg);
    await expect(figure.host.locator(".figure-row .title")).toBeVisible();
    await expect(figure.host.locator(".figure-row .title")).toHaveText(/^title: (.*)/m.exec(script)[1]);

    const inImage = await figure.host.evaluate((element, svg) => {
      const { left, top } = element.getBoundingClientRect();
      const image = new DOMParser().parseFromString(svg, "image/svg+xml").documentElement;
      image.style.cssText = `position: fixed; left: ${left}px; top: ${top}px; width: 680px; visibility: hidden`;
      document.body.append(image);
      return [...image.querySelectorAll("text:not(.narrow *)")].map((text) => {
        const { x, y, width, height } = text.getBoundingClientRect();
        return { text: text.textContent, x: x + width / 2, y: y + height / 2 };
      });
    }, svg);
    const { servers } = await figure.snapshot();
    const landmarks = [...servers.map((server) => server.name), t("picture.log")];
    const live = (await figure.picture()).texts.filter(({ text }) => landmarks.includes(text));
    expect(live.length).toBeGreaterThanOrEqual(servers.length);
    for (const { text, x, y } of live) {
      const distances = inImage
        .filter((other) => other.text === text)
        .map((other) => Math.hypot(other.x - x, other.y - y));
      expect(Math.min(...distances), text).toBeLessThan(2);
    }
  });
}
