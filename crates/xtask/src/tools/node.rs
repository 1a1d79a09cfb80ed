//! Node.js with npm, which users install themselves.

use crate::process::{self, TaskResult};

pub(super) struct Node {
    /// The major and minor number of the oldest version that works.
    pub(super) oldest: [u32; 2],
}

impl Node {
    pub(super) fn check(&self) -> TaskResult {
        let version = process::try_read(process::program("node").arg("--version")).ok_or("not installed")?;
        if !self.accepts(&version) {
            return Err(format!("found {}", version.trim()));
        }
        process::try_read(process::npm(".", "--version")).ok_or("npm is not installed")?;
        Ok(())
    }

    fn accepts(&self, version: &str) -> bool {
        let numbers = version.trim_start_matches('v').split('.');
        numbers.map_while(|number| number.parse::<u32>().ok()).ge(self.oldest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_compared_as_numbers() {
        let node = Node { oldest: [20, 19] };
        for version in ["v20.19.0\n", "v24.1.0\r\n", "v100.0.0-pre"] {
            assert!(node.accepts(version), "{version}");
        }
        for version in ["v18.20.4\n", "v20.9.0\n", ""] {
            assert!(!node.accepts(version), "{version}");
        }
    }
}
