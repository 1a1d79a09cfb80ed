//! Plays the text of a scenario piece by piece, so that the page stays responsive.
//!
//! The result is an [`Example`]: a history with captions. A run has two phases:
//!
//! 1. The script is played, which gives a recording. [`Attempts`] can ask for it to be played again, and picks the best
//!    attempt.
//! 2. That recording is replayed to the first caption. The example needs a [`Code`], which is a recording encoded for a
//!    link, and the code contains a hash of all events up to that moment. A long history is replayed further, to the
//!    last caption, so that the page does not have to do that at once.
//!
//! Call `advance` until it returns false, and then `finish`, which does any remaining work without a pause.

use playground_model::example::Example;
use playground_text::{Lang, Locale, Names, Text, examples as words, mistakes, problems, reasons};
use raft_scenario::{
    Attempts, Audience, Failure, FailureKind, ImageSetting, Judged, ParseError, Play, Playing, Scenario,
};
use raft_sim::{Code, Instant, Moment, Timeline};

use super::editing::{Remark, ScriptLines, with_situation};
use super::evidence::describe_evidence;
use super::idle_lines;
use super::library::to_example;
use super::looks::{presentation, sequence_options};
use crate::explain::link::why_undecodable;

/// A piece takes about a millisecond.
const STEPS_PER_PIECE: u64 = 200;
/// The page can replay a history of up to this many steps at once without freezing.
const STEPS_MAX_TO_REPLAY: u64 = 20_000;

/// A scenario that is being played.
pub struct ScenarioRun {
    attempts: Attempts,
    audience: Audience,
    phase: ScriptPhase,
    /// The best attempt so far, while the script is being played again.
    best_attempt: Option<Box<ScriptReplay>>,
}

enum ScriptPhase {
    /// The script is being played. Holds `None` only briefly, when `advance` has taken out a finished attempt.
    Playing(Option<Box<Playing>>),
    /// The history is replayed as far as the page needs it.
    Replaying(Box<ScriptReplay>),
}

struct ScriptReplay {
    play: Play,
    timeline: Timeline,
    /// Where the example begins.
    first: Moment,
    /// Where the example ends.
    last: Moment,
    /// The code of the history at `first`. `None` until the replay has got there.
    code: Option<String>,
}

/// The result of playing a script.
pub struct PlayedExample {
    pub example: Example,
    /// The first failure, or else an author's first flaw. The example is still shown, to see what happens instead.
    pub failure: Option<Text>,
    /// The warnings, and whether the result depends on the behavior of an older release.
    pub note: Option<Text>,
    /// The history up to the last caption, if it is a long one.
    pub timeline: Option<Box<Timeline>>,
    /// When each line ran, so that the editor can follow the playback.
    pub lines: ScriptLines,
    /// All failures and an author's flaws, for the editor to show at their lines.
    pub remarks: Vec<Remark>,
    /// What the script's `image:` heading asks for.
    pub image: Option<ImageSetting>,
}

impl PlayedExample {
    /// The note, with the script's names for the servers.
    pub fn note_in(&self, lang: Lang) -> Option<String> {
        let names = self.example.presentation.names;
        self.note.as_ref().map(|note| note.text(Locale { lang, names }))
    }
}

impl ScenarioRun {
    /// Fails if the text is not a valid scenario.
    pub fn new(text: &str) -> Result<ScenarioRun, Text> {
        ScenarioRun::with_names(text, Names::default())
    }

    /// Like [`ScenarioRun::new`]. If the scenario has no names of its own, its instructions can use these.
    pub fn with_names(text: &str, names: Names) -> Result<ScenarioRun, Text> {
        ScenarioRun::parse(text, names, Audience::Reader).map_err(|error| problems::bad_file(error.describe()))
    }

    /// Like [`ScenarioRun::new`], but for the script's author. The error has a line and a column for the editor.
    pub fn of_draft(text: &str, lang: Lang) -> Result<ScenarioRun, Remark> {
        ScenarioRun::parse(text, Names::default(), Audience::Author).map_err(|error| Remark::of_mistake(&error, lang))
    }

