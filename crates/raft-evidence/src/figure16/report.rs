//! Formats the table that compares our simulated downtimes after a leader's crash with the paper's figure 16.

use std::fmt;

use raft_experiments::Curve;
use raft_experiments::downtime::WAIT_US_MAX;

use super::{LINES, TimeoutRange, published};

/// The head of the table that the [`CurveComparison`]s form, in milliseconds.
pub const HEAD: &str = concat!(
    "                     median                  p90                  p99                 mean   median\n",
    "timeout     ours  published      ours  published      ours  published      ours  published    ratio"
);

/// A line of the figure: our curve and the published one.
#[derive(Clone, Debug)]
pub struct CurveComparison {
    pub line: TimeoutRange,
    pub ours: Curve,
    pub published: Curve,
}

impl CurveComparison {
    pub fn new(line: TimeoutRange, ours: Curve) -> CurveComparison {
        let published = published(&line);
        CurveComparison { line, ours, published }
    }

    /// Whether the medians are close enough.
    pub fn is_near(&self) -> bool {
        self.line.tolerance.allows(self.ours.median(), self.published.median())
    }
}

impl fmt::Display for CurveComparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let CurveComparison { line, ours, published } = self;
        write!(f, "{line:<7}")?;
        let statistics: [fn(&Curve) -> f64; 4] =
            [Curve::median, |c| c.quantile(0.9), |c| c.quantile(0.99), Curve::mean];
        for statistic in statistics {
            write!(f, " {:>8}  {:>9} ", ms(statistic(ours)), ms(statistic(published)))?;
        }
        let ratio = ours.median() / published.median();
        let ratio = if ratio.is_finite() {
            format!("{ratio:.2}")
        } else {
            String::new()
        };
        let verdict = if self.is_near() { "yes" } else { "NO" };
        write!(f, " {ratio:>7}   {}: {verdict}", line.tolerance)
    }
}

/// Formats milliseconds. Infinity means that a trial gave up waiting for a leader, and prints as ">" and that limit.
fn ms(ms: f64) -> String {
    if ms.is_finite() {
        format!("{ms:.0}")
    } else {
        format!(">{}", WAIT_US_MAX / 1_000)
    }
}

/// Compares what the dissertation says about its curves with ours. `rows` has the order of [`LINES`].
pub fn summary(rows: &[CurveComparison; LINES.len()]) -> String {
    let [no_randomness, _, five_ms, _, fifty_ms, _] = rows;
    format!(
        "Published: without randomness, elections \"consistently\" took over 10 s. Ours: {:.0}% of trials took over \
         10 s.\n\
         Published: with 5 ms of randomness, the median was 287 ms. Ours: {} ms.\n\
         Published: with 50 ms of randomness, the worst of 1,000 trials took 513 ms. Ours: {} ms.",
        no_randomness.ours.share_over(10_000.0) * 100.0,
        ms(five_ms.ours.median()),
        ms(fifty_ms.ours.longest()),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_reports_its_deviation() {
        let curve_of = |ms: u64| Curve::of_trials(vec![Some(ms * 1_000)]);
        let row = |line: TimeoutRange, ours: Curve| CurveComparison::new(line, ours).to_string();
        let [no_randomness, .., widest] = LINES;

        // The published median is 171 ms.
        assert!(row(widest, curve_of(171)).ends_with("1.00   within 10%: yes"));
        assert!(row(widest, curve_of(342)).ends_with("2.00   within 10%: NO"));

        // A trial that never elects a leader counts as "over 10 s".
        let never = row(no_randomness, Curve::of_trials(vec![None]));
        assert!(
            never.contains(" >600000 ") && never.ends_with("over 10 s: yes"),
            "{never}"
        );
    }
}
