//! What a solution has done that the course's tests would reject, and the explanation of a server that stops.

use std::collections::BTreeSet;

use raft_trace_check::describe::plain;
use raft_trace_check::language::Phrase;
use raft_trace_check::localized;
use serde::Deserialize;

use super::conventions;
use super::deliveries::Delivery;
use super::explanation::{Explanation, Focus, Place};
use super::journal::{Field, Write};
use super::lost_state;
use super::protocol::LabRun;
use super::source::Frame;
use crate::protocol::short;
use crate::server::{Error, name};

const NOT_ADVANCED: Phrase = Phrase(
    "Advance does not record everything that the Ready contained",
    "Advance 没有把 Ready 里已交付的内容全部记下来",
);
const STABLED_TOO_HIGH: Phrase = Phrase(
    "`stabled` is too high, or a snapshot is missing from the Ready",
    "`stabled` 偏大，或者 Ready 里漏掉了快照",
);
const STABLED_NOT_LOWERED: Phrase = Phrase(
    "`stabled` is not lowered when entries are overwritten",
    "覆盖条目时没有调低 `stabled`",
);

/// How many of the fields that a panicking line uses are traced back.
const INPUTS_MAX: usize = 3;

/// Mirrors `Harm` in `lab/host/protocol.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Harm {
    pub(super) kind: String,
    pub(super) server: usize,
    text: String,
    pub(super) at: Vec<String>,
    pub(super) this: Delivery,
    pub(super) other: Delivery,
    /// Where the skipped entry or snapshot was handed over after all.
    pub(super) late_at: Vec<String>,
    pub(super) is_overtaken: bool,
    pub(super) senders_differ: bool,
}

impl Harm {
    /// Whether it is a panic outside the solution's code.
    pub(super) fn is_ours(&self) -> bool {
        self.kind == "panic" && self.at.is_empty()
    }

    pub(super) fn involves_snapshot(&self) -> bool {
        self.other.kind == "snapshot"
    }

    /// Whether it is a panic over an index that comes from the commit index or the last applied one.
    pub(super) fn fails_to_read_committed(&self, run: &LabRun, at_us: u64) -> bool {
        let frames = run.sources.frames(&self.at);
        let is_input = |write: &Write| frames.iter().any(|it| it.inputs().contains(&write.name()));
        let mut indexes = [Field::Commit, Field::Applied]
            .into_iter()
            .filter_map(|kind| run.journal.last(self.server, at_us, kind));
        self.text.contains("out of range") && indexes.any(is_input)
    }

    pub(super) fn as_error(&self) -> Error {
        Error(localized!(
            "The solution cannot be tested, probably because a signature differs from the course's: {}",
            "无法测试，可能是某个函数的签名与课程要求的不同：{}",
            short(&self.text)
        ))
    }
}

/// A panic, an exit, an endless loop, or a TinyKV's `Ready` that cannot be carried out.
pub(super) fn stop(harm: &Harm, run: &LabRun, at_us: u64) -> Explanation {
    let (server, text) = (name(harm.server), short(&harm.text));
    let found = |place| Explanation {
        headline: crash_headline(&harm.kind, &server, &text),
        places: vec![place],
        ..Explanation::default()
    };
    let function = |name| {
        Place::new(
            localized!("{server} ran {name}", "{server} 执行 {name}"),
            &run.sources.function(&[name]),
        )
    };
    if let Some(headline) = conventions::headline(&harm.kind, &server, &plain(&harm.text)) {
        let place = match harm.at.is_empty() {
            true => function("newRaft"),
            false => Place::new(localized!("{server} did that", "{server} 这样做"), &harm.at),
        };
        return Explanation {
            headline,
            ..found(place)
        };
    }
    match harm.kind.as_str() {
        "ready" => found(function("Advance")).with_causes(&[NOT_ADVANCED], false),
        "unstable" => found(function("Ready")).with_causes(&[STABLED_TOO_HIGH], false),
        "unsaved" => {
            let cut = run
                .journal
                .before(harm.server, at_us)
                .find(|it| it.kind == Field::Log && it.removes_entries());
            let what = localized!("{server} last removed entries", "{server} 最后一次删除条目");
            found(Place::of_write(what, cut)).with_causes(&[STABLED_NOT_LOWERED], false)
        }
        _ => {
            let place = Place::new(localized!("{server} stopped", "{server} 停止运行"), &harm.at);
            let mut stopped = found(place.with_focus(Focus::Panic));
            stopped.places.extend(inputs(harm, run, at_us));
            stopped
        }
    }
}

