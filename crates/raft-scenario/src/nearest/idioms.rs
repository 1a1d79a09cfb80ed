//! Rewrites English idioms that the parser rejects, like "neither S1 nor S2 leads", into suggestions for the author.
//!
//! The general search for similar lines compares single words, so it would lose the meaning of these idioms.

use super::notation::server_number;
use crate::spelling::in_ascii;

/// Translates a clause into the script's language. Returns `None` if it has no known idiom.
///
/// If the result does not parse, the caller suggests no rewording at all. Returning the clause unchanged therefore
/// suppresses a misleading suggestion.
pub(super) fn reword(clause: &str) -> Option<String> {
    let clause = in_ascii(clause);
    let words: Vec<&str> = clause.split_whitespace().collect();
    if let Some(wording) = with_range_as_list(&words) {
        return Some(wording);
    }
    Some(match &words[..] {
        ["neither", one, "nor", other, predicate @ ..] => {
            let predicate = predicate.join(" ");
            format!("not {one} {predicate} and not {other} {predicate}")
        }
        ["neither", ..] => clause.replacen("neither", "not", 1).replace(" nor ", " or "),
        [
            verb @ ("drop" | "duplicate"),
            messages @ ..,
            "between",
            one,
            "and",
            other,
        ] => {
            let fault = format!("{verb} {}", messages.join(" "));
            format!("{fault} from {one} to {other}; {fault} from {other} to {one}")
        }
        ["write", rest @ ..] if !clause.contains("!=") => separate_writes(rest)?,
        // The search would find "lost its quorum", which says the opposite of having one.
        [who @ .., "has" | "have", "no", "quorum"] => format!("{} cannot reach a majority", who.join(" ")),
        [who @ .., "has", "a", "quorum"] | [who @ .., "has", "quorum"] => {
            format!("{} can reach a majority", who.join(" "))
        }
        [who @ .., "was" | "were", "never", "down"]
        | [who @ .., "has" | "have", "never", "been", "down"]
        | [who @ .., "never", "was" | "went", "down"] => format!("{} never crashed", who.join(" ")),
        [who @ .., "never", "leads" | "lead" | "led"] => format!("{} was never elected", who.join(" ")),
        [who @ .., "stops" | "stopped", "leading"] | [who @ .., "loses" | "lost", "leadership"] => {
            format!("{} no longer leads", who.join(" "))
        }
        [
            who @ ..,
            "becomes" | "became",
            "a",
            role @ ("follower" | "learner" | "voter" | "member"),
        ] if !who.contains(&"never") => format!("{} is a {role}", who.join(" ")),
        [entry @ .., "is", "uncommitted"] => format!("{} is not committed", entry.join(" ")),
        ["most", "servers" | "nodes", predicate @ ..] => format!("a majority {}", predicate.join(" ")),
        _ if words.contains(&"eventually") => format!(
            "{} within 5 s",
            clause.replace("eventually", "").replace("  ", " ").trim()
        ),
        [client, "retries" | "retried", times @ ..] => [&[*client, "asked again"], times].concat().join(" "),
        // The language cannot express "another server", so suggest nothing.
        ["another", ..] => clause.clone(),
        [client, "got", "no", "answer" | "reply"] if client.starts_with('c') => format!("{client} was told no value"),
        // "S1 has x!=1" becomes "S1 does not have x=1". For any other use of "!=", suggest nothing.
        _ if clause.contains("!=") => match clause.split_once(" has ") {
            Some((who, value)) => format!("{who} does not have {}", value.replace("!=", "=")),
            None => clause.clone(),
        },
        _ if clause.contains("the followers") => clause
            .replace("all the followers", "the followers")
            .replace("the followers", "all followers"),
        _ => return None,
    })
}

/// If the clause says that the leader has changed, returns the rest of it, such as " within 1 s".
pub(super) fn after_new_leader(clause: &str) -> Option<&str> {
    const SUBJECTS: &[&str] = &[
        "there is a new leader",
        "the leader changes",
        "a new leader",
        "new leader",
        "another leader",
        "a different leader",
        "another server",
        "a different server",
        "somebody else",
        "someone else",
    ];
    const VERBS: &[&str] = &[
        " is elected",
        " was elected",
        " has been elected",
        " leads",
        " becomes leader",
        " becomes the leader",
        " takes over",
    ];
    let rest = SUBJECTS.iter().find_map(|subject| clause.strip_prefix(subject))?;
    Some(VERBS.iter().find_map(|verb| rest.strip_prefix(verb)).unwrap_or(rest))
}

/// Whether the clause excludes something, as in "crash everybody but S1".
pub(super) fn has_exception(clause: &str) -> bool {
    [" but ", " except ", " unless ", " without "]
        .iter()
        .any(|word| clause.contains(word))
}

/// Turns "crash S3 to S5" into "crash S3, S4, S5", and likewise for the subject of a condition. After other verbs,
/// "S3 to S5" could mean a link or a message's direction.
fn with_range_as_list(words: &[&str]) -> Option<String> {
    let has_verb = ["crash", "restart", "pause", "resume", "isolate"].contains(words.first()?);
    let (verb, [first, "to" | "through", last, rest @ ..]) = words.split_at(usize::from(has_verb)) else {
        return None;
    };
    let ids = server_number(first)?..=server_number(last)?;
    let list = ids.map(|id| format!("S{id}")).collect::<Vec<_>>().join(", ");
    (!list.is_empty()).then(|| [verb, &[list.as_str()], rest].concat().join(" "))
}

/// Turns the words after "write" in "write x=1,y=2 by c2" into one write for each key.
fn separate_writes(words: &[&str]) -> Option<String> {
    let parts = words.iter().flat_map(|word| word.split(','));
    let parts: Vec<&str> = parts.filter(|part| !["", "and"].contains(part)).collect();
    let (pairs, rest) = parts.split_at(parts.iter().take_while(|part| part.contains('=')).count());
    let write = |pair: &&str| [&["write", *pair], rest].concat().join(" ");
    (pairs.len() > 1).then(|| pairs.iter().map(write).collect::<Vec<_>>().join("; "))
}
