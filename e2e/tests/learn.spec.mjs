// The tutorial “Raft, understood in 30 minutes”: loading, sentences, interruptions, and reading it offline or without
// JavaScript. journeys/tutorial.spec.mjs has its words, guesses and exercises.
//
// A "scene" is a figure (an embedded playground) with its text. The "steps" are buttons in that text, which run
// commands in the figure. The "sentence" is the figure's caption, which describes the cluster as it changes.
// A "guess" (`[data-run]`) offers answers to a question, runs its commands, and then sets `data-verdict`.
//
// A test fails on console errors and failed requests, except those that it announces with `watch.expects`.

import { once } from "node:events";
import { createServer } from "node:http";

import AxeBuilder from "@axe-core/playwright";

import { ANY, anyOf, t } from "../support/texts.mjs";
import { expect, isolated as test, Playground } from "./playground.mjs";
import { expectUsable } from "./usable.mjs";

const TUTORIALS = ["learn.html", "learn.zh.html"];

async function openTutorial(page, file) {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto(file);
  await page.evaluate(() => document.addEventListener("raft-error", ({ detail }) => console.error(detail.message)));
  await page.addStyleTag({ content: ":root { scroll-behavior: auto !important }" });
}

/** Scrolls to a figure and speeds it up. Returns its `Playground`, with a locator for its `scene` added. */
async function reachFigure(page, id) {
  const playground = new Playground(page.locator(`#${id}`));
  await playground.host.scrollIntoViewIfNeeded();
  await playground.ready();
  await playground.set("speed", "0.1");
  return Object.assign(playground, { scene: page.locator(".scene").filter({ has: playground.host }) });
}

/** Presses a button. Returns the simulated time in each animation frame until its commands end, and the final state. */
function pressAndWatch(button) {
  return button.evaluate(async (button) => {
    const element = button.closest(".scene").querySelector("raft-playground");
    // Intercept the button's one call of `command`, to learn when its commands end.
    const finished = new Promise((resolve) => {
      element.command = (words) => {
        delete element.command;
        const running = element.command(words);
        resolve(running);
        return running;
      };
    });

    const framesUs = [];
    let request = requestAnimationFrame(function record() {
      framesUs.push(element.snapshot().nowUs);
      request = requestAnimationFrame(record);
    });

    button.click();
    await finished;
    await new Promise(requestAnimationFrame);
    cancelAnimationFrame(request);
    const { nowUs, traceHash } = element.snapshot();
    return { framesUs, end: { nowUs, traceHash } };
  });
}

/**
 * The index of the step that `step` continues from. This is normally `index - 1`, so -1 for the first step. The
 * attribute `data-rewinds-to` overrides it and counts from 1: `data-rewinds-to="3"` gives index 2.
 */
async function predecessorOf(step, index) {
  const rewindsTo = await step.getAttribute("data-rewinds-to");
  return rewindsTo === null ? index - 1 : Number(rewindsTo) - 1;
}

/** A figure's steps: the command buttons in its text and exercises, and the first answer of each guess. */
function stepsOf(page, id) {
  return page.locator(`.scene:has(#${id})`).locator(":is(.text, .exercise) [commandfor], legend + button").all();
}

/** Presses a figure's steps in order, and expects time never to run backwards. Returns the state after each step. */
async function pressInOrder(id, steps) {
  const ends = [];
  for (const [index, step] of steps.entries()) {
    const name = `${id}: ${await step.textContent()}`;
    const previous = ends[await predecessorOf(step, index)];
    await expect(step, name).toBeEnabled();
    const { framesUs, end } = await pressAndWatch(step);
    ends.push(end);
    const timesUs = [previous?.nowUs ?? 0, ...framesUs];
    expect(timesUs, name).toEqual(timesUs.toSorted((one, other) => one - other));
  }
  return ends;
}

/** Runs a step's commands up to its last `--skip-to`. They set the step up, and the reader does not see them. */
async function runUnseenCommands(playground, step) {
  const commands = await step.evaluate((button) => button.getAttribute("command") ?? button.parentElement.dataset.run);
  const [throughLastSkip] = /.*--skip-to=.*?(?= --)/.exec(commands);
  await playground.call("command", throughLastSkip);
}

