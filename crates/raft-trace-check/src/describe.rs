//! Describes a trace's findings. The command and the page share these texts, each with its own server `names`.
//!
//! `names` is indexed by [`ServerId`]. There are three kinds of finding:
//!
//! - A [`Violation`] is a broken guarantee. Its evidence is a list of [`Step`]s, each a fact about one server.
//! - A [`Doubt`] looks like a violation, but a correct server could have written the same lines.
//! - [`Skipped`] lists the lines of the file that have the same [`Problem`].
//!
//! Samples of JSON are passed to the texts as arguments, because they are the same in every language.

use std::rc::Rc;

use playground_text::{Text, properties, shortened, trace as words};
use raft_core::Rule;

pub use crate::quote::{plain, short};
use crate::{
    Doubt, EntryId, Fact, Guarantee, History, Problem, ServerId, Skipped, Step, Violation, Vote, field_aliases,
};
pub use playground_text::grouped;

/// The name of a guarantee, and what it says.
pub fn guarantee(guarantee: Guarantee) -> [Text; 2] {
    match guarantee {
        Guarantee::ElectionSafety => [properties::election_safety(), properties::election_safety_says()],
        Guarantee::LeaderAppendOnly => [properties::leader_append_only(), properties::leader_append_only_says()],
        Guarantee::LogMatching => [properties::log_matching(), properties::log_matching_says()],
        Guarantee::LeaderCompleteness => [
            properties::leader_completeness(),
            properties::leader_completeness_says(),
        ],
        Guarantee::StateMachineSafety => [
            properties::state_machine_safety(),
            properties::state_machine_safety_says(),
        ],
        Guarantee::OneVotePerTerm => [words::one_vote_per_term(), words::one_vote_per_term_says()],
        Guarantee::TermsNeverFall => [words::terms_never_fall(), words::terms_never_fall_says()],
        Guarantee::CommitsNeverFall => [words::commits_never_fall(), words::commits_never_fall_says()],
    }
}

/// Sums up a violation by the step that completed it, or else by the name of its guarantee.
pub fn headline(names: &[Rc<str>], violation: &Violation) -> Text {
    let last_step = violation.contradiction.last();
    let server = last_step.map_or("", |step| &names[usize::from(step.server.0)]);
    match last_step.map(|step| step.fact) {
        Some(Fact::Elected { term }) => words::two_leaders(term),
        Some(Fact::Voted { term, .. }) => words::voted_twice(server, term),
        Some(Fact::TermFell { .. }) => words::term_fell(server),
        Some(Fact::CommitFell { .. }) => words::commit_fell(server),
        Some(Fact::Removed { .. }) => words::leader_removed(server),
        Some(Fact::Has { index, .. }) => words::logs_differ(index),
        Some(Fact::Lacks { index }) => words::leader_lacks(server, index),
        Some(Fact::Committed { index, .. }) => words::committed_differently(index),
        _ => {
            let [name, _meaning] = guarantee(violation.guarantee);
            name
        }
    }
}

/// Describes what happened in a step.
pub fn sentence(history: &History, names: &[Rc<str>], step: &Step) -> Text {
    let name = |server: ServerId| &*names[usize::from(server.0)];
    let server = name(step.server);
    match step.fact {
        Fact::Elected { term } => words::elected(server, term),
        Fact::Voted { term, candidate } if candidate == step.server => words::voted_for_itself(server, term),
        Fact::Voted { term, candidate } => words::voted(server, name(candidate), term),
        Fact::Restarted { term: None, .. } => words::restarted(server),
        Fact::Restarted { term: Some(term), vote } => match vote {
            Vote::Unknown => words::restarted_in(server, term),
            Vote::None => words::restarted_without_vote(server, term),
            Vote::For(candidate) => words::restarted_with_vote(server, term, name(candidate)),
        },
        Fact::TermFell { from, to } => words::term_went_back(server, from, to),
        Fact::CommitFell { from, to } => words::commit_went_back(server, from, to),
        Fact::Committed { index, entry, .. } => words::committed(server, index, entry_text(history, entry)),
        Fact::Lacks { index } => words::lacks(server, index),
        Fact::Has { index, entry, previous } => match previous {
            None => words::has(server, index, entry_text(history, entry)),
            Some(previous) => {
                words::has_after(server, index, entry_text(history, entry), entry_text(history, previous))
            }
        },
        Fact::Removed { first, last } => removed(server, first, last),
        Fact::AcknowledgedWithout { index } => words::acknowledged_without(server, index),
        Fact::Counted { had, voters } => words::counted(server, had.into(), voters.into()),
    }
}

