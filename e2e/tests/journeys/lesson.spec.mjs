// A lecturer prepares a lesson with a scenario of their own, presents it on another computer, and reloads in the
// middle.

import { ANY, anyOf, inOrder, t } from "../../texts.mjs";
import { expect } from "../playground.mjs";
import { journey, Visitor } from "./journey.mjs";

// Long enough that a browser packs it with Huffman codes of its own.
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
  const { link, leader, prepared } = await prepareLesson(lecturer, stop);

  const hall = await Visitor.arrive(await stranger(), link);
  await presentLesson(hall, prepared, stop);
  await answerQuestion(hall, { leader, prepared }, stop);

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
  const prepared = await lecturer.history();
  await page.reload();
  await lecturer.ready();
  await expect.poll(() => lecturer.history(), "a reload keeps the cluster").toBe(prepared);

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
  return { link, leader, prepared };
}

/** Steps through both moments in lecture mode, with the keys of a presenter's remote. */
async function presentLesson(hall, prepared, stop) {
  const lesson = hall.host.locator(".lesson");
  const root = hall.host.locator(".playground");
  const press = (key) => hall.page.keyboard.press(key);
  /** A long text needs an extra key press before the next step. */
  const pressUntil = (key, part, text) =>
    expect(async () => {
      if (!(await part.filter({ hasText: text }).count())) await press(key);
      await expect(part).toContainText(text, { timeout: 1_000 });
    }).toPass();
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
  await expect.poll(() => hall.history()).toBe(prepared);
  await press("PageDown");
  await expect.poll(() => hall.history(), "the remote plays the moment").not.toBe(prepared);

  await press("PageUp");
  await expect.poll(() => hall.history()).toBe(prepared);
}

/** A question from the class: what if another server had crashed? */
async function answerQuestion(hall, { leader, prepared }, stop) {
  const lesson = hall.host.locator(".lesson");
  const press = (key) => hall.page.keyboard.press(key);
  const other = (leader % 5) + 1;

  // D turns the mouse into a pointer, and back.
  await press("d");
  const { x, y, width, height } = await hall.shape(other).boundingBox();
  await hall.page.mouse.click(x + width / 2, y + height / 2);
  await press("d");
  expect(await hall.history(), "the pointer changes nothing").toBe(prepared);

  await press(",");
  await hall.shape(other).click();
  const asked = await hall.history();
  await hall.page.reload();
  await expect(hall.button(t("lesson.back_to_lesson"))).toBeVisible();
  await expect(lesson.locator(".ticked")).toHaveCount(1);
  expect(await hall.history()).toBe(asked);
  await stop("an answer to a question", hall.page);

  // This also works on the slider, which has its own use for this key.
  await hall.slider().press("PageDown");
  await expect.poll(() => hall.history()).toBe(prepared);

  await hall.host
    .getByRole("button", { name: anyOf(t("lesson.go_to", 1, ANY), t("lesson.go_to_ticked", 1, ANY)) })
    .click();
  await expect(hall.guide).toContainText("What about S3?");
  await expect(hall.host.getByRole("alert")).toHaveCount(0);
}
