// Messages and clients: interacting with them by mouse, touch and keyboard.
//
// Messages and timers are drawn on a canvas, so these tests look at its "ink": how opaque the canvas is around a
// position, from 0 to 1. Tests that click a message during playback set `speed` to 1000, a slowdown at which the
// message hardly moves.

import { ANY, startingWith, t } from "../support/texts.mjs";
import { expect, createTouchDrag, isolated, Playground, test } from "./playground.mjs";

// The write that most tests watch: the client sends it, the leader's messages are in flight, those messages have
// arrived, and the client has its answer.
const WRITE_US = 1_000_000;
const MID_FLIGHT_US = 1_020_000;
const ARRIVED_US = 1_060_000;
const ANSWERED_US = 1_150_000;

/** Paused while the leader's messages with a client's write are in flight. */
async function openMidWrite(page) {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", WRITE_US);
  await playground.host.locator("button.write").click();
  await expect.poll(async () => (await playground.snapshot()).clients.length).toBe(1);
  // About halfway: later, the entries are above the followers' logs, where the canvas is painted anyway.
  await playground.call("seek", MID_FLIGHT_US);
  await playground.host.locator(".ring").scrollIntoViewIfNeeded();
  return playground;
}

const details = (playground) => playground.host.locator(".message-details");
const countInFlight = async (playground) => (await playground.snapshot()).messages.length;

const distance = (one, other) => Math.hypot(one.x - other.x, one.y - other.y);

/** The least ink of any message. Routine messages are translucent, and a heartbeat's reply is only an outline. */
const FAINT = 0.12;

/** The least ink of an opaque message. */
const SOLID = 0.9;
/** The most ink of an empty spot. */
const BLANK = 0.1;

/** Expects the canvas to show a message. The canvas may lag a few frames behind the rest of the page. */
async function expectInk(playground, message, inkMin = SOLID) {
  await expect.poll(() => playground.inkAt(message), message.text).toBeGreaterThan(inkMin);
}

/** Seeks to where a message has covered `share` of its flight, and returns the message with its position there. */
async function seekAlongFlight(playground, { id, sentUs, arrivesUs }, share) {
  await playground.call("seek", sentUs + Math.round((arrivesUs - sentUs) * share));
  return (await playground.messages()).find((message) => message.id === id);
}

/** Checks that clicking a message had no side effects. */
async function expectUntouched(playground) {
  await expect(playground.host.locator(".link.cut")).toHaveCount(0);
  await expect(playground.host.locator(".partition-line")).toHaveCount(0);
  expect((await playground.snapshot()).servers.filter(({ role }) => role === "crashed")).toEqual([]);
}

test("the canvas draws every message in flight and none that has arrived", async ({ page }) => {
  const playground = await openMidWrite(page);
  const before = await playground.messages();
  expect(before.length).toBeGreaterThan(3);
  for (const message of before) await expectInk(playground, message, FAINT);

  await playground.call("seek", ARRIVED_US);
  const after = await playground.messages();
  for (const message of after) await expectInk(playground, message, FAINT);
  // The old positions that no message is near now must be blank.
  const vacated = before.filter((one) => after.every((other) => distance(one, other) > 24));
  expect(vacated.length).toBeGreaterThan(0);
  for (const message of vacated) {
    await expect.poll(() => playground.inkAt(message), `${message.text}, which has arrived`).toBeLessThan(BLANK);
  }
});

test("the canvas matches the device pixel ratio at every size @firefox", async ({ browser, baseURL }) => {
  const context = await browser.newContext({ baseURL, deviceScaleFactor: 1.5, viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  const playground = await openMidWrite(page);
  const pixelRatio = () =>
    playground.host.evaluate(({ shadowRoot }) => {
      const canvas = shadowRoot.querySelector("canvas");
      return canvas.width / canvas.getBoundingClientRect().width;
    });

  for (const width of [1280, 1011, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(pixelRatio).toBeCloseTo(1.5, 2);
    const [message] = await playground.messages();
    await expect.poll(() => playground.inkAt(message), `${width} px`).toBeGreaterThan(SOLID);
  }
  await context.close();
});

test("the picture follows the theme while paused", async ({ page }) => {
  const playground = await openMidWrite(page);
  await playground.set("theme", "light");
  const light = await playground.settledCanvasImage();
  await playground.set("theme", "dark");
  await expect.poll(() => playground.canvasImage()).not.toBe(light);
  await playground.set("theme", "light");
  await expect.poll(() => playground.canvasImage()).toBe(light);
});

test("the picture follows the theme of the system while paused", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "light" });
  const playground = await openMidWrite(page);
  const light = await playground.settledCanvasImage();
  await page.emulateMedia({ colorScheme: "dark" });
  await expect.poll(() => playground.canvasImage()).not.toBe(light);
});

