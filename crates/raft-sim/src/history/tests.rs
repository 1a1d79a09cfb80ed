//! Compares the linearizability checker with a naive reference model on small random histories. The checker examines
//! each key separately, whereas the model tries all orders of all calls on the whole map.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use raft_core::session::{ClientId, Serial};
use raft_core::{NodeId, Random, ReadMode};

use super::*;
use crate::kv::Write;
use crate::linearizability::Against;

type Map = BTreeMap<Arc<str>, Arc<str>>;

/// The calls that must be linearizable: all except local reads.
fn checked(history: &CallHistory) -> impl Iterator<Item = &RecordedCall> {
    history.calls.iter().filter(|call| call.operation.is_linearizable())
}

/// The reference model: whether some order of the calls explains the answers given up to this event.
///
/// This is a depth-first search. A state is the set of calls that have taken effect, one bit for each, and the map that
/// results. Calls that have not returned need not take effect.
fn is_explained(history: &CallHistory, until: EventId) -> bool {
    let called: Vec<_> = checked(history).filter(|call| call.called_by <= until).collect();
    // A call that returns after `until` counts as still open.
    let returned = |call: &RecordedCall| call.returned.clone().filter(|returned| returned.by <= until);

    let mut tried = BTreeSet::new();
    let mut unexplored = vec![(0_u64, Map::new())];
    while let Some((linearized, map)) = unexplored.pop() {
        let remaining = || (0..called.len()).filter(|index| linearized & (1 << index) == 0);
        // The order is complete once only open calls remain.
        if remaining().all(|index| returned(called[index]).is_none()) {
            return true;
        }
        if !tried.insert((linearized, map.clone())) {
            continue;
        }

        // Try each remaining call as the next one to take effect.
        for next in remaining() {
            // A call cannot take effect ahead of one that returned before it started.
            let is_before = |end: Returned| end.by < called[next].called_by;
            if remaining().any(|other| returned(called[other]).is_some_and(is_before)) {
                continue;
            }
            // Continue from here if the map gives the answer that the client got. An open call allows any answer.
            let mut map = map.clone();
            let answer = carry_out(&mut map, &called[next].operation);
            if returned(called[next]).is_none_or(|returned| returned.answer == answer) {
                unexplored.push((linearized | (1 << next), map));
            }
        }
    }
    false
}

fn carry_out(map: &mut Map, operation: &Operation) -> Answer {
    match operation {
        Operation::Write(write) => {
            let (value, answer) = write.on(map.get(write.key()));
            if let Some(value) = value {
                map.insert(write.key().clone(), value.clone());
            }
            answer
        }
        Operation::Read { key, .. } => Answer::Value(map.get(key).cloned()),
    }
}

/// The first call whose answer cannot be explained.
fn first_unexplained(history: &CallHistory) -> Option<CallId> {
    let mut returns: Vec<_> = checked(history).filter(|call| call.returned.is_some()).collect();
    returns.sort_by_key(|call| call.returned.as_ref().map(|returned| returned.by));
    let is_unexplained = |call: &&RecordedCall| !is_explained(history, call.returned.as_ref().unwrap().by);
    returns.into_iter().find(is_unexplained).map(|call| call.id)
}

/// The parameters of random histories.
struct Parameters {
    clients: u64,
    keys: u64,
    values: Values,
    calls: usize,
    /// The percentage of local reads among the calls.
    local_percent: u64,
    /// The percentage of compare-and-sets among the other calls.
    compare_and_sets_percent: u64,
    /// The percentage of wrong answers.
    wrong_percent: u64,
}

/// The values that clients write.
#[derive(Clone, Copy)]
enum Values {
    /// Every write has a new value.
    Unique,
    /// Writes reuse the values from 1 to this one.
    UpTo(u64),
}

enum ClientState {
    Idle,
    /// The call has started but not taken effect.
    Called(Operation),
    /// The call has taken effect with this answer but not returned.
    Done(Operation, Answer),
}

fn event_at(step: u64, kind: EventKind) -> Event {
    Event {
        id: EventId(step),
        at: Instant(step),
        step,
        cause: None,
        reason: None,
        missing_rule: None,
        server: None,
        kind,
    }
}

