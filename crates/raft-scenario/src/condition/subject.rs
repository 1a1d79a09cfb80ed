//! Parses conditions that consist of a subject and a predicate, like "S1 or S2 does not lead" or "c1 was told x=1".
//!
//! The subject is a client or some servers. The predicate is parsed once, into a function that builds the condition for
//! each subject. `is_awaited` says whether a step waits for the condition; "twice" then means "at least twice".
//!
//! A [`Line`] is a cursor. To look ahead, the parser reads from a copy, and assigns the copy back if it matches.

use playground_text::{grammar, mistakes};
use raft_sim::{ClientId, Config};

use super::cluster::parse_in_flight;
use super::negation::Negation;
use super::{ClientState, Condition, EventFilter, Membership, ServerEvent, ServerState};
use crate::error::{ParseError, ParseErrorKind};
use crate::line::Line;
use crate::message_filter::Endpoint;
use crate::server_selector::ServerSelector;
use crate::times::Times;

impl Condition {
    /// Parses a subject and its predicate. "nobody …" and "no client …" become the negations of "somebody …" and
    /// "a client …".
    pub(super) fn parse_with_subject(line: &mut Line<'_>, is_awaited: bool) -> Result<Condition, ParseError> {
        if line.accept_any(&["nobody", "no server", "no one"]) {
            let who = ServerSelector::parse_after_somebody(line)?;
            let of_anybody = Condition::parse_server_predicate(line, vec![who], is_awaited)?;
            return Ok(match of_anybody {
                Condition::Server(ServerSelector::Anybody, ServerState::Leads(None) | ServerState::IsTheLeader) => {
                    Condition::NobodyLeads
                }
                condition => Condition::Not(Box::new(condition)),
            });
        }

        let is_no_client = line.accept("no client");
        if is_no_client || line.accept_any(&["a client", "any client"]) {
            let condition_for = Condition::parse_client_predicate(line, is_awaited)?;
            let each_client = (1..=Config::CLIENTS_MAX).map(ClientId).map(condition_for);
            return Ok(any_of(each_client).negated_if(is_no_client));
        }
        if let Some(client) = line.optional(Line::client) {
            return Condition::parse_after_client(line, client, is_awaited);
        }

        Condition::parse_with_server_subject(line, is_awaited)
    }

    /// Parses an optional negation and a predicate about one client.
    fn parse_after_client(line: &mut Line<'_>, client: ClientId, is_awaited: bool) -> Result<Condition, ParseError> {
        let start = *line;
        let negation = Negation::parse(line);
        let count_is_minimum = is_count_a_minimum(is_awaited, negation);
        let condition_for = Condition::parse_client_predicate(line, count_is_minimum)?;
        let condition = condition_for(client);
        if let Some(negation) = negation {
            negation.check(&condition, start)?;
        }
        Ok(condition.negated_if(negation.is_some()))
    }

    /// Parses a condition that begins with servers, or with a message in flight, which can look the same at first.
    fn parse_with_server_subject(line: &mut Line<'_>, is_awaited: bool) -> Result<Condition, ParseError> {
        if let Some(subjects) = line.optional(Condition::parse_alternatives) {
            return Condition::parse_server_predicate(line, subjects, is_awaited);
        }

        // A server can be named "A", which is also how "a vote … is in flight" begins. Try both readings from the
        // same position, and prefer the message.
        let mut as_message = *line;
        let who = ServerSelector::parse_joined(line);
        if let Some(condition) = as_message.optional(parse_in_flight) {
            *line = as_message;
            return Ok(condition);
        }

        // A client or a message would have been valid too, so the error asks for a subject rather than a server.
        let who = who.map_err(|error| match error.kind {
            ParseErrorKind::Expected { .. } => line.expected(grammar::subject()),
            _ => error,
        })?;
        let mut subjects = vec![who];
        while line.accept("or") {
            subjects.push(ServerSelector::parse(line)?);
        }
        Condition::parse_server_predicate(line, subjects, is_awaited)
    }

