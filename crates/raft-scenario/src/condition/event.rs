//! Parses what a condition says has happened to a server, like "was elected in term 2" or "sent a vote to S1".
//!
//! The subject has already been read. The first phrase that matches wins, so "refused to" is tried before "refused".

use playground_text::{grammar, mistakes};

use super::{DenialReason, EventFilter, ServerEvent};
use crate::error::{ParseError, ParseErrorKind};
use crate::instruction::{AdminRequest, describe_request};
use crate::line::Line;
use crate::lists::one_of;
use crate::message_filter::{MessageFate, MessageFilter};
use crate::server_selector::ServerSelector;

/// The events that take no arguments.
const EVENTS: &[(&[&str], ServerEvent)] = &[
    (&["became a candidate", "stood"], ServerEvent::BecameCandidate),
    (&["met a higher term"], ServerEvent::MetHigherTerm),
    (&["refused"], ServerEvent::Refused),
    (&["held a commit back"], ServerEvent::HeldCommitBack),
    (&["installed a snapshot"], ServerEvent::InstalledSnapshot),
    (&["lost its quorum"], ServerEvent::LostQuorum),
    (&["delayed a read", "put a read off"], ServerEvent::DelayedRead),
    (&["read by lease"], ServerEvent::ReadByLease),
    (&["crashed"], ServerEvent::Crashed),
    (&["restarted", "started"], ServerEvent::Restarted),
    (&["was paused"], ServerEvent::Paused),
    (&["resumed", "was resumed"], ServerEvent::Resumed),
    (&["failed to write"], ServerEvent::WriteFailed),
    (&["took a snapshot"], ServerEvent::TookSnapshot),
    (&["stepped down"], ServerEvent::SteppedDown),
];

impl EventFilter {
    /// Returns `None` if the text does not continue with an event.
    pub(super) fn parse(line: &mut Line<'_>) -> Result<Option<EventFilter>, ParseError> {
        let filter = if line.accept("granted") {
            EventFilter::parse_peer(line, ServerEvent::Granted)?
        } else if line.accept("denied") {
            EventFilter::parse_denial(line)?
        } else if line.accept("was elected") {
            without_peer(ServerEvent::Elected(line.optional_term()?))
        } else if line.accept("gave way to") {
            EventFilter::parse_peer(line, ServerEvent::Conceded)?
        } else if line.accept_any(&["rejected the term of", "refused the term of"]) {
            EventFilter::parse_peer(line, ServerEvent::RejectedTerm)?
        } else if line.accept_any(&["rejected the entries of", "refused the entries of"]) {
            EventFilter::parse_peer(line, ServerEvent::RejectedEntries)?
        } else if line.accept("refused to") {
            without_peer(ServerEvent::parse_refused_request(line)?)
        } else if line.accept_any(&["removed", "cut off"]) {
            without_peer(ServerEvent::parse_truncated(line)?)
        } else if line.accept("applied") {
            without_peer(ServerEvent::parse_applied(line)?)
        } else if line.accept("ignored") {
            EventFilter::parse_peer(line, ServerEvent::Ignored)?
        } else if line.accept("sent") {
            EventFilter::parse_message(line, MessageFate::Sent)?
        } else if line.optional(received_whole_snapshot).is_some() {
            without_peer(ServerEvent::InstalledSnapshot)
        } else if line.accept_any(&["got", "received"]) {
            EventFilter::parse_message(line, MessageFate::Received)?
        } else if line.accept("missed") {
            EventFilter::parse_message(line, MessageFate::Missed)?
        } else if line.accept("began to transfer leadership to") {
            EventFilter::parse_peer(line, ServerEvent::BeganTransfer)?
        } else if line.accept("gave up the transfer to") {
            EventFilter::parse_peer(line, ServerEvent::AbandonedTransfer)?
        } else if line.accept("would vote for") {
            EventFilter::parse_peer(line, ServerEvent::GrantedPreVote)?
        } else {
            let event = EVENTS.iter().find(|(words, _)| line.accept_any(words));
            return Ok(event.map(|(_, event)| without_peer(event.clone())));
        };
        Ok(Some(filter))
    }

