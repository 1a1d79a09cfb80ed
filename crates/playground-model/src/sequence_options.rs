//! The options that a scenario's author can set for its sequence diagram, and their parsers.
//!
//! A *label* renames a lifeline or a kind of message. It has three forms:
//!
//! | label                                 | the arrow says                                      |
//! |---------------------------------------|-----------------------------------------------------|
//! | `AppendEntries = MsgApp`              | `MsgApp` and the usual details, such as the entries |
//! | `AppendEntries = "MsgApp"`            | only `MsgApp`                                       |
//! | `AppendEntries = MsgApp(term={term})` | only the label, with the message's term filled in   |
//!
//! The last two forms are called *exact*, because nothing is added to them.

use std::rc::Rc;

use playground_text::{Text, problems};
use raft_scenario::split_labels;
pub use raft_scenario::unquoted;
use serde::{Deserialize, Serialize};

use super::lifeline_names::{client_or_operator, parse_lifeline};
use super::table::Omissions;
use super::{Actor, Layers, MessageKind};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SequenceOptions {
    /// The simulated time at which the diagram begins.
    pub from_us: u64,
    /// Several steps can happen at `from_us`. This is the last one that the diagram leaves out.
    pub from_step: Option<u64>,
    /// The points after which the diagram begins anew, in order, as `(step, microseconds)`.
    pub breaks: Vec<(u64, u64)>,
    /// The lifelines to draw, from left to right. If empty, all are drawn.
    pub lifelines: Vec<Actor>,
    /// The servers and messages that the author hides.
    pub omissions: Omissions,
    /// Whether the operator acts in the story, and so has a lifeline from the start.
    pub has_operator: bool,
    /// The author's names for lifelines and kinds of messages. If one is renamed twice, the last label wins.
    pub labels: Vec<Label>,
    /// The notes that belong to no caption, in order.
    pub notes: Vec<Note>,
    /// Each caption's overrides, in the order of the captions.
    pub looks: Vec<StopLook>,
}

/// One caption's overrides of the options in the scenario's header. They also apply while playing up to the caption.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StopLook {
    /// The picture to show at this caption. The overrides below apply to that picture.
    pub picture: PictureKind,
    pub layers: Option<Layers>,
    pub lifelines: Option<Vec<Actor>>,
    pub omissions: Option<Omissions>,
}

/// One of the three views of a moment. The default is that of a caption, which has a choice only in a diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum PictureKind {
    #[default]
    Sequence,
    Ring,
    Logs,
}

/// An author's remark on one lifeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Note {
    pub step: u64,
    pub us: u64,
    pub actor: Actor,
    pub text: Rc<str>,
}

/// What is renamed, in lower case, and its new name.
pub type Label = (Rc<str>, Rc<str>);

/// What a label can rename, apart from clients: the kinds of messages, and the operator's lifeline.
const KINDS: [&str; 19] = [
    "RequestVote",
    "vote",
    "denial",
    "RequestPreVote",
    "PreVote",
    "PreVote denial",
    "AppendEntries",
    "entries",
    "heartbeat",
    "acknowledgement",
    "rejection",
    "snapshot",
    "snapshot acknowledgement",
    "TimeoutNow",
    "request",
    "answer",
    "refusal",
    "command",
    "operator",
];
const LABEL_LETTERS_MAX: usize = 80;

impl SequenceOptions {
    /// Parses a list such as `c1 = application, AppendEntries = MsgApp`.
    pub fn parse_labels(text: &str) -> Result<Vec<Label>, Text> {
        split_labels(text).map(parse_label).collect()
    }

    /// Parses a list such as `c1, S2, operator`. A server can also be given by its name in `names`.
    pub fn parse_lifelines(text: &str, names: &[impl AsRef<str>], servers_max: u64) -> Result<Vec<Actor>, Text> {
        let mut lifelines = Vec::new();
        for given in text.split_terminator([',', '，', '、']).map(str::trim) {
            match parse_lifeline(given, names, servers_max) {
                Some(actor) if !lifelines.contains(&actor) => lifelines.push(actor),
                _ => return Err(problems::bad_lifeline(given)),
            }
        }
        Ok(lifelines)
    }

    /// The author's name for the operator. The locale has the names of servers and clients.
    pub fn operator_label(&self) -> Option<&str> {
        self.label("operator").map(unquoted)
    }

