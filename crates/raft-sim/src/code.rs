//! Codes: a recording encoded as text that fits in a link.
//!
//! A code is `v1.` followed by the bits below in base64url, starting with the lowest bit of the first byte. Numbers use
//! a variable number of bits ([`bits`]), with a minimum size chosen for each field. Rounding them up to whole bytes
//! would make a typical link too long.
//!
//! 1. A zero bit. (If it is a one, the rest of the byte is zero, and the remaining bytes hold this whole list,
//!    deflated.)
//! 2. The engine version, 16 bits of the trace hash, and the seed, preceded by its length in bytes (3 bits).
//! 3. The fields of the [configuration](Config) that differ from the *usual values*, a frozen set of defaults.
//! 4. The number of commands. If there are any, 12 bits for the format of their moments.
//! 5. The moment, tag and fields of each command. The tags are in [`tags`].
//! 6. The moment to show: how many commands come after it, and the moment itself.
//! 7. Zero bits that pad the last byte.
//!
//! A *moment* is a step count and a time, written as a difference from the previous one ([`moments`]). Each `put_`
//! function writes one part of the list above, and the matching `take_` function reads it.
//!
//! Version 1 can be extended with new tags, but existing tags never change: people keep their links.

mod base64url;
mod bits;
mod codec;
mod deflate;
mod engine;
mod error;
mod moments;
mod size;
mod tag_macros;
mod tags;
mod text_context;
mod texts;

use crate::{Command, Config, Moment, Recording, TraceHash};
use codec::{Codec, Reader, Writer};
use moments::MomentFormat;

pub use engine::{Conversion, ENGINE};
pub use error::{CodeError, CodeProblem, CodeSection};
pub use size::CodeSize;

/// The first byte of a code whose content is deflated.
const DEFLATED: u8 = 1;

// The sizes of the fixed-width fields.
const TRACE_BITS: u32 = 16;
const SEED_LEN_BITS: u32 = 3;

// The minimum sizes of the variable-length numbers.
const ENGINE_MIN_BITS: u32 = 2;
const COMMAND_COUNT_MIN_BITS: u32 = 4;
const LATER_COMMANDS_MIN_BITS: u32 = 0;

/// A recording and a moment to show, along with the data needed to detect that a replay differs.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Code {
    /// The history to replay.
    pub recording: Recording,
    /// The moment to show.
    pub moment: Moment,
    /// The [version of the engine](ENGINE) that made the code.
    pub engine: u32,
    /// The first 16 bits of the trace hash at the moment.
    pub trace: u16,
}

impl Code {
    /// The format version of newly written codes. All earlier versions can be read.
    pub const VERSION: u32 = 1;

    /// The maximum length of a code's text, in bytes.
    pub const LEN_MAX: usize = "v1.".len() + (Code::BYTES_MAX * 4).div_ceil(3);

    /// The maximum size of a code's content in bytes, whether deflated or inflated.
    pub const BYTES_MAX: usize = 64 * 1024;

    /// The maximum number of commands in a code.
    pub const COMMANDS_MAX: u64 = 10_000;

    /// Creates the code for a moment in a recording. `hash` is the trace hash at that moment.
    #[must_use]
    pub fn new(recording: Recording, moment: Moment, hash: TraceHash) -> Code {
        Code {
            recording,
            moment,
            engine: ENGINE,
            trace: first_bits(hash),
        }
    }

    /// Whether a replay matches the original history, judging by the trace hash at the code's moment.
    #[must_use]
    pub fn matches(&self, hash: TraceHash) -> bool {
        self.trace == first_bits(hash)
    }

    /// Encodes the code as text.
    ///
    /// The text can be [decoded](Code::decode) if the configuration and all settings in commands are valid, if the
    /// commands' moments are in order and have distinct step counts, and if there are at most [`Code::COMMANDS_MAX`]
    /// commands, 64 items in each list and [`Code::BYTES_MAX`] bytes in all.
    #[must_use]
    pub fn encode(&self) -> String {
        let plain = self.to_bytes();
        let deflated = [&[DEFLATED], deflate::deflate(&plain).as_slice()].concat();
        let shorter = if deflated.len() < plain.len() { deflated } else { plain };
        format!("v{}.{}", Code::VERSION, base64url::encode(&shorter))
    }

