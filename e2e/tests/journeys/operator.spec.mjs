// An operator asks whether two data centers are enough, tries a third site, and sends the answer as a link.
//
// Each `stop(name)` is a checkpoint, which asserts that every control on the page is usable.

import { ANY, inOrder, t } from "../../support/texts.mjs";
import { expect } from "../playground.mjs";
import { journey, Visitor } from "./journey.mjs";

/** A row of the failure table, which lists outages and whether the cluster survives each. */
const row = (visitor, name) => visitor.host.locator(".failures tbody tr", { hasText: name }).first();

journey("an operator finds a layout that survives, and shares it", async ({ page, stop, stranger }) => {
  const operator = await Visitor.arrive(page);
  await operator.fromHeader(t("cluster.settings"));
  await operator.button("3+2").click();
  await stop("the menu with zones");

  await operator.item(t("zones.question")).click();
  const table = operator.host.locator(".failures");
  await expect(table).toContainText(t("zones.stopped_by", "A"));
  await expect(table).toContainText(t("zones.no_prediction"));
  await stop("two data centers");

  await row(operator, t("zones.is_down", "A")).click();
  await expect(operator.label(1)).toContainText(t("ring.crashed"));
  expect((await operator.snapshot()).clients[0].waitsFor).toContain("x=2");
  await expect(operator.host.locator(".quorum")).toContainText(t("zones.lacks_majority", 2, 5));
  await stop("the run of a row");

  // Typing triggers no shortcuts, and a mistake stays in its field.
  await operator.button(t("zones.back_to_table")).click();
  const layout = table.getByLabel(t("zones.layout"));
  await layout.fill("");
  await layout.pressSequentially("east:2 + west:2 + cloud");
  await layout.press("Enter");
  await expect(table.getByRole("alert")).toContainText(t("zones.bad_size", 3));
  await expect(table.locator(".summary"), "the old verdict").toBeHidden();
  await stop("a mistake");

  await layout.pressSequentially(":1");
  await layout.press("Enter");
  await expect(table).toContainText(t("zones.survives_any"));
  await expect(table.getByRole("alert")).toBeEmpty();

  // The warning appears while the next field has the focus.
  await table.getByLabel("east – cloud").fill("40");
  await page.keyboard.press("Tab");
  await expect(table).toContainText(t("zones.short_timeout", ANY, t("zones.round_trip"), 40_000));
  await expect(table.getByLabel("west – cloud")).toBeFocused();

  await table.getByLabel("west – cloud").fill("40");
  await page.keyboard.press("Enter");
  await stop("the warning");
  await operator.button(t("zones.use_timeout", 500_000)).click();
  await expect(table).not.toContainText(t("zones.short_timeout", ANY, ANY, ANY));
  await expect(row(operator, t("zones.is_down", "east")).getByRole("cell")).toHaveText([
    "3",
    `✓ ${t("zones.yes")}`,
    "–",
    /^4\d$/,
    /^4\d$/,
  ]);

  const link = await operator.copy(t("zones.copy_link"));
  expect(link).toMatch(/\?zones=east:2\+west:2\+cloud:1@10,40,40&election-timeout=500$/);
  const colleague = await Visitor.arrive(await stranger(), link);
  await expect(colleague.host.locator(".failures tbody td")).toHaveText(
    await table.locator("tbody td").allTextContents(),
  );

  await table.getByRole("button", { name: t("controls.close") }).click();
  const east = operator.host.getByRole("group", { name: t("zones.zone", "east") });
  const state = async () => {
    const { servers, cut } = await operator.snapshot();
    return { crashed: servers.filter(({ role }) => role === "crashed").length, cuts: cut.length };
  };

  // Each button toggles. Cutting off two servers from three cuts six links in both directions.
  for (const [name, expected] of [
    [t("zones.crash"), { crashed: 2, cuts: 0 }],
    [t("zones.crash"), { crashed: 0, cuts: 0 }],
    [t("zones.cut_off"), { crashed: 0, cuts: 12 }],
    [t("zones.cut_off"), { crashed: 0, cuts: 0 }],
  ]) {
    await east.getByRole("button", { name }).click();
    await expect.poll(state).toEqual(expected);
    await stop(`after ${name}`);
  }
});

journey("an operator asks how many servers one site can lose", async ({ page, stop }) => {
  const operator = await Visitor.arrive(page);
  await operator.fromHeader(t("cluster.settings"));
  await expect(operator.host.getByLabel(t("zones.layout"))).toBeVisible();
  await stop("the menu without zones");

  await operator.item(t("zones.question")).click();
  const table = operator.host.locator(".failures");
  await expect(table).toContainText(t("zones.survives_servers", 2));

  await table.getByLabel(t("zones.layout")).fill("4");
  await page.keyboard.press("Enter");
  await expect(table).toContainText(t("zones.even_voters", 4, 3, 3, 5));
  await expect(table.locator("tbody tr")).toContainText([
    inOrder(t("zones.no_failure"), t("zones.yes")),
    inOrder(t("zones.servers_down", 1), t("zones.yes")),
    inOrder(t("zones.servers_down", 2), t("zones.no")),
  ]);
  await stop("four servers");

  await row(operator, t("zones.servers_down", 2)).click();
  await expect(operator.host.locator(".quorum")).toContainText(t("zones.lacks_majority", 2, 4));
  await stop("two of them down");
});

journey("an operator searches for a question and replies with its answer", async ({ page, stop, stranger }) => {
  const operator = await Visitor.arrive(page);
  await operator.button(t("examples.examples")).click();
  await operator.host.getByRole("searchbox").fill("promote non-voters when the main site is down");
  await operator.item("Can I promote").click();
  // The example begins with a quiz, so the answer is folded.
  const expectAnswer = async (visitor) => {
    await visitor.host.locator(".answer summary", { hasText: "Can I promote" }).click();
    await expect(
      visitor.host.getByText("A promotion needs a working majority").filter({ visible: true }),
    ).toBeInViewport({ ratio: 1 });
  };
  await expectAnswer(operator);
  await stop("the answer");

  await operator.openShare();
  const asker = await Visitor.arrive(await stranger(), await operator.copy(t("share.link")));
  await expectAnswer(asker);

  await asker.page.reload();
  await expectAnswer(asker);
});
