//! Compiles the native programs that the page's build runs.

use std::path::PathBuf;

use crate::artifacts::Artifacts;
use crate::native::tool_cargo;

const FOR_ASSETS: &str = "--bin playground-assets --example text-tables";

pub(crate) struct Helpers(Artifacts);

impl Helpers {
    pub(super) fn build() -> Result<Helpers, String> {
        Artifacts::build(tool_cargo("build", &format!("{FOR_ASSETS} --bin playground-bindings"))).map(Helpers)
    }

    /// Leaves out `playground-bindings`, which Trunk doesn't need.
    pub(crate) fn build_for_assets() -> Result<Helpers, String> {
        Artifacts::build(tool_cargo("build", FOR_ASSETS)).map(Helpers)
    }

    pub(super) fn path(&self, name: &str) -> Result<PathBuf, String> {
        self.0.file(&format!("{name}{}", std::env::consts::EXE_SUFFIX))
    }
}
