//! Extracts the lines of `raft-core` that the rules figure quotes, as constants for `src/source.rs`.
//!
//! The build fails unless each anchor occurs exactly once in its file.

use std::fmt::Write as _;
use std::ops::RangeInclusive;
use std::path::Path;
use std::{env, fs};

const CORE: &str = "../raft-core/src";

/// The constant's name, an anchor text that identifies one line, and the range of lines to quote relative to that line.
type Quote = (&'static str, &'static str, RangeInclusive<isize>);

/// The quotes, grouped by file. The page has room for three lines. A name that begins with `READS_` marks the place
/// where the core checks that rule.
#[rustfmt::skip]
const QUOTES: &[(&str, &[Quote])] = &[
    ("node.rs", &[
        ("ADOPT_TERM", "current_term: term,", -1..=1),
        ("READS_ADOPT_HIGHER_TERM", "Rule::AdoptHigherTerm", -1..=0),
        ("READS_MATCH_VOTE_TERM", "Rule::MatchVoteTerm", 0..=0),
    ]),
    ("node/election.rs", &[
        ("VOTE_FOR_SELF", "Rule::RecordOwnVote", 0..=2),
        ("WIN", "if is_elected &&", 0..=1),
        ("READS_DISTINCT_VOTES", "Rule::DistinctVotes", -1..=0),
    ]),
    ("node/follower.rs", &[
        ("HEAR_LEADER", "let election_timer = Some(self.new_follower_timer(now));", 0..=0),
        ("GIVE_WAY", "self.become_follower(now, Some(leader), effects);", 0..=0),
        ("REJECT_OLD_LEADER", "Rule::RefuseLowerTerm", 0..=0),
        ("CHECK_PREVIOUS", "if let Some(by) = self.check_consistency(request.previous)", 0..=0),
        ("PREVIOUS_MISSING", "None => Some(EntriesRejection::PreviousMissing", -1..=0),
        ("PREVIOUS_DIFFERS", "Rule::CheckPreviousEntry", 0..=1),
        ("STORE_ENTRIES", "self.replace_log_after(keep, take(entries));", 0..=0),
        ("READS_TRUNCATE_ONLY_ON_CONFLICT", "Rule::TruncateOnlyOnConflict", -1..=0),
        ("LEARN_COMMIT", "let index = commit.min(bound);", 0..=1),
        ("READS_BOUND_COMMIT_BY_MATCH", "Rule::BoundCommitByMatch", 0..=1),
        ("SAVE_ENTRIES", "} else if has_new_entries {", 0..=1),
    ]),
    ("node/persistence.rs", &[
        ("APPLY", "effects.apply(next, entry);", -1..=1),
        ("READS_PERSIST_VOTE", "Rule::PersistVote", 0..=0),
        ("READS_WRITE_TERM_WITH_ENTRIES", "Rule::WriteTermWithEntries", 0..=1),
    ]),
    ("node/replication.rs", &[
        ("SEND_HEARTBEAT", "{ .. } => replicator.send_heartbeat(to, peer, effects),", -1..=0),
        ("APPEND", "self.replace_log_after(last, Entries::from(entry));", -1..=0),
        ("GO_BACK", "let common = self.log.last_with_term_at_most(", -1..=0),
        ("READS_HINT_IS_NOT_MATCH", "Rule::HintIsNotMatch", 0..=0),
        ("COMMIT", "self.commit_to(index, effects);", 0..=1),
        ("OWN_TERM_ONLY", "Rule::CommitOwnTermOnly", 0..=0),
        ("READS_PERSIST_BEFORE_ACKNOWLEDGE", "Rule::PersistBeforeAcknowledge", -1..=0),
    ]),
    ("node/timers.rs", &[
        ("RANDOM_TIMEOUT", "Rule::RandomizedTimeouts", 0..=1),
        ("RESET_TIMER", "follower.election_timer = Some(timer);", 0..=0),
    ]),
    ("node/voting.rs", &[
        ("DENY_OLD_CANDIDATE", "if term < current_term {", 0..=1),
        ("GRANT_VOTE", "voted_for: Some(candidate),", -1..=1),
        ("ALREADY_VOTED", "Rule::OneVotePerTerm", -1..=0),
        ("COMPARE_LOGS", "Rule::LogUpToDate", 0..=0),
        ("READS_COMPARE_TERM_FIRST", "Rule::CompareTermFirst", 0..=1),
        ("READS_EQUAL_LOGS_MAY_WIN", "Rule::EqualLogsMayWin", 0..=0),
        ("SAVE_VOTE", "let written = self.persist_changes(effects);", 0..=0),
    ]),
    ("quorum.rs", &[
        ("READS_MAJORITY", "rules.has(Rule::Majority)", 0..=1),
        ("READS_ONLY_VOTERS_COUNT", "rules.has(Rule::OnlyVotersCount)", 0..=0),
        ("READS_OVERLAPPING_MAJORITIES", "rules.has(Rule::OverlappingMajorities)", 0..=0),
    ]),
];

fn main() {
    let mut constants = String::new();
    for (file, quotes) in QUOTES {
        let path = format!("{CORE}/{file}");
        println!("cargo::rerun-if-changed={path}");
        let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("cannot read {path}: {error}"));
        let lines: Vec<&str> = text.lines().collect();
        for (name, anchor, around) in *quotes {
            let Some((line, code)) = quote(&lines, anchor, around) else {
                println!("cargo::error=`{anchor}` must be in {path} exactly once: adapt {name} in build.rs");
                continue;
            };
            let source = format!("Source {{ file: {file:?}, line: {line}, code: {code:?} }}");
            let _ = writeln!(constants, "pub const {name}: &Source = &{source};");
        }
    }
    let folder = env::var_os("OUT_DIR").expect("cargo names the folder");
    fs::write(Path::new(&folder).join("quotes.rs"), constants).expect("the folder can be written to");
}

/// Returns the number of the first quoted line, and the lines without their common indentation. Returns `None` unless
/// exactly one line contains `anchor` and the range `around` that line is within the file.
fn quote(lines: &[&str], anchor: &str, around: &RangeInclusive<isize>) -> Option<(usize, String)> {
    let mut matches = (0..lines.len()).filter(|&index| lines[index].contains(anchor));
    let index = matches.next()?;
    if matches.next().is_some() {
        return None;
    }
    let first = index.checked_add_signed(*around.start())?;
    let quoted = lines.get(first..=index.checked_add_signed(*around.end())?)?;
    let indentation = quoted.iter().map(|line| line.len() - line.trim_start().len()).min()?;
    let quoted: Vec<&str> = quoted.iter().map(|line| &line[indentation..]).collect();
    Some((first + 1, quoted.join("\n")))
}