    /// Decodes a code. This takes at most a few megabytes of memory, whatever the input.
    ///
    /// The length of the history is not checked. A caller that seeks to a moment a million years away should do so step
    /// by step.
    ///
    /// # Errors
    ///
    /// Returns the first problem found, along with its location.
    pub fn decode(text: &str) -> Result<Code, CodeError> {
        if text.len() > Code::LEN_MAX {
            return Err(CodeError::TooLong { bytes: text.len() });
        }
        let (version, letters) = text.split_once('.').ok_or(CodeError::NoVersion)?;
        let version = version.strip_prefix('v').and_then(|version| version.parse().ok());
        match version.ok_or(CodeError::NoVersion)? {
            Code::VERSION => {}
            version => return Err(CodeError::UnknownVersion { version }),
        }

        let first_letter_position = text.len() - letters.len() + 1;
        let bytes = base64url::decode(letters, first_letter_position)?;
        match bytes.split_first() {
            Some((&DEFLATED, deflated)) => Code::from_bytes(&deflate::inflate(deflated, Code::BYTES_MAX)?),
            _ => Code::from_bytes(&bytes),
        }
    }

    fn to_bytes(&self) -> Vec<u8> {
        let Recording {
            config, seed, commands, ..
        } = &self.recording;
        let mut w = Writer::default();
        let head = Head {
            engine: self.engine,
            trace: self.trace,
            seed: *seed,
        };
        put_head(&head, &mut w);
        config.put(&mut w);
        w.server_bits = codec::server_bits(config.servers);
        put_commands(commands, &mut w);
        put_view_moment(commands, self.moment, &mut w);
        w.bits.into_bytes()
    }

    fn from_bytes(bytes: &[u8]) -> Result<Code, CodeError> {
        let mut r = Reader::new(bytes);
        let Head { engine, trace, seed } = take_head(&mut r);
        r.bits.check().map_err(in_section(CodeSection::Head))?;

        let config = Config::take(&mut r);
        r.bits.check().map_err(in_section(CodeSection::Config))?;
        config
            .check()
            .map_err(CodeProblem::Config)
            .map_err(in_section(CodeSection::Config))?;

        r.server_bits = codec::server_bits(config.servers);
        let commands = take_commands(&mut r)?;
        let moment = take_view_moment(&commands, &mut r);
        r.bits.check().map_err(in_section(CodeSection::Moment))?;
        r.bits.end().map_err(in_section(CodeSection::End))?;
        Ok(Code {
            recording: Recording::with_commands(config, seed, commands),
            moment,
            engine,
            trace,
        })
    }
}

/// Encodes a scenario's text as an example name for links (`#example=s1.…`), so that the page opens it with its
/// captions.
#[must_use]
pub fn example_name(scenario: &str) -> String {
    format!("s1.{}", pack(scenario))
}

/// Decodes an [`example_name`]. Returns `None` if the name is damaged, or the text is longer than anyone writes by
/// hand.
#[must_use]
pub fn example_text(name: &str) -> Option<String> {
    const BYTES_MAX: usize = 256 * 1024;
    unpack(name.strip_prefix("s1.")?, BYTES_MAX)
}

/// Deflates a text and encodes it in base64url, so that it fits in a link.
#[must_use]
pub fn pack(text: &str) -> String {
    base64url::encode(&deflate::deflate(text.as_bytes()))
}

/// Reverses [`pack`]. Returns `None` if the input is damaged or the text is longer than `bytes_max`.
#[must_use]
pub fn unpack(letters: &str, bytes_max: usize) -> Option<String> {
    let packed = base64url::decode(letters, 0).ok()?;
    String::from_utf8(deflate::inflate(&packed, bytes_max).ok()?).ok()
}

/// The part of the trace hash that a code contains.
fn first_bits(hash: TraceHash) -> u16 {
    (hash.0 >> (u64::BITS - TRACE_BITS)) as u16
}

fn in_section(section: CodeSection) -> impl Fn(CodeProblem) -> CodeError {
    move |problem| CodeError::Wrong {
        place: section,
        problem,
    }
}

/// The fields before the configuration.
struct Head {
    engine: u32,
    trace: u16,
    seed: u64,
}

