//! Requests to the leader: membership changes and leadership transfers. The leader may refuse them, and other
//! servers always do.

use playground_text::{grammar, hints};
use raft_core::{Change, Configuration, NodeId};

use super::Instruction;
use crate::error::{ParseError, ParseErrorKind};
use crate::failure::FailureKind;
use crate::line::Line;
use crate::server_selector::{ServerSelector, configuration};
use raft_sim::{Command, Server, World};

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
    /// Returns `None` if the line does not begin with a request.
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
    /// Also returns the server that a transfer is "from", if it is named. `None` if the line does not begin with a
    /// request.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Option<(AdminRequest, Option<ServerSelector>)>, ParseError> {
        let mut from = None;
        let request = if line.accept_any(&["add learner", "add non-voter"]) {
            AdminRequest::AddLearner(single_server(line)?)
        } else if line.accept("demote") {
            let who = single_server(line)?;
            line.accept_synonyms(&["to learner", "to a learner", "to non-voter"]);
            AdminRequest::Demote(who)
        } else if line.accept("add voter") {
            AdminRequest::AddVoter(single_server(line)?)
        } else if line.accept("promote") {
            let who = single_server(line)?;
            line.accept_synonyms(&["to voter", "to a voter"]);
            AdminRequest::Promote(who)
        } else if line.accept_synonyms(&["add", "make"]) {
            let who = single_server(line)?;
            if line.accept_any(&["as a learner", "as learner", "a learner"]) {
                AdminRequest::AddLearner(who)
            } else {
                let _is_usual = line.accept_any(&["as a voter", "as voter", "a voter"]);
                AdminRequest::AddVoter(who)
            }
        } else if line.accept("remove") {
            AdminRequest::Remove(single_server(line)?)
        } else if line.accept_any(&[
            "replace members by",
            "replace the members by",
            "replace members with",
            "replace the members with",
            "change members to",
            "change the members to",
        ]) {
            AdminRequest::Replace(members(line)?.0)
        } else if line.accept("replace") {
            let old = single_server(line)?;
            if !line.accept_synonyms(&["with"]) {
                line.expect("by")?;
            }
            AdminRequest::Exchange(old, single_server(line)?)
        } else if line.accept_any(&["transfer leadership", "transfer the leadership"]) {
            if line.accept("from") {
                from = Some(ServerSelector::parse(line)?);
            }
            let hint = hints::name_new_leader();
            line.expect("to").map_err(|error| error.with_hint(hint))?;
            let to = ServerSelector::parse_single(line)?;
            if from.is_none() {
                from = line.after_keyword(&["from"], ServerSelector::parse)?;
            }
            AdminRequest::Transfer(to)
        } else {
            return Ok(None);
        };
        Ok(Some((request, from)))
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

    /// The commands that send the request to the servers `at`, or else to the leader.
    pub(super) fn commands(&self, at: Option<&ServerSelector>, world: &World) -> Result<Vec<Command>, FailureKind> {
        let Some(at) = at else {
            return self.commands_at(None, world);
        };
        let at = at.resolve(world)?;
        let is_active = |id: &&NodeId| world.server(**id).is_some_and(Server::is_active);
        if let Some(id) = at.iter().find(|id| !is_active(id)) {
            return Err(FailureKind::NotActive(*id));
        }
        let commands = at.into_iter().map(|at| self.commands_at(Some(at), world));
        Ok(commands.collect::<Result<Vec<_>, _>>()?.concat())
    }

    fn commands_at(&self, at: Option<NodeId>, world: &World) -> Result<Vec<Command>, FailureKind> {
        let change = |change| match at {
            None => Command::ChangeMembers { change },
            Some(server) => Command::ChangeMembersAt { server, change },
        };
        let transfer = |to| match at {
            None => Command::TransferLeadership { to },
            Some(server) => Command::TransferLeadershipAt { server, to },
        };
        let change_each =
            |ids: Vec<NodeId>, kind: fn(NodeId) -> Change| ids.into_iter().map(|id| change(kind(id))).collect();
        let members_only = |ids| require_members(ids, at, world);

        Ok(match self {
            // Servers that are added may not exist yet.
            AdminRequest::AddVoter(who) => change_each(who.named(world)?, Change::AddVoter),
            AdminRequest::AddLearner(who) => change_each(who.named(world)?, Change::AddLearner),
            AdminRequest::Promote(who) => change_each(members_only(who.named(world)?)?, Change::AddVoter),
            AdminRequest::Demote(who) => change_each(members_only(who.named(world)?)?, Change::AddLearner),
            AdminRequest::Remove(who) => change_each(who.resolve(world)?, Change::Remove),
            AdminRequest::Replace(next) => vec![change(Change::Replace(next.clone()))],
            AdminRequest::Exchange(old, new) => {
                let old = members_only(old.resolve(world)?)?;
                let new = new.named(world)?;
                let current = configuration(world).leave_joint();
                let next = old.into_iter().fold(current, |next, id| next.without(id));
                let next = new.into_iter().fold(next, |next, id| next.with_voter(id));
                vec![change(Change::Replace(next))]
            }
            AdminRequest::Transfer(who) => who.resolve(world)?.into_iter().take(1).map(transfer).collect(),
        })
    }

    /// The command that sends the request to the leader; `None` if that would depend on the cluster's state.
    pub(crate) fn plain_command(&self) -> Option<Command> {
        let change = |change| Some(Command::ChangeMembers { change });
        match *self {
            AdminRequest::AddVoter(ServerSelector::Server(id)) | AdminRequest::Promote(ServerSelector::Server(id)) => {
                change(Change::AddVoter(id))
            }
            AdminRequest::AddLearner(ServerSelector::Server(id)) | AdminRequest::Demote(ServerSelector::Server(id)) => {
                change(Change::AddLearner(id))
            }
            AdminRequest::Remove(ServerSelector::Server(id)) => change(Change::Remove(id)),
            AdminRequest::Replace(ref next) => change(Change::Replace(next.clone())),
            AdminRequest::Transfer(ServerSelector::Server(to)) => Some(Command::TransferLeadership { to }),
            _ => None,
        }
    }
}

