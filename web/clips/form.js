// The form in the export dialog.
//
// Two sliders choose the first and the last moment, from the moments that the program offers. Radio buttons and
// checkboxes choose how the picture looks. The inputs hold the user's choices, and `options()` reads them.
//
// Throughout, `kind` is "clip" for a GIF, and `words(key)` looks up a text in the user's language.

import { html } from "../element/dom.js";

/** @typedef {import("../element/web.js").ClipOptions} ClipOptions */
/** @typedef {import("../element/words.js").Words} Words */

// The image widths on offer, in pixels. A strip's widths suit an article or a slide.
const CLIP_WIDTHS = ["480", "640", "960", "1280"];
const STRIP_WIDTHS = ["680", "1100", "1600"];
const DEFAULT_CLIP_WIDTH = "640";
const DEFAULT_STRIP_WIDTH = "680";

export class Choices {
  element = html("form", { class: "choices-of-clip" });
  /** The sliders for the range's start and end. Their values are indexes into `#timesUs`. */
  #sliders;
  /** The simulated times at which the range can start or end. */
  #timesUs;
  /** The layers that the user can switch off in this export, in the order of their checkboxes. */
  #optionalLayers;

  /**
   * @param {import("../element/web.js").Clip} clip
   * @param {string} kind
   * @param {Words} words
   */
  constructor(clip, kind, words) {
    const { fromUs, toUs, theme, show, optional } = clip.defaults();
    this.#optionalLayers = optional;

    const moments = clip.choices();
    this.#timesUs = moments.map(([us]) => us);
    const labels = moments.map(([us, caption]) => ({ time: words("seconds", (us / 1e6).toFixed(3)), caption }));
    const max = String(moments.length - 1);
    this.#sliders = [fromUs, toUs].map((us) =>
      html("input", { type: "range", min: "0", max, value: String(this.#timesUs.indexOf(us)) }),
    );
    const rows = this.#setUpSliderRows(labels, words);
    this.element.addEventListener("submit", (event) => event.preventDefault());
    this.element.append(...rows, ...this.#appearanceGroups(kind, { show, theme }, words));
  }

  /**
   * The radio buttons and checkboxes, with the defaults checked.
   * @param {string} kind
   * @param {{ show: string, theme: string }} defaults
   * @param {Words} words
   */
  #appearanceGroups(kind, { show, theme }, words) {
    const isAnimated = kind === "clip";
    // A sequence diagram cannot be animated, so a clip falls back to the ring.
    const defaultView = isAnimated && show === "sequence" ? "ring" : show;
    const widths = (isAnimated ? CLIP_WIDTHS : STRIP_WIDTHS).map((width) => [width, width]);
    const defaultWidth = isAnimated ? DEFAULT_CLIP_WIDTH : DEFAULT_STRIP_WIDTH;
    const parts = ["captions", ...this.#optionalLayers];
    const defaultParts = parts.filter((part) => part !== "progress");
    const withLabels = (/** @type {string[]} */ names) => names.map((name) => [name, words(name)]);
    return [
      group(words("show"), "radio", "show", viewsOf(kind, words), [defaultView]),
      group(words("size"), "radio", "width", widths, [defaultWidth]),
      group(words("theme"), "radio", "theme", withLabels(["light", "dark"]), [theme]),
      group(words("include"), "checkbox", "include", withLabels(parts), defaultParts),
    ];
  }

  /**
   * Puts each slider in a row that describes its moment, and keeps the start at or before the end.
   * @param {{ time: string, caption: string }[]} labels One for each moment.
   * @param {Words} words
   */
  #setUpSliderRows(labels, words) {
    const [start, end] = this.#sliders;
    const rows = [sliderRow(words("start"), start), sliderRow(words("end"), end)];
    const updateLabels = () => {
      for (const [nth, input] of this.#sliders.entries()) {
        const { time, caption } = labels[input.valueAsNumber];
        input.ariaValueText = `${time} ${caption}`;
        rows[nth].querySelector("small")?.replaceChildren(html("b", {}, time), " ", caption);
      }
    };

    // Moving one end past the other pushes that one along.
    start.addEventListener("input", () => (end.valueAsNumber = Math.max(start.valueAsNumber, end.valueAsNumber)));
    end.addEventListener("input", () => (start.valueAsNumber = Math.min(start.valueAsNumber, end.valueAsNumber)));
    this.element.addEventListener("input", updateLabels);
    updateLabels();
    return rows;
  }

  /** @param {string} name The name of a group of radio buttons or checkboxes. */
  #checkedValues(name) {
    return [...this.element.querySelectorAll("input")]
      .filter((input) => input.name === name && input.checked)
      .map((input) => input.value);
  }

  /** @returns {ClipOptions} */
  options() {
    const [fromUs, toUs] = this.#sliders.map((input) => this.#timesUs[input.valueAsNumber]);
    const [show] = this.#checkedValues("show");
    const [theme] = this.#checkedValues("theme");
    const [width] = this.#checkedValues("width");
    const included = this.#checkedValues("include");
    return {
      fromUs,
      toUs,
      show: /** @type {NonNullable<ClipOptions["show"]>} */ (show),
      theme: /** @type {NonNullable<ClipOptions["theme"]>} */ (theme),
      width: Number(width),
      captions: included.includes("captions"),
      hide: this.#optionalLayers.filter((layer) => !included.includes(layer)).join(" "),
    };
  }
}

/**
 * The value and label of each view. A sequence diagram cannot be animated.
 * @param {string} kind
 * @param {Words} words
 */
export function viewsOf(kind, words) {
  const views = Object.entries({ ring: words("ring"), "ring logs": words("both"), logs: words("table") });
  return kind === "clip" ? views : [...views, ["sequence", words("sequence")]];
}

/** @type {(name: string, input: HTMLInputElement) => HTMLElement} */
const sliderRow = (name, input) =>
  html(
    "div",
    { class: "end" },
    html("label", {}, html("span", {}, name), input),
    html("small", { "aria-hidden": "true" }),
  );

/**
 * A fieldset of radio buttons or checkboxes. The values in `chosen` start out checked.
 * @param {string} legend
 * @param {"radio" | "checkbox"} type
 * @param {string} name
 * @param {string[][]} choices The value and label of each choice.
 * @param {string[]} chosen
 */
export function group(legend, type, name, choices, chosen) {
  const inputs = choices.map(([value, label]) =>
    html("label", {}, html("input", { type, name, value, ...(chosen.includes(value) && { checked: "" }) }), label),
  );
  return html("fieldset", {}, html("legend", {}, legend), ...inputs);
}
