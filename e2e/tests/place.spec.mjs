// The reader keeps their place. `tests/film/reader.rs` and `tests/film/first_steps.rs` have the rules.

import { ANY, t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { VOTES_TWICE } from "./traces.mjs";
import { waitsOf, watchWaits } from "./waits.mjs";

test.use({ viewport: { width: 1366, height: 650 } });

const lineOf = async (playground) => (await playground.snapshot()).subtitle?.text;

/** From now on, the page's time passes only when the test lets it. `page.clock` must be installed. */
const stopClock = (page) => page.clock.pauseAt(Date.now() + 3_600_000);

/** Lets the page's time pass in long frames. */
async function playFrames(page, count) {
  for (let frame = 0; frame < count; frame++) await page.clock.fastForward(200);
}

async function playUntilPaused(page, playground) {
  do await playFrames(page, 2);
  while ((await playground.snapshot()).playing);
  await playFrames(page, 1);
}

test.beforeEach(({ page }) => page.clock.install());

test.describe("on the first line of an --until", () => {
  let figure;
  const expectWaits = (...waits) => expect.poll(() => waitsOf(figure.host)).toMatchObject(waits);

  test.beforeEach(async ({ page }) => {
    const html = `<raft-playground example="partition&step=3" show="ring guide controls"></raft-playground>`;
    [figure] = await openHost(page, html);
    await stopClock(page);
    await figure.host.evaluate(watchWaits);
    await figure.call("startWait", "--do=crash S3 --until=S3 is down and somebody leads");
    await playFrames(page, 2);
  });

  test("returning to the example interrupts it, and Next tells the example", async ({ page }) => {
    await figure.button(t("examples.back_to_step", 3)).click();
    await expectWaits({ outcome: "AbortError", events: ["interrupted"] });
    await figure.button(t("examples.next")).click();
    const line = await lineOf(figure);
    await playUntilPaused(page, figure);
    expect(await figure.snapshot()).toMatchObject({ example: { step: 4 } });
    await figure.fromFigureMenu(t("examples.replay_step"));
    await expect.poll(() => lineOf(figure)).toBe(line);
  });

  test("Page Up leaves it pending", async ({ page }) => {
    await figure.button(t("examples.back")).press("PageUp");
    await expectWaits({ outcome: "pending", events: [] });
    await playUntilPaused(page, figure);
    await expectWaits({ outcome: "resolved", events: ["reached"] });
    expect(await figure.call("holds", "S3 is down")).toBe(true);
  });

  test("its interruption does not end the next one", async ({ page }) => {
    await figure.host.evaluate((host) => {
      host.crash(1);
      host.startWait("--until=S1 is down for 10 ms");
    });
    await playUntilPaused(page, figure);
    await expectWaits({ outcome: "AbortError" }, { outcome: "resolved" });
  });

  test("a trace interrupts it", async ({ page }) => {
    await page.route("**/run.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
    await figure.call("pause");
    await page.clock.resume();
    await figure.set("trace", "run.jsonl");
    await expectWaits({ outcome: "AbortError", events: ["interrupted"] });
  });

  test("removing the element aborts it", async ({ page }) => {
    const host = await figure.host.elementHandle();
    await host.evaluate((host) => host.remove());
    await playFrames(page, 1);
    expect(await waitsOf(host)).toEqual([{ outcome: "AbortError", events: [] }]);
  });
});

test.describe("Start here", () => {
  const instruction = (page) => page.locator(".first-steps .instruction button");
  const counter = (page) => page.locator(".first-steps .instruction small");

  async function crashLeader(page, address) {
    const playground = await Playground.openWithLeader(page, address);
    await page.getByRole("tab", { name: t("controls.first_steps") }).click();
    await stopClock(page);
    const leader = await playground.leader();
    await playground.call("play");
    await playground.shape(leader).click();
    await playFrames(page, 2);
    return playground;
  }

  async function follow(page, playground) {
    await instruction(page).click();
    await playUntilPaused(page, playground);
  }

  test("reading a line again is not changing the past", async ({ page }) => {
    const playground = await crashLeader(page, "index.html");
    await playUntilPaused(page, playground);
    await page.keyboard.press("PageUp");
    await expect(instruction(page)).toHaveText(t("examples.next"));
    await playground.writeButton().click();
    await playUntilPaused(page, playground);
    await expect(counter(page)).toHaveText(t("examples.step_in_short", 3, 6));
  });

  test("a reload keeps the conclusion and the retry", async ({ page }) => {
    const playground = await crashLeader(page, "index.html");
    await playUntilPaused(page, playground);
    for (let number = 2; number < 6; number++) await follow(page, playground);
    await expect(instruction(page)).toHaveText(t("first_steps.retry", "x=4"));
    const guide = page.locator(".first-steps");
    const text = await guide.textContent();
    await page.clock.resume();
    await page.reload();
    await expect(guide).toHaveText(text);
    await follow(page, playground);
    await expect(guide).toContainText(t("first_steps.retried", "x=4", ANY));
  });

  test("the lesson lets go of random faults, and one button takes it up again", async ({ page }) => {
    const playground = await crashLeader(page, "index.html");
    await playUntilPaused(page, playground);
    const guide = page.locator(".first-steps");
    const text = await guide.textContent();
    await playground.button(t("cluster.settings")).click();
    await page.getByRole("tab", { name: t("cluster.network_tab") }).click();
    await page.getByRole("switch", { name: t("cluster.random_faults") }).click();
    await page.keyboard.press("Escape");
    await playFrames(page, 30);
    await expect(instruction(page)).toHaveText(t("first_steps.resume"));
    await expect(counter(page)).toBeEmpty();

    await instruction(page).click();
    await expect(guide).toHaveText(text);
    await expect(page.locator(".random-faults")).toHaveCount(0);
  });

  test("two servers are too few to cut the leader off", async ({ page }) => {
    const playground = await crashLeader(page, "index.html?nodes=2&seed=7");
    await instruction(page).click();
    await playground.call("seek", 3_000_000);
    await playFrames(page, 2);
    await follow(page, playground);
    await playground.button(t("first_steps.too_few_servers")).click();
    await expect(playground.shapes()).toHaveCount(5);
    expect((await playground.snapshot()).playing).toBe(true);
  });
});

for (const example of ["partition", "split-vote", "persist-before-acknowledge"]) {
  test.describe(`in the first step of ${example}`, () => {
    let playground;

    test.beforeEach(async ({ page }) => {
      playground = await Playground.open(page, `index.html#example=${example}&step=2`);
      await playground.host.locator(".progress > button").first().click();
      await stopClock(page);
      await playground.button(t("examples.replay_step")).click();
    });

    test("coming back returns to the line", async ({ page }) => {
      await playFrames(page, 25);
      const { nowUs, subtitle, traceHash } = await playground.snapshot();
      await playground.shape(2).click();
      await playFrames(page, 10);
      await playground.button(t("examples.back_to_example")).click();
      await expect(playground.host.locator(".subtitle")).toHaveText(subtitle.text);
      expect(await playground.snapshot()).toMatchObject({ nowUs, traceHash, playing: false });
    });

    test("Next finishes a paused line", async ({ page }) => {
      await playFrames(page, 12);
      while ((await playground.snapshot()).subtitle.past) await playFrames(page, 1);
      await playground.button(t("controls.pause")).click();
      const { subtitle } = await playground.snapshot();
      await playground.button(t("examples.next")).click();
      await playUntilPaused(page, playground);
      expect(await lineOf(playground)).toBe(subtitle.text);
    });
  });
}
