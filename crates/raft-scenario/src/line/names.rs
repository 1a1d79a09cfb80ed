//! Reads servers, clients, terms and indexes.
//!
//! A server always has a numbered name like "S2". It can also have a *given name* from the header's `names:` line. A
//! given name that already means something in a script, like "Leader", is only displayed. The same goes for a client,
//! whose given name is its label.

use playground_text::{Names, grammar, mistakes};
use raft_core::session::ClientId;
use raft_core::{Index, NodeId, Term};

use super::{Line, Offer};
use crate::error::{ParseError, ParseErrorKind};
use crate::message_filter::MessageKind;
use crate::presentation::is_reserved_name;
use crate::server_selector::ServerSelector;
use crate::spelling::{is_keyword, len_of_name};
use raft_sim::Config;

/// The first letters of numbered names, in lower case.
const SERVER_LETTER: char = 's';
const CLIENT_LETTER: char = 'c';

const SERVERS: [&str; Config::SERVERS_MAX as usize] = ["S1", "S2", "S3", "S4", "S5", "S6", "S7", "S8", "S9"];
#[rustfmt::skip]
const CLIENTS: [&str; Config::CLIENTS_MAX as usize] =
    ["c1", "c2", "c3", "c4", "c5", "c6", "c7", "c8", "c9", "c10", "c11", "c12", "c13", "c14", "c15", "c16"];

impl<'a> Line<'a> {
    pub(crate) fn server(&mut self) -> Result<NodeId, ParseError> {
        if let Some((server, len)) = self.given_name() {
            self.skip(len);
            return Ok(server);
        }
        self.numbered_name(SERVER_LETTER, &["server", "node"], Config::SERVERS_MAX)
            .map(NodeId)
            .ok_or_else(|| self.expected(grammar::server()))
    }

    /// Reads "S1, S2 and S3".
    pub(crate) fn servers(&mut self) -> Result<Vec<NodeId>, ParseError> {
        let mut servers = vec![self.server()?];
        while self.accept_sign(",") || self.accept("and") {
            servers.push(self.server()?);
        }
        Ok(servers)
    }

    pub(crate) fn names(&self) -> Names {
        self.source.names
    }

    /// The server whose given name comes next, and the name's length in bytes. The longest name wins.
    pub(super) fn given_name(&self) -> Option<(NodeId, usize)> {
        self.next_name(|name| !is_reserved_name(name))
    }

    /// Rejects a display-only name such as "Leader" as ambiguous: the server with that name may not be the leader.
    pub(crate) fn refuse_displayed_name(&self) -> Result<(), ParseError> {
        match (self.given_name(), self.next_name(is_reserved_name)) {
            (None, Some((server, len))) => {
                let why = mistakes::displayed_name(&self.rest()[..len], server.0);
                Err(self.error(ParseErrorKind::Invalid(why)))
            }
            _ => Ok(()),
        }
    }

    /// The server with the longest qualifying name at the cursor, and the name's length in bytes.
    fn next_name(&self, qualifies: fn(&str) -> bool) -> Option<(NodeId, usize)> {
        let servers = (1..).map(NodeId).zip(self.names().given());
        let matches = servers.filter_map(|(server, name)| Some((server, self.len_of_whole(name)?)));
        matches
            .filter(|&(_, len)| qualifies(&self.rest()[..len]))
            .max_by_key(|&(_, len)| len)
    }

    /// The length in bytes of this name, if it comes next. Only whole words match: "db" matches neither "db2" nor
    /// "db-east".
    fn len_of_whole(&self, name: &str) -> Option<usize> {
        let is_in_word = |letter: char| letter.is_alphanumeric() || letter == '_';
        let len = len_of_name(self.rest(), name)?;
        let after = &self.rest()[len..];
        (!after.strip_prefix('-').unwrap_or(after).starts_with(is_in_word)).then_some(len)
    }

    pub(crate) fn client(&mut self) -> Result<ClientId, ParseError> {
        if let Some(number) = self.numbered_name(CLIENT_LETTER, &["client"], Config::CLIENTS_MAX) {
            return Ok(ClientId(number));
        }
        let (client, len) = self
            .given_client_name()
            .ok_or_else(|| self.expected(grammar::client()))?;
        self.skip(len);
        Ok(client)
    }

