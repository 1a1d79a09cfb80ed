//! Builds the library of built-in examples.
//!
//! Each scenario is played once and then worded in every language. A scenario has English and Chinese texts; any other
//! language starts from the English ones and replaces those that it has translated. A scenario that switches a rule
//! off, unless it is a puzzle, is played again with all rules on, and that twin becomes the example's `with_rule`.

use std::rc::Rc;
use std::sync::OnceLock;

use playground_model::example::{Chapter, Example, Stop};
use playground_model::exercise::Exercise;
use playground_model::library::Library;
use playground_model::rules::rule_texts;
use playground_model::sequence_options::SequenceOptions;
use playground_model::{Cast, Layer, Layers};
use playground_text::{Lang, Translation, examples as words};
use raft_core::Rule;
use raft_scenario::included::{CHAPTERS, Included, SYNONYMS};
use raft_scenario::{Play, Scenario};
use raft_sim::{Code, Moment, Timeline};

use super::{blank_stop, plot_start, to_example, to_sequence_options};
use crate::cast::cast;
use crate::looks::mentions_no_ops;
use crate::outcomes::{Endings, HistoryEnd, Outcomes, outcomes};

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
    let mut examples_by_chapter: Vec<Vec<ExamplePerLanguage>> = Vec::new();
    for chapter in CHAPTERS {
        examples_by_chapter.push(chapter.scenarios.iter().map(example_per_language).collect());
    }
    Lang::ALL.map(|lang| build_library(&examples_by_chapter, lang))
}

/// The same example in every language, indexed by `Lang::index`.
type ExamplePerLanguage = [Example; Lang::ALL.len()];

/// Builds one language's library. `examples_by_chapter` is in the order of `CHAPTERS`.
fn build_library(examples_by_chapter: &[Vec<ExamplePerLanguage>], lang: Lang) -> Library {
    // The translation is empty for English and Chinese.
    let [_page_texts, mut translation] = lang.translations();
    let chapters = CHAPTERS.iter().zip(examples_by_chapter).map(|(chapter, examples)| {
        let mut title = |en, zh| -> Rc<str> {
            let built_in = if lang == Lang::Zh { zh } else { en };
            translation.get(en).unwrap_or(built_in).into()
        };
        let examples = examples.iter().map(|per_language| per_language[lang.index()].clone());
        Chapter {
            title: title(chapter.en, chapter.zh),
            parts: chapter
                .parts
                .iter()
                .map(|part| (part.first, title(part.en, part.zh)))
                .collect(),
            is_course: chapter.is_course,
            examples: examples.map(|example| translated(example, &mut translation)).collect(),
        }
    });
    let library = Library::new(chapters.collect(), SYNONYMS);
    translation.assert_all_used();
    library
}

/// Replaces each text for which the language's `examples.txt` has a translation. The keys in that file begin with the
/// example's id: `ID.title` is its title, and `ID.choice.2.1` is the first choice at its second stop.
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
        for (nth, narration) in (1..).zip(&mut stop.outline.narration) {
            replace(&format!("narration.{number}.{nth}"), &mut narration.text);
        }
        for (server, note) in &mut stop.notes {
            replace(&format!("note.{number}.{server}"), note);
        }
        if let Some(exercise) = &mut stop.exercise {
            translate_exercise(exercise, number, &mut replace);
        }
    }
    for (number, (question, answer)) in (1..).zip(&mut example.questions) {
        replace(&format!("question.{number}"), question);
        replace(&format!("answer.{number}"), answer);
    }
    Rc::new(example)
}

/// Calls `replace` with the key and the text of each choice, goal and hint in an exercise.
fn translate_exercise(exercise: &mut Exercise, stop_number: usize, mut replace: impl FnMut(&str, &mut Rc<str>)) {
    let (key, texts) = match exercise {
        Exercise::Choices { words, .. } => ("choice", words),
        Exercise::Goals { words, puzzle, .. } => {
            if let Some(puzzle) = puzzle {
                replace("hint", &mut puzzle.hint);
            }
            ("goal", words)
        }
    };
    for (nth, text) in (1..).zip(texts) {
        replace(&format!("{key}.{stop_number}.{nth}"), text);
    }
}

