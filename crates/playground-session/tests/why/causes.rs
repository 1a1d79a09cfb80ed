//! The causes of commits, replies and crashes include what mattered and skip routine heartbeats.
//!
//! `cause_chain` lists an event and then its causes, latest first. A line that ends in "· manual" is something that the
//! user did. The *story* is the list of notable events on the page, which drops its oldest lines in a long run.

use playground_session::model::Selection;
use playground_session::model::details::{Details, RootCause};
use playground_session::session::{Action, Command, Session};
use playground_text::Lang;
use raft_core::{Index, Instant, NodeId, Reason, VoteDenial};
use raft_sim::{Event, EventKind, Milestone, MilestoneKind};

use super::{
    COMMITTED_STAGE, SECOND_US, SENT_STAGE, cause_chain, english, select_event, select_latest_write, server_after,
    session_with_leader,
};
use crate::controls::Controls;

#[test]
fn causes_name_a_workload_clients_first_request() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.seek_to_us(3 * SECOND_US / 2);
    let scene = session.scene();
    let applied = scene
        .story
        .iter()
        .rev()
        .find(|line| line.what.text(Lang::En).contains(" applied "));
    let applied = applied.unwrap().event;
    let why = select_event(&mut session, applied);
    let lines = cause_chain(&why);
    let earliest = lines.last().unwrap();
    assert!(
        earliest.starts_with("Client ") && earliest.contains(" to write "),
        "{lines:?}"
    );
}

/// Runs far beyond the first few seconds, whose events the session then has to find by replaying.
fn run_to_three_minutes(session: &mut Session) {
    for minute in 1..=3 {
        session.seek_to_us(minute * 60 * SECOND_US);
    }
}

/// The sending and the arrival of the last message that has reached the leader.
fn last_acknowledgement(session: &Session) -> (Event, Event) {
    let timeline = session.timeline();
    let leader = session.world().leader();
    let mut arrival = None;
    timeline.replay_between(Instant(session.now_us() - SECOND_US), session.world().now(), |event| {
        if matches!(event.kind, EventKind::Delivered { .. }) && event.server == leader {
            arrival = Some(event.clone());
        }
    });
    let arrival = arrival.expect("an acknowledgement has arrived");
    let sent = arrival.cause.and_then(|cause| timeline.event(cause));
    (sent.expect("it was sent"), arrival)
}

#[test]
fn acknowledgement_causes_skip_heartbeats() {
    let mut session = session_with_leader(7);
    session.seek_to_us(3 * SECOND_US);
    let (sent, arrival) = last_acknowledgement(&session);
    let follower = sent.server.unwrap().0;
    let leader = arrival.server.unwrap().0;

    // The chain goes from the latest heartbeat straight to the election, skipping all heartbeats in between.
    let sent_causes = cause_chain(&select_event(&mut session, sent.id.0));
    assert_eq!(sent_causes[0], format!("S{follower} acknowledges S{leader}’s message"));
    assert_eq!(sent_causes[1], format!("S{leader}’s heartbeat timer expired"));
    assert_eq!(sent_causes[2], format!("S{leader} became the leader of term 1"));

    // It continues with a vote and the disk write for that vote, and stays short.
    let voted = format!(" voted for S{leader} in term 1");
    let voter = sent_causes
        .iter()
        .find_map(|line| line.strip_suffix(&voted))
        .expect("a vote");
    let durable = format!("The vote for S{leader} in term 1 is on {voter}’s disk");
    assert!(sent_causes.contains(&durable), "{sent_causes:?}");
    assert!(sent_causes.len() < 10, "{sent_causes:?}");

    // The acknowledgement's arrival adds the heartbeat's arrival, and has the same causes from there on.
    let arrival_causes = cause_chain(&select_event(&mut session, arrival.id.0));
    assert_eq!(
        arrival_causes[0],
        format!("S{follower} acknowledges S{leader}’s message · arrived")
    );
    assert_eq!(
        arrival_causes[1],
        format!("S{leader} sends S{follower} a heartbeat · arrived")
    );
    assert_eq!(arrival_causes[2..], sent_causes[1..]);

    // The causes stay the same however long the leader's term lasts, and however much of the story is dropped.
    run_to_three_minutes(&mut session);
    let (sent, _) = last_acknowledgement(&session);
    let why = select_event(&mut session, sent.id.0);
    let later_causes = cause_chain(&why);
    assert!(later_causes.contains(&sent_causes[2]), "{later_causes:?}");
    assert_eq!(why.root, RootCause::Outside, "{later_causes:?}");
}

