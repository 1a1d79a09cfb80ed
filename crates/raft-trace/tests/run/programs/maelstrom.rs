//! `raft-trace run --maelstrom` with the complete nodes in `tests/programs`.

use std::fs;

use super::{changed, expect, folder};
use crate::exit;
use crate::run::seeds;

/// The node passes as it is, and fails once `log_check`, its check of the candidate's log, is removed from `text`.
fn check_maelstrom(program: &str, file: &str, text: &str, log_check: &str) {
    let seeds = seeds(1);
    let folder = folder(file, file, text);
    let arguments = format!(
        "run --maelstrom --servers 3 --timeout-ms 300 --jobs 1 --from {}",
        seeds.start
    );
    let count = (seeds.end - seeds.start).min(300);

    let output = expect(
        &folder,
        &format!("{arguments} --seeds {count} -- {program}"),
        exit::SUCCESS,
        "Nothing found",
    );
    assert!(!output.contains("not checked"), "{output}");
    println!("{file}: {output}");

    // Each play starts new processes, which makes shrinking slow, so the bug is only planted in a long test run.
    if count > 1 {
        fs::write(folder.join(file), changed(text, log_check, "")).unwrap();
        expect(
            &folder,
            &format!("{arguments} --seeds 1000 -- {program}"),
            exit::FINDING,
            "is broken",
        );
    }
}

#[test]
fn unreadable_maelstrom_messages_reveal_no_roles() {
    // Rename the message types, so that the command no longer recognizes them as Raft's.
    let node = include_str!("../../programs/maelstrom.cjs").replace("append_entries", "push");
    let node = changed(&node, "_ok`", "_done`");
    let arguments =
        "run --maelstrom --servers 3 --timeout-ms 300 --seeds 1 --without partitions,pauses -- node node.cjs";
    let text = expect(
        &folder("roles", "node.cjs", &node),
        arguments,
        exit::FINDING,
        "roles are unknown",
    );
    assert!(!text.contains("follower") && !text.contains("candidate"), "{text}");
}

#[test]
fn maelstrom_node_in_javascript() {
    check_maelstrom(
        "node node.cjs",
        "node.cjs",
        include_str!("../../programs/maelstrom.cjs"),
        "isUpToDate &&",
    );
}

// The shim forks, which Python cannot do on Windows.
#[cfg(unix)]
#[test]
#[ignore = "needs Python"]
fn maelstrom_node_in_python() {
    check_maelstrom(
        "python3 node.py",
        "node.py",
        include_str!("../../programs/maelstrom.py"),
        "and is_up_to_date",
    );
}

#[cfg(unix)]
#[test]
#[ignore = "needs Python"]
fn maelstrom_node_with_threads_in_python() {
    // `threads.py` imports the Raft in `maelstrom.py`. Put it into the folder that `check_maelstrom` will use, which is
    // named after that file.
    folder(
        "maelstrom.py",
        "threads.py",
        include_str!("../../programs/maelstrom_threads.py"),
    );
    check_maelstrom(
        "python3 threads.py",
        "maelstrom.py",
        include_str!("../../programs/maelstrom.py"),
        "and is_up_to_date",
    );
}