test("each step continues where the previous one ends, and no frame shows an earlier time", async ({ page }) => {
  test.slow();
  // The Chinese tutorial has the English one's commands, and one more figure.
  await openTutorial(page, "learn.zh.html");
  // The figure of the rules has no story: its steps act on whatever the reader has made of the cluster.
  const ids = await page.locator("raft-playground[at]:not(#all)").evaluateAll((all) => all.map(({ id }) => id));
  let checkedSteps = 0;
  for (const id of ids) {
    const steps = await stepsOf(page, id);
    if (steps.length < 2) continue;
    const playground = await reachFigure(page, id);
    const ends = await pressInOrder(id, steps);

    // The unseen commands lead to exactly the previous step's end, also when the steps are taken backwards.
    for (let index = steps.length - 1; index > 0; index--) {
      const step = steps[index];
      await runUnseenCommands(playground, step);
      const previous = ends[await predecessorOf(step, index)];
      const { nowUs, traceHash } = await playground.snapshot();
      expect({ nowUs, traceHash }, `${id}: the start of step ${index + 1}`).toEqual(previous);
      checkedSteps += 1;
    }
  }
  // Guard against selectors that no longer match.
  expect(checkedSteps).toBeGreaterThan(25);
});

test("a sentence names each server with its own term, at every moment of a split vote", async ({ page }) => {
  await openTutorial(page, "learn.html");
  const { host, scene } = await reachFigure(page, "tie");
  // Let two servers time out together, and then sample the election every 4 ms.
  const moments = await host.evaluate(
    async (element, output) => {
      const { nowUs: startUs } = element.snapshot();
      await element.command("--do=time out S1, S2 --until=somebody leads");
      const { nowUs: endUs } = element.snapshot();
      const moments = [];
      for (let us = startUs; us <= endUs; us += 4_000) {
        await element.command(`--seek=${us}`);
        moments.push({ sentence: output.textContent, servers: element.snapshot().servers });
      }
      return moments;
    },
    await scene.locator("figcaption output").elementHandle(),
  );

  // Every server that a sentence names is a candidate in the term that it names.
  const elections = moments.filter(({ sentence }) => sentence.includes("Running:"));
  for (const { sentence, servers } of elections) {
    const [, term, names] = /election for term (\d+) is open\. Running: (.*)\./.exec(sentence);
    for (const name of names.split(", ")) {
      expect(
        servers.find((server) => server.name === name),
        sentence,
      ).toMatchObject({ role: "candidate", term: Number(term) });
    }
  }

  // The samples must include the hard case, in which an earlier term still has a candidate.
  const termsOfCandidates = ({ servers }) =>
    new Set(servers.filter(({ role }) => role === "candidate").map(({ term }) => term));
  expect(
    elections.some((moment) => termsOfCandidates(moment).size > 1),
    "candidates were in different terms",
  ).toBe(true);
});

test("figures load when the reader scrolls near them, and pause off screen @firefox", async ({ page, watch }) => {
  await openTutorial(page, "learn.html");
  const timers = await reachFigure(page, "timers");
  await expect(timers.scene.locator("figcaption")).toContainText("S1 is the leader.");
  await timers.shape(5).click();

  // The figure "deaf" is far down the page, so it has not loaded yet.
  await expect(page.locator("#deaf .playground")).toHaveCount(0);
  expect(watch.requests.join()).not.toMatch(/experiments?[\w-]*\.wasm/);

  // Scrolling there takes the playing figure off screen.
  await reachFigure(page, "deaf");
  await expect.poll(() => page.locator("#timers").evaluate((element) => element.snapshot().waiting)).toBe(true);
});

test("a figure draws only its layers, and a restarted server gets its value back", async ({ page, watch }) => {
  watch.expects(/vots/);
  await openTutorial(page, "learn.html");
  const playground = await reachFigure(page, "three");
  const { host } = playground;
  const values = host.locator(".face").getByText("x=7");
  await expect(values).toHaveCount(3);
  await expect(host.locator(".link, .remaining, .tray .hit, .client, .transport")).toHaveCount(0);
  expect(await playground.texts()).toEqual(["S1", "x=7", "S2", "x=7", "S3", "x=7"]);
  expect(await playground.timers()).toEqual([]);
  await expect(playground.shape(2)).toHaveAccessibleName("S2, x=7");

  // Crash S1 and restart it.
  await playground.shape(1).click();
  await expect(values).toHaveCount(2);
  await playground.shape(1).click();
  await expect(values).toHaveCount(3);

  // Other layers change the picture, but not the history.
  await playground.call("pause");
  const { traceHash } = await playground.snapshot();
  await playground.set("layers", "terms links");
  await expect(host.locator(".face").getByText(t("ring.term", /\d+/))).toHaveCount(3);
  await expect(host.locator(".link")).toHaveCount(3);
  await expect(values).toHaveCount(0);
  expect(await playground.timers()).toEqual([]);

  // A misspelled layer is reported, and removing the attribute restores the default.
  await playground.set("layers", "vots");
  await expect(host.getByRole("alert")).toContainText(t("problems.bad_layer", "vots", ANY));
  await host.evaluate((element) => (element.layers = null));
  await expect.poll(() => playground.timers()).toHaveLength(3);
  expect((await playground.snapshot()).traceHash).toBe(traceHash);
});