    /// Parses the other server that the event involves.
    fn parse_peer(line: &mut Line<'_>, event: ServerEvent) -> Result<EventFilter, ParseError> {
        let peer = ServerSelector::parse(line)?;
        Ok(EventFilter::Event(event, Some(peer)))
    }

    /// Parses "S2" or "S2 because of its log", after "denied".
    fn parse_denial(line: &mut Line<'_>) -> Result<EventFilter, ParseError> {
        let to = ServerSelector::parse(line)?;
        let because = line.after_keyword(&["because of its", "because of the"], DenialReason::parse)?;
        Ok(EventFilter::Event(ServerEvent::Denied(because), Some(to)))
    }

    fn parse_message(line: &mut Line<'_>, fate: MessageFate) -> Result<EventFilter, ParseError> {
        let _article = line.accept_synonyms(&["a", "an"]);
        let start = *line;
        let filter = MessageFilter::parse(line)?;
        if !filter.can_involve_server(fate) {
            return Err(start.error(ParseErrorKind::Invalid(mistakes::impossible_message())));
        }
        Ok(EventFilter::Message(fate, filter))
    }
}

fn without_peer(event: ServerEvent) -> EventFilter {
    EventFilter::Event(event, None)
}

impl ServerEvent {
    /// Parses a request like "remove S3", after "refused to".
    fn parse_refused_request(line: &mut Line<'_>) -> Result<ServerEvent, ParseError> {
        let start = *line;
        // Requests are compared as text, so reword the author's request in its standard form.
        let request = AdminRequest::parse(line)?.and_then(|(request, _)| request.plain_command());
        let what = request.and_then(|command| describe_request(&command));
        let what = what.ok_or_else(|| start.expected(grammar::request()))?;
        Ok(ServerEvent::RefusedTo(what))
    }

    /// Parses "entries" or "2 entries", after "removed".
    fn parse_truncated(line: &mut Line<'_>) -> Result<ServerEvent, ParseError> {
        if line.accept_any(&["entries", "an entry", "any entries"]) {
            Ok(ServerEvent::Truncated(None))
        } else {
            let start = *line;
            let entries = line.integer(grammar::number_of_entries())?;
            if entries == 0 {
                return Err(start.expected(grammar::positive_number()));
            }
            line.accept("entries");
            Ok(ServerEvent::Truncated(Some(entries)))
        }
    }

    /// Parses "x=1", "entry 2" or just "2".
    pub(super) fn parse_applied(line: &mut Line<'_>) -> Result<ServerEvent, ParseError> {
        if let Some((key, value)) = line.optional(Line::key_value) {
            return Ok(ServerEvent::AppliedWrite(key, value));
        }
        line.accept("entry");
        line.index().map(ServerEvent::Applied)
    }
}

/// Skips "received a snapshot", which means that all chunks have arrived. Fails if the phrase continues as in "received
/// a snapshot from S1", which is about a single message.
fn received_whole_snapshot(line: &mut Line<'_>) -> Result<(), ParseError> {
    let is_whole = line.accept_synonyms(&["received a snapshot", "got a snapshot"])
        && !line.quiet_copy().accept_any(&["from", "acknowledgement", "of term"]);
    if is_whole {
        Ok(())
    } else {
        Err(line.expected(grammar::end_of_condition()))
    }
}

impl DenialReason {
    fn parse(line: &mut Line<'_>) -> Result<DenialReason, ParseError> {
        for (word, because) in [
            ("log", DenialReason::Log),
            ("vote", DenialReason::Vote),
            ("term", DenialReason::Term),
            ("leader", DenialReason::Leader),
        ] {
            if line.accept(word) {
                return Ok(because);
            }
        }
        Err(line.expected(one_of(&["log", "vote", "term", "leader"])))
    }
}
