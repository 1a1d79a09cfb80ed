//! Reads times: seconds as a decimal number, or a date as in RFC 3339.

use chrono::{NaiveDate, NaiveDateTime, TimeDelta};

use crate::json::JsonValue;

const NS_PER_S: i64 = 1_000_000_000;

/// Reads a time as nanoseconds. A plain number is in units of `unit_ns`.
pub(crate) fn read(value: &JsonValue<'_>, unit_ns: i64) -> Option<i64> {
    match value {
        JsonValue::Number(digits) => parse_decimal(digits, unit_ns),
        JsonValue::Text(text) => parse_decimal(text, unit_ns).or_else(|| parse_date(text)),
        _ => None,
    }
}

/// Reads a time that should be in seconds, and returns it in nanoseconds together with the unit it actually has.
///
/// The unit is the coarsest one that does not overflow. Nanoseconds in an `i64` end in the year 2262, so the Unix time
/// `1700000000000` is too large for seconds and is read as milliseconds.
pub(crate) fn in_any_unit(value: &JsonValue<'_>) -> Option<(i64, &'static str)> {
    let units = [(NS_PER_S, "s"), (1_000_000, "ms"), (1_000, "us"), (1, "ns")];
    units
        .into_iter()
        .find_map(|(unit_ns, unit)| Some((read(value, unit_ns)?, unit)))
}

