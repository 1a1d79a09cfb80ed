//! The ways in which a cluster with a working majority can fail to make progress.

use crate::cost::Resource;
use crate::waits::NeedlessWait;

/// A violated guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outage {
    /// A majority worked, but nothing was committed in time.
    NothingCommitted,
    /// A server timed out although there was a working leader, or a transfer had just succeeded.
    NeedlessTimeout,
    /// A removed server deposed a leader.
    RemovedDeposes,
    /// A removed server that could receive the leader's messages campaigned again and again.
    RemovedCampaigns,
    /// A transfer to a server that had all entries failed.
    TransferFailed,
    /// A server received more than Raft needs.
    Waste(Resource),
    /// A client or a leader waited for an answer that a server could have given.
    Wait(NeedlessWait),
}

impl Outage {
    /// The outage as a clause of a sentence.
    pub fn describe(self) -> &'static str {
        match self {
            Outage::NothingCommitted => "a majority was up and connected, but nothing was committed",
            Outage::NeedlessTimeout => "a server timed out even though there was a working leader",
            Outage::RemovedDeposes => "a removed server deposed a leader",
            Outage::RemovedCampaigns => {
                "a removed server kept campaigning even though it was receiving the leader's messages"
            }
            Outage::TransferFailed => "a leadership transfer to a healthy server failed",
            Outage::Waste(resource) => resource.describe(),
            Outage::Wait(wait) => wait.describe(),
        }
    }
}
