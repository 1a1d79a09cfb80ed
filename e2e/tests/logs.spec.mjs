// The log table: inspecting entries by pointer and keyboard, and what it highlights.
//
// The table has a row for each server and a column for each log index, between two fixed columns: the servers' names
// and their state machines. Columns far off screen are not drawn. The table "follows the end", scrolling along as the
// logs grow, until the user scrolls back.

import { ANY, containing, t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, Playground, test } from "./playground.mjs";

/** Paused, with five entries in every log: the leader's no-op, x=0, y=1, x=2 and y=3. */
async function openWithFiveEntries(page) {
  const playground = await Playground.openPaused(page);
  await playground.host.evaluate((element) => {
    element.seek(1_000_000);
    for (let nth = 0; nth < 4; nth++) {
      element.write("xy"[nth % 2], String(nth));
      element.seek(1_300_000 + nth * 300_000);
    }
  });
  await expect(playground.entry(5, 5)).toContainText("y=3");
  return playground;
}

/** Paused at the time `us`, with logs that are wider than the table. */
async function openWithLongLogs(page, us) {
  const playground = await Playground.openPaused(page, "index.html?seed=7&writes-per-second=20");
  await playground.call("seek", us);
  await expect(playground.clock()).toHaveText(t("controls.seconds", us));
  // After a seek the logs are drawn later than the clock. The table has one column more than the longest log.
  const { servers } = await playground.snapshot();
  const lastIndex = Math.max(...servers.map(({ log }) => log.length));
  await expect(lastHeader(playground)).toHaveText(String(lastIndex + 1));
  await expect(lastHeader(playground)).toBeInViewport();
  return playground;
}

const details = (playground) => playground.host.locator(".entry-details");
const scrollerOf = (playground) => playground.host.locator(".logs .scroller");
const indexHeaders = (playground) => playground.host.locator(".logs th.index");
const lastHeader = (playground) => indexHeaders(playground).last();

/** Waits for the page to handle the scroll event and redraw the table. */
const waitForRedraw = (page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve));
  });

/** The indexes of the columns that are wholly in sight, and of those that are cut. Runs in the page. */
function columnsInSight({ shadowRoot }) {
  const boxOf = (selector) => shadowRoot.querySelector(`.logs ${selector}`).getBoundingClientRect();
  const cover = parseFloat(getComputedStyle(shadowRoot.querySelector(".logs .filler"), "::before").width) || 0;
  const columns = { whole: [], cut: [] };
  for (const header of shadowRoot.querySelectorAll(".logs th.index")) {
    const { left, right, width } = header.getBoundingClientRect();
    const inSight = Math.min(right, boxOf(".filler").left - cover) - Math.max(left, boxOf(".corner").right);
    if (inSight > 2) columns[inSight > width - 2 ? "whole" : "cut"].push(Number(header.textContent));
  }
  return columns;
}

test("the table shows whole columns and the newest entry at any width @firefox", async ({ page }) => {
  const playground = await openWithFiveEntries(page);
  await playground.call("write", "color", "ultramarine");
  await playground.call("seek", 3_000_000);
  for (const width of [1366, 1111, 801]) {
    await page.setViewportSize({ width, height: 650 });
    await waitForRedraw(page);
    await expect
      .poll(() => playground.host.evaluate(columnsInSight), `${width} px`)
      .toEqual({ whole: expect.arrayContaining([6]), cut: [] });
  }
});

/** Makes the writes with these numbers, 60 ms apart. Every third is long. */
function writeMixed(playground, from, to) {
  const write = (element, [from, to]) => {
    for (let nth = from; nth < to; nth++) {
      element.seek(1_000_000 + nth * 60_000);
      if (nth % 3 === 2) element.write("offset", String(4_194_304_000 + nth));
      else element.write("n", String(nth % 10));
    }
    element.seek(1_000_000 + to * 60_000);
  };
  return playground.host.evaluate(write, [from, to]);
}

for (const reducedMotion of ["no-preference", "reduce"]) {
  test(`the table follows the end after a seek that changes everything (${reducedMotion})`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion });
    const playground = await Playground.openPaused(page);
    await writeMixed(playground, 0, 30);
    await playground.call("seek", 4_000_000);
    await expect.poll(async () => (await playground.host.evaluate(columnsInSight)).whole).toContain(31);
  });
}

