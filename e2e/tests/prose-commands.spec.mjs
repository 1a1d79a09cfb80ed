// The commands of an author's prose: they lead to captions, use the servers' names and write ordinary data.

import { ANY, t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated as test, Playground, waitForFrames } from "./playground.mjs";
import { imageOf } from "./posters.mjs";

const NAMES = ["db-1", "rabbit@host-1", "10.0.0.1", "北京", "eu/west--b"];

const storyOf = (header = "") => `version: 2
title: Two writes
leader: S1
${header}
at 0 ms: say: Nothing yet.
+1 ms: write x=1 by c1 to S1
+200 ms: say: One write.
+1 ms: write y=2 by c1 to S1
+200 ms: say: Two writes.
`;
const elementOf = (script, attributes = "") =>
  `<raft-playground ${attributes}><script type="text/x-raft">${script}</script></raft-playground>`;

const alertOf = ({ host }) => host.getByRole("alert");

async function expectFailure(figure, words, problem) {
  await expect(figure.call("command", words)).rejects.toThrow();
  await expect(alertOf(figure)).toContainText(problem);
}

const FIGURES = {
  "an example": async (page) => (await openHost(page, '<raft-playground example="split-vote"></raft-playground>'))[0],
  "a scenario": async (page) => (await openHost(page, elementOf(storyOf(), "autoplay")))[0],
  async "a live image"(page) {
    await page.route("**/a.raft.svg", (route) =>
      route.fulfill({ contentType: "image/svg+xml", body: imageOf(storyOf("image: step 2")) }),
    );
    await openHost(page, '<img src="a.raft.svg" alt="Two writes">');
    const figure = new Playground(page.locator("raft-playground"));
    await figure.ready();
    return figure;
  },
};

for (const [kind, open] of Object.entries(FIGURES)) {
  test(`--step=N goes to that caption of ${kind} from anywhere`, async ({ page }) => {
    const figure = await open(page);
    const caption = figure.host.locator(".caption > .now");
    const placeAfter = async (words) => {
      await figure.call("command", words);
      const { example, playing, nowUs, traceHash } = await figure.snapshot();
      return { step: example?.step, playing, nowUs, traceHash };
    };
    const third = await placeAfter("--step=3");
    expect(third).toMatchObject({ step: 3, playing: false });
    await waitForFrames(page, 3);
    const text = await caption.textContent();

    const detours = {
      "an earlier step": async () => expect((await placeAfter("--step=1")).step).toBe(1),
      "a later time": () => figure.call("command", "--seek=5s --play"),
      "a click": () => figure.shape(2).click(),
      "another cluster": () => figure.set("seed", "3"),
    };
    for (const [name, detour] of Object.entries(detours)) {
      await detour();
      expect(await placeAfter("--step=3"), `after ${name}`).toEqual(third);
      await expect(caption).toHaveText(text);
    }

    const { steps } = (await figure.snapshot()).example;
    for (const number of ["0", "99", "last"]) {
      await expectFailure(figure, `--step=${number} --crash=1`, t("problems.bad_step", number, steps));
    }
    expect(await placeAfter("--pause")).toEqual(third);

    const afterOneEvent = await placeAfter("--step=2 --step");
    await figure.call("command", "--step=2");
    await figure.call("step");
    expect(await placeAfter("--pause")).toEqual(afterOneEvent);
  });
}

test("--step=N says that a plain cluster has no steps", async ({ page }) => {
  const [figure] = await openHost(page, '<raft-playground seed="7"></raft-playground>');
  await expectFailure(figure, "--step=2", t("problems.no_steps", "2"));
});

const highlightedRows = ({ host }) =>
  host
    .locator(".logs tbody tr")
    .evaluateAll((rows) => rows.flatMap((row, nth) => (row.querySelector(".spot") ? [nth + 1] : [])));

