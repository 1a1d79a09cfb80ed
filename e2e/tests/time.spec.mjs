// Time travel: the slider by mouse and keyboard, stepping, the "story" (the list of events), and changing the past.
//
// The slider shows "lanes" that grow with time, "marks" for events such as commits, and a cursor at the current time.

import { ANY, t } from "../support/texts.mjs";
import { expect, measurable, Playground, test } from "./playground.mjs";

/** Writes x=old at 1 s and x=new at 1.5 s, and pauses at 2 s. */
async function openWithTwoWrites(page) {
  const playground = await Playground.openPaused(page);
  await playground.host.evaluate((element) => {
    element.seek(1_000_000);
    element.write("x", "old");
    element.seek(1_500_000);
    element.write("x", "new");
    element.seek(2_000_000);
  });
  await expectStates(playground, "x=new");
  return playground;
}

/** Expects all five state machines to show this text. */
const expectStates = (playground, text) => expect(playground.host.locator("td.state")).toHaveText(Array(5).fill(text));

test("dragging the slider rewinds and restores the state @firefox", async ({ page }) => {
  const playground = await openWithTwoWrites(page);
  const { traceHash } = await playground.snapshot();
  const spanUs = 1000 * Number(await playground.slider().getAttribute("aria-valuemax"));
  const at = (us) => playground.onSlider(us / spanUs);

  const present = await at(2_000_000);
  const between = await at(1_400_000);
  const before = await at(900_000);
  await page.mouse.move(present.x, present.y);
  await page.mouse.down();
  await page.mouse.move(between.x, between.y, { steps: 4 });
  await expectStates(playground, "x=old");
  expect(await playground.seconds()).toBeCloseTo(1.4, 1);

  await page.mouse.move(before.x, before.y, { steps: 4 });
  await expectStates(playground, t("logs.state_empty"));
  await page.mouse.up();

  // After the button is released the pointer moves nothing.
  await page.mouse.move(present.x, present.y, { steps: 2 });
  await expectStates(playground, t("logs.state_empty"));
  expect(await playground.seconds()).toBeCloseTo(0.9, 1);

  await page.mouse.move(before.x, before.y);
  await page.mouse.down();
  await page.mouse.move(present.x, present.y, { steps: 4 });
  await page.mouse.up();
  await expectStates(playground, "x=new");

  await playground.call("seek", 2_000_000);
  expect((await playground.snapshot()).traceHash).toBe(traceHash);
});

test("time stays paused where the slider is released, even if it was playing", async ({ page }) => {
  const playground = await openWithTwoWrites(page);
  const drag = async () => {
    const from = await playground.onSlider(0.8);
    const to = await playground.onSlider(0.4);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 4 });
    await page.mouse.up();
  };
  const key = async () => {
    await playground.slider().focus();
    await page.keyboard.press("ArrowLeft");
  };

  for (const goBack of [drag, key]) {
    await playground.call("play");
    await expect(playground.button(t("controls.pause"))).toBeVisible();
    await goBack();
    await expect(playground.button(t("controls.play"))).toBeVisible();
    expect((await playground.snapshot()).playing).toBe(false);
  }

  // A script can seek without pausing.
  await playground.call("play");
  await playground.call("seek", 500_000);
  expect((await playground.snapshot()).playing).toBe(true);
});

