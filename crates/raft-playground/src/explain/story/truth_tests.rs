//! Plays the examples and checks what each reason claims against the servers, their disks and earlier events.

use playground_text::Lang;
use raft_core::{Node, Position, Rule, Term};
use raft_scenario::included::{all, named};
use raft_sim::{Command, Config, Recording, Timeline, World, kv};

use super::*;
use crate::explain::rule_off::rule_is_off;

fn node(world: &World, id: NodeId) -> Option<&Node<kv::Command>> {
    world.server(id)?.node()
}

/// What really happened, regardless of what the servers remember.
#[derive(Default)]
struct GroundTruth {
    /// Voter, candidate and term.
    votes: Vec<(NodeId, NodeId, Term)>,
    applied: Vec<Position>,
}

impl GroundTruth {
    fn note(&mut self, event: &Event) {
        let server = event.server.unwrap_or_default();
        match event.kind {
            EventKind::Because(Reason::VoteGranted { to, term }) => self.votes.push((server, to, term)),
            EventKind::Because(
                Reason::ElectionTimedOut { term, .. }
                | Reason::ElectionDelayEnded { term, own_vote: true }
                | Reason::ToldToStand { term, .. },
            ) => self.votes.push((server, server, term)),
            EventKind::Applied { index, term } => self.applied.push(Position { index, term }),
            _ => (),
        }
    }

    /// Phrases that an event's reason may contain, each with whether it is true.
    fn claims(&self, event: &Event, before: &World, after: &World) -> Option<Vec<(&'static str, bool)>> {
        let EventKind::Because(reason) = event.kind else {
            return Some(vec![
                (
                    "no other leader should be elected",
                    after.rules().has(Rule::LeaseMargin),
                ),
                ("executed only once", after.rules().has(Rule::DeduplicateRetries)),
                ("does no harm", after.rules().are_all_on()),
            ]);
        };
        let id = event.server?;
        let (old, new) = (node(before, id)?, node(after, id)?);
        let is_majority =
            |agrees: &dyn Fn(NodeId) -> bool| old.configuration().is_quorum(raft_core::Rules::ALL, agrees);
        let compare = |to| Some(old.log().last_position().cmp(&node(before, to)?.log().last_position()));
        Some(match reason {
            Reason::VoteGranted { to, term } => {
                let is_second = self
                    .votes
                    .iter()
                    .any(|vote| (vote.0, vote.2) == (id, term) && vote.1 != to);
                let waits = matches!(new.role(), raft_core::Role::Follower(follower) if follower.waits_to_stand);
                vec![
                    ("resets its election timer", !waits),
                    ("no other vote", !is_second),
                    ("it has already voted", is_second),
                    ("at least as up-to-date", compare(to)?.is_le()),
                    ("own log is more up-to-date", compare(to)?.is_gt()),
                    ("stays in its own lower term", new.current_term() < term),
                ]
            }
            // A candidate that has since won has a longer log than its request says.
            Reason::VoteDenied {
                by: raft_core::VoteDenial::LogBehind { mine, theirs },
                ..
            } => vec![
                ("own log is more up-to-date", mine > theirs),
                ("is as up-to-date as its own", mine == theirs),
            ],
            Reason::Elected { term, .. } => vec![(
                "which is a majority",
                is_majority(&|voter| self.votes.contains(&(voter, id, term))),
            )],
            Reason::MajorityMatched { index, .. } => {
                let term = new.log().term_at(index);
                let stores = |id| after.server(id).unwrap().disk().stable().log.term_at(index) == term;
                vec![
                    ("which is a majority", is_majority(&stores)),
                    ("from its current term", term == Some(new.current_term())),
                    ("from an earlier term", term < Some(new.current_term())),
                ]
            }
            Reason::EntriesAccepted {
                from,
                matched,
                appended,
                ..
            } => {
                let has = |node: &Node<_>, entry: &Position| node.log().term_at(entry.index) == Some(entry.term);
                let first = raft_core::Index(matched.0 + 1 - appended);
                let conflicts = old.log().term_at(first) != new.log().term_at(first);
                let agrees = |leader: &Node<_>| {
                    (1..first.0).map(raft_core::Index).all(|at| {
                        leader
                            .log()
                            .get(at)
                            .zip(new.log().get(at))
                            .is_none_or(|(one, other)| one == other)
                    })
                };
                vec![
                    (
                        "never committed",
                        self.applied.iter().all(|entry| !has(old, entry) || has(new, entry)),
                    ),
                    ("same index, different term", conflicts),
                    ("nothing conflicts", !conflicts || appended == 0),
                    ("Its log matches", node(before, from).is_none_or(agrees)),
                ]
            }
            _ => Vec::new(),
        })
    }
}

