//! Divides a stretch of a history into *beats*. A beat is one line, what it is about, and the moments that it covers.
//!
//! The lines are the author's (`narration`), or else tell the weightiest happenings (`selection`). This file gives each
//! line its moments, so that no two beats overlap. How long they take on screen is up to the `Film`.
//! The line that is on screen is the *subtitle*.
//!
//! A moment counts steps as well as time, so actions at one instant are shown in turn. What a line names is
//! highlighted, except for empty cells. If it names most of the cluster, only the server that acts is highlighted. When
//! something else happens, the line turns gray.
//!
//! An example starts where its sequence diagram does, after an election that only sets the stage, unless the author
//! narrates that election. If its first line has no event, it starts 10 ms earlier, so that the picture moves.

mod decisions;
mod folding;
mod lead_in;
mod narration;
mod outcomes;
mod reboots;
mod selection;

use std::collections::BTreeSet;
use std::ops::Range;

use playground_model::example::Outline;
use playground_model::{Actor, Focus, Layers, Target};
use playground_text::{Locale, Text, beats as words};
use playground_view::explain::happening::{Happening, Load, Weight, What};
use raft_sim::{Instant, Moment};

use super::cue::{Footage, just_before};
use super::flights;
pub(crate) use decisions::ShownDecision;
use lead_in::{LeadIn, notable};

/// A beat rests this far into the flight of the messages that it sends, where they are furthest from each other.
const REQUEST_SHARE: f64 = 0.6;
const REPLY_SHARE: f64 = 0.35;
/// Any other beat rests this many glances after its event, when the effect is in place.
const SETTLING_GLANCES: f64 = 0.4;
/// A delayed message is followed for no longer than this many glances.
const FLIGHT_GLANCES_MAX: u64 = 5;
/// A wait of this many glances can still pass before a line's onset.
const HURRIED_GLANCES_MAX: u64 = 30;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Beat {
    pub(crate) text: Text,
    /// See [`Subtitle::span`](playground_model::Subtitle::span).
    pub(crate) span: Range<Moment>,
    pub(crate) focus: Option<Focus>,
    pub(crate) weight: Weight,
    /// Where the line appears.
    pub(crate) from: Moment,
    /// When the event, or a cause of it that can be seen, begins. The line is not up for long before that.
    pub(crate) onset_us: u64,
    /// When the last stage of the motion that leads to the event begins.
    pub(crate) lead_us: u64,
    /// The moment just after the event, or after the first of several like ones.
    pub(crate) event: Moment,
    /// Where the picture waits for the reader.
    pub(crate) rest: Moment,
    /// Where the idle wait after the rest ends, if another line follows. The line stays current until then.
    pub(crate) until: Moment,
    /// The first later moment at which the line is out of date.
    pub(crate) outdated: Option<Moment>,
    /// In order. Free play has none.
    pub(crate) decisions: Vec<ShownDecision>,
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
    /// The moments just after the happenings that it tells.
    moments: Vec<Moment>,
    /// When the motion that leads to the event begins.
    lead_us: u64,
    /// When the messages that the event sends are well on their way, if they are the thing to watch.
    sent_until_us: Option<u64>,
    /// An author often sums up several happenings in one line.
    is_authored: bool,
}

/// The beats of a passage, up to its stop.
pub(crate) fn of_passage(
    footage: &Footage,
    outline: &Outline,
    stop: Moment,
    layers: Layers,
    locale: Locale,
) -> Vec<Beat> {
    let mut drafts = narration::drafts(footage, &outline.narration, stop, locale);
    if drafts.is_empty() {
        let groups = selection::main_groups(footage, &outline.awaited_steps, stop, layers);
        drafts.extend(groups.iter().map(|group| Draft::of(group, footage, layers)));
    }
    let mut beats = arrange(&drafts, footage, stop);
    for (beat, draft) in beats.iter_mut().zip(&drafts) {
        if !outline.leads_to_question {
            decisions::add(beat, draft, footage, layers);
        }
        add_context(beat, footage);
    }
    if let Some(first) = beats.first_mut() {
        let opening = open_passage(first, &drafts[0], footage);
        beats.splice(0..0, opening);
    }
    beats
}

