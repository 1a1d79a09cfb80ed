//! A cluster's members and its majorities. This is pure arithmetic, independent of roles and logs.
//!
//! *Voters* elect the leader and commit entries. *Learners* only receive the log. A joint configuration has two
//! *sides*, the new voters and the old (`outgoing`) ones, and a quorum needs a majority of each side.
//!
//! The functions that count take the [`Rules`], because some of the counting can be broken on purpose for teaching. In
//! correct Raft, `rules.has(…)` is always true.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;

use crate::{NodeId, Rule, Rules};

/// The members of a cluster (§6).
///
/// During a change by joint consensus, the configuration contains both the old and the new voters, and every decision
/// needs a majority of each.
///
/// A host with its own encoding can store the three lists and build the same configuration from them:
///
/// ```
/// use raft_core::{Configuration, NodeId};
///
/// let configuration = Configuration::new([1, 2, 3].map(NodeId)).with_learner(NodeId(4));
/// let [voters, outgoing, learners] =
///     [configuration.voters(), configuration.outgoing(), configuration.learners()].map(<[NodeId]>::to_vec);
///
/// let next = Configuration::new(voters).with_learners(learners);
/// assert_eq!(Configuration::new(outgoing).joint_with(&next), configuration);
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Configuration {
    /// Shared, because entries, messages and snapshots carry copies of the same configuration.
    sides: Arc<Sides>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Sides {
    voters: Members,
    outgoing: Members,
    learners: Members,
}

/// A sorted set of servers. The order matters, because it determines the order of messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Members(Vec<NodeId>);

impl Members {
    fn new(ids: impl IntoIterator<Item = NodeId>) -> Members {
        let mut sorted: Vec<NodeId> = Vec::new();
        for id in ids {
            if let Err(slot) = sorted.binary_search(&id) {
                sorted.insert(slot, id);
            }
        }
        Members(sorted)
    }

    fn contains(&self, id: NodeId) -> bool {
        id.find_in(&self.0, |&member| member).is_some()
    }

    fn with(&self, id: NodeId) -> Members {
        Members::new(self.0.iter().copied().chain([id]))
    }

    fn without(&self, id: NodeId) -> Members {
        Members::new(self.0.iter().copied().filter(|&member| member != id))
    }
}

impl Configuration {
    /// Creates a configuration with these voters. Order and duplicates do not matter.
    #[must_use]
    pub fn new(voters: impl IntoIterator<Item = NodeId>) -> Configuration {
        Configuration::from_sides(Sides {
            voters: Members::new(voters),
            ..Sides::default()
        })
    }

    /// Whether this is the default configuration, which a server has until it learns the members. Every real
    /// configuration has a voter.
    pub(crate) fn is_unknown(&self) -> bool {
        self.voters().is_empty()
    }

    /// Returns this configuration with its learners replaced. Learners receive the log but do not vote (dissertation,
    /// §4.2.1). Any voters in `learners` are ignored.
    #[must_use]
    pub fn with_learners(self, learners: impl IntoIterator<Item = NodeId>) -> Configuration {
        let learners = learners.into_iter().filter(|&id| !self.is_voter(id));
        Configuration::from_sides(Sides {
            learners: Members::new(learners),
            ..Sides::clone(&self.sides)
        })
    }

    /// The joint configuration between this one and `next`: decisions need a majority of both (§6).
    #[must_use]
    pub fn joint_with(&self, next: &Configuration) -> Configuration {
        Configuration::from_sides(Sides {
            voters: next.sides.voters.clone(),
            outgoing: self.sides.voters.clone(),
            // A voter that is being demoted is already a learner here, but still votes among the old voters.
            learners: next.sides.learners.clone(),
        })
    }

    /// The configuration that follows a joint one: only the new voters remain.
    #[must_use]
    pub fn leave_joint(&self) -> Configuration {
        Configuration::from_sides(Sides {
            outgoing: Members::default(),
            ..Sides::clone(&self.sides)
        })
    }

    /// Returns this configuration with `id` added as a voter. A learner is promoted.
    #[must_use]
    pub fn with_voter(&self, id: NodeId) -> Configuration {
        Configuration::from_sides(Sides {
            voters: self.sides.voters.with(id),
            outgoing: self.sides.outgoing.clone(),
            learners: self.sides.learners.without(id),
        })
    }

    /// Returns this configuration with `id` added as a learner. A voter is demoted.
    #[must_use]
    pub fn with_learner(&self, id: NodeId) -> Configuration {
        Configuration::from_sides(Sides {
            voters: self.sides.voters.without(id),
            outgoing: self.sides.outgoing.clone(),
            learners: self.sides.learners.with(id),
        })
    }

    /// Returns this configuration without `id`.
    #[must_use]
    pub fn without(&self, id: NodeId) -> Configuration {
        Configuration::from_sides(Sides {
            voters: self.sides.voters.without(id),
            outgoing: self.sides.outgoing.clone(),
            learners: self.sides.learners.without(id),
        })
    }

    /// The voters in ascending order. In a joint configuration, these are the new voters.
    #[must_use]
    pub fn voters(&self) -> &[NodeId] {
        &self.sides.voters.0
    }

    /// The old voters of a joint configuration, in ascending order; empty otherwise.
    #[must_use]
    pub fn outgoing(&self) -> &[NodeId] {
        &self.sides.outgoing.0
    }

    /// The learners in ascending order.
    #[must_use]
    pub fn learners(&self) -> &[NodeId] {
        &self.sides.learners.0
    }

    /// Whether this is a joint configuration, in which the old and the new voters must agree.
    #[must_use]
    pub fn is_joint(&self) -> bool {
        !self.outgoing().is_empty()
    }

    /// Whether `id` is a voter, new or old.
    #[must_use]
    pub fn is_voter(&self, id: NodeId) -> bool {
        self.sides.voters.contains(id) || self.sides.outgoing.contains(id)
    }

    /// Whether `id` is a member: a voter or a learner.
    #[must_use]
    pub fn contains(&self, id: NodeId) -> bool {
        self.is_voter(id) || self.sides.learners.contains(id)
    }

    /// All members, in ascending order.
    pub fn members(&self) -> impl Iterator<Item = NodeId> {
        let sides = [self.voters(), self.outgoing(), self.learners()];
        Members::new(sides.into_iter().flatten().copied()).0.into_iter()
    }

    pub(crate) fn member_count(&self) -> usize {
        self.members().count()
    }

    /// The number of voters that make a majority: more than half (§5.2). Any two majorities share a server.
    #[must_use]
    pub fn majority(&self) -> usize {
        majority(self.voters().len(), Rules::ALL)
    }

    /// The size of the smallest quorum.
    pub(crate) fn needed_at_least(&self, rules: Rules) -> usize {
        majority(self.voters().len(), rules)
    }

    /// Whether the servers for which `agrees` is true form a majority. A joint configuration needs majorities of both
    /// the old and the new voters (§6).
    #[must_use]
    pub fn is_quorum(&self, rules: Rules, agrees: impl Fn(NodeId) -> bool) -> bool {
        self.has_enough_votes(rules, |id| usize::from(agrees(id)))
    }

    /// Like [`is_quorum`](Configuration::is_quorum), but a server can be counted more than once.
    pub(crate) fn has_enough_votes(&self, rules: Rules, votes_from: impl Fn(NodeId) -> usize) -> bool {
        let agreeing = |members: &[NodeId]| members.iter().map(|&id| votes_from(id)).sum::<usize>();
        let voters = self.voters();
        let outgoing = self.outgoing();
        let learners = self.learners_that_count(rules);
        let new_side = agreeing(voters) + agreeing(learners) >= majority(voters.len() + learners.len(), rules);
        new_side && (!self.needs_both_sides(rules) || agreeing(outgoing) >= majority(outgoing.len(), rules))
    }

    /// The learners that count toward a majority. With the rule on there are none, because only voters count
    /// (dissertation, §4.2.1).
    fn learners_that_count(&self, rules: Rules) -> &[NodeId] {
        if rules.has(Rule::OnlyVotersCount) {
            &[]
        } else {
            self.learners()
        }
    }

    /// "Agreement […] requires separate majorities from both the old and new configurations" (§6).
    fn needs_both_sides(&self, rules: Rules) -> bool {
        self.is_joint() && rules.has(Rule::OverlappingMajorities)
    }

    /// How many voters agree, and how many are needed. In a joint configuration, both numbers refer to the side that is
    /// further from a majority.
    #[must_use]
    pub fn tally(&self, rules: Rules, agrees: impl Fn(NodeId) -> bool) -> (u64, u64) {
        let new = Tally::count(self.voters(), &agrees);
        let old = Tally::count(self.outgoing(), &agrees);
        let reports_old = self.needs_both_sides(rules) && old.shortfall() > new.shortfall();
        let side = if reports_old { old } else { new };
        (side.agreeing, side.needed)
    }

    /// The highest value that a majority has reached (§5.3, §5.4): the highest N such that a majority of the values are
    /// ≥ N. Returns the default value if there are no voters.
    #[must_use]
    pub fn quorum_value<T: Ord + Copy + Default>(&self, rules: Rules, value: impl Fn(NodeId) -> T) -> T {
        let learners = self.learners_that_count(rules);
        let new_side = if learners.is_empty() {
            reached_by_majority(self.voters(), rules, &value)
        } else {
            reached_by_majority(&[self.voters(), learners].concat(), rules, &value)
        };
        if self.needs_both_sides(rules) {
            new_side.min(reached_by_majority(self.outgoing(), rules, &value))
        } else {
            new_side
        }
    }

    fn from_sides(sides: Sides) -> Configuration {
        Configuration { sides: Arc::new(sides) }
    }
}

/// Formats the configuration for logs, as in "voters 1, 2, 3; learners 4". A joint configuration also lists its old
/// voters.
impl fmt::Display for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sides = [
            ("voters", self.voters()),
            ("; old voters", self.outgoing()),
            ("; learners", self.learners()),
        ];
        for (name, ids) in sides {
            match ids {
                [] if name == "voters" => f.write_str("no voters")?,
                [] => {}
                [first, rest @ ..] => {
                    write!(f, "{name} {first}")?;
                    rest.iter().try_for_each(|id| write!(f, ", {id}"))?;
                }
            }
        }
        Ok(())
    }
}

