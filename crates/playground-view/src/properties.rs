//! Turns the simulator's verdicts on its properties into what the page shows.
//!
//! A safety or liveness property, such as Election Safety, is shown with its violation if it has one. A *sometimes*
//! property, such as "a leader is replaced", is shown with the event that satisfied it.

use std::rc::Rc;

use playground_model::details::EventLine;
use playground_model::property::{contradiction, name, says, stall};
use playground_model::{Property, SometimesProperty, ViolationView};
use playground_text::Text;
use raft_core::Rule;
use raft_sim::{Command, Event, EventId, EventKind, Property as SimProperty, PropertyKind, Recording, Timeline, World};

use super::details;
use crate::queries::disabled_rules;

/// The safety and liveness properties at the cursor. `cached` is an earlier result for the same history, if any.
pub(super) fn properties(timeline: &Timeline, cached: Option<&[Property]>) -> Vec<Property> {
    SimProperty::ALL
        .iter()
        .filter(|property| property.kind() != PropertyKind::Sometimes)
        .map(|&property| Property {
            name: name(property),
            meaning: says(property),
            violation: violation_view(timeline, property, cached.unwrap_or_default()),
        })
        .collect()
}

/// Describes a property's violation, or returns `None` if the property has held.
fn violation_view(timeline: &Timeline, property: SimProperty, cached: &[Property]) -> Option<ViolationView> {
    let violation = timeline.world().properties()?.violation(property)?;
    // Finding the answers takes a while, and they never change, so reuse them if the violation is the same.
    let answers = match violation_named(cached, &name(property)) {
        Some(known) if known.event == violation.event.0 => known.answers.clone(),
        _ => contradicting_answers(timeline, violation),
    };
    Some(ViolationView {
        at_us: violation.at.0,
        event: violation.event.0,
        facts: contradiction(violation.facts),
        stall: stall(property),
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
    let milestone = timeline.milestones().iter().find(|milestone| milestone.event >= event);
    let event_step = milestone.map(|milestone| milestone.moment.step);

    // Start with the initial rules, and apply the commands before that step. Without a milestone, apply them all.
    let mut rules = config.raft.rules;
    for (moment, command) in commands {
        if event_step.is_some_and(|step| moment.step >= step) {
            break;
        }
        match command {
            Command::SetRule { rule, on: true } => rules = rules.with(*rule),
            Command::SetRule { rule, on: false } => rules = rules.without(*rule),
            // The simulator ignores invalid settings.
            Command::SetSettings(settings) if settings.check().is_ok() => rules = settings.rules,
            _ => {}
        }
    }
    disabled_rules(rules).collect()
}

/// The answers to clients that contradict each other in a violation.
fn contradicting_answers(timeline: &Timeline, violation: &raft_sim::Violation) -> Rc<[EventLine]> {
    // A violation consists of two contradicting facts, each of which may be about a client's request.
    let calls = violation.facts.map(|fact| fact.call());
    if calls.iter().all(Option::is_none) {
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
    let satisfying_event = |property| world.properties()?.seen(property);
    SimProperty::ALL
        .iter()
        .filter(|property| property.kind() == PropertyKind::Sometimes)
        .map(|&property| SometimesProperty {
            name: name(property),
            meaning: says(property),
            event: satisfying_event(property).map(|event| event.0),
        })
        .collect()
}
