// The Rules tab, on the full page and in an article.

import { ANY, inOrder, startingWith, t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

const ONE_VOTE = startingWith(t("clauses.one_vote"));

test("a rule lights up with its server and source code, and a click switches it off", async ({ page }) => {
  const playground = await Playground.openPaused(page);
  await playground.call("seek", 0);
  await playground.fromMenu(t("rules.break_a_rule"));
  await playground.button(t("clauses.open")).click();
  await playground.shape(3).focus();
  await page.keyboard.press("t");
  await expect(playground.host.locator(".clause.lit", { hasText: t("clauses.campaign") }).locator("b")).toHaveText(
    "S3",
  );
  await expect(playground.host.locator(".quote")).toContainText(
    inOrder(t("clauses.followed", "S3") + t("clauses.campaign"), /node\/election\.rs:\d+/, "Rule::RecordOwnVote"),
  );
  const rule = playground.host.getByRole("switch", { name: ONE_VOTE });
  await rule.click();
  await expect(rule).toHaveAttribute("aria-checked", "false");
  expect((await playground.snapshot()).rulesOff).toEqual(["one-vote-per-term"]);
  await page.keyboard.press("Control+z");
  await expect(rule).toHaveAttribute("aria-checked", "true");
});

test("a rule that is off says what it takes to do harm, and offers its example", async ({ page }) => {
  const playground = await Playground.openWithLeader(page, "index.html?seed=7&rules-off=persist-vote");
  const notice = playground.host.locator(".rule-off");
  await expect(notice).toContainText(t("harm.persist_vote"));
  await playground.host.getByRole("tab", { name: t("rules.rules") }).click();
  const shared = playground.host.getByRole("switch", { name: t("clauses.shared_switch") });
  await expect(shared).toHaveCount(2);
  await shared.last().click();
  await expect(notice).toContainText(t("harm.majority"));

  await notice.getByRole("button", { name: t("examples.what_breaks") }).click();
  await expect(page).toHaveURL(/example=majority/);
  await expect(notice).toHaveCount(0);
});

test("in an article, commands switch rules off and the reader sees what breaks", async ({ page }) => {
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="icon.svg">
    <script type="module" src="raft-playground.js"></script>
    <raft-playground show="ring rules controls" seed="7" speed="1" readonly></raft-playground>`;
  await page.route("**/own.html", (route) => route.fulfill({ contentType: "text/html", body }));
  const playground = await Playground.open(page, "own.html");
  await expect(playground.host.getByRole("switch", { name: ONE_VOTE })).toBeDisabled();
  await expect(playground.call("setRule", "gravity", false)).rejects.toThrow('there is no rule "gravity"');
  await expect(playground.call("command", "--switch-off=majority,gravity")).rejects.toThrow();
  await expect(playground.host.getByRole("alert")).toContainText(t("problems.bad_rule", "gravity"));
  await playground.call("command", "--switch-off=majority,persist-vote --switch-on=persist-vote --partition=1,2/3,4,5");
  expect((await playground.snapshot()).rulesOff).toEqual(["majority"]);
  await expect(playground.host.locator(".guarantees .violated")).toBeVisible();
  await expect(playground.host.locator(".verdict.violated")).toBeVisible();
  await expect(playground.host.locator(".quote")).toContainText(
    inOrder(t("clauses.lacked", ANY), t("clauses.win"), "quorum.rs"),
  );
});
