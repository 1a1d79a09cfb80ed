//! Unpacks the Go module into a temporary folder and runs its builder, which compiles the solution into a program.
//!
//! The solution is a student's Raft. The module is our `go/` folder, whose unpacked copy is called the kit.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::{env, fs, io};

use raft_trace_check::describe::plain;
use raft_trace_text::lab_setup as texts;
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use super::limit::{Limit, indented};
use super::source::Outline;
use super::work_folder::WorkFolder;
use crate::server::Error;

/// The names and contents of the files in `go/`.
const SOURCES: &[(&str, &str)] = &include!(concat!(env!("OUT_DIR"), "/lab_sources.rs"));

/// The same as `goVersionMin` in `go/builder/module.go`.
const GO_MINOR_MIN: u32 = 21;

pub(crate) struct Built {
    /// The program's working directory, so that files which a library writes end up here.
    pub(crate) folder: WorkFolder,
    pub(crate) program: PathBuf,
    pub(crate) description: Description,
}

/// What the builder has read from the solution's sources.
#[derive(Deserialize)]
pub(crate) struct Description {
    pub(crate) is_tinykv: bool,
    /// Passed on to the program unread; see `Project` in `go/sim/settings.go`.
    pub(crate) project: Value,
    /// Whether the skeleton's function for snapshots has been filled in.
    pub(crate) has_snapshots: bool,
    #[serde(deserialize_with = "deserialize_into_arc")]
    pub(crate) outline: Arc<Outline>,
    /// Set if the solution uses something that cannot be simulated.
    limit: Option<Limit>,
}

pub(crate) fn build(package: &Path, debug: bool) -> Result<Built, Error> {
    let folder = unpack().map_err(|error| Error(texts::no_temporary_folder(&error)))?;
    let kit = folder.path().join("kit");
    let program = folder.path().join("cluster").with_extension(env::consts::EXE_EXTENSION);

    let root = go_root(package, &kit)?;
    let go_in_root = root.join("bin/go").with_extension(env::consts::EXE_EXTENSION);
    let go_binary: &Path = if go_in_root.is_file() {
        &go_in_root
    } else {
        Path::new("go")
    };
    let mut builder = go(go_binary, &kit);
    // An interrupted Go leaves its temporary files behind, so keep them in the folder that we remove.
    builder.env("GOROOT", root).env("GOTMPDIR", folder.path());
    builder.args(["run", "-trimpath", "./builder", &format!("-debug={debug}")]);
    builder.arg("-from").arg(package).arg("-program").arg(&program);
    builder.arg("-to").arg(folder.path().join("module"));
    let output = builder.output().map_err(|error| no_go(&error))?;

    // The builder prints no description if the solution does not compile.
    let description: Description = serde_json::from_slice(&output.stdout).map_err(|_| build_error(&output.stderr))?;
    if let Some(limit) = &description.limit {
        return Err(Error(limit.describe()));
    }
    Ok(Built {
        folder,
        program,
        description,
    })
}

fn build_error(stderr: &[u8]) -> Error {
    let problems = String::from_utf8_lossy(stderr);
    let is_download = problems.contains("GOPROXY") || problems.contains("dial tcp");
    let advice = if is_download { texts::download_advice() } else { "" };
    Error(texts::does_not_build(indented(&problems), advice))
}

fn deserialize_into_arc<'de, D: Deserializer<'de>>(json: D) -> Result<Arc<Outline>, D::Error> {
    Outline::deserialize(json).map(Arc::new)
}

fn unpack() -> io::Result<WorkFolder> {
    let folder = WorkFolder::new()?;
    for (name, text) in SOURCES {
        let file = folder.path().join("kit").join(name);
        fs::create_dir_all(file.parent().unwrap_or(folder.path()))?;
        fs::write(file, text)?;
    }
    Ok(folder)
}

/// A `go` command that ignores the settings the user has made for other projects.
fn go(program: &Path, folder: &Path) -> Command {
    let mut command = Command::new(program);
    command.current_dir(folder).stdin(Stdio::null());
    command.env_remove("GOOS").env_remove("GOARCH").envs([
        ("CGO_ENABLED", "0"),
        ("GO111MODULE", "on"),
        ("GOFLAGS", "-buildvcs=false"),
        ("GOTOOLCHAIN", "local"),
        ("GOWORK", "off"),
    ]);
    command
}

/// Returns the `GOROOT` to build with, or an error if that Go is too old. Prefers a newer toolchain that Go has already
/// downloaded for the solution.
fn go_root(package: &Path, kit: &Path) -> Result<PathBuf, Error> {
    let ask = |command: &mut Command| command.args(["env", "GOROOT", "GOVERSION"]).output();
    let mut in_package = go(Path::new("go"), package);
    in_package.env_remove("GOTOOLCHAIN").env("GOPROXY", "off");
    let output = match ask(&mut in_package) {
        Ok(output) if output.status.success() => output,
        _ => ask(&mut go(Path::new("go"), kit)).map_err(|error| no_go(&error))?,
    };

    let text = String::from_utf8_lossy(&output.stdout);
    let (root, version) = text.split_once('\n').unwrap_or_default();
    let minor = version.split_once("go1.").map_or("", |(_, rest)| rest);
    let minor: String = minor.chars().take_while(char::is_ascii_digit).collect();
    if minor.parse().unwrap_or(0) < GO_MINOR_MIN {
        return Err(Error(texts::old_go(GO_MINOR_MIN, plain(version.trim()))));
    }
    Ok(root.trim_end().into())
}

fn no_go(error: &io::Error) -> Error {
    Error(texts::no_go(error, GO_MINOR_MIN))
}
