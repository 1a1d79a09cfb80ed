//! Checks that some history of Raft could have led to the *initial disks*: the logs, terms and votes with which a
//! cluster is configured to start.
//!
//! There are three stages: each disk must be valid by itself, each pair of logs must satisfy Log Matching, and every
//! term that has entries must have had an [`Election`] that some server could win.
//!
//! The check never refuses a reachable state, and Raft is safe from every state that it accepts: the logs match, and no
//! term that has entries can get another leader. It examines each term's election separately, so it accepts some states
//! in which the elections are possible one by one but not together.
//!
//! The disks reveal less than one might expect. A leader can send an entry and crash before writing it. A candidate can
//! collect votes and crash before writing its term. A leader can replicate older entries and leave none of its own.
//!
//! A term's *base* is the entry just before the term's first one, and so the last entry that its leader had when it was
//! elected. In a log with the terms `1 1 3 3`, the base of term 3 is entry 2; `disk.last_before(term)` finds it.
//! Positions compare by term and then by index, so the log with the greater last position is more up-to-date.

use raft_core::{NodeId, Position, Term};

use super::{InitialDisk, InitialDiskError, InitialDiskProblem as Problem};
use crate::Config;

/// Checks the initial disks and returns them with the votes that their entries imply.
pub(crate) fn complete(config: &Config) -> Result<Vec<InitialDisk>, InitialDiskError> {
    let mut disks = config.initial_disks.clone();
    for (nth, disk) in disks.iter().enumerate() {
        check_disk(disk, config.servers).map_err(blame(disk))?;
        for other in &disks[..nth] {
            check_pair(disk, other).map_err(blame(disk))?;
            check_commands(disk, other).map_err(blame(disk))?;
        }
    }

    // Each possible voter that is still in an election's term and has no vote is given one for the winner. Otherwise it
    // could help to elect a second leader in that term.
    for election in elections(config) {
        let leader = election.winner()?;
        for disk in &mut disks {
            if disk.term == election.term && election.log_allows_vote(disk) {
                disk.vote.get_or_insert(leader);
            }
        }
    }
    Ok(disks)
}

/// Like [`complete`], but also requires that each entry could have survived the later elections. Only
/// `Config::choose_initial_terms` is this strict, because existing links contain disks that would fail.
pub(super) fn check_strictly(config: &Config) -> Result<(), InitialDiskError> {
    complete(config)?;
    for election in elections(config) {
        election.check_survivors()?;
    }
    Ok(())
}

/// The election of each term that has entries, oldest first.
fn elections(config: &Config) -> impl Iterator<Item = Election<'_>> {
    let last_terms = config.initial_disks.iter().map(|disk| disk.last().term);
    let last_term = last_terms.max().unwrap_or_default();
    (1..=last_term.0).filter_map(move |term| Election::of(config, Term(term)))
}

/// Attributes a problem to this disk's server.
fn blame(disk: &InitialDisk) -> impl Fn(Problem) -> InitialDiskError {
    let server = disk.server;
    move |problem| InitialDiskError { server, problem }
}

fn check_disk(disk: &InitialDisk, servers: u64) -> Result<(), Problem> {
    let exists = |server: NodeId| (1..=servers).contains(&server.0);
    if !exists(disk.server) {
        return Err(Problem::UnknownServer { servers });
    }
    if disk.log.len() > InitialDisk::ENTRIES_MAX {
        return Err(Problem::LogTooLong {
            entries: disk.log.len(),
        });
    }

    let mut previous = Term(0);
    for entry in disk.positions() {
        if entry.term == Term(0) {
            return Err(Problem::EntryInTermZero { index: entry.index });
        }
        if entry.term < previous {
            return Err(Problem::TermsDecrease { entry, previous });
        }
        previous = entry.term;
    }

    let term = disk.term;
    let last = disk.last();
    if last.term > term {
        return Err(Problem::TermBehindLog { term, last });
    }
    if term > InitialDisk::TERM_MAX {
        return Err(Problem::TermTooHigh { term });
    }
    match disk.vote {
        Some(candidate) if !exists(candidate) => Err(Problem::UnknownCandidate { candidate, servers }),
        Some(_) if term == Term(0) => Err(Problem::VoteInTermZero),
        _ => Ok(()),
    }
}

