//! Settings that start a new cluster. The new cluster inherits all other settings, except those of a closed example.

use raft_core::{Rules, Settings};
use raft_sim::{Config, Timeline, Workload};

use super::Session;
use super::examples::{ActiveExample, ExampleState};
use crate::model::Selection;
use crate::view::links::slowest_disk;
use crate::view::queries::disabled_rules;

/// The maximum for the automatic workload, per second of cluster time. The cluster may answer fewer.
pub const WRITES_PER_SECOND_MAX: u64 = 1_000;
/// The maximum per client: a client waits for an answer before it writes again.
const WRITES_PER_SECOND_PER_CLIENT: u64 = 10;

/// After an example was closed: what a new cluster gets instead of the settings of the example.
#[derive(Debug)]
pub(super) struct ClosedExample {
    /// The configuration that a new cluster had before the example.
    before: Config,
    /// The configuration that the example left behind. Any difference from it is the user's choice.
    left: Config,
}

impl Session {
    pub(super) fn restart_with_seed(&mut self, seed: u64) {
        self.restart_cluster(self.config(), seed);
    }

    pub(super) fn restart_with(&mut self, change: impl FnOnce(&mut Config)) {
        let mut config = self.config();
        change(&mut config);
        self.restart_cluster(config, self.seed());
    }

    /// The configuration for a new cluster.
    pub(super) fn config(&self) -> Config {
        let now = self.current_config();
        let ExampleState::Closed(ClosedExample { before, left }) = &self.example else {
            return now;
        };
        let (mut changed, before) = (now.clone(), before.clone());
        // Switching a rule off must not carry the example's election style over to the new cluster.
        let rules = chosen_or_earlier(now.raft.rules, &left.raft.rules, before.raft.rules);
        changed.raft.rules = left.raft.rules;
        let (servers, zones) = chosen_or_earlier(
            (now.servers, changed.zones),
            &(left.servers, left.zones.clone()),
            (before.servers, before.zones),
        );
        let config = Config {
            servers,
            zones,
            raft: Settings {
                rules,
                ..chosen_or_earlier(changed.raft, &left.raft, before.raft)
            },
            network: chosen_or_earlier(changed.network, &left.network, before.network),
            disk: chosen_or_earlier(changed.disk, &left.disk, before.disk),
            client_timeout_us: chosen_or_earlier(
                now.client_timeout_us,
                &left.client_timeout_us,
                before.client_timeout_us,
            ),
            workload: chosen_or_earlier(changed.workload, &left.workload, before.workload),
            snapshot_every: chosen_or_earlier(now.snapshot_every, &left.snapshot_every, before.snapshot_every),
            ..now.clone()
        };
        // Old and new settings may be incompatible.
        if config.check().is_ok() { config } else { now }
    }

    /// After an example was closed: the cluster that the next one would be.
    pub(super) fn next_cluster(&self) -> Option<Timeline> {
        matches!(self.example, ExampleState::Closed(_)).then(|| Timeline::new(self.config(), self.seed()))
    }

    /// Closes the example. Its cluster keeps running.
    pub(super) fn close_example(&mut self) {
        let Some((before, config)) = self.example.open().map(ActiveExample::configs) else {
            return;
        };
        let left = Config {
            // Only a new cluster changes these, so if they differ from the example's, the user chose them.
            servers: config.servers,
            zones: config.zones,
            workload: config.workload,
            snapshot_every: config.snapshot_every,
            ..self.current_config()
        };
        self.example = ExampleState::Closed(ClosedExample { before, left });
    }

    /// The configuration with which the cluster started, but with its current settings, rules, network and disk speed.
    /// It has no initial disks, because a new cluster starts empty.
    fn current_config(&self) -> Config {
        Config {
            raft: Settings {
                rules: disabled_rules(self.world().rules()).fold(Rules::ALL, Rules::without),
                ..self.world().settings().clone()
            },
            network: self.world().network().all().clone(),
            disk: slowest_disk(self.world()),
            former_leaders_answer: true,
            manual_retention: Config::default().manual_retention,
            initial_disks: Vec::new(),
            ..self.timeline.recording().config.clone()
        }
    }

