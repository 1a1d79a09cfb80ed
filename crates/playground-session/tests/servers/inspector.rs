//! The inspector lists a server's state as labelled fields. The tests change that state with `choose`, which clicks an
//! item in the server's menu, and read the fields in English.

use playground_session::model::Role;
use playground_session::model::details::RoleState;
use playground_session::session::{Action, NodeId, Session};
use playground_text::{Lang, server as words};

use super::{choose, inspect, inspector_field, server_after, session_and_leader};
use crate::controls::Controls;
use crate::limit::Limit;

#[test]
fn the_whole_state_machine_is_shown() {
    let (mut session, leader) = session_and_leader();
    for _ in 0..3 {
        session.update(Action::WriteNext);
        session.advance_us(300_000);
    }
    let state = inspect(&mut session, leader).state;
    let server = session.world().server(NodeId(leader)).unwrap();
    let kept: Vec<_> = server.state().unwrap().iter().collect();
    assert!(!kept.is_empty());
    assert!(
        state
            .iter()
            .map(|(key, value)| (key.as_str(), value.as_str()))
            .eq(kept.iter().map(|(key, value)| (key.as_ref(), value.as_ref())))
    );
}

#[test]
fn the_inspector_has_every_field_of_figure_2() {
    let (mut session, leader) = session_and_leader();
    session.update(Action::WriteNext);
    session.advance_us(500_000);
    for server in 1..=5 {
        assert_eq!(inspector_field(&mut session, server, "currentTerm").unwrap(), "1");
        assert_eq!(inspector_field(&mut session, server, "commitIndex").unwrap(), "2");
        assert_eq!(inspector_field(&mut session, server, "lastApplied").unwrap(), "2");
        assert!(
            inspector_field(&mut session, server, "votedFor")
                .unwrap()
                .starts_with('S')
        );
        assert_eq!(
            inspector_field(&mut session, server, "log[]").unwrap(),
            "entries 1 to 2, the last from term 1"
        );
        assert_eq!(
            inspector_field(&mut session, server, "Client 1").unwrap(),
            "last write: request 1"
        );
    }
    let peers = inspect(&mut session, leader).peers;
    assert_eq!(peers.len(), 4);

    for peer in peers {
        assert_eq!(peer.next_index, 3);
        assert_eq!(peer.match_index, 2);
        assert_eq!(peer.state, words::replicate());
    }
    assert!(inspect(&mut session, server_after(leader)).peers.is_empty());
}

#[test]
fn predicted_crash_losses_match_the_crash() {
    let (mut session, leader) = session_and_leader();
    choose(&mut session, leader, &words::disk_stalled());
    session.update(Action::WriteNextTo { server: leader });
    session.advance_us(50_000);
    let predicted = inspector_field(&mut session, leader, "a crash now would lose").unwrap();
    assert!(predicted.starts_with("entry 2; its leadership"), "{predicted}");

    choose(&mut session, leader, &words::crash());
    let reported = inspector_field(&mut session, leader, "the last crash lost").unwrap();
    assert!(reported.contains("entry 2"), "{reported}");
    let diagram = inspect(&mut session, leader).diagram;
    assert_eq!(diagram.now, None);
    assert_eq!(diagram.last.unwrap().why, words::crashed());

    choose(&mut session, leader, &words::restart());
    let reported = inspector_field(&mut session, leader, "the last crash lost").unwrap();
    assert!(reported.contains("entry 2"), "shown after the restart: {reported}");
    let diagram = inspect(&mut session, leader).diagram;
    assert_eq!(diagram.now, Some(RoleState::Follower));
    assert_eq!(diagram.last.unwrap().why, words::started());
}

