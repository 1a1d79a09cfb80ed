//! Encodes a trace in a link: `#trace=` followed by the gzipped file in base64url.

use std::io::Write as _;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::write::GzEncoder;

/// The most characters after `#trace=`. `web/element/opening/traces.js` has the same limit.
pub const LEN_MAX: usize = 16_000;

/// A link that opens the trace in the page at this address, or `None` if the trace is too long for a link.
#[must_use]
pub fn to(page: &str, trace: &[u8]) -> Option<String> {
    // Deflate compresses by at most 1,032:1, so anything larger cannot fit.
    if trace.len() > LEN_MAX * 1_032 {
        return None;
    }
    let code = encode(trace);
    let page = page.split('#').next().unwrap_or(page);
    (code.len() <= LEN_MAX).then(|| format!("{page}#trace={code}"))
}

/// Encodes the part after `#trace=`, without a length limit. A trace that is already compressed is not compressed
/// again.
#[must_use]
pub fn encode(trace: &[u8]) -> String {
    if trace.starts_with(&[0x1f, 0x8b]) {
        return URL_SAFE_NO_PAD.encode(trace);
    }
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    let packed = encoder.write_all(trace).and_then(|()| encoder.finish());
    URL_SAFE_NO_PAD.encode(packed.expect("writing to memory cannot fail"))
}
