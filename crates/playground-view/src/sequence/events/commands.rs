//! Records the commands that act on the cluster from outside.
//!
//! A command about one server becomes a badge on its lifeline, and one about the network or the settings becomes a band
//! across all lifelines. A request such as a membership change becomes an arrow from the operator.

use playground_model::cluster::Switch;
use playground_model::rules::rule_name;
use playground_model::sequence::BandKind;
use playground_model::{Actor, Layer, Layers, label};
use playground_text::{Text, sequence as words, story};
use raft_core::Settings;
use raft_sim::{Command, Timeline, World};

use super::{Listener, cuts};
use crate::sequence::messages;

impl Listener {
    pub(super) fn observe_command(&mut self, timeline: &Timeline, world: &World, command: &Command) {
        match command {
            // Disks and clocks
            Command::StallDisk { server } => self.add_fault(server.0, words::disk_stalls()),
            Command::EraseDisk { server } => self.add_fault(server.0, words::disk_erased()),
            Command::SetClock {
                server,
                by_us: by_us @ ..0,
            } => self.add_fault(server.0, words::clock_jumps_back(by_us.unsigned_abs())),
            Command::SetClock { server, by_us } => {
                self.add_fault(server.0, words::clock_jumps_ahead(by_us.unsigned_abs()));
            }
            Command::SetDisk {
                server: Some(server),
                disk,
            } => self.add_fact(server.0, words::disk_takes(disk.write_us_max), Layer::Disks),
            Command::SetDrift { server, ppm: 1.. } => self.add_fact(server.0, words::clock_is_fast(), Layer::Details),
            Command::SetDrift { server, ppm: ..=-1 } => {
                self.add_fact(server.0, words::clock_is_slow(), Layer::Details);
            }
            Command::UnstallDisk { server } => self.add_fact(server.0, words::disk_works(), Layers::NONE),

            // The network
            Command::Delay { message, .. } => self.recorder.delay(message.0),
            Command::Cut { from, to } => self.recorder.band(BandKind::Cut(vec![(from.0, to.0)])),
            Command::Heal { from, to } => self.recorder.band(BandKind::Healed(vec![(from.0, to.0)])),
            Command::Partition { groups } => self.recorder.band(BandKind::Network(
                words::partition(label::groups(groups, " | ")),
                cuts(world),
            )),
            Command::HealAll => self.recorder.band(BandKind::Network(words::all_healed(), Vec::new())),

            // Settings
            Command::SetSettings(settings) => self.observe_settings(timeline.settings_before(settings), settings),
            Command::SetRule { rule, on: true } => {
                self.recorder.band(BandKind::Other(words::rule_on(rule_name(*rule))));
            }
            Command::SetRule { rule, on: false } => {
                self.recorder.band(BandKind::Fault(words::rule_off(rule_name(*rule))));
            }

            _ => {
                if let Some(request) = messages::operator_request(world, command) {
                    self.observe_request(world, command, request);
                }
            }
        }
    }

    /// Records the operator's request as an arrow to the server that the command names, or else to the leader. If that
    /// server is missing, down or paused, the request becomes a band instead.
    fn observe_request(&mut self, world: &World, command: &Command, request: Text) {
        let receiver = command.server().or(world.leader()).and_then(|id| world.server(id));
        match receiver.filter(|server| server.is_active()) {
            Some(server) => {
                let link = (Actor::Operator, Actor::Server(server.id().0));
                self.recorder.hand_over(link, messages::command(request));
                if self.recorder.has_plot() {
                    self.observe_append(world, server);
                }
            }
            None => self.recorder.band(BandKind::Other(words::operator(request))),
        }
    }

    /// Adds a band for each option that has been switched on or off.
    fn observe_settings(&mut self, old: &Settings, new: &Settings) {
        for switch in Switch::ALL {
            if switch.is_on(old) == switch.is_on(new) {
                continue;
            }
            let text = if switch.is_on(new) {
                story::option_on(switch.name())
            } else {
                story::option_off(switch.name())
            };
            self.recorder.band(BandKind::Other(text));
        }
    }
}
