// The parts of `bench.mjs` that run in the page, where no round trip to the driver distorts their timing. Each function
// is passed to `evaluate`, so it cannot use any other name from this file. All durations are in milliseconds.

/** Clicks a server as soon as it can be seen. Returns the time at which the page shows its crash. */
export async function crashAServer() {
  const waitUntilVisible = async (selector) => {
    while (performance.now() < 60_000) {
      const found = document.querySelector("raft-playground")?.shadowRoot?.querySelector(selector);
      if (found && getComputedStyle(found).visibility === "visible") return found;
      await new Promise(requestAnimationFrame);
    }
    throw new Error(`${selector} did not appear`);
  };

  (await waitUntilVisible('[data-server="3"]')).dispatchEvent(
    new MouseEvent("click", { bubbles: true, composed: true }),
  );
  await waitUntilVisible(".ring .crashed");
  return performance.now();
}

/** Seeks to 200 random moments before `end`. Returns how long each took until the page showed it. */
export async function timeSeeks(element, end) {
  // The MINSTD generator gives every run the same moments.
  const MULTIPLIER = 48_271;
  const MODULUS = 2_147_483_647;
  // The first wait is urgent: it ends after the frame, but before the page's idle work. Later waits give a long render
  // time to continue.
  const yieldToRenderer = (isFirst) =>
    scheduler.postTask(() => {}, { priority: isFirst ? "user-blocking" : "user-visible" });

  const SEEK_COUNT = 200;
  const WAITS_MAX = 1_000;

  const times = [];
  let random = 1;
  let lastClockText = "";
  // A page that is much too slow need not be waited for.
  const deadline = performance.now() + 60_000;
  while (times.length < SEEK_COUNT && performance.now() < deadline) {
    random = (random * MULTIPLIER) % MODULUS;
    await new Promise(requestAnimationFrame);

    const start = performance.now();
    element.seek(Math.floor((random / MODULUS) * end));
    // The seek is on screen once the clock's text has changed.
    const clock = element.shadowRoot.querySelector(".clock");
    for (let waits = 0; waits === 0 || clock.textContent === lastClockText; waits++) {
      if (waits > WAITS_MAX) throw new Error(`time is stuck at ${lastClockText}`);
      await yieldToRenderer(waits === 0);
    }
    lastClockText = clock.textContent;
    // Force style and layout, so that they are measured too.
    element.shadowRoot.firstElementChild.getBoundingClientRect();
    times.push(performance.now() - start);
  }
  return times;
}

/** Makes the default GIF. Returns its size, how long it took to make and how long it plays. */
export async function saveClip(element) {
  const start = performance.now();
  const file = await element.toGIF();
  const savingMs = performance.now() - start;

  const decoder = new ImageDecoder({ type: file.type, data: await file.arrayBuffer() });
  await Promise.all([decoder.tracks.ready, decoder.completed]);
  let playingMs = 0;
  for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack.frameCount; frameIndex++) {
    const { image } = await decoder.decode({ frameIndex });
    playingMs += image.duration / 1_000;
    image.close();
  }
  return { bytes: file.size, savingMs, playingMs };
}

