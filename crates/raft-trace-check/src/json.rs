//! Reads one line of JSON without copying it.
//!
//! Programs write traces with `printf`, so this accepts what `serde_json` rejects: trailing commas, leading zeros, and
//! strings with control characters, unknown escapes or bytes that are not UTF-8. Nested values stay text until their
//! parts are needed, so a mistake in one spares the other fields. Skipping a slightly malformed event would be worse,
//! because a missing event can change the verdict.

use std::borrow::Cow;

/// Why a text is not valid JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Malformed {
    /// The line ends before the value does.
    CutOff,
    /// The byte at this offset is not allowed there.
    At(usize),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum JsonValue<'a> {
    Null,
    Bool(bool),
    /// Kept as text, because a double cannot hold nanoseconds since 1970.
    Number(&'a str),
    Text(Cow<'a, str>),
    /// The text of the list, with its brackets.
    List(&'a [u8]),
    /// The text of the object, with its braces.
    Object(&'a [u8]),
}

/// Terms and indexes must be below this limit, so that incrementing them cannot overflow.
const NUMBER_MAX: u64 = 1 << 62;

impl JsonValue<'_> {
    pub(crate) fn as_u64(&self) -> Option<u64> {
        let number = match self {
            JsonValue::Number(digits) => digits.parse().ok().or_else(|| parse_whole_decimal(digits)),
            JsonValue::Text(digits) => digits.parse().ok(),
            _ => None,
        };
        number.filter(|number| *number < NUMBER_MAX)
    }

    /// A string's content, or a number's digits as written.
    pub(crate) fn as_name(&self) -> Option<&str> {
        match self {
            JsonValue::Number(digits) => Some(digits),
            JsonValue::Text(text) => Some(text),
            _ => None,
        }
    }

    pub(crate) fn as_bool(&self) -> Option<bool> {
        match self {
            JsonValue::Bool(flag) => Some(*flag),
            _ => None,
        }
    }
}

/// Parses an integer that is written like `5.0`, as some languages print it.
fn parse_whole_decimal(digits: &str) -> Option<u64> {
    let (whole, fraction) = digits.split_once('.')?;
    let is_zero = fraction.bytes().all(|digit| digit == b'0');
    if is_zero { whole.parse().ok() } else { None }
}

/// Calls `each` for every field of an object, in order. Returns the position after the object.
pub(crate) fn fields<'a>(text: &'a [u8], mut each: impl FnMut(&str, JsonValue<'a>)) -> Result<usize, Malformed> {
    let mut scanner = Scanner { text, at: 0 };
    scanner.expect(b'{')?;
    loop {
        // A trailing comma is allowed, because a `printf` loop leaves one.
        if scanner.accept(b'}') {
            return Ok(scanner.at);
        }
        let key = scanner.string()?;
        scanner.expect(b':')?;
        let value = scanner.value()?;
        each(&key, value);
        if scanner.accept(b'}') {
            return Ok(scanner.at);
        }
        scanner.expect(b',')?;
    }
}

/// Calls `each` for every item of a list, in order.
pub(crate) fn items<'a>(text: &'a [u8], mut each: impl FnMut(JsonValue<'a>)) -> Result<(), Malformed> {
    let mut scanner = Scanner { text, at: 0 };
    scanner.expect(b'[')?;
    loop {
        if scanner.accept(b']') {
            return Ok(());
        }
        each(scanner.value()?);
        if scanner.accept(b']') {
            return Ok(());
        }
        scanner.expect(b',')?;
    }
}

/// The length of the object or list at the start of `text`. Its content is not validated.
pub(crate) fn len(text: &[u8]) -> Result<usize, Malformed> {
    Scanner { text, at: 0 }.nested().map(<[u8]>::len)
}

/// Returns the string at the start of `text` and the number of bytes that it takes up.
pub(crate) fn string(text: &[u8]) -> Result<(Cow<'_, str>, usize), Malformed> {
    let mut scanner = Scanner { text, at: 0 };
    Ok((scanner.string()?, scanner.at))
}

/// More deeply nested values are left as written.
const DEPTH_MAX: u8 = 8;

/// A canonical text for a value, independent of whitespace and field order. `depth` counts the lists and objects around
/// the value. A malformed list or object is left as written.
pub(crate) fn canonical(value: &JsonValue<'_>, depth: u8) -> String {
    match value {
        JsonValue::Null => "null".to_string(),
        JsonValue::Bool(flag) => flag.to_string(),
        JsonValue::Number(digits) => (*digits).to_string(),
        JsonValue::Text(text) => format!("\"{}\"", text.replace('"', "\\\"")),
        JsonValue::List(text) => canonical_list(text, depth).unwrap_or_else(|| as_written(text)),
        JsonValue::Object(text) => canonical_object(text, depth).unwrap_or_else(|| as_written(text)),
    }
}

fn canonical_list(text: &[u8], depth: u8) -> Option<String> {
    if depth >= DEPTH_MAX {
        return None;
    }
    let mut parts = Vec::new();
    items(text, |item| parts.push(canonical(&item, depth + 1))).ok()?;
    Some(format!("[{}]", parts.join(",")))
}

fn canonical_object(text: &[u8], depth: u8) -> Option<String> {
    if depth >= DEPTH_MAX {
        return None;
    }
    let mut parts = Vec::new();
    fields(text, |key, value| {
        parts.push(format!("\"{key}\":{}", canonical(&value, depth + 1)));
    })
    .ok()?;
    parts.sort_unstable();
    Some(format!("{{{}}}", parts.join(",")))
}

fn as_written(text: &[u8]) -> String {
    String::from_utf8_lossy(text).into_owned()
}

/// A cursor in a text. A method that reads a value leaves the cursor just after it.
struct Scanner<'a> {
    text: &'a [u8],
    at: usize,
}

impl<'a> Scanner<'a> {
    fn peek(&self) -> Result<u8, Malformed> {
        self.text.get(self.at).copied().ok_or(Malformed::CutOff)
    }

    fn skip_space(&mut self) {
        while matches!(self.text.get(self.at), Some(b' ' | b'\t' | b'\r' | b'\n')) {
            self.at += 1;
        }
    }

    fn expect(&mut self, byte: u8) -> Result<(), Malformed> {
        self.skip_space();
        if self.peek()? != byte {
            return Err(Malformed::At(self.at));
        }
        self.at += 1;
        Ok(())
    }

    /// Skips whitespace, and then this byte if it follows. Returns whether it did.
    fn accept(&mut self, byte: u8) -> bool {
        self.skip_space();
        let found = self.text.get(self.at) == Some(&byte);
        self.at += usize::from(found);
        found
    }

    fn value(&mut self) -> Result<JsonValue<'a>, Malformed> {
        self.skip_space();
        match self.peek()? {
            b'"' => self.string().map(JsonValue::Text),
            b'{' => self.nested().map(JsonValue::Object),
            b'[' => self.nested().map(JsonValue::List),
            b'-' | b'0'..=b'9' => Ok(self.number()),
            b't' => self.word("true", JsonValue::Bool(true)),
            b'f' => self.word("false", JsonValue::Bool(false)),
            b'n' => self.word("null", JsonValue::Null),
            _ => Err(Malformed::At(self.at)),
        }
    }

    fn word(&mut self, word: &str, value: JsonValue<'a>) -> Result<JsonValue<'a>, Malformed> {
        let rest = &self.text[self.at..];
        if rest.starts_with(word.as_bytes()) {
            self.at += word.len();
            return Ok(value);
        }
        if word.as_bytes().starts_with(rest) {
            Err(Malformed::CutOff)
        } else {
            Err(Malformed::At(self.at))
        }
    }

    fn number(&mut self) -> JsonValue<'a> {
        let start = self.at;
        while matches!(
            self.text.get(self.at),
            Some(b'-' | b'+' | b'.' | b'e' | b'E' | b'0'..=b'9')
        ) {
            self.at += 1;
        }
        JsonValue::Number(std::str::from_utf8(&self.text[start..self.at]).unwrap_or_default())
    }

    /// The text of a list or an object. Its content is parsed only on demand.
    fn nested(&mut self) -> Result<&'a [u8], Malformed> {
        let start = self.at;
        let mut depth = 0_usize;
        loop {
            match self.peek()? {
                b'"' => {
                    self.skip_string()?;
                    continue;
                }
                b'{' | b'[' => depth += 1,
                b'}' | b']' => depth -= 1,
                _ => (),
            }
            self.at += 1;
            if depth == 0 {
                return Ok(&self.text[start..self.at]);
            }
        }
    }

    /// Moves from a string's opening quote past its closing one. Returns whether the string has escapes.
    fn skip_string(&mut self) -> Result<bool, Malformed> {
        let mut has_escapes = false;
        self.at += 1;
        loop {
            match self.peek()? {
                b'"' => break,
                b'\\' => {
                    has_escapes = true;
                    self.at += 2;
                }
                _ => self.at += 1,
            }
        }
        self.at += 1;
        Ok(has_escapes)
    }

    fn string(&mut self) -> Result<Cow<'a, str>, Malformed> {
        if self.peek()? != b'"' {
            return Err(Malformed::At(self.at));
        }
        let start = self.at + 1;
        let has_escapes = self.skip_string()?;
        let bytes = &self.text[start..self.at - 1];
        Ok(match str::from_utf8(bytes) {
            Ok(text) if has_escapes => Cow::Owned(unescape(text)),
            Ok(text) => Cow::Borrowed(text),
            // Escaping keeps names in another encoding distinct from each other.
            Err(_) => Cow::Owned(bytes.escape_ascii().to_string()),
        })
    }
}

