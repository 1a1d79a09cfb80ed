//! The shims' sources, and the command that starts a node in one. A shim is a Python or JavaScript wrapper that runs a
//! user's Maelstrom node on a virtual clock.
//!
//! Only a short loader is on the command line. It reads the shim's modules from its first line of input, so nothing is
//! written to the disk, and the command fits the limit of Windows.

use std::ffi::OsString;
use std::path::Path;

use serde_json::json;

pub(super) struct Shim {
    extensions: &'static [&'static str],
    interpreter: &'static str,
    /// The interpreter's arguments that run the loader.
    loader: &'static [&'static str],
    /// Names and sources. Each module imports only from those before it.
    modules: &'static [(&'static str, &'static str)],
    /// Whether a running shim can replace its node with a fresh one, which is quicker than a new process.
    pub(super) can_restart: bool,
}

macro_rules! modules {
    ($folder:literal, $extension:literal: $($name:literal),+) => {
        &[$(($name, include_str!(concat!("../../../raft-trace/shims/", $folder, "/", $name, $extension)))),+]
    };
}

static SHIMS: [Shim; 2] = [
    Shim {
        extensions: &["py"],
        interpreter: "python3",
        loader: &["-c", include_str!("../../../raft-trace/shims/python/boot.py")],
        modules: modules!("python", ".py":
            "channel", "scheduler", "patching", "clocks", "threads", "sources", "limits", "streams", "main"),
        can_restart: true,
    },
    Shim {
        extensions: &["js", "mjs", "cjs"],
        interpreter: "node",
        loader: &["-e", include_str!("../../../raft-trace/shims/node/boot.cjs"), "--"],
        modules: modules!("node", ".cjs": "timers", "streams", "limits", "clocks", "main"),
        can_restart: false,
    },
];

/// Puts a shim's loader before the first word that names a file in its language. Both `python3 raft.py` and a bare
/// `raft.py` become `python3 -c LOADER raft.py`.
pub(super) fn command(words: &[OsString]) -> Option<Vec<OsString>> {
    let (index, shim) = words.iter().enumerate().find_map(|(index, word)| {
        let extension = Path::new(word).extension()?.to_str()?;
        Some((index, SHIMS.iter().find(|shim| shim.extensions.contains(&extension))?))
    })?;
    let mut command = match index {
        0 => vec![shim.interpreter.into()],
        _ => words[..index].to_vec(),
    };
    command.extend(shim.loader.iter().map(OsString::from));
    command.extend_from_slice(&words[index..]);
    Some(command)
}

impl Shim {
    /// The shim that a result of [`command`] starts.
    pub(super) fn of(command: &[OsString]) -> Option<&'static Shim> {
        let is_started = |shim: &&Shim| command.windows(shim.loader.len()).any(|words| words == shim.loader);
        SHIMS.iter().find(is_started)
    }

    /// The loader's first line of input.
    pub(super) fn sources(&self) -> String {
        json!(self.modules).to_string()
    }
}
