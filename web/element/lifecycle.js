// The life of one <raft-playground>: it starts the program in the shadow root, hears its notices, and frees it again.

import { keep, linkedExample, linkedFigure } from "./address.js";
import { HISTORY, followsPage, languages, readAttributes } from "./attributes.js";
import { NOT_COMPLETE, NOT_LOADED, blocked, failurePanel } from "./failure.js";
import { attendPage } from "./full-page.js";
import { Opener } from "./opener.js";
import {
  fetchExamples, fetchFiles, fetchScript, fetchShare, fetchSurroundings, fetchTexts,
  installTexts, isWhole, load, loadLate, missing, steering, stopped, stoppedWords,
} from "./program.js";
import { lives, sheetsOf } from "./styles.js";

/** @typedef {typeof import("./web.js")} Web */
/** @typedef {import("./web.js").Playground} Playground */
/** @typedef {import("./element.js").RaftPlayground} Element */
/** @typedef {{ lang: string, title: string }} Spoken */

// A script that hears of a failure and asks again at once would ask for ever.
const RETRY_MS = 1_000;

// An element that is far away starts when the reader comes near.
const near = globalThis.IntersectionObserver && new IntersectionObserver(
  (entries) => {
    for (const life of lives) {
      if (entries.some(({ isIntersecting, target }) => isIntersecting && target === life.element)) life.start();
    }
  },
  { rootMargin: "100% 0px" },
);

/**
 * The places of removed elements. Yew never frees all of a place where it has drawn, so the next element takes it over.
 * @type {{ mount: HTMLElement, playground: Playground }[]}
 */
const free = [];

globalThis.addEventListener?.("hashchange", () => {
  for (const { element, opener } of lives) {
    if (linkedFigure(element)) element.ready.then(() => steering.openFigure(element, opener), () => {});
  }
});

/** @param {string} className */
const box = (className) => Object.assign(document.createElement("div"), { className });

export class Lifecycle {
  /** @type {Playground | undefined} */
  playground;
  /** @type {HTMLElement | undefined} */
  mount;
  opener = new Opener(this);
  /**
   * What a removed element has shown, and what was asked of it since: it goes on with that when it comes back.
   * @type {{ code?: string, example: string, trace: string, snapshot: import("./web.js").Snapshot, then: (() => void)[] } | undefined}
   */
  kept;
  /** @type {(element: Element) => void} */
  #resolve = () => {};
  /** @type {(error: Error) => void} */
  #reject = () => {};
  ready = this.#promise();

  #root;
  #slot = document.createElement("slot");
  #width = box("width");
  #place = box("place");
  /** @type {typeof import("./surroundings.js") | undefined} */
  #surroundings;
  /** @type {import("./surroundings.js").Settled | undefined} */
  #settled;
  #starting = false;
  // Nothing of it could be loaded.
  #hasFailed = false;
  #failedAt = 0;
  // The first picture is drawn.
  #isShown = false;
  // The rest of the program comes when somebody turns to the element, or a script asks something of it.
  #isWanted = false;
  /**
   * Stops waiting for that.
   * @type {(() => void) | undefined}
   */
  #stopWaiting;
  // It is there.
  #isComplete = false;
  // It could not be loaded, and is tried again when somebody opens a part of it.
  #isIncomplete = false;
  // All is there, and what was asked for is open: now the program can answer.
  #isReady = false;
  // An element with an example or a trace is ready when that is open.
  #waits = false;
  // For an author who names none.
  #seed = String(crypto.getRandomValues(new Uint32Array(1))[0]);
  /**
   * How it has started.
   * @type {Spoken | undefined}
   */
  #started;
  // What it speaks, or most probably will.
  #lang = "en";

  /** @param {Element} element */
  constructor(element) {
    this.element = element;
    this.#root = element.attachShadow({ mode: "open" });
    this.#root.adoptedStyleSheets = sheetsOf(element.ownerDocument);
    this.#place.append(this.#slot);
    this.#width.append(this.#place);
    this.#root.append(this.#width);
  }

  get isPage() {
    return this.element.hasAttribute("full-page");
  }

