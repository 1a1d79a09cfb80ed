//! The role diagram shows a server's current role, its last change of role and the reason for that change. `choose`
//! clicks an item in a server's menu.
//!
//! `is_like` compares texts without their arguments, so the zeros passed to them are placeholders.

use playground_session::model::Section;
use playground_session::model::cluster::Switch;
use playground_session::model::details::RoleState;
use playground_session::session::{Action, NodeId, Session};
use playground_text::{reasons, server as words, story};

use super::{choose, inspect, server_after, session_and_leader};
use crate::controls::Controls;

#[test]
fn leadership_is_handed_over() {
    let (mut session, leader) = session_and_leader();
    let successor = server_after(leader);
    choose(&mut session, successor, &words::transfer());
    session.advance_us(300_000);
    assert_eq!(session.world().leader(), Some(NodeId(successor)));
    let diagram = inspect(&mut session, successor).diagram;
    assert_eq!(diagram.now, Some(RoleState::Leader));
    let last = diagram.last.unwrap();
    assert_eq!(last.from, Some(RoleState::Candidate));
    assert_eq!(last.to, Some(RoleState::Leader));
    assert_eq!(last.why, words::won(3, 3));

    // The old leader stepped down when it saw the successor's term.
    let diagram = inspect(&mut session, leader).diagram;
    let last = diagram.last.unwrap();
    assert_eq!(last.from, Some(RoleState::Leader));
    assert_eq!(last.to, Some(RoleState::Follower));
    assert!(last.why.is_like(&reasons::higher_term(0, 0, 0)), "{last:?}");
}

#[test]
fn a_servers_first_role_change_is_from_follower_to_candidate() {
    let mut session = Session::new(7);
    let mut saw_candidate = false;
    let mut saw_follower_in_term_1 = false;
    for us in (200_000..300_000).step_by(1_000) {
        session.seek_to_us(us);
        for server in 1..=5 {
            let diagram = inspect(&mut session, server).diagram;
            match (diagram.now, diagram.last) {
                (Some(RoleState::Candidate), Some(last)) => {
                    assert_eq!(last.from, Some(RoleState::Follower), "{last:?}");
                    assert_eq!(last.to, Some(RoleState::Candidate), "{last:?}");
                    saw_candidate = true;
                }
                // Adopting a term is not a role change for a follower.
                (Some(RoleState::Follower), last) => {
                    assert_eq!(last, None, "S{server} after {us}");
                    let node = session.world().server(NodeId(server)).unwrap().node().unwrap();
                    saw_follower_in_term_1 |= node.current_term().0 == 1;
                }
                _ => {}
            }
        }
    }
    assert!(saw_candidate);
    assert!(saw_follower_in_term_1);
}

#[test]
fn the_diagram_has_the_stages_of_the_settings() {
    let (mut session, leader) = session_and_leader();
    let follower = server_after(leader);
    let stages = |session: &mut Session| inspect(session, follower).diagram.stages;
    assert_eq!(
        stages(&mut session),
        [RoleState::Follower, RoleState::Candidate, RoleState::Leader]
    );

    session.update(Action::ToggleSwitch(Switch::TwoStage));
    assert!(stages(&mut session).contains(&RoleState::Waiting));

    choose(&mut session, leader, &words::crash());
    let mut seen = Vec::new();
    for _ in 0..400 {
        session.advance_us(2_000);
        let diagram = inspect(&mut session, follower).diagram;

        // Until its first role change, a server is a follower.
        let now = diagram.last.as_ref().map_or(Some(RoleState::Follower), |last| last.to);
        assert_eq!(now, diagram.now, "{:?}", diagram.last);
        seen.extend(diagram.last.map(|last| last.why));
    }
    assert!(
        seen.iter()
            .any(|why| why.is_like(&reasons::heartbeat_timed_out(0)) || why.is_like(&reasons::higher_term(0, 0, 0)))
    );
}

#[test]
fn a_forced_timeout_is_explained_as_forced() {
    for (pre_vote, stage) in [(false, RoleState::Candidate), (true, RoleState::PreCandidate)] {
        let (mut session, leader) = session_and_leader();
        if pre_vote {
            session.update(Action::ToggleSwitch(Switch::PreVote));
        }
        let follower = server_after(leader);
        choose(&mut session, follower, &words::time_out());
        session.update(Action::StepForward);
        let last = inspect(&mut session, follower).diagram.last.expect("a role change");
        assert_eq!(last.to, Some(stage));
        assert_eq!(last.why, reasons::made_to_time_out());
        let scene = session.scene();
        let line = scene.story.first().expect("a line");
        assert_eq!(line.why, Some(reasons::made_to_time_out()), "{:?}", line.what);
    }
}

#[test]
fn a_candidates_forced_timeout_is_explained() {
    // A candidate does not ask again: its election times out, and it campaigns in the next term.
    let (mut session, leader) = session_and_leader();
    let candidate = server_after(leader);
    for _ in 0..3 {
        let term = inspect(&mut session, candidate).term + 1;
        choose(&mut session, candidate, &words::time_out());
        session.update(Action::StepForward);
        let scene = session.scene();
        let line = scene.story.first().expect("a line");
        assert_eq!(line.what, story::started_election(candidate, term));
        assert_eq!(line.why, Some(reasons::made_to_time_out()));
    }
}

#[test]
fn a_leaders_forced_timeout_is_explained() {
    // A leader with CheckQuorum steps down without having waited for a majority.
    let (mut session, leader) = session_and_leader();
    session.update(Action::ToggleSwitch(Switch::CheckQuorum));
    let mut last = None;
    for _ in 0..20 {
        choose(&mut session, leader, &words::time_out());
        session.update(Action::StepForward);
        last = inspect(&mut session, leader).diagram.last;
        if inspect(&mut session, leader).diagram.now != Some(RoleState::Leader) {
            break;
        }
    }
    let last = last.expect("the leader stepped down");
    assert_eq!(last.to, Some(RoleState::Follower));
    assert_eq!(last.why, reasons::made_to_time_out());
    assert_eq!(last.section, Some(Section::Dissertation("6.2")));
    let scene = session.scene();
    let resigned = scene
        .story
        .iter()
        .find(|line| line.what == story::resigned(leader))
        .expect("a line");
    assert_eq!(resigned.why, Some(reasons::made_to_time_out()));
}
