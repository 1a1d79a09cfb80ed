// Figures in other people's documentation: their layout, a reader's click, posters, printing and the code from Share.
//
// `render` draws a script's poster and returns its tag.

import { readFileSync } from "node:fs";

import { sizeIn } from "../../web/element/images/image-file.js";
import { holdRequests } from "../support/network.mjs";
import { t } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { render } from "./posters.mjs";
import { VOTES_TWICE } from "./traces.mjs";

const SCRIPT = `title: A member never starts
servers: 3
names: infra1, infra2, infra3, infra4
layers: -timers

at 0 ms: time out infra1
+200 ms: say: S1 leads.
+10 ms: add voter infra4; crash infra4
+200 ms:
    say: \`member add\` raises the majority to three, although the new member never starts and cannot vote.
    note on infra4: never started
`;
const LOGS_SCRIPT = `title: Three logs
servers: 3
names: rabbit@host-1, rabbit@host-2, rabbit@host-3
show: logs

at 0 ms: time out S1
when S1 leads: say: S1 leads.
then: isolate S1; write queue=orders by c1 to S1
+50 ms:
    say: The leader is cut off from its followers, so it cannot commit the new entry, however long it waits.
    note on S1: knows no better
`;
const QUESTION_SCRIPT = `title: A question
servers: 3

at 0 ms: time out S1
when S1 leads
    ask: The leader has just been elected, and none of its followers has heard from it yet. What happens if it crashes now?
    choice: somebody leads | Another server becomes the leader
    choice: nobody leads | The cluster stays without a leader
    crash S1
+1 s: say: The others elect a new leader.
`;
const POSTER = '<img src="figure.svg" alt="infra1 leads.">';

/** Serves an article with a 680-pixel column, the script and its poster. Returns the first figure. */
async function openArticle(page, body, script = SCRIPT) {
  await page.route("**/figure.raft", (route) => route.fulfill({ body: script }));
  await page.route("**/figure.svg", (route) => {
    render(script);
    return route.fulfill({ path: test.info().outputPath("figure.svg") });
  });
  const head =
    '<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="icon.svg">' +
    '<script type="module" src="raft-playground.js"></script>';
  await page.route("**/docs.html", (route) =>
    route.fulfill({ contentType: "text/html", body: `${head}<body style="max-width: 680px">${body}` }),
  );
  await page.goto("docs.html", { waitUntil: "commit" });
  return new Playground(page.locator("raft-playground").first());
}

/** Like `openArticle`, but waits until the figure runs. */
async function openLiveFigure(page, body) {
  const figure = await openArticle(page, body);
  await expect(figure.host.locator(".figure-row")).toBeVisible();
  await figure.ready();
  return figure;
}

const heightOf = async ({ host }) => (await host.boundingBox()).height;
const caption = ({ host }) => host.locator(".caption > .now");

test("a file gives a figure with its names, notes and code, at one height", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground src="figure.raft"></raft-playground>');
  await expect(caption(figure)).toHaveText("infra1 leads.");
  await expect(figure.host.locator(".buttons button")).toHaveText([t("examples.back"), t("examples.next")]);
  const height = await heightOf(figure);
  expect(height).toBeLessThan(400);

  await figure.hurry();
  await figure.button(t("examples.next")).click();
  await expect(caption(figure).locator("code")).toHaveText("member add");
  await expect(figure.host.getByText("never started")).toBeVisible();
  expect(await heightOf(figure)).toBe(height);

  await figure.set("names", "east, west");
  await figure.host.evaluate((element) => (element.step = 1));
  await expect(caption(figure)).toHaveText("east leads.");
  await figure.call("command", "--do=crash east --crash=west --pause");
  await expect.poll(async () => (await figure.snapshot()).story.join()).toMatch(/west crashed.*east crashed/);

  await figure.call("step");
  await figure.set("names", "east, East");
  await expect(figure.host.getByRole("alert")).toContainText(t("mistakes.repeated_name", "East"));
});

