//! Divides a stretch of a history into *beats*. A beat is one line, what it is about, and the moments that it covers.
//!
//! The lines are the author's (`narration`), or else tell the weightiest happenings (`selection`). This file gives each
//! line its moments, so that no two beats overlap. How long they take on screen is up to the `Film`.

mod narration;
mod selection;

use playground_model::example::Outline;
use playground_model::{Focus, Layers};
use playground_text::{Locale, Text};
use playground_view::explain::happening::{Happening, Weight};
use raft_sim::{Instant, Moment};

use super::cue::Footage;
use super::flights;
use super::reading::reading_us;

/// The generated lines of a step take no longer than this to read.
const READING_US_MAX: u64 = 19_000_000;

/// A beat rests this far into the flight of the messages that it sends, where they are furthest from each other.
const REQUEST_SHARE: f64 = 0.6;
const REPLY_SHARE: f64 = 0.35;
/// Any other beat rests this many glances after its event, when the effect is in place.
const SETTLING_GLANCES: f64 = 0.4;
/// A delayed message is followed for no longer than this many glances.
const FLIGHT_GLANCES_MAX: u64 = 5;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Beat {
    pub(crate) text: Text,
    pub(crate) focus: Option<Focus>,
    pub(crate) weight: Weight,
    /// Where the motion that leads to the event begins.
    pub(crate) from: Moment,
    /// The moment just after the event, or after the first of several like ones.
    pub(crate) event: Moment,
    /// Where the picture waits for the reader.
    pub(crate) rest: Moment,
    /// The first later moment at which the line is out of date.
    pub(crate) outdated: Option<Moment>,
}

/// A line, before its neighbors have limited its moments.
struct Draft {
    text: Text,
    focus: Focus,
    weight: Weight,
    /// The last moment before its event.
    before: Moment,
    event: Moment,
    /// The last of its events.
    last: Moment,
    /// When the motion that leads to the event begins.
    lead_us: u64,
    /// When the messages that the event sends are well on their way, if they are the thing to watch.
    sent_until_us: Option<u64>,
}

/// The beats of a film that tells a passage, up to a stop.
pub(crate) fn of_passage(
    footage: &Footage,
    outline: &Outline,
    stop: Moment,
    layers: Layers,
    locale: Locale,
) -> Vec<Beat> {
    let drafts = if outline.narration.is_empty() {
        generated_drafts(footage, &outline.awaited_steps, stop, layers, locale)
    } else {
        narration::drafts(footage, &outline.narration, stop, locale)
    };
    arrange(&drafts, footage, stop)
}

/// As many of the main lines as there is time to read.
fn generated_drafts(
    footage: &Footage,
    awaited_steps: &[u64],
    stop: Moment,
    layers: Layers,
    locale: Locale,
) -> Vec<Draft> {
    let drafts_up_to = |count_max| -> Vec<Draft> {
        let groups = selection::main_groups(footage, awaited_steps, stop, layers, count_max);
        groups.iter().map(|group| Draft::of(group, footage, layers)).collect()
    };
    let can_be_read = |drafts: &Vec<Draft>| {
        let total_us: u64 = drafts.iter().map(|draft| reading_us(&draft.text.text(locale))).sum();
        total_us <= READING_US_MAX
    };
    let mut choices = (1..=selection::LINES_MAX).rev().map(drafts_up_to);
    choices.find(can_be_read).unwrap_or_default()
}

/// A beat for everything that is more than a detail. The film keeps those that it has time for.
pub(crate) fn of_free_play(footage: &Footage, layers: Layers) -> Vec<Beat> {
    let groups = selection::notable_groups(footage, layers);
    let drafts: Vec<Draft> = groups.iter().map(|group| Draft::of(group, footage, layers)).collect();
    arrange(&drafts, footage, footage.moment_at(footage.end_us))
}

/// The moments just after the actions that change a server or a link, with like actions counted as one.
pub(crate) fn poses(footage: &Footage, stop: Moment) -> Vec<Moment> {
    let actions = footage
        .happenings
        .iter()
        .filter(|happening| happening.what.changes_cluster() && happening.moment <= stop);
    let actions: Vec<&Happening> = actions.collect();
    let groups = actions.chunk_by(|one, next| one.moment.at == next.moment.at && one.can_join(next));
    groups.filter_map(|group| Some(group.last()?.moment)).collect()
}

