//! All integration tests of this crate are one program, so that they are compiled and linked once.

mod bugs;
mod catalog;
mod command;
mod correct;
mod etcd;
mod exit;
mod files;
mod forms;
mod helpers;
mod limits;
mod links;
mod log_mistakes;
mod recorded;
mod round_trip;
mod run;
mod toolchains;
