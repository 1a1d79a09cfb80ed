//! What a snapshot's box says, in the log table and in the ring.

use playground_text::{Text, logs, trace};
use raft_core::Snapshot;
use raft_sim::kv;

use crate::{Layer, Layers, LogRow};

/// Values are listed until they would take more bytes than this. The rest are counted.
const VALUES_BYTES_MAX: usize = 32;

/// A simulated server's latest snapshot, decoded once.
#[derive(Debug, PartialEq, Eq)]
pub struct SnapshotView {
    pub source: Snapshot,
    /// As in `x=1 y=2 +3`. Empty if no value is short enough.
    values: String,
}

impl SnapshotView {
    pub fn new(source: &Snapshot) -> SnapshotView {
        let store = kv::Store::restore(&source.data);
        let mut bytes = 0;
        let pairs = store.iter().map(|(key, value)| format!("{key}={value}"));
        let mut listed: Vec<String> = pairs
            .take_while(|pair| {
                bytes += pair.len() + 1;
                bytes <= VALUES_BYTES_MAX
            })
            .collect();
        let omitted = store.iter().count() - listed.len();
        if omitted > 0 && !listed.is_empty() {
            listed.push(format!("+{omitted}"));
        }
        SnapshotView {
            source: source.clone(),
            values: listed.join(" "),
        }
    }
}

impl LogRow {
    /// The snapshot's indexes, its last term and its values. A box shows as many of these as fit, from the first on.
    pub fn snapshot_facts(&self, layers: Layers) -> Vec<Text> {
        let mut facts = vec![trace::name(&format!("1–{}", self.snapshot_end().0))];
        if let Some(snapshot) = &self.snapshot {
            facts.extend(
                layers
                    .has(Layer::Terms)
                    .then(|| logs::term(snapshot.source.last.term.0)),
            );
            facts.extend((!snapshot.values.is_empty()).then(|| trace::name(&snapshot.values)));
        }
        facts
    }

    /// The index and the term of the snapshot's last entry. In a trace, the term is unknown and therefore 0.
    pub fn snapshot_end(&self) -> (u64, u64) {
        let term = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.source.last.term.0);
        (self.snapshot_index.max(self.first_index - 1), term)
    }
}
