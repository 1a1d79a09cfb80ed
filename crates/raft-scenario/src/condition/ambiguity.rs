//! Finds conditions that a reader would take to mean something else. They keep their meaning, and get a warning.

use playground_text::{Text, mistakes};

use super::{Condition, ServerState};
use crate::server_selector::{ServerSelector, Status};
use crate::times::Times;

impl Condition {
    pub(super) fn ambiguity(&self) -> Option<Text> {
        use ServerSelector::{AllWith, Anybody, Candidate, Follower, Followers, Leader};
        match self {
            Condition::HappenedTimes(Anybody, _, times)
                if !matches!(times, Times::Exactly(0) | Times::AtMost(0) | Times::AtLeast(0 | 1)) =>
            {
                Some(mistakes::count_is_a_total())
            }
            Condition::Server(
                Leader | Follower | Followers | Candidate | AllWith(Status::Leader | Status::Candidate),
                ServerState::IsDown,
            )
            | Condition::Server(Followers, ServerState::IsUp) => Some(mistakes::role_is_up()),
            Condition::Server(_, ServerState::Reaches(Followers, false)) => Some(mistakes::reaches_none()),
            _ => None,
        }
    }
}
