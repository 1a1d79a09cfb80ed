//! Scripts with known lines, and false lines that the jury must reject. In each script, S1 leads at the start.

use playground_session::session::Session;
use playground_text::{Lang, Text, beats, story};
use raft_sim::Moment;

use super::audience::Audience;
use super::jury::Jury;

/// The picture has no terms, replies or vote requests, like the tutorial's first figures.
const FEW_LAYERS: &str = "layers: roles logs entries\nservers: 3\nat 0 ms: crash S2, S3; write x=1 to S1\n\
    +50 ms: restart S3\nwhen S1 got rejection from S3: say: Behind.\n+50 ms: crash S1\n\
    when S3 is a candidate: say: Alone.\n+1 ms: restart S2\nwhen somebody leads:";

/// Scripts for the lines that the random runs rarely show.
pub(super) const RARE: &[&str] = &[
    "at 0 ms: set heartbeat to 50 ms\n+1 ms: set election timeout to 200 to 400 ms\n+1 ms: set heartbeat of S2: 40 ms",
    "servers: 1\noptions: pre-vote\nat 0 ms: write x=1\n+50 ms: reboot S1\n+400 ms:",
    "servers: 3\nat 0 ms: replace members by S2, S3, S4\n\
     when S2 has entry 2 and S3 has entry 2: crash S1\nwhen somebody leads:",
    "servers: 2\nlatency: 10 ms\nat 0 ms: write x=1 to S1\n+26 ms: erase the disk of S2\n+20 ms:",
    "servers: 3\nlog of S1: 1 3\nlog of S2: 1 2\nlog of S3: 1\nterm of S3: 3\nat 1 ms: say: Elected.\n+20 ms:",
    "layers: -commits\nat 0 ms: write x=1 to S1\n+16 ms: say: Sent.\n+200 ms:",
    FEW_LAYERS,
    "disk of S1: 100 ms\nservers: 2\nwithout: persist-before-acknowledge\nat 0 ms: write x=1 to S1\n+60 ms:",
    "latency: 10 ms\nat 0 ms: time out S2\n+18 ms: time out S2\n+1 ms: say: Again.\n+7 ms:",
    "latency: 10 ms\nwithout: match-vote-term\nat 0 ms: time out S2\n+18 ms: time out S2\n+15 ms:",
    "at 0 ms: duplicate every entries from S1; write x=1 to S1\n+20 ms:",
    "at 0 ms: write x=1 to S1\nwhen x=1 is committed: crash S1\n+20 ms:",
    "without: majority\nat 0 ms: partition S1, S2 | the rest; read x by c1 to S1\n+60 ms:",
    "servers: 3\ndisk of S2: 30 ms\nat 0 ms: write x=1 to S1\nwhen S2 logged x=1: time out S2\n+90 ms:",
    "at 0 ms: latency S1, S2 <-> S2, S3 40 ms\n+1 ms: loss S1, S2 <-> S2, S3 5 %\n+1 ms: loss S1 <-> S4 9 %\n\
     +1 ms: the clock of S2 runs 5 % slow\n+1 ms: the clock of S2 runs 0 % slow\n+1 ms: latency 12 ms\n+1 ms:",
    "at 0 ms: cut S1 -> S2, S3\n+1 ms: heal S1 -> S2\n+1 ms:",
    "at 0 ms: stop S2\n+50 ms: restart S2\n+50 ms:",
    "at 0 ms: isolate S1; write x=1 by c1 to S1\n+50 ms: c1 gives up\n+20 ms:",
    UNSAVED_SNAPSHOT,
    REFUSED_DURING_TRANSFER,
    RETRIED_ELSEWHERE,
    LATE_REQUEST,
    SNAPSHOT_OVER_CONFLICT,
    // A stalled disk still has the first of two entries that are overwritten in turn.
    "servers: 7\ntimeouts: manual\nclient timeout: 5 s\nformer leaders: stay silent\n\
     at 0 ms: partition S1, S2 | the rest; write x=1 by c1 to S1; time out S3\n\
     when S3 leads:\n+0 ms: partition S2, S3 | S4, S5, S6, S7; stall the disk of S2\n\
     +200 ms: time out S4\n+100 ms: say: Split.\n+1 ms: partition S2, S4, S5, S6, S7 | the rest\n+200 ms:",
];

