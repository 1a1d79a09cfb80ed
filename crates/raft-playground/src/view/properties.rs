//! Raft's guarantees, whether they have held, and which answers to clients contradict each other.

use std::rc::Rc;

use playground_text::Text;
use raft_core::Rule;
use raft_sim::{Command, Event, EventId, EventKind, Property as SimProperty, PropertyKind, Recording, Timeline, World};

use super::details;
use crate::model::details::EventLine;
use crate::model::property::{contradiction, name, says};
use crate::model::{Property, SometimesProperty, ViolationView};
use crate::view::queries::disabled_rules;

/// The guarantees. `last` holds those of an earlier scene of the same history, if there is one.
pub(super) fn properties(timeline: &Timeline, last: Option<&[Property]>) -> Vec<Property> {
    SimProperty::ALL
        .iter()
        .filter(|property| property.kind() != PropertyKind::Sometimes)
        .map(|&property| Property {
            name: name(property),
            meaning: says(property),
            violation: violation_view(timeline, property, last.unwrap_or_default()),
        })
        .collect()
}

/// `None` if the property has held.
fn violation_view(timeline: &Timeline, property: SimProperty, last: &[Property]) -> Option<ViolationView> {
    let violation = timeline.world().properties()?.violation(property)?;
    // Finding the answers takes a while, and they never change.
    let answers = match violation_named(last, &name(property)) {
        Some(known) if known.event == violation.event.0 => known.answers.clone(),
        _ => contradicting_answers(timeline, violation),
    };
    Some(ViolationView {
        at_us: violation.at.0,
        event: violation.event.0,
        facts: contradiction(violation.facts),
        answers,
        without: rules_off(timeline, violation.event),
    })
}

fn violation_named<'a>(properties: &'a [Property], name: &Text) -> Option<&'a ViolationView> {
    properties
        .iter()
        .filter(|property| property.name == *name)
        .find_map(|property| property.violation.as_ref())
}

/// The rules that were off when an event happened. Some may have been switched back on since.
fn rules_off(timeline: &Timeline, event: EventId) -> Rc<[Rule]> {
    let Recording { config, commands, .. } = timeline.recording();
    // Find the event's step through the violation's milestone, which is recorded in the same step.
    let mut milestones = timeline.milestones().iter();
    let step = milestones
        .find(|milestone| milestone.event >= event)
        .map(|milestone| milestone.moment.step);
    let before = commands
        .iter()
        .take_while(|(moment, _)| step.is_none_or(|step| moment.step < step));
    let rules = before.fold(config.raft.rules, |rules, (_, command)| match command {
        Command::SetRule { rule, on: true } => rules.with(*rule),
        Command::SetRule { rule, on: false } => rules.without(*rule),
        Command::SetSettings(settings) if settings.check().is_ok() => settings.rules,
        _ => rules,
    });
    disabled_rules(rules).collect()
}

/// The answers to clients that contradict each other in a violation.
fn contradicting_answers(timeline: &Timeline, violation: &raft_sim::Violation) -> Rc<[EventLine]> {
    // A violation consists of two contradicting facts, each of which may be about a client's request.
    let calls = violation.facts.map(|fact| fact.call());
    if calls == [None; 2] {
        return Rc::default();
    }
    let events = timeline.events().iter().take_while(|event| event.id <= violation.event);
    let is_contradicting = |event: &&Event| match event.kind {
        EventKind::Returned { client, serial, .. } => calls.contains(&Some((client, serial))),
        _ => false,
    };
    let lines = events
        .filter(is_contradicting)
        .filter_map(|event| details::answer(timeline, event));
    lines.collect()
}

/// The properties that should hold in some runs rather than always. Each comes with the event that satisfied it in this
/// run, if there is one.
pub(super) fn sometimes_properties(world: &World) -> Vec<SometimesProperty> {
    let event = |property| world.properties().and_then(|properties| properties.seen(property));
    let sometimes = SimProperty::ALL
        .iter()
        .filter(|property| property.kind() == PropertyKind::Sometimes);
    let seen = sometimes.map(|&property| SometimesProperty {
        name: name(property),
        meaning: says(property),
        event: event(property).map(|event| event.0),
    });
    seen.collect()
}
