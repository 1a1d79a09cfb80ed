//! Decides whether a run of a solution fails. A broken rule that does no harm is only a warning.

use raft_core::Rule;

use super::protocol::{LabRun, Note};
use super::{conventions, deadlock, harm};
use crate::describe::plain;
use crate::language::Phrase;
use crate::mistake::Scope;
use crate::report::violation_text;
use crate::run::blame;
use crate::run::judge::{Finding, Judged, Judgement, Warning, read, stuck_headline};
use crate::run::recovery::Stuck;
use crate::run::server::Error;
use crate::run::world::{Halt, PlayedRun};
use crate::{Change, Fact, Guarantee, History, Role, ServerId, Violation, check, localized};

const NOT_APPLIED: Phrase = Phrase(
    "committed entries are not sent to applyCh, because the goroutine that sends them is not woken or has ended",
    "已提交的条目没有发送到 applyCh：负责发送的 goroutine 没有被唤醒，或者已经退出",
);
const NOT_HANDED_OUT: Phrase = Phrase(
    "Ready does not contain the committed entries, or HasReady does not notice them",
    "Ready 里没有包含已提交的条目，或者 HasReady 没有察觉到它们",
);

const HEARTBEAT_COMMIT: Phrase = Phrase(
    "\n  If the commit index came in a heartbeat, which a follower cannot check, the leader is at fault instead: it sends more \
     than the follower's Match, or Match is too high.",
    "\n  如果这个提交位置来自心跳，Follower 无从核对，那么问题出在 Leader：它发送的值超过了该 Follower 的 Match，或者 Match 本身偏大。",
);
const NOT_RESTORED: Phrase = Phrase(
    "\n  It looks the same if the state is saved, but not restored when the server starts.",
    "\n  如果状态已经持久化，只是启动时没有恢复，现象也是一样的。",
);
const KEEPS_TERM: Phrase = Phrase(
    "a server does not adopt the higher term in a request or a reply",
    "节点没有采用请求或回复里更高的任期",
);
const ENDLESS_RETRY: Phrase = Phrase(
    "a reply makes the sender try again at once, but never changes nextIndex or the follower's log",
    "收到回复后立即重试，而 nextIndex 和 Follower 的日志始终没有变化",
);

pub(in crate::run) fn judge(played: &PlayedRun, run: &LabRun) -> Result<Judged, Error> {
    let trace = read(&played.trace);
    let empty = History::default();
    let history = trace.runs.first().map_or(&empty, |run| &run.history);
    let violations = check(history);
    let at_end = |finding, kind: &str, server, text| Judgement {
        finding,
        kind: kind.to_owned(),
        at_us: played.end_us,
        text: text
            + if run.summary.is_guess_wrong {
                guess_was_wrong()
            } else {
                ""
            },
        noted_at: Some(server),
    };
    let failure = match (
        violations.iter().find(|it| is_harmful(it, history)),
        &played.halt,
        &run.harm,
    ) {
        (_, Some(Halt::Unusable(error)), _) => return Err(error.clone()),
        (_, _, Some(harm)) if harm.is_ours() => return Err(harm.as_error()),
        (Some(violation), _, _) => Some(Judgement {
            finding: Finding::Broken(violation.guarantee),
            kind: String::new(),
            at_us: history.events()[violation.event as usize].at_us,
            text: explain(history, violation, &violations),
            noted_at: None,
        }),
        (_, _, Some(harm)) => {
            let text = harm::describe(harm, run, earlier_cause(history, &violations, run.is_tinykv));
            Some(at_end(Finding::Stopped, &harm.kind, harm.server, text))
        }
        (_, Some(Halt::Stopped(server, text)), _) => Some(at_end(Finding::Stopped, "", *server, text.clone())),
        // Calls fail sooner here than in the course, which can multiply the retries of a solution that passes there.
        (_, Some(Halt::Flood(..)), _) if played.end_us <= played.healed_us => None,
        (_, Some(Halt::Flood(server, text)), _) => {
            let cause = blame::stuck_on_leader(history).unwrap_or_else(|| blame::checklist(&[ENDLESS_RETRY]));
            Some(at_end(Finding::Flood, "", *server, format!("{text}\n{cause}")))
        }
        (_, Some(Halt::Stuck(stuck)), _) => Some(match deadlock::describe(&run.summary.waits) {
            Some((server, text)) => at_end(Finding::NoProgress, "deadlock", server, text),
            None => at_end(stuck.finding(), "", 0, describe_stuck(played, run, history, stuck)),
        }),
        (_, Some(Halt::Harm) | None, _) => None,
    };
    // applyCh has shown that the state machines agree, whatever the guessed logs suggest.
    let is_shown = |it: &&Violation| it.follows_from.is_none() && it.guarantee != Guarantee::StateMachineSafety;
    let broken = violations.iter().filter(is_shown).map(|it| Warning {
        kind: it.guarantee.id().to_owned(),
        text: withdrawn_vote(history, it).unwrap_or_else(|| explain(history, it, &violations)),
    });
    let mut warnings: Vec<Warning> = broken.chain(run.summary.warnings.iter().map(warning)).collect();
    if let Some(Halt::Flood(_, text)) = &played.halt {
        let (kind, text) = ("flood".to_owned(), text.clone());
        warnings.push(Warning { kind, text });
    }
    Ok(Judged { failure, warnings })
}

