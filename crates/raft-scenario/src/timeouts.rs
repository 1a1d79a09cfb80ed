//! `timeouts: manual`: servers that only start an election when the script says `time out`.

use playground_text::mistakes;
use raft_core::{Instant, NodeId};
use raft_sim::{Config, ManualTimeout};

use crate::error::{ParseError, ParseErrorKind};
use crate::line::{Line, TIME_US_MAX};
use crate::quantities::time;
use crate::server_selector::ServerSelector;

/// The end time of a manual timeout whose line has no "until".
const OPEN_ENDED_US: u64 = TIME_US_MAX;

/// One `timeouts` line of the header.
pub(crate) struct Timeouts {
    servers: Vec<NodeId>,
    /// When the timeouts stop being manual. `None` for "automatic", which overrides the lines above.
    until_us: Option<u64>,
}

impl Timeouts {
    pub(crate) fn apply_to(&self, timeouts: &mut Vec<ManualTimeout>) {
        match self.until_us {
            Some(until_us) => timeouts.extend(self.servers.iter().map(|&server| ManualTimeout { server, until_us })),
            None => timeouts.retain(|manual| !self.servers.contains(&manual.server)),
        }
    }
}

/// Parses a line like "timeouts of S2, S3: manual until 2 s". Returns `None` if the line is about something else.
pub(crate) fn parse(line: &mut Line<'_>) -> Result<Option<Timeouts>, ParseError> {
    let start = *line;
    if !line.accept("timeouts") {
        return Ok(None);
    }
    let after_name = *line;
    let servers = line
        .after_keyword(&["of"], Line::servers)
        .map_err(|error| refuse_manual(after_name).err().unwrap_or(error))?;
    line.expect_colon(&start)?;
    if line.is_at_digit() {
        // "timeout: 150 ms" is meant to be the election timeout.
        *line = start;
        return Ok(None);
    }
    let until_us = if line.accept_synonyms(&["automatic"]) {
        None
    } else {
        line.expect("manual")?;
        Some(line.after_keyword(&["until"], Line::time_us)?.unwrap_or(OPEN_ENDED_US))
    };
    let servers = servers.unwrap_or_else(|| (1..=Config::SERVERS_MAX).map(NodeId).collect());
    Ok(Some(Timeouts { servers, until_us }))
}

/// Rejects a wrong way to ask for manual timeouts, like "election timeout: never". The error shows the right way.
pub(crate) fn refuse_manual(line: Line<'_>) -> Result<(), ParseError> {
    let mut ahead = line.quiet_copy();
    if ahead.accept("of") {
        ahead.optional(ServerSelector::parse_joined);
    }
    if !ahead.accept_sign(":") {
        ahead.accept("to");
    }
    if ahead.accept_any(&["manual", "never", "off", "none"]) {
        return Err(line.error(ParseErrorKind::Invalid(mistakes::manual_timeouts())));
    }
    Ok(())
}

/// Ends the manual timeouts that have no end yet.
pub(crate) fn end_open_timeouts(timeouts: &[ManualTimeout], now: Instant) -> Vec<ManualTimeout> {
    let mut timeouts = timeouts.to_vec();
    for manual in timeouts.iter_mut().filter(|manual| manual.until_us == OPEN_ENDED_US) {
        manual.until_us = now.0;
    }
    timeouts
}

/// Writes manual timeouts as header lines. Consecutive servers with the same end time share a line.
pub(crate) fn header_lines(timeouts: &[ManualTimeout]) -> impl Iterator<Item = String> {
    timeouts
        .chunk_by(|one, other| one.until_us == other.until_us)
        .map(|group| {
            let servers = ServerSelector::List(group.iter().map(|manual| manual.server).collect());
            format!("timeouts of {servers}: manual until {}", time(group[0].until_us))
        })
}
