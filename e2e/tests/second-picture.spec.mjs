// The picture beside the ring: the log table with its values and pointers, or the sequence diagram that an example
// chooses.

import { t } from "../texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated, Playground, test } from "./playground.mjs";

test.describe("on a laptop", () => {
  test.use({ viewport: { width: 1366, height: 650 } });

  test("the first steps leave every state machine in view, and a follower that lacks a value is marked", async ({
    page,
  }) => {
    const playground = await Playground.open(page, "index.html");
    await playground.hurry();
    await expect(playground.host.locator("td.state")).toHaveText(Array(5).fill("x=1"));

    // S2 misses the next write, y=2.
    await playground.call("pause");
    await playground.call("command", "--do=isolate S2");
    await playground.writeButton().click();
    await playground.call("command", "--skip-to=S1 has y=2");
    await expect(playground.state(2).locator(".pair.differs")).toContainText(t("sequence.no_value", "y"));
    await expect(playground.row(1).locator(".index-pointer")).toHaveText("commitIndex");
    await expect(playground.row(2).locator(".index-pointer")).toHaveText(["matchIndex", "nextIndex"]);
    for (const part of [".first-steps .then", "tbody tr:last-child td.state"]) {
      await expect(playground.host.locator(part)).toBeInViewport({ ratio: 1 });
    }
  });

  for (const { example, picture, absentPicture } of [
    { example: "figure-7", picture: ".logs", absentPicture: ".sequence" },
    { example: "persist-vote", picture: ".sequence", absentPicture: ".logs" },
  ]) {
    test(`${example} has its own picture beside the ring, and instead of it in an embed`, async ({ page }) => {
      const playground = await Playground.open(page, `index.html#example=${example}&step=2`);
      for (const part of [".ring", ".example .ways", picture]) {
        await expect(playground.host.locator(part).first()).toBeInViewport({ ratio: 0.99 });
      }
      await expect(playground.host.locator(absentPicture)).toHaveCount(0);

      // In an embed, the picture replaces `.stage`, which holds the ring.
      const embed = await Playground.open(page, `embed.html?example=${example}`);
      await expect(embed.host.locator(picture)).toBeVisible();
      await expect(embed.host.locator(".stage")).toHaveCount(0);
    });
  }

  test("a menu names its server, and opens its details without crashing it", async ({ page }) => {
    const playground = await Playground.openPaused(page);
    await playground.shape(3).click({ button: "right" });
    await expect(playground.host.locator(".menu .whose b")).toHaveText("S3");
    await playground.host.getByRole("menuitem", { name: t("server.show_details") }).click();
    await expect(playground.host.locator(".details")).toContainText("S3");
    expect((await playground.snapshot()).servers[2].role).toBe("follower");
  });
});

test("on a phone, all choices of a question are in view", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const playground = await Playground.open(page, "index.html#example=leader-crashes-with-the-only-copy");
  await playground.hurry();
  const choices = playground.host.locator(".choices button");
  await expect(choices).toHaveCount(3);
  for (const choice of await choices.all()) await expect(choice).toBeInViewport({ ratio: 1 });
});

isolated("a figure keeps its height and its focus when a caption's ring gives way to the diagram", async ({ page }) => {
  const [figure] = await openHost(page, '<raft-playground example="turned-away" step="1"></raft-playground>');
  await expect(figure.host.locator(".stage")).toBeVisible();
  await expect(figure.host.locator(".sequence")).toBeHidden();

  await figure.hurry();
  const { height } = await figure.host.boundingBox();
  await figure.button(t("examples.next")).press("Enter");
  await expect(figure.host.locator(".sequence").getByLabel(t("sequence.try_at", 1))).toBeVisible();
  await expect(figure.host.locator(".stage")).toHaveCount(0);
  await expect(figure.host.locator(".figure-row :focus")).toHaveCount(1);
  expect((await figure.host.boundingBox()).height).toBe(height);
});

test("on a phone, an example's table is in view with its caption, and another tab has the ring", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const { host } = await Playground.open(page, "index.html#example=figure-7&step=4");
  await expect(host.getByText(t("logs.lowest_next_index"), { exact: true }).last()).toBeInViewport({ ratio: 0.99 });
  await expect(host.locator(".example .said p").first()).toBeInViewport({ ratio: 0.99 });
  await host.getByRole("tab", { name: t("controls.what_happened") }).click();
  await expect(host.locator(".ring").first()).toBeVisible();
});
