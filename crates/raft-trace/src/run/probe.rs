//! Probes a server before the search: measures its election timeout and checks that it is deterministic.

use std::thread;
use std::time::{Duration, Instant};

use serde_json::Value;

use super::cluster::{RunningCluster, ServerCall, ServerFactory, USE_VIRTUAL_TIME, error};
use super::protocol::difference;
use super::script::FaultScript;
use super::server::{Answer, Error, Failure, Input, name};
use super::world::{Halt, play};
use crate::Role;

const TIMEOUT_US_MAX: u64 = 600_000_000;
const ALARMS_MAX: usize = 20_000;
const SLEEP: Duration = Duration::from_millis(300);

/// The median of the times after which a server that hears nothing starts an election.
pub(super) fn timeout_us(cluster: &mut RunningCluster<'_>) -> Result<u64, Error> {
    let mut times = Vec::new();
    for seed in 1..=5 {
        match first_election_us(cluster, seed)? {
            Ok(at_us) => times.push(at_us),
            Err(problem) => return Err(real_clock(cluster).unwrap_or(Error(problem))),
        }
    }
    times.sort_unstable();
    match times[times.len() / 2] {
        us @ ..1_000 => Err(Error(format!(
            "S1 starts an election after only {us} microseconds. {USE_VIRTUAL_TIME} If that is intended, set --timeout-ms."
        ))),
        us => Ok(us),
    }
}

/// The inner error says why there is no election.
fn first_election_us(cluster: &mut RunningCluster<'_>, seed: u64) -> Result<Result<u64, String>, Error> {
    let (mut now_us, mut wake_us) = (0, call(cluster, 0, &start(seed))?.wake_us);
    for _ in 0..ALARMS_MAX {
        let Some(at_us) = wake_us else {
            return Ok(Err(format!(
                "S1 never starts an election: its answer at {now_us} microseconds has no `wake`, so it is never \
                 called again."
            )));
        };
        now_us = at_us.max(now_us + 1);
        if now_us > TIMEOUT_US_MAX {
            break;
        }
        let answer = call(cluster, now_us, &Input::Time)?;
        if campaigns(&answer) {
            return Ok(Ok(now_us));
        }
        wake_us = answer.wake_us;
    }
    Ok(Err(format!(
        "S1 never starts an election: running alone, it has still sent nothing after {now_us} microseconds. \
         {USE_VIRTUAL_TIME}"
    )))
}

fn campaigns(answer: &Answer) -> bool {
    !answer.send.is_empty() || !answer.send_early.is_empty() || answer.role.is_some_and(|role| role != Role::Follower)
}

fn start(seed: u64) -> Input {
    Input::Start {
        server: name(0),
        servers: (0..3).map(name).collect(),
        seed,
        saved: Value::Null,
    }
}

fn call(cluster: &mut RunningCluster<'_>, now_us: u64, input: &Input) -> Result<Answer, Error> {
    cluster.call(0, now_us, input).map_err(|failure| match failure {
        Failure::Stopped(words) => error(0, now_us, input, &format!("stopped: {words}")),
        Failure::Unusable(problem) => error(0, now_us, input, &problem),
    })
}

/// Plays a script on servers that have run before, and on new ones. Their answers must be the same.
pub(super) fn check_determinism(
    script: &FaultScript,
    used: &mut RunningCluster<'_>,
    make: ServerFactory<'_>,
) -> Result<(), Error> {
    let calls = |cluster: &mut RunningCluster<'_>| {
        cluster.calls = Some(Vec::new());
        let (played, calls) = (play(script, cluster), cluster.calls.take());
        match played.halt {
            Some(Halt::Unusable(error)) => Err(in_seed(script.seed, &error)),
            _ => Ok(calls.unwrap_or_default()),
        }
    };
    let (first, second) = (calls(used)?, calls(&mut RunningCluster::new(make))?);
    let differs = |(a, b): (&ServerCall, &ServerCall)| {
        let (field, [once, then]) = (a.answer != b.answer).then(|| difference([&a.answer, &b.answer]))??;
        let problem = format!(
            "is not deterministic: the same inputs produced different values for `{field}`.\n  \
             first run:  {once}\n  \
             second run: {then}\n  \
             The usual causes: random numbers that do not come from `seed`, hash map iteration order, threads, the \
             real clock, or state that survives `start`."
        );
        Some(error(a.server, a.at_us, &a.input, &problem))
    };
    match first.iter().zip(&second).find_map(differs) {
        Some(error) => Err(real_clock(used).unwrap_or(in_seed(script.seed, &error))),
        None => Ok(()),
    }
}

pub(super) fn in_seed(seed: u64, error: &Error) -> Error {
    Error(format!("Seed {seed}: {error}"))
}

/// Sleeps while virtual time is frozen, and reports if the server notices. This takes seconds, so it only runs to
/// explain a problem that has already appeared.
fn real_clock(cluster: &mut RunningCluster<'_>) -> Option<Error> {
    let mut follows_sleep = true;
    for _ in 0..2 {
        let began = Instant::now();
        let before = call(cluster, 0, &start(1)).ok()?.wake_us;
        thread::sleep(SLEEP);
        let later = call(cluster, 0, &start(1)).ok()?.wake_us;
        let shift = Duration::from_micros(later.unwrap_or(0).saturating_sub(before.unwrap_or(0)));
        follows_sleep &= (SLEEP * 9 / 10..began.elapsed() * 11 / 10).contains(&shift);
        if !follows_sleep {
            break;
        }
    }
    let mut campaigns_after = |sleep: Duration| {
        call(cluster, 0, &start(1)).ok()?;
        let mut answers = (1..=4).map_while(|now_us| {
            thread::sleep(sleep);
            call(cluster, now_us, &Input::Time).ok()
        });
        Some(answers.any(|answer| campaigns(&answer)))
    };
    // Rule out a server that counts its alarms: it would campaign even without the sleeps.
    let notices = follows_sleep || !campaigns_after(Duration::ZERO)? && campaigns_after(SLEEP)?;
    notices.then(|| {
        Error(format!(
            "S1 reads the real clock: its answers change when real time passes. {USE_VIRTUAL_TIME}"
        ))
    })
}
