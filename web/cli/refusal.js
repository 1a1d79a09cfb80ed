// What the command tells its user when it cannot do something, and how it then exits.

import { words } from "./words.js";

export const FAILED = 1;
export const WRONG_USAGE = 2;
export const TOO_LARGE = 2;

/** @type {Record<string, string>} */
const SYSTEM_ERRORS = {
  ENOENT: "no_such_file",
  EACCES: "no_permission",
  EPERM: "no_permission",
  EISDIR: "is_folder",
  ENOTDIR: "not_a_folder",
  EEXIST: "not_a_folder",
};

export class Refusal extends Error {
  /**
   * @param {string} message
   * @param {number} exitCode
   */
  constructor(message, exitCode = FAILED) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** @param {unknown} reason */
export const asRefusal = (reason) =>
  reason instanceof Refusal ? reason : new Refusal(words("unexpected", describe(reason) ?? String(reason)));

/** @param {Refusal} refusal */
export function report({ message, exitCode }) {
  console.error(message);
  process.exitCode = exitCode;
}

/**
 * Why a file could not be read or written, without Node's codes and our temporary names.
 * @param {unknown} reason
 */
export function describe(reason) {
  const { code = "", message } = /** @type {NodeJS.ErrnoException} */ (reason);
  return code in SYSTEM_ERRORS ? words(SYSTEM_ERRORS[code]) : message;
}
