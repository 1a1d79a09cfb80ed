//! What the ring says about each server: its faults, its membership, its pending writes and its timer.

use std::rc::Rc;

use playground_session::model::{EntryState, Membership, Role, Scene, ServerView, TimerKind};
use playground_session::session::{Action, Session};
use playground_text::ring;
use raft_core::{Change, ElectionStyle, NodeId, Settings};
use raft_sim::{Command, Config, DiskConfig};

use super::{SECOND_US, leader_of, session_with_leader};
use crate::controls::Controls;

fn server(scene: &Scene, id: u64) -> &ServerView {
    scene
        .servers
        .iter()
        .find(|server| server.id == id)
        .expect("the server exists")
}

#[test]
fn each_server_lists_its_conditions() {
    let mut session = session_with_leader();
    let leader = leader_of(&mut session);
    let paused = 1;
    let stalled = 3;
    let isolated = 4;
    assert!(![paused, stalled, isolated].contains(&leader));

    session.issue(Command::Pause { server: NodeId(paused) });
    session.issue(Command::SetDrift {
        server: NodeId(stalled),
        ppm: -250_000,
    });
    session.issue(Command::StallDisk {
        server: NodeId(stalled),
    });
    let disk = DiskConfig {
        write_us_min: 40_000,
        write_us_max: 90_000,
    };
    session.issue(Command::SetDisk {
        server: Some(NodeId(isolated)),
        disk,
    });
    let alone = vec![vec![NodeId(isolated)]];
    let others = (1..=5).map(NodeId).filter(|id| id.0 != isolated).collect();
    session.issue(Command::Partition {
        groups: [alone, vec![others]].concat(),
    });
    let scene = session.scene();
    let conditions = |id| server(&scene, id).conditions();
    assert_eq!(conditions(paused), [ring::paused()]);
    assert_eq!(conditions(stalled), [ring::disk_stalled(), ring::clock_slow(25)]);
    assert_eq!(conditions(isolated), [ring::isolated(), ring::disk_slow()]);
    assert_eq!(conditions(leader), []);

    for id in [paused, stalled, isolated] {
        assert_eq!(server(&scene, id).follower_vote(), Some(leader));
        assert_eq!(server(&scene, id).membership, Membership::Voter);
    }
    assert_eq!(server(&scene, leader).follower_vote(), None, "hides its own vote");
}

#[test]
fn learners_and_non_members_are_labelled() {
    let mut session = session_with_leader();
    session.issue(Command::ChangeMembers {
        change: Change::AddLearner(NodeId(6)),
    });
    assert_eq!(session.scene().servers.len(), 6);
    assert_eq!(server(&session.scene(), 6).membership_title(), Some(ring::learner()));
    assert_eq!(session.scene().links.len(), 15, "a new server has links at once");

    session.seek_to_us(2 * SECOND_US);
    session.issue(Command::ChangeMembers {
        change: Change::Remove(NodeId(6)),
    });
    session.seek_to_us(3 * SECOND_US);
    let scene = session.scene();
    let removed = server(&scene, 6);
    assert_eq!(removed.membership, Membership::NotAMember);
    assert_eq!(removed.membership_title(), Some(ring::not_a_member()));
    assert_eq!(server(&scene, 1).membership_title(), None);
}

#[test]
fn a_transferring_leader_names_its_target() {
    let mut session = session_with_leader();
    let leader = leader_of(&mut session);
    let to = leader % 5 + 1;
    session.issue(Command::TransferLeadership { to: NodeId(to) });
    assert_eq!(server(&session.scene(), leader).transferring_to, Some(to));
    assert_eq!(
        server(&session.scene(), leader).conditions(),
        [ring::transferring_to(to)]
    );
}

#[test]
fn a_write_on_its_way_to_the_disk_is_shown() {
    let mut session = session_with_leader();
    let leader = leader_of(&mut session);
    let is_writing = |session: &mut Session| {
        let tail = &session.scene().activity.tails[leader as usize - 1];
        tail.entries.iter().any(|entry| entry.state == EntryState::NotDurable)
    };
    assert!(!is_writing(&mut session));

    session.update(Action::WriteNext);
    let mut seen = false;
    for _ in 0..20 {
        session.update(Action::StepForward);
        seen |= is_writing(&mut session);
    }
    assert!(seen, "the pending write is never shown");
}

#[test]
fn each_election_stage_has_its_own_timer() {
    let raft = Settings {
        election_style: ElectionStyle::TWO_STAGE,
        ..Settings::default()
    };
    let config = Config {
        raft,
        ..Config::default()
    };
    let mut session = Session::with_config(config, 7);
    let mut kinds = std::collections::BTreeSet::new();
    for _ in 0..400 {
        session.update(Action::StepForward);
        let scene: Rc<Scene> = session.scene();
        let followers = scene.servers.iter().filter(|server| server.role == Role::Follower);
        kinds.extend(
            followers
                .filter_map(|server| server.timer)
                .map(|timer| format!("{:?}", timer.kind)),
        );
    }
    let both = [TimerKind::Election, TimerKind::ElectionDelay].map(|kind| format!("{kind:?}"));
    assert!(both.iter().all(|kind| kinds.contains(kind)), "{kinds:?}");
}
