// The <raft-playground> class: the interface for the browser and the page's scripts. `lifecycle.js` does the work.
//
// The "playground" is the WebAssembly program behind the element. It starts lazily, and until `ready` resolves, the
// synchronous methods throw. An element that was removed from the document keeps a `detachedState`: queries read that
// state, and all other calls wait until the element is reattached. They also wait while new content loads.

import { checkGroups, checkRule, checkServer, checkText } from "./api/arguments.js";
import { attributesWith } from "./api/attributes.js";
import { VERSION } from "./built.js";
import { makeFile } from "./sharing/clips.js";
import { replacesContent, runCommands } from "./api/commands.js";
import { CLICK } from "./api/methods.js";
import { Lifecycle } from "./lifecycle.js";
import { parseLink } from "./opening/link-parser.js";
import { currentLink } from "./sharing/links.js";
import { ask } from "./api/phrases.js";
import { upgradeProperties } from "./api/properties.js";
import { SUMMARY } from "./api/summary.js";
import { warnAboutTypos } from "./api/spelling.js";

const KEY_LENGTH_MAX = 64;
const VALUE_LENGTH_MAX = 256;

// Server-side rendering runs this module without `HTMLElement`.
export class RaftPlayground extends (globalThis.HTMLElement ?? Object) {
  static version = VERSION;
  static observedAttributes = attributesWith("onChange", "onEarlyChange");

  #lifecycle = new Lifecycle(this);

  /** Resolves once the playground has started. Reading it starts the playground even if it is far off screen. */
  get ready() {
    this.#lifecycle.requestStart();
    return this.#lifecycle.ready;
  }

  /**
   * Listening for a `raft-` event starts the playground.
   * @override
   * @param {string} event
   * @param {EventListenerOrEventListenerObject | null} listener
   * @param {boolean | AddEventListenerOptions} [options]
   */
  addEventListener(event, listener, options) {
    super.addEventListener(event, /** @type {EventListener} */ (listener), options);
    if (String(event).startsWith("raft-")) this.#lifecycle.requestStart();
  }

  connectedCallback() {
    upgradeProperties(this);
    warnAboutTypos(this);
    this.#lifecycle.onConnected();
  }

  disconnectedCallback() {
    this.#lifecycle.onDisconnected();
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} value
   */
  attributeChangedCallback(name, before, value) {
    this.#lifecycle.onAttributeChanged(name, before, value);
  }

  play() {
    this.#act((playground) => playground.play());
  }

  pause() {
    this.#act((playground) => playground.pause());
  }

  step() {
    this.#act((playground) => playground.step());
  }

  /** @param {number} us */
  seek(us) {
    if (typeof us !== "number") throw new TypeError("seek(us): us must be a number of microseconds.");
    if (!Number.isFinite(us) || us < 0) {
      throw new RangeError(`seek(us): us must be finite and non-negative, but got ${us}.`);
    }
    this.#act((playground) => playground.seek(us));
  }

  /** @param {number} server */
  crash(server) {
    this.#act((playground) => {
      checkServer("crash(server)", server, playground.summary());
      playground.crash(server);
    });
  }

  /** @param {number} server */
  restart(server) {
    this.#act((playground) => {
      checkServer("restart(server)", server, playground.summary());
      playground.restart(server);
    });
  }

  /**
   * Submits a client's write. Returns whether the cluster has a leader at this moment.
   * @param {string} key
   * @param {string} value
   */
  write(key, value) {
    const { leader } = this[SUMMARY]();
    checkText("key", key, 1, KEY_LENGTH_MAX);
    checkText("value", value, 0, VALUE_LENGTH_MAX);
    this.#act((playground) => playground.write(key, value));
    return leader !== null && !this.#lifecycle.opener.isLoading;
  }

  /**
   * Only servers in the same group can reach each other; a server in no group is isolated.
   * @param {number[][]} groups
   */
  partition(groups) {
    this.#act((playground) => {
      const snapshot = playground.summary();
      checkGroups(groups, snapshot);
      // The index of each server's group, or -1 for an isolated server.
      const groupOfServer = snapshot.servers.map(({ id }) => groups.findIndex((group) => group.includes(id)));
      playground.partition(Int32Array.from(groupOfServer));
    });
  }

  heal() {
    this.#act((playground) => playground.heal());
  }

  /**
   * Switches one of Raft's rules on or off.
   * @param {string} id
   * @param {boolean} on
   */
  setRule(id, on) {
    this.#lifecycle.requireStart();
    checkRule(id, on);
    this.#act((playground) => playground.setRule(id, on));
  }

  /** Restarts from the state that the attributes describe. */
  reset() {
    this.#lifecycle.requireStart();
    this.#lifecycle.reset();
  }

  /**
   * Runs commands, as a button with this `command` attribute would.
   * @param {string} words
   * @param {unknown} [source] Only for `invokers.js`.
   */
  async command(words, source) {
    const lifecycle = this.#lifecycle;
    // Commands need a ready element, so they cannot be what a removed one opens first.
    const kind = lifecycle.isReady && replacesContent(String(words)) ? "replacement" : "action";
    await lifecycle.resultOf(kind, () => runCommands(lifecycle, String(words), source === CLICK));
  }

  /**
   * Resolves to whether a condition is true at this moment.
   * @param {string} condition in the scenario language, such as "S2 is down"
   */
  holds(condition) {
    return this.#lifecycle.resultOf("question", () => ask(this.#lifecycle, "holds", String(condition)));
  }

  /** The cluster's current state as a plain object. It is unrelated to Raft's log snapshots. */
  snapshot() {
    return this.#lifecycle.detachedState?.snapshot ?? this.#lifecycle.requirePlayground().snapshot();
  }

  [SUMMARY]() {
    return this.#lifecycle.detachedState?.snapshot ?? this.#lifecycle.requirePlayground().summary();
  }

  /** Encodes the history and the current moment as a string, the `code` that `setState` takes. */
  getState() {
    return this.#lifecycle.detachedState?.code ?? this.#lifecycle.requirePlayground().getState();
  }

  /**
   * Restores a state, and cancels whatever is still being opened.
   * @param {string} code a result of `getState`, or a link that contains one
   */
  setState(code) {
    const playground = this.#lifecycle.requirePlayground();
    if (typeof code !== "string") throw new TypeError("setState(code): code must be a string.");
    const { calls, opener } = this.#lifecycle;
    calls.drop();
    opener.cancel();
    try {
      return playground.setState(parseLink(code).code ?? code);
    } finally {
      calls.flush();
    }
  }

  /** A link to this moment, or to the open trace. */
  shareUrl() {
    this.#lifecycle.requireStart();
    return currentLink(this.#lifecycle, "");
  }

  /** An SVG image of this moment, including the logs. */
  toSVG() {
    return this.#lifecycle.resultOf("question", (playground) => playground.svg(/* isSlide */ false));
  }

  /**
   * An animated GIF of the open example, or else of the last action and its consequences.
   * @param {import("./web.js").ClipOptions} [options]
   */
  toGIF(options) {
    return makeFile(this.#lifecycle, "toGIF", options);
  }

  /**
   * The same stretch of history as `toGIF`, as numbered stills.
   * @param {import("./web.js").ClipOptions} [options]
   */
  toStrip(options) {
    return makeFile(this.#lifecycle, "toStrip", options);
  }

  /** @param {(playground: import("./web.js").Playground) => void} run */
  #act(run) {
    this.#lifecycle.requireStart();
    this.#lifecycle.enqueue("action", run, (reason) => {
      console.warn(`<raft-playground> A call had no effect. ${reason.message}`, this);
    });
  }
}
