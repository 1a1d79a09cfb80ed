//! Puts the situation into words. Each sentence covers several messages, so that it stays long enough to be read.

use playground_text::{Text, headline as words, story};

use crate::model::situation::{Fate, Leader, Shortage, Situation, Standing, Write};
use crate::model::{Layers, Scene};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    pub main: Text,
    /// What that means for the reader's write, or else for the cluster.
    pub detail: Option<Text>,
}

/// Mentions clients only if the layers show them.
pub fn headline(scene: &Scene, layers: Layers) -> Headline {
    let situation = &*scene.situation;
    if !situation.is_raft {
        let latest = scene.latest_news_in(layers).map(|line| words::news(line.what.clone()));
        let mut violated = scene.properties.iter().filter(|property| property.violation.is_some());
        return match violated.next() {
            Some(property) => Headline {
                main: words::violated(property.name.clone()),
                detail: latest,
            },
            None => Headline {
                main: latest.unwrap_or_else(words::nobody_leads),
                detail: None,
            },
        };
    }
    let pending = situation.main_write().filter(|write| !write.is_committed());
    let (main, consequence) = match (situation.shortage, &situation.leaders[..]) {
        (Some(Shortage::AllDown), _) => (words::all_down(), Some(words::disks_remain())),
        (Some(Shortage::TooFewRunning), _) => (words::too_few(), Some(words::bring_one_back())),
        (Some(Shortage::Disconnected), _) => (words::no_side(), Some(words::heal_to_go_on())),
        (None, []) => (election(situation), down(situation).map(words::down)),
        (None, [leader]) if leader.standing == Standing::Sound => return replication(situation, leader, layers),
        (None, [new, old, ..]) if new.standing == Standing::Sound => match old.standing {
            Standing::CutOff => (
                words::split(new.server, old.server),
                Some(words::cannot_commit(old.server)),
            ),
            _ => (
                words::has_not_heard(new.server, old.server),
                Some(words::will_step_down(old.server)),
            ),
        },
        (None, [leader, ..]) => trouble(situation, leader),
    };
    // The old leader's log still shows a write that the client has since taken elsewhere.
    let retried = situation
        .main_write()
        .filter(|_| situation.leaders.len() > 1)
        .and_then(|write| detour(write, layers));
    Headline {
        main,
        detail: pending.map(|write| fate(write, layers)).or(retried).or(consequence),
    }
}

fn election(situation: &Situation) -> Text {
    match situation.candidates[..] {
        [] if situation.has_begun => words::no_heartbeats(),
        [] => words::nobody_leads(),
        [candidate] => words::one_candidate(candidate),
        _ => words::candidates(names(&situation.candidates)),
    }
}

/// Describes a leader that cannot commit, although a majority is left.
fn trouble(situation: &Situation, leader: &Leader) -> (Text, Option<Text>) {
    let server = leader.server;
    let (main, consequence) = match leader.standing {
        Standing::Paused => (words::paused(server), None),
        Standing::Deaf => (words::deaf(server), Some(words::still_heard())),
        Standing::CutOff => (
            words::cut_off(server, leader.reached, leader.voters),
            Some(words::cannot_commit(server)),
        ),
        Standing::Outdated | Standing::Sound => (words::outdated(server), Some(words::will_step_down(server))),
    };
    (
        main,
        if situation.candidates.is_empty() {
            consequence
        } else {
            Some(election(situation))
        },
    )
}

fn replication(situation: &Situation, leader: &Leader, layers: Layers) -> Headline {
    let fate = |write| fate(write, layers);
    let detour = |write| detour(write, layers);
    let Leader {
        server,
        reached,
        voters,
        ..
    } = *leader;
    let absence = (reached < voters).then(|| match down(situation) {
        Some(down) => words::majority_without(down, server, reached, voters),
        None => words::majority_left(server, reached, voters),
    });
    let (main, detail) = match (situation.main_write(), absence) {
        (Some(write), absence) if !write.is_committed() => (fate(write), absence),
        (_, absence) if leader.is_new => (words::has_won(server), absence),
        (write, Some(absence)) => (absence, write.map(|write| detour(write).unwrap_or_else(|| fate(write)))),
        (
            Some(
                write @ Write {
                    fate: Fate::Committed {
                        is_everywhere: true, ..
                    },
                    ..
                },
            ),
            None,
        ) => (words::in_every_log(&write.label, server), detour(write)),
        (
            Some(
                write @ Write {
                    fate: Fate::Committed { entry: Some(_), .. },
                    ..
                },
            ),
            None,
        ) => (fate(write), detour(write)),
        _ => (words::keeps_leading(server), None),
    };
    Headline { main, detail }
}

fn fate(write: &Write, layers: Layers) -> Text {
    let label = &write.label;
    let hides_clients = !layers.has(Layers::CLIENTS);
    match (write.fate, write.doubled_on) {
        (Fate::Committed { .. }, _) => words::on_a_majority(label),
        (Fate::Copying { leader, .. }, _) if hides_clients => words::copies(leader, label),
        (_, Some(server)) if hides_clients => words::logged_again(label, server),
        (Fate::Sent { to }, _) if hides_clients => words::on_its_way(label, to),
        (Fate::InNoLog, _) if hides_clients => words::not_logged(label),
        (
            Fate::Copying {
                leader,
                is_retry: false,
            },
            _,
        ) => words::copying(leader, label),
        (Fate::Copying { leader, is_retry: true }, _) => words::copying_again(leader, label),
        (_, Some(server)) => words::doubled(label, server),
        (Fate::Sent { to }, _) => words::sent(label, to),
        (Fate::InNoLog, _) => words::in_no_log(label),
        (Fate::Stuck { leader, copies }, _) => words::stuck(label, copies, leader),
        (Fate::Unconfirmed { copies }, _) => words::unconfirmed(label, copies),
    }
}

/// What was unusual about a committed write's way into the logs.
fn detour(write: &Write, layers: Layers) -> Option<Text> {
    let Fate::Committed { failed_at, .. } = write.fate else {
        return None;
    };
    let doubled = write.doubled_on.map(|server| words::applied_once(&write.label, server));
    let retried = match layers.has(Layers::CLIENTS) {
        true => words::committed_on_retry,
        false => words::committed_elsewhere,
    };
    doubled.or_else(|| failed_at.map(|server| retried(server, &write.label)))
}

fn down(situation: &Situation) -> Option<Vec<Text>> {
    (!situation.down.is_empty()).then(|| names(&situation.down))
}

fn names(servers: &[u64]) -> Vec<Text> {
    servers.iter().copied().map(story::server).collect()
}
