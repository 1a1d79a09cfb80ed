//! `raft-trace FILE`: checks Raft's guarantees on a trace, for example in CI.
//!
//! The exit code is 0 if they hold, 1 if one is broken, and 2 if nothing could be read.

mod command;

use std::fs::File;
use std::io::{self, Write as _};
use std::path::Path;
use std::process::ExitCode;

const USAGE: &str = r#"usage: raft-trace FILE
       raft-trace link FILE        prints a link that opens a short trace in the page
       raft-trace run -- PROGRAM   runs your server in virtual time with injected faults; see run --help

Checks Raft's guarantees on a trace from any implementation. Use - to read from standard input.
The exit code is 0 if all guarantees hold, 1 if one is broken, and 2 if nothing could be read.

Each line of a trace is a JSON object that gives a time, a server, and what changed on that server:

  {"t":0.15,"server":"S1","role":"leader","term":2,"vote":"S1","log":[1,2],"commit":1}

  t          the time, in seconds or as a date; alternatively, use ms, us or ns
  server     the server's name or number
  role       follower, pre-candidate, candidate or leader
  term, vote, commit
  log        the term of each entry, or just the number of entries
  after      log lists only the entries after this index
  snapshot   the last index that the snapshot covers
  members    the voters; in a joint configuration, also give old_members
  cut        the servers that this server's messages cannot reach; [] when all links work again
  event      start, crash, or a note
  send, receive, lose
             a message: type, to, from, id, term, ok, index, index_term, entries, commit

{"run":"name"} begins a run, and {"end":"name"} ends it.
Traces from etcd's Raft library, built with the with_tla tag, can be read as is."#;

fn main() -> ExitCode {
    let files: Vec<_> = std::env::args_os().skip(1).collect();
    // A trace can have the name of a command.
    let is_file = matches!(&files[..], [file] if Path::new(file).is_file());
    if !is_file && files.first().is_some_and(|word| word == "run" || word == "link") {
        return command::main();
    }
    let [file] = &files[..] else {
        let _ = writeln!(io::stderr(), "{USAGE}");
        return ExitCode::from(2);
    };
    if file == "--help" || file == "-h" {
        let _ = writeln!(io::stdout(), "{USAGE}");
        return ExitCode::SUCCESS;
    }
    let trace = if file == "-" {
        raft_trace::read(io::stdin().lock())
    } else {
        File::open(file).and_then(raft_trace::read)
    };
    let trace = match trace {
        Ok(trace) => trace,
        Err(error) => {
            let file = raft_trace::describe::plain(&file.to_string_lossy());
            let _ = writeln!(io::stderr(), "cannot read {file}: {error}");
            return ExitCode::from(2);
        }
    };
    let report = raft_trace::report(&trace);
    // A closed pipe must not cause a panic.
    let _ = io::stdout().write_all(report.text.as_bytes());
    match (trace.runs.len(), report.violations) {
        (0, _) => ExitCode::from(2),
        (_, 0) => ExitCode::SUCCESS,
        _ => ExitCode::FAILURE,
    }
}
