//! Decides what recedes under a line: the entries, tallies and notes that the line is not about.
//!
//! A line is about an entry that it names, highlights or compares, or that changes under it. If there is no such entry,
//! it is about the whole log of each server that it names.

use std::ops::RangeInclusive;

use playground_model::{Actor, EntryView, Focus, Highlight, Scene, Selection, Target, prose};
use playground_text::controls;

use super::Picture;
use super::table::entry_view;

/// A committed entry keeps its solid box and light text, so at this opacity it does not look uncommitted.
const ENTRY_OPACITY: f64 = 0.42;
const CARD_OPACITY: f64 = 0.35;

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
    /// Which of the entries at these indexes recede in a log table, each with its server.
    pub fn receding_entries(&self, scene: &Scene, indexes: RangeInclusive<u64>) -> Vec<(u64, u64)> {
        let subject = self.subject(scene);
        let mut receding = Vec::new();
        for row in scene.logs.iter() {
            let recedes = |&index: &u64| {
                entry_view(row, index).is_some_and(|entry| subject.entry_opacity(row.server, index, &entry) < 1.0)
            };
            receding.extend(indexes.clone().filter(recedes).map(|index| (row.server, index)));
        }
        receding
    }

    /// Whether the current line speaks of a no-op, so that quiet ones get their labels back.
    pub fn names_no_ops(&self, scene: &Scene) -> bool {
        self.subject(scene).names_no_ops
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

    pub(super) fn entry_opacity(&self, server: u64, index: u64, entry: &EntryView) -> f64 {
        let Some((focus, context)) = self.focus.and_then(|focus| Some((focus, focus.context.as_ref()?))) else {
            return 1.0;
        };
        // Lines name a change of members in many ways.
        let is_named = self.names(entry) || (entry.change.is_some() && !self.line.contains('='));
        let is_entry = |target| matches!(target, Target::Index(_) | Target::Entry { .. });
        let is_about_entries =
            self.line.contains('=') || focus.targets.targets().chain(context.targets()).any(is_entry);
        let is_in_named_log = !is_about_entries && focus.names(Actor::Server(server));
        let is_in_compared_log = context
            .targets()
            .any(|target| matches!(target, Target::Entry { server: id, .. } if id == server));
        let is_doomed = entry.differs && is_in_compared_log;
        if is_named
            || is_in_named_log
            || is_doomed
            || self.pointed.covers(server, index)
            || context.covers(server, index)
        {
            1.0
        } else {
            ENTRY_OPACITY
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
            CARD_OPACITY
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