#[test]
fn crash_causes_include_the_disk_fault() {
    let mut session = session_with_leader(7);
    let leader = session.scene().leader.unwrap();
    let server = NodeId(server_after(leader));
    session.issue(Command::FailWrite { server });
    session.update(Action::WriteNext);
    session.advance_us(200_000);
    let events = session.timeline().events();
    let crashed = events
        .iter()
        .find(|event| matches!(event.kind, EventKind::Crashed { .. }));
    let crashed = crashed.expect("the server stops").id.0;
    let causes = cause_chain(&select_event(&mut session, crashed));
    let fault = format!("S{server} will fail its next disk write · manual");
    assert!(causes.contains(&fault), "{causes:?}");
}

#[test]
fn commit_causes_skip_an_overtaking_heartbeat() {
    // The write is issued at various moments between two heartbeats.
    for seed in 1..8 {
        for wait_us in (0..50_000).step_by(2_000) {
            check_causes_end_at_write(seed, wait_us);
        }
    }
}

fn check_causes_end_at_write(seed: u64, wait_us: u64) {
    let mut session = session_with_leader(seed);
    session.seek_to_us(SECOND_US + wait_us);
    session.update(Action::WriteNext);
    session.seek_to_us(2 * SECOND_US);
    let story = session.scene().story.clone();
    let later_lines = story.iter().filter(|line| line.at_us > SECOND_US);
    for line in later_lines.filter(|line| english(&line.what).contains("x=1")) {
        let why = select_event(&mut session, line.event);
        // The causes must end at the user's write, not at a heartbeat timer.
        assert_eq!(why.root, RootCause::ByHand, "seed {seed}: {:?}", cause_chain(&why));
    }
}

#[test]
#[ignore = "slow"]
fn causes_include_earlier_decisions() {
    // A server that denies a vote has already voted; a follower that commits has learned of the leader's commit.
    let mut denials = 0;
    let mut commits = 0;
    for seed in 0..60 {
        let mut session = session_with_crash_after_write(seed);
        for event in session.timeline().events().to_vec() {
            let Some(NodeId(server)) = event.server else { continue };
            match event.kind {
                EventKind::Because(Reason::VoteDenied {
                    by: VoteDenial::AlreadyVoted { for_ },
                    ..
                }) => {
                    assert_caused_by_vote(&mut session, &event, server, for_.0);
                    denials += 1;
                }
                EventKind::Applied { index, .. } | EventKind::Because(Reason::CommitLearned { index, .. }) => {
                    assert_caused_by_commit(&mut session, &event, index);
                    commits += 1;
                }
                _ => {}
            }
        }
    }
    // Make sure that the seeds exercise both cases.
    assert!(denials > 0 && commits > 100, "{denials} denials, {commits} commits");
}

/// A two-second run in which the leader crashes 20 ms after a write.
fn session_with_crash_after_write(seed: u64) -> Session {
    let mut session = Session::new(seed);
    session.seek_to_us(SECOND_US);
    session.update(Action::WriteNext);
    session.seek_to_us(SECOND_US + 20_000);

    // The next leader announces this leader's commit, or commits its entry.
    if let Some(server) = session.scene().leader {
        session.update(Action::Crash { server });
    }
    session.seek_to_us(2 * SECOND_US);
    session
}

/// Checks that a denial goes back to the voter's earlier vote for `candidate`.
fn assert_caused_by_vote(session: &mut Session, denial: &Event, voter: u64, candidate: u64) {
    let lines = cause_chain(&select_event(session, denial.id.0));
    let vote = if candidate == voter {
        format!("S{voter} became a candidate in term ")
    } else {
        format!("S{voter} voted for S{candidate} in term ")
    };
    assert!(lines.iter().any(|line| line.starts_with(&vote)), "{vote}: {lines:?}");
}

