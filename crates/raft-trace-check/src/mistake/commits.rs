//! Explains a leader that commits an entry which a majority has neither stored nor acknowledged.
//!
//! A commit is suspicious if at least half of the voters lack the entry. Their replies are then searched for reasons
//! why the leader may have counted them. A reason points to a bug if the followers that have it would complete a
//! majority.

use playground_text::trace as words;
use raft_core::Rule;

use super::{Before, Mistake, Reach, Scan, is_replication_reply};
use crate::bug::Cause;
use crate::cause::voters;
use crate::history::{Change, Flight, Message, MessageKind, Role, ServerId};
use crate::log::EntryId;
use crate::quorum::is_majority;

/// Each suspicious commit costs a pass over all messages, so only this many are examined.
pub(super) const CHECKS_MAX: u32 = 16;

/// Why a leader may have counted a follower that lacks the entry.
#[derive(Clone, Copy, PartialEq)]
enum CountReason {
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
    pub(super) fn detect_early_commit(&mut self, before: &Before) -> Option<Mistake> {
        let leader = self.server();
        let index = leader.commit?;
        let term = leader.term?;
        let is_leading = (before.role, leader.role, before.term) == (Role::Leader, Role::Leader, leader.term);
        let has_advanced = before.commit.is_none_or(|commit| commit < index);
        if !is_leading || !has_advanced || self.history.members().len() > 1 {
            return None;
        }

        let entry = leader.log.get(index)?;
        let mut lacking = voters(self.history, leader);
        let voter_count = lacking.len();
        lacking.retain(|&id| {
            self.records[usize::from(id.0)].has_log && !self.has_entry(self.state.server(id), index, entry)
        });
        if lacking.len() * 2 < voter_count || self.commit_checks_left == 0 {
            return None;
        }
        self.commit_checks_left -= 1;

        // Without replies, the trace does not show what was acknowledged.
        let is_delivered_reply = |flight: &Flight| flight.arrived && is_replication_reply(&flight.message);
        if !self.history.messages().iter().any(is_delivered_reply) {
            return None;
        }

        // A follower that acknowledged the entry and lost it later still counts as a holder.
        let reach = Reach::Entries(before.commit.unwrap_or(0) + 1..=index);
        let mut reasons = Vec::new();
        let mut holders = voter_count - lacking.len();
        for follower in lacking {
            let follower_reasons = self.reasons_to_count(follower, term, index, entry);
            if follower_reasons.contains(&CountReason::Acknowledged) {
                holders += 1;
            } else {
                reasons.extend(follower_reasons);
            }
            if let Some(&CountReason::FalselyAcknowledged(event)) = reasons.last() {
                let what = words::acknowledged_without(self.name(follower), index);
                let mistake = self.new_mistake(what, Cause::of(Rule::AcknowledgeOnlyTheRequest), reach);
                return Some(Mistake { event, ..mistake });
            }
        }
        if is_majority(holders, voter_count) {
            return None;
        }
        Some(Mistake {
            event: self.event,
            what: words::committed_early(self.name(self.id), index, holders as u64, voter_count as u64),
            causes: fitting_causes(&reasons, holders, voter_count),
            reach,
        })
    }

    /// Lists the distinct reasons why the leader may have counted a follower that lacks the entry. If the follower
    /// acknowledged the index in this term, truthfully or not, that is the only reason.
    fn reasons_to_count(&self, follower: ServerId, term: u64, index: u64, entry: EntryId) -> Vec<CountReason> {
        let history = self.history;

        // The events in which the leader was elected, wrote the entry and last started.
        let elected_at = self.last_event_with(&|change| *change == Change::Role(Role::Leader));
        let written_at = self.last_event_with(
            &|change| matches!(*change, Change::Log(slot) if history.log_change(slot).0.keeps < index),
        );
        let started_at = self.records[usize::from(self.id.0)].started.unwrap_or(0);

        let mut reasons = Vec::new();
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
            if is_ok
                && is_current
                && covers_entry
                && let Some(reason) = self.judge_acknowledgement(flight, follower, index, entry, has_arrived)
            {
                return vec![reason];
            }

            // Any other reply can mislead the leader only if it has arrived.
            if !has_arrived {
                continue;
            }
            let is_old_acknowledgement = is_ok && !is_current && covers_entry;
            let reason = if is_ok && is_current && flight.ended >= written_at {
                CountReason::ShorterReply
            } else if is_old_acknowledgement && flight.ended > elected_at {
                CountReason::StaleReply
            } else if is_old_acknowledgement && reply.index.is_some() {
                CountReason::EarlierLeadership
            } else if is_old_acknowledgement {
                CountReason::VagueEarlierLeadership
            } else if !is_ok && is_current && covers_entry {
                CountReason::Rejection
            } else {
                continue;
            };
            if !reasons.contains(&reason) {
                reasons.push(reason);
            }
        }

