//! `leader: S1`: a real election that runs before the author's first block.
//!
//! This election is called the *opening*. It consists of ordinary blocks at the start of the script, which time out the
//! chosen server and wait until it leads. Meanwhile, the other servers (its *rivals*) have manual timeouts, so that
//! they cannot start an election of their own. If those blocks do not produce a lasting leader, `play/opening.rs` adds
//! more.

use raft_core::{Instant, NodeId, Rule, Rules, Term};
use raft_sim::{Config, ManualTimeout, Property, World};

use crate::failure_kind::Defeat;
use crate::line::TIME_US_MAX;
use crate::server_selector::current_configuration;
use crate::{Block, Condition, Instruction, LinkChange, ScriptAction, ServerAction, ServerSelector, ServerState, When};

/// How long each of the opening's blocks waits: enough for the slowest zones, whatever the script's patience is.
pub(crate) const WAIT_US_MAX: u64 = 20_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Opening {
    pub(crate) leader: NodeId,
    /// The number of the `leader:` line. The opening's blocks are attributed to this line.
    pub(crate) line: usize,
    pub(crate) text: String,
}

impl Opening {
    /// The election's blocks. `initial_actions` are the header's settings for single servers and links.
    pub(crate) fn blocks(&self, config: &Config, initial_actions: &[(usize, String, ScriptAction)]) -> Vec<Block> {
        let mut blocks = vec![self.campaign(When::At(Instant(0)))];
        if let Some(term) = self.term_to_catch_up_with(config) {
            let states = [ServerState::InTerm(term), ServerState::Leads(None)];
            let groups = states.map(|state| vec![Condition::Server(ServerSelector::Server(self.leader), state)]);
            blocks.push(self.campaign(When::Until(vec![Condition::Either(groups.into())])));
        }
        blocks.push(self.wait(When::Until(self.end_conditions(config, initial_actions))));
        blocks
    }

    /// A block that times out the chosen server.
    pub(crate) fn campaign(&self, when: When) -> Block {
        let time_out = Instruction::To(ServerAction::TimeOut, ServerSelector::Server(self.leader));
        Block {
            actions: vec![(self.line, self.text.clone(), ScriptAction::Do(time_out))],
            ..self.wait(when)
        }
    }

    pub(crate) fn wait(&self, when: When) -> Block {
        Block {
            line: self.line,
            text: self.text.clone(),
            when,
            wait_us_max: Some(WAIT_US_MAX),
            actions: Vec::new(),
        }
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

    /// Why the server does not lead.
    pub(crate) fn defeat(&self, world: &World) -> Defeat {
        let members = current_configuration(world);
        let rules = world.rules();
        let would_vote = |id, rules| members.is_voter(id) && self.has_support_of(id, rules, world);
        let can_win = |rules| members.is_quorum(rules, |id| would_vote(id, rules));
        let delivers = |from, to| from == to || world.network().link(from, to).loss_ppm < Config::PPM_MAX;
        let can_vote = |id| would_vote(id, rules) && delivers(self.leader, id) && delivers(id, self.leader);
        let elected = world
            .properties()
            .and_then(|properties| properties.seen(Property::LeaderElected));

        if !members.is_voter(self.leader) {
            Defeat::NotAVoter
        } else if !can_win(rules) {
            let needed = Rule::ALL.iter().find(|&&rule| can_win(rules.with(rule)));
            needed.map_or(Defeat::LogBehind, |&rule| Defeat::RuleOff(rule))
        } else if !members.is_quorum(rules, can_vote) {
            Defeat::Unreachable
        } else if elected.is_some() {
            Defeat::SteppedDown
        } else {
            Defeat::NoVotesInTime
        }
    }

    /// Whether the server's log is up to date enough for a voter under these rules (§5.4.1).
    fn has_support_of(&self, voter: NodeId, rules: Rules, world: &World) -> bool {
        let log_end = |id| {
            let last = world.server(id)?.log().last_position();
            Some((rules.has(Rule::CompareTermFirst).then_some(last.term), last.index))
        };
        let order = log_end(self.leader).cmp(&log_end(voter));
        voter == self.leader
            || !rules.has(Rule::LogUpToDate)
            || order.is_gt()
            || (order.is_eq() && rules.has(Rule::EqualLogsMayWin))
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
