//! Compares the drawn sequence diagram with the simulator's events, for every example and for random runs.
//!
//! A drawing consists of parts, such as arrows and boxes. Each part lists its points: the lifeline (column) and the
//! event at which it is attached. Three things must hold: the parts are in the order of their events, no important
//! event is missing, and no part is covered or cut off.
//!
//! For a longer run:
//! `SEQUENCE_SEEDS=2000 cargo test -p playground-session --test integration sequence::order -- --ignored`

use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

use playground_session::layout::Rect;
use playground_session::model::sequence::{Item, Sequence, Stamp};
use playground_session::model::{Actor, Layers};
use playground_session::picture::sequence::{Drawing, Part};
use playground_session::session::{Action, Command, Links, Session};
use playground_session::view::library;
use playground_text::Lang;
use raft_core::{Instant, Random, Reason};
use raft_sim::{Event, EventKind, MessageId};

use super::{draw_session, shown};
use crate::claims::random_action;
use crate::controls::Controls;

const SEEDS: u64 = 40;
const ACTIONS_PER_RUN: usize = 12;
const ARTICLE_WIDTH: f64 = 668.0;
const PHONE_WIDTH: f64 = 360.0;

/// What an event means for the lifeline on which it is drawn.
enum Meaning {
    Sends(MessageId),
    Receives(MessageId),
    Other,
}

/// Classifies an event that is drawn on `actor`'s lifeline. Fails if the event does not belong there.
fn meaning(actor: Actor, event: &Event) -> Result<Meaning, String> {
    // These events need not be drawn on their own server's lifeline.
    match event.kind {
        EventKind::Asked { client, message, .. } if actor == Actor::Client(client.0) => {
            return Ok(Meaning::Sends(message));
        }
        EventKind::Duplicated { message, .. } => return Ok(Meaning::Sends(message)),
        EventKind::Commanded(_) => return Ok(Meaning::Other),
        _ => {}
    }
    // Only servers' lifelines can be checked further: an outdated answer reaches a client without an event.
    if actor.server().is_none() {
        return Ok(Meaning::Other);
    }
    if event.server.map(|server| Actor::Server(server.0)) != Some(actor) {
        return Err(format!("{event:?} is drawn on {actor:?}"));
    }
    Ok(match event.kind {
        EventKind::Sent { message, .. } | EventKind::Answered { message, .. } => Meaning::Sends(message),
        EventKind::Delivered { message, .. }
        | EventKind::Undeliverable { message, .. }
        | EventKind::RequestDelivered { message, .. }
        | EventKind::RequestLost { message, .. } => Meaning::Receives(message),
        _ => Meaning::Other,
    })
}

/// Checks that time runs downward on each lifeline and for each message. Returns how many messages arrive below the
/// row in which they leave.
fn check_order(drawing: &Drawing, events: &HashMap<u64, Event>) -> Result<usize, String> {
    // Group the points by lifeline, and note where each message leaves and arrives.
    let mut lifelines: HashMap<Actor, Vec<(u64, &Part)>> = HashMap::new();
    let mut send_y = HashMap::new();
    let mut arrivals = Vec::new();
    for part in &drawing.parts {
        // Event 0 marks an author's note, which has no event to compare with.
        for &(actor, stamp) in part.points.iter().filter(|(_, stamp)| stamp.event > 0) {
            match meaning(actor, &events[&stamp.event])? {
                Meaning::Sends(message) => {
                    send_y.insert(message, part.y);
                }
                Meaning::Receives(message) => arrivals.push((message, part)),
                Meaning::Other => {}
            }
            // An event of the whole cluster is drawn across all lifelines.
            let heads = drawing.heads.iter().map(|head| head.actor);
            for lifeline in heads.filter(|&lifeline| actor == lifeline || actor == Actor::Cluster) {
                lifelines.entry(lifeline).or_default().push((stamp.event, part));
            }
        }
    }

    for (actor, points) in lifelines {
        check_lifeline(actor, points)?;
    }

    // A message arrives in the row in which it leaves, or below it.
    let mut late = 0;
    for (message, part) in arrivals {
        match send_y.get(&message) {
            Some(&y) if y <= part.y => late += usize::from(y < part.y),
            _ => return Err(format!("“{}” arrives without having been sent", part.text)),
        }
    }
    Ok(late)
}

