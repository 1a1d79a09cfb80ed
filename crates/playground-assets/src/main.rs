//! A build step that writes the page's generated data to a folder, from which `web/build.mjs` bundles it.
//!
//! The data consists of the examples and their source scenarios, the texts and constants that the JavaScript imports,
//! the colors, the pictures shown while the program loads, and the tutorial's pictures and inline icons (*signs*).

mod first_picture;
mod loading_picture;
mod pictures;
mod signs;
mod sizes;

use std::collections::BTreeMap;
use std::error::Error;
use std::fs;
use std::path::PathBuf;

use clap::{Arg, Command, value_parser};
use playground_session::palette::{Theme, custom_properties, forced_properties, term_rules};
use playground_session::picture::poster;
use playground_session::session::OPTIONS;
use playground_session::view::library;
use playground_text::{Lang, SCRIPT_TOPICS};

fn main() -> Result<(), Box<dyn Error>> {
    let arg = Arg::new("FOLDER").required(true).value_parser(value_parser!(PathBuf));
    let matches = Command::new("playground-assets")
        .arg(arg.help("The folder to write to"))
        .get_matches();
    let folder: &PathBuf = matches.get_one("FOLDER").expect("clap requires it");

    for lang in Lang::ALL {
        let name = format!("examples.{}.bin", lang.file_tag());
        fs::write(folder.join(name), library(lang).to_bytes())?;
    }
    let sources: BTreeMap<_, _> = raft_scenario::included::all()
        .map(|example| (example.name, example.source))
        .collect();
    fs::write(folder.join("sources.json"), serde_json::to_string(&sources)?)?;

    for topic in SCRIPT_TOPICS {
        fs::write(
            folder.join(format!("texts-{topic}")),
            serde_json::to_string(&templates(topic))?,
        )?;
    }
    fs::write(folder.join("constants"), constants().to_string())?;
    fs::write(folder.join("placeholder.css"), sizes::placeholder_rule())?;
    fs::write(folder.join("palette.css"), palette())?;
    fs::write(folder.join("learn-palette.css"), signs::palette())?;
    fs::write(folder.join("learn-signs"), serde_json::to_string(&signs::drawings())?)?;

    for (name, size) in first_picture::FILES {
        fs::write(folder.join(name), first_picture::draw(size))?;
    }
    for picture in pictures::all() {
        let (name, picture) = picture?;
        fs::write(folder.join(name), picture)?;
    }
    Ok(())
}

/// The constants that the JavaScript needs before the WebAssembly has loaded; see `web/element/built.d.ts`.
fn constants() -> serde_json::Value {
    serde_json::json!({
        "CLUSTER_OPTIONS": OPTIONS,
        "COLUMN_WIDTH": poster::WIDTH,
        "FIGURE_SIZES": sizes::style_sheet(),
        "LOADING_PICTURES": loading_picture::trees(),
        "LOADING_PALETTE": loading_picture::palette(),
    })
}

/// A topic's templates for `web/element/words.js`, by language and name.
fn templates(topic: &str) -> BTreeMap<&'static str, BTreeMap<&'static str, String>> {
    let in_language = |lang| {
        let texts = playground_text::all(lang).filter(|(other, ..)| *other == topic);
        texts.map(|(_, name, text)| (name, text)).collect()
    };
    Lang::ALL.map(|lang| (lang.tag(), in_language(lang))).into()
}

/// The playground's colors as a style sheet: the light and dark themes, high-contrast mode, and each term's color.
fn palette() -> String {
    let light = custom_properties(Theme::Light);
    let dark = custom_properties(Theme::Dark);
    format!(
        ".playground {{ color-scheme: light; {light} }}
         @media (prefers-color-scheme: dark) {{ .playground[data-theme=auto] {{ color-scheme: dark; {dark} }} }}
         .playground[data-theme=dark] {{ color-scheme: dark; {dark} }}
         @media (forced-colors: active) {{ .picture, .legend {{ {} }} }}
{}",
        forced_properties(),
        term_rules(),
    )
}
