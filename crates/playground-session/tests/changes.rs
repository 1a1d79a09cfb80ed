//! The changes that the embedding page is notified of.

use playground_session::model::Scene;
use playground_session::session::{Action, Command, NodeId, Session};
use playground_session::view::{SceneChange, changes};

/// The real time in which the cluster advances by 1 ms at the default speed.
const TICK_US: u64 = 25_000;

/// Performs an action and plays for `ms` of cluster time. Returns the kinds of the changes, except the generic one.
/// Panics if the state ever changes without a report.
fn play_and_collect_changes(session: &mut Session, action: Action, ms: u64) -> Vec<&'static str> {
    let mut before = session.scene();
    let mut kinds = Vec::new();
    session.update(action);
    for _ in 0..=ms {
        let after = session.scene();
        let found = changes(&before, &after, None);
        assert!(
            !found.is_empty() || observable_state(&before) == observable_state(&after),
            "a change was not reported"
        );
        kinds.extend(
            found
                .iter()
                .map(|change| change.kind)
                .filter(|kind| *kind != SceneChange::OTHER),
        );
        before = after;
        session.tick(TICK_US);
    }
    kinds
}

/// The roles, logs and links, as a string that can be compared.
fn observable_state(scene: &Scene) -> String {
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
    let at_start = play_and_collect_changes(session, Action::Play, 400);
    assert_eq!(at_start, ["played", "campaigned"]);

    // Cut the leader off, for long enough that the others elect a new one.
    let leader = session.scene().leader.unwrap();
    let groups = vec![(1..=5).filter(|&server| server != leader).map(NodeId).collect()];
    let after_partition = play_and_collect_changes(session, Action::Do(Command::Partition { groups }), 600);
    assert_eq!(after_partition[..2], ["partitioned", "campaigned"]);

    let after_heal = play_and_collect_changes(session, Action::Do(Command::HealAll), 200);
    assert_eq!(after_heal, ["healed", "stepped-down"]);

    // A write has no kind of its own.
    let after_write = play_and_collect_changes(session, Action::WriteNext, 200);
    assert!(after_write.is_empty(), "{after_write:?}");

    let after_pause = play_and_collect_changes(session, Action::Pause, 10);
    assert_eq!(after_pause, ["paused"]);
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
