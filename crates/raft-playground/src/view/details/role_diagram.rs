//! A server's role diagram, with its last change of role and the reason for it.
//!
//! Wherever a role is an `Option<RoleState>`, `None` means that the server is down.

use playground_text::{Text, reasons, server as words};
use raft_core::{Node, NodeId, Reason, Role as CoreRole};
use raft_sim::{Timeline, World};

use super::role_history::{RoleMilestone, last_role_change};
use crate::explain::decision::Decision;
use crate::explain::rule_off::why_without;
use crate::model::Membership;
use crate::model::Section::{self, Dissertation, Paper};
use crate::model::details::{RoleChange, RoleDiagram, RoleState};
use crate::view::majorities::members_for;

impl RoleDiagram {
    pub(super) fn of(timeline: &Timeline, server: &raft_sim::Server) -> RoleDiagram {
        let settings = server.node().map_or(timeline.world().settings(), Node::settings);
        let current = match server.node().map(Node::role) {
            None => None,
            Some(CoreRole::Follower(follower)) if follower.waits_to_stand => Some(RoleState::Waiting),
            Some(CoreRole::Follower(_)) => Some(RoleState::Follower),
            Some(CoreRole::PreCandidate(_)) => Some(RoleState::PreCandidate),
            Some(CoreRole::Candidate(_)) => Some(RoleState::Candidate),
            Some(CoreRole::Leader(_)) => Some(RoleState::Leader),
        };
        let is_two_stage = settings.election_style != raft_core::ElectionStyle::Standard;
        // Always include the current state, because the settings may have changed since the server entered it.
        let optional_stage = |stage, is_set| (is_set || current == Some(stage)).then_some(stage);
        let stages = [
            Some(RoleState::Follower),
            optional_stage(RoleState::Waiting, is_two_stage),
            optional_stage(RoleState::PreCandidate, settings.pre_vote),
            Some(RoleState::Candidate),
            Some(RoleState::Leader),
        ];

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
            stages: stages.into_iter().flatten().collect(),
            now: current,
            last: last.map(|(from, change)| describe_change(server, from, change)),
            membership,
        }
    }
}

/// Explains the titles "learner" and "not a member".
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
    let won_jointly = server.victory().is_some_and(|victory| victory.configuration.is_joint());
    let (why, section) = match change.reason {
        None if change.to.is_none() => (words::crashed(), None),
        None if from.is_none() => (words::started(), Some(Paper("5.2"))),
        None => (words::long_ago(), None),
        Some(_) if change.won_pre_vote => (words::majority_would_vote(), Some(Dissertation("9.6"))),
        Some(reason) if change.is_by_hand => (reasons::made_to_time_out(), explain_reason(from, &reason).1),
        Some(Reason::Elected { .. }) if won_jointly => (reasons::both_majorities_voted(), Some(Paper("6"))),
        Some(reason) => explain_reason(from, &reason),
    };
    let why = match change.missing_rule {
        Some(rule) => why_without(rule, Some(why)),
        None => why,
    };
    RoleChange {
        from,
        to: change.to,
        at_us: change.at.0,
        event: change.event,
        why: match change.follows_since.zip(server.node()) {
            Some((term, node)) if term < node.current_term() => words::in_earlier_term(term.0, why),
            _ => why,
        },
        section,
    }
}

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
