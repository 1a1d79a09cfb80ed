//! A claim is a text from the page in a form that tests can check: its kind, its arguments and its subject.

use playground_session::model::details::{Field, FieldName};
use playground_text::{Arg, Text};
use raft_core::{Index, NodeId, Position, Term};
use raft_sim::ClientId;

use super::cluster::Count;

/// A text's topic and name.
pub(super) type Kind = (&'static str, &'static str);

/// Takes the place of the topic in the kind of an inspector's row. The name is the name of the row's label.
pub(super) const ROW: &str = "row";

/// The server, client or entry that a text is shown next to, and may refer to as “it”. Fields that do not apply are 0.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Subject {
    pub(super) server: NodeId,
    pub(super) client: u64,
    pub(super) entry: Position,
}

impl Subject {
    pub(super) fn server(server: u64) -> Subject {
        Subject {
            server: NodeId(server),
            ..Subject::default()
        }
    }
}

/// One text from the catalog, with its named arguments. The getters panic if an argument is missing or has another
/// type, because that is a mistake in the check.
#[derive(Clone, Debug)]
pub(super) struct Claim {
    pub(super) kind: Kind,
    pub(super) args: Vec<(&'static str, Arg)>,
    pub(super) subject: Subject,
    /// If the text is the label of a row, the values next to it.
    pub(super) values: Vec<Text>,
}

impl Claim {
    /// What a text claims by itself, without a subject.
    pub(super) fn of(text: &Text) -> Claim {
        Claim {
            kind: text.kind(),
            args: text.args(),
            subject: Subject::default(),
            values: Vec::new(),
        }
    }

    /// What a text and the texts inside it claim.
    pub(super) fn all_in(text: &Text, mut subject: Subject) -> Vec<Claim> {
        let outer = Claim {
            subject,
            ..Claim::of(text)
        };
        match outer.kind {
            // These quote a text from an earlier moment, which need not be true any more.
            ("headline", "news") | ("server", "in_earlier_term") => return vec![outer],
            ("picture", "according_to") => subject.server = server_in(outer.text("server")),
            _ => {}
        }
        let mut claims = Vec::new();
        for (_, arg) in &outer.args {
            if let Arg::Text(inner) = arg {
                claims.extend(Claim::all_in(inner, subject));
            }
        }
        claims.push(outer);
        claims
    }

    /// What a row in a server's inspector claims.
    pub(super) fn of_row(row: &Field, server: u64) -> Claim {
        let (name, args) = match &row.name {
            FieldName::Paper(name) => (*name, Vec::new()),
            FieldName::Words(label) => (label.name(), label.args()),
        };
        Claim {
            kind: (ROW, name),
            args,
            subject: Subject::server(server),
            values: row.values.clone(),
        }
    }

    /// A copy with another value for one argument.
    pub(super) fn with(&self, name: &str, value: impl Into<Arg>) -> Claim {
        let mut copy = self.clone();
        let found = copy.args.iter_mut().find(|(declared, _)| *declared == name);
        found.expect("the argument exists").1 = value.into();
        copy
    }

    pub(super) fn arg(&self, name: &str) -> &Arg {
        let found = self.args.iter().find(|(declared, _)| *declared == name);
        &found.unwrap_or_else(|| panic!("{self:?} has no {name}")).1
    }

    /// The server that the text calls “it”.
    pub(super) fn server(&self) -> NodeId {
        self.subject.server
    }

    pub(super) fn client(&self) -> ClientId {
        ClientId(self.subject.client)
    }

    pub(super) fn number(&self, name: &str) -> u64 {
        match self.arg(name) {
            Arg::Number(number) => *number,
            other => panic!("{other:?} is not a number"),
        }
    }

    /// The tally that the two named arguments give.
    pub(super) fn count(&self, agreeing: &str, needed: &str) -> Count {
        Count {
            agreeing: self.number(agreeing),
            needed: self.number(needed),
        }
    }

    pub(super) fn word(&self, name: &str) -> &str {
        match self.arg(name) {
            Arg::Word(word) => word,
            other => panic!("{other:?} is not a word"),
        }
    }

    pub(super) fn text(&self, name: &str) -> &Text {
        match self.arg(name) {
            Arg::Text(text) => text,
            other => panic!("{other:?} is not a text"),
        }
    }

    pub(super) fn list(&self, name: &str) -> &[Text] {
        match self.arg(name) {
            Arg::List(texts) => texts,
            other => panic!("{other:?} is not a list"),
        }
    }

    pub(super) fn ids(&self, name: &str) -> Vec<NodeId> {
        self.list(name).iter().map(server_in).collect()
    }

    pub(super) fn named_server(&self, name: &str) -> NodeId {
        server_in(self.text(name))
    }

    pub(super) fn named_client(&self, name: &str) -> ClientId {
        ClientId(Claim::of(self.text(name)).number("client"))
    }

    /// The server that acts in a line.
    pub(super) fn who(&self) -> NodeId {
        self.named_server("who")
    }

    /// The other server in a line.
    pub(super) fn whom(&self) -> NodeId {
        self.named_server("whom")
    }

    pub(super) fn id(&self, name: &str) -> NodeId {
        NodeId(self.number(name))
    }

    pub(super) fn term(&self, name: &str) -> Term {
        Term(self.number(name))
    }

    pub(super) fn index(&self, name: &str) -> Index {
        Index(self.number(name))
    }

    pub(super) fn leader(&self) -> NodeId {
        self.id("leader")
    }

    pub(super) fn write(&self) -> &str {
        self.word("write")
    }
}

fn server_in(name: &Text) -> NodeId {
    match name.args()[..] {
        [("server", Arg::Number(server))] => NodeId(server),
        _ => panic!("{name:?} is not a server"),
    }
}
