//! Advice for wordings that people try but the language does not have: the one wording that works, or the fact that
//! the simulator cannot do it.

use crate::spelling::is_keyword;

/// Phrases and their advice. `#` stands for a number.
const ADVICE: &[(&[&str], &str)] = &[
    // Instructions.
    (
        &["the workload", "start the workload", "set workload"],
        "the workload is set in the header and can only be stopped later with \"stop the workload\"",
    ),
    (
        &["every #", "repeat", "# times"],
        "a script has no loops, so write out each step",
    ),
    (
        &["for #"],
        "\"for\" only works with a goal, \"crash\", \"pause\", \"isolate\", \"cut\", \"partition\" or \"stall\"",
    ),
    (
        &["latency of", "slow down"],
        "try something like \"latency S3 <-> the rest 200 ms\"",
    ),
    (
        &[
            "crash c#",
            "pause c#",
            "isolate c#",
            "cut c#",
            "partition c#",
            "<-> c#",
            "-> c#",
            "| c#",
            "S# c#",
        ],
        "clients cannot crash or be cut off; to lose their messages, write \"drop every message from c1\"",
    ),
    (&["bandwidth"], "the simulated network has no bandwidth limit"),
    (&["delete"], "the simulated store cannot delete keys"),
    (
        &["steps down", "S# steps down"],
        "write \"transfer leadership to a follower\"",
    ),
    (
        &["elect"],
        "a script cannot choose the leader, but \"time out S1\" starts an election",
    ),
    (
        &["the next #"],
        "write \"drop the next heartbeat\" once for each message",
    ),
    (
        &["write # values", "write # entries", "write # keys", "# writes per"],
        "add a setting like \"workload: 1 client every 10 ms\"",
    ),
    (
        &["commit index of S# #"],
        "servers always start with a commit index of 0, because it is not saved to disk",
    ),
    (
        &["wait", "sleep"],
        "waiting is a step of its own; begin with \"+100 ms:\"",
    ),
    (
        &["S# in zone", "S# to zone"],
        "a server that is added later belongs to no zone; try something like \"zones: 2 + 1/1L\"",
    ),
    (
        &["of everybody", "of everyone", "of all"],
        "name the servers, like \"term of S1, S2, S3: 5\"",
    ),
    // Conditions.
    (
        &["is in zone"],
        "a condition cannot ask for the leader's zone; name the servers, like \"S1 or S2 leads\"",
    ),
    (
        &["sent no", "got no"],
        "try something like \"S1 never sent snapshot to S3\"",
    ),
    (
        &["("],
        "there are no parentheses, but \"and\" takes precedence over \"or\"",
    ),
    (
        &["no election", "the term is"],
        "try something like \"nobody is past term 2\"",
    ),
    (&["term # or less"], "try something like \"S1 is not past term 2\""),
    (&["has not changed"], "try something like \"S1 still leads term 1\""),
    (
        &["committed exactly", "committed at most", "commit index"],
        "try something like \"S1 has committed 1 and S1 has not committed 2\"",
    ),
    (
        &["entry # is committed"],
        "try something like \"the leader has committed 1\"",
    ),
    (
        &["x=# is committed", "committed x=#"],
        "try something like \"the leader has x=1\"",
    ),
    (
        &["caught up", "catches up"],
        "try something like \"S3 has the log of the leader\"",
    ),
    (&["all logs"], "write \"everybody has the log of the leader\""),
    (&["c# timed out"], "try something like \"c1 asked again\""),
    (&["every client"], "name each client, like \"c1 waits and c2 waits\""),
    (
        &["nextIndex", "matchIndex"],
        "a condition can only check the match index, like \"S1 believes S2 has entry 1\"",
    ),
    (
        &["exactly one", "only one"],
        "write \"somebody leads and not two servers lead\"",
    ),
    (&["at most one"], "write \"not two servers lead\""),
    // Settings.
    (&["S# # #"], "to give a server a log, write \"log of S1: 1 1 2\""),
    (
        &["learners"],
        "start with learners by writing \"zones: 2/1L\", or add one in a step, like \"then: add learner S4\"",
    ),
    (
        &["±", "+-", "+/-", "jitter"],
        "write a range, like \"latency: 80 to 120 ms\"",
    ),
    (
        &["% writes", "#% writes"],
        "leave it out: all remaining requests are writes",
    ),
    (
        &["options leases"],
        "write \"options: check-quorum\" and \"lease drift: 5%\" on separate lines",
    ),
];

/// The advice for an error between these two parts of a line, if the word at the error belongs to a known phrase.
pub(crate) fn advice(before: &str, after: &str) -> Option<&'static str> {
    let surrounds = |phrase: &&str| {
        let phrase: Vec<&str> = phrase.split(' ').collect();
        (0..phrase.len()).any(|split| {
            let (mut earlier, mut later) = (words(before).rev(), words(after));
            phrase[..split].iter().rev().all(|word| fits(earlier.next(), word))
                && phrase[split..].iter().all(|word| fits(later.next(), word))
        })
    };
    let row = ADVICE.iter().find(|(phrases, _)| phrases.iter().any(surrounds));
    row.map(|(_, advice)| *advice)
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split([' ', ':', ';', ',']).filter(|word| !word.is_empty())
}

fn fits(token: Option<&str>, word: &str) -> bool {
    let token = token.unwrap_or_default();
    match word.split_once('#') {
        Some((letter, sign)) => token.split_at_checked(letter.len()).is_some_and(|(start, number)| {
            start.eq_ignore_ascii_case(letter)
                && number.starts_with(|char: char| char.is_ascii_digit())
                && number.ends_with(sign)
        }),
        None if word.starts_with(char::is_alphabetic) => is_keyword(token, word),
        None => token.starts_with(word),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_advice_is_translated() {
        for (_, advice) in ADVICE {
            let chinese = crate::in_chinese(advice);
            let mut unquoted = chinese.split(['“', '”']).step_by(2);
            assert!(
                !unquoted.any(|part| part.contains(" a") || part.contains("the")),
                "{chinese}"
            );
            assert_ne!(chinese, *advice);
        }
    }
}
