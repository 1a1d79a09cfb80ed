// Somebody drops a trace of their own Raft on the page, follows the cause of its bug, and sends a link to a colleague.
//
// Each `stop(name)` is a checkpoint, which asserts that every control on the page is usable.

import { writeFile } from "node:fs/promises";

import { ANY, inOrder, t } from "../../support/texts.mjs";
import { expect, isolated } from "../playground.mjs";
import { VOTES_TWICE } from "../traces.mjs";
import { journey, Visitor } from "./journey.mjs";

// The link between S1 and S2 is cut. S3 votes for S1, forgets its vote in a restart, and votes for S2 in the same term.
const TRACE = `{"t":0.1,"server":"S1","cut":["S2"]}\n{"t":0.1,"server":"S2","cut":["S1"]}\n${VOTES_TWICE}`;

journey("a trace is dropped, shared, and opened from its link", async ({ page, stop, stranger }) => {
  const author = await Visitor.arrive(page);
  await drop(page, "run 7.jsonl", TRACE);
  const panel = author.host.locator(".broken");
  await expectViolation(author);
  await expect(author.host.getByText("run 7.jsonl")).toBeVisible();
  await expect(author.host.getByText(t("trace.summary", 3, t("trace.events", 10), "0.220"))).toBeAttached();
  await expect(author.item(t("controls.write", ANY, ANY))).toHaveCount(0);
  await expect(author.item(t("cluster.link", ANY, ANY))).toHaveCount(0);
  await expect(panel).toContainText(t("trace.consequences"));
  expect((await panel.locator("summary").first().boundingBox()).height, "a finger can hit it").toBeGreaterThanOrEqual(
    24,
  );
  await stop("the violation");

  // Each cause leads to its moment, and the keys step on from there.
  await panel.getByRole("button", { name: t("trace.voted", "S3", "S1", 1) }).click();
  expect((await author.snapshot()).nowUs).toBe(10_000);
  await page.keyboard.press(".");
  const { servers, nowUs } = await author.snapshot();
  expect(nowUs).toBe(20_000);
  expect(servers[0].role).toBe("leader");
  await author.openTab(t("controls.what_happened"));
  await stop("the events");

  await author.openShare();
  await stop("the menu Share");
  const link = await author.copy(t("share.trace_link"));

  const colleague = await Visitor.arrive(await stranger(), link);
  await expectViolation(colleague);
  await colleague.page.reload();
  await expectViolation(colleague);

  await stop("the trace from its link", colleague.page);
  await colleague.button(t("trace.close")).click();
  await expect(colleague.page).not.toHaveURL(/#trace=/);
  await expect(colleague.writeButton()).toBeVisible();
  await stop("the cluster after the trace", colleague.page);
});

async function expectViolation(visitor) {
  const panel = visitor.host.locator(".broken");
  await expect(panel.getByRole("heading", { level: 2 })).toHaveText(t("trace.voted_twice", "S3", 1));
  await expect(panel.getByRole("listitem")).toHaveText([
    inOrder(t("trace.voted", "S3", "S1", 1), t("trace.line", 4)),
    inOrder(t("trace.restarted_without_vote", "S3", 1), t("trace.line", 7)),
    inOrder("S2", t("trace.line", 9)),
  ]);
  await expect(visitor.host.locator(".link.cut")).toHaveCount(1);
  expect((await visitor.snapshot()).nowUs).toBe(210_000);
}

/** Drags a file from the disk onto the page, through the browser's own input. */
async function drop(page, name, text) {
  const file = isolated.info().outputPath(name);
  await writeFile(file, text);
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [file], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    await session.send("Input.dispatchDragEvent", { type, x: 200, y: 200, data });
  }
}