for (const [attributes, goBack] of [
  ['src="figure.raft"', (figure) => figure.button(t("examples.back_to_step", 1)).click()],
  ['src="figure.raft" show="ring"', (figure) => figure.button(t("examples.start_over")).click()],
  ['nodes="3" at="1 s"', (figure) => figure.fromFigureMenu(t("examples.start_over"))],
]) {
  test(`a click plays on, and the reader can start over: ${attributes}`, async ({ page }) => {
    const figure = await openLiveFigure(page, `<raft-playground ${attributes} speed="1"></raft-playground>`);
    const before = await figure.snapshot();
    const height = await heightOf(figure);

    await figure.shape(before.leader).click();
    await expect(figure.host.locator(".headline, .news")).toContainText(/(became|is) the leader/);
    expect(await heightOf(figure)).toBe(height);
    await goBack(figure);
    await expect.poll(() => figure.snapshot()).toMatchObject({ nowUs: before.nowUs, playing: false });
    await expect(figure.button(t("examples.start_over")).or(figure.button(t("examples.back_to_step", 1)))).toBeHidden();
  });
}

test("a click brings back the timers that a script hid, but not those that the attribute hides", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground src="figure.raft"></raft-playground>');
  expect(await figure.timers()).toHaveLength(0);
  await figure.shape(1).click();
  await expect.poll(() => figure.timers()).not.toHaveLength(0);
  await figure.set("layers", "-timers");
  await expect.poll(() => figure.timers()).toHaveLength(0);
});

test("a click in a log table crashes the server, and one button returns to the same step", async ({ page }) => {
  const figure = await openArticle(page, '<raft-playground src="figure.raft" step="2"></raft-playground>', LOGS_SCRIPT);
  await figure.button(t("sequence.crash", "rabbit@host-2")).click();
  await expect(figure.row(2)).toContainText(t("ring.crashed"));
  expect((await figure.snapshot()).playing).toBe(true);
  await figure.button(t("examples.back_to_step", 2)).click();
  await expect.poll(() => figure.snapshot()).toMatchObject({ example: { step: 2 }, playing: false });
});

test("a subtitle replaces the caption while a step plays again, and Skip ends the step", async ({ page }) => {
  const figure = await openLiveFigure(
    page,
    '<raft-playground src="figure.raft" step="2" speed="1000"></raft-playground>',
  );
  await figure.fromFigureMenu(t("examples.replay_step"));
  await expect(figure.host.locator(".subtitle")).toContainText("infra");
  await expect(figure.host.locator(".caption .now")).toBeHidden();
  await figure.button(t("examples.skip")).click();
  await expect(figure.host.locator(".caption .now")).toContainText("raises the majority");

  // With reduced motion, one press is enough.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await figure.button(t("examples.back")).click();
  await figure.button(t("examples.next")).click();
  await expect.poll(() => figure.snapshot()).toMatchObject({ example: { step: 2 }, playing: false });
});

test("a method, reduced motion and the reader’s own Pause keep time still", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground seed="7" at="1 s"></raft-playground>');
  const expectCrashedAndPaused = async (server) => {
    await expect.poll(async () => (await figure.snapshot()).servers[server - 1].role).toBe("crashed");
    expect((await figure.snapshot()).playing).toBe(false);
  };

  // A click on a server normally starts playback. A method call does not.
  await figure.call("crash", 1);
  await expectCrashedAndPaused(1);

  // Nor does a click with reduced motion.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await figure.shape(2).click();
  await expectCrashedAndPaused(2);

  // Nor does a click after the reader has pressed Pause.
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await figure.button(t("controls.play")).click();
  await figure.button(t("controls.pause")).click();
  await figure.shape(3).click();
  await expectCrashedAndPaused(3);
});

for (const { width, script } of [
  { width: 1280, script: SCRIPT },
  { width: 540, script: SCRIPT },
  { width: 390, script: SCRIPT },
  { width: 320, script: SCRIPT },
  { width: 1280, script: LOGS_SCRIPT },
  { width: 390, script: LOGS_SCRIPT },
  { width: 320, script: QUESTION_SCRIPT },
]) {
  const [, title] = /title: (.*)/.exec(script);

  test(`nothing moves when the live figure replaces its poster: ${title}, ${width} pixels`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    const release = await holdRequests(page, "**/raft-playground.js");
    const figure = await openArticle(
      page,
      `<div>Above</div><raft-playground src="figure.raft">${render(script)}</raft-playground>` +
        `<div id="below">Below</div>`,
      script,
    );
    const measureWithTextBelow = (box) =>
      Promise.all([box, page.locator("#below")].map((locator) => locator.boundingBox()));
    const before = await measureWithTextBelow(page.locator("img"));
    release();
    await expect(caption(figure)).toBeVisible();
    await expect(page.locator("img")).toBeHidden();
    expect(await measureWithTextBelow(figure.host)).toEqual(before);

    await figure.set("step", "2");
    await expect(figure.button(t("examples.next"))).toBeDisabled();
    expect(await measureWithTextBelow(figure.host)).toEqual(before);
  });
}

