//! Decides which of a file's servers take part in a run, and gives them the run's IDs.
//!
//! A server takes part if it writes a line, or if a vote, a configuration, a cut link or a message names it. IDs follow
//! the natural order of the names, in which S2 comes before S10.

use crate::history::{Members, ServerId};
use crate::order::Order;
use crate::statement::{Claim, Statements};
use crate::time::leading_digits;

/// Spellings of "no vote", including -1 as an unsigned 32-bit or 64-bit number. A vote for one of these names counts
/// only if a server with that name also appears elsewhere in the run.
const NOBODY: [&str; 10] = [
    "0",
    "none",
    "null",
    "nil",
    "<nil>",
    "nobody",
    "undefined",
    "-",
    "4294967295",
    "18446744073709551615",
];

/// Returns the run's server names in natural order, and a map from the file's server IDs to the run's.
pub(super) fn assign_ids(statements: &Statements, order: &Order) -> (Vec<String>, Vec<Option<ServerId>>) {
    let mut is_used = vec![false; statements.servers.len()];
    let is_nobody = |name: &String| NOBODY.iter().any(|word| name.eq_ignore_ascii_case(word));
    let mut use_server = |server: ServerId| is_used[usize::from(server.0)] = true;
    for &(record, _) in order {
        use_server(statements.records[record as usize].server);
        for fact in statements.facts_of(record as usize) {
            match *fact {
                Claim::Vote(Some(server)) if !is_nobody(&statements.servers[usize::from(server.0)]) => {
                    use_server(server);
                }
                Claim::Members(members) => {
                    let Members { voters, old_voters } = &statements.members[members as usize];
                    voters.iter().chain(old_voters).copied().for_each(&mut use_server);
                }
                Claim::Cut(slot) => statements.cuts[slot as usize].iter().copied().for_each(&mut use_server),
                Claim::Sent(id) | Claim::Received(id) | Claim::Lost(id) => {
                    let message = &statements.messages[id as usize].message;
                    message.from.into_iter().chain(message.to).for_each(&mut use_server);
                }
                _ => (),
            }
        }
    }

    // Sort the servers that take part, and number them in that order.
    let mut used: Vec<usize> = (0..is_used.len()).filter(|&server| is_used[server]).collect();
    used.sort_by_cached_key(|&server| natural_key(&statements.servers[server]));
    let mut run_ids = vec![None; is_used.len()];
    for (slot, &server) in used.iter().enumerate() {
        run_ids[server] = Some(ServerId(slot as u16));
    }
    let names = used.into_iter().map(|server| statements.servers[server].clone());
    (names.collect(), run_ids)
}

/// A sort key that compares the numbers in names by value. `S10` becomes `[(0, "S"), (10, "")]`.
fn natural_key(name: &str) -> Vec<(u128, String)> {
    let mut parts = Vec::new();
    let mut rest = name;
    while !rest.is_empty() {
        let text_len = rest.find(|letter: char| letter.is_ascii_digit()).unwrap_or(rest.len());
        let (text, after) = rest.split_at(text_len);
        let (digits, after) = leading_digits(after);
        // The text goes in a pair of its own, so that it is compared before the number that follows it.
        parts.push((0, text.to_string()));
        parts.push((digits.parse().unwrap_or(0), String::new()));
        rest = after;
    }
    parts
}
