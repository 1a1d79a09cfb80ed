//! Requests to the leader: membership changes and leadership transfers. The leader may refuse them, and other
//! servers always do.

mod commands;

use playground_text::{grammar, hints};
use raft_core::{Configuration, NodeId};

use super::Instruction;
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::server_selector::ServerSelector;

pub(crate) use commands::describe_request;

/// An administrator's request to the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AdminRequest {
    /// Add a voter, or make a learner a voter.
    AddVoter(ServerSelector),
    /// Add a learner, or make a voter a learner.
    AddLearner(ServerSelector),
    /// Make a member a voter.
    Promote(ServerSelector),
    /// Make a member a learner.
    Demote(ServerSelector),
    Remove(ServerSelector),
    /// Replace all members, by joint consensus.
    Replace(Configuration),
    /// Replace the first server with the second, by joint consensus.
    Exchange(ServerSelector, ServerSelector),
    /// Transfer leadership to this server.
    Transfer(ServerSelector),
}

impl Instruction {
    /// Parses a request with its optional prefix ("ask S2 to", "try to") and clauses ("at S2", "in zone east"). Returns
    /// `None` if the line does not begin with a request.
    pub(super) fn parse_request(line: &mut Line<'_>) -> Result<Option<Instruction>, ParseError> {
        let mut asked = None;
        if line.accept("ask") {
            asked = Some(ServerSelector::parse(line)?);
            line.expect("to")?;
        }
        let may_be_refused = asked.is_none() && line.accept("try to");
        let Some((request, from)) = AdminRequest::parse(line)? else {
            if may_be_refused || asked.is_some() {
                return Err(line.expected(grammar::refusable_request()));
            }
            return Ok(None);
        };

        let mut at = asked.or(from);
        let mut zone = None;
        // The clauses can come in any order, but each only once.
        loop {
            if at.is_none() && line.accept_any(&["at", "on"]) {
                at = Some(ServerSelector::parse(line)?);
            } else if zone.is_none()
                && let Some(server) = request.newcomer()
                && line.accept_any(&["in zone", "to zone"])
            {
                zone = Some((server, line.word(grammar::zone_name())?.to_owned()));
            } else {
                return Ok(Some(Instruction::Request {
                    request,
                    at,
                    zone,
                    may_be_refused,
                }));
            }
        }
    }
}

impl AdminRequest {
    /// Parses a request like "remove S3". For "transfer leadership from S1 to S2", it also returns the server to ask,
    /// S1. Returns `None` if the line does not begin with a request.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Option<(AdminRequest, Option<ServerSelector>)>, ParseError> {
        let request = if line.accept_any(&["add learner", "add non-voter"]) {
            AdminRequest::AddLearner(parse_single_server(line)?)
        } else if line.accept("demote") {
            let who = parse_single_server(line)?;
            line.accept_synonyms(&["to learner", "to a learner", "to non-voter"]);
            AdminRequest::Demote(who)
        } else if line.accept("add voter") {
            AdminRequest::AddVoter(parse_single_server(line)?)
        } else if line.accept("promote") {
            let who = parse_single_server(line)?;
            line.accept_synonyms(&["to voter", "to a voter"]);
            AdminRequest::Promote(who)
        } else if line.accept_synonyms(&["add", "make"]) {
            AdminRequest::parse_addition(line)?
        } else if line.accept("remove") {
            AdminRequest::Remove(parse_single_server(line)?)
        } else if line.accept_any(&[
            "replace members by",
            "replace the members by",
            "replace members with",
            "replace the members with",
            "change members to",
            "change the members to",
        ]) {
            AdminRequest::Replace(parse_members(line)?.0)
        } else if line.accept("replace") {
            let old = parse_single_server(line)?;
            if !line.accept_synonyms(&["with"]) {
                line.expect("by")?;
            }
            AdminRequest::Exchange(old, parse_single_server(line)?)
        } else if line.accept_any(&["transfer leadership", "transfer the leadership"]) {
            return AdminRequest::parse_transfer(line).map(Some);
        } else {
            return Ok(None);
        };
        Ok(Some((request, None)))
    }

    /// Parses "S4" or "S4 as a learner", after "add".
    fn parse_addition(line: &mut Line<'_>) -> Result<AdminRequest, ParseError> {
        let who = parse_single_server(line)?;
        if line.accept_any(&["as a learner", "as learner", "a learner"]) {
            Ok(AdminRequest::AddLearner(who))
        } else {
            let _is_optional = line.accept_any(&["as a voter", "as voter", "a voter"]);
            Ok(AdminRequest::AddVoter(who))
        }
    }

    /// Parses "to S2", with an optional "from S1" before or after it. Also returns the server to ask, S1.
    fn parse_transfer(line: &mut Line<'_>) -> Result<(AdminRequest, Option<ServerSelector>), ParseError> {
        let mut from = line.after_keyword(&["from"], ServerSelector::parse)?;
        let hint = hints::name_new_leader();
        line.expect("to").map_err(|error| error.with_hint(hint))?;
        let to = ServerSelector::parse_single(line)?;
        if from.is_none() {
            from = line.after_keyword(&["from"], ServerSelector::parse)?;
        }
        Ok((AdminRequest::Transfer(to), from))
    }

    /// The server that the request adds, if it is named directly. Only such a server can be given a zone.
    fn newcomer(&self) -> Option<NodeId> {
        match self {
            AdminRequest::AddVoter(ServerSelector::Server(id))
            | AdminRequest::AddLearner(ServerSelector::Server(id))
            | AdminRequest::Exchange(_, ServerSelector::Server(id)) => Some(*id),
            _ => None,
        }
    }
}

/// Parses a single server, because only "replace members" changes several at once.
fn parse_single_server(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
    let start = *line;
    match ServerSelector::parse_joined(line)? {
        ServerSelector::List(_) | ServerSelector::Zone(_) => {
            let error = start.error(ParseErrorKind::OneAtATime);
            Err(error.with_hint(hints::replace_members()))
        }
        who => Ok(who),
    }
}

/// Parses a configuration like "S1, S2 and learner S4", and also returns whether it names learners. A comma or "and"
/// can also be followed by another instruction or condition.
pub(crate) fn parse_members(line: &mut Line<'_>) -> Result<(Configuration, bool), ParseError> {
    let mut voters = Vec::new();
    let mut learners = Vec::new();
    let mut are_learners = false;
    loop {
        if line.accept("learners") {
            are_learners = true;
        } else if line.accept("voters") {
            are_learners = false;
        }
        let id = line.server()?;
        if are_learners {
            learners.push(id);
        } else {
            voters.push(id);
        }
        if line.optional(skip_member_separator).is_none() {
            let names_learners = !learners.is_empty();
            return Ok((Configuration::new(voters).with_learners(learners), names_learners));
        }
    }
}

/// Skips the comma or the "and" before another member.
fn skip_member_separator(line: &mut Line<'_>) -> Result<(), ParseError> {
    if !line.accept_sign(",") {
        line.expect("and")?;
    }
    let mut ahead = *line;
    if ahead.accept("learners") || ahead.accept("voters") {
        return Ok(());
    }
    ahead.server()?;
    // "… and S4 is a learner" begins another condition, so what follows the server decides whether it is a member.
    let next_word = ahead.peek().to_ascii_lowercase();
    let is_at_sign_or_end = next_word.is_empty();
    let can_follow_member = ["and", "or", "at", "on", "within", "for", "learner", "learners"];
    if is_at_sign_or_end || can_follow_member.contains(&next_word.as_str()) {
        Ok(())
    } else {
        Err(ahead.expected(grammar::end_of_list()))
    }
}
