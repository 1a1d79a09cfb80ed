// Walks through the page in WebKit, the engine of every iPhone. Playwright cannot drive Linux's WebKit, so this
// speaks WebDriver directly.
//
// All tests share one browser. Functions that run in the page are sent as source text, so they cannot use this file's
// variables. They leave later results on `globalThis`, where `waitInPage` polls for them.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";

import { pageFolder } from "../support/machine.mjs";
import { serve } from "../support/server.mjs";
import { COLUMNS, faultsOf, SCRIPTS } from "../tests/live-images.mjs";
import { imageOf } from "../tests/posters.mjs";
import { timersIn } from "../tests/timers.mjs";

const LIBRARIES = "/usr/lib";
const BROWSER = "webkit2gtk-4.1/MiniBrowser";

const driverPort = Number(process.env.PLAYGROUND_PORT ?? 4173);
const programs = [];
let server;
let session;

/** Starts a program that ends with the test. */
function startProcess(program, args, options) {
  const started = spawn(program, args, options);
  programs.push(started);
  return started;
}

/** Sends a request to the driver, and throws if it returns an error. */
async function callDriver(method, path, body) {
  const answer = await fetch(`http://127.0.0.1:${driverPort}${path}`, {
    method,
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(30_000),
  });
  const { value } = await answer.json();
  if (!answer.ok) throw new Error(`${path}: ${value.error} ${value.message}`);
  return value;
}

/** Runs a function in the page, with the playground as its first argument. */
function runInPage(code, ...args) {
  const script = `return (${code})(document.querySelector('raft-playground'), ...arguments)`;
  return callDriver("POST", `/session/${session}/execute/sync`, { script, args });
}

/** Calls a function until it returns something truthy, and returns that. `what` names the wait if it times out. */
async function retryUntil(attempt, what = attempt) {
  for (let tries = 0; tries < 300; tries++) {
    const found = await attempt();
    if (found) return found;
    await pause(100);
  }
  throw new Error(`timed out waiting for: ${what}`);
}

/** Like `retryUntil`, for a function that runs in the page. */
function waitInPage(code, ...args) {
  return retryUntil(() => runInPage(code, ...args), code);
}

/** Clicks an element of the playground as a mouse does. */
async function click(selector) {
  // Wait until the element exists and nothing covers its center.
  const [x, y] = await waitInPage(({ shadowRoot }, selector) => {
    const target = shadowRoot.querySelector(selector);
    if (!target) return undefined;
    const { left, top, width, height } = target.getBoundingClientRect();
    const center = [left + width / 2, top + height / 2].map(Math.round);
    return target.contains(shadowRoot.elementFromPoint(...center)) && center;
  }, selector);
  const actions = [
    { type: "pointerMove", duration: 0, x, y },
    { type: "pointerDown", button: 0 },
    { type: "pointerUp", button: 0 },
  ];

  await callDriver("POST", `/session/${session}/actions`, {
    actions: [{ type: "pointer", id: "mouse", parameters: { pointerType: "mouse" }, actions }],
  });
}

/** Clicks while Yew, the UI framework, has put off its work, which it does for a moment after every long render. */
async function clickDuringLongRender(...selectors) {
  // Make every render look long, and capture the timer with which Yew would continue as `resume`.
  await runInPage(() => {
    const realNow = Date.now;
    const realSetTimeout = setTimeout;
    let ms = realNow();
    Date.now = () => (ms += 100);
    globalThis.resume = undefined;
    globalThis.setTimeout = (then, delay) => {
      if (delay !== 0) return realSetTimeout(then, delay);
      Date.now = realNow;
      globalThis.setTimeout = realSetTimeout;
      globalThis.resume = then;
      return 0;
    };
  });

  // Cause renders by calling `pause`, until the timer has been captured. One call may not be enough: while Yew is
  // still waiting for an earlier timer, the playground does the work itself and nothing is put off.
  await waitInPage((playground) => {
    if (globalThis.resume) return true;
    playground.pause();
    return false;
  });

  for (const selector of selectors) await click(selector);
  await runInPage(() => void globalThis.resume());
}

before(async () => {
  server = await serve(pageFolder, 0);
  startDriver(await startDisplay());
  session = await startSession();
});

/** Starts an X server without a screen, and returns its display's name. */
async function startDisplay() {
  // The X server prints its display number once it is ready.
  const screen = startProcess("Xvfb", ["-displayfd", "3", "-screen", "0", "1920x1080x24"], {
    stdio: ["ignore", "ignore", "ignore", "pipe"],
  });
  const [number] = await once(screen.stdio[3], "data");
  return `:${String(number).trim()}`;
}

