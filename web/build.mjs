// Builds the static site: bundles the scripts and style sheets, and adds the tutorial and the other pages. Both
// `cargo xtask` and Trunk run it as their last step:
//
//     node build.mjs <page> <assets> <version> <commit>
//
// <page> is the output folder. It starts with `index.html` and the compiled WebAssembly, which this script replaces.
// <assets> holds what `crates/playground-assets` has generated: translations, palettes, pictures and other data.
//
// Files loaded by a script have a hash in their names. Files referenced from HTML keep their names, and our own pages
// add the hash as a query string. This way a cache cannot mix files from two builds.
//
// The order of the steps matters: a file must be added before any script or page that refers to it, because the
// reference contains the file's hash.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

import { build } from "esbuild";

import { STUB, packedName, stubNames } from "./cli/stubs.js";
import { pictures } from "./experiments/pictures.mjs";
import { readPublished } from "./experiments/published.mjs";
import { renderGuide } from "./learn/implementation.mjs";

const [pageFolder, assetsFolder, version, commit] = process.argv.slice(2);
const webFolder = fileURLToPath(new URL(".", import.meta.url));

// The folders of `src/` in cascade order. `page` lays out the others, so it comes last.
const STYLE_FOLDERS = ["ui", "menus", "ring", "logs", "time", "guide", "page"];
// Other sheets override these, so they come first.
const BASE_SHEETS = ["ui/base.css", "guide/panel.css", "ui/popover.css"];
// The tutorial's sheets in `learn/`, in cascade order.
const TUTORIAL_SHEETS = [
  "learn.css",
  "figures.css",
  "exercises.css",
  "controls.css",
  "wide-screen.css",
  "fallbacks.css",
  "marks.css",
];
// The scenario editor, the class grader and the clip exporter are loaded on demand. Maps each to its source folder.
const TOOLS = { "editor.js": "teaching", "class.js": "teaching", "clip.js": "clips" };
// The files that only our own articles need. `raft-playground copy` leaves them out when it copies the playground.
const ARTICLE_FILES = /^(learn|compare|implementation|experiments?|article|example|preferences)[.-]/;
// The oldest browsers supported according to docs/using.md.
const TARGET = ["chrome120", "firefox128", "safari17.4"];
// The syntax of the scripts that tell older browsers that they are unsupported: any browser with `import()` can parse
// it.
const OLD_SYNTAX = { target: "es2017", supported: { "dynamic-import": true, "import-meta": true } };

/**
 * Maps each file's unhashed name to its actual name.
 * @type {Record<string, string>}
 */
const fileNames = {};

await addPlayground();
await addPages();
await addExperiments();
await addIframePage();
await addTutorial();
await addImplementationGuide();
addServiceWorker();
// Browsers fetch neither the CLI, the stubs nor the previews, so they come after the service worker has listed its files.
await addCli();
addStubs();
addPreviews();

/** Adds `raft-playground.js`, which defines the custom element, and everything that it loads. */
async function addPlayground() {
  const dataScripts = addDataScripts();

  // wasm-bindgen's script, minified. We never use its default WebAssembly URL, but a bundler would look for that file.
  const bindings = await compile({
    stdin: { contents: takeInput("web.js") },
    format: "esm",
    define: { "import.meta.url": "location.href" },
  });
  addHashed("bindings.js", bindings);
  addHashed("web_bg.wasm", takeInput("web_bg.wasm"));

  addHashed("styles.js", `export default ${JSON.stringify(await styleSheet())};\n`);
  addHashed("canvas-worker.js", await bundle("element/canvas/canvas-worker.js"));
  for (const [tool, folder] of Object.entries(TOOLS)) addHashed(tool, await bundleTool(join(folder, tool)));
  addHashed("encoding.wasm", takeInput("playground_encoding.wasm"));
  addFile("folder.js", await bundle("element/loading/folder.js"));

  const script = await bundle("element/raft-playground.js", {
    format: "iife",
    entry: "raft-playground.js",
    imported: ["bindings.js", "web_bg.wasm", "encoding.wasm", "styles.js", ...dataScripts, ...Object.keys(TOOLS)],
    referenced: ["canvas-worker.js"],
    ...OLD_SYNTAX,
  });
  addFile("raft-playground.js", script);
}

/** Wraps each of the assets' data files in a module, and returns the modules' unhashed names. */
function addDataScripts() {
  const scripts = [];
  for (const file of readdirSync(assetsFolder)) {
    if (!/\.(json|txt|bin)$/.test(file)) continue;
    const name = file.replace(/\w+$/, "js");
    addHashed(name, `export default ${asExpression(file)};\n`);
    scripts.push(name);
  }
  return scripts;
}

