// Tests the npm package's command line. `render` draws scenario scripts (`.raft`) as SVG images, and `copy` installs
// the playground's files in a site. `cargo xtask systems` also runs the command through npx, in real sites.
//
// An image shows one step of its script (a "poster") or all steps (a "strip"). It also embeds the script, which
// `sourceIn` reads back.
//
// Each test works in an empty folder of its own. `script` is the scenario from the manual, which has two steps.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { afterEach, beforeEach, test } from "node:test";
import { fileURLToPath } from "node:url";

import sharp from "sharp";
import { optimize } from "svgo";

import { sourceIn } from "../../web/element/images/image-file.js";
import { pageFolder } from "../support/machine.mjs";
import { script } from "../support/manual.mjs";
import { packageFolder } from "../support/programs.mjs";

const CLI = join(packageFolder, "cli.mjs");
const repoPath = (name) => fileURLToPath(new URL(`../../${name}`, import.meta.url));

let cwd;
beforeEach(() => (cwd = mkdtempSync(join(tmpdir(), "raft-playground-"))));
afterEach(() => rmSync(cwd, { recursive: true }));

const runCli = (...args) => spawnSync(process.execPath, [CLI, ...args], { cwd, encoding: "utf8" });
const render = (...flags) => runCli("render", "learner.raft", ...flags);
const read = (name) => readFileSync(join(cwd, name), "utf8");
const exists = (name) => existsSync(join(cwd, name));

function write(name, content) {
  mkdirSync(dirname(join(cwd, name)), { recursive: true });
  writeFileSync(join(cwd, name), content);
}

