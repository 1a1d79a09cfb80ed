//! How violations of Raft's properties enter the trace hash, the fingerprint of a history.
//!
//! The macros hash the listed fields in order, except those after a semicolon. A variant is preceded by its number.
//! Links contain the hash, so rows are never changed or renumbered.

use super::TraceHash;
use super::table::{Hashed, fields, variants};
use crate::{Fact, Property, Violation};

// The violation's event already says where and when it happened.
fields!(Violation { property, facts; event, at });

impl Hashed for Property {
    fn add_to(&self, hash: &mut TraceHash) {
        hash.word(self.number());
    }
}

impl Hashed for [Fact; 2] {
    fn add_to(&self, hash: &mut TraceHash) {
        self.iter().for_each(|fact| fact.add_to(hash));
    }
}

variants!(Fact {
    1 = Leads { server, term },
    2 = Rewrote { server, term, index, last_index },
    3 = Has { server, index, term, previous_term },
    4 = Committed { index, term, in_term },
    5 = Lacks { server, leads_term, index },
    6 = Applied { server, index, term },
    7 = Told { client, serial, index },
    // The preceding event already says which server answered.
    8 = Returned { client, serial; from },
    9 = Works { since },
    10 = NobodyLeads,
    11 = Behind { server, applied, of },
    12 = ToldBefore { client, serial },
    13 = Rival { client, serial },
    14 = Saw { client, serial },
    15 = NeverSo,
});
