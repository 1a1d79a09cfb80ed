// The commands that change the cluster, such as `--crash=2` or `--isolate-leader`. `commands.js` parses and runs them.

import { SUMMARY } from "./summary.js";
import { RULES } from "./rules.js";

/** @typedef {import("../element.js").RaftPlayground} Element */

// How long a command waits for a leader, and how often it checks, in simulated microseconds.
const ELECTION_US_MAX = 3_000_000;
const LEADER_CHECK_US = 20_000;
const COMMA = /[,，、]/;

/**
 * Each command's function. A second parameter means that the command needs a value, which is the text after its `=`.
 * @type {Record<string, (element: Element, value: string) => unknown>}
 */
export const CLUSTER_COMMANDS = {
  crash: (element, servers) => parseServers(element, servers).forEach((server) => element.crash(server)),
  restart: (element, servers) => parseServers(element, servers).forEach((server) => element.restart(server)),
  "crash-leader": async (element) => element.crash(await seekToLeader(element)),
  "restart-all": (element) => allServers(element).forEach((server) => element.restart(server)),
  partition: (element, groups) => element.partition(parseGroups(element, groups)),
  async "isolate-leader"(element) {
    const isolated = await seekToLeader(element);
    // A server that is in no group can reach nobody.
    element.partition([allServers(element).filter((server) => server !== isolated)]);
  },
  heal: (element) => element.heal(),
  write(element, pair) {
    const [, key, value] = /^([^=]*)=(.*)/.exec(pair) ?? [];
    element.write(key, value);
  },
  "switch-off": (element, ids) => parseRules(ids).forEach((id) => element.setRule(id, false)),
  "switch-on": (element, ids) => parseRules(ids).forEach((id) => element.setRule(id, true)),
};

export class NoLeader extends Error {}

/** A command refers to something that does not exist. */
export class NotFound extends RangeError {
  /**
   * @param {"rule" | "server" | "step"} kind
   * @param {string} given
   */
  constructor(kind, given) {
    super(`There is no ${kind} "${given}".`);
    this.kind = kind;
    this.given = given;
  }
}

/** Waits until the events of a jump in time have been dispatched, so that they don't hide the next command's events. */
export const waitForEvents = () => new Promise((done) => setTimeout(done));

/**
 * @param {Element} element
 * @param {string} list For example, `1,2`, `S1,S2` or `infra1`.
 */
function parseServers(element, list) {
  return list.split(COMMA).map((word) => parseServer(element, word.trim()));
}

/**
 * @param {Element} element
 * @param {string} text For example, `1,2/3`. A name can contain a slash too, as in `eu/a,eu/b/us/a`.
 */
function parseGroups(element, text) {
  /** @type {number[][]} */
  const groups = [[]];
  for (const item of text.split(COMMA)) {
    const parts = item.split("/");
    while (parts.length > 0) {
      // The longest name wins.
      let count = parts.length;
      while (count > 1 && !findServer(element, parts.slice(0, count).join("/").trim())) count--;
      groups.at(-1)?.push(parseServer(element, parts.splice(0, count).join("/").trim()));
      if (parts.length > 0) groups.push([]);
    }
  }
  return groups;
}

/** @type {(element: Element, word: string) => number} */
function parseServer(element, word) {
  const server = findServer(element, word);
  if (!server) throw new NotFound("server", word);
  return server.id;
}

/**
 * @param {Element} element
 * @param {string} word A server's name, or its number with or without an `S`.
 */
function findServer(element, word) {
  const { servers } = element[SUMMARY]();
  const named = servers.find(({ name }) => name.toLowerCase() === word.toLowerCase());
  return named ?? servers.find(({ id }) => id === Number(word.replace(/^s/i, "")));
}

/** @param {Element} element */
const allServers = (element) => element[SUMMARY]().servers.map(({ id }) => id);

/**
 * Throws if any rule is unknown, so that either all of them change or none does.
 * @param {string} list For example, `majority,persist-vote`.
 */
function parseRules(list) {
  const ids = list.split(",").map((id) => id.trim());
  const unknown = ids.find((id) => !RULES.includes(id));
  if (unknown !== undefined) throw new NotFound("rule", unknown);
  return ids;
}

/**
 * Advances time until there is a leader, and returns its ID. If none is elected in time, rewinds and throws `NoLeader`.
 * @param {Element} element
 */
async function seekToLeader(element) {
  const { nowUs } = element[SUMMARY]();
  for (let passedUs = 0; passedUs <= ELECTION_US_MAX; passedUs += LEADER_CHECK_US) {
    if (passedUs > 0) element.seek(nowUs + passedUs);
    const { leader } = element[SUMMARY]();
    if (leader) return waitForEvents().then(() => leader);
  }
  element.seek(nowUs);
  throw new NoLeader("There is no leader.");
}