test("a folder gets an image beside each script, and --check finds those that are stale", () => {
  write("docs/a.raft", script);
  write("docs/guide/b c.raft", script.replace("image: step 2", "image: strip"));
  write("docs/zh.raft", script.replace("title: Add a learner", "标题: 添加 Learner"));
  for (const ignored of ["docs/node_modules/x.raft", "docs/.cache/x.raft"]) write(ignored, "nonsense");
  // `--check` writes nothing.
  assert.equal(runCli("render", "docs", "--check").status, 1);
  assert.equal(exists("docs/a.raft.svg"), false);

  // Each image follows its script's own settings, and the broken scripts in ignored folders cause no error.
  assert.equal(runCli("render", "docs").status, 0);
  assert.match(read("docs/a.raft.svg"), /<title>After member add.*prefers-color-scheme/);
  assert.deepEqual(sourceIn(read("docs/a.raft.svg")), { script, step: 2, lang: "en", name: "a" });
  assert.match(read("docs/guide/b c.raft.svg"), /<title>Add a learner\. infra1 leads.*After member add/);
  assert.equal(sourceIn(read("docs/zh.raft.svg")).lang, "zh");

  // CRLF line endings, as Git checks them out on Windows, do not make an image stale.
  for (const name of ["docs/a.raft", "docs/a.raft.svg"]) write(name, read(name).replaceAll("\n", "\r\n"));
  assert.equal(runCli("render", "docs", "--check").status, 0);

  // One script now fails, and the other has changed. The failing one keeps its old image.
  write("docs/a.raft", script.replace("is a learner", "is a voter"));
  write("docs/guide/b c.raft", script);
  const checked = runCli("render", "docs", "--check");
  assert.equal(checked.status, 1);
  assert.match(checked.stderr, /a\.raft: .*line 13.*\(.*infra4 is a learner.*\n.*b c\.raft\.svg is out of date/);
  assert.equal(runCli("render", "docs").status, 1);
  assert.deepEqual(
    ["docs/a.raft.svg", "docs/guide/b c.raft.svg"].map((name) => sourceIn(read(name)).script),
    [script, script],
  );
});

const CLIP = `version: 2
title: A crash
servers: 3
leader: S1
show: logs
image: clip
at 0 ms: crash S3
+10 ms: say: S3 is down.
`;

/** Makes sharp available to the test's project, as `npm install` would. */
function installSharp() {
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(repoPath("e2e/node_modules/sharp"), join(cwd, "node_modules/sharp"), "junction");
}

test("a clip is drawn once, and is checked by its frames without sharp", async () => {
  installSharp();
  write("a.raft", CLIP);
  const { stdout } = runCli("render", ".");
  const { format, width, pages, delay } = await sharp(join(cwd, "a.raft.gif"), { animated: true }).metadata();
  const seconds = Math.round(delay.reduce((sum, ms) => sum + ms) / 1_000);
  const kilobytes = Math.ceil(statSync(join(cwd, "a.raft.gif")).size / 1_000);
  assert.equal(stdout.split("\n")[0], `Wrote a.raft.gif (${seconds} seconds, ${pages} frames, ${kilobytes} KB)`);
  assert.deepEqual([format, width, pages > 1], ["gif", 640, true]);

  rmSync(join(cwd, "node_modules"), { recursive: true });
  write("a.raft", `# This comment changes no frame.\n${CLIP}`);
  assert.equal(runCli("render", ".").stdout, "1 image is up to date.\n");
  write("a.raft", CLIP.replace("is down", "has crashed"));
  assert.match(runCli("render", ".", "--check").stderr, /a\.raft\.gif is out of date/);
});

test("--width sets the width of a GIF or a PNG, and another width makes the file stale", async () => {
  installSharp();
  write("learner.raft", CLIP);
  for (const name of ["a.gif", "a.png"]) {
    render("-o", name, "--width", "701");
    assert.equal((await sharp(join(cwd, name)).metadata()).width, 701);
    const statuses = ["701", "702"].map((width) => render("-o", name, "--check", "--width", width).status);
    assert.deepEqual(statuses, [0, 1], name);
  }
});

test("the clip of one step soon moves, and has no other step's caption", async () => {
  installSharp();
  const story = `${CLIP}then: restart S3\n+10 ms: say: S3 is back.\n+10 ms: say: The end.\n`;
  write("learner.raft", story);
  render("--step", "2", "-o", "a.gif");
  const { delay } = await sharp(join(cwd, "a.gif"), { animated: true }).metadata();
  assert.ok(delay.length > 2 && delay[0] <= 1_000, String(delay));
  const statuses = ["is down", "is back", "The end"].map((words) => {
    write("learner.raft", story.replace(words, "changed"));
    return render("--step", "2", "-o", "a.gif", "--check").status;
  });
  assert.deepEqual(statuses, [0, 1, 0]);
});

test("a Chinese script's clip is Chinese on standard output, and its SVG is not", () => {
  installSharp();
  write("learner.raft", CLIP.replace("title: A crash", "标题: 宕机"));
  const { stdout, stderr } = spawnSync(process.execPath, [CLI, "render", "learner.raft"], { cwd });
  assert.match(String(stderr), /^learner\.raft: \d+ seconds, \d+ frames, \d+ KB\n$/);
  write("a.gif", stdout);
  assert.equal(render("-o", "a.gif", "--check", "--lang", "zh").status, 0);
  assert.equal(sourceIn(render("--step", "1").stdout).lang, "en");
});

test("several scripts and folders are drawn at once, each script once", () => {
  for (const name of ["a.raft", "b.raft", "docs/c.raft"]) write(name, script);
  assert.match(runCli("render", "a.raft", "docs", "./docs/c.raft").stdout, /2 images are up to date/);
  assert.deepEqual(["a.raft.svg", "b.raft.svg", "docs/c.raft.svg"].map(exists), [true, false, true]);
  assert.match(runCli("render", "a.raft", "b.raft", "--check").stderr, /^b\.raft\.svg is missing/);
});

test("after a change between a still and a clip, the old file is kept, and reported if it is stale", () => {
  installSharp();
  const still = CLIP.replace("image: clip\n", "");
  write("a.raft", still);
  runCli("render", ".");
  write("a.raft", CLIP);
  const { status, stderr } = runCli("render", ".");
  assert.match(stderr, /^a\.raft\.svg is out of date.*render a\.raft -o a\.raft\.svg/);
  assert.deepEqual([status, runCli("render", ".", "--check").status], [0, 1]);

  // A still may be kept beside the clip, even one that the script would not choose.
  runCli("render", "a.raft", "--strip", "-o", "a.raft.svg");
  assert.equal(runCli("render", ".", "--check").status, 0);

  // The advice for such a still keeps it a strip.
  write("a.raft", CLIP.replace("is down", "is gone"));
  const [, advice] = runCli("render", ".").stderr.match(/“raft-playground (.*)”/);
  assert.match(advice, / --strip$/);
  runCli(...advice.split(" "));
  assert.equal(runCli("render", ".", "--check").status, 0);
  write("a.raft", CLIP);
  runCli("render", ".");

  // The clip shows the same story as the still.
  write("a.raft", still);
  runCli("render", ".");
  assert.equal(runCli("render", ".", "--check").status, 0);
  write("a.raft", still.replace("is down", "has crashed"));
  assert.match(runCli("render", ".", "--check").stderr, /^a\.raft\.gif is out of date/);
});

test("linked folders are followed once, and a broken link is reported", () => {
  write("docs/own/a.raft", script);
  write("elsewhere/b.raft", script);
  const links = { shared: "elsewhere", again: "elsewhere", alias: "docs/own", loop: "docs", up: ".", gone: "nowhere" };
  for (const [name, target] of Object.entries(links))
    symlinkSync(join(cwd, target), join(cwd, "docs", name), "junction");
  const { status, stderr } = runCli("render", "docs", "--check");
  assert.equal(status, 1);
  assert.deepEqual(stderr.match(/\w+\.raft\.svg is missing/g), ["b.raft.svg is missing", "a.raft.svg is missing"]);
  assert.match(stderr, /own.a\.raft\.svg/);
  assert.equal(stderr.match(/gone leads nowhere/g).length, 1);
  assert.match(stderr, /up leads to a parent folder/);
});

test("no link is followed into node_modules, or to a parent of a linked folder", () => {
  const scripts = ["other/deep/a.raft", "other/b.raft", "node_modules/package/c.raft"];
  for (const name of scripts) write(name, script);
  mkdirSync(join(cwd, "site"));
  for (const [name, target] of [
    ["site/deep", "other/deep"],
    ["other/deep/up", "other"],
    ["site/vendor", "node_modules"],
    ["site/package", "node_modules/package"],
  ]) {
    symlinkSync(join(cwd, target), join(cwd, name), "junction");
  }
  const drawn = () => scripts.filter((name) => exists(`${name}.svg`));
  const { status, stderr } = runCli("render", "site");
  assert.deepEqual([status, drawn()], [0, ["other/deep/a.raft"]]);
  assert.match(stderr, /up leads to a parent folder/);
  assert.equal(stderr.match(/leads into node_modules/g).length, 2);

  // The author can still ask for these folders.
  symlinkSync(join(cwd, "other"), join(cwd, "site/other"), "junction");
  runCli("render", "site", "site/package");
  assert.deepEqual(drawn(), scripts);
});

test("an image can stand in for its script, at its own step", () => {
  installSharp();
  write("learner.raft", script);
  render("--step", "1", "--lang", "zh", "-o", "a.raft.svg");
  runCli("render", "a.raft.svg", "-o", "b.raft.svg");
  assert.equal(read("b.raft.svg"), read("a.raft.svg"));
  assert.equal(runCli("render", "a.raft.svg", "-o", "a.png").status, 0);

  write("plain.svg", "<svg></svg>");
  for (const name of ["plain.svg", "a.png"]) assert.match(runCli("render", name).stderr, /carries no script/);
});

test("an image stores its script's name, wherever it goes and however it looks", () => {
  const nameIn = (file) => sourceIn(read(file)).name;
  const names = ["a.zh", "b c", "d--e", "预投票", "it's & more", "f.raft.old"];
  for (const name of names) write(`docs/${name}.raft`, script);
  runCli("render", "docs");
  for (const name of names) assert.equal(nameIn(`docs/${name}.raft.svg`), name);

  write("learner.raft", script);
  render("--theme", "dark", "--lang", "zh", "-o", "out/night.raft.svg");
  assert.equal(nameIn("out/night.raft.svg"), "learner");
  assert.equal(sourceIn(optimize(render().stdout).data).name, "learner");

  // macOS may report an accent as a separate character.
  write("e\u0301lu.raft", script);
  assert.equal(sourceIn(runCli("render", "e\u0301lu.raft").stdout).name, "\u00e9lu");

  // A script from standard input is named after its image.
  spawnSync(process.execPath, [CLI, "render", "-", "-o", "piped.raft.svg"], { cwd, input: script });
  assert.equal(nameIn("piped.raft.svg"), "piped");
});

test("an image that was renamed together with its script is out of date", () => {
  write("a.raft", script);
  runCli("render", ".");
  for (const extension of ["raft", "raft.svg"]) renameSync(join(cwd, `a.${extension}`), join(cwd, `b.${extension}`));
  assert.match(runCli("render", ".", "--check").stderr, /^b\.raft\.svg is out of date/);
  runCli("render", ".");
  assert.equal(sourceIn(read("b.raft.svg")).name, "b");
});

test("an image has the format that the manual describes", () => {
  write("learner.raft", script);
  const json = /^<svg [^>]* data-raft-playground='([^']*)'/.exec(render().stdout)[1];
  assert.deepEqual(JSON.parse(json), { version: 1, script, step: 2, lang: "en", name: "learner" });
});