/// Checks that an event goes back to the first commit that covered `index`.
fn assert_caused_by_commit(session: &mut Session, event: &Event, index: Index) {
    let covers_index = |milestone: &&Milestone| matches!(milestone.kind, MilestoneKind::Committed(to) if to >= index);
    let commit = *session.timeline().milestones().iter().find(covers_index).unwrap();
    let why = select_event(session, event.id.0);
    let cites_commit = why.causes.iter().any(|line| line.event == commit.event.0);
    // An event in the same step as the commit need not list it as a cause.
    assert!(cites_commit || commit.moment.step == event.step, "{why:?}");

    // The causes lead to the committed entry, not to the message that announced the commit.
    let why_committed = select_event(session, commit.event.0);
    assert_eq!(why.causes.last(), why_committed.causes.last(), "{why:?}");
}

#[test]
fn causes_reach_beyond_the_story() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 10 });
    session.seek_to_us(2 * SECOND_US);
    let leader = session.scene().leader.expect("a leader");

    // Pick a follower's latest disk write, and ask for its causes minutes later.
    let events = session.timeline().events();
    let durable = events.iter().rev().find_map(|event| match (&event.kind, event.server) {
        (EventKind::WriteDurable { .. }, Some(NodeId(server))) if server != leader => Some((event.id.0, server)),
        _ => None,
    });
    let (event, follower) = durable.expect("a follower's write");
    run_to_three_minutes(&mut session);
    let lines = cause_chain(&select_event(&mut session, event));
    let is_on_disk = |line: &str| line.starts_with("Entry ") && line.ends_with(&format!(" is on S{follower}’s disk"));
    assert!(is_on_disk(&lines[0]), "{lines:?}");
    assert_eq!(lines[1], format!("S{leader} sends entries to S{follower} · arrived"));
}

#[test]
fn commit_causes_end_at_the_clients_request() {
    let mut session = session_with_leader(7);
    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);
    let details = select_latest_write(&mut session);
    let (committed, _) = details.stages[COMMITTED_STAGE].done.unwrap();
    let why = select_event(&mut session, committed);
    assert!(why.causes.len() >= 3, "{why:?}");
    let times: Vec<u64> = why.causes.iter().map(|line| line.at_us).collect();
    assert!(times.iter().rev().is_sorted(), "latest first: {times:?}");
    let earliest = why.causes.last().unwrap();
    let (_, sent_us) = details.stages[SENT_STAGE].done.unwrap();
    assert_eq!(why.root, RootCause::ByHand, "{why:?}");
    assert!(earliest.at_us <= sent_us, "{why:?}");
}

#[test]
fn an_event_stays_selected_at_its_cause_until_the_history_changes() {
    let mut session = session_with_leader(7);
    session.update(Action::WriteNext);
    session.advance_us(SECOND_US);
    let (committed, _) = select_latest_write(&mut session).stages[COMMITTED_STAGE].done.unwrap();
    let why = select_event(&mut session, committed);
    let earliest = why.causes.last().unwrap();

    // Going to a cause moves the cursor and keeps the details open.
    session.update(Action::GoToEvent { event: earliest.event });
    assert_eq!(session.now_us(), earliest.at_us);
    assert!(matches!(session.scene().details.as_deref(), Some(Details::Event(details)) if details.event == committed));

    // A crash in the past starts a new branch. The commit does not exist there, so it is deselected.
    session.update(Action::Crash { server: 1 });
    assert_eq!(session.scene().selection, Selection::LatestWrite);
}

#[test]
fn a_repeated_pre_vote_is_never_called_a_vote() {
    let script = "title: t\nservers: 3\nleader: S1\noptions: pre-vote\nat 0 ms: isolate S3\n+1 s: expect S1 leads";
    let play = raft_scenario::Scenario::parse(script).unwrap().play();
    let code = raft_sim::Code::new(play.recording, play.end, play.trace_hash).encode();
    let (mut session, _) = Session::with_code(&code).unwrap();
    let is_retry = |event: &&Event| matches!(event.kind, EventKind::Because(Reason::VotesAskedAgain { .. }));
    let retries: Vec<u64> = session
        .timeline()
        .events()
        .iter()
        .filter(is_retry)
        .map(|event| event.id.0)
        .collect();
    assert!(retries.len() > 1, "{retries:?}");
    for retry in retries {
        let lines = cause_chain(&select_event(&mut session, retry));
        assert!(lines[0].starts_with("S3 requested pre-votes"), "{lines:?}");
    }
}
