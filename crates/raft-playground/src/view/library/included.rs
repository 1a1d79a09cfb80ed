//! Builds the library of built-in examples.
//!
//! Each scenario is played once and then worded in every language. A scenario has English and Chinese texts; any other
//! language starts from the English ones and replaces those that it has translated. A scenario that switches a rule
//! off, unless it is a puzzle, is played again with all rules on, and that twin becomes the example's `with_rule`.

use std::rc::Rc;
use std::sync::OnceLock;

use playground_text::{Lang, Translation, examples as words};
use raft_core::Rule;
use raft_scenario::included::{CHAPTERS, Included, SYNONYMS};
use raft_scenario::{Play, Scenario};
use raft_sim::{Code, Moment, Timeline};

use super::{blank_stop, to_example};
use crate::model::Cast;
use crate::model::example::{Chapter, Example, Stop};
use crate::model::exercise::Exercise;
use crate::model::library::Library;
use crate::model::rules::rule_texts;
use crate::model::sequence_options::SequenceOptions;
use crate::view::cast::cast;
use crate::view::outcomes::{Endings, HistoryEnd, Outcomes, outcomes};

/// All examples in a language.
///
/// # Panics
///
/// Panics if a scenario does not do what it says or cannot be recorded.
pub fn library(lang: Lang) -> Library {
    // Cache the bytes, because a library cannot be shared between threads.
    static FILES: OnceLock<[Vec<u8>; Lang::ALL.len()]> = OnceLock::new();
    let files = FILES.get_or_init(|| libraries().map(|library| library.to_bytes()));
    Library::from_bytes(&files[lang.index()]).expect("it was written just now")
}

/// Plays each scenario once and builds the library for every language.
fn libraries() -> [Library; Lang::ALL.len()] {
    let played = CHAPTERS
        .iter()
        .map(|chapter| chapter.scenarios.iter().map(example_per_language).collect());
    let played: Vec<Vec<_>> = played.collect();
    Lang::ALL.map(|lang| {
        let [_texts, mut translation] = lang.translations();
        let chapters = CHAPTERS.iter().zip(&played).map(|(chapter, played)| {
            let title = if lang == Lang::Zh { chapter.zh } else { chapter.en };
            let examples = played.iter().map(|per_language| per_language[lang.index()].clone());
            Chapter {
                title: translation.get(chapter.en).unwrap_or(title).into(),
                is_course: chapter.is_course,
                examples: examples.map(|example| translated(example, &mut translation)).collect(),
            }
        });
        let library = Library::new(chapters.collect(), SYNONYMS);
        translation.assert_all_used();
        library
    })
}

/// Replaces each text for which an added language's `examples.txt` has a translation.
fn translated(mut example: Example, translation: &mut Translation<'_>) -> Rc<Example> {
    let mut replace = |name: &str, text: &mut Rc<str>| {
        if let Some(words) = translation.get(&format!("{}.{name}", example.id)) {
            *text = words.into();
        }
    };
    replace("title", &mut example.title);
    replace("text", &mut example.text);
    if let Some(with_rule) = &mut example.with_rule {
        replace("title", &mut Rc::make_mut(with_rule).title);
    }
    for (number, stop) in (1..).zip(&mut example.stops) {
        replace(&format!("caption.{number}"), &mut stop.text);
        for (server, note) in &mut stop.notes {
            replace(&format!("note.{number}.{server}"), note);
        }
        let Some(mut exercise) = stop.exercise.as_ref().cloned() else {
            continue;
        };
        let (key, texts) = match &mut exercise {
            Exercise::Choices { words, .. } => ("choice", words),
            Exercise::Goals { words, puzzle, .. } => {
                if let Some(puzzle) = puzzle {
                    replace("hint", &mut puzzle.hint);
                }
                ("goal", words)
            }
        };
        for (nth, text) in (1..).zip(texts) {
            replace(&format!("{key}.{number}.{nth}"), text);
        }
        stop.exercise = Some(exercise);
    }
    for (number, (question, answer)) in (1..).zip(&mut example.questions) {
        replace(&format!("question.{number}"), question);
        replace(&format!("answer.{number}"), answer);
    }
    Rc::new(example)
}

