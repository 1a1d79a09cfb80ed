//! Writes the *headline*, which sums up the cluster's current state. Each headline stays true for several message
//! deliveries, so that there is time to read it.
//!
//! The headline is about the most serious thing that is true: no majority is left, nobody leads, two servers lead, or
//! the leader cannot commit. If none of these applies, the headline says what the leader is doing. Where
//! `Situation::is_raft` is false, the headline only names a violated guarantee or repeats the latest news.
//!
//! A *sound* leader can reach a majority and no member with a higher term. Its *duty* is a transfer, a membership
//! change or a snapshot that it is sending. An *errand* is the user's latest request, if that is not a write.

use playground_model::situation::{
    Campaign, Duty, Errand, Fate, Leader, Shortage, Situation, Standing, Surprise, Write,
};
use playground_model::{Layer, Layers, Scene};
use playground_text::{Text, headline as words, story};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    pub main: Text,
    /// What the main sentence means for the user's write, or else for the cluster.
    pub detail: Option<Text>,
}

/// The event that playback is showing, or else the headline. A lost majority is always mentioned.
pub fn narration(scene: &Scene, layers: Layers) -> Headline {
    match &scene.subtitle {
        Some(subtitle) => Headline {
            main: subtitle.text.clone(),
            detail: (scene.situation.shortage).map(|shortage| describe_shortage(&scene.situation, shortage).0),
        },
        None => headline(scene, layers),
    }
}

/// The headline for a scene. It mentions clients only if `layers` shows them.
pub fn headline(scene: &Scene, layers: Layers) -> Headline {
    let situation = &*scene.situation;
    if !situation.is_raft {
        return news_headline(scene, layers);
    }

    let Headline { main, detail } = cluster_headline(situation, layers);
    let unknown_outcome = match &situation.errand {
        Some(Errand::GiveUp { client, outcome }) if layers.has(Layer::Clients) => {
            Some(words::gave_up(*client, outcome.text()))
        }
        _ => None,
    };
    Headline {
        main,
        detail: describe_surprise(situation).or(unknown_outcome).or(detail),
    }
}

/// Explains an answer that looks like a mistake of Raft's.
fn describe_surprise(situation: &Situation) -> Option<Text> {
    let Some(Errand::Read { key, surprise, .. }) = &situation.errand else {
        return None;
    };
    Some(match surprise.as_ref()? {
        Surprise::Stale => words::stale_read(key),
        Surprise::Overlapped { write, .. } => words::overlapping_read(write),
    })
}

fn cluster_headline(situation: &Situation, layers: Layers) -> Headline {
    let (main, consequence) = if let Some(shortage) = situation.shortage {
        describe_shortage(situation, shortage)
    } else {
        match &situation.leaders[..] {
            // A stalled disk can block every election, so it matters more than a pending write.
            [] if !situation.stalled.is_empty() => return stalled_election_headline(situation),
            [] => (describe_election(situation), describe_down(situation)),
            [leader] if leader.standing == Standing::Sound => return sound_leader_headline(situation, leader, layers),
            [new, old, ..] if new.standing == Standing::Sound => describe_two_leaders(new, old),
            [leader, ..] => describe_troubled_leader(leader),
        }
    };
    // An election behind a leader's back is newer than a write that is stuck.
    let is_challenged =
        situation.shortage.is_none() && !situation.leaders.is_empty() && !situation.candidates.is_empty();
    let detail = if is_challenged {
        Some(describe_election(situation))
    } else {
        describe_affected_write(situation, layers).or(consequence)
    };
    Headline { main, detail }
}

fn stalled_election_headline(situation: &Situation) -> Headline {
    Headline {
        main: describe_election(situation),
        detail: Some(words::cannot_save_votes(names(&situation.stalled))),
    }
}

fn describe_shortage(situation: &Situation, shortage: Shortage) -> (Text, Option<Text>) {
    match shortage {
        Shortage::AllDown => (describe_all_down(situation), Some(words::disks_remain())),
        Shortage::TooFewRunning => (words::too_few(), Some(words::bring_one_back())),
        Shortage::Disconnected => (words::no_side(), Some(words::heal_to_go_on())),
    }
}

fn describe_two_leaders(new: &Leader, old: &Leader) -> (Text, Option<Text>) {
    if old.standing == Standing::CutOff && !old.hears_newer_leader {
        (words::split(new.server, old.server), accepts_in_vain(old))
    } else {
        (
            words::has_not_heard(new.server, old.server),
            Some(words::will_step_down(old.server)),
        )
    }
}

/// Describes the user's write, if the cluster's trouble affects it.
fn describe_affected_write(situation: &Situation, layers: Layers) -> Option<Text> {
    let write = situation.main_write()?;
    if !write.is_committed() {
        Some(describe_fate(write, layers))
    } else if situation.leaders.len() > 1 {
        // The old leader's log still shows a write that the client has since taken elsewhere.
        describe_detour(write, layers)
    } else {
        None
    }
}

