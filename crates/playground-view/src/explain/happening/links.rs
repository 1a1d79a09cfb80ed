//! Puts any number of like changes to links into one sentence. Isolating a server takes a command for each link and
//! direction, but the reader sees one thing.

use std::collections::BTreeSet;

use playground_model::label;
use playground_text::{Text, beats as words, story};
use raft_core::NodeId;

/// A direction of a link: from one server to another.
type Link = (u64, u64);

#[derive(Clone, Debug, PartialEq)]
pub struct LinkChange {
    pub(crate) servers: BTreeSet<u64>,
    pub(crate) cut_before: BTreeSet<Link>,
    pub(crate) cut_after: BTreeSet<Link>,
}

/// The same setting for some links.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkSetting {
    pub(crate) value: LinkValue,
    pub(crate) links: BTreeSet<Link>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum LinkValue {
    /// The time that a message takes.
    Latency(Text),
    /// The story's words for a share of the messages, as in "5% of messages are lost".
    Fault(Text),
}

enum Summary {
    Heals,
    Isolated(u64),
    Reconnected(u64),
    Groups(Vec<Vec<NodeId>>),
    /// All links from some servers to some others have been cut, or else healed.
    Bundle {
        bundle: Bundle,
        is_cut: bool,
    },
    Mixed,
}

struct Bundle {
    from: BTreeSet<u64>,
    to: BTreeSet<u64>,
    is_two_way: bool,
}

impl LinkChange {
    pub(super) fn add(&mut self, later: &LinkChange) {
        self.cut_after.clone_from(&later.cut_after);
    }

    pub(super) fn line(&self) -> Text {
        match self.summary() {
            Summary::Heals => words::heals(),
            Summary::Isolated(server) => words::is_isolated(server),
            Summary::Reconnected(server) => words::is_reconnected(server),
            Summary::Groups(groups) if self.cut_before.is_empty() => words::splits(label::groups(&groups, " | ")),
            Summary::Groups(groups) => words::regroups(label::groups(&groups, " | ")),
            Summary::Bundle { bundle, is_cut } => {
                let sentence = match (is_cut, bundle.is_two_way) {
                    (true, true) => words::cut_between,
                    (true, false) => words::cut_one_way,
                    (false, true) => words::healed_between,
                    (false, false) => words::healed_one_way,
                };
                sentence(names(&bundle.from), names(&bundle.to))
            }
            Summary::Mixed if self.cut_before.is_subset(&self.cut_after) => words::links_are_cut(),
            Summary::Mixed => words::links_change(),
        }
    }

    /// The servers to point at. A partition names them all, so it points at none.
    pub(super) fn named_servers(&self) -> Vec<u64> {
        match self.summary() {
            Summary::Isolated(server) | Summary::Reconnected(server) => vec![server],
            Summary::Bundle { bundle, .. } => bundle.from.union(&bundle.to).copied().collect(),
            Summary::Heals | Summary::Groups(_) | Summary::Mixed => Vec::new(),
        }
    }

    fn summary(&self) -> Summary {
        let cut = &self.cut_after - &self.cut_before;
        let healed = &self.cut_before - &self.cut_after;
        if let Some(server) = self.newly_isolated(&self.cut_before, &self.cut_after) {
            return Summary::Isolated(server);
        }
        if let Some(server) = self.newly_isolated(&self.cut_after, &self.cut_before)
            && self.cut_after.iter().all(|&(from, to)| from != server && to != server)
        {
            return Summary::Reconnected(server);
        }
        if self.cut_after.is_empty() {
            return Summary::Heals;
        }
        if let Some(groups) = self.groups() {
            return Summary::Groups(groups);
        }
        let is_cut = healed.is_empty();
        match Bundle::of(if is_cut { &cut } else { &healed }) {
            Some(bundle) if is_cut || cut.is_empty() => Summary::Bundle { bundle, is_cut },
            _ => Summary::Mixed,
        }
    }

