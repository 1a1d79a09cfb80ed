//! Reads the names by which an author refers to servers, clients and the operator.

use super::Actor;

const CLIENT_NUMBER_MAX: u64 = 16;

/// The server, client or operator that one item of a list of lifelines names.
pub(super) fn parse_lifeline(given: &str, names: &[impl AsRef<str>], servers_max: u64) -> Option<Actor> {
    let word = given.to_lowercase();
    let named = names.iter().position(|name| name.as_ref().to_lowercase() == word);
    let numbered = word.strip_prefix('s').and_then(|number| number.parse().ok());
    let server = named.map(|nth| nth as u64 + 1).or(numbered);
    let server = server.filter(|server| (1..=servers_max).contains(server));
    server.map(Actor::Server).or(client_or_operator(&word))
}

/// Parses `operator`, or a client such as `c1`. The word must be in lower case.
pub(super) fn client_or_operator(word: &str) -> Option<Actor> {
    if word == "operator" {
        return Some(Actor::Operator);
    }
    let number = word.strip_prefix('c')?.parse().ok()?;
    (1..=CLIENT_NUMBER_MAX)
        .contains(&number)
        .then_some(Actor::Client(number))
}
