//! Parses the instructions about links: cuts, partitions, and changes of latency or reliability.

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
        line.accept_any(&LINK_SETTINGS) && names_links(line)
    }

    /// Parses "latency 10 ms" for all links, or "latency S1 <-> S3 10 ms" for some. A colon after the links is
    /// optional. Returns `None` if the line begins with something else.
    pub(crate) fn parse_link_change(line: &mut Line<'_>) -> Result<Option<Instruction>, ParseError> {
        let Some(setting) = LINK_SETTINGS.into_iter().find(|word| line.accept(word)) else {
            return Ok(None);
        };
        let links_come_first = names_links(*line);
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
        if !links_come_first && names_links(line.quiet_copy()) {
            links = Some(parse_ends(line)?);
        }
        Ok(Some(Instruction::Link(change, links)))
    }

    pub(super) fn parse_links(line: &mut Line<'_>, cut: bool) -> Result<Instruction, ParseError> {
        parse_ends(line).map(|links| Instruction::Links { cut, links })
    }

    /// Parses groups like "S1, S2 | the rest". No server can be named in two groups.
    pub(super) fn parse_partition(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let mut groups = Vec::new();
        let mut named = Vec::new();
        loop {
            let start = *line;
            if line.accept_any(THE_REST) {
                if line.accept("alone") {
                    groups.push(Group::RestAlone);
                    return Ok(Instruction::Partition(groups));
                }
                groups.push(Group::Rest);
            } else {
                let mut group = vec![ServerSelector::parse(line)?];
                while line.accept("and") {
                    group.push(ServerSelector::parse(line)?);
                }
                let ids: BTreeSet<NodeId> = group.iter().flat_map(ServerSelector::numbers).copied().collect();
                if let Some(id) = ids.iter().find(|id| named.contains(*id)) {
                    return Err(start.error(ParseErrorKind::Invalid(mistakes::in_two_groups(id.0))));
                }
                named.extend(ids);
                groups.push(Group::Servers(group));
            }
            if !line.accept_sign("|") && !line.accept_synonyms(&["from"]) {
                return Ok(Instruction::Partition(groups));
            }
        }
    }
}

/// Whether the ends of links come next, rather than a value.
fn names_links(mut line: Line<'_>) -> bool {
    line.accept("between")
        || line.accept_synonyms(&["the link"])
        || line.accept_any(THE_REST)
        || line.optional(ServerSelector::parse).is_some()
}

/// Parses "S1 -> S2, S3", "S1 <-> the rest" or "between S1 and S2".
fn parse_ends(line: &mut Line<'_>) -> Result<LinkEnds, ParseError> {
    let _is_optional = line.accept_synonyms(&["the link"]);
    let is_between = line.accept("between");
    let is_from = !is_between && line.accept_synonyms(&["from"]);
    // An end of `None` stands for "the rest", which only one of the two ends can be.
    let parse_end = |line: &mut Line<'_>, can_be_rest: bool| {
        if can_be_rest && line.accept_any(THE_REST) {
            Ok(None)
        } else if is_between {
            // After "between", an "and" separates the ends instead of joining servers.
            ServerSelector::parse(line).map(Some)
        } else {
            ServerSelector::parse_joined(line).map(Some)
        }
    };
    let from = parse_end(line, true)?;
    if is_between {
        line.expect("and")?;
    }
    let both_ways = is_between || line.accept_sign("<->");
    let has_direction = both_ways || (is_from && line.accept("to")) || line.accept_sign("->");
    if !has_direction {
        let error = line.expected(one_of(&["->", "<->"]));
        return Err(error.with_hint(hints::name_both_ends()));
    }
    let to = parse_end(line, from.is_some())?;
    Ok(LinkEnds { from, to, both_ways })
}
