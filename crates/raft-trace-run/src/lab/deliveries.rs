//! Explains entries and snapshots that a server hands to its state machine in the wrong order, or with the wrong content.

use raft_trace_check::language::{Phrase, pick};
use raft_trace_check::localized;
use serde::Deserialize;

use super::explanation::{Explanation, Place};
use super::harm::Harm;
use super::journal::{Field, Write};
use super::lost_state;
use super::protocol::LabRun;
use crate::judge::timed;
use crate::protocol::short;
use crate::server::name;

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
    "the last applied index moves back, so entries are handed over again",
    "lastApplied 发生了回退，条目因此被再次交付",
);
const NOT_ADVANCED: Phrase = Phrase(
    "the last applied index is not advanced when an entry is handed over",
    "交付条目时没有推进 lastApplied",
);
const WRONG_INDEX: Phrase = Phrase(
    "an entry is stored or applied at a different index than the leader gave it; check how indexes map to the log's slice",
    "条目存放或应用的位置与 Leader 分配的索引不同；请检查索引与日志切片下标的换算",
);
const WRONG_SNAPSHOT: Phrase = Phrase(
    "a snapshot's data and its index are not kept, saved or restored together",
    "快照的数据和索引没有一起更新、保存或恢复",
);

/// An entry or a snapshot that a server has handed to its state machine, or the snapshot from which it has started.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Delivery {
    pub(super) kind: String,
    server: usize,
    us: u64,
    pub(super) index: i64,
    command: String,
    /// The index that `Start` has returned for the command, or 0.
    promised: i64,
    at: Vec<String>,
    /// Whether a snapshot has replaced later entries.
    is_outdated: bool,
}

/// Two servers have applied different commands. The cause is usually in the logs, which this does not look at.
pub(super) fn disagreement(harm: &Harm, run: &LabRun) -> Explanation {
    let index = harm.this.index;
    let found = Explanation {
        headline: localized!(
            "Two different commands are applied at index {index}",
            "索引 {index} 处应用了两条不同的命令"
        ),
        facts: deliveries(harm),
        ..Explanation::default()
    };
    let is_misplaced = |it: &&Delivery| it.promised != 0 && it.promised != it.index;
    match [&harm.this, &harm.other].into_iter().find(is_misplaced) {
        Some(delivery) => Explanation {
            places: vec![misplacement(run), delivery.place()],
            ..found
        }
        .with_causes(&[WRONG_INDEX], false),
        None => Explanation {
            places: vec![harm.this.place()],
            ..found
        },
    }
}

/// The change after which a log first had an entry at the wrong index. Other servers only copy that.
fn misplacement(run: &LabRun) -> Place {
    let writes = run.journal.all();
    let noticed = writes.iter().position(|it| it.kind == Field::Misplaced && it.new == 1);
    let change = noticed.and_then(|slot| {
        let is_change = |it: &&Write| it.server == writes[slot].server && it.kind == Field::Log && !it.at.is_empty();
        writes[..slot].iter().rfind(is_change)
    });
    let server = change.map_or(String::new(), |it| name(it.server));
    Place::of_write(
        localized!("{server}'s entries first got out of place", "{server} 的条目开始错位"),
        change,
    )
}

/// A gap or a repeat.
pub(super) fn disorder(harm: &Harm, run: &LabRun) -> Explanation {
    let (server, this, next) = (name(harm.server), harm.this.index, harm.other.index + 1);
    let channel = if run.is_tinykv { "CommittedEntries" } else { "applyCh" };
    let (headline, found) = match harm.kind.as_str() {
        "gap" => (
            localized!(
                "{server} skips an entry on {channel}",
                "{server} 在 {channel} 上跳过了条目"
            ),
            gap(harm, run),
        ),
        _ => (
            localized!(
                "{server} repeats an entry on {channel}",
                "{server} 在 {channel} 上重复交付了条目"
            ),
            repeat(harm, run),
        ),
    };
    Explanation {
        headline: localized!(
            "{headline}: it hands over entry {this} when {next} is next",
            "{headline}：应当交付条目 {next}，交付的却是 {this}"
        ),
        facts: deliveries(harm),
        ..found
    }
}

