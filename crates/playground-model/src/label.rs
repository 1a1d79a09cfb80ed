//! Short labels for log entries and client requests, and their names in sentences.

mod cuts;
mod fitting;

use std::rc::Rc;

use playground_text::{Arg, Text, messages, picture, sequence, story, trace};
use raft_core::{Change, Configuration, Entry, Index, NodeId, Payload, ReadMode};
use raft_sim::{Command, FailedWrites, Operation, kv};

pub use fitting::{Labels, is_cut, value};

pub const NO_OP_LABEL: &str = "—";

/// `x=3`, `x=2→3`, a dash for a no-op, or the members.
pub fn entry(entry: &Entry<kv::Command>) -> Rc<str> {
    match &entry.payload {
        Payload::NoOp => NO_OP_LABEL.into(),
        Payload::Command(command) => write(&command.write),
        Payload::Configuration(configuration) => configuration_label(configuration).into(),
    }
}

/// Formats a configuration as `{1–3}`, as `{1–3}+{4}` with a learner, or as `{1–3}→{1,2,4}` in joint consensus.
fn configuration_label(configuration: &Configuration) -> String {
    let mut label = id_set_label(configuration.voters());
    if configuration.is_joint() {
        label = id_set_label(configuration.outgoing()) + "→" + &label;
    }
    if !configuration.learners().is_empty() {
        label = label + "+" + &id_set_label(configuration.learners());
    }
    label
}

/// Formats sorted IDs as a set, with three or more consecutive ones as a range: `{1,2,4–6}`.
fn id_set_label(members: &[NodeId]) -> String {
    // The label must be short, and the end must be visible: configurations often differ only in their last member.
    let runs = members.chunk_by(|one, next| one.0 + 1 == next.0);
    let runs = runs.map(|run| match run {
        [first, _, .., last] => format!("{}–{}", first.0, last.0),
        few => {
            let few: Vec<String> = few.iter().map(|id| id.0.to_string()).collect();
            few.join(",")
        }
    });
    format!("{{{}}}", runs.collect::<Vec<_>>().join(","))
}

/// `x=3`, or `x=2→3` for a compare-and-set. If the key must not exist yet, that takes words; see [`Conditional`].
pub fn write(write: &kv::Write) -> Rc<str> {
    match write {
        kv::Write::CompareAndSet {
            key,
            expected: Some(expected),
            value,
        } => format!("{key}={expected}→{value}").into(),
        _ => format!("{}={}", write.key(), write.value()).into(),
    }
}

/// What there is to say about a conditional write, besides its label.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Conditional {
    /// The write takes effect only if its key does not exist.
    IfUnset,
    /// The write has been applied, and its condition was false.
    Failed,
}

impl Conditional {
    pub fn of_entry(index: Index, entry: &Entry<kv::Command>, failed: &FailedWrites) -> Option<Conditional> {
        match &entry.payload {
            Payload::Command(_) if failed.contains(index, entry.term) => Some(Conditional::Failed),
            Payload::Command(command) => Conditional::of_write(&command.write),
            Payload::NoOp | Payload::Configuration(_) => None,
        }
    }

    pub fn of_write(write: &kv::Write) -> Option<Conditional> {
        matches!(write, kv::Write::CompareAndSet { expected: None, .. }).then_some(Conditional::IfUnset)
    }

    pub fn text(self) -> Text {
        match self {
            Conditional::IfUnset => picture::if_unset(),
            Conditional::Failed => picture::no_effect(),
        }
    }

    /// Adds the remark, if there is one, to a text about the write.
    pub fn added_to(conditional: Option<Conditional>, text: Text) -> Text {
        match conditional {
            Some(conditional) => sequence::in_parentheses(text, conditional.text()),
            None => text,
        }
    }
}

/// A write's label, or a read's key.
pub fn operation(operation: &Operation) -> Rc<str> {
    match operation {
        Operation::Write(written) => write(written),
        Operation::Read { key, .. } => (&**key).into(),
    }
}

/// Cuts a label short for a sentence. The lines about a request and its answer have it in full.
///
/// A write keeps its name in all sentences, whatever is written later. So instead of the part that tells it from the
/// others, a label that is cut gets a checksum.
pub fn brief(label: &str) -> Rc<str> {
    /// Counting bytes allows fewer Chinese characters, which are wider.
    const BYTES_MAX: usize = 64;
    if label.len() <= BYTES_MAX {
        return label.into();
    }
    let checksum = format!(" #{:06x}", crc32fast::hash(label.as_bytes()) >> 8);
    let cut = Labels::default().fit(label, |text| text.len() + checksum.len() <= BYTES_MAX);
    (cut + &checksum).into()
}

/// A read's label on the ring, which says how it is read.
pub fn read(key: &str, mode: ReadMode) -> Text {
    match mode {
        ReadMode::Local => picture::read_locally(key),
        ReadMode::Lease => picture::read_by_lease(key),
        ReadMode::ReadIndex => picture::read(key),
    }
}