/// Describes an entry by its term and content, as far as the trace reports them.
fn entry_text(history: &History, id: EntryId) -> Text {
    let entry = history.entry(id);
    match (&*entry.value, entry.term) {
        (_, None) => words::some_entry(),
        ("", Some(term)) => words::entry_of(term),
        (value, Some(term)) if shortened(value) == value => words::value_of(&short(value), term),
        // The number tells apart two values that differ only in what is cut off.
        (value, Some(term)) => words::value_of(&format!("{}#{}", short(value), id.0), term),
    }
}

/// The usual bug in a program that breaks this rule, or `None` if there is no text for the rule.
pub fn blame(rule: Rule) -> Option<Text> {
    Some(match rule {
        Rule::OneVotePerTerm => words::blame_one_vote_per_term(),
        Rule::PersistVote => words::blame_persist_vote(),
        Rule::RecordOwnVote => words::blame_record_own_vote(),
        Rule::MatchVoteTerm => words::blame_match_vote_term(),
        Rule::DistinctVotes => words::blame_distinct_votes(),
        Rule::Majority => words::blame_majority(),
        Rule::LogUpToDate => words::blame_log_up_to_date(),
        Rule::CompareTermFirst => words::blame_compare_term_first(),
        Rule::CommitOwnTermOnly => words::blame_commit_own_term_only(),
        Rule::AdoptHigherTerm => words::blame_adopt_higher_term(),
        Rule::RefuseLowerTerm => words::blame_refuse_lower_term(),
        Rule::CheckPreviousEntry => words::blame_check_previous_entry(),
        Rule::TruncateOnlyOnConflict => words::blame_truncate_only_on_conflict(),
        Rule::BoundCommitByMatch => words::blame_bound_commit_by_match(),
        Rule::AcknowledgeOnlyTheRequest => words::blame_acknowledge_only_the_request(),
        Rule::HintIsNotMatch => words::blame_hint_is_not_match(),
        Rule::PersistBeforeAcknowledge => words::blame_persist_before_acknowledge(),
        Rule::OverlappingMajorities => words::blame_overlapping_majorities(),
        Rule::KeepMatchingSuffix => words::blame_keep_matching_suffix(),
        Rule::ConfigurationWhenAppended => words::blame_configuration_when_appended(),
        Rule::OnlyVotersCount => words::blame_only_voters_count(),
        Rule::OwnTermBeforeMembership => words::blame_own_term_before_membership(),
        _ => return None,
    })
}

/// Says that a server removed the entries from `first` to `last`.
pub fn removed(server: &str, first: u64, last: u64) -> Text {
    if first == last {
        words::removed(server, first)
    } else {
        words::removed_many(server, first, last)
    }
}

