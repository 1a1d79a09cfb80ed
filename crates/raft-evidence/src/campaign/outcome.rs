//! The result of a campaign, which is one simulated cluster under random faults: a summary, or the problem it found.

use raft_sim::{Moment, Property, Recording, Violation};

use crate::cost::Usages;
use crate::liveness::Outage;
use crate::members::WrongMembers;

/// What happened in a campaign.
#[derive(Clone, Debug, Default)]
pub struct Summary {
    pub events: u64,
    /// The simulated time, in microseconds.
    pub cluster_us: u64,
    pub commands: u64,
    /// The committed entries, with no-ops.
    pub committed: u64,
    /// The coverage properties that were seen: situations that at least some campaigns must reach.
    pub seen: Vec<Property>,
    /// How close any server came to its limits on received messages.
    pub usages: Usages,
}

/// A campaign that has found a problem.
#[derive(Clone, Debug)]
pub struct FailedCampaign {
    pub seed: u64,
    /// The history, to replay it.
    pub recording: Recording,
    /// When the problem was found. For a failed assertion: right before the step in which it fails.
    pub moment: Moment,
    pub problem: Finding,
}

#[derive(Clone, Debug)]
pub enum Finding {
    /// A property was violated.
    Violated(Violation),
    /// In phases 2 to 4, the cluster did not do what a working majority must do, or wasted messages.
    Outage(Outage),
    /// The members of a server contradicted the log.
    WrongMembers(WrongMembers),
    /// The cluster worked, but a client got no answer.
    NoAnswer,
    /// After the repair, the cluster was not healthy.
    NotHealthy,
    /// An assertion failed, with this message.
    Panicked(String),
}

impl Finding {
    /// The problem as a clause of a sentence.
    pub fn describe(&self) -> String {
        match self {
            Finding::Violated(violation) => format!("{} was violated", violation.property.id()),
            Finding::Outage(outage) => outage.describe().to_owned(),
            Finding::WrongMembers(wrong) => wrong.describe().to_owned(),
            Finding::NoAnswer => "no faults remained, but a client got no answer".to_owned(),
            Finding::NotHealthy => "the cluster did not recover after all faults were repaired".to_owned(),
            Finding::Panicked(words) => format!("an assertion failed: {words}"),
        }
    }

    /// A key for grouping findings: the description without digits, so that "entry 3 is missing" and "entry 12 is
    /// missing" are the same kind.
    pub fn kind(&self) -> String {
        self.describe().replace(|letter: char| letter.is_ascii_digit(), "")
    }
}
