// The sequence diagram: as a tab of the full page, as a figure, as an image, and for a trace.
//
// The diagram has a "head" for each server at the top, and rows of messages and events below. The "cursor" is the
// current simulated time.

import AxeBuilder from "@axe-core/playwright";
import sharp from "sharp";

import { holdRequests } from "../support/network.mjs";
import { ANY, containing, t } from "../support/texts.mjs";
import { openHost, serveHost } from "./hosts.mjs";
import { expect, isolated, measurable, Playground, test } from "./playground.mjs";
import { imageOf } from "./posters.mjs";
import { VOTES_TWICE } from "./traces.mjs";

const CAPTIONS = ["The client asks.", "The leader replicates the entry.", "The leader answers."];
const SCRIPT = `version: 2
title: One write
servers: 3
show: sequence

at 0 ms: time out S1
when S1 has all matched
+150 ms: write x=1 by c1 to S1
+1 ms: say: ${CAPTIONS[0]}
when S2 logged x=1 and S3 logged x=1: say: ${CAPTIONS[1]}
when S1 has x=1
+20 ms: say: ${CAPTIONS[2]}
`;
const OPENED_AT_US = 5_000_000;
const APPEND = "AppendEntries [x=1]";
// As a precision for `toBeCloseTo`, this allows a difference of 10^0.3 / 2, or about one pixel.
const WITHIN_A_PIXEL = -0.3;

const diagram = ({ host }) => host.locator(".sequence");
const rows = ({ host }) => host.locator(".sequence .row");
/** The rows whose accessible name contains a text. */
const row = (playground, text) => diagram(playground).getByLabel(text).and(rows(playground));
const openTab = ({ host }) => host.getByRole("tab", { name: t("sequence.tab") }).click();
const nowUs = async (playground) => (await playground.snapshot()).nowUs;

/** Writes x=1 at 1 s, and opens the tab after four more seconds of heartbeats. */
async function openAfterWrite(page, address) {
  const playground = await Playground.openPaused(page, address);
  await playground.host.evaluate((element, endUs) => {
    element.seek(1_000_000);
    element.write("x", "1");
    element.seek(endUs);
  }, OPENED_AT_US);
  await openTab(playground);
  return playground;
}

/** Expects a row to be wholly visible, and not under the heads, which stay at the top. */
async function expectInView(playground, row) {
  await expect(row).toBeInViewport({ ratio: 0.99 });
  const heads = await diagram(playground).locator(".heads").boundingBox();
  expect((await row.boundingBox()).y).toBeGreaterThanOrEqual(heads.y + heads.height - 1);
}

/** The parts of the tabs' row that overflow it, or whose text overflows them. Runs in the page. */
function cutOffTabs({ shadowRoot }) {
  const around = shadowRoot.querySelector(".tabs").getBoundingClientRect();
  const isCut = (part) => {
    const { left, right, top, bottom } = part.getBoundingClientRect();
    const overhang = Math.max(
      around.left - left,
      right - around.right,
      right - innerWidth,
      around.top - top,
      bottom - around.bottom,
    );
    return overhang > 1 || part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 1;
  };
  return [...shadowRoot.querySelectorAll(".tabs button")].filter(isCut).map((part) => part.textContent);
}

test("the tab opens on the latest write rather than on heartbeats, and grows with the cursor", async ({ page }) => {
  const playground = await openAfterWrite(page);
  for (const text of [t("sequence.write", "x=1"), APPEND, t("sequence.written", "x=1"), t("sequence.left_out", ANY)]) {
    await expectInView(playground, row(playground, text));
  }
  await expect(row(playground, t("sequence.heartbeat_count", /\d\d/))).toHaveCount(1);

  await playground.writeButton().click();
  await playground.hurry();
  await playground.call("play");
  const answer = row(playground, t("sequence.written", "y=2"));
  await expect(answer).toBeAttached();

  await playground.call("pause");
  await expectInView(playground, answer);

  await playground.call("seek", 900_000);
  await expect(row(playground, "x=1")).toHaveCount(0);
  await expect(row(playground, t("sequence.vote_granted"))).toHaveCount(4);
});