/// Where the fields that the failing line depends on got their values. A bad index is often set long before its use.
fn inputs(harm: &Harm, run: &LabRun, at_us: u64) -> Vec<Place> {
    let frames = run.sources.frames(&harm.at);
    let names = frames
        .iter()
        .take(Focus::Panic.among(&frames) + 1)
        .rev()
        .flat_map(Frame::inputs);
    let is_index = |it: &&Write| match it.kind {
        Field::Term | Field::Vote | Field::Role => false,
        Field::Other => it.name() != "me" && !it.field.contains('['),
        _ => true,
    };
    let mut fields = BTreeSet::new();
    let latest = run
        .journal
        .before(harm.server, at_us)
        .filter(|it| fields.insert(&it.field));
    let mut writes: Vec<&Write> = latest.filter(is_index).collect();
    // Of a slice such as nextIndex, the element that fits the number in the panic's message comes first.
    let mut numbers = harm
        .text
        .split(|letter: char| !letter.is_ascii_digit() && letter != '-');
    let index: Option<i64> = numbers.find_map(|word| word.parse().ok());
    writes.sort_by_key(|it| index.map(|index| it.new.abs_diff(index).min(2)));
    let mut found: Vec<&Write> = Vec::new();
    for write in names.filter_map(|name| writes.iter().find(|it| it.name() == name)) {
        if found.iter().all(|known| known.field != write.field) {
            found.push(write);
        }
    }
    let place = |&write: &&Write| {
        let Write { field, old, new, .. } = write;
        let field = if write.is_log {
            format!("len({field})")
        } else {
            field.clone()
        };
        match write.at.is_empty() {
            true => lost_state::restoring(run, harm.server).named(localized!(
                "{field} has been {new} since the start",
                "{field} 自启动起一直是 {new}，初始化"
            )),
            false => Place::new(
                localized!(
                    "{field} last went from {old} to {new}",
                    "{field} 最后一次从 {old} 变为 {new}"
                ),
                &write.at,
            ),
        }
    };
    found.truncate(INPUTS_MAX);
    let mut places: Vec<Place> = found.iter().map(place).collect();
    // A leader should have reset these when it was elected.
    let role = run.journal.last(harm.server, at_us, Field::Role);
    let is_stale = |it: &&&Write| {
        matches!(it.kind, Field::Next | Field::Match) && !it.is_first && role.is_some_and(|role| it.us < role.us)
    };
    places.extend(found.iter().find(is_stale).map(|Write { field, .. }| {
        Place::of_write(
            localized!(
                "{field} was not reset when the role last changed",
                "{field} 未被重置；最后一次改变角色"
            ),
            role,
        )
    }));
    places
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
            "On {server}, HasReady stays true forever",
            "{server} 的 HasReady 一直为 true"
        ),
        ("unstable", Some((first, last))) => localized!(
            "{server} asks to save entry {first}, but its storage ends at {last}",
            "{server} 要求保存条目 {first}，但存储里只到 {last}"
        ),
        ("unsaved", _) => localized!(
            "{server} applies entry {text}, but its storage has a different one there",
            "{server} 应用了条目 {text}，但存储里该位置是另一个条目"
        ),
        _ => localized!("{server} panics: {text}", "{server} 发生 panic：{text}"),
    }
}
