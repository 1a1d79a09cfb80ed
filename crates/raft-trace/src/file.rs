//! Reads a whole trace from a file or a pipe, compressed or not.

use std::io::{self, Read};

use crate::{Reader, Trace};

/// Reads a trace. If it is compressed with gzip, it is decompressed.
///
/// # Errors
///
/// If the input fails. A compressed file that is cut off is read up to there.
pub fn read(mut input: impl Read) -> io::Result<Trace> {
    let mut reader = Reader::default();
    let mut piece = vec![0; 1 << 16];
    loop {
        match input.read(&mut piece) {
            Ok(0) => return Ok(reader.finish()),
            Ok(len) => reader.push(&piece[..len]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => (),
            Err(error) => return Err(error),
        }
    }
}
