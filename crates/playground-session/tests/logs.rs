//! The log table: what differs, what has been compacted, and the details of entries.
//!
//! In these tests, entry 1 is the first leader's no-op, and `WriteNext` writes x=1, then y=2, and so on. A row of the
//! table *differs* where it disagrees with the leader's row. An entry's *verdict* is the sentence in its details that
//! says whether it is committed, or what has happened to it.

use playground_session::model::details::{Details, EntryDetails};
use playground_session::model::{Flaw, LogRow, Scene, Selection};
use playground_session::session::{Action, Command, Config, Session};
use playground_session::view::ScenarioRun;
use playground_text::Lang;
use playground_text::{logs, reasons};
use raft_core::NodeId;

use crate::controls::Controls;

const SECOND_US: u64 = 1_000_000;

/// A session one second in, and its leader.
fn with_leader() -> (Session, u64) {
    let mut session = Session::new(7);
    session.seek_to_us(SECOND_US);
    let leader = session.scene().leader.expect("somebody leads after a second");
    (session, leader)
}

fn row(scene: &Scene, server: u64) -> &LogRow {
    &scene.logs[server as usize - 1]
}

fn selected_entry(session: &mut Session) -> EntryDetails {
    let scene = session.scene();
    let Some(Details::Entry(details)) = scene.details.as_deref() else {
        panic!("{:?}", scene.details)
    };
    details.clone()
}

/// Whether both the log and the state machine agree with the leader's.
fn agrees_with_leader(row: &LogRow) -> bool {
    row.differing.is_empty() && row.differing_keys.is_empty()
}

#[test]
fn minority_entries_differ_until_overwritten() {
    let (mut session, old_leader) = with_leader();
    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);
    assert!(session.scene().logs.iter().all(|row| row.differing.is_empty()));

    // The old leader's last write reaches nobody; the others continue without it.
    session.update(Action::WriteNext);
    session.advance_us(20_000);
    let others: Vec<NodeId> = (1..=5).filter(|&id| id != old_leader).map(NodeId).collect();
    session.issue(Command::Partition {
        groups: vec![vec![NodeId(old_leader)], others],
    });
    session.advance_us(SECOND_US);
    session.update(Action::Write {
        key: "y".into(),
        value: "9".into(),
    });
    session.advance_us(SECOND_US);
    let scene = session.scene();
    let leader = scene.leader.unwrap();
    assert_ne!(leader, old_leader);

    // Only the old leader's log differs, and only in entries that it has not committed.
    let stale = row(&scene, old_leader);
    assert!(!stale.differing.is_empty(), "{stale:?}");
    assert!(
        stale
            .differing
            .iter()
            .all(|&index| index > stale.commit_index && stale.differs(index))
    );
    assert_eq!(scene.logs.iter().filter(|row| agrees_with_leader(row)).count(), 4);

    // The old leader misses the next write, so its state machine lags. That is not wrong.
    session.update(Action::Write {
        key: "x".into(),
        value: "new".into(),
    });
    session.advance_us(SECOND_US);
    let scene = session.scene();
    assert_ne!(row(&scene, old_leader).state, row(&scene, leader).state);
    assert!(row(&scene, old_leader).differing_keys.is_empty());

    // Seeking back and forth makes no difference.
    let before = session.scene().logs.clone();
    let now = session.now_us();
    session.seek_to_us(SECOND_US);
    session.scene();
    session.seek_to_us(now);
    assert_eq!(session.scene().logs, before);

    // Once the network heals, the new leader overwrites the differing entries.
    session.issue(Command::HealAll);
    session.advance_us(2 * SECOND_US);
    assert!(session.scene().logs.iter().all(agrees_with_leader));
}

#[test]
fn a_compacted_log_says_what_its_snapshot_holds() {
    let (mut session, leader) = with_leader();
    for _ in 0..20 {
        session.update(Action::WriteNext);
        session.advance_us(SECOND_US / 5);
    }
    assert_eq!(row(&session.scene(), leader).snapshot, None);

    session.issue(Command::TakeSnapshot { server: NodeId(leader) });
    session.advance_us(100_000);
    let scene = session.scene();

    // Some entries before the snapshot's end are kept for followers that lag a little.
    let compacted = row(&scene, leader);
    assert_eq!((compacted.first_index, compacted.last_index()), (6, 21));
    assert_eq!(compacted.snapshot_index, 21, "includes the kept entries");

    // Another server still has its whole log, including entry 5, the last that the leader has discarded.
    let other = row(&scene, leader % 5 + 1);
    assert_eq!(other.first_index, 1);
    assert_eq!(other.snapshot_index, 0);
    assert_eq!(
        Some(compacted.snapshot_end().1),
        other.entries.get(4).map(|entry| entry.term)
    );
    assert!(
        scene.logs.iter().all(|row| row.differing.is_empty()),
        "nothing contradicts a snapshot"
    );
    assert_eq!(compacted.state, other.state);

    // Select an entry that the leader has compacted, in the other server's log.
    let server = other.server;
    session.update(Action::Select(Selection::Entry {
        server,
        index: 3,
        term: 1,
    }));
    let details = selected_entry(&mut session);
    assert_eq!(
        details.verdict,
        logs::stored_on_majority(5, 5),
        "an entry in a snapshot counts as stored"
    );
    assert!(details.replicas.contains(&(leader, logs::compacted())));
}

