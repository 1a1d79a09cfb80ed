//! A server as it is shown in the ring.

use std::rc::Rc;

use playground_text::{Text, ring};
use raft_core::{Configuration, NodeId};

use super::{Comparison, Electorate, Tally, VoteMark, VoteState};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerView {
    /// Numbered from 1.
    pub id: u64,
    pub name: Text,
    /// What the author says about the server at this moment.
    pub note: Option<Rc<str>>,
    /// What the server is seen comparing. Like the note, it is added for the picture.
    pub comparison: Option<Comparison>,
    pub role: Role,
    pub term: u64,
    /// The leader, as far as this server knows.
    pub leader: Option<u64>,
    pub timer: Option<Timer>,
    /// The votes for a candidate or pre-candidate: one for every voter, by ascending number. Empty in other roles.
    pub votes: Rc<[VoteMark]>,
    /// The servers whose votes count toward `votes`.
    pub electorate: Electorate,
    /// Whether to hide a leader's count of copies, because it would give away the answer to a question or misrepresent
    /// the past.
    pub hides_tally: bool,
    pub voted_for: Option<u64>,
    /// Whether a crash would lose the current term, because the disk still has an older one.
    pub term_is_volatile: bool,
    /// Whether a crash would lose the server's vote.
    pub vote_is_volatile: bool,
    pub log_len: u64,
    pub commit_index: u64,
    /// Set only for a crashed server.
    pub log_after_crash: Option<LogAfterCrash>,
    pub paused: bool,
    /// The membership according to the leader or, if there is no leader, to the most up-to-date server.
    pub membership: Membership,
    /// Whether all links to and from the server are cut.
    pub is_isolated: bool,
    /// How fast the server's clock runs, in parts per million; negative if it runs slow.
    pub drift_ppm: i64,
    /// The shortest and the longest election timeout, if the server has its own.
    pub own_timeout_us: Option<(u64, u64)>,
    pub disk: DiskState,
    /// The server that this leader is transferring leadership to.
    pub transferring_to: Option<u64>,
    /// Whether the server violated a property or sent an answer that violates one.
    pub violates_property: bool,
    /// The text, such as `x=7`, that replaces the term inside the server. Set only with the `values` layer.
    pub value: Option<Rc<str>>,
    /// The text below the server. Set only in a trace.
    pub status: Option<Text>,
}

impl ServerView {
    /// The votes of a candidate or pre-candidate.
    pub fn vote_tally(&self) -> Option<Tally> {
        let state_of = |voter| {
            let mark = self.votes.iter().find(|mark| mark.from == voter);
            mark.map_or(VoteState::Missing, |mark| mark.state)
        };
        (!self.votes.is_empty()).then(|| self.electorate.tally(state_of))
    }

    /// Whether two views differ only in the timer's progress.
    pub fn differs_in_motion_only(&self, other: &ServerView) -> bool {
        let timer_kind = |view: &ServerView| view.timer.map(|timer| timer.kind);
        let with_other_timer = ServerView {
            timer: other.timer,
            ..self.clone()
        };
        timer_kind(self) == timer_kind(other) && with_other_timer == *other
    }
}

/// What a server is doing. Each role has its own shape in the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    Follower,
    /// With PreVote, a server that is asking whether it could win an election.
    PreCandidate,
    Candidate,
    Leader,
    Crashed,
    /// Down as planned, as during an upgrade. Only a script's `stop` leads here.
    Stopped,
}

impl Role {
    pub fn is_down(self) -> bool {
        matches!(self, Role::Crashed | Role::Stopped)
    }

    pub fn word(self) -> Text {
        match self {
            Role::Follower => ring::follower(),
            Role::PreCandidate => ring::pre_candidate(),
            Role::Candidate => ring::candidate(),
            Role::Leader => ring::leader(),
            Role::Crashed => ring::crashed(),
            Role::Stopped => ring::stopped(),
        }
    }

    /// Like [`Role::word`], but the Chinese text adds a translation after the English name.
    pub fn name_in_full(self) -> Text {
        match self {
            Role::Follower => ring::follower_in_full(),
            Role::PreCandidate => ring::pre_candidate_in_full(),
            Role::Candidate => ring::candidate_in_full(),
            Role::Leader => ring::leader_in_full(),
            Role::Crashed => ring::crashed(),
            Role::Stopped => ring::stopped(),
        }
    }
}

/// A timer, drawn as an arc that shrinks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub kind: TimerKind,
    /// In cluster time, regardless of what the server's own clock shows.
    pub deadline_us: u64,
    /// The duration of a full circle. It is the same for all servers, so the shortest arc runs out first.
    pub scale_us: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TimerKind {
    /// The election timeout.
    Election,
    /// In a two-stage election, the random wait between the heartbeat timeout and the candidacy.
    ElectionDelay,
    /// The leader's heartbeat interval.
    Heartbeat,
}

impl VoteMark {
    /// Describes the vote for a server in this role.
    pub fn words(&self, role: Role) -> Text {
        match self.state {
            VoteState::Granted if role == Role::PreCandidate => ring::pre_vote_granted(self.from),
            VoteState::Denied if role == Role::PreCandidate => ring::pre_vote_denied(self.from),
            VoteState::Granted => ring::vote_granted(self.from),
            VoteState::Denied => ring::vote_denied(self.from),
            VoteState::Pending => ring::vote_pending(self.from),
            VoteState::Missing => ring::vote_missing(self.from),
        }
    }
}

/// How much of a server's log survived its crash, in entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogAfterCrash {
    pub kept: u64,
    pub had: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Membership {
    #[default]
    Voter,
    /// Receives the log but has no vote.
    Learner,
    /// The server was removed or was never added.
    NotAMember,
    /// The trace has not mentioned the server yet.
    Unknown,
}

impl Membership {
    pub fn of(server: NodeId, configuration: &Configuration) -> Membership {
        if configuration.is_voter(server) {
            Membership::Voter
        } else if configuration.contains(server) {
            Membership::Learner
        } else {
            Membership::NotAMember
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum DiskState {
    /// At least as fast as when the cluster started.
    #[default]
    Normal,
    Slow,
    /// No write becomes durable.
    Stalled,
    /// A write has failed, which has stopped the server.
    Failed,
}
