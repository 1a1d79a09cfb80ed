//! Decides what the forward and back keys of a presenter's remote do.
//!
//! If an example shows what goes wrong without one of Raft's rules, it has a *variant* that plays the same script with
//! the rule on. The forward key goes through:
//!
//! ```text
//! the example's lines and captions -> the variant's -> the next example
//! ```
//!
//! In a lesson, the next moment takes the place of the next example. A moment in an example lasts until the example
//! ends or reaches the next moment. A moment in a recording takes two presses: the first plays it, and the second moves
//! on.
//!
//! The class has *left* an example or a lesson if it has changed the cluster or opened something else, usually to
//! explore a question. The keys then lead back to where it left.
//!
//! This module numbers stops from 1, as `OpenExample::reached` does, and converts to indexes only when it creates a
//! [`Navigation`].

use std::rc::Rc;

use playground_model::Action;
use playground_model::example::{Example, ExampleKind, OpenExample};
use playground_model::library::Library;
use playground_text::Lang;

use super::{LessonProgress, LinkTarget, custom_example};
use crate::session::Session;

/// The context of a key press.
pub struct Remote<'a> {
    pub session: &'a Session,
    /// The example on screen, if any.
    pub open: Option<&'a OpenExample>,
    pub library: Option<&'a Library>,
    /// Whether a class is watching. If not, the keys never interrupt the reader's experiment or reveal a puzzle's
    /// solution.
    pub has_audience: bool,
}

/// What the page has to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Navigation {
    Act(Action),
    Open(LinkTarget),
}

impl Navigation {
    /// Navigates to a target. If its example is already open, seeks within it, because reopening the example would
    /// discard the alternative histories that the class has tried.
    pub fn to(target: LinkTarget, open: Option<&OpenExample>) -> Navigation {
        match open.and_then(|open| target.stop_in(open)) {
            Some(stop) => Navigation::Act(Action::GoToStop(stop)),
            None => Navigation::Open(target),
        }
    }

    /// Navigates to an example's first caption.
    fn start_of(example: Rc<Example>) -> Navigation {
        Navigation::Act(Action::OpenExample { example, stop: 0 })
    }

    /// Navigates to an example's last caption.
    fn end_of(example: Rc<Example>) -> Navigation {
        let last = example.stops.len().saturating_sub(1);
        Navigation::Act(Action::OpenExample { example, stop: last })
    }
}

/// Where the forward key leads within an example, and how to get there.
struct NextCaption {
    target: LinkTarget,
    navigation: Navigation,
}

