//! The causes of a new term lead back to the candidate whose term reached the server.
//!
//! `cause_chain` lists an event and then its causes, latest first. A line that ends in "· manual" is something that the
//! user did.

use playground_text::{Lang, story};
use raft_core::{NodeId, Reason};
use raft_playground::session::{Action, Command, Session};
use raft_sim::{Event, EventKind, MilestoneKind};

use super::{SECOND_US, cause_chain, english, select_event, server_after, session_with_leader, step_to_higher_term};
use crate::controls::Controls;

#[test]
fn adopting_a_term_or_leader_is_explained() {
    let mut session = session_with_leader(7);
    let decisions = |reason: fn(&Reason) -> bool, session: &Session| -> Vec<Event> {
        let events = session.timeline().events().iter();
        let has_reason = |event: &&Event| matches!(&event.kind, EventKind::Because(why) if reason(why));
        events.filter(has_reason).cloned().collect()
    };
    let adopted = decisions(|reason| matches!(reason, Reason::HigherTerm { .. }), &session);
    let heard = decisions(|reason| matches!(reason, Reason::LeaderHeard { .. }), &session);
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
    let mut seen = 0;
    for seed in 0..20 {
        let mut session = session_with_leader(seed);
        let leader = session.scene().leader.expect("a leader");

        // The leader eventually learns of the new term from the other followers' replies.
        let (from, to) = (NodeId(leader), NodeId(server_after(leader)));
        session.issue(Command::Cut { from, to });
        session.issue(Command::Cut { from: to, to: from });
        let step_down = step_to_higher_term(&mut session, from);
        let lines = cause_chain(&select_event(&mut session, step_down));

        // No other server campaigns meanwhile, so the cut-off follower's last candidacy began the term.
        let began = format!("S{} became a candidate in term ", to.0);
        let candidacy = lines.iter().find(|line| line.contains("became a candidate"));
        assert!(
            candidacy.is_some_and(|line| line.starts_with(&began)),
            "seed {seed}: {lines:?}"
        );
        let cut = format!("S{leader} can no longer reach S{} · manual", to.0);
        seen += u64::from(lines.contains(&cut));
    }
    assert!(seen > 0, "no reply carried the new term");
}

#[test]
fn term_causes_skip_an_unheard_candidate() {
    let mut seen = 0;
    for seed in 0..10 {
        let mut session = session_with_leader(seed);
        let leader = session.scene().leader.expect("a leader");
        let isolated = server_after(leader);
        let next = NodeId(server_after(isolated));
        session.update(Action::Isolate { server: isolated });
        session.seek_to_us(2 * SECOND_US);
        if session.scene().leader != Some(leader) {
            continue;
        }

        // The isolated server has campaigned unheard. Now `next` campaigns too, and its term reaches the leader.
        let (from, to) = (NodeId(leader), next);
        session.issue(Command::Cut { from, to });
        session.issue(Command::Cut { from: to, to: from });
        let step_down = step_to_higher_term(&mut session, from);
        let lines = cause_chain(&select_event(&mut session, step_down));
        let candidacy = |server: u64| format!("S{server} became a candidate in term ");
        let has = |start: &str| lines.iter().any(|line| line.starts_with(start));
        assert!(
            has(&candidacy(next.0)) && !has(&candidacy(isolated)),
            "seed {seed}: {lines:?}"
        );
        seen += 1;
    }
    assert!(seen > 5, "{seen}");
}

#[test]
fn term_causes_name_the_candidate_that_was_heard() {
    let mut seen = 0;
    for seed in 0..40 {
        let mut session = session_with_leader(seed);
        let server = session.scene().leader.expect("a leader");
        session.update(Action::Crash { server });
        session.seek_to_us(SECOND_US * 3 / 2);
        let milestones = session.timeline().milestones().to_vec();
        for event in session.timeline().events().to_vec() {
            let EventKind::Because(Reason::HigherTerm { from, theirs, .. }) = event.kind else {
                continue;
            };
            let candidates: Vec<_> = milestones
                .iter()
                .filter(|milestone| {
                    milestone.kind == MilestoneKind::BecameCandidate(theirs) && milestone.event < event.id
                })
                .filter_map(|milestone| milestone.server)
                .collect();
            // If the server learned the term from a later candidate, the causes must not name the term's first one.
            if candidates.len() > 1 && candidates[1..].contains(&from) {
                let lines = cause_chain(&select_event(&mut session, event.id.0));
                let own = english(&story::started_election(from.0, theirs.0));
                assert!(lines.contains(&own), "seed {seed}: {lines:?}");
                let other = english(&story::started_election(candidates[0].0, theirs.0));
                assert!(!lines.contains(&other), "seed {seed}: {lines:?}");
                seen += 1;
            }
        }
    }
    assert!(seen > 5, "{seen}");
}
