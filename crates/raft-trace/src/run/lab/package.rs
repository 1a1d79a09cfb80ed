//! Finds the Raft package in a student's folder.

use std::fs;
use std::path::{Path, PathBuf};

use crate::describe::plain;
use crate::localized;
use crate::run::server::Error;

/// Enough for `repository/lab3/6.5840/src/raft`, and not enough to read a whole home folder.
const DEPTH_MAX: usize = 5;

/// Looks in the folder and below it, and then in the rest of the Go module around it.
///
/// # Errors
///
/// If there is no such package, or more than one.
pub fn find_package(folder: &Path) -> Result<PathBuf, Error> {
    let shown = |folder: &Path| plain(&folder.to_string_lossy());
    // A user may well name raft.go itself.
    let folder = match folder.parent().filter(|_| folder.is_file()) {
        Some(parent) => &Path::new(".").join(parent),
        None => folder,
    };
    let absolute = fs::read_dir(folder).and_then(|_| std::path::absolute(folder));
    let absolute = absolute.map_err(|error| {
        Error(localized!(
            "cannot read {}: {error}",
            "无法读取 {}：{error}",
            shown(folder)
        ))
    })?;
    let mut found = Vec::new();
    search(&absolute, DEPTH_MAX, &mut found);
    if found.is_empty()
        && let Some(module) = absolute.ancestors().skip(1).find(|it| it.join("go.mod").is_file())
    {
        search(module, DEPTH_MAX, &mut found);
    }
    found.sort();
    match &found[..] {
        [package] => Ok(package.clone()),
        [] => Err(Error(localized!(
            "There is no Raft package in {}. Run the command in the folder that has raft.go, with 6.5840's `func Make` or \
             TinyKV's `func NewRawNode`.",
            "{} 里没有 Raft 包。请在 raft.go 所在的目录运行本命令；该目录里应有 6.5840 的 `func Make` 或 TinyKV 的 `func NewRawNode`。",
            shown(&absolute)
        ))),
        _ => {
            let command = |package: &PathBuf| {
                let relative = package.strip_prefix(&absolute).map(|rest| folder.join(rest));
                let path = shown(relative.as_ref().unwrap_or(package));
                let quote = if path.contains(' ') { "\"" } else { "" };
                format!("\n  raft-trace lab {quote}{path}{quote}")
            };
            let commands: String = found.iter().map(command).collect();
            Err(Error(localized!(
                "There are several Raft packages. Choose one:{commands}",
                "找到了多个 Raft 包，请选择一个：{commands}"
            )))
        }
    }
}

fn search(folder: &Path, depth: usize, found: &mut Vec<PathBuf>) {
    let entries: Vec<_> = fs::read_dir(folder).into_iter().flatten().flatten().collect();
    if entries.iter().any(|entry| creates_raft(&entry.path())) {
        found.push(folder.to_owned());
        return;
    }
    for entry in entries.iter().filter(|_| depth > 0) {
        let name = entry.file_name().to_string_lossy().into_owned();
        // Go ignores the first two kinds of folders, too.
        let is_foreign = name.starts_with(['.', '_']) || ["vendor", "node_modules", "pkg"].contains(&&*name);
        if !is_foreign && entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            search(&entry.path(), depth - 1, found);
        }
    }
}

fn creates_raft(file: &Path) -> bool {
    let is_source = file.extension().is_some_and(|it| it == "go") && !file.to_string_lossy().ends_with("_test.go");
    let has_constructor = |bytes: Vec<u8>| {
        let text = String::from_utf8_lossy(&bytes);
        // Paxos, in the course's earlier labs, has a `Make` too.
        text.contains("\nfunc Make(") && text.contains("ApplyMsg") || text.contains("\nfunc NewRawNode(")
    };
    is_source && fs::read(file).is_ok_and(has_constructor)
}