test("an image that is a link stays one, and its target is drawn", { skip: process.platform === "win32" }, () => {
  write("docs/a.raft", script);
  symlinkSync("../static/a.svg", join(cwd, "docs/a.raft.svg"));
  // The target does not exist at first.
  for (const args of [["docs"], ["docs"], ["docs/a.raft", "-o", "docs/a.raft.svg"]]) {
    write("docs/a.raft", `${read("docs/a.raft")}# Changed.\n`);
    assert.equal(runCli("render", ...args).status, 0);
    assert.equal(sourceIn(read("static/a.svg")).script, read("docs/a.raft"));
  }
});

test("a PNG that is too tall names the limit, and fits at a smaller width", () => {
  installSharp();
  const steps = Array.from({ length: 24 }, (_, nth) => `+80 ms: write k=${nth}\n    say: Step ${nth}.\n`);
  write("learner.raft", `version: 2\ntitle: Long\nservers: 9\nshow: ring logs\nleader: S1\n${steps.join("")}`);
  const { status, stderr } = render("--strip", "-o", "a.png");
  assert.equal(status, 1);
  assert.match(stderr, /^learner\.raft: The PNG would be \d+ pixels high, but the limit is 32767\.[^\n]*\n$/);
  assert.equal(render("--strip", "-o", "a.png", "--width", "320").status, 0);
});