test("the slider responds to the keyboard", async ({ page }) => {
  const playground = await openWithTwoWrites(page);
  const slider = playground.slider();
  await slider.focus();
  await page.keyboard.press("Home");
  await expect(playground.clock()).toHaveText(t("controls.seconds", 0));
  await expect(slider).toHaveAttribute("aria-valuenow", "0");
  expect((await playground.snapshot()).servers.every(({ log }) => log.length === 0)).toBe(true);

  /** Presses a key, and returns the clock's seconds once they differ from `before`. */
  const secondsAfter = async (key, before) => {
    await page.keyboard.press(key);
    await expect.poll(() => playground.seconds()).not.toBe(before);
    return playground.seconds();
  };
  const home = 0;
  const pageUp = await secondsAfter("PageUp", home);
  const right = await secondsAfter("ArrowRight", pageUp);
  const up = await secondsAfter("ArrowUp", right);
  const left = await secondsAfter("ArrowLeft", up);
  const pageDown = await secondsAfter("PageDown", left);
  expect(pageUp).toBeGreaterThan(home);
  expect(right).toBeGreaterThan(pageUp);
  expect(up).toBeGreaterThan(right);
  // ArrowLeft undoes ArrowUp, and PageDown goes back as far as PageUp went forward.
  expect(left).toBe(right);
  expect(pageDown).toBeCloseTo(right - pageUp, 3);

  await page.keyboard.press("End");
  await expectStates(playground, "x=new");
});

test("the step buttons move one event forward and back", async ({ page }) => {
  const playground = await openWithTwoWrites(page);
  const historyHash = async () => (await playground.snapshot()).traceHash;
  const hashes = [await historyHash()];
  for (const _ of [1, 2, 3]) {
    await playground.button(t("controls.next_event")).click();
    await expect.poll(historyHash).not.toBe(hashes.at(-1));
    hashes.push(await historyHash());
  }
  expect(new Set(hashes).size).toBe(4);

  const [, afterFirstStep, afterSecondStep] = hashes;
  for (const before of [afterSecondStep, afterFirstStep]) {
    await playground.button(t("controls.previous_event")).click();
    await expect.poll(historyHash).toBe(before);
  }
});

test("clicking a story line jumps to its moment", async ({ page }) => {
  const playground = await openWithTwoWrites(page);
  // The story renders only the lines that fit until it is focused or scrolled.
  await playground.host.locator(".story .scroller").focus();
  const line = playground
    .story()
    .filter({ hasText: t("story.appended", ANY, "x=new") })
    .last();
  const when = await line.locator(".when").innerText();
  await line.locator(".when").click();
  await expect(playground.clock()).toHaveText(t("controls.seconds", Math.round(when * 1_000_000)));
  await expect(playground.state(1)).toHaveText("x=old");
  await expect(playground.story().first()).toContainText(t("story.appended", ANY, "x=new"));
});

/**
 * Watches the cursor move 5 pixels, and returns its largest distance from the lanes' end, where `.to-come` begins. Runs
 * in the page.
 */
async function largestGapToCursor({ shadowRoot }) {
  const left = (selector) => shadowRoot.querySelector(selector).getBoundingClientRect().left;
  const start = left(".cursor");
  let largestGap = 0;
  while (left(".cursor") < start + 5) {
    await new Promise(requestAnimationFrame);
    largestGap = Math.max(largestGap, Math.abs(left(".to-come") - left(".cursor")));
  }
  return largestGap;
}

test("playing moves the clock and the end of every lane, pausing stops them", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const speed = playground.host.locator(".speed");
  const before = await speed.boundingBox();
  await playground.button(t("controls.play")).click();
  await expect(playground.button(t("controls.pause"))).toBeVisible();
  await expect(playground.button(t("controls.next_event"))).toBeHidden();
  expect(await speed.boundingBox(), "stays in place").toEqual(before);

  const gapPx = await playground.host.evaluate(largestGapToCursor);
  expect(gapPx, "pixels between a lane and the cursor").toBeLessThan(1.5);
  expect(await playground.seconds()).toBeGreaterThan(1);

  await playground.button(t("controls.pause")).click();
  await expect(playground.button(t("controls.play"))).toBeVisible();
  const { nowUs } = await playground.snapshot();
  expect(await playground.movesDuring(10)).toBe(0);
  expect((await playground.snapshot()).nowUs).toBe(nowUs);
});