  #promise() {
    /** @type {Promise<Element>} */
    const promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    // A rejection that nobody waits for is no error.
    promise.catch(() => {});
    return promise;
  }

  connected() {
    lives.add(this);
    this.#clearFailure();
    this.#isWanted ||= linkedFigure(this.element);
    if (stopped) this.stopped(stopped);
    else if (this.playground) {
      this.playground.connected(true);
      if (this.#isIncomplete) this.#complete();
    } else if (this.#isWanted || this.#isEager()) this.start();
    else near.observe(this.element);
  }

  /** In another document, such as that of a frame or of a window. */
  adopted() {
    this.#root.adoptedStyleSheets = sheetsOf(this.element.ownerDocument);
    this.#settle();
    if (followsPage(this.element)) this.#updateTheme();
  }

  disconnected() {
    lives.delete(this);
    near.unobserve(this.element);
    this.playground?.connected(false);
    // An element that is only moved is back by then.
    setTimeout(() => this.#release());
  }

  #isEager() {
    return this.isPage || this.element.getAttribute("loading") === "eager" || this.element.ownerDocument !== document;
  }

  /**
   * An attribute was set.
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} value
   */
  changed(name, before, value) {
    // Setting the same example or puzzle again shows it again.
    if (before === value && name !== "example" && name !== "puzzle") return;
    if (!this.playground) {
      if (HISTORY.includes(name)) this.kept = undefined;
      if (name === "loading" && this.element.isConnected && this.#isEager()) this.start();
      return;
    }
    this.loadAll();
    if (name === "theme") this.#updateTheme();
    else if (name === "lang") this.playground.change(name, value ?? languages(this.element)[0]);
    else if (name === "at") this.whenReady(() => this.opener.goToStart());
    else if (["example", "puzzle", "scenario", "state", "trace"].includes(name)) this.whenReady(() => this.element.reset());
    // What is removed has its default again.
    else this.playground.change(name, name === "readonly" ? String(value !== null) : (value ?? ""));
    if (["seed", "nodes", "writes-per-second"].includes(name)) this.whenReady(() => this.opener.goToStart());
  }

  /** Starts it with all of the program, also after a failure. */
  loadAll() {
    const isNew = !this.#isWanted;
    const isDue = performance.now() > this.#failedAt + RETRY_MS;
    this.#isWanted = true;
    if (!this.element.isConnected) return;
    if (isDue) this.#clearFailure();
    this.start();
    if (isDue && this.#isIncomplete) {
      this.#isIncomplete = false;
      this.ready = this.#promise();
      this.#complete();
    } else if (isNew && this.#isShown) this.#complete();
  }

  /** After a failure, the next try begins as if there had been none. */
  #clearFailure() {
    if (!this.#hasFailed || stopped) return;
    this.#hasFailed = false;
    this.ready = this.#promise();
    this.#place.replaceChildren(this.#slot);
    this.#root.replaceChildren(this.#width);
  }

  async start() {
    if (this.#starting || this.#hasFailed) return;
    this.#starting = true;
    near.unobserve(this.element);
    try {
      const { lang, languages } = this.#attributes();
      this.#lang = /^zh/i.test(String(lang ?? languages[0])) ? "zh" : "en";
      // Together with the program, and not after it. If it fails, that is told below.
      fetchTexts(this.#lang, false).catch(() => {});
      if (this.isPage && linkedExample()) fetchExamples(this.#lang);
      const [web, surroundings] = await Promise.all([load(), fetchSurroundings()]);
      this.#surroundings = surroundings;
      // A scenario inside the element may not be complete yet.
      if (document.readyState === "loading") await new Promise((parsed) => document.addEventListener("readystatechange", parsed));
      // The author may change them meanwhile.
      for (let known = ""; known !== JSON.stringify(this.#attributes()); ) {
        const attributes = this.#attributes();
        known = JSON.stringify(attributes);
        this.#lang = web.languageOf(attributes);
        await installTexts(web, this.#lang);
        // Only the second file can read a link.
        if (attributes.state && !(await loadLate(web)) && !(await loadLate(web))) throw new Error(missing || NOT_COMPLETE);
      }
      if (stopped) return;
      if (this.element.isConnected) this.#run(web);
      else this.#starting = false;
    } catch (reason) {
      // The browser says a little later what it has blocked.
      await new Promise((resolve) => setTimeout(resolve));
      this.#starting = false;
      const needed = [...blocked].map((directive) => `Content-Security-Policy: ${directive}`);
      if (needed.length) console.error(`<raft-playground> needs more of this page. ${needed.join("; ")}`);
      const [headline, again] = this.#lang === "zh" ? NOT_LOADED.zh : NOT_LOADED.en;
      this.#fail([headline, ...needed], String(reason), again, () => {
        this.#clearFailure();
        this.start();
      });
    }
  }

  /** @param {Web} web */
  #run(web) {
    const place = free.pop();
    this.mount = place?.mount ?? box("mount");
    this.mount.classList.toggle("without-page", !this.#surroundings?.page);
    this.mount.classList.toggle("in-folder", this.#surroundings?.folder === location.origin + location.pathname.replace(/[^/]*$/, ""));
    this.#place.append(this.mount);
    const attributes = this.#attributes();
    if (this.kept) Object.assign(attributes, { state: this.kept.code, speed: String(this.kept.snapshot.slowdown) });
    this.playground = place?.playground ?? new web.Playground(this.mount);
    // Later, so that a listener may call a method: now the program is in the middle of something.
    this.playground.start(attributes, (...notice) => queueMicrotask(() => this.onNotice(notice)));
    this.playground.connected(true);
    this.#waits = this.opener.begin();
  }

  /** Frees what a removed element needs. It keeps the code of what it shows. */
  #release() {
    const { element, playground, mount, opener } = this;
    if (element.isConnected || !playground || !mount || this.isPage) return;
    if (this.#isReady) {
      const [snapshot, trace] = [playground.snapshot(), opener.traceAddress()];
      this.kept = { code: playground.getState(), example: opener.example, trace, snapshot, then: [] };
      if (trace) this.kept.then.push(() => element.seek(snapshot.nowUs));
      if (snapshot.playing) this.kept.then.push(() => element.play());
    } else if (!this.#isShown || (this.#isWanted && !this.#isIncomplete)) return;
    playground.stop();
    this.#stopWaiting?.();
    this.#settled?.leave();
    this.#place.replaceChildren(this.#slot);
    free.push({ mount, playground });
    this.playground = this.mount = this.#settled = this.#started = undefined;
    this.#starting = this.#isReady = this.#isShown = opener.hasTrace = false;
    this.#isWanted = this.#isComplete = this.#isIncomplete = false;
    this.ready = this.#promise();
  }

  /** Whether its first picture would be incomplete, or of another time, without the rest of the program. */
  #needsAll() {
    return /all|logs|rules|guarantees/.test(this.element.getAttribute("show") ?? "") || this.element.hasAttribute("at");
  }

  #attributes() {
    return readAttributes(this.element, this.#seed, this.#surroundings);
  }

  /** Takes over the theme of the page, or that of the attribute. */
  #updateTheme() {
    const { element } = this;
    const theme = followsPage(element) ? this.#surroundings?.themeAround(element) : element.getAttribute("theme");
    this.playground?.change("theme", theme ?? "auto");
  }

  /** Loads the rest of the program, and tells if it does not come. */
  async #complete() {
    if (await load().then(loadLate)) return;
    this.#isIncomplete = true;
    this.#failedAt = performance.now();
    const message = `${NOT_COMPLETE} ${missing}`.trim();
    this.#reject(new Error(message));
    // With what there is: an example would never open.
    this.onNotice(["error", { message }]);
  }

  /**
   * At once if possible: then a script finds it done in its next line.
   * @param {() => void} act
   */
  whenReady(act) {
    if (this.#isReady) act();
    else this.ready.then(act, () => {});
  }

  /** @param {import("./web.js").Notice} notice */
  onNotice([event, detail]) {
    const { opener } = this;
    if (event === "examples") {
      fetchExamples(detail).then((file) => {
        this.playground?.examplesArrived(detail, file?.default);
        if (!file && this.#waits) this.onNotice(["error", { message: missing }]);
      });
    } else if (event === "texts") {
      // The old language stays until they are there.
      const installed = load().then((web) => installTexts(web, detail, true));
      installed.then(() => true, () => false).then((isLoaded) => this.playground?.textsArrived(isLoaded));
    } else if (event === "share") {
      this.#share(detail);
    } else if (event === "lang") {
      this.#setLanguage(detail);
    } else if (event === "chosen") {
      if (this.isPage) keep(detail);
      if (detail[0] === "example") opener.example = detail[1];
      if (detail[0] === "trace") opener.hasTrace = false;
      if (detail[0] === "example" && detail[1]) this.becomeReady();
    } else if (event === "opened") {
      opener.opened(detail);
      if (detail !== "example") this.becomeReady();
    } else if (event === "busy") {
      // Until what was asked for is open, only the progress is shown.
      this.#waits ||= !this.#started;
      this.mount?.classList.toggle("opening", this.#waits);
      this.#show();
    } else if (event === "shown") {
      this.#onShown(detail);
    } else if (event === "complete") {
      this.#isComplete = true;
      // A script that waited has been told of the failure; the next one hears of the success.
      if (this.#isIncomplete) this.ready = this.#promise();
      this.#isIncomplete = false;
      if (!this.#waits) this.becomeReady();
    } else if (event === "change" || event === "solved") {
      // A listener may ask for more.
      this.whenReady(() => this.#dispatch(event, detail));
    } else {
      opener.opened();
      // In the place of an example that does not exist, there is a cluster.
      this.becomeReady();
      this.#dispatch(event, detail);
    }
  }

  /**
   * The first picture is drawn, so the rest can come. But an article is read before anybody tries its playgrounds, and some
   * have many of them.
   * @param {Spoken} spoken
   */
  #onShown(spoken) {
    this.#isWanted ||=
      isWhole || this.#waits || this.#isEager() || this.#needsAll() || this.element.hasAttribute("autoplay") || Boolean(this.kept);
    if (this.#isWanted) this.#complete();
    else this.#stopWaiting = this.#surroundings?.whenNoticed(this.element, () => this.loadAll());
    const preparePrinting = () => fetchScript("print.js", () => import("./print.js")).then(({ print }) => print(lives), () => {});
    if ("requestIdleCallback" in globalThis) requestIdleCallback(preparePrinting, { timeout: 3_000 });
    else setTimeout(preparePrinting);
    if (this.isPage) attendPage(this);
    this.#setLanguage(spoken);
    this.#started = spoken;
    if (!this.#waits) this.becomeReady();
    if (!this.element.isConnected) this.#release();
  }

  /** @param {[kind: string, example: string]} wish */
  #share([kind, example]) {
    // Somebody may press "Open in full" as soon as it stands there, and Safari opens a tab only during the press.
    const tab = kind === "full" && !this.#isReady ? open() : null;
    this.loadAll();
    this.whenReady(() => steering.share(this, kind, example, tab, { files: fetchFiles, share: fetchShare }));
    this.ready.catch(() => tab?.close());
  }

  /** What has started takes the place of what the author has put inside. */
  #show() {
    if (this.#isShown || !this.#started || !this.mount) return;
    if (this.#needsAll() && !this.#isComplete && !this.#isIncomplete) return;
    this.#isShown = true;
    this.#slot.remove();
    this.#settle();
    if (followsPage(this.element)) this.#updateTheme();
  }

  /** It is ready when it shows what it was asked for, and can also do all that it may be asked to. */
  becomeReady() {
    this.#waits = false;
    this.mount?.classList.remove("opening");
    if (this.#isReady || !this.#started || !this.mount) return;
    this.#show();
    if (!this.#isShown || !this.#isComplete) return;
    this.#isReady = true;
    if (!this.kept) this.opener.goToStart();
    steering.attend(this);
    for (const act of this.kept?.then ?? []) act();
    this.kept = undefined;
    this.#resolve(this.element);
    this.#dispatch("ready", this.#started);
    if (!this.element.isConnected) this.#release();
  }

  #settle() {
    this.#settled?.leave();
    if (!this.mount || !this.#isShown || this.isPage) return;
    this.#settled = this.#surroundings?.settle(this.element, this.mount, () => followsPage(this.element) && this.#updateTheme());
  }

  /**
   * @param {string} event
   * @param {unknown} detail
   */
  #dispatch(event, detail) {
    this.element.dispatchEvent(new CustomEvent(`raft-${event}`, { detail, bubbles: true, composed: true }));
  }

  /**
   * The page itself takes over the language; a page around an embed keeps its own.
   * @param {Spoken} spoken
   */
  #setLanguage({ lang, title }) {
    this.#lang = lang.slice(0, 2);
    if (!this.isPage) return;
    document.documentElement.lang = lang;
    document.title = title;
  }

  /**
   * What the author has put inside comes back, and above it stands what has happened.
   * @param {string[]} lines
   * @param {string} reason
   * @param {string | undefined} button
   * @param {() => void} act
   */
  #fail(lines, reason, button, act) {
    this.#hasFailed = true;
    this.#failedAt = performance.now();
    this.mount?.remove();
    this.#root.replaceChildren(failurePanel([...lines, reason], button, act), this.#slot);
    this.#reject(new Error(reason));
    this.onNotice(["error", { message: [...lines, reason].join(" ") }]);
  }

  /**
   * The program has stopped for good.
   * @param {string} reason
   */
  stopped(reason) {
    const [headline, help, reload] = stoppedWords[this.#lang] ?? NOT_LOADED.en;
    this.playground = undefined;
    this.#fail([headline, help], reason, reload, () => location.reload());
  }

  /**
   * What is asked of a removed element is done when it comes back.
   * @param {(playground: Playground) => void} act
   */
  do(act) {
    if (this.kept && !this.playground) this.kept.then.push(() => this.do(act));
    else act(this.running());
  }

  running() {
    if (!this.playground || !this.#isReady) {
      if (this.element.isConnected) this.loadAll();
      throw new Error("<raft-playground> is not running yet: wait for its promise `ready`.");
    }
    return this.playground;
  }
}
