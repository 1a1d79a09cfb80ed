// The commands that buttons and links can issue, such as `--crash-leader` or `--partition=1,2/3,4,5 --write=x=1`.
//
// A button's commands form a chain, which `runCommands` executes in order. A command can take a while:
// `--until=S1 leads` plays until its goal is reached. A playground runs one chain at a time, so a new chain aborts the
// previous one.
//
// `--skip-to=S1 leads` jumps to its goal instead. The commands before the last skip are "hidden": they only set the
// scene, so they avoid `await` where they can, to keep the browser from drawing a frame in between.
//
// An `instance` is the state of one `<raft-playground>` element: its `playground` is the WebAssembly program, and its
// `opener` loads examples. `ask` passes an instruction or a condition in the scenario language to the program.
//
// `CONTROL_COMMANDS` and `CLUSTER_COMMANDS` map each command's name to its function. `parseCommand` counts the
// function's parameters: a command takes a value exactly if its function has a second parameter.

import { CLUSTER_COMMANDS, NoLeader, NotFound, waitForEvents } from "./cluster-commands.js";
import { BadPhrase, ask, playUntil } from "./phrases.js";

/** @typedef {import("../lifecycle.js").Lifecycle} Lifecycle */

// The next command follows these without a pause, because an animation frame in between would advance time.
const IMMEDIATE_COMMANDS = ["do", "speed", "highlight"];
// These also work without their value.
const OPTIONAL_VALUE = ["step"];
// A command whose value is in the scenario language, and so far ends inside quotes.
const OPEN_QUOTE = /^--(do|until|skip-to)=([^"]*"[^"]*")*[^"]*"[^"]*$/;

/**
 * Commands that control playback or choose what is shown. They return false after a failure that the playground has
 * already reported.
 * @type {Record<string, (instance: Lifecycle, value: string) => unknown>}
 */
const CONTROL_COMMANDS = {
  play: ({ element }) => element.play(),
  pause: ({ element }) => element.pause(),
  step: (instance, number) => (number ? goToStep(instance, number) : instance.element.step()),
  seek: ({ playground }, time) => playground?.change("at", time),
  speed: ({ playground }, slowdown) => playground?.change("speed", slowdown),
  highlight: ({ playground }, targets) => playground?.change("highlight", targets),
  async until(instance, goal) {
    const chain = chains.get(instance);
    if (!chain) return;
    chain.isPlayingUntil = true;
    await playUntil(instance, goal, chain.controller.signal);
    chain.isPlayingUntil = false;
  },
  "skip-to"(instance, goal) {
    ask(instance, "skip-to", goal);
    instance.element.pause();
  },
  do(instance, instruction) {
    ask(instance, "do", instruction);
    instance.playground?.resume();
  },
  reset({ element, opener }) {
    element.reset();
    return waitUntilOpened(opener);
  },
  example({ element, opener }, example) {
    // These attributes would override the example.
    for (const name of ["at", "step", "puzzle"]) element.removeAttribute(name);
    element.setAttribute("example", example);
    return waitUntilOpened(opener);
  },
};

/**
 * Per playground: the controller that aborts the running commands, and whether they have got to an `--until`.
 * @type {WeakMap<Lifecycle, { controller: AbortController, isPlayingUntil: boolean }>}
 */
const chains = new WeakMap();

/**
 * Runs commands in order. The first failure is shown and aborts the rest; a later call also aborts them.
 * @param {Lifecycle} instance
 * @param {string} commandLine For example, `--reset --until=S1 leads --crash=1`.
 * @param {boolean} isClicked Whether the reader has asked for the commands, which makes them the reader's work.
 */
export async function runCommands(instance, commandLine, isClicked) {
  const commands = splitCommands(commandLine);
  const signal = startChain(instance);
  // Clear the previous chain's failure.
  instance.playground?.report("", "");
  const lastSkip = commands.findLastIndex((command) => command.startsWith("--skip-to="));

  for (const [nth, command] of commands.entries()) {
    const isHidden = nth < lastSkip;
    // The element may have been removed or given other content since the previous command.
    const canRun = () => instance.calls.isIdle || (instance.calls.canReplace && replacesContent(command));
    while (!canRun()) await instance.resultOf("action", () => {});
    signal.throwIfAborted();

    let result;
    try {
      const parsed = parseCommand(command);
      if (!parsed) throw new TypeError(`"${command}" is not a command.`);
      const { name, value } = parsed;
      if (!isHidden && opensPassage(commands.slice(nth))) {
        // Nothing is awaited, so the program gets the goal before it has drawn the instructions' result.
        ask(instance, "do-and-play", value);
        instance.playground?.resume();
      } else if (name in CONTROL_COMMANDS) {
        result = CONTROL_COMMANDS[name](instance, value);
        if (!isHidden) {
          result = await result;
          if (!IMMEDIATE_COMMANDS.includes(name)) await waitForEvents();
        } else if (result instanceof Promise) {
          // A hidden command is awaited only if it is really asynchronous.
          result = await result;
        }
      } else {
        await CLUSTER_COMMANDS[name](instance.element, value);
        // Let the reader see the effect.
        instance.playground?.resume();
      }
    } catch (reason) {
      showFailure(instance, command, reason);
      throw reason;
    } finally {
      if (isClicked && !signal.aborted) instance.playground?.claimChanges();
    }
    if (result === false) throw new Error(`"${command}" failed.`);
  }
}

/**
 * Aborts the commands that are still running.
 * @param {Lifecycle} instance
 */
export function abortCommands(instance) {
  chains.get(instance)?.controller.abort();
}

/**
 * A goal is lost with its playground. Other commands go on when the element is added back.
 * @param {Lifecycle} instance
 */
export function abortPlayingUntil(instance) {
  if (chains.get(instance)?.isPlayingUntil) abortCommands(instance);
}

/**
 * Whether a text begins with one of our commands. A page's other buttons and links can look much like ours.
 * @param {string} text
 */
export const beginsWithCommand = (text) => Boolean(parseCommand(splitCommands(text)[0]));

/** @param {string} commandLine Only its first command counts. */
export const replacesContent = (commandLine) => /^\s*--(reset|example)\b/.test(commandLine);

/**
 * A value can contain spaces, so this splits only before the next `--name`.
 * @param {string} commandLine
 */
function splitCommands(commandLine) {
  const [first, ...pieces] = commandLine.trim().split(/(?=--[a-z])/);
  const commands = [first];
  for (const piece of pieces) {
    const last = commands.length - 1;
    if (continuesValue(commands[last], piece)) commands[last] += piece;
    else commands.push(piece);
  }
  return commands.map((command) => command.trimEnd());
}

/**
 * Whether a piece that looks like a command is data, as in `--write=mode=--fast`. After a space, it is a typo instead.
 * @type {(command: string, piece: string) => boolean}
 */
function continuesValue(command, piece) {
  const isInWord = command.includes("=") && command === command.trimEnd();
  return OPEN_QUOTE.test(command) || (isInWord && !parseCommand(piece.trimEnd()));
}

/**
 * Whether commands begin with instructions that lead straight to an `--until`, which then shows them one by one.
 * @param {string[]} commands
 */
function opensPassage(commands) {
  const afterInstructions = commands.findIndex((command) => !command.startsWith("--do="));
  return afterInstructions > 0 && commands[afterInstructions].startsWith("--until=");
}

/**
 * A command's name and value, or undefined if the name is unknown, or the value is missing or unexpected.
 * @param {string} command For example, `--heal` or `--crash=2`.
 */
function parseCommand(command) {
  const [, name = "", value] = /^--([a-z-]+)(?:=(.+))?$/.exec(command) ?? [];
  const table = [CONTROL_COMMANDS, CLUSTER_COMMANDS].find((commands) => Object.hasOwn(commands, name));
  const takesValue = table?.[name].length === 2;
  const isComplete = takesValue === Boolean(value) || OPTIONAL_VALUE.includes(name);
  return table && isComplete ? { name, value } : undefined;
}

/**
 * Goes to a caption of the author's example or scenario, and first reopens that if the reader has left it.
 * @param {Lifecycle} instance
 * @param {string} number
 */
function goToStep({ element, opener, playground }, number) {
  const go = () => {
    if (!playground?.summary().example) throw new NotFound("step", number);
    return playground.change("step", number);
  };
  if (!opener.hasLeftExample) return go();
  element.reset();
  return waitUntilOpened(opener).then((hasOpened) => hasOpened && go());
}

/**
 * Aborts the previous call's commands and returns the abort signal for this call.
 * @param {Lifecycle} instance
 */
function startChain(instance) {
  abortCommands(instance);
  const controller = new AbortController();
  chains.set(instance, { controller, isPlayingUntil: false });
  // This cancels the goal of an unfinished `--until`, and ends any waiting for the reader. A trace has neither.
  if (!instance.opener.hasTrace) ask(instance, "forget", "");
  return controller.signal;
}

/**
 * Waits for the requested content, and returns whether it opened. Throws if something else was opened instead.
 * @param {Lifecycle["opener"]} opener
 */
async function waitUntilOpened(opener) {
  const outcome = await opener.outcome;
  if (outcome === "abandoned") throw new DOMException("The cluster was replaced.", "AbortError");
  return outcome === "opened";
}

/**
 * Shows why a command failed. An abort is no failure, and the playground has already shown a `BadPhrase`.
 * @type {(instance: Lifecycle, command: string, reason: unknown) => void}
 */
function showFailure({ playground }, command, reason) {
  const isAborted = reason instanceof DOMException && reason.name === "AbortError";
  if (isAborted || reason instanceof BadPhrase) return;
  if (reason instanceof NotFound) playground?.report(reason.kind, reason.given);
  else playground?.report(reason instanceof NoLeader ? "no-leader" : "command", command);
}
