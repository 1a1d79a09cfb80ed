//! The language of the test scripts in `tests/transcripts`. Each variant is a command, written in snake case. A field
//! marked `key` is written as `name=value`, and the others are positional.

/// The commands. A server is named by its number.
#[derive(goldenscript::Command)]
pub(crate) enum Command {
    /// `cluster 3`: three servers with empty disks. Each waits exactly 150 ms for a leader, unless `election` says
    /// otherwise (`election=150-300`): clocks move only when the script says so, so random times would show nothing.
    ///
    /// - `members={1,2+3}` makes servers 1 and 2 voters, and server 3 a learner.
    /// - `without=majority` switches that rule off.
    /// - `lease=100000` enables leases, assuming that clocks drift by at most 100,000 parts per million.
    /// - `rounds=true` prints each message's round number.
    Cluster {
        size: u64,
        #[arg(key)]
        election: Option<String>,
        #[arg(key)]
        batch_bytes: Option<u64>,
        #[arg(key)]
        in_flight: Option<usize>,
        #[arg(key, optional)]
        announce_commit: bool,
        #[arg(key)]
        members: Option<String>,
        #[arg(key, optional)]
        pre_vote: bool,
        #[arg(key, optional)]
        check_quorum: bool,
        #[arg(key, optional)]
        two_stage: bool,
        #[arg(key)]
        lease: Option<u64>,
        /// The maximum size of uncommitted commands, in bytes.
        #[arg(key)]
        uncommitted_bytes: Option<u64>,
        /// How many entries stay when a server compacts its log.
        #[arg(key)]
        keeps: Option<u64>,
        #[arg(key)]
        chunk_bytes: Option<usize>,
        #[arg(key)]
        without: Option<String>,
        #[arg(key, optional)]
        rounds: bool,
    },
    /// `disk 1 term=3 vote=2 log="1 1:a 2"`: the server starts with this disk.
    Disk {
        server: u64,
        #[arg(key)]
        term: u64,
        #[arg(key)]
        vote: Option<u64>,
        #[arg(key, optional)]
        log: String,
        /// `snapshot=3@1`: a snapshot up to this entry, with these `members` and this `data`.
        #[arg(key)]
        snapshot: Option<String>,
        #[arg(key)]
        members: Option<String>,
        #[arg(key, optional)]
        data: String,
    },
    /// `join 4`: starts a new or crashed server with an empty disk, so it knows no members.
    Join { server: u64 },
    /// Moves the server's clock to the deadline of its election timer.
    Timeout { server: u64 },
    /// Moves the leader's clock to its next heartbeat.
    Heartbeat { server: u64 },
    /// Moves the candidate's clock to the time when it repeats its requests.
    AskAgain { server: u64 },
    /// `wait 1 ms=20`: moves the server's clock.
    Wait {
        server: u64,
        #[arg(key)]
        ms: u64,
    },
    /// `persist 1`: makes the server's writes durable; `writes=1`: only the oldest one.
    Persist {
        server: u64,
        #[arg(key)]
        writes: Option<usize>,
    },
    /// `deliver from=1 to=2`: delivers messages; `only=2`: the second of those that match.
    Deliver {
        #[arg(key)]
        from: Option<u64>,
        #[arg(key)]
        to: Option<u64>,
        #[arg(key)]
        only: Option<usize>,
    },
    /// Drops messages, selected as in `deliver`.
    Drop {
        #[arg(key)]
        from: Option<u64>,
        #[arg(key)]
        to: Option<u64>,
        #[arg(key)]
        only: Option<usize>,
    },
    /// Duplicates messages, selected as in `deliver`.
    Duplicate {
        #[arg(key)]
        from: Option<u64>,
        #[arg(key)]
        to: Option<u64>,
        #[arg(key)]
        only: Option<usize>,
    },
    /// `propose 1 x=3`: a client proposes this command to the server; several commands are proposed one after another.
    Propose {
        server: u64,
        #[arg(key, many)]
        assignments: Vec<(String, String)>,
    },
    /// `read 1 id=7`: a client wants to read; also with `mode=lease` or `mode=local`.
    Read {
        server: u64,
        #[arg(key)]
        id: u64,
        #[arg(key, optional)]
        mode: String,
    },
    /// `add 1 4`: asks server 1 to make server 4 a voter.
    Add { server: u64, member: u64 },
    /// `add_learner 1 4`: asks server 1 to make server 4 a learner.
    AddLearner { server: u64, member: u64 },
    /// `remove 1 4`: asks server 1 to remove server 4.
    Remove { server: u64, member: u64 },
    /// `replace 1 members={1,2,4}`: asks server 1 to change to these members by joint consensus.
    Replace {
        server: u64,
        #[arg(key)]
        members: String,
    },
    /// `transfer 1 to=2`: asks server 1 to transfer its leadership to server 2.
    Transfer {
        server: u64,
        #[arg(key)]
        to: u64,
    },
    /// `compact 1 index=3 data=abc`: the host has written a snapshot `abc` of the state machine after entry 3.
    Compact {
        server: u64,
        #[arg(key)]
        index: u64,
        #[arg(key, optional)]
        data: String,
    },
    /// `crash 1`: the server loses everything that is not durable; `writes=1`: except the oldest pending write.
    Crash {
        server: u64,
        #[arg(key, optional)]
        writes: usize,
    },
    /// Restarts the server from its disk.
    Restart { server: u64 },
    /// Makes writes durable and delivers messages until there are none; `stabilize 1 2`: only for these servers.
    Stabilize(#[arg(optional)] Vec<u64>),
    /// Shows the state of all servers; `status 1`: only of this one.
    Status(#[arg(optional)] Vec<u64>),
    /// Shows the messages in flight.
    Network,
    /// `message granted from=2 to=1 term=1`: delivers a message that no server has sent. With `at=3` it arrives at a
    /// server that it is not addressed to.
    Message {
        kind: String,
        #[arg(key)]
        from: u64,
        #[arg(key)]
        to: u64,
        #[arg(key)]
        at: Option<u64>,
        #[arg(key)]
        term: u64,
        /// The last entry in the candidate's log, or in the snapshot.
        #[arg(key)]
        last: Option<String>,
        /// The entry before the new ones.
        #[arg(key)]
        prev: Option<String>,
        #[arg(key)]
        entries: Option<String>,
        #[arg(key)]
        commit: Option<u64>,
        #[arg(key = "match")]
        matched: Option<u64>,
        /// The entry up to which the logs may match.
        #[arg(key)]
        hint: Option<String>,
        #[arg(key)]
        round: Option<u64>,
        /// Whether the leader started the election with TimeoutNow.
        #[arg(key, optional)]
        transfer: bool,
        /// The term of the pre-vote.
        #[arg(key)]
        next_term: Option<u64>,
        /// The configuration in the snapshot.
        #[arg(key)]
        members: Option<String>,
        #[arg(key)]
        offset: Option<u64>,
        #[arg(key, optional)]
        data: String,
        #[arg(key, optional)]
        done: bool,
    },
}
