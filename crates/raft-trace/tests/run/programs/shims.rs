//! What the shims make of threads, clocks, timers and random numbers, shown by fragments of Maelstrom nodes.
//!
//! A shim runs an ordinary Python or JavaScript program in virtual time. Each fragment reports values by calling `say`,
//! which sends them as messages. A test expects a transcript such as `100 item, 200 empty`: each value, preceded by the
//! virtual millisecond at which it was said. The Python fragments are in `tests/programs/fragments.py`.

use std::ffi::OsString;
use std::time::Duration;

use raft_trace::run::{Failure, Input, Maelstrom, Server, Value};

use super::folder;

const SAY: &str = r#"const say = (value) => console.log(JSON.stringify({ dest: "n2", body: { value } }));"#;

fn shimmed(words: &[OsString]) -> Maelstrom {
    Maelstrom::new(Maelstrom::command(words).unwrap(), Duration::from_secs(60))
}

fn javascript(file: &str, text: &str) -> Maelstrom {
    let folder = folder("fragments", file, &format!("{SAY}\n{text}\n"));
    // Without a `type`, Node decides by the syntax. An outer package.json must not decide for it.
    std::fs::write(folder.join("package.json"), "{}").unwrap();
    shimmed(&[folder.join(file).into()])
}

/// Starts a node, and lets time pass until it has no timer left. Returns what it says, each with its millisecond.
fn listen(node: &mut Maelstrom, seed: u64) -> Result<Vec<String>, Failure> {
    let mut input = Input::Start {
        server: "S1".to_string(),
        servers: vec!["S1".to_string(), "S2".to_string()],
        seed,
        saved: Value::Null,
    };

    let mut said = Vec::new();
    let mut next_us = Some(0);
    while let Some(now_us) = next_us {
        assert!(now_us < 60_000_000, "it never ends: {said:?}");
        let answer = node.call(now_us, &input)?;
        let timed = |message: &Value| format!("{} {}", now_us / 1_000, message["line"]["body"]["value"]);
        said.extend(answer.send.iter().map(timed));
        input = Input::Time;
        next_us = answer.wake_us;
    }
    Ok(said)
}

fn check(mut node: Maelstrom, expected: &str) {
    assert_eq!(listen(&mut node, 1).unwrap().join(", ").replace('"', ""), expected);
}

/// Everything that the node says is the same for one seed, even after a restart, and differs for another.
fn check_seeded(make: impl Fn() -> Maelstrom) {
    let mut node = make();
    let other = listen(&mut node, 2).unwrap();
    let restarted = listen(&mut node, 1).unwrap();

    assert_eq!(restarted, listen(&mut make(), 1).unwrap());
    assert!(
        !other.is_empty() && other.iter().zip(&restarted).all(|(a, b)| a != b),
        "{other:?} {restarted:?}"
    );
}

fn check_failure(mut node: Maelstrom, parts: &[&str]) {
    let failure = format!("{:?}", listen(&mut node, 1).unwrap_err());
    assert!(parts.iter().all(|part| failure.contains(part)), "{failure}");
}

#[test]
fn es_modules_run_with_top_level_await() {
    let text = r#"import { createInterface } from "node:readline";
        import { setTimeout } from "node:timers/promises";
        await (await import("node:fs/promises")).stat(".");
        for await (const line of createInterface({ input: process.stdin }))
          say(await setTimeout(200, JSON.parse(line).body.type));"#;
    check(javascript("module.mjs", text), "200 init");
}

#[test]
fn javascript_timers_are_virtual() {
    let text = r#"const promises = require("timers/promises"), controller = new AbortController();
        promises.setTimeout(50, "fired", { signal: controller.signal }).then(say, (error) => say(error.name));
        controller.abort();
        clearTimeout(Number(setTimeout(say, 60, "cleared")));
        require("util").promisify(setTimeout)(100, "promisified").then(say);
        AbortSignal.timeout(150).onabort = () => say("signal");
        (async () => {
          for await (const value of promises.setInterval(200, "tick")) if (say(value), performance.now() > 200) break;
          const spin = () => (performance.now() < 500 ? setImmediate(spin) : say("polled"));
          spin();
        })();"#;
    let expected = "0 AbortError, 100 promisified, 150 signal, 200 tick, 400 tick, 500 polled";
    check(javascript("timers.cjs", text), expected);
}

