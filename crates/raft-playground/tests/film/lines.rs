//! Holds a passage's lines against the scenes that are shown under them.

use playground_text::{Arg, Lang, Text};
use raft_playground::model::example::Stop;
use raft_playground::model::{Role, Scene, ServerView, Target};

use super::viewer::{Line, Viewing};

/// What is wrong with the lines on the way to a stop.
pub(super) fn faults(viewing: &Viewing, stop: &Stop, lang: Lang) -> Vec<String> {
    let mut faults = Vec::new();
    let authored = &stop.outline.narration;
    if !authored.is_empty() && viewing.lines.len() != authored.len() {
        faults.push(format!("the author has {} lines: {:?}", authored.len(), viewing.lines));
    }
    if viewing.lines.is_empty() && viewing.seconds > 3.5 {
        faults.push(format!("no line in {:.1} s", viewing.seconds));
    }
    for line in &viewing.lines {
        let checks = [
            (is_readable(line, lang), "too short"),
            (!authored.is_empty() || shows_its_event(line), "late"),
            (stays_true(line, !authored.is_empty()), "outdated"),
        ];
        let failed = checks.into_iter().filter(|(holds, _)| !holds);
        faults.extend(failed.map(|(_, fault)| format!("{fault}: {line:?}")));
    }
    faults
}

/// At 250 words or 360 Chinese characters a minute, before the line is marked as past.
fn is_readable(line: &Line, lang: Lang) -> bool {
    let text = line.text.text(lang);
    let characters = text
        .chars()
        .filter(|letter| ('\u{4e00}'..='\u{9fff}').contains(letter))
        .count();
    let words = text.split(|letter: char| letter == ' ' || !letter.is_ascii() && letter != '’');
    let words = words.filter(|word| word.contains(char::is_alphanumeric)).count();
    line.current_seconds >= (words as f64 * 0.24 + characters as f64 / 6.0).max(1.0)
}

/// Whether the picture is still waiting for the event when the line appears, and has shown it by the end.
fn shows_its_event(line: &Line) -> bool {
    let (first, last) = (&line.scenes[0], &line.scenes[line.scenes.len() - 1]);
    let Some(has_happened) = effect(&line.text) else {
        return first.story != last.story || first.messages != last.messages || first.servers != last.servers;
    };
    actors(&line.text).all(|id| {
        let (before, after) = (server(first, id), server(last, id));
        has_happened(after) && (!has_happened(before) || before.term < after.term)
    })
}

/// What is true of the servers that a line is about once it has happened, if that is a matter of their roles.
fn effect(text: &Text) -> Option<fn(&ServerView) -> bool> {
    Some(match text.name() {
        "crashes" | "crashes_while_writing" | "fails_to_write" => |server| server.role == Role::Crashed,
        name if name.starts_with("restarts") => |server| server.role != Role::Crashed,
        name if name.starts_with("campaigns") => |server| server.role == Role::Candidate,
        "wins" | "wins_term" | "wins_both" | "wins_without" | "second_leader" => |server| server.role == Role::Leader,
        "steps_down" | "steps_down_and_drops" | "loses_quorum" | "gives_way" => |server| server.role == Role::Follower,
        "pauses" => |server| server.paused,
        "resumes" => |server| !server.paused,
        _ => return None,
    })
}

/// Whether the servers that the line points at keep their roles, apart from the one change that it may be about. An
/// author can tell of two changes at one instant, such as a crash and a restart.
fn stays_true(line: &Line, is_authored: bool) -> bool {
    let targets = line.scenes[0]
        .focus()
        .into_iter()
        .flat_map(|focus| focus.targets.targets());
    targets.into_iter().all(|target| {
        let Target::Server(id) = target else { return true };
        let present = line.scenes.iter().filter(|scene| scene.servers.len() as u64 >= id);
        let mut roles: Vec<Role> = present.map(|scene| server(scene, id).role).collect();
        roles.dedup();
        match effect(&line.text) {
            // A server can become a candidate on the way to its victory, but nothing may follow the event.
            Some(_) if roles.ends_with(&[Role::Candidate, Role::Leader]) => {
                line.text.name().contains("wins") || line.text.name() == "second_leader"
            }
            _ => roles.len() <= 2 + usize::from(is_authored),
        }
    })
}

/// The servers that act in a generated line.
fn actors(text: &Text) -> impl Iterator<Item = u64> {
    let who = text.args().into_iter().find(|(name, _)| *name == "who");
    let Some((_, Arg::List(names))) = who else {
        panic!("{text:?} names nobody");
    };
    let ids = names.iter().map(|name| match name.args()[..] {
        [(_, Arg::Number(id))] => id,
        _ => panic!("{name:?} is no server"),
    });
    ids.collect::<Vec<_>>().into_iter()
}

fn server(scene: &Scene, id: u64) -> &ServerView {
    &scene.servers[id as usize - 1]
}
