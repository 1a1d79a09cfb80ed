// The commands that buttons and links can issue, such as `--crash-leader` or `--partition=1,2/3,4,5 --write=x=1`.
//
// A button's commands form a chain, which `run` executes in order. A command can take a while: `--until=S1 leads` plays
// until its goal is reached. Each playground runs one chain at a time, so a new chain aborts the previous one.
//
// The two tables below map each command's name to its function. `parse` counts the function's parameters: a command
// needs a value exactly if its function has a second parameter.

import { BadPhrase, ask, playUntil } from "./phrases.js";
import { RULES } from "./rules.js";

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */
/** @typedef {import("./element.js").RaftPlayground} Element */

// How long a command waits for a leader, and how often it checks, in simulated microseconds.
const ELECTION_US_MAX = 3_000_000;
const LEADER_CHECK_US = 20_000;

// The next command follows these without a pause, because an animation frame in between would advance time.
const IMMEDIATE_COMMANDS = ["do", "speed", "highlight"];

/**
 * Commands that control playback or choose what is shown. They return false after a failure that the playground has
 * already reported.
 * @type {Record<string, (instance: Lifecycle, value: string) => unknown>}
 */
const CONTROL_COMMANDS = {
  play: ({ element }) => element.play(),
  pause: ({ element }) => element.pause(),
  step: ({ element }) => element.step(),
  seek: ({ playground }, time) => playground?.change("at", time),
  speed: ({ playground }, slowdown) => playground?.change("speed", slowdown),
  highlight: ({ playground }, targets) => playground?.change("highlight", targets),
  until: (instance, goal) => waitForGoal(instance, goal),
  "skip-to"(instance, goal) {
    ask(instance, "skip-to", goal);
    instance.element.pause();
  },
  do(instance, instruction) {
    ask(instance, "do", instruction);
    instance.element.play();
  },
  reset({ element, opener }) {
    element.reset();
    return hasOpened(opener);
  },
  example({ element, opener }, example) {
    // These attributes would override the example.
    for (const name of ["at", "step", "puzzle"]) element.removeAttribute(name);
    element.setAttribute("example", example);
    return hasOpened(opener);
  },
};

/**
 * Commands that change the cluster. Playback resumes afterwards, so that the reader sees the effect.
 * @type {Record<string, (element: Element, value: string) => unknown>}
 */
const CLUSTER_COMMANDS = {
  crash: (element, servers) => parseServers(element, servers).forEach((server) => element.crash(server)),
  restart: (element, servers) => parseServers(element, servers).forEach((server) => element.restart(server)),
  "crash-leader": async (element) => element.crash(await seekToLeader(element)),
  "restart-all": (element) => allServers(element).forEach((server) => element.restart(server)),
  partition: (element, groups) => element.partition(groups.split("/").map((group) => parseServers(element, group))),
  async "isolate-leader"(element) {
    const alone = await seekToLeader(element);
    element.partition([allServers(element).filter((server) => server !== alone)]);
  },
  heal: (element) => element.heal(),
  write(element, pair) {
    const [, key, value] = /^([^=]*)=(.*)/.exec(pair) ?? [];
    element.write(key, value);
  },
  "switch-off": (element, ids) => parseRules(ids).forEach((id) => element.setRule(id, false)),
  "switch-on": (element, ids) => parseRules(ids).forEach((id) => element.setRule(id, true)),
};

/**
 * Per playground: the controller that aborts the running commands, and whether one of them is waiting for a goal.
 * @type {WeakMap<Lifecycle, { controller: AbortController, isWaiting: boolean }>}
 */
const chains = new WeakMap();

class NoLeader extends Error {}

class NoRule extends RangeError {
  /** @param {string} id */
  constructor(id) {
    super(`There is no rule "${id}".`);
    this.id = id;
  }
}

// Yields until the events of a jump in time are out. They would hide anything else that happens at the same time.
const afterEvents = () => new Promise((done) => setTimeout(done));

/**
 * @param {Element} element
 * @param {string} list For example, `1,2`, `S1,S2` or `infra1`.
 */
function parseServers(element, list) {
  return list.split(",").map((word) => parseServer(element, word.trim()));
}

/**
 * @param {Element} element
 * @param {string} word A server's name, or its number with or without an `S`.
 */
function parseServer(element, word) {
  const named = element.snapshot().servers.find(({ name }) => name.toLowerCase() === word.toLowerCase());
  return named?.id ?? Number(word.replace(/^s/i, ""));
}

