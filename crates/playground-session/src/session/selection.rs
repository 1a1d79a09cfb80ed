//! What the details panel shows, what it showed before, and which server the keyboard acts on.
//!
//! The selections work like a browser's history: `select` adds the old selection to a trail, and `go_back` returns
//! along it. Selecting a server also marks it for the keyboard, and the mark stays when the selection moves on.
//!
//! A key marks a server without opening a panel, so the user can type `1 T 3 T` while watching “What happened”.

use playground_model::Selection;
use playground_view::in_flight;
use raft_core::{Index, NodeId, Term};
use raft_sim::{Server, Timeline, World};

/// How many earlier selections Back can return to.
const TRAIL_MAX: usize = 20;

#[derive(Debug, Default)]
pub(crate) struct Selected {
    current: Selection,
    /// The earlier selections, oldest first.
    trail: Vec<Selection>,
    /// The server that keyboard shortcuts act on.
    marked: Option<u64>,
}

impl Selected {
    pub(crate) fn current(&self) -> Selection {
        self.current
    }

    pub(crate) fn marked(&self) -> Option<u64> {
        self.marked
    }

    /// Changes the selection and adds the old one to the trail. An unknown server, or the failure table of a cluster
    /// without zones, counts as selecting nothing, which clears the trail.
    pub(crate) fn select(&mut self, selection: Selection, world: &World) {
        let before = self.current;
        self.show(match selection {
            Selection::Server(server) if !exists(server, world) => Selection::Nothing,
            Selection::Failures if world.config().zones.is_empty() => Selection::Nothing,
            selection => selection,
        });
        if self.current == Selection::Nothing {
            self.trail.clear();
        } else if before != self.current && before != Selection::Nothing {
            if self.trail.len() == TRAIL_MAX {
                self.trail.remove(0);
            }
            self.trail.push(before);
        }
    }

    /// Replaces the selection without adding the old one to the trail.
    pub(crate) fn show(&mut self, selection: Selection) {
        self.current = selection;
        if let Selection::Server(server) = selection {
            self.marked = Some(server);
        }
    }

    /// Returns to the latest earlier selection that still exists, or selects nothing.
    pub(crate) fn go_back(&mut self, world: &World) {
        while let Some(before) = self.trail.pop() {
            if self.can_return_to(before, world) {
                return self.show(before);
            }
        }
        self.show(Selection::Nothing);
    }

    pub(crate) fn can_go_back(&self, world: &World) -> bool {
        self.trail.iter().any(|&before| self.can_return_to(before, world))
    }

    fn can_return_to(&self, selection: Selection, world: &World) -> bool {
        match selection {
            _ if selection == self.current => false,
            Selection::Message(id) => world.in_flight().any(|message| message.id.0 == id),
            _ => true,
        }
    }

    pub(crate) fn mark(&mut self, server: u64, world: &World) {
        if exists(server, world) {
            self.marked = Some(server);
        }
    }

    /// Unmarks the server if another cluster, now on screen, does not have it.
    pub(crate) fn forget_missing_server(&mut self, world: &World) {
        self.marked.take_if(|&mut server| !exists(server, world));
    }

    pub(crate) fn follows_write(&self) -> bool {
        matches!(self.current, Selection::LatestWrite | Selection::Write { .. })
    }

    /// If the details follow an earlier write, they switch to the one that the user is about to make.
    pub(crate) fn switch_to_latest_write(&mut self) {
        if self.follows_write() {
            self.current = Selection::LatestWrite;
        }
    }

    /// The message in flight after the selected one, or before it if `back` is set. Wraps around at either end.
    pub(crate) fn next_message(&self, back: bool, timeline: &Timeline) -> Option<u64> {
        let (messages, requests) = in_flight(timeline, None, None);
        let ids = || messages.iter().chain(&requests).map(|message| message.id);
        let next = match self.current {
            Selection::Message(selected) if back => ids().filter(|&id| id < selected).max(),
            Selection::Message(selected) => ids().filter(|&id| id > selected).min(),
            _ => None,
        };
        next.or_else(|| if back { ids().max() } else { ids().min() })
    }

    /// Deselects anything after the cursor. Call this where the history changes, because later IDs will be reused.
    pub(crate) fn forget_future(&mut self, timeline: &Timeline) {
        self.trail.retain(|&selection| !is_after_cursor(selection, timeline));
        if is_after_cursor(self.current, timeline) {
            self.go_back(timeline.world());
        }
    }
}

/// Whether a selection may refer to something that has not happened yet at the cursor.
fn is_after_cursor(selection: Selection, timeline: &Timeline) -> bool {
    let world = timeline.world();
    match selection {
        Selection::Event(id) => id > world.events(),
        Selection::Message(id) => id > world.messages(),
        Selection::Entry { index, term, .. } => {
            let has_future = world.steps() < timeline.end().step;
            let mut servers = world.servers().iter();
            has_future && !servers.any(|server| may_have_entry(server, Index(index), Term(term)))
        }
        _ => false,
    }
}

/// Whether a server has the entry, or has compacted its log past the entry's index.
fn may_have_entry(server: &Server, index: Index, term: Term) -> bool {
    let log = server.log();
    index <= log.base().index || log.term_at(index) == Some(term)
}

fn exists(server: u64, world: &World) -> bool {
    world.server(NodeId(server)).is_some()
}

#[cfg(test)]
mod tests;
