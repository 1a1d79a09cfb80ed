//! Edge cases in which the page's usual sentence would be false.
//!
//! `check(script, wrong, right)` plays a script and asserts two things: the page says `right`, and the oracle, an
//! independent replay of the history, would have rejected `wrong`.
//!
//! Unless a script says otherwise, there are five servers, and S1 has won the first election by 200 ms. The page's
//! inspector shows S4. Sentences are given as calls to `playground_text`, with servers as plain numbers:
//! `headline::stuck("y=2", 2, 1)` reads "y=2 is stuck in 2 logs: too few replies reach S1."

use playground_session::model::{Role, Selection};
use playground_session::session::{Action, Session};
use playground_text::{Text, headline, logs, picture, reasons, ring, server, story};
use raft_scenario::{Play, Scenario};
use raft_sim::Code;

use super::claim::{Claim, Subject};
use super::judge::Judge;
use super::page;
use super::visit::Visit;

/// The server that `check` opens in the inspector.
const INSPECTED_SERVER: u64 = 4;

/// Plays a script after inserting a first step in which S1 times out. Everything before the first "at " is its header.
fn play(script: &str) -> Result<Play, String> {
    let (settings, steps) = script.split_at(script.find("at ").expect("a step"));
    let text = format!("version: 2\ntitle: Case\n{settings}at 0 ms: time out S1\n{steps}");
    let play = Scenario::parse(&text).map_err(|error| error.to_string())?.play();
    match play.failures.first() {
        Some(failure) => Err(failure.to_string()),
        None => Ok(play),
    }
}

/// Checks the page at every step of a script.
pub(super) fn watch(script: &str, judge: &mut Judge) -> Result<Visit, String> {
    let play = play(script)?;
    let code = Code::new(play.recording, play.end, play.trace_hash).encode();
    let mut visit = Visit::new(Session::with_code(&code).expect("a valid code").0);
    visit.act(Action::SeekTo { us: 0 }, judge)?;
    while visit.session.world().steps() < play.end.step {
        visit.act(Action::StepForward, judge)?;
    }
    Ok(visit)
}

/// At the end of the script, the page must say `right`, and the oracle must reject `wrong` in its place.
#[track_caller]
fn check(script: &str, wrong: &Text, right: &Text) {
    let mut judge = Judge::new();
    let mut visit = watch(script, &mut judge).unwrap();
    visit
        .session
        .update(Action::Select(Selection::Server(INSPECTED_SERVER)));

    let mut shown = shown_texts(&mut visit);
    // Several servers can have the same title, so put the inspected server's texts first.
    shown.sort_by_key(|(_, subject)| subject.server.0 != INSPECTED_SERVER);
    let Some((_, subject)) = shown.iter().find(|(text, _)| contains_sentence(text, right)) else {
        let texts: Vec<&Text> = shown.iter().map(|(text, _)| text).collect();
        panic!("“{right:?}” is not in {texts:?}");
    };
    assert!(
        judge.judge(&visit.oracle, wrong, *subject).is_err(),
        "“{wrong:?}” was accepted"
    );
}

/// The texts in the overview and the inspector, and the reasons for the last step's events, each with what it is about.
fn shown_texts(visit: &mut Visit) -> Vec<(Text, Subject)> {
    let scene = visit.session.scene();
    let mut shown = page::overview(&scene, &visit.picture, visit.session.now_us());
    shown.extend(page::inspector(&scene, &visit.oracle.step));
    for event in &visit.oracle.step {
        if let Some(line) = scene.story.iter().find(|line| line.event == event.id.0)
            && let Some(why) = &line.why
        {
            shown.push((why.clone(), page::subject_of(event)));
        }
    }
    shown
}

/// Whether `text`, or a text nested in it, is `sentence` with the same arguments.
fn contains_sentence(text: &Text, sentence: &Text) -> bool {
    let claims = Claim::all_in(text, Subject::default());
    claims
        .iter()
        .any(|claim| claim.kind == sentence.kind() && claim.args == sentence.args())
}

fn names(servers: &[u64]) -> Vec<Text> {
    servers.iter().copied().map(story::server).collect()
}

