//! Puts into words what a solution has done that the course's tests would reject.

use serde::Deserialize;

use super::conventions;
use super::protocol::LabRun;
use crate::describe::plain;
use crate::language::{Phrase, pick};
use crate::localized;
use crate::run::blame::{checklist, listed};
use crate::run::judge::timed;
use crate::run::protocol::short;
use crate::run::server::{Error, name};

const TWO_SENDERS: Phrase = Phrase(
    "two goroutines send on applyCh, so one can overtake the other. Let a single goroutine send all entries and snapshots",
    "有两个 goroutine 都在向 applyCh 发送，后发的可能先到。应当只用一个 goroutine 发送所有条目和快照",
);
const WRONG_ORDER: Phrase = Phrase(
    "entries are handed over before the snapshot or the entries that precede them",
    "条目被提前交付，排在了它前面的快照或条目之前",
);
const SNAPSHOT_NOT_SAVED: Phrase = Phrase(
    "the log was trimmed, but the disk has no snapshot. Every call to Save must pass the current snapshot, also after a restart",
    "日志已被截断，磁盘上却没有快照。每次调用 Save 都必须带上当前快照，重启之后也是如此",
);
const RESTART_INDEX: Phrase = Phrase(
    "after a restart, the last applied index does not begin at the index of the saved snapshot, or at 0 without one",
    "重启后，lastApplied 没有从已保存快照的索引开始（没有快照时应从 0 开始）",
);
const IGNORES_APPLIED: Phrase = Phrase(
    "after a restart, the applied index does not begin at Config.Applied",
    "重启后，applied 没有从 Config.Applied 开始",
);
const SNAPSHOT_INDEX: Phrase = Phrase(
    "after a snapshot is installed, the last applied index is not that of the snapshot",
    "安装快照之后，lastApplied 与快照的索引不一致",
);
const OLD_SNAPSHOT: Phrase = Phrase(
    "a snapshot is handed over although later entries have already been applied",
    "更靠后的条目已经应用，却又交付了一个较旧的快照",
);
const ADVANCES_UNSENT: Phrase = Phrase(
    "the last applied index advances past entries that were not handed over, for example because the commit index is read \
     again after unlocking",
    "lastApplied 越过了尚未交付的条目，例如解锁之后又重新读取了 commitIndex",
);
const SNAPSHOT_NOT_SENT: Phrase = Phrase(
    "a follower installs a snapshot without handing it over first",
    "Follower 安装了快照，却没有先把它交付给状态机",
);
const MOVES_BACK: Phrase = Phrase(
    "the last applied index is not advanced after an entry is handed over, or it moves back",
    "交付条目之后没有推进 lastApplied，或者 lastApplied 发生了回退",
);
const WRONG_INDEX: Phrase = Phrase(
    "an entry is stored or applied at a different index than the leader gave it; check how indexes map to the log's slice",
    "条目存放或应用的位置与 Leader 分配的索引不同；请检查索引与日志切片下标的换算",
);
const WRONG_SNAPSHOT: Phrase = Phrase(
    "a snapshot's data and its index are not kept, saved or restored together",
    "快照的数据和索引没有一起更新、保存或恢复",
);
const DISAGREEMENTS: [Phrase; 4] = [
    Phrase(
        "a leader commits an entry from an earlier term by counting replicas (figure 8)",
        "Leader 靠统计副本数提交了之前任期的条目（图 8）",
    ),
    Phrase(
        "a server votes for a candidate whose log is behind",
        "节点投票给了日志落后的 Candidate",
    ),
    Phrase(
        "a follower removes entries that do not conflict, or commits entries that the request has not confirmed",
        "Follower 删除了并不冲突的条目，或者提交了请求没有确认过的条目",
    ),
    Phrase(
        "the log is not saved before the server replies",
        "节点回复之前没有持久化日志",
    ),
];

/// Mirrors `Harm` in `lab/host/protocol.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Harm {
    pub(super) kind: String,
    pub(super) server: usize,
    text: String,
    at: Vec<String>,
    this: Delivery,
    other: Delivery,
    is_overtaken: bool,
    senders_differ: bool,
}