/// No moment is without a line, so the first one appears at the start and the picture hurries to its onset. If that
/// would mislead, the wait gets a beat of its own, unless the lines are an author's.
fn open_passage(first: &mut Beat, draft: &Draft, footage: &Footage) -> Option<Beat> {
    if draft.is_authored {
        let lead_in = LeadIn::of_first(footage.from, first.from, footage);
        let onset_us = lead_in.map_or(first.onset_us, |lead_in| lead_in.onset_us);
        first.onset_us = onset_us.clamp(footage.from.at.0, first.onset_us);
    } else {
        let mut earlier = footage.happenings_between(footage.from, first.from).iter();
        let is_long = first.from.at.since_us(footage.from.at) > HURRIED_GLANCES_MAX * footage.glance_us;
        if (is_long || earlier.any(|other| distracts(other, draft)))
            && let Some(wait) = of_wait(footage.from, first.from)
        {
            return Some(Beat {
                lead_us: wait.rest.at.0,
                ..wait
            });
        }
    }
    first.show_broadcasts(footage.from.at.0..first.from.at.0, footage);
    first.from = footage.from;
    None
}

/// Lets tallies, notes and clients recede under a line with a subject, except those that count or act in its stretch.
fn add_context(beat: &mut Beat, footage: &Footage) {
    let Some(focus) = beat
        .focus
        .as_mut()
        .filter(|focus| focus.targets.targets().next().is_some())
    else {
        return;
    };
    let stretch = footage.happenings_between(beat.from, beat.rest);
    let stages = stretch.iter().filter(|happening| happening.weight() >= Weight::Stage);
    let clients = stages.flat_map(Happening::targets);
    let clients = clients.filter(|target| matches!(target, Target::Client(_)));
    let is_counting = |happening: &&Happening| {
        let is_request = matches!(happening.what, What::IsAsked(_) | What::Refuses(..));
        is_request
            || happening.what.is_victory()
            || matches!(happening.what, What::Commits(Load::Writes | Load::Members))
    };
    let counting = stretch.iter().filter(is_counting).flat_map(Happening::targets);
    focus.context = Some(clients.chain(counting).collect());
}

/// The beat for a time in which nothing gets a line; `None` unless time passes.
pub(super) fn of_wait(from: Moment, stop: Moment) -> Option<Beat> {
    let ms = (stop.at.since_us(from.at) + 500) / 1_000;
    (ms > 0).then(|| Beat {
        text: words::time_passes(ms),
        span: from..stop,
        focus: None,
        weight: Weight::Routine,
        from,
        onset_us: from.at.0,
        lead_us: from.at.0,
        event: from,
        rest: stop,
        until: stop,
        outdated: None,
        decisions: Vec::new(),
    })
}

/// A beat for everything that is more than a detail. The film keeps those that it has time for.
pub(crate) fn of_free_play(footage: &Footage, layers: Layers) -> Vec<Beat> {
    let groups = selection::notable_groups(footage, layers);
    let drafts: Vec<Draft> = groups.iter().map(|group| Draft::of(group, footage, layers)).collect();
    arrange(&drafts, footage, footage.moment_at(footage.end_us))
}

/// The moments just after the actions whose result would be gone before it is seen, such as a crash before an immediate
/// restart. Like actions count as one.
pub(super) fn poses(footage: &Footage, beats: &[Beat], stop: Moment) -> Vec<Moment> {
    let happenings = footage.happenings_between(footage.from, stop);
    let changes: Vec<&Happening> = happenings
        .iter()
        .filter(|happening| happening.what.changes_state())
        .collect();
    let pose = |&[action, next]: &[&Happening; 2]| {
        let is_fleeting = next.moment.at.since_us(action.moment.at) < footage.glance_us / 2 && !action.can_join(next);
        let rests_between = beats
            .iter()
            .any(|beat| (action.moment..next.moment).contains(&beat.rest));
        (action.what.changes_cluster() && is_fleeting && !rests_between).then_some(action.moment)
    };
    changes.array_windows().filter_map(pose).collect()
}

