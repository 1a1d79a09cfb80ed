//! Everything that the user can do, as plain data for the session to handle.
//!
//! The *first steps* are the lesson for a new user.
//!
//! A change in the past starts a new *branch* of the history. A *trace* is another implementation's event log, which
//! can only be watched. The *failure table* has a row for each outage that a cluster with zones is tested against.

use std::rc::Rc;

use raft_core::ReadMode;
use raft_sim::{Command, DiskConfig, Zones};

use super::cluster::Switch;
use super::example::Example;
use super::exercise::ExerciseInput;
use super::network::{Dial, Preset};
use super::zones::{Outage, ZoneEdit, ZoneFault};
use super::{Selection, TimePanel};

/// Something that the user does. An action that is currently impossible is ignored.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Play,
    Pause,
    TogglePlay,
    /// Pauses at the next event.
    StepForward,
    /// Pauses at the previous event.
    StepBack,
    /// Moves the cursor to a time; a playing session keeps playing.
    SeekTo {
        /// Cluster time in microseconds.
        us: u64,
    },
    /// Pauses at a moment of the open example, even if the user has left its history.
    GoToMoment(raft_sim::Moment),
    /// Pauses at an event.
    GoToEvent {
        event: u64,
    },
    Slower,
    Faster,
    /// Sets a constant speed, clamped to between 10 times faster and 1000 times slower than real time.
    SetSlowdown {
        /// Real time per cluster time, in thousandths: 25 000 is 25 times slower than real time.
        milli: u64,
    },
    /// Lets the speed depend on what there is to see.
    SetPace {
        /// Scales the whole film: 25,000 is its normal pace, and 50,000 is half as fast.
        milli: u64,
    },
    /// Switches between the film's normal pace and the default constant speed.
    ToggleConstantSpeed,
    /// Plays the way to the current stop again.
    ReplayToStop,
    /// Plays the rest of the way to the next stop at once, if playback is on its way there.
    SkipToStop,
    /// Goes on to the next line, or from the last one to the caption. Without steppable lines, this is `NextStop`.
    NextLine,
    /// Goes back by a line, or else to the previous caption. From then on, playback waits after each line.
    PreviousLine,
    /// Goes to the end of the current step's line with this index, and waits there.
    GoToLine(usize),
    /// Like `Play`, but a film that waits for the reader after each line keeps doing so.
    Resume,
    Crash {
        server: u64,
    },
    Restart {
        server: u64,
    },
    /// Crashes a running server, or restarts a crashed one.
    Toggle {
        server: u64,
    },
    /// Sends a write from the user's client to the leader. While there is no leader, the client tries each server in
    /// turn.
    Write {
        key: Rc<str>,
        value: Rc<str>,
    },
    /// Writes [`Scene::next_write`](super::Scene::next_write).
    WriteNext,
    /// Like [`Action::WriteNext`], but pauses and shows the write stage by stage.
    WriteAndFollow,
    /// Reads [`Scene::next_read`](super::Scene::next_read) from the leader, using its lease if leases are on and
    /// ReadIndex otherwise.
    ReadNext,
    /// Reads a key of the user's choice.
    Read {
        key: Rc<str>,
        /// The server to ask first; `None` for the leader.
        server: Option<u64>,
        /// Whether the server answers from its own state, instead of as for [`Action::ReadNext`].
        is_local: bool,
    },
    /// Cuts the link between two servers in both directions, or heals it if either direction is already cut.
    ToggleLink {
        a: u64,
        b: u64,
    },
    Partition(Preset),
    /// Partitions the servers along a line across the ring. Links that are already cut stay cut.
    PartitionAlongLine {
        /// Which side of the line each server is on, in server order.
        sides: Rc<[bool]>,
    },
    /// Sets a network or disk parameter.
    SetDial {
        dial: Dial,
        /// The link to change, in both directions; `None` for all links.
        on: Option<(u64, u64)>,
        /// The slider's position (unrelated to an example's stops); see [`Dial::value`].
        stop: usize,
    },
    /// Sends a write from the user's client to this server, which may reject it.
    WriteTo {
        /// `None` for the leader.
        server: Option<u64>,
        key: Rc<str>,
        value: Rc<str>,
    },
    /// Sends [`Scene::next_write`](super::Scene::next_write) to this server.
    WriteNextTo {
        server: u64,
    },
    /// Sends a read of [`Scene::next_read`](super::Scene::next_read) to this server, which may reject it.
    ReadFrom {
        server: u64,
        mode: ReadMode,
    },
    /// Cuts all of a server's links, or heals them if they are all cut already.
    Isolate {
        server: u64,
    },
    /// Starts or ends a fault in the zone with this index.
    ToggleZone {
        zone: usize,
        fault: ZoneFault,
    },
    /// Sets how long a server's disk writes take; `None` stalls the disk.
    SetDisk {
        server: u64,
        disk: Option<DiskConfig>,
    },
    /// Switches an option of the running cluster on or off, unless `raft-core` rejects the resulting settings.
    ToggleSwitch(Switch),
    SwitchAllRulesOn,
    /// Starts or stops the crashes, partitions, repairs and writes that happen by themselves.
    ToggleRandomFaults,
    /// Starts a new cluster in which servers take snapshots automatically.
    SetSnapshotEvery {
        /// The number of entries between snapshots; 0 disables automatic snapshots.
        entries: u64,
    },
    /// Undoes the user's last change, even the start of a new cluster, and rewinds to the moment it was made. The
    /// undone history is kept as a branch.
    Undo,
    /// Reverts the last undo.
    Redo,
    /// Runs any other simulator command.
    Do(Command),
    /// Runs several commands as one change: either all of them run or none does.
    DoAll(Vec<Command>),
    /// Advances until the followed write makes progress, then pauses.
    NextStage,
    /// Selects something and shows its details. Selecting a message pauses playback; otherwise the message would arrive
    /// before the user could read about it.
    Select(Selection),
    /// Restores the previous selection, or clears the selection if there was none.
    Back,
    /// Marks the server that keyboard shortcuts act on, without showing its details.
    Mark {
        server: u64,
    },
    /// Selects what explains the state of a vote: the event that counted it, or the message that the candidate waits
    /// for.
    SelectVote {
        candidate: u64,
        voter: u64,
    },
    /// Pauses and selects the next message in flight, or the first one if no message is selected.
    NextMessage {
        /// Whether to select the previous message instead.
        back: bool,
    },
    /// Previews a delay while the user drags a message back toward its sender. The message is only really delayed by
    /// the [`Command::Delay`] that is sent when the user lets go.
    DragMessage {
        message: u64,
        /// The delay; 0 when the user lets go.
        by_us: u64,
    },
    /// Switches to the branch that was left longest ago. Repeating the action cycles through all branches.
    CycleBranches,
    /// Switches to the end of a branch, given by [`Branch::index`](super::branches::Branch::index).
    SwitchBranch(usize),
    TogglePanel(TimePanel),
    /// Selects the sequence diagram's message that was sent in this event.
    SelectArrow {
        event: u64,
        /// Whether to move the cursor to the message's flight and open its details. Closing the details moves the
        /// cursor back.
        has_details: bool,
    },
    /// Pauses and compares the current branch with this one; `None` ends the comparison.
    Compare(Option<usize>),
    /// Carries out the instruction in [`Scene::first_steps`](super::Scene::first_steps), and plays.
    TakeFirstStep,
    /// Ends the reader's experiment, and returns to where they left the first steps.
    ResumeFirstSteps,
    /// Pauses just before the network was last healed.
    RewindFirstSteps,
    /// Opens an example and runs to its first stop, or goes to a later one.
    OpenExample {
        example: Rc<Example>,
        stop: usize,
    },
    /// Shows the open example's answer to the question at this index, above the current caption and the last one.
    ShowAnswer(usize),
    /// Plays to the example's next stop, or jumps there if the example is already playing.
    NextStop,
    /// Goes to one of the example's stops, returning to the example's history if the user has left it.
    GoToStop(usize),
    /// Continues from here without the example's captions.
    LeaveExample,
    /// Returns to the example's history, and pauses at the line or caption that the user has left.
    ReturnToExample,
    /// Closes the example, or the run from the failure table, and returns to the reader's own cluster if there is one.
    CloseExample,
    /// Answers a question or asks for a hint.
    Reply(ExerciseInput),
    /// Shows and checks an attempt at the open puzzle, given as a recording's code.
    OpenProof(Rc<str>),
    /// The forward key of a presenter's remote: goes to an example's next stop, or else to the next event.
    Forward,
    /// The remote's backward key: goes to an example's previous stop, or else to the previous event.
    Backward,
    /// Shows another run of a trace.
    OpenRun(usize),
    /// Replaces the open example with its translation, which has just been loaded.
    TranslateExample(Rc<Example>),
    /// Starts a new cluster with another random seed.
    Reset {
        seed: u64,
    },
    /// Opens the run behind a row of the failure table.
    OpenOutage(Option<Outage>),
    /// Starts a new cluster with these zones. If there are none, the cluster keeps its current number of servers.
    SetZones(Zones),
    /// Starts a new cluster with a change to the current zones.
    EditZones(ZoneEdit),
    /// Starts a new cluster whose election timeouts range from `ms` to twice `ms`.
    SetElectionTimeout {
        ms: u64,
    },
    /// Starts a new cluster with this many servers and no zones.
    SetServers {
        /// From 1 to [`raft_sim::Config::SERVERS_MAX`].
        servers: u64,
    },
    /// Starts a new cluster with clients that write automatically.
    SetWritesPerSecond {
        /// The total for all clients, up to `WRITES_PER_SECOND_MAX`; 0 disables automatic writes.
        writes: u64,
    },
}

