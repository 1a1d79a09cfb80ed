//! A film draws the causes that take no time in the cluster.

use playground_session::model::{Cargo, MessageKind, Role, Scene};

use super::passages::watch_script;
use super::viewer::Viewing;

fn scenes(viewing: &Viewing) -> impl Iterator<Item = &Scene> {
    viewing.lines.iter().flat_map(|line| &line.scenes).map(|scene| &**scene)
}

#[test]
fn a_timer_runs_down_before_a_forced_timeout() {
    let viewing = watch_script("at 0 ms: time out S2\nwhen S2 leads: say: Done.");
    let waiting = scenes(&viewing).take_while(|scene| scene.servers[1].role == Role::Follower);
    let factors: Vec<f64> = waiting.map(|scene| scene.staging.timer_factor(2)).collect();
    assert!(factors.len() > 30 && factors.iter().rev().is_sorted(), "{factors:?}");
    assert!(factors[0] > 0.9 && factors[factors.len() - 1] < 0.1, "{factors:?}");
}

#[test]
fn a_dropped_message_flies_before_it_vanishes() {
    let viewing = watch_script("at 0 ms: drop every entries from S1 to S3\n  write x=1\nwhen S1 has x=1: say: Done.");
    let staged: Vec<_> = scenes(&viewing)
        .filter_map(|scene| scene.staging.messages.first())
        .collect();
    assert!(staged.len() > 15, "{} frames", staged.len());
    assert!(staged.iter().all(|(message, _)| message.to == 3 && message.lost));
}

#[test]
fn a_message_that_has_waited_arrives_before_its_effect() {
    let viewing = watch_script("at 0 ms: pause S1\nwhen S2 or S3 leads\n+20 ms: resume S1\n+20 ms: say: Done.");
    let still_leading = scenes(&viewing).take_while(|scene| scene.servers[0].role == Role::Leader);
    let staged = still_leading.flat_map(|scene| &scene.staging.messages);
    let requests = staged.filter(|(message, _)| message.kind == MessageKind::VoteRequest);
    assert!(requests.last().is_some_and(|(_, share)| share.get() > 0.9));
}

#[test]
fn only_the_round_that_confirms_a_read_is_marked_as_such() {
    let viewing = watch_script("at 10 ms: read x by c1 to S1\n+150 ms: say: Done.");
    let heartbeats = scenes(&viewing)
        .flat_map(|scene| scene.messages.iter())
        .filter(|message| message.to == 2);
    let mut rounds: Vec<(u64, bool)> = heartbeats
        .map(|message| (message.id, message.cargo == Cargo::LeadershipCheck))
        .collect();
    rounds.sort_unstable();
    rounds.dedup();
    assert!(rounds.len() > 1);
    assert_eq!(rounds.iter().filter(|(_, is_check)| *is_check).count(), 1);
}
