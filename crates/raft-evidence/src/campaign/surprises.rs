//! Surprises: faults and requests that hit a server right after it has handled an event (a *step*).
//!
//! A campaign runs a simulated cluster through several phases, the first of which injects random faults. The phases act
//! at times that have nothing to do with what a server is doing, and mostly on the leader. They rarely meet a state
//! that lasts a few milliseconds, such as that of a new server that has only part of the log. Surprises can.

use raft_core::{Random, Retention};
use raft_sim::{Command, Config, NodeId};

use super::Campaign;
use crate::swarm::{choose, flip_coin, pick_index};

/// Replaces [`Surprises::one_in`] for a joining server that has committed entries but does not know the members yet.
/// That state lasts only a few steps, so the usual rate would miss it.
const JOINING_ONE_IN: u64 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Surprise {
    /// The server takes a snapshot. This is the only surprise that can also come after the first phase.
    Snapshot,
    /// The server crashes in the middle of a disk write, and restarts.
    TornWrite,
    /// The server is asked to change the members, even if it is a follower or a deposed leader.
    Members,
    /// The server is asked to transfer the leadership, whatever its role.
    Transfer,
    /// The server's timer expires early. Never used with leader leases, which rely on the timers.
    TimeOut,
    /// All servers get other settings.
    Settings,
}

/// The surprises of one campaign.
#[derive(Clone, Debug)]
pub(super) struct Surprises {
    /// A separate generator, so that a seed draws the same cluster and kinds of faults with and without surprises.
    random: Random,
    /// The kinds that this campaign uses, possibly none.
    kinds: Vec<Surprise>,
    /// There is one surprise in this many steps, on average.
    one_in: u64,
}

impl Surprises {
    /// Draws the kinds and the rate of a seed's surprises. Also randomizes two settings in `config`: which entries a
    /// server keeps after a requested snapshot, and whether a new server knows the initial members.
    pub(super) fn draw(seed: u64, config: &mut Config) -> Surprises {
        use Surprise::{Members, Settings, Snapshot, TimeOut, TornWrite, Transfer};
        // Inverting the seed gives a different sequence from the campaign's own generator.
        let mut random = Random::new(!seed);
        // Both choices keep the entries that followers need. Otherwise a leader would send one snapshot after another.
        config.manual_retention = choose(&mut random, &[Retention::ForFollowers, Retention::ForNextLeader]);
        config.newcomers_know_initial_members = flip_coin(&mut random);

        let mut kinds = vec![Snapshot, TornWrite, Members, Transfer, TimeOut, Settings];
        kinds.retain(|&kind| {
            let chances_in_four = if kind == Snapshot { 3 } else { 1 };
            random.between(0, 3) < chances_in_four
        });
        kinds.retain(|&kind| kind != TimeOut || config.raft.lease_drift_ppm_max.is_none());
        // From 64 to 1,024 steps, on a logarithmic scale.
        let one_in = 64 << random.between(0, 4);
        Surprises { random, kinds, one_in }
    }
}

impl Campaign {
    /// May surprise a server that has just taken a step.
    pub(super) fn maybe_surprise(&mut self, server: NodeId) {
        if let Some(kind) = self.draw_surprise(server) {
            self.issue_surprise(kind, server);
        }
    }

    /// Decides whether the server gets a surprise now, and which. A crashed server gets none.
    fn draw_surprise(&mut self, server: NodeId) -> Option<Surprise> {
        let surprises = self.surprises.as_mut()?;
        let node = self.world.node_of(server)?;
        let is_joining = node.commit_index().0 > 0 && !node.knows_members_at(node.commit_index());
        let one_in = if is_joining { JOINING_ONE_IN } else { surprises.one_in };
        if surprises.random.between(1, one_in) != 1 {
            return None;
        }

        let index = pick_index(&mut surprises.random, surprises.kinds.len());
        let kind = *surprises.kinds.get(index)?;
        // The later phases check that the cluster makes progress, so they only allow snapshots.
        let is_first_phase = self.liveness.is_none() && self.world.now().0 < self.swarm.fault_phase_us;
        (is_first_phase || kind == Surprise::Snapshot).then_some(kind)
    }

    fn issue_surprise(&mut self, kind: Surprise, server: NodeId) {
        let command = match kind {
            Surprise::Snapshot => Command::TakeSnapshot { server },
            Surprise::TornWrite => {
                self.issue(Command::CrashWhileWriting { server });
                Command::Restart { server }
            }
            Surprise::Members => {
                let change = self.random_change();
                Command::ChangeMembersAt { server, change }
            }
            Surprise::Transfer => {
                let to = self.random_server();
                Command::TransferLeadershipAt { server, to }
            }
            Surprise::TimeOut => Command::TimeOut { server },
            Surprise::Settings => Command::SetSettings(self.swarm.draw_other_settings(&mut self.random).into()),
        };
        self.issue(command);
    }

    /// Whether the settings can change by surprise in this campaign.
    pub(super) fn varies_settings(&self) -> bool {
        let surprises = self.surprises.as_ref();
        surprises.is_some_and(|surprises| surprises.kinds.contains(&Surprise::Settings))
    }
}