fn put_head(head: &Head, w: &mut Writer) {
    w.bits.bit(false); // Not deflated.
    w.bits.number(head.engine.into(), ENGINE_MIN_BITS);
    w.bits.bits(head.trace.into(), TRACE_BITS);

    let seed_bytes = (u64::BITS - head.seed.leading_zeros()).div_ceil(8).max(1);
    w.bits.bits(u64::from(seed_bytes) - 1, SEED_LEN_BITS);
    w.bits.bits(head.seed, 8 * seed_bytes);
}

fn take_head(r: &mut Reader<'_>) -> Head {
    if r.bits.bit() {
        // Plain content starts with a zero bit. Either the first byte is damaged, or the content was deflated twice.
        r.bits.fail(CodeProblem::Unknown {
            what: "beginning",
            tag: 1,
        });
    }
    let engine = r.bits.number(ENGINE_MIN_BITS);
    if engine > u32::MAX.into() {
        r.bits.fail(CodeProblem::NumberTooLarge);
    }
    let trace = r.bits.bits(TRACE_BITS);
    let seed_bytes = r.bits.bits(SEED_LEN_BITS) as u32 + 1;
    Head {
        engine: engine as u32,
        trace: trace as u16,
        seed: r.bits.bits(8 * seed_bytes),
    }
}

fn put_commands(commands: &[(Moment, Command)], w: &mut Writer) {
    w.bits.number(commands.len() as u64, COMMAND_COUNT_MIN_BITS);
    if commands.is_empty() {
        return;
    }

    let format = MomentFormat::shortest(commands);
    format.put(w);
    let mut last = Moment::default();
    for (moment, command) in commands {
        format.put_moment(last, *moment, w);
        texts::put_command(command, w);
        last = *moment;
    }
}

fn take_commands(r: &mut Reader<'_>) -> Result<Vec<(Moment, Command)>, CodeError> {
    let max = Code::COMMANDS_MAX;
    let mut commands = Vec::new();
    let count = r.bits.number(COMMAND_COUNT_MIN_BITS);
    if count > max {
        r.bits.fail(CodeProblem::TooMany { count, max });
    }
    // Without commands, the code stores no format, and this value is never used.
    let format = if count == 0 {
        MomentFormat::VIEW
    } else {
        MomentFormat::take(r)
    };
    r.bits.check().map_err(in_section(CodeSection::Commands))?;

    for nth in 1..=count {
        let last = moment_before(&commands, commands.len());
        let moment = format.take_moment(last, r);
        // Each command is a step, so two commands cannot have the same step count.
        if nth > 1 && moment.step == last.step {
            r.bits.fail(CodeProblem::OutOfOrder);
        }
        let command = texts::take_command(r);
        r.bits.check().map_err(in_section(CodeSection::Command { nth }))?;
        commands.push((moment, command));
    }
    Ok(commands)
}

/// Writes the moment to show, relative to the last command before it.
fn put_view_moment(commands: &[(Moment, Command)], moment: Moment, w: &mut Writer) {
    let before = commands_before(commands, moment);
    w.bits.number((commands.len() - before) as u64, LATER_COMMANDS_MIN_BITS);
    MomentFormat::VIEW.put_moment(moment_before(commands, before), moment, w);
}

fn take_view_moment(commands: &[(Moment, Command)], r: &mut Reader<'_>) -> Moment {
    let after = r.bits.number(LATER_COMMANDS_MIN_BITS);
    let before = (commands.len() as u64).checked_sub(after).unwrap_or_else(|| {
        r.bits.fail(CodeProblem::OutOfOrder);
        0
    });
    let before = before as usize;
    let moment = MomentFormat::VIEW.take_moment(moment_before(commands, before), r);
    if commands_before(commands, moment) != before {
        r.bits.fail(CodeProblem::OutOfOrder);
    }
    moment
}

/// The number of commands at or before a moment.
fn commands_before(commands: &[(Moment, Command)], moment: Moment) -> usize {
    commands.partition_point(|(command, _)| command.step <= moment.step && command.at <= moment.at)
}

/// The moment of `commands[count - 1]`, or the start of the history if `count` is zero.
fn moment_before(commands: &[(Moment, Command)], count: usize) -> Moment {
    let last = count.checked_sub(1).and_then(|last| commands.get(last));
    last.map_or(Moment::default(), |(moment, _)| *moment)
}
