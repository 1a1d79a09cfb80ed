// The settings of an experiment: their sliders, and the attributes that set them.
//
// A control with "stops", the values that it can take, is a slider. Any other is a switch, whose value is 0 or 1.

import { html } from "../element/dom.js";
import { formatCount, formatTime } from "./numbers.js";

/** @import { Control, Settings, Words } from "./types.js" */

/**
 * The attribute that sets a control: `timeout-min` for `timeoutMin`.
 * @param {Control} control
 */
export const attributeOf = ({ name }) => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

export class Controls {
  /**
   * Replaced on every change, so that a run can keep a reference to its settings.
   * @type {Settings}
   */
  settings;
  /** @type {HTMLElement[]} */
  elements;
  #controls;
  #onChange;
  /**
   * One function for each input, which makes it show the current settings.
   * @type {(() => void)[]}
   */
  #updates = [];

  /**
   * @param {Control[]} controls
   * @param {Words} words
   * @param {() => void} onChange
   */
  constructor(controls, words, onChange) {
    this.#controls = controls;
    this.#onChange = onChange;
    this.settings = Object.fromEntries(controls.map(({ name, initial }) => [name, initial]));
    this.elements = controls.map((control) =>
      control.stops ? this.#createSlider(control, control.stops, words) : this.#createSwitch(control, words),
    );
    for (const update of this.#updates) update();
  }

  /**
   * Applies an attribute's value. If it is invalid, returns an error message and leaves the setting unchanged.
   * @param {Control} control
   * @param {string | null} text
   */
  read(control, text) {
    const stops = control.stops?.(this.settings) ?? [0, 1];
    const min = stops[0];
    const max = stops[stops.length - 1];

    // A missing attribute restores the initial value, within the current range.
    let value = Math.min(Math.max(control.initial, min), max);
    // A switch is on if its attribute is present.
    if (text !== null) value = control.stops ? Number(text.replace(/ms\s*$/, "")) : 1;
    if (!Number.isInteger(value) || value < min || value > max) {
      return `${attributeOf(control)}="${text}": expected a whole number from ${min} to ${max}.`;
    }
    this.#set(control.name, value);
    return undefined;
  }

  /**
   * @param {string} name
   * @param {number} value
   */
  #set(name, value) {
    const settings = { ...this.settings, [name]: value };
    // A setting that follows this one moves by the same amount, as the maximum timeout does with the minimum.
    for (const other of this.#controls) if (other.follows === name) settings[other.name] += value - this.settings[name];

    this.settings = settings;
    for (const update of this.#updates) update();
    this.#onChange();
  }

  /**
   * @param {Control} control
   * @param {(settings: Settings) => number[]} stopsFor
   * @param {Words} words
   */
  #createSlider({ name, label, isMs }, stopsFor, words) {
    const input = html("input", { type: "range", name, "aria-label": words(label) });
    const shown = html("b", { "aria-hidden": "true" });
    /** @type {number[]} */
    let stops = [];
    input.addEventListener("input", () => this.#set(name, stops[input.valueAsNumber]));
    this.#updates.push(() => {
      const value = this.settings[name];
      // An attribute can name a value between two stops.
      stops = [...new Set([...stopsFor(this.settings), value])].sort((one, other) => one - other);
      input.max = String(stops.length - 1);
      input.value = String(stops.indexOf(value));
      shown.textContent = isMs ? formatTime(value) : formatCount(value);
      input.setAttribute("aria-valuetext", shown.textContent);
    });
    return html("label", { class: "slider" }, html("span", {}, words(label)), shown, input);
  }

  /**
   * @param {Control} control
   * @param {Words} words
   */
  #createSwitch({ name, label }, words) {
    const input = html("input", { type: "checkbox", name });
    input.addEventListener("input", () => this.#set(name, Number(input.checked)));
    this.#updates.push(() => (input.checked = Boolean(this.settings[name])));
    return html("label", { class: "switch" }, input, words(label));
  }
}
