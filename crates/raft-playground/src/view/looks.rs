//! Parses the lines that say how a scenario looks: `show`, `hide`, `layers`, `labels` and `lifelines`.
//!
//! The scenario parser leaves their values as text, because only the page knows those words. In the header, the lines
//! apply to the whole example. Below a caption, they apply to that caption's stop.

use playground_text::{Text, problems};
use raft_scenario::{Instruction, ParseError, Scenario, ScriptAction};
use raft_sim::Config;

use crate::model::sequence_options::{SequenceOptions, StopLook, StopPicture};
use crate::model::table::Omissions;
use crate::model::{Actor, Layers, PartSet, Presentation};

/// The unparsed lines of the header or of one caption.
type Lines = raft_scenario::Presentation;

pub fn presentation(scenario: &Scenario) -> Result<Presentation, ParseError> {
    let header = &scenario.presentation;
    let show = header
        .show
        .as_ref()
        .map(|show| show.parse(PartSet::parse))
        .transpose()?;
    // In a sequence diagram without a log table, `hide` applies only to the diagram. If the reader opens the table, it
    // is complete.
    let is_diagram = show.is_some_and(|show| show.has(PartSet::SEQUENCE) && !show.has(PartSet::LOGS));
    let omissions = parse_hide(scenario, header)?.unwrap_or_default();
    Ok(Presentation {
        names: header.names,
        show: show.map(PartSet::with_steps),
        layers: header
            .layers
            .as_ref()
            .map(|layers| layers.parse(Layers::parse))
            .transpose()?,
        omissions: if is_diagram { Omissions::default() } else { omissions },
    })
}

/// What a scenario says about its sequence diagram, as far as that is known without playing it.
pub(super) fn sequence_options(scenario: &Scenario) -> Result<SequenceOptions, ParseError> {
    let header = &scenario.presentation;
    let labels = header
        .labels
        .as_ref()
        .map(|labels| labels.parse(SequenceOptions::parse_labels));
    let looks = actions(scenario).filter_map(|action| match action {
        ScriptAction::Say(caption) => Some(parse_stop_look(scenario, &caption.look)),
        _ => None,
    });
    Ok(SequenceOptions {
        lifelines: parse_lifelines(scenario, header)?.unwrap_or_default(),
        labels: labels.transpose()?.unwrap_or_default(),
        omissions: parse_hide(scenario, header)?.unwrap_or_default(),
        looks: looks.collect::<Result<_, _>>()?,
        ..SequenceOptions::default()
    })
}

/// Parses the lines below one caption. Its `layers` line is read relative to the header's layers.
fn parse_stop_look(scenario: &Scenario, lines: &Lines) -> Result<StopLook, ParseError> {
    let header_layers = presentation(scenario)?.layers.unwrap_or(Layers::DEFAULT);
    let layers = lines
        .layers
        .as_ref()
        .map(|layers| layers.parse(|text| header_layers.changed_by(text)));
    let picture = match &lines.show {
        Some(show) => show.parse(parse_picture)?,
        None => StopPicture::Sequence,
    };
    Ok(StopLook {
        picture,
        layers: layers.transpose()?,
        lifelines: parse_lifelines(scenario, lines)?,
        omissions: parse_hide(scenario, lines)?,
    })
}

fn parse_picture(text: &str) -> Result<StopPicture, Text> {
    match text.trim() {
        "ring" => Ok(StopPicture::Ring),
        "logs" => Ok(StopPicture::Logs),
        "sequence" => Ok(StopPicture::Sequence),
        other => Err(problems::bad_step_picture(other, "show: ring")),
    }
}

fn parse_hide(scenario: &Scenario, lines: &Lines) -> Result<Option<Omissions>, ParseError> {
    let parse = |text: &str| Omissions::parse(text, scenario.presentation.names, servers_max(scenario));
    lines.hide.as_ref().map(|hide| hide.parse(parse)).transpose()
}

fn parse_lifelines(scenario: &Scenario, lines: &Lines) -> Result<Option<Vec<Actor>>, ParseError> {
    let names = scenario.presentation.names.given();
    let parse = |text: &str| SequenceOptions::parse_lifelines(text, names, servers_max(scenario));
    lines
        .lifelines
        .as_ref()
        .map(|lifelines| lifelines.parse(parse))
        .transpose()
}

/// The highest number that one of the scenario's servers can have.
fn servers_max(scenario: &Scenario) -> u64 {
    let can_add_servers =
        actions(scenario).any(|action| matches!(action, ScriptAction::Do(Instruction::Request { .. })));
    if can_add_servers {
        Config::SERVERS_MAX
    } else {
        scenario.config.servers
    }
}

fn actions(scenario: &Scenario) -> impl Iterator<Item = &ScriptAction> {
    scenario
        .script
        .iter()
        .flat_map(|step| &step.actions)
        .map(|(.., action)| action)
}
