//! The part of a scene that comes from the session rather than from the timeline.

use std::rc::Rc;

use playground_text::Text;

use crate::model::Selection;
use crate::model::branches::Branches;
use crate::model::example::OpenExample;
use crate::model::first_steps::FirstStep;
use crate::model::practice::Practice;
use crate::model::sequence::Sequence;
use crate::model::situation::Situation;

/// The user's selection, playback settings and progress, none of which the simulated history records.
#[derive(Clone, Debug)]
pub(crate) struct SessionView {
    /// Whether to update only the ring and the messages, keeping all other parts as they are.
    pub(crate) ring_only: bool,
    pub(crate) situation: Rc<Situation>,
    /// The message that the user is dragging, and its delay in microseconds if the user lets go now.
    pub(crate) dragged: Option<(u64, u64)>,
    /// Whether the followed write is unlikely to make progress soon.
    pub(crate) is_stuck: bool,
    /// The key and the value that the write button writes next.
    pub(crate) next_write: (String, String),
    /// The key that the read button reads.
    pub(crate) next_read: String,
    pub(crate) selection: Selection,
    /// Whether there is a previous selection to return to.
    pub(crate) can_go_back: bool,
    /// The server that keyboard shortcuts act on.
    pub(crate) marked: Option<u64>,
    /// What Undo would revert, as in "crash of S3".
    pub(crate) undo: Option<Text>,
    /// The checklist for new visitors.
    pub(crate) first_steps: [FirstStep; 4],
    pub(crate) example: Option<OpenExample>,
    /// The user's progress on the current exercise.
    pub(crate) practice: Option<Rc<Practice>>,
    pub(crate) playing: bool,
    /// Real time per cluster time, in thousandths.
    pub(crate) slowdown_milli: u64,
    /// Whether playback slows down automatically for elections and writes.
    pub(crate) is_paced: bool,
    /// Whether closing the example returns to the user's own cluster.
    pub(crate) is_away: bool,
    /// The time at the right end of the time slider.
    pub(crate) span_us: u64,
    /// How many branches the history has besides the current one.
    pub(crate) branches: u64,
    /// The list of branches, while it is open.
    pub(crate) branch_list: Option<Branches>,
    pub(crate) sequence: Option<Sequence>,
}
