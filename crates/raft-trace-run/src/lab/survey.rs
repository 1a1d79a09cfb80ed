//! Gets to know a solution in two gentle runs: its election timeout, the parts that it implements, and its fields.

use std::collections::BTreeMap;

use raft_trace_check::describe::plain;
use raft_trace_check::language::pick;
use raft_trace_check::localized;
use serde::{Deserialize, Serialize};

use super::{Lab, Part};
use crate::cluster::{RunningCluster, Subject};
use crate::script::{FaultScript, LabConditions, NetworkFaults, ScriptStep, StepAction, StepTarget};
use crate::server::Error;
use crate::world::{Halt, PlayedRun, play};

/// For a solution that fails before its first election. The search then says why.
const USUAL_TIMEOUT_US: u64 = 400_000;
/// How long the servers are watched while they hear nothing.
const SILENCE_US: u64 = 10_000_000;

pub(super) struct Survey {
    pub(super) timeout_us: u64,
    pub(super) part: Part,
    /// None while the survey is running.
    pub(super) guess: Option<Guess>,
}

/// Mirrors `guess` in `lab/mit/guess.go`. An empty name means that no field fits.
#[derive(Clone, Default, Deserialize, Serialize)]
pub(super) struct Guess {
    pub(super) log: String,
    offset: String,
    last: String,
    pub(super) commit: String,
    pub(super) vote: String,
    is_offset_unsure: bool,
    has_indexes: bool,
    #[serde(default)]
    rejected: BTreeMap<String, String>,
}

impl Default for Survey {
    fn default() -> Survey {
        Survey {
            timeout_us: USUAL_TIMEOUT_US,
            part: Part::A,
            guess: None,
        }
    }
}

pub(super) fn take(lab: &Lab) -> Result<Survey, Error> {
    let (mut cluster, description) = (RunningCluster::new(Subject::Lab(lab)), &lab.built.description);
    let timeout_us = election_timeout_us(&mut cluster)?;
    let written = if description.has_snapshots { Part::D } else { Part::C };
    let asked = match lab.settings.part {
        // TinyKV's 2A includes everything but snapshots, which are 2C.
        Some(Part::A) if description.is_tinykv => Some(Part::C),
        Some(Part::C) if description.is_tinykv => Some(Part::D),
        Some(_) if description.is_tinykv => {
            return Err(Error(localized!(
                "TinyKV has the parts 2A and 2C. Project 2B is about the raftstore, which this command does not run.",
                "TinyKV 只能测试 2A 和 2C。Project 2B 的内容是 raftstore，本命令不会运行它。"
            )));
        }
        part => part,
    };
    let played = usable(play(
        &script(timeout_us, asked.unwrap_or(written).min(written)),
        &mut cluster,
    ))?;
    let shows_nothing = played.counts.elections == 0 || matches!(played.halt, Some(Halt::Harm | Halt::Stopped(..)));
    let summary = played.lab.unwrap_or_default().summary;
    let implemented = match summary.abilities {
        // The search has to run into the same trouble.
        _ if shows_nothing => written,
        ref it if !it.replicates => Part::A,
        ref it if !it.saves => Part::B,
        ref it if !it.snapshots => Part::C,
        _ => written,
    };
    if asked.is_some_and(|asked| asked > implemented) {
        return Err(Error(localized!(
            "This part cannot be tested: {}. Leave out --part to test the rest.",
            "无法测试这一部分：{}。去掉 --part 即可测试其余部分。",
            missing(implemented)
        )));
    }
    Ok(Survey {
        timeout_us,
        part: asked.unwrap_or(implemented).min(implemented),
        guess: Some(summary.guess.unwrap_or_default()),
    })
}

fn usable(played: PlayedRun) -> Result<PlayedRun, Error> {
    let harm = played.lab.as_ref().and_then(|run| run.harm.as_ref());
    match played.halt {
        _ if harm.is_some_and(|harm| harm.kind == "unfinished") => Err(Error(localized!(
            "NewRawNode returns nothing yet. Finish rawnode.go (project 2AC) first.",
            "NewRawNode 还没有返回节点。请先完成 rawnode.go（Project 2AC）。"
        ))),
        Some(Halt::Unusable(error)) => Err(error),
        _ => Ok(played),
    }
}

