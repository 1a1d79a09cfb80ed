// The canvas of a paused ring stays sharp and current, whatever happens around it.

import { elementHtml, openHost, serveHost } from "./hosts.mjs";
import { expect, waitForFrames, isolated, Playground } from "./playground.mjs";

/** How far the canvas's size or resolution is from the ring's on screen, in pixels. A sharp canvas gives about 0. */
const measureMismatch = ({ host }) =>
  host.evaluate(({ shadowRoot }) => {
    const canvas = shadowRoot.querySelector("canvas");
    const own = canvas.getBoundingClientRect();
    const ring = shadowRoot.querySelector(".ring").getBoundingClientRect();
    const errors = [
      canvas.width - ring.width * devicePixelRatio,
      canvas.height - ring.height * devicePixelRatio,
      own.width - ring.width,
      own.height - ring.height,
    ];
    return Math.max(...errors.map(Math.abs));
  });

/** Waits until the canvas matches the ring, apart from rounding. */
const expectSharp = (playground) => expect.poll(() => measureMismatch(playground)).toBeLessThan(2);

isolated("the canvas is sharp after an animation or a new transform @firefox", async ({ page }) => {
  const styles =
    "<style>dialog { animation: grow 1s paused } @keyframes grow { from { transform: scale(0.3, 0.1) } }</style>";
  const [playground] = await openHost(page, `${styles}<dialog>${elementHtml()}</dialog>`);
  const dialog = page.locator("body > dialog");
  const finishAnimation = async () => {
    // First give the canvas time to measure itself at the paused animation's small scale.
    await waitForFrames(page, 5);
    await dialog.evaluate((dialog) => dialog.getAnimations().forEach((animation) => animation.finish()));
  };

  // A CSS animation, which starts when the dialog opens.
  await dialog.evaluate((dialog) => dialog.showModal());
  await finishAnimation();
  await expectSharp(playground);

  // A scripted animation, which ends at a new scale.
  await dialog.evaluate((dialog) => {
    dialog.style.transform = "scale(1.4)";
    dialog.animate({ transform: ["scale(0.2)", "scale(1.4)"] }, 1_000).pause();
  });
  await finishAnimation();
  await expectSharp(playground);

  // A new scale without an animation.
  await dialog.evaluate((dialog) => void (dialog.style.transform = "scale(0.8)"));
  await expectSharp(playground);
});

isolated("the canvas in an iframe follows the pixel density", async ({ page }) => {
  await serveHost(page, '<iframe src="embed.html?seed=7" width="700" height="520"></iframe>');
  await page.goto("host.html");
  const playground = new Playground(page.frameLocator("iframe").locator("raft-playground"));
  await playground.ready();
  const session = await page.context().newCDPSession(page);
  for (const density of [2, 3]) {
    // As with the browser's zoom, the window's size changes too, but not the frame's.
    await session.send("Emulation.setDeviceMetricsOverride", {
      width: 2_400 / density,
      height: 720,
      deviceScaleFactor: density,
      mobile: false,
    });
    await expect.poll(() => playground.host.evaluate(() => devicePixelRatio)).toBe(density);
    await expectSharp(playground);
  }
});

isolated("the canvas is redrawn after its context was lost", async ({ page }) => {
  // A test cannot make the browser lose a context, so `loseContext` fakes it by discarding all pixels.
  await page.addInitScript(() => {
    // Intercept the sprites and the offscreen canvas as the page creates them.
    const bitmaps = [];
    const { transferToImageBitmap } = OffscreenCanvas.prototype;
    const { transferControlToOffscreen } = HTMLCanvasElement.prototype;
    OffscreenCanvas.prototype.transferToImageBitmap = function keep() {
      bitmaps.push(transferToImageBitmap.call(this));
      return bitmaps.at(-1);
    };
    HTMLCanvasElement.prototype.transferControlToOffscreen = function keep() {
      return (globalThis.offscreen = transferControlToOffscreen.call(this));
    };
    globalThis.loseContext = () => {
      for (const bitmap of bitmaps) bitmap.close();
      globalThis.offscreen.getContext("2d").reset();
    };
  });

  const [playground] = await openHost(page, elementHtml());
  const drawn = await playground.settledCanvasImage();
  await page.evaluate(() => globalThis.loseContext());
  await expect.poll(() => playground.canvasImage()).not.toBe(drawn);

  await page.evaluate(() => globalThis.offscreen.dispatchEvent(new Event("contextrestored")));
  await expect.poll(() => playground.canvasImage()).toBe(drawn);
});

isolated("a slow worker never leaves an old frame on screen, and draws only the latest", async ({ page }) => {
  // The worker gets no frames until the test calls `release`. Each frame that it draws clears the canvas, so
  // `drawnFrames` counts the calls of `clearRect`.
  const workerPrelude = `{
    const request = requestAnimationFrame;
    const released = new Promise((resolve) => (self.release = resolve));
    self.requestAnimationFrame = (then) => released.then(() => request(then));

    const { clearRect } = OffscreenCanvasRenderingContext2D.prototype;
    self.drawnFrames = 0;
    OffscreenCanvasRenderingContext2D.prototype.clearRect = function (...area) {
      self.drawnFrames++;
      clearRect.apply(this, area);
    };
  }`;

  await page.route("**/canvas-worker-*.js", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: workerPrelude + (await response.text()) });
  });

  const playground = await Playground.openPaused(page);
  const canvases = playground.host.locator("canvas");
  // The page draws on a canvas of its own until the worker has drawn a frame.
  await expect(canvases).toHaveCount(2);

  let drawn = await playground.settledCanvasImage();
  for (const us of [200_000, 400_000, 600_000]) {
    await playground.call("seek", us);
    await expect.poll(() => playground.canvasImage(), "the page's canvas follows").not.toBe(drawn);
    drawn = await playground.settledCanvasImage();
  }

  // The released worker takes over, and skips all frames but the last.
  const [worker] = page.workers();
  await worker.evaluate(() => self.release());
  await expect(canvases).toHaveCount(1);
  await expect.poll(() => playground.canvasImage()).toBe(drawn);
  expect(await worker.evaluate(() => self.drawnFrames)).toBe(1);
});