    /// Parses what follows a client's name. Returns a function that builds the condition for any client.
    fn parse_client_predicate(
        line: &mut Line<'_>,
        count_is_minimum: bool,
    ) -> Result<impl Fn(ClientId) -> Condition + use<>, ParseError> {
        // "was told no value" means that no value was reported, unless the script has a key named "value".
        let mut ahead = *line;
        let got_no_value =
            ahead.accept_synonyms(&["was told no", "got no"]) && !ahead.is_at_used_key() && ahead.accept("value");
        let (state, times) = if got_no_value {
            *line = ahead;
            (ClientState::ToldAnyValue(None), Some(Times::Exactly(0)))
        } else {
            let start = *line;
            let state = parse_in_any_tense(line, ClientState::parse)?;
            let times = match state {
                ClientState::Waits | ClientState::Believes(_) if start.quiet_copy().accept("did") => {
                    return Err(start.error(ParseErrorKind::Invalid(mistakes::past_state())));
                }
                // These are states. Only an event can be followed by a count like "twice".
                ClientState::Waits | ClientState::Believes(_) => None,
                _ => Times::parse(line, count_is_minimum)?,
            };
            (state, times)
        };
        Ok(move |client| match times {
            Some(times) => Condition::ClientTimes(client, state.clone(), times),
            None => Condition::Client(client, state.clone()),
        })
    }

    /// Parses "S1, S2 or S3", where the commas also mean "or".
    fn parse_alternatives(line: &mut Line<'_>) -> Result<Vec<ServerSelector>, ParseError> {
        let first = match ServerSelector::parse(line)? {
            ServerSelector::List(ids) => ids,
            _ => return Err(line.expected(grammar::list_of_servers())),
        };
        line.accept_sign(",");
        line.expect("or")?;
        let mut subjects: Vec<ServerSelector> = first.into_iter().map(ServerSelector::Server).collect();
        subjects.push(ServerSelector::parse(line)?);
        Ok(subjects)
    }

    /// Parses what follows the subjects. The condition is true if it holds for at least one of them.
    fn parse_server_predicate(
        line: &mut Line<'_>,
        subjects: Vec<ServerSelector>,
        is_awaited: bool,
    ) -> Result<Condition, ParseError> {
        let start = *line;
        if let [who] = &subjects[..]
            && let Some(condition) = line.optional(|line| parse_same_log(line, who))
        {
            return Ok(condition);
        }
        let negation = parse_server_negation(line);
        let count_is_minimum = is_count_a_minimum(is_awaited, negation);
        let condition_for = match parse_past_state(line, is_awaited)? {
            Some(predicate) => predicate,
            None => parse_in_any_tense(line, |line| parse_positive_predicate(line, count_is_minimum))?,
        };

        let mut alternatives = Vec::new();
        for who in subjects {
            let positive = condition_for(who.clone());
            if positive.contradicts_subject() {
                return Err(start.error(ParseErrorKind::Invalid(mistakes::subject_is_endpoint())));
            }
            if let Some(warning) = positive.advice_on_ambiguity() {
                start.warn(warning);
            }
            alternatives.push(match negation {
                Some(negation) => negation.apply(&condition_for, who, start)?,
                None => positive,
            });
        }
        Ok(match alternatives.len() {
            1 => alternatives.remove(0),
            _ => any_of(alternatives),
        })
    }

    /// Whether a message's sender or receiver contradicts the subject, as in "S1 sent a vote from S2".
    fn contradicts_subject(&self) -> bool {
        let (Condition::Happened(who, event) | Condition::HappenedTimes(who, event, _)) = self else {
            return false;
        };
        let EventFilter::Message(fate, filter) = event else {
            return false;
        };
        let (own_end, _) = filter.own_and_other_end(*fate);
        own_end.is_some_and(|end| *end != Endpoint::Server(who.clone()))
    }
}

/// A condition that is true if at least one of `conditions` is.
fn any_of(conditions: impl IntoIterator<Item = Condition>) -> Condition {
    Condition::Either(conditions.into_iter().map(|condition| vec![condition]).collect())
}

/// Reads a "not", "no longer", "never" or "no" in the predicate ahead, and leaves the positive predicate to be parsed.
fn parse_server_negation(line: &mut Line<'_>) -> Option<Negation> {
    // "is not a member" is a kind of membership, not a negation.
    let mut ahead = *line;
    if Membership::parse(&mut ahead).is_some() {
        return None;
    }
    Negation::parse(line).or_else(|| line.accept_no().then_some(Negation::No))
}

/// Whether "twice" means "at least twice". It does while waiting, and in "never crashed twice", which rules out a third
/// crash too.
fn is_count_a_minimum(is_awaited: bool, negation: Option<Negation>) -> bool {
    is_awaited || negation == Some(Negation::Never)
}