    /// Like [`ScenarioRun::with_names`], but the error is not worded yet.
    pub fn parse(text: &str, names: Names, audience: Audience) -> Result<ScenarioRun, ParseError> {
        let scenario = Scenario::parse_with_names(text, names)?;
        // Validate the lines about the scenario's looks now, so that `to_example` cannot fail on them later.
        presentation(&scenario)?;
        sequence_options(&scenario)?;
        Ok(ScenarioRun {
            phase: ScriptPhase::Playing(Some(Box::new(scenario.begin()))),
            attempts: Attempts::new(scenario),
            audience,
            best_attempt: None,
        })
    }

    /// Plays the next piece. Returns whether there is more to do.
    pub fn advance(&mut self) -> bool {
        match &mut self.phase {
            ScriptPhase::Playing(playing) => {
                let has_more = playing.as_mut().is_some_and(|playing| play_piece(playing));
                if !has_more {
                    let playing = playing.take().expect("it was playing");
                    self.phase = self.end_attempt(Box::new(ScriptReplay::new(*playing)));
                }
                // At least the replay is still to come.
                true
            }
            ScriptPhase::Replaying(replay) => replay.advance(),
        }
    }

    /// Judges a finished attempt. Begins the next attempt if there is one, or else the replay of the best.
    fn end_attempt(&mut self, attempt: Box<ScriptReplay>) -> ScriptPhase {
        let Judged { is_best, is_last } = self.attempts.judge(&attempt.play);
        let best = match self.best_attempt.take() {
            Some(earlier) if !is_best => earlier,
            _ => attempt,
        };
        if is_last {
            return ScriptPhase::Replaying(best);
        }
        self.best_attempt = Some(best);
        ScriptPhase::Playing(Some(Box::new(self.attempts.scenario().begin())))
    }

    pub fn progress(&self) -> Text {
        match &self.phase {
            ScriptPhase::Playing(playing) => {
                let progress = playing.as_ref().and_then(|playing| playing.progress());
                let seconds = |at: Instant| at.0 / 1_000_000;
                match progress {
                    Some(progress) => {
                        words::playing(progress.line as u64, seconds(progress.now), seconds(progress.until))
                    }
                    None => words::preparing(0),
                }
            }
            ScriptPhase::Replaying(replay) => words::preparing(replay.percent()),
        }
    }

    /// Builds the example. Fails if the page cannot show the resulting history.
    pub fn finish(mut self, lang: Lang) -> Result<PlayedExample, Text> {
        // Do whatever work remains.
        while self.advance() {}

        let ScriptPhase::Replaying(replay) = self.phase else {
            unreachable!("the last stage has been reached");
        };
        let ScriptReplay {
            play,
            timeline,
            last,
            code,
            ..
        } = *replay;
        let code = code.unwrap_or_default();

        let failure = main_failure(&play);
        check_decodable(&code, failure)?;
        let flaws = self.attempts.flaws(self.audience);

        let mut example = to_example(self.attempts.scenario(), &play, &timeline, last, code.into(), lang);
        // If the script has no captions, the example's last stop says how the script went.
        if play.stops.is_empty()
            && let Some(end) = example.stops.last_mut()
        {
            let result = match failure {
                Some(failure) if is_abort(failure) => words::stopped_before(),
                None if flaws.is_empty() => words::as_expected(),
                _ => words::not_as_expected(),
            };
            end.text = [&*end.text, &result.text(lang)].join("\n").trim_start().into();
        }

        let locale = Locale {
            lang,
            names: example.presentation.names,
        };
        let failures = play.failures.iter().map(|failure| Remark::of_failure(failure, locale));
        let remarks = failures
            .chain(flaws.iter().map(|flaw| Remark::of_flaw(flaw, locale)))
            .collect();
        let first_flaw = flaws.first().map(|flaw| problems::not_as_it_says(flaw.describe()));
        Ok(PlayedExample {
            example,
            failure: failure.map(describe).or(first_flaw),
            note: warnings(&self.attempts, self.audience),
            timeline: is_long(last).then(|| Box::new(timeline)),
            remarks,
            lines: ScriptLines::of(play),
            image: self.attempts.scenario().presentation.image,
        })
    }
}

