//! Writes contact sheets: HTML pages with many pictures side by side, for checking the layout by eye. There is one page
//! each for the sizes of a laptop, an article and a phone.
//!
//! By default, the pictures show the ring of servers at the moments in `moments`. With `--seed`, they show random
//! captioned moments of the built-in examples, and with `sequence`, the examples' sequence diagrams.
//!
//! `cargo run --example contact_sheet -- FOLDER [zh] [dark] [sequence] [--seed N]`

use std::error::Error;
use std::fmt::Write as _;
use std::fs;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::path::PathBuf;
use std::rc::Rc;

use clap::{Arg, Command, value_parser};
use playground_session::clip::{Clip, Look};
use playground_session::model::example::Example;
use playground_session::model::{Highlight, Layers};
use playground_session::palette::Theme;
use playground_session::picture::svg::{Colors, Element};
use playground_session::picture::{Arrangement, Still};
use playground_session::session::{Action, Session};
use playground_session::view::{ScenarioRun, library};
use playground_text::Lang;

/// Each page's name, and its pictures' width and height in pixels.
const SIZES: [(&str, (f64, f64)); 3] = [
    ("laptop", (838.0, 453.0)),
    ("article", (670.0, 365.0)),
    ("phone", (382.0, 316.0)),
];

const PAGE_START: &str = "<!doctype html><meta charset=utf-8><body style='display:flex;flex-wrap:wrap;gap:8px'>";
const RANDOM_STOP_COUNT: usize = 12;

/// Elects S2 and writes two values.
const START: &str = "at 0 ms: time out S2
at 100 ms: write x=3 by c1 to S2
at 200 ms: write y=1 by c1 to S2
";
/// Leaves S2 in a minority, elects S4, and sends a write to each of the two.
const SPLIT: &str = "at 300 ms: partition S1, S2 | S3, S4, S5
at 310 ms: write z=9 by c1 to S2
at 330 ms: time out S4
at 420 ms: write x=5 by c2 to S4
";

fn main() -> Result<(), Box<dyn Error>> {
    let matches = command_line().get_matches();
    let folder: &PathBuf = matches.get_one("FOLDER").expect("clap requires it");
    let styles: Vec<&String> = matches.get_many("STYLE").unwrap_or_default().collect();
    let has_style = |word: &str| styles.iter().any(|style| *style == word);
    let lang = if has_style("zh") { Lang::Zh } else { Lang::En };
    let theme = if has_style("dark") { Theme::Dark } else { Theme::Light };
    let draws_sequences = has_style("sequence");
    let seed: Option<u64> = matches.get_one("seed").copied();
    let sessions = if draws_sequences {
        all_examples(seed.unwrap_or(0), lang)
    } else if let Some(seed) = seed {
        random_stops(seed, lang)
    } else {
        chosen_moments(lang)?
    };

    let mut pages = SIZES.map(|_| String::from(PAGE_START));
    for (caption, mut session) in sessions {
        let layers = session.scene().presentation().layers.unwrap_or(Layers::DEFAULT);
        let style = Style { lang, theme, layers };
        for (page, (_, (width, height))) in pages.iter_mut().zip(SIZES) {
            let picture = if draws_sequences {
                draw_sequence(&mut session, width, style)
            } else {
                draw_ring(&mut session, (width, height), style)
            };
            let caption = caption.replace('<', "&lt;");
            write!(
                page,
                "<div style='width:{width}px;font:13px sans-serif'>{picture}<br>{caption}</div>"
            )?;
        }
    }

    fs::create_dir_all(folder)?;
    for (page, (name, _)) in pages.iter().zip(SIZES) {
        fs::write(folder.join(format!("{name}.html")), page)?;
    }
    Ok(())
}

fn command_line() -> Command {
    Command::new("contact_sheet")
        .arg(
            Arg::new("FOLDER")
                .required(true)
                .value_parser(value_parser!(PathBuf))
                .help("The folder to write to"),
        )
        .arg(
            Arg::new("STYLE")
                .num_args(1..)
                .value_parser(["en", "zh", "light", "dark", "sequence"])
                .help("The language and the theme; `sequence` draws every example's sequence diagram"),
        )
        .arg(
            Arg::new("seed")
                .long("seed")
                .value_name("N")
                .value_parser(value_parser!(u64))
                .help("Draw random stops of the examples instead"),
        )
}

