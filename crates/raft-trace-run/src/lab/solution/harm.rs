//! A harm is behavior of a student's Raft that the course's tests would reject, such as a panic or an entry that is
//! applied out of order. The Go program that runs the solution reports the first harm as JSON, which ends the run. This
//! module parses that report and turns it into text for the student.
//!
//! There are two courses: MIT's 6.5840 and TinyKV. In 6.5840, `Start` proposes a command and returns its future index,
//! and committed entries are sent on the channel `applyCh`. TinyKV returns them in a `Ready` instead.

use raft_trace_check::describe::plain;
use raft_trace_text::{deliveries, harm as texts, lab_setup};
use serde::Deserialize;

use super::place::{Focus, Place};
use super::source::Outline;
use crate::finding::timed;
use crate::protocol::short;
use crate::server::{Error, name};

/// The `promised` index of a command that did not come from a call to `Start`.
const NOT_PROMISED: i64 = 0;

/// Mirrors `Harm` in `go/host/protocol.go`.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Harm {
    pub(crate) kind: HarmKind,
    pub(crate) server: usize,
    /// The arguments for the headline, such as a panic's message. Their meaning depends on `kind`.
    details: Vec<String>,
    #[serde(rename = "at")]
    pub(crate) stack: Vec<String>,
    /// The wrong delivery, if the harm is to the state machine.
    #[serde(rename = "this")]
    pub(crate) offending: Delivery,
    /// The delivery that the offending one contradicts.
    #[serde(rename = "other")]
    pub(crate) earlier: Delivery,
    /// Whether the entry or snapshot that the server skipped reached the state machine later, out of order.
    pub(crate) is_overtaken: bool,
    /// The call stack of the late delivery, if `is_overtaken` is set.
    pub(crate) late_at: Vec<String>,
    /// Whether different goroutines sent the offending delivery and the late one (or else the earlier one).
    pub(crate) senders_differ: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum HarmKind {
    #[default]
    Panic,
    /// The solution exits the process.
    Exit,
    /// The solution is stuck in an endless loop.
    Loop,

    // The state machine.
    /// An entry is skipped.
    Gap,
    /// An entry is applied again, or without an index.
    Repeat,
    /// A snapshot's data is damaged or ends at the wrong index.
    Snapshot,
    /// Different commands are applied at the same index.
    Disagreement,

    // 6.5840's RPCs.
    /// An RPC cannot be encoded or decoded.
    Rpc,
    /// An RPC has no handler.
    Handler,
    /// An RPC is called under the wrong service name.
    Service,
    /// An RPC is called with a type that its handler does not take.
    Arguments,

    // TinyKV's `RawNode`.
    /// `NewRawNode` is not implemented yet.
    Unfinished,
    /// The node ignores the members in its storage.
    Members,
    /// `HasReady` stays true forever.
    Ready,
    /// The entries to save would leave a gap in the storage.
    Unstable,
    /// An applied entry differs from the one in the storage.
    Unsaved,
}

/// An entry or a snapshot that a server has handed to its state machine, or the snapshot from which it has started.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(crate) struct Delivery {
    pub(crate) kind: DeliveryKind,
    server: usize,
    /// The virtual time, in microseconds.
    pub(crate) us: u64,
    pub(crate) index: i64,
    command: String,
    /// The index that `Start` has returned for the command, or `NOT_PROMISED`.
    promised: i64,
    #[serde(rename = "at")]
    stack: Vec<String>,
    /// Whether a snapshot has replaced later entries.
    pub(crate) is_outdated: bool,
    /// Whether the next message on applyCh was flagged neither as an entry nor as a snapshot.
    pub(crate) is_followed_by_invalid: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DeliveryKind {
    #[default]
    Entry,
    Snapshot,
    Start,
}

impl Harm {
    /// Returns an error if the harm is a panic that may be the test harness's fault: either none of the student's code
    /// is on the stack, or the line relies on something that the student has added to one of the course's packages.
    pub(crate) fn as_error(&self, outline: &Outline) -> Option<Error> {
        if self.kind != HarmKind::Panic {
            return None;
        }
        let message = self.detail(0);
        let Some(position) = self.stack.first() else {
            return Some(Error(texts::wrong_signature(short(message))));
        };

        outline
            .depends_on_addition(position)
            .then(|| Error(lab_setup::needs_tester(plain(position), short(message))))
    }

    pub(crate) fn detail(&self, slot: usize) -> &str {
        self.details.get(slot).map_or("", String::as_str)
    }

