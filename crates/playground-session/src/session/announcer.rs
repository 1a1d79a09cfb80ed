//! What is announced to screen readers and to the page around an embedded playground.
//!
//! There are two outputs. A [`Notice`] reports a milestone, such as an election or a crash. *Announcements* are further
//! sentences for screen readers: the user's last action, the effects of disabled Raft rules, and requests' results.
//!
//! Both draw on the [`Narrator`], which keeps a sentence (a [`Story`]) for each noteworthy event. The announcer
//! remembers the last event that it has reported, and reads from there up to the moment on screen. Only `take_notices`
//! and `skip_to` move that boundary, so `take_announcements` must be called before `take_notices`.

use playground_model::{Actor, Layers, MarkKind, Story, StoryKind};
use playground_text::{Text, controls};
use playground_view::explain::event::event_details;
use playground_view::explain::story::{Narrator, StoryLine};
use raft_sim::{EventKind, Timeline, World};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// Cluster time.
    pub at_us: u64,
    pub who: Actor,
    /// The kind of mark that the event has on the time slider.
    pub kind: MarkKind,
    pub text: Text,
}

impl Notice {
    fn of(story: &Story) -> Option<Notice> {
        let kind = match story.kind {
            StoryKind::Elected => MarkKind::Elected,
            StoryKind::Crashed => MarkKind::Crashed,
            StoryKind::Restarted => MarkKind::Restarted,
            StoryKind::Committed => MarkKind::Committed,
            StoryKind::Violated => MarkKind::Violated,
            _ => return None,
        };
        Some(Notice {
            at_us: story.at_us,
            who: story.who,
            kind,
            text: story.what.clone(),
        })
    }
}

/// Remembers how much of the story has been announced.
#[derive(Clone, Debug)]
pub(crate) struct Announcer {
    /// The ID of the last event that has been announced or skipped.
    last_event: u64,
    /// Cleared once it has been announced.
    last_action: Option<LastAction>,
}

impl Announcer {
    pub(crate) fn new(world: &World) -> Announcer {
        Announcer {
            last_event: world.events(),
            last_action: None,
        }
    }

    pub(crate) fn set_last_action(&mut self, action: LastAction) {
        self.last_action = Some(action);
    }

    /// Marks all events so far as reported. Call this after a seek, so that the skipped events are not read out.
    pub(crate) fn skip_to(&mut self, world: &World) {
        self.last_event = world.events();
    }

    /// Returns the milestones that have not been reported yet, and marks all events so far as reported.
    pub(crate) fn take_notices(&mut self, timeline: &Timeline, narrator: &Narrator) -> Vec<Notice> {
        let lines = narrator.lines_between(self.last_event, timeline.world().events());
        self.skip_to(timeline.world());
        lines.iter().filter_map(|line| Notice::of(&line.story)).collect()
    }

    /// The sentences for a screen reader. Call this before [`Announcer::take_notices`], which marks the events as
    /// announced.
    ///
    /// `last_change` is the undo stack's name for the user's last change. `layers` says what the picture shows: the
    /// results of a hidden client are not announced.
    pub(crate) fn take_announcements(
        &mut self,
        timeline: &Timeline,
        narrator: &Narrator,
        last_change: Option<Text>,
        layers: Layers,
    ) -> Vec<Text> {
        let action = self.last_action.take();
        let action = action.and_then(|action| action.describe(timeline, narrator, last_change, layers));
        let mut announcements = Vec::from_iter(action);
        let lines = narrator.lines_between(self.last_event, timeline.world().events());

        // When a disabled rule changed a decision, announce the reason too.
        for StoryLine { story, .. } in lines {
            if story.missing_rule.is_some() {
                announcements.push(story.what.clone());
                announcements.extend(story.why.clone());
            }
        }

        // Announce the results of requests. Automatic clients (a workload) cause too many commits to read out.
        let announces_commits = timeline.recording().config.workload.is_none();
        for StoryLine { story, event, .. } in lines {
            let is_answer = matches!(event.kind, EventKind::Returned { .. });
            let is_result = is_answer || (announces_commits && story.kind == StoryKind::Committed);
            if is_result && layers.shows_actor(story.who) {
                announcements.push(story.what.clone());
            }
        }
        announcements
    }
}

