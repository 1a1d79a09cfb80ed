//! Applies an attribute of `<raft-playground>` that changes while the playground runs. `page/options.rs` reads the
//! initial attributes.
//!
//! The element's JavaScript calls [`Playground::change`] with the new value. That is "true" or "false" for a boolean
//! attribute, and empty for any other attribute that has been removed.
//!
//! An attribute that affects the simulation is applied here, as an [`Action`]. One that affects the appearance is sent
//! to the app, the root UI component, in an [`AttributeChange`]. The app is told about both kinds, so that it can show
//! or clear error messages.

use playground_session::model::zones::parse_zones;
use playground_session::model::{Highlight, Layers, PartSet, Selection};
use playground_session::session::{Action, Config, SLOWDOWN_MILLI_DEFAULT, parse_election_timeout};
use playground_text::{Lang, Text};
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::app::{AttributeChange, Msg};
use crate::page::options::{self, random_seed};

#[wasm_bindgen]
impl Playground {
    /// Applies a changed attribute of the element. Returns whether its value is valid.
    pub fn change(&self, name: &str, value: &str) -> bool {
        match name {
            "step" => self.go_to_stop_number(value),
            _ => match self.apply_attribute(name, value) {
                Ok(Some(change)) => {
                    self.send(Msg::AttributeChanged(change));
                    true
                }
                Ok(None) => false,
                Err(problem) => {
                    self.show_attribute_problem(problem);
                    false
                }
            },
        }
    }

    /// Parses the value and performs its action, if it has one. Returns what to tell the app, or `None` for an unknown
    /// attribute or language, which is ignored.
    fn apply_attribute(&self, name: &str, value: &str) -> Result<Option<AttributeChange>, Text> {
        if let Some(action) = parse_navigation(name, value)? {
            self.act(action);
            // Unlike `Applied`, `Moved` keeps the errors that were found at startup on the screen.
            return Ok(Some(AttributeChange::Moved));
        }
        if let Some(action) = parse_setting(name, value)? {
            self.act(action);
            return Ok(Some(AttributeChange::Applied));
        }
        if name == "names" {
            let names = options::parse_names(value)?;
            self.with_app(|app| app.names.set(names));
            return Ok(Some(AttributeChange::Applied));
        }
        if name == "highlight" {
            let names = self.with_app(|app| app.read(|_, _, locale| locale.names));
            let highlight = Highlight::parse(value, names.unwrap_or_default())?;
            return Ok(Some(AttributeChange::Highlight(highlight)));
        }
        parse_appearance(name, value)
    }

    /// Goes to a step of the open example, and returns whether it exists.
    fn go_to_stop_number(&self, stop_number: &str) -> bool {
        let open = self.with_app(|app| app.read(|_, scene, _| scene.example.clone()));
        let Some(open) = open.flatten() else { return false };
        match open.example.parse_stop_number(stop_number) {
            Ok(stop) => {
                // Send no `AttributeChanged` here: it would clear the message about a scenario's failed expectation.
                self.act(Action::GoToStop(stop));
                true
            }
            Err(problem) => {
                self.show_attribute_problem(problem);
                false
            }
        }
    }

    fn show_attribute_problem(&self, problem: Text) {
        self.send(Msg::AttributeChanged(AttributeChange::Problem(problem)));
    }
}

/// Parses an attribute that seeks or selects. Returns `None` for any other attribute.
fn parse_navigation(name: &str, value: &str) -> Result<Option<Action>, Text> {
    let action = match name {
        "at" => Action::SeekTo {
            us: options::parse_time(value)?,
        },
        "failure-table" if value == "true" => Action::Select(Selection::Failures),
        "failure-table" => Action::Select(Selection::Nothing),
        _ => return Ok(None),
    };
    Ok(Some(action))
}

/// Parses one of the simulation's settings. Returns `None` for any other attribute.
fn parse_setting(name: &str, value: &str) -> Result<Option<Action>, Text> {
    let action = match name {
        "seed" => Action::Reset {
            seed: parse_or(value, options::parse_seed, random_seed())?,
        },
        "speed" if value.is_empty() => Action::SetPace {
            milli: SLOWDOWN_MILLI_DEFAULT,
        },
        "speed" => Action::SetSlowdown {
            milli: options::parse_speed(value)?,
        },
        "nodes" => Action::SetServers {
            servers: parse_or(value, options::parse_nodes, Config::default().servers)?,
        },
        "writes-per-second" => Action::SetWritesPerSecond {
            writes: parse_or(value, options::parse_writes, 0)?,
        },
        "election-timeout" => {
            let default_ms = Config::default().raft.election_timeout_us_min / 1_000;
            let ms = parse_or(value, parse_election_timeout, default_ms)?;
            Action::SetElectionTimeout { ms }
        }
        "zones" => Action::SetZones(parse_zones(value)?),
        _ => return Ok(None),
    };
    Ok(Some(action))
}

/// Parses an attribute that affects the appearance. Returns `None` for any other attribute, or an unknown language.
fn parse_appearance(name: &str, value: &str) -> Result<Option<AttributeChange>, Text> {
    let change = match name {
        "show" => AttributeChange::Show(options::parse_override(value, PartSet::parse)?),
        "layers" => AttributeChange::Layers(options::parse_override(value, Layers::parse)?),
        "readonly" => AttributeChange::Readonly(value == "true"),
        "theme" => AttributeChange::Theme(options::parse_theme(value)?),
        "lang" if let Some(lang) = Lang::from_tag(value) => AttributeChange::Lang(lang),
        _ => return Ok(None),
    };
    Ok(Some(change))
}

/// Parses `value`, or returns `default` if it is empty because the attribute has been removed.
fn parse_or<T>(value: &str, parse: fn(&str) -> Result<T, Text>, default: T) -> Result<T, Text> {
    if value.is_empty() { Ok(default) } else { parse(value) }
}
