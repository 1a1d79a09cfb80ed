// What a newcomer sees first: a cluster that plays by itself, and few controls. `opening.rs` tests the pace.

import { t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

/** The names of the controls in view, without the ring's servers and links or the logs' entries. Runs in the page. */
function controlsInView({ shadowRoot }) {
  const all = shadowRoot.querySelectorAll(
    "button, a[href], input, select, textarea, summary, [role=button], [role=tab], [role=slider]",
  );
  const isInView = (control) => {
    const { left, top, right, bottom } = control.getBoundingClientRect();
    return (
      control.checkVisibility({ visibilityProperty: true }) &&
      right > 0 &&
      bottom > 0 &&
      left < innerWidth &&
      top < innerHeight
    );
  };
  return [...all]
    .filter((element) => !element.matches("[data-server], [data-link], .entry") && isInView(element))
    .map((element) => element.ariaLabel ?? element.textContent);
}

async function expectFewControls(playground, controlsMax) {
  const controls = await playground.host.evaluate(controlsInView);
  expect(controls.length, controls.join(", ")).toBeLessThanOrEqual(controlsMax);
  await expect(playground.host.locator(".primary:visible")).toHaveCount(1);
  await expect(playground.host.locator(".first-steps a")).toBeInViewport();
}

async function expectFirstWriteCommitted(playground) {
  await expect(playground.host.locator(".first-steps .now")).toContainText(t("headline.in_every_log", "x=1", 1));
  await expect(playground.host.locator(".invitation")).toHaveText(t("first_steps.invitation", 1));
  const { servers } = await playground.snapshot();
  // Entry 1 is the leader's no-op, and entry 2 is the write.
  expect(servers.map(({ term, commitIndex }) => ({ term, commitIndex }))).toEqual(
    Array(5).fill({ term: 1, commitIndex: 2 }),
  );
}

for (const [width, height, controlsMax] of [
  [1280, 800, 19],
  [390, 844, 16],
]) {
  test.describe(`at ${width} x ${height}`, () => {
    test.use({ viewport: { width, height } });

    test(`a first visit plays an election and a write, with at most ${controlsMax} controls`, async ({ page }) => {
      const playground = await Playground.open(page, "index.html");
      expect(await playground.snapshot()).toMatchObject({ playing: true, seed: "19" });
      await expectFewControls(playground, controlsMax);
      await playground.hurry();
      await expectFirstWriteCommitted(playground);
      await expectFewControls(playground, controlsMax);
    });

    test("with reduced motion, a first visit opens paused on a leader and a value", async ({ page }) => {
      await page.emulateMedia({ reducedMotion: "reduce" });
      const playground = await Playground.open(page, "index.html");
      await expectFirstWriteCommitted(playground);
      expect(await playground.snapshot()).toMatchObject({ playing: false, leader: 1 });
      await expectFewControls(playground, controlsMax);
    });
  });
}

test("the tabs and the verdict hold still, and entries open from the first tab", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  const playground = await Playground.open(page, "index.html");
  const tabs = playground.host.getByRole("tab");
  const names = ["controls.first_steps", "controls.what_happened", "sequence.tab", "rules.rules"].map((id) => t(id));
  for (const nth of [3, 2, 1, 0]) {
    await tabs.nth(nth).click();
    await expect(tabs).toHaveText(names);
    await expect(playground.host.locator(".verdict")).toBeVisible();
  }
  await playground.entry(2, 2).click();
  await expect(playground.host.locator(".entry-details")).toBeVisible();
});

test("the completed first steps belong to the current cluster", async ({ page }) => {
  const playground = await Playground.open(page, "index.html");
  const guide = playground.host.locator(".first-steps");
  await playground.hurry();
  await expectFirstWriteCommitted(playground);

  await playground.writeButton().click();
  await expect(guide.locator(".instruction")).toContainText(t("examples.step_in_short", 2, 6));
  await playground.fromMore(t("controls.new_cluster"));
  await playground.host.getByRole("tab", { name: t("controls.first_steps") }).click();
  await expect(guide.locator(".instruction")).toContainText(t("examples.step_in_short", 1, 6));
});
