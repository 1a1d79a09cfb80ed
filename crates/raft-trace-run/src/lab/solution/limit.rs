//! A limit is a reason why our tools cannot test a student's Raft (the solution), even though it may be valid Go.
//! The Go side reports limits as JSON, while building or running. They are shown as errors, never as Raft bugs.

use raft_trace_check::describe::plain;
use raft_trace_text::lab_setup as texts;
use serde::Deserialize;

/// Mirrors `limit` in `go/builder/main.go` and `go/sim/limits.go`.
#[derive(Deserialize)]
pub(crate) struct Limit {
    kind: Kind,
    text: String,
    /// A line of the solution, or empty.
    at: String,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Kind {
    /// The solution would behave differently under the installed Go.
    Version,
    /// The solution uses something that is not simulated.
    Unsupported,
    /// `Make` does not have the course's signature.
    Signature,
    /// The solution has type errors, which may come from replacing its copies of the course's packages.
    StandIns,
    /// The rewritten copy does not compile.
    Rewriting,
    /// A goroutine is blocked in the real runtime.
    Hang,
    /// A package initializer waits.
    Initializer,
    /// Our own Go code has panicked.
    Internal,
}

impl Limit {
    /// Parses the limit that the running program can send instead of an answer.
    pub(crate) fn in_answer(line: &[u8]) -> Option<Limit> {
        #[derive(Deserialize)]
        struct Answer {
            limit: Limit,
        }
        if !line.starts_with(br#"{"limit""#) {
            return None;
        }
        let answer: Answer = serde_json::from_slice(line).ok()?;
        Some(answer.limit)
    }

    /// The message for the user. For a limit that is hit at run time, the message continues a sentence that starts with
    /// a server's name.
    pub(crate) fn describe(&self) -> String {
        let text = plain(&self.text);
        let at = match self.at.as_str() {
            "" => String::new(),
            line => texts::position(plain(line)),
        };
        let disclaimer = texts::our_limit();
        match self.kind {
            Kind::Version => texts::newer_go(&text),
            Kind::Unsupported => texts::unsupported(&text, &at, disclaimer),
            Kind::Signature => texts::wrong_make(&at),
            Kind::StandIns => texts::does_not_build(indented(&self.text), texts::stand_in_advice()),
            Kind::Rewriting => texts::rewriting_failed(disclaimer, indented(&self.text)),
            Kind::Hang => texts::scheduler_hangs(&at, disclaimer),
            Kind::Initializer => texts::initializer_waits(&at, disclaimer),
            Kind::Internal => texts::internal_error(&text, disclaimer),
        }
    }
}

/// The compiler's messages, each after a line break.
pub(crate) fn indented(problems: &str) -> String {
    let lines = problems.lines().filter(|line| !line.starts_with("exit status "));
    let mut lines: Vec<String> = lines.map(|line| format!("\n  {}", plain(line.trim()))).collect();
    lines.dedup();
    lines.concat()
}
