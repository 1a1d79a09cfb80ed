//! Orders a sequence into rows, so that on each lifeline everything keeps the order in which it happened.
//!
//! A level arrow puts a message's sending and its arrival into one row, so the rows must satisfy both lifelines at
//! once. Each lifeline is a queue, and the oldest thing goes next, as soon as it is at the front of all its queues. If
//! it never is, messages have crossed, and one of them becomes *late*: it gets one row for leaving and another for
//! arriving. So does a message that is in flight across a band or a wait, because those go through all lifelines.
//!
//! A *lifeline* is a server's or client's column, a *band* is an event of the whole cluster, and a *wait* is a long
//! pause. A [`Stamp`] is a position in the history.

use std::collections::{BTreeMap, VecDeque};

use crate::model::Actor;
use crate::model::sequence::{Band, BandKind, Change, Fate, Item, Message, Stamp};

/// A pause is shown if it is at least this long and no message is in flight at the usual speed.
const WAIT_US_MIN: u64 = 80_000;
/// A message is slow if it takes longer than this, and this many times the usual time.
const SLOW_US_MIN: u64 = 40_000;
const SLOW_FACTOR: u64 = 3;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Row<'a> {
    Change(&'a Change),
    Band(&'a Band),
    /// Nothing that is shown happened between these two.
    Wait(Stamp, Stamp),
    /// Messages that leave one sender together. The `level` ones also end in this row.
    Sent {
        level: Vec<&'a Message>,
        late: Vec<&'a Message>,
    },
    /// The end of a late message, or of several from one broadcast.
    Ended {
        messages: Vec<&'a Message>,
        is_slow: bool,
    },
}

/// Something that happens at one instant. A message has two occurrences: its sending and its end.
#[derive(Clone, Copy)]
enum Occurrence<'a> {
    Change(&'a Change),
    Band(&'a Band),
    Sent(&'a [Message]),
    End(&'a Message),
}

impl Occurrence<'_> {
    /// If this is a band that stands for many items, when those end.
    fn fold_end(self) -> Option<Stamp> {
        let Occurrence::Band(band) = self else { return None };
        let BandKind::Folded(fold) = &band.kind else {
            return None;
        };
        Some(fold.until)
    }
}

/// `items` must be in order. A wait at the end lasts until `last_routine`.
pub(super) fn order_into_rows(items: &[Item], last_routine: Stamp, shows_waits: bool) -> Vec<Row<'_>> {
    let mut occurrences: Vec<(Stamp, Occurrence)> = items.iter().flat_map(occurrences_of).collect();
    occurrences.sort_by_key(|(at, _)| *at);
    let slow_us = slow_threshold_us(items);
    let faults = fault_stamps(items);
    occurrences.retain(
        |(_, occurrence)| !matches!(occurrence, Occurrence::End(message) if is_lost_at_once(message, &faults, slow_us)),
    );

    let mut orderer = Orderer {
        slow_us,
        faults,
        ..Orderer::default()
    };
    let mut waits = WaitFinder::default();
    for (at, occurrence) in occurrences {
        if shows_waits && let Some(wait) = waits.wait_before(at, occurrence) {
            orderer.add_across(wait);
        }
        waits.record(at, occurrence, slow_us);

        match occurrence {
            Occurrence::Band(band) => orderer.add_across(Row::Band(band)),
            // Like a band, a note on several lifelines is at one height on all of them.
            Occurrence::Change(note) if is_note_on_several_lifelines(note, items) => {
                orderer.add_across(Row::Change(note));
            }
            occurrence => orderer.stretch.push((at, occurrence)),
        }
    }

    orderer.finish_stretch();
    if shows_waits && let Some(wait) = waits.wait_until(last_routine) {
        orderer.rows.push(wait);
    }
    orderer.rows
}

/// Finds the long pauses between occurrences, which it must be given in order of time.
#[derive(Default)]
struct WaitFinder {
    /// The latest end of any occurrence so far.
    idle_since: Option<Stamp>,
    /// The latest end of any message so far that travels at the usual speed.
    busy_until: Stamp,
}

impl WaitFinder {
    fn wait_before(&self, at: Stamp, occurrence: Occurrence) -> Option<Row<'static>> {
        // A fold needs no wait before it, because it already says that time passes.
        if at <= self.busy_until || occurrence.fold_end().is_some() {
            return None;
        }
        self.wait_until(at)
    }

    fn wait_until(&self, end: Stamp) -> Option<Row<'static>> {
        let start = self.idle_since?;
        (start.us + WAIT_US_MIN <= end.us).then_some(Row::Wait(start, end))
    }

    fn record(&mut self, at: Stamp, occurrence: Occurrence, slow_us: u64) {
        let end = occurrence.fold_end().unwrap_or(at);
        self.idle_since = self.idle_since.max(Some(end));
        if let Occurrence::Sent(messages) = occurrence {
            let usual = messages.iter().filter(|message| !is_slow(message, slow_us));
            let ends = usual.filter_map(|message| Some(message.end?.0));
            self.busy_until = ends.fold(self.busy_until, Stamp::max);
        }
    }
}

