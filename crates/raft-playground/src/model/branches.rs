//! The branches of the history, and the comparison of two.

use std::rc::Rc;

use playground_text::Text;

/// The list of branches, and the comparison of two if it is open.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Branches {
    /// The number of the current branch.
    pub number: u64,
    /// How far the current branch has been simulated.
    pub end_us: u64,
    /// The leader at the cursor, and its term.
    pub leader: Option<(u64, u64)>,
    /// The other branches, the most recent one first.
    pub others: Rc<[Branch]>,
    pub comparison: Option<Rc<Comparison>>,
}

/// A branch other than the current one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Branch {
    /// The index that [`Action::SwitchBranch`](crate::model::Action::SwitchBranch) takes.
    pub index: usize,
    /// The number that users see; it never changes.
    pub number: u64,
    /// When it diverges from the current branch, in cluster time.
    pub diverges_us: u64,
    /// The first action in it after that, with its time.
    pub done: Option<(u64, Text)>,
    /// The first action after that in the current branch, with its time.
    pub instead: Option<(u64, Text)>,
    /// How far it has been simulated.
    pub end_us: u64,
    /// The leader at its end, and its term.
    pub leader: Option<(u64, u64)>,
}

/// Two branches side by side. In each pair the current branch comes first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The index of the other branch, as in [`Branch::index`].
    pub index: usize,
    pub numbers: [u64; 2],
    /// The time at which they are compared.
    pub at_us: u64,
    /// The end of the other branch, if it had to be simulated beyond that for the comparison.
    pub left_us: Option<u64>,
    /// The first event in which they differ, with its time.
    pub first: [Option<(u64, Text)>; 2],
    /// The servers that differ.
    pub servers: Rc<[ServerRows]>,
    /// The clients whose pending requests differ, with both requests.
    pub clients: Rc<[(u64, Values)]>,
}

/// A value in the current branch and in the other.
pub type Values = [Option<Rc<str>>; 2];

/// The differences of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerRows {
    pub server: u64,
    /// Each field that is compared, with both values.
    pub rows: Rc<[(Text, [Text; 2])]>,
    /// The index of the first entry in which the logs differ.
    pub log_from: Option<u64>,
    /// The keys with different values.
    pub keys: Rc<[(Rc<str>, Values)]>,
}
