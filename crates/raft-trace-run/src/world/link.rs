//! The links of the virtual network.

/// One direction between two servers.
#[derive(Clone, Copy)]
pub(super) struct Link {
    pub(super) from: usize,
    pub(super) to: usize,
}

impl Link {
    /// A unique number, since a cluster has fewer than 16 servers.
    pub(super) fn id(self) -> u64 {
        (self.from * 16 + self.to) as u64
    }
}
