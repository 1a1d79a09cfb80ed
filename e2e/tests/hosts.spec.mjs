// The element in other people's pages: their containers, text styles, shortcuts, scrolling and transforms.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { pageFolder } from "../support/machine.mjs";
import { t } from "../support/texts.mjs";
import { elementHtml, openHost } from "./hosts.mjs";
import { expect, createTouchDrag, isolated, Playground } from "./playground.mjs";
import { VOTES_TWICE } from "./traces.mjs";

const PHONE = { width: 360, height: 640 };

const CONTAINERS = {
  "a flex row": (inside) => `<div style="display: flex">${inside}</div>`,
  "a centered column": (inside) =>
    `<div style="display: flex; flex-direction: column; align-items: center">${inside}</div>`,
  "a centered grid": (inside) => `<div style="display: grid; place-items: center">${inside}</div>`,
  "a float": (inside) => `<div style="display: flow-root"><div style="float: right">${inside}</div></div>`,
  "a table cell": (inside) => `<table><tr><td>${inside}</table>`,
  "an inline block": (inside) => `<div><span style="display: inline-block">${inside}</span></div>`,
  "a dialog": (inside) => `<dialog open>${inside}</dialog>`,
};

isolated("the element has a natural width, which yields to a phone and to the author @firefox", async ({ page }) => {
  const containers = Object.values(CONTAINERS).map((wrap) => wrap(elementHtml()));
  const playgrounds = await openHost(page, containers.join(""));
  const widthOf = async ({ host }) => (await host.boundingBox()).width;
  const names = Object.keys(CONTAINERS);
  // The natural width is that of an article's column.
  for (const [index, name] of names.entries()) expect(await widthOf(playgrounds[index]), name).toBe(680);

  await page.setViewportSize(PHONE);
  for (const [index, name] of names.entries()) expect(await widthOf(playgrounds[index]), name).toBeGreaterThan(300);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);

  await page.addStyleTag({ content: "raft-playground { width: 250px }" });
  for (const [index, name] of names.entries()) expect(await widthOf(playgrounds[index]), name).toBe(250);
});

isolated("the page's text styles stay outside, but the page can still hide the element @firefox", async ({ page }) => {
  const styles = {
    "text-indent": "30px",
    "letter-spacing": "4px",
    "word-spacing": "9px",
    "text-transform": "uppercase",
    "white-space": "pre",
    "font-style": "italic",
    "line-height": "3",
    "text-shadow": "1px 1px red",
    "word-break": "break-all",
    "text-align-last": "center",
  };
  const declared = Object.entries(styles)
    .map((style) => style.join(":"))
    .join(";");
  const [plain, styled] = await openHost(
    page,
    `${elementHtml('show="all"')}<div style="${declared}">${elementHtml('show="all"')}</div>`,
  );
  const stylesOf = ({ host }) =>
    host
      .locator("header, .story, .words")
      .evaluateAll(
        (parts, names) => parts.map((part) => names.map((name) => getComputedStyle(part).getPropertyValue(name))),
        Object.keys(styles),
      );
  expect(await stylesOf(styled)).toEqual(await stylesOf(plain));

  await page.addStyleTag({ content: "body { visibility: hidden }" });
  await expect(plain.host.locator(".playground")).toBeHidden();
});

isolated("keys that our controls need don't reach the page's shortcuts @firefox", async ({ page }) => {
  const [playground] = await openHost(page, elementHtml('show="all"'));
  await page.evaluate(() => {
    globalThis.pageKeys = [];
    for (const type of ["keydown", "keypress", "keyup"]) {
      document.addEventListener(type, (event) => {
        if (event.key === "Tab") return;
        globalThis.pageKeys.push(event.key);
        event.preventDefault();
      });
    }
  });
  /** The distinct keys that have reached the page since the last call. */
  const takePageKeys = () => page.evaluate(() => [...new Set(globalThis.pageKeys.splice(0))]);

  await playground.host.locator("header [popovertarget=examples]").press("Enter");
  const search = playground.host.getByRole("searchbox");
  await search.pressSequentially("split /?");
  await search.press("ArrowLeft");
  await expect(search).toHaveValue("split /?");
  expect(await takePageKeys()).toEqual([]);

  await playground.shape(1).press("s");
  expect(await takePageKeys(), "a key that means nothing here").toEqual(["s"]);
});

