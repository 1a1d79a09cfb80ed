//! The part of the cluster's picture that changes with every write: the end of each log, each leader's count of
//! replicas (its *tally*), the clients, and brief notices such as "elected" (*effects*). The page draws these on the
//! canvas, so a change does not re-render any component.

use std::rc::Rc;

use super::label::Conditional;
use super::{ClientView, Electorate, MemberChange, NO_OP_LABEL, Tally};

/// The maximum number of entries that the ring shows from each log.
pub const TAIL_ENTRIES: u64 = 8;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Activity {
    /// One per server, in the order of [`Scene::servers`](super::Scene::servers).
    pub tails: Vec<LogTail>,
    /// The replica count of each server that acts as a leader and has entries.
    pub copies: Vec<Copies>,
    /// The replica counts that led to the commits in `effects`. `copies` may already be about the next entry.
    pub commits: Vec<Copies>,
    /// Whose votes count, according to the leader or else the most up-to-date server.
    pub electorate: Electorate,
    /// The server that `electorate` was taken from, if the servers disagree about the voters.
    pub electorate_of: Option<u64>,
    /// Whether the members differ from those at the start.
    pub has_new_members: bool,
    pub clients: Vec<ClientView>,
    /// How many clients the workload has, including those that have not written yet.
    pub automatic_clients: usize,
    /// Oldest first. Some may have ended already.
    pub effects: Vec<Effect>,
}

impl Activity {
    /// The last index of the longest log.
    pub fn last_index(&self) -> u64 {
        self.tails.iter().map(|tail| tail.last_index).max().unwrap_or(0)
    }

    /// The effects that are active at `now_us`, each with its progress from 0 to 1.
    pub fn effects_at(&self, now_us: u64) -> impl Iterator<Item = (&Effect, f64)> {
        let effects = self.effects.iter();
        effects
            .filter(move |effect| (effect.at_us..effect.at_us + effect.lasts_us).contains(&now_us))
            .map(move |effect| (effect, (now_us - effect.at_us) as f64 / effect.lasts_us as f64))
    }
}

/// One log's entries at the last [`TAIL_ENTRIES`] indexes of the longest log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogTail {
    pub last_index: u64,
    /// The last index that a snapshot has replaced; 0 if the log is not compacted.
    pub compacted_index: u64,
    /// These entries end at `last_index`. Empty if the log is far behind.
    pub entries: Vec<EntryView>,
}

impl LogTail {
    /// Collects the tail of a log. `longest` is the last index of the longest log.
    pub fn new(
        compacted_index: u64,
        last_index: u64,
        longest: u64,
        entry: impl Fn(u64) -> Option<EntryView>,
    ) -> LogTail {
        let first = longest.saturating_sub(TAIL_ENTRIES).max(compacted_index) + 1;
        LogTail {
            last_index,
            compacted_index,
            entries: (first..=last_index).filter_map(entry).collect(),
        }
    }

    /// The writes that the log ends with, newest first and with their indexes. No-ops are skipped.
    pub fn latest_writes(&self) -> impl Iterator<Item = (u64, &EntryView)> {
        let newest_first = (1..=self.last_index).rev().zip(self.entries.iter().rev());
        let commands = newest_first.filter(|(_, entry)| !entry.is_no_op());
        commands.take_while(|(_, entry)| entry.is_write())
    }

    pub fn get(&self, index: u64) -> Option<&EntryView> {
        let from_end = usize::try_from(self.last_index.checked_sub(index)?).ok()?;
        self.entries.iter().nth_back(from_end)
    }
}

/// An entry in a log or in a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct EntryView {
    /// 0 if a trace does not report the term.
    pub term: u64,
    /// As in [`LogEntry::label`](super::LogEntry::label). Empty if a trace does not report the command.
    pub label: Rc<str>,
    /// For a configuration, what the ring shows instead of the label.
    pub change: Option<MemberChange>,
    pub state: EntryState,
    /// Whether the leader has a different entry at this index.
    pub differs: bool,
    /// Whether the entry repeats a request from earlier in its log.
    pub is_copy: bool,
    pub conditional: Option<Conditional>,
}

impl EntryView {
    pub fn is_no_op(&self) -> bool {
        &*self.label == NO_OP_LABEL
    }

    /// Whether the label is that of a client's write.
    pub fn is_write(&self) -> bool {
        self.change.is_none() && !self.is_no_op() && !self.label.is_empty()
    }
}