/** Adds the main page and the sample pages that embed the playground. */
async function addPages() {
  for (const path of ["documents/icon.svg", "article.html", "example.html"]) {
    addFile(basename(path), readFileSync(join(webFolder, path)));
  }
  const articleSheets = [join(assetsFolder, "placeholder.css"), join(webFolder, "documents/example.css")];
  addFile("example.css", await joinSheets(articleSheets));
  addFile("article.js", await bundle("documents/article.js"));
  addHashed("page.css", await joinSheets([join(webFolder, "documents/page.css")]));

  // The `data-trunk` link is an instruction for Trunk, and means nothing to a browser.
  const index = takeInput("index.html").toString();
  addHtml("index.html", index.replace(/\s*<link data-trunk[^>]*>/, ""));
}

/**
 * A data file as a JavaScript expression: JSON becomes its value, text a string, and anything else a `Uint8Array`.
 * @param {string} file
 */
function asExpression(file) {
  const content = readFileSync(join(assetsFolder, file));
  if (file.endsWith(".json")) return content.toString();
  if (file.endsWith(".txt")) return JSON.stringify(content.toString());
  // One character per byte, because Base64 would compress badly.
  // `Uint8Array.from` would iterate over the string, which is several times slower.
  const decode = "(text) => new Uint8Array(text.length).map((_, at) => text.charCodeAt(at))";
  return `(${decode})(${JSON.stringify(content.toString("latin1"))})`;
}

/**
 * Bundles a tool with its libraries and its data; see `teaching/built.d.ts`.
 * @param {string} source
 */
function bundleTool(source) {
  const entryPoints = [join(webFolder, source)];
  return compile({
    entryPoints,
    format: "esm",
    loader: { ".raft": "text" },
    plugins: [stylesPlugin(), textsPlugin()],
  });
}

/** The palette and the sheets of all parts in `src/`, joined in cascade order. */
async function styleSheet() {
  const sheets = new Set(BASE_SHEETS);
  for (const folder of STYLE_FOLDERS) {
    for (const name of readdirSync(join(webFolder, "src", folder)).sort()) {
      if (name.endsWith(".css")) sheets.add(`${folder}/${name}`);
    }
  }
  return joinSheets([join(assetsFolder, "palette.css"), ...[...sheets].map((path) => join(webFolder, "src", path))]);
}

/** @param {string[]} paths */
function joinSheets(paths) {
  return compile({ stdin: { contents: paths.map((path) => readFileSync(path, "utf8")).join("\n"), loader: "css" } });
}

/** Adds the experiments: their WebAssembly program, the published data to compare with, scripts and still pictures. */
async function addExperiments() {
  const program = takeInput("raft_experiments.wasm");
  const published = readPublished();
  const credit = "// Figure 16, by Diego Ongaro, CC BY 4.0: https://creativecommons.org/licenses/by/4.0/";
  addHashed("experiments.wasm", program);
  addHashed("experiments-published.js", `${credit}\nexport default ${JSON.stringify(published)};\n`);
  addHashed("experiments-worker.js", await bundle("experiments/experiments-worker.js"));

  // A page includes only the entry script, which imports the figure on demand.
  const entry = "experiments.js";
  const referenced = ["experiments.wasm", "experiments-worker.js"];
  const figure = await bundle("experiments/experiments-figure.js", {
    entry,
    imported: ["experiments.wasm"],
    referenced,
  });
  addHashed("experiments-figure.js", figure);
  const imported = ["experiments-figure.js", "experiments-published.js"];
  addFile(entry, await bundle("experiments/experiments.js", { entry, imported, referenced, ...OLD_SYNTAX }));

  for await (const [name, picture] of pictures(await WebAssembly.compile(program), published, readTranslations)) {
    addFile(name, picture);
  }
}

/** Adds `embed.html`, which other sites show in an iframe, and the scripts for that. */
async function addIframePage() {
  addFile("frame.js", await bundle("element/api/frame.js"));
  addFile("embed.js", await bundle("documents/embed.js", OLD_SYNTAX));
  addFile("embed.css", await joinSheets([join(webFolder, "documents/embed.css")]));
  addHtml("embed.html", readFileSync(join(webFolder, "embed.html"), "utf8"));
}

