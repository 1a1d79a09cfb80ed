//! Words a happening.

use playground_model::{Actor, Layer, Layers, property};
use playground_text::{Text, beats as words, headline, story};
use raft_core::Rule;
use raft_sim::Property;

use super::{Answer, Deed, Denial, Happening, Load, Prelude, Recipients, What, shows_log_checks};

impl Happening {
    /// Its line. It avoids what the layers hide, such as terms and commits in the tutorial's first figures.
    pub fn line(&self, layers: Layers) -> Text {
        let mut line = self.sentence(layers);
        if !self.retried.is_empty() {
            line = words::and_retried(line, self.retried.clone());
        }
        match self.violates {
            Some(Property::ElectionSafety) => words::and_two_leaders(line),
            Some(violated) => words::and_violated(line, property::name(violated)),
            None => line,
        }
    }

    /// The line about crashes whose servers restart at once.
    pub fn line_of_reboot(&self) -> Text {
        words::reboots(names(&self.who))
    }

    #[allow(clippy::too_many_lines, reason = "a table with one row for each kind")]
    fn sentence(&self, layers: Layers) -> Text {
        let who = names(&self.who);
        let whom = names(&self.whom);
        let things = self.things.clone();
        let has_terms = layers.has(Layer::Terms);
        let has_commits = layers.has(Layer::Commits);
        let has_elections = layers.has(Layer::Elections);
        let is_one_link = who.len() == 1 && whom.len() == 1;
        match self.what.clone() {
            What::Crashes => words::crashes(who),
            What::Stops => words::stops(who),
            What::CrashesWhileWriting => words::crashes_while_writing(who),
            What::FailsToWrite => words::fails_to_write(who),
            What::LosesDisk => words::loses_disk(who),
            What::Restarts if things.is_empty() => words::restarts(who),
            What::Restarts => words::restarts_without(who, things),
            What::RestartsWithoutSnapshot => words::restarts_without_snapshot(who),
            What::RestartsEmpty => words::restarts_empty(who),
            What::RestartsWithoutVote => words::restarts_without_unsaved_vote(who),
            What::RestartsInOlderTerm(term) => words::restarts_in_older_term(who, term),
            What::GivesUp => words::gives_up(who, things),
            What::Pauses => words::pauses(who),
            What::Resumes => words::resumes(who),
            What::DiskStalls => words::disk_stalls(who),
            What::DiskResumes => words::disk_resumes(who),
            What::ClockJumps { by_us: us @ 0.. } => words::clock_jumps_forward(who, us.unsigned_abs()),
            What::ClockJumps { by_us } => words::clock_jumps_back(who, by_us.unsigned_abs()),
            What::IsAsked(request) => words::is_asked(who, request),
            What::Refuses(request, _) if who.is_empty() => words::nobody_can(request),
            What::Refuses(request, None) => words::refuses(who, request),
            What::Refuses(request, Some(reason)) => words::refuses_because(who, request, reason),
            What::Links(links) => links.line(),
            What::SetsLinks(setting) => setting.line(),
            What::ClockDrifts { ppm: 0 } => words::clock_is_right(who),
            What::ClockDrifts { ppm: ppm @ 1.. } => words::clock_runs_fast(who, ppm.unsigned_abs()),
            What::ClockDrifts { ppm } => words::clock_runs_slow(who, ppm.unsigned_abs()),
            What::DiskTakes(time) => words::disk_takes(who, time),
            What::WillFailToWrite => words::will_fail_to_write(who),
            What::SwitchesOptions { on: true } => words::options_on(things),
            What::SwitchesOptions { on: false } => words::options_off(things),
            What::SwitchesRules { on: true } => words::rule_goes_on(things),
            What::SwitchesRules { on: false } => words::rule_goes_off(things),
            What::GetsSettings(Some(time)) if who.is_empty() => words::timeouts_are(time),
            What::GetsSettings(Some(time)) => words::timeout_is(who, time),
            What::GetsSettings(None) if who.is_empty() => words::settings_change(),
            What::GetsSettings(None) => words::gets_settings(who),
            What::Sets(setting) => headline::news(setting),

            What::IsDropped { .. } if is_one_link => words::is_lost(who, whom),
            What::IsDropped { .. } | What::AreLost => words::are_lost(who, whom),
            What::IsDelayed if is_one_link => words::is_delayed(who, whom),
            What::IsDelayed => words::are_delayed(who, whom),
            What::IsDuplicated if is_one_link => words::is_duplicated(who, whom),
            What::IsDuplicated => words::are_duplicated(who, whom),

            What::Writes => words::writes(who, things, whom),
            What::Queues => words::queues(who, things),
            What::ReplicatesAndCommits { confirms: true } => words::replicates_and_confirms(who, things),
            What::WritesAndCommits { confirms: true } => words::writes_and_confirms(who, things, whom),
            What::ReplicatesAndCommits { .. } => words::replicates_and_commits(who, things),
            What::WritesAndCommits { .. } => words::writes_and_commits(who, things, whom),
            What::Reads { is_local: false } => words::reads(who, whom, things),
            What::Reads { is_local: true } => words::reads_locally(who, whom, things),
            What::ConfirmsWrites => words::confirms_writes(who, whom, things),
            What::Answers(Answer::Right) => words::answers(who, whom, things),
            What::Answers(Answer::ConditionFailed) => words::condition_failed(who, whom, things),
            What::Answers(Answer::Late) => words::answers_late(who, whom, things),
            What::Answers(Answer::Stale) => words::answers_stale(who, whom, things),
            What::Answers(Answer::Wrong) => words::answers_wrongly(who, whom, things),
            What::Redirects { leader } => words::redirects(who, whom, leader),
            What::TurnsAway => words::turns_away(who, whom),
            What::RefusesDuringTransfer => words::refuses_during_transfer(who, whom),
            What::Retries => words::retries(who, whom),
            What::ChecksLeadership => words::checks_leadership(who),
            What::HoldsRead => words::holds_read(who),
            What::UsesLease => words::uses_lease(who),

            What::Campaigns { term, after } => match after {
                Prelude::Timeout | Prelude::Timeouts if !has_elections => words::becomes_candidate(who),
                Prelude::Timeout if has_terms => words::campaigns_in(who, term),
                Prelude::Timeout | Prelude::Timeouts => words::campaigns(who),
                Prelude::StalledDisk => words::campaigns_on_stalled_disk(who),
                Prelude::FailedElection => words::campaigns_again(who, term),
                Prelude::Wait => words::campaigns_after_wait(who),
                Prelude::PreVote => words::campaigns_after_pre_vote(who),
                Prelude::Transfer => words::takes_over(who),
                Prelude::SoleVoter => words::campaigns_alone(who),
                Prelude::Failures => words::keeps_failing(who, term),
                Prelude::FailuresOutOfReach => words::keeps_failing_out_of_reach(who),
                Prelude::FailuresInStep => words::keeps_failing_in_step(who),
            },
            What::AsksForPreVotes => words::asks_for_pre_votes(who),
            What::PreVotesKeepFailing => words::pre_votes_keep_failing(who),
            What::WaitsToCampaign { term } => words::waits_to_campaign(who, term),
            What::CannotCampaign => words::cannot_campaign(who),
            What::Votes { is_pre_vote: false } => words::votes(who, whom),
            What::Votes { is_pre_vote: true } => words::would_vote(who, whom),
            What::Denies(Denial::LowerTerm) => words::denies_old_term(who, whom),
            What::Denies(Denial::AlreadyVoted | Denial::Rival) => words::denies_second_vote(who, whom),
            What::Denies(Denial::LogBehind) => words::denies_old_log(who, whom),
            What::Denies(Denial::ReportBehind) => words::denies_old_report(who, whom),
            What::Denies(Denial::Late) => words::denies_late(who, whom),
            What::Denies(Denial::LeaderAlive) => words::defends_leader(who, whom),
            What::Denies(Denial::Leading) => words::denies_as_leader(who, whom),
            What::Denies(Denial::Caution) => words::denies(who, whom),
            What::Wins { .. } if !has_elections => words::becomes_leader(who),
            What::Wins { term, votes: None } => words::wins_both(who, term),
            What::Wins {
                term,
                votes: Some(votes),
            } if has_terms => words::wins_term(who, votes, term),
            What::Wins { votes: Some(votes), .. } => words::wins(who, votes),
            What::AdoptsTerm { term } => words::adopts_term(who, term),
            What::GivesWay => words::gives_way(who, whom),
            What::StepsDown { term } if things.is_empty() => words::steps_down(who, term),
            What::StepsDown { term } => words::steps_down_and_drops(who, term, things),
            What::LosesQuorum => words::loses_quorum(who),
            What::HearsHeartbeat => words::hears_heartbeat(who, whom),
            What::IgnoresOutsider => words::ignores_outsider(who, whom),
            What::IgnoresOldMessage { term } => words::ignores_old_message(who, term),

            What::Replicates(Recipients::All) if has_commits => words::replicates(who, things),
            What::Replicates(Recipients::All) => words::passes_on(who, things),
            What::Replicates(Recipients::Some) if has_commits => words::replicates_to_some(who, things),
            What::Replicates(Recipients::Some) => words::passes_on_to_some(who, things),
            What::AppendsAgain => words::appends_again(who, things),
            What::Appends(Load::Members) => words::adopts_members(who),
            What::Appends(_) | What::Replicates(Recipients::None) if has_commits => words::appends(who, things),
            What::Appends(_) | What::Replicates(Recipients::None) => words::receives(who, things),
            What::Overwrites => words::overwrites(who, things, whom),
            What::RejectsOldLeader { term } => words::rejects_old_leader(who, term, whom),
            What::RejectsLateMessage { term } => words::rejects_late_message(who, whom, term),
            What::RejectsGap { index } => words::rejects_gap(who, index, whom),
            What::RejectsConflict { index } => words::rejects_conflict(who, index, whom),
            What::GoesBack { index } if shows_log_checks(layers) => words::goes_back(who, whom, index),
            What::GoesBack { .. } => words::sends_what_is_missing(who, whom),
            What::Commits(Load::Members) => words::commits_members(who),
            What::Commits(_) if self.entries.len() > things.len() => words::commits_range(who, things),
            What::Commits(_) => words::commits(who, things),
            What::CommitsWithNoOp { were_committed: false } => words::commits_with_no_op(who, things),
            What::CommitsWithNoOp { were_committed: true } => words::learns_with_no_op(who, things),
            What::CommitsLostCopy => words::commits_lost_copy(who, things),
            What::HoldsCommit => words::holds_commit(who, things),
            What::Applies if has_commits => words::learns_commit(who, things),
            What::Applies => words::applies(who, things),

            What::LeavesJoint => words::leaves_joint(who),
            What::Resigns => words::resigns(who),
            What::LearnsRemoval => words::learns_removal(who),
            What::AbandonsTransfer => words::abandons_transfer(who, whom),
            What::TakesSnapshot { index: Some(index), .. } => words::takes_snapshot(who, index),
            What::TakesSnapshot { index: None, .. } => words::take_snapshots(who),
            What::SendsSnapshot => words::sends_snapshot(who, whom),
            What::InstallsSnapshot { steps_down: true, .. } => {
                with_deletion(words::steps_down_for_snapshot(who), things)
            }
            What::InstallsSnapshot { index, .. } => with_deletion(words::installs_snapshot(who, index), things),

            What::SplitsVote => words::split_the_vote(who),
            What::CatchesUp {
                from_kept_entries: false,
            } => words::catches_up(who, whom),
            What::CatchesUp {
                from_kept_entries: true,
            } => words::catches_up_without_snapshot(who, whom),
            What::SnapshotKeepsEntries => words::snapshot_keeps_entries(who),

            What::Without(rule, deed) => with_deletion(words::rule_is_off(misdeed(rule, deed, who, whom)), things),
            What::SecondLeader { term } => words::second_leader(who, term),
            What::WinsWithout => words::wins_without(who, things),
            What::CommitsPastLeader => words::commits_past_leader(who, things, whom),
            What::Violates(violated) => {
                property::stall(violated).map_or_else(|| words::violated(property::name(violated)), words::stalled)
            }
        }
    }
}