    /// The server whose links are all cut in `more`, if `fewer` differs only in having some of them.
    fn newly_isolated(&self, fewer: &BTreeSet<Link>, more: &BTreeSet<Link>) -> Option<u64> {
        let is_isolated = |&server: &u64| {
            let is_apart =
                |&other: &u64| other == server || (more.contains(&(server, other)) && more.contains(&(other, server)));
            self.servers.iter().all(is_apart)
                && more.difference(fewer).all(|&(from, to)| from == server || to == server)
        };
        let has_more = fewer.is_subset(more) && fewer != more;
        self.servers
            .iter()
            .copied()
            .find(|server| has_more && is_isolated(server))
    }

    /// The groups, if the servers can reach exactly the others in their own group.
    fn groups(&self) -> Option<Vec<Vec<NodeId>>> {
        let reached_by = |&from: &u64| {
            let reached = self.servers.iter().filter(|&&to| !self.cut_after.contains(&(from, to)));
            reached.copied().map(NodeId).collect::<Vec<_>>()
        };
        let groups: BTreeSet<Vec<NodeId>> = self.servers.iter().map(reached_by).collect();
        let are_disjoint = groups.iter().map(Vec::len).sum::<usize>() == self.servers.len();
        are_disjoint.then(|| groups.into_iter().collect())
    }
}

impl LinkSetting {
    pub(super) fn line(&self) -> Text {
        let Some(Bundle { from, to, is_two_way }) = Bundle::of(&self.links) else {
            return match self.value.clone() {
                LinkValue::Latency(time) => words::several_links_take(time),
                LinkValue::Fault(fault) => words::several_links_fail(fault),
            };
        };
        let (from, to) = (names(&from), names(&to));
        match (self.value.clone(), is_two_way) {
            (LinkValue::Latency(time), false) => words::link_takes(from, to, time),
            (LinkValue::Latency(time), true) => words::link_takes_both_ways(from, to, time),
            (LinkValue::Fault(fault), false) => words::link_fails(from, to, fault),
            (LinkValue::Fault(fault), true) => words::link_fails_both_ways(from, to, fault),
        }
    }

    pub(super) fn named_servers(&self) -> Vec<u64> {
        Bundle::of(&self.links).map_or_else(Vec::new, |bundle| bundle.from.union(&bundle.to).copied().collect())
    }
}

fn names(servers: &BTreeSet<u64>) -> Vec<Text> {
    servers.iter().copied().map(story::server).collect()
}

impl Bundle {
    fn of(links: &BTreeSet<Link>) -> Option<Bundle> {
        let &(first, _) = links.first()?;
        let to: BTreeSet<u64> = links.iter().filter(|link| link.0 == first).map(|link| link.1).collect();
        let from: BTreeSet<u64> = links
            .iter()
            .map(|link| link.0)
            .filter(|from| !to.contains(from))
            .collect();
        let forward: BTreeSet<Link> = from
            .iter()
            .flat_map(|&from| to.iter().map(move |&to| (from, to)))
            .collect();
        let backward: BTreeSet<Link> = forward.iter().map(|&(from, to)| (to, from)).collect();
        let is_two_way = *links == &forward | &backward;
        (is_two_way || *links == forward).then_some(Bundle { from, to, is_two_way })
    }
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;

    /// Links are written as two digits: `12` leads from S1 to S2.
    #[track_caller]
    fn check(servers: u64, before: &[u64], after: &[u64], expected: &str) {
        let links = |digits: &[u64]| digits.iter().map(|link| (link / 10, link % 10)).collect();
        let change = LinkChange {
            servers: (1..=servers).collect(),
            cut_before: links(before),
            cut_after: links(after),
        };
        assert_eq!(change.line().text(Lang::En), expected);
    }

    #[test]
    fn any_change_of_links_is_one_sentence() {
        let halves = [13, 14, 23, 24, 31, 32, 41, 42];
        check(3, &[], &[13, 31, 23, 32], "S3 is cut off from the others.");
        check(3, &[13, 31, 23, 32], &[], "S3 is reconnected.");
        check(4, &[], &halves, "The network splits: S1 S2 | S3 S4.");
        check(4, &halves, &[], "The network heals.");
        check(3, &[], &[12, 21], "S1 loses contact with S2.");
        check(3, &[], &[21, 31], "Messages from S2 and S3 no longer reach S1.");
        check(3, &[12, 21, 13], &[13], "S1 is connected to S2 again.");
        check(4, &[], &[12, 34], "Several links are cut.");
        check(3, &[12], &[23], "The connections between the servers change.");
    }
}
