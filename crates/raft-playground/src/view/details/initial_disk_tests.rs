//! Tests what the page says about a cluster that starts from the logs in the paper's figure 7.

use playground_text::{Lang, logs};
use raft_core::Index;
use raft_sim::{Command, Config, InitialDisk, NodeId, Term};

use crate::model::Selection;
use crate::model::details::{Details, EntryDetails, WriteOutcome};
use crate::session::{Action, Session};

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

fn details(session: &mut Session, selection: Selection) -> Details {
    session.update(Action::Select(Selection::default()));
    session.update(Action::Select(selection));
    let details = session.scene().details.clone();
    Details::clone(&details.unwrap_or_else(|| panic!("no details of {selection:?}")))
}

fn entry(session: &mut Session, NodeId(server): NodeId, Index(index): Index, Term(term): Term) -> EntryDetails {
    match details(session, Selection::Entry { server, index, term }) {
        Details::Entry(details) => details,
        other => panic!("{other:?}"),
    }
}

#[test]
fn no_details_name_a_client() {
    let mut session = figure_7();
    let disks = session.world().config().initial_disks.clone();
    for us in [0, 20_000, 45_000, 70_000, 100_000, 400_000, 5_000_000] {
        session.update(Action::SeekTo { us });
        for disk in &disks {
            let server = disk.server.0;
            for (index, term) in (1..).zip(&disk.log) {
                let entry = entry(&mut session, disk.server, Index(index), *term);
                assert_eq!(entry.write, None);
                assert!(!entry.is_there || entry.purpose == Some(logs::initial_entry()));
                assert!(Lang::ALL.into_iter().all(|lang| !entry.verdict.text(lang).is_empty()));
            }
            let Details::Server(server) = details(&mut session, Selection::Server(server)) else {
                panic!("not a server");
            };
            let client = format!("{:?}", playground_text::story::client(0));
            assert!(!format!("{server:?}").contains(&client));
        }
        let Details::Write(write) = details(&mut session, Selection::LatestWrite) else {
            panic!("not a write");
        };
        assert_eq!(write.outcome, WriteOutcome::NothingWritten);
    }
}

#[test]
fn verdicts_follow_the_repair() {
    let mut session = figure_7();
    assert_eq!(
        entry(&mut session, NodeId(1), Index(9), Term(6)).verdict,
        logs::committed_at_start()
    );
    assert_eq!(
        entry(&mut session, NodeId(1), Index(10), Term(6)).verdict,
        logs::no_leader()
    );
    assert_eq!(
        entry(&mut session, NodeId(7), Index(4), Term(2)).verdict,
        logs::no_leader()
    );
    assert_eq!(entry(&mut session, NodeId(1), Index(9), Term(6)).origin, None);

    // By now, S1 leads term 8 and has repaired the other logs.
    session.update(Action::SeekTo { us: 400_000 });
    assert_eq!(
        entry(&mut session, NodeId(1), Index(9), Term(6)).verdict,
        logs::stored_on_majority(7, 7)
    );
    assert_eq!(
        entry(&mut session, NodeId(7), Index(4), Term(2)).verdict,
        logs::overwritten(1, 8, 7)
    );
    assert_eq!(
        entry(&mut session, NodeId(5), Index(12), Term(7)).verdict,
        logs::removed(1, 8, 5)
    );
}

#[test]
fn every_event_has_details() {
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
    let events: Vec<u64> = session.timeline().events().iter().map(|event| event.id.0).collect();
    assert!(events.len() > 100);

    for event in events {
        let Details::Event(details) = details(&mut session, Selection::Event(event)) else {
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
    assert!(text.contains(r#"{"term":7,"value":"z=712"}"#));
    let trace = raft_trace_check::read(text.as_bytes()).unwrap();
    assert_eq!(trace.runs.len(), 1);
    assert!(trace.skipped.is_empty());
    assert_eq!(
        raft_trace_check::verdict(&trace.runs[0].history),
        raft_trace_check::Verdict::default()
    );
}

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
