//! Writes the page's generated data: the texts, the examples, the colors and the tutorial's pictures.

use std::path::PathBuf;

use super::helpers::Helpers;
use super::profile::Profile;
use super::stamp;
use crate::process::{self, TaskResult};

pub(crate) fn write(profile: Profile, helpers: &Helpers) -> TaskResult {
    let folder = folder(profile);
    // They read no files: all their inputs are compiled in.
    let writers = [helpers.path("text-tables")?, helpers.path("playground-assets")?];
    stamp::refresh(&folder, &writers, || {
        let run = |writer| process::run(process::program(writer).arg(&folder));
        writers.iter().try_for_each(run)
    })
}

pub(super) fn folder(profile: Profile) -> PathBuf {
    profile.folder().join("assets")
}
