// DOM helpers for the tutorial's scripts. The tutorial is a series of scenes: each `.scene` holds a text, a figure and
// an exercise. Sentences that a script shows are `<span>`s in the article's `<template>`s.

/** @typedef {import("../npm/index.js").RaftPlaygroundElement} Playground */

/**
 * @param {ParentNode | null | undefined} root
 * @param {string} selector
 */
export const queryAll = (root, selector) =>
  /** @type {HTMLElement[]} */ ([...(root?.querySelectorAll(selector) ?? [])]);

/**
 * The scene that contains an element.
 * @param {EventTarget | null} part
 */
export const sceneOf = (part) => (part instanceof Element ? part.closest(".scene") : null);

/** @param {Element} part */
export const playgroundOf = (part) => sceneOf(part)?.querySelector("raft-playground");

/**
 * A scene's ▸ buttons and guesses, in reading order. A guess comes after a button in its question, and before one in
 * its explanation.
 * @param {Element | null} scene
 */
export const stepsOf = (scene) =>
  queryAll(scene, "[commandfor], legend + button").map((button) =>
    button.hasAttribute("commandfor") ? button : /** @type {HTMLElement} */ (button.parentElement),
  );

/** @param {HTMLElement} step */
export const isGuess = (step) => "run" in step.dataset;

/** @param {HTMLElement} step */
export const commandsOf = (step) => step.dataset.run ?? step.getAttribute("command") ?? "";

/**
 * Commands that reach the same result at once.
 * @param {string} commands
 */
export const withoutPlayback = (commands) => commands.replaceAll("--until=", "--skip-to=");

/**
 * The sentences in a `<template>`.
 * @param {Element | null} template
 */
export const sentencesOf = (template) =>
  queryAll(template instanceof HTMLTemplateElement ? template.content : null, "span");

/**
 * Fills in a sentence's `{name}` placeholders.
 * @param {Element | undefined} sentence
 * @param {Record<string, unknown>} values
 */
export const fillPlaceholders = (sentence, values) =>
  sentence?.textContent?.replace(/\{(\w+)\}/g, (_, name) => String(values[name] ?? "")) ?? "";

/**
 * Evaluates each element's `data-if` condition against the playground's cluster.
 * @param {Playground} playground
 * @param {HTMLElement[]} parts
 */
export const evaluateConditions = (playground, parts) =>
  Promise.all(parts.map(({ dataset }) => playground.holds(dataset.if ?? "")));

/** @param {string[]} names */
export const joinNames = (names) => names.join(document.documentElement.lang.startsWith("zh") ? "、" : ", ");