test("a poster has a layout of its own for a phone @firefox", async ({ page }) => {
  await openArticle(
    page,
    `<iframe src="figure.svg" style="width: 680px; height: ${/height: (\d+px)/.exec(render(SCRIPT))[1]}"></iframe>`,
  );
  // The poster has one group for each layout: first the wide one, then the narrow one.
  const shownLayouts = () =>
    page
      .frameLocator("iframe")
      .locator("svg > g")
      .evaluateAll((all) => all.map((one) => getComputedStyle(one).display !== "none"));
  await expect.poll(shownLayouts).toEqual([true, false]);

  await page.locator("iframe").evaluate((frame) => (frame.style.width = "358px"));
  await expect.poll(shownLayouts).toEqual([false, true]);
});

test("in an article, a figure is as tall without a poster as with one", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground src="figure.raft"></raft-playground>');
  expect(render(SCRIPT)).toContain(`height: ${await heightOf(figure)}px`);
});

test("on a phone, a log table has a key, whole values, and notes beside roles", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  const { host } = await openArticle(
    page,
    '<raft-playground src="figure.raft" step="2"></raft-playground>',
    LOGS_SCRIPT,
  );
  await expect(host.locator(".table-key")).toContainText(t("picture.key_uncommitted"));
  await expect(host.locator(".who").first().locator("button, span")).toHaveText([
    "rabbit@host-1",
    t("ring.leader"),
    "knows no better",
  ]);
  const value = host.getByText("orders", { exact: true }).first();
  await expect(value).toBeInViewport({ ratio: 1 });
  // The value is not clipped, and is one line high.
  const size = await value.evaluate((label) => ({
    overflow: label.scrollWidth - label.clientWidth,
    lines: Math.round(label.clientHeight / parseFloat(getComputedStyle(label).fontSize)),
  }));
  expect(size).toEqual({ overflow: 0, lines: 1 });
  const [heading, label] = await Promise.all([host.locator(".who").first().boundingBox(), value.boundingBox()]);
  expect(label.x).toBeGreaterThan(heading.x + heading.width);
});

test("the poster stays if the script cannot be opened", async ({ page }) => {
  await openArticle(
    page,
    `<raft-playground src="https://example.invalid/a.raft">${POSTER}</raft-playground>` +
      `<raft-playground scenario="nonsense">${POSTER}</raft-playground>`,
  );
  await expect(page.getByRole("alert")).toContainText([/another site/, /line 1/]);
  for (const poster of await page.locator("img").all()) await expect(poster).toBeVisible();
  await expect(page.locator(".ring:visible")).toHaveCount(0);
});

test("figures that were never scrolled to are printed with their captions, even if the page is still loading", async ({
  page,
}) => {
  await page.route("**/endless.png", () => {});
  const figures = ['src="figure.raft" step="2"', 'example="split-vote"', 'nodes="3"'].map(
    (attributes) => `<raft-playground ${attributes}></raft-playground>`,
  );
  await openArticle(page, `<img src="endless.png" alt=""><div style="height: 9000px"></div>${figures.join("")}`);
  await expect
    .poll(async () => {
      await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
      return page.locator(".sheet > svg > title").allTextContents();
    })
    .toEqual([/^member add raises/, /Who wins\?/, /is the leader/].map((words) => expect.stringMatching(words)));
  await expect(page.locator(".mount")).toHaveCount(0);
});

test("an iframe opens a file at a step", async ({ page }) => {
  await openArticle(page, '<iframe src="embed.html?src=figure.raft&step=2" width="680" height="400"></iframe>');
  await expect(page.frameLocator("iframe").locator(".caption > .now")).toContainText("member add");
});

test("Share gives readable code that opens at the first caption", async ({ page }) => {
  const figure = await Playground.open(page);
  await figure.hurry();
  await figure.set("scenario", SCRIPT);
  await expect(figure.host.locator(".said")).toContainText("infra1 leads.");

  await figure.button(t("share.share")).click();
  await figure.host.getByRole("button", { name: t("share.element") }).click();
  await figure.host.getByRole("radio", { name: t("clip.as_html") }).check();
  const field = figure.host.getByLabel(t("clip.code"));
  await expect(field).toHaveValue(/names: infra1[^]*<p style=".*">infra1 leads\. <a href=/);
  const code = await field.inputValue();
  const pasted = await openLiveFigure(page, code);
  await expect(caption(pasted)).toHaveText("infra1 leads.");
  expect((await pasted.snapshot()).playing).toBe(false);
});

