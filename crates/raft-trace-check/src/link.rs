//! Encodes a trace in a link: `#trace=` followed by a gzipped trace in base64url.
//!
//! A link does not contain the file. Its events are written anew from the fields that were read, on the same lines and
//! with the same verdict. The program's other output, a logger's prefixes and unknown fields are left out.

use std::io::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::write::GzEncoder;

use crate::limits::Limits;
use crate::reader::Reader;

/// The most characters after `#trace=`. `web/element/opening/traces.js` has the same limit.
pub const LEN_MAX: usize = 16_000;

/// Deflate compresses by at most 1,032:1, so a longer text cannot fit in a link.
const TEXT_BYTES_MAX: usize = LEN_MAX * 1_032;

/// A link that opens the trace in the page at this address, or `None` if the trace is too long for a link.
#[must_use]
pub fn to(page: &str, trace: &[u8]) -> Option<String> {
    let code = pack(&rewrite(trace, TEXT_BYTES_MAX)?);
    let page = page.split('#').next().unwrap_or(page);
    (code.len() <= LEN_MAX).then(|| format!("{page}#trace={code}"))
}

/// Encodes the part after `#trace=`, however long it gets. The trace can be in any form that [`read()`](crate::read)
/// accepts. One that `read` refuses as too large is encoded as an empty trace.
#[must_use]
pub fn encode(trace: &[u8]) -> String {
    pack(&rewrite(trace, usize::MAX).unwrap_or_default())
}

fn rewrite(trace: &[u8], bytes_max: usize) -> Option<String> {
    let mut reader = Reader::with_limits(Limits::STANDARD);
    reader.push(trace);
    reader.load().rewrite(bytes_max)
}

fn pack(text: &str) -> String {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    let packed = encoder.write_all(text.as_bytes()).and_then(|()| encoder.finish());
    URL_SAFE_NO_PAD.encode(packed.expect("writing to memory cannot fail"))
}