test("entries stay visible even in heavy traffic", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7");
  await playground.set("nodes", "9");
  await playground.set("writes-per-second", "500");

  // Find a moment at which three messages with entries are clear of all others, so that the ink is their own.
  let loneMessages = [];
  for (let us = 1_200_000; loneMessages.length < 3 && us < 1_300_000; us += 3_000) {
    await playground.call("seek", us);
    const messages = await playground.messages();
    const isAlone = (one) => messages.every((other) => one === other || distance(one, other) > 30);
    loneMessages = messages.filter((message) => message.kind === "entries" && isAlone(message));
  }
  await playground.settledCanvasImage();
  expect(loneMessages.length).toBeGreaterThan(2);
  for (const message of loneMessages) await expectInk(playground, message);
});

/** The point at a share of a full turn around a timer, clockwise from its top. */
function pointOnTimer({ x, y, radius }, share) {
  const angle = 2 * Math.PI * share;
  return { x: x + radius * Math.sin(angle), y: y - radius * Math.cos(angle) };
}

test("the arc around a server shows the time left on its timer, on one scale for all servers", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const remainingMs = () =>
    playground.host.evaluate(({ shadowRoot }) =>
      [...shadowRoot.querySelectorAll(".remaining")].map(({ textContent }) => Number(/\d+/.exec(textContent))),
    );
  // A full circle stands for the longest timeout. The arc is thin, so only a tiny square of the canvas is sampled.
  const SAMPLE_PX = 2;
  const LONGEST_TIMEOUT_MS = 300;
  for (const us of [12_000, 111_000]) {
    await playground.call("seek", us);
    const shares = (await remainingMs()).map((ms) => ms / LONGEST_TIMEOUT_MS);
    expect(shares).toHaveLength(5);

    const timers = await playground.timers();
    for (const [server, share] of shares.entries()) {
      // The arc, which is translucent, must end between these two points.
      const beforeEnd = pointOnTimer(timers[server], share - 0.03);
      const afterEnd = pointOnTimer(timers[server], share + 0.03);
      await expect
        .poll(() => playground.inkAt(beforeEnd, SAMPLE_PX), `S${server + 1} after ${us} µs`)
        .toBeGreaterThan(0.3);
      await expect
        .poll(() => playground.inkAt(afterEnd, SAMPLE_PX), `S${server + 1} after ${us} µs`)
        .toBeLessThan(BLANK);
    }
  }
});

/** A thumbnail's cells range from 0 (blank) to 255 (painted). Differences up to this one are noise. */
const CELL_TOLERANCE = 60;

/** The number of cells that are drawn in only one of two thumbnails. */
const countDifferences = (one, other) =>
  one.filter((painted, cell) => Math.abs(painted - other[cell]) > CELL_TOLERANCE).length;

test("messages follow the new layout after the cluster size changes", async ({ page, context }) => {
  const used = await Playground.openPaused(page);
  const fresh = await Playground.openPaused(await context.newPage());
  // An election and its aftermath, in rings where the same servers have different positions.
  const moments = Array.from({ length: 6 }, (_, moment) => 150_000 + moment * 32_000);
  for (const servers of [5, 7, 9]) {
    await used.set("nodes", String(servers));
    for (const us of moments) await used.call("seek", us);
  }

  // With three servers, the used playground must draw the same as the fresh one.
  for (const playground of [used, fresh]) await playground.set("nodes", "3");
  let seen = 0;
  for (const us of moments) {
    for (const playground of [used, fresh]) await playground.call("seek", us);
    await fresh.settledCanvasImage();
    const expected = await fresh.canvasThumbnail();
    await expect.poll(async () => countDifferences(await used.canvasThumbnail(), expected)).toBe(0);
    for (const message of await used.messages()) {
      await expectInk(used, message, 0.5);
      seen++;
    }
  }
  expect(seen).toBeGreaterThan(3);
});

test("a message moves steadily along its path", async ({ page }) => {
  const playground = await openMidWrite(page);
  const flight = await playground.messageWithEntries();
  const points = [];
  for (const share of [0.25, 0.5, 0.75]) {
    const message = await seekAlongFlight(playground, flight, share);
    await expectInk(playground, message);
    points.push(message);
  }
  expect(distance(points[0], points.at(-1))).toBeGreaterThan(20);
});

