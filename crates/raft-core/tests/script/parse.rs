//! Parses the notation for entries, members and positions in a script's arguments.

use raft_core::{Configuration, Entry, Index, NodeId, Payload, Position, Term};

use super::cluster::Result;

/// Parses entries as scripts write them: `1 2:x=3 2:{1,2,3}`.
pub(crate) fn parse_entries(text: &str) -> Result<Vec<Entry<String>>> {
    text.split_whitespace().map(parse_entry).collect()
}

/// An entry is its term, followed by a command or by members unless it is a no-op.
fn parse_entry(word: &str) -> Result<Entry<String>> {
    let (term, payload) = match word.split_once(':') {
        Some((term, members)) if members.starts_with('{') => (term, Payload::Configuration(parse_members(members)?)),
        Some((term, command)) => (term, Payload::Command(command.to_string())),
        None => (word, Payload::NoOp),
    };
    let term = Term(term.parse()?);
    Ok(Entry { term, payload })
}

/// Parses members as scripts write them: `{1,2,3}`, `{1,2,3+4}` with a learner, or the joint `{1,2,3=>1,2,4}`.
pub(crate) fn parse_members(text: &str) -> Result<Configuration> {
    let text = text.strip_prefix('{').and_then(|text| text.strip_suffix('}'));
    let text = text.ok_or("write members in braces")?;
    let list = |text: &str| -> Result<Vec<NodeId>> {
        let words = text.split(',').filter(|word| !word.is_empty());
        words.map(|word| Ok(NodeId(word.parse()?))).collect()
    };
    let (voters, learners) = text.split_once('+').unwrap_or((text, ""));
    let (outgoing, voters) = match voters.split_once("=>") {
        Some((outgoing, voters)) => (Some(outgoing), voters),
        None => (None, voters),
    };
    let next = Configuration::new(list(voters)?).with_learners(list(learners)?);
    Ok(match outgoing {
        Some(outgoing) => Configuration::new(list(outgoing)?).joint_with(&next),
        None => next,
    })
}

/// Parses a position in a log as scripts write it: `3@2` is entry 3 of term 2.
pub(crate) fn parse_position(text: &str) -> Result<Position> {
    let (index, term) = text.split_once('@').ok_or("write a position as index@term")?;
    Ok(Position {
        index: Index(index.parse()?),
        term: Term(term.parse()?),
    })
}
