//! Names the cause of a finding, from the trace and from what only a run reveals: saves, timers and replies.

use raft_core::Rule;
use raft_trace_check::internal::{self, Reach, Scope, cause_text, conclusion, names, step_line};
use raft_trace_check::language::{Phrase, shown};
use raft_trace_check::{Cause, History, Mistake, Role, ServerId, State, Violation, localized};

use crate::clients::Contradiction;
use crate::judge::timed;
use crate::recovery::Stuck;
use crate::server::name;
use crate::stall::{self, Evidence, Exchange};
use crate::world::PlayedRun;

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
const NOT_ANSWERED: Phrase = Phrase(
    "a server does not reply to a committed write",
    "写入提交后，节点没有回复客户端",
);
const POSTPONED: Phrase = Phrase(
    "a server resets its election timer when it refuses a vote, so candidates that cannot win keep \
                         the others from running. Reset it only when granting a vote",
    "节点拒绝投票时也重置了选举计时器，于是赢不了的 Candidate 让其他节点一直无法参选。应当只在投出选票时重置",
);

/// Corrects the report of a violation if the program loses its state because it never saves anything.
pub(crate) fn violation(played: &PlayedRun, violation: &Violation, report: String) -> String {
    match violation.rule {
        Some(rule @ (Rule::PersistVote | Rule::PersistBeforeAcknowledge)) if never_saves(played) => report.replace(
            &listed(&[cause_text(&Cause::of(rule))], false),
            &listed(&[NEVER_SAVES], true),
        ),
        _ => report,
    }
}

pub(crate) fn wrong_reply(played: &PlayedRun, history: &History, wrong: &Contradiction) -> String {
    let immediate = wrong.origin.filter(|origin| origin.is_immediate);
    if wrong.has_immediate_write {
        return listed(&[EARLY_WRITE], true);
    }
    match immediate.map(|origin| origin.role) {
        Some(Some(Role::Follower | Role::Candidate)) => listed(&[FOLLOWER_READS], true),
        Some(Some(Role::Leader)) => listed(&[UNCONFIRMED_READ], true),
        Some(_) => listed(&[FOLLOWER_READS, UNCONFIRMED_READ], false),
        None => {
            let until = history.position_at(wrong.at_us) as u32;
            let can_lose_writes = |it: &Mistake| !matches!(it.reach, Reach::SecondVote(_));
            if let Some(mistake) =
                internal::find_mistake(history, &names(history), until, Scope::Logs, &can_lose_writes)
            {
                return describe_mistake(history, &mistake);
            }
            let mut causes = vec![EARLY_WRITE, UNCONFIRMED_READ, WRONG_REQUEST, WRONG_APPLY];
            causes.extend(never_saves(played).then_some(NEVER_SAVES));
            checklist(&causes)
        }
    }
}

pub(crate) fn stuck(played: &PlayedRun, history: &History, stuck: &Stuck) -> String {
    if let Some((at_us, server)) = played.habits.postponed.filter(|_| stuck.is_postponed) {
        let what = localized!(
            "{} refused a vote and postponed its `wake`",
            "{} 拒绝投票，却推迟了自己的 `wake`",
            name(server)
        );
        return timed(&[(at_us, what)]) + &listed(&[POSTPONED], true);
    }
    let stall = Stall::of(played, history, stuck);
    let exchange = stall.exchange.as_ref().map(|it| it.describe(history));
    let cause = match (&stall.mistake, &stall.evidence) {
        (Some(mistake), _) => describe_mistake(history, mistake),
        (_, Some(evidence)) => {
            step_line(history, evidence.event, &evidence.what) + "\n" + &listed(&evidence.causes, true)
        }
        _ if never_saves(played) => listed(&[NEVER_SAVES], false),
        _ if exchange.is_some() => String::new(),
        _ => stuck_checklist(stuck),
    };
    (exchange.unwrap_or_default() + &cause).trim_end().to_owned()
}

/// What the trace shows of why a cluster does not recover.
pub(crate) struct Stall {
    /// A mistake whose effect has lasted until the end.
    pub(crate) mistake: Option<Mistake>,
    pub(crate) evidence: Option<Evidence>,
    pub(crate) exchange: Option<Exchange>,
}