async function addTutorial() {
  // A classic script, because browsers don't load modules from `file:` URLs.
  addFile("learn.js", await bundle("learn/learn.js", { format: "iife" }));
  addFile("preferences.js", await bundle("learn/preferences.js", { format: "iife" }));

  const sheets = TUTORIAL_SHEETS.map((name) => join(webFolder, "learn", name));
  addFile("learn.css", await joinSheets([join(assetsFolder, "learn-palette.css"), ...sheets]));
  addFile("compare.css", await joinSheets([join(webFolder, "learn/compare.css")]));

  for (const name of ["learn.html", "learn.zh.html", "compare.html", "compare.zh.html"]) {
    addHtml(name, insertSigns(readFileSync(join(webFolder, "learn", name), "utf8")));
  }
  for (const name of readdirSync(assetsFolder).filter((name) => name.endsWith(".svg"))) {
    addFile(name, readFileSync(join(assetsFolder, name)));
  }
}

/** Adds the manual's "Reading the implementation" and its figures, because the tutorial links to it. */
async function addImplementationGuide() {
  const docsFolder = join(webFolder, "../docs");
  addFile("implementation.css", await joinSheets([join(webFolder, "learn/implementation.css")]));
  for (const name of ["implementation", "implementation.zh"]) {
    const markdown = readFileSync(join(docsFolder, `${name}.md`), "utf8");
    const { html, images } = renderGuide(markdown, name.endsWith(".zh") ? "zh" : "en");
    for (const path of images) addFile(basename(path), readFileSync(join(docsFolder, path)));
    addHtml(`${name}.html`, html);
  }
}

/** Adds the service worker, which saves the files added so far for offline use. Their hash names its cache. */
function addServiceWorker() {
  const saved = Object.values(fileNames)
    .filter((name) => !["article.html", "example.html"].includes(name))
    .sort();
  const cache = hash(Buffer.concat(saved.map((name) => readFileSync(join(pageFolder, name)))));

  // The worker splits its placeholder at the spaces, into the hash and the file names.
  const template = readFileSync(join(webFolder, "learn/worker/learn-worker.js"), "utf8");
  addFile("learn-worker.js", template.replace("<files>", [cache, ...saved].join(" ")));
}

function addStubs() {
  for (const name of stubNames(Object.values(fileNames))) addFile(name, STUB);
}

function addPreviews() {
  const folder = join(webFolder, "previews");
  for (const name of readdirSync(folder)) addFile(name, readFileSync(join(folder, name)));
}

/** Adds the command-line tool `raft-playground`. */
async function addCli() {
  const filesToCopy = Object.keys(fileNames).filter((name) => !ARTICLE_FILES.test(name));
  addFile("cli.mjs", await bundle("cli/main.js", { referenced: filesToCopy }));
  // Tells Node that the scripts that the command imports are modules.
  addFile("package.json", '{ "type": "module" }\n');
}

/**
 * Inserts a "sign", a small drawing of one of the playground's symbols, at the start of each element with `data-sign`.
 * @param {string} html
 */
function insertSigns(html) {
  /** @type {Record<string, string>} */
  const signs = JSON.parse(readFileSync(join(assetsFolder, "learn-signs"), "utf8"));
  return html.replace(/ data-sign="([^"]*)"[^>]*>/g, (tag, name) => {
    if (!signs[name]) throw new Error(`"${name}" is not a sign; see crates/playground-assets/src/signs.rs`);
    return tag + signs[name];
  });
}

/**
 * Bundles a source file. The generated module `built.js` lists the files it loads later; see `element/built.d.ts`.
 * @param {string} source
 * @param {Partial<References> & import("esbuild").BuildOptions} options
 */
function bundle(source, { entry = "", imported = [], referenced = [], ...options } = {}) {
  return compile({
    entryPoints: [join(webFolder, source)],
    format: "esm",
    external: ["node:*"],
    plugins: [builtPlugin(builtModule({ entry, imported, referenced })), stylesPlugin(), textsPlugin()],
    ...options,
  });
}

/**
 * The other files that a bundle knows about, by their unhashed names.
 * @typedef {object} References
 * @property {string} entry The script that a page includes.
 * @property {string[]} imported The files that the bundle imports on demand.
 * @property {string[]} referenced The files that the bundle refers to but does not import.
 */

/**
 * Generates a bundle's `built.js`, which exports the build's constants, the hashed `NAMES` of other files, and
 * `IMPORTS`, a function for each file that loads it.
 * @param {References} references
 */
