// Loads the JavaScript shim from the first line of input: see raft-trace-run/src/maelstrom/shims.rs.

{
  const { readSync } = require("node:fs");
  const chunk = Buffer.alloc(1 << 16);

  // raft-trace sends one line and then waits, so a line always ends at the end of a read.
  const readLine = () => {
    const parts = [];
    while (parts.at(-1)?.at(-1) !== 10) {
      const length = readSync(0, chunk);
      if (length === 0) process.exit(0);
      parts.push(Buffer.from(chunk.subarray(0, length)));
    }
    return Buffer.concat(parts).toString();
  };

  const loaded = new Map();
  for (const [name, source] of JSON.parse(readLine())) {
    const module = {};
    const run = require("node:vm").compileFunction(source, ["module", "require"], { filename: `<shim ${name}>` });
    run(module, (path) => loaded.get(path) ?? require(path));
    loaded.set(`./${name}.cjs`, module.exports);
  }
  loaded.get("./main.cjs").main(readLine);
}
