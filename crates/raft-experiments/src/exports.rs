//! The functions of `experiments.wasm`, which `web/experiments/program.js` calls. Each instance performs one run.
//!
//! They take only numbers and return a single string, so the program needs no generated bindings and no imports.
//!
//! The caller starts a run with one of the `start_` functions and calls `advance_run` until it returns false. To get
//! the results so far, it calls `write_report` and reads that many bytes of JSON at `report_address`.

// An exported name counts as unsafe, because it could clash with another one.
#![allow(unsafe_code)]

use std::cell::RefCell;

use crate::run::{Downtime, SlicedRun, Throughput};
use crate::{downtime, throughput};

thread_local! {
    static RUN: RefCell<Option<Box<dyn SlicedRun>>> = const { RefCell::new(None) };
    static REPORT: RefCell<String> = const { RefCell::new(String::new()) };
}

#[unsafe(no_mangle)]
extern "C" fn start_downtime(timeout_us_min: u32, timeout_us_max: u32, latency_us: u32, servers: u32, crashes: usize) {
    let settings = downtime::DowntimeSettings {
        timeout_us_min: timeout_us_min.into(),
        timeout_us_max: timeout_us_max.into(),
        latency_us: latency_us.into(),
        servers: servers.into(),
    };
    RUN.set(Some(Box::new(Downtime::new(settings, crashes))));
}

#[unsafe(no_mangle)]
extern "C" fn start_throughput(clients: u32, servers: u32, latency_us: u32, clients_lose: u32) {
    let settings = throughput::ThroughputSettings {
        clients: clients.into(),
        servers: servers.into(),
        latency_us: latency_us.into(),
        clients_lose: clients_lose != 0,
    };
    RUN.set(Some(Box::new(Throughput::new(settings))));
}

/// Simulates for about a millisecond. Returns whether there is more to do.
#[unsafe(no_mangle)]
extern "C" fn advance_run() -> bool {
    RUN.with_borrow_mut(|run| run.as_mut().is_some_and(|run| run.advance()))
}

/// Writes the next [report](SlicedRun::report) into memory and returns its length in bytes.
#[unsafe(no_mangle)]
extern "C" fn write_report() -> usize {
    REPORT.set(RUN.with_borrow_mut(|run| run.as_mut().map(|run| run.report().to_string()).unwrap_or_default()));
    REPORT.with_borrow(String::len)
}

/// The address of the report, valid until the next one is written.
#[unsafe(no_mangle)]
extern "C" fn report_address() -> *const u8 {
    REPORT.with_borrow(|report| report.as_ptr())
}
