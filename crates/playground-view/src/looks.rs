//! Parses the lines that say how a scenario looks:
//!
//! - `show`: which parts of the page appear.
//! - `layers`: which details are drawn, such as heartbeats or timers.
//! - `hide`: what the log table or the sequence diagram leaves out (its `Omissions`).
//! - `lifelines` and `labels`: the sequence diagram's columns and labels. Clients' labels are among the names.
//!
//! The scenario parser leaves their values as text, because only the page knows those words. In the header, the lines
//! apply to the whole example. Below a caption, they apply to its stop, and are that caption's *look*.

use playground_model::sequence_options::{PictureKind, SequenceOptions, StopLook};
use playground_model::table::Omissions;
use playground_model::{Actor, Layer, Layers, PartSet, Presentation};
use playground_text::{Text, problems};
use raft_scenario::{ImageKind, Instruction, PageSetting, ParseError, Scenario, ScriptAction};
use raft_sim::Config;

/// The unparsed lines of the header or of one caption.
type Lines = raft_scenario::Presentation;

/// Parses the header's settings for the page as a whole.
pub fn presentation(scenario: &Scenario) -> Result<Presentation, ParseError> {
    let header = &scenario.presentation;
    let show = parse_line(header.show.as_ref(), PartSet::parse)?;
    let omissions = parse_hide(scenario, header)?.unwrap_or_default();
    let mut default = Layers::DEFAULT;
    if is_story_of_states(scenario) {
        default = default.with(Layer::States);
    }
    // A log table shows a hidden no-op if a write follows it, and then has to say what it is.
    if !mentions_no_ops(scenario) && !omissions.no_ops {
        default = default.with(Layer::QuietNoOps);
    }
    let layers = parse_line(header.layers.as_ref(), |text| default.changed_by(text))?.or(Some(default));

    // In a sequence diagram without a log table, `hide` applies only to the diagram. If the reader opens the table, it
    // is complete. A clip shows the ring instead.
    let is_clip = header.image.is_some_and(|image| image.kind == ImageKind::Clip);
    let is_diagram = !is_clip && show.is_some_and(|show| show.has(PartSet::SEQUENCE) && !show.has(PartSet::LOGS));
    Ok(Presentation {
        names: header.names,
        // An example always has its captions and the buttons that step through them.
        show: show.map(PartSet::with_captions),
        layers,
        omissions: if is_diagram { Omissions::default() } else { omissions },
    })
}

/// Whether the scenario has captions that were written for the ring or the table. They speak of logs and roles, so the
/// sequence diagram has to show those too.
fn is_story_of_states(scenario: &Scenario) -> bool {
    !scenario.presentation.shows_sequence() && actions(scenario).any(|action| matches!(action, ScriptAction::Say(_)))
}

/// Whether a caption or a line has the word that the reader would look for in the logs.
pub(super) fn mentions_no_ops(scenario: &Scenario) -> bool {
    let mut texts = actions(scenario).filter_map(|action| match action {
        ScriptAction::Say(caption) => Some(&caption.text),
        ScriptAction::Narrate(text) => Some(text),
        _ => None,
    });
    // The page has only the reader's language, so the words cannot come from its texts.
    texts.any(|text| text.en.contains("no-op") || text.en.contains("空条目"))
}

/// What a scenario says about its sequence diagram, as far as that is known without playing it.
pub(super) fn sequence_options(scenario: &Scenario) -> Result<SequenceOptions, ParseError> {
    let header = &scenario.presentation;
    let looks = actions(scenario).filter_map(|action| match action {
        ScriptAction::Say(caption) => Some(parse_stop_look(scenario, &caption.look)),
        _ => None,
    });
    Ok(SequenceOptions {
        lifelines: parse_lifelines(scenario, header)?.unwrap_or_default(),
        labels: parse_line(header.labels.as_ref(), SequenceOptions::parse_labels)?.unwrap_or_default(),
        omissions: parse_hide(scenario, header)?.unwrap_or_default(),
        looks: looks.collect::<Result<_, _>>()?,
        ..SequenceOptions::default()
    })
}

/// Parses the lines below one caption. Its `layers` line is read relative to the header's layers.
fn parse_stop_look(scenario: &Scenario, lines: &Lines) -> Result<StopLook, ParseError> {
    let header_layers = presentation(scenario)?.layers.unwrap_or(Layers::DEFAULT);
    Ok(StopLook {
        picture: parse_line(lines.show.as_ref(), parse_picture)?.unwrap_or(PictureKind::Sequence),
        layers: parse_line(lines.layers.as_ref(), |text| header_layers.changed_by(text))?,
        lifelines: parse_lifelines(scenario, lines)?,
        omissions: parse_hide(scenario, lines)?,
    })
}

/// Parses a line's value, or returns `None` if the scenario has no such line. An error gets the line's position.
fn parse_line<T>(
    line: Option<&PageSetting>,
    parse: impl FnOnce(&str) -> Result<T, Text>,
) -> Result<Option<T>, ParseError> {
    line.map(|line| line.parse(parse)).transpose()
}

/// Parses a caption's `show` line. Unlike the header's, it names a single picture.
fn parse_picture(text: &str) -> Result<PictureKind, Text> {
    match text.trim() {
        "ring" => Ok(PictureKind::Ring),
        "logs" => Ok(PictureKind::Logs),
        "sequence" => Ok(PictureKind::Sequence),
        other => Err(problems::bad_step_picture(other, "show: ring")),
    }
}

fn parse_hide(scenario: &Scenario, lines: &Lines) -> Result<Option<Omissions>, ParseError> {
    let parse = |text: &str| Omissions::parse(text, scenario.presentation.names, servers_max(scenario));
    parse_line(lines.hide.as_ref(), parse)
}

fn parse_lifelines(scenario: &Scenario, lines: &Lines) -> Result<Option<Vec<Actor>>, ParseError> {
    let names = scenario.presentation.names.given();
    let parse = |text: &str| SequenceOptions::parse_lifelines(text, names, servers_max(scenario));
    parse_line(lines.lifelines.as_ref(), parse)
}

/// The highest number that one of the scenario's servers can have.
fn servers_max(scenario: &Scenario) -> u64 {
    // A `Request` is an administrative request to the leader. Assume that any of them may add a server.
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
