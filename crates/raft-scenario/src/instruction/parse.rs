//! Parses instructions.
//!
//! An instruction is recognized by its first words. The first phrase that matches wins, so a phrase must be tried
//! before its prefixes: "stop the workload" before "stop", and "set the clock of" before "set".

use std::collections::BTreeSet;

use playground_text::{grammar, hints, mistakes};
use raft_core::NodeId;

use super::{Group, Instruction, LinkChange, LinkEnds, MessageFault, MessageScope, ServerAction};
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::lists::one_of;
use crate::message_filter::MessageFilter;
use crate::server_selector::ServerSelector;
use crate::setting::Setting;
use crate::setting::{disk, rule};
use crate::timeouts::refuse_manual;
use raft_sim::Clock;

/// What can be set for all links, or for some.
const LINK_SETTINGS: [&str; 4] = ["latency", "loss", "duplication", "reordering"];

const THE_REST: &[&str] = &["the rest", "the others"];

impl Instruction {
    /// Parses an instruction. A fault that can end by itself can have a duration: "crash S1 for 100 ms".
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        use ServerAction::{Crash, CrashWhileWriting, Isolate, Pause, Stall};
        let instruction = Instruction::parse_untimed(line)?;
        let can_end = matches!(
            instruction,
            Instruction::To(Crash | CrashWhileWriting | Pause | Stall | Isolate, _)
                | Instruction::Links { cut: true, .. }
                | Instruction::Partition(_)
        );
        if can_end && line.accept("for") {
            Ok(Instruction::For(Box::new(instruction), line.time_us()?))
        } else {
            Ok(instruction)
        }
    }

    fn parse_untimed(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        for &(words, act) in ServerAction::PHRASES {
            if line.accept_any(words) {
                return ServerSelector::parse_joined(line).map(|who| Instruction::To(act, who));
            }
        }
        if line.accept_any(&["stop the workload", "stop workload", "stop the clients"]) {
            return Ok(Instruction::StopWorkload);
        }
        if line.accept_any(&["crash", "kill", "stop", "shut down", "shutdown", "fail"]) {
            let who = ServerSelector::parse_joined(line)?;
            let is_torn = line.accept_any(&[
                "in the middle of a write",
                "in the middle of a disk write",
                "during a write",
                "while it writes",
            ]);
            let act = if is_torn {
                ServerAction::CrashWhileWriting
            } else {
                ServerAction::Crash
            };
            return Ok(Instruction::To(act, who));
        }
        if let Some(change) = Instruction::parse_link_change(line)? {
            return Ok(change);
        }
        for (word, fault) in [("drop", MessageFault::Drop), ("duplicate", MessageFault::Duplicate)] {
            if line.accept(word) {
                let which = MessageScope::parse(line);
                return Ok(Instruction::Messages(fault, which, MessageFilter::parse(line)?));
            }
        }
        if line.accept("delay") {
            let which = MessageScope::parse(line);
            let filter = MessageFilter::parse(line)?;
            line.expect("by")?;
            let fault = MessageFault::Delay(line.time_us()?);
            return Ok(Instruction::Messages(fault, which, filter.with_clauses(line)?));
        }
        Instruction::parse_other(line)
    }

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
        let _is_optional = links_come_first && line.accept_sign(":") || line.accept_synonyms(&["to"]);
        let change = match setting {
            "latency" => {
                let (min, max) = line.times_us()?;
                LinkChange::Latency(min, max)
            }
            "loss" => LinkChange::Loss(line.share_ppm()?),
            "duplication" => LinkChange::Duplication(line.share_ppm()?),
            _ => LinkChange::Reordering(line.share_ppm()?),
        };
        if !links_come_first && names_links(line.aside()) {
            links = Some(parse_ends(line)?);
        }
        Ok(Some(Instruction::Link(change, links)))
    }

    /// Parses the instructions that `parse_untimed` has not recognized.
    fn parse_other(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let start = *line;
        if line.accept("leave messages alone") {
            Ok(Instruction::LeaveMessages)
        } else if line.accept("cut") {
            Instruction::parse_links(line, true)
        } else if line.accept_any(&["heal everything", "heal all", "heal the network"]) {
            Ok(Instruction::HealAll)
        } else if line.accept("heal") {
            let mut ahead = *line;
            let is_alone =
                ahead.is_at_end() || [";", ",", "."].iter().any(|sign| ahead.accept_sign(sign)) || ahead.accept("and");
            if is_alone {
                Ok(Instruction::HealAll)
            } else {
                Instruction::parse_links(line, false)
            }
        } else if line.accept_any(&["partition", "split"]) {
            Instruction::parse_partition(line)
        } else if line.accept("the disk of") {
            Instruction::parse_disk(line)
        } else if line.accept("disk") {
            disk(line).map(Instruction::Disks)
        } else if line.accept_any(&["the next write of", "the next disk write of"]) {
            let who = ServerSelector::parse_joined(line)?;
            line.expect("fails")?;
            Ok(Instruction::To(ServerAction::FailWrite, who))
        } else if line.accept("the clock of") {
            Instruction::parse_clock(line)
        } else if line.accept("set the clock of") {
            let who = ServerSelector::parse_joined(line)?;
            parse_jump(line, who)
        } else if line.accept_any(&["write", "put"]) {
            Instruction::parse_write(line)
        } else if line.accept_any(&["read", "get"]) {
            Instruction::parse_read(line)
        } else if let Some(request) = Instruction::parse_request(line)? {
            Ok(request)
        } else if line.accept("switch off") {
            rule(line).map(|rule| Instruction::Rule(rule, false))
        } else if line.accept("switch on") {
            rule(line).map(|rule| Instruction::Rule(rule, true))
        } else if line.accept("set") {
            Instruction::parse_set(&start, line)
        } else {
            Err(line.expected(grammar::instruction()))
        }
    }

    /// Parses what follows "set", like "options of S2: check-quorum with lease drift: 5%".
    fn parse_set(start: &Line<'_>, line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let _is_optional = line.accept_synonyms(&["the"]);
        if line.accept("timeouts") {
            refuse_manual(*line)?;
            if !line.accept_synonyms(&["to"]) {
                line.expect_colon(start)?;
            }
            return line.expect("automatic").map(|()| Instruction::AutomaticTimeouts);
        }
        if Instruction::is_change_of_links(line.aside()) {
            return Ok(Instruction::parse_link_change(line)?.expect("the line begins with a link setting"));
        }
        let mut ahead = *line;
        let (mut settings, servers) = match Setting::parse_after(start, line)? {
            Some((setting, servers)) if setting.is_node_setting() => (vec![setting], servers),
            Some((setting, Some(who))) => return Ok(Instruction::set_of(who, setting)),
            other => {
                let instruction = other.as_ref().and_then(|(setting, _)| Instruction::of_setting(setting));
                return instruction.ok_or_else(|| no_server_setting(ahead, other));
            }
        };
        while line.accept("with") {
            ahead = *line;
            match Setting::parse_after(start, line)? {
                Some((setting, None)) if setting.is_node_setting() => settings.push(setting),
                Some((_, Some(_))) => return Err(no_server_setting(ahead, None).with_hint(hints::without_of())),
                other => return Err(no_server_setting(ahead, other)),
            }
        }
        Ok(match servers {
            Some(who) => Instruction::SetOf(who, settings),
            None => Instruction::Set(settings),
        })
    }

    /// Changes a setting of all links or disks. `None` for any other setting.
    pub(crate) fn of_setting(setting: &Setting) -> Option<Instruction> {
        let change = match *setting {
            Setting::Disk(ref config) => return Some(Instruction::Disks(config.clone())),
            Setting::Latency(min, max) => LinkChange::Latency(min, max),
            Setting::Loss(ppm) => LinkChange::Loss(ppm),
            Setting::Duplication(ppm) => LinkChange::Duplication(ppm),
            Setting::Reordering(ppm) => LinkChange::Reordering(ppm),
            _ => return None,
        };
        Some(Instruction::Link(change, None))
    }

    /// Changes a setting of these servers only.
    pub(crate) fn set_of(who: ServerSelector, setting: Setting) -> Instruction {
        match setting {
            Setting::Disk(config) => Instruction::Disk(who, config),
            setting => Instruction::SetOf(who, vec![setting]),
        }
    }

    fn parse_links(line: &mut Line<'_>, cut: bool) -> Result<Instruction, ParseError> {
        parse_ends(line).map(|links| Instruction::Links { cut, links })
    }

    /// Parses groups like "S1, S2 | the rest". No server can be named in two groups.
    fn parse_partition(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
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

    /// Parses what follows "the disk of".
    fn parse_disk(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let who = ServerSelector::parse_joined(line)?;
        if line.accept("fails") {
            return Ok(Instruction::To(ServerAction::FailWrite, who));
        }
        if line.accept("stalls") {
            return Ok(Instruction::To(ServerAction::Stall, who));
        }
        if !line.accept("takes") {
            return Err(line.expected(grammar::after_disk()));
        }
        Ok(Instruction::Disk(who, disk(line)?))
    }

    fn parse_clock(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let who = ServerSelector::parse_joined(line)?;
        if line.accept_any(&["jumps", "goes", "is set"]) {
            return parse_jump(line, who);
        }
        if !line.accept("runs") {
            return Err(line.expected(one_of(&["runs 5% fast", "jumps back by 100 ms"])));
        }
        drift_ppm(line).map(|ppm| Instruction::Drift(who, ppm))
    }
}

