// The check that the journeys call at each stop finds each kind of unusable control, and accepts those that can be
// scrolled to.

import { expect, isolated as test } from "./playground.mjs";
import { unusableControls } from "./usable.mjs";

test("unusable controls are found, also in a shadow root", async ({ page }) => {
  await page.setContent(`<!doctype html><div><template shadowrootmode="open">
    <button>fine</button>
    <button disabled style="position: fixed; left: -99px">disabled</button>
    <div style="height: 40px; overflow: auto"><p style="height: 200px"></p><button>scrolled away</button></div>
    <div style="height: 40px; overflow: hidden"><p style="height: 200px"></p><button>cut</button></div>
    <button style="position: fixed; left: -99px">outside</button>
    <p style="position: relative"><button>covered</button><i style="position: absolute; inset: 0"></i></p>
    <button style="opacity: 0">faded</button>
    <button style="pointer-events: none">deaf</button>
    <button style="width: 40px; overflow: hidden; white-space: nowrap">a long label</button>
    <p style="height: 2000px"></p><button>far below</button>
  </template></div>`);
  expect(await page.evaluate(unusableControls)).toEqual([
    "button “cut” is cut off by div",
    "button “outside” is outside the viewport",
    "button “covered” is covered by i",
    "button “faded” is transparent",
    "button “deaf” is covered by div",
    "button “a long label” has a clipped label",
  ]);
  expect(await page.evaluate(() => scrollY)).toBe(0);
});
