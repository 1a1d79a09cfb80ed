//! Finds the files that a cargo build produces, wherever the user keeps the target folder.

use std::borrow::BorrowMut;
use std::path::PathBuf;
use std::process::Command;

use serde::Deserialize;

use crate::process;

pub(crate) struct Artifacts(Vec<PathBuf>);

/// A line in which cargo reports an artifact.
#[derive(Deserialize)]
struct Message {
    filenames: Vec<PathBuf>,
}

impl Artifacts {
    /// Runs `cargo build` or `cargo rustc`.
    pub(crate) fn build(cargo: impl BorrowMut<Command>) -> Result<Artifacts, String> {
        Artifacts::build_with(cargo, &[])
    }

    /// Like [`Artifacts::build`], with arguments that must come after all of cargo's options.
    pub(crate) fn build_with(mut cargo: impl BorrowMut<Command>, last_args: &[&str]) -> Result<Artifacts, String> {
        let cargo = cargo.borrow_mut().arg("--message-format=json-render-diagnostics");
        Ok(Artifacts::parse(&process::read(cargo.args(last_args))?))
    }

    fn parse(output: &str) -> Artifacts {
        let messages = output
            .lines()
            .filter_map(|line| serde_json::from_str::<Message>(line).ok());
        Artifacts(messages.flat_map(|message| message.filenames).collect())
    }

    pub(crate) fn file(&self, name: &str) -> Result<PathBuf, String> {
        let found = self.0.iter().find(|path| path.ends_with(name));
        found.cloned().ok_or(format!("cargo did not report the path of {name}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_found_by_its_whole_name() {
        let artifacts = Artifacts::parse(
            r#"{"filenames":["a/cobweb.wasm","my \"raft\"/web.wasm"]}
               {"reason":"build-finished"}"#,
        );
        assert_eq!(artifacts.file("web.wasm"), Ok(r#"my "raft"/web.wasm"#.into()));
        assert!(artifacts.file("b.wasm").is_err());
    }
}