test("a click on an arrow shows its fields and its flight, and closing returns the cursor", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const playground = await openAfterWrite(page);
  const arrow = row(playground, APPEND);
  const details = playground.host.locator(".details");

  // A broadcast is one arrow. The segment that ends at a receiver selects the message to that receiver.
  await arrow.locator("[data-sent]").last().click();
  await expect(arrow).toHaveClass(/\bselected\b/);
  await expect(arrow).toContainText(/prevLogIndex\s1/);
  await expect(details).toContainText("prevLogIndex");

  // The ring shows the message in flight, and the details are that message's.
  const inFlight = (await playground.snapshot()).messages.filter(({ kind }) => kind === "entries");
  await expect(details).toContainText(inFlight.at(-1).text);
  await expect(row(playground, t("sequence.written", "x=1")), "the later rows stay").toBeAttached();
  await expectInView(playground, arrow);

  await details.getByRole("button", { name: t("controls.close") }).click();
  await expect(details).toHaveCount(0);
  await expect(arrow).not.toContainText("prevLogIndex");
  expect(await nowUs(playground)).toBe(OPENED_AT_US);
});

test("the keyboard moves between rows and selects one, and axe finds nothing @firefox", async ({ page }) => {
  const playground = await openAfterWrite(page);
  await diagram(playground)
    .getByRole("button", { name: t("sequence.crash", "S5") })
    .press("Tab");
  await expect(rows(playground).last()).toBeFocused();

  await page.keyboard.press("Home");
  await expect(rows(playground).first()).toBeFocused();
  await expectInView(playground, rows(playground).first());
  for (const key of ["ArrowDown", "ArrowDown", "ArrowUp"]) await page.keyboard.press(key);
  const request = row(playground, "RequestVote");
  await expect(request).toBeFocused();
  expect(await nowUs(playground), "the keys do not move the cursor").toBe(OPENED_AT_US);

  await page.keyboard.press("Enter");
  await expect(playground.host.locator(".details")).toContainText("lastLogIndex");
  await expect(request).toHaveAccessibleName(/lastLogIndex/);
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ["violations"] });
  expect((await axe.include({ fromShadowDom: ["raft-playground", ".sequence"] }).analyze()).violations).toEqual([]);

  await page.keyboard.press("Escape");
  await expect.poll(() => nowUs(playground)).toBe(OPENED_AT_US);
  await expect(request).toBeFocused();
});

test("the diagram is first drawn at its final width", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7");
  await playground.call("seek", OPENED_AT_US);
  const resizes = await playground.host.evaluateHandle(({ shadowRoot }) => {
    const changes = [];
    const note = (records) => changes.push(...records.filter(({ target }) => target.matches(".sequence .rows")));
    new MutationObserver(note).observe(shadowRoot, {
      subtree: true,
      attributeFilter: ["width"],
      attributeOldValue: true,
    });
    return changes;
  });
  await openTab(playground);
  await expect(rows(playground).last()).toBeVisible();
  const widthError = (scroller) => Math.abs(scroller.clientWidth - scroller.firstElementChild.clientWidth);
  await expect.poll(() => diagram(playground).evaluate(widthError)).toBeLessThanOrEqual(1);
  expect(await resizes.evaluate((changes) => changes.flatMap(({ oldValue }) => oldValue ?? []))).toEqual([]);
});

test("on a phone the diagram replaces the ring, and only the diagram scrolls sideways for nine servers", async ({
  page,
}) => {
  await page.setViewportSize({ width: 375, height: 667 });
  const playground = await openAfterWrite(page, "index.html?seed=7&nodes=9");
  await expect(playground.host.locator(".ring")).toBeHidden();

  // The diagram opens at the leader, S9. Each turn of the wheel must have room to scroll: otherwise Chromium gives it
  // to the page, along with the turns that follow.
  await expect(playground.button(t("sequence.crash", "S9"))).toBeInViewport({ ratio: 0.99 });
  await diagram(playground).hover();
  for (const [by, server] of [
    [-1_000, "S1"],
    [1_000, "S9"],
  ]) {
    await page.mouse.wheel(by, 0);
    await expect(playground.button(t("sequence.crash", server))).toBeInViewport({ ratio: 0.99 });
  }
  await expect(playground.button(t("sequence.crash", "S1"))).not.toBeInViewport();
  const overflowing = await playground.host.evaluate(({ shadowRoot }) =>
    [document.documentElement, ...shadowRoot.querySelectorAll(".playground, .body, .sequence-tab, .tabs")]
      .filter((part) => part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 1)
      .map((part) => part.className || part.localName),
  );
  expect(overflowing).toEqual([]);
  expect(await playground.host.evaluate(cutOffTabs)).toEqual([]);

  await playground.host.getByRole("tab", { name: t("controls.what_happened") }).click();
  await expect(playground.host.locator(".ring")).toBeVisible();
});

