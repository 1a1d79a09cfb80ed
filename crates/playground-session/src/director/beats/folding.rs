//! Folds the stages of a routine write into one group, for a line such as “S1 replicates and commits x=1”. That line
//! names one leader, and says of each write that it is committed, or also confirmed. Anything less keeps its separate
//! lines.

use std::collections::BTreeSet;

use playground_model::Target;
use playground_view::explain::happening::{Happening, Load, Weight, What};
use raft_sim::Moment;

use crate::director::flights::{self, Flight};

/// The happenings that share a line, in order.
pub(super) type Group<'a> = Vec<&'a Happening>;

/// A group's first happening, joined with those that are like it.
pub(super) fn joined(group: &[&Happening]) -> Happening {
    let mut joined = group[0].clone();
    for later in group[1..].iter().filter(|later| group[0].can_join(later)) {
        joined.join(later);
    }
    joined
}

/// Makes one group of each write from `first` on that is committed before anything else of note happens. That includes
/// what the script has waited for, and the `outcomes` of other requests.
pub(super) fn fold_writes(
    groups: &mut Vec<Group>,
    first: usize,
    awaited_steps: &[u64],
    outcomes: &BTreeSet<Moment>,
    flights: &[Flight],
) {
    let is_minor = |group: &Group| {
        group[0].weight() <= Weight::Detail && !is_awaited(group, awaited_steps) && !has_outcome(group, outcomes)
    };
    for nth in (first..groups.len()).rev() {
        let (begun, later) = (&groups[nth], &groups[nth + 1..]);
        // If only some of the writes are confirmed, their answers keep a line of their own.
        let unanswered = later
            .iter()
            .take_while(|group| !group.iter().any(is_confirmation))
            .count();
        let mut attempts = [later.len(), unanswered].into_iter();
        if let Some((whole, count)) =
            attempts.find_map(|count_max| whole_write(begun, later, count_max, is_minor, flights))
        {
            groups.splice(nth..=nth + count, [whole]);
        }
    }
}

/// Whether the script has waited for a group. It often waits for a no-op or a heartbeat only to let the cluster settle.
pub(super) fn is_awaited(group: &Group, awaited_steps: &[u64]) -> bool {
    let settles = |what: &What| {
        matches!(
            what,
            What::Appends(Load::Routine) | What::Commits(Load::Routine) | What::HearsHeartbeat
        )
    };
    group
        .iter()
        .any(|member| awaited_steps.contains(&member.moment.step) && !settles(&member.what))
}

pub(super) fn has_outcome(group: &Group, outcomes: &BTreeSet<Moment>) -> bool {
    group.iter().any(|member| outcomes.contains(&member.moment))
}

/// All stages of the writes that a group begins, and how many of the `later` groups they replace.
fn whole_write<'a>(
    begun: &Group<'a>,
    later: &[Group<'a>],
    count_max: usize,
    is_minor: impl Fn(&Group) -> bool,
    flights: &[Flight],
) -> Option<(Group<'a>, usize)> {
    let first = begun[0];
    let leader = match first.what {
        What::Writes => &first.whom,
        What::Replicates(_) => &first.who,
        _ => return None,
    };
    let is_stage = |group: &&Group| match group[0].what {
        // The line about a client's write would not name another one that follows.
        What::Replicates(_) if first.what == What::Writes => {
            group.iter().filter(|stage| stage.what.is_replication()).all(|append| {
                let mut requests = begun.iter().flat_map(|write| flights::sent(flights, write));
                requests.any(|request| Some(request.id) == append.message)
            })
        }
        What::Replicates(_) | What::Commits(_) | What::CommitsWithNoOp { .. } => group[0].who == *leader,
        What::ConfirmsWrites => group
            .iter()
            .all(|answer| answer.who == *leader && begun.iter().any(|write| write.shares_a_thing(answer))),
        What::Appends(_) => flights::cause(flights, group[0]).is_some_and(|copy| *leader == [copy.sender]),
        // An overlapping write has been folded already, and may have taken this one's commit along.
        What::Writes => group
            .iter()
            .any(|stage| stage.what.commits_writes() && stage.shares_a_thing(first)),
        _ => false,
    };
    let count = later[..count_max]
        .iter()
        .take_while(|group| is_stage(group) || is_minor(group))
        .count();

    let mut whole = begun.clone();
    whole.extend(later[..count].iter().filter(is_stage).flatten());
    whole.sort_by_key(|stage| stage.moment);
    // Whatever comes after the next group has begun plays under another line.
    whole.retain(|stage| later.get(count).is_none_or(|next| stage.moment < next[0].moment));

    let named = || whole.iter().filter(|stage| stage.what.is_like(&first.what));
    let share_one_fate =
        named().all(|write| named().all(|other| write.can_join(other)) && is_committed(write, &whole, flights));
    let answers = whole.iter().filter(|stage| is_confirmation(stage)).count();
    (share_one_fate && (answers == 0 || answers == named().count())).then_some((whole, count))
}

pub(super) fn is_confirmation(stage: &&Happening) -> bool {
    stage.what == What::ConfirmsWrites
}

/// Follows a write by its message and its index, because two writes can read the same.
fn is_committed(write: &Happening, stages: &Group, flights: &[Flight]) -> bool {
    let mut later = stages.iter().filter(|stage| stage.moment > write.moment);
    if write.what == What::Writes {
        let request = flights::sent(flights, write).next().map(|request| request.id);
        let append = later.find(|stage| stage.what.is_replication() && stage.message == request);
        return append.is_some_and(|append| is_committed(append, stages, flights));
    }
    later.any(|stage| stage.what.commits_writes() && stage.who == write.who && last_index(stage) >= last_index(write))
}

fn last_index(happening: &Happening) -> Option<u64> {
    match happening.entries.last()? {
        Target::Entry { index, .. } => Some(*index),
        _ => None,
    }
}
