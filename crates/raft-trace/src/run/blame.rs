//! Names the cause of a finding, from the trace and from what only a run reveals: saves, timers and replies.

use raft_core::Rule;

use super::clients::Contradiction;
use super::judge::timed;
use super::recovery::Stuck;
use super::server::name;
use super::stall;
use super::world::PlayedRun;
use crate::language::{Phrase, shown};
use crate::localized;
use crate::mistake::{self, Scope};
use crate::report::{cause_text, conclusion, names, step_line};
use crate::{Cause, History, Role, Violation};

const NEVER_SAVES: Phrase = Phrase(
    "no answer in this run had `save`, so a server that restarts has forgotten everything. If \
                           your program does not persist its state yet, add --without crashes",
    "这次运行的所有应答都没有 `save`，节点一重启就什么都不记得了。如果程序还没有实现持久化，请加上 --without crashes",
);
const FOLLOWER_READS: Phrase = Phrase(
    "a server that is not the leader answers reads from its own state",
    "不是 Leader 的节点直接用自己的状态回答了读请求",
);
const UNCONFIRMED_READ: Phrase = Phrase(
    "a leader answers a read without confirming that it is still the leader and has applied \
                                every committed entry",
    "Leader 回答读请求之前，没有确认自己仍是 Leader 且已应用全部已提交的条目",
);
const EARLY_WRITE: Phrase = Phrase(
    "a server replies to a write before it is committed",
    "节点在写入提交之前就回复了客户端",
);
const WRONG_REQUEST: Phrase = Phrase(
    "a server replies to a request when another entry is committed at its index",
    "某个索引上提交的已是别的条目，节点却仍然回复了原来的请求",
);
const WRONG_APPLY: Phrase = Phrase(
    "a server does not apply each committed entry exactly once and in order",
    "节点没有做到按顺序把每个已提交的条目恰好应用一次",
);
const POSTPONED: Phrase = Phrase(
    "a server resets its election timer when it refuses a vote, so candidates that cannot win keep \
                         the others from running. Reset it only when granting a vote",
    "节点拒绝投票时也重置了选举计时器，于是赢不了的 Candidate 让其他节点一直无法参选。应当只在投出选票时重置",
);

/// Corrects the report of a violation if the program loses its state because it never saves anything.
pub(super) fn violation(played: &PlayedRun, violation: &Violation, report: String) -> String {
    match violation.rule {
        Some(rule @ (Rule::PersistVote | Rule::PersistBeforeAcknowledge)) if never_saves(played) => report.replace(
            &listed(&[cause_text(&Cause::of(rule))], false),
            &listed(&[NEVER_SAVES], true),
        ),
        _ => report,
    }
}

pub(super) fn wrong_reply(played: &PlayedRun, history: &History, wrong: &Contradiction) -> String {
    let immediate = wrong.origin.filter(|origin| origin.is_immediate);
    if wrong.has_immediate_write {
        return listed(&[EARLY_WRITE], true);
    }
    match immediate.map(|origin| origin.role) {
        Some(Some(Role::Follower | Role::Candidate)) => listed(&[FOLLOWER_READS], true),
        Some(Some(Role::Leader)) => listed(&[UNCONFIRMED_READ], true),
        Some(_) => listed(&[FOLLOWER_READS, UNCONFIRMED_READ], false),
        None => first_mistake(history, history.position_at(wrong.at_us) as u32, Scope::Logs).unwrap_or_else(|| {
            let mut causes = vec![EARLY_WRITE, UNCONFIRMED_READ, WRONG_REQUEST, WRONG_APPLY];
            causes.extend(never_saves(played).then_some(NEVER_SAVES));
            checklist(&causes)
        }),
    }
}

pub(super) fn stuck(played: &PlayedRun, history: &History, stuck: &Stuck) -> String {
    if let Some((at_us, server)) = played.habits.postponed.filter(|_| stuck.is_postponed) {
        let what = localized!(
            "{} refused a vote and postponed its `wake`",
            "{} 拒绝投票，却推迟了自己的 `wake`",
            name(server)
        );
        return timed(&[(at_us, what)]) + &listed(&[POSTPONED], true);
    }
    let not_answered = Phrase(
        "a server does not reply to a committed write",
        "写入提交后，节点没有回复客户端",
    );
    stuck_evidence(played, history, stuck)
        .unwrap_or_else(|| stuck_checklist(stuck, not_answered, never_saves(played).then_some(NEVER_SAVES)))
}

pub(super) fn stuck_evidence(played: &PlayedRun, history: &History, stuck: &Stuck) -> Option<String> {
    let (scope, evidence) = match stuck.has_leader {
        true => (Scope::Logs, stall::without_progress(history)),
        false => (Scope::Elections, stall::stuck_candidate(history, played.healed_us)),
    };
    // The last check can happen to fall between two elections.
    let evidence = evidence.or_else(|| stall::without_leader(history, played.healed_us, played.timeout_us));
    first_mistake(history, u32::MAX, scope).or(evidence.map(|it| describe(history, &it)))
}

/// Why the last leader makes no progress.
pub(super) fn stuck_on_leader(history: &History) -> Option<String> {
    stall::without_progress(history).map(|it| describe(history, &it))
}

fn describe(history: &History, evidence: &stall::Evidence) -> String {
    step_line(history, evidence.event, &evidence.what) + "\n" + &listed(&evidence.causes, true)
}

/// `after_commit` is what can go wrong once a write is committed, and `other` applies in any case.
pub(super) fn stuck_checklist(stuck: &Stuck, after_commit: Phrase, other: Option<Phrase>) -> String {
    let mut causes = match stuck.has_leader {
        true => vec![
            Phrase("a leader does not resend lost entries", "Leader 没有重发丢失的条目"),
            Phrase(
                "a leader does not advance its commit index, or followers do not adopt it",
                "Leader 没有推进提交位置，或者 Follower 没有跟进",
            ),
            after_commit,
        ],
        false => vec![
            Phrase("election timeouts are not randomized", "选举超时没有随机化"),
            Phrase(
                "a candidate that tries again does not increase its term",
                "Candidate 再次参选时没有增加任期",
            ),
            Phrase("a timer is not reset", "某个计时器没有重置"),
            Phrase("votes are not granted or not counted", "节点不投票，或者选票没有被计入"),
            Phrase("an old leader never steps down", "旧 Leader 始终不退位"),
        ],
    };
    causes.extend(other);
    checklist(&causes)
}

/// The line of the first mistake, followed by its causes.
pub(super) fn first_mistake(history: &History, until: u32, scope: Scope) -> Option<String> {
    let mistake = mistake::find(history, &names(history), until, scope)?;
    let causes: Vec<String> = mistake.causes.iter().map(cause_text).collect();
    Some(step_line(history, mistake.event as usize, &shown(&mistake.what)) + "\n" + &conclusion(&causes, true)?)
}

fn never_saves(played: &PlayedRun) -> bool {
    played.counts.crashes > 0 && !played.habits.has_saved
}

/// Common bugs, for a failure whose cause the run does not show.
pub(super) fn checklist(bugs: &[Phrase]) -> String {
    let heading = localized!(
        "  The trace does not show the cause. Check for these common bugs:",
        "  从事件记录里看不出原因。可以先排查这些常见错误："
    );
    bugs.iter().fold(heading, |text, bug| format!("{text}\n    - {bug}"))
}

pub(super) fn listed(causes: &[impl ToString], shows_mistake: bool) -> String {
    let causes: Vec<String> = causes.iter().map(ToString::to_string).collect();
    conclusion(&causes, shows_mistake).unwrap_or_default()
}
