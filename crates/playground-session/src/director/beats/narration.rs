//! Finds out what an author's `narrate` lines are about.
//!
//! A line is about the instructions above it. If there are none, it is about the event that its block has waited for,
//! and otherwise about whatever is under way. It points at the servers, clients and entries that it names.

use playground_model::example::Narration;
use playground_model::{Actor, Focus, Target, prose};
use playground_text::{Locale, beats as words};
use playground_view::explain::happening::{Happening, Weight};
use raft_sim::{Config, Instant, Moment};

use super::{Draft, FLIGHT_GLANCES_MAX, just_before, lead_us, protagonist, sent_until_us};
use crate::director::cue::Footage;
use crate::director::flights;

pub(super) fn drafts(footage: &Footage, narration: &[Narration], stop: Moment, locale: Locale) -> Vec<Draft> {
    let mut drafts: Vec<Draft> = Vec::new();
    let mut shares_by_line = Vec::new();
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
        let mut shares = Vec::new();
        let (before, lead_us) = if line.from_step.max(told.step) < line.step {
            let step = line.from_step.max(told.step);
            (Moment { step, at }, line.us)
        } else if has_event {
            shares = shares_of_group(footage.happenings_between(told, awaited), &line.servers);
            let event = footage.happenings_between(just_before(awaited), awaited).first();
            let leads_us = shares
                .iter()
                .map(|share| lead_us(Some(share), share.moment.at, footage));
            (
                footage.before_cause(awaited).max(told),
                leads_us.fold(lead_us(event, at, footage), u64::min),
            )
        } else {
            (moment, line.us)
        };
        let own = footage.happenings_between(before, moment);
        drafts.push(Draft {
            text: words::verbatim(&prose::plain(&line.text, locale.names)),
            focus: Focus {
                targets: named_targets(&line.text, own, locale).into_iter().collect(),
                protagonist: None,
                messages: None,
                context: None,
            },
            weight: Weight::Essential,
            before,
            event: Moment {
                step: (before.step + 1).min(line.step),
                at,
            },
            last: moment,
            moments: Vec::new(),
            lead_us,
            sent_until_us: None,
            is_authored: true,
        });
        shares_by_line.push(shares);
    }

    for (nth, shares) in shares_by_line.iter().enumerate() {
        let limit = drafts.get(nth + 1).map_or(stop, |next| next.before);
        let next_lead_us = drafts.get(nth + 1).map_or(stop.at.0, |next| next.lead_us);
        let draft = &mut drafts[nth];
        add_happenings(draft, shares, footage, limit);
        if draft.before == draft.last {
            // The line has no event of its own, so the picture keeps moving under it.
            draft.sent_until_us = Some(next_lead_us.min(draft.last.at.0 + FLIGHT_GLANCES_MAX * footage.glance_us));
        }
        // A client's request is followed to its server, unless the next line is about its arrival.
        let actions = footage
            .happenings_between(draft.before, draft.last)
            .iter()
            .filter(|own| own.what.is_action());
        let arrival_us = actions
            .flat_map(|action| flights::sent(&footage.flights, action))
            .map(|flight| flight.to_us)
            .min();
        draft.sent_until_us = draft.sent_until_us.max(arrival_us.filter(|&us| us < next_lead_us));
        if let Some(first) = shares.first() {
            draft.before = draft.before.min(just_before(first.moment));
        }
    }
    drafts
}

/// What each of the `servers` has contributed to a condition such as "everybody logged x=1": the latest happening among
/// them, and each other server's latest one of that kind. The result is in order.
fn shares_of_group<'a>(untold: &'a [Happening], servers: &[u64]) -> Vec<&'a Happening> {
    let is_by_member =
        |happening: &&Happening| matches!(happening.who[..], [Actor::Server(server)] if servers.contains(&server));
    let mut shares: Vec<&Happening> = Vec::new();
    for happening in untold.iter().rev().filter(is_by_member) {
        if shares
            .iter()
            .all(|later| later.what.is_like(&happening.what) && later.who != happening.who)
        {
            shares.push(happening);
        }
    }
    shares.reverse();
    shares
}