/// All warnings about a script that has been played. They never go into the example, which is for its readers.
pub fn warnings(attempts: &Attempts, audience: Audience) -> Option<Text> {
    let scenario = attempts.scenario();
    let disks = scenario.config.initial_disks.iter();
    let terms = disks.map(|disk| words::term_of(disk.server.0, disk.term.0));
    let chosen_terms = scenario
        .has_chosen_terms
        .then(|| mistakes::chosen_terms(terms.collect()));
    let notes = [chosen_terms, idle_lines::warnings(scenario), attempts.note(audience)];
    notes.into_iter().flatten().reduce(mistakes::sentences)
}

/// Plays up to [`STEPS_PER_PIECE`] steps of a script. Returns whether there is more to do.
fn play_piece(playing: &mut Playing) -> bool {
    for _ in 0..STEPS_PER_PIECE {
        if !playing.advance() {
            return false;
        }
    }
    true
}

/// The failure to report: the abort if there was one, or else the first failure.
fn main_failure(play: &Play) -> Option<&Failure> {
    let abort = play.failures.iter().find(|failure| is_abort(failure));
    abort.or(play.failures.first())
}

/// Checks that the page can open a code, because a script can record more commands than the decoder accepts. If the
/// check fails for an aborted script, the error describes the abort.
fn check_decodable(code: &str, failure: Option<&Failure>) -> Result<(), Text> {
    let Err(error) = Code::decode(code) else { return Ok(()) };
    match failure {
        Some(failure) if is_abort(failure) => Err(describe(failure)),
        _ => Err(problems::too_many_commands(why_undecodable(&error))),
    }
}

fn is_long(last: Moment) -> bool {
    last.step > STEPS_MAX_TO_REPLAY
}

/// Whether the script was aborted for taking too many steps.
fn is_abort(failure: &Failure) -> bool {
    failure.kind == FailureKind::TooManySteps
}

fn describe(failure: &Failure) -> Text {
    if is_abort(failure) {
        return problems::script_stopped(failure.line as u64, failure.at.0 / 1_000_000, failure.situation.clone());
    }
    let summary = problems::not_as_it_says(with_situation(failure.describe(), failure));
    describe_evidence(&failure.evidence)
        .into_iter()
        .fold(summary, reasons::both)
}

impl ScriptReplay {
    fn new(playing: Playing) -> ScriptReplay {
        let begun_at = playing.begun_at();
        let play = playing.finish();
        // A history that was too long for the script is too long for the page as well, so it ends before the step
        // of the script that exceeded the limit.
        let end = if play.failures.iter().any(is_abort) {
            begun_at
        } else {
            play.end
        };
        ScriptReplay {
            first: play.stops.first().map_or(end, |stop| stop.moment),
            last: play.stops.last().map_or(end, |stop| stop.moment),
            timeline: Timeline::replay(play.recording.clone()),
            code: None,
            play,
        }
    }

    /// Replays the next piece. Returns whether there is more to do.
    fn advance(&mut self) -> bool {
        let has_reached_first = self.code.is_some();
        let target = if has_reached_first { self.last } else { self.first };
        let step = target.step.min(self.timeline.moment().step + STEPS_PER_PIECE);
        self.timeline.seek(Moment { step, at: target.at });
        if step < target.step {
            return true;
        }
        if has_reached_first {
            return false;
        }

        // The replay has reached `first`. Encode that moment, and go on to `last` only if the history is long.
        let trace_hash = self.timeline.world().trace_hash();
        self.code = Some(Code::new(self.play.recording.clone(), target, trace_hash).encode());
        is_long(self.last)
    }

    fn percent(&self) -> u64 {
        self.timeline.moment().step * 100 / self.last.step.max(1)
    }
}

#[cfg(test)]
mod tests;
