// The pictures of an example or a figure, the reader's choice among them, and the room that the words get.

import { t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated, Playground, test } from "./playground.mjs";

test.describe("on a laptop", () => {
  test.use({ viewport: { width: 1366, height: 650 } });

  test("the first steps leave every state machine in view, and a follower that merely lags is not marked", async ({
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
    await expect(playground.state(1)).toContainText("y=2");
    await expect(playground.state(2)).toHaveText("x=1");
    await expect(playground.host.locator(".differs, .index-pointer")).toHaveCount(0);
    await playground.host.getByRole("tab", { name: t("controls.what_happened") }).click();
    await expect(playground.row(2).locator(".index-pointer")).toHaveText(["matchIndex", "nextIndex"]);
    await playground.host.getByRole("tab", { name: t("controls.first_steps") }).click();
    for (const part of [".first-steps .instruction", ".first-steps a", "tbody tr:last-child td.state"]) {
      await expect(playground.host.locator(part)).toBeInViewport({ ratio: 1 });
    }
  });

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
  const choices = playground.host.locator(".choices button:visible");
  await expect(choices).toHaveCount(3);
  for (const choice of await choices.all()) await expect(choice).toBeInViewport({ ratio: 1 });
});

test.describe("an example on a phone", () => {
  test.use({ viewport: { width: 390, height: 664 } });

  test("has the cluster's controls only when the reader acts or asks", async ({ page }) => {
    const playground = await Playground.open(page, "index.html#example=partition&step=2");
    await playground.hurry();
    const title = playground.host.locator(".title-row");
    await expect(title).toContainText(t("examples.step_in_short", 2, 4));
    await expect(playground.host.locator(".actions, .transport, .tabs")).toHaveCount(0);

    await playground.button(t("controls.all_controls")).click();
    await expect(playground.writeButton()).toBeVisible();
    await playground.host.getByRole("tab", { name: t("examples.example") }).click();
    await expect(title).toContainText(t("examples.step_in_short", 2, 4));

    await playground.shape(4).click();
    await expect(playground.host.locator(".timeline")).toBeVisible();
    await playground.button(t("examples.back_to_example")).click();
    await playground.host.locator(".choices button:visible").first().click();
    await playground.hurry();
    await expect(playground.host.locator(".guess")).toBeInViewport({ ratio: 1 });
  });

  test("starts on its table if it needs one, and leads on to the next example", async ({ page }) => {
    const playground = await Playground.open(page, "index.html#example=figure-7&step=4");
    await expect(playground.row(7)).toBeInViewport({ ratio: 0.99 });
    await expect(playground.host.locator(".picture")).toHaveCount(0);
    await playground.host.locator(".figure-row .primary").click();
    await expect.poll(async () => (await playground.snapshot()).example.id).not.toBe("figure-7");
  });
});

test("with nine servers, the Logs tab gives most of its width to the entries", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 630 });
  const playground = await Playground.openPaused(page, "index.html?seed=7&nodes=9&writes-per-second=20");
  await playground.call("seek", 1_000_000);
  await playground.host.getByRole("tab", { name: t("controls.logs") }).click();
  const widthOf = async (selector) => (await playground.host.locator(selector).boundingBox()).width;
  expect((await widthOf(".corner")) + (await widthOf("th.state"))).toBeLessThan(0.4 * (await widthOf(".logs")));
  await expect(playground.row(9)).toBeInViewport({ ratio: 0.01 });
});

const PICTURES = { "controls.logs": ".logs", "sequence.tab": ".sequence", "controls.ring": ".picture" };

for (const [width, height] of [
  [1366, 650],
  [390, 664],
]) {
  test(`the servers stay in place and every caption is whole, at ${width} pixels`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    for (const example of ["partition", "figure-7"]) {
      const playground = await Playground.open(page, `index.html#example=${example}&step=1`);
      await playground.hurry();
      const picture = playground.host.locator(".picture, .table-instead");
      const box = await picture.boundingBox();
      expect(box.height).toBeGreaterThanOrEqual(height / 2);
      for (const step of [1, 2, 3, 4]) {
        await playground.call("command", `--example=${example}&step=${step}`);
        await expect.poll(async () => (await playground.snapshot()).example.step).toBe(step);
        await playground.hurry();
        await expect(playground.host.locator(":is(.said, .caption) [aria-live]")).toBeInViewport({ ratio: 0.99 });
        expect(await picture.boundingBox()).toEqual(box);
      }
    }
    await expect(page.getByText(t("logs.lowest_next_index"), { exact: true }).last()).toBeInViewport({ ratio: 0.99 });
  });
}

/** Each page, how the keyboard chooses a picture there, and what has the focus afterward. */
const PICTURE_SWITCHES = {
  "index.html#example=partition&step=2": async (playground, name) => {
    await playground.button(name).press("Enter");
    return playground.button(name);
  },
  "embed.html?example=partition&step=2": async (playground, name) => {
    await playground.figureMenuButton().press("Enter");
    await playground.button(name).press("Enter");
    return playground.figureMenuButton();
  },
};

for (const [address, choosePicture] of Object.entries(PICTURE_SWITCHES)) {
  test(`the reader's choice of a picture keeps the moment and outlasts the step, in ${address}`, async ({ page }) => {
    const playground = await Playground.open(page, address);
    await playground.hurry();
    const { nowUs } = await playground.snapshot();
    for (const [name, selector] of Object.entries(PICTURES)) {
      const focused = await choosePicture(playground, t(name));
      await expect(playground.host.locator(selector)).toBeVisible();
      await expect(focused).toBeFocused();
      expect((await playground.snapshot()).nowUs).toBe(nowUs);
    }

    await choosePicture(playground, t("sequence.tab"));
    await playground.host.locator(".choices button:visible").first().click();
    await expect(playground.host.locator(".guess")).toBeVisible();
    await expect(playground.host.locator(".sequence").getByLabel(t("sequence.deletes", "x=1")).first()).toBeAttached();
    await expect(playground.host.locator(".picture")).toHaveCount(0);
  });
}

isolated("a script chooses where a figure starts, and a show attribute leaves no choice", async ({ page }) => {
  const script = `version: 2
title: Pictures
servers: 3
show: sequence
at 0 ms: say: Nobody leads.
    show: ring
when somebody leads: say: Elected.`;
  const [figure, fixed] = await openHost(
    page,
    ["", 'show="logs"'].map((show) => `<raft-playground ${show} scenario="${script}"></raft-playground>`).join(""),
  );
  await expect(figure.host.locator(".picture")).toBeVisible();
  const { height } = await figure.host.boundingBox();
  await figure.hurry();
  await figure.button(t("examples.next")).click();
  await expect(figure.host.locator(".sequence")).toBeVisible();
  for (const [name, selector] of Object.entries(PICTURES)) {
    await figure.fromFigureMenu(t(name));
    await expect(figure.host.locator(selector)).toBeVisible();
    expect((await figure.host.boundingBox()).height).toBeCloseTo(height, 0);
  }
  await expect(fixed.host.locator(".logs")).toBeVisible();
  await expect(fixed.host.getByText(t("controls.ring"), { exact: true })).toHaveCount(0);
});