impl Draft {
    /// The line about one or more like happenings.
    fn of(group: &[&Happening], footage: &Footage, layers: Layers) -> Draft {
        let (first, last) = (group[0], group[group.len() - 1]);
        let mut joined = first.clone();
        for later in &group[1..] {
            joined.join(later);
        }
        let Moment { at, .. } = first.moment;
        Draft {
            text: joined.line(layers),
            focus: Focus {
                targets: joined.targets().collect(),
                messages: Some(flights::related(&footage.flights, group).into()),
            },
            weight: joined.weight(),
            before: just_before(first.moment),
            event: first.moment,
            last: last.moment,
            lead_us: if first.what.is_action() {
                at.0
            } else {
                lead_us(Some(first), at, footage)
            },
            sent_until_us: sent_until_us(last, footage),
        }
    }
}

/// Gives each line its moments. Where the motion after one event is also the motion before the next, it goes to the
/// line that is about it.
fn arrange(drafts: &[Draft], footage: &Footage, stop: Moment) -> Vec<Beat> {
    let mut beats = Vec::new();
    let mut earliest = footage.from;
    for (nth, draft) in drafts.iter().enumerate() {
        let next = drafts.get(nth + 1);
        let outdated = outdated_at(draft, footage);
        let settled_us = draft.last.at.0 + (footage.glance_us as f64 * SETTLING_GLANCES) as u64;
        let rest_us = draft
            .sent_until_us
            .unwrap_or_else(|| next.map_or(settled_us, |next| next.lead_us.min(settled_us)));
        let wanted = if rest_us > draft.last.at.0 {
            footage.moment_at(rest_us)
        } else {
            draft.last
        };
        let limits = [
            next.map(|next| next.before),
            outdated.map(just_before),
            next_at_same_instant(draft, footage).map(just_before),
            Some(stop),
        ];
        let rest = limits
            .into_iter()
            .flatten()
            .fold(wanted, Moment::min)
            .max(draft.last)
            .max(earliest);
        beats.push(Beat {
            text: draft.text.clone(),
            focus: Some(draft.focus.clone()),
            weight: draft.weight,
            from: footage.moment_at(draft.lead_us).min(draft.before).max(earliest),
            event: draft.event,
            rest,
            outdated,
        });
        earliest = rest;
    }
    beats
}

/// What else happens at the instant of an action, such as an election that the script starts right after a crash.
fn next_at_same_instant(draft: &Draft, footage: &Footage) -> Option<Moment> {
    let own = footage.happenings_after(draft.before).first()?;
    let next = footage.happenings_after(draft.last).first()?;
    (own.what.changes_cluster() && next.moment.at == own.moment.at).then_some(next.moment)
}

/// The next action, or else the next change of role among the servers that the line is about.
fn outdated_at(draft: &Draft, footage: &Footage) -> Option<Moment> {
    let outdates = |later: &&Happening| {
        let is_about_subject = || later.who.iter().any(|&actor| draft.focus.names(actor));
        later.what.changes_cluster() || (later.what.changes_state() && is_about_subject())
    };
    Some(footage.happenings_after(draft.last).iter().find(outdates)?.moment)
}

/// When to begin watching for an event at `at`: as its message leaves, or as its timer is about to run out.
fn lead_us(happening: Option<&Happening>, at: Instant, footage: &Footage) -> u64 {
    let cause = happening.and_then(|happening| flights::cause(&footage.flights, happening));
    let lead_us = cause.map_or(at.0.saturating_sub(footage.glance_us), |cause| cause.from_us);
    lead_us.max(at.0.saturating_sub(FLIGHT_GLANCES_MAX * footage.glance_us))
}

fn sent_until_us(happening: &Happening, footage: &Footage) -> Option<u64> {
    // A lost message ends early, and should not cut short the flights of the others.
    let first = flights::sent(&footage.flights, happening).min_by_key(|flight| (flight.is_lost, flight.to_us))?;
    let share = if first.kind.is_reply() {
        REPLY_SHARE
    } else {
        REQUEST_SHARE
    };
    let until_us = first.from_us + ((first.to_us - first.from_us) as f64 * share) as u64;
    Some(until_us.min(happening.moment.at.0 + FLIGHT_GLANCES_MAX * footage.glance_us))
}

/// The same time, but before the step that has led to `moment`.
fn just_before(moment: Moment) -> Moment {
    Moment {
        step: moment.step.saturating_sub(1),
        ..moment
    }
}
