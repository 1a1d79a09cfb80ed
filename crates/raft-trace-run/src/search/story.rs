//! Lays out a failing run: its conditions, the steps that matter, and then the finding.
//!
//! The *conditions* last for the whole script, such as the rate of message loss. The *story* has a line for each step
//! that took effect, which is a fault or a client's request. A long story is cut down to its most relevant lines.

use std::cmp::Reverse;

use raft_trace_text::story as texts;

use crate::finding::timed;
use crate::lab::judge::stricter;
use crate::lab::solution::numbering;
use crate::script::FaultScript;
use crate::shrink::Case;
use crate::world::StoryLine;

/// With more steps than this, a report no longer fits on a screen.
pub(super) const STEPS_MAX: usize = 10;

/// The report on a failing run, with at most `steps_max` lines of its story.
pub(super) fn report(case: &Case, steps_max: usize) -> String {
    let Case {
        script,
        played,
        verdict,
    } = case;

    // The conditions. For a student's lab solution, also say how its code numbers the servers.
    let mut text = describe_conditions(script);
    if let Some(run) = &played.lab {
        text += &texts::next_sentence(numbering(run.is_tinykv));
    }

    // The story, and where to find the lines that were left out.
    let shown = most_relevant(&played.story, steps_max, verdict.at_us);
    text += &format!("\n{}", timed(&shown));
    if shown.len() < played.story.len() {
        let left_out = played.story.len() - shown.len();
        let listing = match played.lab {
            Some(_) => texts::replay_lists_all(),
            None => texts::trace_has_all(),
        };
        text += &texts::not_shown(left_out as u64, listing);
    }

    // How this run was stricter than the course's own tests, and finally the finding.
    if let Some(run) = &played.lab {
        text += &stricter::remark(script, run.is_tinykv);
    }
    format!("{text}{}\n{}\n", verdict.asides, verdict.text)
}

/// Chooses up to `count` lines, and returns them in their original order. Lines up to the failure are preferred to
/// later ones, and faults to client requests. Among faults, those that end last win, so that a long crash is not hidden
/// behind short ones.
fn most_relevant(story: &[StoryLine], count: usize, failed_us: u64) -> Vec<(u64, String)> {
    let mut indexes: Vec<usize> = (0..story.len()).collect();
    // The most relevant lines come first, and `false` sorts before `true`.
    indexes.sort_by_key(|&index| {
        let line = &story[index];
        (
            line.at_us > failed_us,
            line.is_request,
            Reverse(line.until_us),
            Reverse(index),
        )
    });

    indexes.truncate(count);
    indexes.sort_unstable();
    indexes
        .iter()
        .map(|&index| (story[index].at_us, story[index].what.clone()))
        .collect()
}

/// Whether the script has faults other than its steps.
pub(super) fn has_lasting_faults(script: &FaultScript) -> bool {
    let network = script.network;
    let amounts = [
        network.loss_percent,
        network.repeat_percent,
        network.late_percent,
        network.jitter_us,
        script.disk_us,
    ];
    let has_network_or_disk_faults = amounts.iter().any(|&amount| amount > 0);
    let stalls_goroutines = script.lab.is_some_and(|lab| lab.stalls);
    let recovers_with_bare_majority = script.heals && script.loses_minority;
    has_network_or_disk_faults || stalls_goroutines || recovers_with_bare_majority
}

/// The size of the cluster, and the faults that last for the whole script.
fn describe_conditions(script: &FaultScript) -> String {
    let network = script.network;
    let lab = script.lab.unwrap_or_default();
    let mut conditions = Vec::new();
    for (percent, fate) in [
        (network.loss_percent, texts::lost()),
        (network.repeat_percent, texts::repeated()),
        (network.late_percent, texts::late()),
    ] {
        if percent > 0 {
            conditions.push(texts::share_of_messages(percent, fate));
        }
    }
    if network.jitter_us > 0 {
        conditions.push(texts::reordered().to_owned());
    }
    if script.disk_us > 0 {
        conditions.push(texts::slow_disks(script.disk_us.div_ceil(1_000)));
    }
    if lab.stalls {
        conditions.push(texts::stalls().to_owned());
    }
    if lab.snapshot_interval > 0 {
        conditions.push(texts::snapshots(lab.snapshot_interval));
    }

    let mut text = texts::servers(script.servers);
    text.extend(conditions.iter().map(texts::next_condition));
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const FAILED_US: u64 = 5;

    /// Instantaneous faults at 0, 2, 4 and 6 µs, and requests at 1, 3, 5 and 7 µs.
    fn alternating_story() -> Vec<StoryLine> {
        let line = |at_us| StoryLine {
            at_us,
            what: String::new(),
            is_request: at_us % 2 == 1,
            until_us: at_us,
        };
        (0..8).map(line).collect()
    }

    fn shown_times(story: &[StoryLine], count: usize) -> Vec<u64> {
        let shown = most_relevant(story, count, FAILED_US);
        shown.iter().map(|&(at_us, _)| at_us).collect()
    }

    #[test]
    fn a_long_story_keeps_its_last_faults_in_order() {
        assert_eq!(shown_times(&alternating_story(), 2), [2, 4]);
    }

    #[test]
    fn a_request_gets_the_room_that_is_left() {
        assert_eq!(shown_times(&alternating_story(), 4), [0, 2, 4, 5]);
    }

    #[test]
    fn a_story_that_fits_is_shown_in_full() {
        assert_eq!(shown_times(&alternating_story(), 9).len(), 8);
    }

    #[test]
    fn an_early_fault_that_outlasts_the_failure_is_kept() {
        let mut story = alternating_story();
        story[0].until_us = FAILED_US + 1;
        assert_eq!(shown_times(&story, 2), [0, 4]);
    }
}