/// Writes a time as a decimal number of seconds, without rounding it.
pub(crate) fn in_seconds(at_ns: i64) -> String {
    let sign = if at_ns < 0 { "-" } else { "" };
    let digits = format!("{sign}{}.{:09}", (at_ns / NS_PER_S).abs(), (at_ns % NS_PER_S).abs());
    digits.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// The date, or else the time of day, that a logger has written anywhere before the JSON.
pub(crate) fn logged(before: &[u8]) -> Option<i64> {
    let full_date = possible_starts(before, "yyyy-mm-dd hh".len()).find_map(parse_date);
    full_date.or_else(|| possible_starts(before, "hh".len()).find_map(parse_time_of_day))
}

/// The rest of the text from each place that is `colon_offset` bytes before a colon, where a time could start.
fn possible_starts(text: &[u8], colon_offset: usize) -> impl Iterator<Item = &str> {
    text.utf8_chunks().flat_map(move |chunk| {
        let text = chunk.valid();
        text.match_indices(':')
            .filter_map(move |(colon, _)| text.get(colon.checked_sub(colon_offset)?..))
    })
}

/// Reads a time such as `12:35:27.125` as nanoseconds since midnight.
fn parse_time_of_day(text: &str) -> Option<i64> {
    let end = text.floor_char_boundary("hh:mm:ss.123456789".len());
    parse_date(&format!("1970-01-01 {}", &text[..end]))
}

/// A decimal number of units, perhaps with an exponent. A double would round nanoseconds since 1970.
fn parse_decimal(digits: &str, unit_ns: i64) -> Option<i64> {
    let (sign, unsigned) = digits.strip_prefix('-').map_or((1, digits), |rest| (-1, rest));
    let (whole, rest) = leading_digits(unsigned);
    let (fraction, rest) = rest.strip_prefix('.').map_or(("", rest), leading_digits);
    if whole.is_empty() {
        return None;
    }
    let exponent: i16 = match rest.as_bytes() {
        [] => 0,
        [b'e' | b'E', ..] => rest[1..].parse().ok()?,
        _ => return None,
    };

    // Convert to nanoseconds by moving the decimal point, which works because `unit_ns` is a power of ten. The digits
    // after the new point are dropped.
    let whole_digits = (whole.len() + unit_ns.ilog10() as usize).saturating_add_signed(exponent.into());
    let digits = whole.bytes().chain(fraction.bytes()).chain(std::iter::repeat(b'0'));
    let mut ns = 0_i64;
    for digit in digits.take(whole_digits) {
        ns = ns.checked_mul(10)?.checked_add(i64::from(digit - b'0'))?;
    }
    Some(sign * ns)
}

/// Splits a text into its leading digits and the rest.
pub(crate) fn leading_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// A date such as `2026-12-21T12:35:27.125Z` or `2026-12-21 12:35:27,125+08:00`.
///
/// Loggers differ in their separators, so the fields are found by position. Any text can follow the date.
fn parse_date(text: &str) -> Option<i64> {
    let local = parse_local_time(text)?;
    let rest = text.get("yyyy-mm-dd hh:mm:ss".len()..)?;
    let (fraction, zone) = rest.strip_prefix(['.', ',']).map_or(("", rest), leading_digits);
    let fraction_ns = parse_decimal(&format!("0.{fraction}"), NS_PER_S)?;
    let seconds = local.and_utc().timestamp() - zone_offset_s(zone)?;
    seconds.checked_mul(NS_PER_S)?.checked_add(fraction_ns)
}

/// Reads the `yyyy-mm-dd hh:mm:ss` at the start of a text.
fn parse_local_time(text: &str) -> Option<NaiveDateTime> {
    let number = |from: usize, to: usize| u32::try_from(text.get(from..to)?.parse::<i32>().ok()?).ok();
    let year = number(0, 4)?;
    let month = number(5, 7)?;
    let day = number(8, 10)?;
    let hour = number(11, 13)?;
    let minute = number(14, 16)?;
    let second = number(17, 19)?;
    if !(1..=31).contains(&day) || second > 60 || text.get(16..17) != Some(":") {
        return None;
    }

    // Days and seconds are added, so a leap second rolls over into the next minute and February 30 into March.
    let start = NaiveDate::from_ymd_opt(year.try_into().ok()?, month, 1)?.and_hms_opt(hour, minute, 0)?;
    start.checked_add_signed(TimeDelta::days((day - 1).into()) + TimeDelta::seconds(second.into()))
}

/// How many seconds a zone such as `+08`, `+08:00` or `-0500` is ahead of UTC. A text without a sign means UTC.
fn zone_offset_s(zone: &str) -> Option<i64> {
    let sign = match zone.as_bytes().first() {
        Some(b'+') => 1,
        Some(b'-') => -1,
        _ => return Some(0),
    };
    let offset = zone[1..].chars().take_while(|&c| c.is_ascii_digit() || c == ':');
    let digits: String = offset.filter(char::is_ascii_digit).collect();
    let hours: i64 = digits.get(0..2).unwrap_or("0").parse().ok()?;
    let minutes: i64 = digits.get(2..4).unwrap_or("0").parse().ok()?;
    Some(sign * (hours * 3600 + minutes * 60))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_keep_their_nanoseconds() {
        for (digits, unit_ns, expected) in [
            ("1712329729.6024537", NS_PER_S, Some(1_712_329_729_602_453_700)),
            ("1.5", 1_000_000, Some(1_500_000)),
            ("-0.25", NS_PER_S, Some(-250_000_000)),
            ("1712329729602453701", 1, Some(1_712_329_729_602_453_701)),
            ("99999999999999999999", NS_PER_S, None),
            ("5e-05", NS_PER_S, Some(50_000)),
            ("1.7663200001E9", NS_PER_S, Some(1_766_320_000_100_000_000)),
            ("1e999", NS_PER_S, None),
            ("", NS_PER_S, None),
        ] {
            assert_eq!(read(&JsonValue::Number(digits), unit_ns), expected, "{digits}");
        }
    }

    #[test]
    fn written_seconds_are_read_back_exactly() {
        for at_ns in [0, 1, -1, 10 * NS_PER_S, -1_500_000_000, i64::MAX, -i64::MAX] {
            assert_eq!(in_any_unit(&JsonValue::Number(&in_seconds(at_ns))), Some((at_ns, "s")));
        }
    }

    #[test]
    fn dates_roll_over() {
        for (text, same) in [
            ("2016-12-31T23:59:60.5Z", "2017-01-01T00:00:00.5Z"),
            ("2023-02-30T00:00:00Z", "2023-03-02T00:00:00Z"),
            ("2024-03-01T00:00:00+08 pid 42", "2024/02/29 16:00:00 and more"),
        ] {
            assert_eq!(parse_date(text), Some(parse_date(same).expect("a date")), "{text}");
        }
    }

    #[test]
    fn dates_with_time_zones() {
        let day = |text: &str| read(&JsonValue::Text(text.into()), NS_PER_S);
        assert_eq!(day("1970-01-01T00:00:00Z"), Some(0));
        assert_eq!(day("2024-02-29T12:00:00.25Z"), Some(1_709_208_000_250_000_000));
        assert_eq!(day("2024-02-29T20:00:00.25+08:00"), day("2024-02-29T12:00:00.25Z"));
        assert_eq!(day("2024-02-29 07:00:00,250-0500"), day("2024-02-29T12:00:00.25Z"));
        for before in ["2024/02/29 12:00:00.25 ", "[2024-02-29T12:00:00.25Z INFO raft] "] {
            assert_eq!(logged(before.as_bytes()), day("2024-02-29T12:00:00.25Z"));
        }
        for wrong in [
            "2024-13-01T00:00:00Z",
            "2024-01-00T00:00:00Z",
            "2024-01-32T00:00:00Z",
            "2024-01-01T24:00:00Z",
            "2024-01-01T00:60:00Z",
            "2024-01-01T00:00:61Z",
            "9999-01-01T00:00:00Z",
            "yesterday",
            "2024-02-29",
            "2024-02-29T1é:00:00Z",
        ] {
            assert_eq!(day(wrong), None, "{wrong}");
        }
    }
}
