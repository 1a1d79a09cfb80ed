//! Decides what the legend lists. A *sign* is a symbol that the legend can explain, such as a role's shape. Only the
//! signs on screen and those of recently delivered messages are listed.

use playground_text::{Text, logs, ring};

use super::label::NO_OP_LABEL;
use super::{
    DiskState, Layer, LinkView, LogEntry, LogRow, Membership, MessageKind, Role, Scene, ServerView, VoteState,
};

/// How many entries at the end of each log count as visible.
const VISIBLE_ENTRIES: usize = 12;

/// A symbol that appears in the ring or in the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Sign {
    Role(Role),
    /// The colors of terms.
    Term,
    Timer,
    /// A message in flight. [`MessageKind::Entries`] stands for any number of entries.
    Message(MessageKind),
    /// A reply that reports nothing new, such as a heartbeat's.
    RoutineReply,
    /// One voter in a tally of votes or copies.
    Vote(VoteState),
    /// The bar in a tally.
    Majority,
    Client,
    /// The line between the groups of a partitioned network.
    Wall,
    LinkCut,
    /// A link whose latency or faults override the network-wide settings.
    LinkSetAlone,

    // Unusual conditions of a server.
    Paused,
    /// The leader is transferring its leadership.
    Transferring,
    /// The server violated a property.
    Accused,
    DiskSlow,
    DiskStalled,
    /// The server's clock runs fast or slow.
    Clock,
    Learner,
    NotAMember,
    /// A crash would lose a term or a vote.
    NotOnDisk,

    // Signs in the logs.
    Committed,
    Uncommitted,
    /// An entry that is not on disk yet.
    NotDurable,
    /// An entry on a crashed server's disk.
    Kept,
    CommitIndex,
    /// A quiet one shows only its term.
    NoOp {
        is_quiet: bool,
    },
    MatchIndex,
    NextIndex,
    /// An entry that differs from the leader's at the same index.
    Differs,
    InSnapshot,
    /// An entry that repeats a write.
    Copy,
}

impl Sign {
    /// The sign's meaning, in a few words.
    pub fn text(self) -> Text {
        match self {
            Sign::Role(role) => role.name_in_full(),
            Sign::Term => ring::legend_term(),
            Sign::Timer => ring::legend_timer(),
            Sign::Message(kind) => message_meaning(kind),
            Sign::Vote(VoteState::Granted) => ring::legend_counted(),
            Sign::Vote(VoteState::Denied) => ring::legend_vote_denied(),
            Sign::Vote(VoteState::Pending) => ring::legend_vote_pending(),
            Sign::Vote(VoteState::Missing) => ring::legend_vote_missing(),
            Sign::Client => ring::legend_client(),
            Sign::LinkCut => ring::legend_link_cut(),
            Sign::LinkSetAlone => ring::legend_link_set_alone(),
            Sign::Paused => ring::paused(),
            Sign::Transferring => ring::legend_transferring(),
            Sign::Accused => ring::legend_accused(),
            Sign::RoutineReply => ring::legend_routine_reply(),
            Sign::Wall => ring::legend_wall(),
            Sign::Majority => ring::legend_majority(),
            Sign::Kept => ring::legend_kept(),
            Sign::DiskSlow => ring::disk_slow(),
            Sign::DiskStalled => ring::disk_stalled(),
            Sign::Clock => ring::legend_clock(),
            Sign::Learner => ring::learner(),
            Sign::NotAMember => ring::not_a_member(),
            Sign::NotOnDisk => ring::legend_not_on_disk(),
            Sign::Committed => logs::committed(),
            Sign::Uncommitted => ring::legend_uncommitted(),
            Sign::NotDurable => ring::legend_not_durable(),
            Sign::CommitIndex => ring::legend_commit(),
            Sign::NoOp { .. } => ring::legend_no_op(),
            Sign::MatchIndex => ring::legend_match(),
            Sign::NextIndex => ring::legend_next(),
            Sign::Differs => ring::legend_differs(),
            Sign::InSnapshot => ring::legend_in_snapshot(),
            Sign::Copy => ring::legend_copy(),
        }
    }
}

