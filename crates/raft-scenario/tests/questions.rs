//! A question's right answer is the one choice that has come true at the next caption.

use raft_scenario::included::all;
use raft_scenario::{FailureKind, Scenario};

#[test]
fn questions_have_choices_in_both_languages() {
    let stops = all().flat_map(|included| included.scenario().play().stops);
    let questions: Vec<_> = stops.filter(|stop| stop.is_question).collect();
    assert!(questions.len() > 50);
    for question in questions {
        assert!(question.right_choice.is_some(), "{}", question.text.en);
        // A choice of two letters, like "S1", needs no translation.
        let mut choices = question.choices.iter();
        assert!(
            choices.all(|choice| choice.en != choice.zh || choice.en.len() == 2),
            "{}",
            question.text.en
        );
    }
}

#[test]
fn exactly_one_choice_must_come_true() {
    let play = |choices: &str| {
        let text = format!(
            "title: t\n\
             at 0 ms: crash S2; time out S1\n\
             ask: Who?\n\
             {choices}\n\
             when S1 leads: say: S1."
        );
        Scenario::parse(&text).map(|scenario| scenario.play())
    };
    let failures = |choices| {
        play(choices)
            .unwrap()
            .failures
            .into_iter()
            .map(|failure| failure.kind)
            .collect::<Vec<_>>()
    };
    // What happened before the question does not count.
    let right = play("choice: S2 crashed | Gone\nchoice: S1 was elected").unwrap();
    assert_eq!(right.stops[0].right_choice, Some(1));
    assert_eq!(&*right.stops[0].choices[1].zh, "S1 was elected");

    // The question fails if both choices come true, or neither does.
    assert_eq!(
        failures("choice: S1 leads\nchoice: somebody leads"),
        [FailureKind::TrueChoices(2)]
    );
    assert_eq!(
        failures("choice: S3 leads\nchoice: S4 leads"),
        [FailureKind::TrueChoices(0)]
    );

    // A single choice does not even parse.
    let error = play("choice: S1 leads").unwrap_err().to_string();
    assert_eq!(error, "line 3, column 1: a question needs two to four choices");
}
