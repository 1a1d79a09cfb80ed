//! Translates instructions into commands.
//!
//! An instruction can name roles and groups, like "the leader", while a command names servers by ID. The translation
//! therefore depends on the current world, and can give a command for each server, link or message. It changes nothing.

use std::sync::Arc;

use raft_core::{NodeId, Settings};

use super::server_action::link_command;
use super::{Group, Instruction, LinkChange, LinkEnds, MessageScope, ServerAction};
use crate::failure_kind::FailureKind;
use crate::server_selector::ServerSelector;
use crate::{MessageFilter, Setting};
use raft_sim::{Client, Command, Links, MessageId, Server, World};

impl Instruction {
    /// The commands that carry out the instruction now. There is always at least one.
    ///
    /// # Errors
    ///
    /// If the instruction would have no effect.
    pub(crate) fn commands(&self, world: &World) -> Result<Vec<Command>, FailureKind> {
        let commands: Vec<Command> = match self {
            Instruction::To(action, who) => server_commands(*action, who, world)?,
            Instruction::For(fault, _) => fault.commands(world)?,
            Instruction::Disk(who, disk) => {
                let disks = who.resolve(world)?.into_iter().map(|server| Command::SetDisk {
                    server: Some(server),
                    disk: disk.clone(),
                });
                disks.collect()
            }
            Instruction::Disks(disk) => vec![Command::SetDisk {
                server: None,
                disk: disk.clone(),
            }],
            Instruction::Drift(who, ppm) => {
                let ids = who.resolve(world)?.into_iter();
                ids.map(|server| Command::SetDrift { server, ppm: *ppm }).collect()
            }
            Instruction::Clock(who, by_us) => {
                let ids = who.resolve(world)?.into_iter();
                ids.map(|server| Command::SetClock { server, by_us: *by_us }).collect()
            }
            Instruction::Links { cut, links } => {
                let pairs = links.resolve(world)?.into_iter();
                pairs.map(|pair| link_command(pair, *cut)).collect()
            }
            Instruction::Partition(groups) => vec![Command::Partition {
                groups: resolve_groups(groups, world)?,
            }],
            Instruction::HealAll => vec![Command::HealAll],
            Instruction::StopWorkload => vec![Command::StopWorkload],
            Instruction::Link(change, None) => vec![change.command(Links::All)],
            Instruction::Link(change, Some(links)) => {
                let pairs = links.resolve(world)?.into_iter();
                pairs
                    .map(|(from, to)| change.command(Links::One { from, to }))
                    .collect()
            }
            Instruction::Ask(client, to, operation) => {
                let to = to.as_ref().map(|who| who.resolve(world)).transpose()?;
                vec![Command::Ask {
                    client: *client,
                    to: to.map(|ids| ids[0]),
                    operation: operation.clone(),
                }]
            }
            &Instruction::GiveUp(client) => match world.client(client).and_then(Client::call) {
                Some(_) => vec![Command::GiveUp { client }],
                None => return Err(FailureKind::NotWaiting(client)),
            },
            Instruction::Request { request, at, zone, .. } => {
                if let Some((server, name)) = zone {
                    check_in_zone(*server, name, world)?;
                }
                request.commands(at.as_ref(), world)?
            }
            Instruction::Rule(rule, on) => vec![Command::SetRule { rule: *rule, on: *on }],
            Instruction::Set(changes) => vec![Command::SetSettings(apply_changes(world.settings().clone(), changes)?)],
            Instruction::SetOf(who, changes) => {
                let mut commands = Vec::new();
                for server in who.resolve(world)? {
                    let settings = apply_changes(world.settings_of(server), changes)?;
                    commands.push(Command::SetServerSettings { server, settings });
                }
                commands
            }
            Instruction::Messages(fault, MessageScope::Now, filter) => {
                let messages = select_messages(filter, world)?.into_iter();
                messages.map(|message| fault.command(message)).collect()
            }
            // The script runner carries these out, because they concern what happens later.
            Instruction::Messages(..) | Instruction::LeaveMessages | Instruction::AutomaticTimeouts => Vec::new(),
        };
        // An instruction can name valid servers and still match nothing, such as a link from a server to itself.
        if commands.is_empty() {
            return Err(FailureKind::NoMatch);
        }
        Ok(commands)
    }

    pub(crate) fn is_planned_stop(&self) -> bool {
        match self {
            Instruction::For(fault, _) => fault.is_planned_stop(),
            _ => matches!(self, Instruction::To(ServerAction::Stop, _)),
        }
    }

    /// A server that does not exist yet, but whose links the instruction changes.
    pub(crate) fn future_server(&self, world: &World) -> Option<NodeId> {
        let named: Vec<&ServerSelector> = match self {
            Instruction::Links { links, .. } | Instruction::Link(_, Some(links)) => {
                links.from.iter().chain(&links.to).collect()
            }
            Instruction::For(fault, _) => return fault.future_server(world),
            Instruction::To(ServerAction::Isolate | ServerAction::Rejoin, who) => vec![who],
            Instruction::Partition(groups) => {
                let servers = groups.iter().filter_map(|group| match group {
                    Group::Servers(who) => Some(who),
                    Group::Rest | Group::RestAlone => None,
                });
                servers.flatten().collect()
            }
            _ => return None,
        };
        let mut ids = named.into_iter().flat_map(|who| who.ids(world));
        ids.find(|&id| world.server(id).is_none())
    }
}

