//! Random faults make the story (the list of narrated events) use every text that it is expected to have.

use std::collections::BTreeSet;

use raft_core::{ElectionStyle, Settings};
use raft_playground::session::{Action, Session};
use raft_sim::{Config, DiskConfig, NetworkConfig, Workload};

use crate::controls::Controls;

/// The names of all lines and reasons in the stories of 90 clusters with all kinds of losses and crashes. A reason's
/// name begins with "because". Stops early once every name in `awaited` has appeared, unless that list is empty.
fn story_texts_under_faults(raft: Settings, awaited: &[&str]) -> BTreeSet<String> {
    let config = Config {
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
    };
    let mut used_texts: BTreeSet<String> = BTreeSet::new();
    for seed in 0..90 {
        if !awaited.is_empty() && awaited.iter().all(|name| used_texts.contains(*name)) {
            break;
        }
        let mut session = Session::with_config(config.clone(), seed);
        let mut random = raft_core::Random::new(seed);
        for step in 1..150 {
            session.advance_us(random.between(20_000, 300_000));
            let server = match session.scene().leader {
                Some(leader) if random.between(0, 2) == 0 => leader,
                _ => random.between(1, 5),
            };
            match step % 4 {
                0 => session.update(Action::WriteTo {
                    server,
                    key: "w".into(),
                    value: step.to_string().into(),
                }),
                _ => session.update(Action::Toggle { server }),
            }
            for line in session.scene().story.iter() {
                used_texts.insert(line.what.name().to_owned());
                // Some lines have no reason.
                used_texts.extend(line.why.iter().map(|why| format!("because {}", why.name())));
            }
        }
        assert!(
            session
                .scene()
                .properties
                .iter()
                .all(|property| property.violation.is_none()),
            "seed {seed}"
        );
    }
    used_texts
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
    "because deletion_lost",
    "because disk_is_busy",
    "because election_timed_out",
    "because follower_differs",
    "because from_first_entry",
    "because higher_term",
    "because late_heartbeat",
    "because leader_committed",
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
fn the_story_covers_every_notable_event() {
    // One entry per message, so entries from an earlier term arrive before the leader's own.
    let settings = Settings {
        batch_bytes_max: 1,
        ..Settings::default()
    };
    let used_texts = story_texts_under_faults(settings, &[]);

    let missing: Vec<&&str> = STANDARD_TEXTS
        .iter()
        .filter(|name| !used_texts.contains(**name))
        .collect();
    assert!(missing.is_empty(), "missing from the story: {missing:?}");
    let unexpected: Vec<&String> = used_texts
        .iter()
        .filter(|name| !STANDARD_TEXTS.contains(&name.as_str()))
        .collect();
    assert!(unexpected.is_empty(), "unexpected in the story: {unexpected:?}");
}

#[test]
fn the_story_covers_the_options() {
    let options = Settings {
        pre_vote: true,
        check_quorum: true,
        ..Settings::default()
    };
    let two_stages = Settings {
        election_style: ElectionStyle::TWO_STAGE,
        ..Settings::default()
    };
    let expected_of_options = [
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
    let expected_of_two_stages = [
        "waits_to_campaign",
        "started_election_without_own_vote",
        "stepped_down",
        "ended_candidacy",
        "because heartbeat_timed_out",
        "because wait_ended",
        "because wait_ended_after_vote",
    ];
    for (settings, expected) in [
        (options, &expected_of_options[..]),
        (two_stages, &expected_of_two_stages),
    ] {
        let used_texts = story_texts_under_faults(settings, expected);
        let missing: Vec<&&str> = expected.iter().filter(|name| !used_texts.contains(**name)).collect();
        assert!(missing.is_empty(), "missing from the story: {missing:?}");
    }
}
