// A student solves the first three puzzles in a row, and sends a solution to somebody else.
//
// Each `stop(name)` is a checkpoint, which asserts that every control on the page is usable.

import { inOrder, startingWith, t } from "../../support/texts.mjs";
import { expect } from "../playground.mjs";
import { journey, Visitor } from "./journey.mjs";

journey("three puzzles in a row", async ({ page, stop, stranger }) => {
  const student = await Visitor.arrive(page);
  const { guide } = student;
  const playUntilSolved = async (moves) => {
    await student.button(t("controls.play")).click();
    await expect(guide).toContainText(t("practice.solved_in", moves));
    await stop(`a solution of length ${moves}`);
  };
  const openNextPuzzle = async (title) => {
    await guide.getByRole("button", { name: startingWith(t("practice.next_puzzle")) }).click();
    await expect(guide).toContainText(title);
    await stop(title);
  };

  await student.speedUp();
  await student.fromMenu(t("practice.solve_a_puzzle"));
  await expect(page).toHaveURL(/#puzzle=next-in-line$/);
  await expect(student.writeButton()).toHaveAttribute("aria-disabled", "true");
  await expect(student.shape(3), "screen readers can compare the timers").toHaveAccessibleDescription(
    t("ring.timeout_in", /\d+/),
  );
  await stop("the first puzzle");

  // W would write a value, which this puzzle does not allow.
  await page.keyboard.press("w");
  await expect(guide).toContainText(t("practice.not_allowed", t("practice.write")));
  await student.button(t("practice.hint")).click();
  await stop("a hint");

  await student.shape(1).click();
  // After a reload, the move still counts as the student's own, not as a link's.
  await page.reload();
  await expect(guide).toContainText(inOrder(t("practice.moves", 1, 1), "Make S3 the leader", t("examples.to_play")));
  await playUntilSolved(1);
  await expect(guide.getByRole("img", { name: t("first_steps.done") })).toBeAttached();
  await student.button(t("practice.copy_solution")).click();
  await page.keyboard.type("Ann");
  const link = await student.copy(t("lesson.confirm_hand_in"));
  await stop("a copied solution");
  await student.closeMenu();

  await openNextPuzzle("A tie");
  await student.shape(1).click({ button: "right" });
  await expect(student.host.getByRole("menuitem")).toHaveText([
    t("server.show_details"),
    startingWith(t("server.time_out")),
  ]);

  await stop("the menu of a server");
  await student.closeMenu();
  for (const server of [1, 2, 3]) await student.timeOut(server);
  await playUntilSolved(3);

  await openNextPuzzle("Two links are enough");
  await clickLink(student, 1, 2);
  await clickLink(student, 3, 4);
  await expect(guide).toContainText(t("practice.dead_end"));

  await stop("a dead end");
  await guide.getByRole("button", { name: t("practice.undo_move") }).click();
  await clickLink(student, 1, 5);
  await playUntilSolved(2);
  await openNextPuzzle(t("practice.puzzle_of", 4, 16));

  const friend = await Visitor.arrive(await stranger(), link);
  await expect(friend.guide).toContainText(inOrder(t("practice.solved_in", 1), t("practice.link_checked")));
  await expect(friend.page).toHaveURL(link.split("&by=")[0]);
  await stop("a solution from a link", friend.page);

  // The same moves do not count for another puzzle.
  await friend.page.goto(link.replace("next-in-line", "a-tie"));
  await expect(friend.guide).toContainText(t("practice.link_does_not_count", t("practice.other_start")));

  await student.button(t("examples.examples")).click();
  await expect(student.host.getByText(t("practice.solved_of", 3, 16))).toBeVisible();
  await stop("the list of puzzles");
  await student.button(t("practice.forget")).click();
  await expect(student.host.getByText(t("practice.solved_of", 0, 16))).toBeVisible();
});

/** Clicks halfway between two servers. */
async function clickLink(visitor, ...servers) {
  const [a, b] = await Promise.all(servers.map((server) => visitor.shape(server).locator(".halo").boundingBox()));
  await visitor.page.mouse.click((a.x + b.x + a.width) / 2, (a.y + b.y + a.height) / 2);
}
