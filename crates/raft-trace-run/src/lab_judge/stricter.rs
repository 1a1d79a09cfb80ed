//! Says when a failure needs a fault or a check that the course's tests lack, so that a student knows why those tests pass.

use command_text::lab_verdict as texts;

use crate::script::{FaultScript, StepAction};
use crate::solution::harm::{Harm, HarmKind};
use crate::solution::protocol::LabRun;

/// Returns a newline-terminated remark, or an empty string if the course's tests have all of the script's faults.
pub(crate) fn remark(script: &FaultScript, is_tinykv: bool) -> String {
    let has = |is_wanted: fn(&StepAction) -> bool| script.steps.iter().any(|step| is_wanted(&step.action));
    let network = script.network;
    let reorders =
        network.jitter_us > 0 || network.late_percent > 0 || has(|action| matches!(action, StepAction::Delay { .. }));
    let faults = [
        (is_tinykv && reorders, texts::reordering()),
        (network.repeat_percent > 0, texts::repeats()),
        (
            has(|action| matches!(action, StepAction::Pause { .. })),
            texts::pauses(),
        ),
        (
            has(|action| matches!(action, StepAction::Cut(_))),
            texts::one_way_links(),
        ),
        (script.lab.is_some_and(|lab| lab.stalls), texts::stalls()),
    ];
    let faults: Vec<&str> = faults
        .iter()
        .filter(|(is_used, _)| *is_used)
        .map(|fault| fault.1)
        .collect();
    match faults.is_empty() {
        true => String::new(),
        false => texts::stricter(faults.join(texts::and())),
    }
}

/// Like [`remark`], for a gap right after a restart. Without snapshots, 6.5840's `config.go` keeps a server's applied
/// entries across a crash, so it accepts a server that resumes where it had stopped.
pub(super) fn gap_remark(harm: &Harm, run: &LabRun) -> &'static str {
    let resumes = harm.kind == HarmKind::Gap && harm.other.is_restart() && !harm.is_overtaken;
    match resumes && !run.is_tinykv && !run.has_snapshots {
        true => texts::empty_after_restart(),
        false => "",
    }
}