/// Checks that two logs satisfy Log Matching. A term has one leader, which only appends, so the term's first entry must
/// follow the same entry, its *base*, in both logs. Log Matching follows by induction.
fn check_pair(disk: &InitialDisk, other: &InitialDisk) -> Result<(), Problem> {
    if disk.server == other.server {
        return Err(Problem::RepeatedServer);
    }
    for &term in disk.log.iter().filter(|term| other.log.contains(term)) {
        let base = disk.last_before(term);
        let other_base = other.last_before(term);
        if base == other_base {
            continue;
        }

        // The logs contradict each other. If they share an entry from this term, as `1 1 3` and `1 2 3` do, that entry
        // violates Log Matching. Otherwise, as with `1 2` and `1 1 2`, the term starts at two different indexes.
        let index = base.index.next();
        let other_index = other_base.index.next();
        let entry = Position {
            term,
            index: index.max(other_index),
        };
        let is_shared = disk.has(entry) && other.has(entry);
        let other = other.server;
        if is_shared {
            return Err(Problem::LogsDoNotMatch { other, entry });
        }
        return Err(Problem::TermStartsTwice {
            term,
            index,
            other,
            other_index,
        });
    }
    Ok(())
}

/// Checks that two disks give the same command to each entry that they share (§5.3).
fn check_commands(disk: &InitialDisk, other: &InitialDisk) -> Result<(), Problem> {
    for entry in disk.positions() {
        if let Some(command) = disk.command(entry)
            && let Some(other_command) = other.command(entry)
            && command != other_command
        {
            let other = other.server;
            return Err(Problem::CommandsDiffer { other, entry });
        }
    }
    Ok(())
}

/// The election of a term that has entries. Servers without an initial disk are in term 0 and took no part in it.
struct Election<'a> {
    config: &'a Config,
    term: Term,
    /// The disk with the most entries from this term, which is the best evidence of the winner's log.
    witness: &'a InitialDisk,
    /// The winner's last entry at the time.
    base: Position,
}

