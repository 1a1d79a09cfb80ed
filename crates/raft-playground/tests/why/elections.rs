//! The causes of an election lead back to whatever silenced the previous leader.
//!
//! `cause_chain` lists an event and then its causes, latest first. A line that ends in "· manual" is something that the
//! user did.

use playground_text::{Lang, story};
use raft_core::{NodeId, Reason};
use raft_playground::model::cluster::Switch;
use raft_playground::model::details::{RootCause, Statement};
use raft_playground::model::{Actor, Scene, Story, StoryKind};
use raft_playground::session::{Action, Command, Session};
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
    // The fault comes after 0 to 9 steps, so that the leader's last message is sometimes still in flight.
    let cases = ["crashed", "was paused"].map(|happened| (0..10).map(move |step| (happened, step)));
    for (happened, step) in cases.into_iter().flatten() {
        let mut session = session_with_leader(7);
        let leader = session.scene().leader.expect("a leader");
        for _ in 0..step {
            session.update(Action::StepForward);
        }
        let server = NodeId(leader);
        session.issue(match happened {
            "crashed" => Command::Crash { server },
            _ => Command::Pause { server },
        });
        let fault = session.timeline().events().last().unwrap().id.0;
        let why = select_event(&mut session, fault);
        assert_eq!(why.causes.len(), 0);
        assert_eq!(why.root, RootCause::ByHand);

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
fn election_causes_name_what_silenced_the_leader() {
    // A disturbance keeps the leader's heartbeats from `next`, which then campaigns. `other` is a third server. A cut
    // or a partition counts as a cause only if it still separates the leader from `next`.
    type Disturbance = fn(leader: NodeId, next: NodeId, other: NodeId) -> Vec<Command>;
    let cut: Disturbance = |leader, next, _| vec![Command::Cut { from: leader, to: next }];
    let cut_and_healed: Disturbance = |leader, next, _| {
        let (from, to) = (leader, next);
        vec![
            Command::Cut { from, to },
            Command::Heal { from, to },
            lose_messages_on(from, to),
        ]
    };
    let partition: Disturbance = |leader, next, _| {
        let others = (1..=5).map(NodeId).filter(|id| ![leader, next].contains(id));
        let groups = vec![others.chain([leader]).collect(), vec![next]];
        vec![Command::Partition { groups }]
    };
    let partition_elsewhere: Disturbance = |leader, next, other| {
        let others = (1..=5).map(NodeId).filter(|id| *id != other);
        let groups = vec![others.collect(), vec![other]];
        vec![Command::Partition { groups }, lose_messages_on(leader, next)]
    };
    let cases = [
        (cut, true),
        (cut_and_healed, false),
        (partition, true),
        (partition_elsewhere, false),
    ];
    for (case, (disturbance, is_cut_cited)) in cases.into_iter().enumerate() {
        let mut session = session_with_leader(7);
        let leader = session.scene().leader.expect("a leader");
        let next = NodeId(server_after(leader));
        for command in disturbance(NodeId(leader), next, NodeId(server_after(next.0))) {
            session.issue(command);
        }
        let candidacy = step_to_election_timeout(&mut session, next);

        let why = select_event(&mut session, candidacy);
        let cites_cut = why.causes.iter().any(|line| match &line.what {
            Statement::ByHand(what) => {
                let what = what.text(Lang::En);
                what.contains("can no longer reach") || what.contains("was partitioned")
            }
            _ => false,
        });
        assert_eq!(cites_cut, is_cut_cited, "case {case}: {:?}", cause_chain(&why));
    }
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
            session.update(Action::Crash { server });
            let scene = session.scene();
            let key_event = latest_key_event(&scene).map(|key_event| &key_event.what);
            assert_eq!(key_event, Some(&story::crashed(server)));
        }
    }
}
