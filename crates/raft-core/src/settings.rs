//! The settings of a node.

use core::fmt;

use crate::Rules;

/// Declares each setting once, with its default, so that the documentation and the code cannot disagree.
macro_rules! settings {
    ($($(#[$doc:meta])* $name:ident: $type:ty = $default:expr,)*) => {
        /// A node's settings. All servers in a cluster should use the same ones.
        ///
        /// [`Settings::default`] is Raft as described in the paper, with no extensions. Real servers should start from
        /// [`Settings::production`].
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub struct Settings {
            $(
                $(#[$doc])*
                #[doc = ""]
                #[doc = concat!("Default: `", stringify!($default), "`.")]
                pub $name: $type,
            )*
        }

        impl Default for Settings {
            /// The paper's election timeouts of 150–300 ms (§9.3), and a heartbeat every 75 ms. All options are off and
            /// all rules are on.
            fn default() -> Settings {
                Settings { $($name: $default,)* }
            }
        }
    };
}

settings! {
    /// The minimum election timeout, in microseconds. It must be well above the time that it takes to send a message to
    /// all servers and receive their replies, including disk writes (§5.6).
    election_timeout_us_min: u64 = 150_000,

    /// The maximum election timeout, in microseconds. The wider the range, the rarer split votes are (§9.3).
    election_timeout_us_max: u64 = 300_000,

    /// How often a leader sends heartbeats, and a candidate repeats its requests to voters that have not answered, in
    /// microseconds. It must be below the minimum election timeout (§5.2).
    heartbeat_interval_us: u64 = 75_000,

    /// How a follower becomes a candidate.
    election_style: ElectionStyle = ElectionStyle::Standard,

    /// PreVote (dissertation, §9.6): before a server increments its term, it asks whether it could win the election.
    ///
    /// Without PreVote and CheckQuorum, a server that can send messages but cannot hear the leader deposes one leader
    /// after another. The others elect a new leader each time, so writes still commit.
    ///
    /// Use PreVote together with [`check_quorum`](Settings::check_quorum). PreVote alone can leave a cluster without a
    /// leader that can commit: if the only server that connects both sides of a broken network still hears from the old
    /// leader, it denies every pre-vote, and nothing replaces that leader.
    pre_vote: bool = false,

    /// CheckQuorum: a leader that does not hear from a majority for an election timeout steps down (dissertation,
    /// §6.2), and a server that hears from a leader ignores vote requests (dissertation, §4.2.3).
    ///
    /// Without CheckQuorum, a leader that can send heartbeats but receives nothing keeps its followers from starting an
    /// election, yet commits nothing. The cluster is stuck until someone restarts that leader.
    ///
    /// CheckQuorum looks at messages, not at disks. A leader remains in office as long as a majority answers it, even
    /// if stalled disks in that majority, its own included, keep it from committing. A host should stop a server whose
    /// disk has stalled.
    check_quorum: bool = false,

    /// Lease reads (dissertation, §6.4.1): a leader answers reads without asking a majority while it holds a lease. The
    /// value is the maximum drift of any server's clock, fast or slow, in parts per million. Requires `check_quorum`.
    lease_drift_ppm_max: Option<u64> = None,

    /// The maximum size of the entries in one AppendEntries, in bytes. A single larger entry is still sent.
    batch_bytes_max: u64 = 64 * 1024,

    /// How many AppendEntries with entries may be in flight to one follower before the leader waits for a reply.
    in_flight_max: usize = 16,

    /// The maximum size of uncommitted commands, in bytes. Beyond it the leader refuses proposals. It may exceed the
    /// limit by one command, so that small commands cannot starve a large one. When it compacts its log, it also keeps
    /// up to this many bytes for followers that are responsive but behind.
    uncommitted_bytes_max: u64 = 64 * 1024 * 1024,

    /// How many entries before a snapshot stay in the log, for followers that are only a little behind.
    compaction_keeps: u64 = 16,

    /// The size of a snapshot chunk, in bytes. The leader sends the next chunk when the follower has answered.
    snapshot_chunk_bytes: usize = 64 * 1024,

    /// Whether the leader announces a new commit index immediately, rather than with the next entries or heartbeat.
    /// Followers then apply entries sooner, at the cost of one extra message each, which needs no reply. A follower
    /// that still has to acknowledge entries gets it after its reply.
    announce_commit: bool = false,

    /// The rules that are switched on. Correct Raft needs all of them.
    rules: Rules = Rules::ALL,
}

/// How a follower becomes a candidate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ElectionStyle {
    /// As in the paper: after a random election timeout a follower increments its term and becomes a candidate (§5.2).
    #[default]
    Standard,
    /// As in many lectures: after a fixed heartbeat timeout a follower increments its term. Before becoming a
    /// candidate, it then waits for a random election delay, during which it may still vote for another server.
    ///
    /// Elections can take longer than in the paper: a server that cannot win, because it receives no messages or its
    /// log is behind, may be the first to campaign in several terms in a row. Writes then wait for seconds.
    TwoStage {
        /// The heartbeat timeout in microseconds, which is the same on all servers. The election delay is drawn from
        /// the election timeout's range, and a candidacy lasts for the maximum election timeout.
        heartbeat_timeout_us: u64,
    },
}

impl ElectionStyle {
    /// The two-stage election with a heartbeat timeout of 150 ms.
    pub const TWO_STAGE: ElectionStyle = ElectionStyle::TwoStage {
        heartbeat_timeout_us: 150_000,
    };
}

/// Why [`Settings::check`] rejects settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingsError {
    /// `election_timeout_us_min` is above `election_timeout_us_max`.
    EmptyElectionTimeout,
    /// `heartbeat_interval_us` is zero: the leader would send heartbeats without a pause.
    NoHeartbeatInterval,
    /// `heartbeat_interval_us` is not below `election_timeout_us_min`: followers would start elections even though the
    /// leader is healthy.
    HeartbeatTooSlow,
    /// `in_flight_max` is zero: the leader could not send any entries.
    NothingInFlight,
    /// `snapshot_chunk_bytes` is zero: a snapshot would never arrive.
    EmptyChunks,
    /// `heartbeat_interval_us` is not below the heartbeat timeout of the two-stage election.
    HeartbeatTimeoutTooShort,
    /// PreVote is combined with the two-stage election. PreVote keeps the term until the server can win, whereas the
    /// two-stage election increments it first.
    PreVoteInTwoStages,
    /// `lease_drift_ppm_max` is set without `check_quorum`, so voters could elect another leader during a lease.
    LeaseWithoutCheckQuorum,
    /// `lease_drift_ppm_max` is a million or more, which would allow a clock to stop.
    LeaseDrift,
}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::EmptyElectionTimeout => "the minimum election timeout exceeds the maximum",
            Self::NoHeartbeatInterval => "the heartbeat interval is zero",
            Self::HeartbeatTooSlow => "the heartbeat interval must be less than the minimum election timeout",
            Self::NothingInFlight => "the limit on messages in flight is zero",
            Self::EmptyChunks => "the snapshot chunk size is zero",
            Self::HeartbeatTimeoutTooShort => "the heartbeat interval must be less than the heartbeat timeout",
            Self::PreVoteInTwoStages => "PreVote cannot be combined with the two-stage election",
            Self::LeaseWithoutCheckQuorum => "lease reads need CheckQuorum, which is off",
            Self::LeaseDrift => "the clock drift allowed for lease reads must be less than 100%",
        })
    }
}

