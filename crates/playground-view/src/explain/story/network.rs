//! Describes lost, duplicated and delayed messages for the story, the page's list of events.
//!
//! Each [`Story`] is one line of that list: what happened, optionally why (`because`), and where the paper covers it
//! (`see`). A fault that the user causes gets a line. Random faults can be frequent, so they get one only if the
//! message is *notable*, such as a vote request. The `_line` methods return `None` if there is nothing to tell.

use playground_model::Section::Paper;
use playground_model::{Actor, Story};
use playground_text::{Text, reasons, story};
use raft_core::{Body, NodeId};
use raft_sim::{Command, Event, EventKind, InFlight, MessageId, Packet};

use super::step::StepContext;

impl StepContext<'_> {
    /// The line about a lost message between servers, if the user dropped it or it is a `notable_message`.
    pub(super) fn lost_message_line(
        &self,
        event: &Event,
        message: MessageId,
        from: NodeId,
        to: NodeId,
    ) -> Option<Story> {
        if let Some(dropped) = self.dropped_message_line(event, Actor::Server(from.0), Actor::Server(to.0)) {
            return Some(dropped.because(reasons::network_loses()).see(Paper("5.1")));
        }

        // The message has left the network, so use the description that was saved before this step.
        let notable = &self.before.notable_messages;
        let (_, description, was_cut) = notable.iter().find(|(id, ..)| *id == message)?;
        let what = story::lost_message(from.0, to.0, description.clone());
        let why = if self.world().network().is_cut(from, to) {
            reasons::link_is_cut()
        } else if *was_cut {
            reasons::link_was_cut()
        } else {
            reasons::network_loses()
        };
        let story = Story::new(event, Actor::Server(from.0), what);
        Some(story.because(why).see(Paper("5.1")))
    }

    /// The line about a lost message if the user dropped it in this step.
    pub(super) fn dropped_message_line(&self, event: &Event, from: Actor, to: Actor) -> Option<Story> {
        let is_drop = |event: &Event| matches!(event.kind, EventKind::Commanded(Command::Drop { .. }));
        if !self.events.iter().any(is_drop) {
            return None;
        }
        Some(Story::new(event, from, story::dropped_message(name(from), name(to))))
    }

    /// The line about `message`, a new copy of `original`, if the user made the copy or the message is notable.
    pub(super) fn duplicate_line(&self, event: &Event, message: MessageId, original: MessageId) -> Option<Story> {
        let is_duplicate_command =
            |event: &Event| matches!(event.kind, EventKind::Commanded(Command::Duplicate { .. }));
        let is_by_user = self.events.iter().any(is_duplicate_command);
        let copy = self.world().in_flight().find(|in_flight| in_flight.id == message)?;
        let is_notable = match &copy.packet {
            Packet::Raft(_) => notable_message(copy).is_some(),
            // The user's own clients are notable, but those of the automatic workload are not.
            Packet::Request(request) => self.timeline.is_own(request.client),
            Packet::Reply(reply) => self.timeline.is_own(reply.client),
        };
        if !is_by_user && !is_notable {
            return None;
        }

        let (from, to) = self.ends(message).or_else(|| self.ends(original))?;
        let what = story::duplicated_message(name(from), name(to));
        let why = self.reassurance_or_warning(reasons::network_duplicates());
        Some(Story::new(event, from, what).because(why).see(Paper("5.1")))
    }

    pub(super) fn delay_line(&self, event: &Event, message: MessageId, by_us: u64) -> Option<Story> {
        let (from, to) = self.ends(message)?;
        let story = Story::new(event, from, story::delayed_message(name(from), name(to), by_us));
        Some(story.because(self.reassurance_or_warning(reasons::network_delays())))
    }

    /// Returns `reassurance`, which says that Raft tolerates a network fault, or a warning if any rule is switched off.
    fn reassurance_or_warning(&self, reassurance: Text) -> Text {
        if self.world().rules().are_all_on() {
            reassurance
        } else {
            reasons::network_can_harm()
        }
    }

    /// The sender and the receiver of the message with this ID, if it is still in flight.
    pub(super) fn ends(&self, message: MessageId) -> Option<(Actor, Actor)> {
        let mut in_flight = self.world().in_flight();
        in_flight.find(|in_flight| in_flight.id == message).map(ends)
    }
}

/// A message's sender and receiver, in that order.
pub(super) fn ends(message: &InFlight) -> (Actor, Actor) {
    match &message.packet {
        Packet::Raft(message) => (Actor::Server(message.from.0), Actor::Server(message.to.0)),
        Packet::Request(request) => (Actor::Client(request.client.0), Actor::Server(request.to.0)),
        Packet::Reply(reply) => (Actor::Server(reply.from.0), Actor::Client(reply.client.0)),
    }
}

fn name(who: Actor) -> Text {
    who.name().expect("messages go from one to another")
}

/// Describes a message whose loss gets a line. Heartbeats and replies to the leader get no line, because more will
/// follow.
pub(super) fn notable_message(in_flight: &InFlight) -> Option<Text> {
    let Packet::Raft(message) = &in_flight.packet else {
        return None;
    };
    match &message.body {
        Body::RequestVote { .. } => Some(story::vote_request()),
        Body::RequestVoteReply { .. } => Some(story::vote_reply()),
        Body::RequestPreVote { .. } => Some(story::pre_vote_request()),
        Body::RequestPreVoteReply { .. } => Some(story::pre_vote_reply()),
        Body::AppendEntries(request) => (!request.entries.is_empty()).then(story::log_entries),
        // InstallSnapshot also serves to tell a server about its removal, and then carries no snapshot.
        Body::InstallSnapshot(piece) => (!piece.is_configuration_report()).then(story::snapshot_piece),
        Body::TimeoutNow => Some(story::timeout_now()),
        Body::AppendEntriesReply { .. } | Body::AppendEntriesRejected { .. } | Body::InstallSnapshotReply { .. } => {
            None
        }
    }
}
