// A script gets the same results from an element whether or not it waits for each call, the content is slow to load, or
// the element is removed in between. A seed chooses the calls and the disturbances.

import { openHost } from "./hosts.mjs";
import { expect, isolated as test } from "./playground.mjs";

const SEEDS = Number(process.env.CALL_SEEDS ?? 6);
const CALLS = 30;

const SCRIPTS = {
  "orders.raft": `title: Orders\nservers: 3\nleader: S1\nnames: tikv-0, tikv-1, tikv-2
at 0 ms: write order:1041=paid\n+50 ms: say: Committed.\n+100 ms: crash S1\n+600 ms: say: A new leader.`,
  "locks.raft": `title: Locks\nservers: 5\nleader: S2
at 0 ms: write /locks/deploy=ci-7\n+50 ms: say: Locked.\n+50 ms: isolate S2\n+500 ms: say: Cut off.`,
};

/** Each opens content at a step, as a framework would: by setting the attributes one by one. */
const CONTENTS = [
  { example: "split-vote", src: null, step: "2" },
  { example: "roles", src: null, step: "1" },
  { example: null, src: "orders.raft", step: "2" },
  { example: null, src: "locks.raft", step: "1" },
];
const CONDITIONS = ["S1 is down", "S2 is down", "somebody leads", "S3 leads"];

/** A linear congruential generator, whose high bits are used. Returns a function that picks one of its arguments. */
function picker(seed) {
  let state = seed;
  return (...choices) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return choices[(state >>> 16) % choices.length];
  };
}

/** A call is a method's name and its arguments, or `set` and some attributes. */
function randomCall(pick) {
  const server = pick(1, 2, 3);
  return pick(
    ["crash", server],
    ["restart", server],
    ["partition", [[server], [1, 2, 3].filter((other) => other !== server)]],
    ["heal"],
    ["write", "stock", String(server)],
    ["step"],
    ["seek", pick(100_000, 700_000, 1_000_000, 1_500_000)],
    ["seek", pick(400_000, 2_000_000)],
    ["holds", pick(...CONDITIONS)],
    ["holds", pick(...CONDITIONS)],
    ["toSVG"],
    ["command", `--seek=${server}00ms --do=time out S1 --pause`],
    ["reset"],
    ["set", pick(...CONTENTS)],
    ["set", pick(...CONTENTS)],
    ["set", { step: pick("1", "2") }],
  );
}

/**
 * Makes the calls on a new element, and returns their answers and the final state. Before each call, the script can
 * `wait` for the previous ones, `remove` or `add` the element, or let a `task` pass. Runs in the page.
 */
async function runCalls({ calls, before }) {
  const task = () => new Promise((resolve) => setTimeout(resolve));
  const element = document.createElement("raft-playground");
  const errors = [];
  element.addEventListener("raft-error", ({ detail }) => errors.push(detail.message));
  Object.assign(element, { src: "orders.raft", loading: "eager" });
  document.body.replaceChildren(element);
  await element.ready;

  const add = () => element.isConnected || document.body.append(element);
  const disturbances = {
    nothing() {},
    task,
    add,
    remove: () => element.remove(),
    async "remove and free"() {
      element.remove();
      await task();
    },
    async wait() {
      add();
      await element.holds("nothing violated");
    },
  };

  const answers = [];
  for (const [nth, [method, ...args]] of calls.entries()) {
    await disturbances[before[nth]]();
    if (method === "set") {
      for (const [name, value] of Object.entries(args[0])) {
        if (value) element.setAttribute(name, value);
        else element.removeAttribute(name);
      }
    } else if (method === "command") {
      // The manual asks for `command()` to be awaited.
      const finished = element.command(...args);
      await task();
      add();
      await finished;
    } else if (method === "toSVG") {
      answers.push(element.toSVG().then((svg) => svg.match(/term \d+|crashed/g).join()));
    } else {
      const answer = element[method](...args);
      if (method === "holds") answers.push(answer);
    }
  }
  await disturbances.wait();
  const { nowUs, traceHash, playing, names, example } = element.snapshot();
  return { answers: await Promise.all(answers), errors, nowUs, traceHash, playing, names, example };
}

for (let seed = 1; seed <= SEEDS; seed++) {
  test(`removals and slow loads change no call's result, seed ${seed}`, async ({ page, watch }) => {
    watch.expects(/A call had no effect/);
    const pick = picker(seed);
    const calls = Array.from({ length: CALLS }, () => randomCall(pick));
    const disturbed = calls.map(() =>
      pick("nothing", "nothing", "nothing", "task", "add", "remove", "remove and free"),
    );

    let roundTrips = () => 0;
    await page.route(/\.raft$|examples\..*\.js/, async (route) => {
      for (let left = roundTrips(); left > 0; left--) await page.evaluate(() => new Promise(requestAnimationFrame));
      const body = SCRIPTS[route.request().url().split("/").pop()];
      await (body ? route.fulfill({ body }) : route.fallback());
    });
    await openHost(page, "");
    const expected = await page.evaluate(runCalls, { calls, before: calls.map(() => "wait") });

    roundTrips = () => pick(0, 1, 3, 6);
    await page.reload();
    const actual = await page.evaluate(runCalls, { calls, before: disturbed });
    const story = calls.map((call, nth) => `${disturbed[nth]}: ${JSON.stringify(call)}`).join("\n");
    expect(expected.errors, story).toEqual([]);
    expect(actual, story).toEqual(expected);
    await page.unrouteAll({ behavior: "wait" });
  });
}