        if reasons.contains(&CountReason::ShorterReply) && self.has_skipped_entry(follower, term, index) {
            reasons.push(CountReason::SkippedEntry);
        }
        reasons
    }

    /// Finds out whether a follower had the entry when it acknowledged the index. A false acknowledgement only counts
    /// if it has arrived and names an index within the follower's log.
    fn judge_acknowledgement(
        &self,
        reply: &Flight,
        follower: ServerId,
        index: u64,
        entry: EntryId,
        has_arrived: bool,
    ) -> Option<CountReason> {
        let Some(sent) = reply.sent else {
            return Some(CountReason::Acknowledged);
        };
        let when_sent = self.history.state_after(sent);
        let follower = when_sent.server(follower);
        if self.has_entry(follower, index, entry) {
            return Some(CountReason::Acknowledged);
        }
        let is_within_log = reply
            .message
            .index
            .is_some_and(|last| last <= follower.log.last_index());
        (has_arrived && is_within_log).then_some(CountReason::FalselyAcknowledged(sent))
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
    fn has_skipped_entry(&self, follower: ServerId, term: u64, index: u64) -> bool {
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
        let has_entry_counts = messages().any(|message| message.entries > 0);
        if !has_entry_counts {
            return false;
        }
        let starts_before_entry = requests.next().is_some_and(|first| !reaches(&first));
        let appends_after_entry =
            |message: &Message| message.kind == MessageKind::AppendEntries && message.index >= Some(index);
        starts_before_entry && requests.find(reaches).is_some_and(appends_after_entry)
    }
}

/// The bugs that would turn `holders` of `voter_count` servers into a majority.
fn fitting_causes(reasons: &[CountReason], holders: usize, voter_count: usize) -> Vec<Cause> {
    let mut causes = Vec::new();
    let completes_majority = |reason: CountReason| {
        let miscounted = reasons.iter().filter(|&&other| other == reason).count();
        is_majority(holders + miscounted, voter_count)
    };
    if completes_majority(CountReason::StaleReply) {
        causes.push(Cause::new(words::blame_stale_reply()));
    }
    if completes_majority(CountReason::EarlierLeadership) {
        causes.push(Cause::new(words::blame_match_not_reset()));
    }

    // Both bugs above involve an earlier term of the same leader. If one fits, the remaining bugs are unlikely: they
    // need no rare timing, so they would have shown up in that term already.
    if !causes.is_empty() {
        return causes;
    }
    if reasons.contains(&CountReason::SkippedEntry) && completes_majority(CountReason::ShorterReply) {
        return vec![Cause::new(words::blame_match_too_high())];
    }
    if completes_majority(CountReason::Rejection) {
        causes.push(Cause {
            text: words::blame_counted_rejection(),
            rule: Some(Rule::HintIsNotMatch),
        });
    }
    if completes_majority(CountReason::ShorterReply) {
        causes.push(Cause::new(words::blame_match_too_high()));
    }
    if completes_majority(CountReason::VagueEarlierLeadership) {
        causes.push(Cause::new(words::blame_match_not_reset()));
    }
    // One short of a majority suggests a wrong threshold, which is listed first if the holders are exactly half.
    if holders == voter_count / 2 {
        let slot = if holders * 2 == voter_count { 0 } else { causes.len() };
        causes.insert(slot, Cause::too_few(holders, voter_count));
    }
    if causes.is_empty() {
        causes.push(Cause::of(Rule::HintIsNotMatch));
    }
    causes
}