/// The error for something that "set" cannot change.
fn no_server_setting(start: Line<'_>, found: Option<(Setting, Option<ServerSelector>)>) -> ParseError {
    let error = start.expected(grammar::server_setting());
    match found {
        Some((setting, _)) if Instruction::of_setting(&setting).is_some() => error.with_hint(hints::set_separately()),
        Some(_) if error.hint.is_none() => error.with_hint(hints::fixed_setting()),
        _ => error,
    }
}

/// Parses "right", "5% fast" or "5% slow" into parts per million.
pub(crate) fn drift_ppm(line: &mut Line<'_>) -> Result<i64, ParseError> {
    if line.accept("right") {
        return Ok(0);
    }
    let start = *line;
    let ppm = line.percent_ppm()?;
    let (sign, ppm_max) = if line.accept("fast") {
        (1, Clock::DRIFT_PPM_MAX)
    } else if line.accept("slow") {
        (-1, -Clock::DRIFT_PPM_MIN)
    } else {
        return Err(line.expected(one_of(&["fast", "slow", "right"])));
    };
    let ppm = start.check_ppm_max(ppm, ppm_max.unsigned_abs())?;
    Ok(sign * ppm.cast_signed())
}

/// Parses "forward by 100 ms" or "back by 100 ms". The time can also come first: "100 ms back".
fn parse_jump(line: &mut Line<'_>, who: ServerSelector) -> Result<Instruction, ParseError> {
    let leading_us = line.optional(Line::time_us);
    let sign = if line.accept_any(&["forward", "ahead"]) {
        1
    } else if line.accept_any(&["back", "backward"]) {
        -1
    } else {
        return Err(line.expected(one_of(&["forward", "back"])));
    };
    let us = match leading_us {
        Some(us) => us,
        None => {
            line.expect("by")?;
            line.time_us()?
        }
    };
    Ok(Instruction::Clock(who, sign * us.cast_signed()))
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
    let end = |line: &mut Line<'_>, can_be_rest: bool| {
        if can_be_rest && line.accept_any(THE_REST) {
            Ok(None)
        } else if is_between {
            ServerSelector::parse(line).map(Some)
        } else {
            ServerSelector::parse_joined(line).map(Some)
        }
    };
    let from = end(line, true)?;
    if is_between {
        line.expect("and")?;
    }
    let both_ways = is_between || line.accept_sign("<->");
    let has_direction = both_ways || is_from && line.accept("to") || line.accept_sign("->");
    if !has_direction {
        let error = line.expected(one_of(&["->", "<->"]));
        return Err(error.with_hint(hints::name_both_ends()));
    }
    let to = end(line, from.is_some())?;
    Ok(LinkEnds { from, to, both_ways })
}

impl MessageScope {
    fn parse(line: &mut Line<'_>) -> MessageScope {
        if line.accept_any(&["every", "each", "all the", "all"]) {
            MessageScope::Every
        } else if line.accept("the next") || line.accept_synonyms(&["next"]) {
            MessageScope::Next
        } else {
            if !line.accept("the") {
                line.warn(mistakes::only_in_flight());
            }
            MessageScope::Now
        }
    }
}
