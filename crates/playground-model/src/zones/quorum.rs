//! Whether a majority of the voters is running and connected, and the sentences that say so.

use playground_text::{Text, picture, story, zones as words};

use crate::Tally;

/// Whether enough voters are running and connected to form a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// The largest number of running voters that any one voter can exchange messages with, including itself.
    pub connected: u64,
    pub voters: u64,
    pub needed: u64,
    /// Which voters these numbers cover.
    pub among: VoterGroup,
    /// The server whose configuration was used for counting, if the numbers differ from what the page shows.
    pub counted_by: Option<u64>,
    pub has_learners: bool,
    /// A server that still acts as the leader even though it cannot reach a majority.
    pub stranded_leader: Option<u64>,
    /// Whether a candidate can time out before a connected voter's reply arrives.
    pub is_timeout_short: bool,
}

/// All voters, or one of the two groups in joint consensus (§6).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterGroup {
    All,
    Old,
    New,
}

impl Quorum {
    /// Picks the best of `reaches`, which tally the voters that each server can reach. In joint consensus, the group
    /// that is furthest from a majority decides.
    pub fn best_of<'a>(reaches: impl IntoIterator<Item = &'a Tally>) -> Option<Quorum> {
        reaches
            .into_iter()
            .filter_map(Quorum::of_weakest_group)
            .max_by_key(Quorum::surplus)
    }

    fn of_weakest_group(reach: &Tally) -> Option<Quorum> {
        let names: &[VoterGroup] = match reach.groups.len() {
            2 => &[VoterGroup::Old, VoterGroup::New],
            _ => &[VoterGroup::All],
        };
        let quorums = reach.groups.iter().zip(names).map(|(group, &among)| Quorum {
            connected: group.count(),
            voters: group.marks.len() as u64,
            needed: group.needed,
            among,
            counted_by: None,
            has_learners: false,
            stranded_leader: None,
            is_timeout_short: false,
        });
        quorums.min_by_key(Quorum::surplus)
    }

    /// How many more voters are connected than needed. Negative without a majority.
    fn surplus(&self) -> i64 {
        self.connected as i64 - self.needed as i64
    }

    /// The warning that no majority is left, in a long and a short wording.
    pub fn warning(self) -> [Text; 2] {
        let long = match self.among {
            VoterGroup::All => picture::no_majority(self.connected, self.voters, self.needed),
            VoterGroup::Old | VoterGroup::New => self.shortfall(),
        };
        match self.counted_by {
            Some(server) => [
                picture::according_to(story::server(server), long),
                picture::majority_lost(),
            ],
            None => [long, self.shortfall()],
        }
    }

    fn shortfall(self) -> Text {
        match self.among {
            VoterGroup::All => words::lacks_majority(self.connected, self.voters),
            VoterGroup::Old => words::lacks_old_majority(self.connected, self.voters),
            VoterGroup::New => words::lacks_new_majority(self.connected, self.voters),
        }
    }

    pub fn is_met(self) -> bool {
        self.connected >= self.needed
    }

    /// Whether there is a majority, and what follows from that.
    pub fn summary(self) -> [Text; 2] {
        let connected = self.connected;
        let voters = self.voters;
        let needed = self.needed;
        let verdict = if self.is_met() {
            words::has_majority(connected, voters)
        } else {
            self.shortfall()
        };
        let detail = match self.stranded_leader {
            Some(server) => words::stranded_leader(server),
            None if self.is_timeout_short && self.is_met() => words::votes_come_late(),
            None if self.has_learners && !self.is_met() => words::needed_with_learners(needed),
            None => words::needed(needed),
        };
        [verdict, detail]
    }
}
