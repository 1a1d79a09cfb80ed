//! Probes a server before the search: measures its election timeout and checks that it is deterministic.
//!
//! The search for bugs runs servers in virtual time, and must be able to repeat a run exactly. There are two probes:
//!
//! - [`timeout_us`] starts S1 alone, delivers no messages, and sees when it campaigns.
//! - [`check_determinism`] plays one script twice and compares the answers.
//!
//! A server that reads the real clock can fail either probe, so [`detect_real_clock`] then tests for that cause.
//!
//! An alarm is the virtual time at which a server asks to be woken (`Answer::wake_us`).

use std::thread;
use std::time::{Duration, Instant};

use raft_trace_check::Role;
use raft_trace_text::servers as texts;
use serde_json::Value;

use crate::cluster::{RunningCluster, ServerCall, error};
use crate::protocol::difference;
use crate::script::FaultScript;
use crate::server::{Answer, Error, Failure, Input, name};
use crate::world::{Halt, play};

/// The index of the server that is started alone.
const S1: usize = 0;
/// How many servers S1 believes its cluster has.
const CLUSTER_SIZE: usize = 3;
/// The range of plausible election timeouts: one millisecond to ten minutes.
const TIMEOUT_US_MIN: u64 = 1_000;
const TIMEOUT_US_MAX: u64 = 600_000_000;
/// How often a server is woken before we give up waiting for its first election.
const ALARMS_MAX: usize = 20_000;
/// The same limit for the second election. It is lower because a server with pre-vote never raises its term, and so
/// always reaches the limit.
const RETRY_ALARMS_MAX: usize = 500;
/// How many elections are timed, each with its own seed.
const SAMPLES: u64 = 5;
/// The tests for a real clock always use this seed, so that only real time differs between their starts.
const FIXED_SEED: u64 = 1;
/// How long this process sleeps to see whether a server notices real time.
const SLEEP: Duration = Duration::from_millis(300);

/// What a server does when it starts and hears nothing.
enum FirstElection {
    Held { at_us: u64, answer: Box<Answer> },
    Missing { problem: String },
}

/// The median time after which a server that hears nothing starts an election.
pub(crate) fn timeout_us(cluster: &mut RunningCluster<'_>) -> Result<u64, Error> {
    let mut first_timeouts = Vec::new();
    let mut retries = Vec::new();
    for seed in 1..=SAMPLES {
        match await_first_election(cluster, seed)? {
            FirstElection::Held { at_us, answer } => {
                first_timeouts.push(at_us);
                retries.extend(measure_retry_us(cluster, at_us, &answer));
            }
            FirstElection::Missing { problem } => return Err(detect_real_clock(cluster).unwrap_or(Error(problem))),
        }
    }

    let first = median(first_timeouts).expect("every sample has had an election");
    // Some servers hurry their first election, so that a cluster starts quickly. If the retry takes more than twice
    // as long, it is the real timeout.
    let timeout_us = match median(retries) {
        Some(retry) if retry > 2 * first => retry,
        _ => first,
    };
    if timeout_us < TIMEOUT_US_MIN {
        return Err(Error(texts::early_election(timeout_us, texts::use_virtual_time())));
    }
    Ok(timeout_us)
}

fn median(mut values: Vec<u64>) -> Option<u64> {
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}

/// Starts S1 alone, and wakes it whenever it asks until it campaigns.
fn await_first_election(cluster: &mut RunningCluster<'_>, seed: u64) -> Result<FirstElection, Error> {
    let mut now_us = 0;
    let mut wake_us = start_s1(cluster, seed)?.wake_us;
    for _ in 0..ALARMS_MAX {
        let Some(at_us) = wake_us else {
            return Ok(FirstElection::Missing {
                problem: texts::never_wakes(now_us),
            });
        };
        // Time advances even if the alarm is already due.
        now_us = at_us.max(now_us + 1);
        if now_us > TIMEOUT_US_MAX {
            break;
        }
        let answer = call_s1(cluster, now_us, &Input::Time)?;
        if is_campaigning(&answer) {
            return Ok(FirstElection::Held {
                at_us: now_us,
                answer: Box::new(answer),
            });
        }
        wake_us = answer.wake_us;
    }
    Ok(FirstElection::Missing {
        problem: texts::never_campaigns(now_us, texts::use_virtual_time()),
    })
}

/// How long a candidate that hears nothing waits before it tries again in a higher term, or `None` if it does not.
/// `first` is the answer with which it began to campaign at `since_us`.
fn measure_retry_us(cluster: &mut RunningCluster<'_>, since_us: u64, first: &Answer) -> Option<u64> {
    let mut now_us = since_us;
    let mut wake_us = first.wake_us;
    for _ in 0..RETRY_ALARMS_MAX {
        let alarm_us = wake_us?;
        now_us = alarm_us.max(now_us + 1);
        // This measurement is optional, so a failed call only ends it.
        let answer = call_s1(cluster, now_us, &Input::Time).ok()?;
        // An unreported term (`None`) is less than any reported one.
        if answer.term > first.term {
            let retry_us = now_us - since_us;
            return (retry_us <= TIMEOUT_US_MAX).then_some(retry_us);
        }
        wake_us = answer.wake_us;
    }
    None
}

