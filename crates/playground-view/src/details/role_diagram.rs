//! A server's role diagram, with its last change of role and the reason for it.
//!
//! The diagram shows the *stages* from follower to leader. Two of them depend on the settings: `PreCandidate` for the
//! pre-vote, and `Waiting` for a two-stage election, in which a server that times out waits again before it campaigns.
//!
//! Wherever a role is an `Option<RoleState>`, `None` means that the server is down.

use playground_model::Membership;
use playground_model::Section::{self, Dissertation, Paper};
use playground_model::details::{RoleChange, RoleDiagram, RoleState};
use playground_model::rule_off::why_without;
use playground_text::{Text, reasons, server as words};
use raft_core::{Node, NodeId, Reason, Role as CoreRole, Settings};
use raft_sim::{Timeline, World};

use super::role_history::{RoleMilestone, last_role_change};
use crate::explain::decision::Decision;
use crate::majorities::members_for;
use crate::majorities::quorum_size;

pub(super) fn role_diagram(timeline: &Timeline, server: &raft_sim::Server) -> RoleDiagram {
    let settings = server.node().map_or(timeline.world().settings(), Node::settings);
    let current = current_role(server);
    let membership = match current {
        Some(RoleState::Follower | RoleState::Waiting) => why_not_a_voter(timeline.world(), server),
        _ => None,
    };
    // For a server that cannot vote, the note on its membership replaces the last change of role.
    let last = match membership {
        Some(_) => None,
        None => last_role_change(timeline, server.id(), current),
    };
    RoleDiagram {
        stages: stages(settings, current).collect(),
        now: current,
        last: last.map(|(from, change)| describe_change(server, from, change)),
        membership,
    }
}

fn current_role(server: &raft_sim::Server) -> Option<RoleState> {
    match server.node().map(Node::role) {
        None => None,
        Some(CoreRole::Follower(follower)) if follower.waits_to_campaign => Some(RoleState::Waiting),
        Some(CoreRole::Follower(_)) => Some(RoleState::Follower),
        Some(CoreRole::PreCandidate(_)) => Some(RoleState::PreCandidate),
        Some(CoreRole::Candidate(_)) => Some(RoleState::Candidate),
        Some(CoreRole::Leader(_)) => Some(RoleState::Leader),
    }
}

/// The stages to draw, in order. They include the current one even if the settings have disabled it in the meantime.
fn stages(settings: &Settings, current: Option<RoleState>) -> impl Iterator<Item = RoleState> {
    use RoleState::{Candidate, Follower, Leader, PreCandidate, Waiting};
    let is_enabled = move |stage| match stage {
        Waiting => settings.election_style != raft_core::ElectionStyle::Standard,
        PreCandidate => settings.pre_vote,
        Follower | Candidate | Leader => true,
    };
    [Follower, Waiting, PreCandidate, Candidate, Leader]
        .into_iter()
        .filter(move |&stage| is_enabled(stage) || current == Some(stage))
}

/// Explains why the page labels a server "learner" or "not a member", and says so if the server's own log disagrees.
fn why_not_a_voter(world: &World, server: &raft_sim::Server) -> Option<Text> {
    let shown = Membership::of(server.id(), &members_for(world, server));
    let why = match shown {
        Membership::Learner => words::is_learner(),
        Membership::NotAMember => words::is_outsider(),
        Membership::Voter | Membership::Unknown => return None,
    };
    let own = Membership::of(server.id(), &server.configuration());
    Some(if own == shown { why } else { words::not_in_own_log(why) })
}

fn describe_change(server: &raft_sim::Server, from: Option<RoleState>, change: RoleMilestone) -> RoleChange {
    let (mut why, section) = explain_change(server, from, &change);
    if let Some(disabled_rule) = change.missing_rule {
        why = why_without(disabled_rule, Some(why));
    }
    // A follower keeps its role when the term rises, so the explanation can be about an earlier term.
    if let Some(term) = change.follows_since
        && server.node().is_some_and(|node| term < node.current_term())
    {
        why = words::in_earlier_term(term.0, why);
    }
    RoleChange {
        from,
        to: change.to,
        at_us: change.at.0,
        event: change.event,
        why,
        section,
    }
}

/// Why the server left the role `from`, and the section of the paper or dissertation that covers the change.
fn explain_change(
    server: &raft_sim::Server,
    from: Option<RoleState>,
    change: &RoleMilestone,
) -> (Text, Option<Section>) {
    let Some(reason) = change.reason else {
        // Crashes and starts have no reason. For any other change, the timeline has already discarded the event.
        return match (from, change.to) {
            (_, None) if server.crash().is_some_and(|crash| crash.is_planned) => (words::stopped(), None),
            (_, None) => (words::crashed(), None),
            (None, Some(_)) => (words::started(), Some(Paper("5.2"))),
            (Some(_), Some(_)) => (words::long_ago(), None),
        };
    };
    let won_in_joint_consensus = server.victory().is_some_and(|victory| victory.configuration.is_joint());
    if change.won_pre_vote {
        (words::majority_would_vote(), Some(Dissertation("9.6")))
    } else if change.is_by_hand {
        let (_, section) = explain_reason(from, &reason);
        (reasons::made_to_time_out(), section)
    } else if won_in_joint_consensus && matches!(reason, Reason::Elected { .. }) {
        (reasons::both_majorities_voted(), Some(Paper("6")))
    } else if let Reason::Elected { votes, .. } = reason
        && let Some(victory) = server.victory()
        && let Some(needed) = quorum_size(&victory.configuration, victory.rules)
    {
        (words::won(votes, needed), Some(Paper("5.2")))
    } else {
        explain_reason(from, &reason)
    }
}

/// Words a server's decision as the cause of a role change. Most decisions keep their usual text from [`Decision`].
fn explain_reason(from: Option<RoleState>, reason: &Reason) -> (Text, Option<Section>) {
    let (why, section) = match *reason {
        Reason::ElectionTimedOut { waited_us, .. } if from == Some(RoleState::Candidate) => {
            (reasons::no_majority(waited_us / 1_000), Paper("5.2"))
        }
        Reason::ElectionTimedOut { .. } | Reason::PreVoteBegan { .. } | Reason::HeartbeatTimedOut { .. }
            if matches!(from, Some(RoleState::PreCandidate | RoleState::Candidate)) =>
        {
            (reasons::attempt_failed(), Paper("5.2"))
        }
        Reason::LeaderHeard { leader, term, .. } => (reasons::leader_heard(leader.0, term.0), Paper("5.2")),
        Reason::VoteGranted { to, .. } => (words::voted_for_another(to.0), Paper("5.2")),
        _ => {
            // Any id will do, because no reason for a role change names the server itself.
            let Decision { why, section, .. } = Decision::of(NodeId::default(), reason);
            (why.unwrap_or_else(words::long_ago), section)
        }
    };
    (why, Some(section))
}