#[test]
fn entry_details_list_the_replicas() {
    let (mut session, leader) = with_leader();
    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);
    session.update(Action::Select(Selection::Entry {
        server: leader,
        index: 2,
        term: 1,
    }));
    let details = selected_entry(&mut session);
    assert_eq!(&*details.label, "x=1");
    assert_eq!(details.verdict, logs::stored_on_majority(5, 5));
    assert!(details.replicas.iter().all(|(_, status)| *status == logs::durable()));
    // The entry has a predecessor but no successor.
    assert_eq!(details.neighbours.map(|entry| entry.is_some()), [true, false]);
}

#[test]
fn an_overwritten_entry_names_the_leader_that_replaced_it() {
    let (mut session, old_leader) = with_leader();
    session.update(Action::Isolate { server: old_leader });
    for _ in 0..2 {
        session.update(Action::WriteNextTo { server: old_leader });
        session.advance_us(50_000);
    }
    session.advance_us(100_000);

    // The second write is still in the isolated leader's log, but it has been superseded.
    let second_write = Selection::Entry {
        server: old_leader,
        index: 3,
        term: 1,
    };
    let second_write_details = |session: &mut Session| {
        let details = selected_entry(session);
        assert_eq!((details.index, details.term), (3, 1));
        assert_eq!(&*details.label, "y=2");
        details
    };
    session.update(Action::Select(second_write));
    let details = second_write_details(&mut session);
    assert!(details.is_there);
    assert_eq!(details.verdict, logs::superseded(2, 2));

    session.advance_us(SECOND_US);

    // Isolating an isolated server reconnects it. The entry then leaves its log, but stays selected.
    session.update(Action::Isolate { server: old_leader });
    session.advance_us(SECOND_US);
    let scene = session.scene();
    let leader = scene.leader.unwrap();
    let term = scene.servers[leader as usize - 1].term;
    assert_eq!(scene.selection, second_write);
    let overwritten = [
        logs::overwritten(leader, term, old_leader),
        logs::removed(leader, term, old_leader),
    ];
    let details = second_write_details(&mut session);
    assert!(!details.is_there);
    assert!(overwritten.contains(&details.verdict), "{:?}", details.verdict);

    session.advance_us(60 * SECOND_US);
    assert!(
        !second_write_details(&mut session).is_there,
        "still gone a minute later"
    );
}

#[test]
fn copies_of_a_write_say_that_only_the_first_takes_effect() {
    // The client asks again before the answer can arrive.
    let config = Config {
        client_timeout_us: 5_000,
        ..Config::default()
    };
    let mut session = Session::with_config(config, 7);
    session.advance_us(SECOND_US);
    let leader = session.scene().leader.unwrap();
    session.update(Action::WriteNext);
    session.advance_us(200_000);
    let why = Some(reasons::client_repeated(2));
    assert!(session.scene().story.iter().any(|line| line.why == why));

    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);
    let scene = session.scene();
    let entries = &row(&scene, leader).entries;

    // The log begins with the no-op, x=1 and a copy of x=1. Only the copy is marked and named as one.
    let is_copy: Vec<bool> = entries.iter().map(|entry| entry.is_copy).collect();
    assert_eq!(is_copy[..3], [false, false, true], "{is_copy:?}");
    let names: Vec<String> = (2..4).map(|index| format!("{:?}", entries.name(index))).collect();
    assert!(
        !names[0].contains("duplicate") && names[1].contains("duplicate"),
        "{names:?}"
    );

    // The next write's first entry is not a copy.
    let second = entries.iter().position(|entry| &*entry.label == "y=2").unwrap();
    assert!(!is_copy[second]);

    // The copy's details refer to the original at index 2.
    session.update(Action::Select(Selection::Entry {
        server: leader,
        index: 3,
        term: 1,
    }));
    let details = selected_entry(&mut session);
    let committed = logs::stored_on_majority(5, 5);
    assert_eq!(details.verdict, logs::copy_of(committed, 2));
}

#[test]
fn every_lost_write_stays_marked_and_so_do_the_values_that_it_leaves_behind() {
    let script = "version: 2\ntitle: Lost\nservers: 3\nwithout: log-up-to-date\nelection timeout: 5 to 6 s\nleader: S1
at 0 ms: isolate S3; write a=1 by c1 to S1; write b=1 by c2 to S1
when S2 has a=1 and S2 has b=1: crash S1; rejoin S3; time out S3
when S3 leads: write c=1 by c3 to S3; write d=1 by c4 to S3
+300 ms: say: S3 leads.
then: time out S2
+300 ms: expect S2 leads; expect violated leader-completeness
    say: S2 has applied the lost writes.";
    let played = ScenarioRun::new(script).and_then(|run| run.finish(Lang::En));
    let example = played.map_err(|why| why.text(Lang::En)).unwrap().example.into();
    let mut session = Session::new(0);
    session.update(Action::OpenExample { example, stop: 0 });
    for (stop, follower) in [(0, 2), (1, 3)] {
        session.update(Action::GoToStop(stop));
        let scene = session.scene();
        let flaws: Vec<_> = scene.clients.iter().map(|client| client.flaw).collect();
        assert_eq!(flaws, [Some(Flaw::Lost), Some(Flaw::Lost), None, None]);
        assert!(row(&scene, follower).differing_keys.contains(&"a".into()));
    }
}
