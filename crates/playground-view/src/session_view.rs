//! The part of a scene that comes from the session rather than from the timeline.

use std::rc::Rc;

use playground_model::branches::Branches;
use playground_model::example::OpenExample;
use playground_model::first_steps::{Prompt, Told};
use playground_model::practice::Practice;
use playground_model::random_faults::FaultCounts;
use playground_model::sequence::Sequence;
use playground_model::situation::Situation;
use playground_model::{Lines, Selection, Staging, Subtitle};
use playground_text::Text;

/// The user's selection, playback settings and progress, none of which the simulated history records.
#[derive(Clone, Debug)]
pub struct SessionView {
    /// Whether to update only the ring and the messages, keeping all other parts as they are.
    pub ring_only: bool,
    pub situation: Rc<Situation>,
    /// The message that the user is dragging, and its delay in microseconds if the user lets go now.
    pub dragged: Option<(u64, u64)>,
    /// Whether the followed write is unlikely to make progress soon.
    pub is_stuck: bool,
    /// The key and the value that the write button writes next.
    pub next_write: (String, String),
    /// The key that the read button reads.
    pub next_read: String,
    pub selection: Selection,
    /// Whether there is a previous selection to return to.
    pub can_go_back: bool,
    /// The server that keyboard shortcuts act on.
    pub marked: Option<u64>,
    /// What Undo would revert, as in "crash of S3".
    pub undo: Option<Text>,
    pub redo: Option<Text>,
    pub is_at_link_end: bool,
    pub first_steps: Prompt,
    pub told: Option<Told>,
    pub random_faults: Option<FaultCounts>,
    pub example: Option<OpenExample>,
    /// The user's progress on the current exercise.
    pub practice: Option<Rc<Practice>>,
    pub playing: bool,
    /// Real time per cluster time, in thousandths.
    pub slowdown_milli: u64,
    /// Whether playback slows down automatically for elections and writes.
    pub is_paced: bool,
    pub subtitle: Option<Subtitle>,
    pub lines: Option<Lines>,
    pub staging: Staging,
    /// Whether closing the example returns to the user's own cluster.
    pub is_away: bool,
    /// The time at the right end of the time slider.
    pub span_us: u64,
    /// How many branches the history has besides the current one.
    pub branches: u64,
    /// The list of branches, while it is open.
    pub branch_list: Option<Branches>,
    pub sequence: Option<Sequence>,
}