test("Share’s code for a cluster that has not started opens with a leader, as in its preview", async ({ page }) => {
  const figure = await Playground.openPaused(page);
  await figure.call("seek", 0);
  await figure.button(t("share.share")).click();
  await figure.host.getByRole("button", { name: t("share.element") }).click();
  await figure.host.getByRole("radio", { name: t("clip.as_html") }).check();
  const field = figure.host.getByLabel(t("clip.code"));
  await expect(field).toHaveValue(/state=/);
  const pasted = await openLiveFigure(page, await field.inputValue());
  expect((await pasted.snapshot()).leader).not.toBeNull();
});

test("the poster stays until the requested step is in the document", async ({ page }) => {
  // Record the caption at the moment when the figure goes live.
  await page.addInitScript(() => {
    const attach = Element.prototype.attachShadow;
    Element.prototype.attachShadow = function (options) {
      const root = attach.call(this, options);
      new MutationObserver(() => {
        window.firstCaption ??= root.querySelector(".live .caption .now")?.textContent;
      }).observe(root, { subtree: true, attributes: true });
      return root;
    };
  });
  const figure = await openArticle(page, `<raft-playground src="figure.raft" step="2">${POSTER}</raft-playground>`);
  await figure.ready();
  expect(await page.evaluate(() => window.firstCaption)).toContain("raises the majority");
});

test("an icon in the fallback is no poster", async ({ page }) => {
  const figure = await openArticle(
    page,
    '<raft-playground seed="7"><p><img src="icon.svg" width="24" alt=""> Needs JavaScript</p></raft-playground>',
  );
  await figure.ready();
  await expect(figure.host.locator(".sized-box")).not.toHaveClass(/with-poster/);
});

test("a wrong attribute is reported, and the figure still opens at its step", async ({ page }) => {
  const figure = await openArticle(page, '<raft-playground src="figure.raft" step="2" names="a, a"></raft-playground>');
  await figure.ready();
  await expect(figure.host.getByRole("alert")).toBeVisible();
  expect(await figure.call("snapshot")).toMatchObject({ playing: false, example: { step: 2 } });
});

test("a long table scrolls to the entry that its caption points at", async ({ page }) => {
  const script = `title: Long logs
servers: 3
show: logs
log of S1: ${"1 ".repeat(30)}
log of S2: 1
at 0 ms:
    say: Early.
    look at entry 3
+1 ms: say: Late.`;
  const figure = await openArticle(page, '<raft-playground src="figure.raft"></raft-playground>', script);
  const column = (index) => figure.host.locator(`th[data-column="${index}"]`);
  await expect(column(3)).toBeInViewport({ ratio: 1 });
  await figure.hurry();
  await figure.host.getByRole("button", { name: t("examples.next") }).click();
  await expect(column(30)).toBeInViewport();
});

test("a figure can be paused between two captions", async ({ page }) => {
  const figure = await openArticle(
    page,
    '<raft-playground src="figure.raft" speed="1000"></raft-playground>',
    SCRIPT.replace("+200 ms:\n", "+20 s:\n"),
  );
  await figure.host.getByRole("button", { name: t("examples.next") }).click();
  await figure.host.getByRole("button", { name: t("controls.pause") }).click();
  expect(await figure.call("snapshot")).toMatchObject({ playing: false, example: { step: 1 } });
});

test("a layout with a panel invites a click and can start over", async ({ page }) => {
  const figure = await openArticle(
    page,
    '<raft-playground seed="7" at="600 ms" show="ring rules controls"></raft-playground>',
  );
  await expect(figure.invitation()).toBeVisible();
  await figure.shape(3).click();
  await figure.host.getByRole("button", { name: t("examples.start_over") }).click();
  await expect.poll(async () => (await figure.call("snapshot")).servers[2].role).not.toBe("crashed");
});

