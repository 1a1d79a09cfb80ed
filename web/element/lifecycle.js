// The life cycle of one <raft-playground>.
//
// The "program" is the WebAssembly module, which all elements of a page share. Each element runs one `Playground` of
// that program, which renders into the element's "mount", a box in its shadow root. An element passes through these
// stages:
//
//     idle ─start()─> loading ─> starting ─onFirstFrame()─> opening ─onContentSettled()─> placing
//     placing ─becomeReady()─> ready
//
// `element.js` forwards the browser's callbacks to this class. From `starting` on, the program's notices drive the
// transitions; see `notices.js`. A transition is ignored unless the element is in the stage before it.
//
// A ready element that is removed from the document saves its state, frees its playground and is `idle` again. After a
// failed download, the element can try again. A crash of the program is final for all elements.

import loadingTexts from "texts:loading";

import { isLinkedFigure, linkedExample } from "./opening/address.js";
import { ATTRIBUTES } from "./api/attributes.js";
import { CanvasRenderer } from "./canvas/canvas-renderer.js";
import { watchScale } from "./canvas/canvas-scale.js";
import { abortCommands } from "./api/commands.js";
import { keepDragsInside } from "./host/drags.js";
import { describeLoadFailure, describePanic } from "./loading/failures.js";
import { attachPageListeners } from "./full-page/full-page.js";
import { keepKeysInside } from "./host/keys.js";
import { attachLessonListeners, followLessonAttribute, noteArrival } from "./full-page/lessons.js";
import { targetKind } from "./opening/link-parser.js";
import { pageAddress } from "./sharing/links.js";
import { folder, loadScript } from "./loading/loader.js";
import { onNotice } from "./notices.js";
import { Opener } from "./opening/opener.js";
import { isDefaultCluster, readOptions } from "./api/options.js";
import { prepareToPrint } from "./sharing/print.js";
import { loadProgram, loadTexts, panicMessage } from "./loading/program.js";
import { SavedWork } from "./host/saved-work.js";
import { Shadow, createBox } from "./host/shadow.js";
import { instances } from "./host/sheets.js";
import { makeSingleTabStop } from "./host/tab-stop.js";
import { followTheme, followsPage, updateBackground } from "./host/theme.js";
import { allowTranslation } from "./host/translation.js";
import { closestLanguage, fileTag } from "./words.js";

/** @typedef {import("./web.js").Playground} Playground */
/** @typedef {import("./element.js").RaftPlayground} Element */

/**
 * What a removed element needs in order to resume.
 * @typedef {object} DetachedState
 * @property {string} code The recording, as in a link.
 * @property {string} example The open example and its step, or an empty string.
 * @property {string} trace The open trace's URL or fragment, or an empty string.
 * @property {import("./web.js").Snapshot} snapshot
 * @property {(() => void)[]} pendingCalls The calls to make once the element is ready again.
 */

// Without a delay, a script that retries on every failure would loop forever.
const RETRY_MS = 1_000;

// An off-screen element starts when the reader scrolls near it.
const nearbyObserver =
  globalThis.IntersectionObserver && new IntersectionObserver(startNearby, { rootMargin: "100% 0px" });

/** @param {IntersectionObserverEntry[]} entries */
function startNearby(entries) {
  const nearby = entries.filter((entry) => entry.isIntersecting).map((entry) => entry.target);
  for (const instance of instances) {
    if (nearby.includes(instance.element)) instance.start();
  }
}

/**
 * The mount points of removed elements. Yew never fully frees a mount point, so the next element reuses it.
 * @type {{ mount: HTMLElement, playground: Playground }[]}
 */
const freeMounts = [];

export class Lifecycle {
  /**
   * - `idle`: the element shows its fallback and its placeholder.
   * - `loading`: the files are being fetched.
   * - `starting`: the program runs, but has not drawn its first frame.
   * - `opening`: the program has drawn a frame, but the requested example, trace or recording is not open yet.
   * - `placing`: the content is open, and the poster stays until the requested step has been drawn.
   * - `ready`: the element's methods work.
   * - `failed`: the program could not be loaded, or has stopped.
   * @type {"idle" | "loading" | "starting" | "opening" | "placing" | "ready" | "failed"}
   */
  #stage = "idle";
  /** @type {Playground | undefined} */
  playground;
  /** @type {HTMLElement | undefined} */
  mount;
  /**
   * Draws the ring's moving parts, unless a worker has taken over.
   * @type {CanvasRenderer | undefined}
   */
  renderer;
  opener = new Opener(this);
  savedWork = new SavedWork(this);
  /**
   * A removed element's state and the calls made since. Both are applied when the element is reattached.
   * @type {DetachedState | undefined}
   */
  detachedState;
  /** The current language, or the best guess until the program has started. */
  locale = { lang: "en", title: "" };
  /** The page's theme when the playground last followed it. */
  pageTheme = "";
  /** @type {(element: Element) => void} */
  #resolve = () => {};
  /** @type {(error: Error) => void} */
  #reject = () => {};
  /** Settles when the element is ready or has failed. It is replaced when the element is freed or tries again. */
  ready = this.#newReadyPromise();

