//! Parses "set", which changes a header setting during a run.
//!
//! Several of the nodes' settings can be joined by "with", so that they change at once. A setting of the links or disks
//! becomes an instruction of its own. Other settings, such as the number of servers, cannot change.

use playground_text::{grammar, hints};

use crate::error::ParseError;
use crate::instruction::{Instruction, LinkChange};
use crate::line::Line;
use crate::server_selector::ServerSelector;
use crate::setting::Setting;
use crate::timeouts::refuse_manual;

impl Instruction {
    /// Parses what follows "set", like "options of S2: check-quorum with lease drift: 5%".
    pub(super) fn parse_set(start: &Line<'_>, line: &mut Line<'_>) -> Result<Instruction, ParseError> {
        let _is_optional = line.accept_synonyms(&["the"]);
        if line.accept("timeouts") {
            refuse_manual(*line)?;
            if !line.accept_synonyms(&["to"]) {
                line.expect_colon(start)?;
            }
            return line.expect("automatic").map(|()| Instruction::AutomaticTimeouts);
        }
        if Instruction::is_change_of_links(line.quiet_copy()) {
            return Ok(Instruction::parse_link_change(line)?.expect("the line begins with a link setting"));
        }

        // Only a node's setting can be followed by "with". Any other setting ends the instruction.
        let mut setting_start = *line;
        let (mut settings, servers) = match Setting::parse_after(start, line)? {
            Some((setting, servers)) if setting.is_node_setting() => (vec![setting], servers),
            Some((setting, Some(who))) => return Ok(Instruction::set_for_servers(who, setting)),
            other => {
                let instruction = other.as_ref().and_then(|(setting, _)| Instruction::of_setting(setting));
                return instruction.ok_or_else(|| unsettable_error(setting_start, other));
            }
        };

        // The first setting names the servers for all of them, so a later one cannot have its own "of S2".
        while line.accept("with") {
            setting_start = *line;
            match Setting::parse_after(start, line)? {
                Some((setting, None)) if setting.is_node_setting() => settings.push(setting),
                Some((_, Some(_))) => return Err(unsettable_error(setting_start, None).with_hint(hints::without_of())),
                other => return Err(unsettable_error(setting_start, other)),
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
    pub(crate) fn set_for_servers(who: ServerSelector, setting: Setting) -> Instruction {
        match setting {
            Setting::Disk(config) => Instruction::Disk(who, config),
            setting => Instruction::SetOf(who, vec![setting]),
        }
    }
}

/// The error for something that "set" cannot change.
fn unsettable_error(start: Line<'_>, found: Option<(Setting, Option<ServerSelector>)>) -> ParseError {
    let error = start.expected(grammar::server_setting());
    match found {
        Some((setting, _)) if Instruction::of_setting(&setting).is_some() => error.with_hint(hints::set_separately()),
        Some(_) if error.hint.is_none() => error.with_hint(hints::fixed_setting()),
        _ => error,
    }
}