test("a table that is scrolled back stays put while earlier columns change their widths", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await writeMixed(playground, 0, 195);
  const inSight = () => playground.host.evaluate(columnsInSight);
  await expect.poll(inSight).toEqual({ whole: expect.arrayContaining([196]), cut: [] });
  await scrollerOf(playground).evaluate((table) => table.scrollBy({ left: -1_500 }));
  await expect.poll(inSight).toEqual({ whole: expect.arrayContaining([170]), cut: [] });
  const [before, length] = [await inSight(), await scrollerOf(playground).evaluate((table) => table.scrollWidth)];

  await writeMixed(playground, 195, 201);
  await expect
    .poll(() => scrollerOf(playground).evaluate((table) => table.scrollWidth))
    .toBeGreaterThan(length + 1_000);
  await expect.poll(inSight).toEqual(before);
});

test("columns are as wide as their long writes need, and whole wherever the table rests @firefox", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await writeMixed(playground, 0, 180);
  const inSight = () => playground.host.evaluate(columnsInSight);
  await expect.poll(inSight).toEqual({ whole: expect.arrayContaining([181]), cut: [] });
  const widthOf = async (server, index) => (await playground.entry(server, index).boundingBox()).width;
  expect(await widthOf(1, 180)).toBeLessThan(0.6 * (await widthOf(1, 181)));
  expect(await widthOf(2, 180)).toBe(await widthOf(1, 180));

  const scroller = scrollerOf(playground);
  const length = () => scroller.evaluate(({ scrollWidth }) => scrollWidth);
  const lengthAtEnd = await length();
  for (const distance of [130, 170, 900, 6_000, 3_000, 20_000]) {
    const [firstBefore] = (await inSight()).whole;
    await scroller.evaluate((table, left) => table.scrollBy({ left }), -distance);
    const atRest = async () => {
      const { whole, cut } = await inSight();
      return { hasMoved: whole[0] < firstBefore, cut };
    };
    await expect.poll(atRest, `${distance} px further`).toEqual({ hasMoved: true, cut: [] });
    expect(await playground.host.evaluate(blankWidth)).toBeLessThan(3);
    expect(Math.abs((await length()) - lengthAtEnd), "the spacers are exact").toBeLessThan(3);
  }
});

test("a figure's table settles at any width, and keeps a snapshot's words in sight", async ({ page }) => {
  const script = `version: 2
title: A store catches up
servers: 3
show: logs
leader: S1
compaction keeps: 0 entries
at 0 ms: crash S3; write gc/safe_point=447110023198507008
+100 ms: transfer leadership to S2
when S2 leads
+100 ms: write store/4=10.0.1.14:20160
+100 ms: write store/5=10.0.1.15:20160
+300 ms: say: S3 is behind.
when S2 has committed entry 5: take a snapshot on S2
+50 ms: write lock=550e8400-e29b-41d4-a716-446655440000
+100 ms: write n=4
+200 ms: say: S2 has a snapshot.`;
  const [playground] = await openHost(page, `<raft-playground step="1" scenario="${script}"></raft-playground>`);
  for (let width = 450; width >= 350; width -= 10) {
    await page.setViewportSize({ width, height: 664 });
    await waitForRedraw(page);
    await expect
      .poll(() => playground.host.evaluate(columnsInSight), `${width} px`)
      .toEqual({ whole: expect.arrayContaining([5]), cut: [] });
  }

  await page.setViewportSize({ width: 390, height: 664 });
  await playground.host.evaluate((element) => element.setAttribute("step", "2"));
  const left = async (selector) => (await playground.host.locator(selector).boundingBox()).x;
  const headingWidth = (await playground.host.locator(".logs .corner").boundingBox()).width;
  const edge = (await left(".logs .corner")) + headingWidth;
  await expect.poll(() => left(".entry.snapshot")).toBeLessThan(edge - 50);
  await expect.poll(() => left(".entry.snapshot small")).toBeGreaterThan(edge);
});

test("a log that ends off screen shows its last index", async ({ page }) => {
  const playground = await openWithLongLogs(page, 1_000_000);
  const follower = (await playground.leader()) === 1 ? 2 : 1;
  await playground.call("crash", follower);
  await expect(playground.host.locator(".ends")).toHaveCount(0);

  await playground.call("seek", 4_000_000);
  const { servers } = await playground.snapshot();
  await expect(playground.row(follower).locator(".ends")).toContainText(
    t("logs.ends_at", servers[follower - 1].log.length),
  );
  await expect(playground.host.locator(".ends")).toHaveCount(1);
});

