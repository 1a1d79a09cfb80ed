// The commands of buttons and links, such as `--crash-leader` or `--partition=1,2/3,4,5 --write=x=1`.

/** @typedef {import("./lifecycle.js").Lifecycle} Lifecycle */
/** @typedef {import("./element.js").RaftPlayground} Element */

// A command for the leader waits so long for one, in microseconds of the cluster, and looks so often.
const ELECTION_US_MAX = 3_000_000;
const LOOK_US = 20_000;

/**
 * Commands that move time. Those with a second parameter need a value. They give false if the playground shows why they failed.
 * @type {Record<string, (life: Lifecycle, value: string) => unknown>}
 */
const MOVES = {
  play: ({ element }) => element.play(),
  pause: ({ element }) => element.pause(),
  step: ({ element }) => element.step(),
  seek: ({ playground }, time) => playground?.change("at", time),
  reset({ element, opener }) {
    element.reset();
    return opener.done;
  },
  example({ element, opener }, example) {
    // They would count more.
    for (const name of ["at", "puzzle"]) element.removeAttribute(name);
    element.setAttribute("example", example);
    return opener.done;
  },
};

/**
 * Commands that change the cluster. Time runs after them, so that the reader sees what follows.
 * @type {Record<string, (element: Element, value: string) => unknown>}
 */
const CHANGES = {
  crash: (element, servers) => numbers(servers).forEach((server) => element.crash(server)),
  restart: (element, servers) => numbers(servers).forEach((server) => element.restart(server)),
  "crash-leader": async (element) => element.crash(await leader(element)),
  "restart-all": (element) => servers(element).forEach((server) => element.restart(server)),
  partition: (element, groups) => element.partition(groups.split("/").map(numbers)),
  async "isolate-leader"(element) {
    const alone = await leader(element);
    element.partition([servers(element).filter((server) => server !== alone)]);
  },
  heal: (element) => element.heal(),
  write(element, pair) {
    const [, key, value] = /^([^=]*)=(.*)/.exec(pair) ?? [];
    element.write(key, value);
  },
};

class NoLeader extends Error {}

// The events of a jump hide what else happens at the same time.
const afterEvents = () => new Promise((done) => setTimeout(done));

/** @param {string} list As in `1,2` or `S1,S2`. */
const numbers = (list) => list.split(",").map((server) => Number(server.trim().replace(/^s/i, "")));
/** @param {Element} element */
const servers = (element) => element.snapshot().servers.map(({ id }) => id);

/**
 * Lets time pass until a server leads.
 * @param {Element} element
 */
async function leader(element) {
  const { nowUs } = element.snapshot();
  for (let passedUs = LOOK_US; passedUs <= ELECTION_US_MAX; passedUs += LOOK_US) {
    const { leader } = element.snapshot();
    if (leader) return afterEvents().then(() => leader);
    element.seek(nowUs + passedUs);
  }
  element.seek(nowUs);
  throw new NoLeader("No server leads.");
}

/**
 * Carries out commands, one after the other. The first one that fails is shown, and ends them.
 * @param {Lifecycle} life
 * @param {string} words
 */
export async function run(life, words) {
  const commands = words.trim().split(/\s*(?=--[a-z])/);
  life.playground?.report("", "");
  for (const command of commands) {
    let hasFailed = false;
    try {
      const [, name = "", value] = /^--([a-z-]+)(?:=(.+))?$/.exec(command) ?? [];
      const act = [MOVES, CHANGES].find((table) => Object.hasOwn(table, name))?.[name];
      if (act?.length !== (value ? 2 : 1)) throw new TypeError(`"${command}" is no command.`);
      if (name in MOVES) {
        hasFailed = (await MOVES[name](life, value)) === false;
        await afterEvents();
      } else {
        await CHANGES[name](life.element, value);
        life.element.play();
      }
    } catch (reason) {
      life.playground?.report(reason instanceof NoLeader ? "no-leader" : "command", command);
      throw reason;
    }
    if (hasFailed) throw new Error(`"${command}" has failed.`);
  }
}

/**
 * Shows what the address of an article says about one of its playgrounds.
 * @param {Element} element
 * @param {Lifecycle["opener"]} opener
 */
export function openFigure(element, opener) {
  if (opener.link(location.hash)) element.scrollIntoView({ block: "center" });
}