/// Returns `ids` if the server that gets the request, `at` or else the leader, has them all as members. Only a leader
/// is checked, because any other server refuses the request anyway.
fn require_members(ids: Vec<NodeId>, at: Option<NodeId>, world: &World) -> Result<Vec<NodeId>, FailureKind> {
    if let Some(asked) = at.or(world.leader()).and_then(|id| world.node_of(id))
        && asked.leader_state().is_some()
        && let Some(&outsider) = ids.iter().find(|&&id| !asked.configuration().contains(id))
    {
        return Err(FailureKind::NotAMember(outsider));
    }
    Ok(ids)
}

/// Parses a single server, because a leader adds or removes only one at a time.
fn single_server(line: &mut Line<'_>) -> Result<ServerSelector, ParseError> {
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
pub(crate) fn members(line: &mut Line<'_>) -> Result<(Configuration, bool), ParseError> {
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
        if line.optional(another_member).is_none() {
            let names_learners = !learners.is_empty();
            return Ok((Configuration::new(voters).with_learners(learners), names_learners));
        }
    }
}

/// Skips the comma or the "and" before another member.
fn another_member(line: &mut Line<'_>) -> Result<(), ParseError> {
    if !line.accept_sign(",") {
        line.expect("and")?;
    }
    let mut ahead = *line;
    if ahead.accept("learners") || ahead.accept("voters") {
        return Ok(());
    }
    ahead.server()?;
    // "… and S4 is a learner" is another condition. Only these words can follow a member, a request or a condition.
    let can_follow = ["", "and", "or", "at", "on", "within", "for", "learner", "learners"];
    if can_follow.contains(&&*ahead.peek().to_ascii_lowercase()) {
        Ok(())
    } else {
        Err(ahead.expected(grammar::end_of_list()))
    }
}

/// What the command asks a leader to do, as a script would write it; `None` if it is not a request.
pub(crate) fn describe_request(command: &Command) -> Option<String> {
    Some(match command {
        Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. } => match change {
            Change::AddVoter(id) => format!("add voter S{id}"),
            Change::AddLearner(id) => format!("add learner S{id}"),
            Change::Remove(id) => format!("remove S{id}"),
            Change::Replace(next) => format!("replace members by {}", describe_members(next)),
        },
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => {
            format!("transfer leadership to S{to}")
        }
        _ => return None,
    })
}

/// Formats members like "S1, S2 and learner S4".
fn describe_members(configuration: &Configuration) -> String {
    let voters = ServerSelector::List(configuration.voters().to_vec()).to_string();
    match configuration.learners() {
        [] => voters,
        learners => format!("{voters} and learner {}", ServerSelector::List(learners.to_vec())),
    }
}