/// The votes on one side of a configuration.
struct Tally {
    agreeing: u64,
    needed: u64,
}

impl Tally {
    fn count(voters: &[NodeId], agrees: &impl Fn(NodeId) -> bool) -> Tally {
        Tally {
            agreeing: voters.iter().filter(|&&id| agrees(id)).count() as u64,
            needed: majority(voters.len(), Rules::ALL) as u64,
        }
    }

    /// How many more voters must agree; negative if more than a majority do.
    fn shortfall(&self) -> i64 {
        self.needed.cast_signed() - self.agreeing.cast_signed()
    }
}

/// The highest value that a majority of the members has reached, which is the median of their values.
/// For `[9, 7, 5, 2, 1]` it is 5, because three of the five members have at least 5.
fn reached_by_majority<T: Ord + Copy + Default>(members: &[NodeId], rules: Rules, value: &impl Fn(NodeId) -> T) -> T {
    // This runs for every commit, so clusters of the usual sizes avoid an allocation.
    const ON_STACK_MAX: usize = 9;
    let mut on_stack = [T::default(); ON_STACK_MAX];
    let mut on_heap = Vec::new();
    let sorted = if members.len() <= ON_STACK_MAX {
        &mut on_stack[..members.len()]
    } else {
        on_heap.resize(members.len(), T::default());
        &mut on_heap[..]
    };

    // Insertion sort, highest value first.
    for (sorted_len, &id) in members.iter().enumerate() {
        let value = value(id);
        let mut slot = sorted_len;
        while slot > 0 && sorted[slot - 1] < value {
            sorted[slot] = sorted[slot - 1];
            slot -= 1;
        }
        sorted[slot] = value;
    }

    let last_of_majority = majority(members.len(), rules) - 1;
    sorted.get(last_of_majority).copied().unwrap_or_default()
}

