//! Prepares a scene for the ring: removes the marks that an author has hidden, and adds the author's notes.
//!
//! Hiding works on a copy of the scene: a hidden message is left out, and a server's hidden field gets the value for
//! which nothing is drawn.

use std::rc::Rc;

use playground_text::trace;

use crate::example::OpenExample;
use crate::sequence_options::PictureKind;
use crate::table::Omissions;
use crate::{
    Cargo, Comparison, DiskState, EffectKind, EntryView, Layer, Layers, MessageKind, MessageView, Role, Scene,
    Selection, ServerView,
};

impl Layers {
    /// The scene for the ring to draw, with the hidden messages and server marks removed.
    pub fn ring_of(self, scene: &Rc<Scene>) -> Rc<Scene> {
        // Avoid the copy if there is nothing to hide and nothing to add. A question can hide a tally.
        let is_unchanged = self.has(Layers::DEFAULT)
            && !self.has(Layer::Values)
            && scene.notes().is_empty()
            && scene.staging.comparison.is_none()
            && !scene.is_narrated()
            && !scene.ring_omissions().affect(PictureKind::Ring)
            && !scene.withholds_verdicts();
        if is_unchanged {
            return Rc::clone(scene);
        }
        let shown = |messages: &[MessageView]| {
            let messages = messages
                .iter()
                .filter(|message| self.has(message.kind.layer()) && !scene.leaves_out(message, self))
                .filter(|message| self.has(Layer::Details) || !is_needless_rejection(message, scene));
            messages.map(|message| visible_message(message, scene)).collect()
        };
        let mut staging = scene.staging.clone();
        for (message, _) in &mut staging.messages {
            *message = visible_message(message, scene);
        }
        staging
            .comparison
            .take_if(|(comparison, _)| !self.shows(comparison, scene));
        let shown_comparison = self.close_up_in(scene);
        let visible_server = |server: &ServerView| ServerView {
            comparison: shown_comparison.filter(|comparison| comparison.receiver == server.id),
            ..self.visible_server(server, scene)
        };
        let servers = scene.servers.iter().map(visible_server).collect();
        Rc::new(Scene {
            staging,
            servers,
            messages: shown(&scene.messages),
            requests: shown(&scene.requests),
            ..(**scene).clone()
        })
    }

    /// The comparison whose close-up these layers show.
    pub fn close_up_in(self, scene: &Scene) -> Option<Comparison> {
        let (comparison, _) = scene.staging.close_up()?;
        self.shows(&comparison, scene).then_some(comparison)
    }

    fn shows(self, comparison: &Comparison, scene: &Scene) -> bool {
        // A film has no comparisons on the way to a question, but the reader can click a message there.
        let is_clicked = matches!(scene.selection, Selection::Message(_));
        let is_spoiler = scene.awaits_guess() || (is_clicked && scene.withholds_verdicts());
        !is_spoiler && comparison.is_visible(self)
    }

    /// A copy of a server with its note and its value added, and its hidden marks removed.
    fn visible_server(self, original: &ServerView, scene: &Scene) -> ServerView {
        let mut server = original.clone();

        // If a server has several notes, the last one wins.
        let note = scene.notes().iter().rfind(|(id, _)| *id == server.id);
        server.note = note.map(|(_, note)| Rc::clone(note));
        if self.has(Layer::Values) {
            server.value = first_key_value(original, scene);
        }

        // A server whose role is hidden is drawn as a follower.
        if !self.shows_title(server.role) {
            server.role = Role::Follower;
        }
        if !self.has(Layer::Timers) {
            server.timer = None;
            server.own_timeout_us = None;
        }
        // The tally of votes follows the candidate's title, so it needs the "roles" layer.
        let is_role_hidden = server.role != original.role;
        if !self.has(Layer::Votes) || is_role_hidden {
            server.votes = Rc::default();
            server.voted_for = None;
        }
        if !scene.tells_of_vote(original, self) {
            server.voted_for = None;
        }
        if !scene.tells_of_saving(original, self) {
            server.term_is_volatile = false;
            server.vote_is_volatile = false;
        }
        server.hides_tally = original.role == Role::Leader && !self.shows_tally(original, scene);
        // In an imported trace, the status line below a server is about votes. Blank it instead of removing it, because
        // the picture recognizes a trace's servers by their having a status.
        if !self.has(Layer::Votes) && server.status.is_some() {
            server.status = Some(trace::name(""));
        }
        server.is_isolated &= self.has(Layer::Links);
        if !self.has(Layer::Details) {
            hide_details(&mut server);
        }
        server
    }

    /// Whether a leader shows a tally: a count of votes, or of an entry's copies, toward a majority.
    fn shows_tally(self, leader: &ServerView, scene: &Scene) -> bool {
        if self.has(Layer::Copies) {
            !gives_answer_away(leader, scene)
        } else {
            self.keeps_vote_tally(leader, scene)
        }
    }