const LATE_REQUEST: &str = "servers: 3\ntimeouts: manual\n\
    at 0 ms: delay the next RequestVote from S2 to S3 by 100 ms; time out S2\nwhen S3 denied S2\n+10 ms:";

const UNSAVED_SNAPSHOT: &str = "servers: 3\nat 0 ms: write x=1 by c1 to S1\n\
    when S2 has x=1: take a snapshot on S2\nwhen S2 has a snapshot: reboot S2\n+1 ms:";

const REFUSED_DURING_TRANSFER: &str = "servers: 3\n\
    at 0 ms: crash S2; transfer leadership to S2; write x=1 by c1 to S1\nwhen c1 was told x=1";

const RETRIED_ELSEWHERE: &str = "servers: 3\ntimeouts: manual\n\
    at 0 ms: isolate S1; write k=minor by c1 to S1; time out S2\nwhen c1 was told k=minor: say: Retried.\n\
    then: rejoin S1\nwhen S1 has k=minor";

/// S1 has four entries when it gets a snapshot of two.
const SNAPSHOT_OVER_CONFLICT: &str = "servers: 3\ntimeouts: manual\n\
    compaction keeps: 0 entries\nmanual snapshot reserve: none\n\
    at 0 ms: isolate S1; write a=1 by c1 to S1\n+5 ms: write b=2 by c2 to S1\n\
    +5 ms: write d=3 by c3 to S1\n+20 ms: time out S2\n\
    when S2 has committed an entry of its term: take a snapshot on S2\n+20 ms: say: Longer.\n\
    then: rejoin S1\nwhen S1 installed a snapshot";

pub(super) fn read<'a>(script: &str, jury: &'a mut Jury) -> Audience<'a> {
    let mut audience = Audience::new(format!("“{script}”"), Session::new(1), jury);
    audience.read_script(&format!(
        "version: 2\ntitle: Case\nleader: S1\n{script}\n    say: The end."
    ));
    audience
}

/// The script's lines must be true and include `right`. The jury must reject `wrong`, even for the whole history.
#[track_caller]
fn check(script: &str, wrong: &Text, right: &[&str]) {
    let mut jury = Jury::default();
    let mut audience = read(script, &mut jury);
    let lines: Vec<String> = audience.lines.iter().map(|(line, _)| line.text(Lang::En)).collect();
    assert!(
        right.iter().all(|right| lines.iter().any(|line| line == right)),
        "{lines:#?}"
    );

    audience.judge(wrong, &(Moment::default()..audience.session.timeline().end()));
    let failures = jury.failures();
    let is_of_wrong = |failure: &String| failure.contains(&format!("(1 times):\n    “{wrong:?}”"));
    assert!(failures.iter().all(is_of_wrong), "{failures:#?}");
    assert!(failures.iter().any(|failure| failure.contains("is false")), "{wrong:?}");
}

/// The script's lines must be true, and `expected` must be among them in this order.
#[track_caller]
fn check_told(script: &str, expected: &[&str]) {
    let mut jury = Jury::default();
    let lines: Vec<String> = read(script, &mut jury)
        .lines
        .iter()
        .map(|(line, _)| line.text(Lang::En))
        .collect();
    let mut rest = lines.iter();
    assert!(
        expected.iter().all(|expected| rest.any(|line| line == expected)),
        "{lines:#?}"
    );
    assert_eq!(jury.failures(), [""; 0]);
}

fn servers(ids: &[u64]) -> Vec<Text> {
    ids.iter().copied().map(story::server).collect()
}

fn values(labels: &[&str]) -> Vec<Text> {
    labels.iter().copied().map(beats::verbatim).collect()
}

