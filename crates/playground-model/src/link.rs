//! The links between the servers.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkView {
    /// The server with the lower number.
    pub a: u64,
    /// The server with the higher number.
    pub b: u64,
    pub cut_a_to_b: bool,
    pub cut_b_to_a: bool,
    /// Whether the link's latency or faults override the network-wide settings.
    pub has_own_settings: bool,
    /// Whether one of the two servers is down.
    pub is_dead: bool,
}

impl LinkView {
    /// Whether the link is cut in at least one direction.
    pub fn is_cut(&self) -> bool {
        self.cut_a_to_b || self.cut_b_to_a
    }
}
