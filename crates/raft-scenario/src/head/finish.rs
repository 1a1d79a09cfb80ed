//! Builds the scenario from its header and its blocks, once all lines have been parsed.
//!
//! This is also where errors that involve the whole text are found, such as a missing title or conflicting settings.

use playground_text::{failures, grammar, hints};
use raft_core::Instant;

use super::Head;
use super::config_hints::hint_for_config_error;
use crate::attempts::UnspecifiedSettings;
use crate::error::{ParseError, ParseErrorKind};
use crate::newcomers;
use crate::setting::Setting;
use crate::{Block, Scenario, When};
use raft_sim::{Config, ConfigError, ZonesError};

/// How long a block waits, in microseconds, unless the scenario says otherwise.
const DEFAULT_WAIT_US_MAX: u64 = 5_000_000;
const DEFAULT_SEED: u64 = 1;
/// Where an error is reported if no particular line is to blame.
const FIRST_LINE: usize = 1;

impl Head {
    /// Builds the scenario. Its script begins with the settings of single servers and links, then the election that
    /// `leader:` asks for, and then the author's blocks.
    pub(crate) fn finish(self, mut script: Vec<Block>, last_line: usize) -> Result<Scenario, ParseError> {
        let (mut config, has_chosen_terms) = self.build_config()?;
        let unspecified = self.unspecified_settings();
        let no_title = || ParseError::missing(FIRST_LINE, grammar::title(), hints::add_title());
        let title = self.title.into_localized().ok_or_else(no_title)?;
        let questions = self.questions.finish(last_line)?;

        if script.is_empty() {
            if config.initial_disks.is_empty() && self.opening.is_none() {
                return Err(ParseError::missing(last_line, grammar::script(), hints::add_step()));
            }
            // Initial logs or an initial leader are worth looking at even without a script.
            script.push(empty_block_at_start(last_line, String::new()));
        }

        config.manual_timeouts = self.manual_timeouts;
        let unplaced = newcomers::assign_zones(&self.placements, &script, &mut config.zones)?;

        // Prepend the opening: the blocks that elect the server named by `leader:`.
        if let Some(opening) = &self.opening {
            check_server_exists(opening.leader.0, opening.line, &config)?;
            script.splice(..0, opening.blocks(&config, &self.initial_actions));
        }

        // Prepend the settings of single servers and links, so that they already apply to that election.
        if let Some((line, text, _)) = self.initial_actions.first() {
            let mut first = empty_block_at_start(*line, text.clone());
            first.actions = self.initial_actions;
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

    /// Which of the settings whose defaults have changed between releases the header leaves open. A `version:` line
    /// fixes them all. See [`crate::attempts`] for how their values are chosen.
    fn unspecified_settings(&self) -> UnspecifiedSettings {
        let mut unspecified = UnspecifiedSettings {
            former_leaders: !self.has_version,
            reserve: !self.has_version,
        };
        for (_, setting) in &self.settings {
            match setting {
                Setting::FormerLeadersAnswer(_) => unspecified.former_leaders = false,
                Setting::ManualSnapshotReserve(_) => unspecified.reserve = false,
                _ => {}
            }
        }
        unspecified
    }

    /// Applies all settings. Returns the configuration, and whether the servers' initial terms had to be adjusted to
    /// fit their logs.
    ///
    /// Only the final configuration must be valid, because a later setting can fix an earlier conflict. If it is
    /// invalid, the error points to the first setting after which the same error occurred.
    pub(crate) fn build_config(&self) -> Result<(Config, bool), ParseError> {
        let mut config = Config::default();
        let errors_by_line = self.apply_settings(&mut config);
        let disks_result = self.disks.apply_to(&mut config);

        let final_check = disks_result.map_err(ConfigError::InitialDisk).and(config.check());
        if let Err(error) = final_check
            && let Some(line) = self.line_to_blame(error, &errors_by_line, &config)
        {
            return Err(ParseError {
                hint: hint_for_config_error(error, &config),
                ..ParseError::in_line(line, ParseErrorKind::Config(error))
            });
        }
        let has_chosen_terms = disks_result == Ok(true);
        Ok((config, has_chosen_terms))
    }

    /// Applies the settings one by one. Returns each line after which the configuration was invalid, with the error.
    fn apply_settings(&self, config: &mut Config) -> Vec<(usize, ConfigError)> {
        let mut errors_by_line = Vec::new();
        // Zones set the number of servers too. They are applied first, so that a conflicting `servers:` is reported
        // instead of overwritten.
        let (zones, others): (Vec<_>, Vec<_>) = self
            .settings
            .iter()
            .partition(|(_, setting)| matches!(setting, Setting::Zones(_)));
        for (line, setting) in zones.into_iter().chain(others) {
            setting.apply_to(config);
            if let Err(error) = config.check() {
                errors_by_line.push((*line, error));
            }
        }
        errors_by_line
    }

    /// The first setting's line after which `error` occurred, or else the line that describes the offending disk.
    fn line_to_blame(
        &self,
        error: ConfigError,
        errors_by_line: &[(usize, ConfigError)],
        config: &Config,
    ) -> Option<usize> {
        if let Some((line, _)) = errors_by_line.iter().find(|(_, earlier)| *earlier == error) {
            return Some(*line);
        }
        let server = match error {
            ConfigError::InitialDisk(disk_error) => disk_error.server,
            ConfigError::Zones(ZonesError::LearnersWithInitialDisks) => config.initial_disks[0].server,
            _ => return None,
        };
        Some(self.disks.line_of(server).unwrap_or(FIRST_LINE))
    }
}

/// A block at time zero that has no actions yet. `line` and `text` are the source line that it is attributed to.
fn empty_block_at_start(line: usize, text: String) -> Block {
    Block {
        line,
        text,
        when: When::At(Instant(0)),
        wait_us_max: None,
        actions: Vec::new(),
    }
}

fn check_server_exists(server: u64, line: usize, config: &Config) -> Result<(), ParseError> {
    if server > config.servers {
        let kind = ParseErrorKind::Invalid(failures::server_is_missing(server));
        return Err(ParseError::in_line(line, kind).with_hint(hints::more_servers(server)));
    }
    Ok(())
}
