// A newcomer works through the "first steps", and then takes the tour.
//
// Each `stop(name)` is a checkpoint, which asserts that every control on the page is usable.

import { ANY, anyOf, t } from "../../support/texts.mjs";
import { expect } from "../playground.mjs";
import { journey, Visitor } from "./journey.mjs";

journey("a first visit, through the first steps and the tour", visit, { quickOn: ["desktop", "phone"] });

async function visit({ page, stop, watch }) {
  const visitor = await Visitor.arrive(page);
  await expect(page).toHaveTitle(t("controls.title"));
  await expect.poll(() => page.workers().length, "a worker draws").toBe(1);
  expect((await visitor.snapshot()).playing, "the cluster starts by itself").toBe(true);
  await expect(visitor.host.locator(".first-steps h2")).toContainText(t("first_steps.purpose"));
  await expect(visitor.host.locator(".first-steps a:visible")).toBeInViewport();

  await stop("the first screen");
  await takeFirstSteps(visitor, stop);
  await lookAround(visitor, stop);
  await takeTour(visitor, stop);
  // `watch` fails the test on any cross-origin request. This confirms that it saw the requests.
  expect(watch.requests.some((address) => address.endsWith(".wasm"))).toBe(true);
}

async function takeFirstSteps(visitor, stop) {
  const guide = visitor.host.locator(".first-steps");
  const step = guide.locator(".instruction button");

  await visitor.speedUp();
  await expect(guide).toContainText(t("headline.in_every_log", "x=1", ANY));
  const firstLeader = await visitor.leader();
  await expect(guide).toContainText(
    anyOf(t("first_steps.invitation", firstLeader), t("first_steps.invitation_to_tap", firstLeader)),
  );
  await expect(step, "the steps wait for the first action").toHaveCount(0);
  await stop("the invitation");

  await visitor.button(t("controls.pause")).click();
  await visitor.shape(firstLeader).click();
  await expect(step).toHaveText(t("examples.next"));
  await stop("a crashed leader");

  await visitor.button(t("controls.play")).click();
  await expect(step, "x=1 is not the visitor’s write").toContainText(t("first_steps.write"));
  await expect(guide).toContainText(t("first_steps.replaced", firstLeader, ANY));
  await expect(guide).toContainText(t("first_steps.no_op"));

  await step.click();
  await expect(step).toContainText(t("first_steps.restart_and_cut_off", `S${firstLeader}`));
  await expect(visitor.host.locator(".panel"), "nothing covers the steps").toHaveCount(0);
  await stop("a committed write");

  // Clicking a step also performs it, and the page highlights the next buttons.
  const secondLeader = await visitor.leader(firstLeader);
  await step.click();
  const thirdLeader = await visitor.leader(secondLeader);
  await expect(step).toContainText(t("first_steps.write_to_both", thirdLeader, secondLeader));
  await stop("two leaders");

  for (const button of [visitor.writeButton(), visitor.button(t("controls.write_to", secondLeader))]) {
    await expect(button).toHaveCSS("outline-style", "dashed");
    await button.click();
  }
  await expect(step).toContainText(t("first_steps.heal"));
  await expect(visitor.button(t("cluster.heal"))).toHaveCSS("outline-style", "dashed");

  await step.click();
  await expect(visitor.host.locator(".link.cut")).toHaveCount(0);
  await expect(guide).toContainText(t("first_steps.survived_and_lost", secondLeader, "x=4", "z=3"));
  await stop("a healed network");

  await step.click();
  await expect(guide).toContainText(t("first_steps.retried", "x=4", thirdLeader));
  await expect(guide).toContainText(t("first_steps.summary_of_partition"));
  for (const way of await guide.locator(".ways-on > *").all()) await expect(way).toBeInViewport({ ratio: 0.99 });
  await stop("the summary");

  await guide.getByRole("button", { name: t("rules.break_a_rule") }).click();
  await expect(visitor.host.getByRole("group", { name: t("rules.begin_here") })).toBeInViewport();
  await expect(visitor.host.locator("#rules .what-breaks").first()).toBeInViewport();
  await visitor.page.keyboard.press("Escape");

  await visitor.button(t("first_steps.rewind")).click();
  await expect(guide).toContainText(t("first_steps.gone_back"));
  await expect(guide).toContainText(t("first_steps.try_crashing", thirdLeader));
  await stop("the past");

  await visitor.shape(thirdLeader).click();
  await expect(guide).toContainText(t("first_steps.stuck_apart"));
  await expect(guide).toContainText(t("first_steps.branched", 2, 1));
  await stop("a cluster without a majority");

  await guide.getByRole("button", { name: t("first_steps.heal") }).click();
  await expect(guide.locator(".ways-on")).toBeVisible();
  await stop("all first steps done");
}

/** The old future is now a branch, and each event can show its cause. */
async function lookAround(visitor, stop) {
  await visitor.host.locator(".opens-branches").click();
  await visitor.item(t("time.compare")).click();
  await expect(visitor.host.locator(".comparison")).toBeVisible();
  await stop("two branches, compared");

  await visitor.host
    .locator(".branches")
    .getByRole("button", { name: t("controls.close") })
    .click();
  await visitor.openTab(t("controls.what_happened"));
  await visitor.host.locator(".story .ask").nth(1).click();
  await expect(visitor.host.locator(".event-details")).toBeVisible();

  await stop("why something happened");
  await visitor.page.keyboard.press("Escape");
  await visitor.openTab(t("controls.first_steps"));
}

async function takeTour(visitor, stop) {
  const play = async () => {
    if (!(await visitor.snapshot()).playing) await visitor.button(t("controls.play")).click();
  };
  const reach = async (step, caption) => {
    await expect(visitor.guide).toContainText(caption);
    await stop(`step ${step} of the tour`);
  };
  const open = async () => {
    await visitor.button(t("examples.examples")).click();
    await visitor.host.locator(".examples").getByRole("button", { name: "The tour" }).click();
  };

  await open();
  await reach(1, "Which will run out first?");
  await play();
  await reach(2, "is now a candidate");
  await play();
  await reach(3, "Press Write");
  await visitor.writeButton().click();
  await reach(4, "click the leader");

  // The page remembers where the visitor left the tour.
  await visitor.button(t("examples.close")).click();
  await open();
  await reach(4, "click the leader");
  const crashed = await visitor.leader();
  await visitor.shape(crashed).click();
  await reach(5, "Your write survived.");
  await visitor.shape(crashed).click();
  await reach(6, "Now choose Partition");

  await visitor.button(t("cluster.partition")).click();
  await stop("the partitions");
  await visitor.item(t("cluster.leader_in_minority", ANY)).click();
  // Write itself would race with the majority's election.
  await visitor.button(t("controls.write_to", ANY)).click();
  await reach(7, "Two leaders, in different terms!");
  await visitor.writeButton().click();
  await visitor.button(t("cluster.heal")).click();
  await reach(8, "crash the servers one by one");

  const { servers } = await visitor.snapshot();
  for (const { id } of servers.filter(({ role }) => role === "follower").slice(0, 3)) await visitor.shape(id).click();
  await visitor.writeButton().click();
  await reach("after 8", "Raft would rather wait than lose data");
}
