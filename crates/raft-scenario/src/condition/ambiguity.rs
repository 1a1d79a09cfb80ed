//! Finds conditions that a reader would take to mean something else. They keep their meaning, and get a warning. If
//! one passes although it is false as that reader takes it, the warning becomes a [flaw](crate::warning).

use playground_text::{Text, mistakes};
use raft_sim::World;

use super::{Condition, ServerState};
use crate::server_selector::{ServerSelector, Status};
use crate::times::Times;

#[derive(Clone, Copy)]
enum Ambiguity {
    /// "somebody crashed twice" and "a follower crashed twice" add up several servers' crashes, but can be read as one
    /// server's.
    Total,
    /// "every follower is up" cannot be false, because a server that is down has no role.
    RoleIsUp,
    /// "S1 cannot reach every follower" means none of them, but can be read as not all of them.
    ReachesNone,
}

impl Condition {
    /// The advice for the first ambiguous part of the condition, if it has one.
    pub(crate) fn advice_on_ambiguity(&self) -> Option<Text> {
        match self {
            Condition::Not(part) | Condition::NegatedVerb(part) => part.advice_on_ambiguity(),
            Condition::Either(groups) => groups.iter().flatten().find_map(Condition::advice_on_ambiguity),
            _ => self.ambiguity().map(|ambiguity| match ambiguity {
                Ambiguity::Total => mistakes::count_is_a_total(),
                Ambiguity::RoleIsUp => mistakes::role_is_up(),
                Ambiguity::ReachesNone => mistakes::reaches_none(),
            }),
        }
    }

    /// The condition with each ambiguous part replaced by what a reader could take it to mean.
    pub(crate) fn other_reading(&self, world: &World) -> Condition {
        let reread = |part: &Condition| part.other_reading(world);
        match (self, self.ambiguity()) {
            (Condition::Not(part), _) => Condition::Not(Box::new(reread(part))),
            (Condition::NegatedVerb(part), _) if part.ambiguity().is_some() => Condition::Not(Box::new(reread(part))),
            (Condition::Either(groups), _) => {
                Condition::Either(groups.iter().map(|group| group.iter().map(reread).collect()).collect())
            }
            (Condition::HappenedTimes(_, event, times), Some(Ambiguity::Total)) => {
                let of_server = |id| {
                    vec![Condition::HappenedTimes(
                        ServerSelector::Server(id),
                        event.clone(),
                        *times,
                    )]
                };
                Condition::Either(
                    ServerSelector::Everybody
                        .ids(world)
                        .into_iter()
                        .map(of_server)
                        .collect(),
                )
            }
            // "the leader" is always the current one.
            (Condition::Server(ServerSelector::Leader, _), Some(Ambiguity::RoleIsUp)) => self.clone(),
            // Any server that is down could be the one that the author has in mind.
            (Condition::Server(_, ServerState::IsUp), Some(Ambiguity::RoleIsUp)) => {
                Condition::Server(ServerSelector::Everybody, ServerState::IsUp)
            }
            (_, Some(Ambiguity::RoleIsUp)) => Condition::Server(ServerSelector::Anybody, ServerState::IsDown),
            (Condition::Server(who, _), Some(Ambiguity::ReachesNone)) => {
                let reaches_all = ServerState::Reaches(ServerSelector::Followers, true);
                Condition::Server(who.clone(), reaches_all.negated())
            }
            _ => self.clone(),
        }
    }

    fn ambiguity(&self) -> Option<Ambiguity> {
        use ServerSelector::{AllWith, AnyWith, Anybody, Candidate, Follower, Followers, Leader};
        match self {
            Condition::HappenedTimes(Anybody | Follower | Candidate, _, times)
                if !matches!(times, Times::Exactly(0) | Times::AtMost(0) | Times::AtLeast(0 | 1)) =>
            {
                Some(Ambiguity::Total)
            }
            Condition::Server(
                Leader
                | Follower
                | Followers
                | Candidate
                | AllWith(Status::Leader | Status::Candidate)
                | AnyWith(Status::Leader | Status::Candidate),
                ServerState::IsDown,
            )
            | Condition::Server(Followers, ServerState::IsUp) => Some(Ambiguity::RoleIsUp),
            Condition::Server(_, ServerState::Reaches(Followers, false)) => Some(Ambiguity::ReachesNone),
            _ => None,
        }
    }
}
