//! The legend explains the signs that are on screen.

use playground_session::model::{MessageKind, Role, Scene, Sign, VoteState};
use playground_session::session::{Action, Session};
use playground_text::Lang;

fn ring_and_log_signs(session: &mut Session) -> (Vec<Sign>, Vec<Sign>) {
    let scene = session.scene();
    (scene.ring_signs(&[]), scene.log_signs())
}

fn step_until(session: &mut Session, is_done: impl Fn(&Scene) -> bool) {
    let mut steps = 0;
    while !is_done(&session.scene()) {
        assert!(steps < 20_000, "too many iterations");
        session.update(Action::StepForward);
        steps += 1;
    }
}

#[test]
fn legend_of_a_new_cluster_explains_only_followers() {
    let mut session = Session::new(7);
    let (ring, logs) = ring_and_log_signs(&mut session);
    assert_eq!(ring, [Sign::Role(Role::Follower), Sign::Term, Sign::Timer]);
    assert!(logs.is_empty(), "{logs:?}");
}

#[test]
fn legend_explains_votes_during_an_election() {
    let mut session = Session::new(7);
    step_until(&mut session, |scene| {
        scene.servers.iter().any(|server| !server.votes.is_empty())
    });
    // After 5 ms, the candidate's requests are in flight.
    session.update(Action::SeekTo {
        us: session.now_us() + 5_000,
    });
    let (ring, logs) = ring_and_log_signs(&mut session);
    let candidate = [Role::Candidate, Role::Follower].map(Sign::Role);
    assert!(ring.starts_with(&candidate), "{ring:?}");
    assert!(logs.is_empty(), "{logs:?}");
    assert!(ring.contains(&Sign::Message(MessageKind::VoteRequest)));
    assert!(ring.contains(&Sign::Vote(VoteState::Pending)));
}

#[test]
fn legend_explains_a_write_and_a_partition() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 1_000_000 });
    session.update(Action::WriteNext);
    session.update(Action::SeekTo { us: 2_000_000 });
    assert!(ring_and_log_signs(&mut session).0.contains(&Sign::Majority));
    session.update(Action::Isolate { server: 1 });
    let (ring, logs) = ring_and_log_signs(&mut session);
    assert!(ring.contains(&Sign::Wall));
    assert!(!ring.contains(&Sign::Role(Role::Candidate)));
    assert!(!ring.contains(&Sign::Majority), "the tally counted S1");
    assert!(ring.contains(&Sign::LinkCut));
    assert!(ring.contains(&Sign::Client));
    assert!(!ring.contains(&Sign::LinkSetAlone));

    let usual = [Sign::Committed, Sign::CommitIndex, Sign::NoOp { is_quiet: true }];
    assert!(usual.iter().all(|sign| logs.contains(sign)), "{logs:?}");
    assert!(!logs.contains(&Sign::Copy));
    assert!(!logs.contains(&Sign::InSnapshot));

    // The signs also have Chinese texts.
    for sign in ring.into_iter().chain(logs).chain([Sign::Copy]) {
        assert!(!sign.text().text(Lang::Zh).is_empty());
    }
}

#[test]
fn legend_keeps_the_last_heartbeat_until_the_next() {
    let mut session = Session::new(7);
    session.update(Action::SeekTo { us: 1_000_000 });
    step_until(&mut session, |scene| scene.in_flight().next().is_none());

    let heartbeat = [MessageKind::Heartbeat, MessageKind::Accepted].map(Sign::Message);
    let lists_heartbeat = |signs: &[Sign]| heartbeat.iter().all(|sign| signs.contains(sign));
    assert!(!lists_heartbeat(&session.scene().signs(&[])));
    let signs = session.scene().signs(&session.latest_messages());
    assert!(lists_heartbeat(&signs), "{signs:?}");
    assert!(!signs.contains(&Sign::Message(MessageKind::VoteRequest)));
}