function startDriver(display) {
  startProcess("WebKitWebDriver", [`--port=${driverPort}`, "--host=127.0.0.1"], {
    stdio: "ignore",
    env: {
      ...process.env,
      DISPLAY: display,
      // On x86-64 Linux, compiling WebAssembly in the background corrupts the running program at random.
      // See "WebKit crashes" in docs/contributing/verification.md.
      JSC_useConcurrentJIT: "0",
      // The optimizing compilers would then stall the page.
      JSC_useOMGJIT: "0",
      JSC_useFTLJIT: "0",
      // Root, as in containers, has no sandbox.
      ...(process.getuid() === 0 && { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: "1" }),
    },
  });
}

/** Lets the driver start the browser, and returns the session's ID. */
async function startSession() {
  const candidates = readdirSync(LIBRARIES).map((folder) => `${LIBRARIES}/${folder}/${BROWSER}`);
  const binary = candidates.find((file) => existsSync(file));
  assert.ok(binary, `${BROWSER} is not below ${LIBRARIES}`);
  const capabilities = { alwaysMatch: { "webkitgtk:browserOptions": { binary, args: ["--automation"] } } };
  await retryUntil(() => callDriver("GET", "/status").catch(() => undefined), "the driver listens");
  const { sessionId } = await callDriver("POST", "/session", { capabilities });
  return sessionId;
}

after(async () => {
  if (session) await callDriver("DELETE", `/session/${session}`).catch(() => undefined);
  for (const program of programs) program.kill();
  server?.close();
});

/** Shows a page, and waits until its first playground is ready. */
async function openPage(address) {
  // The previous page has a playground too, and must not be mistaken for the new one.
  await runInPage(() => void (globalThis.isPrevious = true));
  await callDriver("POST", `/session/${session}/url`, { url: `http://127.0.0.1:${server.address().port}/${address}` });
  await waitInPage((playground) => !globalThis.isPrevious && playground?.matches(":defined"));
  await runInPage((playground) => void playground.ready.then(() => (globalThis.isReady = true)));
  await waitInPage(() => globalThis.isReady);

  // `globalThis.task` tells whether a click is being handled. `window.event` is not set for listeners in a shadow tree.
  await runInPage(() =>
    addEventListener(
      "click",
      () => {
        globalThis.task = "click";
        setTimeout(() => (globalThis.task = "a later task"));
      },
      true,
    ),
  );
}

test("in WebKit the page starts, plays, writes, and a click crashes the leader @sample", async () => {
  await openPage("index.html?seed=7");
  await runInPage((playground) => playground.setAttribute("speed", "1"));
  const leader = await waitInPage((playground) => playground.snapshot().leader);

  // Entry 1 is the leader's no-op, so a second entry is the write.
  await click(".write");
  await waitInPage((playground) => playground.snapshot().servers.every(({ log }) => log.length > 1));

  await click(".play");
  await waitInPage((playground) => !playground.snapshot().playing);
  await click(`[data-server="${leader}"]`);
  await waitInPage((playground, leader) => playground.snapshot().servers[leader - 1].role === "crashed", leader);

  // Timers and messages are drawn.
  await waitInPage(({ shadowRoot }) => {
    const canvas = shadowRoot.querySelector("canvas");
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d");
    copy.drawImage(canvas, 0, 0);
    const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
    return data.filter((value) => value > 0).length > 1_000;
  });

  // The page fits its window.
  const scrolls = await runInPage(() => document.documentElement.scrollHeight > document.documentElement.clientHeight);
  assert.equal(scrolls, false);
});

test("in WebKit a paused ring and its SVG export show the timers", async () => {
  await openPage("example.html");
  await runInPage((playground) => playground.scrollIntoView());
  await waitInPage(({ shadowRoot }) => Boolean(shadowRoot.querySelector("canvas")));
  const screenshotWithCanvas = async (visibility) => {
    await runInPage(
      ({ shadowRoot }, visibility) => void (shadowRoot.querySelector("canvas").style.visibility = visibility),
      visibility,
    );
    return callDriver("GET", `/session/${session}/screenshot`);
  };

  // The first and the last picture are equal, so only the canvas can make the second one differ.
  await retryUntil(async () => {
    const before = await screenshotWithCanvas("");
    const without = await screenshotWithCanvas("hidden");
    const after = await screenshotWithCanvas("");
    return before === after && before !== without;
  }, "the timers are on the screen");

  await runInPage((playground) => void playground.toSVG().then((svg) => (globalThis.svg = svg)));
  const svg = await waitInPage(() => globalThis.svg);
  assert.equal(timersIn(svg).length, 5);
  assert.match(svg, />S5</);
});

