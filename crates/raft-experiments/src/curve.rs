//! Distributions of times, either measured here or taken from the paper.

/// A cumulative distribution of times.
#[derive(Clone, Debug, PartialEq)]
pub struct Curve {
    /// Pairs of milliseconds and cumulative probability, in ascending order. The time of a trial without a result is
    /// infinite.
    points: Vec<(f64, f64)>,
}

impl Curve {
    /// Creates a curve through these pairs of milliseconds and cumulative probability.
    ///
    /// # Panics
    ///
    /// Panics if `points` is empty or not in ascending order.
    pub fn new(points: Vec<(f64, f64)>) -> Curve {
        assert!(!points.is_empty(), "a curve without points says nothing");
        let rises = |pair: &[(f64, f64)]| pair[0].0 <= pair[1].0 && pair[0].1 < pair[1].1;
        assert!(points.windows(2).all(rises), "a distribution rises");
        Curve { points }
    }

    /// Creates a curve from these trial times, in microseconds. `None` is a trial that timed out without a result.
    ///
    /// # Panics
    ///
    /// Panics if `trials` is empty.
    pub fn of_trials(trials: Vec<Option<u64>>) -> Curve {
        let count = trials.len() as f64;
        let in_ms = |us: Option<u64>| us.map_or(f64::INFINITY, |us| us as f64 / 1e3);
        let mut times: Vec<f64> = trials.into_iter().map(in_ms).collect();
        times.sort_unstable_by(f64::total_cmp);
        // Each trial goes in the middle of its step, as in the published curves: four trials get the probabilities
        // 1/8, 3/8, 5/8 and 7/8.
        let shares = (0..times.len()).map(|position| (position as f64 + 0.5) / count);
        Curve::new(times.iter().copied().zip(shares).collect())
    }

    /// The time that this share of the trials did not exceed, in milliseconds.
    pub fn quantile(&self, share: f64) -> f64 {
        let position = self.points.partition_point(|&(_, reached)| reached < share);
        self.points[position.min(self.points.len() - 1)].0
    }

    /// The median, in milliseconds.
    pub fn median(&self) -> f64 {
        self.quantile(0.5)
    }

    /// The longest time, in milliseconds.
    pub fn longest(&self) -> f64 {
        self.quantile(1.0)
    }

    /// The mean, in milliseconds.
    pub fn mean(&self) -> f64 {
        // Each point represents all the trials around it, because the published figure can merge points.
        let mut mean = 0.0;
        for (position, &(ms, _)) in self.points.iter().enumerate() {
            mean += ms * (self.share_before(position + 1) - self.share_before(position));
        }
        mean
    }

    /// The share of trials that took longer than `ms`.
    pub fn share_over(&self, ms: f64) -> f64 {
        let first_over = self.points.partition_point(|&(time, _)| time <= ms);
        1.0 - self.share_before(first_over)
    }

    /// The share of trials that the points before `position` represent. The boundary between two points is halfway
    /// between their probabilities.
    fn share_before(&self, position: usize) -> f64 {
        if position == 0 {
            return 0.0;
        }
        let (_, before) = self.points[position - 1];
        match self.points.get(position) {
            Some((_, after)) => (before + after) / 2.0,
            None => 1.0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trials_become_a_distribution() {
        let curve = Curve::of_trials(vec![Some(4_000), Some(1_000), Some(2_000), Some(3_000)]);
        assert_eq!(curve.median(), 3.0);
        assert_eq!(curve.quantile(0.1), 1.0);
        assert_eq!(curve.longest(), 4.0);
        assert!((curve.mean() - 2.5).abs() < 1e-9);
        assert_eq!(
            [0.0, 1.0, 2.5, 4.0].map(|ms| curve.share_over(ms)),
            [1.0, 0.75, 0.5, 0.0]
        );
    }

    #[test]
    fn an_unfinished_trial_counts_as_the_longest() {
        let curve = Curve::of_trials(vec![None, Some(1_000), Some(2_000)]);
        assert_eq!(curve.median(), 2.0);
        assert_eq!(curve.longest(), f64::INFINITY);
        assert_eq!(curve.mean(), f64::INFINITY);
    }

    #[test]
    fn a_point_represents_nearby_trials() {
        // There are four trials, but the figure has only one point for the two in the middle.
        let curve = Curve::new(vec![(1.0, 0.125), (2.0, 0.5), (5.0, 0.875)]);
        let expected = 1.0 * 0.3125 + 2.0 * 0.375 + 5.0 * 0.3125;
        assert!((curve.mean() - expected).abs() < 1e-9);
    }
}
