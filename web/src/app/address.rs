//! Keeps the page's address (its URL) in sync with the cluster's seed and options, or with the open example.
//!
//! The seed and the options are in the query string, as in `?seed=7&nodes=3`. The fragment can hold an example, as in
//! `#example=partition&step=2`, or an encoded recording. Both bring their own cluster, which overrides the query.
//!
//! The element's JavaScript (`web/element/full-page/choices.js`) does the writing. This module reports settings to it
//! by name, where an empty value removes the setting, and remembers what it has reported so that it only reports
//! changes.

use std::cell::Cell;

use playground_session::model::example::TOUR;
use playground_session::session::Session;

use super::App;
use super::element_script::ElementScript;
use crate::page::options::Options;

/// The name of the setting that holds an encoded recording.
const RECORDING_SETTING: &str = "state";

/// The values currently in the address.
pub(super) struct Address {
    pub(super) seed: String,
    pub(super) options: Vec<(&'static str, String)>,
    /// The open example and its step, as in `partition&step=2`. Empty if there is none.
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
    /// Writes the seed and the cluster's options to the address, so that a reload restores them.
    ///
    /// `outdates_recording` says that the user has just changed the cluster. A recording in the address then no longer
    /// describes it, and is removed.
    pub(super) fn sync_options_to_address(&mut self, script: &ElementScript, outdates_recording: bool) {
        let mut writes_all = false;
        if outdates_recording {
            script.report_setting(RECORDING_SETTING, "");
            // The query applies again. If the recording has overridden it, any of its values may be stale.
            writes_all = self.address.is_overridden.replace(false);
        }

        let session = self.session.get_mut();
        let mut seed = session.seed().to_string();
        let mut options = session.options();
        if session.shows_example() {
            // An example defines its own cluster, so its link needs no seed or options.
            seed.clear();
            for (_, value) in &mut options {
                value.clear();
            }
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

    /// Describes the current position in the open example, for a link. Returns one of:
    ///
    /// - `ID&MOVES` during an attempt at a puzzle, where `MOVES` is the attempt's encoded recording.
    /// - `ID&step=2` at a stop.
    /// - `ID&step=2&at=1500000` between stops, with the time in microseconds.
    /// - An empty string if no example is open, or the cluster is no longer the example's.
    pub(super) fn example_address(&self) -> String {
        let address = &self.address.example;
        if address.is_empty() {
            return String::new();
        }

        let session = self.session.borrow();
        if let Some(moves) = session.proof() {
            let id = address.split('&').next().unwrap_or(address);
            return format!("{id}&{moves}");
        }

        // An example that was opened to answer a search links to its first stop even while it is still playing there.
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

    /// Writes the open example to the address, so that it can be linked to, and saves the tour's progress.
    pub(super) fn sync_example_to_address(&mut self, script: &ElementScript) {
        let open = self.drawing.scene.example.as_ref();
        // Don't link to an example whose cluster the user has changed, or to one that has no ID.
        let open = open.filter(|open| !open.has_left && !open.example.id.is_empty());
        let address = open.map_or("", |open| &open.address);

        // Save the tour's step separately, so that the user can resume it later. `reached` counts the captions shown so
        // far, and the time before the first one belongs to step 1.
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
