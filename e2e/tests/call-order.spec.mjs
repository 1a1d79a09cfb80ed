// A script's calls act in the order in which they were made, whatever has to be loaded in between.

import { holdRequests } from "../support/network.mjs";
import { ANY, t } from "../support/texts.mjs";
import { openHost } from "./hosts.mjs";
import { expect, isolated as test } from "./playground.mjs";
import { VOTES_TWICE } from "./traces.mjs";

const SCENARIO = "title: Three\nservers: 3\nwait until somebody leads\nsay: A leader.";

const crashedIn = ({ servers }) => servers.filter(({ role }) => role === "crashed").map(({ id }) => id);
const expectCrashed = (playground, ids) => expect.poll(async () => crashedIn(await playground.snapshot())).toEqual(ids);

/** The code of a history that is too long to open at once. */
async function longRecording(page) {
  const [playground] = await openHost(page, '<raft-playground seed="7" writes-per-second="200"></raft-playground>');
  await playground.call("seek", 20_000_000);
  return playground.call("getState");
}

const CONTENTS = {
  "an example": () => 'example="split-vote"',
  "an example’s step": () => 'example="roles" step="2"',
  "a scenario": () => `scenario="${SCENARIO}"`,
  "a file": async (page) => {
    await page.route("**/three.raft", (route) => route.fulfill({ body: SCENARIO }));
    return 'src="three.raft"';
  },
  "a long recording": async (page) => `state="${await longRecording(page)}"`,
};

for (const [content, attributesOf] of Object.entries(CONTENTS)) {
  test(`reset() rewinds ${content} at once`, async ({ page }) => {
    const [playground] = await openHost(page, `<raft-playground ${await attributesOf(page)}></raft-playground>`);
    const atOnce = await playground.host.evaluate((element) => {
      element.crash(2);
      element.reset();
      element.crash(3);
      element.pause();
      return element.snapshot();
    });
    expect(crashedIn(atOnce)).toEqual([3]);
    await expect(playground.label(3)).toContainText("crashed", { ignoreCase: true });
    expect((await playground.snapshot()).traceHash).toBe(atOnce.traceHash);
  });
}

test("reset() rewinds a trace at once", async ({ page }) => {
  await page.route("**/run.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
  const [playground] = await openHost(page, '<raft-playground trace="run.jsonl"></raft-playground>');
  const [opened, rewound] = await playground.host.evaluate((element) => {
    const opened = element.snapshot().nowUs;
    element.seek(0);
    element.reset();
    return [opened, element.snapshot().nowUs];
  });
  expect(opened).toBeGreaterThan(0);
  expect(rewound).toBe(opened);
});

test("calls wait for content that is loading, and are checked against it", async ({ page }) => {
  const [playground] = await openHost(page, '<raft-playground nodes="3"></raft-playground>');
  const release = await holdRequests(page, "**/examples.*");
  await playground.host.evaluate((element) => {
    element.addEventListener("raft-error", ({ detail }) => (element.dataset.error = detail.message));
    element.example = "roles";
    element.setAttribute("step", "2");
    element.crash(9);
    element.crash(1);
    element.restart(1);
    element.crash(2);
    element.pending = Promise.all([element.holds("S2 is down"), element.command("--crash=3")]);
  });
  expect(crashedIn(await playground.snapshot())).toEqual([]);

  release();
  const [holds] = await playground.host.evaluate((element) => element.pending);
  expect(holds).toBe(true);
  await expectCrashed(playground, [2, 3]);
  await expect(playground.host).toHaveAttribute("data-error", /there is no server 9/);
});

test("calls wait for a long recording", async ({ page }) => {
  const code = await longRecording(page);
  const [playground] = await openHost(page, "<raft-playground></raft-playground>");
  await playground.host.evaluate((element, code) => {
    element.state = code;
    element.crash(2);
  }, code);
  await expect.poll(async () => (await playground.snapshot()).nowUs).toBeGreaterThanOrEqual(20_000_000);
  await expectCrashed(playground, [2]);
});

test("command() and holds() keep their place among the other calls", async ({ page }) => {
  const [playground] = await openHost(page, '<raft-playground example="split-vote"></raft-playground>');
  const wasDown = await playground.host.evaluate(async (element) => {
    element.crash(2);
    const reset = element.command("--reset");
    const holds = element.holds("S3 is down");
    element.crash(3);
    await reset;
    return holds;
  });
  expect(wasDown).toBe(false);
  await expectCrashed(playground, [3]);
});

test("an example that a later call replaces never opens", async ({ page }) => {
  const [playground] = await openHost(page, '<raft-playground example="roles"></raft-playground>');
  await playground.host.evaluate((element) => {
    const code = element.getState();
    element.example = "split-vote";
    element.setState(code);
    element.crash(2);
  });
  await expect(playground.label(2)).toContainText("crashed", { ignoreCase: true });
  expect((await playground.snapshot()).example).toBeFalsy();
});

const PUZZLE = "title: T\ngoal: everybody is down\nmay: crash\nthen: say: Stop them all.";
for (const attribute of ['puzzle="next-in-line"', `scenario="${PUZZLE}"`]) {
  test(`a call acts on the work that a reload restores, with ${attribute.split("=")[0]}`, async ({ page }) => {
    const script = `<script type="module">
      const element = await document.querySelector("raft-playground").ready;
      if (element.snapshot().servers[1].role === "crashed") element.crash(3);
    </script>`;
    const [playground] = await openHost(page, `<raft-playground ${attribute}></raft-playground>${script}`);
    await playground.shape(2).click();
    await expectCrashed(playground, [2]);
    await page.reload();
    await playground.ready();
    await expectCrashed(playground, [2, 3]);
  });
}

/** Removes the element, waits until it has freed its playground, and adds it back. Returns both snapshots. */
async function removeAndAdd(element) {
  element.remove();
  while (element.shadowRoot.querySelector(".playground")) await new Promise(requestAnimationFrame);
  const removed = element.snapshot();
  document.body.append(element);
  return [removed, (await element.ready).snapshot()];
}

for (const [what, commands] of [
  ["a later moment", "--pause --seek=1s"],
  ["the reader’s changes", "--crash=2 --pause --seek=1s"],
  ["changes that take long to replay", "--crash=2 --pause --seek=50s --seek=100s"],
]) {
  test(`an element that is added back has its example, with ${what}`, async ({ page }) => {
    const [playground] = await openHost(page, '<raft-playground example="split-vote"></raft-playground>');
    await playground.call("command", commands);
    const [removed, added] = await playground.host.evaluate(removeAndAdd);
    expect([added.nowUs, added.traceHash, added.playing]).toEqual([removed.nowUs, removed.traceHash, false]);
    expect(added.example).toEqual(removed.example);
    // A snapshot has no example once the reader has changed it.
    const wayBack = playground.host.getByRole("button", { name: t("examples.back_to_step", ANY) });
    await expect(wayBack).toHaveCount(removed.example ? 0 : 1);
  });
}

test("a cluster’s attributes all apply, even if they wait for content", async ({ page }) => {
  const [playground] = await openHost(page, "<raft-playground></raft-playground>");
  await playground.host.evaluate(async (element, scenario) => {
    element.example = "roles";
    const answer = element.holds("somebody leads");
    element.scenario = scenario;
    element.example = null;
    element.nodes = "7";
    await answer;
    element.seed = "5";
  }, SCENARIO);
  expect((await playground.snapshot()).servers).toHaveLength(7);
});
