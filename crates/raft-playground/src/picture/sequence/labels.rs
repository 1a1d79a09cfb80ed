//! The names of a sequence diagram's lifelines, and the labels of its arrows and roles.
//!
//! An arrow's label has a *name*, such as "AppendEntries", and often a *detail*, such as the entries. An author can
//! replace the name, or give an exact label in quotes, which replaces both and can contain fields such as `{term}`.

use playground_text::{Text, sequence as words, trace};

use super::Subject;
use crate::model::sequence::{Content, Message, Standing};
use crate::model::sequence_options::{fields_in, is_exact, unquoted};
use crate::model::{Actor, Layers, MessageKind, Role};

/// An arrow's label, both `whole` and split into the two lines that are used where space is tight.
pub(super) struct ArrowLabel {
    pub(super) whole: String,
    pub(super) name: String,
    pub(super) detail: Option<String>,
}

impl Subject<'_> {
    pub(super) fn localize(&self, text: &Text) -> String {
        text.text(self.locale)
    }

    /// A lifeline's name. A client gets a number only if it could be confused with another.
    pub(super) fn name_of(&self, actor: Actor, lifelines: &[Actor]) -> String {
        if let Some(label) = self.example.and_then(|example| example.sequence.lifeline_label(actor)) {
            return label.to_owned();
        }
        let clients = lifelines.iter().filter(|other| matches!(other, Actor::Client(_)));
        // Other captions may show other clients.
        let has_own_lifelines = self.look.is_some_and(|look| look.lifelines.is_some());
        let is_unambiguous = !has_own_lifelines || self.example.is_some_and(|example| example.cast.clients == 1);
        let name = match actor {
            Actor::Client(_) if clients.count() == 1 && is_unambiguous => Some(words::client()),
            Actor::Client(client) => Some(words::numbered_client(client)),
            _ => actor.name(),
        };
        name.map(|name| self.localize(&name)).unwrap_or_default()
    }

    /// A lifeline's name for a narrow column, where a numbered client becomes `C1`.
    pub(super) fn short_name_of(&self, actor: Actor, lifelines: &[Actor]) -> String {
        let name = self.name_of(actor, lifelines);
        match actor {
            Actor::Client(client) if name == self.localize(&words::numbered_client(client)) => format!("C{client}"),
            _ => name,
        }
    }

    /// `remark` says what the network did to the message, and `status` that it is lost or still on its way.
    pub(super) fn arrow_label(&self, message: &Message, remark: Option<Text>, status: Option<Text>) -> ArrowLabel {
        let kind = message.content.kind;
        let is_late = remark.is_some() || status.is_some();
        let (name, detail) = self.name_and_detail(message, is_late);

        // The punctuation after the name depends on the detail, so choose it before the remarks are added.
        let join = punctuation_after_name(kind, detail.is_some());
        let remarks = message.is_duplicate.then(words::duplicate).into_iter().chain(remark);
        let detail = detail.into_iter().chain(remarks).reduce(words::with_comma);
        let (name, detail) = match status {
            Some(status) => add_status(kind, name, detail, status),
            None => (name, detail),
        };

        let whole = match &detail {
            Some(detail) => join(name.clone(), detail.clone()),
            None => name.clone(),
        };
        ArrowLabel {
            whole: self.localize(&whole),
            name: self.localize(&name),
            detail: detail.map(|detail| self.localize(&detail)),
        }
    }

    /// A trace's bare name overrides the author's label, which overrides the usual name.
    fn name_and_detail(&self, message: &Message, is_late: bool) -> (Text, Option<Text>) {
        let content = &message.content;
        let authors_name = self
            .example
            .and_then(|example| example.sequence.message_label(message.from, content.kind));
        let (name, detail) = self.usual_name_and_detail(content, authors_name, is_late);
        if let Some(bare) = content.bare_name {
            return (trace::name(bare), None);
        }
        match authors_name {
            Some(label) if is_exact(label) => (trace::name(&self.fill_in_fields(unquoted(label), content)), None),
            Some(label) => (trace::name(label), detail),
            None => (name, detail),
        }
    }

    /// The label for a kind of message. If the author's name will replace the usual one, the detail must also give what
    /// the usual name would have said, such as a reply's outcome.
    fn usual_name_and_detail(
        &self,
        content: &Content,
        authors_name: Option<&str>,
        is_late: bool,
    ) -> (Text, Option<Text>) {
        use MessageKind as M;
        let payload = &content.subject;
        let names_term = self.layers.has(Layers::TERMS) && !self.layers.has(Layers::FIELDS);
        let term = if names_term { content.term } else { None };
        let commit = content
            .commit
            .filter(|&index| index > 0 && self.layers.has(Layers::COMMITS));
        // The reason for a refusal already implies the outcome.
        let outcome = |outcome: Text| payload.clone().or(authors_name.and(Some(outcome)));

        match content.kind {
            M::VoteRequest => (trace::name("RequestVote"), term.map(words::term)),
            M::PreVoteRequest => (trace::name("PreVote"), term.map(words::proposed_term)),
            // By the time a late vote arrives, there may be another election.
            M::VoteGranted if is_late && authors_name.is_none() => (words::vote_granted(), term.map(words::term)),
            M::VoteGranted => (words::vote_granted(), outcome(words::granted())),
            M::VoteDenied => (words::vote_denied(), outcome(words::denied())),
            M::PreVoteGranted => (words::pre_vote_granted(), outcome(words::granted())),
            M::PreVoteDenied => (words::pre_vote_denied(), outcome(words::denied())),
            M::Entries(_) => (trace::name("AppendEntries"), payload.clone().map(words::in_brackets)),
            M::Heartbeat => (words::heartbeat(), commit.map(words::commit)),
            M::Accepted => (words::success(), payload.clone()),
            M::Rejected => (words::rejected(), outcome(words::rejected())),
            M::Snapshot => (trace::name("InstallSnapshot"), payload.clone()),
            M::SnapshotReceived => (words::received(), payload.clone()),
            M::TimeoutNow => (trace::name("TimeoutNow"), None),
            M::Request | M::Answer | M::RequestRejected => match authors_name {
                Some(_) => (trace::name(""), payload.clone()),
                None => (payload.clone().unwrap_or_else(|| trace::name("")), None),
            },
        }
    }

    /// Replaces the fields in an author's label with the message's values.
    fn fill_in_fields(&self, label: &str, content: &Content) -> String {
        let payload = content.subject.as_ref().map(|text| self.localize(text));
        // A pre-vote asks about the term after its sender's.
        let is_pre_vote = content.kind == MessageKind::PreVoteRequest;
        let current_term = content.term.map(|term| term - u64::from(is_pre_vote));
        let mut values = field_values(content);
        values.extend(current_term.map(|term| ("currentTerm", term.to_string())));
        values.extend(content.last_index.map(|index| ("lastIndex", index.to_string())));
        values.extend(["entries", "content"].map(|name| (name, payload.clone().unwrap_or_default())));

        let mut text = label.to_owned();
        for name in fields_in(label) {
            let field = values.iter().find(|(known, _)| *known == name);
            text = text.replace(&format!("{{{name}}}"), field.map_or("–", |(_, value)| value));
        }
        text
    }

    pub(super) fn standing_label(&self, Standing { role, term }: Standing) -> Text {
        let title = match role {
            Role::Follower => words::follower(),
            Role::PreCandidate => words::pre_candidate(),
            Role::Candidate => words::candidate(),
            Role::Leader => words::leader(),
            Role::Crashed => return words::down(),
        };
        if term > 0 && self.layers.has(Layers::TERMS) {
            words::with_comma(title, words::term(term))
        } else {
            title
        }
    }
}