/// Extends a line over the immediate consequences of its event, such as the election after `time out S1`, and lets it
/// follow the messages that they send. A line that names nobody points at whoever acts, and any line at the servers
/// that have `shares` in its event.
fn add_happenings(draft: &mut Draft, shares: &[&Happening], footage: &Footage, limit: Moment) {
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
    let meant: Vec<&Happening> = meant
        .map(|(_, happening)| *happening)
        .chain(shares.iter().copied())
        .collect();
    draft.moments = meant.iter().map(|happening| happening.moment).collect();
    // A condition such as "S1 granted S2 and S3 granted S2" comes true with its last part, but the line is about all.
    let is_like_meant = |earlier: &&Happening| {
        earlier.who.iter().all(|&who| draft.focus.names(who)) && meant.iter().any(|own| own.can_join(earlier))
    };
    let recent = footage.happenings_between(footage.moment_at(draft.lead_us), draft.last);
    let acting: Vec<&Happening> = meant
        .iter()
        .copied()
        .chain(recent.iter().filter(is_like_meant))
        .collect();
    draft.focus.protagonist = protagonist(&acting);
    let actions = own.iter().filter(|happening| happening.what.is_action());
    let followed: Vec<&Happening> = acting.iter().chain(actions).copied().collect();
    draft.focus.messages = (!followed.is_empty()).then(|| flights::related(&footage.flights, &followed).into());

    let of_happenings = meant.iter().flat_map(|happening| happening.targets());
    let added = of_happenings.filter(|target| names_nobody || matches!(target, Target::Entry { .. }));
    let mut targets: Vec<Target> = draft.focus.targets.targets().collect();
    for target in added.chain(shares.iter().flat_map(|share| share.targets())) {
        if !targets.contains(&target) {
            targets.push(target);
        }
    }
    draft.focus.targets = targets.into_iter().collect();
}

/// The servers, clients and indexes in a text, as in "S1 sends entry 2 to C1". The servers are in the text's order.
/// `own` is what happens under it.
fn named_targets(text: &str, own: &[Happening], locale: Locale) -> Vec<Target> {
    let text = prose::plain(text, locale.names).replace("条目", " entry ");
    let words: Vec<&str> = text
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect();
    let is_named = |&server: &u64| {
        let name = locale.names.of(server);
        // A name such as "node-1" or "甲" is not a word by the rule above.
        let is_one_word = name.chars().all(|letter| letter.is_ascii_alphanumeric());
        if name.eq_ignore_ascii_case("a") {
            // This is also an article, unless the server takes part or it is a capital within a sentence.
            let takes_part = own
                .iter()
                .flat_map(Happening::actors)
                .any(|actor| actor == Actor::Server(server));
            let is_capital_within = words.iter().skip(1).any(|word| *word == "A") && !text.contains(". A ");
            words.contains(&&*name) && (takes_part || is_capital_within)
        } else if is_one_word {
            words.contains(&&*name)
        } else {
            text.contains(&*name)
        }
    };
    let mut servers: Vec<u64> = (1..=Config::SERVERS_MAX).filter(is_named).collect();
    servers.sort_by_key(|&server| text.find(&*locale.names.of(server)));
    let clients = words.iter().filter_map(|word| word.strip_prefix('C')?.parse().ok());
    let named_clients = locale.names.clients().filter(|(_, name)| prose::names(&text, name));
    let clients = clients.chain(named_clients.map(|(client, _)| client));
    let entries = words.windows(2).filter(|pair| pair[0].eq_ignore_ascii_case("entry"));
    let indexes = entries.filter_map(|pair| pair[1].parse().ok());
    servers
        .into_iter()
        .map(Target::Server)
        .chain(clients.map(Target::Client))
        .chain(indexes.map(Target::Index))
        .collect()
}
