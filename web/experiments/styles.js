// The style sheet of <raft-experiment>. It has no background and mixes its colors with the page's text color, so it
// fits any theme and prints well.

import { HUES } from "./chart.js";

/** @param {number} percent */
const ink = (percent) => `color-mix(in srgb, currentColor ${percent}%, transparent)`;
/** @param {string} hue */
const tinted = (hue) => `color-mix(in srgb, ${hue} 70%, currentColor)`;

const ACCENT = "#1f6fb0";
const TRACK = `height: 4px; border-radius: 2px; background: ${ink(25)}`;
const THUMB = `
  box-sizing: border-box; width: 18px; height: 18px; border: 0; border-radius: 50%; background: ${tinted(HUES[0])}`;

export const sheet = new CSSStyleSheet();
sheet.replaceSync(`
  /* Undo the text styles inherited from the host page. */
  .figure, .below {
    font: 14px/20px system-ui, sans-serif; font-variant-numeric: tabular-nums; text-align: left; direction: ltr;
    letter-spacing: normal; word-spacing: normal; white-space: normal;
    text-indent: 0; text-transform: none; text-shadow: none;
  }
  /* Each text reserves space for its longest form, so that the chart keeps its size. */
  .figure {
    position: relative; box-sizing: border-box; height: 100%; padding-top: 12px; border-block: 1px solid ${ink(18)};
    display: grid; grid-template: auto auto minmax(0, 1fr) auto auto / minmax(0, 1fr);
  }
  p { margin: 0 }
  b { font-weight: 600 }
  a { color: inherit }
  :focus-visible { outline: 2px solid; outline-offset: 2px }
  ${HUES.map((hue, nth) => `g.run-${nth}, p.run-${nth} b { color: ${tinted(hue)} }`).join("")}
  .unseen { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%) }

  button {
    flex: none; min-height: 36px; padding: 0 12px; border: 1px solid ${ink(40)}; border-radius: 8px;
    background: none; color: inherit; font: inherit; white-space: nowrap; cursor: pointer;
  }
  button:enabled:hover { background: ${ink(8)} }
  button:disabled { opacity: 0.4; cursor: default }
  button.run, button.run:enabled:hover {
    flex: 1; border-color: ${ACCENT}; background: ${ACCENT}; color: #fff; font-weight: 600;
  }
  button.run:focus-visible { outline-color: ${HUES[0]} }
  button.quiet { min-height: 28px; padding: 0 4px; border: 0; font-size: 13px; text-decoration: underline }

  /* The settings, the Run button and its progress bar */
  .controls {
    display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); grid-auto-rows: 48px; gap: 2px 16px;
    font-size: 13px;
  }
  .slider { display: grid; grid-template-columns: minmax(0, 1fr) auto; align-content: center; white-space: nowrap }
  .slider span { overflow: hidden; text-overflow: ellipsis }
  .slider input {
    grid-column: 1 / -1; width: 100%; height: 28px; margin: 0;
    background: none; color: inherit; appearance: none; cursor: pointer;
  }
  input::-webkit-slider-runnable-track { ${TRACK} }
  input::-moz-range-track { ${TRACK} }
  input::-webkit-slider-thumb { ${THUMB}; margin-top: -7px; appearance: none }
  input::-moz-range-thumb { ${THUMB} }
  .switch { display: flex; align-items: center; gap: 8px; line-height: 17px; cursor: pointer }
  .switch input { flex: none; width: 18px; height: 18px; margin: 0; accent-color: ${ACCENT} }
  .actions { position: relative; grid-column: -2; display: flex; align-items: center; gap: 8px; font-size: 14px }
  progress {
    position: absolute; bottom: -2px; width: 100%; height: 4px;
    border: 0; background: ${ink(18)}; appearance: none; visibility: hidden;
  }
  progress::-webkit-progress-bar { background: none }
  progress::-webkit-progress-value { background: ${HUES[0]} }
  progress::-moz-progress-bar { background: ${HUES[0]} }
  .running progress { visibility: visible }

  /* The result, the chart, its legend and the chosen trial */
  .result { min-height: 84px; margin-block: 10px 4px; font-size: 15px; line-height: 21px; overflow-wrap: anywhere }
  .chart {
    position: relative; border-radius: 4px;
    touch-action: pan-y pinch-zoom; user-select: none; -webkit-user-select: none;
  }
  .chart.near { cursor: pointer }
  .chart svg { position: absolute; width: 100%; height: 100%; overflow: visible }
  .row { display: flex; align-items: center; justify-content: space-between; gap: 12px }
  .key { margin-block: 4px }
  .legend { display: flex; flex-wrap: wrap; column-gap: 16px; font-size: 12px; line-height: 17px }
  .legend svg { width: 18px; height: 10px; margin-right: 6px }
  .chosen { min-height: 60px; border-top: 1px solid ${ink(10)} }

  /* Below the figure: the table of results and the replay */
  .table { display: none; margin-top: 12px; overflow-x: auto }
  .table.open { display: block }
  table { width: 100%; border-collapse: collapse; color: inherit; font: inherit; font-size: 13px; line-height: 17px }
  caption { padding: 4px 6px; font-weight: 600; text-align: left }
  th, td { padding: 4px 6px; border-bottom: 1px solid ${ink(12)}; font-weight: 400; text-align: right }
  th:first-child { text-align: left }
  tbody th { white-space: nowrap }
  thead th { font-weight: 600; vertical-align: bottom }
  td { white-space: nowrap }
  .viewer { scroll-margin: 12px }
  .viewer .row { margin-top: 12px }
  .viewer p { outline: none }
  raft-playground { margin-block: 8px 0 }

  @container (max-width: 339.9px) {
    .controls { column-gap: 10px; font-size: 12px }
    .result { min-height: 100px; font-size: 14px; line-height: 20px }
    .chosen { min-height: 64px }
  }
  @container (min-width: 560px) {
    .controls { grid-template-columns: repeat(3, minmax(0, 1fr)); column-gap: 28px; font-size: 14px }
    .result { min-height: 63px }
    .chosen { min-height: 52px }
  }
  @container (min-width: 700px) {
    .result { min-height: 42px }
  }
  @media (forced-colors: active) {
    .slider input, progress { appearance: auto }
  }
  @media print {
    .controls, .chosen, button, .table:empty { display: none }
    .figure { height: auto; border: 0 }
    .result { min-height: 0 }
    .chart svg { position: static; display: block; height: auto; max-height: 10cm }
    .table:not(:empty) { display: block; break-inside: avoid }
  }`);