const testWithSlowRenders = test.extend({
  /**
   * Makes every render look slow: the clock jumps whenever it is read, so Yew defers its remaining work with a timer.
   * That timer then waits for a frame, so the browser paints the half-drawn state.
   */
  drawSlowly: async ({ page }, use) => {
    await use(() =>
      page.evaluate(() => {
        const { setTimeout } = window;
        const dateNow = Date.now;
        let now = dateNow();
        Date.now = () => (now += 20);
        window.setTimeout = (then, delay, ...more) =>
          delay ? setTimeout(then, delay, ...more) : requestAnimationFrame(() => setTimeout(then, 0, ...more));
        window.drawAsUsual = () => {
          window.setTimeout = setTimeout;
          Date.now = dateNow;
        };
      }),
    );
    await page.evaluate(() => void window.drawAsUsual());
  },
});

testWithSlowRenders(
  "the table keeps following the end when a scroll event fires mid-render @firefox",
  async ({ page, drawSlowly }) => {
    const playground = await openWithLongLogs(page, 1_000_000);
    await drawSlowly();
    // Fire a scroll event on each change, as the browser does soon after the table scrolls to its end.
    await playground.host.evaluate(({ shadowRoot }) => {
      const scroller = shadowRoot.querySelector(".logs .scroller");
      const changes = new MutationObserver(() => scroller.dispatchEvent(new Event("scroll")));
      changes.observe(scroller, { childList: true, characterData: true, subtree: true });
    });
    await playground.call("seek", 4_000_000);
    await expect(playground.clock()).toHaveText(t("controls.seconds", 4_000_000));
    await expect(lastHeader(playground)).toBeInViewport();
    await expect(playground.button(t("logs.to_the_end"))).toHaveCount(0);
  },
);

testWithSlowRenders("scrolling back mid-render does not jump to the end @firefox", async ({ page, drawSlowly }) => {
  const playground = await openWithLongLogs(page, 4_000_000);
  await drawSlowly();
  // Scroll to the start as soon as the next render changes the table.
  await playground.host.evaluate(({ shadowRoot }) => {
    const scroller = shadowRoot.querySelector(".logs .scroller");
    const changes = new MutationObserver(() => {
      scroller.scrollLeft = 0;
      changes.disconnect();
    });
    changes.observe(scroller, { childList: true, characterData: true, subtree: true });
  });
  await playground.call("seek", 4_600_000);
  await expect(playground.clock()).toHaveText(t("controls.seconds", 4_600_000));
  await expect(playground.button(t("logs.to_the_end"))).toBeVisible();
  await expect(indexHeaders(playground).first()).toBeInViewport();
});

test("scrolling back a little keeps the position and the state column, and a button returns to the end", async ({
  page,
}) => {
  const playground = await openWithLongLogs(page, 4_000_000);
  const scroller = scrollerOf(playground);
  const button = playground.button(t("logs.to_the_end"));
  const scrollLeft = () => scroller.evaluate((scroller) => scroller.scrollLeft);
  await expect(button).toBeHidden();

  const end = await scrollLeft();
  const { width } = await lastHeader(playground).boundingBox();
  for (let nth = 1; nth <= 3; nth++) {
    await scroller.evaluate((scroller) => scroller.scrollBy({ left: -30, behavior: "instant" }));
    // The table scrolls on to a whole column. A precision of -1 allows a difference of up to 5 pixels.
    await expect.poll(scrollLeft).toBeCloseTo(end - width * nth, -1);
  }

  // The state column covers the entries, fully visible at the right edge.
  const state = playground.state(3);
  await expect(state).toBeInViewport({ ratio: 1 });
  const cell = await state.boundingBox();
  const table = await scroller.boundingBox();
  expect(Math.abs(cell.x + cell.width - table.x - table.width)).toBeLessThan(2);

  await button.click();
  await expect(button).toBeHidden();
  await expect(scroller).toBeFocused();
  await expect.poll(scrollLeft).toBe(end);

  // The table follows the end again.
  await playground.call("seek", 5_000_000);
  await expect.poll(scrollLeft).toBeGreaterThan(end + 100);

  // If the button disappears while it has the focus, the focus moves to the table.
  await scroller.evaluate((scroller) => scroller.scrollTo(300, 0));
  await button.focus();
  await scroller.evaluate((scroller) => scroller.scrollTo(scroller.scrollWidth, 0));
  await expect(button).toBeHidden();
  await expect(scroller).toBeFocused();
});

