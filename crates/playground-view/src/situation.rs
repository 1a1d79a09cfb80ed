//! Derives the [`Situation`]: who leads, who can reach a majority and what has happened to the user's requests.
//!
//! The situation is what an observer of the whole cluster knows: it is read from the links and from every server's
//! state. A leader therefore counts as cut off as soon as its links are cut, before it could notice that itself.
//!
//! A *campaign* is a server's attempt to get elected. A *shortage* is the reason why no majority is left. An *errand*
//! is a request by the user other than a write. The *cursor* is the moment of the timeline that the page shows.

mod leaders;
mod reads;
mod writes;

use std::cmp::Reverse;

use playground_model::situation::{Campaign, Errand, Leader, Shortage, Situation};
use playground_model::{AnswerView, label};
use raft_core::{Node, NodeId, Role, Rules, Term};
use raft_sim::{Client, Command, Milestone, MilestoneKind, Operation, Timeline, World, kv};

use self::leaders::describe_leader;
use self::writes::writes;
use super::majorities::{can_answer, current_members, electorate, supporters_among};
use super::queries::{down_servers, is_stopped, past_commands, running_nodes};
use super::quorum::quorum;

pub fn situation_at(timeline: &Timeline) -> Situation {
    let world = timeline.world();
    let mut leaders: Vec<Leader> = running_nodes(world)
        .filter_map(|node| describe_leader(timeline, node))
        .collect();
    leaders.sort_by_key(|leader| Reverse(leader.term));

    // `running_nodes` includes paused servers, which cannot campaign.
    let active = running_nodes(world).filter(|node| is_running(world, node.id()));
    Situation {
        quorum: quorum(world, &leaders),
        shortage: lacks_majority(world).then(|| shortage(world)),
        candidates: active.filter_map(|node| Some((node.id().0, campaign(node)?))).collect(),
        down: down_servers(world).map(|server| server.0).collect(),
        has_planned_stop: down_servers(world).any(|server| is_stopped(world, server)),
        stalled: stalled_voters(world),
        has_begun: running_nodes(world).any(|node| node.current_term() > Term(0)),
        is_raft: is_raft(world),
        writes: writes(timeline, &leaders),
        errand: latest_errand(timeline),
        leaders,
    }
}

/// Whether the situation has a [shortage](Situation::shortage).
pub fn lacks_majority(world: &World) -> bool {
    // The leaders only affect how the quorum is described.
    quorum(world, &[]).is_some_and(|quorum| !quorum.is_met())
}

/// See [`Situation::is_raft`].
pub fn is_raft(world: &World) -> bool {
    world.rules() == Rules::ALL && !has_violation(world)
}

fn has_violation(world: &World) -> bool {
    world
        .properties()
        .is_some_and(|checked| checked.violations().next().is_some())
}

/// Whether a server is neither down nor paused.
fn is_running(world: &World, server: NodeId) -> bool {
    // No link lies between a server and itself, so this tests only the server's own state.
    can_answer(world, server, server)
}

fn has_stalled_disk(world: &World, server: NodeId) -> bool {
    world.server(server).is_some_and(|server| server.disk().is_stalled())
}

fn stalled_voters(world: &World) -> Vec<u64> {
    running_nodes(world)
        .map(Node::id)
        .filter(|&id| has_stalled_disk(world, id) && current_members(world).is_voter(id))
        .map(|id| id.0)
        .collect()
}

/// Why there is no majority: whether healing the links would be enough, or too few servers are running.
fn shortage(world: &World) -> Shortage {
    let running = electorate(&current_members(world), world.rules()).count(|voter| is_running(world, NodeId(voter)));
    // A server that has missed an uncommitted membership change still uses the old configuration, in which the running
    // servers may be a majority.
    let could_win_once_healed = |node: &Node<_>| {
        node.may_campaign() && supporters_among(world, node, |voter| is_running(world, voter)).is_met()
    };
    if running_nodes(world).next().is_none() {
        Shortage::AllDown
    } else if running.is_met() || running_nodes(world).any(could_win_once_healed) {
        Shortage::Disconnected
    } else {
        Shortage::TooFewRunning
    }
}

