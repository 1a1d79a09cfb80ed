//! The flags of each command, and their help.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction, Command, value_parser};
use raft_trace::language::{Phrase, pick};
use raft_trace::localized;
use raft_trace::run::Fault;
use raft_trace::run::lab::{FIELDS, OPTIONAL_FAULTS, Part};

use super::{lab, locale, page, run};

const PROTOCOL: Phrase = Phrase(include_str!("protocol.en.txt"), include_str!("protocol.zh.txt"));

/// `raft-trace FILE`. Its help is `usage.en.txt`.
pub(super) fn check() -> Command {
    Command::new("raft-trace")
        .disable_help_flag(true)
        .arg(trace_file())
        .args(html())
        .arg(lang())
}

/// `raft-trace run`, `raft-trace lab` and `raft-trace link`.
pub(super) fn subcommands() -> Command {
    let link = Command::new("link")
        .about(pick(
            "Print a link that opens a short trace in the page",
            "输出一个链接，用于在页面里打开较短的事件记录",
        ))
        .arg(trace_file())
        .arg(page_address());
    Command::new("raft-trace")
        .arg(lang().global(true))
        .subcommands([run(), lab(), link])
}

fn run() -> Command {
    let timeout_help = pick(
        "The program's typical election timeout [default: measured]",
        "程序通常的选举超时 [默认：自动测量]",
    );
    let maelstrom_help = pick(
        "Run the program as a Maelstrom lin-kv node written in Python or JavaScript",
        "把程序当作用 Python 或 JavaScript 写的 Maelstrom lin-kv 节点来运行",
    );
    let first_node_help = pick(
        "The node ID that S1 gets with --maelstrom; Maelstrom itself starts at n0 [default: n1]",
        "使用 --maelstrom 时 S1 的节点 ID；Maelstrom 本身从 n0 开始编号 [默认：n1]",
    );
    Command::new("run")
        .about(pick(
            "Run a program as every server in a cluster, in virtual time, with faults chosen by a random seed",
            "在虚拟时间里把一个程序当作集群的每个节点来运行，并按随机种子注入故障",
        ))
        .after_help(PROTOCOL.to_string())
        .args(search(run::TIME_LIMIT, pick("3 to 5", "3 到 5")))
        .arg(number("timeout-ms", 1, 600_000, timeout_help))
        .arg(switch("maelstrom", maelstrom_help))
        .arg(
            option("first-node", "ID", first_node_help)
                .value_parser(["n0", "n1"])
                .requires("maelstrom"),
        )
        .arg(
            Arg::new("program")
                .value_name("PROGRAM")
                .help(pick("The program and its arguments", "程序及其参数"))
                .value_parser(value_parser!(OsString))
                .num_args(1..)
                .trailing_var_arg(true)
                .required(true),
        )
}

fn lab() -> Command {
    let part_help = pick(
        "The last part to test: A elections, B the log, C persistence, D snapshots; for TinyKV, 2A or 2C [default: all that is written]",
        "测试到哪一部分：A 选举、B 日志、C 持久化、D 快照；TinyKV 用 2A 或 2C [默认：已实现的全部]",
    );
    let fields_help = pick(
        "Correct the guessed fields, as in log=entries,commit=commitIndex,offset=lastIncludedIndex+1. The offset is the index of the log's first element",
        "更正猜测的字段，例如 log=entries,commit=commitIndex,offset=lastIncludedIndex+1。offset 是日志切片第一个元素的索引",
    );
    let with_help = pick(
        "Add faults that the course's tests do not have",
        "加入课程测试里没有的故障",
    );
    let replay_help = pick(
        "Play the script that the last failure has saved next to its trace",
        "重放上次失败时保存在事件记录旁边的脚本",
    );
    let debug_help = pick(
        "Replay it with the solution's own debug output",
        "重放该脚本，并显示你自己的调试输出",
    );
    let no_hints_help = pick(
        "Show a failure and its replay, but neither its cause nor any line of code",
        "只显示失败的现象和重放，不给出原因和代码位置",
    );
    Command::new("lab")
        .about(pick(
            "Test an unedited solution of MIT's 6.5840 or of TinyKV in virtual time, with faults chosen by a random seed",
            "在虚拟时间里测试未经修改的 MIT 6.5840 或 TinyKV 作业，并按随机种子注入故障",
        ))
        .arg(
            Arg::new("folder")
                .value_name("FOLDER")
                .help(pick("The Raft package, or a folder above it", "Raft 包所在的目录，或它的上级目录"))
                .value_parser(value_parser!(PathBuf))
                .default_value("."),
        )
        .arg(option("part", "PART", part_help).value_parser(part))
        .arg(switch("replay", replay_help))
        .arg(switch("debug", debug_help))
        .arg(switch("no-hints", no_hints_help))
        .arg(list("fields", "FIELDS", fields_help).value_parser(field))
        .arg(list("with", "FAULTS", with_help).value_parser(PossibleValuesParser::new(OPTIONAL_FAULTS.map(Fault::id))))
        .args(search(lab::TIME_LIMIT, pick("3 or 5", "3 或 5")))
}

