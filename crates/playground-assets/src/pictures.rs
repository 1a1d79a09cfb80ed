//! Draws the tutorial's still pictures, which replace its figures in print and when JavaScript is off.
//!
//! A *figure* is a live playground in the tutorial's HTML. Its buttons and its multiple-choice exercise control it with
//! commands such as `--reset --do=… --until=…`, which the browser normally runs. This module runs them on a [`Session`]
//! instead. The picture shows the figure after the commands in `data-picture`, or else the exercise's.
//!
//! Drawing also checks the tutorial. It fails if an exercise does not have exactly one right choice, or if a button's
//! result depends on what the reader did before.
//!
//! Native code draws the pictures, because the build has no browser and checked-in images would go stale.

#[cfg(test)]
mod duration;
mod markup;

use std::rc::Rc;

use playground_session::model::{Highlight, Layers, PartSet};
use playground_session::picture::svg::Colors;
use playground_session::picture::{Arrangement, Still, rules_still};
use playground_session::session::{Action, Player, Session, Wait};
use playground_session::view::ScenarioRun;
use playground_text::{Lang, Names};

use markup::Figure;

/// Each tutorial's file name, language and HTML.
const PAGES: [(&str, Lang, &str); 2] = [
    ("learn.html", Lang::En, include_str!("../../../web/learn/learn.html")),
    (
        "learn.zh.html",
        Lang::Zh,
        include_str!("../../../web/learn/learn.zh.html"),
    ),
];
/// The size of the ring, in pixels.
const SIZE: (f64, f64) = (560.0, 500.0);
/// The real time that one frame of playback stands for.
const FRAME_US: u64 = 100_000;
/// An `--until` command must reach its goal within this many frames, so that a reader does not wait too long.
const FRAMES_MAX: u64 = 450;

/// The name and content of each picture.
pub(crate) fn all() -> impl Iterator<Item = Result<(String, String), String>> {
    PAGES.into_iter().flat_map(|(file, lang, html)| {
        markup::figures(html).map(move |figure| {
            let picture = picture(&figure, lang).map_err(|why| format!("{file}, figure `{}`: {why}", figure.id))?;
            Ok((format!("learn-{}.{}.svg", figure.id, lang.file_tag()), picture))
        })
    })
}

/// Checks a figure's buttons and exercise, and draws its picture as SVG.
fn picture(figure: &Figure, lang: Lang) -> Result<String, String> {
    // The figure of the rules shows no cluster, so there is nothing to play.
    if figure.parts.contains("rules") {
        return Ok(rules_still(Colors::Variable, lang.into()).to_string());
    }
    for commands in &figure.button_commands {
        check_button(figure, commands, lang).map_err(|why| format!("`{commands}`: {why}"))?;
    }

    let mut session = play(figure, figure.exercise.as_deref(), lang)?;
    check_choices(figure, &session, lang)?;

    if let Some(commands) = &figure.picture {
        session = play(figure, Some(commands), lang)?;
    }
    let pictured_commands = figure.picture.as_deref().or(figure.exercise.as_deref());
    let still = Still {
        size: SIZE,
        arrangement: Arrangement::of(PartSet::parse(&figure.parts).map_err(|why| why.text(lang))?),
        colors: Colors::Variable,
        layers: Layers::parse(&figure.layers).map_err(|why| why.text(lang))?,
        highlight: highlight(figure, pictured_commands, lang)?,
        locale: lang.into(),
        is_frame: false,
        clip_picture: None,
        live_layers: None,
    };
    Ok(still.draw(&session.scene(), session.now_us()).to_string())
}

/// Each choice is a condition, and exactly one must hold in `session`, which has run the exercise's commands.
fn check_choices(figure: &Figure, session: &Session, lang: Lang) -> Result<(), String> {
    let mut right = 0;
    for choice in &figure.choices {
        right += usize::from(session.holds(choice).map_err(|why| why.text(lang))?);
    }
    if figure.exercise.is_some() && right != 1 {
        return Err(format!("{right} choices of its exercise are right"));
    }
    Ok(())
}

/// What a figure highlights after `commands`: the last `--highlight=…`, or else the figure's own attribute.
fn highlight(figure: &Figure, commands: Option<&str>, lang: Lang) -> Result<Highlight, String> {
    let commands = commands.unwrap_or_default().split("--");
    let last = commands.filter_map(|command| command.strip_prefix("highlight=")).last();
    Highlight::parse(last.unwrap_or(&figure.highlight), Names::default()).map_err(|why| why.text(lang))
}

/// Readers press command buttons in any order, so each one must restart the figure and run to its end.
fn check_button(figure: &Figure, commands: &str, lang: Lang) -> Result<(), String> {
    if !commands.starts_with("--reset") {
        return Err("a marked word must begin with `--reset`".to_owned());
    }
    play(figure, Some(commands), lang).map(drop)
}

/// The figure's initial state, or its state after `commands`.
fn play(figure: &Figure, commands: Option<&str>, lang: Lang) -> Result<Session, String> {
    let mut session = open(figure, lang)?;
    run_commands(&mut session, commands.unwrap_or_default(), lang)?;
    Ok(session)
}