#[test]
fn two_leaders_do_not_share_a_commit() {
    check(
        "at 0 ms: write w=0 by c1 to S1\n\
         +100 ms: partition S1, S2 | the rest; time out S3\n\
         +100 ms: say: Two leaders.\n\
         +1 ms: write x=1 by c1 to S1; write y=2 by c2 to S3\n\
         +100 ms:",
        &beats::replicates_and_commits(servers(&[1, 3]), values(&["x=1", "y=2"])),
        &[
            "Client C1 sends x=1 to S1.",
            "Client C2 sends y=2 to S3.",
            "S1 appends x=1 and sends it to its followers.",
        ],
    );
}

#[test]
fn clients_are_listed_in_the_order_of_their_requests() {
    let clients = vec![beats::client(1), beats::client(2)];
    check(
        "at 0 ms: write y=2 by c2 to S1; write x=1 by c1 to S1\n+5 ms:",
        &beats::writes(clients, values(&["y=2", "x=1"]), servers(&[1])),
        &["Clients C2 and C1 send y=2 and x=1 to S1."],
    );
}

#[test]
fn the_other_servers_are_counted() {
    check(
        "servers: 7\nat 0 ms: crash every follower\n+5 ms:",
        &beats::crashes(vec![story::server(2), beats::other_servers(6)]),
        &["S2 and 5 other servers crash."],
    );
}

#[test]
fn a_log_is_not_called_behind_because_of_a_slow_disk() {
    check(
        "servers: 3\ndisk of S2: 30 ms\nat 0 ms: write x=1 to S1\nwhen S2 logged x=1: time out S2\n+90 ms:",
        &beats::denies_old_log(servers(&[3]), servers(&[2])),
        &["S3 refuses S2, whose request names an older log."],
    );
}

#[test]
fn a_leader_that_is_still_probing_sends_nothing() {
    check(
        "servers: 3\nlatency: 10 ms\nat 0 ms: time out S2\nwhen S2 leads: say: Won.\nthen: write x=1 by c1 to S2\n\
         when S2 logged x=1\n+5 ms:",
        &beats::replicates(servers(&[2]), values(&["x=1"])),
        &["S2 appends x=1."],
    );
}

#[test]
fn a_late_request_is_not_blamed_on_the_log() {
    check(
        LATE_REQUEST,
        &beats::denies_old_report(servers(&[3]), servers(&[2])),
        &["S3 refuses a late vote request from S2."],
    );
}

#[test]
fn the_entries_that_a_snapshot_discards_are_told() {
    check_told(
        SNAPSHOT_OVER_CONFLICT,
        &["S1 steps down and installs the snapshot. That deletes a=1, b=2 and d=3."],
    );
}

#[test]
fn a_deleted_write_is_not_left_for_lost_if_its_retry_is_committed() {
    check_told(
        RETRIED_ELSEWHERE,
        &["S1 learns of term 2, steps down and deletes k=minor. But a retry of k=minor has been committed."],
    );
}

#[test]
fn a_late_heartbeat_is_not_told_as_a_rejection_of_the_leader() {
    check(
        "servers: 3\ntimeouts: manual\nat 0 ms: delay the next heartbeat from S1 to S2 by 300 ms\n\
         when S1 sent heartbeat to S2: time out S2\n\
         when S2 has committed an entry of its term: transfer leadership to S1\n\
         when S1 leads term 3 and S1 has all matched: say: Again.\nwhen S2 rejected the term of S1",
        &beats::rejects_old_leader(servers(&[2]), 3, servers(&[1])),
        &["S2 rejects a late message that S1 sent in term 1."],
    );
}

#[test]
fn a_reboot_leaves_room_for_the_requests_around_it() {
    check_told(
        "at 0 ms: write x=1 by c1 to S1\nwhen c1 was told x=1: reboot everybody\n\
         when somebody leads: read x by c2\nwhen c2 was told x=1",
        &[
            "C1 writes x=1, which S1 commits and confirms.",
            "S1 and 4 other servers crash and restart right away.",
        ],
    );
    check_told(
        UNSAVED_SNAPSHOT,
        &["S2 crashes. S2 restarts without its unsaved snapshot."],
    );
}

