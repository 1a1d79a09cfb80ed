//! Holds the tutorial to the thirty minutes of its title. The reader reads every word of the numbered sections, watches
//! every step to its end, and never does both at once. With `--nocapture`, the test prints the minutes.

use playground_text::Lang;

use super::{PAGES, markup, open, run_commands};

const PROMISED_MINUTES: f64 = 30.0;
/// Slow speeds, as for a textbook. In Chinese, a Latin word or a number counts as one character.
const WORDS_PER_MINUTE: f64 = 170.0;
const CHINESE_CHARACTERS_PER_MINUTE: f64 = 250.0;
const MINUTES_PER_GUESS: f64 = 0.25;
/// For the puzzle and for the two majorities, which the reader plays with.
const MINUTES_PER_TASK: f64 = 1.0;

#[test]
fn the_tutorial_takes_at_most_thirty_minutes() {
    for (file, lang, html) in PAGES {
        let (_, sections) = html.split_once("<main>").unwrap();
        let (numbered, _optional) = sections.split_once(r#"<section id="rules""#).unwrap();

        let reading = reading_minutes(numbered, lang);
        let playing = playing_minutes(numbered, lang);
        let guesses = numbered.matches(" data-run=").count();
        let tasks = numbered.matches(" puzzle=").count() + numbered.matches(r#"class="majorities""#).count();
        let thinking = guesses as f64 * MINUTES_PER_GUESS + tasks as f64 * MINUTES_PER_TASK;
        let total = reading + playing + thinking;
        println!("{file}: {reading:.1} reading + {playing:.1} playing + {thinking:.1} thinking = {total:.1} minutes");

        // Guards against passing only because the markup was not understood.
        assert!(reading > 5.0 && playing > 5.0 && guesses > 5, "{file}");
        assert!(total <= PROMISED_MINUTES, "{file} takes {total:.1} minutes");
    }
}

fn playing_minutes(html: &str, lang: Lang) -> f64 {
    let mut total_us = 0;
    for figure in markup::figures(html) {
        for commands in figure.button_commands.iter().chain(&figure.exercise) {
            total_us += run_commands(&mut open(&figure, lang).unwrap(), commands, lang).unwrap();
        }
    }
    total_us as f64 / 60e6
}

fn reading_minutes(html: &str, lang: Lang) -> f64 {
    let text = prose(html);
    let is_chinese = |character: char| ('\u{4e00}'..='\u{9fff}').contains(&character);
    let pieces = text.split(|character: char| character.is_whitespace() || is_chinese(character));
    let words = pieces.filter(|piece| piece.contains(char::is_alphanumeric)).count();
    match lang {
        Lang::Zh => (words + text.matches(is_chinese).count()) as f64 / CHINESE_CHARACTERS_PER_MINUTE,
        _ => words as f64 / WORDS_PER_MINUTE,
    }
}

/// The text outside the figures, without its tags. A figure's captions are read while it plays.
fn prose(html: &str) -> String {
    let outside_figures = html.split("</figure>").filter_map(|part| part.split("<figure").next());
    let between_tags = outside_figures
        .flat_map(|part| part.split('<'))
        .filter_map(|tag| Some(tag.split_once('>')?.1));
    between_tags.collect::<Vec<_>>().join(" ")
}