test("a figure gives a remote's keys back once it has no line or step for them", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground src="figure.raft" speed="1"></raft-playground>');
  const reached = await listenToKeys(page);
  await caption(figure).click();
  await page.keyboard.press("PageDown");
  await expect(caption(figure)).toContainText("member add");
  // The hint about Enter and Tab would cover the buttons.
  const hint = await figure.host.locator(".playground").evaluate((root) => getComputedStyle(root, "::after").content);
  expect(hint).toBe("none");
  expect(await reached()).toEqual([]);
  await page.keyboard.press("PageDown");
  expect(await reached()).toEqual(["PageDown"]);

  await caption(figure).click();
  await page.keyboard.press("PageUp");
  await expect(caption(figure)).toHaveText("infra1 leads.");
  await figure.shape(2).click();
  for (const key of ["PageDown", "PageUp"]) await page.keyboard.press(key);
  expect(await reached()).toEqual(["PageDown", "PageDown", "PageUp"]);
});

/** Returns a function that lists the keys that the host page has got. */
async function listenToKeys(page) {
  await page.evaluate(() => {
    globalThis.reached = [];
    document.addEventListener("keydown", ({ key }) => globalThis.reached.push(key));
  });
  return () => page.evaluate(() => globalThis.reached);
}

const hasFocus = ({ host }) => host.evaluate((element) => document.activeElement === element);

test("after a click, any other key goes to the host and takes the focus with it @firefox", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground src="figure.raft" speed="1"></raft-playground>');
  const reached = await listenToKeys(page);
  const keys = [" ", "b", ".", "ArrowRight", "Enter", "PageDown"];
  for (const key of keys) {
    await figure.shape(2).click();
    await figure.call("pause");
    const before = await figure.snapshot();
    expect(await hasFocus(figure)).toBe(true);
    await page.keyboard.press(key);
    expect(await hasFocus(figure)).toBe(false);
    expect(await figure.snapshot()).toEqual(before);
  }
  expect(await reached()).toEqual(keys);

  await figure.shape(2).click();
  await page.keyboard.press("Control+z");
  await expect.poll(() => figure.call("holds", "S2 is down")).toBe(false);
  expect(await hasFocus(figure)).toBe(true);
});

test("a click on a client, a caption or a diagram leaves Space and Enter to the host", async ({ page }) => {
  for (const [show, part] of [
    ["ring headline controls", ".client"],
    ["ring headline controls", ".caption > .now"],
    ["sequence headline controls", ".sequence .row"],
  ]) {
    const body = `<raft-playground example="way-of-a-request" step="3" show="${show}"></raft-playground>`;
    const figure = await openLiveFigure(page, body);
    const reached = await listenToKeys(page);
    for (const key of [" ", "Enter"]) {
      await figure.host.locator(part).last().click();
      await page.keyboard.press(key);
      expect(await hasFocus(figure), part).toBe(false);
    }
    expect(await reached(), part).toEqual([" ", "Enter"]);
  }
});

test("Space does not press a button that has been clicked @firefox", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground seed="7" at="600 ms"></raft-playground>');
  const reached = await listenToKeys(page);
  await figure.button(t("controls.play")).click();
  await page.keyboard.press(" ");
  expect(await reached()).toEqual([" "]);
  expect((await figure.snapshot()).playing).toBe(true);
});

test("a reader who came by keyboard keeps the focus and the shortcuts, and stays in the example", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground example="partition" step="4"></raft-playground>');
  const reached = await listenToKeys(page);
  await figure.host.evaluate((element) => {
    element.command("--until=everybody has the log of the leader for 100 ms");
  });
  await expect.poll(async () => (await figure.snapshot()).playing).toBe(true);
  await figure.host.locator(".playground").focus();
  await expect
    .poll(async () => {
      await page.keyboard.press("PageDown");
      return reached();
    })
    .toEqual(["PageDown"]);
  expect((await figure.snapshot()).example.id).toBe("partition");
  // Enter only moves the focus inside.
  await page.keyboard.press("Enter");
  await expect(figure.host.locator(".playground :focus")).toHaveCount(1);
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await figure.call("holds", "somebody is down")).toBe(false);
  for (const key of ["2", "x"]) await page.keyboard.press(key);
  await expect.poll(() => figure.call("holds", "S2 is down")).toBe(true);
});

