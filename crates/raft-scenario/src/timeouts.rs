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
    mode: Mode,
}

enum Mode {
    /// The servers do not time out by themselves until this time.
    Manual { until_us: u64 },
    /// Cancels the manual timeouts that earlier lines gave these servers.
    Automatic,
}

impl Timeouts {
    pub(crate) fn apply_to(&self, timeouts: &mut Vec<ManualTimeout>) {
        match self.mode {
            Mode::Manual { until_us } => {
                timeouts.extend(self.servers.iter().map(|&server| ManualTimeout { server, until_us }));
            }
            Mode::Automatic => timeouts.retain(|manual| !self.servers.contains(&manual.server)),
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
    let servers = match line.after_keyword(&["of"], Line::servers) {
        Ok(servers) => servers,
        Err(error) => {
            // For a line like "timeouts of the leader: manual", prefer the error that shows the right wording.
            refuse_manual(after_name)?;
            return Err(error);
        }
    };
    line.expect_colon(&start)?;
    if line.is_at_digit() {
        // "timeout: 150 ms" is meant to be the election timeout.
        *line = start;
        return Ok(None);
    }
    let mode = if line.accept_synonyms(&["automatic"]) {
        Mode::Automatic
    } else {
        line.expect("manual")?;
        let until_us = line.after_keyword(&["until"], Line::time_us)?.unwrap_or(OPEN_ENDED_US);
        Mode::Manual { until_us }
    };
    // Without "of", the line covers all servers, including those that are added later.
    let servers = servers.unwrap_or_else(|| (1..=Config::SERVERS_MAX).map(NodeId).collect());
    Ok(Some(Timeouts { servers, mode }))
}

/// Rejects a wrong way to ask for manual timeouts, like "election timeout: never". The error shows the right way.
pub(crate) fn refuse_manual(line: Line<'_>) -> Result<(), ParseError> {
    let mut ahead = line.quiet_copy();
    // Skip to the value, past an optional "of S2" and a colon or "to".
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
