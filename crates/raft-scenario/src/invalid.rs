//! Turns the simulator's and the core's configuration errors into translatable messages. Those two crates know nothing
//! about the user's language.

use playground_text::{Text, invalid, zones};
use raft_core::SettingsError;
use raft_sim::{Config, ConfigError, InitialDisk, InitialDiskError, InitialDiskProblem as Problem, Zones, ZonesError};

pub(crate) fn describe_config_error(error: ConfigError) -> Text {
    match error {
        ConfigError::Servers(given) => invalid::servers(Config::SERVERS_MAX, given),
        ConfigError::Raft(error) => describe_settings_error(error),
        ConfigError::EmptyLatency => invalid::latency(),
        ConfigError::Ppm(given) => invalid::share_of_messages(given, Config::PPM_MAX),
        ConfigError::EmptyWriteTime => invalid::write_time(),
        ConfigError::NoClientInterval => invalid::client_interval(),
        ConfigError::Clients(given) => invalid::clients(Config::CLIENTS_MAX, given),
        ConfigError::Keys(given) => invalid::keys(given),
        ConfigError::Percent(percent) => invalid::share_of_requests(percent),
        ConfigError::NoLeases => invalid::no_leases(),
        ConfigError::EmptySnapshots => invalid::snapshot_interval(),
        ConfigError::InitialDisk(error) => describe_disk_error(error),
        ConfigError::Zones(error) => describe_zones_error(error),
    }
}

pub(crate) fn describe_settings_error(error: SettingsError) -> Text {
    match error {
        SettingsError::EmptyElectionTimeout => invalid::election_timeout(),
        SettingsError::NoHeartbeatInterval => invalid::no_heartbeat_interval(),
        SettingsError::HeartbeatTooSlow => invalid::slow_heartbeat(),
        SettingsError::NothingInFlight => invalid::nothing_in_flight(),
        SettingsError::EmptyChunks => invalid::empty_chunks(),
        SettingsError::HeartbeatTimeoutTooShort => invalid::heartbeat_timeout(),
        SettingsError::PreVoteInTwoStages => invalid::pre_vote_in_two_stages(),
        SettingsError::LeaseWithoutCheckQuorum => invalid::lease_without_check_quorum(),
        SettingsError::LeaseDrift => invalid::lease_drift(),
    }
}

/// What is wrong with a layout of zones, whether it comes from a scenario or from the page's zone editor.
pub fn describe_zones_error(error: ZonesError) -> Text {
    match error {
        ZonesError::Count => zones::bad_count(Zones::ZONES_MAX as u64),
        ZonesError::Name { nth } => zones::bad_name(nth, Zones::NAME_CHARS_MAX as u64),
        ZonesError::Size { nth } => zones::bad_size(nth),
        ZonesError::Witness => zones::no_witnesses(),
        ZonesError::Total => zones::bad_total(Config::SERVERS_MAX),
        ZonesError::RoundTrips { pairs: 0 } => zones::no_round_trips(),
        ZonesError::RoundTrips { pairs } => zones::bad_round_trips(pairs),
        ZonesError::OtherServers => invalid::zones_and_servers(),
        ZonesError::LearnersWithInitialDisks => invalid::learners_with_logs(),
    }
}

fn describe_disk_error(error: InitialDiskError) -> Text {
    let server = error.server.0;
    match error.problem {
        Problem::UnknownServer { servers } => invalid::unknown_server(server, servers),
        Problem::RepeatedServer => invalid::repeated_server(server),
        Problem::LogTooLong { entries } => {
            invalid::log_too_long(server, entries as u64, InitialDisk::ENTRIES_MAX as u64)
        }
        Problem::EntryInTermZero { index } => invalid::entry_in_term_zero(server, index.0),
        Problem::TermsDecrease { entry, previous } => {
            invalid::terms_decrease(server, entry.index.0, entry.term.0, previous.0)
        }
        Problem::TermBehindLog { term, last } => invalid::term_behind_log(server, term.0, last.index.0, last.term.0),
        Problem::TermTooHigh { term } => invalid::term_too_high(server, term.0, InitialDisk::TERM_MAX.0),
        Problem::UnknownCandidate { candidate, servers } => invalid::unknown_candidate(server, candidate.0, servers),
        Problem::VoteInTermZero => invalid::vote_in_term_zero(server),
        Problem::LogsDoNotMatch { other, entry } => {
            invalid::logs_do_not_match(server, other.0, entry.index.0, entry.term.0)
        }
        Problem::CommandsDiffer { other, entry } => {
            invalid::commands_differ(server, other.0, entry.index.0, entry.term.0)
        }
        Problem::TermStartsTwice {
            term,
            index,
            other,
            other_index,
        } => invalid::term_starts_twice(term.0, server, index.0, other.0, other_index.0),
        Problem::TermNotReached { term, reached, needed } => {
            invalid::term_not_reached(server, term.0, needed as u64, reached as u64)
        }
        Problem::LeaderBehind { term, voter, entry } => {
            invalid::leader_behind(server, term.0, entry.index.0, entry.term.0, voter.0)
        }
        Problem::VotesContradict { term, candidate } => invalid::votes_contradict(server, candidate.0, term.0),
    }
}