impl core::error::Error for SettingsError {}

impl Settings {
    /// Settings for servers in one data centre that write to disk before they answer. Use them as a starting point, and
    /// adjust them after measuring.
    ///
    /// ```
    /// use raft_core::Settings;
    ///
    /// let production = Settings {
    ///     // Ten times as long as a slow disk write and a busy network take together, so that only a crash causes an
    ///     // election. etcd and Consul also wait for a second. Servers further apart need ten round trips.
    ///     election_timeout_us_min: 1_000_000,
    ///     election_timeout_us_max: 2_000_000,
    ///     // A follower must miss six heartbeats in a row before it starts an election.
    ///     heartbeat_interval_us: 150_000,
    ///     // With both, a broken network cannot keep a connected majority from having a leader.
    ///     pre_vote: true,
    ///     check_quorum: true,
    ///     // A server that was restarted or busy for a few seconds catches up from the log, without a snapshot. The
    ///     // entries are kept in memory: keep fewer if they are large.
    ///     compaction_keeps: 10_000,
    ///     // A follower receives one chunk of a snapshot in each round trip.
    ///     snapshot_chunk_bytes: 1024 * 1024,
    ///     // Otherwise followers apply the last writes before a pause only with the next heartbeat.
    ///     announce_commit: true,
    ///     ..Settings::default()
    /// };
    /// assert_eq!(Settings::production(), production);
    /// ```
    ///
    /// To change one of them: `Settings { compaction_keeps: 1_000, ..Settings::production() }`.
    #[must_use]
    pub fn production() -> Settings {
        Settings {
            election_timeout_us_min: 1_000_000,
            election_timeout_us_max: 2_000_000,
            heartbeat_interval_us: 150_000,
            pre_vote: true,
            check_quorum: true,
            compaction_keeps: 10_000,
            snapshot_chunk_bytes: 1024 * 1024,
            announce_commit: true,
            ..Settings::default()
        }
    }

