// Explains to the reader why an element cannot run, and what may help.

import loadingTexts from "texts:loading";

import { LoadError } from "./loader.js";
import { panicTexts } from "./program.js";
import { lastLink, startFresh } from "../full-page/reloads.js";
import { fileTag, wordsOf } from "../words.js";

/**
 * @typedef {object} Failure
 * @property {string[]} lines The explanation for the reader.
 * @property {string} reason The technical cause.
 * @property {{ label: string, onClick: () => void }[]} buttons
 * @property {{ label: string, href: string }} [link]
 */

// The files without which the program cannot start.
const PROGRAM_FILE = /\/(folder|(bindings|styles|texts\.[\w-]+)-\w+)\.js(\?|$)|\.wasm$/;

/**
 * The Content Security Policy directives needed to allow what has been blocked.
 * @type {Set<string>}
 */
const missingDirectives = new Set();
globalThis.document?.addEventListener("securitypolicyviolation", ({ effectiveDirective, blockedURI }) => {
  if (blockedURI === "wasm-eval") {
    missingDirectives.add("script-src 'wasm-unsafe-eval'");
  } else if (PROGRAM_FILE.test(blockedURI)) {
    missingDirectives.add(`${effectiveDirective} ${new URL(blockedURI).origin}`);
  }
});

/**
 * Describes a failed download. If the page's policy has blocked it, this also tells the author in the console.
 * @type {(reason: unknown, lang: string, retry: () => void) => Failure}
 */
export function describeLoadFailure(reason, lang, retry) {
  const words = wordsOf(lang, loadingTexts);
  const needed = [...missingDirectives].map((directive) => `Content-Security-Policy: ${directive}`);
  if (needed.length) console.error(`<raft-playground> is blocked by this page. It needs ${needed.join("; ")}`);

  if (reason instanceof LoadError && reason.isOutdated) {
    return { lines: [words("outdated")], reason: String(reason), buttons: [reloadButton(words("reload"))] };
  }
  const button = { label: words("try_again"), onClick: retry };
  return { lines: [words("not_loaded"), ...needed], reason: String(reason), buttons: [button] };
}

/**
 * Describes a crash. A reload restores the full page's state, and perhaps the fault, so it also offers a way out.
 * @type {(reason: string, lang: string, isPage: boolean) => Failure}
 */
export function describePanic(reason, lang, isPage) {
  const [headline, help, reload, fresh, report] = panicTexts[fileTag(lang)] ?? Object.values(panicTexts)[0];
  const failure = { lines: [headline, help], reason, buttons: [reloadButton(reload)] };
  if (!isPage) return failure;
  failure.buttons.push({ label: fresh, onClick: startFresh });
  return { ...failure, link: { label: report, href: lastLink() } };
}

/** @param {string} label */
const reloadButton = (label) => ({ label, onClick: () => location.reload() });