/// An entry or a snapshot that a server has handed to its state machine, or the snapshot from which it has started.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Delivery {
    kind: String,
    server: usize,
    us: u64,
    index: i64,
    command: String,
    /// The index that `Start` has returned for the command, or 0.
    promised: i64,
    at: Vec<String>,
    /// Whether a snapshot has replaced later entries.
    is_outdated: bool,
}

impl Harm {
    /// Whether it is a panic outside the solution's code.
    pub(super) fn is_ours(&self) -> bool {
        self.kind == "panic" && self.at.is_empty()
    }

    pub(super) fn as_error(&self) -> Error {
        Error(localized!(
            "The solution cannot be tested, probably because a signature differs from the course's: {}",
            "无法测试，可能是某个函数的签名与课程要求的不同：{}",
            short(&self.text)
        ))
    }
}

/// `earlier` is what the logs show of a cause.
pub(super) fn describe(harm: &Harm, run: &LabRun, earlier: Option<String>) -> String {
    let (server, text) = (name(harm.server), short(&harm.text));
    let (this, other) = (harm.this.index, harm.other.index);
    let channel = if run.is_tinykv { "CommittedEntries" } else { "applyCh" };
    let headline = match harm.kind.as_str() {
        "disagreement" => {
            let headline = localized!(
                "Two different commands are applied at index {this}",
                "索引 {this} 处应用了两条不同的命令"
            );
            let cause = earlier
                .or_else(|| misplaced(harm))
                .unwrap_or_else(|| checklist(&DISAGREEMENTS));
            return format!("{headline}\n{}{cause}", deliveries(harm));
        }
        "gap" | "repeat" => {
            let headline = match harm.kind.as_str() {
                "gap" => localized!(
                    "{server} skips an entry on {channel}",
                    "{server} 在 {channel} 上跳过了条目"
                ),
                _ => localized!(
                    "{server} repeats an entry on {channel}",
                    "{server} 在 {channel} 上重复交付了条目"
                ),
            };
            let headline = localized!(
                "{headline}: it hands over entry {this} when {} is next",
                "{headline}：应当交付条目 {}，交付的却是 {this}",
                other + 1
            );
            return format!("{headline}\n{}{}", deliveries(harm), order_cause(harm, run));
        }
        "snapshot" => {
            let content = match other {
                0 => localized!("its data is empty or damaged", "但数据为空或已损坏"),
                _ => localized!("its data ends at entry {other}", "但数据只对应到条目 {other}"),
            };
            return localized!(
                "{server} hands over a snapshot with index {this}, but {content}{}\n{}",
                "{server} 交付了索引为 {this} 的快照，{content}{}\n{}",
                stack(&harm.at),
                listed(&[WRONG_SNAPSHOT], false)
            );
        }
        kind => conventions::headline(kind, &server, &plain(&harm.text))
            .unwrap_or_else(|| crash_headline(kind, &server, &text)),
    };
    let earlier = earlier.map(|cause| {
        localized!(
            "\n\nEarlier in this run, a rule was broken, which may be why:\n{cause}",
            "\n\n这次运行更早的时候违反过一条规则，可能与此有关：\n{cause}"
        )
    });
    headline + &stack(&harm.at) + &earlier.unwrap_or_default()
}

fn crash_headline(kind: &str, server: &str, text: &str) -> String {
    match (kind, text.split_once(' ')) {
        ("exit", _) => localized!("{server} exits: {text}", "{server} 退出了：{text}"),
        ("loop", _) => localized!(
            "{server} loops forever while it holds a lock",
            "{server} 持有锁时陷入了死循环"
        ),
        ("rpc", _) => localized!(
            "{server} cannot encode or decode the RPC {text}",
            "{server} 无法编码或解码 RPC {text}"
        ),
        ("handler", _) => localized!(
            "{server} has no RPC handler {text}. A handler is an exported method with two pointer arguments and no result",
            "{server} 没有 RPC 处理函数 {text}。处理函数必须是导出的方法，有两个指针参数，且没有返回值"
        ),
        ("ready", _) => localized!(
            "On {server}, HasReady stays true forever: Advance does not record everything that the Ready contained",
            "{server} 的 HasReady 一直为 true：Advance 没有把 Ready 里已交付的内容全部记下来"
        ),
        ("unstable", Some((first, last))) => localized!(
            "{server} asks to save entry {first}, but its storage ends at {last}: `stabled` is too high, or a snapshot is \
             missing from the Ready",
            "{server} 要求保存条目 {first}，但存储里只到 {last}：`stabled` 偏大，或者 Ready 里漏掉了快照"
        ),
        ("unsaved", _) => localized!(
            "{server} applies entry {text}, but its storage has a different one there: `stabled` is not lowered when \
             entries are overwritten",
            "{server} 应用了条目 {text}，但存储里该位置是另一个条目：覆盖条目时没有调低 `stabled`"
        ),
        _ => localized!("{server} panics: {text}", "{server} 发生 panic：{text}"),
    }
}