impl Parameters {
    /// Applies the calls to a real map, at random moments between their start and their return.
    fn random_history(&self, seed: u64) -> CallHistory {
        let mut random = Random::new(seed);
        let mut history = CallHistory::default();
        let mut map = Map::new();
        let mut written = 0;
        let mut states: Vec<_> = (0..self.clients).map(|_| (Serial(0), ClientState::Idle)).collect();
        let mut event = 0;
        while history.calls.len() < self.calls {
            // Advance a random client to its next state.
            let client = random.between(1, self.clients);
            let (serial, state) = &mut states[client as usize - 1];
            let client = ClientId(client);
            event += 1;

            *state = match std::mem::replace(state, ClientState::Idle) {
                ClientState::Idle => {
                    let operation = self.operation(&mut random, &mut written);
                    *serial = Serial(serial.0 + 1);
                    let called = EventKind::Called {
                        client,
                        serial: *serial,
                        operation: operation.clone(),
                    };
                    history.observe(event_at(event, called));
                    ClientState::Called(operation)
                }
                ClientState::Called(operation) => {
                    let answer = carry_out(&mut map, &operation);
                    ClientState::Done(operation, answer)
                }
                ClientState::Done(operation, correct) => {
                    let answer = self.maybe_falsify(&operation, correct, &mut random, written);
                    let returned = EventKind::Returned {
                        client,
                        serial: *serial,
                        from: NodeId(1),
                        answer,
                        stale: false,
                    };
                    history.observe(event_at(event, returned));
                    ClientState::Idle
                }
            };
        }
        history
    }

    /// The answer that the client receives. A local read returns any recent value, and other answers may be wrong.
    fn maybe_falsify(&self, operation: &Operation, correct: Answer, random: &mut Random, written: u64) -> Answer {
        let is_stale = !operation.is_linearizable();
        let is_wrong = random.between(1, 100) <= self.wrong_percent;
        match operation {
            Operation::Read { .. } if is_stale || is_wrong => Answer::Value(self.recent_value(random, written)),
            Operation::Write(Write::CompareAndSet { .. }) if is_wrong => match correct {
                Answer::Written => Answer::NotAsExpected,
                _ => Answer::Written,
            },
            _ => correct,
        }
    }

    /// Draws an operation. `written` counts the unique values handed out so far.
    fn operation(&self, random: &mut Random, written: &mut u64) -> Operation {
        let key: Arc<str> = format!("k{}", random.between(1, self.keys)).into();
        let mut draw_value = || self.recent_value(random, *written);
        let expected = draw_value();
        let reused_value = draw_value();
        let value = match self.values {
            Values::Unique => {
                *written += 1;
                written.to_string().into()
            }
            Values::UpTo(_) => reused_value.unwrap_or_else(|| "1".into()),
        };

        if random.between(1, 100) <= self.local_percent {
            let mode = ReadMode::Local;
            return Operation::Read { key, mode };
        }
        if random.between(1, 100) <= self.compare_and_sets_percent {
            return Operation::Write(Write::CompareAndSet { key, expected, value });
        }
        match random.between(0, 1) {
            0 => Operation::Write(Write::Put { key, value }),
            _ => Operation::Read {
                key,
                mode: ReadMode::ReadIndex,
            },
        }
    }

    /// Draws one of the five highest values so far, where zero stands for no value.
    fn recent_value(&self, random: &mut Random, written: u64) -> Option<Arc<str>> {
        let latest = match self.values {
            Values::Unique => written,
            Values::UpTo(highest) => highest,
        };
        let value = random.between(latest.saturating_sub(4), latest);
        (value > 0).then(|| value.to_string().into())
    }
}

/// How many histories got each verdict.
#[derive(Default)]
struct Verdicts {
    linearizable: u64,
    violated: u64,
}

