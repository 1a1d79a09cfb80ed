//! The settings of a node.

use core::fmt;

use crate::Rules;

/// Declares each setting once, with its default, so that the documentation and the code cannot disagree.
macro_rules! settings {
    ($($(#[$doc:meta])* $name:ident: $type:ty = $default:expr,)*) => {
        /// The settings of a node. All servers of a cluster should have the same.
        ///
        /// [`Settings::default`] is Raft as in the paper, without options. Real servers start from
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
            /// The paper's election timeouts of 150–300 ms (§9.3), and a heartbeat every 75 ms. No options, all rules.
            fn default() -> Settings {
                Settings { $($name: $default,)* }
            }
        }
    };
}

settings! {
    /// The shortest election timeout, in microseconds. It must be well above the time in which a message reaches all
    /// servers and their replies return, including disk writes (§5.6).
    election_timeout_us_min: u64 = 150_000,

    /// The longest election timeout, in microseconds. The wider the range, the rarer are split votes (§9.3).
    election_timeout_us_max: u64 = 300_000,

    /// How often a leader sends heartbeats, and a candidate repeats its requests to voters that have not answered, in
    /// microseconds. It must be below the shortest election timeout (§5.2).
    heartbeat_interval_us: u64 = 75_000,

    /// How a follower becomes a candidate.
    election_style: ElectionStyle = ElectionStyle::Standard,

    /// PreVote (dissertation, §9.6): before a server increments its term, it asks whether it could win the election.
    ///
    /// Without PreVote and CheckQuorum, a server whose own messages arrive, but that does not hear from the leader,
    /// deposes leaders again and again. The others elect a new leader each time, and writes commit.
    ///
    /// Use PreVote together with [`check_quorum`](Settings::check_quorum). PreVote alone can leave a cluster without a
    /// leader that commits: if the only server that connects both sides of a broken network still hears from the old
    /// leader, it denies every pre-vote, and nothing replaces that leader.
    pre_vote: bool = false,

    /// CheckQuorum: a leader that does not hear from a majority for an election timeout steps down (dissertation,
    /// §6.2), and a server that hears from a leader ignores vote requests (dissertation, §4.2.3).
    ///
    /// Without CheckQuorum, a leader that receives no messages, but whose heartbeats arrive, keeps its followers from
    /// starting an election and commits nothing. The cluster is stuck until somebody restarts that leader.
    ///
    /// CheckQuorum looks at messages, not at disks. A leader stays as long as a majority answers it, even if stalled disks
    /// in that majority, its own included, keep it from committing. A host should stop a server whose disk has stalled.
    check_quorum: bool = false,

    /// Lease reads (dissertation, §6.4.1): a leader answers reads without asking a majority while it holds a lease. The
    /// value is the greatest drift of any server's clock, fast or slow, in parts per million. Needs `check_quorum`.
    lease_drift_ppm_max: Option<u64> = None,

    /// The maximum size of the entries in one AppendEntries, in bytes. A single larger entry is still sent.
    batch_bytes_max: u64 = 64 * 1024,

    /// How many AppendEntries with entries may be in flight to one follower before the leader waits for a reply.
    in_flight_max: usize = 16,

    /// The maximum size of uncommitted commands, in bytes. Beyond it the leader refuses proposals. It may exceed the limit
    /// by one command, so that small commands cannot starve a large one. When it compacts its log, it also keeps as much for
    /// followers that answer but are behind.
    uncommitted_bytes_max: u64 = 64 * 1024 * 1024,

    /// How many entries before a snapshot stay in the log, for followers that are only a little behind.
    compaction_keeps: u64 = 16,

    /// The size of a snapshot chunk, in bytes. The leader sends the next chunk when the follower has answered.
    snapshot_chunk_bytes: usize = 64 * 1024,

    /// Whether the leader announces a new commit index at once, instead of with the next entries or heartbeat.
    /// Followers then apply entries sooner, at the cost of one more message to each, which needs no reply. A follower
    /// that still has to acknowledge entries gets it after its reply.
    announce_commit: bool = false,

    /// The rules in force. With all of them this is Raft.
    rules: Rules = Rules::ALL,
}

/// How a follower becomes a candidate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ElectionStyle {
    /// As in the paper: after a random election timeout a follower increments its term and becomes a candidate (§5.2).
    #[default]
    Standard,
    /// As in many lectures: after a fixed heartbeat timeout a follower increments its term. Then it waits a random
    /// election delay, in which it may still vote for another server, before it becomes a candidate.
    ///
    /// Elections can take longer than in the paper: a server that cannot win, because it receives no messages or its
    /// log is behind, may be the first to campaign in several terms in a row. Writes then wait for seconds.
    TwoStage {
        /// The heartbeat timeout, in microseconds, equal on all servers. The election delay is drawn from the range of
        /// the election timeout. A candidacy lasts for the longest election timeout.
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
    /// `heartbeat_interval_us` is not below `election_timeout_us_min`: followers would start elections although the
    /// leader works.
    HeartbeatTooSlow,
    /// `in_flight_max` is zero: the leader could send no entries.
    NothingInFlight,
    /// `snapshot_chunk_bytes` is zero: a snapshot would never arrive.
    EmptyChunks,
    /// `heartbeat_interval_us` is not below the heartbeat timeout of the two-stage election.
    HeartbeatTimeoutTooShort,
    /// PreVote with the two-stage election: PreVote keeps the term until the server can win, but the two-stage election
    /// increments it first.
    PreVoteInTwoStages,
    /// `lease_drift_ppm_max` without `check_quorum`: voters could elect another leader during a lease.
    LeaseWithoutCheckQuorum,
    /// `lease_drift_ppm_max` is a million or more: such a clock may stand still.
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
    /// Settings for servers in one data centre that write to disk before they answer. Measure, then adjust them.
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
    /// The first problem found.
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

    /// How long a server that has heard from a leader grants no vote, by its own clock, in microseconds: the minimum
    /// election timeout, or the heartbeat timeout of the two-stage election.
    #[must_use]
    pub fn leader_stickiness_us(&self) -> u64 {
        match self.election_style {
            ElectionStyle::Standard => self.election_timeout_us_min,
            ElectionStyle::TwoStage { heartbeat_timeout_us } => heartbeat_timeout_us,
        }
    }

    /// The same as [`leader_stickiness_us`](Settings::leader_stickiness_us).
    #[deprecated(note = "use `leader_stickiness_us`")]
    #[must_use]
    pub fn patience_us(&self) -> u64 {
        self.leader_stickiness_us()
    }

    /// How long a lease lasts by the leader's clock, in microseconds. Even if the leader's clock is as slow and the
    /// voters' clocks are as fast as allowed, the lease ends before any of them grants a vote.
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
        // Real time: the leader's clock at 0.9 of it, a voter's at 1.1.
        assert!(lease_us * 11 <= settings.leader_stickiness_us() * 9);
        assert_eq!(lease_us, 122_727);
        assert_eq!(Settings::default().lease_us(), None);
    }
}