fn unescape(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text.chars();
    while let Some(letter) = rest.next() {
        if letter != '\\' {
            plain.push(letter);
            continue;
        }
        plain.push(match rest.next() {
            Some('n') => '\n',
            Some('t') => '\t',
            Some('r') => '\r',
            Some('b') => '\u{8}',
            Some('f') => '\u{c}',
            Some('u') => unicode(&mut rest),
            Some(other) => other,
            None => char::REPLACEMENT_CHARACTER,
        });
    }
    plain
}

/// Decodes the character after `\u`. Characters outside the Basic Multilingual Plane are written as a surrogate pair.
fn unicode(rest: &mut std::str::Chars<'_>) -> char {
    const HEX_DIGITS: usize = 4;
    const ESCAPE_LEN: usize = "\\u".len() + HEX_DIGITS;
    let number = |text: &str| {
        text.get(..HEX_DIGITS)
            .and_then(|digits| u16::from_str_radix(digits, 16).ok())
    };
    let Some(first) = number(rest.as_str()) else {
        return char::REPLACEMENT_CHARACTER;
    };
    *rest = rest.as_str()[HEX_DIGITS..].chars();

    // The next escape is consumed only if it completes a surrogate pair.
    let second = rest.as_str().strip_prefix("\\u").and_then(number);
    let pair = [first, second.unwrap_or_default()];
    let Some(Ok(letter)) = char::decode_utf16(pair).next() else {
        return char::REPLACEMENT_CHARACTER;
    };
    if letter.len_utf16() == pair.len() {
        *rest = rest.as_str()[ESCAPE_LEN..].chars();
    }
    letter
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Vec<(String, String)>, Malformed> {
        let mut found = Vec::new();
        fields(text.as_bytes(), |key, value| {
            let value = match value {
                JsonValue::List(text) | JsonValue::Object(text) => String::from_utf8_lossy(text).into_owned(),
                other => format!("{other:?}"),
            };
            found.push((key.to_string(), value));
        })?;
        Ok(found)
    }

    fn pair(key: &str, value: &str) -> (String, String) {
        (key.to_string(), value.to_string())
    }

    #[test]
    fn fields_keep_numbers_and_nested_values_as_text() {
        let expected = vec![
            pair("t", "Number(\"1712329729.602453700\")"),
            pair("x", "{\"a\":[1,\"}\"]}"),
            pair("ok", "Bool(true)"),
        ];
        let text = r#" { "t":1712329729.602453700 , "x":{"a":[1,"}"]},"ok":true} rest"#;
        assert_eq!(read(text), Ok(expected));
        assert_eq!(read("{}"), Ok(Vec::new()));
    }

    #[test]
    fn escapes_are_resolved() {
        let text = r#"{"a\"b":"\u00e9\n\ud83d\ude00\ud83d\\"}"#;
        assert_eq!(read(text), Ok(vec![pair("a\"b", "Text(\"é\\n😀\u{fffd}\\\\\")")]));
    }

    #[test]
    fn truncated_differs_from_malformed() {
        let whole = r#"{"a":1,"b":[true,{"c":"d\""}],"e":null}"#;
        for end in 0..whole.len() {
            assert_eq!(read(&whole[..end]), Err(Malformed::CutOff), "{}", &whole[..end]);
        }
        assert_eq!(read("{a:1}"), Err(Malformed::At(1)));
        assert_eq!(read("{\"a\" 1}"), Err(Malformed::At(5)));
        assert_eq!(read("{\"a\":nil}"), Err(Malformed::At(5)));
    }

    #[test]
    fn numbers_as_strings_or_decimals() {
        for (value, expected) in [
            (JsonValue::Number("7"), Some(7)),
            (JsonValue::Number("7.0"), Some(7)),
            (JsonValue::Text("7".into()), Some(7)),
            (JsonValue::Number("7.5"), None),
            (JsonValue::Number("-1"), None),
            (JsonValue::Number("18446744073709551616"), None),
        ] {
            assert_eq!(value.as_u64(), expected, "{value:?}");
        }
    }
}
