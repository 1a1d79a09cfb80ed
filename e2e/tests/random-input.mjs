// A reader who clicks, drags and types at random. The seed decides the input, the page's own random numbers and its
// clock, so a run repeats exactly.
//
// Each step draws an action, performs it, advances the page's clock and checks that nothing has broken. All draws come
// from one generator, so a change in their order changes every seed's run.

import { ANY, t } from "../support/texts.mjs";
import { expect } from "./playground.mjs";
import { VOTES_TWICE } from "./traces.mjs";
import { keepTranslating, TRANSLATORS } from "./translators.mjs";
import { waitsOf, watchWaits } from "./waits.mjs";

// The addresses to start at, in groups. Successive seeds cycle through the groups and choose within theirs.
const START_ADDRESSES = [
  ["index.html"],
  ["split-vote", "figure-7", "learner-first", "third-site", "snapshot-for-a-late-follower"].map(
    (id) => `index.html#example=${id}`,
  ),
  ["next-in-line", "a-tie", "the-hub"].map((id) => `index.html#puzzle=${id}`),
  ["show=all", "nodes=3", "example=partition", "show=ring rules time controls"].map(
    (options) => `embed.html?autoplay&${options}`,
  ),
  ["2+2+1", "3+2"].map((zones) => `index.html?zones=${zones}`),
  [1, 2, 9].map((nodes) => `index.html?nodes=${nodes}&writes-per-second=50&snapshot-every=5&loss=10`),
  ["index.html?trace=random.jsonl"],
];
// Where a reader of lines starts.
const FIGURES = ["example=partition&step=3", "example=partition&step=2", "example=split-vote&step=2"].map(
  (options) => `embed.html?show=ring guide controls&${options}`,
);
// S3 stays down in the history that these commands make, so every goal is met unless that history changes.
const GOALS = ["S3 is down", "S3 is down for 100 ms", "S3 is down for 400 ms"];
const WINDOWS = {
  laptop: [
    [1280, 800],
    [1024, 600],
    [700, 900],
  ],
  phone: [
    [390, 844],
    [320, 568],
    [844, 390],
  ],
};
const KEYS = [
  ...".,[]?159bdfhklmnprtwx",
  "Space",
  "Enter",
  "Escape",
  "Tab",
  "Shift+Tab",
  "Control+z",
  "PageDown",
  "PageUp",
  "ArrowLeft",
  "ArrowDown",
  "End",
];
const TEXTS = ["", "0", "-3", "12", "1e30", "3+3 @ 80", "vote", "日志", '<i>"&🙂', "x".repeat(300), "\nat 2 s: heal\n"];
const WAITS_MS = [20, 20, 20, 120, 120, 600];

const CONTROLS = ':is(button:enabled, a[href^="#"], input, select, summary, [role=slider])';
const LINE_CONTROLS =
  ".line-bar > button, .leads-back, .ways > button, .figure-row .buttons > button, .instruction button";
const SHAPES = "[data-server], [data-link], .client, .words .label, .entry, .sequence [role=button]";
const FIELDS = "textarea, .cm-line, input:not([type=range], [type=checkbox], [type=radio])";

/** An action is drawn in proportion to its weight. */
const ACTIONS = {
  control: { weight: 40, perform: async (reader) => reader.press(await reader.pickTarget(CONTROLS)) },
  shape: { weight: 12, perform: async (reader) => reader.press(await reader.pickTarget(SHAPES)) },
  anywhere: { weight: 4, perform: (reader) => reader.press(reader.pickPosition()) },
  hover: { weight: 5, perform: hover },
  menu: { weight: 5, perform: rightClick },
  key: { weight: 16, perform: (reader) => reader.page.keyboard.press(reader.choose(KEYS)) },
  line: { weight: 6, perform: async (reader) => reader.press(await reader.pickTarget(LINE_CONTROLS)) },
  drag: { weight: 7, perform: drag },
  scroll: { weight: 3, perform: scrollPanels },
  type: { weight: 6, perform: typeText },
  resize: { weight: 2, perform: (reader) => reader.resize(reader.choose(reader.windows)) },
  language: { weight: 1, perform: setLanguage },
  reload: { weight: 1, perform: (reader) => reader.open(reader.page.url()) },
};