impl Election<'_> {
    /// Returns `None` if no log has an entry from this term.
    fn of(config: &Config, term: Term) -> Option<Election<'_>> {
        let holders = config.initial_disks.iter().filter(|disk| disk.log.contains(&term));
        // Ties go to the server with the lowest ID.
        let rank = |disk: &&InitialDisk| (disk.last_before(term.next()), std::cmp::Reverse(disk.server));
        let witness = holders.max_by_key(rank)?;
        Some(Election {
            config,
            term,
            witness,
            base: witness.last_before(term),
        })
    }

    /// Finds a server that could have won the election.
    fn winner(&self) -> Result<NodeId, InitialDiskError> {
        let term = self.term;
        let needed = self.config.majority();

        // A majority must have reached the term.
        let reached = self.participants().count();
        if reached < needed {
            return Err(blame(self.witness)(Problem::TermNotReached { term, reached, needed }));
        }

        // A majority must have had logs that allowed them to vote for the winner.
        if let Some(voter) = self.participants().find(|disk| !self.log_allows_vote(disk))
            && self.possible_voters().count() < needed
        {
            return Err(self.leader_behind(voter));
        }

        // A majority must also not have voted for someone else. The witness is the likeliest winner, so try it first.
        let candidates = self.participants().filter(|disk| self.could_have_led(disk));
        for candidate in std::iter::once(self.witness).chain(candidates) {
            let supporters = self
                .possible_voters()
                .filter(|voter| self.vote_against(voter, candidate.server).is_none());
            if supporters.count() >= needed {
                return Ok(candidate.server);
            }
        }

        // No server could have won. Report a vote that stands in the witness's way.
        for voter in self.possible_voters() {
            if let Some(candidate) = self.vote_against(voter, self.witness.server) {
                return Err(blame(voter)(Problem::VotesContradict { term, candidate }));
            }
        }
        // Unreachable: the possible voters are a majority, so without such a vote the witness would have won.
        panic!("the witness lacks a vote");
    }

    /// The disks that have reached the election's term.
    fn participants(&self) -> impl Iterator<Item = &InitialDisk> {
        disks_at_or_past(self.config, self.term)
    }

    fn possible_voters(&self) -> impl Iterator<Item = &InitialDisk> {
        self.participants().filter(|disk| self.log_allows_vote(disk))
    }

    /// The server other than `candidate` that `voter` is known to have voted for in this election. A vote is forgotten
    /// when the voter moves to a later term.
    fn vote_against(&self, voter: &InitialDisk, candidate: NodeId) -> Option<NodeId> {
        voter.vote.filter(|&vote| voter.term == self.term && vote != candidate)
    }

    /// The error that `voter` would have denied its vote because its log was more up-to-date.
    fn leader_behind(&self, voter: &InitialDisk) -> InitialDiskError {
        blame(self.witness)(Problem::LeaderBehind {
            term: self.term,
            voter: voter.server,
            entry: voter.last_before(self.term),
        })
    }

    /// Checks that the older entries that beat the winner's log could have survived this election.
    ///
    /// A server with such an entry would have denied its vote. So if the entry is now on a server in a later term, some
    /// server kept it without voting. One server can keep only one *branch*, a set of entries that fit into one log.
    /// There must be enough servers both to keep every branch and to elect the winner.
    fn check_survivors(&self) -> Result<(), InitialDiskError> {
        let term = self.term;
        let (in_later_term, in_this_term): (Vec<_>, Vec<_>) =
            disks_at_or_past(self.config, term).partition(|disk| disk.term > term);
        let is_ahead = |disk: &InitialDisk| disk.last_before(term) > self.base;

        // Count the branches that beat the winner's log. Each needs a server in a later term that did not vote.
        let mut ahead: Vec<&InitialDisk> = in_later_term.iter().copied().filter(|disk| is_ahead(disk)).collect();
        ahead.sort_by_key(|disk| disk.last_before(term));
        let branches = count_branches(&ahead, term);

        // The servers in later terms must also supply the votes that those still in this term cannot.
        let same_term_voters = in_this_term.iter().filter(|disk| !is_ahead(disk)).count();
        let later_voters = self.config.majority().saturating_sub(same_term_voters);
        match ahead.first() {
            Some(voter) if branches + later_voters > in_later_term.len() => Err(self.leader_behind(voter)),
            _ => Ok(()),
        }
    }

    /// Whether this server could have been the winner. A leader keeps the log with which it was elected at least until
    /// it moves to a later term.
    fn could_have_led(&self, disk: &InitialDisk) -> bool {
        disk.term > self.term || disk.last_before(self.term) == self.base
    }

    /// Whether a server's log could have been no more up-to-date than the winner's (§5.4.1). If it has an older entry
    /// that beats the winner's log, it must have received that entry after the vote, from the leader of a later term.
    /// That is how S3 gets entry 2 in the paper's figure 8 (c).
    fn log_allows_vote(&self, voter: &InitialDisk) -> bool {
        let entry = voter.last_before(self.term);
        if entry <= self.base {
            return true;
        }
        let mut later_terms = (self.term.0 + 1..=voter.term.0).map(Term);
        later_terms.any(|later| leader_could_have_sent(self.config, later, entry))
    }
}

/// Whether `term` could have had a leader whose log contained `entry`.
fn leader_could_have_sent(config: &Config, term: Term, entry: Position) -> bool {
    match Election::of(config, term) {
        Some(election) => election.witness.has(entry),
        // A leader that left no entries could have had any log, but a majority must have reached its term.
        None => disks_at_or_past(config, term).count() >= config.majority(),
    }
}

/// Counts the branches among these disks' entries from before `term`. The logs `1 1`, `1 1 1` and `1 2` have two,
/// because the second extends the first. The disks must be sorted by `last_before(term)`.
fn count_branches(disks: &[&InitialDisk], term: Term) -> usize {
    let mut branches = 0;
    for (nth, disk) in disks.iter().enumerate() {
        // An entry is the tip of a branch if none of the following logs contains it.
        let entry = disk.last_before(term);
        if !disks[nth + 1..].iter().any(|other| other.has(entry)) {
            branches += 1;
        }
    }
    branches
}

fn disks_at_or_past(config: &Config, term: Term) -> impl Iterator<Item = &InitialDisk> {
    config.initial_disks.iter().filter(move |disk| disk.term >= term)
}
