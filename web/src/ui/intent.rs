//! Intents: the requests that the user can make of the page.

use std::rc::Rc;

use playground_session::layout::{Frame, Point};
use playground_session::model::clauses::Clause;
use playground_session::model::sequence_options::PictureKind;
use playground_session::session::Action;
use web_sys::Element;

use super::lesson_intent::LessonIntent;

/// An action for the session, or something that concerns only the page.
#[derive(Clone)]
pub(crate) enum Intent {
    /// The button of the popover with this ID has been pressed.
    OpenPopover(String),
    Act(Action),
    /// Moves the time slider to this many microseconds, which can be far beyond the end of the history.
    SeekInSlices(u64),
    NewCluster,
    /// Returns a figure to the state that its author chose.
    StartOver,
    ToggleLanguage,
    ToggleTheme,
    Help,
    ToggleLecture,
    Classroom(LessonIntent),
    Tab(Tab),
    OpenLegend,
    /// Opens the context menu for the server with this shape, optionally at a window position.
    OpenMenu(Element, Option<(f64, f64)>),
    /// Starts or cancels drawing a partition line.
    ToggleLineDrawing,
    ShowCountdowns(bool),
    ChoosePicture(PictureKind),
    Draw(PartitionGesture),
    /// Toggles whether a server is on the chosen side of the next partition.
    ChooseSide(u64),
    /// The log table was scrolled or resized.
    LogsScrolled,
    /// The focus has moved to this index of the log table.
    LogsFocused(Option<u64>),
    /// The event list was scrolled or resized.
    StoryScrolled(Element),
    /// The hovered or focused log index.
    PointAtLogIndex(Option<u64>),
    /// The hovered or focused clause in the figure of the rules.
    PointAtClause(Option<Clause>),
    LoadExamples,
    Search(Rc<str>),
    /// Opens the example with this ID at a step, counted from 1.
    OpenExample(&'static str, usize),
    /// Opens the example with this ID and answers its question at this index.
    OpenAnswer(Rc<str>, usize),
    /// Opens the dialog that checks a class's solutions.
    OpenClass,
    /// Opens the editor on the open example.
    EditExample,
    /// Opens the editor on whatever is shown: an example, or else a script that reproduces the cluster.
    EditCluster,
    /// Opens the editor on a figure's template.
    NewFigure,
    EraseProgress,
    RestoreProgress,
    /// Cancels the running job.
    Cancel,
    CloseTrace,
    /// Runs the command with this name in `share.js`, such as "link" or "svg".
    Share(&'static str),
    SaveTrace,
    /// Copies the link to a student's work, which never has the author's solution.
    HandIn,
    /// Ticks or clears the box that puts the open puzzle's solution into links.
    ToggleSharedSolution,
}

impl From<Action> for Intent {
    fn from(action: Action) -> Intent {
        Intent::Act(action)
    }
}

/// A step of drawing a partition line.
#[derive(Clone)]
pub(crate) enum PartitionGesture {
    Begin(Point),
    /// Extends the line. The ring's element and the pointer ID are needed to capture the pointer once the line is long
    /// enough.
    To(Point, Element, i32),
    End,
    Cancel,
}

/// A tab of the guide.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Tab {
    /// The first steps.
    Start,
    /// The open example, or a trace's violations.
    Example,
    /// The list of events and their reasons.
    #[default]
    Story,
    /// The logs, if the layout has no room for them.
    Logs,
    Sequence,
    Rules,
    /// The editor, if the layout has no column for it.
    Script,
}

impl Tab {
    /// The tab to show in this layout. A tab whose content is visible elsewhere falls back to the story.
    pub(crate) fn in_frame(self, frame: Frame) -> Tab {
        match self {
            Tab::Logs if frame.fits_logs => Tab::Story,
            tab => tab,
        }
    }
}

impl From<LessonIntent> for Intent {
    fn from(intent: LessonIntent) -> Intent {
        Intent::Classroom(intent)
    }
}
