//! Tracks whether the reader has changed or paused the cluster, to decide whether an action starts playback.
//!
//! Crashing a server would show no consequences while time is stopped. Such an intervention therefore starts playback,
//! unless the reader has paused on purpose.

use playground_session::model::example::OpenExample;
use playground_session::model::{PartSet, Scene, Selection};
use playground_session::session::Action;

use super::App;
use crate::ui::dom;

#[derive(Clone, Copy, Default)]
pub(super) struct Reader {
    /// Whether the reader has changed the cluster.
    pub(super) has_acted: bool,
    /// Whether the reader, rather than the author or a caption, has stopped time.
    has_paused: bool,
    /// Whether the reader is going through the messages in flight, which counts as a pause until the details close.
    is_browsing: bool,
}

impl Reader {
    /// The state after `action`. `scene` is from before the action, so toggling a playing scene pauses it.
    fn after(self, action: &Action, scene: &Scene) -> Reader {
        Reader {
            has_acted: self.has_acted || action.is_intervention(),
            has_paused: match action {
                Action::TogglePlay => scene.playing,
                Action::StepForward | Action::StepBack | Action::NextStage | Action::WriteAndFollow => true,
                Action::NextStop
                | Action::NextLine
                | Action::ReplayToStop
                | Action::TakeFirstStep
                | Action::ResumeFirstSteps
                | Action::RewindFirstSteps => false,
                _ => self.has_paused && !scene.playing,
            },
            is_browsing: matches!(action, Action::NextMessage { .. })
                || (self.is_browsing && !scene.playing && scene.selection != Selection::Nothing),
        }
    }
}

impl App {
    /// Records an action that is about to be applied. Returns whether playback should start after it.
    pub(super) fn note_action(&self, action: &Action) -> bool {
        let scene = &self.drawing.scene;
        self.reader.update(|reader| reader.after(action, scene));
        let reader = self.reader.get();
        if !action.is_intervention() || reader.has_paused || reader.is_browsing {
            return false;
        }

        let is_puzzle = scene.example.as_ref().is_some_and(OpenExample::is_attempt);
        scene.trace.is_none() && !is_puzzle && !prefers_reduced_motion()
    }

    /// On the whole page, a script that pauses stands in for the reader. In a figure, it stands in for the author.
    pub(crate) fn note_pause_by_script(&self) {
        if self.appearance.show == PartSet::ALL {
            self.reader.update(|reader| Reader {
                has_paused: true,
                ..reader
            });
        }
    }
}

pub(super) fn prefers_reduced_motion() -> bool {
    dom::matches_media("(prefers-reduced-motion: reduce)")
}