test("the tabs and the verdict fit in a low laptop window", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const playground = await openAfterWrite(page);
  for (const lang of measurable(["en", "zh-CN"])) {
    await playground.set("lang", lang);
    await expect(playground.host.locator(".playground")).toHaveAttribute("lang", lang);
    await expect.poll(() => playground.host.evaluate(cutOffTabs), lang).toEqual([]);
  }
});

test("printing, toSVG() and toStrip() give the diagram", async ({ page }) => {
  const playground = await openAfterWrite(page);
  await expect(row(playground, APPEND)).toBeVisible();
  expect(await playground.call("toSVG")).toContain(APPEND);
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(playground.host.locator(".sheet")).toContainText(APPEND);
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));

  // An option decides what a strip shows, whichever tab is open.
  await playground.host.getByRole("tab", { name: t("controls.what_happened") }).click();
  await expect(diagram(playground)).toHaveCount(0);
  expect(await playground.call("toSVG")).not.toContain(APPEND);
  const options = { show: "sequence", fromUs: 900_000, toUs: 2_000_000 };
  const strip = await playground.host.evaluate(
    async (element, options) => (await element.toStrip(options)).text(),
    options,
  );
  expect(strip).toContain(APPEND);
  expect(strip).not.toContain("RequestVote");
});

