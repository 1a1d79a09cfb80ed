//! Prints the built-in examples as text: each title, and then the lines and the caption of each step.
//! `cargo xtask lines` runs this example with a language tag and any number of example IDs.

use std::io::{self, Write};
use std::process::ExitCode;
use std::rc::Rc;

use playground_session::model::example::Example;
use playground_session::view::library;
use playground_text::Lang;

fn main() -> ExitCode {
    let mut args = std::env::args().skip(1);
    let tag = args.next().unwrap_or_default();
    match select(&tag, &Vec::from_iter(args)) {
        Ok(examples) => {
            // A closed pipe is not an error.
            let _ = examples.iter().try_for_each(|example| print(example, io::stdout()));
            ExitCode::SUCCESS
        }
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}

/// Without `ids`, this is every example once, apart from those with goals.
fn select(tag: &str, ids: &[String]) -> Result<Vec<Rc<Example>>, String> {
    let known = Lang::ALL.map(Lang::file_tag).join(", ");
    let lang = Lang::from_tag(tag).ok_or_else(|| format!("there is no language {tag:?}; use one of {known}"))?;
    let library = library(lang);
    if ids.is_empty() {
        let chapters = library.chapters.into_iter().filter(|chapter| !chapter.is_course);
        let examples = chapters.flat_map(|chapter| chapter.examples);
        return Ok(examples.filter(|example| !example.has_goals()).collect());
    }
    ids.iter()
        .map(|id| library.find(id).ok_or_else(|| format!("there is no example {id:?}")))
        .collect()
}

fn print(example: &Example, mut out: impl Write) -> io::Result<()> {
    writeln!(out, "# {} ({})", example.title, example.id)?;
    for (number, stop) in (1..).zip(&example.stops) {
        for line in &stop.outline.narration {
            writeln!(out, "   {}", line.text)?;
        }
        writeln!(out, "{number}. {}", stop.text)?;
    }
    writeln!(out)
}
