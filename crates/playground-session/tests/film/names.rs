//! The IDs of rules, options and guarantees are for scripts and links. A reader sees their names.

use playground_session::session::{Action, Command, Rule};
use playground_text::Lang;
use raft_sim::Property;

use super::viewer::watch;
use super::{examples, quiet_cluster};

/// About two lines on a phone, in Latin letters. A Chinese character is twice as wide.
const LINE_WIDTH_MAX: usize = 84;

fn assert_has_no_id(text: &str) {
    let rules = Rule::ALL.iter().map(|rule| rule.id());
    let guarantees = Property::ALL.iter().map(|property| property.id());
    // An ID without a hyphen, such as "majority", is an ordinary word. So is "pre-vote".
    let ids = rules.chain(guarantees).chain(["check-quorum", "announce-commit"]);
    for id in ids.filter(|id| id.contains('-')) {
        assert!(!text.contains(id), "{text}");
    }
}

#[test]
fn switching_a_rule_is_told_by_a_short_name() {
    for &rule in Rule::ALL {
        let mut session = quiet_cluster(1);
        for on in [false, true] {
            session.update(Action::Do(Command::SetRule { rule, on }));
            let news = session.scene().story[0].what.clone();
            let viewing = watch(&mut session, |_, seconds| seconds > 1.0);
            let line = &viewing.lines[0].text;
            assert_eq!(line.name(), if on { "rule_goes_on" } else { "rule_goes_off" });
            for text in [Lang::En, Lang::Zh]
                .map(|lang| [line.text(lang), news.text(lang)])
                .concat()
            {
                assert_has_no_id(&text);
                let width = text.chars().count() + text.chars().filter(|&letter| letter >= '\u{3000}').count();
                assert!(width <= LINE_WIDTH_MAX, "{text}");
                assert!(
                    !text.contains(".”") && !text.contains("。”"),
                    "a sentence is quoted: {text}"
                );
            }
        }
    }
}

#[test]
fn no_example_or_puzzle_shows_an_id() {
    for example in [Lang::En, Lang::Zh].into_iter().flat_map(examples) {
        assert_has_no_id(&example.title);
        assert_has_no_id(&example.text);
        for stop in &example.stops {
            assert_has_no_id(&stop.text);
            for line in &stop.outline.narration {
                assert_has_no_id(&line.text);
            }
        }
    }
}

#[test]
fn a_lack_of_progress_says_what_has_not_happened() {
    let mut session = super::at_stop("randomized-timeouts", 1);
    let scene = session.scene();
    let mut violated = scene.properties.iter().filter(|property| property.violation.is_some());
    let property = violated.next().unwrap();
    let verdict = property.verdict();
    assert_eq!(verdict.text(Lang::En), "Progress violated: no leader is elected");
    assert_eq!(verdict.text(Lang::Zh), "活性被破坏：选不出 Leader");

    session.update(Action::SeekTo {
        us: property.violation.as_ref().unwrap().at_us + 1,
    });
    session.update(Action::Play);
    session.tick(1);
    let scene = session.scene();
    let story: Vec<String> = scene.story.iter().map(|line| line.what.text(Lang::En)).collect();
    assert!(story.contains(&verdict.text(Lang::En)), "{story:?}");
}