/// The function that joins an arrow's name to the rest of its label.
fn punctuation_after_name(kind: MessageKind, has_detail: bool) -> fn(Text, Text) -> Text {
    use MessageKind as M;
    if !has_detail {
        return words::with_comma;
    }
    match kind {
        M::Entries(_) | M::Snapshot | M::PreVoteRequest => words::with_space,
        M::VoteRequest | M::Heartbeat => words::with_comma,
        _ => words::with_colon,
    }
}

/// Adds a status in parentheses to the detail, or else to the name. Returns the name and the detail.
fn add_status(kind: MessageKind, name: Text, detail: Option<Text>, status: Text) -> (Text, Option<Text>) {
    // After a reply's content, the status would seem to be part of it.
    let reports_outcome = kind.is_refusal() || kind == MessageKind::Accepted;
    match detail {
        Some(detail) if !reports_outcome => (name, Some(words::in_parentheses(detail, status))),
        detail => (words::in_parentheses(name, status), detail),
    }
}

/// The paper's fields, as a line of text.
pub(super) fn fields_line(content: &Content) -> Option<String> {
    let values = field_values(content);
    let fields: Vec<String> = values
        .iter()
        .map(|(name, value)| format!("{name}\u{a0}{value}"))
        .collect();
    (!fields.is_empty()).then(|| fields.join(", "))
}

/// The paper's fields, by their names in its figure 2, which are not translated.
fn field_values(content: &Content) -> Vec<(&'static str, String)> {
    use MessageKind as M;
    let number = |name, value: Option<u64>| value.map(|value| (name, value.to_string()));
    let flag = |name, value: bool| content.bare_name.is_none().then(|| (name, value.to_string()));
    let position =
        |[index, term]: [&'static str; 2]| vec![number(index, content.index), number(term, content.index_term)];
    let specific_fields = match content.kind {
        M::VoteRequest | M::PreVoteRequest => position(["lastLogIndex", "lastLogTerm"]),
        M::VoteGranted | M::PreVoteGranted => vec![flag("voteGranted", true)],
        M::VoteDenied | M::PreVoteDenied => vec![flag("voteGranted", false)],
        M::Heartbeat | M::Entries(_) => [
            position(["prevLogIndex", "prevLogTerm"]),
            vec![number("leaderCommit", content.commit)],
        ]
        .concat(),
        M::Accepted => vec![flag("success", true), number("matchIndex", content.index)],
        M::Rejected => vec![flag("success", false)],
        M::Snapshot => position(["lastIncludedIndex", "lastIncludedTerm"]),
        M::SnapshotReceived | M::TimeoutNow | M::Request | M::Answer | M::RequestRejected => Vec::new(),
    };
    std::iter::once(number("term", content.term))
        .chain(specific_fields)
        .flatten()
        .collect()
}
