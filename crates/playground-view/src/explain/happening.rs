//! A *happening* is the one thing that a step of the simulation shows to someone who watches it: a crash, a vote, a
//! commit. A film's lines are made of happenings.
//!
//! The story has a line for each event, in the past tense. A happening differs in three ways. A step has at most one,
//! because a picture cannot show half a step. Like ones can be joined, as in "S1 and S2 crash" (`joining`). And it is
//! worded last, in the present tense (`words`). Free play tells some happenings by their `upshot`.
//! [`Narrator::happening`](super::story::Narrator::happening) finds them.

mod joining;
mod links;
mod upshot;
mod words;

use std::mem::discriminant;

use playground_model::{Actor, Layer, Layers, Target};
use playground_text::Text;
use raft_core::Rule;
use raft_sim::{Moment, Property};

pub use links::{LinkChange, LinkSetting, LinkValue};

#[derive(Clone, Debug, PartialEq)]
pub struct Happening {
    pub what: What,
    pub who: Vec<Actor>,
    /// The other party, such as the candidate that gets a vote.
    pub whom: Vec<Actor>,
    /// The names of the entries, requests or answers.
    pub things: Vec<Text>,
    /// Those of the deleted `things` whose retries have been committed.
    pub retried: Vec<Text>,
    /// The entries to point at.
    pub entries: Vec<Target>,
    /// A guarantee that the step violates, if `what` does not say so itself.
    pub violates: Option<Property>,
    /// The moment just after the step.
    pub moment: Moment,
    /// The ID of the message that arrives in the step, or that a command acts on.
    pub message: Option<u64>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum What {
    // The actions of a script or a user.
    Crashes,
    Stops,
    CrashesWhileWriting,
    FailsToWrite,
    LosesDisk,
    /// `things` names the entries that the crash has destroyed.
    Restarts,
    RestartsEmpty,
    RestartsWithoutVote,
    RestartsWithoutSnapshot,
    RestartsInOlderTerm(u64),
    Pauses,
    Resumes,
    DiskStalls,
    DiskResumes,
    ClockJumps {
        by_us: i64,
    },
    /// An administrator's request, such as "remove S3".
    IsAsked(Text),
    /// The request, and the reason if it has a short form.
    Refuses(Text, Option<Text>),
    Links(LinkChange),
    SetsLinks(LinkSetting),
    ClockDrifts {
        ppm: i64,
    },
    /// With the time that a write takes.
    DiskTakes(Text),
    WillFailToWrite,
    SwitchesOptions {
        on: bool,
    },
    SwitchesRules {
        on: bool,
    },
    /// With the new election timeout, if that is what changes.
    GetsSettings(Option<Text>),
    /// A setting for all links or all disks, with the story's words for it, which are in the present tense.
    Sets(Text),

    // Messages.
    /// A heartbeat or an acknowledgment is not notable, because another one will follow.
    IsDropped {
        is_notable: bool,
    },
    IsDelayed,
    IsDuplicated,
    AreLost,

    // Clients.
    Writes,
    /// The user's request has to wait for an earlier one.
    Queues,
    /// A whole routine write in one line.
    WritesAndCommits {
        /// Whether it includes the answer.
        confirms: bool,
    },
    /// The same, from the write's arrival at the leader.
    ReplicatesAndCommits {
        confirms: bool,
    },
    Reads {
        is_local: bool,
    },
    ConfirmsWrites,
    Answers(Answer),
    Redirects {
        leader: u64,
    },
    TurnsAway,
    RefusesDuringTransfer,
    Retries,
    /// `things` says what the client does not know.
    GivesUp,
    ChecksLeadership,
    HoldsRead,
    UsesLease,

    // Elections.
    Campaigns {
        term: u64,
        after: Prelude,
    },
    AsksForPreVotes,
    WaitsToCampaign {
        term: u64,
    },
    CannotCampaign,
    Votes {
        is_pre_vote: bool,
    },
    Denies(Denial),
    /// `votes` is `None` in joint consensus, which counts twice.
    Wins {
        term: u64,
        votes: Option<u64>,
    },
    GivesWay,
    /// A refused pre-vote tells its sender of a higher term.
    AdoptsTerm {
        term: u64,
    },
    /// `things` names the entries that it deletes in the same step.
    StepsDown {
        term: u64,
    },
    LosesQuorum,
    HearsHeartbeat,
    IgnoresOutsider,
    IgnoresOldMessage {
        term: u64,
    },

    // Replication.
    /// A leader appends a write.
    Replicates(Recipients),
    AppendsAgain,
    Appends(Load),
    Overwrites,
    RejectsOldLeader {
        term: u64,
    },
    /// The sender has since left the `term` of its message.
    RejectsLateMessage {
        term: u64,
    },
    RejectsGap {
        index: u64,
    },
    RejectsConflict {
        index: u64,
    },
    GoesBack {
        index: u64,
    },
    Commits(Load),
    CommitsWithNoOp {
        /// Whether an earlier leader had committed the writes, so that this one only learns of that.
        were_committed: bool,
    },
    /// A server has lost what it acknowledged, so no majority has the entries.
    CommitsLostCopy,
    HoldsCommit,
    Applies,

    // Members and snapshots.
    LeavesJoint,
    Resigns,
    LearnsRemoval,
    AbandonsTransfer,
    TakesSnapshot {
        /// `None` if several servers take snapshots that end at different entries.
        index: Option<u64>,
        is_ordered: bool,
    },
    SendsSnapshot,
    /// `things` names the entries that it discards.
    InstallsSnapshot {
        index: u64,
        steps_down: bool,
    },

    // Upshots.
    PreVotesKeepFailing,
    SplitsVote,
    CatchesUp {
        /// Whether the leader's snapshot covers some of the entries.
        from_kept_entries: bool,
    },
    SnapshotKeepsEntries,

    // Where a rule that is off makes a difference, and what comes of it.
    /// `things` names the entries that it deletes in the same step.
    Without(Rule, Deed),
    SecondLeader {
        term: u64,
    },
    WinsWithout,
    CommitsPastLeader,
    Violates(Property),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Right,
    /// The server has crashed while its answer was on the way.
    Late,
    /// A conditional write has had no effect.
    ConditionFailed,
    Stale,
    Wrong,
}

/// What comes before a server asks for votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Prelude {
    Timeout,
    FailedElection,
    Wait,
    PreVote,
    Transfer,
    /// There is nobody to ask.
    SoleVoter,
    /// Any of these, but the requests wait for a disk that is stalled.
    StalledDisk,
    /// Servers time out together, but not from the same role or term.
    Timeouts,
    /// Several terms without a winner. This and the next two are upshots.
    Failures,
    /// The same, and the server cannot reach a majority.
    FailuresOutOfReach,
    /// The same, without random timeouts.
    FailuresInStep,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Denial {
    LowerTerm,
    AlreadyVoted,
    /// The server is a candidate itself.
    Rival,
    LogBehind,
    /// The request names the last entry that was on the candidate's disk. The log in the picture is not behind.
    ReportBehind,
    /// The candidate has moved on, and the picture no longer shows why its request falls short.
    Late,
    LeaderAlive,
    /// The server is the leader itself.
    Leading,
    /// The server knows no leader, but one may still rely on it, as after a restart.
    Caution,
}

/// The followers to which a leader sends a new entry at once. It sends none to a follower whose log it is still
/// probing, or whose window is full.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Recipients {
    None,
    Some,
    All,
}