/// The story lines of a history, each checked against the cluster's state at that moment.
fn checked_story(name: &str, recording: Recording, steps: u64) -> Vec<String> {
    let mut timeline = Timeline::replay(recording);
    let (mut narrator, mut past, mut lines) = (Narrator::new(&timeline), GroundTruth::default(), Vec::new());
    for _ in 0..steps {
        let before = timeline.world().clone();
        timeline.step_forward();
        narrator.update(&timeline);
        let events = timeline.events().iter().rev();
        events
            .take_while(|event| event.id.0 > before.events())
            .for_each(|event| past.note(event));
        for StoryLine { event, story } in narrator.lines_between(before.events(), u64::MAX) {
            let why = story.why.as_ref().map(|why| why.text(Lang::En)).unwrap_or_default();
            for (words, is_true) in past.claims(event, &before, timeline.world()).unwrap_or_default() {
                assert!(
                    is_true || !why.contains(words),
                    "{name}: \"{words}\" is false in {story:?}"
                );
            }
            assert!(
                story
                    .missing_rule
                    .is_none_or(|rule| !timeline.world().rules().has(rule)),
                "{name}: {story:?}"
            );
            lines.push(format!("{:?}. {why}", story.what));
        }
    }
    lines
}

/// Run with `--nocapture` to see all lines.
#[test]
fn the_example_of_each_rule_names_it_and_gives_no_false_reason() {
    let unnamed = Rule::ALL.iter().filter(|&&rule| {
        let play = named(rule.id()).unwrap().scenario().play();
        let story = checked_story(rule.id(), play.recording, play.end.step).join("\n");
        println!("# {}\n{story}", rule.id());
        !story.contains(&rule_is_off(rule).text(Lang::En))
    });
    assert_eq!(unnamed.copied().collect::<Vec<_>>(), []);
}

#[test]
fn the_other_examples_give_no_false_reason() {
    for example in all().filter(|example| example.chapter != "rules") {
        let play = example.scenario().play();
        checked_story(example.name, play.recording, play.end.step);
    }
}

#[test]
fn last_heartbeats_explain_who_times_out_first() {
    let mut timeline = Timeline::new(Config::default(), 1);
    timeline.advance_to(Instant(1_000_000));
    while !timeline
        .events()
        .last()
        .is_some_and(|event| timeline.reason(event.id) == Some(Reason::HeartbeatDue))
    {
        assert!(timeline.moment().at < Instant(2_000_000), "no heartbeat is due");
        timeline.step_forward();
    }
    let server = timeline.world().leader().unwrap();
    timeline.record(Command::Crash { server });
    let mut narrator = Narrator::new(&timeline);
    while narrator.lines.len() < 5 {
        assert!(timeline.moment().at < Instant(3_000_000), "too few story lines");
        timeline.step_forward();
        narrator.update(&timeline);
    }
    let deadline_us = |line: &&StoryLine| {
        let what = line.story.what.text(Lang::En);
        let (_, ms) = what.split_once("reset its election timer to ").expect(&what);
        line.story.at_us + 1_000 * ms.trim_end_matches(" ms").parse::<u64>().unwrap()
    };
    let (first, election) = (
        narrator.lines[..4].iter().min_by_key(deadline_us).unwrap(),
        &narrator.lines[4],
    );
    assert!(starts_election(&election.event));
    assert_eq!(election.story.who, first.story.who);
    assert!(election.story.at_us - deadline_us(&first) < 1_000);
}
