//! Parses what a condition says about a server's current state.
//!
//! After its subject, such a condition names a [`Membership`] ("is a voter") or a [`ServerState`] ("is down"). The
//! first phrase that matches wins, so a phrase must be tried before its prefixes: "voted for" before "voted", and
//! "has a lease" before "has". A negation has already been read, so "has no snapshot" is parsed as "has a snapshot".

use playground_text::grammar;
use raft_core::Index;

use super::counter::Counter;
use super::{Belief, MemberList, Membership, ServerState};
use crate::error::ParseError;
use crate::instruction::parse_members;
use crate::line::Line;
use crate::lists::one_of;
use crate::server_selector::ServerSelector;

impl MemberList {
    pub(super) fn parse(line: &mut Line<'_>) -> Result<MemberList, ParseError> {
        let (members, names_learners) = parse_members(line)?;
        Ok(MemberList {
            ids: members.members().collect(),
            learners: names_learners.then(|| members.learners().to_vec()),
        })
    }
}

impl Membership {
    pub(super) fn parse(line: &mut Line<'_>) -> Option<Membership> {
        const PHRASES: &[(&[&str], Membership)] = &[
            (&["is a member", "is member"], Membership::Member),
            (&["is a voter", "is voter"], Membership::Voter),
            (&["is a learner", "is learner"], Membership::Learner),
            (&["is no member", "is not a member"], Membership::NonMember),
        ];
        let found = PHRASES.iter().find(|(words, _)| line.accept_any(words));
        found.map(|(_, membership)| *membership)
    }
}

const LEADS: &[&str] = &[
    "leads",
    "is the leader",
    "is leader",
    "becomes the leader",
    "becomes leader",
];
const CAUGHT_UP: &[&str] = &[
    "has caught up",
    "is caught up",
    "caught up",
    "catches up",
    "is up to date",
];

/// The states that take no arguments.
const STATES: &[(&[&str], ServerState)] = &[
    (&["waits", "is waiting"], ServerState::Waits),
    (&["is down"], ServerState::IsDown),
    (&["is up", "is running", "is alive"], ServerState::IsUp),
    (&["is paused"], ServerState::IsPaused),
    (&["is writing", "writes to its disk"], ServerState::IsWriting),
    (&["asks for pre-votes"], ServerState::AsksForPreVotes),
    (&["is in joint consensus"], ServerState::IsJoint),
    (&["is isolated", "is cut off"], ServerState::IsIsolated),
    (&["has all matched"], ServerState::AllMatched),
    (&["has committed an entry of its term"], ServerState::HasCommittedInTerm),
    (&["has a value"], ServerState::AnyValue),
    (&["logged a value"], ServerState::LoggedAnyValue),
    (&["has a lease"], ServerState::HasLease),
    (
        &["has a leader"],
        ServerState::Believes(Belief::Leader(Some(ServerSelector::Anybody))),
    ),
    (&["has its vote on disk"], ServerState::HasVoteOnDisk),
    (&["has its term and vote on disk"], ServerState::HasTermAndVoteOnDisk),
];

impl ServerState {
    pub(super) fn parse(line: &mut Line<'_>) -> Result<ServerState, ParseError> {
        // Each of these returns `None`, without moving the cursor, if none of its phrases follows.
        let parsers = [
            ServerState::parse_missing_key,
            ServerState::parse_role_or_status,
            ServerState::parse_knowledge_or_reach,
            ServerState::parse_term_or_vote,
            ServerState::parse_stored_data,
        ];
        for parse in parsers {
            if let Some(state) = parse(line)? {
                return Ok(state);
            }
        }
        Err(line.expected(grammar::server_condition()))
    }

    /// If the script uses a key named "lease", then "has no lease" is about that key rather than the leader's lease.
    fn parse_missing_key(line: &mut Line<'_>) -> Result<Option<ServerState>, ParseError> {
        let mut ahead = *line;
        let is_about_key = ahead.accept("has") && ahead.is_after_no() && ahead.is_at_used_key();
        if !is_about_key {
            return Ok(None);
        }
        *line = ahead;
        let key = line.key_after_no()?;
        let value = line.accept_sign("=").then(|| line.value()).transpose()?;
        Ok(Some(ServerState::Value(key, value.map(Into::into))))
    }

