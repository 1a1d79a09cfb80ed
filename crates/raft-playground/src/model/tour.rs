//! What the user is to do next in the tour: no more than one click.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    Play,
    /// The user wanted to write while nobody led.
    PlayBeforeWriting,
    /// Time runs, and nothing is to be done.
    Watch,
    Write,
    /// To a leader that has been replaced and does not know it yet.
    WriteTo(u64),
    CrashLeader(u64),
    CrashAnother,
    Restart(u64),
    CutLeaderOff,
    Heal,
}

/// What the page points out in a step of the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The first candidate, which may lead meanwhile.
    Candidate,
    /// The empty entry with which the first leader begins its term.
    NoOp,
}
