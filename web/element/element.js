// The class of <raft-playground>: what the browser and the scripts of the page call. `lifecycle.js` does the work.

import { parseLink } from "./address.js";
import { OBSERVED, takeOver } from "./attributes.js";
import { Lifecycle } from "./lifecycle.js";
import { fetchShare, missing, steering } from "./program.js";

// The build puts in the version of the page.
const VERSION = "0.0.0";

// Some servers run the modules of a page, and have no elements.
export class RaftPlayground extends (globalThis.HTMLElement ?? Object) {
  static version = VERSION;
  static observedAttributes = OBSERVED;

  #life = new Lifecycle(this);

  /** Is fulfilled when the playground has started. Asking for it starts the playground before the reader comes near. */
  get ready() {
    this.#life.loadAll();
    return this.#life.ready;
  }

  /**
   * A script that listens to what happens needs the whole program.
   * @override
   * @param {string} event
   * @param {EventListenerOrEventListenerObject | null} listener
   * @param {boolean | AddEventListenerOptions} [options]
   */
  addEventListener(event, listener, options) {
    super.addEventListener(event, /** @type {EventListener} */ (listener), options);
    if (String(event).startsWith("raft-")) this.#life.loadAll();
  }

  connectedCallback() {
    takeOver(this);
    this.#life.connected();
  }

  adoptedCallback() {
    this.#life.adopted();
  }

  disconnectedCallback() {
    this.#life.disconnected();
  }

  /**
   * @param {string} name
   * @param {string | null} before
   * @param {string | null} value
   */
  attributeChangedCallback(name, before, value) {
    this.#life.changed(name, before, value);
  }

  play() { this.#life.do((playground) => playground.play()); }
  pause() { this.#life.do((playground) => playground.pause()); }
  step() { this.#life.do((playground) => playground.step()); }
  /** @param {number} us */
  seek(us) {
    if (typeof us !== "number") throw new TypeError("seek(us): us must be a number of microseconds.");
    if (!Number.isFinite(us) || us < 0) throw new RangeError(`seek(us): us must be finite and not negative, and is ${us}.`);
    this.#life.do((playground) => playground.seek(us));
  }
  /** @param {number} server */
  crash(server) {
    const snapshot = this.snapshot();
    steering.checkServer("crash(server)", server, snapshot);
    this.#life.do((playground) => playground.crash(server));
  }
  /** @param {number} server */
  restart(server) {
    const snapshot = this.snapshot();
    steering.checkServer("restart(server)", server, snapshot);
    this.#life.do((playground) => playground.restart(server));
  }
  /**
   * @param {string} key
   * @param {string} value
   */
  write(key, value) {
    const { leader } = this.snapshot();
    steering.checkText("key", key, 1, 64);
    steering.checkText("value", value, 0, 256);
    this.#life.do((playground) => playground.write(key, value));
    return leader !== null;
  }
  /**
   * Only servers of the same group reach each other; a server in no group is alone.
   * @param {number[][]} groups
   */
  partition(groups) {
    const snapshot = this.snapshot();
    steering.checkGroups(groups, snapshot);
    const of = snapshot.servers.map(({ id }) => groups.findIndex((group) => group.includes(id)));
    this.#life.do((playground) => playground.partition(Int32Array.from(of)));
  }
  heal() { this.#life.do((playground) => playground.heal()); }
  /**
   * @param {string} id
   * @param {boolean} on
   */
  setRule(id, on) {
    if (!this.#life.kept) this.#life.running();
    steering.checkRule(id, on);
    this.#life.do((playground) => playground.setRule(id, on));
  }
  /** Begins again, as the attributes say. */
  reset() { this.#life.do((playground) => this.#life.opener.reset(playground)); }
  /**
   * Does what a button with this `command` does.
   * @param {string} words
   */
  async command(words) {
    await this.ready.catch((reason) => {
      this.#life.playground?.report("missing", missing);
      throw reason;
    });
    await steering.run(this.#life, String(words));
  }
  /** @param {string} condition As in a scenario. */
  holds(condition) { return this.ready.then(() => steering.ask(this.#life, "holds", String(condition))); }
  snapshot() { return this.#life.kept?.snapshot ?? this.#life.running().snapshot(); }
  getState() { return this.#life.kept?.code ?? this.#life.running().getState(); }
  /** @param {string} code */
  setState(code) {
    const playground = this.#life.running();
    if (typeof code !== "string") throw new TypeError("setState(code): code must be a string.");
    return playground.setState(parseLink(code).code ?? code);
  }
  /** A link to this moment. */
  shareUrl() {
    if (!this.#life.kept) this.#life.running();
    return steering.link(this, "", this.#life.opener.traceAddress());
  }
  /** The picture of this moment, with the logs. */
  async toSVG() {
    await this.ready;
    return (await fetchShare()).drawing(this, this.#life.running()).svg;
  }
}