#[test]
fn a_write_without_a_majority_is_stuck() {
    let copying = headline::copying(1, "y=2");
    let after = |fault| format!("at 200 ms: {fault}; write y=2 to S1\n+100 ms: expect S1 leads");
    check(
        &after("partition S1, S2 | the rest"),
        &headline::on_a_majority("y=2"),
        &headline::stuck("y=2", 2, 1),
    );
    check(&after("crash S2, S3, S4"), &copying, &headline::too_few());
    check(
        &after("cut S2, S3, S4, S5 -> S1"),
        &copying,
        &headline::stuck("y=2", 5, 1),
    );
}

#[test]
fn crashed_servers_do_nothing() {
    check(
        "at 200 ms: crash everybody",
        &headline::no_heartbeats(),
        &headline::all_down(),
    );
    check(
        "at 200 ms: crash S3",
        &headline::keeps_leading(1),
        &headline::majority_without(names(&[3]), 1, 4, 5),
    );
}

/// S3 gets no acknowledgments, so the client retries. The second copy is in the log of S3, not the former leader S1.
#[test]
fn a_retry_is_logged_by_the_leader() {
    check(
        "at 200 ms: transfer leadership to S3\n\
         +200 ms: cut S1, S2, S4, S5 -> S3; write y=2 to S3\n\
         +800 ms: expect S3 leads",
        &headline::doubled("y=2", 1),
        &headline::doubled("y=2", 3),
    );
}

#[test]
fn a_first_attempt_is_no_retry() {
    check(
        "at 200 ms: write y=2 to S1\n\
         +200 ms: expect S1 leads",
        &headline::committed_on_retry(1, "y=2"),
        &headline::in_every_log("y=2", 1),
    );
}

#[test]
fn a_retry_in_flight_is_not_being_copied() {
    check(
        "at 200 ms: write y=2 by c1 to S2\n\
         when c1 was refused by S2",
        &headline::copying_again(1, "y=2"),
        &headline::resent("y=2", 1),
    );
}

/// S1 needed three votes when it won, even though two would be enough now.
#[test]
fn switching_a_rule_off_does_not_change_a_past_election() {
    check(
        "at 1 ms: expect S1 is a candidate\n\
         when S1 leads: switch off majority",
        &picture::won(2),
        &picture::won(3),
    );
}

#[test]
fn a_refused_candidate_no_longer_asks() {
    check(
        "at 200 ms: crash S5; write y=2 to S1\n\
         +110 ms: restart S5; time out S5\n\
         +50 ms: expect S5 is a candidate",
        &headline::one_candidate(5),
        &headline::refused(names(&[5])),
    );
}

/// S3 has not heard of the sixth voter, so the page must say whose configuration it shows.
#[test]
fn disputed_voters_are_attributed() {
    check(
        "at 200 ms: isolate S3; add voter S6\n\
         +80 ms: expect S1 leads",
        &picture::voters(6, 4),
        &picture::according_to(story::server(1), picture::voters(6, 4)),
    );
}

/// S3 has not heard of the sixth voter, so it needs three of five votes rather than four of six.
#[test]
fn a_candidate_with_other_voters_says_so() {
    check(
        "at 200 ms: isolate S3; add voter S6; time out S3\n\
         +80 ms: expect S1 leads",
        &picture::votes(1, 4),
        &picture::of_its_voters(picture::votes(1, 3), 5),
    );
}

#[test]
fn an_old_change_of_role_names_its_term() {
    check(
        "at 0 ms: isolate S4; time out S4\n\
         when S1 leads: rejoin S4\n\
         +200 ms: transfer leadership to S2\n\
         +200 ms: expect S2 leads",
        &reasons::leader_heard(1, 1),
        &server::in_earlier_term(1, reasons::leader_heard(1, 1)),
    );
}

/// The headline moves on from the committed write to the more recent snapshot.
#[test]
fn a_snapshot_is_news() {
    check(
        "manual snapshot reserve: none\ncompaction keeps: 0 entries\n\
         at 200 ms: write y=2 to S1\n\
         +200 ms: snapshot S1",
        &headline::in_every_log("y=2", 1),
        &headline::has_snapshot(1, 2),
    );
}

