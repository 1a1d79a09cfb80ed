//! When the user asks why a server moved to a new term, the explanation must name the candidate whose term actually
//! reached that server, even if others campaigned too.
//!
//! `cause_chain` lists an event and then its causes, latest first. A line that ends in "· manual" is something that the
//! user did.
//!
//! Not every seed produces the situation under test, so the tests also assert that it occurred often enough.

use playground_session::session::{Action, Command, Session};
use playground_text::{Lang, story};
use raft_core::{NodeId, Reason};
use raft_sim::{Event, EventKind, MilestoneKind};

use super::{SECOND_US, cause_chain, english, select_event, server_after, session_with_leader, step_to_higher_term};
use crate::controls::Controls;

/// The events in which a server acted for a matching reason.
fn events_with_reason(session: &Session, is_wanted: fn(&Reason) -> bool) -> Vec<Event> {
    let events = session.timeline().events().iter();
    events
        .filter(|event| matches!(&event.kind, EventKind::Because(reason) if is_wanted(reason)))
        .cloned()
        .collect()
}

/// Cuts the link between the leader and a follower, which then campaigns. Runs until the leader learns of a higher term
/// through the other servers, and returns the cause chain of that event.
fn depose_by_cutting_link(session: &mut Session, leader: NodeId, follower: NodeId) -> Vec<String> {
    for (from, to) in [(leader, follower), (follower, leader)] {
        session.issue(Command::Cut { from, to });
    }
    let step_down = step_to_higher_term(session, leader);
    cause_chain(&select_event(session, step_down))
}

/// How the line about a server's candidacy begins.
fn candidacy_prefix(server: u64) -> String {
    format!("S{server} became a candidate in term ")
}

#[test]
fn adopting_a_term_or_leader_is_explained() {
    // With this seed, S2 wins the election in term 1.
    let mut session = session_with_leader(7);
    let adopted = events_with_reason(&session, |reason| matches!(reason, Reason::HigherTerm { .. }));
    let heard = events_with_reason(&session, |reason| matches!(reason, Reason::LeaderHeard { .. }));
    for (events, words) in [(adopted, "moved to term 1"), (heard, "follows S2")] {
        assert!(!events.is_empty());

        for event in events {
            let what = select_event(&mut session, event.id.0).what.text(Lang::En);
            assert_eq!(what, format!("S{} {words}", event.server.unwrap()), "{event:?}");
        }
    }
}

#[test]
fn step_down_causes_name_the_candidate() {
    let mut chains_with_cut = 0;
    for seed in 0..20 {
        let mut session = session_with_leader(seed);
        let leader = session.scene().leader.expect("a leader");
        let follower = server_after(leader);
        let lines = depose_by_cutting_link(&mut session, NodeId(leader), NodeId(follower));

        // No other server campaigns meanwhile, so the cut-off follower's last candidacy began the term.
        let candidacy = lines.iter().find(|line| line.contains("became a candidate"));
        assert!(
            candidacy.is_some_and(|line| line.starts_with(&candidacy_prefix(follower))),
            "seed {seed}: {lines:?}"
        );
        let cut = format!("S{leader} can no longer reach S{follower} · manual");
        chains_with_cut += u64::from(lines.contains(&cut));
    }
    assert!(chains_with_cut > 0, "no reply carried the new term");
}

#[test]
fn term_causes_skip_an_unheard_candidate() {
    let mut cases_checked = 0;
    for seed in 0..10 {
        let mut session = session_with_leader(seed);
        let leader = session.scene().leader.expect("a leader");
        let isolated = server_after(leader);
        let challenger = server_after(isolated);
        session.update(Action::Isolate { server: isolated });
        session.seek_to_us(2 * SECOND_US);
        if session.scene().leader != Some(leader) {
            continue;
        }

        // The isolated server has campaigned unheard. Now the challenger campaigns, and its term reaches the leader.
        let lines = depose_by_cutting_link(&mut session, NodeId(leader), NodeId(challenger));
        let names_candidate = |server| lines.iter().any(|line| line.starts_with(&candidacy_prefix(server)));
        assert!(
            names_candidate(challenger) && !names_candidate(isolated),
            "seed {seed}: {lines:?}"
        );
        cases_checked += 1;
    }
    assert!(cases_checked > 5, "{cases_checked}");
}

/// After the leader crashes, several servers sometimes campaign in the same term.
#[test]
fn term_causes_name_the_candidate_that_was_heard() {
    let mut cases_checked = 0;
    for seed in 0..40 {
        let mut session = session_with_leader(seed);
        let server = session.scene().leader.expect("a leader");
        session.update(Action::Crash { server });
        session.seek_to_us(SECOND_US * 3 / 2);
        let milestones = session.timeline().milestones().to_vec();
        for event in session.timeline().events().to_vec() {
            let EventKind::Because(Reason::HigherTerm { from, theirs: term, .. }) = event.kind else {
                continue;
            };
            // The term's candidates so far, earliest first.
            let candidates: Vec<_> = milestones
                .iter()
                .filter(|milestone| {
                    milestone.kind == MilestoneKind::BecameCandidate(term) && milestone.event < event.id
                })
                .filter_map(|milestone| milestone.server)
                .collect();
            // If the server learned the term from a later candidate, the causes must not name the term's first one.
            if candidates.len() > 1 && candidates[1..].contains(&from) {
                let lines = cause_chain(&select_event(&mut session, event.id.0));
                let heard_candidacy = english(&story::started_election(from.0, term.0));
                assert!(lines.contains(&heard_candidacy), "seed {seed}: {lines:?}");
                let first_candidacy = english(&story::started_election(candidates[0].0, term.0));
                assert!(!lines.contains(&first_candidacy), "seed {seed}: {lines:?}");
                cases_checked += 1;
            }
        }
    }
    assert!(cases_checked > 5, "{cases_checked}");
}