test("layers also apply to the log table and to the saved picture, and a mistake is shown at startup", async ({
  page,
  watch,
}) => {
  watch.expects(/vots/);
  await openTutorial(page, "learn.html");
  await page.evaluate(() => {
    const element = (id, layers) =>
      `<raft-playground id="${id}" layers="${layers}" show="ring logs" seed="7" at="600 ms"></raft-playground>`;
    document.body.insertAdjacentHTML("afterbegin", element("bare", "none") + element("typo", "vots"));
  });
  const bare = await reachFigure(page, "bare");
  await expect(bare.host.locator(".logs .entry")).toHaveCount(5);
  await expect(bare.host.locator(".logs .role")).toHaveText(["", "", "", "", ""]);
  expect(await bare.call("toSVG")).not.toMatch(
    anyOf(`>${t("picture.term_in_short", 1)}<`, t("ring.term", 1), t("ring.follower")),
  );

  const typo = new Playground(page.locator("#typo"));
  await typo.ready();
  await expect(typo.host.locator(".logs .entry")).toHaveCount(5);
  await expect(typo.host.getByRole("alert")).toContainText(t("problems.bad_layer", "vots", ANY));
});

test("a later command or a click cancels a waiting command, and mistakes are reported", async ({ page, watch }) => {
  watch.expects(/crsh/);
  await openTutorial(page, "learn.html");
  const playground = await reachFigure(page, "break");
  // A later command aborts the waiting one, whose write then never happens.
  const outcome = await playground.host.evaluate(async (element) => {
    const waiting = element.command("--until=S2 is down --write=y=1").catch(({ name }) => name);
    await new Promise((played) => element.addEventListener("raft-change", played));
    await element.command("--crash=2 --until=S2 is down for 1 s");
    return { error: await waiting, hasWritten: await element.holds("somebody logged y=1") };
  });
  expect(outcome).toEqual({ error: "AbortError", hasWritten: false });

  // A click on a server interrupts a guess.
  await playground.set("speed", "1000");
  await playground.scene.locator("[data-run] > button").first().click();
  await expect(playground.scene.locator("figcaption")).toContainText("x=9 has to wait");

  await playground.shape(4).click();
  await expect(playground.scene.locator("[data-run]")).toHaveAttribute("data-verdict", "unclear");
  // Mistakes in a command and in a condition.
  await expect(playground.call("command", "--do=crsh S1")).rejects.toThrow(/crash/);
  await expect(playground.host.getByRole("alert")).toContainText(t("problems.bad_phrase", "crsh S1", ANY));
  await expect(playground.call("holds", "S1 dances")).rejects.toThrow(/column 4/);
});

test("the page links to the tutorial, which works offline after one visit", async ({ page, context, watch }) => {
  watch.expects(/ERR_INTERNET_DISCONNECTED|ERR_ABORTED/);
  const { host } = await Playground.open(page, "index.html");
  await expect(host.locator("dialog .to-tutorial")).toHaveAttribute("href", "learn.html");
  await host.getByRole("link", { name: t("first_steps.read_the_tutorial") }).click();
  await reachFigure(page, "one");

  // Check accessibility while the page caches its files for offline use.
  const { violations } = await new AxeBuilder({ page })
    .setLegacyMode()
    .options({ resultTypes: ["violations"] })
    .analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0].target}`)).toEqual([]);
  await expect(page.locator("#offline")).toBeVisible();

  await context.route("**", (route) => route.abort("internetdisconnected"));
  await context.setOffline(true);
  await page.getByRole("link", { name: "中文" }).click();
  const { scene } = await reachFigure(page, "deaf");
  await scene.locator("[data-run] > button").last().click();
  await expect(scene.locator("[data-run]")).toHaveAttribute("data-verdict", "right");
});

test("the tutorial works offline on a host that redirects `learn.html` to `learn`", async ({ browser, baseURL }) => {
  const host = createServer(async ({ url }, response) => {
    if (url.endsWith(".html")) {
      response.writeHead(302, { location: url.replace(/(index)?\.html$/, "") }).end();
      return;
    }
    let file = await fetch(new URL(url, baseURL));
    if (!file.ok) file = await fetch(new URL(`${url}.html`, baseURL));
    response.writeHead(file.status, { "content-type": file.headers.get("content-type"), "cache-control": "no-store" });
    response.end(Buffer.from(await file.arrayBuffer()));
  });
  await once(host.listen(0, "127.0.0.1"), "listening");
  const context = await browser.newContext({ baseURL: `http://127.0.0.1:${host.address().port}/` });
  const page = await context.newPage();
  try {
    await page.goto("learn.html");
    await expect(page.locator("#offline")).toBeVisible({ timeout: 30_000 });
  } finally {
    host.close().closeAllConnections();
  }

  for (const address of ["learn", "learn.html", "learn.zh?from=chat", "./", "index.html"]) {
    await Playground.open(page, address);
  }
  await context.close();
});