/** The actions of a reader who stays with the lines of a figure, whose page sends it commands. */
const READING_ACTIONS = {
  line: ACTIONS.line,
  until: { weight: 5, perform: startWait },
  back: { weight: 5, perform: goBack },
  forward: { weight: 4, perform: (reader) => pressRemote(reader, "PageDown") },
  toStep: { weight: 2, perform: returnToExample },
  server: { weight: 1, perform: async (reader) => reader.press(await reader.pickTarget("[data-server]")) },
};

function startWait(reader) {
  const commands = `--do=write x=9 --do=crash S3 --until=${reader.choose(GOALS)}`;
  return reader.host.evaluate((host, commands) => host.startWait(commands), commands);
}

const pressRemote = (reader, key) => reader.host.locator(".figure-row .buttons > button").last().press(key);

/** The `reached` and `interrupted` events of the latest `--until`, if there has been one. */
const latestEvents = async (reader) => (await waitsOf(reader.host)).at(-1)?.events;

async function goBack(reader) {
  const before = await latestEvents(reader);
  await pressRemote(reader, "PageUp");
  await reader.settle();
  expect(await latestEvents(reader), "going back ends no wait").toEqual(before);
}

async function returnToExample(reader) {
  const button = reader.host.getByRole("button", { name: t("examples.back_to_step", ANY) });
  if (!(await button.isVisible())) return;
  const before = await latestEvents(reader);
  await button.click();
  await reader.settle();
  if (before?.length === 0) expect(await latestEvents(reader), "another history").toEqual(["interrupted"]);
}

/** Each wait has ended at most once, in the way that its event says, and only the latest can be pending. */
function checkWaits(waits) {
  for (const wait of waits) {
    const withoutEvent = wait === waits.at(-1) ? "pending" : "AbortError";
    expect([
      { events: ["reached"], outcome: "resolved" },
      { events: ["interrupted"], outcome: "AbortError" },
      { events: [], outcome: withoutEvent },
    ]).toContainEqual(wait);
  }
}

async function hover(reader) {
  const [x, y] = await reader.pickTarget(`${CONTROLS}, ${SHAPES}`);
  await reader.page.mouse.move(x, y);
}

async function rightClick(reader) {
  const [x, y] = await reader.pickTarget(SHAPES);
  await reader.page.mouse.click(x, y, { button: "right" });
}

async function drag(reader) {
  const { mouse } = reader.page;
  await mouse.move(...(await reader.pickTarget(`${SHAPES}, .ring, [role=slider], [type=range]`)));
  await mouse.down();
  await mouse.move(...reader.pickPosition(), { steps: 2 });
  await mouse.up();
}

function scrollPanels(reader) {
  const share = reader.choose([0, 0.4, 1]);
  return reader.host.evaluate(({ shadowRoot }, share) => {
    for (const part of shadowRoot.querySelectorAll(".scroller, .sequence, .panel, :popover-open, dialog")) {
      part.scrollTo(share * part.scrollWidth, share * part.scrollHeight);
    }
  }, share);
}

async function typeText(reader) {
  await reader.press(await reader.pickTarget(FIELDS));
  await reader.settle();
  await reader.page.keyboard.insertText(reader.choose(TEXTS));
  await reader.page.keyboard.press(reader.choose(["Enter", "Tab", "Backspace"]));
}

function setLanguage(reader) {
  return reader.host.evaluate((host, lang) => host.setAttribute("lang", lang), reader.choose(["en", "zh"]));
}

/** Even seeds use a laptop, and odd ones a phone. */
export const isPhone = (seed) => seed % 2 === 1;

export class RandomReader {
  /** One line for each step: the action, its choices and the resulting state. */
  log = [];
  #randomState;
  #seed;
  #translator;
  /** The current step's random choices, for the log. */
  #choices = [];
  #pendingRequests = new Set();

