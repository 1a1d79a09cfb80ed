// A lecturer prepares a lesson with a scenario of their own, presents it on another computer, and reloads in the
// middle.
//
// Each `stop(name)` is a checkpoint, which asserts that every control on the page is usable.

import { ANY, anyOf, inOrder, t } from "../../support/texts.mjs";
import { expect } from "../playground.mjs";
import { journey, Visitor } from "./journey.mjs";

// This scenario is long enough that the browser deflates it with dynamic Huffman codes when it makes the link.
const SCENARIO = `title: One slow disk
标题: 一块慢磁盘
question: Does one slow disk delay a write?
answer: No. The leader needs only a majority, and the other two disks are fast.
servers: 3

at 100 ms: time out S1
when S1 leads
    the disk of S3 takes 80 to 100 ms
    write x=1 by c1
when c1 was told x=1
    ask: Two disks have the entry, and the client has its answer. What about S3?
    问: 两块磁盘写完了，客户端也得到了响应。S3 呢？
    look at S3 and entry 2
when S3 has entry 2 on disk
    say: It is only late.
    说: 它只是晚一点。
`;

journey("a lesson with a custom scenario is prepared, presented and reloaded", async ({ page, stop, stranger }) => {
  const lecturer = await Visitor.arrive(page);
  const { link, leader, preparedHash } = await prepareLesson(lecturer, stop);

  // The computer in the lecture hall has only the link.
  const hall = await Visitor.arrive(await stranger(), link);
  await presentLesson(hall, preparedHash, stop);
  await answerQuestion(hall, { leader, preparedHash }, stop);

  await lecturer.button(t("lesson.remove")).first().click();
  await page.goto("about:blank");
  await page.goto(link);
  await expect(lecturer.host.locator(".lesson")).toContainText(t("lesson.nth_of", 1, 2));

  await lecturer.openLessonMenu();
  await expect(lecturer.host.locator(".lesson-menu ol > li"), "a link leaves the stored lesson alone").toHaveCount(1);
});

/**
 * Keeps two moments, a crashed leader and the scenario, and moves the scenario to the front. Returns the lesson's link,
 * the leader, and the hash of the history with its crash.
 */
async function prepareLesson(lecturer, stop) {
  const { page } = lecturer;
  const keepMoment = async (nth, title) => {
    await lecturer.openLessonMenu();
    await lecturer.button(t("lesson.keep")).click();
    await expect(lecturer.host.getByLabel(t("lesson.title_of", nth))).toBeFocused();
    await page.keyboard.type(title);
    await stop(`moment ${nth} in the menu`);
  };

  await lecturer.speedUp();
  const leader = await lecturer.leader();
  await lecturer.button(t("controls.pause")).click();
  await lecturer.shape(leader).click();
  const preparedHash = await lecturer.history();
  await page.reload();
  await lecturer.ready();
  await expect.poll(() => lecturer.history(), "a reload keeps the cluster").toBe(preparedHash);

  // These letters are shortcuts outside the field.
  await keepMoment(1, "x w f 宕机");
  await lecturer.closeMenu();

  await lecturer.openFile("slow.raft", SCENARIO);
  await expect(lecturer.guide).toContainText("What about S3?");
  await keepMoment(2, "A slow disk");
  await lecturer.host.getByLabel(t("lesson.note_of", 2)).click();
  await page.keyboard.type("Who has to wait?");
  await lecturer.button(t("lesson.earlier")).last().click();
  const link = await lecturer.copy(t("lesson.copy_link"));
  await stop("the copied lesson");
  return { link, leader, preparedHash };
}

/** Steps through both moments in lecture mode, with the keys of a presenter's remote. */
async function presentLesson(hall, preparedHash, stop) {
  const lesson = hall.host.locator(".lesson");
  const root = hall.host.locator(".playground");
  const press = (key) => hall.page.keyboard.press(key);
  /** Presses `key` until `part` shows `text`. A long caption takes more than one press. */
  const pressUntil = (key, part, text) =>
    expect(async () => {
      if (!(await part.filter({ hasText: text }).count())) await press(key);
      await expect(part).toContainText(text, { timeout: 1_000 });
    }).toPass();
  await hall.hurry();
  await expect(lesson).toContainText(inOrder(t("lesson.nth_of", 1, 2), "A slow disk", "Who has to wait?"));
  await expect(hall.guide).toContainText("What about S3?");
  await stop("the lesson from its link", hall.page);

  await press("f");
  await expect(root).toHaveClass(/\blecture\b/);
  await stop("lecture mode", hall.page);
  await pressUntil("PageDown", hall.guide, "It is only late.");

  await hall.page.reload();
  await expect(root).toHaveClass(/\blecture\b/);
  await expect(hall.guide).toContainText("It is only late.");
  await stop("the own scenario after a reload", hall.page);

  await pressUntil("PageDown", lesson, `${t("lesson.nth_of", 2, 2)}x w f 宕机`);
  await expect.poll(() => hall.history()).toBe(preparedHash);
  await press("PageDown");
  await expect.poll(() => hall.history(), "the remote plays the moment").not.toBe(preparedHash);

  await press("PageUp");
  await expect.poll(() => hall.history()).toBe(preparedHash);
}

/** A question from the class: what if another server had crashed? */
async function answerQuestion(hall, { leader, preparedHash }, stop) {
  const lesson = hall.host.locator(".lesson");
  const press = (key) => hall.page.keyboard.press(key);
  const other = (leader % 5) + 1;

  // D turns the mouse into a pointer, and back.
  await press("d");
  const { x, y, width, height } = await hall.shape(other).boundingBox();
  await hall.page.mouse.click(x + width / 2, y + height / 2);
  await press("d");
  expect(await hall.history(), "the pointer changes nothing").toBe(preparedHash);

  // Step back, and crash the other server.
  await press(",");
  await hall.shape(other).click();
  const whatIfHash = await hall.history();
  await hall.page.reload();
  await expect(hall.button(t("lesson.back_to_lesson"))).toBeVisible();
  await expect(lesson.locator(".ticked")).toHaveCount(1);
  expect(await hall.history()).toBe(whatIfHash);
  await stop("an answer to a question", hall.page);

  // PageDown returns to the prepared moment, even on the slider, which has its own use for this key.
  await hall.slider().press("PageDown");
  await expect.poll(() => hall.history()).toBe(preparedHash);

  await hall.hurry();
  await hall.host
    .getByRole("button", { name: anyOf(t("lesson.go_to", 1, ANY), t("lesson.go_to_ticked", 1, ANY)) })
    .click();
  await expect(hall.guide).toContainText("What about S3?");
  await expect(hall.host.getByRole("alert")).toHaveCount(0);
}