test("clicking a message opens it and pauses, with no other effect", async ({ page }) => {
  const playground = await openMidWrite(page);
  await playground.set("speed", "1000");
  await playground.call("play");
  const { x, y } = await playground.messageWithEntries();

  // Beside the message, but within its hit area.
  await page.mouse.click(x + 5, y - 5);
  await expect(details(playground)).toContainText(t("details.request", "AppendEntries"));
  await expect(details(playground)).toContainText("prevLogIndex");
  await expect(playground.button(t("controls.play"))).toBeVisible();
  await expectUntouched(playground);

  // Keyboard shortcuts still work.
  const words = await details(playground).innerText();
  await page.keyboard.press("n");
  await expect(details(playground)).not.toHaveText(words);
});

test("every message can be clicked without cutting a link", async ({ page }) => {
  const playground = await openMidWrite(page);
  for (const { id } of (await playground.snapshot()).messages) {
    const { x, y } = (await playground.messages()).find((message) => message.id === id);
    await page.mouse.click(x, y);
    await expect(details(playground)).toBeVisible();
    await expectUntouched(playground);
  }
});

/** The distance from a point to the edge of a message's box, whose `x` and `y` are its center. */
function gapTo(box, [x, y]) {
  const across = Math.max(0, Math.abs(x - box.x) - box.width / 2);
  const down = Math.max(0, Math.abs(y - box.y) - box.height / 2);
  return Math.hypot(across, down);
}

/** Points that are `gapPx` away from the nearest message. */
function pointsBeside(messages, gapPx) {
  const points = [];
  for (const { x, y, width, height } of messages) {
    // Steps of one radian never repeat a direction.
    for (let angle = 0; angle < 120; angle++) {
      const across = Math.cos(angle);
      const down = Math.sin(angle);
      // Follow the direction to the edge of the message's box, enlarged by the gap.
      const reach = Math.min((width / 2 + gapPx) / Math.abs(across), (height / 2 + gapPx) / Math.abs(down));
      const point = [x + across * reach, y + down * reach];
      const nearest = Math.min(...messages.map((box) => gapTo(box, point)));
      if (Math.abs(nearest - gapPx) < 1) points.push(point);
    }
  }
  return points;
}

test("a click that just misses a moving message does nothing", async ({ page }) => {
  const playground = await openMidWrite(page);
  await playground.set("speed", "1000");
  // A message can be hit up to 10 px from its edge. The next 10 px are a near miss.
  const MISS_PX = 15;
  const nearMisses = pointsBeside(await playground.messages(), MISS_PX);

  // Without the message, this click would cut a link.
  const beside = await playground.host.evaluate(
    ({ shadowRoot }, points) => points.find(([x, y]) => shadowRoot.elementFromPoint(x, y).matches(".link-hit")),
    nearMisses,
  );
  expect(beside, "a point on a link, just beside a message").toBeDefined();

  await playground.call("play");
  await page.mouse.click(...beside);
  await expect(playground.button(t("controls.pause"))).toBeVisible();
  await expectUntouched(playground);
  await expect(details(playground)).toBeHidden();
});

test("hovering over a message shows a grab cursor and a tooltip", async ({ page }) => {
  const playground = await openMidWrite(page);
  const { x, y, text } = await playground.messageWithEntries();
  const picture = playground.host.locator(".picture");
  const cursor = () =>
    playground.host.evaluate(
      ({ shadowRoot }, [x, y]) => getComputedStyle(shadowRoot.elementFromPoint(x, y)).cursor,
      [x, y],
    );

  await page.mouse.move(x, y);
  await expect(picture).toHaveAttribute("title", text);
  expect(await cursor()).toBe("grab");

  // The message moves on while the pointer stays.
  await playground.call("seek", ARRIVED_US);
  await expect(picture).not.toHaveAttribute("title", text);
});

test("Duplicate adds a message and Drop removes one", async ({ page }) => {
  const playground = await openMidWrite(page);
  const messages = await playground.messages();
  const count = messages.length;
  const { x, y } = messages[0];
  await page.mouse.click(x, y);
  await details(playground)
    .getByRole("button", { name: t("details.duplicate") })
    .click();
  await expect.poll(() => countInFlight(playground)).toBe(count + 1);

  // The details link to the duplicate, and from there back to the original.
  const copy = details(playground).getByRole("button", { name: startingWith(t("details.copy_arrives")) });
  await copy.click();
  await expect(details(playground)).toBeVisible();

  await copy.click();
  await details(playground)
    .getByRole("button", { name: t("details.drop") })
    .click();
  await expect.poll(() => countInFlight(playground)).toBe(count);
  await expect(details(playground)).toBeHidden();
});

