//! Reads numbers, times and percentages.
//!
//! There is no floating point. A decimal number is read as an integer count of millionths, multiplied by its unit, and
//! rounded down to whole microseconds, bytes or parts per million.

use playground_text::{Text, grammar, hints};

use super::Line;
use crate::error::{ParseError, ParseErrorKind};
use crate::lists::one_of;
use crate::repair;
use crate::spelling::is_keyword;
use raft_sim::Config;

/// The largest number in a scenario, except for seeds.
const NUMBER_MAX: u64 = 1_000_000_000;

/// The longest time in a scenario, in microseconds: an hour.
pub(crate) const TIME_US_MAX: u64 = 3_600_000_000;

/// The units of time that error messages name.
const TIME_UNITS: &[&str] = &["ms", "us", "s"];

const DECIMAL_PLACES: usize = 6;
/// The number 1 in millionths.
const ONE: u64 = 1_000_000;

impl Line<'_> {
    pub(crate) fn integer(&mut self, what: Text) -> Result<u64, ParseError> {
        self.integer_up_to(NUMBER_MAX, what)
    }

    pub(crate) fn integer_up_to(&mut self, max: u64, what: Text) -> Result<u64, ParseError> {
        let digits = self.peek();
        if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(self.expected(what));
        }
        let number = digits.parse().ok().filter(|&number| number <= max);
        let number = number.ok_or_else(|| self.error(ParseErrorKind::TooLarge { max }))?;
        self.skip(digits.len());
        Ok(number)
    }

    /// Reads a number with up to six decimal places, in millionths.
    fn millionths(&mut self, what: Text) -> Result<u64, ParseError> {
        let (number, after) = split_number(self.rest());
        self.reject_separator(after)?;
        let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
        let is_number = !whole.is_empty() && decimals.len() <= DECIMAL_PLACES && !decimals.contains('.');
        if !is_number {
            return Err(self.expected(what));
        }
        let too_large = || self.error(ParseErrorKind::TooLarge { max: NUMBER_MAX });
        let whole: u64 = whole.parse().map_err(|_| too_large())?;
        if whole > NUMBER_MAX {
            return Err(too_large());
        }
        // Pad with zeros on the right: the "5" of "1.5" is 500000 millionths.
        let decimals: u64 = format!("{decimals:0<DECIMAL_PLACES$}")
            .parse()
            .expect("six digits are a number");
        self.skip(number.len());
        Ok(whole * ONE + decimals)
    }

    /// Rejects a comma inside a number: it could separate thousands or decimals. Also rejects "1_000" and "1'000".
    fn reject_separator(&self, after_digits: &str) -> Result<(), ParseError> {
        let more = after_digits.strip_prefix(',').unwrap_or_default();
        if more.starts_with(|char: char| char.is_ascii_digit()) {
            let hint = hints::no_comma();
            return Err(self.error(ParseErrorKind::Comma).with_hint(hint));
        }
        let thousands = after_digits.strip_prefix(['\'', '’', '_']).unwrap_or_default();
        let digits = thousands.chars().take_while(char::is_ascii_digit).count();
        let is_thousands_group = digits == 3;
        if is_thousands_group {
            let hint = hints::no_separator();
            return Err(self.error(ParseErrorKind::Thousands).with_hint(hint));
        }
        Ok(())
    }

    /// Reads a number with a unit. `units` is in the plural.
    pub(crate) fn quantity(&mut self, units: &'static str, what: Text) -> Result<u64, ParseError> {
        let start = *self;
        let number = self.integer(what)?;
        self.reject_separator(self.rest())?;
        if self.accept(units) {
            Ok(number)
        } else {
            Err(self.missing_unit_error(&start, &[units]))
        }
    }

    /// Reads a size, like "100 bytes" or "64 KiB", in bytes.
    pub(crate) fn bytes(&mut self) -> Result<u64, ParseError> {
        const UNITS: [&str; 5] = ["bytes", "KB", "KiB", "MB", "MiB"];
        const FACTORS: [u64; 5] = [1, 1_000, 1 << 10, 1_000_000, 1 << 20];
        let start = *self;
        let number = self.millionths(grammar::number_of_bytes())?;
        let unit = UNITS.iter().position(|unit| self.accept(unit));
        let unit = unit.ok_or_else(|| self.missing_unit_error(&start, &UNITS))?;
        match number.saturating_mul(FACTORS[unit]) / ONE {
            bytes @ ..=NUMBER_MAX => Ok(bytes),
            _ => Err(start.error(ParseErrorKind::TooLarge { max: NUMBER_MAX })),
        }
    }

    /// The error for a number that begins at `start` and lacks one of these units.
    fn missing_unit_error(&self, start: &Line<'_>, units: &[&str]) -> ParseError {
        if !self.peek().is_empty() {
            return self.expected(one_of(units));
        }
        let number = self.written_since(start).to_string();
        let space = if units[0] == "%" { "" } else { " " };
        let with_unit = format!("{number}{space}{}", units[0]);
        let error = self.error(ParseErrorKind::NoUnit { number });
        start.suggest(error, self, &with_unit, repair::write(&with_unit))
    }

    /// Reads a unit of time. Returns it in microseconds.
    fn unit_us(&mut self) -> Option<u64> {
        const SECOND_US: u64 = 1_000_000;
        const UNITS: &[(&[&str], u64)] = &[
            (&["us", "µs", "microseconds", "微秒"], 1),
            (&["ms", "msec", "milliseconds", "毫秒"], 1_000),
            (&["s", "sec", "seconds", "秒"], SECOND_US),
            (&["min", "minutes", "分钟"], 60 * SECOND_US),
        ];
        let unit = UNITS.iter().find(|(names, _)| self.accept_any(names));
        if let Some((_, us)) = unit {
            return Some(*us);
        }
        // In "10ms-15ms", `peek` treats "ms-15ms" as one word.
        let (token, _) = self.peek().split_once('-')?;
        let (_, us) = UNITS
            .iter()
            .find(|(names, _)| names.iter().any(|name| is_keyword(token, name)))?;
        self.skip(token.len());
        Some(*us)
    }

    fn scale_to_us(&self, millionths: u64, unit_us: u64) -> Result<u64, ParseError> {
        let us = u128::from(millionths) * u128::from(unit_us) / u128::from(ONE);
        let us = u64::try_from(us).ok().filter(|&us| us <= TIME_US_MAX);
        us.ok_or_else(|| self.error(ParseErrorKind::TooLong))
    }

    /// Reads a time, in microseconds. Zero needs no unit.
    pub(crate) fn time_us(&mut self) -> Result<u64, ParseError> {
        let start = *self;
        let number = self.millionths(grammar::time())?;
        let unit_us = self.unit_us();
        self.finish_time_us(&start, number, unit_us)
    }

    /// Converts the time that has been read since `start` to microseconds. Only zero can lack a unit.
    fn finish_time_us(&self, start: &Line<'_>, millionths: u64, unit_us: Option<u64>) -> Result<u64, ParseError> {
        if let Some(unit_us) = unit_us {
            start.scale_to_us(millionths, unit_us)
        } else if millionths == 0 && self.peek().is_empty() {
            Ok(0)
        } else {
            Err(self.missing_unit_error(start, TIME_UNITS))
        }
    }

    /// Reads "10 to 15 ms", "10-15 ms" or just "10 ms", in microseconds. The shorter time comes first.
    pub(crate) fn time_range_us(&mut self) -> Result<(u64, u64), ParseError> {
        let start = *self;
        let min = self.millionths(grammar::time_range())?;
        let min_unit_us = self.unit_us();
        let end = *self;
        let is_range =
            self.accept_any(&["to", "至", "到"]) || ["-", "~", "...", ".."].iter().any(|sign| self.accept_sign(sign));
        if !is_range {
            let us = end.finish_time_us(&start, min, min_unit_us)?;
            return Ok((us, us));
        }

        let max_start = *self;
        let max = self.millionths(grammar::time())?;
        let max_end = *self;
        let max_unit_us = self
            .unit_us()
            .ok_or_else(|| max_end.missing_unit_error(&start, TIME_UNITS))?;

        // In "10 to 15 ms", the second unit also applies to the first number.
        let min_us = start.scale_to_us(min, min_unit_us.unwrap_or(max_unit_us))?;
        let max_us = max_start.scale_to_us(max, max_unit_us)?;
        if min_us > max_us {
            return Err(start.error(ParseErrorKind::ReversedRange));
        }
        Ok((min_us, max_us))
    }

    /// Reads a percentage like "5%", in parts per million.
    pub(crate) fn percent_ppm(&mut self) -> Result<u64, ParseError> {
        let start = *self;
        let number = self.millionths(grammar::percentage())?;
        if self.accept_sign("%") || self.accept_any(&["percent", "per cent"]) {
            // 5% is read as 5,000,000 millionths, and is 50,000 ppm.
            Ok(number / 100)
        } else if number == 0 && self.peek().is_empty() {
            Ok(0)
        } else {
            Err(self.missing_unit_error(&start, &["%"]))
        }
    }

    /// Reads a percentage of at most 100%, in parts per million.
    pub(crate) fn share_ppm(&mut self) -> Result<u64, ParseError> {
        let start = *self;
        let ppm = self.percent_ppm()?;
        start.check_ppm_max(ppm, Config::PPM_MAX)
    }

    /// Checks that a percentage is not too large. `self` is where it begins.
    pub(crate) fn check_ppm_max(&self, ppm: u64, ppm_max: u64) -> Result<u64, ParseError> {
        if ppm <= ppm_max {
            Ok(ppm)
        } else {
            let percent_max = ppm_max / (ONE / 100);
            Err(self.error(ParseErrorKind::TooLarge { max: percent_max }))
        }
    }
}

/// Splits the text after its leading digits and dots. The dots in "10..15 ms" are not part of the number.
fn split_number(text: &str) -> (&str, &str) {
    let is_part = |char: char| char.is_ascii_digit() || char == '.';
    let digits_end = text.find(|char| !is_part(char)).unwrap_or(text.len());
    let range_dots = text.find("..").unwrap_or(text.len());
    text.split_at(digits_end.min(range_dots))
}
