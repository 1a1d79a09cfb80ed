//! Describes the user's commands for the story, the page's list of events.
//!
//! A line is a `Story`: who acted, what happened and, with `because`, why it matters. Most commands that are invalid or
//! name a missing server get no line.

use std::sync::Arc;

use playground_model::StoryKind::Notable;
use playground_model::cluster::Switch;
use playground_model::rules::rule_name;
use playground_model::{Actor, Story, label};
use playground_text::{Text, controls, reasons, story};
use raft_core::{NodeId, Rule, Settings};
use raft_sim::{Command, DiskConfig, Event, Links};

use super::step::StepContext;

impl StepContext<'_> {
    /// The line about a command, unless the event that it causes has its own line.
    pub(super) fn command_line(&self, event: &Event, command: &Command) -> Option<Story> {
        let existing_id = |server: NodeId| self.role(server).map(|_| server.0);
        let server_line = |server: u64, what: Text| Story::new(event, Actor::Server(server), what);
        let cluster_line = |what: Text| Story::new(event, Actor::Cluster, what);
        match command {
            Command::TimeOut { server } => self.forced_timeout_line(event, *server),
            Command::SetDrift { server, .. } => self.drift_line(event, existing_id(*server)?),
            Command::SetClock { server, by_us } => clock_jump_line(event, existing_id(*server)?, *by_us),
            Command::SetDisk { server, disk } => self.disk_setting_line(event, *server, disk),
            Command::StallDisk { server } => {
                let server = existing_id(*server)?;
                let line = server_line(server, story::disk_stalled(server)).because(reasons::disk_holds_replies());
                Some(line.without(self.if_disabled(Rule::PersistBeforeAcknowledge)))
            }
            Command::UnstallDisk { server } => {
                let resumes = self.before.stalled_disks.contains(server) && self.world().node_of(*server).is_some();
                resumes.then(|| server_line(server.0, story::disk_resumed(server.0)))
            }
            Command::FailWrite { server } => Some(server_line(existing_id(*server)?, story::write_will_fail(server.0))),
            Command::EraseDisk { server } => {
                let server = existing_id(*server)?;
                Some(server_line(server, story::disk_erased(server)).because(reasons::starts_from_nothing()))
            }
            // A link can be changed before its servers are added.
            Command::Cut { from, to } if from != to => {
                let what = story::cut_link(from.0, to.0);
                Some(
                    Story::new(event, self.actor_for(*from), what)
                        .because(reasons::cut_one_way())
                        .of_kind(Notable),
                )
            }
            Command::Heal { from, to } if from != to => {
                Some(Story::new(event, self.actor_for(*from), story::healed_link(from.0, to.0)).of_kind(Notable))
            }
            Command::Cut { .. } | Command::Heal { .. } => None,
            Command::Partition { groups } => {
                let what = story::partitioned(label::groups(groups, " | "));
                Some(
                    cluster_line(what)
                        .because(reasons::only_within_groups())
                        .of_kind(Notable),
                )
            }
            Command::HealAll => Some(cluster_line(story::healed_all()).of_kind(Notable)),
            Command::SetLatency { on, us_min, us_max } if us_min <= us_max => {
                self.network_setting_line(event, *on, story::latency(duration_text(*us_min, *us_max)))
            }
            Command::SetLatency { .. } => None,
            Command::SetLoss { on, ppm } => self.network_setting_line(event, *on, story::loss(*ppm)),
            Command::SetDuplication { on, ppm } => self.network_setting_line(event, *on, story::duplication(*ppm)),
            Command::SetReordering { on, ppm } => self.network_setting_line(event, *on, story::reordering(*ppm)),
            Command::Delay { message, by_us } => self.delay_line(event, *message, *by_us),
            Command::Ask { client, operation, .. } => self.queued_request_line(event, *client, operation),
            Command::StopWorkload => {
                let has_workload = self.world().config().workload.is_some();
                has_workload.then(|| cluster_line(story::workload_stopped()))
            }
            Command::SetRule { rule, on } => {
                let name = rule_name(*rule);
                Some(if *on {
                    cluster_line(story::rule_on(name))
                } else {
                    cluster_line(story::rule_off(name)).because(reasons::broken_on_purpose())
                })
            }
            Command::SetSettings(settings) => {
                let what = self.describe_switch(settings).unwrap_or_else(story::settings_changed);
                settings
                    .check()
                    .is_ok()
                    .then(|| Story::new(event, Actor::Cluster, what))
            }
            Command::SetServerSettings { server, settings } => {
                let server = existing_id(*server)?;
                let story = server_line(server, story::server_settings_changed(server));
                settings.check().is_ok().then_some(story)
            }
            // These get their line from the events they cause, or from their rejection.
            Command::Crash { .. }
            | Command::CrashWhileWriting { .. }
            | Command::Restart { .. }
            | Command::Pause { .. }
            | Command::Resume { .. }
            | Command::TakeSnapshot { .. }
            | Command::GiveUp { .. }
            | Command::Drop { .. }
            | Command::Duplicate { .. }
            | Command::ChangeMembers { .. }
            | Command::ChangeMembersAt { .. }
            | Command::TransferLeadership { .. }
            | Command::TransferLeadershipAt { .. } => None,
        }
    }

    fn forced_timeout_line(&self, event: &Event, server: NodeId) -> Option<Story> {
        let node = self.world().node_of(server)?;
        let what = match node.leader_state() {
            Some(leader) if node.next_deadline() == Some(leader.heartbeat_timer.deadline) => {
                story::heartbeat_timer_forced(server.0)
            }
            // The timer for CheckQuorum or for a transfer comes first.
            Some(_) => story::timer_forced(server.0),
            None if node.configuration().is_voter(server) => story::made_to_time_out(server.0),
            // The page shows no timer for a non-voter. If one campaigns anyway, that gets its own line.
            None => return None,
        };
        Some(Story::new(event, Actor::Server(server.0), what).because(reasons::clock_set_forward()))
    }

    fn drift_line(&self, event: &Event, server: u64) -> Option<Story> {
        let actor = Actor::Server(server);
        let what = match self.world().drift_ppm(NodeId(server)) {
            // A drift of zero is news only if the clock was drifting before.
            0 if !self.before.drifting_clocks.contains(&NodeId(server)) => return None,
            0 => return Some(Story::new(event, actor, story::clock_right(server))),
            fast @ 1.. => story::clock_fast(server, fast.unsigned_abs()),
            slow => story::clock_slow(server, slow.unsigned_abs()),
        };
        Some(Story::new(event, actor, what).because(reasons::clocks_differ()))
    }

    /// Describes the option that the new settings switch on or off, if exactly one option changes.
    fn describe_switch(&self, settings: &Arc<Settings>) -> Option<Text> {
        let before = self.timeline.settings_before(settings);
        let is_toggled = |switch: &Switch| switch.is_on(before) != switch.is_on(settings);
        let mut toggled = Switch::ALL.into_iter().filter(is_toggled);
        match (toggled.next(), toggled.next()) {
            (Some(switch), None) if switch.is_on(settings) => Some(story::option_on(switch.name())),
            (Some(switch), None) => Some(story::option_off(switch.name())),
            _ => None,
        }
    }

    fn disk_setting_line(&self, event: &Event, server: Option<NodeId>, disk: &DiskConfig) -> Option<Story> {
        let us_min = disk.write_us_min;
        let us_max = disk.write_us_max;
        let time = duration_text(us_min, us_max);
        let story = match server {
            Some(server) => {
                // A server that does not exist gets no line.
                self.role(server)?;
                Story::new(event, Actor::Server(server.0), story::disk_set(server.0, time))
            }
            None => Story::new(event, Actor::Cluster, story::all_disks_set(time)),
        };
        (us_min <= us_max).then_some(story)
    }

    fn network_setting_line(&self, event: &Event, on: Links, setting: Text) -> Option<Story> {
        match on {
            Links::All => Some(Story::new(event, Actor::Cluster, story::all_links_set(setting))),
            Links::One { from, to } => {
                let what = story::link_set(from.0, to.0, setting);
                (from != to).then(|| Story::new(event, self.actor_for(from), what))
            }
        }
    }

    /// The server as an actor, or the cluster if the server has not been added yet.
    fn actor_for(&self, server: NodeId) -> Actor {
        match self.role(server) {
            Some(_) => Actor::Server(server.0),
            None => Actor::Cluster,
        }
    }
}

fn clock_jump_line(event: &Event, server: u64, by_us: i64) -> Option<Story> {
    let us = by_us.unsigned_abs();
    let (what, why) = match by_us {
        0 => return None,
        1.. => (story::clock_set_forward(server, us), reasons::timers_run_out_early()),
        ..0 => (story::clock_set_back(server, us), reasons::timers_run_out_late()),
    };
    Some(Story::new(event, Actor::Server(server), what).because(why))
}

pub(super) fn duration_text(us_min: u64, us_max: u64) -> Text {
    if us_min == us_max {
        controls::milliseconds(us_max)
    } else {
        story::time_between(us_min, us_max)
    }
}