impl Stall {
    pub(crate) fn of(played: &PlayedRun, history: &History, stuck: &Stuck) -> Stall {
        let (healed_us, timeout_us) = (played.healed_us, played.timeout_us);
        let evidence = match stuck.has_leader {
            true => stall::without_progress(history),
            false => {
                stall::stuck_candidate(history, healed_us).or_else(|| stall::lockstep(history, healed_us, timeout_us))
            }
        };
        // The last check can happen to fall between two elections.
        let evidence = evidence.or_else(|| stall::without_leader(history, healed_us, timeout_us));
        let end = history.state(history.events().len());
        let is_cause = |mistake: &Mistake| has_lasted(history, &end, mistake, healed_us, stuck.has_leader);
        let suspect = evidence.as_ref().map(|it| history.events()[it.event].server);
        let lagging = stuck.lagging.map(|server| ServerId(server as u16));
        Stall {
            mistake: internal::find_mistake(history, &names(history), u32::MAX, Scope::Everything, &is_cause),
            exchange: Exchange::find(history, healed_us, lagging.or(suspect)),
            evidence,
        }
    }

    /// Why servers flood the network.
    pub(crate) fn of_flood(played: &PlayedRun, history: &History) -> Stall {
        Stall {
            mistake: None,
            evidence: stall::without_progress(history),
            exchange: Exchange::find(history, played.healed_us, None),
        }
    }
}

/// Whether a mistake can be what keeps the cluster from recovering.
fn has_lasted(history: &History, end: &State, mistake: &Mistake, healed_us: u64, has_leader: bool) -> bool {
    let happened = history.events()[mistake.event as usize];
    let (server, is_recent) = (end.server(happened.server), happened.at_us >= healed_us);
    match &mistake.reach {
        Reach::SecondVote(_) => false,
        Reach::Refusals => is_recent && !has_leader,
        Reach::Leadership(term) => server.term == Some(*term) || is_recent && !has_leader,
        Reach::Entries(reached) => {
            let leader = end.servers().iter().find(|it| it.role == Role::Leader);
            let mut entries = leader.into_iter().flat_map(|it| it.log.iter_from(*reached.start()));
            let lacks = |index, entry| {
                index > server.log.base() && server.log.get(index).is_none_or(|own| !history.are_same(own, entry))
            };
            has_leader && entries.any(|(index, entry)| reached.contains(&index) && lacks(index, entry))
        }
    }
}

/// For a cluster in which no exchange repeats.
fn stuck_checklist(stuck: &Stuck) -> String {
    checklist(match (stuck.shows_roles, stuck.has_leader) {
        (false, _) => &[
            Phrase("a server ignores the clients' requests", "节点没有处理客户端的请求"),
            NOT_ANSWERED,
            Phrase("no leader is elected", "没有选出 Leader"),
        ],
        (_, true) => &[
            Phrase("a leader does not resend lost entries", "Leader 没有重发丢失的条目"),
            Phrase(
                "a leader does not advance its commit index, or followers do not adopt it",
                "Leader 没有推进提交位置，或者 Follower 没有跟进",
            ),
            NOT_ANSWERED,
        ],
        (_, false) => &[
            Phrase("election timeouts are not randomized", "选举超时没有随机化"),
            Phrase("a timer is not reset", "某个计时器没有重置"),
            Phrase("votes are not granted or not counted", "节点不投票，或者选票没有被计入"),
            Phrase("an old leader never steps down", "旧 Leader 始终不退位"),
        ],
    })
}

/// The line of a mistake, followed by its causes.
fn describe_mistake(history: &History, mistake: &Mistake) -> String {
    let causes: Vec<String> = mistake.causes.iter().map(cause_text).collect();
    step_line(history, mistake.event as usize, &shown(&mistake.what)) + "\n" + &listed(&causes, true)
}

fn never_saves(played: &PlayedRun) -> bool {
    played.counts.crashes > 0 && !played.habits.has_saved
}

/// Common bugs, for a failure whose cause the run does not show.
fn checklist(bugs: &[Phrase]) -> String {
    let heading = localized!(
        "  The trace does not show the cause. Check for these common bugs:",
        "  从事件记录里看不出原因。可以先排查这些常见错误："
    );
    bugs.iter().fold(heading, |text, bug| format!("{text}\n    - {bug}"))
}

pub(crate) fn listed(causes: &[impl ToString], shows_mistake: bool) -> String {
    let causes: Vec<String> = causes.iter().map(ToString::to_string).collect();
    conclusion(&causes, shows_mistake).unwrap_or_default()
}
