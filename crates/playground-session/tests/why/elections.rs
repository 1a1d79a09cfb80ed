//! The causes of an election lead back to whatever silenced the previous leader.
//!
//! `cause_chain` lists an event and then its causes, latest first. A line that ends in "· manual" is something that the
//! user did.

use playground_session::model::cluster::Switch;
use playground_session::model::details::{RootCause, Statement};
use playground_session::model::{Actor, Scene, Story, StoryKind};
use playground_session::session::{Action, Command, Session};
use playground_text::{Lang, story};
use raft_core::{NodeId, Reason};
use raft_sim::{EventKind, Milestone, MilestoneKind};

use super::{SECOND_US, cause_chain, english, lose_messages_on, select_event, server_after, session_with_leader};
use crate::controls::Controls;

/// The most recent election that a server has won.
fn last_election(session: &Session) -> Milestone {
    let mut milestones = session.timeline().milestones().iter();
    *milestones
        .rfind(|milestone| matches!(milestone.kind, MilestoneKind::Elected(_)))
        .unwrap()
}

#[test]
fn election_causes_end_at_the_users_crash() {
    assert_election_is_caused_by(|server| Command::Crash { server }, "crashed");
}

#[test]
fn election_causes_end_at_the_users_pause() {
    assert_election_is_caused_by(|server| Command::Pause { server }, "was paused");
}

/// Stops the leader, and checks that the next election's causes lead to that fault, which is worded as `happened`.
fn assert_election_is_caused_by(stop_server: fn(NodeId) -> Command, happened: &str) {
    // The fault comes after 0 to 9 steps, so that the leader's last message is sometimes still in flight.
    for steps in 0..10 {
        let mut session = session_with_leader(7);
        let leader = session.scene().leader.expect("a leader");
        for _ in 0..steps {
            session.update(Action::StepForward);
        }
        session.issue(stop_server(NodeId(leader)));

        // The fault itself has no cause but the user.
        let fault = session.timeline().events().last().unwrap().id.0;
        let why = select_event(&mut session, fault);
        assert_eq!(why.causes.len(), 0);
        assert_eq!(why.root, RootCause::ByHand);

        // Another server wins term 2. Its causes include both its candidacy and the fault.
        session.seek_to_us(3 * SECOND_US);
        let elected = last_election(&session);
        let next = elected.server.unwrap().0;
        assert_ne!(next, leader);
        let lines = cause_chain(&select_event(&mut session, elected.event.0));
        let fault_line = lines
            .iter()
            .position(|line| *line == format!("S{leader} {happened} · manual"));
        let candidacy_line = lines
            .iter()
            .position(|line| *line == english(&story::started_election(next, 2)));
        let fault_line = fault_line.expect("the fault is among the causes");
        let candidacy_line = candidacy_line.expect("the candidacy is among the causes");

        // The fault is the candidacy's direct cause, unless a last heartbeat arrived after the fault.
        let is_late_heartbeat = lines[candidacy_line + 1].contains("reset its election timer");
        assert_eq!(
            fault_line,
            candidacy_line + 1 + usize::from(is_late_heartbeat),
            "{lines:?}"
        );
    }
}

#[test]
fn election_causes_include_a_clock_jump() {
    let mut session = session_with_leader(7);
    let server = NodeId(session.scene().leader.unwrap());
    let by_us = -SECOND_US.cast_signed();
    session.issue(Command::SetClock { server, by_us });
    session.seek_to_us(2 * SECOND_US);
    let elected = last_election(&session);
    assert_ne!(elected.server, Some(server));
    let causes = cause_chain(&select_event(&mut session, elected.event.0));
    let set_back = format!("S{server} had its clock set back by 1000 ms · manual");
    assert!(causes.contains(&set_back), "{causes:?}");
}

#[test]
fn election_causes_skip_writes() {
    let mut session = session_with_leader(7);
    let server = session.scene().leader.expect("a leader");
    session.update(Action::WriteNext);
    session.advance_us(30_000);
    session.update(Action::Crash { server });
    session.seek_to_us(3 * SECOND_US);

    let elected = last_election(&session).event.0;
    let why = select_event(&mut session, elected);
    let lines = cause_chain(&why);
    assert!(
        lines.contains(&format!("S{server} became the leader of term 1")),
        "{lines:?}"
    );
    assert!(lines.contains(&format!("S{server} crashed · manual")), "{lines:?}");
    assert!(!lines.iter().any(|line| line.contains("Client")), "{lines:?}");
    assert_eq!(why.root, RootCause::Outside);
}

