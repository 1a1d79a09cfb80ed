//! Screen reader announcements other than notices: the user's last action, and the results of requests.

use playground_text::{Text, controls};
use raft_sim::{EventKind, Timeline};

use super::Session;
use crate::explain::story::{Narrator, StoryLine};
use crate::model::StoryKind;
use crate::model::details::EventDetails;

/// The story of the history, and how much of it has been announced.
#[derive(Debug)]
pub(super) struct Narration {
    pub(super) narrator: Narrator,
    /// Whether the story may be incomplete at the cursor. A seek does not wait for it.
    pub(super) is_outdated: bool,
    /// The last event for which [`Session::notices`] was called.
    pub(super) last_announced: u64,
    /// Cleared once it has been announced.
    pub(super) last_action: Option<LastAction>,
}

impl Narration {
    pub(super) fn new(timeline: &Timeline) -> Narration {
        Narration {
            narrator: Narrator::new(timeline),
            is_outdated: false,
            last_announced: timeline.world().events(),
            last_action: None,
        }
    }
}

#[derive(Debug)]
pub(super) enum LastAction {
    Stepped,
    /// A single command, with its step number.
    Command(u64),
    /// Several commands. A line for each would be too much.
    Commands,
    Undone(Text),
}

impl Session {
    /// See [`Player::announcements`](super::Player::announcements).
    pub(super) fn take_announcements(&mut self) -> Vec<Text> {
        if self.narration.is_outdated {
            return Vec::new();
        }
        let done = self.narration.last_action.take().and_then(|done| self.describe(done));
        // Automatic clients commit all the time.
        let is_quiet = self.timeline.recording().config.workload.is_none();
        let is_result = |line: &&StoryLine| {
            matches!(line.event.kind, EventKind::Returned { .. }) || is_quiet && line.story.kind == StoryKind::Committed
        };
        let lines = self.unannounced_lines();
        let results = lines.iter().filter(is_result).map(|line| line.story.what.clone());
        // When a disabled rule changed a decision, announce the reason too.
        let decided = lines
            .iter()
            .map(|line| &line.story)
            .filter(|it| it.missing_rule.is_some());
        let reasons = decided.flat_map(|it| [Some(it.what.clone()), it.why.clone()]).flatten();
        done.into_iter().chain(reasons).chain(results).collect()
    }

    pub(super) fn unannounced_lines(&self) -> &[StoryLine] {
        let narration = &self.narration;
        narration
            .narrator
            .lines_between(narration.last_announced, self.world().events())
    }

    fn describe(&self, done: LastAction) -> Option<Text> {
        let line = |step| Some(self.narration.narrator.line_of_step(step, None)?.story.what.clone());
        let change = || self.last_change_name().map(controls::done);
        // Notices already report these, in chronological order.
        let is_notice = |line: &StoryLine| matches!(line.story.kind, StoryKind::Crashed | StoryKind::Restarted);
        match done {
            LastAction::Stepped => line(self.world().steps()).or_else(|| self.first_event_of_step()),
            LastAction::Command(step) if self.narration.narrator.line_of_step(step, None).is_some_and(is_notice) => {
                None
            }
            LastAction::Command(step) => line(step).or_else(change),
            LastAction::Commands => change(),
            LastAction::Undone(change) => Some(controls::undone(change)),
        }
    }

    fn first_event_of_step(&self) -> Option<Text> {
        let step = self.world().steps();
        let event = self.timeline.events().iter().find(|event| event.step == step)?;
        Some(EventDetails::of(&self.timeline, &self.narration.narrator, event.id.0)?.what)
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;
    use crate::model::network::Preset;
    use crate::session::{Action, Command, Player};

    fn announced(session: &mut Session) -> Vec<String> {
        let texts = session.announcements();
        session.notices();
        texts.iter().map(|text| text.text(Lang::En)).collect()
    }

    fn check(session: &mut Session, action: Action, expected: &[&str]) {
        session.update(action);
        let mut all = announced(session);
        session.update(Action::Play);
        for _ in 0..10 {
            session.tick(250_000);
            all.extend(announced(session));
        }
        assert_eq!(all.len(), expected.len(), "{all:?}");
        assert!(
            all.iter().zip(expected).all(|(line, part)| line.contains(part)),
            "{all:?}"
        );
    }

    #[test]
    fn each_action_and_its_result_is_announced_once() {
        let session = &mut Session::new(7);
        session.update(Action::SeekTo { us: 1_000_000 });
        check(session, Action::WriteNext, &["write x=1", "committed", "Client 1"]);
        check(session, Action::ReadNext, &["read x", "Client 1"]);
        session.update(Action::NextMessage { back: false });
        let message = session.world().in_flight().next().unwrap().id;
        check(session, Action::Do(Command::Drop { message }), &["drop"]);
        check(session, Action::Partition(Preset::Halves), &["|"]);
        check(session, Action::Do(Command::HealAll), &["links"]);
        check(session, Action::Undo, &["Undone: heal"]);
        check(session, Action::Isolate { server: 1 }, &["Done: change S1’s links"]);
    }

    #[test]
    fn a_disabled_rule_is_announced_when_it_matters() {
        let session = &mut Session::new(7);
        let rule = raft_core::Rule::Majority;
        session.update(Action::Do(Command::SetRule { rule, on: false }));
        session.update(Action::Play);
        let mut all = Vec::new();
        for _ in 0..100 {
            session.tick(250_000);
            all.extend(announced(session));
        }
        let expected = "is the leader of term 1 Because the rule that requires a majority is off";
        assert!(all.join(" ").contains(expected), "{all:?}");
    }

    #[test]
    fn each_step_names_its_event() {
        let session = &mut Session::new(7);
        for step in 0..120 {
            session.update(if step < 100 {
                Action::StepForward
            } else {
                Action::StepBack
            });
            assert_eq!(announced(session).len(), 1, "step {step}");
        }
    }
}