test("the clip of one step counts as up to date, and is kept", () => {
  installSharp();
  for (const image of ["step 2", "clip"]) {
    write("learner.raft", script.replace("image: step 2", `image: ${image}`));
    render("--step", "2", "-o", "learner.raft.gif");
    const clip = read("learner.raft.gif");
    runCli("render", ".");
    assert.equal(read("learner.raft.gif"), clip);
    assert.equal(runCli("render", ".", "--check").status, 0);
    write("learner.raft", read("learner.raft").replace("has the log", "has caught up"));
    assert.match(runCli("render", ".", "--check").stderr, /^learner\.raft\.gif is out of date/m);
    rmSync(join(cwd, "learner.raft.svg"), { force: true });
  }
});

test("--check names the options of an image that is up to date, and does not advise drawing it again", () => {
  write("learner.raft", script);
  runCli("render", ".", "--theme", "dark", "--lang", "zh");
  const { status, stderr } = runCli("render", ".", "--check");
  assert.equal(status, 1);
  assert.match(stderr, /^learner\.raft\.svg is up to date, .* --theme dark --lang zh --check”\.\n$/);

  installSharp();
  render("-o", "a.png");
  assert.match(render("-o", "a.png", "--width", "800", "--check").stderr, /is up to date.* -o a\.png --check”\.\n$/);
});

test("--check's advice for a missing image keeps an image that was drawn with other options", () => {
  write("dark.raft", script);
  runCli("render", ".", "--theme", "dark");
  const dark = read("dark.raft.svg");
  write("new.raft", script);
  const { status, stderr } = runCli("render", ".", "--check", "--width", "800");
  assert.equal(status, 1);
  assert.doesNotMatch(stderr, /without --check/);

  const [, advice] = stderr.match(/^ {2}raft-playground (.*)$/m);
  assert.equal(runCli(...advice.split(" ")).status, 0);
  assert.equal(runCli("render", "new.raft", "--check").status, 0);
  assert.equal(read("dark.raft.svg"), dark);
});

test("an image of another step is out of date if the script names its step", () => {
  const withoutImageLine = script.replace(/^image:.*\n/m, "");
  for (const [imageLine, status] of [
    ["", 0],
    ["image: step 1\n", 1],
  ]) {
    write("learner.raft", withoutImageLine.replace("title:", `${imageLine}title:`));
    render("--step", "2", "-o", "learner.raft.svg");

    const check = runCli("render", ".", "--check");

    assert.equal(check.status, status, imageLine);
    assert.equal(/is out of date/.test(check.stderr), status === 1, check.stderr);
  }
  runCli("render", ".");
  assert.equal(sourceIn(read("learner.raft.svg")).step, 1);
});

