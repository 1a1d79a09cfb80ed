//! `raft-trace lab`: searches a solution of 6.5840 or TinyKV, or replays the script that a search has saved.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use clap::ArgMatches;
use raft_trace::describe::grouped;
use raft_trace::language::pick;
use raft_trace::localized;
use raft_trace::run::lab::{Lab, LabOptions, OPTIONAL_FAULTS, find_package};
use raft_trace::run::{Outcome, Totals};

use super::Done;
use super::console::{file_name, say};
use super::search::{self, Reporter};

/// Without `--seeds`, no seed starts after this time. That leaves time to build and to shrink within a minute.
pub(super) const TIME_LIMIT: Duration = Duration::from_secs(35);

pub(super) fn run(flags: &ArgMatches) -> Done {
    let folder = flags.get_one::<PathBuf>("folder").ok_or("specify a folder")?;
    let package = find_package(folder).map_err(|error| error.to_string())?;
    let debug = flags.get_flag("debug");
    let settings = LabOptions {
        part: flags.get_one("part").copied(),
        fields: flags.get_many("fields").into_iter().flatten().cloned().collect(),
        debug,
        withholds_hints: flags.get_flag("no-hints"),
        wait: Duration::from_secs(flags.get_one("wait").copied().unwrap_or_default()),
    };
    search::with_reporter(flags, |reporter| {
        let script_file = reporter.trace_file.with_extension("script");
        let script = (debug || flags.get_flag("replay")).then(|| read_script(&script_file));
        let script = script.transpose()?;
        say(&localized!(
            "Building a copy of {}",
            "正在编译 {} 的副本",
            file_name(&package)
        ));
        if let Some(remark) = only_raft(folder, &package) {
            say(&remark);
        }
        let lab = match Lab::prepare(&package, settings) {
            // The signal has probably ended Go or the solution.
            _ if reporter.is_interrupted() => return Ok(ExitCode::SUCCESS),
            lab => lab.map_err(|error| error.to_string())?,
        };
        match script {
            Some(script) => replay(&lab, &script, debug, reporter),
            None => search(&lab, &script_file, flags, reporter),
        }
    })
}

fn search(lab: &Lab, script_file: &Path, flags: &ArgMatches, reporter: &Reporter<'_>) -> Done {
    say(&(lab.introduction() + "\n"));
    let (mut options, added) = (search::options(flags), search::named_faults(flags, "with"));
    let left_out = OPTIONAL_FAULTS.into_iter().filter(|fault| !added.contains(fault));
    options.without.extend(left_out.chain(lab.impossible_faults()));
    let found = match reporter.search(options.search_lab(lab), &options, TIME_LIMIT)? {
        Outcome::Passed(totals) => return Ok(reporter.passed(&totals, &describe(&totals), &options)),
        Outcome::Found(found) => found,
    };
    let name = file_name(script_file);
    let next = match fs::write(script_file, found.script()) {
        Ok(()) => localized!(
            "The script is in {name}. To play it again, add --replay; to see your own debug output in it, add --debug.",
            "脚本已保存到 {name}。加上 --replay 可以重放；加上 --debug 还会显示你自己的调试输出。"
        ),
        Err(error) => localized!(
            "The script could not be written to {name}: {error}",
            "脚本无法写入 {name}：{error}"
        ),
    };
    let about_seed = match found.seed {
        0 => pick(
            "Seed 0 is a gentle run that comes before every search.\n",
            "种子 0 是每次搜索之前都会先跑的一次温和的运行。\n",
        ),
        _ => "",
    };
    Ok(reporter.failed(&found, &format!("{about_seed}{next}"), &found.details()))
}

/// For a user who has named another lab's folder, such as `kvraft`, and may think that its code is tested.
fn only_raft(folder: &Path, package: &Path) -> Option<String> {
    let (folder, package) = (fs::canonicalize(folder).ok()?, fs::canonicalize(package).ok()?);
    let name = file_name(Path::new(folder.file_name()?));
    (!package.starts_with(&folder) && !folder.starts_with(&package)).then(|| {
        localized!(
            "This tests only Raft. None of the code in {name} is run.",
            "只测试 Raft，不会运行 {name} 里的任何代码。"
        )
    })
}

fn describe(totals: &Totals) -> String {
    let [seeds, seconds, crashes, elections, commits] = [
        totals.seeds,
        totals.us / 1_000_000,
        totals.crashes,
        totals.elections,
        totals.commits,
    ]
    .map(grouped);
    localized!(
        "Seeds: {seeds}, virtual seconds: {seconds}, crashes: {crashes}, elections: {elections}, commits: {commits}.",
        "共 {seeds} 个种子，虚拟时间 {seconds} 秒，宕机 {crashes} 次，选举 {elections} 次，提交 {commits} 次。"
    )
}

fn read_script(file: &Path) -> Result<String, String> {
    fs::read_to_string(file).map_err(|error| {
        localized!(
            "There is no script to replay: cannot read {}: {error}. A search that fails writes one to the current folder; --trace names a trace in another folder.",
            "没有可重放的脚本：无法读取 {}：{error}。搜索发现问题时，脚本会写到当时所在的目录；可以用 --trace 指定其他目录里的事件记录。",
            file_name(file)
        )
    })
}

fn replay(lab: &Lab, script: &str, debug: bool, reporter: &Reporter<'_>) -> Done {
    let replay = match lab.replay(script) {
        _ if reporter.is_interrupted() => return Ok(ExitCode::SUCCESS),
        replay => replay.map_err(|error| error.to_string())?,
    };
    if debug {
        say(replay.output.as_deref().unwrap_or(pick(
            "The solution printed nothing in this run, although any constant called Debug was switched on.\n",
            "这次运行中你的代码没有任何输出（名为 Debug 的常量已自动打开）。\n",
        )));
    }
    let seed = replay.seed;
    let Some(found) = replay.found else {
        say(&localized!(
            "The script of seed {seed} passes now. Any change to the code can shift the timing, so run the whole search \
             again to be sure.",
            "种子 {seed} 的脚本现在通过了。代码的任何改动都可能改变时序，请再完整搜索一遍以确认。"
        ));
        return Ok(ExitCode::SUCCESS);
    };
    let text = localized!(
        "The script of seed {seed} fails.\n\n{}",
        "种子 {seed} 的脚本未通过。\n\n{}",
        found.story()
    );
    Ok(reporter.failed(&found, "", &text))
}
