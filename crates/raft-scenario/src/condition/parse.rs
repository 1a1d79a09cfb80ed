//! Parses conditions. The module `server` parses the part that describes a server.

use playground_text::{grammar, hints};

use super::{ClientState, Condition, EventFilter, MemberList, Membership, ServerState};
use crate::error::{NameKind, ParseError, ParseErrorKind};
use crate::instruction::{Instruction, drift_ppm};
use crate::line::Line;
use crate::message_filter::MessageFilter;
use crate::server_selector::ServerSelector;
use crate::times::Times;
use raft_sim::{ClientId, Config, Property};

impl Condition {
    /// Parses conditions that are joined by "and" or commas, and such groups joined by "or". `is_awaited` says whether
    /// a step waits for the conditions.
    pub(crate) fn parse_all(line: &mut Line<'_>, is_awaited: bool) -> Result<Vec<Condition>, ParseError> {
        let mut groups = vec![Condition::parse_group(line, is_awaited)?];
        while line.accept("or") {
            groups.push(Condition::parse_group(line, is_awaited)?);
        }
        match groups.len() {
            1 => Ok(groups.remove(0)),
            _ => Ok(vec![Condition::Either(groups)]),
        }
    }

    fn parse_group(line: &mut Line<'_>, is_awaited: bool) -> Result<Vec<Condition>, ParseError> {
        let mut conditions = vec![Condition::parse(line, is_awaited)?];
        loop {
            let before = *line;
            if line.accept("and") {
                let mut ahead = *line;
                match Condition::parse(line, is_awaited) {
                    Ok(condition) => conditions.push(condition),
                    // The "and" can also introduce an instruction, as in "expect S1 leads and crash S2".
                    Err(_) if Instruction::parse(&mut ahead).is_ok() => {
                        *line = before;
                        return Ok(conditions);
                    }
                    Err(error) => return Err(error),
                }
                continue;
            }
            // A comma can also be followed by an action.
            let after_comma = |line: &mut Line<'_>| {
                line.expect_sign(",")?;
                Condition::parse(line, is_awaited)
            };
            match line.optional(after_comma) {
                Some(condition) => conditions.push(condition),
                None => return Ok(conditions),
            }
        }
    }

    /// Collapses repeated "not"s into at most one, so that a long text cannot produce a deeply nested condition.
    fn parse(line: &mut Line<'_>, is_awaited: bool) -> Result<Condition, ParseError> {
        let mut is_positive = true;
        while line.accept("not") {
            is_positive = !is_positive;
        }
        Ok(Condition::parse_positive(line, is_awaited)?.negated_if(!is_positive))
    }

    fn negated_if(self, is_negated: bool) -> Condition {
        if is_negated {
            Condition::Not(Box::new(self))
        } else {
            self
        }
    }

    /// Rejects "never" before a state: a condition only sees the current state, not earlier ones.
    fn check_negation(&self, negation: Option<Negation>, start: Line<'_>) -> Result<(), ParseError> {
        let is_state = matches!(
            self,
            Condition::Server(..)
                | Condition::Member(..)
                | Condition::Client(_, ClientState::Waits | ClientState::Believes(_))
        );
        if is_state && negation == Some(Negation::Never) {
            let hint = hints::never_or_not();
            return Err(start.error(ParseErrorKind::NeverOfState).with_hint(hint));
        }
        Ok(())
    }

    fn parse_positive(line: &mut Line<'_>, is_awaited: bool) -> Result<Condition, ParseError> {
        if line.accept_any(&[
            "nothing violated",
            "nothing is violated",
            "nothing was violated",
            "no violations",
        ]) {
            return Ok(Condition::NothingViolated);
        }
        if line.accept("violated") {
            let mut violated = vec![property(line)?];
            while line.accept_sign(",") {
                violated.push(property(line)?);
            }
            return Ok(Condition::Violated(violated));
        }
        if line.accept("held") {
            return Ok(Condition::Not(Box::new(Condition::Violated(vec![property(line)?]))));
        }
        if line.accept("seen") {
            return property(line).map(Condition::Seen);
        }
        if line.accept_any(&["the members are", "members are"]) {
            return MemberList::parse(line).map(Condition::Members);
        }
        if line.accept("the disk of") {
            let who = ServerSelector::parse_joined(line)?;
            line.expect("is stalled")?;
            return Ok(Condition::Server(who, ServerState::DiskIsStalled));
        }
        if line.accept("the clock of") {
            let who = ServerSelector::parse_joined(line)?;
            line.expect("runs")?;
            return Ok(Condition::Server(who, ServerState::ClockRuns(drift_ppm(line)?)));
        }
        let leader = |line: &mut Line<'_>| {
            line.expect("the leader is")?;
            line.server()
        };
        if let Some(id) = line.optional(leader) {
            return Ok(Condition::Server(ServerSelector::Server(id), ServerState::Leads(None)));
        }
        if line.accept_any(&["there is a leader", "a leader is elected"]) {
            return Ok(Condition::Server(ServerSelector::Anybody, ServerState::Leads(None)));
        }
        if line.accept_any(&["there is no leader", "no leader"]) {
            return Ok(Condition::NobodyLeads);
        }
        if line.accept("two servers lead") {
            return Ok(Condition::TwoLead);
        }
        if line.accept("the vote is split") {
            return Ok(Condition::SplitVote);
        }
        if line.accept("a write vanished") {
            return Ok(Condition::WriteVanished);
        }
        if line.accept("nobody") {
            return Ok(
                match Condition::parse_of_servers(line, vec![ServerSelector::Anybody], is_awaited)? {
                    Condition::Server(_, ServerState::Leads(None)) => Condition::NobodyLeads,
                    condition => Condition::Not(Box::new(condition)),
                },
            );
        }
        let is_no_client = line.accept("no client");
        if is_no_client || line.accept_any(&["a client", "any client"]) {
            let of = Condition::parse_of_client(line, is_awaited)?;
            let each = (1..=Config::CLIENTS_MAX).map(|client| vec![of(ClientId(client))]);
            return Ok(Condition::Either(each.collect()).negated_if(is_no_client));
        }
        if let Some(client) = line.optional(Line::client) {
            let start = *line;
            let negation = Negation::parse(line);
            let condition = Condition::parse_of_client(line, is_awaited)?(client);
            condition.check_negation(negation, start)?;
            return Ok(condition.negated_if(negation.is_some()));
        }
        if let Some(subjects) = line.optional(Condition::alternatives) {
            return Condition::parse_of_servers(line, subjects, is_awaited);
        }
        let mut start = *line;
        let who = ServerSelector::parse_joined(line);
        // A server can be named "A", which is also how "a vote … is in flight" begins.
        if let Some(filter) = start.optional(in_flight) {
            *line = start;
            return Ok(Condition::InFlight(filter));
        }
        let who = who.map_err(|error| match error.kind {
            ParseErrorKind::Expected { .. } => {
                let what = grammar::subject();
                let error = line.expected(what);
                let said = line.rest_as_written().to_ascii_lowercase();
                match ["a new leader", "new leader", "another leader"]
                    .iter()
                    .any(|new| said.starts_with(new))
                {
                    true => error.with_hint(hints::wait_for_new_leader()),
                    false => error,
                }
            }
            _ => error,
        })?;
        let mut subjects = vec![who];
        while line.accept("or") {
            subjects.push(ServerSelector::parse(line)?);
        }
        Condition::parse_of_servers(line, subjects, is_awaited)
    }

    /// Parses what follows a client's name. Returns a function that builds the condition for any client.
    fn parse_of_client(
        line: &mut Line<'_>,
        is_awaited: bool,
    ) -> Result<impl Fn(ClientId) -> Condition + use<>, ParseError> {
        let state = ClientState::parse(line)?;
        let times = match state {
            ClientState::Waits | ClientState::Believes(_) => None,
            _ => Times::parse(line, is_awaited)?,
        };
        Ok(move |client| match times {
            Some(times) => Condition::ClientTimes(client, state.clone(), times),
            None => Condition::Client(client, state.clone()),
        })
    }

    /// Parses "S1, S2 or S3", where the commas also mean "or".
    fn alternatives(line: &mut Line<'_>) -> Result<Vec<ServerSelector>, ParseError> {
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
    fn parse_of_servers(
        line: &mut Line<'_>,
        subjects: Vec<ServerSelector>,
        is_awaited: bool,
    ) -> Result<Condition, ParseError> {
        let start = *line;
        // "is not a member" is a kind of membership, not a negation.
        let membership = Membership::parse(line);
        let negation = membership.map_or_else(|| Negation::parse(line), |_| None);
        let membership = membership.or_else(|| Membership::parse(line));
        let condition: Box<dyn Fn(ServerSelector) -> Condition> = if let Some(membership) = membership {
            Box::new(move |who| Condition::Member(who, membership))
        } else if let Some(filter) = EventFilter::parse(line)? {
            match Times::parse(line, is_awaited)? {
                Some(times) => Box::new(move |who| Condition::HappenedTimes(who, filter.clone(), times)),
                None => Box::new(move |who| Condition::Happened(who, filter.clone())),
            }
        } else {
            let state = ServerState::parse(line)?;
            Box::new(move |who| Condition::Server(who, state.clone()))
        };
        condition(ServerSelector::Anybody).check_negation(negation, start)?;
        let mut groups = Vec::new();
        for who in subjects {
            use ServerSelector::{Anybody, Everybody, Followers, List, Majority, Server};
            groups.push(vec![match who {
                _ if negation.is_none() => condition(who),
                // "S1 and S2 do not lead" means that neither does.
                List(ids) => {
                    let each = ids.into_iter().map(|id| vec![condition(Server(id))]);
                    Condition::Either(each.collect()).negated_if(true)
                }
                Anybody | Everybody | Followers | Majority => {
                    let hint = hints::negate_group();
                    return Err(start.error(ParseErrorKind::NegatedGroup).with_hint(hint));
                }
                _ => condition(who).negated_if(true),
            }]);
        }
        Ok(match groups.len() {
            1 => groups.remove(0).remove(0),
            _ => Condition::Either(groups),
        })
    }
}