fn majority(voters: usize, rules: Rules) -> usize {
    if rules.has(Rule::Majority) {
        voters / 2 + 1
    } else {
        (voters / 2).max(1)
    }
}

#[cfg(test)]
mod tests {
    use alloc::string::ToString;

    use super::*;
    use proptest::prelude::*;

    fn cluster(n: u64) -> Configuration {
        Configuration::new((1..=n).map(NodeId))
    }

    #[test]
    fn majority_is_more_than_half() {
        let majorities: Vec<usize> = (0..=9).map(|n| cluster(n).majority()).collect();
        assert_eq!(majorities, [1, 1, 2, 2, 3, 3, 4, 4, 5, 5]);
    }

    #[test]
    fn an_empty_voter_set_has_no_quorum() {
        assert!(!cluster(0).is_quorum(Rules::ALL, |_| true));
        assert_eq!(cluster(0).quorum_value(Rules::ALL, |_| 7), 0);
    }

    #[test]
    fn display_names_all_members() {
        let check = |configuration: Configuration, text| assert_eq!(configuration.to_string(), text);
        check(Configuration::default(), "no voters");
        check(cluster(3).with_learner(NodeId(4)), "voters 1, 2, 3; learners 4");
        check(cluster(1).joint_with(&cluster(2)), "voters 1, 2; old voters 1");
    }