/// A server need not report its role, so any message from a server that has heard nothing also counts as a campaign.
fn is_campaigning(answer: &Answer) -> bool {
    !answer.send.is_empty() || !answer.send_early.is_empty() || answer.role.is_some_and(|role| role != Role::Follower)
}

/// Starts S1 afresh at time 0, with an empty disk.
fn start_s1(cluster: &mut RunningCluster<'_>, seed: u64) -> Result<Answer, Error> {
    let start = Input::Start {
        server: name(S1),
        servers: (0..CLUSTER_SIZE).map(name).collect(),
        seed,
        saved: Value::Null,
    };
    call_s1(cluster, 0, &start)
}

fn call_s1(cluster: &mut RunningCluster<'_>, now_us: u64, input: &Input) -> Result<Answer, Error> {
    cluster.call(S1, now_us, input).map_err(|failure| match failure {
        Failure::Stopped(words) => error(S1, now_us, input, &texts::stopped(&words)),
        Failure::Unusable(problem) => error(S1, now_us, input, &problem),
    })
}

/// Plays a script on servers that have run before, and on new ones. Their answers must be the same.
pub(crate) fn check_determinism(script: &FaultScript, used: &mut RunningCluster<'_>) -> Result<(), Error> {
    let first = record_calls(script, used)?;
    let second = record_calls(script, &mut used.fresh())?;
    let mut pairs = first.iter().zip(&second);
    let Some(mismatch) = pairs.find_map(|(one, other)| compare_answers(one, other)) else {
        return Ok(());
    };

    // A course's lab is built with a simulated clock, so the real clock is not the cause.
    if script.lab.is_some() {
        return Err(unrepeatable_solution(script.seed));
    }
    Err(detect_real_clock(used).unwrap_or(in_seed(script.seed, &mismatch)))
}

/// Plays the script, and returns every call to a server together with its answer.
fn record_calls(script: &FaultScript, cluster: &mut RunningCluster<'_>) -> Result<Vec<ServerCall>, Error> {
    cluster.calls = Some(Vec::new());
    let played = play(script, cluster);
    let calls = cluster.calls.take();
    match played.halt {
        Some(Halt::Unusable(error)) => Err(in_seed(script.seed, &error)),
        _ => Ok(calls.unwrap_or_default()),
    }
}

/// Returns an error that names a field in which the two answers differ, if any.
fn compare_answers(first: &ServerCall, second: &ServerCall) -> Option<Error> {
    if first.answer == second.answer {
        return None;
    }
    let (field, [first_value, second_value]) = difference([&first.answer, &second.answer])?;
    let problem = texts::not_deterministic(field, &first_value, &second_value);
    Some(error(first.server, first.at_us, &first.input, &problem))
}

pub(crate) fn unrepeatable_solution(seed: u64) -> Error {
    Error(texts::unrepeatable_solution(seed))
}

/// Adds the seed of the failed run to an error's message.
pub(crate) fn in_seed(seed: u64, error: &Error) -> Error {
    Error(texts::in_seed(seed, error))
}

/// Sleeps while virtual time is frozen, and reports if the server notices. This takes seconds, so it only runs to
/// explain a problem that has already appeared.
fn detect_real_clock(cluster: &mut RunningCluster<'_>) -> Option<Error> {
    match reads_real_clock(cluster) {
        Ok(true) => Some(Error(texts::reads_real_clock(texts::use_virtual_time()))),
        // If the test itself fails, the caller's original problem is the better message.
        Ok(false) | Err(_) => None,
    }
}

fn reads_real_clock(cluster: &mut RunningCluster<'_>) -> Result<bool, Error> {
    // An alarm can move by chance, so it has to do so twice.
    if alarm_follows_sleep(cluster)? && alarm_follows_sleep(cluster)? {
        return Ok(true);
    }
    // A server that counts how often it is woken campaigns even without the sleeps, so they would prove nothing.
    if campaigns_after(cluster, Duration::ZERO)? {
        return Ok(false);
    }
    campaigns_after(cluster, SLEEP)
}

/// Starts a server before and after a sleep. Returns whether its first alarm moves by the real time in between, give or
/// take 10%.
fn alarm_follows_sleep(cluster: &mut RunningCluster<'_>) -> Result<bool, Error> {
    let began = Instant::now();
    let before = start_s1(cluster, FIXED_SEED)?.wake_us;
    thread::sleep(SLEEP);
    let later = start_s1(cluster, FIXED_SEED)?.wake_us;

    let shift = Duration::from_micros(later.unwrap_or(0).saturating_sub(before.unwrap_or(0)));
    Ok((SLEEP * 9 / 10..began.elapsed() * 11 / 10).contains(&shift))
}

/// Whether a server campaigns within four virtual microseconds, if each of them takes `sleep` of real time.
fn campaigns_after(cluster: &mut RunningCluster<'_>, sleep: Duration) -> Result<bool, Error> {
    start_s1(cluster, FIXED_SEED)?;
    for now_us in 1..=4 {
        thread::sleep(sleep);
        let Ok(answer) = call_s1(cluster, now_us, &Input::Time) else {
            break;
        };
        if is_campaigning(&answer) {
            return Ok(true);
        }
    }
    Ok(false)
}