/// The median time between two elections of a server whose messages are all lost. With pre-vote the term never rises,
/// so the time until the first message counts.
fn election_timeout_us(cluster: &mut RunningCluster<'_>) -> Result<u64, Error> {
    let mut silence = script(USUAL_TIMEOUT_US, Part::A);
    (silence.steps, silence.end_us, silence.heals) = (Vec::new(), SILENCE_US, false);
    silence.network.loss_percent = 100;
    cluster.calls = Some(Vec::new());
    let played = usable(play(&silence, cluster))?;
    let is_blocked = played.lab.is_some_and(|run| !run.summary.waits.is_empty());
    if played.counts.messages == 0 && played.halt.is_none() && !is_blocked {
        return Err(Error(localized!(
            "There is nothing to test yet: no server asks for a vote within ten seconds.",
            "还没有可以测试的内容：十秒之内没有任何节点请求投票。"
        )));
    }
    let calls = cluster.calls.take().unwrap_or_default();
    let mut intervals = Vec::new();
    for server in 0..silence.servers {
        let (mut term, mut since_us) = (None, 0);
        for call in calls
            .iter()
            .filter(|it| it.server == server && !it.answer.send.is_empty())
        {
            if call.answer.term > term {
                intervals.push(call.at_us - since_us);
                (term, since_us) = (call.answer.term, call.at_us);
            }
        }
    }
    intervals.sort_unstable();
    let median = intervals.get(intervals.len() / 2);
    Ok(median.map_or(USUAL_TIMEOUT_US, |&us| us.max(10_000)))
}

/// A steady stream of writes, during which the leader is replaced and falls behind by more than a snapshot.
pub(super) fn script(timeout_us: u64, part: Part) -> FaultScript {
    let step = |quarters: u64, action| ScriptStep {
        at_us: timeout_us * quarters / 4,
        target: StepTarget::Leaders(0),
        action,
    };
    let mut steps = vec![step(30, StepAction::Isolate), step(64, StepAction::Heal)];
    steps.extend(
        (16..72)
            .filter(|_| part > Part::A)
            .map(|at| step(at, StepAction::Write)),
    );
    steps.sort_by_key(|step| step.at_us);
    FaultScript {
        seed: 0,
        servers: 3,
        timeout_us,
        network: NetworkFaults {
            latency_us: timeout_us / 50 + 1,
            ..NetworkFaults::default()
        },
        disk_us: 0,
        steps,
        end_us: timeout_us * 20,
        heals: true,
        loses_minority: false,
        tests_commits: false,
        lab: Some(LabConditions {
            has_clients: part > Part::A,
            stalls: false,
            snapshot_interval: if part == Part::D { 10 } else { 0 },
        }),
    }
}

/// Why the part after this one is not tested.
fn missing(part: Part) -> &'static str {
    match part {
        Part::A => pick("Start() accepts no commands yet", "你的 Start() 还不接受命令"),
        Part::B => pick("the solution saves nothing yet", "你的代码还没有持久化任何状态"),
        Part::C | Part::D => pick("the solution takes no snapshots yet", "你的代码还没有实现快照"),
    }
}