fn is_note_on_several_lifelines(note: &Change, items: &[Item]) -> bool {
    let is_copy = |item: &Item| match item {
        Item::Change(other) => other.actor != note.actor && other.badge == note.badge && other.at.step == note.at.step,
        _ => false,
    };
    note.is_note() && items.iter().any(is_copy)
}

fn occurrences_of(item: &Item) -> Vec<(Stamp, Occurrence<'_>)> {
    match item {
        Item::Change(change) => vec![(change.at, Occurrence::Change(change))],
        Item::Band(band) => vec![(band.at, Occurrence::Band(band))],
        Item::Sent(messages) => {
            let ends = messages
                .iter()
                .filter_map(|message| Some((message.end?.0, Occurrence::End(message))));
            std::iter::once((item.at(), Occurrence::Sent(messages)))
                .chain(ends)
                .collect()
        }
    }
}

fn flight_us(message: &Message) -> Option<u64> {
    Some(message.end?.0.us.saturating_sub(message.sent.us))
}

/// The flight time above which a message counts as slow, based on the median of those that have arrived.
fn slow_threshold_us(items: &[Item]) -> u64 {
    let messages = items.iter().flat_map(Item::messages);
    let arrived = messages.filter(|message| matches!(message.end, Some((_, Fate::Arrived))) && !message.is_delayed);
    let mut flights: Vec<u64> = arrived.filter_map(flight_us).collect();
    flights.sort_unstable();
    flights
        .get(flights.len() / 2)
        .map_or(0, |median| SLOW_FACTOR * median)
        .max(SLOW_US_MIN)
}

fn is_slow(message: &Message, slow_us: u64) -> bool {
    message.is_delayed || flight_us(message).is_some_and(|us| us > slow_us)
}

/// When links were cut, or something else went wrong with the whole cluster.
fn fault_stamps(items: &[Item]) -> Vec<Stamp> {
    let fault = |item: &Item| match item {
        Item::Band(band) => band.kind.is_fault().then_some(band.at),
        Item::Sent(_) | Item::Change(_) => None,
    };
    items.iter().filter_map(fault).collect()
}

/// Whether a lost message can end in the row in which it is sent. A loss is on no lifeline, so it can move up, unless
/// the message was slow or the loss would then appear above a fault that may have caused it.
fn is_lost_at_once(message: &Message, faults: &[Stamp], slow_us: u64) -> bool {
    let Some((end, Fate::Lost)) = message.end else {
        return false;
    };
    !is_slow(message, slow_us) && !faults.iter().any(|fault| (message.sent..end).contains(fault))
}