/// What a server knows about an entry in its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EntryState {
    Committed,
    Uncommitted,
    /// Only in memory so far.
    NotDurable,
    /// Only in memory so far, but committed thanks to the other servers' disks.
    CommittedElsewhere,
    /// On the disk of a crashed server, which has no commit index.
    Kept,
    /// The trace or the chosen layers do not say whether the entry is committed.
    Unknown,
}

impl EntryState {
    /// The state of an entry on a running server.
    pub fn of(is_durable: bool, is_committed: bool) -> EntryState {
        match (is_durable, is_committed) {
            (true, true) => EntryState::Committed,
            (true, false) => EntryState::Uncommitted,
            (false, true) => EntryState::CommittedElsewhere,
            (false, false) => EntryState::NotDurable,
        }
    }
}

/// Which servers have a leader's oldest uncommitted entry, or its last entry if all are committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copies {
    pub leader: u64,
    pub index: u64,
    /// `None` if the entry is compacted.
    pub entry: Option<EntryView>,
    pub tally: Tally,
    /// How many votes elected the leader, but not whose. `None` in a trace.
    pub winning_votes: Option<Tally>,
    pub outlook: Outlook,
    /// Whether the entry is from an earlier term, so that no number of copies commits it (§5.4.2).
    pub needs_newer_entry: bool,
    /// Whether the leader cannot reach a majority.
    pub is_stranded: bool,
}

/// Whether an entry is committed and, if not, why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outlook {
    Committed,
    /// The leader is waiting for acknowledgments.
    Waiting,
    /// A majority has the entry, but it is from an earlier term (§5.4.2).
    OldTerm,
}

/// An event on one server, which the picture emphasizes from `at_us` for `lasts_us` microseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    pub at_us: u64,
    pub lasts_us: u64,
    pub server: u64,
    pub kind: EffectKind,
    /// Whether this is a victory or a commit that lacks a real majority, or that a rule would have prevented.
    pub breaks_rule: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EffectKind {
    TimedOut,
    Elected,
    /// The server has refused an operator's request. A client's refusal is a message.
    Refused,
    /// With a rule off, a denied vote has reset the election timer.
    TimerReset,
    /// The server's clock was set forward, or back if this is negative.
    ClockJumped {
        by_us: i64,
    },
    DiskErased,
    InstalledSnapshot,
    /// The server took a snapshot on command.
    TookSnapshot,
    /// The leader committed the entries up to this index.
    Committed {
        index: u64,
    },
    /// The server deleted `count` entries, starting at `first`. `old` holds the last few of them, if they are known.
    Overwritten {
        first: u64,
        count: u64,
        old: Vec<EntryView>,
    },
    /// A follower appended the entries from this index on.
    Received {
        first: u64,
    },
    /// A message to the server was lost.
    Lost {
        from: u64,
    },
}

/// How far [`calmed`] looks back from an effect, in multiples of the effect's duration.
pub const ROUTINE_EFFECTS: u64 = 3;
/// This many commits by one leader within that time are routine.
const ROUTINE_COMMITS_MIN: usize = 3;

/// Thins out the effects, so that a busy cluster's picture stays readable. `effects` must be sorted oldest first.
///
/// An effect replaces any earlier one that it repeats, and a steady stream of commits gets no new effects.
pub fn calmed(effects: &[Effect]) -> Vec<Effect> {
    let mut kept: Vec<Effect> = Vec::new();
    for (nth, effect) in effects.iter().enumerate() {
        if !is_routine_commit(effect, &effects[..=nth]) {
            kept.retain(|earlier| !is_repeat(earlier, effect));
            kept.push(effect.clone());
        }
    }
    kept
}

/// Whether `effect` is one of several commits in quick succession. `history` ends with `effect` itself.
fn is_routine_commit(effect: &Effect, history: &[Effect]) -> bool {
    if !matches!(effect.kind, EffectKind::Committed { .. }) {
        return false;
    }
    let window_us = ROUTINE_EFFECTS * effect.lasts_us;
    let recent_commits = history
        .iter()
        .rev()
        .take_while(|earlier| earlier.at_us + window_us > effect.at_us)
        .filter(|earlier| is_repeat(earlier, effect));
    recent_commits.count() >= ROUTINE_COMMITS_MIN
}

/// Whether two effects are of the same kind and on the same server. Lost messages must also have the same sender.
fn is_repeat(one: &Effect, other: &Effect) -> bool {
    if one.server != other.server {
        return false;
    }
    match (&one.kind, &other.kind) {
        (EffectKind::Lost { from }, EffectKind::Lost { from: other_from }) => from == other_from,
        (kind, other_kind) => std::mem::discriminant(kind) == std::mem::discriminant(other_kind),
    }
}