test("a message is delayed by dragging it back along its way @firefox", async ({ page }) => {
  const playground = await openMidWrite(page);
  // A selected request carries an outline, with which it covers most of a link between neighbors.
  const crossesRing = ({ kind, from, to }) => kind === "entries" && Math.abs(from - to) === 2;
  const flight = (await playground.messages()).find(crossesRing);
  const { id, arrivesUs, sentUs } = flight;
  const back = await seekAlongFlight(playground, flight, 0.1);
  const { x, y } = await seekAlongFlight(playground, flight, 0.5);

  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(back.x, back.y, { steps: 4 });
  // The message follows the pointer, but is not delayed until it is released.
  await expect.poll(() => playground.inkAt(back)).toBeGreaterThan(SOLID);
  // The old position fades, but is not blank, because the arrow still reaches toward it.
  await expect.poll(() => playground.inkAt({ x, y })).toBeLessThan(0.65);

  await page.mouse.up();
  const delayed = (await playground.snapshot()).messages.find((message) => message.id === id);
  const flightUs = arrivesUs - sentUs;
  expect(delayed.arrivesUs).toBeGreaterThan(arrivesUs + flightUs);
  await expectUntouched(playground);
});

test("N and B step through the messages in flight", async ({ page }) => {
  const playground = await openMidWrite(page);
  const count = await countInFlight(playground);
  await playground.host.locator(".playground").focus();
  await page.keyboard.press("n");
  await expect(details(playground)).toContainText(t("details.nth", 1, count));

  await page.keyboard.press("n");
  await expect(details(playground)).toContainText(t("details.nth", 2, count));
  await page.keyboard.press("b");
  await expect(details(playground)).toContainText(t("details.nth", 1, count));

  await playground.button(t("details.next_message")).click();
  await expect(details(playground)).toContainText(t("details.nth", 2, count));
  await playground.button(t("controls.close")).first().click();
  await expect(details(playground)).toBeHidden();
});

test("a client shows its pending request and its answer, and opens by keyboard", async ({ page }) => {
  const playground = await openMidWrite(page);
  const client = playground.host.getByRole("button", { name: startingWith(`${t("story.client", 1)}, `) });
  await expect(client).toHaveAccessibleName(/x=1 …/);
  expect(await playground.texts()).toContain(t("picture.waiting_for", "x=1"));

  await playground.call("seek", ANSWERED_US);
  await expect(client).toHaveAccessibleName(/✓ x=1/);
  expect(await playground.texts()).toContain(t("picture.written", "x=1"));
  await client.focus();
  await page.keyboard.press("Enter");
  const panel = playground.host.locator(".client-details");
  await expect(panel).toContainText(t("story.client_asked_to_write", 1, ANY, "x=1"));
  await expect(panel.getByRole("listitem")).toHaveCount(2);

  // Each line leads back to its moment.
  await panel.getByRole("button").last().click();
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBe(WRITE_US);
});

isolated.describe("touch", () => {
  isolated.use({ viewport: { width: 375, height: 812 }, hasTouch: true });

  isolated("dragging a message delays it, and in an article a swipe beside it scrolls the page", async ({ page }) => {
    const playground = await openMidWrite(page);
    const touch = await createTouchDrag(page);
    const { id, to, x: startX, y: startY } = await playground.messageWithEntries();
    const arrivalUs = async () => (await playground.snapshot()).messages.find((message) => message.id === id).arrivesUs;
    const leader = await playground.shape(await playground.leader()).boundingBox();
    const before = await arrivalUs();

    // Drag the message halfway back to the leader.
    const halfway = { x: (startX + leader.x + leader.width / 2) / 2, y: (startY + leader.y + leader.height / 2) / 2 };
    await touch({ x: startX, y: startY }, halfway);
    expect(await arrivalUs(), `to S${to}`).toBeGreaterThan(before);

    // An upward swipe through the middle of the ring hits no message, so the browser must still scroll.
    const article = await Playground.openPaused(page, "example.html");
    await article.host.scrollIntoViewIfNeeded();
    const scrolled = await page.evaluate(() => scrollY);
    const ring = await article.host.locator(".ring").boundingBox();
    const x = ring.x + ring.width / 2;
    await touch({ x, y: ring.y + ring.height * 0.6 }, { x, y: ring.y + ring.height * 0.2 });
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(scrolled + 20);
  });

  isolated("a message and a link are big enough on a phone", async ({ page }) => {
    const playground = await openMidWrite(page);
    await expect(playground.host.locator(".link-hit").first()).toHaveCSS("stroke-width", "24px");
    const { x, y } = await playground.messageWithEntries();
    // A tap that is off center still hits the message.
    await page.touchscreen.tap(x + 8, y - 8);
    await expect(details(playground)).toBeVisible();
    await expectUntouched(playground);
  });
});
