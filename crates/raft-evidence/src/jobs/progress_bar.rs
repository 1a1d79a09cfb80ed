//! Shows on stderr how many seeds are done, and how long the rest will take.

use std::io::{IsTerminal, Write};
use std::time::{Duration, Instant};

/// The terminal code that erases the rest of the line.
const ERASE_REST: &str = "\x1b[K";

/// Shows the progress: as a bar on a terminal, else as a line every few seconds.
pub(super) struct ProgressBar {
    total: u64,
    start: Instant,
    last_drawn: Option<Instant>,
    is_terminal: bool,
}

impl ProgressBar {
    pub(super) fn new(total: u64) -> ProgressBar {
        ProgressBar {
            total,
            start: Instant::now(),
            last_drawn: None,
            is_terminal: std::io::stderr().is_terminal(),
        }
    }

    pub(super) fn show(&mut self, done: u64, events: u64) {
        let now = Instant::now();
        let redraw_interval = Duration::from_millis(if self.is_terminal { 200 } else { 5_000 });
        if now.duration_since(self.last_drawn.unwrap_or(self.start)) < redraw_interval {
            return;
        }
        self.last_drawn = Some(now);
        let seconds = now.duration_since(self.start).as_secs_f64();
        let text = describe_progress(done, self.total, events, seconds);
        let mut out = std::io::stderr();
        let _ = if self.is_terminal {
            write!(out, "\r{} {text}{ERASE_REST}", draw_bar(done, self.total))
        } else {
            writeln!(out, "{text}")
        };
        let _ = out.flush();
    }

    pub(super) fn end(&self) {
        if self.is_terminal && self.last_drawn.is_some() {
            let _ = write!(std::io::stderr(), "\r{ERASE_REST}");
        }
    }
}

fn draw_bar(done: u64, total: u64) -> String {
    const WIDTH: u64 = 24;
    let full = done * WIDTH / total.max(1);
    let cells = (0..WIDTH).map(|cell| if cell < full { '#' } else { '.' });
    format!("[{}]", cells.collect::<String>())
}

fn describe_progress(done: u64, total: u64, events: u64, seconds: f64) -> String {
    let rate = events as f64 / seconds.max(0.001) / 1e6;
    let left = match done {
        0 => String::new(),
        _ => {
            let seconds_left = (seconds * (total - done) as f64 / done as f64).round() as u64;
            format!(", about {}:{:02} left", seconds_left / 60, seconds_left % 60)
        }
    };
    format!("{done} of {total} seeds, {rate:.2} million events per second{left}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_is_a_bar_and_a_text() {
        assert_eq!(draw_bar(0, 10), "[........................]");
        assert_eq!(draw_bar(5, 10), "[############............]");
        assert_eq!(draw_bar(10, 10), "[########################]");
        assert_eq!(
            describe_progress(100, 400, 3_000_000, 30.0),
            "100 of 400 seeds, 0.10 million events per second, about 1:30 left"
        );
        assert_eq!(
            describe_progress(0, 400, 0, 0.0),
            "0 of 400 seeds, 0.00 million events per second"
        );
    }
}
