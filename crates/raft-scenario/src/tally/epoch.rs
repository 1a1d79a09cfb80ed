//! Divides a history into epochs, so that a count can be asked about, or rewound to, the start of any epoch.

use raft_sim::Event;

/// How many events a count keeps, and a failure lists.
pub(crate) const SAMPLES_MAX: usize = 3;

/// An event that is kept to show what has been counted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sample {
    pub event: Event,
    /// For an event about a message, its kind as a script names it.
    pub message_kind: Option<&'static str>,
}

/// A numbered stretch of the history. Each epoch begins when the previous one ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Epoch(u64);

impl Epoch {
    /// The beginning of the history.
    pub(crate) const FIRST: Epoch = Epoch(0);

    pub(super) fn next(self) -> Epoch {
        Epoch(self.0 + 1)
    }
}

/// A count of events, which can also be queried for any epoch onwards.
#[derive(Clone, Debug, Default)]
pub(super) struct Count {
    total: u64,
    /// The epochs that have events, in order, each with the total at its start. Two events in epoch 1 and one in
    /// epoch 4 give `[(1, 0), (4, 2)]` and a total of 3.
    epochs: Vec<(Epoch, u64)>,
    /// The first few events.
    pub(super) samples: Vec<Sample>,
}

impl Count {
    pub(super) fn add(&mut self, epoch: Epoch, event: &Event, message_kind: Option<&'static str>) {
        if self.samples.len() < SAMPLES_MAX {
            let event = event.clone();
            self.samples.push(Sample { event, message_kind });
        }
        if self.epochs.last().is_none_or(|(last, _)| *last < epoch) {
            self.epochs.push((epoch, self.total));
        }
        self.total += 1;
    }

    /// The count at the start of an epoch.
    fn before(&self, epoch: Epoch) -> u64 {
        let position = self.epochs.partition_point(|(other, _)| *other < epoch);
        self.epochs.get(position).map_or(self.total, |(_, before)| *before)
    }

    pub(super) fn since(&self, epoch: Epoch) -> u64 {
        self.total - self.before(epoch)
    }

    pub(super) fn forget_since(&mut self, epoch: Epoch) {
        self.total = self.before(epoch);
        self.samples.truncate(self.total as usize);
        self.epochs.retain(|(other, _)| *other < epoch);
    }
}
