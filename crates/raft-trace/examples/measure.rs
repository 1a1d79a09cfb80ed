//! Measures the time and memory needed to read a large trace, check it, and seek to positions in it:
//!
//! ```text
//! cargo run --release -p raft-trace --example measure [EVENTS [FILE]]
//! ```
//!
//! With FILE, the trace is kept there.

use std::fs::File;
use std::io::{BufReader, BufWriter, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::{Arg, ArgMatches, Command, value_parser};
use raft_sim::{Config, Moment, Recording, Workload};
use raft_trace::History;

fn main() {
    let matches = parse_arguments();
    let events = *matches.get_one("EVENTS").expect("it has a default");
    let kept_file = matches.get_one::<PathBuf>("FILE").cloned();
    let temporary = || std::env::temp_dir().join(format!("raft-trace-measure-{}.jsonl", std::process::id()));
    let file = kept_file.clone().unwrap_or_else(temporary);

    write_trace(events, &file);
    let file_mb = std::fs::metadata(&file).expect("it has been written").len() / 1_000_000;
    let baseline_mb = memory_mb("VmRSS");

    let started = Instant::now();
    let trace = raft_trace::read(BufReader::new(File::open(&file).expect("it can be read"))).expect("it is a trace");
    let read_time = started.elapsed();
    if kept_file.is_none() {
        let _ = std::fs::remove_file(&file);
    }
    let history = &trace.runs[0].history;
    println!(
        "{} events, {file_mb} MB: read in {read_time:.2?}",
        history.events().len()
    );

    let started = Instant::now();
    let violations = raft_trace::check(history).len();
    println!("checked in {:.2?}: {violations} violations", started.elapsed());

    let seek_times = (0..1_000).map(|permille| time_seek(history, permille));
    let slowest = seek_times.max().expect("there are some");
    println!("slowest of 1000 seeks: {slowest:.2?}");
    println!(
        "memory: {} MB peak, {} MB at the end, including {} MB of history",
        memory_mb("VmHWM").saturating_sub(baseline_mb),
        memory_mb("VmRSS").saturating_sub(baseline_mb),
        history.memory_bytes() / 1_000_000
    );
}

fn parse_arguments() -> ArgMatches {
    Command::new("measure")
        .arg(
            Arg::new("EVENTS")
                .value_parser(value_parser!(usize))
                .default_value("1000000")
                .help("Number of events in the trace"),
        )
        .arg(
            Arg::new("FILE")
                .value_parser(value_parser!(PathBuf))
                .help("Keep the trace in this file"),
        )
        .get_matches()
}

/// How long it takes to reconstruct the cluster's state, `permille` thousandths of the way through the history.
fn time_seek(history: &History, permille: usize) -> Duration {
    let started = Instant::now();
    let state = history.state(history.events().len() * permille / 1_000);
    // Listing the messages in flight is part of the measured work. The assertion keeps it from being optimized away.
    assert!(state.in_flight(history).count() < 1_000_000);
    started.elapsed()
}

/// Writes a trace of about `events` lines from a simulation of five servers with 50 writes a second.
fn write_trace(events: usize, file: &Path) {
    let write_interval_us = 20_000;
    let recording = Recording {
        planned_stops: Vec::new(),
        config: Config {
            workload: Some(Workload::puts(write_interval_us)),
            ..Config::default()
        },
        seed: 1,
        commands: Vec::new(),
    };
    let mut out = BufWriter::new(File::create(file).expect("it can be written"));
    let mut lines = 0;
    // Most steps write two lines, so this is more steps than needed. The extra lines are dropped.
    let end = Moment {
        step: events as u64,
        ..Moment::default()
    };
    recording.write_trace(end, |_, text| {
        if lines < events {
            lines += text.lines().count();
            out.write_all(text.as_bytes()).expect("it can be written");
        }
    });
}

/// Reads a field of `/proc/self/status`: `VmRSS` is the current memory use, and `VmHWM` the peak. Zero outside Linux.
fn memory_mb(field: &str) -> usize {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find(|line| line.starts_with(field));
    let kb = line.and_then(|line| line.split_whitespace().nth(1)?.parse::<usize>().ok());
    kb.unwrap_or(0) / 1_000
}
