//! Commands that change Raft's settings while the cluster runs. A server uses the common settings unless it has been
//! given its own. The *rules*, the parts of Raft that a user can switch off, are always the same on all servers.

use std::sync::Arc;

use raft_core::{NodeId, Rule, Settings};

use crate::{EventId, World};

impl World {
    pub(super) fn set_rule(&mut self, rule: Rule, on: bool) {
        let rules = if on {
            self.settings.rules.with(rule)
        } else {
            self.settings.rules.without(rule)
        };
        self.change_settings(&Settings {
            rules,
            ..(*self.settings).clone()
        });
    }

    /// Gives all servers these settings and discards their own. Invalid settings are ignored.
    pub(super) fn set_settings(&mut self, settings: &Settings) {
        if settings.check().is_ok() {
            self.servers.iter_mut().for_each(|server| server.settings = None);
            self.change_settings(settings);
        }
    }

    pub(super) fn set_server_settings(&mut self, server: NodeId, settings: &Arc<Settings>) {
        if let Some(pos) = self.position(server)
            && settings.check().is_ok()
        {
            self.servers[pos].settings = Some(settings.clone());
            self.apply_settings(pos);
        }
    }

    /// Changes the common settings. Servers that have their own keep them, except for the rules.
    fn change_settings(&mut self, settings: &Settings) {
        // With some rules off, nodes create messages and entries that correct Raft never would. Those remain after the
        // rule is switched back on, so the cluster stays marked as broken.
        let is_broken = !self.settings.rules.keep_messages_sound() || !settings.rules.keep_messages_sound();
        let rules = if is_broken {
            settings.rules.in_a_broken_cluster()
        } else {
            settings.rules
        };
        self.settings = Arc::new(Settings {
            rules,
            ..settings.clone()
        });
        for pos in 0..self.servers.len() {
            self.apply_settings(pos);
        }
    }

    /// Gives a running server its current settings.
    fn apply_settings(&mut self, pos: usize) {
        let settings = self.settings_at(pos);
        let server = &mut self.servers[pos];
        let now = server.clock.shows_at(self.now);
        if let Some(running) = &mut server.running {
            let changed = running.node.change_settings(now, settings);
            changed.expect("the settings have been checked");
            // The latest event is the command that changed the settings.
            let cause = EventId(self.events);
            self.update_timer(pos, cause);
        }
    }
}
