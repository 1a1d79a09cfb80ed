//! Runs the checks on what the page claims, and tests the checks themselves.
//!
//! A condition that is always true would check nothing, so the judge also plants faults. A fault is a true claim that
//! is repeated at a later moment, perhaps with another argument or about another server. A condition is *idle* until it
//! has rejected a fault that all the other conditions of its check accept.

use std::collections::{BTreeMap, BTreeSet};

use playground_text::{Arg, Text, story};
use raft_core::{NodeId, Random};

use super::checks::{self, Check};
use super::claim::{Claim, Kind, Subject};
use super::oracle::Oracle;

pub(super) struct Judge {
    checks: BTreeMap<Kind, TrackedCheck>,
    random: Random,
}

/// A check, and how far it has been exercised.
struct TrackedCheck {
    check: Check,
    last_claim: Option<Claim>,
    /// The positions of the conditions that have not yet been the only one to reject a fault.
    idle: BTreeSet<usize>,
}

impl Judge {
    pub(super) fn new() -> Judge {
        let tracked = |check| TrackedCheck {
            check,
            last_claim: None,
            idle: BTreeSet::new(),
        };
        Judge {
            checks: checks::all().map(|(kind, check)| (kind, tracked(check))).collect(),
            random: Random::new(1),
        }
    }

    /// Fails if a claim in the text is false. Claims that have no check are skipped.
    pub(super) fn judge(&mut self, oracle: &Oracle, text: &Text, subject: Subject) -> Result<(), String> {
        for claim in Claim::all_in(text, subject) {
            let Some(tracked) = self.checks.get_mut(&claim.kind) else {
                continue;
            };
            let conditions = (tracked.check)(oracle, &claim);
            if conditions.contains(&false) {
                return Err(format!(
                    "{:?} is false: {conditions:?} in “{text:?}” about {subject:?}",
                    claim.kind
                ));
            }

            let is_first_claim = tracked.last_claim.replace(claim).is_none();
            if is_first_claim {
                tracked.idle.extend(0..conditions.len());
            }
        }
        Ok(())
    }

    /// Runs each check that still has idle conditions on garbled copies of its last true claim.
    pub(super) fn plant_faults(&mut self, oracle: &Oracle) {
        /// Enough that a situation which occurs only once is likely to get the fault that it needs.
        const FAULTS: usize = 32;
        for tracked in self.checks.values_mut().filter(|tracked| !tracked.idle.is_empty()) {
            let claim = tracked.last_claim.as_ref().expect("conditions are known from a claim");
            for _ in 0..FAULTS {
                let conditions = (tracked.check)(oracle, &garble(claim, &mut self.random));
                let tripped: Vec<usize> = (0..conditions.len()).filter(|&nth| !conditions[nth]).collect();
                if let [only] = tripped[..] {
                    tracked.idle.remove(&only);
                }
            }
        }
    }

    /// The checks that have not been seen both to accept and to reject.
    pub(super) fn idle_checks(&self) -> Vec<String> {
        let describe = |(kind, tracked): (_, &TrackedCheck)| match tracked.last_claim {
            None => Some(format!("{kind:?} was never claimed")),
            Some(_) if tracked.idle.is_empty() => None,
            Some(_) => Some(format!("{kind:?}: no fault tripped only {:?}", tracked.idle)),
        };
        self.checks.iter().filter_map(describe).collect()
    }
}

/// Replaces about one part of a claim, an argument or the subject, with a small random value that could be real.
fn garble(claim: &Claim, random: &mut Random) -> Claim {
    let mut fault = claim.clone();
    let parts = fault.args.len() as u64 + 1;
    for (_, arg) in &mut fault.args {
        if random.between(0, parts) == 0 {
            *arg = match arg {
                Arg::Number(_) => random.between(0, 6).into(),
                Arg::Word(_) => ["x=1", "y=2", "z=3"][random.between(0, 2) as usize].into(),
                Arg::List(_) => Arg::List(some_servers(random).into()),
                Arg::Text(_) => story::server(1).into(),
            };
        }
    }
    if random.between(0, parts) == 0 {
        fault.subject.server = NodeId(random.between(1, 5));
    }
    fault
}

fn some_servers(random: &mut Random) -> Vec<Text> {
    let mut servers = Vec::new();
    for server in 1..=5 {
        if random.between(0, 1) == 0 {
            servers.push(story::server(server));
        }
    }
    servers
}