/// What some entries hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Load {
    Writes,
    Members,
    /// No-ops, retries, or the writes of automatic clients.
    Routine,
}

/// What a server does in the step in which a rule is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    Campaigns,
    Wins,
    Commits,
    Other,
}

/// How much a happening deserves a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// Worth a line only if nothing else happens.
    Routine,
    Detail,
    /// A stage of an election or a write.
    Stage,
    TurningPoint,
    /// An action, or the effect of a rule that is off.
    Essential,
}

impl What {
    pub fn weight(&self) -> Weight {
        use What::*;
        match self {
            Without(..) | SecondLeader { .. } | WinsWithout | CommitsPastLeader | Violates(_) => Weight::Essential,
            Answers(Answer::Stale | Answer::Wrong) | FailsToWrite | Resigns | CommitsLostCopy => Weight::Essential,
            Answers(Answer::Late) => Weight::Stage,
            // These often only set the stage.
            setting if setting.is_setting() || matches!(setting, GetsSettings(_)) => Weight::TurningPoint,
            action if action.is_action() => Weight::Essential,
            IsDropped { is_notable: true } | IsDelayed | IsDuplicated => Weight::TurningPoint,
            Wins { .. } | StepsDown { .. } | LosesQuorum | Overwrites | HoldsCommit => Weight::TurningPoint,
            Commits(Load::Writes | Load::Members) | CommitsWithNoOp { .. } | LeavesJoint => Weight::TurningPoint,
            Answers(_) | Denies(Denial::LogBehind | Denial::ReportBehind) => Weight::TurningPoint,
            Denies(Denial::LeaderAlive | Denial::Leading | Denial::Caution) => Weight::TurningPoint,
            InstallsSnapshot { .. } | LearnsRemoval | AbandonsTransfer | AdoptsTerm { .. } => Weight::TurningPoint,
            SplitsVote | CatchesUp { .. } => Weight::TurningPoint,
            Campaigns { .. } | AsksForPreVotes | WaitsToCampaign { .. } | CannotCampaign => Weight::Stage,
            PreVotesKeepFailing => Weight::Stage,
            Replicates(_) | ConfirmsWrites | Retries | SendsSnapshot | IgnoresOutsider => Weight::Stage,
            ChecksLeadership | HoldsRead | UsesLease => Weight::Stage,
            HearsHeartbeat | AreLost | IgnoresOldMessage { .. } | Denies(Denial::Rival) => Weight::Routine,
            Appends(Load::Routine) | Commits(Load::Routine) => Weight::Routine,
            _ => Weight::Detail,
        }
    }

