//! Parses the instructions about links: cuts, partitions, and changes of latency or reliability.
//!
//! Links are named by their two *ends*, each a set of servers: "S1 -> S2, S3" names two one-way links. A [`Line`] is a
//! cursor, so a function that takes one by value only looks ahead.

use std::collections::BTreeSet;

use playground_text::{hints, mistakes};
use raft_core::NodeId;

use crate::error::{ParseError, ParseErrorKind};
use crate::instruction::{Group, Instruction, LinkChange, LinkEnds};
use crate::line::Line;
use crate::lists::one_of;
use crate::server_selector::ServerSelector;

/// What can be set for all links, or for some.
const LINK_SETTINGS: [&str; 4] = ["latency", "loss", "duplication", "reordering"];

const THE_REST: &[&str] = &["the rest", "the others"];

impl Instruction {
    /// Whether the line sets something for some links, like "latency S1 <-> S3: 10 ms".
    pub(crate) fn is_change_of_links(mut line: Line<'_>) -> bool {
        line.accept_any(&LINK_SETTINGS) && is_at_link_ends(line)
    }

    /// Parses "latency 10 ms" for all links, or "latency S1 <-> S3 10 ms" for some. A colon after the links is
    /// optional. Returns `None` if the line begins with something else.
    pub(crate) fn parse_link_change(line: &mut Line<'_>) -> Result<Option<Instruction>, ParseError> {
        let Some(setting) = LINK_SETTINGS.into_iter().find(|word| line.accept(word)) else {
            return Ok(None);
        };
        let links_come_first = is_at_link_ends(*line);
        let mut links = if links_come_first {
            Some(parse_ends(line)?)
        } else {
            None
        };

        // Skip an optional ":" or "to" before the value.
        let has_colon = links_come_first && line.accept_sign(":");
        if !has_colon {
            line.accept_synonyms(&["to"]);
        }
        let change = match setting {
            "latency" => {
                let (min, max) = line.time_range_us()?;
                LinkChange::Latency(min, max)
            }
            "loss" => LinkChange::Loss(line.share_ppm()?),
            "duplication" => LinkChange::Duplication(line.share_ppm()?),
            _ => LinkChange::Reordering(line.share_ppm()?),
        };
        // The links can also follow the value: "latency 10 ms between S1 and S3".
        if !links_come_first && is_at_link_ends(line.quiet_copy()) {
            links = Some(parse_ends(line)?);
        }
        Ok(Some(Instruction::Link(change, links)))
    }

    /// Parses the links that an instruction cuts or, if `cut` is false, heals.
    pub(super) fn parse_links(line: &mut Line<'_>, cut: bool) -> Result<Instruction, ParseError> {
        parse_ends(line).map(|links| Instruction::Links { cut, links })
    }

    /// Parses groups like "S1, S2 | the rest". No server can be named in two groups.
    ///
    /// "from" can replace "|". A final "the rest alone" puts each remaining server in a group of its own.
    pub(super) fn parse_partition(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let mut groups = Vec::new();
        let mut named = Vec::new();
        loop {
            if line.accept_any(THE_REST) {
                if line.accept("alone") {
                    groups.push(Group::RestAlone);
                    return Ok(Instruction::Partition(groups));
                }
                groups.push(Group::Rest);
            } else {
                groups.push(parse_group(line, &mut named)?);
            }
            if !line.accept_sign("|") && !line.accept_synonyms(&["from"]) {
                return Ok(Instruction::Partition(groups));
            }
        }
    }
}

/// Parses one group of a partition, like "S1 and the leader". Adds the servers that it names directly to `named`, and
/// fails if one of them is there already.
fn parse_group(line: &mut Line<'_>, named: &mut Vec<NodeId>) -> Result<Group, ParseError> {
    let start = *line;
    let mut selectors = vec![ServerSelector::parse(line)?];
    while line.accept("and") {
        selectors.push(ServerSelector::parse(line)?);
    }

    let ids: BTreeSet<NodeId> = selectors.iter().flat_map(ServerSelector::numbers).copied().collect();
    if let Some(id) = ids.iter().find(|id| named.contains(*id)) {
        return Err(start.error(ParseErrorKind::Invalid(mistakes::in_two_groups(id.0))));
    }
    named.extend(ids);
    Ok(Group::Servers(selectors))
}

/// Whether the ends of links come next, rather than a value.
fn is_at_link_ends(mut line: Line<'_>) -> bool {
    line.accept("between")
        || line.accept_synonyms(&["the link"])
        || line.accept_any(THE_REST)
        || line.optional(ServerSelector::parse).is_some()
}

/// Parses the two ends of some links, optionally preceded by "the link". One of the ends, but not both, can be "the
/// rest", which is stored as `None`.
fn parse_ends(line: &mut Line<'_>) -> Result<LinkEnds, ParseError> {
    line.accept_synonyms(&["the link"]);
    if line.accept("between") {
        parse_ends_after_between(line)
    } else {
        parse_ends_with_direction(line)
    }
}

/// Parses the "S1 and S2" of "between S1 and S2". Here "and" separates the ends, so it cannot join servers.
fn parse_ends_after_between(line: &mut Line<'_>) -> Result<LinkEnds, ParseError> {
    let from = if line.accept_any(THE_REST) {
        None
    } else {
        Some(ServerSelector::parse(line)?)
    };
    line.expect("and")?;
    let to = if from.is_some() && line.accept_any(THE_REST) {
        None
    } else {
        Some(ServerSelector::parse(line)?)
    };
    Ok(LinkEnds {
        from,
        to,
        both_ways: true,
    })
}

/// Parses "S1 -> S2 and S3", "S1 <-> the rest" or "from S1 to S2".
fn parse_ends_with_direction(line: &mut Line<'_>) -> Result<LinkEnds, ParseError> {
    let begins_with_from = line.accept_synonyms(&["from"]);
    let from = if line.accept_any(THE_REST) {
        None
    } else {
        Some(ServerSelector::parse_joined(line)?)
    };

    let both_ways = line.accept_sign("<->");
    let has_direction = both_ways || (begins_with_from && line.accept("to")) || line.accept_sign("->");
    if !has_direction {
        let error = line.expected(one_of(&["->", "<->"]));
        return Err(error.with_hint(hints::name_both_ends()));
    }

    let to = if from.is_some() && line.accept_any(THE_REST) {
        None
    } else {
        Some(ServerSelector::parse_joined(line)?)
    };
    Ok(LinkEnds { from, to, both_ways })
}