/// The client retries because S4 refused its write, not because it timed out.
#[test]
fn a_refusal_is_a_reply() {
    check(
        "at 0 ms: write y=2 by c1 to S4\n\
         when c1 asked again",
        &reasons::no_answer_in_time(),
        &reasons::told_to_retry(4),
    );
}

#[test]
fn a_pre_vote_makes_no_candidate() {
    check(
        "servers: 3\noptions: pre-vote\n\
         at 0 ms: isolate S2\n\
         at 100 ms: crash S1; rejoin S2; time out S2\n\
         when S3 received a message from S2",
        &reasons::candidate_in_lower_term(2, 1, 1),
        &reasons::term_has_begun(2, 1, 1),
    );
}

#[test]
fn a_joint_commit_names_both_majorities() {
    check(
        "servers: 2\n\
         at 200 ms: replace members by S3, S4\n\
         when S1 has committed 2",
        &reasons::stored_on_majority(2, names(&[3, 4]), 2, 2),
        &reasons::stored_on_both_majorities(2, names(&[1, 2]), 2, names(&[3, 4]), 2),
    );
}

#[test]
fn a_write_that_finishes_during_a_pause_survives_a_crash() {
    check(
        "at 200 ms: write x=1\nwhen S1 logged x=1: pause S1\n+20 ms: crash S1",
        &reasons::deletion_lost(1, 1),
        &reasons::log_kept(2),
    );
}

#[test]
fn an_uncommitted_removal_that_a_server_lacks_does_not_change_its_title() {
    let removal = "at 200 ms: isolate S1; remove S4 at S1";
    check(removal, &ring::not_a_member(), &Role::Follower.word());
    check(
        &format!("{removal}; time out S4\nwhen S4 is a candidate"),
        &ring::not_a_member(),
        &Role::Candidate.word(),
    );
}

#[test]
fn a_crashed_learner_is_not_the_missing_voter() {
    check(
        "at 200 ms: add learner S6\n\
         +200 ms: crash S6; isolate S3",
        &headline::majority_without(names(&[6]), 1, 4, 5),
        &headline::majority_left(1, 4, 5),
    );
}

#[test]
fn snapshots_and_pauses_are_news_while_a_rule_is_off() {
    for (command, line) in [
        ("snapshot S2", story::took_snapshot(2, 1)),
        ("pause S2", story::paused(2)),
    ] {
        let script = format!("at 200 ms: switch off no-op-per-term; {command}");
        let scene = watch(&script, &mut Judge::new()).unwrap().session.scene();
        assert_eq!(page::sentences(&scene, page::without_clients()), [headline::news(line)]);
    }
}

/// S4's log is compared with the new leader's two entries, not the deposed leader's three.
#[test]
fn a_deposed_leaders_entries_put_nobody_behind() {
    check(
        "at 200 ms: crash S4; isolate S1; write x=1 by c1 to S1; write y=2 by c2 to S1; time out S2\n\
         +100 ms: expect S2 leads and S1 has 3 entries",
        &picture::behind(2),
        &picture::behind(1),
    );
}

#[test]
fn a_removed_server_is_not_behind() {
    check(
        "at 200 ms: crash S4; remove S4\n+100 ms: expect S1 leads",
        &picture::behind(1),
        &logs::has_entries(1),
    );
}

#[test]
fn the_inspector_says_why_a_server_is_not_a_member() {
    let unaware = server::not_in_own_log(server::is_outsider());
    check(
        "at 200 ms: remove S4\n+200 ms: expect S1 leads",
        &unaware,
        &server::is_outsider(),
    );
    check(
        "at 200 ms: isolate S4; remove S4\n+50 ms: expect S1 leads",
        &server::is_learner(),
        &unaware,
    );
}

#[test]
fn an_outgoing_voter_is_still_a_voter() {
    check(
        "at 200 ms: replace S4 by S6; transfer leadership to S4\nthen: expect S1 refused",
        &reasons::only_voters_lead(),
        &reasons::successor_is_leaving(4),
    );
}
