//! The part of the cluster's picture that changes with every write: the end of each log, each leader's count of
//! replicas (its *tally*), the clients, and brief notices such as "elected" (*effects*). The page draws these on the
//! canvas, so a change does not re-render any component.

use std::rc::Rc;

use super::{ClientView, Electorate, MemberChange, Tally};

/// The maximum number of entries that the ring shows from each log.
pub const TAIL_ENTRIES: u64 = 8;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Activity {
    /// One per server, in the order of [`Scene::servers`](super::Scene::servers).
    pub tails: Vec<LogTail>,
    /// One per server that acts as a leader and has entries.
    pub copies: Vec<Copies>,
    /// The tallies behind the commits in `effects`. The leader may already be counting the next entry.
    pub commits: Vec<Copies>,
    /// Whose votes count, according to the leader or else the most up-to-date server.
    pub electorate: Electorate,
    /// The server whose view `electorate` is, if others count differently.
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
    pub(crate) fn new(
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
    pub(crate) fn of(is_durable: bool, is_committed: bool) -> EntryState {
        match (is_durable, is_committed) {
            (true, true) => EntryState::Committed,
            (true, false) => EntryState::Uncommitted,
            (false, true) => EntryState::CommittedElsewhere,
            (false, false) => EntryState::NotDurable,
        }
    }
}

/// The copies of a leader's oldest uncommitted entry, or of its last entry if all are committed.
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

/// An important moment, which the picture mentions briefly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Effect {
    pub at_us: u64,
    pub lasts_us: u64,
    pub server: u64,
    pub kind: EffectKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EffectKind {
    TimedOut,
    Elected,
    /// The server refused a request from a client or an administrator.
    Refused,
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

/// Thins out the effects in a busy cluster. Only the latest effect of each kind in each place is kept, and a steady
/// stream of commits gets no effects. `effects` must be sorted oldest first.
pub(crate) fn calmed(effects: &[Effect]) -> Vec<Effect> {
    /// This many commits in quick succession are routine.
    const COMMITS_ROUTINE: usize = 3;
    let is_alike = |one: &Effect, other: &Effect| match (&one.kind, &other.kind) {
        _ if one.server != other.server => false,
        (EffectKind::Lost { from }, EffectKind::Lost { from: other_from }) => from == other_from,
        (one, other) => std::mem::discriminant(one) == std::mem::discriminant(other),
    };
    let mut kept: Vec<Effect> = Vec::new();
    for (nth, effect) in effects.iter().enumerate() {
        let is_recent = |earlier: &&Effect| earlier.at_us + ROUTINE_EFFECTS * effect.lasts_us > effect.at_us;
        let recent = effects[..=nth].iter().rev().take_while(is_recent);
        let is_routine = matches!(effect.kind, EffectKind::Committed { .. })
            && recent.filter(|other| is_alike(other, effect)).count() >= COMMITS_ROUTINE;
        if !is_routine {
            kept.retain(|earlier| !is_alike(earlier, effect));
            kept.push(effect.clone());
        }
    }
    kept
}

/// How far [`calmed`] looks back from an effect, in multiples of its duration.
pub(crate) const ROUTINE_EFFECTS: u64 = 3;
