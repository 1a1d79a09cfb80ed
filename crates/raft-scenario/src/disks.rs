//! The header lines that give servers an initial log, term or vote.

use playground_text::{grammar, hints};
use raft_core::NodeId;
use raft_sim::{Config, ConfigError, InitialDisk, InitialDiskError, InitialPut};

use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;

/// The part of a disk that a line sets.
#[derive(Clone, Copy)]
enum Part {
    Log,
    Term,
    Vote,
}

impl Part {
    fn parse(line: &mut Line<'_>) -> Option<Part> {
        const KEYWORDS: [(&str, Part); 3] = [("log of", Part::Log), ("term of", Part::Term), ("vote of", Part::Vote)];
        KEYWORDS
            .into_iter()
            .find_map(|(words, part)| line.accept(words).then_some(part))
    }
}

/// The disks that the header has described so far, in the order in which their servers first appeared.
#[derive(Default)]
pub(crate) struct DiskLines(Vec<GivenDisk>);

/// A server's disk, and the number of the line that has set each of its parts.
struct GivenDisk {
    disk: InitialDisk,
    log_line: Option<usize>,
    term_line: Option<usize>,
    vote_line: Option<usize>,
}

impl DiskLines {
    pub(crate) fn is_disk_line(mut line: Line<'_>) -> bool {
        Part::parse(&mut line).is_some()
    }

    /// Parses a line like "log of S1, S2: 1 1 2". Returns `false` if the line begins with something else.
    pub(crate) fn parse(&mut self, line: &mut Line<'_>) -> Result<bool, ParseError> {
        let start = *line;
        let Some(part) = Part::parse(line) else {
            return Ok(false);
        };
        let servers = line.servers()?;
        line.expect_colon(&start)?;

        // The value is read again for each server.
        let value = *line;
        for server in servers {
            *line = value;
            let given = self.get_or_insert(server);
            let line_number = match part {
                Part::Log => &mut given.log_line,
                Part::Term => &mut given.term_line,
                Part::Vote => &mut given.vote_line,
            };
            let earlier_line = line_number.replace(start.number());
            if earlier_line.is_some() {
                let error = start.error(ParseErrorKind::Repeated(grammar::this_setting()));
                return Err(error.with_hint(hints::remove_one()));
            }

            let disk = &mut given.disk;
            match part {
                Part::Log => parse_log(line, disk)?,
                Part::Term => disk.term = line.term()?,
                Part::Vote => disk.vote = Some(line.server()?),
            }
            // By default, a server is in the term of its last entry.
            if given.term_line.is_none() {
                disk.term = disk.log.last().copied().unwrap_or_default();
            }
        }
        Ok(true)
    }

    fn get_or_insert(&mut self, server: NodeId) -> &mut GivenDisk {
        let known = self.0.iter().position(|given| given.disk.server == server);
        let index = known.unwrap_or_else(|| {
            let disk = InitialDisk::new(server, Vec::new());
            self.0.push(GivenDisk {
                disk,
                log_line: None,
                term_line: None,
                vote_line: None,
            });
            self.0.len() - 1
        });
        &mut self.0[index]
    }

    /// Gives the servers their disks. If the default terms make the disks invalid, this chooses other terms for the
    /// servers whose term the header leaves open. Returns whether it did.
    pub(crate) fn apply_to(&self, config: &mut Config) -> Result<bool, InitialDiskError> {
        config.initial_disks = self.0.iter().map(|given| given.disk.clone()).collect();
        // A vote belongs to its term, so it fixes the term as well.
        let is_fixed = |given: &&GivenDisk| given.term_line.is_some() || given.vote_line.is_some();
        let fixed: Vec<NodeId> = self.0.iter().filter(is_fixed).map(|given| given.disk.server).collect();
        if !matches!(config.check(), Err(ConfigError::InitialDisk(_))) {
            return Ok(false);
        }
        let servers = (1..=config.servers).map(NodeId);
        let open: Vec<NodeId> = servers.filter(|server| !fixed.contains(server)).collect();
        config.choose_initial_terms(&open).map(|()| true)
    }

    /// The line to blame for an invalid disk: preferably the one that sets the server's log.
    pub(crate) fn line_of(&self, server: NodeId) -> Option<usize> {
        let given = self.0.iter().find(|given| given.disk.server == server)?;
        given.log_line.or(given.term_line).or(given.vote_line)
    }
}

/// Reads "empty", or entries that can be in brackets.
fn parse_log(line: &mut Line<'_>, disk: &mut InitialDisk) -> Result<(), ParseError> {
    if line.accept("empty") {
        Ok(())
    } else if line.is_at_digit() {
        parse_entries(line, disk)
    } else if line.accept_sign("[") {
        parse_entries(line, disk)?;
        line.expect_sign("]")
    } else {
        Err(line.expected(grammar::terms_of_entries()))
    }
}

/// Reads entries like "1 1:x=3 2": each is a term, optionally with a command.
fn parse_entries(line: &mut Line<'_>, disk: &mut InitialDisk) -> Result<(), ParseError> {
    while let Some(term) = line.optional(Line::term) {
        if line.accept_sign(":") {
            let (key, value) = line.key_value()?;
            // `commands` runs parallel to `log`, so pad it for the entries without a command.
            disk.commands.resize(disk.log.len(), None);
            disk.commands.push(Some(InitialPut { key, value }));
        }
        disk.log.push(term);
        line.accept_sign(",");
    }
    Ok(())
}
