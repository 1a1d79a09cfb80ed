//! Tests which events get a line in the story, and what the line says. This file has the shared helpers.

mod clients;
mod commands;
mod decisions;
mod network;

use playground_text::Lang;
use raft_core::{Index, Position, ReadId, ReadMode, Round, Term};
use raft_sim::{Command, Config, DiskConfig, EventId, Links, Packet, Timeline, kv};

use super::*;

const OTHER: NodeId = NodeId(2);
const INDEX: Index = Index(19);
const READ: ReadId = ReadId(7);

/// The line about the last of these events, which all happen on the first server of a new cluster in one step.
fn story_line(kinds: &[EventKind]) -> Option<Story> {
    let timeline = Timeline::new(Config::default(), 1);
    let events = (1..).zip(kinds).map(|(id, kind)| Event {
        id: EventId(id),
        at: Instant(3_000),
        step: 1,
        cause: None,
        reason: None,
        missing_rule: None,
        server: Some(NodeId(1)),
        kind: kind.clone(),
    });
    let step_events: Vec<Event> = events.collect();
    let step = StepContext {
        timeline: &timeline,
        events: &step_events,
        before: &Narrator::new(&timeline).before,
    };
    step.story(step.events.last()?)
}

#[track_caller]
fn assert_line(reason: Reason, expected: &str) {
    assert_last_line(&[EventKind::Because(reason)], expected);
}

/// `expected` is the text, reason and section, or empty if the event gets no line.
#[track_caller]
fn assert_last_line(kinds: &[EventKind], expected: &str) {
    let text = |story: Story| {
        // The page styles the actor's name separately, so the line has to start with it.
        if let Some(name) = story.who.name() {
            for lang in Lang::ALL {
                let [start, rest] = story.what.name_and_rest(lang);
                assert_eq!(start, name.text(lang), "{start}{rest}");
                assert!(rest.starts_with(' '), "{start}{rest}");
            }
        }
        let section = story.section.map(playground_model::Section::name);
        let parts = [Some(story.what), story.why, section].into_iter().flatten();
        let parts: Vec<String> = parts.map(|part| part.text(Lang::En)).collect();
        parts.join(" / ")
    };
    assert_eq!(story_line(kinds).map(text).unwrap_or_default(), expected);
}

/// A cluster of three servers, with its story.
struct StoryTest {
    timeline: Timeline,
    narrator: Narrator,
}

impl StoryTest {
    /// Runs the cluster for one second, so that it has a leader.
    fn new() -> StoryTest {
        let config = Config {
            servers: 3,
            ..Config::default()
        };
        let mut timeline = Timeline::new(config, 1);
        timeline.advance_to(Instant(1_000_000));
        StoryTest {
            narrator: Narrator::new(&timeline),
            timeline,
        }
    }

    fn leader(&self) -> NodeId {
        self.timeline.world().leader().expect("a leader within a second")
    }

    /// The server after the leader, wrapping around from S3 to S1.
    fn follower(&self) -> NodeId {
        NodeId(self.leader().0 % 3 + 1)
    }

    fn advance_ms(&mut self, ms: u64) {
        let until = self.timeline.world().now().after_us(ms * 1_000);
        while self.timeline.next_step_at().is_some_and(|next| next <= until) {
            self.timeline.step_forward();
            self.narrator.update(&self.timeline);
        }
        self.timeline.advance_to(until);
    }

    /// Runs a command and returns the lines that it immediately adds.
    fn run(&mut self, command: Command) -> Vec<String> {
        let before = self.narrator.lines.len();
        self.timeline.record(command);
        self.narrator.update(&self.timeline);
        self.lines_from(before)
    }

    /// Runs a command and returns the lines about clients from the next `ms` milliseconds.
    fn client_lines_after(&mut self, command: Command, ms: u64) -> Vec<String> {
        let before = self.narrator.lines.len();
        self.run(command);
        self.advance_ms(ms);
        let mut lines = self.lines_from(before);
        lines.retain(|line| line.to_lowercase().contains("client 1") || line.contains("rejected the write"));
        lines
    }

    /// The lines from index `first` on, each as "what happened / why".
    fn lines_from(&self, first: usize) -> Vec<String> {
        let words = |line: &StoryLine| {
            let why = line
                .story
                .why
                .as_ref()
                .map(|why| " / ".to_owned() + &why.text(Lang::En));
            line.story.what.text(Lang::En) + &why.unwrap_or_default()
        };
        self.narrator.lines[first..].iter().map(words).collect()
    }
}

/// A client that the user controls. Unlike an automatic client, it gets a line at each stage of a request.
const OWN_CLIENT: ClientId = ClientId(1);

fn local_read(key: &str) -> Command {
    Command::read(OWN_CLIENT, key, ReadMode::Local)
}
