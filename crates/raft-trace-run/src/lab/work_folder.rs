//! A private temporary folder. The usual crate would bring the system's random numbers into a library that must not use them.

use std::path::{Path, PathBuf};
use std::{env, fs, io, process};

/// Dropping it removes the folder.
pub(super) struct WorkFolder(PathBuf);

impl WorkFolder {
    pub(super) fn new() -> io::Result<WorkFolder> {
        let builder = &mut fs::DirBuilder::new();
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
        let (parent, mut attempt) = (std::path::absolute(env::temp_dir())?, 0_u64);
        loop {
            let path = parent.join(format!("raft-trace-{}-{attempt}", process::id()));
            // Creating fails for anything that exists, so the folder is ours alone.
            match builder.create(&path) {
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => attempt += 1,
                created => return created.map(|()| WorkFolder(path)),
            }
        }
    }

    pub(super) fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for WorkFolder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}
