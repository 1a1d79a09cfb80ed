//! The history's branches, and the comparison between two of them. When the user rewinds and changes the past, the old
//! future is kept as a *branch*.

use std::rc::Rc;

use playground_text::Text;

/// The list of branches and, if one is open, the comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Branches {
    /// The number of the current branch.
    pub number: u64,
    /// How far the current branch has been simulated.
    pub end_us: u64,
    /// The leader at the cursor, and its term.
    pub leader: Option<(u64, u64)>,
    /// The other branches, most recent first.
    pub others: Rc<[Branch]>,
    pub comparison: Option<Rc<Comparison>>,
}

/// A branch other than the current one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The index that [`Action::SwitchBranch`](crate::Action::SwitchBranch) takes.
    pub index: usize,
    /// The number that users see; it never changes.
    pub number: u64,
    /// The cluster time at which this branch diverges from the current one.
    pub diverges_us: u64,
    /// This branch's first action after the two diverge, with its time.
    pub done: Option<(u64, Text)>,
    /// The current branch's first action after the two diverge, with its time.
    pub instead: Option<(u64, Text)>,
    /// How far this branch has been simulated.
    pub end_us: u64,
    /// The leader at the end of this branch, and its term.
    pub leader: Option<(u64, u64)>,
}

/// Two branches side by side. In each pair the current branch comes first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The index of the other branch, as in [`Branch::index`].
    pub index: usize,
    pub numbers: [u64; 2],
    /// The time at which the branches are compared.
    pub at_us: u64,
    /// Where the other branch originally ended, if the comparison had to simulate it further.
    pub left_us: Option<u64>,
    /// The first event at which the branches differ, with its time.
    pub first: [Option<(u64, Text)>; 2],
    /// The servers that differ.
    pub servers: Rc<[ServerRows]>,
    /// The clients whose pending requests differ, with both requests.
    pub clients: Rc<[(u64, Values)]>,
}

/// A value in the current branch, and its counterpart in the other branch.
pub type Values = [Option<Rc<str>>; 2];

/// How one server differs between the two branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerRows {
    pub server: u64,
    /// Each field that is compared, with both values.
    pub rows: Rc<[(Text, [Text; 2])]>,
    /// The first index at which the logs differ.
    pub log_from: Option<u64>,
    /// The keys with different values.
    pub keys: Rc<[(Rc<str>, Values)]>,
}
