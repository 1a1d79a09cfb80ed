//! The names of a sequence diagram's lifelines, and the labels of its arrows and roles.
//!
//! An arrow's label has a *name* and often a *detail*. In "RequestVote, term 2", the name is "RequestVote" and the
//! detail is "term 2". They come from the first of these sources that applies:
//!
//! 1. If a trace doesn't record a message's outcome or entries, the label is only the message's name in the paper.
//! 2. An example's author can give a label in quotes, which replaces both parts and can contain fields like `{term}`.
//! 3. An author's label without quotes replaces only the name.
//! 4. Each kind of message has a default name and detail.
//!
//! The methods are on [`Subject`], which holds the diagram's contents, the open example and the display settings.

use playground_model::sequence::{Content, Message, Standing};
use playground_model::sequence_options::{fields_in, is_exact, unquoted};
use playground_model::{Actor, Layer, MessageKind, Role};
use playground_text::{Text, sequence as words, trace};

use super::Subject;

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
        let given = match actor {
            Actor::Client(client) => self.locale.names.of_client(client),
            Actor::Operator => self.example.and_then(|example| example.sequence.operator_label()),
            Actor::Server(_) | Actor::Cluster => None,
        };
        if let Some(label) = given {
            return label.to_owned();
        }
        let name = match actor {
            Actor::Client(_) if self.has_single_client(lifelines) => Some(words::client()),
            Actor::Client(client) => Some(words::numbered_client(client)),
            _ => actor.name(),
        };
        name.map(|name| self.localize(&name)).unwrap_or_default()
    }

    /// Whether the reader only ever sees one client. If the current caption chooses its own lifelines, other captions
    /// may show other clients, so the whole example must have only one.
    fn has_single_client(&self, lifelines: &[Actor]) -> bool {
        let clients = lifelines.iter().filter(|actor| matches!(actor, Actor::Client(_)));
        let caption_chooses_lifelines = self.look.is_some_and(|look| look.lifelines.is_some());
        let example_has_one_client = self.example.is_some_and(|example| example.cast.clients == 1);
        clients.count() == 1 && (!caption_chooses_lifelines || example_has_one_client)
    }

    /// A lifeline's name for a narrow column, where a numbered client becomes `C1` and the operator `ops`.
    pub(super) fn short_name_of(&self, actor: Actor, lifelines: &[Actor]) -> String {
        let name = self.name_of(actor, lifelines);
        match actor {
            Actor::Client(client) if name == self.localize(&words::numbered_client(client)) => {
                self.locale.names.client_in_short(client).into()
            }
            Actor::Operator if name == self.localize(&words::the_operator()) => {
                self.localize(&words::operator_in_short())
            }
            _ => name,
        }
    }

    /// Builds a message's label. `remark`, such as what the network did to the message, follows the detail after a
    /// comma. `status` says that the message is lost or still in flight, and goes in parentheses.
    pub(super) fn arrow_label(&self, message: &Message, remark: Option<Text>, status: Option<Text>) -> ArrowLabel {
        let kind = message.content.kind;
        let has_remarks = remark.is_some() || status.is_some();
        let (name, detail) = self.name_and_detail(message, has_remarks);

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

    /// Chooses the name and the detail from the sources in the module's comment.
    fn name_and_detail(&self, message: &Message, has_remarks: bool) -> (Text, Option<Text>) {
        let content = &message.content;
        let authors_name = self
            .example
            .and_then(|example| example.sequence.message_label(message.from, content.kind));
        let (name, detail) = self.default_name_and_detail(content, authors_name, has_remarks);
        if let Some(bare) = content.bare_name {
            return (trace::name(bare), None);
        }
        match authors_name {
            Some(label) if is_exact(label) => (trace::name(&self.fill_in_fields(unquoted(label), content)), None),
            Some(label) => (trace::name(label), detail),
            None => (name, detail),
        }
    }

    /// The default label of a message. If the author's name will replace the default one, the detail must give what
    /// the default name would have said, such as a reply's outcome.
    fn default_name_and_detail(
        &self,
        content: &Content,
        authors_name: Option<&str>,
        has_remarks: bool,
    ) -> (Text, Option<Text>) {
        use MessageKind as M;
        let payload = &content.subject;
        // If the paper's fields are printed below the label, they already include the term.
        let shows_term = self.layers.has(Layer::Terms) && !self.layers.has(Layer::Fields);
        let term = if shows_term { content.term } else { None };
        let commit = content
            .commit
            .filter(|&index| index > 0 && self.layers.has(Layer::Commits));
        let reply_detail = |outcome: Text| {
            let outcome = authors_name.is_some().then_some(outcome);
            outcome.into_iter().chain(payload.clone()).reduce(words::with_comma)
        };

        match content.kind {
            M::VoteRequest => (trace::name("RequestVote"), term.map(words::term)),
            M::PreVoteRequest => (trace::name("PreVote"), term.map(words::proposed_term)),
            // A vote with remarks may arrive during a later election, so say which term it belongs to.
            M::VoteGranted if has_remarks && authors_name.is_none() => (words::vote_granted(), term.map(words::term)),
            M::VoteGranted => (words::vote_granted(), reply_detail(words::granted())),
            M::VoteDenied => (words::vote_denied(), reply_detail(words::denied())),
            M::PreVoteGranted => (words::pre_vote_granted(), reply_detail(words::granted())),
            M::PreVoteDenied => (words::pre_vote_denied(), reply_detail(words::denied())),
            M::Entries(_) => (trace::name("AppendEntries"), payload.clone().map(words::in_brackets)),
            M::Heartbeat => (words::heartbeat(), commit.map(words::commit)),
            M::Accepted => (words::success(), payload.clone()),
            M::Rejected => (words::rejected(), reply_detail(words::rejected())),
            M::Snapshot => (trace::name("InstallSnapshot"), payload.clone()),
            M::SnapshotReceived => (words::received(), payload.clone()),
            M::TimeoutNow => (trace::name("TimeoutNow"), None),
            // These have no name of their own. Their content serves as the name unless the author supplies one.
            M::Request | M::Answer | M::RequestRejected => match authors_name {
                Some(_) => (trace::name(""), payload.clone()),
                None => (payload.clone().unwrap_or_else(|| trace::name("")), None),
            },
        }
    }

    /// Replaces each field in an author's label, such as `{term}`, with the message's value, or a dash if it has none.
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

    /// Labels a server with its role and, if terms are shown, its term.
    pub(super) fn standing_label(&self, Standing { role, term }: Standing) -> Text {
        let title = match role {
            Role::Follower => words::follower(),
            Role::PreCandidate => words::pre_candidate(),
            Role::Candidate => words::candidate(),
            Role::Leader => words::leader(),
            Role::Crashed => return words::down(),
            Role::Stopped => return words::stopped(),
        };
        if term > 0 && self.layers.has(Layer::Terms) {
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

/// Formats a message's fields, as in "term 2, voteGranted true". Returns `None` if none are known.
pub(super) fn fields_line(content: &Content) -> Option<String> {
    let values = field_values(content);
    let fields: Vec<String> = values
        .iter()
        .map(|(name, value)| format!("{name}\u{a0}{value}"))
        .collect();
    (!fields.is_empty()).then(|| fields.join(", "))
}

/// The name and value of each known field of a message. The names are from the Raft paper and are not translated.
/// A reply's `matchIndex` is our addition: in the paper's figure 2, only the leader has that variable.
fn field_values(content: &Content) -> Vec<(&'static str, String)> {
    use MessageKind as M;
    let number = |name, value: Option<u64>| value.map(|value| (name, value.to_string()));
    // If a trace gives only the message's name, its kind is a guess and its outcome is unknown.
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
