//! Describes crashes and starts for the story, the page's list of events. Each line says what the server's disk kept.

use playground_model::Section::Paper;
use playground_model::{Actor, Story, StoryKind};
use playground_text::{reasons, story};
use raft_core::{Index, NodeId, Reason, Term};
use raft_sim::{Command, Event, EventKind};

use super::step::StepContext;

impl StepContext<'_> {
    /// The line about a server that has restarted, or has started for the first time because it is being added.
    pub(super) fn start_line(&self, event: &Event, server: NodeId, term: Term) -> Story {
        let is_membership_change = |event: &Event| {
            let EventKind::Commanded(command) = &event.kind else {
                return false;
            };
            matches!(command, Command::ChangeMembers { .. } | Command::ChangeMembersAt { .. })
        };
        let who = Actor::Server(server.0);
        if self.events.iter().any(is_membership_change) {
            let story = Story::new(event, who, story::joined(server.0));
            return story.because(reasons::empty_disk()).see(Paper("6"));
        }

        let last_index = self.world().last_durable(server).0;
        // A snapshot index of 0 means that there is no snapshot.
        let why = match self.world().node_of(server).map(|node| node.snapshot().last.index.0) {
            Some(index @ 1..) => reasons::restarted_from_snapshot(term.0, index, last_index.saturating_sub(index)),
            _ => reasons::restarted(term.0, last_index),
        };
        Story::new(event, who, story::restarted(server.0))
            .of_kind(StoryKind::Restarted)
            .because(why)
            .see(Paper("5.2"))
    }

    pub(super) fn crash_line(&self, event: &Event, server: NodeId) -> Story {
        let is_torn = |event: &Event| matches!(event.kind, EventKind::Commanded(Command::CrashWhileWriting { .. }));
        let what = if self.events.iter().any(is_torn) {
            story::crashed_while_writing(server.0)
        } else if matches!(event.kind, EventKind::Crashed { is_planned: true, .. }) {
            story::stopped(server.0)
        } else {
            story::crashed(server.0)
        };
        let story = Story::new(event, Actor::Server(server.0), what);
        // The line about the erased disk says what is lost.
        let is_erased = |event: &Event| matches!(event.kind, EventKind::Commanded(Command::EraseDisk { .. }));
        if self.events.iter().any(is_erased) {
            story.of_kind(StoryKind::Crashed)
        } else {
            let story = with_crash_losses(event, story);
            match self.lost_snapshot(server, event) {
                Some(Index(last)) => story.and(reasons::snapshot_lost(last)),
                None => story,
            }
        }
    }

    /// The last index of a snapshot that a server had taken, but not yet saved, when it had this `crash`.
    pub(super) fn lost_snapshot(&self, server: NodeId, crash: &Event) -> Option<Index> {
        let earlier = self.timeline.events().iter().rev().filter(|event| event.id < crash.id);
        let mut own = earlier
            .filter(|event| event.server == Some(server))
            .take_while(|event| !matches!(event.kind, EventKind::Started { .. }));
        let taken = own.find_map(|event| match event.kind {
            EventKind::Because(Reason::Compacted { last, .. }) => Some(last.index),
            _ => None,
        })?;
        (taken > self.world().server(server)?.disk().stable().snapshot.last.index).then_some(taken)
    }
}

/// Adds to a crash's line what the crash destroyed.
fn with_crash_losses(event: &Event, story: Story) -> Story {
    let story = story.of_kind(StoryKind::Crashed);
    let EventKind::Crashed {
        kept: Index(kept),
        had: Index(had),
        on_disk: Index(on_disk),
        lost_term,
        lost_vote,
        ..
    } = event.kind
    else {
        return story;
    };

    // The log in memory ended at `had`, and its entries up to `kept` survive. Entries on disk after `kept` are ones
    // that the server had deleted in memory only, so the crash brings them back.
    let log = match (kept, had) {
        _ if on_disk > kept => reasons::deletion_lost(kept, on_disk - kept),
        (_, 0) => reasons::log_was_empty(),
        (0, _) => reasons::log_lost(had),
        _ if kept == had => reasons::log_kept(had),
        _ => reasons::log_partly_kept(kept, had),
    };
    let forgotten = match (lost_term, lost_vote) {
        (Some(Term(term)), Some(NodeId(vote))) => reasons::term_and_vote_lost(term, vote),
        (Some(Term(term)), None) => reasons::term_lost(term),
        (None, Some(NodeId(vote))) => reasons::vote_lost(vote),
        (None, None) => return story.because(log),
    };
    story.because(reasons::both(log, forgotten))
}
