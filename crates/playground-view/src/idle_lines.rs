//! Warns of the header lines that change nothing in the pictures that a scenario shows, such as `lifelines:` above a
//! ring. The reader can still switch to a picture in which they count, so they are not errors.

use playground_model::sequence_options::{PictureKind, SequenceOptions};
use playground_model::{Layers, PartSet};
use playground_text::{Text, mistakes};
use raft_scenario::{ImageKind, Scenario, without_lines};

use super::looks::{presentation, sequence_options};

pub(super) fn warnings(scenario: &Scenario) -> Option<Text> {
    let warning = |(line, heading): (usize, &str)| mistakes::warning(line as u64, mistakes::no_effect(heading));
    let warnings = idle_lines(scenario)?.into_iter().map(warning);
    warnings.reduce(mistakes::sentences)
}

/// Removes the lines that would get a warning. An invalid scenario is returned unchanged.
pub fn without_idle_lines(text: &str) -> String {
    let scenario = Scenario::parse(text).ok();
    let idle = scenario.as_ref().and_then(idle_lines).unwrap_or_default();
    without_lines(text, |number| idle.iter().any(|&(line, _)| line == number))
}

/// The number and heading of each such line, in order. `None` if the header is invalid.
fn idle_lines(scenario: &Scenario) -> Option<Vec<(usize, &'static str)>> {
    let header = &scenario.presentation;
    let show = presentation(scenario).ok()?.show.unwrap_or(PartSet::RING);
    let sequence = sequence_options(scenario).ok()?;
    let pictures = shown_pictures(scenario, show, &sequence);
    let has_sequence = pictures.contains(&PictureKind::Sequence);
    let layers = header.layers.as_ref().and_then(|line| line.parse(Layers::parse).ok());
    let omissions = sequence.omissions;
    let layers_count = |&picture: &PictureKind| layers.is_some_and(|layers| layers.differ_from_default_in(picture));

    let lines = [
        (
            "layers",
            &header.layers,
            layers == Some(Layers::DEFAULT) || pictures.iter().any(layers_count),
        ),
        (
            "hide",
            &header.hide,
            omissions.is_empty() || pictures.iter().any(|&picture| omissions.affect(picture)),
        ),
        ("lifelines", &header.lifelines, has_sequence),
        (
            "labels",
            &header.labels,
            has_sequence || header.names.clients().next().is_some(),
        ),
    ];
    let mut idle: Vec<(usize, &str)> = lines
        .into_iter()
        .filter(|&(.., has_effect)| !has_effect)
        .filter_map(|(heading, setting, _)| Some((setting.as_ref()?.line(), heading)))
        .collect();
    idle.sort_unstable();
    Some(idle)
}

/// The pictures of the header and of the captions.
fn shown_pictures(scenario: &Scenario, show: PartSet, sequence: &SequenceOptions) -> Vec<PictureKind> {
    let of_header = [
        (PartSet::RING, PictureKind::Ring),
        (PartSet::LOGS, PictureKind::Logs),
        (PartSet::SEQUENCE, PictureKind::Sequence),
    ];
    let of_header = of_header.into_iter().filter(|(part, _)| show.has(*part));
    let mut pictures: Vec<PictureKind> = of_header.map(|(_, picture)| picture).collect();
    // A caption without a `show:` line has the sequence diagram's look.
    let of_captions = sequence.looks.iter().map(|look| look.picture);
    pictures.extend(of_captions.filter(|&picture| picture != PictureKind::Sequence));
    // A clip has the ring instead of a diagram.
    if scenario
        .presentation
        .image
        .is_some_and(|image| image.kind == ImageKind::Clip)
        && show.has(PartSet::SEQUENCE)
    {
        pictures.push(PictureKind::Ring);
    }
    pictures
}