function builtModule({ entry, imported, referenced }) {
  const files = ["folder.js", ...imported];
  const constants = {
    ...JSON.parse(readFileSync(join(assetsFolder, "constants"), "utf8")),
    VERSION: version,
    COMMIT: commit,
    ENTRY: entry,
    NAMES: Object.fromEntries([...files, ...referenced].map((name) => [name, fileNames[name]])),
  };
  const exports = Object.entries(constants).map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`);
  const imports = files.map((name) => `${JSON.stringify(name)}: () => import(${JSON.stringify(importPath(name))})`);
  return `
    ${exports.join("\n")}
    export const IMPORTS = { ${imports.join(",")} };`;
}

/**
 * The path from which `built.js` imports a file. Another site's bundler follows these imports, so a WebAssembly file
 * is imported as `packed.NAME.js`, a script in which our npm package wraps it. Elsewhere, that script is a stub.
 * @param {string} name
 */
function importPath(name) {
  return name.endsWith(".wasm") ? `./${packedName(fileNames[name])}` : `./${fileNames[name]}`;
}

/**
 * Resolves `built.js` to the given source. The files that it imports stay out of the bundle.
 * @param {string} contents
 * @returns {import("esbuild").Plugin}
 */
function builtPlugin(contents) {
  return {
    name: "built",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /./, namespace: "built" }, () => ({ external: true }));
      onResolve({ filter: /\/built\.js$/ }, () => ({ path: "built.js", namespace: "built" }));
      onLoad({ filter: /./, namespace: "built" }, () => ({ contents }));
    },
  };
}

/**
 * Lets a script import a style sheet as minified text.
 * @returns {import("esbuild").Plugin}
 */
function stylesPlugin() {
  return {
    name: "styles",
    setup({ onLoad }) {
      onLoad({ filter: /\.css$/ }, async ({ path }) => ({ contents: await joinSheets([path]), loader: "text" }));
    },
  };
}

/**
 * Resolves imports such as `texts:editor`; see `element/imports.d.ts`.
 * @returns {import("esbuild").Plugin}
 */
function textsPlugin() {
  return {
    name: "texts",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^texts:/ }, ({ path }) => ({ path: path.replace("texts:", ""), namespace: "texts" }));
      onLoad({ filter: /./, namespace: "texts" }, ({ path }) => ({
        contents: JSON.stringify(readTranslations(path)),
        loader: "json",
      }));
    },
  };
}

/**
 * Reads the texts of one topic, such as "editor".
 * @param {string} name
 * @returns {import("./element/words.js").Topic}
 */
function readTranslations(name) {
  return JSON.parse(readFileSync(join(assetsFolder, `texts-${name}`), "utf8"));
}

/**
 * Runs esbuild, and returns its minified output.
 * @param {import("esbuild").BuildOptions} options
 */
async function compile(options) {
  const { outputFiles } = await build({
    target: TARGET,
    ...options,
    bundle: true,
    minify: true,
    charset: "utf8",
    write: false,
  });
  return outputFiles[0].text;
}

/**
 * Adds an HTML page whose scripts, style sheets and program are pinned to this build.
 * @param {string} name
 * @param {string} html
 */
function addHtml(name, html) {
  addFile(name, html.replace(/(?<=(?:src|href)=")[\w-]+\.(?:js|css|wasm)(?=")/g, pinnedUrl));
}

/**
 * A file's URL, with a hash in either its name or its query string.
 * @param {string} name
 */
function pinnedUrl(name) {
  const file = fileNames[name] ?? name;
  return file === name ? `${name}?${hash(readFileSync(join(pageFolder, name)))}` : file;
}

/**
 * Removes an input from the page's folder and returns its contents.
 * @param {string} name
 */
function takeInput(name) {
  const content = readFileSync(join(pageFolder, name));
  rmSync(join(pageFolder, name));
  return content;
}

/**
 * Adds a file with its content's hash in its name: `page.css` as `page-HASH.css`, `web_bg.wasm` as `web-HASH_bg.wasm`.
 * @type {(name: string, content: string | Uint8Array) => void}
 */
function addHashed(name, content) {
  addFile(name, content, name.replace(/(_bg)?\.\w+$/, `-${hash(content)}$&`));
}

/**
 * Writes `file` to the output folder, and records it under its unhashed `name`.
 * @type {(name: string, content: string | Uint8Array, file?: string) => void}
 */
function addFile(name, content, file = name) {
  fileNames[name] = file;
  writeFileSync(join(pageFolder, file), content);
}

/** @param {string | Uint8Array} content */
function hash(content) {
  return createHash("sha256").update(content).digest("hex").slice(0, 16);
}
