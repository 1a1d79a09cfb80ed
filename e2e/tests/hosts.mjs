// Other people's pages around the element.

import { Playground } from "./playground.mjs";

/** A paused cluster that has a leader. */
export const elementHtml = (attributes = "") =>
  `<raft-playground seed="7" at="600 ms" ${attributes}>Five servers.</raft-playground>`;

/** Serves a page that loads the element's script. */
export function serveHost(page, body, name = "host.html") {
  const head = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Host</title>
    <link rel="icon" href="data:,"><script type="module" src="raft-playground.js"></script>`;
  return page.route(`**/${name}`, (route) => route.fulfill({ contentType: "text/html", body: `${head}<body>${body}` }));
}

/** Shows such a page, and waits until all its playgrounds run. */
export async function openHost(page, body) {
  await serveHost(page, body);
  await page.goto("host.html");
  const playgrounds = (await page.locator("raft-playground").all()).map((host) => new Playground(host));
  for (const playground of playgrounds) await playground.ready();
  return playgrounds;
}
