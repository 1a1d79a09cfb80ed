//! Reads the published measurements behind the paper's figure 16: how long a cluster has no leader after a crash.

use raft_experiments::Curve;
use raft_experiments::downtime::PUBLISHED_CSV;

use super::TimeoutRange;

/// The author and the licence of the measurements. They must be named wherever the data is shown.
pub const ATTRIBUTION: &str =
    "Published curves: Diego Ongaro, dissertation, chapter 9, CC BY 4.0; digitized from the figure.";

/// The published distribution of downtimes for one range of election timeouts.
///
/// # Panics
///
/// If the data is malformed or has no rows for this range.
pub fn published(line: &TimeoutRange) -> Curve {
    // The CSV file writes a range with a hyphen instead of an en dash. Its first row names the columns.
    let name = line.to_string().replace('–', "-");
    let rows = PUBLISHED_CSV.lines().filter(|row| !row.starts_with('#')).skip(1);
    let points = rows.filter_map(|row| {
        let fields: Vec<&str> = row.split(',').collect();
        let [_figure, timeout_ms, election_ms, cum_prob] = fields[..] else {
            panic!("the data have four columns: {row}");
        };
        (timeout_ms == name).then(|| (number(election_ms), number(cum_prob)))
    });
    Curve::new(points.collect())
}

fn number(field: &str) -> f64 {
    field
        .parse()
        .unwrap_or_else(|error| panic!("`{field}` in the data is not a number: {error}"))
}

#[cfg(test)]
mod tests {
    use super::super::LINES;
    use super::*;

    #[test]
    fn the_data_say_whose_they_are() {
        let first = PUBLISHED_CSV.lines().next().unwrap();
        for text in [first, ATTRIBUTION] {
            assert!(text.contains("CC BY 4.0") && text.contains("Diego Ongaro"), "{text}");
        }
    }

    #[test]
    fn the_data_agrees_with_the_dissertation() {
        // The curves are named by how much randomness their timeouts have.
        let [no_randomness, _, five_ms, _, fifty_ms, _] = LINES.map(|line| published(&line));
        assert_eq!(no_randomness.share_over(9_800.0), 1.0);
        assert!(no_randomness.share_over(10_000.0) >= 0.99);
        assert_eq!(five_ms.median().round(), 287.0);
        assert_eq!(fifty_ms.longest().ceil(), 513.0);
    }
}
