//! Intents for lessons and for presenting to a class.
//!
//! A lesson is a teacher's list of *moments*, each a link to a recording, an example or a puzzle. A *visit* is the
//! page's saved state, as text, which a reload or the browser's history brings back.

use std::rc::Rc;

use raft_playground::lesson::Edit;

/// Variants refer to a lesson's moments by index.
#[derive(Clone)]
pub(crate) enum LessonIntent {
    /// `Forward` and `Backward` come from the two keys of a presenter's remote.
    Forward,
    Backward,
    TogglePointer,
    /// A link was opened, which may contain a lesson.
    LinkOpened(Rc<str>),
    /// The page has been reloaded. Restores this visit, or the last stored one if `None`.
    PageReloaded(Option<Rc<str>>),
    /// The browser has gone back or forward to this visit.
    Returned(Rc<str>),
    OpenMenu,
    AddMoment,
    Edit(Edit),
    /// Undoes the last removal.
    Undo,
    ShowMoment(usize),
    CopyLink,
    CopyHomework(usize),
    Save,
    Teach(LessonSource),
    /// Adds the moments of another lesson to the user's own.
    AddToMine(LessonSource),
    GoTo(usize),
    GoBack,
    /// The student has edited the name. Each field has its own intent, because the form can lag behind fast typing.
    EditName(Rc<str>),
    EditAnswer(Rc<str>),
    Close,
    /// The example that was open before a reload has been reopened.
    ResumeExperiment,
    /// After a reload: the moves in the open puzzle are the user's own.
    AdoptAttempt,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LessonSource {
    Mine,
    /// The most recently taught lesson.
    Last,
    /// The course with this index.
    Course(usize),
}