/// A snapshot whose data does not fit its index.
pub(super) fn damaged_snapshot(harm: &Harm, run: &LabRun) -> Explanation {
    let (server, index) = (name(harm.server), harm.this.index);
    let content = match harm.other.index {
        0 => localized!("its data is empty or damaged", "但数据为空或已损坏"),
        other => localized!("its data ends at entry {other}", "但数据只对应到条目 {other}"),
    };
    let handed = Place::new(localized!("{server} handed it over", "{server} 交付该快照"), &harm.at);
    let found = match run.journal.all().iter().rfind(|it| drops_snapshot(it)) {
        Some(write) if harm.other.index == 0 => explain(vec![dropped(write), handed], &[SNAPSHOT_NOT_SAVED], false),
        _ => explain(vec![handed], &[WRONG_SNAPSHOT], false),
    };
    Explanation {
        headline: localized!(
            "{server} hands over a snapshot with index {index}, but {content}",
            "{server} 交付了索引为 {index} 的快照，{content}"
        ),
        ..found
    }
}

fn gap(harm: &Harm, run: &LabRun) -> Explanation {
    let (this, before, journal) = (harm.this.place(), &harm.other, &run.journal);
    if harm.is_overtaken {
        let what = localized!(
            "{} handed over what it had skipped, too late,",
            "{} 事后才交付被跳过的内容",
            name(harm.server)
        );
        let cause = if harm.senders_differ { TWO_SENDERS } else { WRONG_ORDER };
        return explain(vec![Place::new(what, &harm.late_at), this], &[cause], true);
    }
    if before.is_outdated {
        let causes: &[Phrase] = if harm.senders_differ {
            &[OLD_SNAPSHOT, TWO_SENDERS]
        } else {
            &[OLD_SNAPSHOT]
        };
        return explain(vec![before.place(), this], causes, true);
    }
    let mut applied = journal
        .before(harm.server, harm.this.us)
        .filter(|it| it.kind == Field::Applied);
    let passed = applied.find(|it| (it.is_first || it.old <= before.index) && it.new > before.index);
    let is_restart = before.kind == "start" && before.us > 0;
    match passed {
        Some(write) if write.is_first && is_restart => lost_snapshot(harm, run),
        Some(write) if installs_snapshot(run, write) => explain(vec![moved(write), this], &[SNAPSHOT_NOT_SENT], true),
        Some(write) if before.kind == "snapshot" => {
            explain(vec![moved(write), this], &[SNAPSHOT_INDEX, ADVANCES_UNSENT], false)
        }
        Some(write) if is_restart && run.has_snapshots && before.index == 0 => {
            let lost = lost_snapshot(harm, run);
            match lost.is_certain {
                true => lost,
                false => explain(
                    vec![moved(write), this],
                    &[SNAPSHOT_NOT_SENT, SNAPSHOT_NOT_SAVED],
                    false,
                ),
            }
        }
        Some(write) if run.has_snapshots => {
            explain(vec![moved(write), this], &[SNAPSHOT_NOT_SENT, ADVANCES_UNSENT], false)
        }
        Some(write) => explain(vec![moved(write), this], &[ADVANCES_UNSENT], false),
        None if is_restart && run.has_snapshots => lost_snapshot(harm, run),
        None if run.has_snapshots => explain(vec![this], &[SNAPSHOT_NOT_SENT, ADVANCES_UNSENT, WRONG_INDEX], false),
        None => explain(vec![this], &[ADVANCES_UNSENT, WRONG_INDEX], false),
    }
}

