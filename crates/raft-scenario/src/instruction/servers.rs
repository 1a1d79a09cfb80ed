//! Finds the servers that an instruction acts on.

use raft_core::NodeId;
use raft_sim::World;

use crate::failure_kind::FailureKind;
use crate::server_selector::ServerSelector;

impl ServerSelector {
    /// The servers for an instruction.
    ///
    /// # Errors
    ///
    /// If no server matches, or a named server does not exist.
    pub(crate) fn resolve(&self, world: &World) -> Result<Vec<NodeId>, FailureKind> {
        let ids = self.resolve_allowing_future(world)?;
        match ids.iter().find(|&&id| world.server(id).is_none()) {
            Some(&id) => Err(FailureKind::NoServer(id)),
            None => Ok(ids),
        }
    }

    /// Like [`ServerSelector::resolve`], but a named server need not exist yet.
    ///
    /// # Errors
    ///
    /// If no server matches.
    pub(crate) fn resolve_allowing_future(&self, world: &World) -> Result<Vec<NodeId>, FailureKind> {
        let mut ids = self.ids(world);
        if self.is_any() {
            ids.retain(|&id| world.server(id).is_some_and(|server| server.node().is_some()));
            ids.truncate(1);
        }
        if *self == ServerSelector::Majority {
            ids.truncate(ids.len() / 2 + 1);
        }
        match self {
            _ if !ids.is_empty() => Ok(ids),
            ServerSelector::Zone(_) => Err(FailureKind::NoZone),
            _ if self.check_zone(world).is_err() => Err(FailureKind::NoZone),
            _ => Err(FailureKind::NoMatch),
        }
    }
}