/// What follows the subject, as a function that builds the condition for any servers.
type Predicate = Box<dyn Fn(ServerSelector) -> Condition>;

/// Parses a membership ("is a voter"), an event with an optional count ("crashed twice") or a state ("leads").
fn parse_positive_predicate(line: &mut Line<'_>, count_is_minimum: bool) -> Result<Predicate, ParseError> {
    Ok(if let Some(membership) = Membership::parse(line) {
        Box::new(move |who| Condition::Member(who, membership))
    } else if let Some(filter) = EventFilter::parse(line)? {
        match Times::parse(line, count_is_minimum)? {
            Some(times) => Box::new(move |who| Condition::HappenedTimes(who, filter.clone(), times)),
            None => Box::new(move |who| Condition::Happened(who, filter.clone())),
        }
    } else {
        let state = ServerState::parse(line)?;
        Box::new(move |who| match state {
            ServerState::Leads(_) | ServerState::IsTheLeader => Condition::Server(any_in_zone(who), state.clone()),
            _ => Condition::Server(who, state.clone()),
        })
    })
}

/// Parses a state in the past tense, if one follows. Earlier states are not recorded, so this is an error, except that
/// "did lead" and "has become the leader" mean "was elected".
fn parse_past_state(line: &mut Line<'_>, is_awaited: bool) -> Result<Option<Predicate>, ParseError> {
    // A step that waits until a server "has become the leader" waits for the state.
    let is_perfect = !is_awaited && line.quiet_copy().accept("has become");
    if !is_perfect && !line.quiet_copy().accept("did") {
        return Ok(None);
    }
    let mut ahead = *line;
    ahead.accept_synonyms(&["did", "has"]);
    // Only a state that the grammar words in the present matches here. "did commit 2" is left to "committed 2".
    let term = match ahead.quiet_copy().optional(ServerState::parse) {
        Some(ServerState::Leads(term)) => term,
        Some(ServerState::IsTheLeader) => None,
        Some(_) => return Err(line.error(ParseErrorKind::Invalid(mistakes::past_state()))),
        None => return Ok(None),
    };
    ServerState::parse(&mut ahead)?;
    *line = ahead;
    Ok(Some(Box::new(move |who| {
        Condition::Happened(any_in_zone(who), EventFilter::Event(ServerEvent::Elected(term), None))
    })))
}

/// "zone east leads" means that one of its servers does, not all of them.
fn any_in_zone(who: ServerSelector) -> ServerSelector {
    match who {
        ServerSelector::Zone(name) => ServerSelector::AnyInZone(name),
        who => who,
    }
}

/// Runs `parse` and, if it fails, retries with the verb in any tense, so that "has crashed" matches "crashed".
fn parse_in_any_tense<'a, T>(
    line: &mut Line<'a>,
    parse: impl Fn(&mut Line<'a>) -> Result<T, ParseError>,
) -> Result<T, ParseError> {
    let mut inflected = *line;
    let error = match parse(line) {
        Ok(parsed) => return Ok(parsed),
        Err(error) => error,
    };

    // This skips a leading "has" or "did". Retry only if a verb can follow: the editor offers every phrase that the
    // parser tries, so it would otherwise complete "has" to "has is down".
    inflected.ignore_tense();
    if inflected.peek().is_empty() || inflected.is_after_no() {
        return Err(error);
    }
    *line = inflected;
    // If both attempts fail, report the one that got further.
    parse(line).map_err(|other| if other.column > error.column { other } else { error })
}

/// Parses "have the same log" after several servers, which are compared with each other.
fn parse_same_log(line: &mut Line<'_>, who: &ServerSelector) -> Result<Condition, ParseError> {
    if !who.is_group()
        && !matches!(
            who,
            ServerSelector::List(_) | ServerSelector::Zone(_) | ServerSelector::AllWith(_)
        )
    {
        return Err(line.expected(grammar::list_of_servers()));
    }
    let is_negated = line.accept_adverb("not");
    line.expect("has the same log")?;
    // "has the same log as S1" is left to `ServerState::parse`.
    if line.accept("as") {
        return Err(line.expected(grammar::end_of_condition()));
    }
    Ok(Condition::Server(who.clone(), ServerState::SameLog(who.clone())).negated_if(is_negated))
}
