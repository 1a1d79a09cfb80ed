//! How commands enter the trace hash, the fingerprint of a history.
//!
//! `variants!` hashes a variant as its number followed by the listed fields, and `fields!` hashes a struct's fields.
//! Links contain the hash, so the numbers and the order of the fields never change.

use raft_core::{Change, Rule};

use super::TraceHash;
use super::table::{Hashed, fields, variants};
use crate::{Command, DiskConfig, Links};

variants!(Command {
    1 = Crash { server },
    2 = Restart { server },
    3 = Ask { client, to, operation },
    4 = SetLoss { ppm, on },
    5 = Pause { server },
    6 = Resume { server },
    7 = SetDrift { server, ppm },
    8 = TimeOut { server },
    9 = SetDisk { server, disk },
    10 = StallDisk { server },
    11 = UnstallDisk { server },
    12 = TakeSnapshot { server },
    13 = Cut { from, to },
    14 = Heal { from, to },
    15 = Partition { groups },
    16 = HealAll,
    17 = SetLatency { us_min, us_max, on },
    18 = SetDuplication { ppm, on },
    19 = SetReordering { ppm, on },
    20 = Drop { message },
    21 = Delay { message, by_us },
    22 = Duplicate { message },
    23 = ChangeMembers { change },
    24 = TransferLeadership { to },
    25 = SetRule { on, rule },
    26 = SetSettings(settings),
    27 = SetServerSettings { server, settings },
    28 = EraseDisk { server },
    29 = SetClock { server, by_us },
    30 = FailWrite { server },
    31 = CrashWhileWriting { server },
    32 = ChangeMembersAt { server, change },
    33 = TransferLeadershipAt { server, to },
    34 = StopWorkload,
    35 = GiveUp { client },
});

variants!(Links {
    0 = All,
    1 = One { from, to },
});

variants!(Change {
    1 = AddVoter(server),
    2 = AddLearner(server),
    3 = Remove(server),
    4 = Replace(configuration),
});

fields!(DiskConfig {
    write_us_min,
    write_us_max
});

impl Hashed for Rule {
    fn add_to(&self, hash: &mut TraceHash) {
        self.id().add_to(hash);
    }
}
