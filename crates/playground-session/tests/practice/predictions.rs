//! Playback pauses to ask the user what will happen next, and then shows the answer.
//!
//! A question is either part of an example's caption, or raised by what the user does to a running cluster after
//! `ToggleQuestions` has switched such questions on.

use playground_session::model::Role;
use playground_session::model::exercise::ExerciseInput;
use playground_session::model::network::Preset;
use playground_session::model::practice::Prediction;
use playground_session::session::{Action, Command, NodeId, Session};
use playground_text::Lang;

use super::{example, open, run_until_paused};
use crate::controls::Controls;

fn prediction(session: &mut Session) -> Option<Prediction> {
    session.scene().practice.as_ref()?.prediction.clone()
}

#[test]
fn a_guess_resumes_playback_and_shows_at_the_next_caption() {
    let example = example("split-vote");
    let (choices, right) = example.stops[0].choices().unwrap();
    assert_eq!(&*choices[right], "Nobody");

    let mut session = open(example.clone());
    run_until_paused(&mut session);
    let guess = |session: &mut Session| session.scene().practice.as_ref().and_then(|practice| practice.guess);
    session.update(Action::Reply(ExerciseInput::Choose(1)));
    run_until_paused(&mut session);
    assert_eq!(session.scene().example.as_ref().unwrap().reached, 2);
    assert_eq!(guess(&mut session), Some(1));

    session.update(Action::GoToStop(0));
    session.update(Action::NextStop);
    run_until_paused(&mut session);
    assert_eq!(guess(&mut session), None, "skipping records no guess");
}

/// Performs an action, expects a question, and guesses. Returns the right choice, once the cluster has revealed it.
fn right_answer_after(session: &mut Session, action: Action, question: &str) -> String {
    session.update(Action::Play);
    session.update(action);
    if session.is_playing() {
        run_until_paused(session);
    }
    let asked = prediction(session).unwrap_or_else(|| panic!("no question: {question}"));
    assert!(asked.question.text(Lang::En).contains(question), "{asked:?}");
    assert!(!session.is_playing());
    assert_eq!(asked.answer, None);

    guess_and_reveal(session, &asked)
}

/// Guesses the first choice of the open question and plays on to the answer. Returns the right choice.
fn guess_and_reveal(session: &mut Session, asked: &Prediction) -> String {
    session.update(Action::Reply(ExerciseInput::Predict(0)));
    run_until_paused(session);
    let (right, _explanation) = prediction(session).unwrap().answer.unwrap();
    asked.choices[right].text(Lang::En)
}

/// Lets enough time pass for any election or write to finish.
fn settle(session: &mut Session) {
    session.advance_us(1_500_000);
}

#[test]
fn prediction_answers_match_what_the_cluster_does() {
    for seed in 0..10 {
        let mut session = Session::new(seed);
        settle(&mut session);
        session.update(Action::Reply(ExerciseInput::ToggleQuestions));
        session.update(Action::WriteNext);
        assert_eq!(prediction(&mut session), None, "nothing is broken");
        settle(&mut session);

        check_partition_questions(&mut session);
        check_timeout_question(&mut session);

        // Without a majority, a write gets no reply.
        session.update(Action::Partition(Preset::EachAlone));
        assert_eq!(right_answer_after(&mut session, Action::WriteNext, "get a reply"), "No");

        // With questions off, the same write raises none.
        session.update(Action::Reply(ExerciseInput::ToggleQuestions));
        session.update(Action::WriteNext);
        assert_eq!(prediction(&mut session), None);
    }
}

/// A partition raises the question of who campaigns first. The majority then still accepts writes.
fn check_partition_questions(session: &mut Session) {
    let old_leader = session.scene().leader.unwrap();
    let first = right_answer_after(
        session,
        Action::Partition(Preset::LeaderInMinority),
        "ask for votes first",
    );
    let servers = session.scene().servers.clone();
    let candidates = servers.iter().filter(|server| server.role == Role::Candidate);
    assert_eq!(
        candidates.map(|server| format!("S{}", server.id)).collect::<Vec<_>>(),
        [first]
    );
    settle(session);
    assert_eq!(right_answer_after(session, Action::WriteNext, "get a reply"), "Yes");

    // The old leader is in the minority, so its entry cannot survive the repair.
    session.update(Action::WriteNextTo { server: old_leader });
    session.advance_us(100_000);
    assert_eq!(
        right_answer_after(session, Action::Do(Command::HealAll), "What happens to"),
        "It is deleted"
    );
    settle(session);
}

/// A forced timeout on a follower raises the question of who will lead.
fn check_timeout_question(session: &mut Session) {
    let server = NodeId(session.scene().leader.unwrap() % 5 + 1);
    session.update(Action::Pause);
    session.issue(Command::TimeOut { server });
    session.update(Action::Undo);
    assert_eq!(prediction(session), None, "undo discards the question");
    assert_eq!(
        right_answer_after(session, Action::Do(Command::TimeOut { server }), "Who will lead"),
        format!("S{server}")
    );
    assert_eq!(session.scene().leader, Some(server.0));
}

/// After the leader crashes, the user is asked whose timer expires first. A heartbeat in flight would still reset a
/// timer, so the question must wait for it. The test crashes the leader at several times to hit that case.
#[test]
fn the_question_about_timers_waits_until_the_last_heartbeat_has_arrived() {
    let mut delayed_questions = 0;
    for us in (600_000..650_000).step_by(5_000) {
        let mut session = Session::new(7);
        session.seek_to_us(us);
        session.update(Action::Reply(ExerciseInput::ToggleQuestions));
        // So far there is only the notice that questions are on.
        assert!(prediction(&mut session).is_some_and(|notice| notice.choices.is_empty()));

        let leader = session.scene().leader.unwrap();
        session.update(Action::Toggle { server: leader });
        if prediction(&mut session).is_none() {
            delayed_questions += 1;
            run_until_paused(&mut session);
        }
        let question = prediction(&mut session).unwrap();
        let scene = session.scene();
        assert!(!scene.playing && scene.messages.iter().all(|message| message.from != leader));

        let timers = scene
            .servers
            .iter()
            .filter_map(|server| Some((server.timer.as_ref()?.deadline_us, server.id)));
        let (_, first_to_expire) = timers.min().unwrap();
        assert_eq!(guess_and_reveal(&mut session, &question), format!("S{first_to_expire}"));
    }
    assert!(delayed_questions > 0);
}