for (const [source, header, attribute] of [
  ["script", `names: ${NAMES}`, ""],
  ["attribute", "", `names="${NAMES}"`],
]) {
  test(`every command takes the names from the ${source}`, async ({ page }) => {
    const attributes = `${attribute} step="3" show="ring logs" highlight="北京, DB-1 index 2"`;
    const [figure] = await openHost(page, elementOf(storyOf(header), attributes));
    const expectHighlights = (servers) => expect.poll(() => highlightedRows(figure)).toEqual(servers);
    const holdsAfter = async (words, condition) => {
      await figure.call("command", `${words} --pause`);
      expect(await figure.call("holds", condition), words).toBe(true);
    };
    await expectHighlights([1, 4]);
    await expect(alertOf(figure)).toHaveCount(0);

    for (const [nth, name] of NAMES.entries()) {
      const server = `S${nth + 1}`;
      await figure.call("command", `--reset --highlight=${name}`);
      await expectHighlights([nth + 1]);
      await holdsAfter(`--crash=${name}`, `${server} is down`);
      await holdsAfter(`--restart=${name}`, `not ${server} is down`);
      await holdsAfter(`--do=crash ${name} --until=${name} is down`, `${server} is down`);
      await holdsAfter(`--do=restart ${name} --skip-to=${name} has y=2`, `${name} has y=2`);
    }
    await holdsAfter(
      "--partition=db-1,eu/west--b/rabbit@host-1，10.0.0.1/北京",
      "S1 can reach S5 and S2 can reach S3 and S5 cannot reach S2 and S3 cannot reach S4",
    );

    await figure.call("command", "--reset");
    await expectHighlights([1, 4]);
    await figure.set("highlight", "10.0.0.1");
    await expectHighlights([3]);
    await expectFailure(figure, "--crash=db-1,db-9", t("problems.bad_server", "db-9", NAMES.join(", ")));
    expect(await figure.call("holds", "db-1 is down")).toBe(false);
    await expectFailure(figure, "--highlight=db-9", t("problems.bad_highlight", "db-9", ANY));
  });
}

test("a highlight follows the names of a plain cluster, and of content that is still loading", async ({ page }) => {
  const [figure] = await openHost(page, '<raft-playground show="logs" names="a, b" highlight="b"></raft-playground>');
  await expect.poll(() => highlightedRows(figure)).toEqual([2]);
  await figure.set("names", "b, a");
  await expect.poll(() => highlightedRows(figure)).toEqual([1]);

  await figure.host.evaluate(
    (element, scenario) => Object.assign(element, { scenario, highlight: "北京", names: null }) && undefined,
    storyOf(`names: ${NAMES}`),
  );
  await expect.poll(() => highlightedRows(figure)).toEqual([4]);
  await expect(alertOf(figure)).toHaveCount(0);
});

test("a highlight hides no other error", async ({ page, watch }) => {
  watch.expects(/404/);
  const failing = `${storyOf(`names: ${NAMES}`)}+1 ms: expect nobody leads\n`;
  const missing = '<raft-playground src="missing.raft" highlight="db-1"></raft-playground>';
  const [unopened, failed] = await openHost(page, missing + elementOf(failing, 'show="logs" highlight="db-1"'));
  await expect(alertOf(unopened)).toContainText("missing.raft");
  await expect.poll(() => highlightedRows(failed)).toEqual([1]);
  await expect(alertOf(failed)).toContainText("nobody leads");
});

test("--write takes data as people write it", async ({ page }) => {
  const [figure] = await openHost(page, elementOf(storyOf(), 'step="1"'));
  const data = {
    price: "9.99",
    "user:42": "alice",
    "/config/replicas": "3",
    v: "1.2.3",
    debt: "-5",
    mode: "--fast",
    "dry--run": "a--b--crash",
    token: "YQ==",
    query: "a=1&b=50%",
  };
  const writes = Object.entries(data).map(([key, value]) => `--write=${key}=${value}`);
  await figure.call("command", `${writes.join("")} --do=write args="-v --pause" --seek=3s --pause`);
  expect((await figure.snapshot()).servers[0].state).toMatchObject({ ...data, args: "-v --pause" });

  await expectFailure(figure, "--write=x=1 --hael", t("problems.bad_command", "--hael", ANY));
});