/// Two leaders in a term, or two votes that can both count. These need no guessed field. A candidate that has given up
/// cannot win anymore, so it does no harm by voting for another one. Nor does a vote for a server that has already won.
fn is_harmful(violation: &Violation, history: &History) -> bool {
    match (violation.guarantee, &violation.contradiction[..]) {
        (Guarantee::ElectionSafety, _) => true,
        (Guarantee::OneVotePerTerm, [first, second]) => {
            let (Fact::Voted { term, candidate: one }, Fact::Voted { candidate: other, .. }) =
                (first.fact, second.fact)
            else {
                return false;
            };
            let has_won = |id: ServerId| {
                (0..second.event as usize).any(|event| {
                    let is_elected = history.events()[event].server == id
                        && history.changes(event).contains(&Change::Role(Role::Leader));
                    is_elected && history.state(event + 1).server(id).term == Some(term)
                })
            };
            (one != first.server || has_won(one)) && other != first.server && !has_won(other)
        }
        _ => false,
    }
}

fn withdrawn_vote(history: &History, violation: &Violation) -> Option<String> {
    let [first, second] = violation.contradiction[..] else {
        return None;
    };
    let (Fact::Voted { term, candidate: own }, Fact::Voted { candidate, .. }) = (first.fact, second.fact) else {
        return None;
    };
    let (server, candidate) = (history.name(first.server), history.name(candidate));
    (own == first.server).then(|| {
        localized!(
            "{server} gave up its candidacy in term {term}, and then voted for {candidate} in the same term. Figure 2 \
             allows one vote per term: keep votedFor until the term changes, and save it",
            "{server} 在任期 {term} 放弃竞选后，又在同一任期投票给了 {candidate}。按照图 2，每个任期只能投一票：任期不变就应保留 votedFor，并将其持久化"
        )
    })
}

/// Leaves out a harmless second vote, which would otherwise be taken for the cause of whatever follows.
fn explain(history: &History, violation: &Violation, all: &[Violation]) -> String {
    let is_related =
        |it: &&Violation| it.guarantee != Guarantee::OneVotePerTerm || !violation.guarantee.is_about_logs();
    let related: Vec<Violation> = all.iter().filter(is_related).cloned().collect();
    let text = violation_text(history, violation, &related);
    match violation.rule {
        Some(Rule::PersistVote | Rule::PersistBeforeAcknowledge) => text + &NOT_RESTORED.to_string(),
        _ => text,
    }
}

/// What the logs show of the cause of a harm.
fn earlier_cause(history: &History, violations: &[Violation], is_tinykv: bool) -> Option<String> {
    let violation = violations.iter().find(|it| it.guarantee.is_about_logs());
    let explained = violation.map(|it| match is_tinykv && it.rule == Some(Rule::BoundCommitByMatch) {
        true => explain(history, it, violations) + &HEARTBEAT_COMMIT.to_string(),
        false => explain(history, it, violations),
    });
    explained.or_else(|| blame::first_mistake(history, u32::MAX, Scope::Logs))
}

fn describe_stuck(played: &PlayedRun, run: &LabRun, history: &History, stuck: &Stuck) -> String {
    let noted = run
        .summary
        .warnings
        .iter()
        .find(|note| ["promise", "unexported"].contains(&&*note.kind));
    let noted = noted.map(|note| localized!("  The usual cause: {}", "  常见原因：{}", warning(note).text));
    let last_resort = || match stuck.has_leader && !run.has_clients {
        true => blame::checklist(&[KEEPS_TERM]),
        false => blame::stuck_checklist(
            stuck,
            if run.is_tinykv { NOT_HANDED_OUT } else { NOT_APPLIED },
            Some(KEEPS_TERM),
        ),
    };
    let cause = noted.or_else(|| blame::stuck_evidence(played, history, stuck));
    stuck_headline(stuck) + &cause.unwrap_or_else(last_resort)
}

fn warning(note: &Note) -> Warning {
    let text = plain(&note.text);
    if let Some(text) = conventions::warning(&note.kind, &text) {
        let kind = note.kind.clone();
        return Warning { kind, text };
    }
    Warning {
        kind: note.kind.clone(),
        text: match text.split_once(' ') {
            Some((promised, actual)) if note.kind == "promise" => localized!(
                "Start returned index {promised} for a command that was then applied at index {actual}",
                "Start 为一条命令返回了索引 {promised}，但它后来在索引 {actual} 处被应用"
            ),
            _ => localized!(
                "gob neither sends nor saves the field {text}, because its name begins with a lowercase letter",
                "字段 {text} 以小写字母开头，gob 既不会发送也不会保存它"
            ),
        },
    }
}

fn guess_was_wrong() -> &'static str {
    crate::language::pick(
        "\n  After a snapshot in this run, entries were not at the indexes that Start had returned. Either the solution \
         computes its offset wrongly, or the guessed offset is wrong, so the picture shows no logs.",
        "\n  这次运行生成快照之后，条目的位置与 Start 返回的索引不符。可能是你的代码算错了偏移，也可能是猜测的 offset 不对，所以图中不显示日志。",
    )
}
