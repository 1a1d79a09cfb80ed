//! Actions on zones: faults of a whole zone, and the runs of the failure table.

use raft_core::NodeId;
use raft_sim::{Command, Timeline, World};

use super::{Session, links, read_options};
use crate::model::Selection;
use crate::model::zones::{FailureTable, Outage, ZoneEdit, ZoneFault, ZoneView};
use crate::view::failure_table::recording_of;
use crate::view::zones::{outer_links, zones};

impl Session {
    pub(super) fn edit_zones(&mut self, edit: ZoneEdit) {
        let zones = edit.applied_to(&self.world().config().zones);
        self.restart_with(|config| config.set_zones(zones));
    }

    pub(super) fn toggle_zone(&mut self, zone: usize, fault: ZoneFault) {
        let world = self.world();
        let Some(view) = zones(world).into_iter().nth(zone) else {
            return;
        };
        let servers = world.config().zones.servers_of(zone);
        let commands = match fault {
            ZoneFault::Down if view.is_down => servers.map(|server| Command::Restart { server }).collect(),
            ZoneFault::Down => {
                let running = servers.filter(|&server| world.node_of(server).is_some());
                running.map(|server| Command::Crash { server }).collect()
            }
            ZoneFault::CutOff if view.is_cut_off => self.reconnect(zone),
            ZoneFault::CutOff => cut_off(world, &view),
        };
        self.commands(commands);
    }

    /// Shows a row's run at its outcome, paused. Undo brings the old cluster back.
    pub(super) fn open_outage(&mut self, outage: Option<Outage>) {
        let has_zone = |config: &raft_sim::Config| !matches!(outage, Some(Outage::Zone { zone, .. }) if zone >= config.zones.list.len());
        let Some(config) = FailureTable::config_of(self.world()).filter(has_zone) else {
            return;
        };
        let (recording, moment) = recording_of(&config, outage);
        let home = self.leave_home();
        self.restart_cluster(config, recording.seed);
        self.home = home;
        self.select(Selection::Nothing);
        self.playback.pause();
        self.replace_timeline(Timeline::replay(recording));
        self.advance_to_step(moment.step);
        self.finish_jump();
    }

    /// Connects a zone to those that are not cut off. Cutting off all zones but one leaves that one alone as well: then
    /// it is the one to join.
    fn reconnect(&self, zone: usize) -> Vec<Command> {
        let (world, views) = (self.world(), zones(self.world()));
        let mut chosen = Vec::new();
        for command in self.commands_before_cursor() {
            match command {
                Command::Partition { groups } => chosen.extend(groups.first().into_iter().flatten()),
                Command::HealAll => chosen.clear(),
                _ => {}
            }
        }
        let stays_away = |id: NodeId| match views.iter().all(|it| it.is_cut_off) {
            true => chosen.contains(&id),
            false => world
                .config()
                .zones
                .zone_of(id)
                .is_some_and(|zone| views[zone].is_cut_off),
        };
        let links = outer_links(world, zone)
            .into_iter()
            .filter(|&(_, outside)| !stays_away(outside));
        let heal = |(a, b)| [Command::Heal { from: a, to: b }, Command::Heal { from: b, to: a }];
        let commands: Vec<_> = links.flat_map(heal).collect();
        if commands.is_empty() || commands.len() == world.network().cuts().count() {
            return vec![Command::HealAll];
        }
        commands
    }

    /// The query string of an address that shows the same failure table. `None` if no address can express its cluster.
    pub fn table_query(&self) -> Option<String> {
        let config = FailureTable::config_of(self.world())?;
        let mut options = Session::with_config(config.clone(), 0).options();
        options.retain(|(_, value)| !value.is_empty());
        let (read, _) = read_options(options.iter().map(|(name, value)| (*name, &**value)));
        let pairs = options.iter().map(|(name, value)| format!("{name}={value}"));
        ((read.raft, read.disk) == (config.raft, config.disk)).then(|| pairs.collect::<Vec<_>>().join("&"))
    }
}

/// The zone is the partition's first group, which tells [`Session::reconnect`] that it was chosen.
fn cut_off(world: &World, zone: &ZoneView) -> Vec<Command> {
    let sides = world
        .servers()
        .iter()
        .map(|it| (zone.first..=zone.last).contains(&it.id().0));
    let mut commands = links::partition_along_line(world, &sides.collect::<Vec<_>>());
    if let Some(Command::Partition { groups }) = commands.first_mut() {
        let own = groups.iter().position(|group| group.contains(&NodeId(zone.first)));
        groups.swap(0, own.unwrap_or(0));
    }
    commands
}