test("a trace leaves a remote's keys to the host, even if it has replaced an example", async ({ page }) => {
  const figure = await openLiveFigure(page, '<raft-playground example="partition&step=2"></raft-playground>');
  await page.route("**/run.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
  await figure.set("trace", "run.jsonl");
  await expect(figure.shapes()).toHaveCount(3);
  const reached = await listenToKeys(page);
  await figure.host.locator(".playground").focus();
  await page.keyboard.press("PageDown");
  expect(await reached()).toEqual(["PageDown"]);
});

test("a remote reads on after a click on the log table, but a slider keeps its keys", async ({ page }) => {
  const body = '<raft-playground src="figure.raft" speed="1" show="logs headline controls time"></raft-playground>';
  const figure = await openLiveFigure(page, body);
  const reached = await listenToKeys(page);
  await figure.host
    .locator(".scroller")
    .first()
    .click({ position: { x: 2, y: 2 } });
  await page.keyboard.press("PageDown");
  await expect(caption(figure)).toContainText("member add");
  await page.keyboard.press("PageDown");
  await figure.host.getByRole("slider").first().press("PageUp");
  expect(await reached()).toEqual(["PageDown"]);
});

test("a violation is told in the caption, the buttons fit, and the panel opens on request", async ({ page }) => {
  const body = '<raft-playground example="overlapping-majorities" step="1" speed="1"></raft-playground>';
  const figure = await openLiveFigure(page, body);
  await figure.call("command", "--do=restart S1 --do=partition S1, S2, S3 | S4, S5 --do=time out S2, S4 --play");
  await expect(figure.host.locator(".headline")).toContainText(t("headline.violated", /.+/));
  await expect(figure.host.locator(".panel")).toHaveCount(0);

  for (let width = 300; width < 820; width += 18) {
    await page.setViewportSize({ width, height: 800 });
    const overhang = () =>
      figure.host.locator(".figure-row").evaluate((row) => {
        const { left, right } = row.getBoundingClientRect();
        const boxes = [...row.querySelectorAll("button")].flatMap((button) => [...button.getClientRects()]);
        return Math.max(...boxes.flatMap((box) => [left - box.left, box.right - right]));
      });
    await expect.poll(overhang, `${width} px`).toBeLessThanOrEqual(0);
  }
  await figure.host.locator("button.violation").click();
  await expect(figure.host.locator(".guarantees .violated").first()).toBeVisible();
});

const SHARED_TABS = [
  ...["controls.first_steps", "controls.what_happened", "sequence.tab", "rules.rules"].map((tab) => ({ tab })),
  { tab: "sequence.tab", example: "split-vote" },
];
for (const { tab, example } of SHARED_TABS) {
  test(`Share gives the chosen figure from the tab ${tab} of ${example ?? "free play"}`, async ({ page, context }) => {
    const playground = await Playground.openWithLeader(page);
    if (example) await page.evaluate((id) => (location.hash = `example=${id}&step=1`), example);
    await expect.poll(async () => (await playground.call("snapshot")).example?.id).toBe(example);
    // An example chooses its picture with buttons.
    await playground.host.getByRole(example ? "button" : "tab", { name: t(tab), exact: true }).click();
    await playground.button(t("share.share")).click();
    await playground.host.getByRole("button", { name: t("share.element") }).click();
    const choose = (name) => playground.host.getByRole("radio", { name: t(name), exact: true }).check();
    const article = await context.newPage();
    for (const [choice, pictures] of [
      ["clip.sequence", ["sequence"]],
      ["clip.ring", ["ring"]],
      ["clip.both", ["ring", "logs"]],
      ["clip.table", ["logs"]],
    ]) {
      await choose(choice);
      await choose("clip.as_html");
      const html = await playground.host.getByLabel(t("clip.code")).inputValue();
      await choose("clip.as_image");
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        playground.button(t("clip.save_image")).click(),
      ]);
      const svg = readFileSync(await download.path());
      const preview = playground.host.locator("dialog[open] canvas");
      await expect.poll(() => preview.evaluate((canvas) => canvas.height)).toBe(Math.trunc(sizeIn(String(svg)).height));
      const image = `<img src="data:image/svg+xml;base64,${svg.toString("base64")}" alt="A figure">`;
      await openArticle(article, html + image);
      const figures = article.locator("raft-playground .playground");
      await expect(figures).toHaveCount(2);
      const shown = () =>
        figures.evaluateAll((all) =>
          all.map((figure) => ["ring", "logs", "sequence"].filter((name) => figure.querySelector(`.${name}`))),
        );
      await expect.poll(shown, choice).toEqual([pictures, pictures]);
    }
  });
}