test(
  "the advised commands work in a shell, whatever the file is called",
  { skip: process.platform === "win32" },
  () => {
    for (const name of ["cost $5.raft", 'it\'s `id` "a"!.raft', "-a.raft", "*.raft"]) {
      write(name, script);
      runCli("render", ".", "--theme", "dark");
      const [, advice] = /“raft-playground (.*)”/.exec(runCli("render", `./${name}`, "--check").stderr);

      const env = { ...process.env, NODE: process.execPath, CLI };
      assert.equal(spawnSync("sh", ["-c", `"$NODE" "$CLI" ${advice}`], { cwd, env }).status, 0, advice);
    }
  },
);

test("a script that passes by accident fails, but its stored image still converts", () => {
  write("learner.raft", script);
  render("-o", "good.raft.svg");
  const flaw = "then: expect S9 never crashed";
  write("learner.raft", `${script}\n${flaw}`);
  for (const { status, stderr } of [render(), runCli("render", "."), runCli("render", ".", "--check")]) {
    assert.match(stderr, /line \d+: there is no S9/);
    assert.equal(status, 1);
  }

  const good = read("good.raft.svg");
  const { script: stored } = sourceIn(good);
  const ending = JSON.stringify(stored).slice(-12, -1);
  write("old.raft.svg", good.replaceAll(ending, `${ending}\\n${flaw}`));
  const converted = runCli("render", "old.raft.svg", "-o", "new.svg");
  assert.match(converted.stderr, /Warning for line \d+: there is no S9/);
  assert.equal(converted.status, 0);
});

test("a warning goes to standard error, with the servers' names, and not into the image", () => {
  const logs = "log of S1: 3\nlog of S2: 3 3 4\nlog of S3: 3 3 5";
  write("learner.raft", `title: t\nservers: 3\nnames: a, b, c\n${logs}\nat 0 ms: say: Look.`);
  const { stdout, stderr } = render();
  assert.match(stderr, /^learner\.raft: Warning: .*a in term 5/);
  assert.match(stdout, /<title>Look\.<\/title>/);
});

test("a PNG has twice the image's size, and is checked like a clip", async () => {
  installSharp();
  write("learner.raft", script);
  assert.equal(render("-o", "a.png").status, 0);
  assert.equal((await sharp(join(cwd, "a.png")).metadata()).width, 2 * 680);
  assert.equal(render("-o", "a.png", "--check").status, 0);
  assert.equal(render("-o", "a.png", "--check", "--step", "1").status, 1);
});

test(
  "without a font, the command says what to install and writes nothing",
  { skip: process.platform !== "linux" },
  () => {
    installSharp();
    write("a.raft", CLIP);
    write("fonts.conf", "<fontconfig><cachedir>.</cachedir></fontconfig>");
    const env = { ...process.env, FONTCONFIG_FILE: join(cwd, "fonts.conf") };
    const { stderr, status } = spawnSync(process.execPath, [CLI, "render", "a.raft", "-o", "out/a.gif"], { cwd, env });
    assert.match(String(stderr), /No font is installed/);
    assert.deepEqual([status, exists("out")], [1, false]);
  },
);

test("--check warns of images whose script is gone", () => {
  write("kept.raft", script);
  runCli("render", ".");
  write("orphan.raft.svg", read("kept.raft.svg"));
  write("renamed.raft.gif", "GIF89a");
  write("stripped.raft.svg", "<svg/>");
  const { status, stderr } = runCli("render", ".", "--check");
  assert.equal(status, 0);
  assert.match(stderr, /^Warning: orphan.* no orphan\.raft\..*\n.* no renamed\.raft\.\n.* stripped.* static\.\n$/);
});

test("only -o replaces a file that the command has not drawn", () => {
  for (const name of ["a.raft", "b.raft"]) write(name, script);
  write("c.raft", script.replace("image: step 2", "image: clip"));
  write("a.raft.svg", "<svg>Mine</svg>");
  write("c.raft.gif", "GIF89a");
  for (const flags of [[], ["--check"]]) {
    const { status, stderr } = runCli("render", ".", ...flags);
    assert.equal(status, 1);
    assert.match(stderr, /a\.raft\.svg was not drawn .* render a\.raft -o a\.raft\.svg\nc\.raft\.gif was not drawn/);
  }
  assert.deepEqual([read("a.raft.svg"), read("c.raft.gif")], ["<svg>Mine</svg>", "GIF89a"]);
  assert.ok(exists("b.raft.svg"));

  runCli("render", "a.raft", "-o", "a.raft.svg");
  assert.equal(runCli("render", "a.raft", "b.raft", "--check").status, 0);
});

