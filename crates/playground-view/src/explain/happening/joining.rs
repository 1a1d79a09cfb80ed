//! Decides which happenings can share a line, as in “S1 and S2 crash”. A line must hold for each name in it, so they
//! may differ in only one part, and only in one that their kind allows.

use raft_core::Rule;

use super::{Deed, Denial, Happening, Prelude, What};

/// What a joined line lists.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Who,
    Whom,
    Things,
    /// Clients, and the request of each in the same order.
    Requests,
}

impl Happening {
    /// Whether one sentence can tell both without claiming anything that has not happened.
    pub fn can_join(&self, other: &Happening) -> bool {
        match (&self.what, &other.what) {
            (What::Links(_), What::Links(_)) => return true,
            (What::SetsLinks(one), What::SetsLinks(other)) => return one.value == other.value,
            // One instruction can do these to several servers, with different results.
            (What::TakesSnapshot { is_ordered: true, .. }, What::TakesSnapshot { is_ordered: true, .. }) => {
                return true;
            }
            (one, other) if one.is_restart() && other.is_restart() => return true,
            _ => {}
        }
        let is_same_kind = self.what == other.what
            || self.what.is_replication() && other.what.is_replication()
            || self.times_out_with(other);
        if !is_same_kind || self.violates != other.violates || self.retried != other.retried {
            return false;
        }
        let part = match (
            self.who != other.who,
            self.whom != other.whom,
            self.things != other.things,
        ) {
            (false, false, false) => return true,
            (true, false, false) => Part::Who,
            (false, true, false) => Part::Whom,
            (false, false, true) => Part::Things,
            (true, false, true) if self.what == What::Writes => Part::Requests,
            (false, true, true) if self.what == What::ConfirmsWrites => Part::Requests,
            _ => return false,
        };
        listable_parts(&self.what).contains(&part)
    }

    /// Adds a later happening. It [must fit](Happening::can_join) each of those that have been joined so far.
    pub fn join(&mut self, later: &Happening) {
        let differs = self.what != later.what;
        add_missing(&mut self.who, &later.who);
        add_missing(&mut self.whom, &later.whom);
        let loses_other_things = self.things != later.things;
        add_missing(&mut self.things, &later.things);
        add_missing(&mut self.entries, &later.entries);
        match (&mut self.what, &later.what) {
            (What::Links(links), What::Links(later_links)) => links.add(later_links),
            (What::SetsLinks(setting), What::SetsLinks(other)) => setting.links.extend(&other.links),
            // The line claims only what holds for both.
            (What::Replicates(recipients), What::Replicates(others)) => *recipients = (*recipients).min(*others),
            (What::Campaigns { after, .. }, _) if differs => *after = Prelude::Timeouts,
            (What::TakesSnapshot { index, .. }, _) if differs => *index = None,
            (what, _) if what.is_restart() && (differs || loses_other_things) => {
                *what = What::Restarts;
                self.things.clear();
            }
            _ => {}
        }
        if listable_parts(&self.what) != [Part::Requests] {
            self.who.sort_unstable();
            self.whom.sort_unstable();
        }
    }

    /// Whether two servers time out at the same instant. A line that named only one would seem to leave the other out.
    fn times_out_with(&self, other: &Happening) -> bool {
        let times_out = |happening: &Happening| match happening.what {
            What::Campaigns { after, .. } => {
                matches!(after, Prelude::Timeout | Prelude::FailedElection | Prelude::Timeouts)
            }
            _ => false,
        };
        times_out(self) && times_out(other) && self.moment.at == other.moment.at && self.who != other.who
    }
}

/// A kind that is not named here gets a line for each happening.
fn listable_parts(what: &What) -> &'static [Part] {
    use Part::*;
    use What::*;
    match what {
        Writes | ConfirmsWrites => &[Requests],
        Replicates(_) | Commits(_) | SwitchesOptions { .. } | SwitchesRules { .. } => &[Things],
        Redirects { .. } | TurnsAway | RefusesDuringTransfer | GoesBack { .. } | SendsSnapshot => &[Whom],
        IsDropped { .. } | AreLost | IsDelayed | IsDuplicated => &[Who, Whom],
        Denies(Denial::AlreadyVoted | Denial::Rival | Denial::LeaderAlive) => &[Who, Whom],
        Appends(_) | Applies => &[Who, Things],

        Campaigns {
            after: Prelude::SoleVoter,
            ..
        } => &[],
        fault if fault.changes_cluster() => &[Who],
        ClockJumps { .. } | GetsSettings(_) | Reads { is_local: false } | Retries => &[Who],
        ClockDrifts { .. } | DiskTakes(_) | WillFailToWrite | PreVotesKeepFailing | RejectsLateMessage { .. } => &[Who],
        Campaigns { .. } | AsksForPreVotes | WaitsToCampaign { .. } | CannotCampaign => &[Who],
        Votes { .. } | Denies(_) | GivesWay | AdoptsTerm { .. } => &[Who],
        HearsHeartbeat | IgnoresOutsider | IgnoresOldMessage { .. } => &[Who],
        Overwrites | RejectsOldLeader { .. } | RejectsGap { .. } | RejectsConflict { .. } => &[Who],
        LearnsRemoval | TakesSnapshot { .. } | InstallsSnapshot { steps_down: false, .. } => &[Who],
        CatchesUp { .. } => &[Who],
        Without(rule, Deed::Campaigns | Deed::Other) if binds_followers(*rule) => &[Who],
        _ => &[],
    }
}

/// Whether several servers can break a rule side by side, as they answer one broadcast or time out together.
fn binds_followers(rule: Rule) -> bool {
    use Rule::*;
    let about_elections = [
        OneVotePerTerm,
        RecordOwnVote,
        PersistVote,
        LogUpToDate,
        CompareTermFirst,
        EqualLogsMayWin,
        AdoptHigherTerm,
        RandomizedTimeouts,
        KeepTimerOnDeniedVote,
    ];
    let about_logs = [
        RefuseLowerTerm,
        AnswerStaleLeaders,
        CheckPreviousEntry,
        TruncateOnlyOnConflict,
        BoundCommitByMatch,
        AcknowledgeOnlyTheRequest,
        PersistBeforeAcknowledge,
        WriteTermWithEntries,
        KeepMatchingSuffix,
        ConfigurationWhenAppended,
    ];
    about_elections.contains(&rule) || about_logs.contains(&rule)
}

fn add_missing<T: Clone + PartialEq>(list: &mut Vec<T>, more: &[T]) {
    for item in more {
        if !list.contains(item) {
            list.push(item.clone());
        }
    }
}
