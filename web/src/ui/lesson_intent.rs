//! What the user can ask of lessons, and of the page in front of a class.

use std::rc::Rc;

use raft_playground::lesson::Edit;
use raft_playground::model::opaque::Opaque;

use super::Intent;

/// What the first file has to know of it.
#[derive(Clone)]
pub(crate) enum LessonIntent {
    /// The keys of a presenter's remote.
    Forward,
    Backward,
    TogglePointer,
    /// What `classroom.js` has noticed.
    Script(Rc<str>),
    Lesson(Opaque<Request>),
}

/// Moments are given by their index.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Request {
    /// The user opens the menu.
    Look,
    Keep,
    Edit(Edit),
    /// Brings back what was removed last.
    Undo,
    Show(usize),
    CopyLink,
    CopyHomework(usize),
    Save,
    Hold(Which),
    /// Adds the moments of another lesson to the user's own.
    Adopt(Which),
    GoTo(usize),
    GoBack,
    Close,
    /// The example that was open before a reload is open again.
    ResumeExperiment,
    /// After a reload: the moves in the open puzzle are the user's own.
    AdoptAttempt,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Which {
    Mine,
    /// The lesson that was held last.
    Last,
    /// The course with this index.
    Ready(usize),
}

impl From<LessonIntent> for Intent {
    fn from(intent: LessonIntent) -> Intent {
        Intent::Classroom(intent)
    }
}

impl From<Request> for Intent {
    fn from(request: Request) -> Intent {
        LessonIntent::Lesson(Opaque::new(request)).into()
    }
}
