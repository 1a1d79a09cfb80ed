//! Explains a leader that commits an entry which a majority has neither stored nor acknowledged.
//!
//! A commit is suspicious if at least half of the voters lack the entry. Their replies are then searched for `Excuse`s:
//! reasons why the leader may have counted them. An excuse points to a bug if the followers that have it would complete
//! a majority.

use playground_text::trace as words;
use raft_core::Rule;

use super::{Before, Mistake, Reach, Scan, is_replication_reply};
use crate::bug::Cause;
use crate::cause::voters;
use crate::history::{Change, Flight, Message, MessageKind, Role, ServerId};
use crate::log::EntryId;

/// Each suspicious commit costs a pass over all messages, so only this many are examined.
pub(super) const CHECKS_MAX: u32 = 16;

/// Why a leader may have counted a follower that lacks the entry.
#[derive(Clone, Copy, PartialEq)]
enum Excuse {
    /// The follower acknowledged the entry, and lost it later. The leader is right to count it.
    Acknowledged,
    /// In this event, the follower acknowledged the index while it had another entry there.
    FalselyAcknowledged(u32),
    /// An acknowledgement from an earlier term arrived in this term.
    StaleReply,
    /// An acknowledgement arrived in an earlier term.
    EarlierLeadership,
    /// Like `EarlierLeadership`, but the trace does not show how much was acknowledged.
    VagueEarlierLeadership,
    /// A rejection mentions the index.
    Rejection,
    /// An acknowledgement of earlier entries arrived when the leader already had the entry.
    ShorterReply,
    /// Like `ShorterReply`, and the leader moved on without ever sending the entry.
    SkippedEntry,
}

impl Scan<'_> {
    /// Checks an event in which a leader advances its commit index. Runs with membership changes are not judged.
    pub(super) fn early_commit(&mut self, before: &Before) -> Option<Mistake> {
        let leader = self.server();
        let index = leader.commit?;
        let term = leader.term?;
        let is_leading = (before.role, leader.role, before.term) == (Role::Leader, Role::Leader, leader.term);
        if !is_leading || Some(index) <= before.commit || self.history.members().len() > 1 {
            return None;
        }

        let entry = leader.log.get(index)?;
        let mut lacking = voters(self.history, leader);
        let voter_count = lacking.len();
        lacking.retain(|&id| {
            self.records[usize::from(id.0)].has_log && !self.has_entry(self.state.server(id), index, entry)
        });
        if lacking.len() * 2 < voter_count {
            return None;
        }
        self.commit_checks_left = self.commit_checks_left.checked_sub(1)?;

        // Without replies, the trace does not show what was acknowledged.
        let flights = self.history.messages();
        if !flights
            .iter()
            .any(|flight| flight.arrived && is_replication_reply(&flight.message))
        {
            return None;
        }

        // A follower that acknowledged the entry and lost it later still counts as a holder.
        let reach = Reach::Entries(before.commit.unwrap_or(0) + 1..=index);
        let mut excuses = Vec::new();
        let mut holders = voter_count - lacking.len();
        for follower in lacking {
            let follower_excuses = self.excuses(follower, term, index, entry);
            if follower_excuses.contains(&Excuse::Acknowledged) {
                holders += 1;
            } else {
                excuses.extend(follower_excuses);
            }
            if let Some(&Excuse::FalselyAcknowledged(event)) = excuses.last() {
                let what = words::acknowledged_without(self.name(follower), index);
                let mistake = self.mistake(what, Cause::of(Rule::AcknowledgeOnlyTheRequest), reach);
                return Some(Mistake { event, ..mistake });
            }
        }
        (holders * 2 <= voter_count).then(|| Mistake {
            event: self.event,
            what: words::committed_early(self.name(self.id), index, holders as u64, voter_count as u64),
            causes: causes(&excuses, holders, voter_count),
            reach,
        })
    }

    /// Returns each excuse at most once. If the follower acknowledged the index in this term, truthfully or not, that
    /// is the only excuse.
    fn excuses(&self, follower: ServerId, term: u64, index: u64, entry: EntryId) -> Vec<Excuse> {
        let history = self.history;

        // The events in which the leader was elected, wrote the entry and last started.
        let elected_at = self.last_event_with(&|change| *change == Change::Role(Role::Leader));
        let written_at = self.last_event_with(
            &|change| matches!(*change, Change::Log(slot) if history.log_change(slot).0.keeps < index),
        );
        let started_at = self.records[usize::from(self.id.0)].started.unwrap_or(0);

        let mut excuses = Vec::new();
        for flight in self.replies_from(follower) {
            let reply = &flight.message;
            let has_arrived = flight.arrived && (started_at..=self.event).contains(&flight.ended);
            let is_current = reply.term.is_none_or(|replied| replied >= term);
            // A reply without an index cannot be about an entry that did not exist yet.
            let covers_entry = match reply.index {
                Some(last) => last >= index,
                None => !is_current || flight.sent.is_none_or(|sent| sent >= written_at),
            };
            let is_ok = reply.accepts != Some(false);
            if is_ok && is_current && covers_entry {
                // The follower acknowledged the index. Find out whether it had the entry at that time.
                let Some(sent) = flight.sent else {
                    return vec![Excuse::Acknowledged];
                };
                let when_sent = history.state_after(sent);
                if self.has_entry(when_sent.server(follower), index, entry) {
                    return vec![Excuse::Acknowledged];
                }
                let last_index = when_sent.server(follower).log.last_index();
                if has_arrived && reply.index.is_some_and(|last| last <= last_index) {
                    return vec![Excuse::FalselyAcknowledged(sent)];
                }
            }

            // Any other reply can mislead the leader only if it has arrived.
            if !has_arrived {
                continue;
            }
            let is_old_acknowledgement = is_ok && !is_current && covers_entry;
            let excuse = if is_ok && is_current && flight.ended >= written_at {
                Excuse::ShorterReply
            } else if is_old_acknowledgement && flight.ended > elected_at {
                Excuse::StaleReply
            } else if is_old_acknowledgement && reply.index.is_some() {
                Excuse::EarlierLeadership
            } else if is_old_acknowledgement {
                Excuse::VagueEarlierLeadership
            } else if !is_ok && is_current && covers_entry {
                Excuse::Rejection
            } else {
                continue;
            };
            if !excuses.contains(&excuse) {
                excuses.push(excuse);
            }
        }

        if excuses.contains(&Excuse::ShorterReply) && self.never_sent(follower, term, index) {
            excuses.push(Excuse::SkippedEntry);
        }
        excuses
    }

    /// The latest event so far in which the current server made such a change, or else event 0.
    fn last_event_with(&self, matches: &dyn Fn(&Change) -> bool) -> u32 {
        (0..=self.event)
            .rfind(|&event| self.history.changes_on(self.id, event).iter().any(matches))
            .unwrap_or(0)
    }

    /// The replication replies that a follower has sent to the current server so far. An unknown sender or receiver
    /// matches any server.
    fn replies_from(&self, follower: ServerId) -> impl Iterator<Item = &Flight> {
        self.history.messages().iter().filter(move |flight| {
            let message = &flight.message;
            is_replication_reply(message)
                && message.from.is_none_or(|from| from == follower)
                && message.to.is_none_or(|to| to == self.id)
                && flight.sent.unwrap_or(flight.ended) <= self.event
        })
    }

    /// Whether the leader's requests to a follower jump over the entry at `index`: they first end before it, and then
    /// begin after it.
    fn never_sent(&self, follower: ServerId, term: u64, index: u64) -> bool {
        let messages = || self.history.messages().iter().map(|flight| &flight.message);
        let mut requests = messages().filter(|message| {
            matches!(message.kind, MessageKind::AppendEntries | MessageKind::InstallSnapshot)
                && (message.from, message.to, message.term) == (Some(self.id), Some(follower), Some(term))
        });
        let reaches = |message: &&Message| {
            message
                .index
                .is_none_or(|after| after.saturating_add(message.entries.into()) >= index)
        };
        // A trace need not say how many entries a request has.
        messages().any(|message| message.entries > 0)
            && requests.next().is_some_and(|first| !reaches(&first))
            && requests
                .find(reaches)
                .is_some_and(|message| message.kind == MessageKind::AppendEntries && message.index >= Some(index))
    }
}