test("existing marks keep their DOM elements when new ones appear", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.set("writes-per-second", "10");
  const marks = playground.host.locator(".marks .committed");
  await playground.call("seek", 2_000_000);
  await expect.poll(() => marks.count()).toBeGreaterThan(3);

  // Number the elements. One that is replaced loses its number.
  const before = await marks.evaluateAll((all) => {
    for (const [nth, mark] of all.entries()) mark.nth = nth;
    return all.length;
  });

  await playground.call("seek", 4_000_000);
  await expect.poll(() => marks.count()).toBeGreaterThan(before);
  const kept = await marks.evaluateAll((all, before) => all.slice(0, before).map(({ nth }) => nth), before);
  expect(kept).toEqual([...kept.keys()]);
});

test("the speed slider says how much slower or faster than real time it is", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  const speed = playground.host.getByRole("slider", { name: t("controls.speed") });
  const output = playground.host.locator(".speed output");
  // These texts take their factor in thousandths.
  await expect(output).toContainText(t("controls.paced"));
  await speed.press("End");
  await expect(output).toContainText(t("controls.paced_by", 10_000));
  await playground.fromMenu(t("controls.use_constant_speed"));
  await expect(output).toContainText(t("controls.slower", 25_000));

  await speed.focus();
  await page.keyboard.press("End");
  await expect(output).toContainText(t("controls.faster", 10_000));
  await page.keyboard.press("Home");
  await expect(output).toContainText(t("controls.slower", 1_000_000));
  await expect(speed).toHaveAttribute("aria-valuetext", t("controls.slower", 1_000_000));

  for (const [width, height] of [
    [390, 844],
    [320, 568],
  ]) {
    await page.setViewportSize({ width, height });
    // Symbols replace the labels at the slider's ends.
    const signs = await playground.host
      .locator(".speed > span")
      .evaluateAll((ends) => ends.map((end) => getComputedStyle(end, "::before").content));
    expect(signs).toEqual([expect.stringContaining("›"), expect.stringContaining("›››")]);
    await expect
      .poll(() => output.evaluate((words) => words.scrollWidth <= words.clientWidth), `not clipped at ${width} px`)
      .toBe(true);
  }
});

test("acting in the past starts a new branch, and the old branch can be restored", async ({ page }) => {
  const playground = await openWithTwoWrites(page);
  const historyHash = async () => (await playground.snapshot()).traceHash;
  const oldBranch = await historyHash();
  await playground.call("seek", 1_400_000);

  // An announcement is replaced after a second, and a click can take that long, so record them all.
  await playground.host.evaluate((element) => {
    const status = element.shadowRoot.querySelector("[role=status].unseen");
    element.said = "";
    const listener = new MutationObserver(() => (element.said += status.textContent));
    listener.observe(status, { childList: true, characterData: true, subtree: true });
  });
  const leader = await playground.leader();
  await playground.shape(leader).click();
  await expect(playground.label(leader)).toContainText(t("ring.crashed"));
  await expect.poll(() => playground.host.evaluate(({ said }) => said)).toContain(t("controls.new_branch"));

  // The new branch lacks the write of x=new.
  await playground.call("seek", 2_000_000);
  const follower = (leader % 5) + 1;
  await expect(playground.state(follower)).toHaveText("x=old");

  const newBranch = await historyHash();
  await playground.button(t("controls.branches", 2)).click();
  const switchButton = playground.button(t("time.switch"));
  for (const expected of [oldBranch, newBranch, oldBranch]) {
    await switchButton.click();
    await expect.poll(historyHash).toBe(expected);
  }

  // Another action in the past starts a third branch.
  await playground.call("seek", 1_300_000);
  await playground.writeButton().click();
  await expect(playground.button(t("controls.branches", 3))).toBeVisible();
  await expect(switchButton).toHaveCount(2);
});

