// The form beside Write. Which keys and values it accepts is tested without a browser, in `playground-session`.

import { t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

function formOf(playground) {
  const form = playground.host.locator(".request-form");
  return {
    form,
    open: () => playground.button(t("controls.own_request")).click(),
    key: form.getByRole("textbox", { name: t("controls.key") }),
    value: form.getByRole("textbox", { name: t("controls.value") }),
  };
}

test("a visitor overwrites a key behind a partition and reads the stale value @firefox", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  const { form, open, key, value } = formOf(playground);
  const leader = await playground.leader();
  const behind = (leader % 5) + 1;
  const advance = async () => playground.call("seek", (await playground.snapshot()).nowUs + 200_000);
  await playground.call("write", "名", "old");
  await advance();
  await playground.call("partition", [[1, 2, 3, 4, 5].filter((server) => server !== behind)]);

  await open();
  await key.fill("x=1");
  await key.press("Enter");
  await expect(form.getByRole("alert")).toHaveText(t("controls.key_rule", 64));
  await key.fill("名");
  await value.clear();
  // Outside the form, most of these keys are shortcuts.
  await value.pressSequentially("<b>wh x1");
  await value.dispatchEvent("keydown", { key: "Enter", isComposing: true });
  await playground.call("crash", (behind % 5) + 1);
  await expect(form.getByRole("combobox")).toContainText(t("ring.crashed"));
  await expect(value).toHaveValue("<b>wh x1");
  await value.press("Enter");
  await expect(form).toBeHidden();
  await advance();
  await page.getByRole("tab", { name: t("controls.what_happened") }).click();
  await expect(playground.host.locator(".story")).toContainText("名=<b>wh x1");

  await open();
  await form.getByRole("combobox").selectOption(String(behind));
  await playground.button(t("controls.read_locally", "名")).click();
  await advance();
  await page.getByRole("tab", { name: t("controls.first_steps") }).click();
  await expect(playground.host.locator(".first-steps")).toContainText(t("headline.stale_read", "名"));
});

test("a write resumes playback once the messages are closed", async ({ page }) => {
  const playground = await Playground.openWithLeader(page);
  await playground.button(t("controls.play")).click();
  await playground.fromMore(t("details.messages"));
  await expect(playground.button(t("controls.play"))).toBeVisible();
  await playground.button(t("controls.close")).click();
  await playground.writeButton().click();
  await expect(playground.button(t("controls.pause"))).toBeVisible();
});