test("an image carries any script unchanged", () => {
  const odd = `${script}# </metadata> ]]> &amp; $& "  '\t\u0001\uffff 中文\u3000\u3000🙂\n`;
  const { stdout } = spawnSync(process.execPath, [CLI, "render", "-"], { input: odd, encoding: "utf8" });
  assert.equal(sourceIn(stdout).script, odd);
  // The script also survives a tool that collapses the SVG's whitespace.
  assert.equal(sourceIn(stdout.replace(/\s+/g, " ")).script, odd);
  assert.equal(sourceIn(optimize(stdout).data).script, odd);
});

test("--watch renders changed and new scripts, and keeps running after an invalid one", async (context) => {
  write("a.raft", script);
  const watcher = spawn(process.execPath, [CLI, "render", ".", "--watch"], { cwd });
  context.after(() => watcher.kill());
  const [out, errors] = [watcher.stdout, watcher.stderr].map((input) =>
    createInterface({ input })[Symbol.asyncIterator](),
  );
  const nextLine = async (lines) => (await lines.next()).value;

  // Renaming keeps the watcher from seeing a half-written file.
  const save = (name, content) => {
    write("draft", content);
    renameSync(join(cwd, "draft"), join(cwd, name));
  };
  assert.match(`${await nextLine(out)} ${await nextLine(out)}`, /a\.raft\.svg Watching/);

  save("a.raft", "nonsense");
  assert.match(await nextLine(errors), /^a\.raft: line 1/);
  for (const name of ["a.raft", "new.raft"]) {
    save(name, script.replace("still two", "still 2"));
    assert.equal(await nextLine(out), `Wrote ${name}.svg`);
    assert.match(read(`${name}.svg`), /still 2/);
  }
  watcher.kill();
  await once(watcher, "exit");
});

