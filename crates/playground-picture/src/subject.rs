//! Decides what recedes under a line: the tallies, notes and clients that the line is not about. Entries never do,
//! because a pale entry means one that is not committed. They stay so at the next caption, unless that is about
//! them.
//!
//! Words are never faded, so that they are either readable or gone.

use playground_model::example::Stop;
use playground_model::{Actor, ClientView, EntryView, Focus, Highlight, Scene, Selection, Target, prose};
use playground_text::{Names, controls};

use super::Picture;

pub(super) struct Subject<'a> {
    scene: &'a Scene,
    /// `None` if nothing recedes.
    focus: Option<&'a Focus>,
    pointed: Highlight,
    /// The latest line or the caption; empty if there is neither.
    words: String,
    names_no_ops: bool,
    names: Names,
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
        let line = scene.subtitle.as_ref().map(|subtitle| self.localize(&subtitle.text));
        let names_no_ops =
            |line: &String| !scene.has_past_subtitle() && line.contains(&self.localize(&controls::no_op()));
        let caption = || {
            scene
                .caption_on_screen()
                .map(|stop| prose::plain(&stop.text, self.locale.names))
        };
        Subject {
            scene,
            names: self.locale.names,
            names_no_ops: line.as_ref().is_some_and(names_no_ops),
            words: line.or_else(caption).unwrap_or_default(),
            focus: scene.latest_focus().filter(|focus| focus.context.is_some()),
            pointed: self.pointed_at(scene),
        }
    }
}

impl Subject<'_> {
    /// Whether a no-op keeps its label under [`Layer::QuietNoOps`](playground_model::Layer::QuietNoOps).
    pub(super) fn labels_no_op(&self, server: u64, index: u64) -> bool {
        let is_selected = matches!(self.scene.selection, Selection::Entry { index: selected, .. } if selected == index);
        self.names_no_ops || is_selected || self.pointed.covers(server, index)
    }

    /// A client stays if the words name its request, or speak of clients without naming any. So does a wrong answer.
    pub(super) fn client_recedes(&self, client: &ClientView) -> bool {
        let Some(focus) = self.focus else { return false };
        let is_context = focus
            .context
            .as_ref()
            .is_some_and(|context| context.has(Target::Client(client.id)));
        let names_request = client
            .call
            .as_ref()
            .is_some_and(|call| prose::names(&self.words, &call.label));
        let names_none = !focus
            .targets
            .targets()
            .any(|target| matches!(target, Target::Client(_)));
        let speaks_of_clients = ["client", "客户端"]
            .iter()
            .any(|word| self.words.to_lowercase().contains(word));
        let is_named = focus.names(Actor::Client(client.id))
            || self.pointed.has(Target::Client(client.id))
            || prose::names(&self.words, &self.names.client_in_short(client.id));
        // "The client" is one that waits, if any does.
        let clients = &self.scene.activity.clients;
        let may_be_meant = client.call.is_some() || clients.iter().all(|other| other.call.is_none());
        let is_meant = names_none && speaks_of_clients && may_be_meant;
        !(is_named || is_context || names_request || is_meant || client.flaw.is_some())
    }

    /// Whether a server's tally and note recede. One that counts a write which the words name stays.
    pub(super) fn card_recedes(&self, server: u64) -> bool {
        let activity = &self.scene.activity;
        let mut copies = activity.copies.iter().chain(&activity.commits);
        let counts_subject =
            copies.any(|copies| copies.leader == server && copies.entry.iter().any(|entry| self.names(entry)));
        !self.is_about(server) && !counts_subject
    }

    fn names(&self, entry: &EntryView) -> bool {
        if entry.is_no_op() {
            self.names_no_ops
        } else {
            !entry.label.is_empty() && prose::names(&self.words, &entry.label)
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
            names_no_server
                || is_context
                || self.scene.speaks_of(server)
                || focus.targets.targets().chain(self.pointed.targets()).any(is_own)
        })
    }
}