test("clicking an entry shows where it is stored and why it is committed", async ({ page }) => {
  const playground = await openWithFiveEntries(page);
  await playground.entry(2, 3).click();
  await expect(details(playground)).toContainText(t("logs.heading", 3, ANY));
  await expect(details(playground)).toContainText(t("logs.stored_on_majority", 5, 5));
  await expect(playground.entry(2, 3)).toHaveClass(/\basked\b/);
  // The same index is lit in every log.
  await expect(playground.host.locator(".entry-cell.lit")).toHaveCount(5);

  await playground.button(t("controls.close")).click();
  await expect(details(playground)).toBeHidden();
});

test("on a phone the Logs tab is restored after the details of an entry close", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  const playground = await openLongOnPhone(page);
  // Returning to the logs restores their scroll position.
  await playground.host.getByRole("tab", { name: t("controls.what_happened") }).click();
  await expect(scrollerOf(playground)).toHaveCount(0);

  await playground.host.getByRole("tab", { name: t("controls.logs") }).click();
  await expect(lastHeader(playground)).toBeInViewport();

  // Scroll back to an entry. It must be in the same place after its details have covered the table.
  await scrollerOf(playground).evaluate((scroller) => scroller.scrollTo(300, 0));
  await expect(playground.button(t("logs.to_the_end"))).toBeVisible();
  await waitForRedraw(page);
  await expect.poll(() => playground.host.evaluate(columnsInSight)).toMatchObject({ cut: [] });
  const entry = playground.row(2).locator('[data-index="9"] .entry');
  const before = await entry.boundingBox();
  const name = await entry.getAttribute("title");

  await entry.click();
  await expect(details(playground)).toBeInViewport({ ratio: 0.9 });
  await playground.button(t("controls.close")).click();
  await expect(playground.host.getByRole("tab", { name: t("controls.logs") })).toHaveAttribute("aria-selected", "true");
  const same = playground.row(2).getByTitle(name, { exact: true });
  expect(Math.abs((await same.boundingBox()).x - before.x)).toBeLessThan(10);
});

/** Like `openWithLongLogs`, with the Logs tab open. */
async function openLongOnPhone(page) {
  const playground = await Playground.openPaused(page, "index.html?seed=7&writes-per-second=20");
  await playground.host.getByRole("tab", { name: t("controls.logs") }).click();
  await playground.call("seek", 4_000_000);
  await expect(lastHeader(playground)).toBeInViewport();
  return playground;
}

test("arrow keys move between entries, and Enter opens the details", async ({ page }) => {
  const playground = await openWithFiveEntries(page);
  await playground.entry(1, 5).focus();
  for (const key of ["ArrowLeft", "ArrowLeft", "ArrowDown"]) await page.keyboard.press(key);
  await expect(playground.entry(2, 3)).toBeFocused();
  await expect(playground.host.locator(".entry-cell.lit")).toHaveCount(5);

  // There is no row above the first.
  for (const key of ["ArrowUp", "ArrowUp"]) await page.keyboard.press(key);
  await expect(playground.entry(1, 3)).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(details(playground)).toContainText(t("logs.heading", 3, ANY));

  // Each log is one tab stop, so Tab moves to the next row.
  await page.keyboard.press("Tab");
  await expect(playground.entry(2, 5)).toBeFocused();
});

test("both sides of a partition accept writes, and divergent entries are highlighted until overwritten", async ({
  page,
}) => {
  const playground = await openWithFiveEntries(page);
  const oldLeader = await playground.leader();
  await playground.button(t("cluster.partition")).click();
  await playground.host.getByRole("button", { name: t("cluster.leader_in_minority", oldLeader) }).click();
  const write = playground.host.locator(".actions .write");
  await write.focus();
  await playground.call("seek", 4_000_000);
  const leader = await playground.leader(oldLeader);

  const writeToOldLeader = playground.button(t("controls.write_to", oldLeader));
  await expect(writeToOldLeader).toBeVisible();
  await expect(write, "the new button does not replace the others").toBeFocused();
  await writeToOldLeader.click();
  await playground.call("write", "x", "new");
  await playground.call("seek", 4_300_000);
  // The new leader begins its term with an entry of its own.
  await expect(playground.entry(leader, 7)).toHaveClass(/\bcommitted\b/);
  const entry = playground.entry(oldLeader, 6);
  await expect(entry).toHaveClass(/\buncommitted\b/);
  await expect(entry).toHaveClass(/\bdiffers\b/);
  await expect(entry).toHaveAttribute("title", containing(t("logs.differs")));
  await expect(playground.row(oldLeader).locator(".pair.differs"), "its state only lags").toHaveCount(0);

  const label = await entry.locator("b").innerText();
  await entry.click();
  await expect(details(playground).locator("h2")).toContainText(label);

  // The entry is overwritten, but its details stay open.
  await playground.button(t("cluster.heal")).click();
  await playground.call("seek", 6_000_000);
  await expect(playground.host.locator(".entry.differs, .pair.differs")).toHaveCount(0);
  await expect(writeToOldLeader).toHaveCount(0);
  await expect(details(playground).locator("h2")).toContainText(label);
});