/** Drops the trace in the page's file input onto the page. Returns how long it took to open, and 200 seeks' times. */
export async function openAndSeek() {
  const element = document.querySelector("raft-playground");
  const data = new DataTransfer();
  data.items.add(document.querySelector("body > input").files[0]);

  const start = performance.now();
  dispatchEvent(new DragEvent("drop", { dataTransfer: data }));
  while (!element.shadowRoot.querySelector(".playground.trace")) {
    if (performance.now() > start + 120_000) throw new Error("the trace did not open");
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  const opened = performance.now() - start;

  // The same generator as in `timeSeeks`.
  const MULTIPLIER = 48_271;
  const MODULUS = 2_147_483_647;
  const SEEK_COUNT = 200;

  const lanes = element.shadowRoot.querySelector(".lanes");
  const seeks = [];
  let random = 1;
  while (seeks.length < SEEK_COUNT) {
    random = (random * MULTIPLIER) % MODULUS;
    await new Promise(requestAnimationFrame);
    const start = performance.now();
    const endMs = Number(lanes.getAttribute("aria-valuemax"));
    element.seek(Math.floor((random / MODULUS) * endMs * 1_000));
    await scheduler.postTask(() => {}, { priority: "user-blocking" });
    // Force style and layout, so that they are measured too.
    lanes.getBoundingClientRect();
    seeks.push(performance.now() - start);
  }
  return { opened, seeks };
}

/** The time from a click on the tab until the diagram's rows are laid out. */
export async function openSequence(name) {
  const { shadowRoot } = document.querySelector("raft-playground");
  const start = performance.now();
  shadowRoot.querySelector(`[role=tab][data-name="${name}"]`).click();
  while (!shadowRoot.querySelector(".sequence .row")?.getBoundingClientRect()) {
    if (performance.now() > start + 10_000) throw new Error("the sequence diagram did not open");
    await new Promise((resolve) => setTimeout(resolve));
  }
  return performance.now() - start;
}

/**
 * Starts timing the gaps between frames. `stopAfter` returns the longest gap, once a selector matches and no work is in
 * progress. It watches a little longer, to include what an interaction leaves to timers, such as saving the page's state.
 */
export async function startFrameWatch({ shadowRoot }) {
  const AFTERMATH_MS = 500;
  const PATIENCE_MS = 60_000;
  const BUSY = ".reading, [aria-busy=true]";

  await new Promise(requestAnimationFrame);
  let longestMs = 0;
  let lastMs = performance.now();
  let request = requestAnimationFrame(function noteFrame() {
    longestMs = Math.max(longestMs, performance.now() - lastMs);
    lastMs = performance.now();
    request = requestAnimationFrame(noteFrame);
  });

  const stopAfter = async (result = "*") => {
    const startMs = performance.now();
    let pendingMs = startMs;
    do {
      await new Promise(requestAnimationFrame);
      if (!shadowRoot.querySelector(result) || shadowRoot.querySelector(BUSY)) pendingMs = lastMs;
      if (lastMs > startMs + PATIENCE_MS) throw new Error(`${result} did not appear`);
    } while (lastMs < pendingMs + AFTERMATH_MS);
    cancelAnimationFrame(request);
    return longestMs;
  };
  return { stopAfter };
}

/**
 * Crashes, restarts, splits, heals and writes, with `gapUs` of cluster time after each command. Returns how long each
 * command took, together with its seek and its rendering.
 */
export async function recordFaults(element, { commands, gapUs }) {
  element.pause();
  const servers = element.snapshot().servers.map(({ id }) => id);
  let nowUs = element.snapshot().nowUs;
  let victim;
  const round = [
    () => element.crash(victim),
    (nth) => element.write("x", String(nth)),
    () => element.restart(victim),
    (nth) => element.write("y", String(nth)),
    () => element.partition([[victim], servers.filter((server) => server !== victim)]),
    (nth) => element.write("z", String(nth)),
    () => element.heal(),
  ];

  const times = [];
  for (let nth = 0; nth < commands; nth++) {
    // A snapshot copies every log, so it is not timed.
    if (nth % round.length === 0) victim = element.snapshot().leader ?? servers[0];
    const start = performance.now();
    round[nth % round.length](nth);
    element.seek((nowUs += gapUs));
    await scheduler.postTask(() => {}, { priority: "user-blocking" });
    times.push(performance.now() - start);
  }
  return times;
}

/** How many frames the browser draws in this time. */
export async function countFrames(durationMs) {
  const endMs = performance.now() + durationMs;
  let frames = 0;
  while ((await new Promise(requestAnimationFrame)) < endMs) frames++;
  return frames;
}

/** Makes the WebAssembly program's memory the global `programMemory`. It must run before the page's scripts. */
export function exposeProgramMemory() {
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const instantiate = WebAssembly[name];
    WebAssembly[name] = async (...args) => {
      const result = await instantiate(...args);
      globalThis.programMemory ??= (result.instance ?? result).exports.memory;
      return result;
    };
  }
}