pub(super) fn describe(lab: &Lab) -> String {
    let (part, is_tinykv) = (lab.part(), lab.built.description.is_tinykv);
    let parts = match part {
        Part::D if is_tinykv => pick("TinyKV's projects 2A and 2C", " TinyKV 的 Project 2A 和 2C"),
        _ if is_tinykv => pick("TinyKV's project 2A", " TinyKV 的 Project 2A"),
        Part::A => pick("part A (elections)", " A 部分（选举）"),
        Part::B => pick("parts A and B (elections and the log)", " A、B 两部分（选举和日志）"),
        Part::C => pick(
            "parts A to C (elections, the log and persistence)",
            " A 到 C 部分（选举、日志和持久化）",
        ),
        Part::D => pick(
            "parts A to D (elections, the log, persistence and snapshots)",
            " A 到 D 部分（选举、日志、持久化和快照）",
        ),
    };
    let mut text = match lab.settings.part.is_none() && part < Part::D {
        true => localized!("Testing {parts}, because {}.", "测试{parts}，因为{}。", missing(part)),
        false => localized!("Testing {parts}.", "测试{parts}。"),
    };
    if let Some(guess) = lab.survey.guess.as_ref().filter(|_| !is_tinykv && part > Part::A) {
        text += &describe_guess(guess, lab);
    } else if !lab.settings.fields.is_empty() {
        text += match is_tinykv {
            true => pick(
                "\n--fields is ignored, because TinyKV's fields have fixed names.",
                "\nTinyKV 的字段名是固定的，已忽略 --fields。",
            ),
            false => pick(
                "\n--fields is ignored, because part A has no log.",
                "\nA 部分不涉及日志，已忽略 --fields。",
            ),
        };
    }
    text
}

fn describe_guess(guess: &Guess, lab: &Lab) -> String {
    let is_unsure = |name: &str| match name {
        "log" => guess.log.is_empty(),
        "commit" => guess.commit.is_empty(),
        _ => guess.log.is_empty() || guess.is_offset_unsure,
    };
    let offset = match guess.offset.as_str() {
        "" => pick("(the index of the saved snapshot)", "（已保存快照的索引）"),
        offset => offset,
    };
    let known = [("log", &*guess.log), ("commit", &guess.commit), ("offset", offset)];
    let known = known.iter().filter(|(name, _)| !is_unsure(name));
    let known: Vec<String> = known.map(|(name, field)| format!("{name}={}", plain(field))).collect();
    let mut text = String::new();
    if !known.is_empty() {
        text += &localized!(
            "\nThese fields agree with Start, applyCh and the messages: {}",
            "\n以下字段与 Start、applyCh 和消息相符：{}",
            known.join(",")
        );
    }
    let is_rejected = |(name, field): &(&String, &String)| !known.contains(&format!("{name}={}", plain(field)));
    for (name, field) in lab.settings.fields.iter().filter(is_rejected) {
        text += &localized!(
            "\n{name}={} is ignored, because {}.",
            "\n已忽略 {name}={}，因为{}。",
            plain(field),
            rejection(guess, name)
        );
    }
    let unsure: Vec<&str> = super::FIELDS.into_iter().filter(|name| is_unsure(name)).collect();
    if !unsure.is_empty() {
        text += &localized!(
            "\nUnsure about: {}. The same failures are found without these fields, but with fewer causes. To name one, \
             use --fields {}=NAME.",
            "\n无法确定的字段：{}。这不影响对错的判断，只是能给出的原因会变少。可以用 --fields {}=字段名 来指定。",
            unsure.join(", "),
            unsure[0]
        );
    }
    text
}

/// Why the survey has not kept the user's choice for this name.
fn rejection(guess: &Guess, name: &str) -> &'static str {
    match (guess.rejected.get(name).map_or("", String::as_str), name) {
        ("missing", _) => pick("your Raft struct has no such field", " Raft 结构体里没有这个字段"),
        ("type", "log") => pick(
            "it is not a slice of structs with a term and a command",
            "它不是由带任期和命令的结构体组成的切片",
        ),
        ("type", _) => pick("it is not an integer", "它不是整数"),
        ("ahead", _) => pick(
            "on a leader, it was beyond the end of the log",
            "它在 Leader 上超出了日志末尾",
        ),
        ("behind", _) => pick(
            "on a leader, it was below an index that had been applied or sent as committed",
            "它在 Leader 上小于已应用或已作为提交位置发出的索引",
        ),
        (_, "commit" | "offset") if guess.log.is_empty() => pick(
            "it cannot be checked until the log is known",
            "不知道日志字段就无法核对它",
        ),
        _ => pick(
            "with it, the first run's entries were not at the indexes that Start and applyCh gave them",
            "按它推算，首次运行中条目的位置与 Start 和 applyCh 给出的索引不符",
        ),
    }
}
