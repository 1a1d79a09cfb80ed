//! The clauses that summarize Raft's rules (the paper's figure 2 in our own words), and which of them are lit.
//!
//! A [`Clause`] is one line of that summary. Some correspond to a [`Rule`] in the core that can be switched off.
//! A clause *lights up* on the page when a server has just executed it.

use playground_text::{Text, clauses as words};
use raft_core::Rule;

use super::Section;
use super::rules::Heading;
use super::source::{self, Source};

/// One line of the summary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Clause {
    AdoptTerm,
    Apply,
    ResetTimer,
    TimeOut,
    Campaign,
    Win,
    GiveWay,
    Heartbeat,
    Append,
    GoBack,
    Commit,
    OwnTermOnly,
    DenyOldCandidate,
    OneVote,
    UpToDate,
    RejectOldLeader,
    CheckPrevious,
    Store,
    LearnCommit,
    SaveVote,
    SaveEntries,
}

/// The clauses, grouped by the role that they apply to.
pub const CLAUSE_GROUPS: [(Heading, &[Clause]); 7] = {
    use Clause::*;
    [
        (words::every_server, &[AdoptTerm, Apply]),
        (words::follower, &[ResetTimer, TimeOut]),
        (words::candidate, &[Campaign, Win, GiveWay]),
        (words::leader, &[Heartbeat, Append, GoBack, Commit, OwnTermOnly]),
        (words::on_request_vote, &[DenyOldCandidate, OneVote, UpToDate]),
        (
            words::on_append_entries,
            &[RejectOldLeader, CheckPrevious, Store, LearnCommit],
        ),
        (words::on_disk, &[SaveVote, SaveEntries]),
    ]
};

impl Clause {
    pub fn text(self) -> Text {
        match self {
            Clause::AdoptTerm => words::adopt_term(),
            Clause::Apply => words::apply(),
            Clause::ResetTimer => words::reset_timer(),
            Clause::TimeOut => words::time_out(),
            Clause::Campaign => words::campaign(),
            Clause::Win => words::win(),
            Clause::GiveWay => words::give_way(),
            Clause::Heartbeat => words::heartbeat(),
            Clause::Append => words::append(),
            Clause::GoBack => words::go_back(),
            Clause::Commit => words::commit(),
            Clause::OwnTermOnly => words::own_term_only(),
            Clause::DenyOldCandidate => words::deny_old_candidate(),
            Clause::OneVote => words::one_vote(),
            Clause::UpToDate => words::up_to_date(),
            Clause::RejectOldLeader => words::reject_old_leader(),
            Clause::CheckPrevious => words::check_previous(),
            Clause::Store => words::store(),
            Clause::LearnCommit => words::learn_commit(),
            Clause::SaveVote => words::save_vote(),
            Clause::SaveEntries => words::save_entries(),
        }
    }

    /// The section of the paper that describes the clause.
    pub fn section(self) -> Text {
        use Clause::*;
        let section = match self {
            AdoptTerm | DenyOldCandidate | RejectOldLeader => "5.1",
            ResetTimer | TimeOut | Campaign | Win | GiveWay | Heartbeat | OneVote => "5.2",
            Apply | Append | GoBack | Commit | CheckPrevious | Store | LearnCommit => "5.3",
            UpToDate => "5.4.1",
            OwnTermOnly => "5.4.2",
            SaveVote | SaveEntries => return words::figure_2(),
        };
        Section::Paper(section).name()
    }

    /// The rule that the clause's switch turns off. Elections and commits share one rule for majorities.
    pub fn rule(self) -> Option<Rule> {
        use Clause::*;
        Some(match self {
            AdoptTerm => Rule::AdoptHigherTerm,
            TimeOut => Rule::RandomizedTimeouts,
            Campaign => Rule::RecordOwnVote,
            Win | Commit => Rule::Majority,
            OwnTermOnly => Rule::CommitOwnTermOnly,
            OneVote => Rule::OneVotePerTerm,
            UpToDate => Rule::LogUpToDate,
            RejectOldLeader => Rule::RefuseLowerTerm,
            CheckPrevious => Rule::CheckPreviousEntry,
            Store => Rule::TruncateOnlyOnConflict,
            LearnCommit => Rule::BoundCommitByMatch,
            SaveVote => Rule::PersistVote,
            SaveEntries => Rule::PersistBeforeAcknowledge,
            Apply | ResetTimer | GiveWay | Heartbeat | Append | GoBack | DenyOldCandidate => return None,
        })
    }

    /// What the clause's switch does, if a reader would expect something else.
    pub fn note(self) -> Option<Text> {
        match self.rule()? {
            Rule::Majority => Some(words::shared_switch()),
            Rule::RandomizedTimeouts => Some(words::only_randomness()),
            _ => None,
        }
    }

    /// The lines of `raft-core` that usually execute the clause.
    pub fn source(self) -> &'static Source {
        match self {
            Clause::AdoptTerm => source::ADOPT_TERM,
            Clause::Apply => source::APPLY,
            Clause::ResetTimer => source::HEAR_LEADER,
            Clause::TimeOut => source::RANDOM_TIMEOUT,
            Clause::Campaign => source::VOTE_FOR_SELF,
            Clause::Win => source::WIN,
            Clause::GiveWay => source::GIVE_WAY,
            Clause::Heartbeat => source::SEND_HEARTBEAT,
            Clause::Append => source::APPEND,
            Clause::GoBack => source::GO_BACK,
            Clause::Commit => source::COMMIT,
            Clause::OwnTermOnly => source::OWN_TERM_ONLY,
            Clause::DenyOldCandidate => source::DENY_OLD_CANDIDATE,
            Clause::OneVote => source::ALREADY_VOTED,
            Clause::UpToDate => source::COMPARE_LOGS,
            Clause::RejectOldLeader => source::REJECT_OLD_LEADER,
            Clause::CheckPrevious => source::PREVIOUS_DIFFERS,
            Clause::Store => source::STORE_ENTRIES,
            Clause::LearnCommit => source::LEARN_COMMIT,
            Clause::SaveVote => source::SAVE_VOTE,
            Clause::SaveEntries => source::SAVE_ENTRIES,
        }
    }
}

/// A clause that a server applied or skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Act {
    pub clause: Clause,
    /// The disabled rule that would have changed the decision. If that rule covers only a detail of the clause, it is
    /// not the one that [`Clause::rule`] returns, and can only be switched in the menu.
    pub missing: Option<Rule>,
    /// The lines that executed the clause, or those that check the missing rule.
    pub source: &'static Source,
}

/// The most recent act for a clause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Light {
    pub act: Act,
    /// The servers that have just performed this act, in ascending order.
    pub servers: Vec<u64>,
}

/// The clauses that are lit at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lights {
    /// At most one for each clause, in the order of the summary.
    pub lit: Vec<Light>,
    /// The light whose source code is shown: the most informative one in `lit`, or else the last one to go out.
    pub quoted: Option<Light>,
}

impl Lights {
    pub fn of(&self, clause: Clause) -> Option<&Light> {
        self.lit.iter().find(|light| light.act.clause == clause)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exactly_the_clauses_that_share_a_switch_say_so() {
        let clauses = || CLAUSE_GROUPS.iter().flat_map(|(_, clauses)| clauses.iter());
        for clause in clauses() {
            let shares_switch =
                |other: &Clause| other != clause && other.rule().is_some() && other.rule() == clause.rule();
            let says_so = clause.note() == Some(words::shared_switch());
            assert_eq!(says_so, clauses().any(shares_switch), "{clause:?}");
        }
    }
}
