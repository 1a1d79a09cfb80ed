//! Decodes a file to UTF-8 incrementally. Handles gzip and UTF-16, and recognizes archives. A trace can be too
//! large to decode at once, and stored links hold traces in UTF-16 without a byte order mark, so this is separate from
//! `playground-encoding`.
//!
//! A decoder waits for the file's first bytes, which identify its format. For gzip, it passes the unpacked bytes to a
//! second decoder, since they can be in any format again.

use std::io::Write as _;
use std::mem;

use flate2::write::MultiGzDecoder;

use crate::limits::TooLarge;
use crate::problem::Problem;

/// How many bytes identify a file's format.
const START_LEN: usize = 6;
/// A download may compress a compressed file again. The limit stops a file that contains itself.
const LAYERS_MAX: u8 = 3;
/// Compressed bytes are unpacked this many at a time, because they can grow a thousandfold.
const PACKED_PIECE_LEN: usize = 1_024;

/// The first bytes of formats that the user has to unpack. This includes gzip only beyond `LAYERS_MAX` layers.
const ARCHIVES: [(&[u8], &str); 6] = [
    (b"PK\x03\x04", "ZIP"),
    (b"7z\xbc\xaf", "7z"),
    (b"\xfd7zXZ", "xz"),
    (b"BZh", "bzip2"),
    (b"\x28\xb5\x2f\xfd", "Zstandard"),
    (b"\x1f\x8b", "gzip"),
];

/// Receives the decoded text in pieces.
type TextSink<'a> = &'a mut dyn FnMut(&[u8]) -> Result<(), TooLarge>;

#[derive(Debug)]
pub(crate) struct Decoder {
    format: Format,
    /// Bytes that cannot be decoded until more arrive.
    undecoded: Vec<u8>,
    /// How many layers of gzip enclose this decoder's input.
    layer: u8,
    /// How many bytes have been pushed.
    bytes: usize,
    bytes_max: usize,
}

#[derive(Debug)]
enum Format {
    Unknown,
    Utf8,
    /// PowerShell writes UTF-16 when it redirects a program's output.
    Utf16(fn([u8; 2]) -> u16),
    Gzip(Box<GzipLayer>),
    Unreadable(Problem),
}

#[derive(Debug)]
struct GzipLayer {
    /// Collects the unpacked bytes in its vector.
    gzip: MultiGzDecoder<Vec<u8>>,
    /// Decodes the unpacked bytes.
    content: Decoder,
}

impl Decoder {
    /// `bytes_max` limits the file, and each layer of its content.
    pub(crate) fn new(bytes_max: usize) -> Decoder {
        Decoder {
            format: Format::Unknown,
            undecoded: Vec::new(),
            layer: 0,
            bytes: 0,
            bytes_max,
        }
    }

    /// Decodes the file's next bytes and passes the text to `out`.
    pub(crate) fn push(&mut self, bytes: &[u8], out: TextSink<'_>) -> Result<(), TooLarge> {
        self.bytes = self.bytes.saturating_add(bytes.len());
        if self.bytes > self.bytes_max {
            return Err(TooLarge::File {
                bytes_max: self.bytes_max,
            });
        }
        self.decode(bytes, out)
    }

    fn decode(&mut self, bytes: &[u8], out: TextSink<'_>) -> Result<(), TooLarge> {
        match &mut self.format {
            Format::Unknown => {
                self.undecoded.extend_from_slice(bytes);
                if self.undecoded.len() >= START_LEN {
                    self.detect_format(out)?;
                }
            }
            Format::Utf8 => out(bytes)?,
            Format::Utf16(read_unit) => {
                self.undecoded.extend_from_slice(bytes);
                let mut units: Vec<u16> = self
                    .undecoded
                    .as_chunks()
                    .0
                    .iter()
                    .map(|&pair| read_unit(pair))
                    .collect();
                // The first half of a surrogate pair waits for the second.
                units.pop_if(|last| (0xd800..0xdc00).contains(last));
                self.undecoded.drain(..2 * units.len());
                out(String::from_utf16_lossy(&units).as_bytes())?;
            }
            Format::Gzip(layer) => {
                let GzipLayer { gzip, content } = &mut **layer;
                for piece in bytes.chunks(PACKED_PIECE_LEN) {
                    let written = gzip.write_all(piece).and(gzip.flush());
                    content.push(&mem::take(gzip.get_mut()), out)?;
                    if written.is_err() {
                        self.format = Format::Unreadable(Problem::Damaged);
                        break;
                    }
                }
            }
            Format::Unreadable(_) => (),
        }
        Ok(())
    }

    /// Flushes the remaining bytes. Returns the problem if the file could not be read to its end.
    pub(crate) fn finish(mut self, out: TextSink<'_>) -> Result<Option<Problem>, TooLarge> {
        if matches!(self.format, Format::Unknown) {
            self.detect_format(out)?;
        }
        Ok(match self.format {
            Format::Gzip(layer) => {
                let GzipLayer { gzip, content } = *layer;
                let content_problem = content.finish(out)?;
                let is_damaged = gzip.finish().is_err();
                content_problem.or(is_damaged.then_some(Problem::Damaged))
            }
            Format::Unreadable(problem) => Some(problem),
            _ => None,
        })
    }

    fn detect_format(&mut self, out: TextSink<'_>) -> Result<(), TooLarge> {
        let start = mem::take(&mut self.undecoded);
        self.format = match start[..] {
            // The magic number of gzip.
            [0x1f, 0x8b, ..] if self.layer < LAYERS_MAX => {
                let content = Decoder {
                    layer: self.layer + 1,
                    ..Decoder::new(self.bytes_max)
                };
                let gzip = MultiGzDecoder::new(Vec::new());
                Format::Gzip(Box::new(GzipLayer { gzip, content }))
            }

            // The byte order marks of UTF-32.
            [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => Format::Unreadable(Problem::NotUtf8),

            // UTF-16 starts with a byte order mark, or with ASCII text in which every other byte is zero.
            [0xff, 0xfe, ..] | [1..=0xff, 0, 1..=0xff, 0, ..] => Format::Utf16(u16::from_le_bytes),
            [0xfe, 0xff, ..] | [0, 1..=0xff, 0, 1..=0xff, ..] => Format::Utf16(u16::from_be_bytes),
            _ => match ARCHIVES.iter().find(|(mark, _)| start.starts_with(mark)) {
                Some((_, name)) => Format::Unreadable(Problem::Archive(name)),
                None => Format::Utf8,
            },
        };
        self.decode(&start, out)
    }
}