fn open(figure: &Figure, lang: Lang) -> Result<Session, String> {
    // Run the figure's scenario to its end, which turns it into an example that a session can open.
    let played = ScenarioRun::new(&figure.scenario).and_then(|script| script.finish(lang));
    let played = played.map_err(|why| why.text(lang))?;
    if let Some(failure) = played.failure {
        return Err(failure.text(lang));
    }

    // Open the example as the reader first sees it: paused at its first caption, or at the figure's `at` time.
    let mut session = Session::new(0);
    let layers = Layers::parse(&figure.layers).map_err(|why| why.text(lang))?;
    session.watch(layers, lang.into());
    let example = Rc::new(played.example);
    session.update(Action::OpenExample { example, stop: 0 });
    if let Some(us) = figure.at_us {
        session.update(Action::SeekTo { us });
    }
    session.update(Action::Pause);
    Ok(session)
}

/// Returns how long the commands play, in microseconds of real time.
fn run_commands(session: &mut Session, commands: &str, lang: Lang) -> Result<u64, String> {
    let commands = commands.split("--").map(str::trim);
    commands.map(|command| run_command(session, command, lang)).sum()
}

/// Runs one command, given without its leading `--`.
fn run_command(session: &mut Session, command: &str, lang: Lang) -> Result<u64, String> {
    match command.split_once('=') {
        Some(("do", instruction)) => {
            session.perform(instruction).map_err(|why| why.text(lang))?;
            session.update(Action::Play);
        }
        Some(("until", goal)) => return play_until(session, goal, lang),
        Some(("skip-to", goal)) => session.skip_to(goal).map_err(|why| why.text(lang))?,

        // These leave the session as it is. A highlight is only validated here.
        Some(("highlight", targets)) => {
            Highlight::parse(targets, Names::default()).map_err(|why| why.text(lang))?;
        }
        None if matches!(command, "" | "reset") => {}
        _ => return Err(format!("only the browser knows the command `--{command}`")),
    }
    Ok(0)
}

fn play_until(session: &mut Session, goal: &str, lang: Lang) -> Result<u64, String> {
    session.stop_when(goal).map_err(|why| why.text(lang))?;
    session.update(Action::Play);
    for frame in 1..=FRAMES_MAX {
        session.tick(FRAME_US);
        if session.take_wait() == Some(Wait::Reached) {
            return Ok(frame * FRAME_US);
        }
    }
    Err(format!("`{goal}` does not come true in time"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Only Chinese courses teach the two-stage election.
    const CHINESE_ONLY: &str = "stages";

    /// The figures that both tutorials share, without their translated texts.
    fn figures(html: &str) -> Vec<Figure> {
        let is_text = |line: &str| ["title:", "narrate:", "旁白:"].iter().any(|key| line.starts_with(key));
        let without_texts = |mut figure: Figure| {
            let lines = figure.scenario.lines().map(str::trim);
            figure.scenario = lines.filter(|line| !is_text(line)).collect::<Vec<_>>().join("\n");
            figure
        };
        let shared = markup::figures(html).filter(|figure| figure.id != CHINESE_ONLY);
        shared.map(without_texts).collect()
    }

    /// All values of an attribute on the page, except in the Chinese-only scene.
    fn values<'a>(html: &'a str, attribute: &str) -> Vec<&'a str> {
        let chinese_only = format!("id=\"{CHINESE_ONLY}\"");
        let opening = format!(" {attribute}=\"");

        // A scene is a figure with its text. It ends at the next scene or at the end of its section.
        let scenes = html
            .split("</section>")
            .flat_map(|section| section.split("<div class=\"scene"));
        let mut values = Vec::new();
        for scene in scenes.filter(|scene| !scene.contains(&chinese_only)) {
            // Each piece but the first begins with a value, which ends at the closing quote.
            for piece in scene.split(&opening).skip(1) {
                values.extend(piece.split('"').next());
            }
        }
        values
    }

    /// The layers that a section's figures show. The log table counts as one too, and a write on its way counts as
    /// one, whether a client or the leader has sent it.
    fn layers_in(section: &str) -> Vec<&str> {
        let layer_lists = values(section, "layers");
        let part_lists = values(section, "show");
        assert_eq!(layer_lists.len(), part_lists.len(), "every figure names its layers");

        let mut layers: Vec<&str> = layer_lists.into_iter().flat_map(|list| list.split(' ')).collect();
        layers.retain(|&layer| layer != "requests");
        if part_lists.iter().any(|parts| parts.contains("logs")) {
            layers.push("logs");
        }
        layers
    }

    #[test]
    fn both_tutorials_run_the_same_scenarios_and_commands() {
        let [english, chinese] = PAGES.map(|(_, _, html)| html);
        assert!(figures(english).len() > 10);
        assert_eq!(figures(english), figures(chinese));
        for attribute in [
            "id",
            "command",
            "data-if",
            "data-needs",
            "data-goal",
            "puzzle",
            "layers",
        ] {
            assert_eq!(values(english, attribute), values(chinese, attribute), "{attribute}");
        }
    }

    /// The tutorial must introduce them gradually.
    #[test]
    fn no_section_adds_more_than_two_layers() {
        for (file, _, html) in PAGES {
            let mut known: Vec<&str> = Vec::new();
            for section in html.split("<section").skip(1) {
                let mut added = Vec::new();
                for layer in layers_in(section) {
                    if !known.contains(&layer) {
                        known.push(layer);
                        added.push(layer);
                    }
                }
                assert!(added.len() <= 2, "{file}: {added:?}");
            }
            // Guards against passing only because no layers were found.
            assert!(known.len() > 12, "{known:?}");
        }
    }
}