    #[test]
    fn duplicates_count_once() {
        let twice = Configuration::new([NodeId(2), NodeId(1), NodeId(2)]);
        assert_eq!(twice.voters(), [NodeId(1), NodeId(2)]);
    }

    #[test]
    fn learners_do_not_count() {
        let configuration = cluster(3).with_learners([NodeId(3), NodeId(4), NodeId(5)]);
        assert_eq!(configuration.learners(), [NodeId(4), NodeId(5)]);
        let agree = |id: NodeId| id.0 >= 3;
        assert!(!configuration.is_quorum(Rules::ALL, agree));
        assert!(configuration.is_quorum(Rules::ALL.without(Rule::OnlyVotersCount), agree));
    }

    #[test]
    fn joint_quorum_needs_both_sides() {
        let joint = cluster(3).joint_with(&Configuration::new([4, 5, 6].map(NodeId)));
        assert!(!joint.is_quorum(Rules::ALL, |id| id.0 > 3));
        assert!(!joint.is_quorum(Rules::ALL, |id| id.0 <= 3));
        assert!(joint.is_quorum(Rules::ALL, |id| id.0 % 3 != 0));
        assert!(joint.is_quorum(Rules::ALL.without(Rule::OverlappingMajorities), |id| id.0 > 3));
        assert_eq!(joint.leave_joint(), Configuration::new([4, 5, 6].map(NodeId)));
    }

    #[test]
    fn tally_counts_the_side_that_lacks_more() {
        let joint = cluster(3).joint_with(&Configuration::new([1, 4, 5, 6, 7].map(NodeId)));
        let tally = |agrees: fn(NodeId) -> bool| joint.tally(Rules::ALL, agrees);
        assert_eq!(tally(|id| id.0 <= 3), (1, 3), "one of the new voters");
        assert_eq!(tally(|id| id.0 >= 4), (0, 2), "none of the old voters");
        assert_eq!(tally(|_| false), (0, 3));
        assert_eq!(cluster(3).tally(Rules::ALL, |id| id.0 == 2), (1, 2));
    }

    #[test]
    fn members_change_one_at_a_time() {
        let learner = cluster(3).with_learner(NodeId(4));
        assert_eq!(learner, cluster(3).with_learners([NodeId(4)]));
        assert_eq!(learner.with_voter(NodeId(4)), cluster(4));
        assert_eq!(cluster(4).without(NodeId(4)), cluster(3));
        assert_eq!(learner.members().count(), 4);
    }

    proptest! {
        /// The naive reference model counts down until enough values are at least that high.
        #[test]
        fn quorum_value_agrees_with_a_naive_model(
            new in prop::collection::vec(0u64..20, 1..12),
            old in prop::collection::vec(0u64..20, 0..12),
        ) {
            // Servers 1 to `split` are the new voters, and the rest are the old ones.
            let split = new.len() as u64;
            let ids = |range: core::ops::RangeInclusive<u64>| Configuration::new(range.map(NodeId));
            let all: Vec<u64> = new.iter().chain(&old).copied().collect();
            let joint = ids(split + 1..=all.len() as u64).joint_with(&ids(1..=split));
            let value = |id: NodeId| all[usize::try_from(id.0 - 1).unwrap()];
            let enough = |values: &[u64], n: u64| values.iter().filter(|&&v| v >= n).count() * 2 > values.len();
            let expected = (0..=20).rev().find(|&n| enough(&new, n) && (old.is_empty() || enough(&old, n))).unwrap();
            prop_assert_eq!(joint.quorum_value(Rules::ALL, value), expected);
        }

        /// `one` and `other` are sets of servers, with one bit for each ID.
        #[test]
        fn any_two_majorities_share_a_server(n in 1u64..8, one in 0u32..256, other in 0u32..256) {
            let configuration = cluster(n);
            let in_one = |id: NodeId| one >> id.0 & 1 == 1;
            let in_other = |id: NodeId| other >> id.0 & 1 == 1;
            if configuration.is_quorum(Rules::ALL, in_one) && configuration.is_quorum(Rules::ALL, in_other) {
                prop_assert!(configuration.voters().iter().any(|&id| in_one(id) && in_other(id)));
            }
        }
    }
}
