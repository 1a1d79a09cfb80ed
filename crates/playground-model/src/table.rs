//! What the log table shows, both on the page and in an image: its pointers, its values, and what an author leaves out.

mod omissions;

use std::rc::Rc;

use playground_text::{Text, logs as words, sequence, trace};
use serde::{Deserialize, Serialize};

use super::label::Labels;
use super::{Layer, Layers, LinkView, LogEntry, LogRow, Membership, NO_OP_LABEL, Scene};

pub use omissions::Omissions;

/// What is below a table's cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TableStyle {
    /// Each row has room for pointers, and stripes show which row a pointer belongs to.
    Pointers,
    /// Nothing, so the cells are larger.
    Plain,
    /// Like `Plain`, with one line below all rows that spans the committed entries, as in the paper's figure 6.
    CommitSpan,
}

impl TableStyle {
    /// The style of a table that is a figure by itself. Beside a ring, a table always has room for pointers.
    pub fn of_lone_table(layers: Layers, omissions: Omissions, servers: usize) -> TableStyle {
        if !layers.has(Layer::Progress) {
            TableStyle::Plain
        } else if omissions.match_index && omissions.next_index && omissions.rows_left(servers) > 1 {
            TableStyle::CommitSpan
        } else {
            TableStyle::Pointers
        }
    }
}

impl Scene {
    /// The running servers that cut links separate from a majority of the voters. Without a ring, the table says so.
    pub fn cut_off_servers(&self, layers: Layers) -> Vec<u64> {
        let voters = || {
            self.servers
                .iter()
                .filter(|server| server.membership == Membership::Voter)
        };
        let is_cut_off = |&server: &u64| {
            let is_cut_from = |other: u64| {
                let joins = |link: &LinkView| [link.a, link.b] == [server.min(other), server.max(other)];
                self.links.iter().any(|link| joins(link) && link.is_cut())
            };
            let unreachable = voters().filter(|voter| is_cut_from(voter.id)).count();
            unreachable > 0 && 2 * unreachable >= voters().count()
        };
        let running = self.logs.iter().filter(|row| !row.crashed && layers.has(Layer::Links));
        running.map(|row| row.server).filter(is_cut_off).collect()
    }
}

/// How many of these ascending indexes some server knows to be committed.
pub fn committed_columns(logs: &[LogRow], indexes: &[u64]) -> usize {
    indexes.partition_point(|&index| logs.iter().any(|log| index <= log.commit_index))
}

/// The writes that any server has at these indexes.
pub fn write_labels(logs: &[LogRow], indexes: &[u64]) -> Labels {
    let entries = logs
        .iter()
        .flat_map(|log| indexes.iter().filter_map(|&index| log.entry(index)));
    entries.filter_map(LogEntry::write_label).collect()
}

/// A named mark below an index of one row. The index can be past the end of that row's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pointer {
    pub kind: PointerKind,
    pub index: u64,
    /// For a nextIndex that the leader has lowered, its earlier value.
    pub from: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointerKind {
    Commit,
    Match,
    Next,
    /// The lowest value that nextIndex has had since the previous caption.
    LowestNext,
}

/// How far a leader has lowered a follower's nextIndex between two captions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepBack {
    pub server: u64,
    pub from: u64,
    pub to: u64,
}

impl Pointer {
    pub fn name(self) -> Text {
        match self.kind {
            PointerKind::Commit => words::commit_index(),
            PointerKind::Match => words::match_index(),
            PointerKind::Next => words::next_index(),
            PointerKind::LowestNext => words::lowest_next_index(),
        }
    }

    /// Whether the name is left of the mark. nextIndex is right of matchIndex, so its name goes on the right, unless
    /// the arrow from its earlier position is there.
    pub fn has_name_on_left(self) -> bool {
        self.kind != PointerKind::Next || self.from.is_some()
    }
}

/// One key of a state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    /// Such as `x=1`, or `no x` if only the leader has the key.
    pub text: Text,
    /// Whether the value differs from the leader's.
    pub differs: bool,
}

impl LogRow {
    /// The state machine by key, followed by the keys that it lacks.
    pub fn values(&self) -> impl Iterator<Item = Value> {
        let own = self.state.iter().map(|(key, value)| Value {
            text: trace::name(&format!("{key}={value}")),
            differs: self.differing_keys.contains(key),
        });
        let is_lacking = |key: &&Rc<str>| self.state.iter().all(|(own, _)| own != *key);
        let lacking = self.differing_keys.iter().filter(is_lacking).map(|key| Value {
            text: sequence::no_value(key),
            differs: true,
        });
        own.chain(lacking)
    }

    /// The pointers below this row: a leader's commit index, or a lagging follower's matchIndex and nextIndex.
    ///
    /// Repairing a log takes only a moment, so a follower that has caught up since the previous caption still shows how
    /// far its nextIndex was lowered, according to `steps_back`.
    pub fn pointers(
        &self,
        is_leader: bool,
        steps_back: &[StepBack],
        layers: Layers,
        omissions: Omissions,
    ) -> Vec<Pointer> {
        let at = |kind, index| Pointer {
            kind,
            index,
            from: None,
        };
        let mut pointers = Vec::new();
        if is_leader && layers.has(Layer::Commits) {
            pointers.push(at(PointerKind::Commit, self.commit_index));
        } else if let Some(progress) = self.lag() {
            pointers.push(at(PointerKind::Match, progress.match_index));
            pointers.push(Pointer {
                from: progress.first_next_index,
                ..at(PointerKind::Next, progress.next_index)
            });
        } else if let Some(step) = steps_back.iter().find(|step| step.server == self.server) {
            pointers.push(Pointer {
                from: Some(step.from),
                ..at(PointerKind::LowestNext, step.to)
            });
        }
        // Index 0 means "no entry" and has no column.
        pointers.retain(|pointer| pointer.index > 0 && layers.has(Layer::Progress));
        pointers.retain(|pointer| !omissions.hides_pointer(pointer.kind));
        pointers
    }

    /// Whether any entry is shown as not on disk yet.
    pub fn has_unsaved(&self) -> bool {
        !self.crashed && self.durable_index.max(self.first_index - 1) < self.last_index()
    }

    fn is_no_op(&self, index: u64) -> bool {
        self.entry(index).is_some_and(|entry| &*entry.label == NO_OP_LABEL)
    }
}