#[test]
fn the_crashes_and_restarts_of_an_instant_keep_their_order_and_their_losses() {
    check_told(
        "servers: 3\nat 0 ms: crash S3\n+200 ms: restart S3; reboot S2\n+1 ms:",
        &["S3 crashes.", "S3 restarts. S2 crashes and restarts right away."],
    );
    check_told(
        "servers: 3\ndisk of S2: 30 ms\nat 0 ms: write x=1 by c1 to S1\nwhen c1 was told x=1: reboot everybody\n+1 ms:",
        &["S1, S2 and S3 crash and restart right away. S2 restarts without x=1."],
    );
}

#[test]
fn a_transfer_has_its_refusal_and_its_end_told() {
    check_told(
        REFUSED_DURING_TRANSFER,
        &[
            "S1 refuses C1, because a leader takes no writes during a transfer.",
            "S1 gives up on the transfer to S2.",
        ],
    );
}

#[test]
fn a_member_is_promoted_or_demoted_rather_than_added() {
    check_told(
        "servers: 3\nat 0 ms: demote S3\n+100 ms: promote S3\n+100 ms: add learner S4\n+100 ms:",
        &[
            "S1 is asked to demote S3 to a learner.",
            "S1 is asked to promote S3 to a voter.",
            "S1 is asked to add S4 as a learner.",
        ],
    );
}

#[test]
fn a_write_that_sets_the_stage_leaves_room_for_the_plot() {
    check_told(
        "servers: 3\ntimeouts: manual\nat 0 ms: isolate S3; write x=1 by c1 to S1\n\
         when c1 was told x=1: crash S1; rejoin S3; time out S3\n+100 ms:",
        &[
            "C1 writes x=1, which S1 commits and confirms.",
            "S3 times out and asks for votes in term 2.",
            "S2 refuses to vote for S3, whose log is behind.",
        ],
    );
}

#[test]
fn a_held_read_and_its_answer_are_told() {
    check_told(
        "servers: 3\ntimeouts: manual\nat 0 ms: write x=1 by c1 to S1\n\
         when c1 was told x=1: crash S1; latency S2 <-> S3 30 ms; time out S2\n\
         when S2 leads: read x by c2 to S2\n+300 ms:",
        &[
            "S2 holds the read until it commits an entry from its term.",
            "S2 tells C2 that x = 1.",
        ],
    );
}

#[test]
fn no_server_is_left_out_of_a_common_timeout() {
    // S2 is a candidate already, and S3 is in a higher term than S4.
    check_told(
        "timeouts: manual\nat 0 ms: isolate S2; time out S2\n+50 ms: say: Alone.\n\
         then: time out S2; time out S3; time out S4\n+5 ms:",
        &["S2, S3 and S4 time out and ask for votes."],
    );
    // Each pre-vote is delayed before the next server's timer fires.
    check_told(
        "timeouts: manual\noptions: pre-vote\n\
         at 0 ms: delay every message from S3 by 30 ms; time out S2; time out S3; time out S4\n+5 ms:",
        &["S4 times out and first asks for pre-votes."],
    );
}

#[test]
fn a_new_leader_only_learns_of_an_earlier_commit() {
    check(
        "servers: 3\ntimeouts: manual\nat 0 ms: write x=1 by c1 to S1\n\
         when c1 was told x=1: crash S1; time out S2\nwhen S2 has committed an entry of its term",
        &beats::commits_with_no_op(servers(&[2]), values(&["x=1"])),
        &["S2 commits its no-op, and learns that x=1 had been committed."],
    );
}

#[test]
fn faults_of_messages_and_awaited_details_are_told() {
    check_told(
        "servers: 3\ntimeouts: manual\nat 0 ms: delay the next entries from S1 to S2 by 120 ms; write x=1 by c1 to S1\n\
         when c1 was told x=1: write x=2 by c1 to S1\nwhen S2 rejected the entries of S1\nwhen S2 has entry 3",
        &[
            "The network delays a message from S1 to S2.",
            "S2 lacks entry 2 and rejects S1’s request.",
        ],
    );
}

#[test]
fn a_figure_with_few_layers_is_told_without_indexes_and_votes() {
    check_told(
        FEW_LAYERS,
        &[
            "S1 sends S3 what it has missed.",
            "S3 times out and becomes a candidate.",
            "S3 becomes the leader.",
        ],
    );
}
