// The web server and the file watcher of `cargo xtask serve`, which does the building:
//
//     node serve.mjs <page> <port> <source>...
//
// This script and `cargo xtask` exchange lines over standard input and output:
//
// - The script prints "build" when the watcher is ready, and whenever sources have changed.
// - `cargo xtask` sends a line whenever the built page has changed, and the script reloads the open tabs.
// - The first such line also starts the server, and the script prints "listening".
//
// The script exits when its input closes, so it never outlives `cargo xtask`.
//
// The server runs on Node because Rust libraries would have to be compiled before the first page.

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { basename, join } from "node:path";
import { createInterface } from "node:readline";

import { watch } from "chokidar";
import sirv from "sirv";
import { WebSocketServer } from "ws";

const [page, port, ...sources] = process.argv.slice(2);

// Folders that the page is not built from, and editors' temporary files.
const IGNORED = /^(node_modules|target|tests|\..+|.+~)$/;
// Saving several files at once should start only one build.
const SETTLE_MS = 100;
// Reloads a tab after a build or a restart of the server. It uses a WebSocket, because event streams in six tabs would
// use up the browser's connections to this server.
const RELOAD_SCRIPT = `<script type="module">
  function connect(isReconnect) {
    const socket = new WebSocket(location.origin.replace("http", "ws"));
    socket.onopen = () => isReconnect && location.reload();
    socket.onmessage = () => location.reload();
    socket.onclose = () => setTimeout(connect, 3000, true);
  }
  connect(false);
</script>`;

/** @type {NodeJS.Timeout | undefined} */
let buildTimer;
watch(sources, { ignoreInitial: true, ignored: (path) => IGNORED.test(basename(path)) })
  .on("ready", requestBuild)
  .on("all", requestBuild)
  .on("error", (error) => console.error(`warning: some changes will not rebuild the page: ${error}`));

const sendFile = sirv(page, { dev: true, etag: true, extensions: [] });
const server = createServer(answer);
const tabs = new WebSocketServer({ server }).on("error", (error) => {
  console.error(`cannot serve on port ${port}: ${error.message}`);
  process.exit(1);
});

for await (const _ of createInterface({ input: process.stdin })) {
  if (!server.listening) await listen();
  for (const tab of tabs.clients) tab.send("reload");
}
process.exit();

function requestBuild() {
  clearTimeout(buildTimer);
  buildTimer = setTimeout(() => console.log("build"), SETTLE_MS);
}

async function listen() {
  await once(server.listen(Number(port), "127.0.0.1"), "listening");
  console.log("listening");
}

/**
 * Adds the reload script to pages as they are sent, so that the tests can use the same files without it.
 * @type {import("node:http").RequestListener}
 */
async function answer(request, response) {
  const [path] = (request.url ?? "/").split("?");
  const name = path.slice(1) || "index.html";
  const html = /^[\w.-]+\.html$/.test(name) && (await readFile(join(page, name), "utf8").catch(() => undefined));
  if (html)
    response
      .writeHead(200, { "content-type": "text/html; charset=utf-8", "cache-control": "no-cache" })
      .end(html + RELOAD_SCRIPT);
  else sendFile(request, response);
}
