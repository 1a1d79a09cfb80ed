//! Writes a trace, for `raft-trace`, to the file that `RAFT_TRACE` names.

use std::fs::File;
use std::io::Write;
use std::sync::{Mutex, OnceLock};
use std::time::{SystemTime, UNIX_EPOCH};

/// A run of a cluster. It ends when this is dropped: `let _run = Run::begin("my test");`
pub struct Run(String);

impl Run {
    /// Begins a run.
    pub fn begin(name: &str) -> Run {
        write(&format!("{{\"run\":{name:?}}}\n"));
        Run(name.to_string())
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        write(&format!("{{\"end\":{:?}}}\n", self.0));
    }
}

/// Writes what is new on a server. Call it after a whole change, before you release the lock of the server:
///
/// `trace(id, &format!(r#""role":"leader","term":{term},"log":{terms:?}"#))`
pub fn trace(server: impl std::fmt::Display, fields: &str) {
    let us = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_micros();
    write(&format!("{{\"us\":{us},\"server\":\"{server}\",{fields}}}\n"));
}

fn write(line: &str) {
    static FILE: OnceLock<Option<Mutex<File>>> = OnceLock::new();
    let open = || {
        let name = std::env::var_os("RAFT_TRACE")?;
        let file = File::options().append(true).create(true).open(name);
        Some(Mutex::new(file.expect("the trace can be written")))
    };
    if let Some(file) = FILE.get_or_init(open) {
        file.lock().unwrap().write_all(line.as_bytes()).unwrap();
    }
}