    /// Whether a script or a user has done this. Faults of single messages are left out, because one instruction can
    /// cause any number of them.
    pub fn is_action(&self) -> bool {
        use What::*;
        self.changes_cluster()
            || self.is_setting()
            || matches!(
                self,
                ClockJumps { .. }
                    | IsAsked(_)
                    | Refuses(..)
                    | SwitchesOptions { .. }
                    | SwitchesRules { .. }
                    | GetsSettings(_)
                    | Writes
                    | Reads { .. }
                    | TakesSnapshot { is_ordered: true, .. }
                    | SnapshotKeepsEntries
                    | Queues
                    | GivesUp
            )
    }

    /// Whether this is an action that changes a server or a link in the picture.
    pub fn changes_cluster(&self) -> bool {
        use What::*;
        self.is_restart()
            || matches!(
                self,
                Crashes
                    | Stops
                    | CrashesWhileWriting
                    | LosesDisk
                    | Pauses
                    | Resumes
                    | DiskStalls
                    | DiskResumes
                    | Links(_)
            )
    }

    pub fn is_restart(&self) -> bool {
        use What::*;
        matches!(
            self,
            Restarts | RestartsEmpty | RestartsWithoutVote | RestartsWithoutSnapshot | RestartsInOlderTerm(_)
        )
    }

    /// Whether this sets up links, clocks or disks.
    fn is_setting(&self) -> bool {
        use What::*;
        matches!(
            self,
            SetsLinks(_) | ClockDrifts { .. } | DiskTakes(_) | WillFailToWrite | Sets(_)
        )
    }

    /// Whether this is the upshot that elections keep failing.
    pub fn is_repeated_failure(&self) -> bool {
        use Prelude::*;
        matches!(
            self,
            What::PreVotesKeepFailing
                | What::Campaigns {
                    after: Failures | FailuresOutOfReach | FailuresInStep,
                    ..
                }
        )
    }

    pub fn is_replication(&self) -> bool {
        matches!(self, What::Replicates(_))
    }

    pub fn commits_writes(&self) -> bool {
        matches!(self, What::Commits(Load::Writes) | What::CommitsWithNoOp { .. })
    }

    pub fn is_victory(&self) -> bool {
        use What::*;
        matches!(
            self,
            Wins { .. } | SecondLeader { .. } | WinsWithout | Without(_, Deed::Wins)
        )
    }

