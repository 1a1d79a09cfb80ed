//! Skips a step of the build if its inputs have not changed.
//!
//! A *stamp* is a file beside the step's output folder. It lists each input's path and modification time as of the
//! last successful run.

use std::fs;
use std::path::{Path, PathBuf};

use crate::files::{self, Files};
use crate::process::TaskResult;

/// Empties `folder` and calls `fill`, unless the folder was last filled from the same `inputs` by the same `xtask`.
pub(super) fn refresh(folder: &Path, inputs: &[PathBuf], fill: impl FnOnce() -> TaskResult) -> TaskResult {
    let xtask = std::env::current_exe().ok();
    let describe = |path: &PathBuf| {
        let modified = fs::metadata(path).and_then(|file| file.modified());
        format!("{} {modified:?}\n", path.display())
    };
    let stamp: String = inputs.iter().chain(&xtask).map(describe).collect();
    let file = folder.with_extension("stamp");
    if folder.is_dir() && fs::read_to_string(&file).is_ok_and(|previous| previous == stamp) {
        return Ok(());
    }

    // An interrupted step must not look finished.
    let _ = fs::remove_file(&file);
    files::write(folder, &Files::new())?;
    fill()?;
    fs::write(&file, stamp).map_err(|error| format!("cannot write {}: {error}", file.display()))
}

#[cfg(test)]
mod tests {
    use std::time::SystemTime;

    use super::*;
    use crate::process;

    #[test]
    fn a_step_runs_again_after_a_change_or_a_failure() {
        let root = process::root().join("target/test-stamp");
        files::write(&root, &Files::new()).expect("a writable folder");
        let input = fs::File::create(root.join("input")).expect("a writable folder");
        let runs = |outcome: TaskResult| {
            let mut has_run = false;
            let _ = refresh(&root.join("output"), &[root.join("input")], || {
                has_run = true;
                outcome
            });
            has_run
        };

        // With unchanged inputs, the step runs only once.
        assert!(runs(Ok(())));
        assert!(!runs(Ok(())));

        // After a change, it runs until it succeeds.
        input.set_modified(SystemTime::UNIX_EPOCH).expect("a writable file");
        assert!(runs(Err("it fails".to_owned())));
        assert!(runs(Ok(())));

        // It also runs if its output has been deleted.
        fs::remove_dir(root.join("output")).expect("the folder exists");
        assert!(runs(Ok(())));
    }
}