fn example_per_language(included: &Included) -> [Example; Lang::ALL.len()] {
    let scenario = included.scenario();
    let history = PlayedScenario::of(&scenario);
    if let Some(failure) = history.play.failures.first() {
        panic!("{}: {failure}", included.name);
    }

    let rules = scenario.config.raft.rules;
    let disabled_rule = Rule::ALL.iter().find(|rule| !rules.has(**rule));
    let with_rule = match disabled_rule {
        Some(rule) if scenario.puzzle.is_none() => Some(Twin::of(*rule, &scenario, &history)),
        _ => None,
    };
    Lang::ALL.map(|lang| {
        let mut example = history.to_example(&scenario, lang);
        example.id = included.name.into();
        if let Some(with_rule) = &with_rule {
            with_rule.add_to(&mut example, lang);
        }
        example
    })
}

struct PlayedScenario {
    play: Play,
    /// The recording's code, positioned at the first stop.
    code: Rc<str>,
}

impl PlayedScenario {
    fn of(scenario: &Scenario) -> PlayedScenario {
        let play = scenario.play();
        let first = play.stops.first().map_or(play.end, |stop| stop.moment);
        PlayedScenario {
            code: code_at(&play, first),
            play,
        }
    }

    fn to_example(&self, scenario: &Scenario, lang: Lang) -> Example {
        to_example(scenario, &self.play, self.play.end, self.code.clone(), lang)
    }
}

fn code_at(play: &Play, moment: Moment) -> Rc<str> {
    let mut timeline = Timeline::replay(play.recording.clone());
    timeline.seek(moment);
    Code::new(play.recording.clone(), moment, timeline.world().trace_hash())
        .encode()
        .into()
}

/// The same script played for the same time with all rules on, to show that the rule prevents the failure.
struct Twin {
    rule: Rule,
    stop: Stop,
    cast: Cast,
    code: Rc<str>,
    ends: Endings,
}

impl Twin {
    fn of(rule: Rule, scenario: &Scenario, history: &PlayedScenario) -> Twin {
        let last_stop = history.play.stops.last();
        let end = last_stop.map_or(history.play.end, |stop| stop.moment).at;
        let play = scenario.clone().with_all_rules().play();
        let ends = Endings {
            off: HistoryEnd::of(&history.play.recording, end),
            on: HistoryEnd::of(&play.recording, end),
        };

        let stop = blank_stop(ends.on.moment());
        Twin {
            rule,
            code: code_at(&play, ends.on.moment()),
            cast: cast(&play, std::slice::from_ref(&stop)),
            stop,
            ends,
        }
    }

    /// Gives the example its twin, and gives both the table that compares their outcomes.
    fn add_to(&self, example: &mut Example, lang: Lang) {
        let [statement, _] = rule_texts(self.rule);
        let Outcomes { cells, clients } = outcomes(&self.ends, lang);
        example.outcomes = cells;
        example.with_rule = Some(Rc::new(Example {
            id: example.id_with_rule(),
            title: example.title.clone(),
            code: self.code.clone(),
            stops: vec![Stop {
                text: words::with_rule(statement).text(lang).into(),
                clients,
                ..self.stop.clone()
            }],
            outcomes: example.outcomes.clone(),
            presentation: example.presentation,
            // These options refer to steps of the original history, which mean nothing in the twin.
            sequence: SequenceOptions {
                from_step: None,
                looks: Vec::new(),
                breaks: Vec::new(),
                notes: Vec::new(),
                ..example.sequence.clone()
            },
            cast: Cast {
                names_indexes: example.cast.names_indexes,
                ..self.cast.clone()
            },
            ..Example::default()
        }));
    }
}