    /// Parses a role, "has caught up", or one of the [`STATES`].
    fn parse_role_or_status(line: &mut Line<'_>) -> Result<Option<ServerState>, ParseError> {
        let mut ahead = line.quiet_copy();
        let names_the_leader = ahead.accept("is the") && ahead.peek().eq_ignore_ascii_case("leader");
        let state = if line.accept_synonyms(CAUGHT_UP) {
            let with = line.after_keyword(&["with"], ServerSelector::parse)?;
            ServerState::SameLog(with.unwrap_or(ServerSelector::Leader))
        } else if line.accept_any(&["is a follower", "is follower"]) {
            let leader = line.optional(|line| line.expect("of").and_then(|()| ServerSelector::parse(line)));
            ServerState::parse_follower(line, leader)?
        } else if let Some((_, state)) = STATES.iter().find(|(words, _)| line.accept_any(words)) {
            state.clone()
        } else if line.accept_any(LEADS) {
            match line.optional_term()? {
                None if names_the_leader => ServerState::IsTheLeader,
                term => ServerState::Leads(term),
            }
        } else if line.accept_any(&["is a candidate", "is candidate", "stands"]) {
            ServerState::IsCandidate(line.optional_term()?)
        } else if line.accept_synonyms(&["follows nobody"]) {
            ServerState::Follows(Some(ServerSelector::Anybody)).negated()
        } else if line.accept("follows") {
            let leader = line.optional(ServerSelector::parse);
            ServerState::parse_follower(line, leader)?
        } else {
            return Ok(None);
        };
        Ok(Some(state))
    }

    /// Parses a phrase like "believes S1 leads", "committed 2" or "can reach S2".
    fn parse_knowledge_or_reach(line: &mut Line<'_>) -> Result<Option<ServerState>, ParseError> {
        let state = if line.accept_any(&["believes", "thinks"]) {
            ServerState::Believes(Belief::parse(line)?)
        } else if line.accept_any(&["committed entry", "committed"]) {
            ServerState::Committed(line.index()?)
        } else if line.accept_any(&["can reach", "reaches"]) {
            ServerState::Reaches(ServerSelector::parse(line)?, true)
        } else if line.accept_any(&["cannot reach", "can not reach"])
            || line.accept_sign("can't reach")
            || line.accept_sign("can’t reach")
        {
            ServerState::parse_unreachable(line)?
        } else {
            return Ok(None);
        };
        Ok(Some(state))
    }

    /// Parses a phrase like "is in term 2" or "voted for S1".
    fn parse_term_or_vote(line: &mut Line<'_>) -> Result<Option<ServerState>, ParseError> {
        let state = if line.accept("is in term") {
            ServerState::InTerm(line.term()?)
        } else if line.accept("voted for") {
            if line.accept("nobody") {
                ServerState::VotedFor(None)
            } else {
                ServerState::VotedFor(Some(ServerSelector::parse(line)?))
            }
        } else if line.accept_synonyms(&["voted"]) {
            ServerState::VotedFor(Some(ServerSelector::Anybody))
        } else if line.accept("is past term") {
            ServerState::PastTerm(line.term()?)
        } else {
            return Ok(None);
        };
        Ok(Some(state))
    }

    /// Parses "lacks entry 2", "logged x=1", or any remaining phrase that begins with "has".
    fn parse_stored_data(line: &mut Line<'_>) -> Result<Option<ServerState>, ParseError> {
        let state = if line.accept("lacks entry") {
            ServerState::parse_entry(line)?.negated()
        } else if line.accept("logged") {
            let (key, value) = line.key_value()?;
            ServerState::Logged(key, value)
        } else if line.accept("has") {
            ServerState::parse_has(line)?
        } else {
            return Ok(None);
        };
        Ok(Some(state))
    }

    fn parse_unreachable(line: &mut Line<'_>) -> Result<ServerState, ParseError> {
        // "cannot reach a majority" denies the whole statement, while "cannot reach S2, S3" is about each server.
        use ServerSelector::{Anybody, Everybody, Majority};
        Ok(match ServerSelector::parse(line)? {
            who @ (Anybody | Everybody | Majority) => ServerState::Reaches(who, true).negated(),
            who => ServerState::Reaches(who, false),
        })
    }

    fn parse_follower(line: &mut Line<'_>, leader: Option<ServerSelector>) -> Result<ServerState, ParseError> {
        Ok(match line.optional_term()? {
            Some(term) => ServerState::FollowsInTerm(leader, term),
            None => ServerState::Follows(leader),
        })
    }