  shadow;
  /** Whether a script wants the playground to start as soon as it is in a document. */
  #isStartRequested = false;
  /**
   * Whether an example, a trace or a recording is still opening, so that the first frame must not end the `opening`
   * stage. Three things can begin to open one: the attributes (`#startPlayground`), the program (`onBusy`) and the
   * page's URL (`onFirstFrame`). All of them end in `onContentSettled`.
   */
  #awaitsContent = false;
  /** The time of the last failure, by `performance.now()`. */
  #failedAt = 0;
  /**
   * The controller that removes the listeners from the host page.
   * @type {AbortController | undefined}
   */
  #pageListeners;
  #stopWatchingScale = () => {};
  // Used if the author gives no seed.
  #defaultSeed = String(crypto.getRandomValues(new Uint32Array(1))[0]);

  /** @param {Element} element */
  constructor(element) {
    this.element = element;
    this.shadow = new Shadow(element, () => this.#updatePlaceholder());
  }

  get isPage() {
    return this.element.hasAttribute("full-page");
  }

  get isEager() {
    return this.isPage || this.element.getAttribute("loading") === "eager" || this.element.ownerDocument !== document;
  }

  get isReady() {
    return this.#stage === "ready";
  }

  onConnected() {
    instances.add(this);
    // The styles may have arrived while the element was out of the page, or it may be in another document now.
    this.shadow.adoptStyles();
    this.#stopWatchingScale = watchScale(this.element, () => this.playground?.rescale());
    // An element that has been moved has new ancestors, whose theme it must follow.
    if (this.#pageListeners) this.#listenToPage();
    this.#clearFailure();
    this.#updatePlaceholder();

    if (panicMessage) {
      this.onPanic(panicMessage);
    } else if (this.playground) {
      this.playground.connected(true);
    } else if (this.#isStartRequested || this.isEager || isLinkedFigure(this.element)) {
      this.start();
    } else {
      nearbyObserver.observe(this.element);
      prepareToPrint(this);
    }
  }

  onDisconnected() {
    instances.delete(this);
    this.#stopWatchingScale();
    nearbyObserver.unobserve(this.element);
    this.playground?.connected(false);
    // An element that is only being moved will be reattached before this fires.
    setTimeout(() => this.#freeIfDetached());
  }

  /** @type {(name: string, before: string | null, value: string | null) => void} */
  onAttributeChanged(name, before, value) {
    // A subclass can observe attributes of its own.
    const { restarts, choosesHistory, onChange, onEarlyChange } = ATTRIBUTES[name] ?? {};
    if (before === value && !restarts) return;
    if (this.playground) {
      // Restoring the reader's work on the new content needs its lesson.
      followLessonAttribute(this, name);
      onChange?.(this, name, value);
      return;
    }

    onEarlyChange?.(this, name, value);
    this.#updatePlaceholder();
    if (choosesHistory) {
      this.detachedState = undefined;
      if (this.element.isConnected) prepareToPrint(this);
    }
  }

  /** Shows what the attributes say about the embed, while it waits for the program. */
  #updatePlaceholder() {
    const { element } = this;
    if (this.playground || this.isPage || !element.isConnected) return;
    const { lang, languages, theme } = this.options();
    this.shadow.showPlaceholder({ lang: lang ?? languages[0], theme, isDefaultCluster: isDefaultCluster(element) });
  }

  /** Starts the playground for a script that needs it, even off screen or after a failure. */
  requestStart() {
    this.#isStartRequested = true;
    if (!this.element.isConnected) return;
    if (performance.now() > this.#failedAt + RETRY_MS) this.#clearFailure();
    this.start();
  }

  async start() {
    if (this.#stage !== "idle") return;
    this.#stage = "loading";
    nearbyObserver.unobserve(this.element);
    try {
      const web = await this.load();
      if (panicMessage) return;
      if (this.element.isConnected) this.#startPlayground(web);
      else this.#stage = "idle";
    } catch (reason) {
      if (panicMessage) return;
      // The browser reports Content Security Policy violations a little later.
      await new Promise((resolve) => setTimeout(resolve));
      this.#fail(describeLoadFailure(reason, this.locale.lang, () => this.#retry()));
    }
  }

  /** Loads the program and its texts, without starting a playground. */
  async load() {
    const { lang, languages } = this.options();
    this.locale.lang = fileTag(closestLanguage(lang ?? languages[0], loadingTexts));
    this.#prefetch(this.locale.lang);
    const web = await loadProgram();

    // An inline scenario may not be fully parsed yet.
    if (document.readyState === "loading") {
      await new Promise((parsed) => document.addEventListener("readystatechange", parsed));
    }

    // The author can change the language while the texts load.
    do {
      this.locale.lang = web.languageOf(this.options());
      await loadTexts(this.locale.lang);
    } while (this.locale.lang !== web.languageOf(this.options()));
    return web;
  }

  /**
   * Fetches the likely language's files in parallel with the program. A failure is reported when they are needed.
   * @param {string} lang
   */
  #prefetch(lang) {
    const names = [`texts.${lang}.js`];
    if (this.isPage && linkedExample()) names.push(`examples.${lang}.js`);
    for (const name of names) loadScript(name).catch(() => {});
  }

  /** @param {typeof import("./web.js")} web */
  #startPlayground(web) {
    const options = this.options();
    if (this.detachedState) {
      options.state = this.detachedState.code;
      options.speed = String(this.detachedState.snapshot.slowdown);
      if (this.detachedState.snapshot.paced) options.paced = "true";
    }

    const reused = freeMounts.pop();
    this.mount = reused?.mount ?? createBox("mount");
    this.#prepareMount(this.mount);

    this.#stage = "starting";
    this.playground = reused?.playground ?? new web.Playground(this.mount);
    this.renderer = new CanvasRenderer();
    // Notices are deferred so that listeners can call methods: the program is not re-entrant.
    this.playground.start(options, this.renderer, (...notice) => queueMicrotask(() => onNotice(this, notice)));
    this.playground.connected(true);

    if (this.isPage) noteArrival();
    this.#awaitsContent = this.opener.openInitialContent();
  }

  /** @param {HTMLElement} mount */
  #prepareMount(mount) {
    keepKeysInside(mount);
    keepDragsInside(mount);
    allowTranslation(mount);

    // The folder that `raft-playground copy` writes lacks the tutorial and its service worker.
    const hasTutorial = !document.documentElement.hasAttribute("data-without-tutorial");
    const pageFolder = location.origin + location.pathname.replace(/[^/]*$/, "");
    mount.classList.toggle("in-folder", hasTutorial && folder === pageFolder);
    mount.classList.toggle("on-host", followsPage(this.element));
    mount.classList.toggle("in-frame", document.documentElement.hasAttribute("data-raft-frame"));
    mount.classList.toggle("without-page", !pageAddress());

    this.pageTheme = "";
    updateBackground(this);
    this.shadow.prepare(mount);
  }

  /** Called when the program has drawn its first frame. */
  onFirstFrame() {
    if (this.#stage !== "starting") return;
    this.#stage = "opening";
    if (this.isPage) {
      const isOpeningTrace = attachPageListeners(this);
      if (isOpeningTrace) this.#awaitsContent = true;
    }
    if (!this.#awaitsContent) this.onContentSettled();
  }

  /** Called when a slow operation starts. Until the element is ready, only the operation's progress is shown. */
  onBusy() {
    if (this.#stage === "starting") this.#awaitsContent = true;
    this.mount?.classList.toggle("opening", this.#awaitsContent);
    if (this.#stage === "opening" && !this.shadow.poster) this.#reveal();
  }

  /** Called when the requested content has opened, or has failed to open. */
  onContentSettled() {
    this.#awaitsContent = false;
    this.mount?.classList.remove("opening");
    if (this.#stage !== "opening") return;

    this.#stage = "placing";
    if (!this.detachedState) this.opener.goToStart();
    // The poster stays until the program has confirmed its next render.
    if (this.shadow.poster) this.playground?.confirmRender();
    else this.becomeReady();
  }

  /** Called when the playground shows the requested step. */
  becomeReady() {
    if (this.#stage !== "placing") return;
    this.#reveal();
    this.#stage = "ready";
    attachLessonListeners(this);
    if (!this.isPage) this.savedWork.start();
    if (panicMessage) return;

    for (const act of this.detachedState?.pendingCalls ?? []) act();
    this.detachedState = undefined;

    this.#resolve(this.element);
    this.dispatch("ready", this.locale);

    // The element may have been removed while it was starting.
    this.#freeIfDetached();
  }

  #reveal() {
    this.shadow.reveal();
    if (!this.#pageListeners && !this.isPage) this.#listenToPage();
  }

  #listenToPage() {
    this.#pageListeners?.abort();
    this.#pageListeners = new AbortController();
    if (this.mount) makeSingleTabStop(this.element, this.mount, this.#pageListeners.signal);
    followTheme(this, this.#pageListeners.signal);
  }

  /** Saves the element's state and frees its playground, if it is a ready embed that has left the document. */
  #freeIfDetached() {
    const { element, playground, mount, opener } = this;
    if (element.isConnected || !this.isReady || !playground || !mount || this.isPage) return;
    if (opener.isLoading) {
      opener.resetOutcome.then(() => this.#freeIfDetached());
      return;
    }
    this.detachedState = this.#saveState(playground);
    this.savedWork.stop();

    abortCommands(this);
    playground.stop();
    freeMounts.push({ mount, playground });
    this.#pageListeners?.abort();
    this.playground = this.mount = this.renderer = this.#pageListeners = undefined;
    this.#isStartRequested = false;
    opener.hasTrace = false;
    this.#becomeIdle();
  }

  /** @type {(playground: Playground) => DetachedState} */
  #saveState(playground) {
    const { element, opener } = this;
    const snapshot = playground.snapshot();
    const trace = opener.traceAddress();
    const step = snapshot.example?.step;
    const isPuzzle = opener.example && targetKind(opener.example) === "puzzle";

    const pendingCalls = [];
    if (trace) pendingCalls.push(() => element.seek(snapshot.nowUs));
    // An example would otherwise play up to its first caption again.
    if (step && !isPuzzle) pendingCalls.push(() => this.playground?.change("step", String(step)));
    if (snapshot.playing) pendingCalls.push(() => element.play());
    return { code: playground.getState(), example: opener.example, trace, snapshot, pendingCalls };
  }

  #becomeIdle() {
    this.#stage = "idle";
    this.ready = this.#newReadyPromise();
    this.shadow.showFallback();
    this.#updatePlaceholder();
  }

  #clearFailure() {
    if (this.#stage === "failed" && !panicMessage) this.#becomeIdle();
  }

  #retry() {
    this.#clearFailure();
    this.start();
  }

  /**
   * Called when the program has crashed. It cannot be restarted.
   * @param {string} reason
   */
  onPanic(reason) {
    abortCommands(this);
    this.playground = undefined;
    // Only a new program can open another link, or the entry that Back leads to.
    if (this.isPage) addEventListener("popstate", () => location.reload());
    this.#fail(describePanic(reason, this.locale.lang, this.isPage));
  }

  /**
   * Reports a failure to the reader in a panel, and to scripts through `ready` and `raft-error`.
   * @param {import("./loading/failures.js").Failure} failure
   */
  #fail(failure) {
    const { lines, reason } = failure;
    this.#stage = "failed";
    this.#failedAt = performance.now();
    this.mount?.remove();
    this.shadow.showFailure(failure);
    this.#reject(new Error(reason));
    this.dispatch("error", { message: [...lines, reason].join(" ") });
  }

  /**
   * Runs `act` synchronously if possible, so that the caller's next line sees the result.
   * @param {() => void} act
   */
  whenReady(act) {
    if (this.isReady) act();
    else this.ready.then(act, () => {});
  }

  /**
   * Runs `act` on the playground. Calls are queued while the element is out of the document or its content is loading.
   * @param {(playground: Playground) => void} act
   */
  runOrQueue(act) {
    this.runOnceAttached((playground) => this.opener.afterLoading(() => act(playground)));
  }

  /**
   * Like `runOrQueue`, but does not wait for content.
   * @param {(playground: Playground) => void} act
   */
  runOnceAttached(act) {
    if (this.detachedState && !this.playground) this.detachedState.pendingCalls.push(() => this.runOnceAttached(act));
    else act(this.requirePlayground());
  }

  /**
   * Runs `act` in its turn among the script's calls, and resolves to its result. That is at once, unless the element or
   * its content is loading.
   * @template Result
   * @param {() => Result} act
   * @returns {Promise<Awaited<Result>>}
   */
  async inTurn(act) {
    if (!this.isReady) await this.element.ready;
    return await new Promise((resolve) => {
      const run = async () => act();
      const runAfterNextContent = () => queueMicrotask(() => resolve(this.inTurn(act)));
      this.opener.afterLoading(() => resolve(run()), runAfterNextContent);
    });
  }

  /** Returns the playground. If the element is not ready, this starts it and throws. */
  requirePlayground() {
    if (this.playground && this.isReady) return this.playground;
    if (this.element.isConnected) this.requestStart();
    throw new Error("<raft-playground> is not running yet: wait for its `ready` promise.");
  }

  /** @type {(event: string, detail: unknown) => void} */
  dispatch(event, detail) {
    this.element.dispatchEvent(new CustomEvent(`raft-${event}`, { detail, bubbles: true, composed: true }));
  }

  options() {
    return readOptions(this.element, this.#defaultSeed);
  }

  #newReadyPromise() {
    /** @type {Promise<Element>} */
    const promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    // Avoids an unhandled rejection if nothing awaits `ready`.
    promise.catch(() => {});
    return promise;
  }
}
