//! Short numbers for SVG and CSS attributes.

use std::fmt;

/// A number rounded to a tenth: smaller differences are invisible.
///
/// Unlike a float, it can be hashed, and it is formatted quickly.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Tenths(i64);

pub const fn tenths(value: f64) -> Tenths {
    Tenths((value * 10.0).round() as i64)
}

impl Tenths {
    pub fn get(self) -> f64 {
        self.0 as f64 / 10.0
    }
}

impl fmt::Display for Tenths {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Tenths(tenths) = *self;
        let sign = if tenths < 0 { "-" } else { "" };
        let whole = tenths.unsigned_abs() / 10;
        let tenth = tenths.unsigned_abs() % 10;
        if tenth == 0 {
            write!(f, "{sign}{whole}")
        } else {
            write!(f, "{sign}{whole}.{tenth}")
        }
    }
}

/// Formats a percentage to two decimal places, which is finer than a pixel on any screen.
pub fn percent(part: f64, whole: f64) -> String {
    format!("{:.2}%", part / whole * 100.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_to_a_tenth() {
        for (value, written) in [
            (0.0, "0"),
            (12.34, "12.3"),
            (-0.26, "-0.3"),
            (-0.01, "0"),
            (7.96, "8"),
            (-8.0, "-8"),
        ] {
            assert_eq!(tenths(value).to_string(), written);
        }
    }

    #[test]
    fn percentages_have_two_decimals() {
        assert_eq!(percent(1.0, 3.0), "33.33%");
        assert_eq!(percent(-1.0, 200.0), "-0.50%");
        assert_eq!(percent(2.0, 2.0), "100.00%");
    }
}