test("a single script is rendered in the light theme, to a file or to stdout", () => {
  write("learner.raft", script);
  assert.match(render("-o", "a #1.svg").stdout, /^<img src="a%20%231\.svg" style=.* alt="After member add/);
  const svg = read("a #1.svg");
  assert.doesNotMatch(svg, /prefers-color-scheme/);
  assert.equal(render().stdout, svg);
});

test("flags choose the step, the language and the strip", () => {
  write("learner.raft", script);
  assert.match(render("--step", "1").stdout, /<title>infra1 leads/);
  assert.match(render("--lang", "zh", "--theme", "dark").stdout, /lang="zh-CN".*>member add --learner</);
  assert.match(render("--strip").stdout, /<title>Add a learner\. infra1 leads.*After member add/);
});

test("the image of a whole sequence ignores a caption’s lifelines, and the image of its step has them", () => {
  write("learner.raft", `${script.replace("image: step 2", "show: sequence")}    lifelines: infra1, infra4\n`);
  const whole = render().stdout;
  assert.match(whole, />infra2</);
  assert.equal(sourceIn(whole).step, 2);
  assert.doesNotMatch(render("--step", "2").stdout, />infra2</);
});

test("an invalid script is reported with its line number and leaves the old image alone", () => {
  write("learner.raft", script);
  render("-o", "a #1.svg");
  const svg = read("a #1.svg");

  // A syntax error, an expectation that fails, and a step that does not exist.
  for (const [right, wrong, line] of [
    ["time out", "tmie out", 8],
    ["is a learner", "is a voter", 13],
    ["step 2", "step 3", 6],
  ]) {
    write("learner.raft", script.replace(right, wrong));
    const { status, stderr } = render("-o", "a #1.svg");
    assert.equal(status, 1);
    assert.match(stderr, new RegExp(`learner.raft: .*line ${line}\\b`, "i"));
    assert.equal(read("a #1.svg"), svg);
  }
});

test("a value that is too large is refused with a short message", () => {
  for (const bytes of [200_000, 1_500_000, 20_000_000]) {
    write("learner.raft", script.replace("x=1", `x=${"v".repeat(bytes)}`));
    const { status, stderr } = render();
    assert.equal(status, 2);
    assert.ok(stderr.length < 1_000);
    assert.match(stderr, /at most/);
  }
});

test("a script that needs an older behavior fails, until it has the header lines that the failure names", () => {
  // This script expects a deposed leader not to answer its client, which was only true in older releases.
  const older =
    "title: t\noptions: check-quorum\nat 0 ms: time out S1\nwhen S1 has all matched: isolate S1; write x=1 to S1\n" +
    "when S1 lost its quorum\n+20 ms: expect c1 was never refused by S1";
  write("learner.raft", older);
  const { status, stderr } = render();
  assert.match(stderr, /line 6: .* add "version: 2" and "former leaders: stay silent" to the header/);
  assert.equal(status, 1);
  write("learner.raft", `version: 2\nformer leaders: stay silent\n${older}`);
  assert.equal(render().status, 0);
});

test("an error message names the file or the option", () => {
  write("a.raft", script);
  write("long.raft", `title: t\n${"+1 ms: say: Again.\n".repeat(25)}`);
  for (const [args, status, message] of [
    ["render a.raft --step 3", 1, /^a\.raft: “--step 3” .* 2 steps/],
    ["render long.raft --strip", 1, /^long\.raft: “--strip” .* 24 steps/],
    ["render b.raft", 1, /^b\.raft .* no such file/],
    ["render a.raft --theme blue", 2, /^--theme must be/],
    ["render a.raft --step", 2, /^--step needs a value/],
    ["render a.raft --tidy --lang zh", 2, /^render 没有 --tidy/],
    ["render a.raft -o a.jpg", 2, /must end in \.svg, \.png or \.gif/],
    ["render a.raft -o a.gif --strip", 2, /^--strip and -o a\.gif/],
    ["render a.raft -o a.gif --step 3", 1, /^a\.raft: “--step 3” .* 2 steps/],
    ["render a.raft -o a.gif --width 319", 2, /^--width .* 320 to 1600, not “319”/],
    ["render a.raft --width 800", 2, /^--width does not apply to SVG/],
    ["render a.raft long.raft -o a.svg", 2, /^“-o” works only for a single script/],
    ["render a.raft -o a.gif", 1, /npm install --save-dev sharp/],
    ["render . --strip", 2, /image: strip/],
    ["render - --watch", 2, /^--watch needs a folder/],
    ["copy site --check", 2, /^--check is not an option of copy/],
  ]) {
    const refused = runCli(...args.split(" "));
    assert.match(refused.stderr, message);
    assert.equal(refused.status, status, args);
    assert.equal(refused.stdout, "", args);
  }
});

test("copy replaces the files of another version, and no others", () => {
  // Fake an older version of the package, whose WebAssembly file has a different name.
  cpSync(packageFolder, join(cwd, "older"), { recursive: true });
  const program = readdirSync(packageFolder).find((name) => name.endsWith("_bg.wasm"));
  renameSync(join(cwd, "older", program), join(cwd, "older/web-old_bg.wasm"));
  for (const name of ["older/cli.mjs", "older/raft-playground.js"]) {
    write(name, read(name).replaceAll(program, "web-old_bg.wasm"));
  }
  write("site/notes.txt", "Mine.");
  assert.equal(spawnSync(process.execPath, ["older/cli.mjs", "copy", "site"], { cwd }).status, 0);
  assert.ok(exists("site/web-old_bg.wasm"));

  // The current version removes the old WebAssembly file and keeps the user's file.
  assert.equal(runCli("copy", "site").status, 0);
  assert.equal(exists("site/web-old_bg.wasm"), false);
  assert.ok(exists(`site/${program}`));
  assert.equal(read("site/notes.txt"), "Mine.");
  assert.ok(read("site/raft-playground.js").includes(program));

  // The tutorial, documentation, types and the command itself are not copied.
  assert.deepEqual(
    readdirSync(join(cwd, "site")).filter((name) => /^learn|\.(md|ts|mjs)$/.test(name)),
    [],
  );

  // A file that is up to date is not written again.
  const { mtimeMs } = statSync(join(cwd, "site", program));
  assert.equal(runCli("copy", "site").status, 0);
  assert.equal(statSync(join(cwd, "site", program)).mtimeMs, mtimeMs);

  // The user's own `index.html` is never overwritten.
  for (const folder of ["site", "home"]) {
    write(`${folder}/index.html`, "Mine.");
    const { status, stderr } = runCli("copy", folder);
    assert.equal(status, 1);
    assert.ok(stderr.includes("index.html"));
    assert.equal(read(`${folder}/index.html`), "Mine.");
  }
  assert.deepEqual(readdirSync(join(cwd, "home")), ["index.html"]);
});

test("every script imports only files that are beside it, and a copy has the program once", () => {
  assert.equal(runCli("copy", "site").status, 0);
  const site = join(cwd, "site");
  for (const folder of [site, packageFolder, pageFolder]) {
    const scripts = readdirSync(folder).filter((name) => /\.m?js$/.test(name));
    const imports = scripts.flatMap((name) => [
      ...readFileSync(join(folder, name), "utf8").matchAll(/(?:import\(?|from) ?"(\.\/[^"]+)"/g),
    ]);
    assert.ok(imports.length > 0);
    for (const [, path] of imports) assert.ok(existsSync(join(folder, path)), `${folder} lacks ${path}`);
  }
  for (const name of readdirSync(site).filter((name) => name.startsWith("packed."))) {
    assert.match(read(`site/${name}`), /^throw .*npm package.*\n.{0,30}\n$/);
  }
});

test("an image and a list of copied files from release f585d304 are still read", () => {
  const image = readFileSync(repoPath("e2e/package/released/f585d304.svg"), "utf8");
  write("learner.raft", sourceIn(image).script);
  assert.match(render().stdout, /A leader in the minority cannot commit/);

  write("site/old.js", "old");
  const hash = "cba06b5736faf67e54b07b561eae94395e774c517a7d910a54369e1263ccfbd4";
  write("site/.raft-playground.json", JSON.stringify({ "old.js": hash }));
  assert.equal(runCli("copy", "site").status, 0);
  assert.equal(exists("site/old.js"), false);
});

test("an image from release b27cf527 is still read, even if only its attribute has the script", () => {
  const image = readFileSync(repoPath("e2e/package/released/b27cf527.svg"), "utf8");
  const withoutMetadata = image.replace(/<metadata.*<\/metadata>/, "");
  assert.notEqual(withoutMetadata, image);
  for (const svg of [image, withoutMetadata]) {
    write("learner.raft", sourceIn(svg).script);
    assert.match(render().stdout, /A leader in the minority cannot commit/);
  }
});

test("a narrated clip from release 49de3b65 is still drawn, and that release's stamps are still read", () => {
  const STAMP = /(?<=raft-playground frames )[0-9a-f]{64}/;
  const released = (extension) => readFileSync(repoPath(`e2e/package/released/49de3b65.${extension}`), "latin1");
  installSharp();
  write("learner.raft", released("raft"));
  for (const format of ["gif", "png"]) {
    const name = `a.${format}`;
    assert.equal(render("-o", name).status, 0);
    // The picture may change between releases, so the old file gets the current picture's hash, and then another.
    const [current] = read(name).match(STAMP);
    const statuses = [current, "0".repeat(64)].map((hash) => {
      write(name, Buffer.from(released(format).replace(STAMP, hash), "latin1"));
      return render("-o", name, "--check").status;
    });
    assert.deepEqual(statuses, [0, 1], format);
  }
});

test("the README and the manual show current figures, and their scripts", () => {
  const { status, stderr } = runCli("render", repoPath("docs"), "--check");
  assert.equal(status, 0, `${stderr}Run in e2e/: node ../dist/cli.mjs render ../docs`);
  for (const [page, figure] of [
    ["docs/figures.md", "figures/names"],
    ["docs/figures.md", "figures/labels"],
  ]) {
    const source = readFileSync(repoPath(`docs/${figure}.raft`), "utf8");
    assert.ok(readFileSync(repoPath(page), "utf8").includes(source), `${page} shows ${figure}.raft`);
  }

  const gallery = readFileSync(repoPath("docs/gallery.md"), "utf8");
  const figures = [...gallery.matchAll(/\((gallery\/.+\.raft)\.svg\)\n\n```text\n([^`]+)```/g)];
  assert.equal(figures.length, gallery.match(/^## /gm).length);
  for (const [, path, shown] of figures) {
    assert.equal(shown, readFileSync(repoPath(`docs/${path}`), "utf8").replace(/^ *(标题|说):.*\n/gm, ""));
  }
});
