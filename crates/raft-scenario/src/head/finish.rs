//! Builds the scenario from its header and its steps, and checks what no single line can show to be wrong.

use playground_text::{failures, grammar, hints};
use raft_core::Instant;

use super::{Head, missing_error};
use crate::attempts::UnspecifiedSettings;
use crate::error::{ParseError, ParseErrorKind};
use crate::invalid::hint_for_config_error;
use crate::newcomers;
use crate::setting::Setting;
use crate::{Scenario, ScriptStep, When};
use raft_sim::{Config, ConfigError, ZonesError};

/// How long a step waits, in microseconds, unless the scenario says otherwise.
const DEFAULT_WAIT_US_MAX: u64 = 5_000_000;
const DEFAULT_SEED: u64 = 1;
/// Where an error is reported if no particular line is to blame.
const FIRST_LINE: usize = 1;

impl Head {
    /// Builds the scenario. Its script begins with the settings of single servers and links, then the election that
    /// `leader:` asks for, and then the author's steps.
    pub(crate) fn finish(self, mut script: Vec<ScriptStep>, last_line: usize) -> Result<Scenario, ParseError> {
        let (mut config, has_chosen_terms) = self.build_config()?;
        let unspecified = self.unspecified_settings();
        let no_title = || missing_error(FIRST_LINE, grammar::title(), hints::add_title());
        let title = self.title.into_localized().ok_or_else(no_title)?;
        let questions = self.questions.finish(last_line)?;

        if script.is_empty() && (!config.initial_disks.is_empty() || self.opening.is_some()) {
            // Initial logs and leaders are worth looking at even without a script.
            script.push(ScriptStep {
                line: last_line,
                text: String::new(),
                when: When::At(Instant(0)),
                wait_us_max: None,
                actions: Vec::new(),
            });
        }
        if script.is_empty() {
            let hint = hints::add_step();
            return Err(missing_error(last_line, grammar::script(), hint));
        }

        config.manual_timeouts = self.manual_timeouts;
        let unplaced = newcomers::assign_zones(&self.placements, &script, &mut config.zones)?;
        if let Some(opening) = &self.opening {
            if opening.leader.0 > config.servers {
                let kind = ParseErrorKind::Invalid(failures::server_is_missing(opening.leader.0));
                return Err(ParseError::in_line(opening.line, kind).with_hint(hints::more_servers(opening.leader.0)));
            }
            script.splice(..0, opening.steps(&config, &self.initial_actions));
        }
        if let Some((line, text, _)) = self.initial_actions.first() {
            let first = ScriptStep {
                line: *line,
                text: text.clone(),
                when: When::At(Instant(0)),
                wait_us_max: None,
                actions: self.initial_actions,
            };
            script.insert(0, first);
        }

        let puzzle = self.puzzle.finish(&mut script, last_line)?;
        unspecified.apply_first_defaults(&mut config, puzzle.is_some());
        Ok(Scenario {
            puzzle,
            title,
            text: self.text.into_localized().unwrap_or_default(),
            questions,
            keywords: self.keywords.into_localized().unwrap_or_default(),
            presentation: self.presentation,
            config,
            has_chosen_terms,
            unspecified,
            opening: self.opening,
            unplaced,
            warnings: Vec::new(),
            seed: self.seed.unwrap_or(DEFAULT_SEED),
            wait_us_max: self.wait_us_max.unwrap_or(DEFAULT_WAIT_US_MAX),
            script,
        })
    }

    /// The settings that may get the defaults of older releases, because the header has neither them nor a version.
    fn unspecified_settings(&self) -> UnspecifiedSettings {
        let is_unspecified =
            |sets: fn(&Setting) -> bool| !self.has_version && !self.settings.iter().any(|(_, setting)| sets(setting));
        UnspecifiedSettings {
            former_leaders: is_unspecified(|setting| matches!(setting, Setting::FormerLeadersAnswer(_))),
            reserve: is_unspecified(|setting| matches!(setting, Setting::ManualSnapshotReserve(_))),
        }
    }

    /// Applies all settings. Returns the configuration, and whether the servers' initial terms had to be adjusted to
    /// fit their logs.
    ///
    /// Only the final configuration must be valid, because a later setting can fix an earlier conflict. If it is
    /// invalid, the error points to the first setting after which the same error occurred.
    pub(crate) fn build_config(&self) -> Result<(Config, bool), ParseError> {
        let mut config = Config::default();
        let mut errors_by_line = Vec::new();
        // Zones set the number of servers too. They are applied first, so that a conflicting `servers:` is reported
        // instead of overwritten.
        let (zones, others): (Vec<_>, Vec<_>) = self
            .settings
            .iter()
            .partition(|(_, setting)| matches!(setting, Setting::Zones(_)));
        for (line, setting) in zones.into_iter().chain(others) {
            setting.apply_to(&mut config);
            errors_by_line.extend(config.check().err().map(|error| (*line, error)));
        }

        let has_chosen_terms = self.disks.apply_to(&mut config);
        let final_check = has_chosen_terms.map_err(ConfigError::InitialDisk).and(config.check());
        if let Err(error @ ConfigError::InitialDisk(disk_error)) = final_check {
            errors_by_line.push((self.disks.line_of(disk_error.server).unwrap_or(FIRST_LINE), error));
        }
        if let Err(error @ ConfigError::Zones(ZonesError::LearnersWithInitialDisks)) = final_check {
            errors_by_line.push((
                self.disks.line_of(config.initial_disks[0].server).unwrap_or(FIRST_LINE),
                error,
            ));
        }
        match errors_by_line.into_iter().find(|(_, error)| final_check == Err(*error)) {
            None => Ok((config, has_chosen_terms == Ok(true))),
            Some((line, error)) => Err(ParseError {
                hint: hint_for_config_error(error, &config),
                ..ParseError::in_line(line, ParseErrorKind::Config(error))
            }),
        }
    }
}