/// Turns occurrences into rows, one *stretch* at a time. A stretch lies between two rows that cross all lifelines.
#[derive(Default)]
struct Orderer<'a> {
    rows: Vec<Row<'a>>,
    slow_us: u64,
    /// The occurrences of the current stretch, in order of time.
    stretch: Vec<(Stamp, Occurrence<'a>)>,
    /// While a stretch is being finished, each lifeline's occurrences that have no row yet.
    queues: BTreeMap<Actor, VecDeque<(Stamp, Occurrence<'a>)>>,
    faults: Vec<Stamp>,
    /// Maps each late message's `sent` stamp to the index of the row in which it leaves, or `None` until that is added.
    late: BTreeMap<Stamp, Option<usize>>,
}

impl<'a> Orderer<'a> {
    /// Adds a row that crosses all lifelines, below everything so far.
    fn add_across(&mut self, row: Row<'a>) {
        self.finish_stretch();
        self.rows.push(row);
    }

    /// Distributes the stretch to the lifelines' queues, and then empties the queues into rows.
    fn finish_stretch(&mut self) {
        let Some(&(stretch_end, _)) = self.stretch.last() else {
            return;
        };
        for (at, occurrence) in std::mem::take(&mut self.stretch) {
            let lifeline = match occurrence {
                Occurrence::Change(change) => change.actor,
                Occurrence::Sent(messages) => {
                    self.mark_late(messages, stretch_end);
                    messages[0].from
                }
                Occurrence::End(message) if self.is_late(message) || reaches_receiver(message) => message.to,
                Occurrence::End(_) | Occurrence::Band(_) => continue,
            };
            self.queues.entry(lifeline).or_default().push_back((at, occurrence));
        }
        while let Some(oldest) = self.oldest_lifeline() {
            self.advance(oldest);
        }
    }

    /// Marks the messages that are late from the start, because they are slow or end after their stretch.
    fn mark_late(&mut self, messages: &[Message], stretch_end: Stamp) {
        for message in messages {
            if let Some((end, _)) = message.end
                && (end > stretch_end || is_slow(message, self.slow_us))
                && !is_lost_at_once(message, &self.faults, self.slow_us)
            {
                self.late.insert(message.sent, None);
            }
        }
    }

    /// The lifeline whose first occurrence is the oldest.
    fn oldest_lifeline(&self) -> Option<Actor> {
        let fronts = self
            .queues
            .iter()
            .filter_map(|(&lifeline, queue)| Some((queue.front()?.0, lifeline)));
        fronts.min().map(|(_, lifeline)| lifeline)
    }

    /// Follows the chain of lifelines that wait for each other, and adds the row of the one at its end. If the chain is
    /// a cycle, makes one of its messages late instead.
    fn advance(&mut self, mut lifeline: Actor) {
        let mut path: Vec<(Actor, &Message)> = Vec::new();
        while let Some((message, next)) = self.blocking_message(lifeline) {
            path.push((lifeline, message));
            if let Some(start) = path.iter().position(|(visited, _)| *visited == next) {
                return self.break_cycle(&path[start..]);
            }
            lifeline = next;
        }
        self.add_row(lifeline);
    }

    fn is_late(&self, message: &Message) -> bool {
        self.late.contains_key(&message.sent)
    }

    /// The index of the row in which a late message has left.
    fn departure_row(&self, message: &Message) -> Option<usize> {
        *self.late.get(&message.sent)?
    }

    fn front(&self, lifeline: Actor) -> Option<Occurrence<'a>> {
        Some(self.queues.get(&lifeline)?.front()?.1)
    }

    /// The message that holds up the front of a lifeline's queue, and the lifeline that must advance first.
    fn blocking_message(&self, lifeline: Actor) -> Option<(&'a Message, Actor)> {
        match self.front(lifeline)? {
            Occurrence::Sent(messages) => {
                let blocked = messages
                    .iter()
                    .filter(|message| reaches_receiver(message) && !self.is_late(message))
                    .find(|message| !self.is_next_at_receiver(message))?;
                Some((blocked, blocked.to))
            }
            Occurrence::End(message) => self.departure_row(message).is_none().then_some((message, message.from)),
            Occurrence::Change(_) | Occurrence::Band(_) => None,
        }
    }

    fn is_next_at_receiver(&self, message: &Message) -> bool {
        matches!(self.front(message.to), Some(Occurrence::End(front)) if front.sent == message.sent)
    }

    /// Turns a lifeline's first occurrence into a row. No message may be blocking it.
    fn add_row(&mut self, lifeline: Actor) {
        let row = match self.pop(lifeline) {
            Some(Occurrence::Change(change)) => Row::Change(change),
            Some(Occurrence::End(message)) => Row::Ended {
                messages: self.pop_rest_of_broadcast(message),
                is_slow: is_slow(message, self.slow_us),
            },
            Some(Occurrence::Sent(messages)) => {
                let (late, level): (Vec<_>, Vec<_>) = messages.iter().partition(|message| self.is_late(message));
                let row = Some(self.rows.len());
                self.late.extend(late.iter().map(|message| (message.sent, row)));
                for message in level.iter().filter(|message| reaches_receiver(message)) {
                    self.pop(message.to);
                }
                Row::Sent { level, late }
            }
            Some(Occurrence::Band(_)) | None => return,
        };

        let arrived = match &row {
            Row::Sent { level: messages, .. } | Row::Ended { messages, .. } => messages.clone(),
            _ => Vec::new(),
        };
        self.rows.push(row);
        for message in arrived {
            self.add_effects(message);
        }
    }

    /// Adds the changes that a message causes right below its arrow, so that a broadcast's effects can share a row.
    fn add_effects(&mut self, message: &Message) {
        while let Some(Occurrence::Change(change)) = self.front(message.to)
            && message.end.is_some_and(|(end, _)| end.step == change.at.step)
        {
            self.add_row(message.to);
        }
    }

    /// Takes the other late messages of the same broadcast that are next on their lifelines.
    fn pop_rest_of_broadcast(&mut self, first: &'a Message) -> Vec<&'a Message> {
        let mut messages = vec![first];
        let lifelines: Vec<Actor> = self.queues.keys().copied().collect();
        for lifeline in lifelines {
            if let Some(Occurrence::End(other)) = self.front(lifeline)
                && self.departure_row(other) == self.departure_row(first)
                && is_slow(other, self.slow_us) == is_slow(first, self.slow_us)
            {
                self.pop(lifeline);
                messages.push(other);
            }
        }
        messages
    }

    fn pop(&mut self, lifeline: Actor) -> Option<Occurrence<'a>> {
        Some(self.queues.get_mut(&lifeline)?.pop_front()?.1)
    }

    /// Makes one message of a cycle late: preferably no part of a broadcast, and else the one that ends last. A cycle
    /// always has a message that is waiting to leave, because nothing arrives before it is sent.
    fn break_cycle(&mut self, cycle: &[(Actor, &Message)]) {
        let mut best = None;
        for &(lifeline, message) in cycle {
            if let Some(Occurrence::Sent(messages)) = self.front(lifeline) {
                let is_alone = messages.len() == 1;
                let end = message.end.map(|(end, _)| end);
                // Any candidate beats the initial `None`.
                best = best.max(Some((is_alone, end, message.sent)));
            }
        }
        let (.., sent) = best.expect("the oldest point of a cycle is no arrival");
        self.late.insert(sent, None);
    }
}

/// Whether a message's end is on its receiver's lifeline.
pub(super) fn reaches_receiver(message: &Message) -> bool {
    matches!(message.end, Some((_, Fate::Arrived | Fate::ReceiverDown)))
}
