//! The network between the servers: latency, loss, and which links are cut.

use std::sync::Arc;

use raft_core::{NodeId, Random};

use crate::command::Links;
use crate::sorted_map::SortedMap;
use crate::{Config, NetworkConfig, Packet};

/// A link in one direction: from the first server to the second.
type Link = (NodeId, NodeId);

/// The network between the servers.
#[derive(Clone, Debug)]
pub struct Network {
    /// The settings for links that have none of their own.
    all: NetworkConfig,
    /// The links that have settings of their own.
    own: SortedMap<Link, NetworkConfig>,
    /// The cut links, sorted.
    cut: Vec<Link>,
    /// The groups of the current partition. They also apply to servers that are added later.
    groups: Option<Arc<[Vec<NodeId>]>>,
}

/// What happens to a message.
pub(crate) struct Delivery {
    /// The message's latency, in microseconds.
    pub(crate) takes_us: u64,
    /// Whether the message is lost.
    pub(crate) lost: bool,
    /// What happens to the message's duplicate, if there is one.
    pub(crate) duplicate: Option<Duplicate>,
}

/// What happens to a message's duplicate.
pub(crate) struct Duplicate {
    /// The duplicate's latency, in microseconds.
    pub(crate) takes_us: u64,
    /// Whether the duplicate is lost.
    pub(crate) lost: bool,
}

impl Network {
    pub(crate) fn new(config: &Config) -> Network {
        let mut network = Network {
            all: config.network.clone(),
            own: SortedMap::default(),
            cut: Vec::new(),
            groups: None,
        };

        // Zones fix the latency of each link between their servers, including servers that are added later.
        let zoned_servers = || {
            (1..=Config::SERVERS_MAX)
                .map(NodeId)
                .filter(|&id| config.zones.zone_of(id).is_some())
        };
        for from in zoned_servers() {
            for to in zoned_servers().filter(|&to| to != from) {
                let latency_us = config.zones.latency_us(from, to).expect("both are in zones");
                network.set(Links::One { from, to }, |link| {
                    link.latency_us_min = latency_us;
                    link.latency_us_max = latency_us;
                });
            }
        }
        network
    }

    /// The settings of the link from one server to another.
    #[must_use]
    pub fn link(&self, from: NodeId, to: NodeId) -> &NetworkConfig {
        self.own.get(&(from, to)).unwrap_or(&self.all)
    }

    /// The settings for links that have none of their own, including the links to clients.
    #[must_use]
    pub fn all(&self) -> &NetworkConfig {
        &self.all
    }

    /// Whether the link from one server to another is cut.
    #[must_use]
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cut.binary_search(&(from, to)).is_ok()
    }

    /// The cut links, as `(sender, receiver)` pairs.
    pub fn cuts(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.cut.iter().copied()
    }

    /// The settings of the link that a packet travels on, and whether that link is cut. Partitions do not affect
    /// clients.
    pub(crate) fn route(&self, packet: &Packet) -> (&NetworkConfig, bool) {
        match packet {
            Packet::Raft(message) => (
                self.link(message.from, message.to),
                self.is_cut(message.from, message.to),
            ),
            Packet::Request(_) | Packet::Reply(_) => (&self.all, false),
        }
    }

    /// Whether every link between these servers works, without cuts, loss or reordering.
    pub(crate) fn is_intact(&self, between: &[NodeId]) -> bool {
        let is_reliable = |link: &NetworkConfig| link.loss_ppm == 0 && link.reordering_ppm == 0;
        !self.cut.iter().any(|link| is_between(*link, between)) && self.links(between).all(is_reliable)
    }

    /// The maximum latency between these servers in microseconds, not counting the extra delay of reordered messages.
    pub(crate) fn latency_us_max(&self, between: &[NodeId]) -> u64 {
        let latencies = self.links(between).map(|link| link.latency_us_max);
        latencies.max().unwrap_or(0)
    }

    /// The settings of the links between these servers. The common settings are always included.
    fn links(&self, between: &[NodeId]) -> impl Iterator<Item = &NetworkConfig> {
        let own = self.own.iter().filter(|&(link, _)| is_between(*link, between));
        own.map(|(_, link)| link).chain([&self.all])
    }

    /// Sets the partition's groups, or ends the partition if `groups` is `None`. The caller cuts and restores the
    /// links.
    pub(crate) fn set_groups(&mut self, groups: Option<&[Vec<NodeId>]>) {
        self.groups = groups.map(Arc::from);
    }

    /// Whether the current partition separates two servers. A server that is in no group is isolated.
    pub(crate) fn are_partitioned(&self, one: NodeId, other: NodeId) -> bool {
        self.groups.as_ref().is_some_and(|groups| {
            let group = |id: NodeId| groups.iter().position(|group| group.contains(&id));
            one != other && (group(one).is_none() || group(one) != group(other))
        })
    }

    pub(crate) fn cut(&mut self, from: NodeId, to: NodeId) {
        if let Err(position) = self.cut.binary_search(&(from, to)) {
            self.cut.insert(position, (from, to));
        }
    }

    pub(crate) fn heal(&mut self, from: NodeId, to: NodeId) {
        self.cut.retain(|link| *link != (from, to));
    }

    pub(crate) fn heal_all(&mut self) {
        self.cut.clear();
        self.groups = None;
    }

    /// Changes the settings of one link, or of all.
    pub(crate) fn set(&mut self, on: Links, change: impl Fn(&mut NetworkConfig)) {
        match on {
            Links::All => {
                change(&mut self.all);
                // Change the per-link settings too, and drop those that now equal the common ones.
                self.own.retain(|link| {
                    change(link);
                    *link != self.all
                });
            }
            Links::One { from, to } => {
                change(self.own.get_or_insert_with((from, to), || self.all.clone()));
            }
        }
    }

    /// Decides at random what happens to a message. A probability of zero consumes no random number.
    pub(crate) fn draw_delivery(link: &NetworkConfig, random: &mut Random) -> Delivery {
        let takes_us = draw_latency(link, random);
        Delivery {
            takes_us,
            lost: happens(link.loss_ppm, random),
            duplicate: happens(link.duplication_ppm, random).then(|| Duplicate {
                takes_us: draw_latency(link, random),
                lost: happens(link.loss_ppm, random),
            }),
        }
    }
}

fn is_between((from, to): Link, servers: &[NodeId]) -> bool {
    servers.contains(&from) && servers.contains(&to)
}

/// Draws a message's latency, with an extra delay if the message is to arrive out of order.
pub(crate) fn draw_latency(link: &NetworkConfig, random: &mut Random) -> u64 {
    let latency_us = random.between(link.latency_us_min, link.latency_us_max);
    if happens(link.reordering_ppm, random) {
        latency_us.saturating_add(random.between(0, link.latency_us_max.saturating_mul(10)))
    } else {
        latency_us
    }
}

/// Returns true with a probability of `ppm` parts per million.
fn happens(ppm: u64, random: &mut Random) -> bool {
    ppm > 0 && random.between(1, Config::PPM_MAX) <= ppm
}
