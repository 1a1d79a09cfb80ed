//! Any event, message or vote can be selected, and then explains itself: its details say `what` happened and `why`.
//!
//! The *story* is the page's list of notable events. All sessions here use seed 7.

use playground_session::model::details::Details;
use playground_session::model::{Role, Selection, VoteState};
use playground_session::session::{Action, Session};
use playground_text::{Lang, events};
use raft_sim::EventKind;

use super::{SECOND_US, select_event, session_with_leader};
use crate::controls::Controls;

#[test]
fn an_event_without_a_story_line_has_a_description() {
    let mut session = session_with_leader(7);
    let events = session.timeline().events();
    let timer_fired = events.iter().find(|event| event.kind == EventKind::TimerFired);
    let event_id = timer_fired.unwrap().id.0;

    let details = select_event(&mut session, event_id);
    let description = details.what.text(Lang::En);
    assert!(description.ends_with("’s election timer expired"), "{details:?}");
}

/// Samples one message every 3 ms. A workload and a leader's crash provide messages of many kinds.
#[test]
#[ignore = "slow"]
fn every_server_message_explains_why_it_was_sent() {
    const CRASH_US: u64 = 1_500_000;
    let mut session = session_with_leader(7);
    session.update(Action::SetWritesPerSecond { writes: 50 });
    session.update(Action::Play);
    let mut reasons = std::collections::BTreeSet::new();
    let mut explained = 0;
    for us in (0..3 * SECOND_US).step_by(3_000) {
        session.seek_to_us(us);
        if us == CRASH_US {
            let server = session.scene().leader.expect("somebody leads");
            session.update(Action::Crash { server });
        }
        let Some(message) = session.scene().messages.last().cloned() else {
            continue;
        };

        // The message has a reason, and the event that sent it has the same one.
        session.update(Action::Select(Selection::Message(message.id)));
        let Some(Details::Message(details)) = session.scene().details.as_deref().cloned() else {
            panic!("expected message details");
        };
        let (why, _) = details.why.unwrap_or_else(|| panic!("{us}: why {message:?}?"));
        let words = why.text(Lang::En);
        // Without their digits, reasons of the same kind count as one.
        reasons.insert(words.replace(|letter: char| letter.is_ascii_digit(), ""));
        let event = select_event(&mut session, details.sent);
        assert_eq!(event.why, Some(why), "the event gives the same reason");
        explained += 1;
    }

    // The sample must be large and varied enough to mean something.
    assert!(explained > 300, "only {explained} messages");
    assert!(reasons.len() >= 6, "{reasons:?}");
}

/// A candidate shows a mark for each voter. This clicks every mark throughout the first election.
#[test]
fn each_vote_can_be_selected() {
    let mut session = Session::new(7);
    let mut counted_votes = 0;
    let mut pending_votes = 0;
    let mut other_votes = 0;
    for us in (0..SECOND_US).step_by(500) {
        session.seek_to_us(us);
        let scene = session.scene();
        let Some(candidate) = scene.servers.iter().find(|server| server.role == Role::Candidate) else {
            continue;
        };
        for mark in &*candidate.votes {
            session.update(Action::SelectVote {
                candidate: candidate.id,
                voter: mark.from,
            });
            let selection = session.scene().selection;
            let details = session.scene().details.clone();
            match (mark.state, selection) {
                // Another server's vote leads to the event in which the candidate counted it.
                (VoteState::Granted, Selection::Event(_)) if mark.from != candidate.id => {
                    let Some(Details::Event(event)) = details.as_deref() else {
                        panic!("expected event details");
                    };
                    let counted = events::counted_vote(candidate.id, mark.from);
                    assert_eq!(event.what, counted);
                    assert!(event.why.is_some());
                    counted_votes += 1;
                }
                // A vote that is on its way leads to the message in flight.
                (VoteState::Pending, Selection::Message(_)) => pending_votes += 1,
                // Any other mark, such as the candidate's own vote, leads to some event.
                (_, Selection::Event(_)) => other_votes += 1,
                other => panic!("{other:?}"),
            }
        }
    }

    // All three cases have occurred.
    assert!(counted_votes > 0);
    assert!(pending_votes > 0);
    assert!(other_votes > 0);
}