impl Draft {
    /// The line about one or more like happenings, or about a whole write or reboot.
    fn of(group: &[&Happening], footage: &Footage, layers: Layers) -> Draft {
        let (first, last) = (group[0], group[group.len() - 1]);
        let mut joined = folding::joined(group);
        let commit = group
            .iter()
            .rfind(|later| !first.what.commits_writes() && later.what.commits_writes());
        if let Some(commit) = commit {
            let confirms = group.iter().any(folding::is_confirmation);
            joined.what = match first.what {
                What::Writes => What::WritesAndCommits { confirms },
                _ => What::ReplicatesAndCommits { confirms },
            };
            joined.entries.clone_from(&commit.entries);
        }
        let text = reboots::line(group, layers).unwrap_or_else(|| joined.line(layers));
        let Moment { at, .. } = first.moment;
        Draft {
            text,
            focus: Focus {
                targets: joined.targets().collect(),
                protagonist: protagonist(&[&joined]),
                messages: Some(flights::related(&footage.flights, group).into()),
                context: None,
            },
            weight: joined.weight(),
            before: footage.before_cause(first.moment),
            event: commit.unwrap_or(&first).moment,
            is_authored: false,
            last: last.moment,
            moments: group.iter().map(|happening| happening.moment).collect(),
            lead_us: if first.what.is_action() {
                at.0
            } else {
                lead_us(Some(first), at, footage)
            },
            sent_until_us: sent_until_us(last, footage),
        }
    }
}

/// The one server that acts in some happenings, or else the one that they all act on, such as the candidate that
/// several servers vote for.
fn protagonist(happenings: &[&Happening]) -> Option<u64> {
    let only = |party: fn(&Happening) -> &[Actor]| {
        let actors = happenings.iter().flat_map(|happening| party(happening));
        let servers: BTreeSet<u64> = actors.filter_map(|actor| actor.server()).collect();
        servers.first().copied().filter(|_| servers.len() == 1)
    };
    only(|happening| &happening.who).or_else(|| only(|happening| &happening.whom))
}

/// Gives each line its moments. Where the motion after one event is also the motion before the next, it goes to the
/// line that is about it.
fn arrange(drafts: &[Draft], footage: &Footage, stop: Moment) -> Vec<Beat> {
    let mut beats: Vec<Beat> = Vec::new();
    let mut earliest = footage.from;
    for (nth, draft) in drafts.iter().enumerate() {
        let next = drafts.get(nth + 1);
        let outdated = outdated_at(draft, footage);
        let settled_us = settled_us(draft, footage, stop);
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
        let lead = footage.moment_at(draft.lead_us).min(draft.before).max(earliest);
        let lead_in = LeadIn::of(draft, earliest, footage);
        let start = footage.moment_at(lead_in.from_us).clamp(earliest, lead);
        let mut on_the_way = footage.happenings_between(start, lead).iter();
        let distraction = on_the_way.rfind(|other| distracts(other, draft));
        let from = distraction.map_or(start, |distraction| distraction.moment);
        if let Some(previous) = beats.last_mut() {
            previous.extend_over_wait(from, footage);
        }
        let mut beat = Beat {
            text: draft.text.clone(),
            span: draft.before..draft.last,
            focus: Some(draft.focus.clone()),
            weight: draft.weight,
            from,
            onset_us: lead_in.onset_us.max(from.at.0),
            lead_us: lead.at.0,
            event: draft.event,
            rest,
            until: rest,
            outdated,
            decisions: Vec::new(),
        };
        beat.show_broadcasts(from.at.0..lead.at.0, footage);
        beats.push(beat);
        earliest = rest;
    }
    beats
}

