//! Parses instructions.
//!
//! An instruction is recognized by its first words. The first phrase that matches wins, so a phrase must be tried
//! before its prefixes: "stop the workload" before "stop", and "set the clock of" before "set".

mod links;
mod set;

use playground_text::{grammar, mistakes};
use raft_sim::{ClientId, Clock};

use super::{Instruction, MessageFault, MessageScope, ServerAction};
use crate::error::ParseError;
use crate::line::Line;
use crate::lists::one_of;
use crate::message_filter::MessageFilter;
use crate::server_selector::ServerSelector;
use crate::setting::{parse_disk_config, parse_rule};

impl Instruction {
    /// Parses an instruction. A fault that can end by itself can have a duration: "crash S1 for 100 ms".
    pub(crate) fn parse(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        use ServerAction::{Crash, CrashWhileWriting, Isolate, Pause, Stall, Stop};
        let instruction = Instruction::parse_untimed(line)?;
        let can_end = matches!(
            instruction,
            Instruction::To(Crash | Stop | CrashWhileWriting | Pause | Stall | Isolate, _)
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
        for &(words, action) in ServerAction::PHRASES {
            if line.accept_any(words) {
                return ServerSelector::parse_joined(line).map(|who| Instruction::To(action, who));
            }
        }
        if line.accept_any(&["stop the workload", "stop workload", "stop the clients"]) {
            Ok(Instruction::StopWorkload)
        } else if line.accept_any(&["crash", "kill", "fail"]) {
            Instruction::parse_crash(line, ServerAction::Crash)
        } else if line.accept_any(&["stop", "shut down", "shutdown"]) {
            Instruction::parse_crash(line, ServerAction::Stop)
        } else if let Some(change) = Instruction::parse_link_change(line)? {
            Ok(change)
        } else if line.accept("drop") {
            Instruction::parse_affected_messages(line, MessageFault::Drop)
        } else if line.accept("duplicate") {
            Instruction::parse_affected_messages(line, MessageFault::Duplicate)
        } else if line.accept("delay") {
            Instruction::parse_delay(line)
        } else {
            Instruction::parse_other(line)
        }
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
            if is_at_end_of_instruction(*line) {
                Ok(Instruction::HealAll)
            } else {
                Instruction::parse_links(line, false)
            }
        } else if line.accept_any(&["partition", "split"]) {
            Instruction::parse_partition(line)
        } else if line.accept("the disk of") {
            Instruction::parse_disk(line)
        } else if line.accept("disk") {
            parse_disk_config(line).map(Instruction::Disks)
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
            line.among_keys(Instruction::parse_write)
        } else if line.accept_any(&["read", "get"]) {
            line.among_keys(Instruction::parse_read)
        } else if let Some(request) = Instruction::parse_request(line)? {
            Ok(request)
        } else if line.accept("switch off") {
            parse_rule(line).map(|rule| Instruction::Rule(rule, false))
        } else if line.accept("switch on") {
            parse_rule(line).map(|rule| Instruction::Rule(rule, true))
        } else if line.accept("set") {
            Instruction::parse_set(&start, line)
        } else if let Some(client) = line.optional(parse_client_giving_up) {
            Ok(Instruction::GiveUp(client))
        } else {
            Err(line.expected(grammar::instruction()))
        }
    }

    /// Parses what follows "crash" or "stop". `action` is what the verb means by itself.
    fn parse_crash(line: &mut Line<'_>, action: ServerAction) -> Result<Instruction, ParseError> {
        let who = ServerSelector::parse_joined(line)?;
        let is_during_write = line.accept_any(&[
            "in the middle of a write",
            "in the middle of a disk write",
            "during a write",
            "while it writes",
        ]);
        let action = if is_during_write {
            ServerAction::CrashWhileWriting
        } else {
            action
        };
        Ok(Instruction::To(action, who))
    }

    /// Parses what follows "drop" or "duplicate".
    fn parse_affected_messages(line: &mut Line<'_>, fault: MessageFault) -> Result<Instruction, ParseError> {
        let scope = MessageScope::parse(line);
        Ok(Instruction::Messages(fault, scope, MessageFilter::parse(line)?))
    }

    /// Parses what follows "delay".
    fn parse_delay(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let scope = MessageScope::parse(line);
        let filter = MessageFilter::parse(line)?;
        line.expect("by")?;
        let fault = MessageFault::Delay(line.time_us()?);
        // The filter can continue after the time: "delay the next vote by 5 ms to S1".
        Ok(Instruction::Messages(fault, scope, filter.with_clauses(line)?))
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
        Ok(Instruction::Disk(who, parse_disk_config(line)?))
    }

    /// Parses what follows "the clock of".
    fn parse_clock(line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let who = ServerSelector::parse_joined(line)?;
        if line.accept_any(&["jumps", "goes", "is set"]) {
            return parse_jump(line, who);
        }
        if !line.accept("runs") {
            return Err(line.expected(one_of(&["runs 5% fast", "jumps back by 100 ms"])));
        }
        parse_drift_ppm(line).map(|ppm| Instruction::Drift(who, ppm))
    }
}

fn parse_client_giving_up(line: &mut Line<'_>) -> Result<ClientId, ParseError> {
    let client = line.client()?;
    line.expect("gives up").map(|()| client)
}

fn is_at_end_of_instruction(mut line: Line<'_>) -> bool {
    line.is_at_end() || [";", ",", "."].iter().any(|sign| line.accept_sign(sign)) || line.accept("and")
}

/// Parses "right", "5% fast" or "5% slow" into parts per million.
pub(crate) fn parse_drift_ppm(line: &mut Line<'_>) -> Result<i64, ParseError> {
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

impl MessageScope {
    fn parse(line: &mut Line<'_>) -> MessageScope {
        if line.accept_any(&["every", "each", "all the", "all"]) {
            MessageScope::Every
        } else if line.accept("the next") || line.accept_synonyms(&["next"]) {
            MessageScope::Next
        } else {
            // "drop votes" sounds like a lasting fault, but only affects the messages in flight now.
            if !line.accept("the") {
                line.report_flaw(mistakes::only_in_flight());
            }
            MessageScope::Now
        }
    }
}
