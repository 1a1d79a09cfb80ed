//! A Raft implementation with snapshots, in which one bug can be planted.
//!
//! Without a bug, it follows figure 2 of the paper. Each bug is a deviation behind a call to `self.has(Bug::…)`. The
//! state machine is one register, a write stores its own request ID there, and reads go through the log too.
//!
//! The test runner calls the server with one input at a time. The handlers collect their messages, replies and next
//! alarm in `self.answer`, and `take_answer` adds the server's state.
//!
//! Messages are JSON objects. Their `index` and `index_term` identify the candidate's last entry in RequestVote, the
//! entry before the new ones in AppendEntries, and the snapshot's last entry in InstallSnapshot. In the handlers,
//! `is_current` says whether the message is from this server's term.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Random;
use raft_trace::Role;
use raft_trace::run::{Answer, Entry, Failure, Input, Log, Reply, Server, Value, json};

const SNAPSHOT_EVERY: u64 = 4;

/// Election timeouts are between this and twice this.
const ELECTION_TIMEOUT_US: u64 = 150_000;
const HEARTBEAT_US: u64 = 70_000;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Bug {
    /// The vote is left out of the saved state.
    ForgetsVote,
    HalfIsMajority,
    /// A follower truncates its log after a request's entries even if nothing conflicts.
    LateMessageCutsLog,
    CommitsOldTerm,
    AnswersBeforeSaving,
    /// A follower discards its whole log for a snapshot that covers only a prefix of it.
    SnapshotOverNewerEntries,
    /// Every rejection lowers nextIndex, even a delayed or duplicated one.
    NextIndexFromLateRejection,
    VotesForOlderLog,
    /// A leader answers reads without going through the log.
    ReadsLocally,
    /// A leader does not lower nextIndex after a rejection.
    NeverSendsAgain,
    FixedTimeout,
    /// A leader acts on replies to AppendEntries or InstallSnapshot from earlier terms.
    CountsStaleReply,
    /// A leader that is elected again does not reset matchIndex.
    KeepsMatchIndex,
    /// A leader sets matchIndex to its own last index instead of the acknowledged one.
    MatchFromOwnLength,
    /// A follower acknowledges its whole log instead of the request's last index.
    AcknowledgesOwnLength,
    HeartbeatSkipsCheck,
    /// A server resets its election timer even when it refuses a vote.
    RefusalResetsTimer,
    /// The leader's requests do not reset a follower's election timer.
    HeartbeatKeepsTimer,
    /// A voter refuses a shorter log even if that log ends in a later term.
    DemandsTermAndLength,
    NoHeartbeats,
    /// A leader does not step down when it sees a higher term.
    LeaderKeepsRole,
    NeverClearsVote,
    /// A follower clears its vote whenever it hears from the leader.
    ClearsVoteInTerm,
    CountsStaleVotes,
    NeverSaves,
    FollowerReads,
    RepliesBeforeCommit,
    /// A read before the first write returns 0 instead of no value.
    RegisterStartsAtZero,
}

#[derive(Default)]
pub(crate) struct Raft {
    bug: Option<Bug>,
    me: String,
    others: Vec<String>,
    seed: u64,
    now_us: u64,
    role: Role,
    term: u64,
    vote: Option<String>,
    snapshot: Snapshot,
    /// The entries after the snapshot.
    log: Vec<LogEntry>,
    commit: u64,
    applied: u64,
    register: Option<u64>,
    votes: BTreeSet<String>,
    progress: BTreeMap<String, Progress>,
    answer: Answer,
}

/// Replaces the log up to and including `index`.
#[derive(Clone, Copy, Default, PartialEq)]
struct Snapshot {
    index: u64,
    term: u64,
    register: Option<u64>,
}

#[derive(Clone, Copy, PartialEq)]
struct LogEntry {
    term: u64,
    /// A write's ID, or the negative of a read's ID.
    request: i64,
}

/// A leader's nextIndex and matchIndex for one follower.
#[derive(Clone, Copy)]
struct Progress {
    next: u64,
    matched: u64,
}

impl Server for Raft {
    fn call(&mut self, now_us: u64, input: &Input) -> Result<Answer, Failure> {
        self.now_us = now_us;
        let before = self.persistent_state();
        match input {
            Input::Start {
                server,
                servers,
                seed,
                saved,
            } => self.start(server, servers, *seed, saved),
            Input::Time if self.role == Role::Leader => self.replicate(),
            Input::Time => self.campaign(),
            Input::Receive(message) => self.receive(message),
            Input::Read(id) => self.read(*id),
            Input::Write(id) => self.write(*id),
        }
        self.apply();

        if matches!(input, Input::Start { .. }) || before != self.persistent_state() {
            self.save();
            self.report_log();
        }
        Ok(self.take_answer())
    }
}