test("in WebKit copying and choosing a file happen during the click", async () => {
  await openPage("index.html?seed=7");
  // Safari's user activation ends with the click's task; this engine is more lenient, so record the task of each call.
  await runInPage(() => {
    globalThis.calls = [];
    const recordCall = (name) => globalThis.calls.push(`${name} during ${globalThis.task}`);
    const { writeText } = navigator.clipboard;
    navigator.clipboard.writeText = (text) => {
      recordCall("copy");
      return writeText.call(navigator.clipboard, text);
    };
    HTMLInputElement.prototype.click = () => recordCall("choose");
  });

  // Open the Share menu and copy its first item twice.
  await click("header [popovertarget=share]");
  await waitInPage(({ shadowRoot }) => Boolean(shadowRoot.querySelector("#share li button")));
  await clickDuringLongRender("#share li button", "#share li button");
  assert.equal(await waitInPage(({ shadowRoot }) => shadowRoot.querySelector("#share .shared").textContent), "Copied.");

  // This button opens the file chooser.
  await clickDuringLongRender("#share .files button:nth-of-type(3)");
  assert.deepEqual(await waitInPage(() => globalThis.calls.length >= 3 && globalThis.calls), [
    "copy during click",
    "copy during click",
    "choose during click",
  ]);
});

test("in WebKit a tab opens during the click", async () => {
  await openPage("example.html");
  await runInPage(() => {
    const { open } = globalThis;
    globalThis.open = (...args) => {
      globalThis.taskOfOpen = globalThis.task;
      return open(...args);
    };
  });
  await runInPage((playground) => playground.scrollIntoView());
  await runInPage(({ shadowRoot }) => shadowRoot.querySelector(".tools > .opens").click());
  await clickDuringLongRender(".full > button");
  assert.equal(await waitInPage(() => globalThis.taskOfOpen), "click");

  await retryUntil(
    async () => (await callDriver("GET", `/session/${session}/window/handles`)).length === 2,
    "a tab has opened",
  );
});

test("in WebKit an element opens an example at a step", async () => {
  await openPage("embed.html?example=split-vote%26step=2");
  await waitInPage(({ shadowRoot }) =>
    shadowRoot.querySelector(".example, .caption > .now")?.textContent.includes("two votes each"),
  );
});

/** Shows an article of this width whose `a.raft.svg` is the given image. */
async function openArticle(context, { body, svg, width, hash = "" }) {
  const script = `<script type="module" src="http://127.0.0.1:${server.address().port}/raft-playground.js"></script>`;
  const article = `<!doctype html>${script}<style>img { max-width: 100% }</style><body style="width: ${width}px">`;
  const site = createServer(({ url }, response) => {
    const [type, content] = url.endsWith(".svg") ? ["image/svg+xml", svg] : ["text/html", article + body];
    response.writeHead(200, { "content-type": type }).end(content);
  });
  context.after(() => site.close().closeAllConnections());
  await once(site.listen(0, "127.0.0.1"), "listening");
  await callDriver("POST", `/session/${session}/url`, { url: `http://127.0.0.1:${site.address().port}/${hash}` });
  await waitInPage((playground) => playground?.matches(":defined"));
}

const IMAGE = '<img src="a.raft.svg">';

for (const [kind, script] of Object.entries(SCRIPTS)) {
  for (const width of COLUMNS) {
    test(`in WebKit a ${kind} shows what its image does at ${width} pixels`, async (context) => {
      const svg = imageOf(script);
      await openArticle(context, { body: IMAGE, svg, width });
      let faults;
      await retryUntil(async () => (faults = await runInPage(faultsOf, svg)).length === 0).catch(() => {});
      assert.deepEqual(faults, []);
      assert.ok(svg.includes(`height="${await runInPage((playground) => playground.offsetHeight)}"`));
    });
  }
}

test("in WebKit a poster that the page has scaled down reserves its full height", async (context) => {
  const svg = imageOf(SCRIPTS.ring);
  await openArticle(context, { body: `<raft-playground nodes="3">${IMAGE}</raft-playground>`, svg, width: 358 });
  await waitInPage((playground, svg) => svg.includes(`width="680" height="${playground.offsetHeight}"`), svg);
});

