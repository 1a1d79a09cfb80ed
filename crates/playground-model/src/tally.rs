//! Progress toward a majority: a candidate's votes, or the copies of an entry.

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// Normally one group of voters. In joint consensus, the old group is followed by the new one (§6).
    pub groups: Vec<TallyGroup>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TallyGroup {
    /// One mark per voter. The marks that count come first, so that the tally fills from the left.
    pub marks: Vec<VoteMark>,
    pub needed: u64,
}

/// The servers whose votes and copies count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Electorate {
    /// The voters of each group of a [`Tally`], and how many of them are needed.
    pub groups: Vec<(Vec<u64>, u64)>,
}

impl Electorate {
    /// An electorate that requires a majority of each nonempty group.
    pub fn of_majorities(groups: [Vec<u64>; 2]) -> Electorate {
        let with_majority = |voters: Vec<u64>| {
            let needed = voters.len() as u64 / 2 + 1;
            (voters, needed)
        };
        let groups = groups.into_iter().filter(|voters| !voters.is_empty());
        Electorate {
            groups: groups.map(with_majority).collect(),
        }
    }

    /// Builds a tally of the voters for which `counts` returns true.
    pub fn count(&self, counts: impl Fn(u64) -> bool) -> Tally {
        self.tally(|voter| {
            if counts(voter) {
                VoteState::Granted
            } else {
                VoteState::Missing
            }
        })
    }

    pub fn tally(&self, state_of: impl Fn(u64) -> VoteState) -> Tally {
        let group = |(voters, needed): &(Vec<u64>, u64)| {
            let mark = |&from: &u64| VoteMark {
                from,
                state: state_of(from),
            };
            let mut marks: Vec<VoteMark> = voters.iter().map(mark).collect();
            marks.sort_by_key(|mark| match mark.state {
                VoteState::Granted => 0,
                VoteState::Pending => 1,
                VoteState::Missing => 2,
                VoteState::Denied => 3,
            });
            TallyGroup { marks, needed: *needed }
        };
        Tally {
            groups: self.groups.iter().map(group).collect(),
        }
    }
}

impl Tally {
    pub fn is_met(&self) -> bool {
        self.groups.iter().all(|group| group.count() >= group.needed)
    }
}

impl TallyGroup {
    pub fn count(&self) -> u64 {
        let granted = self.marks.iter().filter(|mark| mark.state == VoteState::Granted);
        granted.count() as u64
    }
}

/// What a candidate knows about one vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteMark {
    pub from: u64,
    pub state: VoteState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteState {
    Granted,
    Denied,
    /// The request or the reply is in flight, or the candidate's vote for itself is being written to disk.
    Pending,
    /// Neither a request nor a reply is in flight, because one was lost or the voter is down.
    Missing,
}
