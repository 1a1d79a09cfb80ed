//! Results go to standard output, and progress goes to standard error. A closed pipe never causes a panic.

use std::io::{self, IsTerminal as _, Write as _};
use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use playground_text::trace as words;
use raft_trace::describe::plain;
use raft_trace_check::internal::TooLarge;
use raft_trace_text::language::shown;
use raft_trace_text::{files, search as texts};

/// The time between two lines of progress outside a terminal, such as in the log of a CI job.
const LOG_INTERVAL: Duration = Duration::from_secs(10);

pub(super) fn say(text: &str) {
    let _ = writeln!(io::stdout(), "{text}");
}

pub(super) fn note(text: &str) {
    let _ = writeln!(io::stderr(), "{text}");
}

/// Formats a path with its control characters escaped.
pub(super) fn file_name(file: &Path) -> String {
    plain(&file.to_string_lossy())
}

pub(super) fn cannot_read(file: &Path, error: &io::Error) -> String {
    match error.get_ref().and_then(|error| error.downcast_ref::<TooLarge>()) {
        Some(why) => shown(&words::not_read_because(&file_name(file), why.text())),
        None => files::cannot_read(file_name(file), error),
    }
}

/// What the command is doing. A terminal shows the status in its last line, and a log gets a line every `LOG_INTERVAL`.
#[derive(Default)]
pub(super) struct Status(Mutex<StatusLine>);

#[derive(Default)]
struct StatusLine {
    /// Empty while the command prints something else.
    text: String,
    logged_at: Duration,
}

impl Status {
    pub(super) fn set(&self, text: String) {
        self.line().text = text;
    }

    /// Hides the status until the next call to `set`, so that other output can be printed.
    pub(super) fn clear(&self) {
        let mut line = self.line();
        line.text.clear();
        if io::stderr().is_terminal() {
            replace_last_line("");
        }
    }

    /// Call this several times a second, with the time since the command began.
    pub(super) fn show(&self, elapsed: Duration) {
        let mut line = self.line();
        if line.text.is_empty() {
            return;
        }
        if io::stderr().is_terminal() {
            replace_last_line(&line.text);
        } else if let Some(text) = line.for_log(elapsed) {
            note(&text);
        }
    }

    fn line(&self) -> MutexGuard<'_, StatusLine> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl StatusLine {
    /// Returns a line of progress and restarts the interval, or `None` if the next line is not due yet.
    fn for_log(&mut self, elapsed: Duration) -> Option<String> {
        if elapsed < self.logged_at + LOG_INTERVAL {
            return None;
        }
        self.logged_at = elapsed;
        Some(texts::progress(elapsed.as_secs(), &self.text))
    }
}

fn replace_last_line(text: &str) {
    // `\r` returns to the start of the line, and `\x1b[K` erases it.
    let _ = io::stderr().write_all(format!("\r\x1b[K{text}").as_bytes());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_gets_one_line_per_interval() {
        let mut line = StatusLine {
            text: "busy".to_string(),
            ..StatusLine::default()
        };
        let logged: Vec<_> = (0..25)
            .filter_map(|seconds| line.for_log(Duration::from_secs(seconds)))
            .collect();
        assert_eq!(logged, ["After 10 s: busy", "After 20 s: busy"]);
    }
}