  constructor(page, seed, isTranslated) {
    this.page = page;
    this.host = page.locator("raft-playground");
    this.windows = WINDOWS[isPhone(seed) ? "phone" : "laptop"];
    this.#seed = seed;
    // Multiplying by 2^32 divided by the golden ratio spreads neighboring seeds apart.
    this.#randomState = Math.imul(seed + 1, 0x9e3779b1);
    this.#translator = isTranslated && TRANSLATORS[seed % TRANSLATORS.length];
  }

  async run(steps) {
    await this.#start(START_ADDRESSES[this.#seed % START_ADDRESSES.length]);
    while (this.log.length < steps) await this.#step(ACTIONS);
  }

  /** Moves through lines and `--until` commands, and then plays on until the last command has ended. */
  async readLines(steps) {
    await this.#start(FIGURES);
    await this.host.evaluate(watchWaits);
    while (this.log.length < steps) {
      await this.#step(READING_ACTIONS);
      // A command's promise resolves in a timer after its goal is reached.
      await this.page.clock.runFor(1);
      checkWaits(await waitsOf(this.host));
    }
    await this.host.evaluate((host) => host.play());
    while ((await latestEvents(this))?.length === 0) await this.page.clock.fastForward(250);
    return waitsOf(this.host);
  }

  async #start(addresses) {
    const { page } = this;
    await page.addInitScript(makeBrowserRepeatable, this.#seed);
    await page.addInitScript(trackBackgroundWork);
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(60_000);
    await page.addInitScript(timeFramesFromRequest);

    await page.route("**/random.jsonl", (route) => route.fulfill({ body: VOTES_TWICE }));
    page.on("request", (request) => this.#pendingRequests.add(request));
    for (const end of ["requestfinished", "requestfailed"]) {
      page.on(end, (request) => this.#pendingRequests.delete(request));
    }
    page.on("dialog", (dialog) => dialog.accept());

    await this.resize(this.windows[0]);
    await this.open(this.choose(addresses));
  }

  async #step(actions) {
    const name = this.choose(Object.entries(actions).flatMap(([name, { weight }]) => Array(weight).fill(name)));
    // Log the name first, in case the action throws. The full line replaces it below.
    this.log.push(name);
    await actions[name].perform(this);
    await this.settle();
    await this.page.clock.runFor(this.choose(WAITS_MS));
    await this.settle();

    const { problems, state } = await this.host.evaluate(inspectPage);
    this.log[this.log.length - 1] = `${this.#choices.splice(0).join(" ")} => ${state}`;
    expect(problems, `after step ${this.log.length}:\n${this.log.slice(-5).join("\n")}\n`).toEqual([]);
  }

  async open(address) {
    await this.page.goto("about:blank");
    this.#pendingRequests.clear();
    await this.page.goto(address);
    await this.host.evaluate(({ ready }) => ready.then(() => {}));
    await this.settle();
    if (this.#translator) await this.host.evaluate(keepTranslating, this.#translator);
  }

  /** Waits for everything that the page's clock does not control. */
  async settle() {
    let isBusy = true;
    while (isBusy) {
      isBusy = (await this.page.evaluate(() => globalThis.waitForBrowser())) || this.#pendingRequests.size > 0;
    }
  }

  resize([width, height]) {
    return this.page.setViewportSize({ width, height });
  }

  press([x, y]) {
    return isPhone(this.#seed) ? this.page.touchscreen.tap(x, y) : this.page.mouse.click(x, y);
  }

  /** The position of a random match that the reader can see, or else any position. */
  async pickTarget(selector) {
    const targets = await this.host.evaluate(visibleTargets, selector);
    return targets.length > 0 ? this.choose(targets).at : this.pickPosition();
  }

  pickPosition() {
    const { width, height } = this.page.viewportSize();
    const at = [this.#randomBelow(width), this.#randomBelow(height)];
    this.#choices.push(JSON.stringify(at));
    return at;
  }

  choose(options) {
    const chosen = options[this.#randomBelow(options.length)];
    this.#choices.push(JSON.stringify(chosen).slice(0, 80));
    return chosen;
  }

  /** The high bits of a linear congruential generator. */
  #randomBelow(limit) {
    this.#randomState = (Math.imul(this.#randomState, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#randomState / 2 ** 32) * limit);
  }
}

/** Removes the page's other sources of chance, and keeps the reader in the page. Runs in the page. */
function makeBrowserRepeatable(seed) {
  let count = seed;
  crypto.getRandomValues = (numbers) => numbers.fill(++count);
  // These would leave the page or the window to the operating system.
  globalThis.open = () => null;
  HTMLInputElement.prototype.click = HTMLAnchorElement.prototype.click = () => {};
  delete Element.prototype.requestFullscreen;
  addEventListener(
    "click",
    (event) => {
      if (event.composedPath().some((part) => part.matches?.('a[href]:not([href^="#"])'))) event.preventDefault();
    },
    true,
  );
}

/**
 * Counts the browser's asynchronous work, and defines `waitForBrowser`. It must run in the page before the clock is
 * replaced, because it needs the real `requestAnimationFrame`.
 */
function trackBackgroundWork() {
  let running = 0;
  let finished = 0;
  // Each row has an object, and the names of its methods that return a promise.
  const ASYNC_METHODS = [
    [globalThis, "fetch", "createImageBitmap"],
    [Response.prototype, "arrayBuffer", "text", "blob"],
    [Blob.prototype, "arrayBuffer", "text"],
    [ReadableStreamDefaultReader.prototype, "read", "cancel"],
    [HTMLImageElement.prototype, "decode"],
    [WebAssembly, "instantiateStreaming"],
    [globalThis.Clipboard?.prototype ?? {}, "write", "writeText"],
  ];
  for (const [owner, ...names] of ASYNC_METHODS) {
    for (const name of names) {
      const start = owner[name];
      owner[name] = function counted(...args) {
        running++;
        return start.apply(this, args).finally(() => {
          running--;
          finished++;
        });
      };
    }
  }

  // Observers and events such as `scroll` and `toggle` come with the browser's real frames.
  const requestFrame = requestAnimationFrame.bind(globalThis);
  const nextFrame = () => new Promise(requestFrame);
  /** Waits for two frames. Returns whether the browser had work in the background. */
  globalThis.waitForBrowser = async () => {
    const before = finished;
    await nextFrame();
    await nextFrame();
    return running > 0 || finished > before;
  };
}

/**
 * Makes each animation frame come a fixed time after its request. Playwright's own frames are not repeatable: they
 * fall on a grid that depends on how long its clock ran before the pause. Runs in the page.
 */
function timeFramesFromRequest() {
  const FRAME_MS = 16;
  globalThis.requestAnimationFrame = (draw) => setTimeout(() => draw(Date.now()), FRAME_MS);
  globalThis.cancelAnimationFrame = (frame) => clearTimeout(frame);
}

/** The centers of the uncovered matches, in an open menu if there is one. Runs in the page. */
function visibleTargets({ shadowRoot }, selector) {
  const root = shadowRoot.querySelector(":popover-open") ?? shadowRoot;
  const targets = [];
  for (const part of root.querySelectorAll(selector)) {
    const { x, y, width, height } = part.getBoundingClientRect();
    const at = [Math.round(x + width / 2), Math.round(y + height / 2)];
    const isUncovered = width > 0 && part.contains(shadowRoot.elementFromPoint(...at));
    if (isUncovered) targets.push({ at, name: part.ariaLabel ?? part.textContent });
  }
  return targets;
}

/** What is wrong with the page, and a summary of its state. Runs in the page. */
function inspectPage(host) {
  const failure = host.shadowRoot.querySelector(".failure");
  if (failure) return { problems: [failure.textContent], state: "stopped" };
  const problems = [];
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth + 1) problems.push("the page scrolls sideways");

  const markup = host.shadowRoot.querySelector(".playground").outerHTML;
  // The pattern that captures the context is slow, so a simple one goes first.
  const mayHaveLeaked = /undefined|NaN|Infinity|\[object /.test(markup);
  const leaked = mayHaveLeaked && /.{0,60}(\b(undefined|NaN|Infinity)\b|\[object ).{0,20}/.exec(markup);
  if (leaked) problems.push(`a value has leaked: ${leaked[0]}`);

  const { nowUs, traceHash, playing } = host.snapshot();
  return { problems, state: `${playing ? "playing" : "paused"} at ${nowUs}, ${traceHash}` };
}