fn message_meaning(kind: MessageKind) -> Text {
    match kind {
        MessageKind::VoteRequest => ring::legend_vote_request(),
        MessageKind::VoteGranted => ring::legend_vote_granted(),
        MessageKind::VoteDenied => ring::legend_vote_denied(),
        MessageKind::Heartbeat => ring::legend_heartbeat(),
        MessageKind::Entries(_) => ring::legend_entries(),
        MessageKind::Accepted => ring::legend_accepted(),
        MessageKind::Rejected => ring::legend_rejected(),
        MessageKind::PreVoteRequest => ring::legend_pre_vote(),
        MessageKind::PreVoteGranted => ring::legend_pre_vote_granted(),
        MessageKind::PreVoteDenied => ring::legend_pre_vote_denied(),
        MessageKind::Snapshot => ring::legend_snapshot(),
        MessageKind::SnapshotReceived => ring::legend_snapshot_received(),
        MessageKind::TimeoutNow => ring::legend_timeout_now(),
        MessageKind::Request => ring::legend_request(),
        MessageKind::Answer => ring::legend_answer(),
        MessageKind::RequestRejected => ring::legend_request_rejected(),
    }
}

impl Scene {
    /// All signs on screen, without duplicates, plus those of the recent messages whose kinds are in `latest`.
    pub fn signs(&self, latest: &[MessageKind]) -> Vec<Sign> {
        deduplicated(self.ring_signs(latest).into_iter().chain(self.log_signs()))
    }

    /// The signs in the ring: roles, messages, votes and unusual conditions.
    pub fn ring_signs(&self, latest: &[MessageKind]) -> Vec<Sign> {
        let mut signs = Vec::new();
        self.add_role_signs(&mut signs);
        self.add_message_signs(latest, &mut signs);
        self.add_tally_signs(&mut signs);
        if !self.clients.is_empty() {
            signs.push(Sign::Client);
        }
        self.add_link_signs(&mut signs);
        signs.extend(self.servers.iter().flat_map(condition_signs));
        deduplicated(signs)
    }

    fn add_role_signs(&self, signs: &mut Vec<Sign>) {
        let roles = [
            Role::Leader,
            Role::Candidate,
            Role::PreCandidate,
            Role::Follower,
            Role::Crashed,
            Role::Stopped,
        ];
        let has_role = |role: &Role| self.servers.iter().any(|server| server.role == *role);
        signs.extend(roles.into_iter().filter(has_role).map(Sign::Role));
        if self.servers.iter().any(|server| !server.role.is_down()) {
            signs.push(Sign::Term);
        }
        if self.servers.iter().any(|server| server.timer.is_some()) {
            signs.push(Sign::Timer);
        }
    }

    fn add_message_signs(&self, latest: &[MessageKind], signs: &mut Vec<Sign>) {
        let kinds = latest
            .iter()
            .copied()
            .chain(self.in_flight().map(|message| message.kind));
        signs.extend(kinds.map(|kind| match kind {
            // All counts share one line of the legend.
            MessageKind::Entries(_) => Sign::Message(MessageKind::Entries(1)),
            kind => Sign::Message(kind),
        }));
        let has_replies = signs.contains(&Sign::Message(MessageKind::Accepted));
        if has_replies && self.trace.is_none() {
            signs.push(Sign::RoutineReply);
        }
    }

    fn add_tally_signs(&self, signs: &mut Vec<Sign>) {
        let votes = self.servers.iter().flat_map(|server| server.votes.iter());
        let groups = self.activity.copies.iter().flat_map(|copies| &copies.tally.groups);
        for mark in votes.chain(groups.flat_map(|group| &group.marks)) {
            signs.extend([Sign::Vote(mark.state), Sign::Majority]);
        }
    }

