// Declares the element's attributes, and what happens when each of them changes.
//
// A handler receives the element's `Lifecycle`. Its `playground` is the running WebAssembly program, and its `opener`
// loads "content": an example, a puzzle, a scenario, a recording or a trace.

import { LINK_ATTRIBUTES, linkInAttributes } from "../opening/link-parser.js";
import { readStart } from "../opening/start.js";
import { updateTheme } from "../host/theme.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */
/** @typedef {(instance: Lifecycle, name: string, value: string | null) => void} Handler */

/**
 * @typedef {object} Attribute
 * @property {string} [property] The property that reflects it.
 * @property {boolean} [isBoolean] Only its presence counts.
 * @property {boolean} [isOption] The program receives its text at the start.
 * @property {boolean} [choosesHistory] It decides which history, or which moment of it, is shown.
 * @property {boolean} [restarts] Setting the same value again counts as a change.
 * @property {Handler} [onChange] Applies a change to a running playground.
 * @property {Handler} [onEarlyChange] Applies a change before the playground has started.
 */

// An attribute that configures a new cluster.
const CLUSTER = { isOption: true, choosesHistory: true, onChange: startNewCluster };
// An attribute that names content to open.
const CONTENT = { choosesHistory: true, onChange: reopen };
// An attribute that only changes the display.
const APPEARANCE = { isOption: true, onChange: passValue };

/** @type {Record<string, Attribute>} */
export const ATTRIBUTES = {
  seed: { property: "seed", ...CLUSTER },
  nodes: { property: "nodes", ...CLUSTER, onChange: changeServers },
  zones: { property: "zones", ...CLUSTER, onChange: changeServers },
  "election-timeout": { property: "electionTimeout", ...CLUSTER },
  "writes-per-second": { property: "writesPerSecond", ...CLUSTER },

  state: { property: "state", ...CONTENT, isOption: true },
  example: { property: "example", ...CONTENT, restarts: true },
  puzzle: { property: "puzzle", ...CONTENT, restarts: true },
  scenario: { property: "scenario", ...CONTENT },
  src: { property: "src", ...CONTENT },
  trace: { property: "trace", ...CONTENT },
  step: { property: "step", choosesHistory: true, onChange: goToStep },
  at: { property: "at", choosesHistory: true, onChange: goToRequestedMoment },

  speed: { property: "speed", ...APPEARANCE },
  show: { property: "show", ...APPEARANCE },
  layers: { property: "layers", ...APPEARANCE },
  names: { property: "names", ...APPEARANCE, onChange: changeNames },
  highlight: { property: "highlight", ...APPEARANCE, onChange: changeHighlight },
  theme: { property: "theme", ...APPEARANCE, onChange: updateTheme },
  // No `property`, because every HTML element already has `lang`.
  lang: { ...APPEARANCE, onChange: changeLanguage },

  readonly: { property: "readOnly", isBoolean: true, onChange: passPresence },
  "failure-table": { property: "failureTable", isBoolean: true, onChange: passPresence },
  autoplay: { property: "autoplay", isBoolean: true },
  "full-page": { isBoolean: true },
  loading: { property: "loading", onEarlyChange: startIfEager },
};

/**
 * The names of the attributes that have any of these fields.
 * @param {(keyof Attribute)[]} fields
 */
export function attributesWith(...fields) {
  return Object.keys(ATTRIBUTES).filter((name) => fields.some((field) => ATTRIBUTES[name][field]));
}

/** @type {Handler} */
function passValue({ playground }, name, value) {
  // An empty value restores the default.
  playground?.change(name, value ?? "");
}

/** @type {Handler} */
function passPresence({ playground }, name, value) {
  playground?.change(name, String(value !== null));
}

/** @type {Handler} */
function startNewCluster(instance, name, value) {
  const { playsOpening } = instance.options();
  const change = (/** @type {import("../web.js").Playground} */ playground) => {
    if (playground.change(name, value ?? "") && playsOpening) playground.startOpening();
  };
  // The new cluster replaces any content that is still loading. But before the element is ready, the content wins, as
  // it would if both attributes had been in the HTML.
  if (instance.hasStarted) {
    instance.enqueue("replacement", (playground) => {
      instance.opener.cancel();
      change(playground);
    });
  } else if (instance.playground) {
    change(instance.playground);
  }
  goToRequestedMoment(instance);
}

/** @param {Lifecycle} instance */
function changeServers(instance) {
  const { element } = instance;
  // Zones override the number of servers.
  const name = element.getAttribute("zones")?.trim() ? "zones" : "nodes";
  startNewCluster(instance, name, element.getAttribute(name));
}

/** @type {Handler} */
function reopen(instance, name) {
  instance.reset(LINK_ATTRIBUTES.includes(name) ? linkInAttributes(instance.element) : undefined);
}

/** @type {Handler} */
function changeNames(instance, name, value) {
  passValue(instance, name, value);
  if (instance.element.hasAttribute("highlight")) updateHighlight(instance);
}

/** @param {Lifecycle} instance */
function changeHighlight(instance) {
  // Clear any complaint about the previous value.
  instance.playground?.report("", "");
  updateHighlight(instance);
}

/** @param {Lifecycle} instance */
function updateHighlight(instance) {
  // Content that is still loading will get the highlight once its servers' names are known.
  if (!instance.amendRequest()) instance.enqueue("action", () => instance.opener.applyHighlight());
}

/** @type {Handler} */
function goToStep(instance, name, value) {
  if (!instance.amendRequest()) instance.enqueue("action", (playground) => playground.change(name, value || "1"));
}

/**
 * Goes to the moment that the attributes `step` and `at` name.
 * @param {Lifecycle} instance
 */
function goToRequestedMoment(instance) {
  const { element, opener } = instance;
  const start = readStart(element);
  if (!instance.amendRequest()) instance.enqueue("action", () => opener.goToStart(start));
}

/** @type {Handler} */
function changeLanguage(instance, name, value) {
  passValue(instance, name, value ?? instance.options().languages[0]);
}

/** @param {Lifecycle} instance */
function startIfEager(instance) {
  if (instance.element.isConnected && instance.isEager) instance.start();
}