impl Beat {
    /// Keeps the line current until the `next` one appears, or something else happens.
    fn extend_over_wait(&mut self, next: Moment, footage: &Footage) {
        let news = notable(footage.happenings_between(self.rest, next)).next();
        let ends = [news.map(|news| news.moment), self.outdated].into_iter().flatten();
        self.until = ends.map(just_before).fold(next, Moment::min).max(self.rest);
        self.show_broadcasts(self.rest.at.0..self.until.at.0, footage);
    }

    /// Keeps the broadcasts that arrive during a time from receding, because there is nothing else to look at then.
    fn show_broadcasts(&mut self, during_us: Range<u64>, footage: &Footage) {
        let Some(messages) = self.focus.as_mut().and_then(|focus| focus.messages.as_mut()) else {
            return;
        };
        let flights = || footage.flights.iter();
        let broadcasts: BTreeSet<_> = flights()
            .filter(|flight| during_us.start < flight.to_us && flight.to_us <= during_us.end)
            .map(|flight| (flight.sender, flight.from_us))
            .collect();
        let ended = flights().filter(|flight| broadcasts.contains(&(flight.sender, flight.from_us)));
        *messages = messages.iter().copied().chain(ended.map(|flight| flight.id)).collect();
    }
}

/// When a line's effect is in place. A fault shows in what follows, such as timers that run down, so its line also gets
/// a third of the wait for the next happening.
fn settled_us(draft: &Draft, footage: &Footage, stop: Moment) -> u64 {
    let mut settling_us = (footage.glance_us as f64 * SETTLING_GLANCES) as u64;
    let own = footage.happenings_between(draft.before, draft.last);
    if own.iter().any(|happening| happening.what.changes_cluster()) {
        let later = footage.happenings_between(draft.last, stop);
        let next = later.iter().find(|later| later.weight() > Weight::Routine);
        settling_us = settling_us.max(next.map_or(stop, |next| next.moment).at.since_us(draft.last.at) / 3);
    }
    draft.last.at.0 + settling_us
}

/// Whether a happening before a line's event would be mistaken for what the line is about.
fn distracts(other: &Happening, draft: &Draft) -> bool {
    let is_by_others = !other.who.iter().any(|&actor| draft.focus.names(actor));
    let is_striking = other.weight() >= Weight::TurningPoint || (other.what.changes_state() && is_by_others);
    other.what.changes_cluster() || (is_striking && !draft.is_authored)
}

/// What else happens at the instant of an action, such as an election that the script starts right after a crash.
fn next_at_same_instant(draft: &Draft, footage: &Footage) -> Option<Moment> {
    let own = footage.happenings_after(draft.before).first()?;
    let next = footage.happenings_after(draft.last).first()?;
    (own.what.changes_cluster() && next.moment.at == own.moment.at).then_some(next.moment)
}

/// The next action, the next change of role among the servers that the line is about, or the commit of what it deletes.
fn outdated_at(draft: &Draft, footage: &Footage) -> Option<Moment> {
    let own = footage.happenings_between(draft.before, draft.last);
    let outdates = |later: &&Happening| {
        // A client's retry can bring a deleted write back.
        let is_deletion_of_it = |own: &Happening| own.deletes_entries() && own.shares_a_thing(later);
        if later.what.commits_writes() && !draft.is_authored && own.iter().any(is_deletion_of_it) {
            return true;
        }
        let is_about_subject = || later.who.iter().any(|&actor| draft.focus.names(actor));
        // Without a rule, a server can take back what the line says, such as its vote.
        let may_contradict = !draft.is_authored && matches!(later.what, What::Without(..));
        later.what.changes_cluster() || ((later.what.changes_state() || may_contradict) && is_about_subject())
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
    if matches!(happening.what, What::IsDropped { .. }) {
        let dropped = flights::cause(&footage.flights, happening)?;
        let lost_us = dropped.from_us + ((dropped.to_us - dropped.from_us) as f64 * REQUEST_SHARE) as u64;
        return (lost_us > happening.moment.at.0).then_some(lost_us);
    }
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
