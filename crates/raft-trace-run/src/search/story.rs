//! Lays out a failing run: its conditions, the steps that matter, and then the finding.

use std::cmp::Reverse;

use command_text::story as texts;

use crate::finding::timed;
use crate::lab_judge::stricter;
use crate::script::FaultScript;
use crate::shrink::Case;
use crate::solution::numbering;
use crate::world::StoryLine;

/// With more steps than this, a report no longer fits on a screen.
pub(super) const STEPS_MAX: usize = 10;

pub(super) fn report(case: &Case, steps_max: usize) -> String {
    let Case {
        script,
        played,
        verdict,
    } = case;
    let mut text = describe_conditions(script);
    if let Some(run) = &played.lab {
        text += &texts::next_sentence(numbering(run.is_tinykv));
    }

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
    if let Some(run) = &played.lab {
        text += &stricter::remark(script, run.is_tinykv);
    }
    format!("{text}{}\n{}\n", verdict.asides, verdict.text)
}

/// Chooses up to `count` lines, and returns them in their original order. Lines up to the failure are preferred to
/// later ones, and faults to client requests. Among faults, those that end last win, so that a long crash is not hidden
/// behind short ones.
fn most_relevant(story: &[StoryLine], count: usize, failed_us: u64) -> Vec<(u64, String)> {
    let mut slots: Vec<usize> = (0..story.len()).collect();
    // The most relevant lines come first, and `false` sorts before `true`.
    slots.sort_by_key(|&slot| {
        let line = &story[slot];
        (
            line.at_us > failed_us,
            line.is_request,
            Reverse(line.until_us),
            Reverse(slot),
        )
    });

    slots.truncate(count);
    slots.sort_unstable();
    slots
        .iter()
        .map(|&slot| (story[slot].at_us, story[slot].what.clone()))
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
    amounts.iter().any(|&amount| amount > 0)
        || script.lab.is_some_and(|lab| lab.stalls)
        || script.heals && script.loses_minority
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

    #[test]
    fn a_long_story_keeps_its_last_faults_in_order() {
        // Faults are at the even times and requests at the odd ones.
        let failed_us = 5;
        let line = |at_us| StoryLine {
            at_us,
            what: String::new(),
            is_request: at_us % 2 == 1,
            until_us: at_us,
        };
        let story: Vec<StoryLine> = (0..8).map(line).collect();
        let times = |count| -> Vec<u64> {
            most_relevant(&story, count, failed_us)
                .iter()
                .map(|line| line.0)
                .collect()
        };
        assert_eq!(times(2), [2, 4], "the last faults before the failure come first");
        assert_eq!(times(4), [0, 2, 4, 5], "a request gets the room that is left");
        assert_eq!(times(9).len(), 8, "with enough room, every line is shown");

        // The first fault now lasts beyond the failure.
        let mut story = story;
        story[0].until_us = 6;
        let shown = most_relevant(&story, 2, failed_us);
        assert_eq!(
            [shown[0].0, shown[1].0],
            [0, 4],
            "a fault that is still in force is kept"
        );
    }
}
