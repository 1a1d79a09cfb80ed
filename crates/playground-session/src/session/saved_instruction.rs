//! Keeps the reader's place in the first steps across a reload.
//!
//! The history's code is saved elsewhere. The rest is saved as words with spaces between them, where `-` means none:
//!
//! ```text
//! [left CODE] tasks PROGRESS END [FROM ACTED LINE GOAL]
//! ```
//!
//! A moment is two words, its step and its time. The episode is planned again from its goal, so no sentence is saved.
//! While the lesson is suspended, `CODE` is the history that the reader has left, and the rest describes that history.
//!
//! Earlier releases wrote `CRASHED_TERM DEFERRED_STEP` in place of `tasks PROGRESS`, and kept four flags elsewhere.

use std::str::{FromStr, Split};

use raft_core::Instant;
use raft_sim::Moment;

use super::Session;
use super::first_steps::{Departure, Episode, Goal, Progress};
use super::screening::{LinePlace, Screening};

/// A reload replays no more cluster time than this beyond the cursor.
const FUTURE_US_MAX: u64 = 10_000_000;

impl Session {
    /// The text for [`Session::restore_instruction`].
    pub fn save_instruction(&self) -> String {
        let steps = &self.bench.first_steps;
        if steps.departure.is_some() {
            return steps.write();
        }
        let mut words = vec![steps.write(), write_moment(self.timeline().end())];
        if let Some(episode) = &self.place.episode
            && self.timeline().moment() <= episode.to
            && let Some(goal) = write_goal(&episode.goal)
        {
            let line = self.place.screening.as_ref().and_then(Screening::line);
            words.extend([
                write_moment(episode.from),
                write_moment(episode.acted),
                write_optional(line),
                goal,
            ]);
        }
        words.join(" ")
    }

    /// Call this once the history is open again, and the session knows whether the first steps are shown. Whatever
    /// cannot be read is ignored. `old_flags` only count if an earlier release has saved the text.
    pub fn restore_instruction(&mut self, text: &str, old_flags: [bool; 4]) {
        self.bench.scenes.invalidate_all();
        if let Some((code, instruction)) = text.strip_prefix("left ").and_then(|rest| rest.split_once(' ')) {
            self.bench.first_steps.departure = Some(Departure::new(code, instruction));
            return;
        }
        let words = &mut text.split(' ');
        self.bench.first_steps.progress = match (words.next(), words.next()) {
            (Some("tasks"), Some(progress)) => Progress::read(progress, &self.bench.playhead),
            (crashed_term, _) => {
                let has_crashed_leader = crashed_term.is_some_and(|term| term.parse::<u64>().is_ok());
                Progress::from_flags(old_flags, has_crashed_leader, &self.bench.playhead)
            }
        };
        if let Some(end) = read_moment(words)
            && self.shows_first_steps
        {
            self.restore_future(end);
        }
        self.restore_episode(words);
    }

    /// A code's history ends at its cursor, so a reader who has gone back would no longer be in the past.
    fn restore_future(&mut self, end: Moment) {
        let cursor = self.timeline().moment();
        if cursor < end {
            let at = end.at.min(cursor.at.after_us(FUTURE_US_MAX));
            self.bench.playhead.skip_to(Moment { at, ..end });
            self.bench.playhead.jump_within_history(cursor);
        }
    }

    fn restore_episode(&mut self, words: &mut Words) -> Option<()> {
        let cursor = self.timeline().moment();
        let from = read_moment(words)?;
        let acted = read_moment(words).filter(|acted| (from..=cursor).contains(acted))?;
        let line = read(words);
        let mut copy = self.timeline().fork();
        copy.seek(acted);
        self.place.episode = Some(Episode::new(read_goal(words)?, from, &copy)?);

        self.update_screening();
        let screening = self.place.screening.as_mut()?;
        match line {
            Some(line) => screening.return_to_line(LinePlace { line, is_read: false }),
            None if cursor == screening.passage.end() => screening.finish(),
            None => {}
        }
        Some(())
    }
}

type Words<'a> = Split<'a, char>;

/// A write's label comes last, because it can contain spaces.
fn write_goal(goal: &Goal) -> Option<String> {
    Some(match goal {
        Goal::Election { crashed } => format!("election {crashed}"),
        Goal::Commit => "commit".to_owned(),
        Goal::Split => "split".to_owned(),
        Goal::Repair { old, stuck, committed } => {
            let label = committed.as_deref().unwrap_or_default();
            format!("repair {old} {} {label}", write_optional(*stuck))
        }
        Goal::Retry(label) => format!("retry {label}"),
        // Its note names the other branch, which a reload does not keep.
        Goal::Outcome { .. } => return None,
    })
}

fn read_goal(words: &mut Words) -> Option<Goal> {
    let read_label = |words: &mut Words| {
        let label = words.collect::<Vec<_>>().join(" ");
        (!label.is_empty()).then(|| label.into())
    };
    Some(match words.next()? {
        "election" => Goal::Election { crashed: read(words)? },
        "commit" => Goal::Commit,
        "split" => Goal::Split,
        "repair" => Goal::Repair {
            old: read(words)?,
            stuck: read(words),
            committed: read_label(words),
        },
        "retry" => Goal::Retry(read_label(words)?),
        _ => return None,
    })
}

fn write_moment(moment: Moment) -> String {
    format!("{} {}", moment.step, moment.at.0)
}

fn read_moment(words: &mut Words) -> Option<Moment> {
    Some(Moment {
        step: read(words)?,
        at: Instant(read(words)?),
    })
}

fn write_optional(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}

fn read<T: FromStr>(words: &mut Words) -> Option<T> {
    words.next()?.parse().ok()
}
