// An author points at servers and entries with the `highlight` attribute or command.

import { ANY, t } from "../support/texts.mjs";
import { expect, Playground, test } from "./playground.mjs";

/** The light theme's `SPOT` in `palette.rs`. */
const HIGHLIGHT_COLOR = "#fcec9a";

test("the attribute and the command highlight servers, indexes and entries", async ({ page }) => {
  const body = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="icon.svg">
    <script type="module" src="raft-playground.js"></script>
    <raft-playground show="ring logs" seed="7" at="1s" highlight="S2, S3 index 1"></raft-playground>`;
  await page.route("**/own.html", (route) => route.fulfill({ contentType: "text/html", body }));
  const playground = await Playground.open(page, "own.html");

  // The log table highlights single cells or a whole column. The ring draws a backdrop behind a server.
  const singleCells = playground.host.locator(".logs tbody .spot");
  const columnCells = playground.host.locator(".logs tbody .spot-column");
  const backdrops = playground.host.locator(".highlights > *");
  const expectAttributeHighlights = async () => {
    await expect(playground.row(2).locator(".name.spot")).toBeVisible();
    await expect(playground.row(3).locator('.spot[data-index="1"]')).toBeVisible();
    await expect(singleCells).toHaveCount(2);
    await expect(backdrops).toHaveCount(1);
    const [backdrop, server] = await Promise.all(
      [backdrops, playground.shape(2).locator(".halo")].map((part) => part.boundingBox()),
    );
    // A precision of -1 means within 5 pixels.
    expect(backdrop.x + backdrop.width / 2, "the backdrop is behind S2").toBeCloseTo(server.x + server.width / 2, -1);
  };
  await expectAttributeHighlights();
  expect(await playground.call("toSVG")).toContain(HIGHLIGHT_COLOR);

  // A command overrides the attribute, until `--reset`.
  await playground.call("command", "--highlight=index 1");
  await expect(columnCells).toHaveCount(5);
  await expect(singleCells).toHaveCount(0);
  await expect(backdrops).toHaveCount(0);
  await playground.call("command", "--highlight=none");
  await expect(columnCells).toHaveCount(0);
  expect(await playground.call("toSVG")).not.toContain(HIGHLIGHT_COLOR);
  await playground.call("command", "--reset");
  await expectAttributeHighlights();

  // An invalid attribute is reported.
  await playground.set("highlight", "the moon");
  await expect(playground.host.getByRole("alert")).toContainText(t("problems.bad_highlight", "the moon", ANY));
});