/// The lab has been number 2 and number 3, so `2A` and `3A` work too.
fn part(text: &str) -> Result<Part, &'static str> {
    match text.trim_start_matches(['2', '3']).to_ascii_uppercase().as_str() {
        "A" => Ok(Part::A),
        "B" => Ok(Part::B),
        "C" => Ok(Part::C),
        "D" => Ok(Part::D),
        _ => Err("the parts are A, B, C and D"),
    }
}

fn field(text: &str) -> Result<(String, String), &'static str> {
    match text.split_once('=') {
        Some((name, path)) if FIELDS.contains(&name) && !path.is_empty() => Ok((name.to_owned(), path.to_owned())),
        _ => Err("write log=NAME, commit=NAME or offset=NAME"),
    }
}

/// The flags that `run` and `lab` share.
fn search(time_limit: Duration, sizes: &str) -> impl Iterator<Item = Arg> {
    let seeds_help = localized!(
        "Number of seeds to run [default: as many as fit in {} seconds, up to 1000]",
        "运行多少个种子 [默认：{} 秒内能跑完的数量，最多 1000 个]",
        time_limit.as_secs()
    );
    let servers_help = localized!(
        "Number of servers in the cluster [default: {sizes}]",
        "集群的节点数 [默认：{sizes}]"
    );
    let without_help = pick(
        "Comma-separated list of faults to leave out",
        "不注入哪些故障，用逗号分隔",
    );
    let wait_help = pick(
        "How long to wait for an answer, in wall-clock seconds",
        "等待应答的时间上限，按真实时间的秒数计",
    );
    let jobs_help = pick(
        "Number of seeds to run in parallel [default: the number of cores]",
        "同时运行多少个种子 [默认：CPU 核数]",
    );
    let trace_help = pick(
        "Where to write the trace if a problem is found",
        "发现问题时，事件记录写到哪个文件",
    );
    let own = [
        number("seeds", 1, 1 << 40, &seeds_help),
        number("from", 0, 1 << 52, pick("The first seed", "第一个种子")).default_value("1"),
        number("servers", 2, 9, &servers_help),
        list("without", "FAULTS", without_help).value_parser(PossibleValuesParser::new(Fault::ALL.map(Fault::id))),
        number("wait", 1, 86_400, wait_help).default_value("10"),
        number("jobs", 1, 256, jobs_help),
        file("trace", trace_help).default_value("raft-failure.jsonl"),
    ];
    own.into_iter().chain(html()).chain([page_address()])
}

fn trace_file() -> Arg {
    Arg::new("file")
        .value_name("FILE")
        .help(pick(
            "The trace file, or - to read from standard input",
            "事件记录文件；- 表示标准输入",
        ))
        .value_parser(value_parser!(PathBuf))
        .required(true)
}

fn lang() -> Arg {
    option(
        "lang",
        "LANG",
        pick(
            "The language of the output [default: from your locale]",
            "输出所用的语言 [默认：跟随系统]",
        ),
    )
    .value_parser(locale::TAGS)
}

fn page_address() -> Arg {
    option(
        "page",
        "ADDRESS",
        pick("Print a link to the page at this URL", "输出指向这个页面地址的链接"),
    )
    .default_value(page::PUBLISHED.unwrap_or(page::LOCAL))
}

fn html() -> [Arg; 2] {
    [
        file(
            "html",
            pick(
                "Write the finding as an HTML report that opens without a network",
                "把结果写成 HTML 报告，不联网也能打开",
            ),
        ),
        file(
            "page-file",
            pick(
                "The raft-playground.html to use for the report [default: built into releases]",
                "生成报告所用的 raft-playground.html [默认：发布版已内置]",
            ),
        )
        .requires("html"),
    ]
}

fn number(name: &'static str, min: u64, max: u64, help: &str) -> Arg {
    option(name, "N", help).value_parser(value_parser!(u64).range(min..=max))
}

fn switch(name: &'static str, help: &'static str) -> Arg {
    Arg::new(name).long(name).action(ArgAction::SetTrue).help(help)
}

fn list(name: &'static str, value: &'static str, help: &str) -> Arg {
    option(name, value, help).value_delimiter(',').action(ArgAction::Append)
}

fn file(name: &'static str, help: &str) -> Arg {
    option(name, "FILE", help).value_parser(value_parser!(PathBuf))
}

fn option(name: &'static str, value: &'static str, help: &str) -> Arg {
    Arg::new(name).long(name).value_name(value).help(help.to_owned())
}
