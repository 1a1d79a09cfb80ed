//! Reads a whole trace from a file or a pipe, compressed or not.

use std::io::{self, Read};

use crate::limits::Limits;
use crate::reader::{Reader, Trace};

/// Reads a trace. If it is compressed with gzip, it is decompressed.
///
/// # Errors
///
/// Fails if reading the input fails, or with [`io::ErrorKind::FileTooLarge`] if it exceeds a limit in `docs/traces.md`.
/// A truncated gzip file is not an error: it is read as far as it goes.
pub fn read(mut input: impl Read) -> io::Result<Trace> {
    let mut reader = Reader::with_limits(Limits::STANDARD);
    let mut piece = vec![0; 1 << 16];
    while reader.too_large().is_none() {
        match input.read(&mut piece) {
            Ok(0) => break,
            Ok(len) => reader.push(&piece[..len]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => (),
            Err(error) => return Err(error),
        }
    }
    let mut loading = reader.load();
    while loading.advance(usize::MAX) {}
    if let Some(why) = loading.too_large() {
        return Err(io::Error::new(io::ErrorKind::FileTooLarge, why));
    }
    Ok(loading.finish())
}