/** @param {Lifecycle["opener"]} opener */
async function hasOpened(opener) {
  const outcome = await opener.done;
  if (outcome === "abandoned") throw new DOMException("The cluster was replaced.", "AbortError");
  return outcome === "opened";
}

/** @param {Element} element */
const allServers = (element) => element.snapshot().servers.map(({ id }) => id);

/**
 * Throws if any rule is unknown, so that either all of them change or none does.
 * @param {string} list For example, `majority,persist-vote`.
 */
function parseRules(list) {
  const ids = list.split(",").map((id) => id.trim());
  const unknown = ids.find((id) => !RULES.includes(id));
  if (unknown !== undefined) throw new NoRule(unknown);
  return ids;
}

/**
 * Advances time until there is a leader.
 * @param {Element} element
 */
async function seekToLeader(element) {
  const { nowUs } = element.snapshot();
  for (let passedUs = LEADER_CHECK_US; passedUs <= ELECTION_US_MAX; passedUs += LEADER_CHECK_US) {
    const { leader } = element.snapshot();
    if (leader) return afterEvents().then(() => leader);
    element.seek(nowUs + passedUs);
  }
  element.seek(nowUs);
  throw new NoLeader("There is no leader.");
}

/**
 * @param {Lifecycle} instance
 * @param {string} goal
 */
async function waitForGoal(instance, goal) {
  const chain = chains.get(instance);
  if (!chain) return;
  chain.isWaiting = true;
  await playUntil(instance, goal, chain.controller.signal);
  chain.isWaiting = false;
}

/**
 * Aborts the previous call's commands and returns the abort signal for this call.
 * @param {Lifecycle} instance
 */
function takeOver(instance) {
  const before = chains.get(instance);
  const controller = new AbortController();
  chains.set(instance, { controller, isWaiting: false });
  before?.controller.abort();
  // If a trace has been opened since, there is no goal left to cancel.
  if (before?.isWaiting && !instance.opener.hasTrace) ask(instance, "forget", "");
  return controller.signal;
}

/**
 * Runs commands in order. The first failure is shown and aborts the rest; a later call also aborts them.
 * @param {Lifecycle} instance
 * @param {string} words
 */
export async function run(instance, words) {
  const commands = words.trim().split(/\s*(?=--[a-z])/);
  const signal = takeOver(instance);
  // Clear the previous chain's failure.
  instance.playground?.report("", "");
  // Everything up to the last skip happens at once, so that the reader sees none of it.
  const lastSkip = commands.findLastIndex((command) => command.startsWith("--skip-to="));

  for (const [nth, command] of commands.entries()) {
    const isUnseen = nth < lastSkip;
    if (isUnseen && command === "--reset" && instance.opener.rewind()) continue;
    signal.throwIfAborted();

    let result;
    try {
      const { name, value } = parse(command);
      if (name in CONTROL_COMMANDS) {
        result = CONTROL_COMMANDS[name](instance, value);
        if (!isUnseen || result instanceof Promise) result = await result;
        if (!isUnseen && !IMMEDIATE_COMMANDS.includes(name)) await afterEvents();
      } else {
        await CLUSTER_COMMANDS[name](instance.element, value);
        instance.element.play();
      }
    } catch (reason) {
      showFailure(instance, command, reason);
      throw reason;
    }
    if (result === false) throw new Error(`"${command}" failed.`);
  }
}

/** @param {string} command For example, `--heal` or `--crash=2`. */
function parse(command) {
  const [, name = "", value] = /^--([a-z-]+)(?:=(.+))?$/.exec(command) ?? [];
  const table = [CONTROL_COMMANDS, CLUSTER_COMMANDS].find((table) => Object.hasOwn(table, name));
  const needsValue = table?.[name].length === 2;
  if (!table || needsValue !== Boolean(value)) throw new TypeError(`"${command}" is not a command.`);
  return { name, value };
}

/** @type {(instance: Lifecycle, command: string, reason: unknown) => void} */
function showFailure({ playground }, command, reason) {
  const isAborted = reason instanceof DOMException && reason.name === "AbortError";
  if (isAborted || reason instanceof BadPhrase) return;
  if (reason instanceof NoRule) playground?.report("rule", reason.id);
  else playground?.report(reason instanceof NoLeader ? "no-leader" : "command", command);
}