impl Remote<'_> {
    /// Handles the forward key. Returns `None` at the end of a lesson.
    pub fn forward(&self, progress: Option<&mut LessonProgress>) -> Option<Navigation> {
        if self.has_audience
            && let Some(progress) = progress
        {
            return self.forward_in_lesson(progress);
        }
        self.next_caption()
            .map(|caption| caption.navigation)
            .or_else(|| self.back_to_example())
            .or_else(|| self.next_example())
            .or(Some(Navigation::Act(Action::Forward)))
    }

    /// Handles the back key. Returns `None` at the start of a lesson.
    pub fn backward(&self, progress: Option<&mut LessonProgress>) -> Option<Navigation> {
        if self.has_audience
            && let Some(progress) = progress
        {
            return self.backward_in_lesson(progress);
        }
        self.back_to_example()
            .or_else(|| self.previous_caption(None))
            .or_else(|| self.previous_example())
            .or(Some(Navigation::Act(Action::Backward)))
    }

    /// Goes forward by the smallest step available: back into the lesson if the class has left it, within the current
    /// moment, or else to the next moment.
    fn forward_in_lesson(&self, progress: &mut LessonProgress) -> Option<Navigation> {
        if progress.has_left() {
            // If the class opened another example to answer a question, finish that example first.
            return Some(match self.next_caption() {
                Some(caption) => caption.navigation,
                None => self.back_to_lesson(progress),
            });
        }
        if progress.is_at_start_of_recording(self.session) && !self.session.is_playing() {
            return Some(Navigation::Act(Action::Play));
        }

        if let Some(navigation) = self.forward_in_moment(progress) {
            return Some(navigation);
        }
        let next_moment = progress.advance()?;
        Some(self.navigate_to(next_moment))
    }

    /// Steps through the current moment's example. Returns `None` if that example is not open, has ended, or already
    /// shows the next moment's caption. Advances `progress` if the step arrives at the next moment.
    fn forward_in_moment(&self, progress: &mut LessonProgress) -> Option<Navigation> {
        let open = self.open.filter(|open| progress.includes(open))?;
        let next_moment = progress.lesson().moments.get(progress.nth() + 1);
        let next_target = next_moment.map(|moment| &moment.target);
        let has_reached_next = next_target.and_then(LinkTarget::example) == Some((&open.example.id, open.reached));
        if has_reached_next && !open.is_running {
            return None;
        }

        let NextCaption { target, navigation } = self.next_caption()?;
        // If two moments begin at the same caption, arriving there must not skip the first one.
        let begins_next_moment = next_target == Some(&target) && progress.moment().target != target;
        if begins_next_moment {
            progress.advance();
        }
        Some(navigation)
    }

    /// Goes back by the smallest step available: within another example that the class has opened, to where it left
    /// the lesson, within the current moment, or else to the end of the previous moment.
    fn backward_in_lesson(&self, progress: &mut LessonProgress) -> Option<Navigation> {
        if progress.has_left()
            && let Some(navigation) = self.previous_caption(None)
        {
            return Some(navigation);
        }
        // A recording that has been played is rewound first.
        if progress.has_left() || progress.has_moved(self.session) {
            return Some(self.back_to_lesson(progress));
        }

        let current = progress.moment().target.clone();
        let is_in_example = self.open.is_some_and(|open| progress.includes(open));
        if is_in_example && let Some(navigation) = self.previous_caption(current.example()) {
            return Some(navigation);
        }

        let previous_index = progress.nth().checked_sub(1)?;
        let previous = progress.go_to(previous_index)?;
        let end_of_previous = self.end_of_moment(&previous, &current).unwrap_or(previous);
        Some(self.navigate_to(end_of_previous))
    }

    /// The lesson remembers only a caption. If that caption's example is still open, the example knows the line.
    fn back_to_lesson(&self, progress: &mut LessonProgress) -> Navigation {
        let target = progress.go_back();
        match self.open {
            Some(open) if open.has_left && target.example() == Some((&open.example.id, open.reached.max(1))) => {
                Navigation::Act(Action::ReturnToExample)
            }
            _ => self.navigate_to(target),
        }
    }

    fn navigate_to(&self, target: LinkTarget) -> Navigation {
        Navigation::to(target, self.open)
    }

    /// The open example, if the keys may step through it. Without an audience, tours and puzzles are left to the user.
    fn steppable_example(&self) -> Option<&OpenExample> {
        let open = self.open?;
        let may_step = self.has_audience || open.kind == ExampleKind::Plain;
        (may_step && !open.has_left).then_some(open)
    }

    /// The open example's next caption, or else the first caption of its variant with the rule on.
    fn next_caption(&self) -> Option<NextCaption> {
        let OpenExample { example, reached, .. } = self.steppable_example()?;
        // A puzzle's later captions are its solution, if it has one.
        let may_continue = example.puzzle().is_none_or(|puzzle| puzzle.has_solution);
        if may_continue && *reached < example.stops.len() {
            return Some(NextCaption {
                target: LinkTarget::at_stop(&example.id, reached + 1),
                navigation: Navigation::Act(Action::NextLine),
            });
        }
        let with_rule = example.with_rule.clone()?;
        Some(NextCaption {
            target: LinkTarget::at_stop(&with_rule.id, 1),
            navigation: Navigation::start_of(with_rule),
        })
    }

    /// Navigates to the previous line or caption. `moment_start` is the example and stop at which the lesson's current
    /// moment begins, and the key never goes back beyond it.
    fn previous_caption(&self, moment_start: Option<(&Rc<str>, usize)>) -> Option<Navigation> {
        let open = self.steppable_example()?;
        let (first_number, moment_begins_here) = match moment_start {
            Some((id, stop_number)) if *id == open.example.id => (stop_number, true),
            _ => (1, false),
        };

        let stop_number = open.previous_number();
        let has_earlier_line = self
            .session
            .lines()
            .is_some_and(|lines| lines.can_go_back() && (lines.current.is_some() || !moment_begins_here));
        if stop_number >= first_number || has_earlier_line {
            return Some(Navigation::Act(Action::PreviousLine));
        }
        if moment_begins_here {
            return None;
        }
        // A variant with the rule on is preceded by the last caption of the example with the rule off.
        self.library?.without_rule(&open.example).map(Navigation::end_of)
    }

    /// Returns to the last line or caption that the class saw before it left the example.
    fn back_to_example(&self) -> Option<Navigation> {
        (self.open?.has_left && self.has_audience).then_some(Navigation::Act(Action::ReturnToExample))
    }

    /// Opens the library's next example, or at the end of a course the first one that breaks a rule.
    fn next_example(&self) -> Option<Navigation> {
        let id = &self.steppable_example()?.example.id;
        let library = self.library?;
        let next = match library.course_that_ends_with(id) {
            Some(_) => library.first_with_rule(),
            None => library.after(id),
        };
        Some(Navigation::start_of(next?))
    }

    /// Opens the last caption of the previous example or its variant, unless that example sets goals for the user.
    fn previous_example(&self) -> Option<Navigation> {
        let previous = self.library?.before(&self.steppable_example()?.example.id)?;
        if previous.has_goals() {
            return None;
        }
        let last_part = previous.with_rule.clone().unwrap_or(previous);
        Some(Navigation::end_of(last_part))
    }

    /// The last caption of the moment that begins at `target`, given that the next moment begins at `next`. If they
    /// begin at stops 2 and 5 of one example, that is stop 4. Returns `None` if the moment has no caption after its
    /// first, or is not in an example.
    fn end_of_moment(&self, target: &LinkTarget, next: &LinkTarget) -> Option<LinkTarget> {
        let (id, first_number) = target.example()?;
        let example = custom_example(id, Lang::En)
            .map(Rc::new)
            .or_else(|| self.library?.find(id))?;

        // The captions of the example and then its variant, as an ID and a number, from the moment's first one on.
        let parts = [Some(&example), example.with_rule.as_ref()].into_iter().flatten();
        let captions = parts.flat_map(|part| (1..=part.stops.len()).map(|stop_number| (&part.id, stop_number)));
        let mut captions = captions.skip(first_number - 1);
        let first_caption = captions.next()?;
        if next.example() == Some(first_caption) {
            return None;
        }

        // Walk up to the caption at which the next moment begins. If that moment's link also has a time (`us`), it
        // begins after the caption, which then still belongs to this moment.
        let is_next_between_captions = matches!(next, LinkTarget::Example { us: Some(_), .. });
        let mut last = None;
        for (id, stop_number) in captions {
            let caption = Some(LinkTarget::at_stop(id, stop_number));
            if next.example() == Some((id, stop_number)) {
                return if is_next_between_captions { caption } else { last };
            }
            last = caption;
        }
        last
    }
}