    fn add_link_signs(&self, signs: &mut Vec<Sign>) {
        if self.links.iter().any(|link| link.cut_a_to_b && link.cut_b_to_a) {
            signs.push(Sign::Wall);
        }
        if self.links.iter().any(LinkView::is_cut) {
            signs.push(Sign::LinkCut);
        }
        if self.links.iter().any(|link| link.has_own_settings && !link.is_cut()) {
            signs.push(Sign::LinkSetAlone);
        }
    }

    /// The signs in the visible part of the logs.
    pub fn log_signs(&self) -> Vec<Sign> {
        deduplicated(
            self.logs
                .iter()
                .flat_map(|row| signs_in_log(row, self.default_layers().has(Layer::QuietNoOps))),
        )
    }
}

/// Keeps only the first occurrence of each sign.
fn deduplicated(signs: impl IntoIterator<Item = Sign>) -> Vec<Sign> {
    let mut kept: Vec<Sign> = Vec::new();
    for sign in signs {
        if !kept.contains(&sign) {
            kept.push(sign);
        }
    }
    kept
}

/// The signs for whatever is unusual about a server.
fn condition_signs(server: &ServerView) -> impl Iterator<Item = Sign> {
    let is_up = !server.role.is_down();
    let is_transferring = is_up && !server.paused && server.transferring_to.is_some();
    let has_unsaved_state = is_up && (server.term_is_volatile || server.vote_is_volatile);
    only_shown([
        (Sign::Paused, server.paused),
        (Sign::Transferring, is_transferring),
        (Sign::Accused, server.violates_property),
        (Sign::DiskSlow, server.disk == DiskState::Slow),
        (Sign::DiskStalled, server.disk == DiskState::Stalled),
        (Sign::Clock, server.drift_ppm != 0),
        (Sign::Learner, server.membership == Membership::Learner),
        (Sign::NotAMember, server.membership == Membership::NotAMember),
        (Sign::NotOnDisk, has_unsaved_state),
    ])
}

/// The signs on and below one log's visible entries. `is_quiet` says how its no-ops look.
fn signs_in_log(row: &LogRow, is_quiet: bool) -> impl Iterator<Item = Sign> {
    let first = row.last_index() + 1 - row.entries.len().min(VISIBLE_ENTRIES) as u64;
    let entries: Vec<_> = row.entries.latest(VISIBLE_ENTRIES).collect();
    let indexes = first..first + entries.len() as u64;
    let any_entry = |test: fn(&LogEntry) -> bool| entries.iter().any(test);
    let has_uncommitted = !row.crashed && any_entry(|entry| !entry.committed && entry.durable);

    // The leader's matchIndex and nextIndex are drawn only for a follower that has not caught up.
    let lag = row.lag();
    let shows_match_index = lag.is_some_and(|lag| indexes.contains(&lag.match_index));

    only_shown([
        (Sign::Committed, any_entry(|entry| entry.committed && entry.durable)),
        (Sign::Uncommitted, has_uncommitted),
        (Sign::Kept, row.crashed && !entries.is_empty()),
        (Sign::NotDurable, any_entry(|entry| !entry.durable)),
        (Sign::CommitIndex, indexes.contains(&row.commit_index)),
        (Sign::NoOp { is_quiet }, any_entry(|entry| &*entry.label == NO_OP_LABEL)),
        (Sign::MatchIndex, shows_match_index),
        (Sign::NextIndex, lag.is_some()),
        (Sign::Differs, indexes.clone().any(|index| row.differs(index))),
        (Sign::InSnapshot, !entries.is_empty() && first <= row.snapshot_index),
        (Sign::Copy, any_entry(|entry| entry.is_copy)),
    ])
}

/// Keeps the signs that are paired with `true`.
fn only_shown<const N: usize>(signs: [(Sign, bool); N]) -> impl Iterator<Item = Sign> {
    signs
        .into_iter()
        .filter_map(|(sign, is_shown)| is_shown.then_some(sign))
}