    /// Parses what follows "has". "x=1" is tried first, because a key can be spelled like a keyword.
    fn parse_has(line: &mut Line<'_>) -> Result<ServerState, ParseError> {
        if let Some((key, value)) = line.optional(Line::key_value) {
            return Ok(ServerState::Value(key, Some(value)));
        }
        // The caller negates the result: "has no entries" is parsed as "has at least 1 entry", and "has no x" as "has a
        // value for x".
        if line.is_after_no() {
            let mut ahead = *line;
            if ahead.accept_any(&["entries", "log entries", "log"]) && !ahead.is_at_digit() {
                *line = ahead;
                return Ok(ServerState::has_at_least_entries(1));
            }
            if !line.clone().accept_any(&["snapshot", "entry"]) {
                return Ok(ServerState::Value(line.key_after_no()?, None));
            }
        }

        if line.accept_any(&["the log of", "the same log as"]) {
            return ServerSelector::parse(line).map(ServerState::SameLog);
        }
        if line.accept("log") {
            if !line.is_at_digit() {
                return Err(line.expected(grammar::terms_of_entries()));
            }
            return Ok(ServerState::Log(line.terms()));
        }
        if line.accept_any(&["commit index", "committed exactly"]) {
            return Counter::CommitIndex.parse_comparison(line);
        }
        if line.accept_any(&["committed entry", "committed"]) {
            line.accept("at least");
            return line.index().map(ServerState::Committed);
        }

        ServerState::parse_log_contents_or_votes(line)
    }

    /// Parses "at least 2 entries", "a snapshot", "entry 2" or "2 votes", after "has".
    fn parse_log_contents_or_votes(line: &mut Line<'_>) -> Result<ServerState, ParseError> {
        let entries = |line: &mut Line<'_>| line.quantity("entries", grammar::number_of_entries());
        if line.accept("at least") {
            return entries(line).map(ServerState::has_at_least_entries);
        }
        if line.accept("at most") {
            return Ok(ServerState::has_at_least_entries(entries(line)? + 1).negated());
        }
        if line.accept_synonyms(&["more than"]) {
            return Ok(ServerState::has_at_least_entries(entries(line)? + 1));
        }
        if line.accept_synonyms(&["fewer than", "less than"]) {
            let start = *line;
            return match entries(line)? {
                0 => Err(start.expected(grammar::positive_number())),
                entries => Ok(ServerState::has_at_least_entries(entries).negated()),
            };
        }

        if line.accept("a snapshot") {
            let on_disk_before_index = line.accept("on disk");
            let last = line.after_keyword(&["up to entry", "up to"], Line::index)?;
            if on_disk_before_index || line.accept("on disk") {
                return Ok(ServerState::HasSnapshotOnDisk(last));
            }
            return Ok(ServerState::HasSnapshot(last));
        }
        if line.accept("entry") {
            return ServerState::parse_entry(line);
        }
        let count = line.integer(grammar::after_has())?;
        if line.accept("votes") {
            return Ok(ServerState::HasVotes(count));
        }
        line.expect("entries")?;
        Ok(ServerState::Entries(count))
    }

    /// Parses an index, which "of term 1" and "on disk" can follow in any order.
    fn parse_entry(line: &mut Line<'_>) -> Result<ServerState, ParseError> {
        let index = line.index()?;
        let on_disk_before_term = line.accept("on disk");
        let term = line.optional_term()?;
        let on_disk = on_disk_before_term || line.accept("on disk");
        Ok(ServerState::Entry { index, term, on_disk })
    }

    /// A log has at least n entries if it has entry n.
    fn has_at_least_entries(entries: u64) -> ServerState {
        ServerState::Entry {
            index: Index(entries),
            term: None,
            on_disk: false,
        }
    }
}

impl Belief {
    fn parse(line: &mut Line<'_>) -> Result<Belief, ParseError> {
        let _is_optional = line.accept("that");
        if line.accept_any(&["the members are", "members are"]) {
            return MemberList::parse(line).map(Belief::Members);
        }
        if line.accept_any(&["nobody leads", "there is no leader"]) {
            return Ok(Belief::Leader(None));
        }
        if line.accept("it leads") {
            return Ok(Belief::LeadsItself);
        }
        if line.accept("the leader is") {
            return Ok(Belief::Leader(Some(ServerSelector::parse(line)?)));
        }
        let who = ServerSelector::parse_joined(line)?;
        if let Some(membership) = Membership::parse(line) {
            return Ok(Belief::Member(who, membership));
        }
        if line.accept_any(&["leads", "is the leader"]) {
            return Ok(Belief::Leader(Some(who)));
        }
        if line.accept_any(&["has entry", "has entries up to"]) {
            return Ok(Belief::HasEntry(who, line.index()?));
        }
        Err(line.expected(one_of(&[
            "leads",
            "is a voter",
            "is a learner",
            "is no member",
            "has entry 2",
        ])))
    }
}