/// Checks that later events are drawn lower on one lifeline. Each point is an event's id and its part.
fn check_lifeline(actor: Actor, mut points: Vec<(u64, &Part)>) -> Result<(), String> {
    points.sort_by_key(|&(event, _)| event);
    for pair in points.windows(2) {
        let (earlier, above) = pair[0];
        let (later, below) = pair[1];
        // One event can have several parts, and one part can stand for several events.
        let needs_own_row = earlier < later && !std::ptr::eq(above, below);
        if needs_own_row && above.y >= below.y {
            return Err(format!("on {actor:?}, “{}” is not above “{}”", above.text, below.text));
        }
    }
    Ok(())
}

/// Checks that every crash, election and commit is either drawn or inside a *fold*: a line that says "left out".
fn check_completeness(sequence: &Sequence, drawing: &Drawing, events: &HashMap<u64, Event>) -> Result<(), String> {
    // An empty diagram has no events in its range.
    let first = sequence.items.first().map_or(u64::MAX, |item| Item::at(item).event);
    let folds = folded_steps(sequence, drawing);
    for event in events.values() {
        // An author can make the diagram begin after a given step.
        let is_after_start = sequence.break_step.is_none_or(|step| event.step > step);
        let is_in_range = event.id.0 >= first && event.step <= sequence.step && is_after_start;
        let is_folded = folds.iter().any(|fold| fold.contains(&event.step));
        if is_in_range && is_crash_election_or_commit(event) && !is_folded && !is_drawn(drawing, event) {
            return Err(format!("{event:?} is missing"));
        }
    }
    Ok(())
}

fn is_crash_election_or_commit(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::Crashed { .. } | EventKind::Because(Reason::Elected { .. } | Reason::MajorityMatched { .. })
    )
}

/// Whether anything from the event's simulation step is drawn on its server's lifeline.
fn is_drawn(drawing: &Drawing, event: &Event) -> bool {
    let mut points = drawing.parts.iter().flat_map(|part| &part.points);
    points.any(|(actor, stamp)| stamp.step == event.step && actor.server() == event.server.map(|server| server.0))
}

/// The steps that each "left out" line hides: those from its own place to the next item that is drawn.
fn folded_steps(sequence: &Sequence, drawing: &Drawing) -> Vec<RangeInclusive<u64>> {
    let is_fold = |part: &&Part| part.text.contains("left out") || part.text.contains("略去");
    let start_of = |part: &Part| part.points.iter().map(|(_, at)| *at).min();

    let mut folds = Vec::new();
    for fold in drawing.parts.iter().filter(is_fold) {
        let (_, from) = fold.points[0];
        let begins_later_item = |at: &Stamp| *at > from && sequence.items.iter().any(|item| item.at() == *at);
        let next = drawing
            .parts
            .iter()
            .filter_map(start_of)
            .filter(begins_later_item)
            .min();
        folds.push(from.step..=next.map_or(u64::MAX, |at| at.step));
    }
    folds
}

/// Checks that no part sticks out of the drawing or overlaps an earlier part.
fn check_layout(drawing: &Drawing) -> Result<(), String> {
    for (nth, part) in drawing.parts.iter().enumerate() {
        // Shrink the area a little, so that rounding errors do not turn touching into overlapping.
        let area = part.area.grown(-0.01);
        if area.left < 0.0 || area.right() > drawing.width || area.bottom() > drawing.height {
            return Err(format!("“{}” is cut off", part.text));
        }
        if let Some(other) = drawing.parts[..nth].iter().find(|other| intersects(area, other.area)) {
            return Err(format!("“{}” covers “{}”", part.text, other.text));
        }
    }
    Ok(())
}

