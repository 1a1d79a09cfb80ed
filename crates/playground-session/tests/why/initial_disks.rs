//! Tests what the page says about a cluster that starts from the logs in the paper's figure 7.
//!
//! These entries are on the disks from the start: no client wrote them and no event appended them, so the page must not
//! claim otherwise. An entry's *verdict* is the sentence that says whether it is committed, or what happened to it.

use playground_text::{Lang, Text, logs};
use raft_core::Index;
use raft_sim::{Command, Config, InitialDisk, NodeId, Term};

use playground_session::model::Selection;
use playground_session::model::details::{Details, EntryDetails, WriteOutcome};
use playground_session::session::{Action, Session};

/// Figure 7, right after the leader-to-be has timed out.
fn figure_7() -> Session {
    // For S1 to S7: the term of each log entry, and the current term.
    let disks: [(&[u64], u64); 7] = [
        (&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6], 7),
        (&[1, 1, 1, 4, 4, 5, 5, 6, 6], 7),
        (&[1, 1, 1, 4], 7),
        (&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], 6),
        (&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], 7),
        (&[1, 1, 1, 4, 4, 4, 4], 4),
        (&[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], 3),
    ];
    let disks = (1..).zip(disks).map(|(server, (log, term))| InitialDisk {
        term: Term(term),
        ..InitialDisk::new(NodeId(server), log.iter().copied().map(Term).collect())
    });
    let config = Config {
        servers: 7,
        initial_disks: disks.collect(),
        ..Config::default()
    };
    let mut session = Session::with_config(config, 1);
    session.update(Action::SeekTo { us: 0 });
    session.update(Action::Do(Command::TimeOut { server: NodeId(1) }));
    session
}

/// Selects something afresh and returns what the details panel shows.
fn select(session: &mut Session, selection: Selection) -> Details {
    session.update(Action::Select(Selection::default()));
    session.update(Action::Select(selection));
    let details = session.scene().details.clone();
    Details::clone(&details.unwrap_or_else(|| panic!("no details of {selection:?}")))
}

fn select_entry(session: &mut Session, NodeId(server): NodeId, Index(index): Index, Term(term): Term) -> EntryDetails {
    match select(session, Selection::Entry { server, index, term }) {
        Details::Entry(details) => details,
        other => panic!("{other:?}"),
    }
}

fn verdict(session: &mut Session, server: NodeId, index: Index, term: Term) -> Text {
    select_entry(session, server, index, term).verdict
}

/// Each of a disk's entries has a verdict and belongs to no write. While it is in the log, it is labeled as initial.
fn assert_entries_are_initial(session: &mut Session, disk: &InitialDisk) {
    for (index, term) in (1..).zip(&disk.log) {
        let entry = select_entry(session, disk.server, Index(index), *term);
        assert_eq!(entry.write, None);
        if entry.is_there {
            assert_eq!(entry.purpose, Some(logs::initial_entry()));
        }
        assert!(Lang::ALL.into_iter().all(|lang| !entry.verdict.text(lang).is_empty()));
    }
}

/// Real clients are numbered from 1, so client 0 must not appear in any field of a server's details.
fn assert_server_names_no_client(session: &mut Session, server: NodeId) {
    let Details::Server(details) = select(session, Selection::Server(server.0)) else {
        panic!("not a server");
    };
    let client_zero = format!("{:?}", playground_text::story::client(0));
    assert!(!format!("{details:?}").contains(&client_zero));
}

#[test]
fn no_details_name_a_client() {
    let mut session = figure_7();
    let disks = session.world().config().initial_disks.clone();
    // Look before, during and after the election and the repair of the logs.
    for us in [0, 20_000, 45_000, 70_000, 100_000, 400_000, 5_000_000] {
        session.update(Action::SeekTo { us });
        for disk in &disks {
            assert_entries_are_initial(&mut session, disk);
            assert_server_names_no_client(&mut session, disk.server);
        }
        let Details::Write(write) = select(&mut session, Selection::LatestWrite) else {
            panic!("not a write");
        };
        assert_eq!(write.outcome, WriteOutcome::NothingWritten);
    }
}

