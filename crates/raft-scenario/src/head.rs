//! A scenario's header: titles, texts and settings.
//!
//! [`Head::parse`] collects the header's lines, one at a time. Settings can depend on each other, so the configuration
//! is only built and checked after the whole file has been read, in [`Head::finish`].

mod puzzle_lines;
mod questions;

use playground_text::{Text, failures, grammar, hints};
use raft_core::{Instant, NodeId};

use crate::attempts::OpenSettings;
use crate::disks::DiskLines;
use crate::error::{ParseError, ParseErrorKind};
use crate::indentation::Indentation;
use crate::instruction::Instruction;
use crate::invalid::hint_for_config_error;
use crate::line::Line;
use crate::newcomers::{self, Placement};
use crate::opening::Opening;
use crate::presentation::Presentation;
use crate::setting::Setting;
use crate::spelling::in_ascii;
use crate::timeouts;
use crate::{LocalizedText, Scenario, ScriptAction, ScriptStep, When};
use puzzle_lines::PuzzleLines;
use questions::{QuestionLines, TextList};
use raft_sim::{Config, ConfigError, ManualTimeout, Zones, ZonesError};

/// How long a step waits, in microseconds, unless the scenario says otherwise.
const WAIT_US_MAX: u64 = 5_000_000;

#[derive(Default)]
pub(crate) struct Head {
    has_version: bool,
    title: PartialText,
    text: PartialText,
    keywords: PartialText,
    questions: QuestionLines,
    /// Each setting with its line.
    settings: Vec<(usize, Setting)>,
    /// Settings of single servers and links, each with its line and text. They are carried out before the script.
    initial_actions: Vec<(usize, String, ScriptAction)>,
    disks: DiskLines,
    opening: Option<Opening>,
    manual_timeouts: Vec<ManualTimeout>,
    placements: Vec<Placement>,
    pub(crate) presentation: Presentation,
    seed: Option<u64>,
    wait_us_max: Option<u64>,
    puzzle: PuzzleLines,
}

#[derive(Default)]
struct PartialText {
    en: Option<String>,
    zh: Option<String>,
}

/// Selects one of the header's texts, in one language.
pub(crate) type TextField = fn(&mut Head) -> &mut Option<String>;

/// A heading that can appear only once.
struct Heading {
    names: &'static [&'static str],
    /// What an error calls the heading.
    label: fn() -> Text,
    field: TextField,
}

const HEADINGS: &[Heading] = &[
    Heading {
        names: &["title"],
        label: grammar::title,
        field: |head| &mut head.title.en,
    },
    Heading {
        names: &["标题", "標題"],
        label: grammar::chinese_title,
        field: |head| &mut head.title.zh,
    },
    Heading {
        names: &["text", "description"],
        label: grammar::description,
        field: |head| &mut head.text.en,
    },
    Heading {
        names: &["说明", "說明"],
        label: grammar::chinese_description,
        field: |head| &mut head.text.zh,
    },
    Heading {
        names: &["keywords"],
        label: grammar::keywords,
        field: |head| &mut head.keywords.en,
    },
    Heading {
        names: &["关键词", "關鍵詞"],
        label: grammar::chinese_keywords,
        field: |head| &mut head.keywords.zh,
    },
    Heading {
        names: &["hint"],
        label: grammar::hint,
        field: |head| &mut head.puzzle.hint.en,
    },
    Heading {
        names: &["提示"],
        label: grammar::chinese_hint,
        field: |head| &mut head.puzzle.hint.zh,
    },
    Heading {
        names: &["learned"],
        label: || grammar::quoted("learned"),
        field: |head| &mut head.puzzle.learned.en,
    },
    Heading {
        names: &["收获", "收穫"],
        label: || grammar::quoted("收获"),
        field: |head| &mut head.puzzle.learned.zh,
    },
];

/// Selects the questions or the answers, in one language.
type ListField = fn(&mut QuestionLines) -> &mut TextList;

/// The headings that can appear several times.
const REPEATABLE: [(&[&str], ListField); 4] = [
    (&["question"], |lines| &mut lines.questions_en),
    (&["问题", "問題"], |lines| &mut lines.questions_zh),
    (&["answer"], |lines| &mut lines.answers_en),
    (&["回答", "答案"], |lines| &mut lines.answers_zh),
];