/// Plays a built-in scenario, and its twin if it has one. Panics if the scenario fails.
fn example_per_language(included: &Included) -> ExamplePerLanguage {
    let scenario = included.scenario();
    let history = PlayedScenario::of(&scenario);
    if let Some(failure) = history.play.failures.first() {
        panic!("{}: {failure}", included.name);
    }

    let rules = scenario.config.raft.rules;
    let disabled_rule = Rule::ALL.iter().find(|rule| !rules.has(**rule));
    let twin = match disabled_rule {
        Some(rule) if scenario.puzzle.is_none() => Some(Twin::play(*rule, &scenario, &history)),
        _ => None,
    };
    let mut examples = Lang::ALL.map(|lang| history.to_example(&scenario, lang));
    let is_about_no_ops = mentions_no_ops(&scenario);
    for (example, lang) in examples.iter_mut().zip(Lang::ALL) {
        example.id = included.name.into();
        if !is_about_no_ops {
            let layers = example.presentation.layers.get_or_insert(Layers::DEFAULT);
            *layers = layers.with(Layer::QuietNoOps);
        }
        if let Some(twin) = &twin {
            twin.add_to(example, lang);
        }
    }
    examples
}

struct PlayedScenario {
    play: Play,
    /// Replayed up to the first stop.
    timeline: Timeline,
    /// The recording's code, positioned at the first stop.
    code: Rc<str>,
}

impl PlayedScenario {
    fn of(scenario: &Scenario) -> PlayedScenario {
        let play = scenario.play();
        let first = play.stops.first().map_or(play.end, |stop| stop.moment);
        let timeline = replayed_until(&play, first);
        PlayedScenario {
            code: code_at(&timeline, first),
            timeline,
            play,
        }
    }

    fn to_example(&self, scenario: &Scenario, lang: Lang) -> Example {
        to_example(
            scenario,
            &self.play,
            &self.timeline,
            self.play.end,
            self.code.clone(),
            lang,
        )
    }
}

fn replayed_until(play: &Play, moment: Moment) -> Timeline {
    let mut timeline = Timeline::replay(play.recording.clone());
    timeline.seek(moment);
    timeline
}

/// Encodes a history so that it opens at `moment`. The cursor must be there, because a code includes the trace hash.
fn code_at(timeline: &Timeline, moment: Moment) -> Rc<str> {
    Code::new(timeline.recording().clone(), moment, timeline.world().trace_hash())
        .encode()
        .into()
}

/// The same script played for the same time with all rules on, to show that the rule prevents the failure.
struct Twin {
    /// The rule that the original scenario switches off.
    rule: Rule,
    start: Moment,
    /// The twin's only stop, at its end. `add_to` fills in the caption.
    stop: Stop,
    cast: Cast,
    code: Rc<str>,
    /// How the history ends with the rule off and with the rule on.
    ends: Endings,
}

impl Twin {
    fn play(rule: Rule, scenario: &Scenario, history: &PlayedScenario) -> Twin {
        let last_stop = history.play.stops.last();
        let end = last_stop.map_or(history.play.end, |stop| stop.moment).at;
        let mut play = scenario.clone().with_all_rules().play();
        // The author's lines tell the history with the rule off.
        play.narration.clear();
        let ends = Endings {
            off: HistoryEnd::of(&history.play.recording, end),
            on: HistoryEnd::of(&play.recording, end),
        };

        let stop = blank_stop(ends.on.moment());
        let timeline = replayed_until(&play, stop.moment());
        let sequence = to_sequence_options(scenario, &play, &timeline, stop.moment(), Lang::En);
        let start = plot_start(&play, &timeline, &sequence).min(stop.moment());
        Twin {
            rule,
            start,
            code: code_at(&timeline, stop.moment()),
            cast: cast(&play, start, std::slice::from_ref(&stop)),
            stop,
            ends,
        }
    }

    /// Gives the example its twin, and gives both the table that compares their outcomes.
    fn add_to(&self, example: &mut Example, lang: Lang) {
        let [statement, _consequence] = rule_texts(self.rule);
        let Outcomes { cells, clients } = outcomes(&self.ends, lang);
        example.outcomes = cells;
        example.with_rule = Some(Rc::new(Example {
            id: example.id_with_rule(),
            title: example.title.clone(),
            code: self.code.clone(),
            start_step: self.start.step,
            start_us: self.start.at.0,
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
                named_indexes: example.cast.named_indexes.clone(),
                wants_indexes: example.cast.wants_indexes,
                ..self.cast.clone()
            },
            ..Example::default()
        }));
    }
}
