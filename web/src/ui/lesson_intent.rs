//! The requests (*intents*) that the page sends to the app to prepare, share or teach a lesson.
//!
//! A *visit* is the page's saved state, as text, which a reload or the browser's history brings back.

use std::rc::Rc;

use playground_session::lesson::Edit;

/// Variants refer to a lesson's moments by index.
#[derive(Clone)]
pub(crate) enum LessonIntent {
    // Preparing and sharing the user's own lesson.
    OpenMenu,
    /// Adds what is on screen as a new moment.
    AddMoment,
    /// Adds the moments of another lesson.
    AddToMine(LessonSource),
    Edit(Edit),
    /// Undoes the last removal.
    Undo,
    /// Previews a moment without starting to teach.
    ShowMoment(usize),
    CopyLink,
    /// Ticks or clears the box that puts custom puzzles' solutions into the link.
    ToggleSolutions,
    /// Copies a link that sets this moment as homework.
    CopyHomework(usize),
    /// Downloads the lesson's link as a file.
    Save,

    // Teaching or following a lesson.
    /// A link was opened, which may contain a lesson.
    LinkOpened(Rc<str>),
    Teach(LessonSource),
    /// `Forward` and `Backward` come from the two keys of a presenter's remote.
    Forward,
    Backward,
    GoTo(usize),
    /// Returns to the lesson after the user has left it to show something else.
    GoBack,
    /// Shows or hides the large dot that follows the mouse.
    TogglePointer,
    /// Ends the lesson that is being taught.
    Close,
    /// These go back to the beginning of homework or of a puzzle.
    RestartHomework,
    RestartPuzzle,

    // Filling in homework. Each field has its own intent, because the form can lag behind fast typing.
    OpenHandIn,
    EditName(Rc<str>),
    EditId(Rc<str>),
    EditAnswer(Rc<str>),

    // Restoring a visit.
    /// The page has been reloaded. Restores this visit, or the last stored one if `None`.
    PageReloaded(Option<Rc<str>>),
    /// The long history in a reloaded visit has been replayed.
    ReloadPrepared(Rc<str>),
    /// The browser has gone back or forward to this visit.
    Returned(Rc<str>),
    /// Restores the changes that the user had made to an example, once that example has been reopened.
    ResumeExperiment,
    /// Marks the open puzzle's moves as the user's own. A reload restores them through a link, so until then they look
    /// like someone else's.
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