isolated.describe("on a phone", () => {
  isolated.use({ viewport: PHONE, hasTouch: true, isMobile: true });

  isolated(
    "a vertical swipe on the timeline scrolls the page, and a tap or a sideways drag seeks",
    async ({ page }) => {
      const [playground] = await openHost(page, `${elementHtml('show="ring time"')}<div style="height: 300vh"></div>`);
      const nowUs = async () => (await playground.snapshot()).nowUs;
      const swipe = await createTouchDrag(page);
      const tapped = await playground.onSlider(0.05);
      await page.touchscreen.tap(tapped.x, tapped.y);
      await expect.poll(nowUs).toBeLessThan(600_000);

      const tappedUs = await nowUs();
      await swipe(tapped, await playground.onSlider(0.4));
      await expect.poll(nowUs).toBeGreaterThan(tappedUs);

      const before = await nowUs();
      await swipe(tapped, { x: tapped.x + 12, y: tapped.y - 200 }, 30);
      await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(100);
      expect(await nowUs()).toBe(before);
    },
  );

  isolated("Help can be closed from its top and from its end", async ({ page }) => {
    const playground = await Playground.openPaused(page);
    await playground.fromMenu(t("controls.help"));
    const help = playground.host.getByRole("dialog");
    const close = help.getByRole("button", { name: t("controls.close") });
    await expect(close).toBeInViewport({ ratio: 1 });

    await help.locator("small").scrollIntoViewIfNeeded();
    await expect(close).toBeInViewport({ ratio: 1 });
    await close.tap();
    await expect(help).toBeHidden();
  });
});

for (const scaling of ["transform: scale(0.5)", "transform: scale(1.3)", "zoom: 0.7"]) {
  isolated(`with ${scaling}, the layout stays and the menu opens at the pointer @firefox`, async ({ page }) => {
    await page.setViewportSize({ width: 1400, height: 1100 });
    const slide = (style) =>
      `<div style="width: 900px; transform-origin: 0 0; ${style}">${elementHtml('show="all"')}</div>`;
    const [scaled, plain] = await openHost(page, slide(scaling) + slide("margin-top: 300px"));
    await expect(scaled.host.locator(".playground")).toHaveClass(
      await plain.host.locator(".playground").getAttribute("class"),
    );

    const { x, y, width, height } = await scaled.shape(1).boundingBox();
    const pointer = { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
    await page.mouse.click(pointer.x, pointer.y, { button: "right" });
    await expect(scaled.host.getByRole("menu")).toBeVisible();
    const menu = await scaled.host.getByRole("menu").boundingBox();
    expect(Math.hypot(menu.x - pointer.x, menu.y - pointer.y)).toBeLessThan(2);
  });
}

isolated("the link to a trace opens that trace, wherever it came from", async ({ page }) => {
  await page.route("**/runs/7.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
  const playground = await Playground.open(page, "index.html?trace=runs/7.jsonl");
  const names = async () => (await playground.snapshot()).servers.map(({ name }) => name);
  const namesAfterFollowingLink = async () => {
    const link = await playground.call("shareUrl");
    await page.goto("about:blank");
    await Playground.open(page, link);
    return names();
  };
  expect(await namesAfterFollowingLink(), "from a URL").toEqual(["S1", "S2", "S3"]);

  await page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "other.jsonl"));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    },
    VOTES_TWICE.replaceAll('"S', '"N'),
  );
  await expect.poll(names).toContain("N1");
  expect(await namesAfterFollowingLink(), "from a file").toEqual(["N1", "N2", "N3"]);
  expect(await namesAfterFollowingLink(), "from a link").toEqual(["N1", "N2", "N3"]);
});

isolated("no style depends on a `text-decoration` with several values, which Safari before 26.2 ignores", () => {
  const files = readdirSync(pageFolder).filter((name) => /\.(css|js|html)$/.test(name));
  const found = files.flatMap(
    (name) => readFileSync(join(pageFolder, name), "utf8").match(/text-decoration: ?[\w-]+ [\w#][^;}]*/g) ?? [],
  );
  expect(found).toEqual([]);
});

isolated("`autoplay` plays from a step and from a shared moment", async ({ page }) => {
  const [paused] = await openHost(page, elementHtml());
  const state = await paused.call("getState");
  const starts = [`state="${state}"`, 'example="split-vote" step="1"'];
  const body = starts.map((start) => `<raft-playground loading="eager" autoplay ${start}></raft-playground>`);
  for (const playground of await openHost(page, body.join(""))) {
    const { nowUs } = await playground.snapshot();
    await expect.poll(async () => (await playground.snapshot()).nowUs).toBeGreaterThan(nowUs);
  }
});

isolated(
  "a carousel sees no drag on the timeline or the ring, and a modal no Escape that closes a menu",
  async ({ page }) => {
    const [playground] = await openHost(page, elementHtml('show="all"'));
    await page.evaluate(() => {
      globalThis.seen = [];
      for (const type of ["pointerdown", "mousedown", "keydown"])
        addEventListener(type, () => globalThis.seen.push(type));
    });
    await playground.slider().click();
    await playground.host.locator(".ring").click({ position: { x: 30, y: 100 } });
    expect(await page.evaluate(() => globalThis.seen)).toEqual([]);

    await playground.host.locator("[popovertarget=partition]").focus();
    await page.keyboard.press("Enter");
    await expect(playground.host.locator(":popover-open")).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(playground.host.locator(":popover-open")).toHaveCount(0);
    expect(await page.evaluate(() => globalThis.seen)).toEqual([]);
  },
);
