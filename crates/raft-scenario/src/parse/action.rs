//! Parses a single action other than a caption.

use playground_text::{hints, mistakes};

use crate::ScriptAction;
use crate::condition::Condition;
use crate::disks::DiskLines;
use crate::error::{ParseError, ParseErrorKind};
use crate::head::heading_names;
use crate::instruction::Instruction;
use crate::line::Line;
use crate::quantities::time;
use crate::setting::Setting;

/// Parses one action other than a caption: an expectation, "begin the diagram" or an instruction.
pub(super) fn parse_action(line: &mut Line<'_>) -> Result<ScriptAction, ParseError> {
    let start = *line;
    if line.accept_any(&["expect", "assert", "check", "verify"]) {
        return parse_expectation(&start, line);
    }
    if line.accept("begin the diagram") {
        return Ok(ScriptAction::BeginDiagram);
    }
    Instruction::parse(line)
        .map(ScriptAction::Do)
        .map_err(|error| late_header_error(start).unwrap_or(error))
}

/// Parses what follows the "expect" at `start`.
fn parse_expectation(start: &Line<'_>, line: &mut Line<'_>) -> Result<ScriptAction, ParseError> {
    // "expect: …" and "expect that …" both mean "expect …".
    if !line.accept_sign(":") {
        line.accept("that");
    }
    let is_awaited = false;
    let conditions = Condition::parse_all(line, is_awaited)?;
    let without_deadline = line.written_since(start);
    Ok(match parse_within_us(line, &conditions, without_deadline)? {
        Some(us) => ScriptAction::ExpectWithin(conditions, us),
        None => ScriptAction::Expect(conditions),
    })
}

/// Parses an optional deadline for these conditions, such as "within 2 s". `expectation` checks them without one.
pub(super) fn parse_within_us(
    line: &mut Line<'_>,
    conditions: &[Condition],
    expectation: &str,
) -> Result<Option<u64>, ParseError> {
    let within_us = line.after_keyword(&["within"], Line::time_us)?;
    // "nothing violated within 2 s" passes at once, but its author wants to watch the whole 2 s.
    if let Some(us) = within_us
        && conditions.iter().all(Condition::denies_event)
    {
        line.report_flaw(mistakes::never_within(&format!("+{}: {expectation}", time(us))));
    }
    Ok(within_us)
}

/// Gives a better error for a line that is not an instruction but belongs in the header, such as "servers: 3" after the
/// first block. Returns `None` for any other line.
fn late_header_error(start: Line<'_>) -> Option<ParseError> {
    let start = start.quiet_copy();
    let error = || start.error(ParseErrorKind::AfterFirstBlock).with_hint(hints::move_up());
    let mut end = start;
    let Ok(Some((setting, servers))) = Setting::parse(&mut end) else {
        return begins_with_heading(start).then(error);
    };

    // If an instruction can change the setting during the run, the author may have meant that.
    let written = end.written_since(&start);
    let instruction = if servers.is_some() || setting.is_node_setting() {
        format!("set {written}")
    } else if Instruction::of_setting(&setting).is_some() {
        // The instruction is the header line without its colon.
        written.replacen([':', '：'], " ", 1).replace("  ", " ")
    } else {
        return Some(error());
    };
    Some(start.suggest(error(), &end, &instruction, hints::move_up_or_change(&instruction)))
}

/// Whether the line begins like a header line that is not a [`Setting`].
fn begins_with_heading(start: Line<'_>) -> bool {
    const OTHER_HEADINGS: [&str; 8] = [
        "version", "seed", "patience", "may", "moves", "idea", "leader", "timeouts",
    ];
    let is_heading = heading_names().chain(OTHER_HEADINGS).any(|name| {
        let mut line = start;
        line.accept(name) && line.accept_sign(":")
    });
    is_heading || DiskLines::is_disk_line(start) || start.quiet_copy().accept_any(&["zone of", "timeouts of"])
}