    /// The report's first line, which says what went wrong.
    pub(crate) fn headline(&self, is_tinykv: bool) -> String {
        let server = name(self.server);
        let text = short(self.detail(0));
        let index = self.offending.index;
        let channel = if is_tinykv { "CommittedEntries" } else { "applyCh" };
        let out_of_order = |headline| deliveries::out_of_order(headline, index, self.earlier.index + 1);
        let detail = |slot| plain(self.detail(slot));
        match self.kind {
            HarmKind::Panic => texts::panics(server, text),
            HarmKind::Exit => texts::exits(server, text),
            HarmKind::Loop => texts::loops(server),
            HarmKind::Gap => out_of_order(deliveries::skips(server, channel)),
            HarmKind::Repeat if index <= 0 => out_of_order(deliveries::has_no_index(server, channel)),
            HarmKind::Repeat => out_of_order(deliveries::repeats(server, channel)),
            // Here, `earlier.index` is where the snapshot's data really ends, or 0 if the data is damaged.
            HarmKind::Snapshot => match self.earlier.index {
                0 => deliveries::damaged_snapshot(server, index, deliveries::data_damaged()),
                other => deliveries::damaged_snapshot(server, index, deliveries::data_ends_at(other)),
            },
            HarmKind::Disagreement => deliveries::disagreement(index),
            HarmKind::Rpc => texts::cannot_encode(server, text),
            HarmKind::Handler => texts::no_handler(server, text),
            HarmKind::Service => {
                let [called, expected] = [0, 1].map(detail);
                texts::wrong_service(server, called, expected)
            }
            HarmKind::Arguments => {
                let [method, passed_type, expected_type] = [0, 1, 2].map(detail);
                texts::wrong_arguments(server, passed_type, method, expected_type)
            }
            HarmKind::Unfinished => raft_trace_text::survey::no_raw_node().to_owned(),
            HarmKind::Members => texts::on_server(server, texts::ignores_conf_state()),
            HarmKind::Ready => texts::always_ready(server),
            HarmKind::Unstable => {
                let [first_to_save, last_saved] = [0, 1].map(detail);
                texts::gap_in_storage(server, first_to_save, last_saved)
            }
            HarmKind::Unsaved => texts::applies_unsaved(server, text),
        }
    }

    /// The two deliveries that contradict each other, as newline-terminated lines.
    pub(crate) fn deliveries(&self) -> String {
        timed(&[self.earlier.describe(), self.offending.describe()])
    }

    /// Where the server has stopped.
    pub(crate) fn place(&self) -> Place {
        Place::new(texts::stopped(name(self.server)), &self.stack).with_focus(Focus::Panic)
    }

    /// The index in a panic such as `index out of range [-2]` or `slice bounds out of range [:7]`.
    pub(crate) fn index_out_of_range(&self) -> Option<i64> {
        let (_, rest) = self.detail(0).split_once("out of range [")?;
        let index = rest.split([':', ']']).find(|part| !part.is_empty())?;
        // TinyKV's indexes are unsigned, so a negative one has wrapped around.
        index.parse().ok().or(index.parse().ok().map(u64::cast_signed))
    }
}

impl Delivery {
    /// All servers first start at time 0, so any later start follows a crash.
    pub(crate) fn is_restart(&self) -> bool {
        self.kind == DeliveryKind::Start && self.us > 0
    }

    /// Whether the entry is applied at another index than `Start` has returned for it.
    pub(crate) fn is_misplaced(&self) -> bool {
        self.promised != NOT_PROMISED && self.promised != self.index
    }

    pub(crate) fn place(&self) -> Place {
        let what = match self.kind {
            DeliveryKind::Snapshot => deliveries::handed_over_snapshot(name(self.server)),
            _ => deliveries::handed_over_entry(name(self.server), self.index),
        };
        Place::new(what, &self.stack)
    }

    /// The delivery's time in microseconds, and a sentence about it.
    fn describe(&self) -> (u64, String) {
        let server = name(self.server);
        let index = self.index;
        let command = match self.promised {
            NOT_PROMISED if self.command == "<nil>" => deliveries::no_command().to_owned(),
            NOT_PROMISED => short(&self.command),
            _ => format!("write {}", self.command),
        };
        let what = match self.kind {
            DeliveryKind::Start if index == 0 => deliveries::started_empty(&server),
            DeliveryKind::Start => deliveries::started_from(&server, index),
            DeliveryKind::Snapshot => deliveries::handed_over_up_to(&server, index),
            DeliveryKind::Entry => deliveries::applied(&server, index, &command),
        };
        (self.us, what)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_gives_its_index() {
        for (text, index) in [
            ("runtime error: index out of range [-2]", Some(-2)),
            ("runtime error: index out of range [5] with length 3", Some(5)),
            ("runtime error: slice bounds out of range [:7] with capacity 4", Some(7)),
            (
                "runtime error: slice bounds out of range [18446744073709551613:2]",
                Some(-3),
            ),
            ("runtime error: makeslice: len out of range", None),
        ] {
            let harm = Harm {
                details: vec![text.to_owned()],
                ..Harm::default()
            };
            assert_eq!(harm.index_out_of_range(), index, "{text}");
        }
    }
}
