//! Parses the conditions that begin with something other than a server or a client: a property, an entry, a variable
//! or a message.

use playground_text::grammar;
use raft_core::Index;

use super::counter::Counter;
use super::negation::Negation;
use super::{Belief, Condition, EventFilter, ServerEvent, ServerState};
use crate::error::{NameKind, ParseError};
use crate::line::Line;
use crate::message_filter::MessageFilter;
use crate::server_selector::ServerSelector;
use raft_sim::Property;

/// Parses a condition about Raft's properties, like "nothing violated". Returns `None` if something else follows.
pub(super) fn parse_property_condition(line: &mut Line<'_>) -> Result<Option<Condition>, ParseError> {
    if line.accept_any(&[
        "nothing violated",
        "nothing is violated",
        "nothing was violated",
        "no violations",
    ]) {
        return Ok(Some(Condition::NothingViolated));
    }
    if line.accept("violated") {
        let mut violated = vec![parse_property(line)?];
        while line.accept_sign(",") {
            violated.push(parse_property(line)?);
        }
        return Ok(Some(Condition::Violated(violated)));
    }
    if line.accept("held") {
        let violated = Condition::Violated(vec![parse_property(line)?]);
        return Ok(Some(Condition::Not(Box::new(violated))));
    }
    if line.accept("seen") {
        return parse_property(line).map(Condition::Seen).map(Some);
    }
    Ok(None)
}

fn parse_property(line: &mut Line<'_>) -> Result<Property, ParseError> {
    let found = Property::ALL.iter().find(|property| line.accept(property.id()));
    found.copied().ok_or_else(|| line.unknown(NameKind::Property))
}

/// Parses "the leader is S1" or "the leader is not S1".
pub(super) fn parse_named_leader(line: &mut Line<'_>) -> Result<Condition, ParseError> {
    // Keywords also match their plurals, and "the leaders" are all servers that lead.
    let state = match line.quiet_copy().optional(ServerSelector::parse) {
        Some(ServerSelector::Leader) => ServerState::IsTheLeader,
        _ => ServerState::Leads(None),
    };
    line.expect("the leader is")?;
    let is_negated = line.accept_synonyms(&["not"]);
    let who = ServerSelector::Server(line.server()?);
    Ok(Condition::Server(who, state).negated_if(is_negated))
}

/// Parses a fixed phrase about the whole cluster, like "there is no leader".
pub(super) fn parse_cluster_phrase(line: &mut Line<'_>) -> Option<Condition> {
    if line.accept_any(&["there is a leader", "a leader is elected"]) {
        return Some(Condition::Server(ServerSelector::Anybody, ServerState::Leads(None)));
    }
    if line.accept_any(&["there is no leader", "no leader"]) {
        return Some(Condition::NobodyLeads);
    }
    if line.accept("two servers lead") {
        return Some(Condition::TwoLead);
    }
    for (positive, negative, condition) in [
        ("the vote is split", "the vote is not split", Condition::SplitVote),
        ("a write vanished", "no write vanished", Condition::WriteVanished),
    ] {
        let is_negated = line.accept_synonyms(&[negative]);
        if is_negated || line.accept(positive) {
            return Some(condition.negated_if(is_negated));
        }
    }
    None
}

/// Parses "x=1 is committed" or "entry 2 is not committed". An entry is committed once any server has applied it.
pub(super) fn parse_committed(line: &mut Line<'_>) -> Result<Condition, ParseError> {
    let event = match ServerEvent::parse_applied(line)? {
        ServerEvent::AppliedWrite(key, value) => ServerEvent::CommittedWrite(key, value),
        event => event,
    };
    let start = *line;
    let negation = Negation::parse(line);
    if !line.accept_synonyms(&["was committed", "has been committed"]) {
        line.expect("is committed")?;
    }
    let condition = Condition::Ever(EventFilter::Event(event, None));
    if let Some(negation) = negation {
        negation.check(&condition, start)?;
    }
    Ok(condition.negated_if(negation.is_some()))
}

/// Parses a variable and its value, like "the term of S1 is 2". Returns `None` if something else follows.
pub(super) fn parse_variable(line: &mut Line<'_>) -> Result<Option<Condition>, ParseError> {
    let start = *line;
    line.accept_synonyms(&["the"]);
    if line.accept_any(&["nextIndex of", "next index of"]) {
        parse_leader_index(line, Belief::NextIndex).map(Some)
    } else if line.accept_any(&["matchIndex of", "match index of"]) {
        parse_leader_index(line, Belief::MatchIndex).map(Some)
    } else if line.accept_any(&["commitIndex of", "commit index of"]) {
        parse_counter(line, Counter::CommitIndex).map(Some)
    } else if line.accept_any(&["currentTerm of", "term of"]) {
        parse_counter(line, Counter::Term).map(Some)
    } else {
        *line = start;
        Ok(None)
    }
}

/// Parses "S2 is 3" after the name of an index that the leader keeps for each follower.
fn parse_leader_index(
    line: &mut Line<'_>,
    belief: fn(ServerSelector, Index) -> Belief,
) -> Result<Condition, ParseError> {
    let parse_predicate = |line: &mut Line<'_>| line.expect("is").and_then(|()| line.integer(grammar::number()));
    parse_about_servers(line, parse_predicate, |who, index| {
        let state = ServerState::Believes(belief(who, Index(*index)));
        Condition::Server(ServerSelector::Leader, state)
    })
}

/// Parses "S2 is 3", or another comparison, after the counter's name.
fn parse_counter(line: &mut Line<'_>, counter: Counter) -> Result<Condition, ParseError> {
    let parse_predicate = |line: &mut Line<'_>| line.expect("is").and_then(|()| counter.parse_comparison(line));
    parse_about_servers(line, parse_predicate, |who, state| {
        Condition::Server(who, state.clone())
    })
}

/// Parses servers, an optional "not" and a predicate, as in "S1 is not stalled" after "the disk of".
///
/// `parse_predicate` reads the predicate ("is stalled"), and `build` turns its result into a condition on some servers.
pub(super) fn parse_about_servers<T>(
    line: &mut Line<'_>,
    parse_predicate: impl Fn(&mut Line<'_>) -> Result<T, ParseError>,
    build: impl Fn(ServerSelector, &T) -> Condition,
) -> Result<Condition, ParseError> {
    let who = ServerSelector::parse_joined(line)?;
    let start = *line;
    let is_negated = line.accept_adverb("not");
    if !is_negated {
        line.accept_adverb("still");
    }
    let value = parse_predicate(line)?;
    if is_negated {
        Negation::Not.apply(|who| build(who, &value), who, start)
    } else {
        Ok(build(who, &value))
    }
}

/// Parses a condition like "a vote from S3 to S1 is in flight".
pub(super) fn parse_in_flight(line: &mut Line<'_>) -> Result<Condition, ParseError> {
    let has_article = line.accept_synonyms(&["a", "an", "the"]);
    let begins_with_no = !has_article && line.accept_synonyms(&["no"]);
    let filter = MessageFilter::parse(line)?;
    let is_negated = begins_with_no || line.accept_adverb("not");
    line.expect("is in flight")?;
    Ok(Condition::InFlight(filter).negated_if(is_negated))
}
