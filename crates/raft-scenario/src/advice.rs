//! Advice for wordings that people try but the language lacks. The advice gives a wording that works, or says that the
//! simulator has no such feature.

use playground_text::{Text, grammar, hints};

use crate::repair::write;
use crate::spelling::is_keyword;

/// Phrases and their advice. `#` stands for a number.
type Row = (&'static [&'static str], fn() -> Text);

const ADVICE: &[Row] = &[
    // Instructions.
    (
        &["the workload", "start the workload", "set workload"],
        hints::workload_in_header,
    ),
    (&["every #", "repeat", "# times"], hints::no_loops),
    (&["for #"], hints::uses_of_for),
    (&["latency of", "slow down"], || {
        try_like("latency S3 <-> the rest 200 ms")
    }),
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
        hints::no_client_faults,
    ),
    (&["take snapshot", "snapshot S#"], || write("take a snapshot on S1")),
    (&["isolate S# from", "disconnect S# from"], || try_like("cut S1 <-> S2")),
    (&["reconnect S# to", "reconnect S# with"], || try_like("heal S1 <-> S2")),
    (&["set x=#", "put x=#"], || try_like("write x=1")),
    (&["drop #"], || try_like("loss 10 %")),
    (&["restart the old leader", "restart the former leader"], || {
        try_like("restart the crashed server")
    }),
    (&["the old leader", "the former leader"], hints::name_former_leader),
    (
        &[
            "on pre-vote",
            "on prevote",
            "on check-quorum",
            "on checkquorum",
            "enable",
        ],
        || try_like("set options: pre-vote, check-quorum"),
    ),
    (&["vote request", "request vote"], || {
        try_like("drop the next RequestVote")
    }),
    (&["AppendEntries reply", "AppendEntries response"], || {
        try_like("drop the next acknowledgement")
    }),
    (&["stop dropping", "stop delaying"], || write("leave messages alone")),
    (&["bandwidth"], hints::no_bandwidth),
    (&["delete"], hints::no_deletes),
    (&["steps down", "S# steps down"], || {
        write("transfer leadership to a follower")
    }),
    (&["elect", "make S# leader", "make S# the leader"], hints::cannot_elect),
    (
        &["timers", "the timers", "timeout never", "timeout off"],
        hints::manual_timeouts,
    ),
    (
        &["but S#", "but the leader", "except S#", "except the leader"],
        hints::no_exceptions,
    ),
    (&["the next #"], hints::drop_each),
    (
        &[
            "write # values",
            "write # entries",
            "write # keys",
            "# writes per",
            "clients #",
        ],
        hints::add_workload,
    ),
    (&["commit index of S# #"], hints::no_initial_commit),
    (&["wait", "sleep", "after #"], hints::wait_is_step),
    (&["of everybody", "of everyone", "of all"], hints::name_servers),
    // Conditions.
    (&["is in zone"], || try_like("zone east leads")),
    (&["("], hints::no_parentheses),
    (&["no election", "the term is"], || try_like("nobody is past term 2")),
    (&["term # or less"], || try_like("S1 is not past term 2")),
    (&["has not changed"], || try_like("S1 still leads term 1")),
    (
        &["committed at most", "commit index", "commit index at"],
        hints::commit_index,
    ),
    (&["committed x=#"], || try_like("S1 applied x=1")),
    (&["all logs", "all logs are equal"], || {
        write("everybody has the same log")
    }),
    (&["is removed", "was removed"], || try_like("S1 is no member")),
    (&["the voters", "the cluster has", "the change is"], || {
        try_like("the members are S1, S2, S3")
    }),
    (&["the write is"], || try_like("x=1 is committed")),
    (&["x=# is lost"], || write("a write vanished")),
    (&["an empty log"], || try_like("S1 has no entries")),
    (&["when S# times out", "S# timed out"], || {
        try_like("S1 became a candidate")
    }),
    (&["c# timed out"], || try_like("c1 asked again")),
    (&["every client"], hints::name_clients),
    (&["exactly one", "only one"], || {
        write("somebody leads and not two servers lead")
    }),
    (&["at most one"], || write("not two servers lead")),
    // Settings.
    (&["S# # #", "log S#"], hints::give_log),
    (&["learners"], hints::add_learners),
    (&["±", "+-", "+/-", "jitter"], hints::write_range),
    (&["% writes", "#% writes"], hints::rest_are_writes),
    (&["options leases"], hints::enable_leases),
    (&["pre-vote", "prevote", "check-quorum", "checkquorum"], || {
        try_like("options: pre-vote, check-quorum")
    }),
];

/// The advice for an error, if it is inside a known phrase. `before` and `after` are the line, split at the error.
pub(crate) fn advice(before: &str, after: &str) -> Option<Text> {
    for (phrases, advice) in ADVICE {
        if phrases.iter().any(|phrase| surrounds_error(phrase, before, after)) {
            return Some(advice());
        }
    }
    None
}

/// Whether the phrase can be split so that `before` ends with its first part and `after` begins with the rest.
///
/// For example, "isolate S# from" matches if `before` is "then: isolate S1" and `after` is "from S2".
fn surrounds_error(phrase: &str, before: &str, after: &str) -> bool {
    let phrase: Vec<&str> = phrase.split(' ').collect();
    (0..phrase.len()).any(|split| {
        let (first_part, rest) = phrase.split_at(split);
        ends_with_words(before, first_part) && starts_with_words(after, rest)
    })
}

fn ends_with_words(text: &str, phrase: &[&str]) -> bool {
    let mut tokens = words(text).rev();
    phrase.iter().rev().all(|word| matches_word(tokens.next(), word))
}

fn starts_with_words(text: &str, phrase: &[&str]) -> bool {
    let mut tokens = words(text);
    phrase.iter().all(|word| matches_word(tokens.next(), word))
}

fn try_like(example: &str) -> Text {
    hints::try_like(grammar::quoted(example))
}

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split([' ', ':', ';', ',']).filter(|word| !word.is_empty())
}

/// Whether the author's token matches a word of a phrase: a pattern like "S#" or "#%", a keyword, or a sign.
fn matches_word(token: Option<&str>, word: &str) -> bool {
    let token = token.unwrap_or_default();
    if let Some((prefix, suffix)) = word.split_once('#') {
        is_number_between(token, prefix, suffix)
    } else if word.starts_with(char::is_alphabetic) {
        is_keyword(token, word)
    } else {
        token.starts_with(word)
    }
}

fn is_number_between(token: &str, prefix: &str, suffix: &str) -> bool {
    let Some((start, number)) = token.split_at_checked(prefix.len()) else {
        return false;
    };
    start.eq_ignore_ascii_case(prefix)
        && number.starts_with(|char: char| char.is_ascii_digit())
        && number.ends_with(suffix)
}

#[cfg(test)]
mod tests;
