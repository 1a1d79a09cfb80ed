// The network links in the ring of servers, and the ways to cut them: clicks, lines, menus, sliders and keys.

import { containing, inOrder, t } from "../support/texts.mjs";
import { Playground, createTouchDrag, expect, test } from "./playground.mjs";

const link = (playground, a, b) => playground.host.locator(`[data-link="${a} ${b}"]`);
const cutLinks = (playground) => playground.host.locator(".link.cut");

const PHONE = { width: 390, height: 844 };

async function crashedServers(playground) {
  const { servers } = await playground.snapshot();
  return servers.filter(({ role }) => role === "crashed").map(({ id }) => id);
}

/** The screen position of a link's midpoint. */
async function midpointOf(playground, a, b) {
  const { x, y, width, height } = await link(playground, a, b).locator(".link-line path").boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

test("clicking a link cuts or heals it, and its details control each direction @firefox", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const { x, y } = await midpointOf(playground, 1, 2);
  await page.mouse.click(x, y);
  await expect(link(playground, 1, 2)).toHaveAccessibleName(`${t("cluster.link", 1, 2)}, ${t("cluster.link_cut")}`);
  await expect(cutLinks(playground)).toHaveCount(1);
  // No details open, so the list of events (the "story") stays visible.
  await expect(playground.host.locator(".details")).toHaveCount(0);
  await expect(playground.story().first()).toContainText("S1");

  await page.mouse.click(x, y, { button: "right" });
  const details = playground.host.locator(".link-details");
  await expect(details.getByRole("heading", { name: t("cluster.link", 1, 2) })).toBeVisible();
  await details.getByRole("button", { name: t("details.heal_direction", 1, 2) }).click();
  await expect(link(playground, 1, 2)).toHaveAccessibleName(
    `${t("cluster.link", 1, 2)}, ${t("cluster.link_cut_one_way", 2, 1)}`,
  );
  await expect(playground.host.locator(".barriers path"), "a bar, and the shaft and head of an arrow").toHaveCount(3);

  await page.mouse.click(x, y);
  await expect(link(playground, 1, 2)).toHaveAccessibleName(`${t("cluster.link", 1, 2)}, ${t("cluster.link_works")}`);
  await details.getByRole("button", { name: t("controls.close") }).click();
  await expect(details).toHaveCount(0);
});

test("links are one tab stop before the servers", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.shape(1).focus();
  await page.keyboard.press("Shift+Tab");
  await expect(link(playground, 1, 2)).toBeFocused();

  await page.keyboard.press("ArrowRight");
  await expect(link(playground, 1, 3)).toBeFocused();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  await expect(link(playground, 4, 5)).toBeFocused();

  await page.keyboard.press("Enter");
  await expect(link(playground, 4, 5)).toHaveAccessibleName(containing(t("cluster.link_cut")));
  await expect(link(playground, 4, 5)).toBeFocused();
  await page.keyboard.press("h");
  await expect(cutLinks(playground)).toHaveCount(0);
  await expect(playground.story().first()).toContainText(t("story.healed_all"));
});

test("a line across the ring splits the servers @firefox", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const { x, y, width, height } = await playground.host.locator(".ring").boundingBox();
  // A horizontal line a little below the middle leaves S3 and S4 on the lower side.
  await page.mouse.move(x + 30, y + height * 0.6);
  await page.mouse.down();
  await page.mouse.move(x + width - 30, y + height * 0.6, { steps: 5 });
  const line = playground.host.locator(".partition-line");
  await expect(line.locator("circle.one-side")).toHaveCount(2);
  await expect(line.locator("circle.other-side")).toHaveCount(3);

  await page.mouse.up();
  await expect(line).toHaveCount(0);
  await expect(cutLinks(playground)).toHaveCount(2 * 3);
  await expect(playground.story().first()).toContainText("S1 S2 S5 | S3 S4");

  await playground.button(t("cluster.heal")).click();
  await expect(cutLinks(playground)).toHaveCount(0);
});

test("P opens the partition menu, choosing closes it, and Escape restores the focus @firefox", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const leader = await playground.leader();
  await playground.host.locator(".playground").focus();
  await page.keyboard.press("p");
  const menu = playground.host.locator("#partition");
  await expect(menu).toBeVisible();
  await expect(menu.getByRole("button", { name: t("cluster.leader_alone", leader) })).toBeFocused();

  await page.keyboard.press("Enter");
  await expect(menu).toBeHidden();
  await expect(cutLinks(playground)).toHaveCount(4);
  await expect(playground.shape(leader)).toHaveAccessibleName(containing(t("ring.isolated")));

  await playground.button(t("cluster.partition")).focus();
  await page.keyboard.press("Enter");
  await expect(menu).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(menu).toBeHidden();
  await expect(playground.button(t("cluster.partition"))).toBeFocused();
});