/// The cause of a gap or a repeat follows from what was handed over before and after it.
fn order_cause(harm: &Harm, run: &LabRun) -> String {
    let has_snapshots = run.has_snapshots;
    let (is_gap, before) = (harm.kind == "gap", &harm.other);
    let causes: &[Phrase] = match before.kind.as_str() {
        _ if harm.is_overtaken && harm.senders_differ => &[TWO_SENDERS],
        _ if harm.is_overtaken => &[WRONG_ORDER],
        "snapshot" if is_gap && before.is_outdated && harm.senders_differ => &[TWO_SENDERS, OLD_SNAPSHOT],
        "snapshot" if is_gap && before.is_outdated => &[OLD_SNAPSHOT],
        "snapshot" if !is_gap && harm.senders_differ => &[TWO_SENDERS, SNAPSHOT_INDEX],
        "snapshot" if !is_gap => &[SNAPSHOT_INDEX],
        "snapshot" => &[SNAPSHOT_INDEX, SNAPSHOT_NOT_SENT],
        "start" if !is_gap && run.is_tinykv => &[IGNORES_APPLIED],
        "start" if !is_gap => &[RESTART_INDEX],
        "start" if has_snapshots && before.index == 0 => &[SNAPSHOT_NOT_SAVED, SNAPSHOT_NOT_SENT],
        "start" if has_snapshots => &[RESTART_INDEX, WRONG_SNAPSHOT, SNAPSHOT_NOT_SENT],
        "start" if before.us > 0 => &[RESTART_INDEX, ADVANCES_UNSENT],
        _ if is_gap && has_snapshots => &[SNAPSHOT_NOT_SENT, ADVANCES_UNSENT],
        _ if is_gap => &[ADVANCES_UNSENT],
        _ if harm.senders_differ => &[TWO_SENDERS, MOVES_BACK],
        _ => &[MOVES_BACK],
    };
    listed(causes, harm.is_overtaken)
}

fn misplaced(harm: &Harm) -> Option<String> {
    let is_misplaced = |it: &Delivery| it.promised != 0 && it.promised != it.index;
    (is_misplaced(&harm.this) || is_misplaced(&harm.other)).then(|| listed(&[WRONG_INDEX], true))
}

fn deliveries(harm: &Harm) -> String {
    let line = |delivery: &Delivery| {
        let (server, index) = (name(delivery.server), delivery.index);
        let command = match delivery.promised {
            0 if delivery.command == "<nil>" => pick("no command", "空命令").to_owned(),
            0 => short(&delivery.command),
            _ => format!("write {}", delivery.command),
        };
        let what = match delivery.kind.as_str() {
            "start" if index == 0 => localized!("{server} started without a snapshot", "{server} 启动，没有快照"),
            "start" => localized!(
                "{server} started with a state machine that has everything up to entry {index}",
                "{server} 启动，状态机已包含截至条目 {index} 的内容"
            ),
            "snapshot" => localized!(
                "{server} handed over a snapshot up to entry {index}",
                "{server} 交付了截至条目 {index} 的快照"
            ),
            _ => localized!(
                "{server} applied entry {index}: {command}",
                "{server} 应用了条目 {index}：{command}"
            ),
        };
        let at = delivery
            .at
            .first()
            .map(|line| localized!(" ({})", "（{}）", plain(line)));
        (delivery.us, what + &at.unwrap_or_default())
    };
    timed(&[line(&harm.other), line(&harm.this)])
}

/// Positions in the solution's files, innermost first.
fn stack(lines: &[String]) -> String {
    let line = |line: &String| localized!("\n    at {}", "\n    位于 {}", plain(line));
    lines.iter().map(line).collect()
}