/// The milestone at which the leader of `term` was elected.
fn election(timeline: &Timeline, term: Term) -> Option<&Milestone> {
    timeline
        .milestones()
        .iter()
        .rfind(|milestone| milestone.kind == MilestoneKind::Elected(term))
}

/// How a candidate's election is going, judged by the best and the worst case for the votes that are still missing.
/// Returns `None` for a follower or a leader.
fn campaign(node: &Node<kv::Command>) -> Option<Campaign> {
    let (votes, own_vote, while_undecided) = match node.role() {
        Role::PreCandidate(role) => (&role.votes, true, Campaign::AsksForPreVotes),
        Role::Candidate(role) if role.transfer => (&role.votes, role.own_vote, Campaign::TakesOver),
        Role::Candidate(role) => (&role.votes, role.own_vote, Campaign::AsksForVotes),
        Role::Follower(_) | Role::Leader(_) => return None,
    };
    let vote_of = |id: NodeId| {
        if id == node.id() {
            Some(own_vote)
        } else {
            votes.get(id).copied()
        }
    };
    let members = node.configuration();
    let rules = node.settings().rules;

    let can_still_win = members.is_quorum(rules, |id| vote_of(id) != Some(false));
    if !can_still_win {
        return Some(Campaign::Refused);
    }
    let has_enough_votes = members.is_quorum(rules, |id| vote_of(id) == Some(true));
    if has_enough_votes {
        // The candidate needs no further votes, but its own counts only once it is on disk.
        return Some(Campaign::SavesOwnVote);
    }
    Some(while_undecided)
}

/// Whether one of the user's clients is waiting for the value of `key`.
fn is_being_read(timeline: &Timeline, key: &str) -> bool {
    timeline
        .world()
        .clients()
        .iter()
        .filter(|client| timeline.is_own(client.id()))
        .filter_map(|client| client.call())
        .any(|call| matches!(&call.operation, Operation::Read { key: read, .. } if **read == *key))
}

/// The latest request before the cursor, if it is the user's read, a snapshot, a membership change or giving up.
fn latest_errand(timeline: &Timeline) -> Option<Errand> {
    let world = timeline.world();
    let (moment, command) = past_commands(timeline)
        .iter()
        .rfind(|(_, command)| is_request(command))?;
    match command {
        Command::Ask {
            client,
            operation: read @ Operation::Read { .. },
            ..
        } if timeline.is_own(*client) => Some(Errand::Read {
            key: label::brief(read.key()),
            is_answered: world.client(*client)?.call().is_none() && !is_being_read(timeline, read.key()),
            surprise: reads::surprise(timeline, *client, *moment),
        }),
        Command::GiveUp { client } if timeline.is_own(*client) => give_up_errand(world.client(*client)?),
        Command::TakeSnapshot { server } => snapshot_errand(world, *server),
        Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. } => Some(Errand::MemberChange),
        _ => None,
    }
}

fn is_request(command: &Command) -> bool {
    matches!(
        command,
        Command::Ask { .. }
            | Command::GiveUp { .. }
            | Command::TakeSnapshot { .. }
            | Command::ChangeMembers { .. }
            | Command::ChangeMembersAt { .. }
    )
}

/// `None` once a queued request has followed the one that the client gave up on.
fn give_up_errand(client: &Client) -> Option<Errand> {
    Some(Errand::GiveUp {
        client: client.id().0,
        outcome: AnswerView::of_abandoned(client.abandoned(client.serial())?),
    })
}

/// The result of asking a server to take a snapshot. Returns `None` if the server is down or has no snapshot.
fn snapshot_errand(world: &World, server: NodeId) -> Option<Errand> {
    let node = world.node_of(server)?;
    let index = node.snapshot().last.index.0;
    (index > 0).then_some(Errand::Snapshot {
        server: server.0,
        index,
        keeps_entries: node.log().base().index.0 < index && current_members(world).is_voter(server),
    })
}
