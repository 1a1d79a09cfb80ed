//! Arranges the items of a sequence diagram into rows, so that each lifeline shows its events in their true order.
//!
//! The items are messages, *changes* (events on one lifeline) and *bands* (events of the whole cluster, drawn across
//! all lifelines). A *wait* is a row that marks a long pause. A [`Stamp`] is a position in the history.
//!
//! Where possible, a message is *level*: a horizontal arrow that leaves and arrives in one row. Otherwise it is *late*,
//! and leaves in one row but ends in a later one. For example, if S1 sends `a` while S2 sends `b`, each server sends
//! before it receives, so the two arrows cannot both be level:
//!
//! ```text
//! S1          S2
//! |      +--b--|    b leaves (late)
//! |--a---|---->|    a leaves and arrives (level)
//! |<-----+     |    b arrives
//! ```
//!
//! The algorithm is a topological sort:
//!
//! 1. Split each message into its sending and its end, and sort all these *occurrences* by time.
//! 2. Cut the list into *stretches* at each row that crosses all lifelines, such as a band or a wait. A message that is
//!    slow or outlasts its stretch is late.
//! 3. Within a stretch, put each lifeline's occurrences into a queue, and try to give the oldest one a row. A level
//!    message must be at the front of both its sender's and its receiver's queue, so the other queue may have to
//!    advance first.
//! 4. If queues wait for each other in a cycle, make one of the cycle's messages late and continue.

use std::collections::{BTreeMap, VecDeque};

use playground_model::Actor;
use playground_model::sequence::{Band, BandKind, Change, Fate, Item, Message, Stamp};

/// A pause is shown if it is at least this long and no message is in flight at the usual speed.
const WAIT_US_MIN: u64 = 80_000;
/// A message is slow if it takes longer than both `SLOW_US_MIN` and `SLOW_FACTOR` times the median flight time.
const SLOW_US_MIN: u64 = 40_000;
const SLOW_FACTOR: u64 = 3;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Row<'a> {
    Change(&'a Change),
    Band(&'a Band),
    /// The start and the end of a pause in which nothing visible happens.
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
    /// If this is a *fold*, a band that summarizes many omitted items, returns when the last of them ends.
    fn fold_end(self) -> Option<Stamp> {
        let Occurrence::Band(band) = self else { return None };
        let BandKind::Folded(fold) = &band.kind else {
            return None;
        };
        Some(fold.until)
    }
}

/// Returns the rows from top to bottom. `items` must be sorted by time.
///
/// `last_routine` is the latest round of routine messages, such as heartbeats. If it is long after the last item, the
/// rows end with a wait.
pub(super) fn order_into_rows(items: &[Item], last_routine: Stamp, shows_waits: bool) -> Vec<Row<'_>> {
    let mut occurrences: Vec<(Stamp, Occurrence)> = items.iter().flat_map(occurrences_of).collect();
    occurrences.sort_by_key(|(at, _)| *at);
    let slow_us = slow_threshold_us(items);
    let faults = fault_stamps(items);
    // A loss that is drawn in its sender's row needs no occurrence of its own.
    occurrences.retain(|(_, occurrence)| match occurrence {
        Occurrence::End(message) => !is_lost_at_once(message, &faults, slow_us),
        _ => true,
    });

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
            for message in messages {
                if let Some((message_end, _)) = message.end
                    && !is_slow(message, slow_us)
                {
                    self.busy_until = self.busy_until.max(message_end);
                }
            }
        }
    }
}

/// Whether a change is a note that another lifeline also has in the same step.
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
                // A level message that is lost never touches its receiver, and bands lie between stretches.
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
            // A level message cannot leave until its arrival is next on the receiver's lifeline.
            Occurrence::Sent(messages) => {
                let blocked = messages
                    .iter()
                    .filter(|message| reaches_receiver(message) && !self.is_late(message))
                    .find(|message| !self.is_next_at_receiver(message))?;
                Some((blocked, blocked.to))
            }
            // A message cannot end before it has left.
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
            Some(Occurrence::Sent(messages)) => self.depart(messages),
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

    /// Builds the row in which these messages leave, which must be added next. Records it as the late messages'
    /// departure row, and takes the level messages' arrivals off their receivers' queues.
    fn depart(&mut self, messages: &'a [Message]) -> Row<'a> {
        let (late, level): (Vec<_>, Vec<_>) = messages.iter().partition(|message| self.is_late(message));
        let row_index = self.rows.len();
        for message in &late {
            self.late.insert(message.sent, Some(row_index));
        }
        for message in level.iter().filter(|message| reaches_receiver(message)) {
            self.pop(message.to);
        }
        Row::Sent { level, late }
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

    /// Breaks a cycle by making one of its unsent messages late. There always is one, because nothing arrives before
    /// it is sent. Prefers a message that is not part of a broadcast, and then the one that ends last.
    fn break_cycle(&mut self, cycle: &[(Actor, &Message)]) {
        let mut best = None;
        for &(lifeline, message) in cycle {
            if let Some(Occurrence::Sent(messages)) = self.front(lifeline) {
                let is_alone = messages.len() == 1;
                let end = message.end.map(|(end, _)| end);
                // The tuple lists the preferences in order, and `sent` identifies the message.
                best = best.max(Some((is_alone, end, message.sent)));
            }
        }
        let (.., sent) = best.expect("the oldest point of a cycle is no arrival");
        self.late.insert(sent, None);
    }
}

/// Whether a message's end is on its receiver's lifeline.
pub(super) fn reaches_receiver(message: &Message) -> bool {
    matches!(
        message.end,
        Some((_, Fate::Arrived | Fate::ReceiverDown | Fate::ReceiverStopped))
    )
}
