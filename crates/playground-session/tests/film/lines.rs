//! Holds a passage's lines against the scenes that are shown under them.

use std::rc::Rc;

use playground_session::model::example::Stop;
use playground_session::model::{Actor, Cargo, MessageView, Role, Scene, ServerView, Target};
use playground_text::{Arg, Lang, Text};
use raft_sim::{Event, EventKind, Timeline};

use super::viewer::{Line, Viewing};

/// What is wrong with the lines on the way to a stop.
pub(super) fn faults(viewing: &Viewing, stop: &Stop, lang: Lang, timeline: &Timeline) -> Vec<String> {
    let mut faults = Vec::new();
    let authored = &stop.outline.narration;
    if !authored.is_empty() && viewing.lines.len() != authored.len() {
        faults.push(format!("the author has {} lines: {:?}", authored.len(), viewing.lines));
    }
    if viewing.lines.is_empty() && viewing.seconds > 0.2 {
        faults.push(format!("no line in {:.1} s", viewing.seconds));
    }
    for line in &viewing.lines {
        let checks = [
            (is_readable(line, lang), "too short"),
            (!authored.is_empty() || shows_event(&line.text, &line.scenes), "late"),
            (
                is_on_time(line, timeline) || !authored.is_empty() && shows_news(line),
                "early",
            ),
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

/// Whether the line's event, or a cause of it that can be seen, has begun a second after the line has appeared. A line
/// without an event is about whatever is under way.
pub(super) fn is_on_time(line: &Line, timeline: &Timeline) -> bool {
    let Some((scene_count, cursor)) = line.first_second else {
        return true;
    };
    let scenes = &line.scenes[..scene_count];
    let has_event = !line.span.is_empty() && line.text.name() != "time_passes";
    if !has_event || cursor.step > line.span.start.step || scenes.iter().any(|scene| scene.staging.is_moving()) {
        return true;
    }
    let event = timeline.events().iter().find(|event| event.step > line.span.start.step);
    let mut causes = std::iter::successors(event.cloned(), |event| match event.kind {
        EventKind::TimerFired => None,
        _ => timeline.event(event.cause?),
    });
    let is_seen = |cause: Event| match cause.kind {
        EventKind::Sent { message, .. }
        | EventKind::Asked { message, .. }
        | EventKind::Answered { message, .. }
        | EventKind::Duplicated { message, .. } => {
            let mut flights = scenes.iter().flat_map(|scene| scene.in_flight());
            cursor.at.0 > line.from_us && flights.any(|flight| flight.id == message.0)
        }
        EventKind::TimerFired => cause.at.0 >= line.from_us && cause.step <= cursor.step,
        _ => false,
    };
    causes.any(is_seen)
}

/// Whether something other than routine is under way in a line's first second. A written line can sum that up.
fn shows_news(line: &Line) -> bool {
    let scenes = &line.scenes[..line.first_second.map_or(0, |(scene_count, _)| scene_count)];
    let has_news = |scene: &Rc<Scene>| {
        // The line may have appeared in the same frame as the news.
        let is_fresh = scene
            .story
            .first()
            .is_some_and(|news| news.at_us + 1_000 >= line.from_us);
        is_fresh || scene.in_flight().any(|message| !message.is_routine())
    };
    scenes.iter().any(has_news)
}

/// Whether the line's own event happens in these scenes, to each server or client that it names as acting.
fn shows_event(line: &Text, scenes: &[Rc<Scene>]) -> bool {
    let text = main_clause(line);
    let (first, last) = (&scenes[0], &scenes[scenes.len() - 1]);
    let [who, whom] = ["who", "whom"].map(|parameter| actors(&text, parameter));
    let servers = || who.iter().filter_map(|actor| actor.server());
    if is_reboot(line) {
        let is_down = |scene: &Scene, id| server(scene, id).role == Role::Crashed;
        let stays_down = text.name() == "crashes";
        return servers().all(|id| scenes.iter().any(|scene| is_down(scene, id)) && (stays_down || !is_down(last, id)));
    }
    if let Some(has_happened) = effect(&text) {
        return servers().all(|id| {
            let (before, after) = (server(first, id), server(last, id));
            has_happened(after) && (!has_happened(before) || before.term < after.term)
        });
    }

    let logs = |id: u64| [first, last].map(|scene| &scene.logs[id as usize - 1]);
    let commits = |id: u64| logs(id)[0].commit_index < logs(id)[1].commit_index;
    let sends = |is_meant: fn(&MessageView) -> bool| {
        let is_new = |message: &&MessageView| first.in_flight().all(|earlier| earlier.id != message.id);
        let sent = || scenes.iter().flat_map(|scene| scene.in_flight()).filter(is_new);
        who.iter()
            .all(|&actor| sent().any(|message| message.ends().0 == actor && is_meant(message)))
    };
    let arrives = |from: Actor, to: Actor| {
        let mut seen = scenes.iter().flat_map(|scene| scene.in_flight());
        seen.any(|message| message.ends() == (from, to) && last.in_flight().all(|later| later.id != message.id))
    };
    let news = || {
        last.story
            .iter()
            .filter(|told| first.story.first().is_none_or(|old| old.event < told.event))
    };
    match text.name() {
        "time_passes" => true,
        "replicates_and_confirms" => servers().all(commits),
        "writes_and_commits" | "writes_and_confirms" => whom.iter().copied().filter_map(Actor::server).all(commits),
        name if name.contains("commits") || name == "learns_commit" => servers().all(commits),
        "replicates" | "appends" | "appends_again" | "receives" | "overwrites" | "adopts_members" => {
            servers().all(|id| logs(id)[0].entries.log() != logs(id)[1].entries.log())
        }
        "votes" => servers().all(|id| {
            let [before, after] = [first, last].map(|scene| (server(scene, id).term, server(scene, id).voted_for));
            before != after && after.1.map(Actor::Server) == whom.first().copied()
        }),
        "writes" => sends(|message| matches!(message.cargo, Cargo::Write(..))),
        "reads" | "reads_locally" => sends(|message| matches!(message.cargo, Cargo::Read(..))),
        "checks_leadership" => sends(|message| message.cargo == Cargo::LeadershipCheck),
        "denies_old_log" => {
            sends(|message| matches!(&message.cargo, Cargo::Refusal(why) if why.text(Lang::En) == "log behind"))
        }
        "denies_old_term" | "denies_second_vote" => sends(|message| matches!(message.cargo, Cargo::Refusal(_))),
        "confirms_writes"
        | "answers"
        | "answers_late"
        | "answers_stale"
        | "answers_wrongly"
        | "redirects"
        | "turns_away"
        | "refuses_during_transfer" => whom
            .iter()
            .all(|&client| who.iter().any(|&server| arrives(server, client))),
        "ignores_outsider" => who.iter().all(|&server| arrives(whom[0], server)),
        "splits"
        | "regroups"
        | "is_isolated"
        | "is_reconnected"
        | "cut_between"
        | "cut_one_way"
        | "healed_between"
        | "healed_one_way"
        | "link_takes"
        | "link_takes_both_ways"
        | "several_links_take" => first.links != last.links,
        // The story ascribes what is done to a server to the operator or the cluster.
        _ => news().any(|told| {
            who.is_empty() || who.contains(&told.who) || matches!(told.who, Actor::Operator | Actor::Cluster)
        }),
    }
}

fn is_reboot(line: &Text) -> bool {
    matches!(line.name(), "reboots" | "and_then")
}

/// The line without additions such as "With the rule off".
fn main_clause(text: &Text) -> Text {
    match text.args().first() {
        Some(("line" | "clause", Arg::Text(inner))) => main_clause(inner),
        _ => text.clone(),
    }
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

/// Whether the servers that a line points at change their roles at most once from its event on. An author's line has no
/// known event, and can tell of two changes, such as a crash and a restart, or of a whole election.
fn stays_true(line: &Line, is_authored: bool) -> bool {
    let event = (0..line.scenes.len()).find(|&last| is_authored || shows_event(&line.text, &line.scenes[..=last]));
    let since_event = &line.scenes[event.unwrap_or(0).saturating_sub(1)..];
    line.scenes[0]
        .focus()
        .into_iter()
        .flat_map(|focus| focus.targets.targets())
        .all(|target| {
            let Target::Server(id) = target else { return true };
            let present = since_event.iter().filter(|scene| scene.servers.len() as u64 >= id);
            let mut roles: Vec<Role> = present.map(|scene| server(scene, id).role).collect();
            roles.dedup();
            let is_election = roles.ends_with(&[Role::Candidate, Role::Leader]);
            roles.len() <= 2 + usize::from(is_authored || is_reboot(&line.text)) || is_authored && is_election
        })
}

/// The servers and clients that one parameter of a generated line names.
fn actors(text: &Text, parameter: &str) -> Vec<Actor> {
    let Some((_, Arg::List(names))) = text.args().into_iter().find(|(name, _)| *name == parameter) else {
        return Vec::new();
    };
    let actor = |name: &Text| match (name.name(), &name.args()[..]) {
        ("other_servers", _) => None,
        ("client", &[(_, Arg::Number(id))]) => Some(Actor::Client(id)),
        (_, &[(_, Arg::Number(id))]) => Some(Actor::Server(id)),
        _ => None,
    };
    names.iter().filter_map(actor).collect()
}

fn server(scene: &Scene, id: u64) -> &ServerView {
    &scene.servers[id as usize - 1]
}