/** The focused entry's index as text, followed by ", covered" if the state column hides it. Runs in the page. */
function describeFocusedEntry({ shadowRoot }) {
  const entry = shadowRoot.activeElement;
  const state = shadowRoot.querySelector(".logs th.state");
  const isCovered = entry.getBoundingClientRect().right > state.getBoundingClientRect().left + 1;
  return `${entry.closest("td")?.dataset.index}${isCovered ? ", covered" : ""}`;
}

testWithSlowRenders(
  "the focused entry keeps the focus and stays uncovered when arrow keys scroll the table",
  async ({ page, drawSlowly }) => {
    const playground = await openWithLongLogs(page, 4_000_000);
    await drawSlowly();
    await playground.row(2).locator('.entry[tabindex="0"]').focus();
    const focused = () => playground.host.evaluate(describeFocusedEntry);
    const last = Number(await focused());
    const pressAndExpectFocus = async (key, index) => {
      await expect(playground.row(2).locator(`[data-index="${index}"] .entry`)).toBeAttached();
      await page.keyboard.press(key);
      await expect.poll(focused).toBe(String(index));
      // The table may draw other entries on the next frame.
      await waitForRedraw(page);
    };

    // Move 20 entries to the left, and then 12 back to the right.
    for (let index = last - 1; index >= last - 20; index--) await pressAndExpectFocus("ArrowLeft", index);
    for (let index = last - 19; index <= last - 8; index++) await pressAndExpectFocus("ArrowRight", index);
    expect(await focused()).toBe(String(last - 8));
  },
);

/** How many pixels of placeholders for undrawn columns are visible between the fixed columns. Runs in the page. */
function blankWidth({ shadowRoot }) {
  const boxOf = (selector) => shadowRoot.querySelector(`.logs ${selector}`).getBoundingClientRect();
  let width = 0;
  for (const placeholder of shadowRoot.querySelectorAll(".logs thead .left-out .strut")) {
    const { left, right } = placeholder.getBoundingClientRect();
    width += Math.max(0, Math.min(right, boxOf("th.state").left) - Math.max(left, boxOf(".corner").right));
  }
  return width;
}

test("a widened table draws every column that fits", async ({ page }) => {
  await page.setViewportSize({ width: 730, height: 728 });
  const playground = await Playground.openPaused(page, "index.html?seed=7&writes-per-second=10");
  // Show long logs in a narrow table, rewind, and let the logs grow again in a wide one.
  for (const us of [6_000_000, 500_000]) await playground.call("seek", us);
  await page.setViewportSize({ width: 1920, height: 1000 });
  const blank = () => playground.host.evaluate(blankWidth);
  for (const us of [900_000, 1_200_000, 1_500_000, 2_000_000]) {
    await playground.call("seek", us);
    await expect.poll(blank, `after ${us} µs`).toBeLessThan(3);
  }
});

test("retained entries that a snapshot covers are marked", async ({ page }) => {
  const playground = await openWithFiveEntries(page);
  const leader = await playground.leader();
  await playground.shape(leader).focus();
  await page.keyboard.press("m");
  await playground.host.getByRole("menuitem", { name: t("server.take_snapshot") }).click();
  await playground.call("seek", 2_500_000);
  const entriesInSnapshot = (server) => playground.row(server).locator(".entry-cell.in-snapshot .entry");
  await expect(entriesInSnapshot(leader)).toHaveCount(5);
  await expect(entriesInSnapshot(leader).first()).toHaveAttribute("title", containing(t("logs.in_snapshot_too")));
  const follower = (leader % 5) + 1;
  await expect(entriesInSnapshot(follower)).toHaveCount(0);
});
