//! Finds out what an author's `narrate` lines are about.
//!
//! A line is about the instructions above it. If there are none, it is about the event that its block has waited for,
//! and otherwise about whatever is under way. It points at the servers, clients and entries that it names.

use playground_model::example::Narration;
use playground_model::{Focus, Target, prose};
use playground_text::{Locale, beats as words};
use playground_view::explain::happening::{Happening, Weight};
use raft_sim::{Config, Instant, Moment};

use super::{Draft, FLIGHT_GLANCES_MAX, just_before, lead_us, sent_until_us};
use crate::director::cue::Footage;
use crate::director::flights;

pub(super) fn drafts(footage: &Footage, narration: &[Narration], stop: Moment, locale: Locale) -> Vec<Draft> {
    let mut drafts: Vec<Draft> = Vec::new();
    for line in narration {
        let at = Instant(line.us);
        let moment = Moment { step: line.step, at };
        if !(footage.from..=stop).contains(&moment) {
            continue;
        }
        let told = drafts.last().map_or(footage.from, |previous| previous.last);

        let awaited = Moment {
            step: footage.awaited_step(line.step),
            at,
        };
        let has_event = awaited.step > told.step && footage.time_of_step(awaited.step) == Some(at);
        let (before, lead_us) = if line.from_step.max(told.step) < line.step {
            let step = line.from_step.max(told.step);
            (Moment { step, at }, line.us)
        } else if has_event {
            let event = footage.happenings_after(just_before(awaited)).first();
            let event = event.filter(|event| event.moment == awaited);
            (just_before(awaited), lead_us(event, at, footage))
        } else {
            (moment, line.us)
        };
        drafts.push(Draft {
            text: words::verbatim(&prose::plain(&line.text, locale.names)),
            focus: Focus {
                targets: named_targets(&line.text, locale).into_iter().collect(),
                messages: None,
            },
            weight: Weight::Essential,
            before,
            event: Moment {
                step: (before.step + 1).min(line.step),
                at,
            },
            last: moment,
            lead_us,
            sent_until_us: None,
        });
    }

    for nth in 0..drafts.len() {
        let limit = drafts.get(nth + 1).map_or(stop, |next| next.before);
        let next_lead_us = drafts.get(nth + 1).map_or(stop.at.0, |next| next.lead_us);
        let draft = &mut drafts[nth];
        add_happenings(draft, footage, limit);
        if draft.before == draft.last {
            // The line has no event of its own, so the picture keeps moving under it.
            draft.sent_until_us = Some(next_lead_us.min(draft.last.at.0 + FLIGHT_GLANCES_MAX * footage.glance_us));
        }
    }
    drafts
}

/// Extends a line over the immediate consequences of its event, such as the election after `time out S1`, and lets it
/// follow the messages that they send. A line that names nobody points at whoever acts.
fn add_happenings(draft: &mut Draft, footage: &Footage, limit: Moment) {
    let is_immediate = |later: &&Happening| {
        let is_next_action = later.moment > draft.last && later.what.is_action();
        later.moment.at == draft.last.at && later.moment <= limit && !is_next_action
    };
    let own: Vec<&Happening> = footage
        .happenings_after(draft.before)
        .iter()
        .take_while(is_immediate)
        .collect();
    draft.last = own.last().map_or(draft.last, |last| last.moment.max(draft.last));
    draft.sent_until_us = own
        .iter()
        .filter_map(|happening| sent_until_us(happening, footage))
        .max();

    // Other servers may do other things at the same instant.
    let names_nobody = draft.focus.targets.targets().next().is_none();
    let is_named = |happening: &Happening| {
        let mut servers = happening.targets().filter(|target| matches!(target, Target::Server(_)));
        names_nobody || servers.all(|server| draft.focus.targets.has(server))
    };
    let meant = own
        .iter()
        .enumerate()
        .filter(|(nth, happening)| *nth == 0 || is_named(happening));
    let meant: Vec<&Happening> = meant.map(|(_, happening)| *happening).collect();
    draft.focus.messages = (!meant.is_empty()).then(|| flights::related(&footage.flights, &meant).into());

    let of_happenings = meant.iter().flat_map(|happening| happening.targets());
    let added = of_happenings.filter(|target| names_nobody || matches!(target, Target::Entry { .. }));
    let mut targets: Vec<Target> = draft.focus.targets.targets().collect();
    for target in added {
        if !targets.contains(&target) {
            targets.push(target);
        }
    }
    draft.focus.targets = targets.into_iter().collect();
}

/// The servers, clients and indexes in a text, as in "S1 sends entry 2 to C1".
fn named_targets(text: &str, locale: Locale) -> Vec<Target> {
    let text = prose::plain(text, locale.names).replace("条目", " entry ");
    let words: Vec<&str> = text
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let is_named = |&server: &u64| {
        let name = locale.names.of(server);
        // A name such as "node-1" or "甲" is not a word by the rule above.
        let is_one_word = name.chars().all(|letter| letter.is_ascii_alphanumeric());
        if is_one_word {
            words.contains(&&*name)
        } else {
            text.contains(&*name)
        }
    };
    let servers = (1..=Config::SERVERS_MAX).filter(is_named).map(Target::Server);
    let clients = words.iter().filter_map(|word| word.strip_prefix('C')?.parse().ok());
    let entries = words.windows(2).filter(|pair| pair[0].eq_ignore_ascii_case("entry"));
    let indexes = entries.filter_map(|pair| pair[1].parse().ok());
    servers
        .chain(clients.map(Target::Client))
        .chain(indexes.map(Target::Index))
        .collect()
}