test("a network slider applies its value once, on release", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.openSettings("network");
  const lost = playground.host.locator("#settings").getByLabel(t("cluster.loss"));
  await lost.focus();
  await page.keyboard.press("End");
  // These texts take the loss in parts per million.
  await expect(lost).toHaveAttribute("aria-valuetext", t("cluster.percent", 1_000_000));
  await expect(playground.story().first()).toContainText(t("story.all_links_set", t("story.loss", 1_000_000)));

  await page.keyboard.press("Home");
  await expect(playground.story().first()).toContainText(t("story.all_links_set", t("story.loss", 0)));
  await page.keyboard.press("Escape");
});

/** The link ("3 4") or the server ("3") at a screen position, or undefined. Runs in the page. */
function linkOrServerAt({ shadowRoot }, { x, y }) {
  const target = shadowRoot.elementFromPoint(x, y).closest("[data-link], [data-server]");
  return target?.dataset.link ?? target?.dataset.server;
}

test("the mouse hits nothing beside a link or a server", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const playground = await Playground.openWithLeader(page);
  const targetAt = (point) => playground.host.evaluate(linkOrServerAt, point);

  // The link between S3 and S4 is horizontal.
  const { x, y } = await midpointOf(playground, 3, 4);
  expect(await targetAt({ x, y: y + 4 })).toBe("3 4");
  expect(await targetAt({ x, y: y - 4 })).toBe("3 4");
  expect(await targetAt({ x, y: y + 7 })).toBeUndefined();
  expect(await targetAt({ x, y: y - 7 })).toBeUndefined();

  const server = await playground.shape(3).locator(".hit").boundingBox();
  const edge = server.y + server.height;
  expect(await targetAt({ x: server.x + server.width / 2, y: edge - 2 })).toBe("3");
  expect(await targetAt({ x: server.x + server.width / 2, y: edge + 4 })).toBeUndefined();
});

test("on a phone an open menu does not cover Play", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const playground = await Playground.openWithLeader(page);
  await playground.button(t("cluster.partition")).click();
  const menu = await playground.host.locator("#partition").boundingBox();
  expect(menu.y + menu.height).toBeLessThanOrEqual((await playground.host.locator(".transport").boundingBox()).y);
  await page.keyboard.press("Escape");
});

test("clicking a server twice crashes and restarts it without shifting the layout", async ({ page }) => {
  for (const [width, height] of [
    [1280, 720],
    [390, 844],
  ]) {
    await page.setViewportSize({ width, height });
    const playground = await Playground.openPaused(page, "index.html?seed=7&nodes=9");
    await playground.call("seek", 1_500_000);
    const box = await playground.shape(3).locator(".outline").boundingBox();
    const clickServer = () => page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    const crashed = () => crashedServers(playground);

    await clickServer();
    await expect.poll(crashed).toEqual([3]);
    await clickServer();
    await expect.poll(crashed).toEqual([]);
    await expect(cutLinks(playground)).toHaveCount(0);
  }
});

test.describe("touch", () => {
  test.use({ viewport: PHONE });

  test("a partition line can be drawn in any direction after choosing “Draw a line”", async ({ page }) => {
    const playground = await Playground.openWithLeader(page);
    const touch = await createTouchDrag(page);
    const hint = playground.host.locator(".draw-hint");
    const chooseDrawLine = async () => {
      await playground.button(t("cluster.partition")).click();
      await playground.host.getByRole("button", { name: t("cluster.draw_line") }).click();
      await expect(hint).toContainText(t("cluster.draw_line_now"));
    };
    await chooseDrawLine();

    // Escape cancels drawing.
    await page.keyboard.press("Escape");
    await expect(hint).toHaveCount(0);
    const { x, y, width, height } = await playground.host.locator(".ring").boundingBox();
    const lineX = x + width / 2 + 2;
    const swipe = () => touch({ x: lineX, y: y + height * 0.36 }, { x: lineX, y: y + height * 0.8 }, 12);
    await swipe();
    await expect(cutLinks(playground), "a plain swipe cuts nothing").toHaveCount(0);

    await chooseDrawLine();
    await swipe();
    // The line starts below S1 and separates the two servers on the left from the two on the right.
    await expect.poll(() => cutLinks(playground).count()).toBeGreaterThanOrEqual(4);
    await expect(hint).toHaveCount(0);

    // With the line drawn, a tap crashes a server as usual.
    const shape = await playground.shape(3).locator(".hit").boundingBox();
    const centerX = shape.x + shape.width / 2;
    // A drag of no steps is a tap: first just below the server, then on its center.
    const tap = (point) => touch(point, point, 0);
    await tap({ x: centerX, y: shape.y + shape.height + 5 });
    await tap({ x: centerX, y: shape.y + shape.height / 2 });
    await expect.poll(() => crashedServers(playground), "only the tap on the server counts").toHaveLength(1);
  });
});