    /// The client whose given name comes next, and the name's length in bytes. `None` if two clients share the name, or
    /// if the same words can begin something else that could be in a client's place.
    pub(crate) fn given_client_name(&self) -> Option<(ClientId, usize)> {
        let with_len = |(client, name)| Some((ClientId(client), self.len_of_whole(name)?));
        let matches = || self.names().clients().filter_map(with_len);
        let (client, len) = matches().max_by_key(|&(_, len)| len)?;
        let is_unique = matches().filter(|&(_, other)| other == len).count() == 1;

        let mut other = self.quiet_copy();
        let means_something_else = is_reserved_name(&self.rest()[..len])
            || other.optional(ServerSelector::parse).is_some()
            || other.accept_any(&["operator", "the operator", "retries", "no-ops"])
            || {
                other.accept_any(&["a", "an", "the", "no"]);
                other.optional(MessageKind::parse).is_some()
            };
        (is_unique && !means_something_else).then_some((client, len))
    }

    /// Whether a server's name follows, even if there is no such server.
    pub(crate) fn is_at_server(&self) -> bool {
        self.is_at_name(SERVER_LETTER)
    }

    pub(crate) fn is_at_client(&self) -> bool {
        self.is_at_name(CLIENT_LETTER) || self.given_client_name().is_some()
    }

    fn is_at_name(&self, letter: char) -> bool {
        self.record_tried_names(letter);
        if self.given_name().is_some() {
            return letter == SERVER_LETTER;
        }
        let mut chars = self.peek().chars();
        chars.next().is_some_and(|char| char.eq_ignore_ascii_case(&letter))
            && chars.next().is_some_and(char::is_numeric)
    }

    /// Records the servers' or the clients' names as completions. Numbered names are skipped if a word follows, because
    /// the editor asks for completions by putting a placeholder that is not a word at the cursor.
    fn record_tried_names(&self, letter: char) {
        let names: &[&str] = if letter == SERVER_LETTER { &SERVERS } else { &CLIENTS };
        if letter == SERVER_LETTER {
            // These are also the suggestions for a misspelled name.
            self.names()
                .given()
                .iter()
                .filter(|name| !is_reserved_name(name))
                .for_each(|name| self.record_tried(name, Offer::Preferred));
        }
        if letter == CLIENT_LETTER {
            let given = self.names().clients().filter(|(_, name)| !is_reserved_name(name));
            given.for_each(|(_, name)| self.record_tried(name, Offer::Preferred));
        }
        if self.peek().is_empty() {
            names.iter().for_each(|name| self.record_tried(name, Offer::Preferred));
        }
    }

    /// Reads a name like "S2" or "server 2", and returns its number. `letter` is in lower case.
    fn numbered_name(&mut self, letter: char, nouns: &[&str], max: u64) -> Option<u64> {
        self.record_tried_names(letter);
        let letters = [letter, letter.to_ascii_uppercase()];
        let mut ahead = *self;
        let first = ahead.read_name_part();
        let digits = if nouns.iter().any(|noun| is_keyword(first, noun)) {
            // "server 1" or "server S1".
            let second = ahead.read_name_part();
            second.strip_prefix(letters).unwrap_or(second)
        } else {
            // "S 1" or "S1".
            let attached = first.strip_prefix(letters)?;
            if attached.is_empty() {
                ahead.read_name_part()
            } else {
                attached
            }
        };

        let number = digits.parse().ok().filter(|number| (1..=max).contains(number))?;
        *self = ahead;
        Some(number)
    }

    /// Reads a word up to its first hyphen, which ends a numbered name, as in "S1-S2".
    fn read_name_part(&mut self) -> &'a str {
        let part = self.peek().split('-').next().unwrap_or_default();
        self.skip(part.len());
        part
    }

    pub(crate) fn term(&mut self) -> Result<Term, ParseError> {
        self.integer(grammar::term()).map(Term)
    }

    /// Reads the terms of a log's entries, such as "1 1 2". The list can be empty.
    pub(crate) fn terms(&mut self) -> Vec<Term> {
        let mut terms = Vec::new();
        while let Some(term) = self.optional(Line::term) {
            terms.push(term);
            self.accept_sign(",");
        }
        terms
    }

    /// Reads "term 2" or "in term 2"; `None` if no term follows.
    pub(crate) fn optional_term(&mut self) -> Result<Option<Term>, ParseError> {
        self.after_keyword(&["term", "in term", "of term"], Line::term)
    }

    pub(crate) fn index(&mut self) -> Result<Index, ParseError> {
        self.integer(grammar::index()).map(Index)
    }
}