#[test]
fn javascript_clocks_are_virtual() {
    let text = r"const read = () => [Date.now() / 1e3, new Date() / 1e3, Date.parse(Date()) / 1e3, process.uptime(),
          performance.now() / 1e3, process.hrtime()[0], Number(process.hrtime.bigint()) / 1e9];
        const before = read();
        setTimeout(() => say([...new Set(read().map((after, index) => after - before[index]))]), 5000);";
    // After 5,000 ms, every clock has advanced by the same 5 seconds.
    check(javascript("clocks.cjs", text), "5000 [5]");
}

#[test]
fn javascript_randomness_follows_the_seed() {
    let text = r#"const crypto = require("crypto");
        [Math.random(), crypto.randomInt(1e9), crypto.randomUUID(), crypto.randomBytes(8).toString("hex"),
          crypto.getRandomValues(new Uint32Array(1))[0], crypto.webcrypto.randomUUID()].forEach(say);"#;
    check_seeded(|| javascript("random.cjs", text));
}

#[test]
fn javascript_that_leaves_virtual_time_is_refused_with_its_line() {
    let node = javascript("spin.cjs", "const end = Date.now() + 5;\nwhile (Date.now() < end);");
    check_failure(node, &["Unusable", "waits for the clock", "spin.cjs:3: while"]);
    let node = javascript(
        "worker.mjs",
        "import { Worker } from 'worker_threads';\nnew Worker('./x.js');",
    );
    check_failure(
        node,
        &[
            "Unusable",
            "starts a worker thread",
            "worker.mjs:3: new Worker",
            "write a trace",
        ],
    );
}

// The shim forks, which Python cannot do on Windows.
#[cfg(unix)]
mod python {
    use super::{Maelstrom, check, check_failure, check_seeded, listen, shimmed};
    use crate::toolchains::INTERPRETER;

    fn fragment(name: &str) -> Maelstrom {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/fragments.py");
        shimmed(&[INTERPRETER.as_str(), file, name].map(Into::into))
    }

    #[test]
    #[ignore = "needs Python"]
    fn threads_wait_in_virtual_time_in_python() {
        check(fragment("timers"), "200 fired");
        check(
            fragment("timeouts"),
            "100 false, 200 false, 300 false, 400 false, 500 true, 600 ended, 600 false",
        );
        check(fragment("queues"), "100 item, 200 empty, 300 item, 400 empty");
        check(fragment("executor"), "100 100, 200 100, 300 300");
    }

    #[test]
    #[ignore = "needs Python"]
    fn asyncio_uses_executors_and_pipes_in_python() {
        check(fragment("asyncio_executor"), "200 init");
        check(fragment("asyncio_pipes"), "0 init");
    }

    #[test]
    #[ignore = "needs Python"]
    fn time_passes_for_a_node_that_polls_in_python() {
        check(fragment("polling"), "0 1, 100 0, 200 counted");
        check(fragment("spinning"), "200 set, 200 seen");
    }

    #[test]
    #[ignore = "needs Python"]
    fn clocks_and_randomness_are_virtual_in_python() {
        check(fragment("clocks"), "5000 [5]");
        check_seeded(|| fragment("randomness"));
    }

    #[test]
    #[ignore = "needs Python"]
    fn the_seed_orders_the_threads_in_python() {
        let mut node = fragment("order");
        let other = listen(&mut node, 2).unwrap();
        let restarted = listen(&mut node, 1).unwrap();

        assert_eq!(restarted, listen(&mut fragment("order"), 1).unwrap());
        assert_ne!(restarted, other);
        // A new thread runs before the one that started it.
        check(fragment("closures"), "0 [0,1,2,3,4]");
    }

    #[test]
    #[ignore = "needs Python"]
    fn a_node_that_cannot_go_on_shows_its_line_in_python() {
        check_failure(
            fragment("process"),
            &["Unusable", "starts a process", ": subprocess.run(", "write a trace"],
        );
        check_failure(fragment("deadlock"), &["Stopped", "Deadlock", ": lock.acquire()"]);
        check_failure(fragment("flood"), &["Stopped", "never stops sending", ": print("]);
        check_failure(fragment("crash"), &["Stopped", "last words", "KeyError"]);
        check_failure(fragment("crash_in_thread"), &["Stopped", "KeyError", "in crash"]);
    }
}