/// A negation that follows the subject of a condition.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Negation {
    /// "does not lead" or "is not the leader".
    Not,
    /// "never crashed" or "was never elected".
    Never,
}

impl Negation {
    /// Also skips "still", which changes nothing.
    fn parse(line: &mut Line<'_>) -> Option<Negation> {
        if line.accept_adverb("not") {
            Some(Negation::Not)
        } else if line.accept_adverb("never") {
            Some(Negation::Never)
        } else {
            line.accept_adverb("still");
            None
        }
    }
}

/// Parses a condition like "a vote from S3 to S1 is in flight".
fn in_flight(line: &mut Line<'_>) -> Result<MessageFilter, ParseError> {
    let _article = line.accept_synonyms(&["a", "an", "the"]);
    let filter = MessageFilter::parse(line)?;
    line.expect("is in flight").map(|()| filter)
}

fn property(line: &mut Line<'_>) -> Result<Property, ParseError> {
    let found = Property::ALL.iter().find(|property| line.accept(property.id()));
    found.copied().ok_or_else(|| line.unknown(NameKind::Property))
}

impl ClientState {
    fn parse(line: &mut Line<'_>) -> Result<ClientState, ParseError> {
        if line.accept_any(&["waits", "is waiting"]) {
            return Ok(ClientState::Waits);
        }
        if line.accept("asked again") {
            return Ok(ClientState::AskedAgain);
        }
        if line.accept_any(&["believes", "thinks"]) {
            let _is_optional = line.accept("that");
            if line.accept_any(&["nobody leads", "there is no leader"]) {
                return Ok(ClientState::Believes(None));
            }
            let leader = ServerSelector::parse(line)?;
            line.expect("leads")?;
            return Ok(ClientState::Believes(Some(leader)));
        }
        if line.accept_any(&["was refused", "was redirected", "was turned away"]) {
            let by = line.after_keyword(&["by"], ServerSelector::parse)?;
            let to = line.after_keyword(&["to"], ServerSelector::parse)?;
            return Ok(ClientState::TurnedAway { by, to });
        }
        if !line.accept_any(&["was told", "gets", "got"]) {
            return Err(line.expected(grammar::client_condition()));
        }
        if line.accept("not as expected") {
            return Ok(ClientState::NotAsExpected);
        }
        for (words, stale) in [
            ("a value", None),
            ("a stale value", Some(true)),
            ("a fresh value", Some(false)),
        ] {
            if line.accept(words) {
                return Ok(ClientState::ToldAnyValue(stale));
            }
        }
        let stale = if line.accept("stale") {
            Some(true)
        } else if line.accept("fresh") {
            Some(false)
        } else {
            None
        };
        if line.accept("no") {
            let key = line.word(grammar::key())?.into();
            return Ok(ClientState::Told {
                key,
                value: None,
                stale,
            });
        }
        let hint = hints::name_answer();
        let (key, value) = line.key_value().map_err(|error| error.with_hint(hint))?;
        let value = Some(value);
        Ok(ClientState::Told { key, value, stale })
    }
}