/// The names of all headings. A line that begins with one belongs to the header.
pub(crate) fn heading_names() -> impl Iterator<Item = &'static str> {
    let once = HEADINGS.iter().flat_map(|heading| heading.names);
    once.chain(REPEATABLE.iter().flat_map(|(names, _)| *names))
        .copied()
        .chain(Presentation::HEADINGS)
}

/// A text that further lines can continue.
#[derive(Clone, Copy)]
pub(crate) enum HeaderText {
    Single(TextField),
    LastOf(ListField),
}

impl HeaderText {
    /// Returns `None` if this header does not have the text's first line.
    pub(crate) fn get_mut(self, head: &mut Head) -> Option<&mut String> {
        match self {
            HeaderText::Single(field) => field(head).as_mut(),
            HeaderText::LastOf(list) => list(&mut head.questions).last_mut().map(|(_, text)| text),
        }
    }
}

/// What an indented line continues.
#[derive(Clone, Copy)]
pub(crate) enum Continuation {
    Nothing,
    /// A header line that has an error.
    Mistake,
    Text(HeaderText),
    Step,
    /// A caption whose first line is indented this far.
    Caption {
        indentation: Indentation,
        is_chinese: bool,
    },
}

fn repeated(start: Line<'_>, what: Text) -> ParseError {
    let error = start.error(ParseErrorKind::Repeated(what));
    error.with_hint(hints::remove_one())
}

/// Parses "version: 2". Returns `false` if the line begins with something else.
pub(crate) fn parse_version(line: &mut Line<'_>) -> Result<bool, ParseError> {
    let start = *line;
    if !line.accept("version") {
        return Ok(false);
    }
    line.expect_colon(&start)?;
    let value = *line;
    match line.rest_before_comment() {
        given if in_ascii(given) == "2" => Ok(true),
        given => Err(value.error(ParseErrorKind::Version(given.to_owned()))),
    }
}

impl Head {
    /// Reads an unindented header line, and returns what an indented line below it would continue. `continues` is that
    /// result for the line above, and only affects hints.
    pub(crate) fn parse(&mut self, line: &mut Line<'_>, continues: Continuation) -> Result<Continuation, ParseError> {
        let start = *line;
        if let Some(text) = self.parse_text(line)? {
            return Ok(Continuation::Text(text));
        }

        // Without a colon, "My crash" is more likely a title than a misspelt "may".
        let is_prose = !line.rest_as_written().contains([':', '：']);
        if !is_prose && (self.puzzle.task.parse_line(line)? || self.presentation.parse_line(line)?) {
            return Ok(Continuation::Nothing);
        }
        if line.accept("idea") {
            line.expect_colon(&start)?;
            return self.puzzle.idea.parse_goal(line).map(|()| Continuation::Nothing);
        }
        if self.disks.parse(line)? {
            return line.expect_end().map(|()| Continuation::Nothing);
        }

        if parse_version(line)? {
            if std::mem::replace(&mut self.has_version, true) {
                return Err(repeated(start, grammar::quoted("version")));
            }
        } else if !is_prose && line.accept("leader") {
            line.expect_colon(&start)?;
            line.refuse_displayed_name()?;
            let opening = Opening {
                leader: line.server()?,
                line: start.number(),
                text: line.written_since(&start).to_owned(),
            };
            if self.opening.replace(opening).is_some() {
                return Err(repeated(start, grammar::this_setting()));
            }
        } else if !is_prose && let Some(timeouts) = timeouts::parse(line)? {
            timeouts.apply_to(&mut self.manual_timeouts);
        } else if let Some(placement) = Placement::parse(line)? {
            self.placements.push(placement);
        } else if line.accept("moves") {
            line.expect_colon(&start)?;
            if self.puzzle.moves.replace(line.integer(grammar::number())?).is_some() {
                return Err(repeated(start, grammar::quoted("moves")));
            }
        } else if line.accept("seed") {
            line.expect_colon(&start)?;
            let seed = line.integer_up_to(u64::MAX, grammar::number())?;
            if self.seed.replace(seed).is_some() {
                return Err(repeated(start, grammar::seed()));
            }
        } else if line.accept("patience") {
            line.expect_colon(&start)?;
            let us = line.time_us()?;
            if self.wait_us_max.replace(us).is_some() {
                return Err(repeated(start, grammar::patience()));
            }
        } else if Instruction::is_change_of_links(start) {
            let change = Instruction::parse_link_change(line)?.expect("it begins so");
            let text = line.written_since(&start).to_string();
            self.initial_actions
                .push((start.number(), text, ScriptAction::Do(change)));
        } else {
            let (setting, servers) =
                Setting::parse(line)?.ok_or_else(|| self.unknown_line(start, continues, is_prose))?;
            if let Some(who) = servers {
                let action = ScriptAction::Do(Instruction::set_of(who, setting));
                let text = line.written_since(&start).to_string();
                self.initial_actions.push((start.number(), text, action));
                line.expect_end()?;
                return Ok(Continuation::Nothing);
            }
            self.add_setting(setting, start)?;
        }
        line.accept_sign(".");
        line.expect_end()?;
        Ok(Continuation::Nothing)
    }

