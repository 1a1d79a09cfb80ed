// Validates the arguments of the element's methods.

import { RULES } from "./rules.js";

/**
 * @param {string} id
 * @param {boolean} on
 */
export function checkRule(id, on) {
  if (typeof id !== "string" || typeof on !== "boolean") {
    throw new TypeError("setRule(id, on): id must be a string and on must be a boolean.");
  }
  if (!RULES.includes(id)) {
    throw new RangeError(`setRule(id, on): there is no rule "${id}". Valid rules: ${RULES.join(", ")}.`);
  }
}

/**
 * @param {string} name Which argument of `write` this is: "key" or "value".
 * @param {string} text
 * @param {number} lengthMin
 * @param {number} lengthMax
 */
export function checkText(name, text, lengthMin, lengthMax) {
  if (typeof text !== "string") throw new TypeError(`write(key, value): ${name} must be a string.`);
  if (text.length < lengthMin || text.length > lengthMax) {
    throw new RangeError(
      `write(key, value): ${name} must have ${lengthMin} to ${lengthMax} characters, and has ${text.length}.`,
    );
  }
}

/**
 * @param {string} call The method's signature for the error message, such as `crash(server)`.
 * @param {number} server
 * @param {import("../web.js").Snapshot} snapshot
 */
export function checkServer(call, server, { servers: { length } }) {
  if (!Number.isInteger(server)) throw new TypeError(`${call}: each server must be a whole number.`);
  if (server < 1 || server > length) {
    throw new RangeError(`${call}: there is no server ${server}; servers are numbered from 1 to ${length}.`);
  }
}

/**
 * @param {number[][]} groups
 * @param {import("../web.js").Snapshot} snapshot
 */
export function checkGroups(groups, snapshot) {
  if (!Array.isArray(groups) || !groups.every(Array.isArray)) {
    throw new TypeError("partition(groups): groups must be lists of servers, as in [[1, 2], [3, 4, 5]].");
  }
  const servers = groups.flat();
  for (const server of servers) checkServer("partition(groups)", server, snapshot);
  const duplicate = servers.find((server, index) => servers.indexOf(server) !== index);
  if (duplicate) throw new RangeError(`partition(groups): server ${duplicate} is in two groups.`);
}