fn intersects(one: Rect, other: Rect) -> bool {
    one.left < other.right() && other.left < one.right() && one.top < other.bottom() && other.top < one.bottom()
}

/// Runs all three checks, at an article's width in English and at a phone's width in Chinese. Returns how many messages
/// are *late* in the phone's drawing: they arrive below the row in which they leave.
fn check(session: &mut Session) -> Result<usize, String> {
    let events = events_until(session, Instant(session.now_us()));
    let mut late = 0;
    let layers = Layers::parse("+states +disks").expect("known layers");
    for (width, lang) in [(ARTICLE_WIDTH, Lang::En), (PHONE_WIDTH, Lang::Zh)] {
        let drawing = draw_session(session, layers, width, lang);
        late = check_order(&drawing, &events)?;
        check_completeness(&super::sequence(session), &drawing, &events)?;
        check_layout(&drawing)?;
    }
    Ok(late)
}

/// The events from the start of the run, by id.
fn events_until(session: &Session, end: Instant) -> HashMap<u64, Event> {
    let mut events = HashMap::new();
    session.timeline().replay_between(Instant(0), end, |event| {
        events.insert(event.id.0, event.clone());
    });
    events
}

#[test]
#[ignore = "slow"]
fn every_stop_of_every_example_is_drawn_in_order() {
    let chapters = library(Lang::En)
        .chapters
        .into_iter()
        .filter(|chapter| !chapter.is_course);
    for example in chapters.flat_map(|chapter| chapter.examples) {
        for stop in 0..example.stops.len() {
            let mut session = shown(Session::new(0));
            let mut example = example.clone();
            // Nothing may be missing unless the author has hidden it.
            let options = &mut Rc::make_mut(&mut example).sequence;
            options.omissions = Default::default();
            options.lifelines.clear();
            options.looks.clear();
            let id = example.id.clone();
            session.update(Action::OpenExample { example, stop: 0 });
            session.update(Action::GoToStop(stop));
            if let Err(why) = check(&mut session) {
                panic!("{id}, step {}: {why}", stop + 1);
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn random_runs_are_drawn_in_order() {
    let seeds = std::env::var("SEQUENCE_SEEDS").map_or(SEEDS, |seeds| seeds.parse().expect("a number of seeds"));
    let mut late = 0;
    for seed in 0..seeds {
        let mut random = Random::new(seed);
        let mut session = shown(Session::new(seed));
        // Half of the runs have an unreliable network, and a fifth have a steady stream of writes.
        if seed % 2 == 0 {
            session.update(Action::DoAll(unreliable_network()));
        }
        if seed % 5 == 0 {
            session.update(Action::SetWritesPerSecond { writes: 20 });
        }
        for nth in 0..ACTIONS_PER_RUN {
            session.advance_us(random.between(0, 400_000));
            let action = random_action(&mut random, &session);
            session.update(action);
            late += check(&mut session).unwrap_or_else(|why| panic!("seed {seed}, action {nth}: {why}"));
        }
    }
    // Late messages are the hard case, so the runs must contain plenty of them.
    assert!(late > 100, "only {late} messages were late");
}

/// Messages overtake each other, and some are lost or copied.
fn unreliable_network() -> Vec<Command> {
    let on = Links::All;
    vec![
        Command::SetReordering { on, ppm: 200_000 },
        Command::SetLoss { on, ppm: 100_000 },
        Command::SetDuplication { on, ppm: 50_000 },
    ]
}

/// Tests the check itself: it must fail if the election is moved to the top of the drawing.
#[test]
fn swapped_rows_are_noticed() {
    let mut session = shown(Session::new(7));
    session.seek_to_us(1_000_000);
    let events = events_until(&session, Instant(1_000_000));
    let mut drawing = draw_session(&mut session, Layers::DEFAULT, ARTICLE_WIDTH, Lang::En);
    let elected = drawing.parts.iter_mut().find(|part| part.text.contains("leader"));
    elected.expect("a leader").y = 0.0;
    assert!(check_order(&drawing, &events).is_err());
}
