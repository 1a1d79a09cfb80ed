//! Plays a saved script again, after a fix or to see the solution's own output.
//!
//! A solution is a student's Raft, and a script is the list of faults and client requests under which it has failed.

use raft_trace_check::describe::plain;
use raft_trace_text::lab_setup as texts;

use super::Lab;
use crate::cluster::{RunningCluster, Subject};
use crate::finding::timed;
use crate::judge::judge;
use crate::lab::solution::numbering;
use crate::lab::solution::protocol::Printed;
use crate::script::{FaultScript, NO_HINTS_KEY};
use crate::search::Found;
use crate::server::{Error, name};
use crate::shrink::Case;
use crate::world::{PlayedRun, play};

/// The outcome of [`Lab::replay`].
pub struct Replay {
    /// The script's seed.
    pub seed: u64,
    /// The solution's output, interleaved with the faults and requests. `None` if it printed nothing.
    pub output: Option<String>,
    /// `None` if the script passes.
    pub found: Option<Found>,
    /// The harmless mistakes in the run, each with its cause and its code.
    pub warnings: Vec<String>,
}

impl Lab {
    /// Whether a search with `--no-hints` has saved this script.
    #[must_use]
    pub fn script_withholds_hints(text: &str) -> bool {
        serde_json::from_str::<serde_json::Value>(text).is_ok_and(|saved| saved[NO_HINTS_KEY] == true)
    }

    /// Plays the result of [`Found::script`].
    ///
    /// # Errors
    ///
    /// If the text is not such a script, or the solution cannot be tested.
    pub fn replay(&self, text: &str) -> Result<Replay, Error> {
        let script = FaultScript::read(text).map_err(|problem| Error(texts::damaged_script(&problem)))?;
        // A shrunk script ends at its failure. Play on through recovery, to catch a failure that now merely comes
        // later.
        let script = FaultScript { heals: true, ..script };
        let played = play(&script, &mut RunningCluster::new(Subject::Lab(self)).with_journal());
        let output = format_output(&played, self.built.description.is_tinykv);
        let seed = script.seed;
        let steps = script.steps.len();
        let judged = judge(&played)?;
        let warnings = judged.warnings.into_iter().map(|warning| warning.text).collect();
        let found = judged.failure.map(|verdict| {
            let case = Case {
                script,
                played,
                verdict,
            };
            Found::new(&case, steps)
        });
        Ok(Replay {
            seed,
            output,
            found,
            warnings,
        })
    }
}

/// Interleaves what the solution has printed with the script's steps.
fn format_output(played: &PlayedRun, is_tinykv: bool) -> Option<String> {
    let printed: Vec<_> = played.lab.as_ref()?.printed.iter().flat_map(printed_lines).collect();
    if printed.is_empty() {
        return None;
    }
    let steps = played
        .story
        .iter()
        .map(|step| (step.at_us, format!("--  {}", step.what)));
    let mut lines: Vec<_> = steps.chain(printed).collect();
    lines.sort_by_key(|&(at_us, _)| at_us);
    Some(format!("{}\n{}", numbering(is_tinykv), timed(&lines)))
}

/// Splits printed text into lines, each with its time and its server's name.
fn printed_lines(printed: &Printed) -> impl Iterator<Item = (u64, String)> {
    // A goroutine that belongs to no server has a negative index, and gets blanks instead of a name.
    let server = usize::try_from(printed.server).map_or("  ".to_owned(), name);
    printed.text.lines().filter(|line| !line.is_empty()).map(move |line| {
        let text = plain(&without_colors(line).replace('\t', "    "));
        (printed.us, format!("{server}  {text}"))
    })
}

/// Removes the color codes that many loggers write. A code runs from `ESC [` to the next `m`.
fn without_colors(line: &str) -> String {
    let mut pieces = line.split("\x1b[");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |text, piece| {
        text + piece.split_once('m').map_or(piece, |(_, rest)| rest)
    })
}