/**
 * A screen position that is on the link between `ends`, although another link's hit area is on top there. Returns null
 * if there is none. Runs in the page.
 */
function pointUnderOtherLink({ shadowRoot }, ends) {
  // The point must be this far from all other links, in SVG units, so that its own link is clearly the nearest.
  const DISTANCE_MIN = 3;
  const coordinatesOf = (line) => ["x1", "y1", "x2", "y2"].map((name) => line[name].baseVal.value);

  /** Projects the point onto the line, and measures to the nearest point between the line's ends. */
  function distanceTo(line, { x, y }) {
    const [ax, ay, bx, by] = coordinatesOf(line);
    const along = ((x - ax) * (bx - ax) + (y - ay) * (by - ay)) / ((bx - ax) ** 2 + (by - ay) ** 2);
    const share = Math.min(1, Math.max(0, along));
    return Math.hypot(ax + (bx - ax) * share - x, ay + (by - ay) * share - y);
  }

  const line = shadowRoot.querySelector(`[data-link="${ends}"] .link-hit`);
  const otherLines = [...shadowRoot.querySelectorAll(".link-hit")].filter((other) => other !== line);
  const [x1, y1, x2, y2] = coordinatesOf(line);

  // Try the points from 10% to 90% of the link's length.
  for (let step = 0; step <= 40; step++) {
    const share = 0.1 + step * 0.02;
    const point = new DOMPoint(x1 + (x2 - x1) * share, y1 + (y2 - y1) * share);
    if (!otherLines.every((other) => distanceTo(other, point) > DISTANCE_MIN)) continue;

    // The page ignores a click whose position, cut to whole pixels, is on another element.
    const { x, y } = point.matrixTransform(line.getScreenCTM());
    const pixel = { x: Math.round(x), y: Math.round(y) };
    const topLink = shadowRoot.elementFromPoint(pixel.x, pixel.y)?.closest("[data-link]");
    if (topLink && topLink.dataset.link !== ends) return pixel;
  }
  return null;
}

test("clicking a link cuts that link, even where other links cross above it", async ({ page }) => {
  // A passing message would take the click, so the cluster must stay paused, before its first election.
  const playground = await Playground.openPaused(page, "index.html?seed=7&nodes=9");
  await playground.call("seek", 0);
  await playground.host.locator(".ring").scrollIntoViewIfNeeded();
  const cutEnds = () =>
    playground.host.evaluate(({ shadowRoot }) =>
      [...shadowRoot.querySelectorAll(".link.cut")].map(({ dataset }) => dataset.link),
    );

  for (const ends of ["1 5", "1 6", "2 4", "3 8"]) {
    const at = await playground.host.evaluate(pointUnderOtherLink, ends);
    expect(at, `${ends} has a point under another link`).not.toBeNull();
    await page.mouse.move(at.x, at.y);
    await page.mouse.click(at.x, at.y);
    await expect.poll(cutEnds).toEqual([ends]);
    expect((await playground.call("snapshot")).playing).toBe(false);
    await playground.host.locator("button.heal").click();
    await expect.poll(cutEnds).toEqual([]);
  }
});

test("a term and a vote that a stalled disk has not saved are outlined", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7");
  // By default, a vote is no longer shown once the leader is known.
  await playground.set("layers", "all");

  // Rewind to before the server's first write, however long the page has played.
  await playground.call("seek", 10_000);
  const server = playground.host.locator('[data-server="2"]');
  await server.click({ button: "right" });
  await playground.host.getByRole("menuitemradio", { name: t("server.disk_stalled") }).click();
  await page.keyboard.press("Escape");
  await playground.call("seek", 1_000_000);
  await expect(server).toHaveAttribute("aria-label", inOrder(t("ring.term_not_on_disk"), t("ring.vote_not_on_disk")));
  const dashedOutlines = (part) => part.locator("path[stroke-dasharray]");
  await expect(dashedOutlines(playground.face(2))).toHaveCount(1);
  await expect(dashedOutlines(playground.label(2))).toHaveCount(1);
  await expect(dashedOutlines(playground.host.locator(".words")), "the others have written theirs").toHaveCount(2);
});
