//! Finds and runs other programs, and reports their failures.
//!
//! The programs cannot read from the terminal: in CI, a program that asks a question would never end.

use std::borrow::BorrowMut;
use std::ffi::{OsStr, OsString};
use std::io::{ErrorKind, Read};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};

/// The outcome of a command or one of its steps. The error is a sentence for the user.
pub(crate) type TaskResult = Result<(), String>;

/// The root folder of the repository.
pub(crate) fn root() -> PathBuf {
    // Read at run time, because the repository may have moved since this program was compiled.
    let here = std::env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    let here = here.unwrap_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")));
    // The root is two levels above `crates/xtask`.
    here.ancestors().nth(2).unwrap_or(&here).to_owned()
}

/// A program that will run in the root folder.
pub(crate) fn program(name: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(name);
    command.current_dir(root()).stdin(Stdio::null());
    command
}

/// The cargo that started this program, with arguments that are separated by spaces.
pub(crate) fn cargo(words: &str) -> Command {
    let mut command = program(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.args(words.split_whitespace());
    command
}

/// npm in a folder of the repository, with arguments that are separated by spaces.
pub(crate) fn npm(folder: &str, words: &str) -> Command {
    let mut command = script("npm");
    command.args(words.split_whitespace()).current_dir(root().join(folder));
    command
}

/// A program that npm has installed. On Windows these are scripts.
pub(crate) fn script(name: &str) -> Command {
    program(if cfg!(windows) {
        format!("{name}.cmd")
    } else {
        name.to_owned()
    })
}

/// Runs a program with its output on the terminal.
pub(crate) fn run(mut command: impl BorrowMut<Command>) -> TaskResult {
    let command = command.borrow_mut();
    let status = command.status().map_err(|error| not_started(command, &error))?;
    outcome(command, status)
}

/// Runs a program, and lets `read` follow its output. Its error messages go to the terminal.
pub(crate) fn run_reading(command: &mut Command, read: impl FnOnce(&mut dyn Read)) -> TaskResult {
    let child = command.stdout(Stdio::piped()).spawn();
    let mut child = child.map_err(|error| not_started(command, &error))?;
    read(&mut child.stdout.take().expect("the output is piped"));
    let status = child.wait().map_err(|error| not_started(command, &error))?;
    outcome(command, status)
}

fn outcome(command: &Command, status: ExitStatus) -> TaskResult {
    if status.success() {
        return Ok(());
    }
    Err(format!("`{}` failed ({status})", command_line(command)))
}

/// Runs a program and returns its output. Its error messages go to the terminal.
pub(crate) fn read(mut command: impl BorrowMut<Command>) -> Result<String, String> {
    let command = command.borrow_mut();
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.map_err(|error| not_started(command, &error))?;
    outcome(command, output.status)?;
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs a program and returns its output, or `None` if it is not installed or fails.
pub(crate) fn try_read(mut command: impl BorrowMut<Command>) -> Option<String> {
    let output = command.borrow_mut().stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    output.status.success().then_some(text)
}

/// The first program with this name on a search path, or the one at an absolute path.
pub(crate) fn find(name: &str, path: &OsStr) -> Option<PathBuf> {
    let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);
    std::env::split_paths(path)
        .map(|folder| folder.join(&file))
        .find(|file| file.is_file())
}

pub(crate) fn path() -> OsString {
    std::env::var_os("PATH").unwrap_or_default()
}

fn not_started(command: &Command, error: &std::io::Error) -> String {
    let name = program_name(command);
    match error.kind() {
        ErrorKind::NotFound => format!("`{name}` is not installed or is not on the PATH"),
        _ => format!("`{name}` could not be started: {error}"),
    }
}

/// The command as the user would type it.
fn command_line(command: &Command) -> String {
    let words = command.get_args().map(|word| format!(" {}", word.to_string_lossy()));
    words.fold(program_name(command), |line, word| line + &word)
}

fn program_name(command: &Command) -> String {
    let name = Path::new(command.get_program()).file_name().unwrap_or_default();
    name.to_string_lossy().into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn root_contains_the_workspace() {
        assert!(root().join("Cargo.toml").is_file());
        assert!(root().join("crates/xtask").is_dir());
    }

    #[test]
    fn missing_program_is_named() {
        let reason = run(program("no-such-program")).expect_err("no such program");
        assert!(reason.contains("`no-such-program` is not installed"), "{reason}");
        assert_eq!(try_read(program("no-such-program")), None);
        assert_eq!(find("no-such-program", &path()), None);
    }

    #[test]
    fn program_at_an_absolute_path_needs_no_search_path() {
        let program = std::env::current_exe().expect("this test");
        let name = program.with_extension("");
        let found = find(&name.to_string_lossy(), OsStr::new("elsewhere"));
        assert_eq!(found, Some(program));
    }

    #[test]
    fn failed_program_is_shown_with_its_arguments() {
        let reason = run(cargo("--no-such-flag -q")).expect_err("no such flag");
        assert!(reason.contains("--no-such-flag -q` failed"), "{reason}");
    }
}
