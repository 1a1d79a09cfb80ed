//! The templates and the cheat sheet of the page's editor are valid scenario text.

use std::fs;

use playground_text::Lang;
use raft_scenario::Scenario;
use serde_json::Value;

fn read(name: &str) -> String {
    fs::read_to_string(format!(
        "{}/../../web/teaching/editor/{name}",
        env!("CARGO_MANIFEST_DIR")
    ))
    .unwrap()
}

#[test]
fn the_templates_play_without_failures() {
    for name in ["example.en", "example.zh", "puzzle.en", "puzzle.zh"] {
        let text = read(&format!("{name}.raft"));
        assert!(text.starts_with("version: 2"), "{name}");
        let scenario = Scenario::parse(&text).expect(name);
        assert_eq!(scenario.puzzle.is_some(), name.starts_with("puzzle"));
        assert_eq!(scenario.play().failures, [], "{name}");
    }
}

#[test]
fn the_parser_accepts_the_cheat_sheet_in_every_language() {
    let sheet: Vec<Value> = serde_json::from_str(&read("syntax.json")).unwrap();
    for lang in Lang::ALL {
        let texts: Vec<_> = playground_text::all(lang)
            .filter(|(topic, ..)| *topic == "cheat_sheet")
            .collect();
        let text = |name: &Value| match texts.iter().find(|(_, other, _)| name == other) {
            Some((.., text)) => text.as_str(),
            None => panic!("there is no text {name}"),
        };

        // Assemble all rows into one scenario, each in the part where its kind of line belongs.
        let mut head = String::new();
        let mut actions = String::new();
        let mut steps = String::new();
        for section in &sheet {
            assert_ne!(text(&section["heading"]), "");
            for row in section["rows"].as_array().unwrap() {
                assert_ne!(text(&row["meaning"]), "");
                let line = row["line"].as_str().unwrap_or_else(|| text(&row["translatedLine"]));
                match section["kind"].as_str().unwrap() {
                    "head" => head += &format!("{line}\n"),
                    "step" => steps += &format!("{line}\n"),
                    "condition" => actions += &format!("    expect {line}\n"),
                    // A question needs a second choice.
                    _ if line.starts_with("choice") => actions += &format!("    {line}\n    {line}\n"),
                    _ => actions += &format!("    {line}\n"),
                }
            }
        }

        let source = format!("{head}at 0 ms: say: The task.\n{steps}{actions}then: say: The answer.");
        let scenario = Scenario::parse(&source).unwrap_or_else(|error| panic!("{error}\n{source}"));
        let parsed_actions = scenario.script.iter().flat_map(|step| &step.actions);
        assert!(scenario.puzzle.is_some());
        assert!(parsed_actions.count() > 25);
    }
}