/// What an action changes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    /// Only the view. Some of these actions also play or pause, but only in order to show something.
    View,
    /// Whether time is running, or which moment is shown.
    Time,
    /// The cluster, from the current moment on.
    Cluster,
    /// Both the moment and the history that it belongs to.
    History,
    /// An example replaces the cluster.
    Example,
    /// A new cluster replaces the current one.
    NewCluster,
}

impl Action {
    pub fn set_speed(milli: u64, is_paced: bool) -> Action {
        if is_paced {
            Action::SetPace { milli }
        } else {
            Action::SetSlowdown { milli }
        }
    }

    /// Whether the action starts another simulation, which also replaces an open trace.
    pub fn replaces_cluster(&self) -> bool {
        matches!(self.scope(), Scope::Example | Scope::NewCluster)
    }

    /// Whether the action is a fault, a request or a change of settings, whose consequences take time.
    pub fn is_intervention(&self) -> bool {
        matches!(self.scope(), Scope::Cluster)
    }

    /// Whether the action plays, pauses or seeks.
    pub fn moves_time(&self) -> bool {
        !matches!(self.scope(), Scope::View | Scope::Cluster)
    }

    /// Whether the action changes the cluster or its history, or starts a new cluster. Readers who can only watch are
    /// denied these actions, but they can still open examples.
    pub fn changes_cluster(&self) -> bool {
        matches!(self.scope(), Scope::Cluster | Scope::History | Scope::NewCluster)
    }

