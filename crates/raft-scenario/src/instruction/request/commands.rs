//! Translates membership changes and leadership transfers into the simulator's commands, and commands back into words.

use raft_core::{Change, Configuration, NodeId};
use raft_sim::{Command, Server, World};

use super::AdminRequest;
use crate::failure_kind::FailureKind;
use crate::server_selector::{ServerSelector, current_configuration};

impl AdminRequest {
    /// The commands that send the request to each server that `recipient` selects, or else to the leader.
    pub(crate) fn commands(
        &self,
        recipient: Option<&ServerSelector>,
        world: &World,
    ) -> Result<Vec<Command>, FailureKind> {
        let Some(recipient) = recipient else {
            return self.commands_at(None, world);
        };
        let servers = recipient.resolve(world)?;
        let is_active = |id: &&NodeId| world.server(**id).is_some_and(Server::is_active);
        if let Some(id) = servers.iter().find(|id| !is_active(id)) {
            return Err(FailureKind::NotActive(*id));
        }
        let commands = servers.into_iter().map(|server| self.commands_at(Some(server), world));
        Ok(commands.collect::<Result<Vec<_>, _>>()?.concat())
    }

    fn commands_at(&self, recipient: Option<NodeId>, world: &World) -> Result<Vec<Command>, FailureKind> {
        let request_change = |change| match recipient {
            None => Command::ChangeMembers { change },
            Some(server) => Command::ChangeMembersAt { server, change },
        };
        let transfer = |to| match recipient {
            None => Command::TransferLeadership { to },
            Some(server) => Command::TransferLeadershipAt { server, to },
        };
        let change_each =
            |ids: Vec<NodeId>, kind: fn(NodeId) -> Change| ids.into_iter().map(|id| request_change(kind(id))).collect();
        let members_only = |ids| require_members(ids, recipient, world);

        Ok(match self {
            // Servers that are added may not exist yet.
            AdminRequest::AddVoter(who) => change_each(who.resolve_allowing_future(world)?, Change::AddVoter),
            AdminRequest::AddLearner(who) => change_each(who.resolve_allowing_future(world)?, Change::AddLearner),
            AdminRequest::Promote(who) => {
                change_each(members_only(who.resolve_allowing_future(world)?)?, Change::AddVoter)
            }
            AdminRequest::Demote(who) => {
                change_each(members_only(who.resolve_allowing_future(world)?)?, Change::AddLearner)
            }
            AdminRequest::Remove(who) => change_each(who.resolve(world)?, Change::Remove),
            AdminRequest::Replace(next) => vec![request_change(Change::Replace(next.clone()))],
            AdminRequest::Exchange(old, new) => {
                let old = members_only(old.resolve(world)?)?;
                let new = new.resolve_allowing_future(world)?;
                let current = current_configuration(world).leave_joint();
                let next = old.into_iter().fold(current, |next, id| next.without(id));
                let next = new.into_iter().fold(next, |next, id| next.with_voter(id));
                vec![request_change(Change::Replace(next))]
            }
            AdminRequest::Transfer(who) => who.resolve(world)?.into_iter().take(1).map(transfer).collect(),
        })
    }

    /// The command that sends the request to the leader; `None` if that would depend on the cluster's state.
    pub(crate) fn plain_command(&self) -> Option<Command> {
        let request_change = |change| Some(Command::ChangeMembers { change });
        match *self {
            AdminRequest::AddVoter(ServerSelector::Server(id)) | AdminRequest::Promote(ServerSelector::Server(id)) => {
                request_change(Change::AddVoter(id))
            }
            AdminRequest::AddLearner(ServerSelector::Server(id)) | AdminRequest::Demote(ServerSelector::Server(id)) => {
                request_change(Change::AddLearner(id))
            }
            AdminRequest::Remove(ServerSelector::Server(id)) => request_change(Change::Remove(id)),
            AdminRequest::Replace(ref next) => request_change(Change::Replace(next.clone())),
            AdminRequest::Transfer(ServerSelector::Server(to)) => Some(Command::TransferLeadership { to }),
            _ => None,
        }
    }
}

/// Returns `ids` if the server that gets the request, `recipient` or else the leader, has them all as members. Only a
/// leader is checked, because any other server refuses the request anyway.
fn require_members(ids: Vec<NodeId>, recipient: Option<NodeId>, world: &World) -> Result<Vec<NodeId>, FailureKind> {
    if let Some(asked) = recipient.or(world.leader()).and_then(|id| world.node_of(id))
        && asked.leader_state().is_some()
        && let Some(&outsider) = ids.iter().find(|&&id| !asked.configuration().contains(id))
    {
        return Err(FailureKind::NotAMember(outsider));
    }
    Ok(ids)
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
