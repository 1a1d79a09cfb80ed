//! Writes a recording as a scenario that reproduces it.
//!
//! The recording is replayed. For each command, `wordings` proposes instructions, the plainest first, and the first one
//! that the parser turns back into the recorded commands is used. If none is exact, a comment in the script says so.
//!
//! Commands share a block if no time passes and nothing else happens between them.

mod quoting;
mod settings;
mod wordings;

use raft_core::Instant;
use raft_sim::{Command, Config, Moment, Recording, Replayer, World};

use crate::attempts::{VERSION_LINE, has_manual_snapshot};
use crate::instruction::Instruction;
use crate::line::{SourceLine, TIME_US_MAX};
use crate::newcomers;
use crate::quantities::time;
use crate::refusal::refusal_failure;
use crate::setting::reserve_line;
use crate::spelling::in_ascii;
use quoting::is_line_break;
pub use quoting::is_quotable;
use wordings::wordings;

/// A piece takes about a millisecond.
const STEPS_PER_PIECE: u64 = 1_000;
/// The seed of a scenario without a `seed:` line.
const DEFAULT_SEED: u64 = 1;

/// Writes a scenario that reproduces the recording's history up to `end`.
///
/// # Panics
///
/// If the recording's configuration does not pass [`Config::check`].
pub fn script_of(recording: &Recording, end: Moment, title: &str) -> String {
    let mut writer = ScriptWriter::new(recording, end, title);
    while writer.advance() {}
    writer.finish()
}

/// The title and the settings, followed by a blank line.
fn header(recording: &Recording, title: &str) -> String {
    let title = title.replace(is_line_break, " ");
    let title = if in_ascii(&title).trim().is_empty() {
        "Untitled"
    } else {
        title.trim()
    };
    let mut text = format!("{VERSION_LINE}\ntitle: {title}\n");
    if recording.seed != DEFAULT_SEED {
        text += &format!("seed: {}\n", recording.seed);
    }
    let settings = settings::header_lines(&recording.config);
    for line in settings.into_iter().chain(newcomers::header_lines(recording)) {
        text.extend([&line, "\n"]);
    }
    // Scripts call this setting "manual snapshot reserve". It only matters if a snapshot is taken on command.
    let retention = recording.config.manual_retention;
    if retention != Config::default().manual_retention && has_manual_snapshot(recording) {
        text.extend([&reserve_line(retention), "\n"]);
    }
    text + "\n"
}

/// Does the work of [`script_of`] in pieces, because replaying a long history takes a while.
pub struct ScriptWriter<'a> {
    recording: &'a Recording,
    end: Moment,
    player: Replayer,
    /// The header and the finished blocks.
    text: String,
    /// The beginning of the current block, like "at 5 ms". Empty before the first block.
    trigger: String,
    /// The actions of the current block.
    actions: Vec<String>,
    /// The moment at which the current block ends.
    written_until: Option<Moment>,
    /// How many steps the simulator has taken at the current time, since the last command.
    steps_at_current_time: u64,
}

