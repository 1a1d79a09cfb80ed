//! Decides which of a file's servers take part in a run, and gives them the run's IDs.
//!
//! A trace file can hold several runs, such as one for each test. [`Statements`] numbers the servers across the whole
//! file, but each run numbers only its own servers, from 0.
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

/// Returns the run's server names in natural order, and a map from the file's server IDs to the run's. `order` lists
/// the run's lines.
///
/// For example, if the file has S10, S7 and S2, and S7 is not in this run, the names are `["S2", "S10"]` and the map is
/// `[Some(1), None, Some(0)]`.
pub(super) fn assign_ids(statements: &Statements, order: &Order) -> (Vec<String>, Vec<Option<ServerId>>) {
    let mut file_ids = participants(statements, order);
    file_ids.sort_by_cached_key(|&file_id| natural_key(&statements.servers[file_id]));

    let mut names = Vec::with_capacity(file_ids.len());
    let mut run_ids = vec![None; statements.servers.len()];
    for (run_id, file_id) in file_ids.into_iter().enumerate() {
        names.push(statements.servers[file_id].clone());
        run_ids[file_id] = Some(ServerId(run_id as u16));
    }
    (names, run_ids)
}

/// The servers that take part in a run, as indexes into `statements.servers`.
fn participants(statements: &Statements, order: &Order) -> Vec<usize> {
    let mut takes_part = vec![false; statements.servers.len()];
    let mut include = |server: ServerId| takes_part[usize::from(server.0)] = true;
    for &(record, _time_us) in order {
        // Include the server that wrote the line, and those that the line mentions.
        include(statements.records[record as usize].server);
        for &claim in statements.facts_of(record as usize) {
            for_each_named_server(statements, claim, &mut include);
        }
    }
    (0..takes_part.len()).filter(|&file_id| takes_part[file_id]).collect()
}

/// Visits the servers that a claim names. Except for a vote, the claim holds an index into a table of `statements`.
fn for_each_named_server(statements: &Statements, claim: Claim, mut visit: impl FnMut(ServerId)) {
    match claim {
        Claim::Vote(Some(server)) if !means_no_vote(&statements.servers[usize::from(server.0)]) => visit(server),
        Claim::Members(index) => {
            let Members { voters, old_voters } = &statements.members[index as usize];
            voters.iter().chain(old_voters).copied().for_each(visit);
        }
        Claim::Cut(index) => statements.cuts[index as usize].iter().copied().for_each(visit),
        Claim::Sent(index) | Claim::Received(index) | Claim::Lost(index) => {
            let message = &statements.messages[index as usize].message;
            message.from.into_iter().chain(message.to).for_each(visit);
        }
        _ => (),
    }
}

fn means_no_vote(name: &str) -> bool {
    NOBODY.iter().any(|word| name.eq_ignore_ascii_case(word))
}

/// A sort key that compares the numbers in names by value. `dc1-n10` becomes `[("dc", 1), ("-n", 10)]`.
fn natural_key(name: &str) -> Vec<(String, u128)> {
    let mut parts = Vec::new();
    let mut rest = name;
    while !rest.is_empty() {
        let text_len = rest.find(|letter: char| letter.is_ascii_digit()).unwrap_or(rest.len());
        let (text, after) = rest.split_at(text_len);
        let (digits, after) = leading_digits(after);
        parts.push((text.to_string(), digits.parse().unwrap_or(0)));
        rest = after;
    }
    parts
}
