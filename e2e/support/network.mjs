// Network faults for the page's own downloads.

/**
 * Makes the first matching request fail. Playwright's `times: 1` would also turn interception off at that moment, and
 * Chromium then sometimes leaves the page's next request pending forever.
 */
export function failOnce(page, pattern) {
  let requests = 0;
  return page.route(pattern, (route) => (requests++ === 0 ? route.abort() : route.continue()));
}

/** Holds back the matching requests until the returned function is called. */
export async function holdRequests(page, pattern, isHeld = () => true) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(pattern, async (route) => {
    if (isHeld(route.request())) await released;
    await route.fallback();
  });
  return release;
}
