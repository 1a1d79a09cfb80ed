//! A private temporary folder. `tempfile` would add `getrandom`, which our libraries must not depend on.

use std::path::{Path, PathBuf};
use std::{env, fs, io, process};

/// Dropping it removes the folder.
pub(crate) struct WorkFolder(PathBuf);

impl WorkFolder {
    pub(crate) fn new() -> io::Result<WorkFolder> {
        let builder = &mut fs::DirBuilder::new();
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
        let parent = std::path::absolute(env::temp_dir())?;
        let mut attempt = 0_u64;
        loop {
            let path = parent.join(format!("raft-trace-{}-{attempt}", process::id()));
            // Creation fails if the path exists, so no one else has this folder.
            match builder.create(&path) {
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => attempt += 1,
                created => return created.map(|()| WorkFolder(path)),
            }
        }
    }

    pub(crate) fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for WorkFolder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}