fn news_headline(scene: &Scene, layers: Layers) -> Headline {
    let latest = scene.latest_news_in(layers).map(|line| words::news(line.what.clone()));
    match scene.properties.iter().find(|property| property.violation.is_some()) {
        Some(property) => Headline {
            main: match property
                .violation
                .as_ref()
                .and_then(|violation| violation.stall.clone())
            {
                Some(stall) => words::news(stall),
                None => words::violated(property.name.clone()),
            },
            detail: latest,
        },
        None if scene.situation.shortage == Some(Shortage::AllDown) => Headline {
            main: describe_all_down(&scene.situation),
            detail: None,
        },
        None => Headline {
            main: latest.unwrap_or_else(words::nobody_leads),
            detail: None,
        },
    }
}

/// Describes the servers that are closest to winning.
fn describe_election(situation: &Situation) -> Text {
    let candidates_with = |wanted: &[Campaign]| -> Vec<u64> {
        let found = situation
            .candidates
            .iter()
            .filter(|(_, campaign)| wanted.contains(campaign));
        found.map(|&(server, _)| server).collect()
    };
    let pre_candidates = candidates_with(&[Campaign::AsksForPreVotes]);
    let refused = candidates_with(&[Campaign::Refused]);
    let has_campaign = |server, campaign| situation.candidates.contains(&(server, campaign));
    match candidates_with(&[Campaign::AsksForVotes, Campaign::TakesOver, Campaign::SavesOwnVote]).as_slice() {
        [] if !pre_candidates.is_empty() => words::pre_candidates(names(&pre_candidates)),
        [] if !refused.is_empty() => words::refused(names(&refused)),
        [] if situation.has_begun => words::no_heartbeats(),
        [] => words::nobody_leads(),
        &[server] if has_campaign(server, Campaign::TakesOver) => words::successor(server),
        &[server] if has_campaign(server, Campaign::SavesOwnVote) => words::saving_vote(server),
        &[server] => words::one_candidate(server),
        servers => words::candidates(names(servers)),
    }
}

/// Says that a leader without a majority still accepts writes, if it does.
fn accepts_in_vain(leader: &Leader) -> Option<Text> {
    leader.accepts_writes.then(|| words::cannot_commit(leader.server))
}

/// Describes a leader that cannot commit, although a majority is left.
fn describe_troubled_leader(leader: &Leader) -> (Text, Option<Text>) {
    let server = leader.server;
    match leader.standing {
        Standing::Paused => (words::paused(server), None),
        Standing::Deaf => (words::deaf(server), Some(words::still_heard())),
        Standing::CutOff if leader.duty == Some(Duty::JointConsensus) => {
            (words::cut_off_in_joint(server), accepts_in_vain(leader))
        }
        Standing::CutOff => (
            words::cut_off(server, leader.reached, leader.voters),
            accepts_in_vain(leader),
        ),
        Standing::Outdated | Standing::Sound => (words::outdated(server), Some(words::will_step_down(server))),
    }
}

/// The headline for a single sound leader. The cases are in order of priority, beginning with a pending write.
fn sound_leader_headline(situation: &Situation, leader: &Leader, layers: Layers) -> Headline {
    let write = situation.main_write();
    let absence = describe_absence(situation, leader);
    let errand = situation.errand.as_ref().and_then(|news| describe_errand(news, leader));
    let detour = write.and_then(|write| describe_detour(write, layers));
    let (main, detail) = if let Some(write) = write
        && !write.is_committed()
    {
        (
            describe_pending_write(write, leader, layers),
            absence.or_else(|| describe_duty(leader)),
        )
    } else if let Some(duty) = describe_duty(leader) {
        (duty, absence)
    } else if leader.is_new {
        (words::has_won(leader.server), absence)
    } else if let Some(absence) = absence {
        (
            absence,
            describe_kept_entries(situation)
                .or(errand)
                .or(detour)
                .or_else(|| write.map(|write| describe_fate(write, layers))),
        )
    } else if let Some(errand) = errand {
        (errand, describe_kept_entries(situation))
    } else if let Some(outcome) = write.and_then(|write| describe_recent_commit(write, leader)) {
        (outcome, detour)
    } else if leader.reaches_all {
        (words::keeps_leading(leader.server), None)
    } else {
        (words::leads_voters(leader.server, leader.voters), None)
    };
    Headline { main, detail }
}

/// Describes a write that is not committed yet. A request reaches the leader too quickly for a sentence of its own, so
/// a first attempt that is still in flight is already described as being replicated.
fn describe_pending_write(write: &Write, leader: &Leader, layers: Layers) -> Text {
    let is_first_try = write.fate == Fate::Sent { to: leader.server } && !write.is_retry;
    if is_first_try && leader.voters > 1 && layers.has(Layer::Clients) {
        words::copying(leader.server, &write.label)
    } else {
        describe_fate(write, layers)
    }
}