/// Describes a problem and lists the lines that have it.
pub fn skipped(skipped: &Skipped) -> Text {
    let what = match &skipped.problem {
        Problem::NotJson => words::not_json(),
        Problem::CutOff => words::cut_off(),
        Problem::Malformed => words::malformed(),
        Problem::Lacks(field) => words::lacks_field(field),
        Problem::TooManyServers => words::too_many_servers(),
        Problem::UnknownField(field) => match field_aliases::resolve(field) {
            Some(meant) => words::misnamed_field(&short(field), meant),
            None => words::unknown_field(&short(field)),
        },
        Problem::WrongValue(field) => words::wrong_value(field),
        Problem::WrongTime => words::wrong_time(),
        Problem::OtherUnit(unit) => words::other_unit(unit),
        Problem::OtherNames(names) => words::other_names(&short(names)),
        Problem::OtherQuotes => words::other_quotes(),
        Problem::NotUtf8 => words::not_utf_8(),
        Problem::AfterEnd => words::after_end(),
        // `tac` is the Unix command that reverses a file's lines.
        Problem::NewestFirst => words::newest_first("tac"),
        Problem::Damaged => words::damaged(),
        // This problem concerns the whole file, so there are no lines to list.
        Problem::Archive(kind) => return words::archive(kind),
    };
    let lines = list_line_numbers(skipped);
    match skipped.count {
        1 => words::skipped(what, &lines),
        count => words::skipped_lines(what, &grouped(count), &lines),
    }
}

/// Lists the lines with a problem, as in `3, 17, …`. Only the first few line numbers were kept.
fn list_line_numbers(skipped: &Skipped) -> String {
    let numbers: Vec<String> = skipped.lines.iter().map(|&line| grouped(line.into())).collect();
    let mut list = numbers.join(", ");
    if skipped.count > numbers.len() as u64 {
        list.push_str(", …");
    }
    list
}

/// Says what a line leaves unclear, and which field would settle it.
pub fn doubt(&(doubt, line): &(Doubt, u32)) -> Text {
    let line = line.into();
    match doubt {
        Doubt::Unsaved => words::doubt_unsaved(line, r#""send":{"type":"RequestVote","to":…}"#),
        Doubt::HalfChanged => words::doubt_half_changed(line),
        Doubt::KilledInstance => words::doubt_killed(line, r#""event":"crash""#),
        Doubt::FirstEntry => words::doubt_first_entry(line, r#""log":[{"term":0,"index":1},…]"#),
        Doubt::WhichCheck => words::doubt_check(line, r#""receive":{"type":"AppendEntries","index":…}"#),
        Doubt::Restart => words::doubt_restart(line, r#""event":"start""#),
        Doubt::LogStart => words::doubt_log_start(line, r#""after":…"#),
        Doubt::Snapshot => words::doubt_snapshot(line, r#""snapshot":…"#),
        Doubt::UnknownLogs => words::doubt_logs(line, r#""log":[1,1,2]"#),
    }
}

/// Explains why a new run was assumed at a line that does not announce one.
pub fn guessed_run(line: u32) -> Text {
    words::guessed_run(line.into(), r#"{"run":"my test"}"#)
}

/// The verdict if nothing is broken. It says whether events may be missing.
pub fn all_hold(skipped: &[Skipped]) -> Text {
    // These problems hide no event of the run: the line was the program's other output, was read after all in another
    // unit of time, or came after the run had ended.
    let loses_nothing = |skipped: &Skipped| {
        matches!(
            skipped.problem,
            Problem::NotJson | Problem::OtherUnit(_) | Problem::AfterEnd
        )
    };
    if skipped.iter().all(loses_nothing) {
        words::all_hold()
    } else {
        words::all_read_hold()
    }
}

/// Says that a file has no events, and what a line needs.
pub fn no_events(file: &str) -> Text {
    words::no_events(file, r#"{"t":0.15,"server":"S1","role":"leader","term":1}"#)
}

/// How many servers and events a run has, and how long it takes.
pub fn summary(history: &History) -> Text {
    let servers = history.servers().len() as u64;
    let events = history.events().len() as u64;
    let end_us = history.events().last().map_or(0, |event| event.at_us);
    let events = if events == 1 {
        words::one_event()
    } else {
        words::events(&grouped(events))
    };
    words::summary(servers, events, &seconds(end_us))
}

/// Formats microseconds as seconds, with three decimals below ten seconds: `1.500`, but `12`.
fn seconds(us: u64) -> String {
    let whole = grouped(us / 1_000_000);
    match us {
        0..10_000_000 => format!("{whole}.{:03}", us / 1_000 % 1_000),
        _ => whole,
    }
}
