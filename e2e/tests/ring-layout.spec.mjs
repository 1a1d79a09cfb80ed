// The layout of the ring of servers, and of the buttons and menus around it: nothing overlaps, and nothing jumps.

import { t } from "../support/texts.mjs";
import { Playground, expect, measurable, test } from "./playground.mjs";

for (const [width, height] of [
  [390, 844],
  [1024, 640],
]) {
  test(`labels do not overlap for any cluster size at ${width} x ${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const playground = await Playground.openPaused(page);
    for (const servers of [1, 2, 3, 4, 6, 7, 8, 9]) {
      await playground.set("nodes", String(servers));
      await expect(playground.shapes()).toHaveCount(servers);
      await playground.call("seek", 1_000_000);
      await expect.poll(() => findOverlaps(playground), `${servers} servers`).toEqual([]);

      // Crashed servers with entries have the longest labels.
      for (const key of ["x", "y"]) await playground.call("write", key, "1");
      await playground.call("seek", 1_500_000);
      for (let server = 1; server <= servers; server += 1) await playground.call("crash", server);
      await expect(playground.host.locator(".ring .server.crashed")).toHaveCount(servers);
      expect(await findOverlaps(playground), `${servers} servers that have crashed`).toEqual([]);
    }
  });
}

/** The left edge of each visible button in the row of actions, and whether all of them fit. Runs in the page. */
function measureActions(row) {
  const buttons = [...row.querySelectorAll(":scope > button, .rest > button")].filter((button) =>
    button.checkVisibility(),
  );
  const left = {};
  for (const button of buttons) {
    // Identify a button by the menu that it opens, or else by its last class.
    const name = button.getAttribute("popovertarget") ?? button.classList.item(button.classList.length - 1);
    // The last class of the Undo button is `off` until there is something to undo.
    left[name.replace("off", "undo")] = Math.round(button.getBoundingClientRect().left);
  }
  const labelsFit = buttons.every((button) => button.scrollWidth <= button.clientWidth + 1);
  return { left, fits: row.scrollWidth <= row.clientWidth && labelsFit };
}

test("no button below the ring moves when a second leader appears", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const buttons = () => playground.host.locator(".actions").evaluate(measureActions);
  for (const lang of measurable(["en", "zh"])) {
    await playground.set("lang", lang);
    await expect(playground.host.locator(".playground")).toHaveAttribute("lang", lang === "zh" ? "zh-CN" : lang);
    for (const [width, height] of [
      [1280, 800],
      [1024, 640],
      [844, 390],
      [390, 844],
      [360, 740],
      [320, 568],
    ]) {
      await page.setViewportSize({ width, height });
      // Only a change of the seed starts a new cluster.
      await playground.set("seed", "8");
      await playground.set("seed", "7");
      await playground.call("seek", 1_000_000);
      const { leader } = await playground.snapshot();
      const before = await buttons();
      expect(before.fits, `${width} px, ${lang}`).toBe(true);

      // Leave the leader in a minority, so that the others elect a second one.
      const others = [1, 2, 3, 4, 5].filter((server) => server !== leader);
      await playground.call("partition", [[leader, others[0]], others.slice(1)]);
      await playground.call("seek", 2_000_000);
      await expect(playground.host.locator(".to-old-leader")).toBeVisible();
      const { left, fits } = await buttons();
      expect(left, `${width} px, ${lang}`).toMatchObject(before.left);
      expect(fits, `${width} px, ${lang}`).toBe(true);
    }
  }
});

/** How far a menu may be from what opens it, in pixels. */
const MENU_GAP_MAX = 12;

test("on a phone a menu opens next to its button, and a submenu replaces it", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const playground = await Playground.openWithLeader(page);
  const row = await playground.host.locator(".actions").boundingBox();
  const expectNextToRow = async (menu) => {
    await expect(menu).toBeVisible();
    const { y, height } = await menu.boundingBox();
    expect(Math.abs(y + height - row.y)).toBeLessThan(MENU_GAP_MAX);
  };
  const more = playground.host.locator("#more");
  await playground.button(t("cluster.partition")).click();
  await expectNextToRow(playground.host.locator("#partition"));

  await playground.button(t("controls.more")).click();
  await expectNextToRow(more);
  await more.getByRole("button", { name: t("controls.signs") }).click();
  await expectNextToRow(playground.host.locator("#signs"));
  await expect(more).toBeHidden();

  // The main menu is in the header, so its submenus open below its button.
  const opener = await playground.button(t("controls.menu")).boundingBox();
  for (const [key, id] of [
    ["share.share", "#share"],
    ["cluster.settings", "#settings"],
    ["rules.break_a_rule", "#rules"],
    ["lesson.lesson", "#lesson"],
  ]) {
    const name = t(key);
    await page.keyboard.press("Escape");
    await playground.fromMenu(name);
    const menu = playground.host.locator(id);
    await expect(menu).toBeInViewport({ ratio: 0.99 });
    const gap = (await menu.boundingBox()).y - opener.y - opener.height;
    expect(Math.abs(gap), name).toBeLessThan(MENU_GAP_MAX);
    await expect(playground.host.locator("#main-menu")).toBeHidden();
  }
});

/**
 * The box of the legend's item with this text. Runs in the page, and finds and measures the item in one call, because
 * adding an item shifts the contents of the other elements.
 */
function measureLegendItem(legend, text) {
  const item = [...legend.querySelectorAll("li")].find((sign) => sign.textContent === text);
  return item.getBoundingClientRect().toJSON();
}

test("the legend names the last messages, and adds new signs without moving the others", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const signs = playground.host.locator("#signs");
  await playground.call("play");
  await playground.button(t("controls.more")).click();
  await playground.host
    .locator("#more")
    .getByRole("button", { name: t("controls.signs") })
    .click();
  const heartbeat = signs.getByText(t("ring.legend_heartbeat"), { exact: true });
  await expect(heartbeat).toBeVisible();
  await expect(signs.getByText(t("ring.legend_request"))).toHaveCount(0);

  const bounds = () => signs.evaluate(measureLegendItem, t("ring.legend_heartbeat"));
  const before = await bounds();
  await playground.call("write", "x", "1");
  await expect(signs.getByText(t("ring.legend_request"))).toBeVisible();
  // Playback goes on, because only then does the legend reserve room for new signs.
  await playground.call("command", "--skip-to=the leader sent answer to c1 --play");
  await expect(signs.getByText(t("ring.legend_answer"))).toBeVisible();
  expect(await bounds()).toEqual(before);
  await page.keyboard.press("Escape");
});

/** The ring's overlapping labels and shapes, and those that overflow it. Includes the labels on the canvas. */
async function findOverlaps(playground) {
  const ring = await playground.host.locator(".ring").boundingBox();
  const parts = await measureTextsAndShapes(playground);

  const problems = [];
  for (const [index, one] of parts.entries()) {
    for (const other of parts.slice(index + 1)) {
      // A server's name and term are meant to be on its shape.
      if (one.isNameOrTerm && other.isShape) continue;
      if (intersect(one, other)) problems.push(`${one.name} on ${other.name}`);
    }
  }
  for (const part of parts) {
    if (overflows(part, ring)) problems.push(`${part.name} out of the ring`);
  }
  return problems;
}

/** The named boxes of the ring's texts, except those in messages, followed by the boxes of the servers' shapes. */
async function measureTextsAndShapes(playground) {
  const shapes = await playground.host
    .locator(".ring .outline")
    .evaluateAll((all) => all.map((shape) => shape.getBoundingClientRect().toJSON()));
  const namesAndTerms = await playground.host.locator(".words .face text").allTextContents();

  // A text's box is taller than its letters, and a shape has round corners. Only these shares of their boxes count.
  const LETTER_SHARE = 0.6;
  const SHAPE_SHARE = 0.76;
  const texts = (await playground.picture()).texts
    .filter(({ isInMessage }) => !isInMessage)
    .map((text) => ({
      name: text.text,
      isNameOrTerm: namesAndTerms.includes(text.text),
      ...boxAround(text, text.width - 1, text.height * LETTER_SHARE),
    }));
  const bodies = shapes.map(({ x, y, width, height }, index) => ({
    name: `shape of S${index + 1}`,
    isShape: true,
    ...boxAround({ x: x + width / 2, y: y + height / 2 }, width * SHAPE_SHARE, height * SHAPE_SHARE),
  }));
  return [...texts, ...bodies];
}

/** Whether a box sticks out of an area by more than a pixel. */
function overflows({ left, right, top, bottom }, { x, y, width, height }) {
  return left < x - 1 || right > x + width + 1 || top < y - 1 || bottom > y + height + 1;
}

function boxAround({ x, y }, width, height) {
  return { left: x - width / 2, right: x + width / 2, top: y - height / 2, bottom: y + height / 2 };
}

function intersect(a, b) {
  return Math.min(a.right, b.right) > Math.max(a.left, b.left) && Math.min(a.bottom, b.bottom) > Math.max(a.top, b.top);
}
