// A journey is what one kind of user comes to do, from start to finish: by real clicks and keys, in a fresh browser
// context, on a desktop and on a phone. At each stop, every control must be usable.

import { ANY, anyOf, startingWith, t } from "../../support/texts.mjs";
import { expect, isolated, Playground } from "../playground.mjs";
import { expectUsable } from "../usable.mjs";

const SCREENS = {
  desktop: { viewport: { width: 1280, height: 800 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true },
};

/**
 * Declares a journey for each screen. `walk` is the test's body. It gets `page`, `context`, `watch`, `isPhone` and:
 *
 * - `stop(name, where)`: a named checkpoint, which asserts that every control on the page `where` is usable.
 * - `stranger()`: opens a page in a fresh browser context, like somebody who has been sent a link.
 *
 * `cargo xtask test --quick` runs it only on the screens in `quickOn`.
 */
export function journey(title, walk, { quickOn = [] } = {}) {
  const unknown = quickOn.find((screen) => !(screen in SCREENS));
  if (unknown) throw new Error(`there is no screen named ${unknown}`);
  for (const [screen, options] of Object.entries(SCREENS)) {
    const test = isolated.extend({
      ...options,
      permissions: [["clipboard-read", "clipboard-write"], { option: true }],
    });
    const tag = quickOn.includes(screen) ? " @quick" : "";

    test(`${title}, on a ${screen}${tag}`, async ({ page, context, browser, watch }, info) => {
      test.slow();
      const strangerContexts = [];
      const stranger = async () => {
        strangerContexts.push(await browser.newContext());
        const other = await strangerContexts.at(-1).newPage();
        watch.add(other);
        return other;
      };

      let stops = 0;
      const stop = async (name, where = page) => {
        await expectUsable(where, name);
        // Screenshots for reviewing a journey.
        if (process.env.JOURNEY_PICTURES) {
          await where.screenshot({ path: info.outputPath(`${String(++stops).padStart(2, "0")}.png`) });
        }
      };

      try {
        await walk({ page, context, watch, stop, stranger, isPhone: screen === "phone" });
      } finally {
        await Promise.all(strangerContexts.map((other) => other.close()));
      }
    });
  }
}

/** The full page, with helpers for its menus, which differ on a phone. */
export class Visitor extends Playground {
  constructor(page) {
    super(page.locator("raft-playground"));
    this.page = page;
    this.guide = this.host.locator(".example, .as-page .caption .now");
  }

  static async arrive(page, address = "") {
    await page.goto(address);
    const visitor = new Visitor(page);
    await visitor.ready();
    return visitor;
  }

  get isPhone() {
    return this.page.viewportSize().width < 520;
  }

  /** A button whose name begins like this: many have a hint after their label. */
  item(name) {
    return this.host.getByRole("button", { name: startingWith(name) });
  }

  async openTab(name) {
    await this.host.getByRole("tab", { name }).click();
  }

  async openShare() {
    await this.fromHeader(t("share.share"));
    await expect(this.host.locator("#share")).toBeVisible();
  }

  async openLessonMenu() {
    await this.fromMenu(t("lesson.lesson"));
    await expect(this.host.locator("#lesson")).toBeVisible();
  }

  async closeMenu() {
    await this.page.keyboard.press("Escape");
    await expect(this.host.locator(":popover-open")).toHaveCount(0);
  }

  /** Sets the speed slider to its fast end. */
  async speedUp() {
    await this.host.locator(".speed input").press("End");
  }

  async openFile(name, text) {
    await this.openShare();
    const [chooser] = await Promise.all([this.page.waitForEvent("filechooser"), this.item(t("share.open")).click()]);
    await chooser.setFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  }

  /** Presses a copy button, and returns the copied text. */
  async copy(name) {
    await this.page.evaluate(() => navigator.clipboard.writeText(""));
    await this.item(name).filter({ visible: true }).first().click();
    const confirmation = anyOf(
      t("share.copied"),
      t("share.copied_long", ANY),
      t("class.copied"),
      t("editor.homework_copied"),
    );
    await expect(this.host.getByText(confirmation).filter({ visible: true }).first()).toBeVisible();
    const copied = () => this.page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(copied).not.toBe("");
    return copied();
  }

  /** Pastes text into the focused element. */
  async paste(text) {
    await this.page.evaluate((text) => navigator.clipboard.writeText(text), text);
    await this.page.keyboard.press("ControlOrMeta+v");
  }

  async timeOut(server) {
    await this.shape(server).click({ button: "right" });
    await this.host
      .locator(".menu")
      .getByText(startingWith(t("server.time_out")))
      .click();
  }

  /** Identifies the history up to the moment shown. */
  async history() {
    return (await this.snapshot()).traceHash;
  }
}