    /// Whether whatever was said about these servers before is now out of date.
    pub fn changes_state(&self) -> bool {
        use What::*;
        self.changes_cluster()
            || self.is_victory()
            || matches!(
                self,
                FailsToWrite
                    | Campaigns { .. }
                    | Without(_, Deed::Campaigns)
                    | AsksForPreVotes
                    | PreVotesKeepFailing
                    | WaitsToCampaign { .. }
                    | GivesWay
                    | StepsDown { .. }
                    | InstallsSnapshot { steps_down: true, .. }
                    | LosesQuorum
                    | Resigns
            )
    }

    /// Whether the thing to watch is a message that leaves, rather than one that arrives.
    pub fn is_about_sending(&self) -> bool {
        use What::*;
        let rejects = matches!(
            self,
            RejectsOldLeader { .. } | RejectsLateMessage { .. } | RejectsGap { .. } | RejectsConflict { .. }
        );
        let asks = matches!(
            self,
            Campaigns { .. } | Without(_, Deed::Campaigns) | AsksForPreVotes | PreVotesKeepFailing | ChecksLeadership
        );
        let is_request = matches!(self, Writes | Reads { .. } | Retries | IsAsked(_));
        rejects
            || asks
            || is_request
            || matches!(
                self,
                Votes { .. } | Denies(_) | Replicates(_) | GoesBack { .. } | SendsSnapshot | Without(_, Deed::Other)
            )
    }

    /// Whether both are of the same kind, whatever their terms and indexes are.
    pub fn is_like(&self, other: &What) -> bool {
        match (self, other) {
            (What::Campaigns { after, .. }, What::Campaigns { after: other, .. }) => after == other,
            (What::Appends(_) | What::Commits(_) | What::Denies(_) | What::Without(..), _) => self == other,
            _ => discriminant(self) == discriminant(other),
        }
    }
}

/// Whether a picture with these layers shows how a follower checks its log: by the entries' terms, or by its reply.
fn shows_log_checks(layers: Layers) -> bool {
    layers.has(Layer::Terms) || layers.has(Layer::Replies)
}

impl Happening {
    pub fn weight(&self) -> Weight {
        match self.violates {
            Some(_) => Weight::Essential,
            None => self.what.weight(),
        }
    }

    pub fn deletes_entries(&self) -> bool {
        use What::*;
        let may_delete = matches!(
            self.what,
            Overwrites | StepsDown { .. } | InstallsSnapshot { .. } | Without(..)
        );
        may_delete && !self.things.is_empty()
    }

    /// Whether a picture with these layers shows it. Messages do not count, because the log table has none.
    pub fn is_visible(&self, layers: Layers) -> bool {
        use What::*;
        let needed_layer = match self.what {
            RejectsGap { .. } | RejectsConflict { .. } if !shows_log_checks(layers) => return false,
            ref what if what.is_setting() || *what == AreLost => Some(Layer::Links),
            HearsHeartbeat => Some(Layer::Heartbeats),
            Votes { .. } | Denies(_) | IgnoresOutsider => Some(Layer::Elections),
            Commits(_) | CommitsWithNoOp { .. } | CommitsLostCopy | HoldsCommit => Some(Layer::Commits),
            _ => None,
        };
        self.actors().all(|actor| layers.shows_actor(actor)) && needed_layer.is_none_or(|layer| layers.has(layer))
    }

    pub fn shares_a_thing(&self, other: &Happening) -> bool {
        self.things.iter().any(|thing| other.things.contains(thing))
    }

    /// Everyone that its line names.
    pub fn actors(&self) -> impl Iterator<Item = Actor> {
        let linked = match &self.what {
            What::Links(links) => links.named_servers(),
            What::SetsLinks(setting) => setting.named_servers(),
            _ => Vec::new(),
        };
        let parties = self.who.iter().chain(&self.whom).copied();
        parties.chain(linked.into_iter().map(Actor::Server))
    }

    /// What its line points at.
    pub fn targets(&self) -> impl Iterator<Item = Target> {
        let actors = self.actors().filter_map(|actor| match actor {
            Actor::Server(server) => Some(Target::Server(server)),
            Actor::Client(client) => Some(Target::Client(client)),
            Actor::Operator | Actor::Cluster => None,
        });
        actors.chain(self.entries.iter().copied())
    }
}