test("in WebKit a figure that grows keeps an anchor and a restored position", async (context) => {
  const body = `${IMAGE}<p>${IMAGE}</p><p id="place" style="margin: 3000px 0">Here</p>End`;
  await openArticle(context, { body, svg: imageOf(SCRIPTS.ring), width: 358, hash: "#place" });
  const isPlaceAt = (_, top) =>
    document.querySelectorAll(".raft-figure").length === 2 &&
    Math.abs(document.querySelector("#place").getBoundingClientRect().top - top) < 4;
  await waitInPage(isPlaceAt, 0);
  await runInPage(() => {
    history.replaceState(null, "", "/");
    scrollBy(0, -200);
  });
  await callDriver("POST", `/session/${session}/refresh`, {});
  await waitInPage(isPlaceAt, 200);
});

test("in WebKit a clip is a GIF that loads as an image", async () => {
  await openPage("embed.html?seed=19");
  await runInPage((playground) => {
    async function describeClip() {
      const file = await playground.toGIF({ width: 320, fromUs: 150_000, toUs: 200_000 });
      const image = await createImageBitmap(file);
      const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
      context.drawImage(image, 0, 0);
      const colors = new Set(new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer));
      return { type: file.type, width: image.width, isDrawn: colors.size > 20 };
    }
    describeClip()
      .catch(String)
      .then((clip) => (globalThis.clip = clip));
  });
  assert.deepEqual(await waitInPage(() => globalThis.clip), { type: "image/gif", width: 320, isDrawn: true });
});

/** The window position at these shares of an element's size, found by hit testing, which no zoom can mislead. */
function pointIn({ shadowRoot }, selector, shareX, shareY) {
  const hits = [];
  for (let y = 0; y < innerHeight; y += 4) {
    for (let x = 0; x < innerWidth; x += 8) {
      if (shadowRoot.elementFromPoint(x, y)?.closest(selector)) hits.push([x, y]);
    }
  }
  const along = (axis, share) => {
    const values = hits.map((hit) => hit[axis]);
    return Math.round(Math.min(...values) * (1 - share) + Math.max(...values) * share);
  };
  return hits.length > 0 && { x: along(0, shareX), y: along(1, shareY) };
}

function drag(from, to = from) {
  const move = (point) => ({ type: "pointerMove", duration: 0, ...point });
  const actions = [move(from), { type: "pointerDown", button: 0 }, move(to), { type: "pointerUp", button: 0 }];
  return callDriver("POST", `/session/${session}/actions`, {
    actions: [{ type: "pointer", id: "mouse", parameters: { pointerType: "mouse" }, actions }],
  });
}

const ENLARGEMENTS = {
  "lecture mode": ({ shadowRoot }) => {
    // Full screen needs a window manager.
    Element.prototype.requestFullscreen = async () => {};
    const key = new KeyboardEvent("keydown", { key: "f", bubbles: true, composed: true });
    shadowRoot.querySelector(".playground").dispatchEvent(key);
  },
  "a large font": ({ shadowRoot }) => {
    // A browser's font setting reaches the playground as this size.
    shadowRoot.querySelector(".mount").style.fontSize = "22px";
    document.body.style.paddingRight = "1px";
  },
};

for (const [name, enlarge] of Object.entries(ENLARGEMENTS)) {
  test(`in WebKit with ${name}, a seek and a partition line land under the pointer`, async () => {
    await callDriver("POST", `/session/${session}/window/rect`, { x: 0, y: 0, width: 1920, height: 1080 });
    await openPage("index.html?seed=7");
    await runInPage((playground) => void (playground.pause(), playground.seek(2_000_000)));
    await runInPage(enlarge);
    await waitInPage(({ shadowRoot }) => {
      for (let box = shadowRoot.querySelector(".lanes"); box; box = box.parentElement) {
        if (getComputedStyle(box).zoom > 1.2) return true;
      }
      return false;
    });

    const spanUs = await runInPage(({ shadowRoot }) => shadowRoot.querySelector(".lanes").ariaValueMax * 1_000);
    await drag(await waitInPage(pointIn, ".lanes", 0.1, 0.5));
    const nowUs = await waitInPage((playground) => playground.snapshot().nowUs < 2e6 && playground.snapshot().nowUs);
    assert.ok(Math.abs(nowUs / spanUs - 0.1) < 0.02, `${nowUs} of ${spanUs}`);

    // S1 is at the top of the ring. A level line between it and its neighbors cuts it off alone.
    const first = await waitInPage(pointIn, '[data-server="1"]', 0.5, 1);
    const second = await waitInPage(pointIn, '[data-server="2"]', 0.5, 0);
    const y = Math.round((first.y + second.y) / 2);
    const reach = Math.round((second.x - first.x) * 0.6);
    await drag({ x: first.x - reach, y }, { x: first.x + reach, y });
    await waitInPage(({ shadowRoot }) => /S1 \| S2 S3 S4 S5|S2 S3 S4 S5 \| S1/.test(shadowRoot.textContent));
  });
}
