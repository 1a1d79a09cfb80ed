//! Says when a failure needs a fault or a check that the course's tests lack, so that a student knows why those tests
//! pass.

use raft_trace_text::lab_verdict as texts;

use crate::lab::solution::harm::{Harm, HarmKind};
use crate::lab::solution::protocol::LabRun;
use crate::script::{FaultScript, StepAction};

/// Returns a newline-terminated remark, or an empty string if the course's tests have all of the script's faults.
pub(crate) fn remark(script: &FaultScript, is_tinykv: bool) -> String {
    let has = |is_wanted: fn(&StepAction) -> bool| script.steps.iter().any(|step| is_wanted(&step.action));
    let network = script.network;
    let reorders =
        network.jitter_us > 0 || network.late_percent > 0 || has(|action| matches!(action, StepAction::Delay { .. }));
    let mut faults = Vec::new();
    if is_tinykv && reorders {
        faults.push(texts::reordering());
    }
    if network.repeat_percent > 0 {
        faults.push(texts::repeats());
    }
    if has(|action| matches!(action, StepAction::Pause { .. })) {
        faults.push(texts::pauses());
    }
    if has(|action| matches!(action, StepAction::Cut(_))) {
        faults.push(texts::one_way_links());
    }
    if script.lab.is_some_and(|lab| lab.stalls) {
        faults.push(texts::stalls());
    }
    if faults.is_empty() {
        String::new()
    } else {
        texts::stricter(faults.join(texts::and()))
    }
}

/// Like [`remark`], for a server that skips entries on `applyCh` right after a restart. Without snapshots, 6.5840's
/// `config.go` keeps a server's applied entries across a crash, so it accepts a server that resumes where it stopped.
pub(super) fn gap_remark(harm: &Harm, run: &LabRun) -> &'static str {
    let resumes = harm.kind == HarmKind::Gap && harm.earlier.is_restart() && !harm.is_overtaken;
    if resumes && !run.is_tinykv && !run.has_snapshots {
        texts::empty_after_restart()
    } else {
        ""
    }
}
