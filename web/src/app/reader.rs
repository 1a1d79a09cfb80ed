//! Tracks what the reader has done to the cluster, to decide whether an action starts playback, and what they are
//! invited to do next.
//!
//! Crashing a server would show no consequences while time is stopped. Such an intervention therefore starts playback,
//! unless the reader has paused on purpose.

use playground_session::model::example::OpenExample;
use playground_session::model::{PartSet, Scene, Selection};
use playground_session::session::Action;

use super::App;
use crate::ring::invitation::Invitation;
use crate::ui::dom;

#[derive(Clone, Copy, Default)]
pub(super) struct Reader {
    /// Whether the reader has changed the cluster.
    pub(super) has_acted: bool,
    invitation: Invitation,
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
            invitation: self.invitation,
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

    /// Records the first crash that a click, a command or a call causes. Must be called before its result is drawn.
    pub(super) fn note_crash(&self) {
        let reader = self.reader.get();
        if reader.invitation != Invitation::Crash {
            return;
        }
        let was_up = |server: &&u64| !self.drawing.scene.situation.down.contains(server);
        if let Some(&server) = self.player().scene().situation.down.iter().find(was_up) {
            let invitation = Invitation::Restart(server);
            self.reader.set(Reader { invitation, ..reader });
        }
    }

    /// Decides what to invite the reader to do in the scene on screen. Returns whether that has changed.
    pub(super) fn update_invitation(&mut self) -> bool {
        let reader = self.reader.get_mut();
        if let Invitation::Restart(server) = reader.invitation
            && !self.drawing.scene.situation.down.contains(&server)
        {
            reader.invitation = Invitation::Nothing;
        }
        // The opening's leader is about to be elected, and the invitation would move to it from the row.
        let awaits_leader = self.drawing.scene.leader.is_none()
            && self.plays_opening.get()
            && self.session.get_mut().is_opening_under_way();
        let invitation = if awaits_leader {
            Invitation::Nothing
        } else {
            reader.invitation
        };
        std::mem::replace(&mut self.invitation, invitation) != invitation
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