test("the story renders only visible lines until it is scrolled, and the focus stays on its line", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html?seed=7&writes-per-second=20");
  await playground.call("seek", 4_000_000);
  const lines = playground.host.locator(".story li:not(.left-out)");
  const scroller = playground.host.locator(".story .scroller");
  await expect(lines.nth(5)).toBeAttached();
  // More lines than fit in the scroller, but fewer than the story has.
  const manyLines = 40;
  const initialCount = await lines.count();
  expect(initialCount).toBeLessThan(manyLines);

  // The rendered lines fill the scroller: the placeholder for the others begins below its edge.
  const [visibleHeight, renderedHeight] = await scroller.evaluate((scroller) => {
    const { top, height } = scroller.getBoundingClientRect();
    return [height, scroller.querySelector(".left-out").getBoundingClientRect().top - top];
  });
  expect(renderedHeight).toBeGreaterThan(visibleHeight);

  // Focusing a line scrolls to it.
  const line = lines.nth(initialCount - 1);
  const lineText = await line.innerText();
  await line.locator(".when").focus();
  await expect.poll(() => lines.count()).toBeGreaterThan(manyLines);
  await expect(line).toHaveText(lineText, { useInnerText: true });
  await expect(line.locator(".when")).toBeFocused();

  // Without the focus and back at the top, the extra lines are removed again.
  await line.locator(".when").blur();
  await scroller.evaluate((scroller) => scroller.scrollTo(0, 0));
  await expect(lines).toHaveCount(initialCount);

  // The keyboard can reach the end of the list.
  await scroller.focus();
  await expect.poll(() => lines.count()).toBeGreaterThan(manyLines);
  await page.keyboard.press("End");
  await expect
    .poll(() => scroller.evaluate((scroller) => scroller.scrollHeight - scroller.clientHeight - scroller.scrollTop))
    .toBeLessThan(2);
  await scroller.evaluate((scroller) => scroller.scrollTo(0, 0));

  // The focus survives the new lines, of which there are fewer than fifty.
  await lines.nth(3).locator(".when").focus();
  await playground.call("seek", 4_100_000);
  await expect(playground.clock()).toHaveText(t("controls.seconds", 4_100_000));
  await expect(playground.host.locator(".story .when:focus")).toHaveCount(1);
});

/** The parts of the time controls that overflow or are too narrow to use. Runs in the page. */
function crampedParts({ shadowRoot }) {
  const find = (selector) => shadowRoot.querySelector(selector);
  // The speed label must fit only in narrow windows. In wider ones it is allowed to shrink.
  const speedLabel = innerWidth < 520 ? [".speed output"] : [];
  const tooLong = [".controls", ".speed", ".time-panels", ...speedLabel].filter(
    (part) => find(part).scrollWidth > find(part).clientWidth,
  );
  const widthsMin = { ".lanes": 100, ".speed input": 48 };
  const tooNarrow = Object.keys(widthsMin).filter((part) => find(part).clientWidth < widthsMin[part]);
  return [...tooLong, ...tooNarrow];
}

test("the speed control, buttons and lanes fit at every width", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  // Branches add a button to the row.
  await playground.host.evaluate((element) => {
    element.seek(1_000_000);
    element.crash(1);
    element.seek(500_000);
    element.crash(2);
  });
  await expect(playground.host.locator(".opens-branches")).toBeAttached();

  const cramped = () => playground.host.evaluate(crampedParts);
  for (const lang of measurable(["en", "zh"])) {
    await playground.set("lang", lang);
    await expect(playground.host.locator(".playground")).toHaveAttribute("lang", new RegExp(`^${lang}`));
    for (const [width, height] of [
      [320, 640],
      [500, 900],
      [640, 360],
      [640, 900],
      [715, 480],
      [740, 900],
      [1024, 640],
    ]) {
      await page.setViewportSize({ width, height });
      // The present is at 500 ms. Before it, the row also has a button that returns there.
      for (const { us, returnButtons } of [
        { us: 500_000, returnButtons: 0 },
        { us: 300_000, returnButtons: 1 },
      ]) {
        await playground.call("seek", us);
        await expect(playground.host.locator(".to-present")).toHaveCount(returnButtons);
        await expect.poll(cramped, `${lang}, ${width} x ${height}, ${us}`).toEqual([]);
      }
    }
  }
});