impl Raft {
    pub(crate) fn new(bug: Option<Bug>) -> Raft {
        Raft { bug, ..Raft::default() }
    }

    fn has(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    fn start(&mut self, me: &str, servers: &[String], seed: u64, saved: &Value) {
        // `saved` is null at the first start, and otherwise what `save` has written.
        let (term, vote, (index, snapshot_term, register), log): (_, _, _, Value) =
            serde_json::from_value(saved.clone()).unwrap_or_default();
        let snapshot = Snapshot {
            index,
            term: snapshot_term,
            register,
        };
        let log = if log.is_null() {
            Vec::new()
        } else {
            decode_entries(&log)
        };

        *self = Raft {
            me: me.to_string(),
            others: servers.iter().filter(|name| *name != me).cloned().collect(),
            now_us: self.now_us,
            role: Role::Follower,
            commit: snapshot.index,
            applied: snapshot.index,
            register: snapshot.register.or(self.has(Bug::RegisterStartsAtZero).then_some(0)),
            seed,
            term,
            vote,
            snapshot,
            log,
            ..Raft::new(self.bug)
        };
        self.reset_timer();
    }

    /// Copies the state that must survive a crash, so that `call` can tell whether it has changed.
    fn persistent_state(&self) -> impl PartialEq + use<> {
        (self.term, self.vote.clone(), self.snapshot, self.log.clone())
    }

    fn save(&mut self) {
        if self.has(Bug::NeverSaves) {
            return;
        }
        let vote = if self.has(Bug::ForgetsVote) { &None } else { &self.vote };
        let snapshot = json!([self.snapshot.index, self.snapshot.term, self.snapshot.register]);
        self.answer.save = Some(json!([self.term, vote, snapshot, encode_entries(&self.log)]));
    }

    fn report_log(&mut self) {
        let entries = self.log.iter().map(|entry| Entry {
            term: entry.term,
            value: json!(entry.request),
        });
        self.answer.log = Some(Log {
            after: self.snapshot.index,
            entries: entries.collect(),
        });
    }

    fn take_answer(&mut self) -> Answer {
        let mut answer = std::mem::take(&mut self.answer);
        if self.has(Bug::AnswersBeforeSaving) {
            answer.send_early = std::mem::take(&mut answer.send);
        }
        Answer {
            role: Some(self.role),
            term: Some(self.term),
            vote: Some(self.vote.clone()),
            snapshot: Some(self.snapshot.index),
            commit: Some(self.commit),
            ..answer
        }
    }

    fn read(&mut self, id: u64) {
        let leads = self.role == Role::Leader;
        if self.has(if leads { Bug::ReadsLocally } else { Bug::FollowerReads }) {
            let value = self.register;
            self.answer.replies.push(Reply { id, value });
        } else if leads {
            self.propose(-(id as i64));
        }
    }

    fn write(&mut self, id: u64) {
        if self.role != Role::Leader {
            return;
        }
        self.propose(id as i64);
        if self.has(Bug::RepliesBeforeCommit) {
            self.answer.replies.push(Reply { id, value: None });
        }
    }

    fn propose(&mut self, request: i64) {
        let term = self.term;
        self.log.push(LogEntry { term, request });
    }

    fn reset_timer(&mut self) {
        self.seed = Random::new(self.seed).next_u64();
        let spread_us = if self.has(Bug::FixedTimeout) {
            0
        } else {
            self.seed % ELECTION_TIMEOUT_US
        };
        self.answer.wake_us = Some(self.now_us + ELECTION_TIMEOUT_US + spread_us);
    }

    fn last_index(&self) -> u64 {
        self.snapshot.index + self.log.len() as u64
    }

    fn term_at(&self, index: u64) -> Option<u64> {
        match index.checked_sub(self.snapshot.index)? {
            0 => Some(self.snapshot.term),
            offset => Some(self.log.get(offset as usize - 1)?.term),
        }
    }

    fn majority(&self) -> usize {
        let servers = self.others.len() + 1;
        if self.has(Bug::HalfIsMajority) {
            servers.div_ceil(2)
        } else {
            servers / 2 + 1
        }
    }

    fn send(&mut self, to: &str, kind: &str, mut message: Value) {
        message["to"] = json!(to);
        message["type"] = json!(kind);
        message["term"] = json!(self.term);
        self.answer.send.push(message);
    }

    fn campaign(&mut self) {
        self.role = Role::Candidate;
        self.term += 1;
        self.vote = Some(self.me.clone());
        self.votes = BTreeSet::from([self.me.clone()]);
        for to in self.others.clone() {
            self.send(
                &to,
                "RequestVote",
                json!({ "index": self.last_index(), "index_term": self.term_at(self.last_index()) }),
            );
        }
        self.reset_timer();
    }

    /// Sends each follower the entries from its nextIndex on, or the snapshot if they have been compacted. This is also
    /// the heartbeat, and new entries wait for it.
    fn replicate(&mut self) {
        for (to, Progress { next, .. }) in self.progress.clone() {
            if next > self.last_index() && self.has(Bug::NoHeartbeats) {
                continue;
            }
            let index = next.checked_sub(1).expect("the next index is at least 1");
            if let Some(offset) = index.checked_sub(self.snapshot.index) {
                let entries = &self.log[offset as usize..];
                let request = json!({
                    "index": index,
                    "index_term": self.term_at(index),
                    "entries": encode_entries(entries),
                    "commit": self.commit,
                });
                self.send(&to, "AppendEntries", request);
            } else {
                let Snapshot { index, term, register } = self.snapshot;
                self.send(
                    &to,
                    "InstallSnapshot",
                    json!({ "index": index, "index_term": term, "value": register }),
                );
            }
        }
        self.answer.wake_us = Some(self.now_us + HEARTBEAT_US);
    }

    fn receive(&mut self, message: &Value) {
        let term = number(message, "term");
        if term > self.term {
            self.enter_term(term);
        }

        let from = message["from"].as_str().unwrap();
        let is_current = term == self.term;
        let ok = message["ok"] == true;
        match message["type"].as_str().unwrap() {
            "RequestVote" => self.answer_candidate(from, is_current, message),
            "RequestVoteReply" if ok => self.count_vote(from, is_current),
            kind @ ("AppendEntries" | "InstallSnapshot") => self.answer_leader(from, is_current, kind, message),
            "AppendEntriesReply" | "InstallSnapshotReply" => self.handle_follower_reply(from, is_current, message),
            _ => (),
        }
    }

    fn enter_term(&mut self, term: u64) {
        if self.role != Role::Leader {
            self.role = Role::Follower;
        } else if !self.has(Bug::LeaderKeepsRole) {
            self.role = Role::Follower;
            self.reset_timer();
        }
        self.term = term;
        if !self.has(Bug::NeverClearsVote) {
            self.vote = None;
        }
    }

    fn answer_candidate(&mut self, candidate: &str, is_current: bool, request: &Value) {
        let last = number(request, "index");
        let last_term = number(request, "index_term");
        let is_too_short = last < self.last_index() && self.has(Bug::DemandsTermAndLength);
        let is_up_to_date =
            (Some(last_term), last) >= (self.term_at(self.last_index()), self.last_index()) && !is_too_short;
        let is_free = self.vote.as_ref().is_none_or(|vote| vote == candidate);
        let ok = is_current && is_free && (is_up_to_date || self.has(Bug::VotesForOlderLog));
        if ok {
            self.vote = Some(candidate.to_string());
        }
        if ok || (self.role != Role::Leader && self.has(Bug::RefusalResetsTimer)) {
            self.reset_timer();
        }
        self.send(candidate, "RequestVoteReply", json!({ "ok": ok }));
    }

    fn count_vote(&mut self, voter: &str, is_current: bool) {
        let counts = is_current || self.has(Bug::CountsStaleVotes);
        if !counts || self.role != Role::Candidate {
            return;
        }
        self.votes.insert(voter.to_string());
        if self.votes.len() >= self.majority() {
            self.become_leader();
        }
    }

    fn become_leader(&mut self) {
        self.role = Role::Leader;
        for to in self.others.clone() {
            let matched = match self.progress.get(&to) {
                Some(old) if self.has(Bug::KeepsMatchIndex) => old.matched,
                _ => 0,
            };
            let next = self.last_index() + 1;
            self.progress.insert(to, Progress { next, matched });
        }
        self.replicate();
    }

    fn answer_leader(&mut self, leader: &str, is_current: bool, kind: &str, request: &Value) {
        let matched = if is_current { self.follow(request) } else { None };
        let reply = json!({ "ok": matched.is_some(), "index": matched.unwrap_or(number(request, "index")) });
        self.send(leader, &format!("{kind}Reply"), reply);
    }

    /// Handles a request of the current leader. Returns the last index that is known to match, or `None` to reject it.
    fn follow(&mut self, request: &Value) -> Option<u64> {
        self.role = Role::Follower;
        if !self.has(Bug::HeartbeatKeepsTimer) {
            self.reset_timer();
        }
        if self.has(Bug::ClearsVoteInTerm) {
            self.vote = None;
        }

        let index = number(request, "index");
        let term = number(request, "index_term");
        if request["type"] == "AppendEntries" {
            return self.append(index, term, request);
        }
        let register = request["value"].as_u64();
        self.install(Snapshot { index, term, register });
        Some(index)
    }

    /// Handles AppendEntries. Returns the last index that is known to match, or `None` if the consistency check fails.
    fn append(&mut self, prev_index: u64, prev_term: u64, request: &Value) -> Option<u64> {
        // The snapshot covers only committed entries, so the logs match up to its end.
        if prev_index < self.snapshot.index {
            return Some(self.snapshot.index);
        }
        if request["entries"] == json!([]) && self.has(Bug::HeartbeatSkipsCheck) {
            return Some(prev_index);
        }
        if self.term_at(prev_index) != Some(prev_term) {
            return None;
        }

        let entries = decode_entries(&request["entries"]);
        let offset = (prev_index - self.snapshot.index) as usize;
        let last = prev_index + entries.len() as u64;
        if !self.log[offset..].starts_with(&entries) || self.has(Bug::LateMessageCutsLog) {
            self.log.splice(offset.., entries);
        }
        self.commit = self.commit.max(last.min(request["commit"].as_u64()?));
        Some(if self.has(Bug::AcknowledgesOwnLength) {
            self.last_index()
        } else {
            last
        })
    }

    /// Replaces the log and the register with the leader's snapshot, unless this server already has its last entry.
    fn install(&mut self, snapshot: Snapshot) {
        let Snapshot { index, term, register } = snapshot;
        let is_known = index <= self.commit || self.term_at(index) == Some(term);
        if !is_known || (self.has(Bug::SnapshotOverNewerEntries) && index >= self.snapshot.index) {
            self.snapshot = snapshot;
            self.log = Vec::new();
            self.commit = index;
            self.applied = index;
            self.register = register;
        }
    }

    fn handle_follower_reply(&mut self, follower: &str, is_current: bool, reply: &Value) {
        let counts = is_current || self.has(Bug::CountsStaleReply);
        if counts && self.role == Role::Leader {
            self.update_progress(follower, reply["ok"] == true, number(reply, "index"));
            self.advance_commit();
        }
    }

    /// `index` is the last matching index, or the request's index in a rejection.
    fn update_progress(&mut self, follower: &str, ok: bool, index: u64) {
        let Progress { mut next, mut matched } = self.progress[follower];
        if ok {
            matched = matched.max(if self.has(Bug::MatchFromOwnLength) {
                self.last_index()
            } else {
                index
            });
            next = next.max(matched + 1);
        } else if self.has(Bug::NextIndexFromLateRejection) {
            next = next.saturating_sub(1);
        } else if index + 1 == next && !self.has(Bug::NeverSendsAgain) {
            // The rejection is for the current nextIndex rather than an earlier attempt, so back up by one entry.
            next = (next - 1).max(matched + 1);
        }
        next = next.min(self.last_index() + 1);
        self.progress.insert(follower.to_string(), Progress { next, matched });
    }

    /// Commits the highest index that a majority has stored, if its entry is from the current term.
    fn advance_commit(&mut self) {
        let mut stored: Vec<u64> = self
            .progress
            .values()
            .map(|progress| progress.matched)
            .chain([self.last_index()])
            .collect();
        stored.sort_unstable();
        let index = stored[stored.len() - self.majority()].min(self.last_index());
        if self.term_at(index) == Some(self.term) || self.has(Bug::CommitsOldTerm) {
            self.commit = self.commit.max(index);
        }
    }

    /// Applies the committed entries, and takes a snapshot if one is due.
    fn apply(&mut self) {
        while self.applied < self.commit.min(self.last_index()) {
            let LogEntry { request, .. } = self.log[(self.applied - self.snapshot.index) as usize];
            self.applied += 1;
            // A read is stored as a negative number, and leaves the register alone.
            if let Ok(written) = u64::try_from(request) {
                self.register = Some(written);
            }
            self.answer.replies.push(Reply {
                id: request.unsigned_abs(),
                value: self.register,
            });
        }

        if self.applied >= self.snapshot.index + SNAPSHOT_EVERY
            && let Some(term) = self.term_at(self.applied)
        {
            self.log.drain(..(self.applied - self.snapshot.index) as usize);
            self.snapshot = Snapshot {
                index: self.applied,
                term,
                register: self.register,
            };
        }
    }
}

fn number(message: &Value, key: &str) -> u64 {
    message[key].as_u64().unwrap_or(0)
}

fn encode_entries(entries: &[LogEntry]) -> Value {
    entries.iter().map(|entry| json!([entry.term, entry.request])).collect()
}

fn decode_entries(encoded: &Value) -> Vec<LogEntry> {
    let pairs: Vec<(u64, i64)> = serde_json::from_value(encoded.clone()).unwrap();
    pairs
        .into_iter()
        .map(|(term, request)| LogEntry { term, request })
        .collect()
}
