//! Advice for wordings that people try but the language lacks. The advice shows examples that work, or says that the
//! simulator has no such feature. It is fixed text, and never built from the author's line. An
//! example keeps the author's tense, because a state in the present says nothing about the past.

use playground_text::{Text, hints, mistakes};

use crate::lists::one_of;
use crate::spelling::is_keyword;
use Advice::{Examples, Hint};

enum Advice {
    /// Valid wordings. Where a phrase could mean several things, there is one for each.
    Examples(&'static [&'static str]),
    Hint(fn() -> Text),
}

/// Phrases and their advice. `#` stands for a number, `_` for any word, and `x=1` for any key and value. The first
/// match wins.
#[rustfmt::skip]
const ADVICE: &[(&[&str], Advice)] = &[
    // Instructions.
    (&["the workload", "start the workload", "set workload"], Hint(hints::workload_in_header)),
    (&["every #", "repeat", "# times"], Hint(hints::no_loops)),
    (&["wait", "sleep", "after #", "run for"], Hint(hints::wait_is_step)),
    (&["_ at #", "_ when", "_ then", "_ as soon as"], Hint(hints::own_step)),
    (&["leads for #", "always", "stays", "remains"], Hint(hints::no_duration)),
    (&["for #"], Hint(hints::uses_of_for)),
    (&["latency of", "slow down"], Examples(&["latency S3 <-> the rest 200 ms"])),
    (&["crash c#", "pause c#", "isolate c#", "cut c#", "partition c#"], Hint(hints::no_client_faults)),
    (&["<-> c#", "-> c#", "| c#", "S# c#"], Hint(hints::no_client_faults)),
    (&["take snapshot", "snapshot S#"], Examples(&["take a snapshot on S1"])),
    (&["isolate _ from", "disconnect _ from", "cut _ and"], Examples(&["cut S1 <-> S2"])),
    (&["reconnect _ to", "reconnect _ with"], Examples(&["heal S1 <-> S2"])),
    (&["partition {", "partition [", "partition ("], Examples(&["partition S1, S2 | the rest"])),
    (&["resume the disk"], Examples(&["unstall the disk of S1"])),
    (&["set x=1", "put x=1", "c# writes"], Examples(&["write x=1", "write x=1 by c2"])),
    (&["write x=1 x=1", "write x=1 and x=1"], Examples(&["write x=1; write y=2"])),
    (&["say"], Examples(&["at 0 ms: say: …"])),
    (
        &["c# stops", "c# quits", "c# aborts", "c# cancels", "c# times out", "give up", "stop c#"],
        Examples(&["c1 gives up"]),
    ),
    (&["drop #"], Examples(&["loss 10 %"])),
    (&["messages between"], Examples(&["drop every message from S1 to S2; drop every message from S2 to S1"])),
    (&["the old leader", "the former leader"], Hint(hints::name_former_leader)),
    (
        &["on pre-vote", "on prevote", "on check-quorum", "on checkquorum", "enable"],
        Examples(&["set options: pre-vote, check-quorum"]),
    ),
    (&["vote request", "request vote"], Examples(&["drop the next RequestVote"])),
    (&["AppendEntries reply", "AppendEntries response"], Examples(&["acknowledgement", "rejection"])),
    (&["reply", "replies", "response"], Examples(&["answer", "acknowledgement", "rejection", "vote", "denial"])),
    (&["stop dropping", "stop delaying"], Examples(&["leave messages alone"])),
    (&["bandwidth"], Hint(hints::no_bandwidth)),
    (&["delete"], Hint(hints::no_deletes)),
    (&["steps down", "S# steps down"], Examples(&["transfer leadership to a follower"])),
    (&["elect", "make _ leader", "make _ the leader"], Hint(hints::cannot_elect)),
    (&["timers", "the timers", "timeout never", "timeout off"], Hint(hints::manual_timeouts)),
    (&["set timeouts of", "set the timeouts of"], Hint(hints::automatic_for_all)),
    (&["but S#", "but the leader", "except", "the others", "crash S# to S#"], Hint(hints::no_exceptions)),
    (&["the next #"], Hint(hints::drop_each)),
    (&["write # values", "write # entries", "write # keys", "# writes per", "clients #"], Hint(hints::add_workload)),
    (&["commit index of S# #"], Hint(hints::no_initial_commit)),
    (&["of everybody", "of everyone", "of all"], Hint(hints::name_servers)),

    // Conditions.
    (&["no follower", "any follower", "some follower", "none of", "neither"], Hint(hints::none_or_any)),
    (&["no candidate", "any candidate", "some candidate"], Hint(hints::none_or_any)),
    (&["the followers"], Examples(&["every follower", "S2"])),
    (&["most servers", "most nodes"], Examples(&["a majority has x=1"])),
    (
        &["a new leader", "there is a new leader", "the leader changes", "another server", "another leader", "else"],
        Hint(hints::wait_for_new_leader),
    ),
    (&["never led", "was never the leader", "was never leader"], Examples(&["S1 was never elected"])),
    (&["was never down", "never went down"], Examples(&["S1 never crashed"])),
    (
        &["led", "was the leader", "was leader", "was not the leader"],
        Examples(&["S1 was elected", "S1 was never elected"]),
    ),
    (&["was down", "was not down"], Examples(&["S1 crashed", "S1 never crashed"])),
    (&["has x=1"], Examples(&["S1 has x=1", "S1 does not have x=1"])),
    (&["stops leading", "loses leadership"], Examples(&["S1 no longer leads"])),
    (&["lost leadership"], Examples(&["S1 stepped down", "S1 never stepped down"])),
    (&["becomes a follower"], Examples(&["S1 is a follower"])),
    (&["became a follower"], Examples(&["S1 stepped down", "S1 gave way to S2"])),
    (&["has a quorum", "has quorum"], Examples(&["S1 can reach a majority", "S1 cannot reach a majority"])),
    (&["eventually"], Examples(&["expect S1 leads within 5 s"])),
    (&["_ is violated", "_ holds"], Examples(&["violated log-matching", "held log-matching"])),
    (&["is in zone"], Examples(&["zone east leads"])),
    (&["("], Hint(hints::no_parentheses)),
    (&["has term"], Examples(&["S1 is in term 2"])),
    (&["no election", "the term is"], Examples(&["nobody is past term 2", "everybody is in term 2"])),
    (&["term # or less"], Examples(&["S1 is not past term 2"])),
    (&["has not changed"], Examples(&["S1 still leads term 1"])),
    (&["committed at most", "commit index", "commit index at"], Hint(hints::commit_index)),
    (&["committed x=1"], Examples(&["S1 applied x=1", "S1 never applied x=1"])),
    (&["all logs", "all logs _", "all logs are _"], Examples(&["everybody has the same log"])),
    (&["truncates", "truncated"], Examples(&["S1 removed entries", "S1 never removed entries"])),
    (&["is removed"], Examples(&["S1 is no member"])),
    (&["was removed", "was a", "was in", "was up", "was isolated", "had", "followed"], Hint(mistakes::past_state)),
    (&["the voters", "the cluster has", "the change is"], Examples(&["the members are S1, S2, S3"])),
    (&["x=1 is lost", "x=1 is gone"], Examples(&["nobody logged x=1", "S1 does not have x=1"])),
    (&["the write is", "x=1 is"], Examples(&["x=1 is committed", "x=1 is not committed"])),
    (&["x=1 and x=1"], Examples(&["S1 has x=1 and y=2"])),
    (&["an empty log"], Examples(&["S1 has no entries"])),
    (&["c# timed out", "retries", "retried"], Examples(&["c1 asked again", "c1 never asked again"])),
    (&["when _ times out", "_ timed out"], Examples(&["S1 became a candidate", "S1 never became a candidate"])),
    (&["every client"], Hint(hints::name_clients)),
    (
        &["exactly one leader", "exactly one _ leads", "only one leader", "only one _ leads"],
        Examples(&["somebody leads and not two servers lead"]),
    ),
    (&["at most one leader", "at most one _ leads"], Examples(&["not two servers lead"])),

    // Settings.
    (&["S# # #", "log S#"], Hint(hints::give_log)),
    (&["learners"], Hint(hints::add_learners)),
    (&["±", "+-", "+/-", "jitter"], Hint(hints::write_range)),
    (&["% writes", "#% writes"], Hint(hints::rest_are_writes)),
    (&["options leases"], Hint(hints::enable_leases)),
    (&["pre-vote", "prevote", "check-quorum", "checkquorum"], Examples(&["options: pre-vote, check-quorum"])),
];

impl Advice {
    fn text(&self) -> Text {
        match self {
            Examples(wordings) => hints::try_like(one_of(wordings)),
            Hint(hint) => hint(),
        }
    }
}

/// The advice for an error, if it is inside a known phrase. `before` and `after` are the line, split at the error.
pub(crate) fn advice(before: &str, after: &str) -> Option<Text> {
    for (phrases, advice) in ADVICE {
        if phrases.iter().any(|phrase| surrounds_error(phrase, before, after)) {
            return Some(advice.text());
        }
    }
    None
}

/// Whether the phrase can be split so that `before` ends with its first part and `after` begins with the rest.
///
/// For example, "isolate _ from" matches if `before` is "then: isolate S1" and `after` is "from S2".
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

fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split([' ', ':', ';', ',']).filter(|word| !word.is_empty())
}

/// Whether the author's token matches a word of a phrase: a pattern like "S#" or "#%", a keyword, or a sign.
fn matches_word(token: Option<&str>, word: &str) -> bool {
    let token = token.unwrap_or_default();
    if let Some((prefix, suffix)) = word.split_once('#') {
        is_number_between(token, prefix, suffix)
    } else if word == "_" {
        !token.is_empty()
    } else if word == "x=1" {
        token.contains('=')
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