/// After a restart, the Raft goes on from a later index than that of the snapshot on its disk.
fn lost_snapshot(harm: &Harm, run: &LabRun) -> Explanation {
    let (server, started) = (harm.server, &harm.other);
    let restored = lost_state::restoring(run, server);
    let is_earlier = |it: &&Write| it.server == server && it.us <= started.us && !it.is_first;
    let on_disk = run
        .journal
        .all()
        .iter()
        .filter(is_earlier)
        .rfind(|it| it.kind == Field::SavedSnapshot);
    match on_disk {
        Some(write) if drops_snapshot(write) => explain(vec![dropped(write), restored], &[SNAPSHOT_NOT_SAVED], true),
        _ if !run.has_snapshots || run.is_tinykv => explain(vec![restored, harm.this.place()], &[RESTART_INDEX], false),
        _ => {
            let cause = if started.index == 0 {
                SNAPSHOT_NOT_SAVED
            } else {
                WRONG_SNAPSHOT
            };
            let trimmed = run
                .journal
                .all()
                .iter()
                .filter(is_earlier)
                .rfind(|it| it.removes_entries());
            let trimmed = Place::of_write(
                localized!("{} last trimmed its log", "{} 最后一次截断日志", name(server)),
                trimmed,
            );
            explain(vec![restored, trimmed], &[RESTART_INDEX, cause], false)
        }
    }
}

fn repeat(harm: &Harm, run: &LabRun) -> Explanation {
    let (this, before) = (harm.this.place(), &harm.other);
    let applied = run
        .journal
        .before(harm.server, harm.this.us)
        .filter(|it| it.kind == Field::Applied);
    let fell = applied
        .clone()
        .find(|it| it.new < it.old && it.new <= harm.this.index && it.old >= harm.this.index);
    let has_reached = applied.clone().any(|it| it.new >= before.index);
    let is_known = applied.clone().next().is_some();
    match (before.kind.as_str(), fell) {
        (_, Some(write)) => explain(vec![moved(write), this], &[MOVES_BACK], true),
        ("start", _) => {
            let cause = if run.is_tinykv { IGNORES_APPLIED } else { RESTART_INDEX };
            explain(vec![lost_state::restoring(run, harm.server), this], &[cause], true)
        }
        ("snapshot", _) if is_known && !has_reached => explain(vec![before.place(), this], &[SNAPSHOT_INDEX], true),
        ("snapshot", _) if harm.senders_differ && is_known => explain(vec![before.place(), this], &[TWO_SENDERS], true),
        ("snapshot", _) if harm.senders_differ => {
            explain(vec![before.place(), this], &[TWO_SENDERS, SNAPSHOT_INDEX], false)
        }
        ("snapshot", _) => explain(vec![this, before.place()], &[SNAPSHOT_INDEX, WRONG_ORDER], false),
        _ if harm.senders_differ => explain(vec![this, before.place()], &[TWO_SENDERS, NOT_ADVANCED], false),
        // The last applied index is in order, so the bug is between it and the channel.
        _ if has_reached => explain(vec![this], &[], false),
        _ => explain(vec![this], &[NOT_ADVANCED], false),
    }
}

fn explain(places: Vec<Place>, causes: &[Phrase], is_certain: bool) -> Explanation {
    Explanation {
        places,
        ..Explanation::default()
    }
    .with_causes(causes, is_certain)
}

fn drops_snapshot(write: &Write) -> bool {
    write.kind == Field::SavedSnapshot && write.old > 0 && write.new == 0
}

fn installs_snapshot(run: &LabRun, write: &Write) -> bool {
    let frames = run.sources.frames(&write.at);
    frames
        .iter()
        .any(|it| it.function.ends_with("InstallSnapshot") || it.function == "handleSnapshot")
}

fn dropped(write: &Write) -> Place {
    let what = localized!(
        "{} saved its state without its snapshot",
        "{} 保存状态却没有带上快照",
        name(write.server)
    );
    Place::new(what, &write.at)
}

fn moved(write: &Write) -> Place {
    let Write { field, old, new, .. } = write;
    let server = name(write.server);
    Place::new(
        localized!(
            "{server} moved {field} from {old} to {new}",
            "{server} 把 {field} 从 {old} 改为 {new}"
        ),
        &write.at,
    )
}

impl Delivery {
    fn place(&self) -> Place {
        let (server, index) = (name(self.server), self.index);
        let what = match self.kind.as_str() {
            "snapshot" => localized!("{server} handed over the snapshot", "{server} 交付快照"),
            _ => localized!("{server} handed over entry {index}", "{server} 交付条目 {index}"),
        };
        Place::new(what, &self.at)
    }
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
        (delivery.us, what)
    };
    timed(&[line(&harm.other), line(&harm.this)])
}