/// A sentence such as "Client 1 asked S2 to write x=3".
pub fn request_text(client: u64, to: u64, operation: &Operation) -> Text {
    let label = self::operation(operation);
    match operation {
        Operation::Write(_) => story::client_asked_to_write(client, to, &label),
        Operation::Read { .. } => story::client_asked_to_read(client, to, &label),
    }
}

/// What an administrator asks of a leader, as in "S1 refused to remove S3".
pub fn request_to_leader(command: &Command) -> Option<Text> {
    match command {
        Command::ChangeMembers { change } | Command::ChangeMembersAt { change, .. } => Some(match change {
            Change::AddVoter(id) => story::add_voter(id.0),
            Change::AddLearner(id) => story::add_learner(id.0),
            Change::Remove(id) => story::remove_member(id.0),
            Change::Replace(configuration) => {
                story::replace_members(&configuration_label(&configuration.leave_joint()))
            }
        }),
        Command::TransferLeadership { to } | Command::TransferLeadershipAt { to, .. } => {
            Some(story::transfer_leadership(to.0))
        }
        _ => None,
    }
}

/// Formats a partition as `S1 S2 | S3`, with `separator` between the groups.
pub fn groups(groups: &[Vec<NodeId>], separator: &str) -> Text {
    fn joined(texts: impl Iterator<Item = Text>, separator: &str) -> Text {
        let all = texts.reduce(|first, next| story::side_by_side(first, separator, next));
        all.unwrap_or_else(|| trace::name(""))
    }
    let group = |group: &Vec<NodeId>| joined(group.iter().map(|id| story::server(id.0)), " ");
    joined(groups.iter().map(group), separator)
}

/// The index of the original entry, if the entry at `index` is a client's retry. `get` looks up an entry in the log.
pub fn original<'a>(index: Index, get: impl Fn(Index) -> Option<&'a Entry<kv::Command>>) -> Option<Index> {
    let request_at = |index| match &get(index)?.payload {
        Payload::Command(command) => Some((command.client, command.serial)),
        _ => None,
    };
    let (client, serial) = request_at(index)?;

    // A client's serial numbers only increase, so the search ends at its first entry with a lower one.
    let mut original = None;
    for earlier in (1..index.0).rev().map(Index).take_while(|&index| get(index).is_some()) {
        if let Some((earlier_client, earlier_serial)) = request_at(earlier)
            && earlier_client == client
        {
            if earlier_serial < serial {
                break;
            }
            // Prefer the oldest entry with the same serial. Failing that, a higher serial also shows that this entry is
            // a late copy.
            if earlier_serial == serial || original.is_none() {
                original = Some(earlier);
            }
        }
    }
    original
}

/// The name of an entry within a sentence.
pub fn entry_name(entry: &Entry<kv::Command>) -> Arg {
    match &entry.payload {
        Payload::NoOp => messages::no_op().into(),
        Payload::Command(command) => brief(&write(&command.write)).into(),
        Payload::Configuration(configuration) => messages::members(&configuration_label(configuration)).into(),
    }
}

/// The name of a range of entries within a sentence. `only` is the entry in a single-entry range, unless it has been
/// compacted.
pub fn entries_name(only: Option<&Entry<kv::Command>>, first: Index, last: Index) -> Arg {
    match only {
        _ if first < last => messages::entries(first.0, last.0).into(),
        Some(entry) => entry_name(entry),
        None => messages::entry(last.0).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_write_is_named_by_what_it_changes() {
        let set = |expected: Option<&str>| kv::Write::CompareAndSet {
            key: "x".into(),
            expected: expected.map(Into::into),
            value: "3".into(),
        };
        assert_eq!(&*write(&set(Some("2"))), "x=2→3");
        assert_eq!(&*write(&set(None)), "x=3");
    }

    #[test]
    fn only_a_long_label_is_cut_short() {
        assert_eq!(
            &*brief("/registry/coordination.k8s.io/leases/kube-system/kube-scheduler=node-2"),
            "…/leases/kube-system/kube-scheduler=node-2 #0c6453"
        );
        assert_eq!(&*brief("x=一二三四五六七八九十"), "x=一二三四五六七八九十");
    }

    #[test]
    fn groups_are_named_by_their_servers() {
        assert_eq!(
            groups(&[vec![NodeId(1), NodeId(2)], vec![NodeId(3)]], " | ").text(playground_text::Lang::En),
            "S1 S2 | S3"
        );
    }

    #[test]
    fn a_configuration_is_named_by_its_members() {
        let cluster = |ids: &[u64]| Configuration::new(ids.iter().copied().map(NodeId));
        let three = cluster(&[1, 2, 3]);
        assert_eq!(configuration_label(&three), "{1–3}");
        assert_eq!(configuration_label(&three.with_learner(NodeId(4))), "{1–3}+{4}");
        assert_eq!(configuration_label(&three.joint_with(&cluster(&[1, 5]))), "{1–3}→{1,5}");
        assert_eq!(configuration_label(&cluster(&[1, 2, 4, 5, 6, 8])), "{1,2,4–6,8}");
    }
}
