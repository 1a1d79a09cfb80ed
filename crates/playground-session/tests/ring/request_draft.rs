//! Requests whose key, value and server the user has chosen.

use playground_session::model::menu::request_draft::{Field, RequestDraft};
use raft_scenario::{Scenario, script_of};
use raft_sim::{Code, Recording};

use super::session_with_leader;

fn draft(key: &str, value: &str) -> RequestDraft {
    RequestDraft {
        key: key.into(),
        value: value.into(),
        server: None,
    }
}

#[test]
fn a_wrong_input_names_its_field() {
    for key in ["", " ", "x=1", "“x”", &"键".repeat(65)] {
        assert_eq!(draft(key, "1").write(), Err(Field::Key), "{key}");
        assert_eq!(draft(key, "1").read(true), Err(Field::Key), "{key}");
    }
    for value in ["", "a\"b", "a\tb", &"值".repeat(41)] {
        assert_eq!(draft("x", value).write(), Err(Field::Value), "{value}");
        assert!(draft("x", value).read(false).is_ok());
    }
    assert_eq!(draft(" x ", "1 ").write(), draft("x", "1").write());
}

#[test]
fn accepted_text_survives_a_link_and_a_script() {
    let texts = "X|名字|你好，世界。|１２|ａ＿b|5μs|a  b|a\u{3000}b|it's|<b>&amp;|#1|a # b|a;b|a: b|//|\\|{x}|-1.5|007|1a|👨‍👩‍👧|\
                 a\u{200b}|！|no|locally|to|from|by|and|if|S1|a and b|x名1|é|½";
    let commands =
        |recording: Recording| -> Vec<_> { recording.commands.into_iter().map(|(_, command)| command).collect() };
    let mut changed = Vec::new();
    for text in texts.split('|') {
        let mut session = session_with_leader();
        let draft = draft(text, text);
        for request in [draft.write(), draft.read(false), draft.read(true)] {
            session.update(request.unwrap());
        }
        let (recording, end) = session.recorded();
        assert_eq!(
            commands(Code::decode(&session.code()).unwrap().recording),
            commands(recording.clone())
        );
        let scenario = Scenario::parse(&script_of(&recording, end, "Test"));
        if !scenario.is_ok_and(|scenario| commands(scenario.play().recording) == commands(recording)) {
            changed.push(text);
        }
    }
    assert!(changed.is_empty(), "{changed:?}");
}
