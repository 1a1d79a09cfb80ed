// Puzzles and predictions on the page. What counts as solved is tested without a browser, in `raft-sim` and
// `playground-session`.

import { deflateRawSync } from "node:zlib";

import { ANY, inOrder, t } from "../support/texts.mjs";
import { expect, Playground, isolated, test } from "./playground.mjs";

const panel = (playground) => playground.host.locator(".example");

test("a puzzle in an element can be solved by keyboard and fires `raft-solved`", async ({ page }) => {
  await Playground.openPaused(page);
  await page.evaluate(() => {
    const element = Object.assign(document.createElement("raft-playground"), { puzzle: "a-tie", speed: 1 });
    element.addEventListener(
      "raft-solved",
      ({ detail }) => (element.dataset.solved = `${detail.puzzle} ${detail.moves}`),
    );
    document.querySelector("raft-playground").replaceWith(element);
  });
  const playground = new Playground(page.locator("raft-playground"));
  await playground.ready();
  await playground.shape(1).focus();

  // Select S1, S2 and S3 in turn and time each out (T), then play (K).
  for (const key of "1t2t3tk") await page.keyboard.press(key);
  await expect(playground.host).toHaveAttribute("data-solved", "a-tie 3");
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

test("a guess resumes playback and gets its answer, in an example and in a live cluster", async ({ page }) => {
  const playground = await Playground.open(page, "index.html#example=split-vote&step=1");
  await playground.hurry();
  const choices = playground.host.getByRole("group", { name: t("practice.your_guess") });
  await choices.getByRole("button", { name: "S1" }).click();
  await expect(panel(playground)).toContainText(inOrder(t("practice.wrong", "S1", "Nobody"), "two votes each"));

  // Leave the example, and turn on questions for the live cluster.
  await playground.button(t("examples.step_of", 3, 3)).click();
  await playground.button(t("examples.close")).click();
  await playground.call("seek", 1_000_000);
  await playground.fromMore(t("practice.ask_me"));
  await playground.shape(await playground.leader()).click();
  const question = playground.host.locator(".prediction");
  await expect(question).toBeFocused();

  await choices.getByRole("button").first().click();
  await expect(question).toContainText(t("practice.asked_first", ANY));
  const { servers } = await playground.snapshot();
  await expect(question).toContainText(t("practice.asked_first", servers.find(({ role }) => role === "candidate").id));
});

test("predictions show that they are on, and a question waits for the last heartbeat", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 1_000_000);
  const leader = await playground.leader();

  // Advance until a heartbeat is in flight.
  await playground.host.evaluate((element, leader) => {
    const isSending = () => element.snapshot().messages.some(({ from }) => from === leader);
    for (let us = 1_000_000; us < 1_100_000 && !isSending(); us += 1_000) element.seek(us);
  }, leader);
  const heartbeats = async () => (await playground.snapshot()).messages.filter(({ from }) => from === leader);
  expect(await heartbeats()).not.toEqual([]);

  await playground.fromMore(t("practice.ask_me"));
  const question = playground.host.locator(".prediction");
  await expect(question).toContainText(t("practice.questions_are_on"));
  await playground.hurry();
  await playground.shape(leader).click();
  await expect(question).toContainText(t("practice.who_asks_first", leader));
  expect(await heartbeats()).toEqual([]);
  expect((await playground.snapshot()).playing).toBe(false);

  await playground.button(t("practice.asking")).click();
  await expect(playground.host.locator(".asking, .prediction")).toHaveCount(0);
});

test("a click makes a puzzle’s only move, and a miss says what happened instead", async ({ page }) => {
  const playground = await Playground.openPaused(page, "index.html#puzzle=a-tie");
  await playground.shape(1).click();
  await expect(playground.label(1)).toContainText(t("ring.candidate"));
  await playground.hurry();
  await playground.button(t("controls.play")).click();
  const news = panel(playground).locator(".news p");
  await expect(news).toHaveText(t("practice.next_move_after", t("story.elected", 1, ANY)));
  await expect(news, "it reads as a task, not as a failure").toHaveClass("task");
});

test("a solved built-in puzzle asks for a name on the full page, but not in an embed", async ({ page }) => {
  for (const { address, signButtons } of [
    { address: "index.html#puzzle=next-in-line", signButtons: 1 },
    { address: "embed.html?puzzle=next-in-line", signButtons: 0 },
  ]) {
    const playground = await Playground.openPaused(page, address);
    await playground.hurry();
    await playground.shape(1).click();
    await playground.button(t("controls.play")).click();
    await expect(panel(playground)).toContainText(t("practice.solved_in", 1));
    await expect(playground.button(t("lesson.sign")), address).toHaveCount(signButtons);
  }
});

isolated("handing in needs a name, and shows the remembered one even after a classmate’s link", async ({ page }) => {
  async function solveAndHandIn(address) {
    await page.goto("about:blank");
    const playground = await Playground.openPaused(page, address);
    await playground.hurry();
    await playground.shape(1).click();
    await playground.button(t("controls.play")).click();
    await playground.button(t("practice.copy_solution")).click();
    return {
      name: playground.host.getByLabel(t("lesson.your_name"), { exact: true }),
      id: playground.host.getByLabel(t("lesson.your_id")),
      confirm: playground.button(t("lesson.confirm_hand_in")),
    };
  }

  const first = await solveAndHandIn("index.html#puzzle=next-in-line");
  await expect(first.confirm).toBeDisabled();
  await first.name.fill("Ann Lee");
  await first.id.fill("017");
  await expect(first.confirm).toBeEnabled();

  const classmate = `&by=b1.${deflateRawSync("Bo Wu\t\t023\n").toString("base64url")}`;
  for (const suffix of ["", classmate]) {
    const { name, id } = await solveAndHandIn(`index.html#puzzle=next-in-line${suffix}`);
    await expect(name).toHaveValue("Ann Lee");
    await expect(id).toHaveValue("017");
  }
});

isolated("starting over from a classmate’s link leaves their name and answer behind", async ({ page }) => {
  const classmate = deflateRawSync("Bo Wu\tS3 takes over\t023\n").toString("base64url");
  const solution = `index.html#puzzle=next-in-line&v1.2iUxpoiHiFUE7pmBAA&by=b1.${classmate}`;
  const playground = await Playground.open(page, solution);
  await expect(panel(playground)).toContainText("Bo Wu 023 · S3 takes over");

  await playground.button(t("practice.solve_yourself")).click();

  await expect(playground.button(t("practice.hint"))).toBeVisible();
  await expect(panel(playground)).not.toContainText("Bo Wu");
});
