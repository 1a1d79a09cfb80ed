//! The changes that the embedding page is notified of.

use raft_playground::model::Scene;
use raft_playground::session::{Action, Command, NodeId, Session};
use raft_playground::view::changes;

/// Performs an action, plays for some milliseconds, and returns the kinds of the changes.
fn kinds(session: &mut Session, action: Action, ms: u64) -> Vec<&'static str> {
    let mut before = session.scene();
    let mut kinds = Vec::new();
    session.update(action);
    for _ in 0..=ms {
        let after = session.scene();
        let found = changes(&before, &after, None);
        assert!(
            !found.is_empty() || facts(&before) == facts(&after),
            "a change was not reported"
        );
        kinds.extend(found.iter().map(|change| change.kind).filter(|kind| *kind != "changed"));
        before = after;
        session.tick(25_000);
    }
    kinds
}

fn facts(scene: &Scene) -> String {
    let servers = scene
        .servers
        .iter()
        .map(|server| (server.role, server.term, server.leader, server.voted_for));
    let logs = scene
        .logs
        .iter()
        .map(|row| (row.last_index(), row.commit_index, row.durable_index));
    format!(
        "{:?}",
        (servers.collect::<Vec<_>>(), logs.collect::<Vec<_>>(), &scene.links)
    )
}

#[test]
fn elections_partitions_and_heals_have_their_kinds() {
    let session = &mut Session::new(7);
    assert_eq!(kinds(session, Action::Play, 400), ["played", "campaigned"]);
    let leader = session.scene().leader.unwrap();
    let groups = vec![(1..=5).filter(|&server| server != leader).map(NodeId).collect()];
    let found = kinds(session, Action::Do(Command::Partition { groups }), 600);
    assert_eq!(found[..2], ["partitioned", "campaigned"]);
    assert_eq!(
        kinds(session, Action::Do(Command::HealAll), 200),
        ["healed", "stepped-down"]
    );
    assert_eq!(kinds(session, Action::WriteNext, 200), [""; 0]);
    assert_eq!(kinds(session, Action::Pause, 10), ["paused"]);
}

#[test]
fn a_jump_is_one_change() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 1_000_000 });
    let before = session.scene();
    session.update(Action::SeekTo { us: 0 });
    let after = session.scene();
    let found = changes(&before, &after, Some(0));
    assert_eq!(found.iter().map(|change| change.kind).collect::<Vec<_>>(), ["moved"]);
    assert_eq!(changes(&after, &after, None), []);
}