    /// Parses a heading and the first line of its text, like "title: …". Returns `None` for any other line.
    fn parse_text(&mut self, line: &mut Line<'_>) -> Result<Option<HeaderText>, ParseError> {
        let start = *line;
        for Heading { names, label, field } in HEADINGS {
            if line.accept_any(names) {
                line.expect_colon(&start)?;
                let text = field(self);
                if text.is_some() {
                    return Err(repeated(start, label()));
                }
                *text = Some(line.rest_as_written().to_string());
                return Ok(Some(HeaderText::Single(*field)));
            }
        }
        for (names, list) in REPEATABLE {
            if line.accept_any(names) {
                line.expect_colon(&start)?;
                list(&mut self.questions).push((start.number(), line.rest_as_written().to_string()));
                return Ok(Some(HeaderText::LastOf(list)));
            }
        }
        Ok(None)
    }

    /// Adds a setting for the whole cluster. It must not repeat or contradict an earlier one.
    fn add_setting(&mut self, setting: Setting, start: Line<'_>) -> Result<(), ParseError> {
        let is_same = |other: &Setting| std::mem::discriminant(other) == std::mem::discriminant(&setting);
        let mut others = self.settings.iter().map(|(_, other)| other);
        if others.clone().any(is_same) {
            return Err(repeated(start, grammar::this_setting()));
        }
        if others.any(|other| other.contradicts(&setting)) {
            return Err(start
                .error(ParseErrorKind::Contradiction)
                .with_hint(hints::use_two_stages()));
        }
        self.settings.push((start.number(), setting));
        Ok(())
    }

    pub(crate) fn zones(&self) -> Option<&Zones> {
        self.settings.iter().find_map(|(_, setting)| match setting {
            Setting::Zones(zones) => Some(zones),
            _ => None,
        })
    }

    /// All servers but the first leader, which is taken to be S1 unless `leader:` names another.
    pub(crate) fn first_followers(&self) -> Vec<NodeId> {
        let (config, _) = self.config().unwrap_or_default();
        let leader = self.opening.as_ref().map_or(NodeId(1), |opening| opening.leader);
        (1..=config.servers).map(NodeId).filter(|&id| id != leader).collect()
    }

    /// The error for a line that is no header line, with a guess at what it was meant to be.
    fn unknown_line(&self, start: Line<'_>, continues: Continuation, is_prose: bool) -> ParseError {
        let what = grammar::setting_or_step();
        let error = hint_at_time(start, start.expected(what));
        let written = start.rest_as_written();
        let is_first = self.title.en.is_none() && self.title.zh.is_none() && self.settings.is_empty();
        let mut rest = start.aside();
        let is_instruction = rest.accept("expect") || Instruction::parse(&mut rest).is_ok() && rest.is_at_end();
        match continues {
            _ if is_instruction => start.suggest_rest(error, &format!("at 0 ms: {written}")),
            Continuation::Nothing if is_prose && is_first && error.hint.is_none() => {
                start.suggest_rest(error, &format!("title: {written}"))
            }
            Continuation::Text(_) if is_prose && error.hint.is_none() => error.with_hint(hints::indent()),
            _ => error,
        }
    }

    /// Skips the keyword that begins a puzzle's solution, if it comes next. `script` holds the steps above it.
    pub(crate) fn begins_solution(&mut self, line: &mut Line<'_>, script: &[ScriptStep]) -> Result<bool, ParseError> {
        let start = *line;
        if !line.accept("solution") {
            return Ok(false);
        }
        if self.puzzle.solution.replace(start.number()).is_some() {
            return Err(repeated(start, grammar::solution()));
        }
        match script.iter().flat_map(ScriptStep::captions).count() {
            1 => Ok(true),
            _ => Err(start.error(ParseErrorKind::NumberOfTasks)),
        }
    }