    /// Lists every action, so that a new one does not compile until it declares its scope.
    fn scope(&self) -> Scope {
        match self {
            Action::Slower
            | Action::Faster
            | Action::SetSlowdown { .. }
            | Action::SetPace { .. }
            | Action::ToggleConstantSpeed
            | Action::NextStage
            | Action::Select(_)
            | Action::Back
            | Action::Mark { .. }
            | Action::SelectVote { .. }
            | Action::DragMessage { .. }
            | Action::TogglePanel(_)
            | Action::SelectArrow { has_details: false, .. }
            | Action::ShowAnswer(_)
            | Action::LeaveExample
            | Action::CloseExample
            | Action::Reply(ExerciseInput::Dismiss | ExerciseInput::ToggleQuestions | ExerciseInput::ShowHint)
            | Action::OpenRun(_)
            | Action::TranslateExample(_) => Scope::View,

            Action::Play
            | Action::Pause
            | Action::TogglePlay
            | Action::StepForward
            | Action::StepBack
            | Action::SeekTo { .. }
            | Action::GoToEvent { .. }
            | Action::SelectArrow { has_details: true, .. }
            | Action::GoToMoment(_)
            | Action::NextMessage { .. }
            | Action::Compare(_)
            | Action::NextStop
            | Action::ReplayToStop
            | Action::SkipToStop
            | Action::NextLine
            | Action::PreviousLine
            | Action::GoToLine(_)
            | Action::Resume
            | Action::GoToStop(_)
            | Action::ReturnToExample
            | Action::RewindFirstSteps
            | Action::Reply(ExerciseInput::Choose(_) | ExerciseInput::Predict(_))
            | Action::Forward
            | Action::Backward => Scope::Time,

            Action::Crash { .. }
            | Action::Restart { .. }
            | Action::Toggle { .. }
            | Action::Write { .. }
            | Action::WriteNext
            | Action::WriteAndFollow
            | Action::WriteTo { .. }
            | Action::WriteNextTo { .. }
            | Action::Read { .. }
            | Action::ReadNext
            | Action::ReadFrom { .. }
            | Action::ToggleLink { .. }
            | Action::Partition(_)
            | Action::PartitionAlongLine { .. }
            | Action::Isolate { .. }
            | Action::ToggleZone { .. }
            | Action::SetDial { .. }
            | Action::SetDisk { .. }
            | Action::ToggleSwitch(_)
            | Action::SwitchAllRulesOn
            | Action::Do(_)
            | Action::DoAll(_) => Scope::Cluster,

            Action::Undo
            | Action::Redo
            | Action::ToggleRandomFaults
            | Action::CycleBranches
            | Action::SwitchBranch(_)
            | Action::TakeFirstStep
            | Action::ResumeFirstSteps => Scope::History,

            Action::OpenExample { .. } | Action::OpenProof(_) | Action::OpenOutage(_) => Scope::Example,

            Action::Reset { .. }
            | Action::SetServers { .. }
            | Action::SetZones(_)
            | Action::EditZones(_)
            | Action::SetElectionTimeout { .. }
            | Action::SetWritesPerSecond { .. }
            | Action::SetSnapshotEvery { .. } => Scope::NewCluster,
        }
    }
}
