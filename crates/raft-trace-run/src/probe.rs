//! Probes a server before the search: measures its election timeout and checks that it is deterministic.

use std::thread;
use std::time::{Duration, Instant};

use raft_trace_check::{Role, localized};
use serde_json::Value;

use crate::cluster::{RunningCluster, ServerCall, USE_VIRTUAL_TIME, error};
use crate::protocol::difference;
use crate::script::FaultScript;
use crate::server::{Answer, Error, Failure, Input, name};
use crate::world::{Halt, play};

const TIMEOUT_US_MAX: u64 = 600_000_000;
const ALARMS_MAX: usize = 20_000;
/// With pre-vote, the term never rises, so this many alarms are wasted.
const RETRY_ALARMS_MAX: usize = 500;
const SLEEP: Duration = Duration::from_millis(300);

/// The median of the times after which a server that hears nothing starts an election.
pub(crate) fn timeout_us(cluster: &mut RunningCluster<'_>) -> Result<u64, Error> {
    let (mut times, mut retries) = (Vec::new(), Vec::new());
    for seed in 1..=5 {
        match first_election_us(cluster, seed)? {
            Ok((at_us, answer)) => {
                times.push(at_us);
                retries.extend(retry_us(cluster, at_us, &answer));
            }
            Err(problem) => return Err(real_clock(cluster).unwrap_or(Error(problem))),
        }
    }
    times.sort_unstable();
    retries.sort_unstable();
    let first = times[times.len() / 2];
    // Some servers hurry their first election, so that a cluster starts quickly.
    let retry = retries.get(retries.len() / 2).filter(|&&retry| retry > 2 * first);
    match *retry.unwrap_or(&first) {
        us @ ..1_000 => Err(Error(localized!(
            "S1 starts an election after only {us} microseconds. {USE_VIRTUAL_TIME} If that is intended, set --timeout-ms.",
            "S1 只过了 {us} 微秒就发起选举。{USE_VIRTUAL_TIME}如果确实如此，请指定 --timeout-ms。"
        ))),
        us => Ok(us),
    }
}

/// The inner error says why there is no election.
fn first_election_us(cluster: &mut RunningCluster<'_>, seed: u64) -> Result<Result<(u64, Answer), String>, Error> {
    let (mut now_us, mut wake_us) = (0, call(cluster, 0, &start(seed))?.wake_us);
    for _ in 0..ALARMS_MAX {
        let Some(at_us) = wake_us else {
            return Ok(Err(localized!(
                "S1 never starts an election: its answer at {now_us} microseconds has no `wake`, so it is never \
                 called again.",
                "S1 从不发起选举：它在 {now_us} 微秒时的应答里没有 `wake`，所以不会再被调用。"
            )));
        };
        now_us = at_us.max(now_us + 1);
        if now_us > TIMEOUT_US_MAX {
            break;
        }
        let answer = call(cluster, now_us, &Input::Time)?;
        if campaigns(&answer) {
            return Ok(Ok((now_us, answer)));
        }
        wake_us = answer.wake_us;
    }
    Ok(Err(localized!(
        "S1 never starts an election: running alone, it has still sent nothing after {now_us} microseconds. \
         {USE_VIRTUAL_TIME}",
        "S1 从不发起选举：单独运行 {now_us} 微秒后，它仍然没有发出任何消息。{USE_VIRTUAL_TIME}"
    )))
}

/// How long a candidate that hears nothing waits before it tries again in a higher term.
fn retry_us(cluster: &mut RunningCluster<'_>, since_us: u64, first: &Answer) -> Option<u64> {
    let (mut now_us, mut wake_us) = (since_us, first.wake_us);
    for _ in 0..RETRY_ALARMS_MAX {
        now_us = wake_us?.max(now_us + 1);
        let answer = call(cluster, now_us, &Input::Time).ok()?;
        if answer.term > first.term {
            return Some(now_us - since_us).filter(|&us| us <= TIMEOUT_US_MAX);
        }
        wake_us = answer.wake_us;
    }
    None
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
        Failure::Stopped(words) => error(0, now_us, input, &localized!("stopped: {words}", "已退出：{words}")),
        Failure::Unusable(problem) => error(0, now_us, input, &problem),
    })
}

/// Plays a script on servers that have run before, and on new ones. Their answers must be the same.
pub(crate) fn check_determinism(script: &FaultScript, used: &mut RunningCluster<'_>) -> Result<(), Error> {
    let calls = |cluster: &mut RunningCluster<'_>| {
        cluster.calls = Some(Vec::new());
        let (played, calls) = (play(script, cluster), cluster.calls.take());
        match played.halt {
            Some(Halt::Unusable(error)) => Err(in_seed(script.seed, &error)),
            _ => Ok(calls.unwrap_or_default()),
        }
    };
    let (first, second) = (calls(used)?, calls(&mut used.fresh())?);
    let differs = |(a, b): (&ServerCall, &ServerCall)| {
        let (field, [once, then]) = (a.answer != b.answer).then(|| difference([&a.answer, &b.answer]))??;
        let problem = localized!(
            "is not deterministic: the same inputs produced different values for `{field}`.\n  \
             first run:  {once}\n  \
             second run: {then}\n  \
             The usual causes: random numbers that do not come from `seed`, hash map iteration order, threads, the \
             real clock, or state that survives `start`.",
            "的行为不确定：同样的输入得到了不同的 `{field}`。\n  第一次：{once}\n  第二次：{then}\n  常见原因：随机数不是由 `seed` 生成的、哈希表的遍历顺序、线程、真实时钟，或者 `start` 之后残留的状态。"
        );
        Some(error(a.server, a.at_us, &a.input, &problem))
    };
    match first.iter().zip(&second).find_map(differs) {
        Some(_) if script.lab.is_some() => Err(unrepeatable_solution(script.seed)),
        Some(error) => Err(real_clock(used).unwrap_or(in_seed(script.seed, &error))),
        None => Ok(()),
    }
}

pub(crate) fn unrepeatable_solution(seed: u64) -> Error {
    Error(localized!(
        "Seed {seed} does not give the same run twice. The solution depends on something that is not simulated: a \
         library's goroutines, clock or random numbers, `maps.Keys`, or the order of a map whose keys are pointers.",
        "种子 {seed} 两次运行的结果不同。你的代码依赖了没有被模拟的东西：第三方库里的 goroutine、时钟或随机数，`maps.Keys`，或者以指针为键的 map 的遍历顺序。"
    ))
}

pub(crate) fn in_seed(seed: u64, error: &Error) -> Error {
    Error(localized!("Seed {seed}: {error}", "种子 {seed}：{error}"))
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
        Error(localized!(
            "S1 reads the real clock: its answers change when real time passes. {USE_VIRTUAL_TIME}",
            "S1 读取了真实时钟：它的应答会随真实时间变化。{USE_VIRTUAL_TIME}"
        ))
    })
}