    pub(super) fn restart_cluster(&mut self, config: Config, seed: u64) {
        if config.check().is_err() {
            return;
        }
        let old = self.start_cluster(config, seed);
        self.playback = old.playback;
        self.playback.drop_remainder();
        self.selected.server = old.selected.server.filter(|&server| self.exists(server));
        if old.selected.current == Selection::Failures {
            self.select(Selection::Failures);
        }
        self.example = old.example.if_open();
        self.undo_stack.replace_cluster(old.timeline, old.first_steps);
    }

    /// Starts a new cluster, and carries over the state that outlives a cluster. Returns the rest of the old session.
    pub(super) fn start_cluster(&mut self, config: Config, seed: u64) -> Session {
        let mut old = std::mem::replace(self, Session::with_config(config, seed));
        self.time_view.panel = old.time_view.panel;
        self.questions = old.questions.carried_over();
        std::mem::swap(&mut self.stop_condition, &mut old.stop_condition);
        std::mem::swap(&mut self.undo_stack, &mut old.undo_stack);
        old
    }
}

/// The current value, or the earlier one if the current value is just what an example left behind.
fn chosen_or_earlier<T: PartialEq>(now: T, left: &T, before: T) -> T {
    if now == *left { before } else { now }
}

pub(super) fn set_election_timeout(config: &mut Config, ms: u64) {
    config.raft.election_timeout_us_min = ms.saturating_mul(1_000);
    config.raft.election_timeout_us_max = ms.saturating_mul(2_000);
}

/// As many clients as this rate needs. The last client number stays free for the user's own client.
pub(super) fn workload(writes_per_second: u64) -> Option<Workload> {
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
    use raft_core::Rule;

    use playground_text::Lang;
    use raft_core::ElectionStyle;
    use raft_sim::Command;

    use super::*;
    use crate::model::cluster::Switch;
    use crate::session::Action;
    use crate::view::library;

    fn open(session: &mut Session, id: &str) {
        let example = library(Lang::En).find(id).unwrap();
        session.update(Action::OpenExample { example, stop: 0 });
    }

    /// The cluster's size, and whether it uses two-stage elections.
    fn shape(session: &Session) -> (usize, bool) {
        let is_two_stage = session.world().settings().election_style == ElectionStyle::TWO_STAGE;
        (session.world().servers().len(), is_two_stage)
    }

    #[test]
    fn reset_restores_the_settings_from_before_an_example() {
        let mut session = Session::new(1);
        session.update(Action::SetServers { servers: 7 });
        open(&mut session, "roles");
        open(&mut session, "two-stages");
        let hash = session.trace_hash();
        session.update(Action::CloseExample);
        assert_eq!(
            (shape(&session), session.trace_hash()),
            ((5, true), hash),
            "closing an example keeps its cluster"
        );
        let (rule, on) = (Rule::Majority, false);
        session.update(Action::Do(Command::SetRule { rule, on }));
        session.update(Action::Reset { seed: 2 });
        assert_eq!(shape(&session), (7, false));
        assert!(!session.world().rules().has(rule));
    }

    #[test]
    fn settings_chosen_after_an_example_are_kept() {
        let mut session = Session::new(1);
        open(&mut session, "roles");
        session.update(Action::CloseExample);
        session.update(Action::ToggleSwitch(Switch::TwoStage));
        session.update(Action::Reset { seed: 2 });
        assert_eq!(shape(&session), (5, true));
        open(&mut session, "two-stages");
        session.update(Action::SetServers { servers: 3 });
        session.update(Action::CloseExample);
        session.update(Action::Reset { seed: 3 });
        assert_eq!(shape(&session), (3, true));
    }
}