fn with_deletion(line: Text, deleted: Vec<Text>) -> Text {
    if deleted.is_empty() {
        line
    } else {
        words::and_deletes(line, deleted)
    }
}

/// What a server does only because a rule is off.
fn misdeed(rule: Rule, deed: Deed, who: Vec<Text>, whom: Vec<Text>) -> Text {
    use Rule::*;
    let clause = match (rule, deed) {
        (PersistVote, _) => return words::votes_unsaved(who, whom),
        (MatchVoteTerm, Deed::Wins) => words::wins_by_old_vote,
        (ConfigurationWhenAppended, Deed::Wins) => words::wins_by_old_members,
        (Majority | OverlappingMajorities | OnlyVotersCount, Deed::Wins) => words::wins_short,
        (Majority | OverlappingMajorities | OnlyVotersCount, Deed::Commits) => words::commits_short,
        (Majority | OverlappingMajorities | OnlyVotersCount, _) => words::trusts_minority,
        (RecordOwnVote, Deed::Campaigns) => words::skips_own_vote,
        (OneVotePerTerm | RecordOwnVote, _) => words::votes_twice,
        (MatchVoteTerm, _) => words::counts_old_vote,
        (DistinctVotes, _) => words::counts_vote_twice,
        (LogUpToDate, _) => words::votes_for_old_log,
        (CompareTermFirst, _) => words::compares_lengths,
        (EqualLogsMayWin, _) => words::refuses_equal_log,
        (CommitOwnTermOnly, _) => words::commits_old_entry,
        (AdoptHigherTerm, _) => words::keeps_old_term,
        (RefuseLowerTerm, _) => words::obeys_old_leader,
        (CheckPreviousEntry, _) => words::skips_check,
        (TruncateOnlyOnConflict, _) => words::truncates,
        (BoundCommitByMatch, _) => words::commits_unchecked,
        (AcknowledgeOnlyTheRequest, _) => words::acknowledges_too_much,
        (HintIsNotMatch, _) => words::trusts_hint,
        (PersistBeforeAcknowledge, Deed::Commits) => words::commits_unsaved,
        (PersistBeforeAcknowledge, _) => words::acknowledges_unsaved,
        (WriteTermWithEntries, _) => words::leaves_term_unsaved,
        (ConfirmLeadershipForReads, _) => words::skips_confirmation,
        (OwnTermBeforeReads, _) => words::reads_early,
        (LeaseMargin, _) => words::trusts_lease,
        (OwnTermBeforeMembership, _) => words::changes_members_early,
        (KeepMatchingSuffix, _) => words::discards_log,
        (ConfigurationWhenAppended, _) => words::switches_late,
        (DeduplicateRetries, _) => words::applies_twice,
        (RandomizedTimeouts, _) => words::times_out_in_step,
        (KeepTimerOnDeniedVote, _) => words::resets_timer,
        (NoOpPerTerm, _) => words::skips_no_op,
        (AnswerStaleLeaders, _) => words::stays_silent,
    };
    clause(who)
}

fn names(actors: &[Actor]) -> Vec<Text> {
    /// The picture highlights all of them anyway.
    const NAMED_SERVERS_MAX: usize = 4;
    if let [Actor::Server(first), others @ ..] = actors
        && actors.len() > NAMED_SERVERS_MAX
        && others.iter().all(|other| other.server().is_some())
    {
        return vec![story::server(*first), words::other_servers(others.len() as u64)];
    }
    let name = |actor: &Actor| match *actor {
        Actor::Server(server) => Some(story::server(server)),
        Actor::Client(client) => Some(words::client(client)),
        Actor::Operator | Actor::Cluster => None,
    };
    actors.iter().filter_map(name).collect()
}
