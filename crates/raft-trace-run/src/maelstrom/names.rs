//! Converts between the servers' names (S1, S2, …) and the nodes' IDs.

/// The number of the first node.
#[derive(Clone, Copy)]
pub(super) enum Names {
    FromZero = 0,
    FromOne = 1,
}

impl Names {
    pub(super) fn node(self, server: &str) -> String {
        match number(server, 'S').and_then(|number| number.checked_sub(1)) {
            Some(index) => format!("n{}", index + self as u64),
            None => server.replace('S', "n"),
        }
    }

    /// `None` if `node` is not a node's ID. The server need not be part of the cluster.
    pub(super) fn server(self, node: &str) -> Option<String> {
        number(node, 'n').map(|number| format!("S{}", number + 1 - self as u64))
    }
}

fn number(name: &str, prefix: char) -> Option<u64> {
    name.strip_prefix(prefix)?.parse::<u32>().ok().map(u64::from)
}