/// Each moment's name, its scenario, and its time in milliseconds.
fn moments() -> Vec<(&'static str, String, u64)> {
    let after_start = |rest: &str| format!("{START}{rest}");
    let write = after_start("at 320 ms: write z=9 by c1 to S2");
    let election = after_start("at 300 ms: crash S2\nat 340 ms: time out S4");
    vec![
        ("request", write.clone(), 324),
        ("replication", write.clone(), 340),
        ("commit", write, 364),
        ("vote requests", election.clone(), 347),
        ("votes", election, 364),
        ("partition", after_start(SPLIT), 443),
        ("repair", after_start(&format!("{SPLIT}at 500 ms: heal")), 565),
        (
            "no majority",
            format!("servers: 6\n{START}at 300 ms: crash S4, S5, S6\nat 310 ms: write z=9 by c1 to S2"),
            330,
        ),
        (
            "nine servers",
            format!("servers: 9\n{START}at 250 ms: crash S9\nat 320 ms: write z=9 by c1 to S2"),
            342,
        ),
        (
            "zones",
            format!("zones: 2+2+1\n{START}at 400 ms: write z=9 by c1 to S2"),
            412,
        ),
        (
            "joint consensus",
            format!("servers: 3\n{START}at 300 ms: replace S3 by S4"),
            306,
        ),
        ("far behind", after_start(&far_behind_script()), 1_650),
    ]
}

/// Commands that leave S3 and S5 twelve writes behind the others.
fn far_behind_script() -> String {
    let writes = (0..12).map(|nth| format!("at {} ms: write name=Ada-Lovelace-{nth} by c1 to S2\n", 320 + 100 * nth));
    format!(
        "at 300 ms: cut S2 <-> S5\nat 300 ms: crash S3\nat 301 ms: pause S5\n{}at 1600 ms: take a snapshot on S1",
        writes.collect::<String>()
    )
}

/// A session at each of the `moments`, with the moment's name.
fn chosen_moments(lang: Lang) -> Result<Vec<(String, Session)>, String> {
    let mut sessions = Vec::new();
    for (name, scenario, ms) in moments() {
        let played =
            ScenarioRun::new(&format!("title: {name}\n{scenario}\nat 2 s: heal")).and_then(|run| run.finish(lang));
        let example = Rc::new(played.map_err(|why| format!("{name}: {}", why.text(lang)))?.example);
        let mut session = open_example(example);
        session.update(Action::SeekTo { us: ms * 1_000 });
        sessions.push((name.to_owned(), session));
    }
    Ok(sessions)
}

/// Sessions at random stops (captioned moments) of the built-in examples, each with its caption.
fn random_stops(seed: u64, lang: Lang) -> Vec<(String, Session)> {
    let mut stops = Vec::new();
    for example in built_in_examples(lang) {
        for stop in 0..example.stops.len() {
            stops.push((Rc::clone(&example), stop));
        }
    }
    stops.sort_by_key(|(example, stop)| shuffle_key((seed, &example.id, stop)));
    stops.truncate(RANDOM_STOP_COUNT);

    let mut sessions = Vec::new();
    for (example, stop) in stops {
        let caption = format!("{}, step {}: {}", example.id, stop + 1, example.stops[stop].text);
        let mut session = open_example(example);
        session.update(Action::GoToStop(stop));
        sessions.push((caption, session));
    }
    sessions
}

/// Every example but the puzzles, in a random order, each with its ID.
fn all_examples(seed: u64, lang: Lang) -> Vec<(String, Session)> {
    let mut examples = built_in_examples(lang);
    examples.retain(|example| example.stops.iter().all(|stop| stop.goals().is_empty()));
    examples.sort_by_key(|example| shuffle_key((seed, &example.id)));
    examples
        .into_iter()
        .map(|example| (example.id.to_string(), open_example(example)))
        .collect()
}

/// The examples in all of the library's chapters except the courses.
fn built_in_examples(lang: Lang) -> Vec<Rc<Example>> {
    let chapters = library(lang).chapters.into_iter().filter(|chapter| !chapter.is_course);
    chapters.flat_map(|chapter| chapter.examples).collect()
}

/// A hash that is the same in every run, so that sorting by it is a reproducible shuffle.
fn shuffle_key(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one(value)
}

fn open_example(example: Rc<Example>) -> Session {
    let mut session = Session::new(0);
    session.update(Action::OpenExample { example, stop: 0 });
    session
}

#[derive(Clone, Copy)]
struct Style {
    lang: Lang,
    theme: Theme,
    layers: Layers,
}

fn draw_sequence(session: &mut Session, width: f64, style: Style) -> Element {
    let Style { lang, theme, layers } = style;
    let look = Look {
        width: Some(width),
        theme,
        layers,
        ..Look::default()
    };
    Clip::of_moment(session, lang).sequence(None, &look)
}

fn draw_ring(session: &mut Session, size: (f64, f64), style: Style) -> Element {
    let Style { lang, theme, layers } = style;
    let still = Still {
        size,
        highlight: Highlight::default(),
        arrangement: Arrangement::RingOnly,
        colors: Colors::Fixed(theme),
        layers,
        locale: lang.into(),
        is_frame: false,
        clip_picture: None,
        live_layers: None,
    };
    still.draw(&session.scene(), session.now_us())
}
