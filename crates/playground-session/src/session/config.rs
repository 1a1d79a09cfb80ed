//! The configuration of the next cluster. It inherits the current cluster's settings, except those that a closed
//! example left behind.

use playground_view::links::slowest_disk;
use playground_view::queries::disabled_rules;
use raft_core::{Rules, Settings};
use raft_sim::{Config, Timeline, Workload};

/// The maximum for the automatic workload, per second of cluster time. The cluster may answer fewer.
pub const WRITES_PER_SECOND_MAX: u64 = 1_000;
/// The maximum per client: a client waits for an answer before it writes again.
const WRITES_PER_SECOND_PER_CLIENT: u64 = 10;

/// The configuration with which the cluster started, but with its current settings, rules, network and disk speed.
/// It has no initial disks, because a new cluster starts empty.
pub(crate) fn current_config(timeline: &Timeline) -> Config {
    let world = timeline.world();
    Config {
        raft: Settings {
            rules: disabled_rules(world.rules()).fold(Rules::ALL, Rules::without),
            ..world.settings().clone()
        },
        network: world.network().all().clone(),
        disk: slowest_disk(world),
        former_leaders_answer: true,
        manual_retention: Config::default().manual_retention,
        initial_disks: Vec::new(),
        manual_timeouts: Vec::new(),
        ..timeline.recording().config.clone()
    }
}

/// Tells the settings that a closed example left behind from those that the user has chosen since.
#[derive(Debug)]
pub(crate) struct ClosedExample {
    /// What a new cluster would have got before the example was opened.
    before: Config,
    /// What the example left behind. Any difference from it is the user's choice.
    leftover: Config,
}

impl ClosedExample {
    pub(crate) fn new(before: Config, example: &Config, current: Config) -> ClosedExample {
        let leftover = Config {
            // Only a new cluster changes these, so if they differ from the example's, the user chose them.
            servers: example.servers,
            zones: example.zones.clone(),
            workload: example.workload.clone(),
            snapshot_every: example.snapshot_every,
            ..current
        };
        ClosedExample { before, leftover }
    }

    /// `current`, with everything that the example left behind reset to what it was before.
    pub(crate) fn next_config(&self, current: Config) -> Config {
        let ClosedExample { before, leftover } = self;
        // Compare the rules separately from the other Raft settings. Otherwise switching one rule off would make all of
        // the example's Raft settings, such as its election style, look like the user's choice.
        let rules = chosen_or_earlier(&current.raft.rules, &leftover.raft.rules, &before.raft.rules);
        let settings = Settings {
            rules: leftover.raft.rules,
            ..current.raft.clone()
        };
        let (servers, zones) = chosen_or_earlier(
            &(current.servers, &current.zones),
            &(leftover.servers, &leftover.zones),
            &(before.servers, &before.zones),
        );
        let config = Config {
            servers,
            zones: zones.clone(),
            raft: Settings {
                rules,
                ..chosen_or_earlier(&settings, &leftover.raft, &before.raft)
            },
            network: chosen_or_earlier(&current.network, &leftover.network, &before.network),
            disk: chosen_or_earlier(&current.disk, &leftover.disk, &before.disk),
            client_timeout_us: chosen_or_earlier(
                &current.client_timeout_us,
                &leftover.client_timeout_us,
                &before.client_timeout_us,
            ),
            workload: chosen_or_earlier(&current.workload, &leftover.workload, &before.workload),
            snapshot_every: chosen_or_earlier(
                &current.snapshot_every,
                &leftover.snapshot_every,
                &before.snapshot_every,
            ),
            ..current.clone()
        };
        // Old and new settings may be incompatible.
        if config.check().is_ok() { config } else { current }
    }
}

/// The current value, or the earlier one if the current value is just what an example left behind.
fn chosen_or_earlier<T: PartialEq + Clone>(current: &T, leftover: &T, before: &T) -> T {
    if current == leftover {
        before.clone()
    } else {
        current.clone()
    }
}

/// Makes the election timeout range from `ms` to twice as long.
pub(crate) fn set_election_timeout(config: &mut Config, ms: u64) {
    config.raft.election_timeout_us_min = ms.saturating_mul(1_000);
    config.raft.election_timeout_us_max = ms.saturating_mul(2_000);
}

/// A workload with as many clients as this rate needs. The last client ID stays free for the user.
pub(crate) fn workload(writes_per_second: u64) -> Option<Workload> {
    if writes_per_second == 0 {
        return None;
    }
    let clients = writes_per_second
        .div_ceil(WRITES_PER_SECOND_PER_CLIENT)
        .clamp(1, Config::CLIENTS_MAX - 1);
    Some(Workload {
        clients,
        ..Workload::puts(1_000_000 * clients / writes_per_second)
    })
}

#[cfg(test)]
mod tests {
    use playground_model::cluster::Switch;
    use playground_text::Lang;
    use playground_view::library;
    use raft_core::{ElectionStyle, Rule};
    use raft_sim::{Command, Config};

    use crate::session::{Action, Session};

    fn open(session: &mut Session, id: &str) {
        let example = library(Lang::En).find(id).unwrap();
        session.update(Action::OpenExample { example, stop: 0 });
    }

    fn server_count(session: &Session) -> usize {
        session.world().servers().len()
    }

    fn is_two_stage(session: &Session) -> bool {
        session.world().settings().election_style == ElectionStyle::TWO_STAGE
    }

    #[test]
    fn reset_restores_the_settings_from_before_an_example() {
        // Nobody has used this cluster, so closing an example does not return to it.
        let config = Config {
            servers: 7,
            ..Config::default()
        };
        let mut session = Session::with_config(config, 1);
        open(&mut session, "roles");
        open(&mut session, "two-stages");
        let hash = session.trace_hash();
        session.update(Action::CloseExample);
        assert_eq!(session.trace_hash(), hash, "closing an example keeps its cluster");
        assert_eq!(server_count(&session), 5);
        assert!(is_two_stage(&session));

        let rule = Rule::Majority;
        session.update(Action::Do(Command::SetRule { rule, on: false }));
        session.update(Action::Reset { seed: 2 });
        assert_eq!(server_count(&session), 7);
        assert!(!is_two_stage(&session));
        assert!(!session.world().rules().has(rule));
    }

    #[test]
    fn settings_chosen_after_an_example_are_kept() {
        let mut session = Session::new(1);
        open(&mut session, "roles");
        session.update(Action::CloseExample);
        session.update(Action::ToggleSwitch(Switch::TwoStage));
        session.update(Action::Reset { seed: 2 });
        assert_eq!(server_count(&session), 5);
        assert!(is_two_stage(&session));

        let mut session = Session::new(1);
        open(&mut session, "two-stages");
        session.update(Action::SetServers { servers: 3 });
        session.update(Action::CloseExample);
        session.update(Action::Reset { seed: 3 });
        assert_eq!(server_count(&session), 3);
        assert!(!is_two_stage(&session));
    }
}