    /// The author's label for a message, if any.
    ///
    /// A specific label overrides `AppendEntries`, which covers both entries and heartbeats. A refusal without its own
    /// label takes the positive reply's only if a field in it gives the outcome, because any other label may claim
    /// success. So `vote = Reply({voteGranted})` also applies to denials, but `vote = VoteGranted` does not.
    /// `PreVote` names both replies, so it applies to a denial unless it would hide the word "denied".
    pub fn message_label(&self, from: Actor, kind: MessageKind) -> Option<&str> {
        use MessageKind as M;
        let fallback = |word| self.label(word).filter(|label| shows_outcome(label));
        match kind {
            M::VoteRequest => self.label("requestvote"),
            M::VoteGranted => self.label("vote"),
            M::VoteDenied => self.label("denial").or(fallback("vote")),
            M::PreVoteRequest => self.label("requestprevote"),
            M::PreVoteGranted => self.label("prevote"),
            M::PreVoteDenied => {
                let of_both = self
                    .label("prevote")
                    .filter(|label| !is_exact(label) || shows_outcome(label));
                self.label("prevote denial").or(of_both)
            }
            M::Entries(_) => self.label("entries").or(self.label("appendentries")),
            M::Heartbeat => self.label("heartbeat").or(self.label("appendentries")),
            M::Accepted => self.label("acknowledgement"),
            M::Rejected => self.label("rejection").or(fallback("acknowledgement")),
            M::Snapshot => self.label("snapshot"),
            M::SnapshotReceived => self.label("snapshot acknowledgement"),
            M::TimeoutNow => self.label("timeoutnow"),
            M::Request if from == Actor::Operator => self.label("command"),
            M::Request => self.label("request"),
            M::Answer => self.label("answer"),
            M::RequestRejected => self.label("refusal").or(fallback("answer")),
        }
    }

    fn label(&self, renamed: &str) -> Option<&str> {
        let (_, label) = self.labels.iter().rfind(|(known, _)| &**known == renamed)?;
        Some(label)
    }
}

/// Parses one pair such as `c1 = application`.
fn parse_label(pair: &str) -> Result<Label, Text> {
    let unknown = || problems::bad_label(pair.trim(), &KINDS.join(", "));
    let (renamed, label) = pair.split_once(['=', '＝']).ok_or_else(unknown)?;
    let renamed = renamed.trim().to_lowercase();
    let label = label.trim();
    let is_known =
        client_or_operator(&renamed).is_some() || KINDS.iter().any(|kind| kind.eq_ignore_ascii_case(&renamed));
    if !is_known || !(1..=LABEL_LETTERS_MAX).contains(&label.chars().count()) {
        return Err(unknown());
    }
    check_fields(&renamed, label)?;
    Ok((renamed.into(), label.into()))
}

/// Whether the arrow shows only this label, without the usual details. True if the label is quoted or has fields.
pub fn is_exact(label: &str) -> bool {
    unquoted(label) != label || fields_in(label).next().is_some()
}

/// Whether a field in this label shows if the reply is a success or a refusal.
fn shows_outcome(label: &str) -> bool {
    fields_in(label).any(|name| ["success", "voteGranted", "content"].contains(&name))
}

/// The field names in a label: `term` and `success` for `Reply({term}, {success})`.
pub fn fields_in(label: &str) -> impl Iterator<Item = &str> {
    let names = label
        .split('{')
        .skip(1)
        .filter_map(|rest| Some(rest.split_once('}')?.0));
    names.filter(|name| !name.is_empty() && name.chars().all(|letter| letter.is_ascii_alphabetic() || letter == '_'))
}

/// Fails if a label names a field that its kind of message does not have.
fn check_fields(renamed: &str, label: &str) -> Result<(), Text> {
    // A lifeline has no fields, so braces in its label are plain text.
    if client_or_operator(renamed).is_some() {
        return Ok(());
    }
    let known = message_fields(renamed);
    match fields_in(label).find(|name| !known.contains(name)) {
        Some(name) => Err(problems::bad_field(name, &known.join(", "))),
        None => Ok(()),
    }
}

/// The fields that a label can use for a kind of message, given in lower case.
fn message_fields(kind: &str) -> Vec<&'static str> {
    const COMMON: &[&str] = &["term", "currentTerm"];
    let specific: &[&'static str] = match kind {
        "requestvote" | "requestprevote" => &["lastLogIndex", "lastLogTerm"],
        "vote" | "denial" | "prevote" | "prevote denial" => &["voteGranted"],
        "appendentries" | "entries" | "heartbeat" => {
            &["prevLogIndex", "prevLogTerm", "entries", "lastIndex", "leaderCommit"]
        }
        "acknowledgement" => &["success", "matchIndex"],
        "rejection" => &["success"],
        "snapshot" => &["lastIncludedIndex", "lastIncludedTerm"],
        "snapshot acknowledgement" | "timeoutnow" => &[],
        // Requests, answers and commands are not Raft messages, so they have no term.
        _ => return vec!["content"],
    };
    [COMMON, specific].concat()
}