#[test]
fn verdicts_follow_the_repair() {
    let mut session = figure_7();
    // Entry 9 is on four of the seven disks. The fate of the entries that lack a majority depends on the next leader.
    assert_eq!(
        verdict(&mut session, NodeId(1), Index(9), Term(6)),
        logs::committed_at_start()
    );
    assert_eq!(verdict(&mut session, NodeId(1), Index(10), Term(6)), logs::no_leader());
    assert_eq!(verdict(&mut session, NodeId(7), Index(4), Term(2)), logs::no_leader());
    assert_eq!(select_entry(&mut session, NodeId(1), Index(9), Term(6)).origin, None);

    // By now, S1 leads term 8 and has repaired the other logs.
    session.update(Action::SeekTo { us: 400_000 });
    let leader = 1;
    let term = 8;
    assert_eq!(
        verdict(&mut session, NodeId(1), Index(9), Term(6)),
        logs::stored_on_majority(7, 7)
    );
    assert_eq!(
        verdict(&mut session, NodeId(7), Index(4), Term(2)),
        logs::overwritten(leader, term, 7)
    );
    assert_eq!(
        verdict(&mut session, NodeId(5), Index(12), Term(7)),
        logs::removed(leader, term, 5)
    );
}

#[test]
fn the_story_has_the_election_but_no_client_or_restart() {
    let mut session = figure_7();
    session.update(Action::SeekTo { us: 200_000 });
    let scene = session.scene();
    let story: Vec<String> = scene.story.iter().map(|line| line.what.text(Lang::En)).collect();
    assert!(story.contains(&"S1 became the leader of term 8".to_owned()));
    assert!(
        !story
            .iter()
            .any(|line| line.to_lowercase().contains("client") || line.contains("restarted"))
    );
}

#[test]
fn every_event_has_details() {
    let mut session = figure_7();
    session.update(Action::SeekTo { us: 200_000 });
    let events: Vec<u64> = session.timeline().events().iter().map(|event| event.id.0).collect();
    assert!(events.len() > 100);

    for event in events {
        let Details::Event(details) = select(&mut session, Selection::Event(event)) else {
            panic!("not an event");
        };
        assert!(details.causes.iter().all(|cause| cause.event < event));
    }
}

#[test]
fn the_saved_trace_raises_no_alarm() {
    let mut session = figure_7();
    session.update(Action::SeekTo { us: 400_000 });
    session.update(Action::WriteNext);
    session.update(Action::Toggle { server: 1 });
    session.update(Action::SeekTo { us: 2_000_000 });
    let (recording, end) = session.recorded();
    let mut text = String::new();
    recording.write_trace(end, |_, lines| text += lines);
    // The trace includes the initial entries. This is S5's entry 12, whose value is 100 * term + index.
    assert!(text.contains(r#"{"term":7,"value":"z=712"}"#));

    // The checker reads every line and finds nothing wrong.
    let trace = raft_trace_check::read(text.as_bytes()).unwrap();
    assert_eq!(trace.runs.len(), 1);
    assert!(trace.skipped.is_empty());
    assert_eq!(
        raft_trace_check::verdict(&trace.runs[0].history),
        raft_trace_check::Verdict::default()
    );
}

/// A lane shows one server's roles and terms over time.
#[test]
fn lanes_begin_in_the_initial_terms() {
    let scene = figure_7().scene();
    let terms: Vec<u64> = scene.lanes.iter().map(|lane| lane.stretches[0].term).collect();
    assert_eq!(terms, [7, 7, 7, 6, 7, 4, 3]);
}

#[test]
fn a_new_cluster_starts_empty() {
    for (action, servers) in [(Action::Reset { seed: 2 }, 7), (Action::SetServers { servers: 3 }, 3)] {
        let mut session = figure_7();
        session.update(action);
        let config = session.world().config();
        assert_eq!(config.servers, servers);
        assert!(config.initial_disks.is_empty());
    }
}