impl<'a> ScriptWriter<'a> {
    /// # Panics
    ///
    /// If the recording's configuration does not pass [`Config::check`].
    pub fn new(recording: &'a Recording, end: Moment, title: &str) -> ScriptWriter<'a> {
        ScriptWriter {
            recording,
            end,
            player: Replayer::new(recording),
            text: header(recording, title),
            trigger: String::new(),
            actions: Vec::new(),
            written_until: None,
            steps_at_current_time: 0,
        }
    }

    /// Replays the next piece, which ends with an instruction at the latest. Returns whether there is more to do.
    pub fn advance(&mut self) -> bool {
        for _ in 0..STEPS_PER_PIECE {
            let next_step_at = self.player.next_step_at(self.recording);
            if self.player.world.steps() >= self.end.step || next_step_at.is_none_or(|at| at > self.last_time()) {
                return false;
            }
            if let Some((moment, _)) = self.player.next_command(self.recording) {
                self.write_commands(moment.at, self.end.step);
                break;
            }
            self.replay_step();
        }
        true
    }

    /// How far the history has been replayed.
    pub fn now(&self) -> Instant {
        self.player.world.now()
    }

    /// The time of the end, or else the latest time that a script can name.
    fn last_time(&self) -> Instant {
        self.end.at.min(Instant(TIME_US_MAX))
    }

    /// Replays a step that is not a command, and so needs no line in the script.
    fn replay_step(&mut self) {
        let before = self.player.world.now();
        self.player.step(self.recording, &mut ());
        if self.player.world.now() != before {
            self.steps_at_current_time = 0;
        }
        self.steps_at_current_time += 1;
    }

    /// Writes the next command and any later ones that belong to the same instruction.
    fn write_commands(&mut self, at: Instant, end_step: u64) {
        self.begin_block(at);
        let (mut action, command_count) = self.choose_wording(at, end_step);

        let mut events = Vec::new();
        for _ in 0..command_count {
            self.player.step(self.recording, &mut events);
        }
        // A refused request fails the script unless it begins with "try to". A comment needs no such prefix.
        if refusal_failure(&events, &self.player.world).is_some() && !action.starts_with('#') {
            action.insert_str(0, "try to ");
        }
        self.actions.push(action);
        self.written_until = Some(self.player.world.moment());
        self.steps_at_current_time = 0;
    }

    /// Chooses an instruction for the next command. Returns its text and the number of commands that it stands for.
    fn choose_wording(&self, at: Instant, end_step: u64) -> (String, usize) {
        let world = &self.player.world;
        let (_, command) = &self.recording.commands[self.player.commands_done];
        let candidates = match command {
            Command::Crash { server } if self.recording.is_planned_stop(self.player.commands_done) => {
                vec![format!("stop S{server}")]
            }
            _ => wordings(command, world),
        };
        for wording in &candidates {
            if let Some(command_count) = self.commands_covered(wording, at, end_step) {
                return (wording.clone(), command_count);
            }
        }
        (inexact_wording(&candidates, world), 1)
    }

    /// How many commands a wording stands for, if they are exactly the next recorded ones: in consecutive steps before
    /// `end_step`, all at the time `at`.
    fn commands_covered(&self, wording: &str, at: Instant, end_step: u64) -> Option<usize> {
        let world = &self.player.world;
        let commands = commands_of(wording, world)?;
        let remaining = &self.recording.commands[self.player.commands_done..];
        let recorded = remaining.get(..commands.len())?;

        // Pair each command with the moment at which the script would record it, and compare.
        let moments = (world.steps()..end_step).map(|step| Moment { step, at });
        let is_exact = moments.zip(commands).eq(recorded.iter().cloned());
        is_exact.then_some(recorded.len())
    }

    /// Begins a block at this time, unless the current one ends at the very same moment.
    fn begin_block(&mut self, at: Instant) {
        let world = &self.player.world;
        let at = at.max(world.now());
        if self.written_until == Some(Moment { at, ..world.moment() }) {
            return;
        }
        let mut trigger = format!("at {}", time(at.0));
        // A plain "at" would first run every step that is due by then, so say how many of them to run.
        if world.next_step_at().is_some_and(|next| next <= at) {
            let steps = if at == world.now() {
                self.steps_at_current_time
            } else {
                0
            };
            trigger += &format!(" after {steps} step{}", if steps == 1 { "" } else { "s" });
        }
        self.end_block();
        self.trigger = trigger;
    }

    /// Appends the current block to the text. A single action goes on the same line as the trigger.
    fn end_block(&mut self) {
        if self.trigger.is_empty() {
            return;
        }
        self.text += &self.trigger;
        match self.actions.as_slice() {
            [] => {}
            [action] => self.text.extend([": ", action.as_str()]),
            actions => {
                self.text += ":";
                for action in actions {
                    self.text.extend(["\n    ", action.as_str()]);
                }
            }
        }
        self.actions.clear();
        self.text += "\n";
    }

    /// Adds the last block. It expects the violations, so that the script has no failures.
    pub fn finish(mut self) -> String {
        let end = self.last_time();
        let world = &self.player.world;
        // The clock can only move on to `end` if no step is due by then. Such a step is not part of the history.
        let can_idle = world.next_step_at().is_none_or(|next| next > end);
        self.begin_block(if can_idle { end } else { world.now() });
        if let Some(properties) = self.player.world.properties() {
            for violation in properties.violations() {
                let property = violation.property.id();
                self.actions.push(format!("expect violated {property}"));
            }
        }
        self.end_block();
        if end < self.end.at {
            self.text += "# The history goes on, but a script cannot name a later time.\n";
        }
        self.text
    }
}

/// The commands that a single instruction gives now, if it parses and can be carried out.
fn commands_of(wording: &str, world: &World) -> Option<Vec<Command>> {
    let source = SourceLine::new(1, wording).without_hints();
    let mut line = source.line();
    match Instruction::parse(&mut line) {
        Ok(instruction) if line.is_at_end() => instruction.commands(world).ok(),
        _ => None,
    }
}

/// The last wording, marked as inexact. If it cannot be carried out at all, it becomes a comment.
fn inexact_wording(wordings: &[String], world: &World) -> String {
    let wording = wordings.last().map_or("", String::as_str);
    match commands_of(wording, world) {
        Some(_) => format!("{wording}  # Not exactly what was recorded."),
        None => format!("# A script cannot do this here: {wording}"),
    }
}
