//! `timeouts: manual`: servers that only start an election when the script says `time out`.

use raft_core::{Instant, NodeId};
use raft_sim::{Config, ManualTimeout};

use crate::error::ParseError;
use crate::line::{Line, TIME_US_MAX};
use crate::quantities::time;
use crate::server_selector::ServerSelector;

/// Parses a line like "timeouts of S2, S3: manual until 2 s". Returns `None` if the line is about something else.
pub(crate) fn parse(line: &mut Line<'_>) -> Result<Option<Vec<ManualTimeout>>, ParseError> {
    let start = *line;
    if !line.accept("timeouts") {
        return Ok(None);
    }
    let servers = line.after_keyword(&["of"], Line::servers)?;
    line.expect_colon(&start)?;
    if line.is_at_digit() {
        // "timeout: 150 ms" is meant to be the election timeout.
        *line = start;
        return Ok(None);
    }
    line.expect("manual")?;
    let until_us = line.after_keyword(&["until"], Line::time_us)?.unwrap_or(TIME_US_MAX);
    let servers = servers.unwrap_or_else(|| (1..=Config::SERVERS_MAX).map(NodeId).collect());
    let manual = |server| ManualTimeout { server, until_us };
    Ok(Some(servers.into_iter().map(manual).collect()))
}

/// Ends the manual timeouts that have no end yet.
pub(crate) fn ended(timeouts: &[ManualTimeout], now: Instant) -> Vec<ManualTimeout> {
    let mut timeouts = timeouts.to_vec();
    for manual in timeouts.iter_mut().filter(|manual| manual.until_us == TIME_US_MAX) {
        manual.until_us = now.0;
    }
    timeouts
}

pub(crate) fn header_lines(timeouts: &[ManualTimeout]) -> impl Iterator<Item = String> {
    timeouts
        .chunk_by(|one, other| one.until_us == other.until_us)
        .map(|group| {
            let servers = ServerSelector::List(group.iter().map(|manual| manual.server).collect());
            format!("timeouts of {servers}: manual until {}", time(group[0].until_us))
        })
}
