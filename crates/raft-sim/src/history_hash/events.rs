//! How events enter the trace hash, the fingerprint of a history.
//!
//! Each row hashes a variant as its number followed by the listed fields, except those after a semicolon. Links contain
//! the hash, so rows are never changed or renumbered.

use raft_core::Index;

use super::TraceHash;
use super::table::{Hashed, variants};
use crate::EventKind;

variants!(EventKind {
    1 = Commanded(command),
    3 = Started { term },
    // The kept entries and the lost term and vote follow from earlier events. A planned stop only looks different.
    4 = Crashed { reported_durable, had, on_disk; kept, lost_term, lost_vote, is_planned },
    5 = TimerFired,
    6 = Sent { message, to },
    7 = Delivered { message, from },
    8 = Lost { message, from },
    9 = Undeliverable { message, from },
    10 = WriteIssued { seq, entries },
    11 = WriteDurable { seq },
    // `took_effect` follows from the entries applied so far.
    12 = Applied { index, term; took_effect },
    13 = Proposed { index, term },
    14 = Refused { why },
    15 = Because(reason),
    16 = Violated(violation),
    // `discarded` follows from the entries written so far.
    17 = Restored { last; discarded },
    18 = ReadReady { id, index },
    19 = ReadRefused { id, why },
    20 = Called { client, serial, operation },
    21 = Asked { client, serial, message, to },
    22 = RequestDelivered { message, client, serial },
    23 = RequestLost { message, client, serial },
    24 = Answered { message, client, serial, result },
    25 = AnswerLost { message, client, serial },
    26 = Returned { client, serial, from, stale, answer },
    27 = TurnedAway { client, serial, from, why },
    // `turned_away_by` follows from an earlier `TurnedAway` event.
    28 = ClientTimedOut { client, serial; turned_away_by },
    29 = Paused,
    30 = Resumed,
    31 = Duplicated { message, of },
    32 = WriteFailed { seq },
    33 = GaveUp { client, serial },
});

/// The first and last index of a write's entries, or zeros if it has none.
impl Hashed for Option<(Index, Index)> {
    fn add_to(&self, hash: &mut TraceHash) {
        let (first, last) = self.unwrap_or_default();
        first.add_to(hash);
        last.add_to(hash);
    }
}
