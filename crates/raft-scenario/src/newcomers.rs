//! Assigns zones to *newcomers*, the servers that a script adds to the initial cluster.
//!
//! A script names the zone with `add voter S4 in zone east`, or `zone of S4: east` in the header.

use playground_text::{grammar, mistakes};
use raft_core::{Change, NodeId};
use raft_sim::{Command, Config, Recording, Zones};

use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::{Block, Instruction, ScriptAction};

/// A line that puts servers into a zone.
#[derive(Clone, Debug)]
pub(crate) struct Placement {
    line: usize,
    servers: Vec<NodeId>,
    /// `None` if the servers are meant to be in no zone.
    zone: Option<String>,
}

impl Placement {
    /// Parses a header line. Returns `None` if the line begins with something else.
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Option<Placement>, ParseError> {
        let start = *line;
        let Some(servers) = line.after_keyword(&["zone of"], Line::servers)? else {
            return Ok(None);
        };
        line.expect_colon(&start)?;
        let zone = if line.accept("none") {
            None
        } else {
            Some(line.word(grammar::zone_name())?.to_owned())
        };
        Ok(Some(Placement {
            line: line.number(),
            servers,
            zone,
        }))
    }

    /// The position of the named zone in `zones.list`, or `None` for "none". Fails if there is no such zone.
    fn zone_index(&self, zones: &Zones) -> Result<Option<usize>, ParseError> {
        let Some(name) = self.zone.as_deref() else {
            return Ok(None);
        };
        match zones.named(name) {
            Some(index) => Ok(Some(index)),
            None => Err(ParseError::in_line(
                self.line,
                ParseErrorKind::Invalid(mistakes::unknown_zone(name)),
            )),
        }
    }

    /// The placement in an action like `add voter S4 in zone east`. Takes the line's number, text and action.
    fn of_action((line, _, action): &(usize, String, ScriptAction)) -> Option<Placement> {
        let ScriptAction::Do(Instruction::Request { zone, .. }) = action else {
            return None;
        };
        let (server, zone) = zone.clone()?;
        Some(Placement {
            line: *line,
            servers: vec![server],
            zone: Some(zone),
        })
    }
}

/// Puts the newcomers into their zones. Returns the servers that would need a zone if they were added.
pub(crate) fn assign_zones(
    header: &[Placement],
    script: &[Block],
    zones: &mut Zones,
) -> Result<Vec<NodeId>, ParseError> {
    // If the cluster has zones, every ID beyond the initial servers starts out unplaced.
    let mut unplaced = Vec::new();
    if !zones.is_empty() {
        unplaced.extend((zones.servers() + 1..=Config::SERVERS_MAX).map(NodeId));
    }

    // Apply the header's placements, then the script's. The first one to name a newcomer decides its zone.
    let actions = script.iter().flat_map(|block| &block.actions);
    for placement in header.iter().cloned().chain(actions.filter_map(Placement::of_action)) {
        let zone = placement.zone_index(zones)?;
        for server in placement.servers {
            if let Some(zone) = zone
                && unplaced.contains(&server)
            {
                zones.list[zone].newcomers.push(server);
                zones.list[zone].newcomers.sort_unstable();
            }
            // A server that was already placed can be named again, but only with the same zone.
            if zones.zone_of(server) != zone {
                let kind = ParseErrorKind::Invalid(mistakes::two_zones(server.0));
                return Err(ParseError::in_line(placement.line, kind));
            }
            unplaced.retain(|&other| other != server);
        }
    }
    Ok(unplaced)
}

/// Whether a command asks for this server to be a member.
fn adds(command: &Command, server: NodeId) -> bool {
    let (Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. }) = command else {
        return false;
    };
    match change {
        Change::AddVoter(id) | Change::AddLearner(id) => *id == server,
        Change::Replace(members) => members.contains(server),
        Change::Remove(_) => false,
    }
}

/// The `zone of` lines for a script that reproduces this recording.
pub(crate) fn header_lines(recording: &Recording) -> impl Iterator<Item = String> {
    let Config { servers, zones, .. } = &recording.config;
    let is_added = |server| recording.commands.iter().any(|(_, command)| adds(command, server));
    let line = move |server| match zones.zone_of(server) {
        Some(zone) => Some(format!("zone of S{server}: \"{}\"", zones.list[zone].name)),
        None if !zones.is_empty() && is_added(server) => Some(format!("zone of S{server}: none")),
        None => None,
    };
    (servers + 1..=Config::SERVERS_MAX).map(NodeId).filter_map(line)
}
