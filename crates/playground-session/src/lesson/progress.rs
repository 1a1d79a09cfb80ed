//! Tracks a class's way through a lesson: which moment is current, which are finished ("ticked"), and whether the class
//! has left the lesson to explore a question.
//!
//! The progress never changes the session. `go_to` and `go_back` return a target for the page to open, and the page
//! reports what it shows to `after_seeing`. A moment is `Opening` until the session shows it, then `Shown`, and `Left`
//! while the session shows something else.

use std::rc::Rc;

use playground_model::example::{ExampleOrigin, OpenExample};
use raft_sim::{Code, Recording};

use super::{Lesson, LinkTarget, Moment, records};
use crate::session::Session;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonProgress {
    lesson: Rc<Lesson>,
    /// The index of the current moment.
    nth: usize,
    ticked: Vec<bool>,
    state: MomentState,
    /// The last caption or moment of the lesson that was shown.
    back_to: LinkTarget,
    /// The current moment's decoded recording; `None` if the moment is in an example or a puzzle.
    code: Option<Rc<Code>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MomentState {
    /// The moment has been requested. If it cannot be opened, the remote's keys still work.
    Opening,
    Shown,
    Left,
}

impl LessonProgress {
    /// Starts at the first moment; `None` if the lesson is empty.
    pub fn new(lesson: Lesson) -> Option<LessonProgress> {
        let mut progress = LessonProgress {
            back_to: lesson.moments.first()?.target.clone(),
            ticked: vec![false; lesson.moments.len()],
            lesson: Rc::new(lesson),
            nth: 0,
            state: MomentState::Opening,
            code: None,
        };
        progress.go_to(0);
        Some(progress)
    }

    pub fn lesson(&self) -> &Lesson {
        &self.lesson
    }

    /// The index of the current moment.
    pub fn nth(&self) -> usize {
        self.nth
    }

    pub fn moment(&self) -> &Moment {
        &self.lesson.moments[self.nth]
    }

    /// For each moment, whether the class has moved past it.
    pub fn ticked(&self) -> &[bool] {
        &self.ticked
    }

    /// Whether the class has finished the last moment.
    pub fn is_over(&self) -> bool {
        self.nth + 1 == self.ticked.len() && self.ticked[self.nth]
    }

    /// Whether the class is still in the lesson and another moment follows.
    pub fn has_next(&self) -> bool {
        !self.has_left() && self.nth + 1 < self.lesson.moments.len()
    }

    /// Whether the class has left the lesson's cluster.
    pub fn has_left(&self) -> bool {
        self.state == MomentState::Left
    }

    /// Makes a moment the current one, and returns what the page has to open.
    pub fn go_to(&mut self, nth: usize) -> Option<LinkTarget> {
        let target = self.lesson.moments.get(nth)?.target.clone();
        self.code = match &target {
            LinkTarget::Recording(code) => Code::decode(code).ok().map(Rc::new),
            _ => None,
        };
        self.nth = nth;
        self.state = MomentState::Opening;
        self.back_to = target.clone();
        Some(target)
    }

    /// Resumes the lesson where the class left it, and returns what the page has to open.
    pub fn go_back(&mut self) -> LinkTarget {
        self.state = MomentState::Opening;
        self.back_to.clone()
    }

    /// Ticks the current moment off and goes to the next, if there is one.
    pub(super) fn advance(&mut self) -> Option<LinkTarget> {
        self.ticked[self.nth] = true;
        self.go_to(self.nth + 1)
    }

    /// The progress after taking into account what the session is showing; `None` if nothing changes.
    pub fn after_seeing(&self, session: &Session, open: Option<&OpenExample>) -> Option<LessonProgress> {
        let open = open.filter(|open| self.includes(open));
        let is_shown = match &self.code {
            Some(code) => is_same_history(&code.recording, session.timeline().recording()),
            None => open.is_some(),
        };
        let state = if is_shown {
            MomentState::Shown
        } else if self.state == MomentState::Opening {
            MomentState::Opening
        } else {
            MomentState::Left
        };
        let back_to = match open {
            Some(open) if open.is_at_stop && !open.is_attempt() => LinkTarget::at_stop(&open.example.id, open.reached),
            _ => self.back_to.clone(),
        };
        let has_changed = state != self.state || back_to != self.back_to;
        has_changed.then(|| LessonProgress {
            state,
            back_to,
            ..self.clone()
        })
    }

    /// Whether the open example is the current moment's example, in either variant (rule off or on).
    pub(super) fn includes(&self, open: &OpenExample) -> bool {
        let Some((id, _)) = self.moment().target.example() else {
            return false;
        };
        // A custom example's ID is its packed script, which its variant's ID does not repeat. The two cannot be
        // matched, so any variant counts.
        let is_variant = open
            .example
            .id_without_rule()
            .is_some_and(|base_id| base_id == &**id || ExampleOrigin::of(id) == ExampleOrigin::Custom);
        !open.has_left && (open.example.id == *id || is_variant)
    }

    /// Whether the current moment is a recording and the cursor has moved away from it.
    pub(super) fn has_moved(&self, session: &Session) -> bool {
        let Some(code) = &self.code else { return false };
        self.state == MomentState::Shown && code.moment.at.0 != session.now_us()
    }

    /// Whether the current moment is a recording that has not been played yet.
    pub(super) fn is_at_start_of_recording(&self, session: &Session) -> bool {
        self.code.is_some() && self.state == MomentState::Shown && !self.has_moved(session)
    }

    /// Serializes the state as one record.
    pub fn write(&self) -> String {
        let mut text = String::new();
        let ticked = records::write_flags(&self.ticked);
        let nth = self.nth.to_string();
        let back_to = self.back_to.to_string();
        let has_left = records::write_flags(&[self.has_left()]);
        records::write(&mut text, &[&self.lesson.encode(), &nth, &ticked, &back_to, &has_left]);
        text
    }

    /// Parses the output of [`LessonProgress::write`].
    pub fn read(text: &str) -> Option<LessonProgress> {
        let record = records::read(text).next()?;
        let [lesson, nth, ticked, back_to, has_left] = record.first_chunk()?;
        let mut progress = LessonProgress::new(Lesson::decode(lesson).ok()?)?;
        progress.go_to(nth.parse().ok()?)?;
        progress.ticked = records::read_flags(ticked);
        if progress.ticked.len() != progress.lesson.moments.len() {
            return None;
        }
        progress.back_to = LinkTarget::read(back_to)?;
        if records::read_flags(has_left) == [true] {
            progress.state = MomentState::Left;
        }
        Some(progress)
    }
}

/// Whether two recordings have the same seed, configuration and commands. The commands' timing is ignored, because it
/// changes when an older link is opened.
fn is_same_history(one: &Recording, other: &Recording) -> bool {
    let [commands, others] = [one, other].map(|recording| recording.commands.iter().map(|(_, command)| command));
    one.seed == other.seed && one.config == other.config && commands.eq(others)
}
