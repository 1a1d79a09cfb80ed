// Writes one line for each failed test to results/failed.txt, which `cargo xtask test` repeats in its summary.

import { mkdirSync, writeFileSync } from "node:fs";
import { stripVTControlCharacters } from "node:util";

const file = new URL("../results/failed.txt", import.meta.url);
const LINES_MAX = 6;

export default class Failures {
  lines = [];

  onTestEnd(test, result) {
    if (result.status === "passed" || result.status === "skipped") {
      return;
    }
    const [, project, , ...title] = test.titlePath();
    const reason = stripVTControlCharacters(result.error?.message ?? result.status);
    // A comparison's counts of differing lines would crowd out the difference itself.
    const telling = reason.split("\n").filter((line) => line.trim() && !/^[-+] (Expected|Received) +[-+] /.test(line));
    const first = telling.slice(0, LINES_MAX).join(" ").replace(/\s+/g, " ");
    this.lines.push(`[${project}] ${title.join(" › ")}: ${first}`);
  }

  onEnd() {
    mkdirSync(new URL(".", file), { recursive: true });
    writeFileSync(file, this.lines.join("\n"));
  }
}
