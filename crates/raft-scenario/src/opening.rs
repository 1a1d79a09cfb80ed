//! `leader: S1`: a real election that runs before the author's first step.
//!
//! This election is called the *opening*. It consists of ordinary steps at the start of the script, which time out the
//! chosen server and wait until it leads. Meanwhile, the other servers (its *rivals*) have manual timeouts, so that
//! they cannot start an election of their own.

use raft_core::{Instant, NodeId, Term};
use raft_sim::{Config, ManualTimeout, World};

use crate::failure::FailureKind;
use crate::line::TIME_US_MAX;
use crate::server_selector::current_configuration;
use crate::{
    Condition, Instruction, LinkChange, ScriptAction, ScriptStep, ServerAction, ServerSelector, ServerState, When,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Opening {
    pub(crate) leader: NodeId,
    /// The number of the `leader:` line. The opening's steps are attributed to this line.
    pub(crate) line: usize,
    pub(crate) text: String,
}

impl Opening {
    /// The election's steps. `initial_actions` are the header's settings for single servers and links.
    pub(crate) fn steps(&self, config: &Config, initial_actions: &[(usize, String, ScriptAction)]) -> Vec<ScriptStep> {
        /// Enough for the slowest zones, whatever the script's patience is.
        const WAIT_US_MAX: u64 = 20_000_000;
        let leader = ServerSelector::Server(self.leader);
        let step = |when, actions| ScriptStep {
            line: self.line,
            text: self.text.clone(),
            when,
            wait_us_max: Some(WAIT_US_MAX),
            actions,
        };
        let time_out = ScriptAction::Do(Instruction::To(ServerAction::TimeOut, leader.clone()));
        let campaign = |when| step(when, vec![(self.line, self.text.clone(), time_out.clone())]);

        let mut steps = vec![campaign(When::At(Instant(0)))];
        if let Some(term) = self.term_to_catch_up_with(config) {
            let states = [ServerState::InTerm(term), ServerState::Leads(None)];
            let groups = states.map(|state| vec![Condition::Server(leader.clone(), state)]);
            steps.push(campaign(When::Until(vec![Condition::Either(groups.into())])));
        }
        steps.push(step(
            When::Until(self.end_conditions(config, initial_actions)),
            Vec::new(),
        ));
        steps
    }

    /// The opening normally ends when all followers have caught up. It ends as soon as the server leads if a workload
    /// or a lossy link could keep them behind, or if the header gives logs, whose repair the author wants to show.
    fn end_conditions(&self, config: &Config, initial_actions: &[(usize, String, ScriptAction)]) -> Vec<Condition> {
        let leader = ServerSelector::Server(self.leader);
        let is_loss =
            |action: &ScriptAction| matches!(action, ScriptAction::Do(Instruction::Link(LinkChange::Loss(_), _)));
        let may_never_match = config.workload.is_some() || initial_actions.iter().any(|(.., action)| is_loss(action));
        if may_never_match || !config.initial_disks.is_empty() {
            vec![Condition::Server(leader, ServerState::Leads(None))]
        } else {
            let others = (1..=config.servers).map(NodeId).filter(|&id| id != self.leader);
            let follows =
                |id| Condition::Server(ServerSelector::Server(id), ServerState::Follows(Some(leader.clone())));
            let all_matched = Condition::Server(leader.clone(), ServerState::AllMatched);
            others.map(follows).chain([all_matched]).collect()
        }
    }

    /// The highest initial term, if the opening needs a second campaign. A server that starts below that term may only
    /// learn of it from its first campaign, and with manual timeouts it would never try again.
    fn term_to_catch_up_with(&self, config: &Config) -> Option<Term> {
        let disks = &config.initial_disks;
        let highest = disks.iter().map(|disk| disk.term).max()?;
        let own = disks
            .iter()
            .find(|disk| disk.server == self.leader)
            .map_or(Term(0), |disk| disk.term);
        let is_manual = config.manual_timeouts.iter().any(|manual| manual.server == self.leader);
        (is_manual && own < highest).then_some(highest)
    }

    /// Why the election has failed.
    pub(crate) fn failure(&self, world: &World) -> FailureKind {
        let members = current_configuration(world);
        let log_end = |id| {
            let log = world.server(id)?.log();
            Some((log.term_at(log.last_index()), log.last_index()))
        };
        // A voter only supports a candidate whose log is at least as up to date: by last term, then by last index.
        let supporters = members
            .voters()
            .iter()
            .filter(|&&id| log_end(id) <= log_end(self.leader));
        if members.is_voter(self.leader) && supporters.count() >= members.majority() {
            FailureKind::NoVotesInTime(self.leader)
        } else {
            FailureKind::NotElected(self.leader)
        }
    }

    /// The manual timeouts during the election: the author's, and the rivals'.
    pub(crate) fn timeouts_during(&self, config: &Config) -> Vec<ManualTimeout> {
        let rivals = self.rival_timeouts(config, TIME_US_MAX);
        config.manual_timeouts.iter().copied().chain(rivals).collect()
    }

    /// The manual timeouts to keep in the recording once the opening has ended: the author's, and those of the rivals
    /// that could have timed out by now. Most openings end before any rival could.
    pub(crate) fn timeouts_after(&self, config: &Config, world: &World) -> Vec<ManualTimeout> {
        let was_needed = |rival: &ManualTimeout| {
            let shortest_us = world.settings_of(rival.server).leader_stickiness_us();
            shortest_us.min(config.raft.leader_stickiness_us()) <= rival.until_us
        };
        let rivals = self.rival_timeouts(config, world.now().0).filter(was_needed);
        config.manual_timeouts.iter().copied().chain(rivals).collect()
    }

    fn rival_timeouts(&self, config: &Config, until_us: u64) -> impl Iterator<Item = ManualTimeout> {
        let rivals = (1..=config.servers).map(NodeId).filter(|&id| id != self.leader);
        rivals.map(move |server| ManualTimeout { server, until_us })
    }
}
