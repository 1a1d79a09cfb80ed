//! The tables of the encodings for the library's decoder.

use encoding_rs::Encoding;
use raft_scenario::{DecodedFile, decode};

pub(crate) fn read(bytes: &[u8]) -> Result<DecodedFile, String> {
    let decoder = |label: &str, bytes: &[u8]| {
        let (text, had_errors) = Encoding::for_label(label.as_bytes())?.decode_with_bom_removal(bytes);
        (!had_errors).then(|| text.into_owned())
    };
    decode(bytes, &decoder, guess_encoding::guess(bytes))
}
