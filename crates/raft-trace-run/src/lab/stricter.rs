//! Says when a failure needs a fault that the course's own tests lack, so that a student knows why those tests pass.

use raft_trace_check::language::pick;
use raft_trace_check::localized;

use crate::script::{FaultScript, StepAction};

/// A line that ends with a newline, or nothing.
pub(crate) fn remark(script: &FaultScript, is_tinykv: bool) -> String {
    let has = |is_wanted: fn(&StepAction) -> bool| script.steps.iter().any(|step| is_wanted(&step.action));
    let network = script.network;
    let reorders =
        network.jitter_us > 0 || network.late_percent > 0 || has(|it| matches!(it, StepAction::Delay { .. }));
    let faults = [
        (is_tinykv && reorders, pick("reordered messages", "消息乱序")),
        (network.repeat_percent > 0, pick("repeated messages", "消息重复")),
        (
            has(|it| matches!(it, StepAction::Pause { .. })),
            pick("pauses", "节点暂停"),
        ),
        (
            has(|it| matches!(it, StepAction::Cut(_))),
            pick("links that fail in one direction", "单向断开的链路"),
        ),
        (
            script.lab.is_some_and(|lab| lab.stalls),
            pick("goroutines that are held up", "被延迟的 goroutine"),
        ),
    ];
    let faults: Vec<&str> = faults.iter().filter(|(is_used, _)| *is_used).map(|it| it.1).collect();
    match faults.is_empty() {
        true => String::new(),
        false => localized!(
            "  Stricter than the course: this run has {}. Raft must cope with that, but the course's tests may pass.\n",
            "  比课程更严格：这次运行用到了{}。Raft 应当能应对，但课程的测试可能照样通过。\n",
            faults.join(pick(" and ", "、"))
        ),
    }
}

/// For candidates that campaign in lockstep.
pub(super) fn simultaneous_start() -> &'static str {
    pick(
        "  Stricter than the course: here all servers start at the same instant. Its tests start them a moment apart, which \
         can hide this bug.\n",
        "  比课程更严格：这里所有节点在同一时刻启动。课程的测试里各节点的启动时间略有先后，可能掩盖这个问题。\n",
    )
}