/// A user's action that has yet to be confirmed to a screen reader.
#[derive(Clone, Debug)]
pub(crate) enum LastAction {
    /// The user went one simulation step forward or back.
    Stepped,
    /// A single command, with its step number.
    Command(u64),
    /// Several commands, which are announced as one change.
    Commands,
    /// The user undid the change with this name.
    Undone(Text),
    Redone(Text),
}

impl LastAction {
    /// The sentence that confirms the action, if it needs one.
    fn describe(
        self,
        timeline: &Timeline,
        narrator: &Narrator,
        last_change: Option<Text>,
        layers: Layers,
    ) -> Option<Text> {
        let story_of = |step| narrator.lines_of_step(step).next().map(|line| &line.story);
        match self {
            LastAction::Stepped => {
                let step = timeline.world().steps();
                if let Some(story) = story_of(step) {
                    return Some(story.what.clone());
                }
                // The narrator has no sentence for a routine step, so describe the step's first event instead.
                let first = timeline.events().iter().find(|event| event.step == step)?;
                let details = event_details(timeline, narrator, first.id.0)?;
                Some(details.what)
            }
            LastAction::Command(step) => match story_of(step).filter(|story| layers.shows_actor(story.who)) {
                // Notices already report these, in chronological order.
                Some(story) if matches!(story.kind, StoryKind::Crashed | StoryKind::Restarted) => None,
                Some(story) => Some(story.what.clone()),
                None => last_change.map(controls::done),
            },
            LastAction::Commands => last_change.map(controls::done),
            LastAction::Undone(change) => Some(controls::undone(change)),
            LastAction::Redone(change) => Some(controls::redone(change)),
        }
    }
}

#[cfg(test)]
mod tests {
    use playground_model::network::Preset;
    use playground_text::Lang;

    use crate::session::{Action, Command, Player, Session};

    /// The most real time that one frame can advance.
    const LONG_FRAME_US: u64 = 250_000;

    fn take_announcements(session: &mut Session) -> Vec<String> {
        let texts = session.announcements(playground_model::Layers::DEFAULT);
        // Taking the notices marks the events as reported.
        session.notices();
        texts.iter().map(|text| text.text(Lang::En)).collect()
    }

    /// Carries out an action and plays for a while. Each announcement must contain its part of `expected`.
    fn assert_announces(session: &mut Session, action: Action, expected: &[&str]) {
        session.update(action);
        let mut all = take_announcements(session);
        session.update(Action::Play);
        for _ in 0..20 {
            session.tick(LONG_FRAME_US);
            all.extend(take_announcements(session));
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
        assert_announces(session, Action::WriteNext, &["write x=1", "committed", "Client 1"]);
        assert_announces(session, Action::ReadNext, &["read x", "Client 1"]);

        session.update(Action::NextMessage { back: false });
        let message = session.world().in_flight().next().unwrap().id;
        assert_announces(session, Action::Do(Command::Drop { message }), &["drop"]);

        // A partition is announced as its groups of servers, separated by "|".
        assert_announces(session, Action::Partition(Preset::Halves), &["|"]);
        assert_announces(session, Action::Do(Command::HealAll), &["links"]);
        assert_announces(session, Action::Undo, &["Undone: heal"]);
        assert_announces(session, Action::Isolate { server: 1 }, &["Done: change S1’s links"]);
    }

    #[test]
    fn a_disabled_rule_is_announced_when_it_matters() {
        let session = &mut Session::new(7);
        let rule = raft_core::Rule::Majority;
        session.update(Action::Do(Command::SetRule { rule, on: false }));
        session.update(Action::Play);
        let mut all = Vec::new();
        for _ in 0..100 {
            session.tick(LONG_FRAME_US);
            all.extend(take_announcements(session));
        }
        let expected = "became the leader of term 1 Without the rule that requires a majority";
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
            assert_eq!(take_announcements(session).len(), 1, "step {step}");
        }
    }
}
