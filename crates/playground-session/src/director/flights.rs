//! Finds the messages that belong to a happening: those that bring it about, and those that it sends.

use playground_model::{Actor, MessageKind};
use playground_view::explain::happening::Happening;

/// A message's whole way, in a simulated cluster.
#[derive(Clone, Debug)]
pub struct Flight {
    pub id: u64,
    pub kind: MessageKind,
    pub sender: Actor,
    pub receiver: Actor,
    pub from_us: u64,
    pub to_us: u64,
    pub is_lost: bool,
    /// The step that decided to send it. The message itself may have waited for the disk since.
    pub decided_at_step: Option<u64>,
}

/// The message whose arrival is the happening, or that the happening is about.
pub(super) fn cause<'a>(flights: &'a [Flight], happening: &Happening) -> Option<&'a Flight> {
    flights.iter().find(|flight| Some(flight.id) == happening.message)
}

/// The messages that a happening sends, if they are the thing to watch.
pub(super) fn sent<'a>(flights: &'a [Flight], happening: &Happening) -> impl Iterator<Item = &'a Flight> {
    let own_step = Some(happening.moment.step);
    let mut sent: Vec<&Flight> = Vec::new();
    if happening.what.is_about_sending() {
        sent.extend(flights.iter().filter(|flight| flight.decided_at_step == own_step));
    }
    if happening.what.is_replication() && sent.is_empty() {
        // A new leader sends a follower nothing more until its first request has been answered.
        for flight in flights.iter().filter(|flight| flight.decided_at_step > own_step) {
            let is_copy = matches!(flight.kind, MessageKind::Entries(_)) && happening.who == [flight.sender];
            if is_copy && sent.iter().all(|earlier| earlier.receiver != flight.receiver) {
                sent.push(flight);
            }
        }
    }
    sent.into_iter()
}

/// A happening's cause, with the rest of its broadcast, or with the other replies of its kind.
pub(super) fn causes<'a>(flights: &'a [Flight], happening: &Happening) -> impl Iterator<Item = &'a Flight> + use<'a> {
    let cause = cause(flights, happening);
    flights.iter().filter(move |flight| match cause {
        Some(cause) if cause.kind.is_reply() => {
            (flight.kind, flight.receiver) == (cause.kind, cause.receiver)
                && flight.from_us <= cause.to_us
                && cause.from_us <= flight.to_us
        }
        Some(cause) => (flight.kind, flight.sender, flight.from_us) == (cause.kind, cause.sender, cause.from_us),
        None => false,
    })
}

/// The IDs of all the messages that belong to some happenings.
pub(super) fn related(flights: &[Flight], happenings: &[&Happening]) -> Vec<u64> {
    let mut ids = Vec::new();
    for happening in happenings {
        let own = sent(flights, happening).chain(causes(flights, happening));
        ids.extend(own.map(|flight| flight.id));
    }
    ids.sort_unstable();
    ids.dedup();
    ids
}
