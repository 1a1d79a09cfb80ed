//! `raft-trace lab`: searches for bugs in a 6.5840 or TinyKV solution, or replays a saved failure.
//!
//! A solution is a student's Go implementation of Raft for one of these two courses. The command builds it, and runs
//! it with random faults for one seed after another. The faults of a failing run are shrunk to those that matter and
//! saved as a *script*. `--replay` runs that script again, and `--debug` also shows what the solution printed.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use clap::ArgMatches;
use raft_trace::describe::grouped;
use raft_trace::run::lab::{Lab, LabOptions, OPTIONAL_FAULTS, find_package};
use raft_trace::run::{Outcome, Totals};
use raft_trace_text::lab_setup as texts;

use super::CommandResult;
use super::console::{file_name, say};
use super::search::{self, Reporter};

/// Without `--seeds`, no seed starts after this time. That leaves time to build and to shrink within a minute.
pub(super) const TIME_LIMIT: Duration = Duration::from_secs(35);

pub(super) fn run(flags: &ArgMatches) -> CommandResult {
    let folder = flags.get_one::<PathBuf>("folder").expect("it has a default");
    let package = find_package(folder).map_err(|error| error.to_string())?;
    let debug = flags.get_flag("debug");
    let mut settings = LabOptions {
        part: flags.get_one("part").copied(),
        fields: flags.get_many("fields").into_iter().flatten().cloned().collect(),
        debug,
        withholds_hints: flags.get_flag("no-hints"),
        wait: Duration::from_secs(flags.get_one("wait").copied().unwrap_or_default()),
    };

    search::with_reporter(flags, |reporter| {
        // Read the script before the slow build. If it was saved without hints, its replay gives none either.
        let replays = debug || flags.get_flag("replay");
        let script = if replays {
            Some(read_script(&reporter.script_file())?)
        } else {
            None
        };
        settings.withholds_hints |= script.as_deref().is_some_and(Lab::script_withholds_hints);

        say(&texts::building(file_name(&package)));
        if let Some(warning) = untested_folder_warning(folder, &package) {
            say(&warning);
        }
        reporter.status.set(texts::still_building().to_owned());
        let prepared = Lab::prepare(&package, settings);
        reporter.status.clear();
        if reporter.is_interrupted() {
            // The signal has probably killed Go or the solution, so ignore any error.
            return Ok(ExitCode::SUCCESS);
        }
        let lab = prepared.map_err(|error| error.to_string())?;
        match script {
            Some(script) => replay(&lab, &script, debug, reporter),
            None => search(&lab, flags, reporter),
        }
    })
}

/// Tries seeds until one fails or none are left, and reports the result.
fn search(lab: &Lab, flags: &ArgMatches, reporter: &Reporter<'_>) -> CommandResult {
    say(&(lab.introduction() + "\n"));

    // Optional faults are off unless `--with` names them. So are the faults that this lab cannot have.
    let mut options = search::options(flags);
    let added = search::named_faults(flags, "with");
    let left_out = OPTIONAL_FAULTS.into_iter().filter(|fault| !added.contains(fault));
    options.without.extend(left_out.chain(lab.impossible_faults()));

    let found = match reporter.search(options.search_lab(lab), &options, TIME_LIMIT)? {
        Outcome::Passed(totals) => return Ok(reporter.report_pass(&totals, &describe_totals(&totals), &options)),
        Outcome::Found(found) => found,
    };

    let where_saved = reporter.save_script(&found.script());
    // Seed 0 is part of every search, whichever seeds the user has asked for, so it needs an explanation.
    let about_seed = match found.seed {
        0 => texts::seed_zero(),
        _ => "",
    };
    Ok(reporter.report_failure(&found, &format!("{about_seed}{where_saved}"), &found.details()))
}

/// Warns a user who has named another lab's folder, such as `kvraft`, that its code is not tested.
fn untested_folder_warning(folder: &Path, package: &Path) -> Option<String> {
    let folder = fs::canonicalize(folder).ok()?;
    let package = fs::canonicalize(package).ok()?;
    let name = file_name(Path::new(folder.file_name()?));
    let is_unrelated = !package.starts_with(&folder) && !folder.starts_with(&package);
    is_unrelated.then(|| texts::only_raft(&name))
}

fn describe_totals(totals: &Totals) -> String {
    texts::totals(
        grouped(totals.seeds),
        grouped(totals.us / 1_000_000),
        grouped(totals.crashes),
        grouped(totals.elections),
        grouped(totals.commits),
    )
}

fn read_script(file: &Path) -> Result<String, String> {
    fs::read_to_string(file).map_err(|error| texts::no_script(file_name(file), &error))
}

/// Runs a saved script, and reports whether the solution still fails.
fn replay(lab: &Lab, script: &str, debug: bool, reporter: &Reporter<'_>) -> CommandResult {
    let replay = lab.replay(script);
    if reporter.is_interrupted() {
        return Ok(ExitCode::SUCCESS);
    }
    let replay = replay.map_err(|error| error.to_string())?;

    if debug {
        say(replay.output.as_deref().unwrap_or(texts::printed_nothing()));
    }
    let seed = replay.seed;
    let Some(found) = replay.found else {
        say(&match &replay.warnings[..] {
            [] => texts::replay_passes(seed),
            warnings => texts::replay_warns(seed, warnings.join("\n\n")),
        });
        return Ok(ExitCode::SUCCESS);
    };
    let text = texts::replay_fails(seed, found.story());
    let no_next_steps = "";
    Ok(reporter.report_failure(&found, no_next_steps, &text))
}
