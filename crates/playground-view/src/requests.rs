//! Words an administrator's request, just after a server has taken or refused it.

use playground_model::{MemberChange, label};
use playground_text::{Text, story};
use raft_core::{Change, Node};
use raft_sim::{Command, World};

use crate::queries::known_members;

/// To add a server that is a member already is to promote or demote it.
pub(crate) fn request_in_words(world: &World, command: &Command) -> Option<Text> {
    change_of_role(world, command).or_else(|| label::request_to_leader(command))
}

fn change_of_role(world: &World, command: &Command) -> Option<Text> {
    let (Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. }) = command else {
        return None;
    };
    let asked = command.server().or(world.leader());
    let server = world.server(asked.or_else(|| world.running_nodes().next().map(Node::id))?)?;
    let members = server.configuration();
    // If the server has taken the request, its members have changed already.
    let latest = MemberChange::at(server.log(), server.log().last_index(), &known_members(world, server));
    match *change {
        Change::AddVoter(id) if members.learners().contains(&id) || latest == Some(MemberChange::Promote(id.0)) => {
            Some(story::promote(id.0))
        }
        Change::AddLearner(id) if members.is_voter(id) || latest == Some(MemberChange::Demote(id.0)) => {
            Some(story::demote(id.0))
        }
        _ => None,
    }
}
