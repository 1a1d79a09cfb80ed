//! Checks that the *story*, the list of narrated events, uses every text that it should.
//!
//! A story line says what happened and often why, each with a named text from the message catalog. These tests run
//! clusters under random faults, collect the names of the texts that appear, and compare them with a list. In the
//! lists, the name of a reason is prefixed with "because".

use std::collections::BTreeSet;

use playground_session::session::{Action, Session};
use raft_core::{ElectionStyle, Settings};
use raft_sim::{Config, DiskConfig, NetworkConfig, Workload};

use crate::controls::Controls;

/// Runs up to 90 clusters and returns the names of the texts in their stories. If `stop_after` is given, stops as soon
/// as all of those names have appeared.
fn story_texts_under_faults(raft: Settings, stop_after: Option<&[&str]>) -> BTreeSet<String> {
    let config = unreliable_cluster(raft);
    let mut used_texts: BTreeSet<String> = BTreeSet::new();
    for seed in 0..90 {
        if let Some(names) = stop_after
            && names.iter().all(|name| used_texts.contains(*name))
        {
            break;
        }
        run_with_faults(config.clone(), seed, &mut used_texts);
    }
    used_texts
}

/// A busy cluster with a slow network that loses 6% of its messages, and with slow disks.
fn unreliable_cluster(raft: Settings) -> Config {
    Config {
        raft,
        network: NetworkConfig {
            latency_us_min: 5_000,
            latency_us_max: 60_000,
            loss_ppm: 60_000,
            duplication_ppm: 0,
            reordering_ppm: 0,
        },
        disk: DiskConfig {
            write_us_min: 1_000,
            write_us_max: 60_000,
        },
        workload: Some(Workload::puts(60_000)),
        ..Config::default()
    }
}

/// Crashes, restarts and writes to random servers, and adds the story's texts to `used_texts`. Also asserts that no
/// property is violated.
fn run_with_faults(config: Config, seed: u64, used_texts: &mut BTreeSet<String>) {
    let mut session = Session::with_config(config, seed);
    let mut random = raft_core::Random::new(seed);
    for step in 1..150 {
        session.advance_us(random.between(20_000, 300_000));
        // Favor the leader, so that there are many elections.
        let server = match session.scene().leader {
            Some(leader) if random.between(0, 2) == 0 => leader,
            _ => random.between(1, 5),
        };
        // Every fourth action is a write. The others crash the server, or restart it if it is down.
        match step % 4 {
            0 => session.update(Action::WriteTo {
                server: Some(server),
                key: "w".into(),
                value: step.to_string().into(),
            }),
            _ => session.update(Action::Toggle { server }),
        }

        // The story keeps only its latest lines, so collect them after every action.
        for line in session.scene().story.iter() {
            used_texts.insert(line.what.name().to_owned());
            if let Some(why) = &line.why {
                used_texts.insert(format!("because {}", why.name()));
            }
        }
    }

    let scene = session.scene();
    let all_hold = scene.properties.iter().all(|property| property.violation.is_none());
    assert!(all_hold, "seed {seed}");
}

fn assert_all_used(expected: &[&str], used_texts: &BTreeSet<String>) {
    let missing: Vec<&&str> = expected.iter().filter(|name| !used_texts.contains(**name)).collect();
    assert!(missing.is_empty(), "missing from the story: {missing:?}");
}

/// The names of the texts that the story uses without any options.
const STANDARD_TEXTS: &[&str] = &[
    "answered",
    "appended",
    "applied",
    "client_asked_to_write",
    "client_queued_write",
    "client_received",
    "client_redirected",
    "client_retried",
    "client_waits",
    "committed",
    "crashed",
    "denied_vote",
    "elected",
    "ended_candidacy",
    "granted_vote",
    "held_commit",
    "lost_answer",
    "lost_election",
    "lost_message",
    "lost_request",
    "moved_to_term",
    "outcome_unknown",
    "postponed_election",
    "rejected_entries",
    "rejected_write",
    "replaced",
    "replaced_these",
    "requested_votes_again",
    "restarted",
    "restarted_timer",
    "started_election",
    "stepped_down",
    "went_back",
    "because another_won",
    "because both",
    "because candidate_in_lower_term",
    "because client_repeated",
    "because client_will_retry",
    "because client_wrote",
    "because committed_and_applied",
    "because committed_as_retry",
    "because deletion_lost",
    "because disk_is_busy",
    "because election_timed_out",
    "because follower_differs",
    "because from_first_entry",
    "because higher_term",
    "because late_heartbeat",
    "because leader_committed",
    "because commit_capped",
    "because leader_in_lower_term",
    "because leader_named",
    "because leader_takes_writes",
    "because log_behind",
    "because log_empty",
    "because log_kept",
    "because log_lost",
    "because log_partly_kept",
    "because log_was_empty",
    "because majority_voted",
    "because network_loses",
    "because never_committed",
    "because new_leader",
    "because no_leader_named",
    "because no_reply",
    "because not_leader",
    "because not_leader_either",
    "because of_earlier_term",
    "because one_request_at_a_time",
    "because only_leaders_answer",
    "because previous_differs",
    "because previous_matches",
    "because previous_missing",
    "because request_repeated",
    "because restarted",
    "because server_down",
    "because stored_on_majority",
    "because vote_restarts_timer",
    "because voted_for_another",
    "because voted_for_itself",
];

#[test]
#[ignore = "slow"]
fn the_story_covers_every_notable_event() {
    // One entry per message, so entries from an earlier term arrive before the leader's own.
    let settings = Settings {
        batch_bytes_max: 1,
        ..Settings::default()
    };
    let used_texts = story_texts_under_faults(settings, None);

    assert_all_used(STANDARD_TEXTS, &used_texts);
    let unexpected: Vec<&String> = used_texts
        .iter()
        .filter(|name| !STANDARD_TEXTS.contains(&name.as_str()))
        .collect();
    assert!(unexpected.is_empty(), "unexpected in the story: {unexpected:?}");
}

#[test]
fn the_story_covers_pre_vote_and_check_quorum() {
    let settings = Settings {
        pre_vote: true,
        check_quorum: true,
        ..Settings::default()
    };
    let expected = [
        "started_pre_vote",
        "grants_pre_vote",
        "denies_pre_vote",
        "resigned",
        "ignored_message",
        "because checks_before_election",
        "because majority_would_vote",
        "because no_leader_heard",
        "because has_leader",
        "because heard_leader",
        "because quorum_lost",
    ];
    let used_texts = story_texts_under_faults(settings, Some(expected.as_slice()));
    assert_all_used(&expected, &used_texts);
}

#[test]
fn the_story_covers_two_stage_elections() {
    let settings = Settings {
        election_style: ElectionStyle::TWO_STAGE,
        ..Settings::default()
    };
    let expected = [
        "waits_to_campaign",
        "started_election_without_own_vote",
        "stepped_down",
        "ended_candidacy",
        "because heartbeat_timed_out",
        "because wait_ended",
        "because wait_ended_after_vote",
    ];
    let used_texts = story_texts_under_faults(settings, Some(expected.as_slice()));
    assert_all_used(&expected, &used_texts);
}
