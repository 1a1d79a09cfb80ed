//! Keeps the page's address (its URL) in sync with the cluster's seed and options, or with the open example.
//!
//! The element's script writes the address. This module remembers what it has reported to the script, so that it only
//! needs to report changes.

use std::cell::Cell;

use raft_playground::model::example::TOUR;
use raft_playground::session::Session;

use super::App;
use super::element_script::ElementScript;
use crate::page::options::Options;

/// The values currently in the address.
pub(super) struct Address {
    pub(super) seed: String,
    pub(super) options: Vec<(&'static str, String)>,
    /// The open example and its step.
    pub(super) example: String,
    /// Whether a recording's own seed and options have replaced those in the address.
    pub(super) is_overridden: Cell<bool>,
}

impl Address {
    pub(super) fn new(session: &Session, options: &Options) -> Address {
        Address {
            seed: session.seed().to_string(),
            options: session.options(),
            example: String::new(),
            is_overridden: options.state.is_some().into(),
        }
    }
}

impl App {
    /// Writes the seed and the cluster's options to the address, so that a reload restores them. An example defines its
    /// own cluster, so its link omits them. `has_changed` is true if the cluster no longer matches a linked recording.
    pub(super) fn sync_options_to_address(&mut self, script: &ElementScript, has_changed: bool) {
        if has_changed {
            script.report_setting("state", "");
        }

        // Without the linked recording, the seed and options apply again. If it overrode them, rewrite them all.
        let writes_all = if has_changed {
            self.address.is_overridden.take()
        } else {
            false
        };
        let session = self.session.get_mut();
        let mut seed = session.seed().to_string();
        let mut options = session.options();
        if session.shows_example() {
            seed.clear();
            options.iter_mut().for_each(|(_, value)| value.clear());
        }

        if writes_all || seed != self.address.seed {
            script.report_setting("seed", &seed);
        }
        for (new, old) in options.iter().zip(&self.address.options) {
            if writes_all || new != old {
                let (name, value) = new;
                script.report_setting(name, value);
            }
        }
        self.address.seed = seed;
        self.address.options = options;
    }

    /// The open example and the position in it, in link syntax. Empty if the cluster is no longer the example's.
    pub(super) fn example_address(&self) -> String {
        let address = &self.address.example;
        if address.is_empty() {
            return String::new();
        }

        // An attempt at a puzzle replaces everything after the example's ID.
        let session = self.session.borrow();
        if let Some(proof) = session.proof() {
            let id = address.split('&').next().unwrap_or(address);
            return format!("{id}&{proof}");
        }

        // A stop is the moment at which a caption appears, and needs no time in its link. An example that shows an
        // answer but has not reached its first stop yet is linked to that stop.
        let open = self.drawing.scene.example.as_ref();
        let is_at_stop = open.is_some_and(|open| open.is_at_stop || (open.reached == 0 && open.answer.is_some()));
        if is_at_stop {
            address.clone()
        } else if session.shows_example() {
            format!("{address}&at={}", session.now_us())
        } else {
            String::new()
        }
    }

    /// Writes the open example to the address, so that it can be linked to.
    pub(super) fn sync_example_to_address(&mut self, script: &ElementScript) {
        let open = self.drawing.scene.example.as_ref();
        let open = open.filter(|open| !open.has_left && !open.example.id.is_empty());
        let address = open.map_or("", |open| &open.address);

        // The tour's step is also a setting of its own. Steps count from 1, even before the first caption is reached.
        if let Some(tour) = open
            && &*tour.example.id == TOUR
            && tour.reached.max(1) != self.panels.tour_step
        {
            self.panels.tour_step = tour.reached.max(1);
            script.report_setting("tour", &self.panels.tour_step.to_string());
        }
        if address != self.address.example {
            script.report_setting("example", address);
            self.address.example = address.to_owned();
        }
    }
}