impl LinkEnds {
    /// Each link as sender and receiver. Links can be changed before their servers are added.
    fn resolve(&self, world: &World) -> Result<Vec<(NodeId, NodeId)>, FailureKind> {
        let named = |end: &Option<ServerSelector>| {
            end.as_ref()
                .map_or(Ok(Vec::new()), |who| who.resolve_allowing_future(world))
        };
        let mut from = named(&self.from)?;
        let mut to = named(&self.to)?;
        // An empty end stands for "the rest": all servers that are not at the other end.
        if from.is_empty() {
            from = servers_except(&to, world);
        } else if to.is_empty() {
            to = servers_except(&from, world);
        }
        let pairs = from.iter().flat_map(|&from| to.iter().map(move |&to| (from, to)));
        let mut links: Vec<_> = pairs.filter(|(from, to)| from != to).collect();
        if self.both_ways {
            links.extend(links.clone().into_iter().map(|(from, to)| (to, from)));
        }
        Ok(links)
    }
}

impl LinkChange {
    fn command(self, on: Links) -> Command {
        match self {
            LinkChange::Latency(us_min, us_max) => Command::SetLatency { on, us_min, us_max },
            LinkChange::Loss(ppm) => Command::SetLoss { on, ppm },
            LinkChange::Duplication(ppm) => Command::SetDuplication { on, ppm },
            LinkChange::Reordering(ppm) => Command::SetReordering { on, ppm },
        }
    }
}

/// The commands that apply an action to the selected servers. Fails if it cannot be applied to one of them.
fn server_commands(action: ServerAction, who: &ServerSelector, world: &World) -> Result<Vec<Command>, FailureKind> {
    let changes_links = matches!(action, ServerAction::Isolate | ServerAction::Rejoin);
    // The servers of an isolated zone still reach each other.
    if changes_links && matches!(who, ServerSelector::Zone(_)) {
        let links = LinkEnds {
            from: Some(who.clone()),
            to: None,
            both_ways: true,
        };
        let cut = action == ServerAction::Isolate;
        return Instruction::Links { cut, links }.commands(world);
    }

    let ids = if changes_links {
        who.resolve_allowing_future(world)?
    } else {
        who.resolve(world)?
    };
    if let Some(problem) = ids.iter().find_map(|&id| action.problem(id, world)) {
        return Err(problem);
    }
    Ok(ids.into_iter().flat_map(|id| action.commands(id, world)).collect())
}

fn check_in_zone(server: NodeId, zone_name: &str, world: &World) -> Result<(), FailureKind> {
    let zones = &world.config().zones;
    let zone = zones.named(zone_name).ok_or(FailureKind::NoZone)?;
    if zones.zone_of(server) == Some(zone) {
        Ok(())
    } else {
        Err(FailureKind::OtherZone)
    }
}

/// Fails if the resulting settings are invalid.
fn apply_changes(mut settings: Settings, changes: &[Setting]) -> Result<Arc<Settings>, FailureKind> {
    for change in changes {
        change.apply_to_nodes(&mut settings);
    }
    settings.check().map_err(FailureKind::Settings)?;
    Ok(Arc::new(settings))
}

/// The matching messages in flight, oldest first. Fails if there are none.
fn select_messages(filter: &MessageFilter, world: &World) -> Result<Vec<MessageId>, FailureKind> {
    let matching = world.in_flight().filter(|in_flight| filter.selects(in_flight, world));
    let mut ids: Vec<_> = matching.map(|in_flight| in_flight.id).collect();
    if ids.is_empty() {
        return Err(FailureKind::NoMessage);
    }
    ids.sort_unstable();
    Ok(ids)
}

/// The servers in each group. A single group is ambiguous if it leaves out several servers: together, or each alone?
fn resolve_groups(groups: &[Group], world: &World) -> Result<Vec<Vec<NodeId>>, FailureKind> {
    let mut named: Vec<Vec<NodeId>> = Vec::new();
    for group in groups {
        let mut ids = Vec::new();
        if let Group::Servers(selectors) = group {
            for who in selectors {
                ids.extend(who.resolve_allowing_future(world)?);
            }
        }
        named.push(ids);
    }

    let rest = servers_except(&named.concat(), world);
    match groups {
        [Group::Servers(_)] if rest.len() > 1 => return Err(FailureKind::OneSided),
        // The simulator isolates each server that is in no group, so "the rest alone" needs no group.
        [.., Group::RestAlone] => named.truncate(groups.len() - 1),
        _ => {}
    }
    for (group, members) in groups.iter().zip(&mut named) {
        if *group == Group::Rest {
            members.clone_from(&rest);
        }
    }
    Ok(named)
}

/// All existing servers but these.
fn servers_except(taken: &[NodeId], world: &World) -> Vec<NodeId> {
    let ids = world.servers().iter().map(Server::id);
    ids.filter(|id| !taken.contains(id)).collect()
}