/// Asserts that the checker agrees with the reference model on one history for each seed.
fn compare(parameters: &Parameters, seeds: u64) -> Verdicts {
    let mut verdicts = Verdicts::default();
    for seed in 0..seeds {
        let history = parameters.random_history(seed);
        match (history.check(), first_unexplained(&history)) {
            (HistoryVerdict::Linearizable, None) => verdicts.linearizable += 1,
            (HistoryVerdict::NotLinearizable(found), Some(call)) if found.call == call => {
                verdicts.violated += 1;
                // The answer that the checker cites must have been given before the offending call started.
                if let Against::Told(other) = found.against {
                    let ended = history.call(other).and_then(|other| other.returned.as_ref());
                    let began = history.call(call).map(|call| call.called_by);
                    assert!(
                        ended.map(|ended| ended.by) < began,
                        "seed {seed}: the answer came before the call"
                    );
                }
            }
            (found, expected) => panic!("seed {seed}: {found:?}, but the model expects {expected:?}: {history:#?}"),
        }
    }
    verdicts
}

const SMALL: Parameters = Parameters {
    clients: 4,
    keys: 1,
    values: Values::UpTo(2),
    calls: 12,
    local_percent: 0,
    compare_and_sets_percent: 30,
    wrong_percent: 40,
};

#[test]
fn the_reference_model_agrees() {
    let cases = [
        SMALL,
        Parameters { keys: 2, ..SMALL },
        Parameters {
            values: Values::Unique,
            ..SMALL
        },
        Parameters {
            values: Values::UpTo(3),
            clients: 6,
            calls: 14,
            ..SMALL
        },
        Parameters {
            compare_and_sets_percent: 0,
            ..SMALL
        },
        Parameters {
            compare_and_sets_percent: 0,
            values: Values::UpTo(4),
            clients: 6,
            ..SMALL
        },
        Parameters {
            compare_and_sets_percent: 80,
            clients: 5,
            ..SMALL
        },
        Parameters {
            local_percent: 30,
            ..SMALL
        },
    ];
    for parameters in cases {
        let Verdicts { linearizable, violated } = compare(&parameters, 2_000);
        assert!(
            linearizable > 200 && violated > 200,
            "expected a mix: {linearizable} good, {violated} bad"
        );

        // Without wrong answers, every history is linearizable.
        let correct = Parameters {
            wrong_percent: 0,
            ..parameters
        };
        let verdicts = compare(&correct, 500);
        assert_eq!(verdicts.linearizable, 500);
        assert_eq!(verdicts.violated, 0);
    }
}

/// After a violation the checker relies only on later answers, so one wrong answer is not reported again and again.
#[test]
fn a_single_wrong_answer_is_reported_at_most_once() {
    let correct = Parameters {
        calls: 60,
        wrong_percent: 0,
        ..SMALL
    };
    let mut detected = 0;
    for seed in 0..2_000 {
        let mut history = correct.random_history(seed);
        // Falsify one early read, so that many correct answers follow it.
        let read = history.calls[..20]
            .iter_mut()
            .find(|call| matches!(call.operation, Operation::Read { .. }));
        let Some(Returned { answer, .. }) = read.and_then(|call| call.returned.as_mut()) else {
            continue;
        };
        *answer = Answer::Value(None);

        let mut checker = Linearizability::default();
        let mut violations = 0;
        for (call, returned) in history.in_order() {
            let CallId { client, serial } = call.id;
            match returned {
                None => checker.called(client, serial, &call.operation),
                Some(returned) => {
                    violations += usize::from(checker.returned(client, serial, &returned.answer).is_err());
                }
            }
        }
        assert!(violations <= 1, "seed {seed}");
        detected += violations;
    }
    // The falsified answer can happen to be valid, so not every history has a violation.
    assert!(detected > 300, "{detected}");
}

#[test]
fn a_history_too_complex_to_check_is_undecided() {
    let busy = Parameters {
        clients: 16,
        values: Values::UpTo(3),
        calls: 400,
        wrong_percent: 0,
        ..SMALL
    };
    let verdicts: Vec<_> = (0..20).map(|seed| busy.random_history(seed).check()).collect();
    assert!(
        verdicts
            .iter()
            .any(|verdict| matches!(verdict, HistoryVerdict::Undecided { .. }))
    );
    assert!(
        !verdicts
            .iter()
            .any(|verdict| matches!(verdict, HistoryVerdict::NotLinearizable(_)))
    );
}
