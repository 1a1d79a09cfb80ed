//! The sections of the report that `play` prints about a scenario.

use std::fmt::Write as _;

use playground_session::model::{property, prose};
use playground_session::session::link_problem;
use playground_session::view::{describe_evidence, role, transcribe};
use playground_text::{Lang, Locale, shortened};
use raft_scenario::{FailureKind, Findings, Play, Puzzle, Scenario, Warning};
use raft_sim::{Code, EventKind, Index, Instant, Server};

/// Adds each event with its time and, on a second line, its reason.
pub(crate) fn events(play: &Play, locale: Locale, out: &mut String) {
    transcribe(&play.recording, play.end, |event, what, why| {
        // Timers and writes are left out, because the decisions that follow say more.
        if matches!(event.kind, EventKind::WriteIssued { .. } | EventKind::TimerFired) {
            return;
        }
        let _ = writeln!(out, "{:>13}  {}", time(event.at), what.shortened().sentence(locale));
        if let Some(why) = why {
            let _ = writeln!(out, "{:>13}    {}", "", why.shortened().sentence(locale));
        }
    });
}

fn time(Instant(us): Instant) -> String {
    format!("{}.{:03} ms", us / 1_000, us % 1_000)
}

/// Adds the state of the cluster at the end.
pub(crate) fn end(scenario: &Scenario, play: &Play, locale: Locale, out: &mut String) {
    let ms = play.end.at.0 / 1_000;
    let _ = writeln!(out, "{}: after {ms} ms", shortened(&scenario.title.en));
    for server in play.world.servers() {
        let _ = writeln!(out, "{}", describe_server(server, locale));
    }
    let properties = play.world.properties().into_iter();
    for violation in properties.flat_map(raft_sim::Properties::violations) {
        let id = violation.property.id();
        let at = time(violation.at);
        let facts = property::contradiction(violation.facts).shortened().sentence(locale);
        let _ = writeln!(out, "{id} was violated after {at}: {facts}");
    }
}

fn describe_server(server: &Server, locale: Locale) -> String {
    let name = locale.names.of(server.id().0);
    let Some(node) = server.node() else {
        return format!("{name}: down");
    };
    let role = role(server).word().text(locale);
    let mut parts = vec![format!("{name}: {role} in term {}", node.current_term())];
    parts.extend(
        node.voted_for()
            .map(|id| format!("voted for {}", locale.names.of(id.0))),
    );
    parts.extend(describe_log(server, node.commit_index()));
    let state = server.state().into_iter().flat_map(raft_sim::kv::Store::iter);
    parts.extend(state.map(|(key, value)| shortened(&format!("{key}={value}"))));
    parts.join(", ")
}

/// Lists the terms of a server's entries, as in "log [compacted up to entry 4] 2 3 (5 committed)". Returns `None` if
/// the log is empty and has never been compacted.
fn describe_log(server: &Server, commit_index: Index) -> Option<String> {
    let log = server.log();
    let mut parts = Vec::new();
    if log.base().index > Index(0) {
        parts.push(format!("[compacted up to entry {}]", log.base().index));
    }
    parts.extend(log.iter_from(Index(1)).map(|(_, entry)| entry.term.to_string()));
    (!parts.is_empty()).then(|| format!("log {} ({commit_index} committed)", parts.join(" ")))
}

pub(crate) fn failures(file: &str, play: &Play, flaws: &[Warning], locale: Locale) -> String {
    let mut out = String::from(match play.failures.len() + flaws.len() {
        0 => "\nNo failures.\n",
        1 => "\n1 failure:\n",
        _ => "\nFailures:\n",
    });
    for mut failure in play.failures.iter().cloned() {
        // A request is worded like a script, with "S2" for a server.
        if let FailureKind::Refused { request, .. } = &mut failure.kind {
            *request = prose::plain(request, locale.names);
        }
        let what = failure.describe().text(locale);
        let _ = writeln!(out, "{file}: {what}\n    ({})", failure.situation.text(locale));
        for sentence in describe_evidence(&failure.evidence) {
            let _ = writeln!(out, "    {}", sentence.text(locale));
        }
    }
    for flaw in flaws {
        let _ = writeln!(out, "{file}: {}", flaw.describe().text(locale));
    }
    out
}

/// Adds a note if a puzzle leaves out its solution or its number of moves.
pub(crate) fn omissions(puzzle: &Puzzle, out: &mut String) {
    let has_solution = puzzle.line.is_some();
    if !has_solution {
        *out += "The puzzle has no \"solution:\", so nothing shows that it can be solved. --search looks for one.\n";
    } else if puzzle.moves.is_none() {
        *out += "The puzzle has no \"moves:\", so it does not tell readers the best known number of moves.\n";
    }
}

/// Adds what a search has found, with links.
pub(crate) fn findings(findings: &Findings, puzzle: &Puzzle, puzzle_url: &str, out: &mut String) {
    let _ = writeln!(out, "\n{} attempts solved the puzzle.", findings.solutions);
    if let Some(found) = &findings.shortest
        && findings.shorter.is_none()
    {
        let _ = writeln!(
            out,
            "The shortest (moves: {}): {puzzle_url}&{}",
            found.moves,
            found.code()
        );
    }

    // Report each kind of shortcut only if the puzzle has a number of moves or an idea to compare with.
    let has_moves = puzzle.moves.is_some() || puzzle.line.is_some();
    let has_idea = !puzzle.idea.goals.is_empty();
    let aims = [
        has_moves.then_some((&findings.shorter, "with fewer moves")),
        has_idea.then_some((&findings.around, "without using the intended idea")),
    ];
    for (found, what) in aims.into_iter().flatten() {
        let _ = match found {
            Some(found) => writeln!(
                out,
                "One solved it {what} (moves: {}): {puzzle_url}&{}",
                found.moves,
                found.code()
            ),
            None => writeln!(out, "None solved it {what}."),
        };
    }
}

/// The history's code, which opens at its last moment. Fails if the history is too long.
pub(crate) fn code(play: &Play) -> Result<String, String> {
    let text = Code::new(play.recording.clone(), play.end, play.trace_hash).encode();
    match Code::decode(&text) {
        Ok(_) => Ok(text),
        Err(error) => Err(format!(
            "This history is too long. {}",
            link_problem(&error).text(Lang::En)
        )),
    }
}
