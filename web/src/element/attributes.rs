//! Applies an attribute that changes while the playground runs. `page/options.rs` reads the initial attributes.
//!
//! An attribute that affects the simulation is applied here, as an [`Action`]. One that affects the appearance travels
//! to the app in an [`AttributeChange`]. The app is told about both kinds, so that it can show or clear error messages.

use playground_text::{Lang, Text};
use raft_playground::model::zones::parse_zones;
use raft_playground::model::{Highlight, PartSet, Selection};
use raft_playground::session::{Action, Config, SLOWDOWN_MILLI_DEFAULT, parse_election_timeout};
use raft_playground::view::Layers;
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::app::{AttributeChange, Msg};
use crate::page::options::{self, random_seed};

#[wasm_bindgen]
impl Playground {
    /// Applies a changed attribute of the element. Returns whether its value is valid.
    pub fn change(&self, name: &str, value: &str) -> bool {
        match name {
            // These two report their own errors.
            "state" => {
                let may_take_time = true;
                self.open_code(value, may_take_time).is_ok()
            }
            "step" => self.go_to_step(value),
            _ => {
                let Some(change) = self.apply_attribute(name, value) else {
                    return false;
                };
                let is_valid = change.is_ok();
                self.send(Msg::AttributeChanged(change.unwrap_or_else(AttributeChange::Problem)));
                is_valid
            }
        }
    }

    /// Parses the value and performs its action, if it has one. Returns what to tell the app, or `None` for an unknown
    /// attribute or language, which is ignored. A boolean attribute's value is "true" or "false".
    fn apply_attribute(&self, name: &str, value: &str) -> Option<Result<AttributeChange, Text>> {
        let apply = |action| {
            self.act(action);
            AttributeChange::Applied
        };
        // Unlike `Applied`, `Moved` keeps the errors that were found at startup on the screen.
        let go_to = |action| {
            self.act(action);
            AttributeChange::Moved
        };
        let change = match name {
            // Navigation.
            "at" => options::parse_time(value).map(|us| go_to(Action::SeekTo { us })),
            "failure-table" if value == "true" => Ok(go_to(Action::Select(Selection::Failures))),
            "failure-table" => Ok(go_to(Action::Select(Selection::Nothing))),

            // The simulation's settings.
            "seed" => {
                let seed = parse_or(value, options::parse_seed, random_seed());
                seed.map(|seed| apply(Action::Reset { seed }))
            }
            "speed" => {
                let milli = parse_or(value, options::parse_speed, SLOWDOWN_MILLI_DEFAULT);
                milli.map(|milli| apply(Action::SetSlowdown { milli }))
            }
            "nodes" => {
                let servers = parse_or(value, options::parse_nodes, Config::default().servers);
                servers.map(|servers| apply(Action::SetServers { servers }))
            }
            "writes-per-second" => {
                let writes = parse_or(value, options::parse_writes, 0);
                writes.map(|writes| apply(Action::SetWritesPerSecond { writes }))
            }
            "election-timeout" => {
                let default_ms = Config::default().raft.election_timeout_us_min / 1_000;
                let ms = parse_or(value, parse_election_timeout, default_ms);
                ms.map(|ms| apply(Action::SetElectionTimeout { ms }))
            }
            "zones" => parse_zones(value).map(|zones| apply(Action::SetZones(zones))),

            // Appearance.
            "show" => options::parse_override(value, PartSet::parse).map(AttributeChange::Show),
            "layers" => options::parse_override(value, Layers::parse).map(AttributeChange::Layers),
            "names" => options::parse_names(value).map(|names| {
                self.with_app(|app| app.names.set(names));
                AttributeChange::Applied
            }),
            "highlight" => Highlight::parse(value).map(AttributeChange::Highlight),
            "readonly" => Ok(AttributeChange::Readonly(value == "true")),
            "theme" => options::parse_theme(value).map(AttributeChange::Theme),
            "lang" if let Some(lang) = Lang::from_tag(value) => Ok(AttributeChange::Lang(lang)),
            _ => return None,
        };
        Some(change)
    }

    /// Goes to a step of the open example, and returns whether it exists. A *stop* is a step's zero-based index.
    fn go_to_step(&self, step: &str) -> bool {
        let open = self.with_app(|app| app.read(|_, scene, _| scene.example.clone()));
        let Some(open) = open.flatten() else { return false };
        let stop = open.example.parse_step(step);
        let is_valid = stop.is_ok();
        match stop {
            // Send no `AttributeChanged` here: it would clear the message about a scenario's failed expectation.
            Ok(stop) => self.act(Action::GoToStop(stop)),
            Err(problem) => self.send(Msg::AttributeChanged(AttributeChange::Problem(problem))),
        }
        is_valid
    }
}

/// Parses `value`, or returns `default` if it is empty, which is how the script reports a removed attribute.
fn parse_or<T>(value: &str, parse: fn(&str) -> Result<T, Text>, default: T) -> Result<T, Text> {
    if value.is_empty() { Ok(default) } else { parse(value) }
}
