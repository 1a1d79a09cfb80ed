//! Decides what recedes under a line: the tallies, notes and clients that the line is not about. Entries never do,
//! because a pale entry means one that is not committed.

use playground_model::example::Stop;
use playground_model::{Actor, ClientView, EntryView, Focus, Highlight, Scene, Selection, Target, prose};
use playground_text::controls;

use super::Picture;

const RECEDED_OPACITY: f64 = 0.35;

pub(super) struct Subject<'a> {
    /// `None` if nothing recedes.
    focus: Option<&'a Focus>,
    pointed: Highlight,
    /// The current line; empty if there is none.
    line: String,
    names_no_ops: bool,
    selection: Selection,
}

impl Picture {
    /// Whether the current line speaks of a no-op, so that quiet ones get their labels back.
    pub fn names_no_ops(&self, scene: &Scene) -> bool {
        self.subject(scene).names_no_ops
    }

    /// Whether the current line or caption names no-ops, or the reader or the author points at this one.
    pub(super) fn is_about_no_op(&self, scene: &Scene, server: u64, index: u64) -> bool {
        let is_named_in = |stop: &Stop| stop.text.contains(&self.localize(&controls::no_op()));
        scene.current_stop().is_some_and(is_named_in) || self.subject(scene).labels_no_op(server, index)
    }

    pub(super) fn subject<'a>(&self, scene: &'a Scene) -> Subject<'a> {
        let current = scene.subtitle.as_ref().filter(|subtitle| !subtitle.is_past);
        let line = current
            .map(|subtitle| self.localize(&subtitle.text))
            .unwrap_or_default();
        Subject {
            names_no_ops: !line.is_empty() && line.contains(&self.localize(&controls::no_op())),
            selection: scene.selection,
            line,
            focus: scene.focus().filter(|focus| focus.context.is_some()),
            pointed: self.pointed_at(scene),
        }
    }
}

impl Subject<'_> {
    /// Whether a no-op keeps its label under [`Layer::QuietNoOps`](playground_model::Layer::QuietNoOps).
    pub(super) fn labels_no_op(&self, server: u64, index: u64) -> bool {
        let is_selected = matches!(self.selection, Selection::Entry { index: selected, .. } if selected == index);
        self.names_no_ops || is_selected || self.pointed.covers(server, index)
    }

    /// The opacity of a client. One stays if the line names its request, or speaks of clients without naming any.
    pub(super) fn client_opacity(&self, client: &ClientView) -> f64 {
        let Some(focus) = self.focus else { return 1.0 };
        let is_context = focus
            .context
            .as_ref()
            .is_some_and(|context| context.has(Target::Client(client.id)));
        let names_request = client
            .call
            .as_ref()
            .is_some_and(|call| prose::names(&self.line, &call.label));
        let names_none = !focus
            .targets
            .targets()
            .any(|target| matches!(target, Target::Client(_)));
        let speaks_of_clients = ["client", "客户端"]
            .iter()
            .any(|word| self.line.to_lowercase().contains(word));
        if focus.names(Actor::Client(client.id)) || is_context || names_request || (names_none && speaks_of_clients) {
            1.0
        } else {
            RECEDED_OPACITY
        }
    }

    /// The opacity of a server's tally and note. One that counts a write which the line names stays too.
    pub(super) fn card_opacity(&self, scene: &Scene, server: u64) -> f64 {
        let mut copies = scene.activity.copies.iter().chain(&scene.activity.commits);
        let counts_subject =
            copies.any(|copies| copies.leader == server && copies.entry.iter().any(|entry| self.names(entry)));
        if self.is_about(server) || counts_subject {
            1.0
        } else {
            RECEDED_OPACITY
        }
    }

    fn names(&self, entry: &EntryView) -> bool {
        if entry.is_no_op() {
            self.names_no_ops
        } else {
            !entry.label.is_empty() && prose::names(&self.line, &entry.label)
        }
    }

    /// Whether a server belongs to the line. Without a subject, all do.
    pub(super) fn is_about(&self, server: u64) -> bool {
        self.focus.is_none_or(|focus| {
            let is_own =
                |target| matches!(target, Target::Server(id) | Target::Entry { server: id, .. } if id == server);
            let names_no_server = !focus
                .targets
                .targets()
                .any(|target| matches!(target, Target::Server(_)));
            let is_context = focus
                .context
                .as_ref()
                .is_some_and(|context| context.has(Target::Server(server)));
            names_no_server || is_context || focus.targets.targets().chain(self.pointed.targets()).any(is_own)
        })
    }
}
