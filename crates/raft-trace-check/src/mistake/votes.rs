//! Finds a server that mishandles its vote or its role, within a term or when the term changes.
//!
//! Each check looks at the scan's current event, and compares the server's state with its state `before` that event. It
//! returns `None` if there is no mistake, or if the trace lacks a fact that the check needs.

use playground_text::trace as words;

use super::{Before, ClearedVote, Mistake, Reach, Scan};
use crate::bug::Cause;
use crate::check::is_completed_at_once;
use crate::history::{MessageKind, Role, Server, Vote};

impl Scan<'_> {
    /// A server clears its vote within a term, and then votes for another candidate.
    ///
    /// Reported only once the server votes again, because a line can show a vote cleared just before the term changes.
    pub(super) fn detect_cleared_vote(&mut self, before: &Before) -> Option<Mistake> {
        let Server { term, vote, .. } = *self.server();
        if !before.is_running || term != before.term {
            self.record_mut().cleared = None;
            return None;
        }

        // An unreported restart could also lose the vote, unless this event handles a message or starts are reported.
        let cannot_be_restart = self.received_message().is_some() || self.record_mut().started.is_some();
        match (before.vote, vote) {
            (Vote::For(candidate), Vote::None) if cannot_be_restart => {
                self.record_mut().cleared = Some(ClearedVote {
                    event: self.event,
                    candidate,
                });
            }
            (Vote::None, Vote::For(second)) => {
                let term = term?;
                let ClearedVote { event, candidate } = self.record_mut().cleared?;
                if candidate == second {
                    return None;
                }
                let what = words::cleared_vote(self.name(self.id), self.name(candidate), term);
                let mistake = self.new_mistake(what, Cause::new(words::blame_cleared_vote()), Reach::SecondVote(term));
                return Some(Mistake { event, ..mistake });
            }
            _ => (),
        }
        None
    }

    /// A leader or a candidate adopts a higher term without becoming a follower.
    pub(super) fn detect_kept_role(&self, before: &Before) -> Option<Mistake> {
        let current = self.server();
        let term = self.new_term(before)?;

        if current.role != before.role {
            return None;
        }

        // The server may instead have campaigned in a step that the trace skips. Two things rule that out: it has
        // learned the term from another server's message, or it has not voted for itself.
        let learned_from_message = self.received_message().is_some_and(|message| {
            message.term == Some(term) && message.accepts != Some(true) && message.kind != MessageKind::PreVote
        });
        let has_other_vote = current.vote != Vote::Unknown && current.vote != Vote::For(self.id);
        let what = match current.role {
            Role::Leader if learned_from_message || has_other_vote => words::stayed_leader(self.name(self.id), term),
            Role::Candidate if learned_from_message && has_other_vote => {
                words::stayed_candidate(self.name(self.id), term)
            }
            _ => return None,
        };
        Some(self.new_mistake(what, Cause::new(words::blame_kept_role()), Reach::Leadership(term)))
    }

    /// A follower takes its old vote into a new term.
    pub(super) fn detect_carried_vote(&self, before: &Before) -> Option<Mistake> {
        let current = self.server();
        let term = self.new_term(before)?;
        let request = self.received_message()?;
        let Vote::For(candidate) = current.vote else {
            return None;
        };

        // The vote is left over if another candidate started this term and the old candidate cannot have asked again.
        let is_asked_by_another =
            (request.kind, request.term) == (MessageKind::RequestVote, Some(term)) && request.from? != candidate;
        let may_have_asked = candidate != self.id && self.state.server(candidate).term? >= term;
        if current.vote == before.vote && current.role == Role::Follower && is_asked_by_another && !may_have_asked {
            let what = words::carried_vote(self.name(self.id), self.name(candidate), term);
            return Some(self.new_mistake(what, Cause::new(words::blame_carried_vote()), Reach::Refusals));
        }
        None
    }

    /// The higher term that the server has adopted in this event, unless its next line completes the change.
    fn new_term(&self, before: &Before) -> Option<u64> {
        let term = self.server().term?;
        let old_term = before.term?;
        (before.is_running && old_term < term && !is_completed_at_once(self.history, self.event)).then_some(term)
    }
}
