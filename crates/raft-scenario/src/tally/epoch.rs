//! Divides a history into epochs, so that a count can be asked about, or rewound to, the start of any epoch.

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
}

impl Count {
    pub(super) fn add(&mut self, epoch: Epoch) {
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
        self.epochs.retain(|(other, _)| *other < epoch);
    }
}