#[test]
fn volatile_term_and_vote_are_shown_and_lost() {
    let (mut healthy, leader) = session_and_leader();
    let server = server_after(leader);
    assert!(
        !healthy.scene().servers[server as usize - 1].term_is_volatile,
        "its disk works"
    );

    // Repeat the same run with a stalled disk, so that the server's term and vote stay in memory.
    let mut session = Session::new(7);
    choose(&mut session, server, &words::disk_stalled());
    session.seek_to_us(1_000_000);
    let shown = |session: &mut Session| session.scene().servers[server as usize - 1].clone();
    let before = shown(&mut session);
    assert!(before.term_is_volatile);
    assert!(before.vote_is_volatile);
    let term = before.term;
    let vote = before.voted_for.unwrap();
    let lost = format!("term {term}; its vote for S{vote}");
    let predicted = inspector_field(&mut session, server, "a crash now would lose").unwrap();
    assert!(predicted.contains(&lost), "{predicted}");

    choose(&mut session, server, &words::crash());
    let text = session.scene().story[0].why.as_ref().unwrap().text(Lang::En);
    let end = format!(" Term {term} and its vote for S{vote} were not on disk yet, so both are lost.");
    assert!(text.ends_with(&end), "{text}");
    let reported = inspector_field(&mut session, server, "the last crash lost").unwrap();
    assert!(reported.contains(&lost), "{reported}");
    assert!(shown(&mut session).term < term, "the term reverts to the disk's");

    choose(&mut session, server, &words::restart());
    let reported = inspector_field(&mut session, server, "the last crash lost").unwrap();
    assert!(reported.contains(&lost), "shown after the restart: {reported}");
}

#[test]
fn timer_duration_survives_a_clock_jump() {
    let (mut session, leader) = session_and_leader();
    let follower = server_after(leader);

    // The field ends with the timer's whole duration, as in "(200 ms)".
    let duration_ms = |session: &mut Session, label| {
        let text = inspector_field(session, follower, label)?;
        let (_, ms) = text.rsplit_once('(')?;
        ms.strip_suffix(" ms)")?.parse::<u64>().ok()
    };
    choose(&mut session, follower, &words::clock_fast());
    choose(&mut session, follower, &words::time_out());
    let settings = session.world().settings().clone();
    let election = settings.election_timeout_us_min / 1_000..=settings.election_timeout_us_max / 1_000;
    for _ in 0..20 {
        let ms = duration_ms(&mut session, "election timeout").expect("not the leader");
        assert!(election.contains(&ms), "{ms} ms");

        session.update(Action::StepForward);
        if session.scene().servers[follower as usize - 1].role != Role::Candidate {
            continue;
        }

        // A candidate can be forced to time out too.
        choose(&mut session, follower, &words::time_out());
    }
}

#[test]
fn last_heard_survives_a_change_of_clock_speed() {
    let (mut session, leader) = session_and_leader();
    let learner = server_after(leader);
    choose(&mut session, learner, &words::make_learner());
    session.advance_us(300_000);
    choose(&mut session, learner, &words::clock_fast());
    let before = inspector_field(&mut session, learner, "last message from a leader").expect("heard from a leader");
    assert!(before.ends_with("ago by its clock"), "{before}");

    choose(&mut session, learner, &words::clock_slow());
    assert_eq!(
        inspector_field(&mut session, learner, "last message from a leader"),
        Some(before)
    );
}

#[test]
fn pending_disk_writes_show_content_and_due_time() {
    let (mut session, leader) = session_and_leader();
    let name = "pending writes";
    assert_eq!(inspector_field(&mut session, leader, name).as_deref(), Some("0"));

    session.update(Action::WriteNext);
    let mut limit = Limit::default();
    while inspector_field(&mut session, leader, name).as_deref() == Some("0") {
        limit.count();
        session.update(Action::StepForward);
    }
    let write = inspector_field(&mut session, leader, name).unwrap();
    let due = write.strip_prefix("entry 2 · ").expect("the entry that was written");
    let due_seconds: f64 = due.strip_suffix(" s").and_then(|due| due.parse().ok()).expect("a time");
    assert!((1.0..1.1).contains(&due_seconds), "{write}");

    // A stalled disk shows no due time. A term and a vote can be pending too.
    let follower = server_after(leader);
    choose(&mut session, follower, &words::disk_stalled());
    session.advance_us(50_000);
    choose(&mut session, follower, &words::time_out());
    session.update(Action::StepForward);
    assert_eq!(
        inspector_field(&mut session, follower, name).as_deref(),
        Some("entry 2; term 2 · its vote for itself")
    );

    // A long list of pending writes is cut short.
    session.advance_us(1_000_000);
    for _ in 0..3 {
        session.update(Action::WriteNext);
        session.advance_us(300_000);
    }
    let listed = inspector_field(&mut session, follower, name).unwrap();
    assert!(listed.ends_with(" more"), "{listed}");
}