    /// Checks that a cluster can work with these settings.
    ///
    /// # Errors
    ///
    /// Returns the first problem found.
    pub fn check(&self) -> Result<(), SettingsError> {
        if self.election_timeout_us_min > self.election_timeout_us_max {
            return Err(SettingsError::EmptyElectionTimeout);
        }
        if self.heartbeat_interval_us == 0 {
            return Err(SettingsError::NoHeartbeatInterval);
        }
        if self.heartbeat_interval_us >= self.election_timeout_us_min {
            return Err(SettingsError::HeartbeatTooSlow);
        }
        if self.in_flight_max == 0 {
            return Err(SettingsError::NothingInFlight);
        }
        if self.snapshot_chunk_bytes == 0 {
            return Err(SettingsError::EmptyChunks);
        }
        if let ElectionStyle::TwoStage { heartbeat_timeout_us } = self.election_style {
            if self.heartbeat_interval_us >= heartbeat_timeout_us {
                return Err(SettingsError::HeartbeatTimeoutTooShort);
            }
            if self.pre_vote {
                return Err(SettingsError::PreVoteInTwoStages);
            }
        }
        match self.lease_drift_ppm_max {
            Some(_) if !self.check_quorum => Err(SettingsError::LeaseWithoutCheckQuorum),
            Some(1_000_000..) => Err(SettingsError::LeaseDrift),
            _ => Ok(()),
        }
    }

    /// How long a server withholds its vote after hearing from a leader, in microseconds by its own clock. This is the
    /// minimum election timeout, or the heartbeat timeout in the two-stage election.
    #[must_use]
    pub fn leader_stickiness_us(&self) -> u64 {
        match self.election_style {
            ElectionStyle::Standard => self.election_timeout_us_min,
            ElectionStyle::TwoStage { heartbeat_timeout_us } => heartbeat_timeout_us,
        }
    }

    /// How long a lease lasts by the leader's clock, in microseconds. The lease ends before any voter grants a vote,
    /// even if the leader's clock runs as slow as allowed and the voters' clocks run as fast as allowed. With 10%
    /// drift, for example, a timeout of 150 ms gives 150 × 0.9 / 1.1 ≈ 123 ms. `None` if lease reads are off.
    #[must_use]
    pub fn lease_us(&self) -> Option<u64> {
        let drift = u128::from(self.lease_drift_ppm_max?);
        let lease = u128::from(self.leader_stickiness_us()) * (1_000_000 - drift) / (1_000_000 + drift);
        u64::try_from(lease).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_settings_are_rejected() {
        let check = |change: fn(&mut Settings)| {
            let mut settings = Settings::default();
            change(&mut settings);
            settings.check()
        };
        assert_eq!(check(|_| ()), Ok(()));
        assert_eq!(Settings::production().check(), Ok(()));
        assert_eq!(
            check(|s| s.election_timeout_us_min = 400_000),
            Err(SettingsError::EmptyElectionTimeout)
        );
        assert_eq!(
            check(|s| s.heartbeat_interval_us = 0),
            Err(SettingsError::NoHeartbeatInterval)
        );
        assert_eq!(
            check(|s| s.heartbeat_interval_us = 150_000),
            Err(SettingsError::HeartbeatTooSlow)
        );
        assert_eq!(check(|s| s.in_flight_max = 0), Err(SettingsError::NothingInFlight));
        assert_eq!(check(|s| s.snapshot_chunk_bytes = 0), Err(SettingsError::EmptyChunks));
        assert_eq!(
            check(|s| s.election_style = ElectionStyle::TwoStage {
                heartbeat_timeout_us: 1
            }),
            Err(SettingsError::HeartbeatTimeoutTooShort)
        );
        assert_eq!(
            check(|s| (s.election_style, s.pre_vote) = (ElectionStyle::TWO_STAGE, true)),
            Err(SettingsError::PreVoteInTwoStages)
        );
        assert_eq!(
            check(|s| s.lease_drift_ppm_max = Some(0)),
            Err(SettingsError::LeaseWithoutCheckQuorum)
        );
        assert_eq!(
            check(|s| (s.lease_drift_ppm_max, s.check_quorum) = (Some(1_000_000), true)),
            Err(SettingsError::LeaseDrift)
        );
    }

    #[test]
    fn lease_ends_before_the_fastest_voter_may_vote() {
        let settings = Settings {
            check_quorum: true,
            lease_drift_ppm_max: Some(100_000),
            ..Settings::default()
        };
        let lease_us = settings.lease_us().unwrap();
        // The leader's clock runs at 0.9 times real time, and a voter's at 1.1 times.
        assert!(lease_us * 11 <= settings.leader_stickiness_us() * 9);
        assert_eq!(lease_us, 122_727);
        assert_eq!(Settings::default().lease_us(), None);
    }
}
