//! Decides what the words on screen are about, so that the picture can keep quiet about the rest. The words are a
//! film's line, or the caption after it.

use super::example::Stop;
use super::{
    Actor, DiskState, EffectKind, Focus, Layer, Layers, MessageView, PastFocus, Role, Scene, ServerView, prose,
};

impl Scene {
    /// Whether a message is drawn faintly. Once a line is over, its messages stay as they were until the next line. At
    /// a caption, a message is either clear or left out.
    pub fn recedes(&self, message: &MessageView) -> bool {
        if let Some(focus) = self.focus() {
            return !focus.includes(message);
        }
        let past = self.past_focus().filter(|_| self.subtitle.is_some());
        past.is_some_and(|past| message.sent_us <= past.until_us && !past.focus.includes(message))
    }

    /// What the current line is about, or else the one that has just ended.
    pub fn latest_focus(&self) -> Option<&Focus> {
        self.focus().or(self.past_focus().map(|past| &past.focus))
    }

    /// Only an example's own caption can be read here. Words from elsewhere may be about anything.
    fn past_focus(&self) -> Option<&PastFocus> {
        let has_words = self.subtitle.is_some() || (self.is_narrated() && self.current_stop().is_some());
        self.staging.past_focus.as_ref().filter(|_| has_words)
    }

    /// The servers that the caption, or else the latest line, names or points at.
    pub fn named_servers(&self) -> Vec<u64> {
        let ids = self.servers.iter().map(|server| server.id);
        let Some(stop) = self.caption_on_screen() else {
            let focus = self.latest_focus();
            return ids
                .filter(|&id| focus.is_some_and(|focus| focus.names(Actor::Server(id))))
                .collect();
        };
        let names = self.presentation().names;
        let caption = prose::plain(&stop.text, names);
        let is_named = |&id: &u64| {
            stop.servers.contains(&id)
                || stop.notes.iter().any(|(noted, _)| *noted == id)
                || prose::names(&caption, &names.of(id))
        };
        ids.filter(is_named).collect()
    }

    /// Whether the words name this server. If they single out no server, they speak of all.
    pub fn speaks_of(&self, server: u64) -> bool {
        let named = self.named_servers();
        named.is_empty() || named.contains(&server)
    }

    /// The stop whose caption is shown, unless a line has taken its place.
    pub fn caption_on_screen(&self) -> Option<&Stop> {
        self.current_stop().filter(|_| self.subtitle.is_none())
    }

    /// Whether the reader only watches an example with captions. Somebody who acts needs all the details.
    pub fn is_narrated(&self) -> bool {
        let open = self.example.as_ref();
        open.is_some_and(|open| open.is_followed() && open.example.has_captions())
    }

    /// Whether a follower's vote may be labeled. In an example, its election must be under way or just won.
    pub(super) fn tells_of_vote(&self, voter: &ServerView, layers: Layers) -> bool {
        let is_current = |candidate: &ServerView| {
            let mut effects = self.activity.effects.iter();
            let has_just_won =
                effects.any(|effect| effect.server == candidate.id && effect.kind == EffectKind::Elected);
            Some(candidate.id) == voter.voted_for
                && candidate.term == voter.term
                && (candidate.role == Role::Candidate || has_just_won)
                && (self.speaks_of(voter.id) || self.speaks_of(candidate.id))
        };
        !self.is_narrated() || layers.has(Layer::PastVotes) || self.servers.iter().any(is_current)
    }

    /// Whether the picture says what a server has yet to save. In an example, that takes a disk with a fault.
    pub fn tells_of_saving(&self, server: &ServerView, layers: Layers) -> bool {
        let is_held_up = server.disk != DiskState::Normal && self.speaks_of(server.id);
        !self.is_narrated() || layers.has(Layer::Disks) || is_held_up
    }
}