/// The bugs that would turn `holders` of `voter_count` servers into a majority.
fn causes(excuses: &[Excuse], holders: usize, voter_count: usize) -> Vec<Cause> {
    let mut causes = Vec::new();
    let completes_majority =
        |excuse: Excuse| (holders + excuses.iter().filter(|&&other| other == excuse).count()) * 2 > voter_count;
    if completes_majority(Excuse::StaleReply) {
        causes.push(Cause::new(words::blame_stale_reply()));
    }
    if completes_majority(Excuse::EarlierLeadership) {
        causes.push(Cause::new(words::blame_match_not_reset()));
    }

    // The remaining bugs need no rare timing, so they would have shown up in an earlier term.
    if !causes.is_empty() {
        return causes;
    }
    if excuses.contains(&Excuse::SkippedEntry) && completes_majority(Excuse::ShorterReply) {
        return vec![Cause::new(words::blame_match_too_high())];
    }
    if completes_majority(Excuse::Rejection) {
        causes.push(Cause {
            text: words::blame_counted_rejection(),
            rule: Some(Rule::HintIsNotMatch),
        });
    }
    if completes_majority(Excuse::ShorterReply) {
        causes.push(Cause::new(words::blame_match_too_high()));
    }
    if completes_majority(Excuse::VagueEarlierLeadership) {
        causes.push(Cause::new(words::blame_match_not_reset()));
    }
    // One short of a majority suggests a wrong threshold, especially if that is exactly half.
    if holders == voter_count / 2 {
        let slot = if holders * 2 == voter_count { 0 } else { causes.len() };
        causes.insert(slot, Cause::too_few(holders, voter_count));
    }
    if causes.is_empty() {
        causes.push(Cause::of(Rule::HintIsNotMatch));
    }
    causes
}
