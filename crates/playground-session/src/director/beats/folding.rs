//! Folds the stages of a routine write into one group, for a line such as “S1 replicates and commits x=1”.
//!
//! That line names one leader, and says of each write that it is committed. Anything less keeps its separate lines.

use playground_model::Target;
use playground_view::explain::happening::{Happening, Load, Weight, What};

use crate::director::flights::{self, Flight};

/// The happenings that share a line, in order.
pub(super) type Group<'a> = Vec<&'a Happening>;

/// Makes one group of each write from `first` on that is committed before anything else of note happens.
pub(super) fn fold_writes(groups: &mut Vec<Group>, first: usize, awaited_steps: &[u64], flights: &[Flight]) {
    for nth in (first..groups.len()).rev() {
        if let Some((whole, count)) = whole_write(&groups[nth], &groups[nth + 1..], awaited_steps, flights) {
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

/// All stages of the writes that a group begins, and how many of the `later` groups they replace.
fn whole_write<'a>(
    begun: &Group<'a>,
    later: &[Group<'a>],
    awaited_steps: &[u64],
    flights: &[Flight],
) -> Option<(Group<'a>, usize)> {
    let first = begun[0];
    let leader = match first.what {
        What::Writes => &first.whom,
        What::Replicates(_) => &first.who,
        _ => return None,
    };
    let is_stage = |group: &&Group| match group[0].what {
        What::Replicates(_) | What::Commits(_) | What::CommitsWithNoOp { .. } | What::ConfirmsWrites => {
            group[0].who == *leader
        }
        What::Appends(_) => flights::cause(flights, group[0]).is_some_and(|copy| *leader == [copy.sender]),
        // An overlapping write has been folded already, and may have taken this one's commit along.
        What::Writes => group
            .iter()
            .any(|stage| stage.what.commits_writes() && stage.shares_a_thing(first)),
        _ => false,
    };
    let count = later
        .iter()
        .take_while(|group| {
            is_stage(group) || (group[0].weight() <= Weight::Detail && !is_awaited(group, awaited_steps))
        })
        .count();

    let mut whole = begun.clone();
    whole.extend(later[..count].iter().filter(is_stage).flatten());
    whole.sort_by_key(|stage| stage.moment);
    // Whatever comes after the next group has begun plays under another line.
    whole.retain(|stage| later.get(count).is_none_or(|next| stage.moment < next[0].moment));

    let named = || whole.iter().filter(|stage| stage.what.is_like(&first.what));
    let share_one_fate =
        named().all(|write| named().all(|other| write.can_join(other)) && is_committed(write, &whole, flights));
    share_one_fate.then_some((whole, count))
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
