//! Explains a leader that commits an entry which a majority has neither stored nor acknowledged.
//!
//! A trace does not show the leader's `matchIndex`, so the bug has to be inferred from the replies:
//!
//! 1. When a leader commits an entry, find the voters that lack it. The commit is suspicious if at least half do.
//! 2. Search those voters' replies for anything that the leader may have taken for an acknowledgement of the entry
//!    (a `CountReason`).
//! 3. Blame a bug if the followers that it would miscount complete a majority.
//!
//! For example, a leader commits entry 7 although only two of five servers have it. A third server has rejected a
//! request with the hint 7. That makes three, so the leader may be counting rejections.
//!
//! The scan's current server is the leader throughout this file. Events are identified by their index in the history.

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

/// The entry up to which the leader has just committed.
#[derive(Clone, Copy)]
struct Commit {
    leader_term: u64,
    index: u64,
    entry: EntryId,
}

/// The events on the leader that decide what a reply can mean.
struct LeaderEvents {
    elected: u32,
    wrote_entry: u32,
}

/// How a follower's reply relates to the committed entry.
struct ReplyFacts<'a> {
    flight: &'a Flight,
    is_success: bool,
    is_from_earlier_term: bool,
    /// Whether the reply can refer to the entry's index or a later one.
    covers_entry: bool,
}

impl<'a> ReplyFacts<'a> {
    fn new(flight: &'a Flight, commit: Commit, leader: &LeaderEvents) -> ReplyFacts<'a> {
        let reply = &flight.message;
        let is_from_earlier_term = reply.term.is_some_and(|term| term < commit.leader_term);
        let covers_entry = match reply.index {
            Some(last) => last >= commit.index,
            // In this term, a reply cannot be about an entry that did not exist yet.
            None => is_from_earlier_term || flight.sent.is_none_or(|sent| sent >= leader.wrote_entry),
        };
        ReplyFacts {
            flight,
            is_success: reply.accepts != Some(false),
            is_from_earlier_term,
            covers_entry,
        }
    }

    fn acknowledges_entry(&self) -> bool {
        self.is_success && !self.is_from_earlier_term && self.covers_entry
    }

    /// How a faulty leader could mistake this reply, once it has arrived, for an acknowledgement of the entry.
    fn possible_misreading(&self, leader: &LeaderEvents) -> Option<CountReason> {
        let arrival = self.flight.ended;
        if !self.is_success {
            return (!self.is_from_earlier_term && self.covers_entry).then_some(CountReason::Rejection);
        }
        if !self.is_from_earlier_term {
            return (arrival >= leader.wrote_entry).then_some(CountReason::ShorterReply);
        }

        // The reply is an acknowledgement from an earlier term.
        if !self.covers_entry {
            None
        } else if arrival > leader.elected {
            Some(CountReason::StaleReply)
        } else if self.flight.message.index.is_some() {
            Some(CountReason::EarlierLeadership)
        } else {
            Some(CountReason::VagueEarlierLeadership)
        }
    }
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

        // Find the voters that are known to lack the entry.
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

        let commit = Commit {
            leader_term: term,
            index,
            entry,
        };
        let newly_committed = Reach::Entries(before.commit.unwrap_or(0) + 1..=index);
        self.explain_commit(commit, &lacking, voter_count, newly_committed)
    }

    /// Blames a suspicious commit on a follower's false acknowledgement, or else on the leader's counting. Returns
    /// `None` if the commit was right, because enough of the `lacking` voters had acknowledged the entry.
    fn explain_commit(
        &self,
        commit: Commit,
        lacking: &[ServerId],
        voter_count: usize,
        reach: Reach,
    ) -> Option<Mistake> {
        let index = commit.index;
        let mut reasons = Vec::new();
        let mut holders = voter_count - lacking.len();
        for &follower in lacking {
            let follower_reasons = self.reasons_to_count(follower, commit);
            match follower_reasons[..] {
                [CountReason::Acknowledged] => holders += 1,
                [CountReason::FalselyAcknowledged(event)] => {
                    let what = words::acknowledged_without(self.name(follower), index);
                    let mistake = self.new_mistake(what, Cause::of(Rule::AcknowledgeOnlyTheRequest), reach);
                    return Some(Mistake { event, ..mistake });
                }
                _ => reasons.extend(follower_reasons),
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
    fn reasons_to_count(&self, follower: ServerId, commit: Commit) -> Vec<CountReason> {
        let Commit {
            leader_term,
            index,
            entry,
        } = commit;
        let leader = self.leader_events(index);
        // The leader has forgotten the replies from before its last start.
        let since_start = self.records[usize::from(self.id.0)].started.unwrap_or(0)..=self.event;

        let mut reasons = Vec::new();
        for flight in self.replies_from(follower) {
            let reply = ReplyFacts::new(flight, commit, &leader);
            let has_arrived = flight.arrived && since_start.contains(&flight.ended);
            if reply.acknowledges_entry()
                && let Some(reason) = self.judge_acknowledgement(flight, follower, index, entry, has_arrived)
            {
                return vec![reason];
            }
            if has_arrived
                && let Some(reason) = reply.possible_misreading(&leader)
                && !reasons.contains(&reason)
            {
                reasons.push(reason);
            }
        }

        if reasons.contains(&CountReason::ShorterReply) && self.has_skipped_entry(follower, leader_term, index) {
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
        // If the trace does not show when the reply was sent, assume that it was truthful.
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

    /// Finds when the leader was elected, and when it wrote the entry at `index`.
    fn leader_events(&self, index: u64) -> LeaderEvents {
        let writes_entry = |change: &Change| {
            let Change::Log(slot) = *change else { return false };
            let (log_change, _) = self.history.log_change(slot);
            log_change.keeps < index
        };
        LeaderEvents {
            elected: self.last_event_with(&|change| *change == Change::Role(Role::Leader)),
            wrote_entry: self.last_event_with(&writes_entry),
        }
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
    /// begin after it. For example, one request carries entries 5 and 6, and the next one starts with entry 8.
    fn has_skipped_entry(&self, follower: ServerId, term: u64, index: u64) -> bool {
        let messages = || self.history.messages().iter().map(|flight| &flight.message);
        let mut requests = messages().filter(|message| {
            matches!(message.kind, MessageKind::AppendEntries | MessageKind::InstallSnapshot)
                && (message.from, message.to, message.term) == (Some(self.id), Some(follower), Some(term))
        });
        let reaches_entry = |message: &&Message| {
            message
                .index
                .is_none_or(|after| after.saturating_add(message.entries.into()) >= index)
        };
        // A trace need not say how many entries a request has.
        let has_entry_counts = messages().any(|message| message.entries > 0);
        if !has_entry_counts {
            return false;
        }
        let starts_before_entry = requests.next().is_some_and(|first| !reaches_entry(&first));
        let appends_after_entry =
            |message: &Message| message.kind == MessageKind::AppendEntries && message.index >= Some(index);
        starts_before_entry && requests.find(reaches_entry).is_some_and(appends_after_entry)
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
    // An entry that was never sent shows that the leader has overestimated what the follower has.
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
    // A mistake must name at least one cause.
    if causes.is_empty() {
        causes.push(Cause::of(Rule::HintIsNotMatch));
    }
    causes
}