test("the tutorial and the comparison follow the playground’s theme from their first frame", async ({ page }) => {
  const scheme = () => page.locator("html").evaluate((root) => getComputedStyle(root).colorScheme);
  await page.goto("compare.html");
  expect(await scheme()).toBe("light");

  await page.evaluate(() => localStorage.setItem("raft-playground-theme", "dark"));
  // Record the theme as soon as there is a body, before anything can be painted.
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      if (!document.body) return;
      window.firstTheme = document.documentElement.dataset.theme;
      observer.disconnect();
    }).observe(document, { childList: true, subtree: true });
  });
  for (const file of ["strict/compare.zh.html", "learn.html"]) {
    await page.goto(file);
    expect(await page.evaluate(() => window.firstTheme), file).toBe("dark");
    expect(await scheme(), file).toBe("dark");
  }
  const { host } = await reachFigure(page, "one");
  await expect(host.locator(".playground")).toHaveAttribute("data-theme", "dark");
});

test("a language chosen in the tutorial becomes the playground’s, but a link’s language does not", async ({ page }) => {
  const playgroundLanguage = async () => {
    const playground = await Playground.open(page, "index.html");
    return (await playground.snapshot()).lang;
  };
  await page.goto("learn.zh.html");
  expect(await playgroundLanguage()).toBe("en");
  await page.goto("learn.html");
  await page.getByRole("link", { name: "中文" }).click();
  await expect(page).toHaveURL(/learn\.zh\.html$/);

  await page.goto("compare.html");
  await expect(page.locator("html")).toHaveAttribute("lang", "en");
  expect(await playgroundLanguage()).toBe("zh-CN");
});

test("the tutorial leads to the guide to the implementation, whose figures and links work", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const [tutorial, title] of [
    ["learn.html", "Reading the implementation"],
    ["learn.zh.html", "源码导读"],
  ]) {
    await page.goto(tutorial);
    await page.getByRole("link", { name: title }).click();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(title);
    await page.waitForLoadState();

    const figures = page.getByRole("figure");
    await expect(figures).toHaveCount(4);
    for (const figure of await figures.all()) {
      await figure.scrollIntoViewIfNeeded();
      await expect(figure.locator(".has-steps .figure-row")).toBeVisible();
      await expectUsable(figure, title);
    }
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);

    const links = await page.locator("a:not([href^='https:'])").evaluateAll((all) => all.map((link) => link.href));
    for (const link of links) {
      expect(new URL(link).origin).toBe(new URL(page.url()).origin);
      await expect(await page.request.get(link)).toBeOK();
    }
  }
});

// Some words are styled like the marks in the figures. If one of them made its line taller, the paragraph's height
// would no longer be a whole number of lines.
test("words that look like their marks keep the lines evenly spaced", async ({ page }) => {
  for (const file of TUTORIALS) {
    await page.goto(file);
    await reachFigure(page, "one");
    const lineCounts = await page
      .locator(".text p:has([data-sign], .entry, .term, .message, .spot)")
      .evaluateAll((all) =>
        all.map((text) => text.getBoundingClientRect().height / parseFloat(getComputedStyle(text).lineHeight)),
      );
    expect(lineCounts.length).toBeGreaterThan(15);
    for (const count of lineCounts) expect(count, file).toBeCloseTo(Math.round(count), 1);
  }
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 568 } });

  test("the tutorial is readable as text and pictures, even on the narrowest phone", async ({ page }) => {
    for (const file of TUTORIALS) {
      await page.goto(file);
      await expect(page.locator("raft-playground:visible")).toHaveCount(0);
      expect(await page.locator("figure img:visible").count()).toBeGreaterThanOrEqual(17);
      expect(
        await page.locator("img").evaluateAll((all) => all.filter(({ naturalWidth }) => !naturalWidth).length),
      ).toBe(0);
      expect(await page.locator("html").evaluate(({ scrollWidth }) => scrollWidth)).toBe(320);
    }
  });
});

test("a guess can be answered before its step has finished playing", async ({ page }) => {
  await openTutorial(page, "learn.html");
  const figure = await reachFigure(page, "split");
  const guess = figure.scene.locator(".exercise");
  // The step never gets to its goal.
  await figure.host.evaluate((element) => {
    element.command = () => new Promise(() => delete element.command);
  });
  await guess.locator("legend button").click();
  await guess.getByRole("button", { name: "The new leader’s x=2" }).click();
  await expect(guess).toHaveAttribute("data-verdict", "right");
});
