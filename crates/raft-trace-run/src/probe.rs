//! Probes a server before the search: measures its election timeout and checks that it is deterministic.
//!
//! An alarm is the virtual time at which a server asks to be woken (`Answer::wake_us`).

use std::thread;
use std::time::{Duration, Instant};

use command_text::servers as texts;
use raft_trace_check::Role;
use serde_json::Value;

use crate::cluster::{RunningCluster, ServerCall, error};
use crate::protocol::difference;
use crate::script::FaultScript;
use crate::server::{Answer, Error, Failure, Input, name};
use crate::world::{Halt, play};

const TIMEOUT_US_MAX: u64 = 600_000_000;
/// How often a server is woken before we give up waiting for its first election.
const ALARMS_MAX: usize = 20_000;
/// The same limit for the second election. It is lower because a server with pre-vote never raises its term, and so
/// always reaches the limit.
const RETRY_ALARMS_MAX: usize = 500;
/// How many elections are timed, each with its own seed.
const SAMPLES: u64 = 5;
const TIMEOUT_US_MIN: u64 = 1_000;
/// How long this process sleeps to see whether a server notices real time.
const SLEEP: Duration = Duration::from_millis(300);

/// What a server does when it starts and hears nothing.
enum FirstElection {
    Held { at_us: u64, answer: Box<Answer> },
    Missing { problem: String },
}

/// The median time after which a server that hears nothing starts an election.
pub(crate) fn timeout_us(cluster: &mut RunningCluster<'_>) -> Result<u64, Error> {
    let mut times = Vec::new();
    let mut retries = Vec::new();
    for seed in 1..=SAMPLES {
        match await_first_election(cluster, seed)? {
            FirstElection::Held { at_us, answer } => {
                times.push(at_us);
                retries.extend(measure_retry_us(cluster, at_us, &answer));
            }
            FirstElection::Missing { problem } => return Err(detect_real_clock(cluster).unwrap_or(Error(problem))),
        }
    }

    let first = median(times).expect("every sample has had an election");
    // Some servers hurry their first election, so that a cluster starts quickly.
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
    let mut wake_us = call_s1(cluster, 0, &start_input(seed))?.wake_us;
    for _ in 0..ALARMS_MAX {
        let Some(at_us) = wake_us else {
            return Ok(FirstElection::Missing {
                problem: texts::never_wakes(now_us),
            });
        };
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

/// How long a candidate that hears nothing waits before it tries again in a higher term.
fn measure_retry_us(cluster: &mut RunningCluster<'_>, since_us: u64, first: &Answer) -> Option<u64> {
    let mut now_us = since_us;
    let mut wake_us = first.wake_us;
    for _ in 0..RETRY_ALARMS_MAX {
        now_us = wake_us?.max(now_us + 1);
        // This measurement is optional, so a failed call only ends it.
        let answer = call_s1(cluster, now_us, &Input::Time).ok()?;
        // An unreported term (`None`) is less than any reported one.
        if answer.term > first.term {
            return Some(now_us - since_us).filter(|&us| us <= TIMEOUT_US_MAX);
        }
        wake_us = answer.wake_us;
    }
    None
}

fn is_campaigning(answer: &Answer) -> bool {
    !answer.send.is_empty() || !answer.send_early.is_empty() || answer.role.is_some_and(|role| role != Role::Follower)
}

fn start_input(seed: u64) -> Input {
    Input::Start {
        server: name(0),
        servers: (0..3).map(name).collect(),
        seed,
        saved: Value::Null,
    }
}

fn call_s1(cluster: &mut RunningCluster<'_>, now_us: u64, input: &Input) -> Result<Answer, Error> {
    cluster.call(0, now_us, input).map_err(|failure| match failure {
        Failure::Stopped(words) => error(0, now_us, input, &texts::stopped(&words)),
        Failure::Unusable(problem) => error(0, now_us, input, &problem),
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

    if script.lab.is_some() {
        return Err(unrepeatable_solution(script.seed));
    }
    Err(detect_real_clock(used).unwrap_or(in_seed(script.seed, &mismatch)))
}

fn record_calls(script: &FaultScript, cluster: &mut RunningCluster<'_>) -> Result<Vec<ServerCall>, Error> {
    cluster.calls = Some(Vec::new());
    let played = play(script, cluster);
    let calls = cluster.calls.take();
    match played.halt {
        Some(Halt::Unusable(error)) => Err(in_seed(script.seed, &error)),
        _ => Ok(calls.unwrap_or_default()),
    }
}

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

pub(crate) fn in_seed(seed: u64, error: &Error) -> Error {
    Error(texts::in_seed(seed, error))
}

/// Sleeps while virtual time is frozen, and reports if the server notices. This takes seconds, so it only runs to
/// explain a problem that has already appeared.
fn detect_real_clock(cluster: &mut RunningCluster<'_>) -> Option<Error> {
    // An alarm can move by chance, so it has to do so twice.
    let alarm_moves = alarm_follows_sleep(cluster)? && alarm_follows_sleep(cluster)?;
    // Rule out a server that counts its alarms: it would campaign even without the sleeps.
    let notices = alarm_moves || (!campaigns_after(cluster, Duration::ZERO)? && campaigns_after(cluster, SLEEP)?);
    notices.then(|| Error(texts::reads_real_clock(texts::use_virtual_time())))
}

/// Starts a server before and after a sleep. Returns whether its first alarm moves by the real time in between, give or
/// take 10%.
fn alarm_follows_sleep(cluster: &mut RunningCluster<'_>) -> Option<bool> {
    let began = Instant::now();
    let before = call_s1(cluster, 0, &start_input(1)).ok()?.wake_us;
    thread::sleep(SLEEP);
    let later = call_s1(cluster, 0, &start_input(1)).ok()?.wake_us;

    let shift = Duration::from_micros(later.unwrap_or(0).saturating_sub(before.unwrap_or(0)));
    Some((SLEEP * 9 / 10..began.elapsed() * 11 / 10).contains(&shift))
}

/// Whether a server campaigns within four virtual microseconds, if each of them takes `sleep` of real time.
fn campaigns_after(cluster: &mut RunningCluster<'_>, sleep: Duration) -> Option<bool> {
    call_s1(cluster, 0, &start_input(1)).ok()?;
    for now_us in 1..=4 {
        thread::sleep(sleep);
        let Ok(answer) = call_s1(cluster, now_us, &Input::Time) else {
            break;
        };
        if is_campaigning(&answer) {
            return Some(true);
        }
    }
    Some(false)
}