    /// Builds the scenario. Its script begins with the settings of single servers and links, then the election that
    /// `leader:` asks for, and then the author's steps.
    pub(crate) fn finish(self, mut script: Vec<ScriptStep>, last_line: usize) -> Result<Scenario, ParseError> {
        let (mut config, has_chosen_terms) = self.config()?;
        let is_open =
            |sets: fn(&Setting) -> bool| !self.has_version && !self.settings.iter().any(|(_, setting)| sets(setting));
        let open = OpenSettings {
            former_leaders: is_open(|setting| matches!(setting, Setting::FormerLeadersAnswer(_))),
            reserve: is_open(|setting| matches!(setting, Setting::ManualSnapshotReserve(_))),
        };
        let no_title = || missing(1, grammar::title(), hints::add_title());
        let title = self.title.words().ok_or_else(no_title)?;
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
            return Err(missing(last_line, grammar::script(), hint));
        }

        config.manual_timeouts = self.manual_timeouts;
        let unplaced = newcomers::place(&self.placements, &script, &mut config.zones)?;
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
        open.begin(&mut config, puzzle.is_some());
        Ok(Scenario {
            puzzle,
            title,
            text: self.text.words().unwrap_or_default(),
            questions,
            keywords: self.keywords.words().unwrap_or_default(),
            presentation: self.presentation,
            config,
            has_chosen_terms,
            open,
            opening: self.opening,
            unplaced,
            warnings: Vec::new(),
            seed: self.seed.unwrap_or(1),
            wait_us_max: self.wait_us_max.unwrap_or(WAIT_US_MAX),
            script,
        })
    }

    /// Applies all settings. Only the final configuration must be valid. If it is not, the error points to the first
    /// setting after which the same error occurred. Also returns whether the servers' terms were chosen.
    pub(crate) fn config(&self) -> Result<(Config, bool), ParseError> {
        let mut config = Config::default();
        let mut errors = Vec::new();
        // Zones set the number of servers too. They are applied first, so that a conflicting `servers:` is reported
        // instead of overwritten.
        let (zones, others): (Vec<_>, Vec<_>) = self
            .settings
            .iter()
            .partition(|(_, setting)| matches!(setting, Setting::Zones(_)));
        for (line, setting) in zones.into_iter().chain(others) {
            setting.apply_to(&mut config);
            errors.extend(config.check().err().map(|error| (*line, error)));
        }

        let has_chosen_terms = self.disks.apply_to(&mut config);
        let final_check = has_chosen_terms.map_err(ConfigError::InitialDisk).and(config.check());
        if let Err(error @ ConfigError::InitialDisk(of_disk)) = final_check {
            errors.push((self.disks.line_of(of_disk.server).unwrap_or(1), error));
        }
        if let Err(error @ ConfigError::Zones(ZonesError::LearnersWithInitialDisks)) = final_check {
            errors.push((self.disks.line_of(config.initial_disks[0].server).unwrap_or(1), error));
        }
        match errors.into_iter().find(|(_, error)| final_check == Err(*error)) {
            None => Ok((config, has_chosen_terms == Ok(true))),
            Some((line, error)) => Err(ParseError {
                hint: hint_for_config_error(error, &config),
                ..ParseError::in_line(line, ParseErrorKind::Config(error))
            }),
        }
    }
}

fn missing(line: usize, what: Text, hint: Text) -> ParseError {
    ParseError::in_line(line, ParseErrorKind::Missing(what)).with_hint(hint)
}

impl PartialText {
    /// A text in only one language is used for both.
    fn words(self) -> Option<LocalizedText> {
        let filled = |text: Option<String>| text.map(|text| text.trim().to_string()).filter(|text| !text.is_empty());
        let en = filled(self.en);
        let zh = filled(self.zh);
        Some(LocalizedText {
            en: en.clone().or_else(|| zh.clone())?,
            zh: zh.or(en)?,
        })
    }
}

/// Adds a hint if the line begins with a time that lacks "at" or "+".
pub(crate) fn hint_at_time(start: Line<'_>, error: ParseError) -> ParseError {
    let mut line = start.aside();
    line.accept_sign("@");
    let time_start = line;
    if line.time_us().is_err() {
        return error;
    }
    let time = line.written_since(&time_start);
    line.accept_sign(":");
    start.suggest(error, &line, &format!("at {time}:"), hints::time_of_step(time))
}