#[test]
fn election_causes_name_a_cut_link() {
    assert_candidacy_blames(Blame::Disconnection, |from, to| vec![Command::Cut { from, to }]);
}

#[test]
fn election_causes_skip_a_cut_that_has_healed() {
    assert_candidacy_blames(Blame::NoDisconnection, |from, to| {
        vec![
            Command::Cut { from, to },
            Command::Heal { from, to },
            lose_messages_on(from, to),
        ]
    });
}

#[test]
fn election_causes_name_a_partition() {
    assert_candidacy_blames(Blame::Disconnection, |leader, follower| {
        let others = (1..=5).map(NodeId).filter(|id| ![leader, follower].contains(id));
        let groups = vec![others.chain([leader]).collect(), vec![follower]];
        vec![Command::Partition { groups }]
    });
}

#[test]
fn election_causes_skip_a_partition_that_isolates_a_third_server() {
    assert_candidacy_blames(Blame::NoDisconnection, |leader, follower| {
        let third = NodeId(server_after(follower.0));
        let others = (1..=5).map(NodeId).filter(|id| *id != third);
        let groups = vec![others.collect(), vec![third]];
        vec![Command::Partition { groups }, lose_messages_on(leader, follower)]
    });
}

/// Whether an event's causes include a cut link or a partition.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Blame {
    Disconnection,
    NoDisconnection,
}

/// Injects faults that keep the leader's heartbeats from a follower, and checks the causes of the follower's candidacy.
#[track_caller]
fn assert_candidacy_blames(expected: Blame, faults: fn(leader: NodeId, follower: NodeId) -> Vec<Command>) {
    let mut session = session_with_leader(7);
    let leader = session.scene().leader.expect("a leader");
    let follower = NodeId(server_after(leader));
    for command in faults(NodeId(leader), follower) {
        session.issue(command);
    }
    let candidacy = step_to_election_timeout(&mut session, follower);

    let why = select_event(&mut session, candidacy);
    let blame = if why.causes.iter().any(|cause| is_disconnection(&cause.what)) {
        Blame::Disconnection
    } else {
        Blame::NoDisconnection
    };
    assert_eq!(blame, expected, "{:?}", cause_chain(&why));
}

fn is_disconnection(statement: &Statement) -> bool {
    let Statement::ByHand(what) = statement else {
        return false;
    };
    let what = what.text(Lang::En);
    what.contains("can no longer reach") || what.contains("was partitioned")
}

/// Steps until a server's election timer expires, and returns that event.
fn step_to_election_timeout(session: &mut Session, server: NodeId) -> u64 {
    loop {
        session.update(Action::StepForward);
        let step = session.timeline().moment().step;
        let latest_first = session.timeline().events().iter().rev();
        for event in latest_first.take_while(|event| event.step == step) {
            let is_timeout = matches!(event.kind, EventKind::Because(Reason::ElectionTimedOut { .. }));
            if is_timeout && event.server == Some(server) {
                return event.id.0;
            }
        }
        assert!(session.now_us() < 3 * SECOND_US, "no candidacy");
    }
}

/// The latest line of the story that is not a consequence of another one. Lost elections are skipped: the story is
/// latest first, so a server's defeat is seen before its candidacy.
fn latest_key_event(scene: &Scene) -> Option<&Story> {
    let mut losers = Vec::new();
    scene.story.iter().find(|story| match story.kind {
        StoryKind::LostElection => {
            losers.push(story.who);
            false
        }
        StoryKind::StartedElection => !losers.contains(&story.who),
        StoryKind::Consequence => false,
        _ => true,
    })
}

/// In every style of election, the lines that follow a victory in the story (the page's list of events) are marked as
/// minor, so the victory stays the latest key event.
#[test]
fn story_kinds_single_out_the_election() {
    for switch in [None, Some(Switch::PreVote), Some(Switch::TwoStage)] {
        for seed in 0..20 {
            let mut session = Session::new(seed);
            session.seek_to_us(0);
            if let Some(switch) = switch {
                session.update(Action::ToggleSwitch(switch));
            }
            session.seek_to_us(3 * SECOND_US);
            let scene = session.scene();
            let server = scene.leader.expect("a leader");
            let key_event = latest_key_event(&scene).map(|key_event| (key_event.kind, key_event.who));
            let expected = (StoryKind::Elected, Actor::Server(server));
            assert_eq!(key_event, Some(expected), "{switch:?}, seed {seed}");

            // A crash is a key event, and takes its place.
            session.update(Action::Crash { server });
            let scene = session.scene();
            let key_event = latest_key_event(&scene).map(|key_event| &key_event.what);
            assert_eq!(key_event, Some(&story::crashed(server)));
        }
    }
}