    /// Without a tally of copies to take its place, the winner keeps its tally of votes, until the term or the voters
    /// change.
    fn keeps_vote_tally(self, leader: &ServerView, scene: &Scene) -> bool {
        let activity = &scene.activity;
        let mut effects = activity.effects.iter();
        let has_just_won = effects.any(|effect| effect.server == leader.id && effect.kind == EffectKind::Elected);
        let has_same_voters = has_just_won || !activity.has_new_members;
        let shows_past_votes = self.has(Layer::PastVotes) && self.has(Layer::Roles);
        let is_simulated = scene.trace.is_none();
        let has_latest_term = || scene.servers.iter().all(|other| other.term <= leader.term);
        shows_past_votes && is_simulated && has_latest_term() && has_same_voters
    }
}

impl Scene {
    /// What the author leaves out of the ring, at this caption or else in the whole example.
    fn ring_omissions(&self) -> Omissions {
        let look = self.example.as_ref().and_then(OpenExample::look);
        let own = look
            .filter(|look| look.picture == PictureKind::Ring)
            .and_then(|look| look.omissions);
        own.unwrap_or(self.presentation().omissions)
    }

    pub fn hides_no_ops(&self) -> bool {
        self.ring_omissions().no_ops
    }

    /// Whether the ring has no column for this index, because only hidden no-ops or retries are there.
    pub fn hides_index(&self, index: u64) -> bool {
        let all_are = |is_kind: fn(&EntryView) -> bool| {
            let mut reaching = self.activity.tails.iter().filter(|tail| tail.last_index >= index);
            reaching.all(|tail| tail.get(index).is_some_and(is_kind))
        };
        let Omissions { no_ops, retries, .. } = self.ring_omissions();
        (no_ops && all_are(EntryView::is_no_op)) || (retries && all_are(|entry| entry.is_copy))
    }
}

/// A message that carries or confirms a hidden entry looks like a heartbeat or its reply.
fn visible_message(message: &MessageView, scene: &Scene) -> MessageView {
    // Only a log knows whether its entry is a retry.
    let is_hidden = |index, entry: &EntryView| {
        let mut logged = scene.activity.tails.iter().filter_map(|tail| tail.get(index));
        (entry.is_no_op() && scene.hides_no_ops()) || (scene.hides_index(index) && logged.any(|logged| logged.is_copy))
    };
    let mut message = message.clone();
    match &message.cargo {
        Cargo::Entry(index, entry) if is_hidden(*index, entry) => {
            message.kind = MessageKind::Heartbeat;
            message.cargo = Cargo::Nothing;
        }
        Cargo::Confirms(index, entry) if is_hidden(*index, entry) => message.cargo = Cargo::NoNews,
        _ => {}
    }
    message
}

/// Whether a follower rejects a request only because that has overtaken the one before it. The missing entry is then
/// on its way, or has arrived since.
fn is_needless_rejection(message: &MessageView, scene: &Scene) -> bool {
    let tail = |server: u64| scene.activity.tails.get(server as usize - 1);
    let was_overtaken = |other: &MessageView| {
        let is_next = |index| tail(message.from).is_some_and(|tail| tail.last_index + 1 == index);
        (other.from, other.to) == (message.to, message.from)
            && matches!(other.cargo, Cargo::Entry(index, _) if is_next(index))
            && other.sent_us < message.sent_us
            && !other.lost
    };
    let log_end = |server: u64| {
        let tail = tail(server)?;
        Some((tail.last_index, tail.entries.last()?.term))
    };
    let has_caught_up = || log_end(message.from).is_some() && log_end(message.from) == log_end(message.to);
    let is_from_same_term = || scene.servers[message.to as usize - 1].term == message.term;
    message.kind == MessageKind::Rejected
        && is_from_same_term()
        && (scene.messages.iter().any(was_overtaken) || has_caught_up())
}

/// The tally of an entry that cannot reach a majority would give away the answer to an open question.
fn gives_answer_away(leader: &ServerView, scene: &Scene) -> bool {
    let mut copies = scene.activity.copies.iter();
    let is_stranded = copies.any(|copies| copies.leader == leader.id && copies.is_stranded);
    is_stranded && scene.withholds_verdicts()
}

fn hide_details(server: &mut ServerView) {
    server.disk = DiskState::Normal;
    server.log_after_crash = None;
    server.term_is_volatile = false;
    server.vote_is_volatile = false;
    server.drift_ppm = 0;
    server.transferring_to = None;
    server.violates_property = false;
}

/// The first key and value in a server's state machine, as in `x=7`.
fn first_key_value(server: &ServerView, scene: &Scene) -> Option<Rc<str>> {
    let row = scene.logs.iter().find(|row| row.server == server.id && !row.crashed)?;
    let (key, value) = row.state.first()?;
    Some(format!("{key}={value}").into())
}