test("a trace's diagram ends with the violation, and marks its causes", async ({ page }) => {
  await page.route("**/run.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
  const playground = await Playground.open(page, "index.html?trace=run.jsonl");
  await expect(playground.host.locator(".broken")).toBeVisible();

  await openTab(playground);
  await expect(rows(playground).last()).toHaveAccessibleName(containing(t("sequence.violated", ANY)));
  const mark = (text) => row(playground, text).locator('[fill="var(--spot)"]');
  for (const cause of [t("sequence.voted_for", 1), t("sequence.restarts"), t("sequence.voted_for", 2)]) {
    await expect(mark(cause), cause).toBeVisible();
  }
  await expect(row(playground, t("sequence.commits", ANY))).toBeVisible();
  await expect(mark(t("sequence.commits", ANY))).toHaveCount(0);
  await expect(playground.button(t("sequence.crash", "S1")), "a trace cannot be changed").toHaveCount(0);
});

isolated(
  "in a figure Next draws more rows, and the diagram goes on after a click on a head crashes the server",
  async ({ page }) => {
    const script = SCRIPT.replace("show: sequence\n", "");
    const [figure] = await openHost(
      page,
      `<raft-playground show="sequence" step="1" scenario="${script}"></raft-playground>`,
    );
    await expect(row(figure, t("sequence.write", "x=1"))).toBeVisible();
    await expect(figure.host.locator(".ring")).toHaveCount(0);
    await expect(row(figure, APPEND)).toHaveCount(0);

    await figure.hurry();
    await figure.button(t("examples.next")).click();
    await expect(figure.host.locator(".caption > .now")).toHaveText(CAPTIONS[1]);
    await expectInView(figure, row(figure, APPEND));

    await figure.button(t("sequence.crash", "S1")).click();
    await expect(row(figure, t("sequence.with_colon", "S1", t("sequence.crashes")))).toBeAttached();
    await expect(figure.button(t("sequence.restart", "S1"))).toBeVisible();
    await expect(row(figure, t("sequence.with_colon", /S[23]/, t("sequence.leader")))).toBeAttached();
  },
);

/** The edges of a diagram that have a shadow, which darkens most of the second line of pixels from that edge. */
async function shadedEdges(playground) {
  const { width, height, top } = await diagram(playground).evaluate((scroller) => ({
    width: scroller.clientWidth,
    height: scroller.clientHeight,
    top: scroller.querySelector(".heads").clientHeight,
  }));
  const image = sharp(await diagram(playground).screenshot()).grayscale();
  const lines = {
    top: { left: 0, top: top + 1, width, height: 1 },
    bottom: { left: 0, top: height - 2, width, height: 1 },
    left: { left: 1, top, width: 1, height: height - top },
    right: { left: width - 2, top, width: 1, height: height - top },
  };
  const edges = [];
  for (const [edge, line] of Object.entries(lines)) {
    const pixels = await image.clone().extract(line).raw().toBuffer();
    if (pixels.filter((gray) => gray < 250).length > 0.75 * pixels.length) edges.push(edge);
  }
  return edges;
}

isolated("a shadow marks each edge beyond which the diagram goes on @firefox", async ({ page }) => {
  const nineServers = 'show="sequence" nodes="9" seed="7" at="2 s"';
  const [short, long] = await openHost(
    page,
    `<raft-playground scenario="${SCRIPT}" step="3" loading="eager"></raft-playground>
     <raft-playground ${nineServers} loading="eager" style="width: 320px"></raft-playground>`,
  );
  await expect(row(short, APPEND)).toBeVisible();
  expect(await shadedEdges(short)).toEqual([]);
  expect(await diagram(short).evaluate((scroller) => scroller.scrollWidth - scroller.clientWidth)).toBe(0);

  await expect(rows(long).last()).toBeVisible();
  for (const [offset, edges] of [
    [10_000, ["top", "left"]],
    [-10_000, ["bottom", "right"]],
  ]) {
    await diagram(long).evaluate((scroller, offset) => scroller.scrollTo(offset, offset), offset);
    await expect.poll(() => shadedEdges(long)).toEqual(edges);
  }
});

isolated("an image tells the whole story, and keeps its size when it comes alive", async ({ page }) => {
  const svg = imageOf(SCRIPT);
  const texts = [...svg.matchAll(/<text.*?<\/text>/gs)].map(([text]) => text.replace(/<.*?>/g, ""));
  expect(texts).toEqual(expect.arrayContaining([...CAPTIONS, APPEND, t("sequence.written", "x=1")]));

  const release = await holdRequests(page, "**/*.wasm");
  await page.route("**/write.raft.svg", (route) => route.fulfill({ contentType: "image/svg+xml", body: svg }));
  await serveHost(page, '<p><img src="write.raft.svg" alt="One write"></p><p id="below">Below</p>');
  await page.goto("host.html");
  const image = page.getByAltText("One write");
  const below = page.locator("#below");
  const before = await page.locator(".raft-figure img").boundingBox();
  const belowBefore = await below.boundingBox();

  // Let the program load, so that a live figure replaces the image.
  release();
  const figure = new Playground(page.locator("raft-playground"));
  await expect(image).toBeHidden();
  await figure.ready();
  for (const text of [t("sequence.write", "x=1"), t("sequence.written", "x=1")]) {
    await expectInView(figure, row(figure, text));
  }
  for (const caption of CAPTIONS) await expect(figure.host.locator(".caption").getByText(caption)).toBeVisible();
  const after = await figure.host.boundingBox();
  for (const side of ["width", "height"]) expect(after[side], side).toBeCloseTo(before[side], WITHIN_A_PIXEL);
  expect((await below.boundingBox()).y).toBeCloseTo(belowBefore.y, WITHIN_A_PIXEL);
});

isolated("a diagram that starts hidden is drawn once it is shown", async ({ page }) => {
  const element = '<raft-playground show="sequence" seed="7" loading="eager"></raft-playground>';
  const [figure] = await openHost(page, `<div id="tab" hidden>${element}</div>`);
  await figure.call("seek", OPENED_AT_US);
  await page.locator("#tab").evaluate((tab) => (tab.hidden = false));
  await expect(rows(figure).last()).toBeVisible();
});