/// Says that a leader has to do without some of its voters, or without their disks.
fn describe_absence(situation: &Situation, leader: &Leader) -> Option<Text> {
    if leader.lacks_disks {
        return Some(words::disks_stalled(leader.server));
    }
    let Leader {
        server,
        reached,
        voters,
        ..
    } = *leader;
    // In joint consensus, the numbers cover only one of the two majorities.
    if reached == voters || leader.duty == Some(Duty::JointConsensus) {
        return None;
    }
    Some(match down_names(situation) {
        Some(down) if leader.misses_those_down && situation.has_planned_stop => {
            words::majority_without_stopped(down, server, reached, voters)
        }
        Some(down) if leader.misses_those_down => words::majority_without(down, server, reached, voters),
        _ => words::majority_left(server, reached, voters),
    })
}

fn describe_duty(leader: &Leader) -> Option<Text> {
    Some(match leader.duty? {
        Duty::JointConsensus => words::joint(leader.server),
        Duty::MemberChange => words::changing_members(leader.server),
        Duty::Transfer { to } => words::transferring(leader.server, to),
        Duty::Snapshot { to } => words::sending_snapshot(leader.server, to),
    })
}

fn describe_errand(errand: &Errand, leader: &Leader) -> Option<Text> {
    Some(match errand {
        Errand::Read {
            key, is_answered: true, ..
        } => words::has_read(key),
        Errand::Read { key, .. } => words::reading(key),
        Errand::Snapshot { server, index, .. } => words::has_snapshot(*server, *index),
        Errand::MemberChange => words::leads_voters(leader.server, leader.voters),
        // This is every headline's detail.
        Errand::GiveUp { .. } => return None,
    })
}

/// Explains why a log looks the same after a snapshot.
fn describe_kept_entries(situation: &Situation) -> Option<Text> {
    match situation.errand {
        Some(Errand::Snapshot {
            server,
            keeps_entries: true,
            ..
        }) => Some(words::keeps_entries(server)),
        _ => None,
    }
}

/// Describes a committed write, but only while the logs still show its entry.
fn describe_recent_commit(write: &Write, leader: &Leader) -> Option<Text> {
    match write.fate {
        Fate::Committed {
            is_everywhere: true, ..
        } if leader.voters > 1 => Some(words::in_every_log(&write.label, leader.server)),
        Fate::Committed {
            entry: Some(_),
            is_compacted: false,
            ..
        } => Some(words::on_a_majority(&write.label)),
        _ => None,
    }
}

/// Says how far a write has come. `doubled_on` names a server whose log holds the write twice.
fn describe_fate(write: &Write, layers: Layers) -> Text {
    let label = &write.label;
    let hides_clients = !layers.has(Layer::Clients);
    match (write.fate, write.doubled_on) {
        (Fate::Committed { .. }, _) => words::on_a_majority(label),
        (Fate::Saving { leader }, _) => words::saving(leader, label),
        (Fate::Copying { leader }, _) if hides_clients => words::copies(leader, label),
        (Fate::Copying { leader }, _) if write.is_retry => words::copying_again(leader, label),
        (Fate::Copying { leader }, _) => words::copying(leader, label),
        (Fate::Sent { to }, _) if hides_clients => words::on_its_way(label, to),
        (Fate::Sent { to }, _) if write.is_retry => words::resent(label, to),
        (Fate::Sent { to }, _) => words::sent(label, to),
        (_, Some(server)) if hides_clients || !write.is_retry => words::logged_again(label, server),
        (_, Some(server)) => words::doubled(label, server),
        (Fate::InNoLog, _) if hides_clients => words::not_logged(label),
        (Fate::InNoLog, _) => words::in_no_log(label),
        (Fate::Stuck { leader, copies }, _) => words::stuck(label, copies, leader),
        (Fate::Unconfirmed { copies }, _) => words::unconfirmed(label, copies),
    }
}

/// Says that a committed write was appended twice, or failed at another server first. `None` if neither happened.
fn describe_detour(write: &Write, layers: Layers) -> Option<Text> {
    let Fate::Committed { failed_at, .. } = write.fate else {
        return None;
    };
    let doubled = write.doubled_on.map(|server| words::applied_once(&write.label, server));
    let retried = if layers.has(Layer::Clients) {
        words::committed_on_retry
    } else {
        words::committed_elsewhere
    };
    doubled.or_else(|| failed_at.map(|server| retried(server, &write.label)))
}

fn describe_down(situation: &Situation) -> Option<Text> {
    let sentence = if situation.has_planned_stop {
        words::not_running
    } else {
        words::down
    };
    down_names(situation).map(sentence)
}

fn describe_all_down(situation: &Situation) -> Text {
    if situation.has_planned_stop {
        words::none_running()
    } else {
        words::all_down()
    }
}

fn down_names(situation: &Situation) -> Option<Vec<Text>> {
    (!situation.down.is_empty()).then(|| names(&situation.down))
}

fn names(servers: &[u64]) -> Vec<Text> {
    servers.iter().copied().map(story::server).collect()
}
