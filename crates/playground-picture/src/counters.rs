//! Chooses the [`Counter`] that is drawn beside a candidate or a leader to show its progress toward a majority.
//!
//! A counter has a *tally*, with one dot per voter, and a *note* that says the same in words. The note has several
//! *wordings*, longest first, so that the picture can take one that fits. A tally has one group of voters, or two
//! during joint consensus: the old voters and the new ones.
//!
//! A candidate counts votes, and a leader counts the copies (replicas) of an entry. There is room for only one counter,
//! so a count would vanish just as it reaches a majority. To let the reader see it, it stays for as long as the picture
//! emphasizes the election or the commit. That brief emphasis is called an *effect*.
//!
//! A *stranded* leader is one that cannot reach a majority.
//!
//! A healthy leader's no-op has no tally unless a line is about it, because a newcomer takes its commit for a write.

use playground_model::label::{self, Conditional};
use playground_model::situation::{Fate, Write};
use playground_model::{
    Copies, EffectKind, EntryView, Layer, Outlook, Role, Scene, ServerView, Tally, TallyGroup, VoteState,
};
use playground_text::{Text, picture as words, ring};

use super::note::Note;
use super::{Clock, Picture};
use crate::layout::Detail;
use crate::palette::{BAD, GOOD, INK, MUTED, Shade};

pub(super) struct Counter {
    pub(super) tally: Tally,
    pub(super) note: Note,
    /// Whether the count ended a while ago, so that other notes are more important.
    pub(super) is_settled: bool,
}

impl Counter {
    fn of_votes(scene: &Scene, server: &ServerView, tally: Tally) -> Counter {
        Counter {
            note: votes_note(scene, server, &tally),
            tally,
            is_settled: false,
        }
    }
}

impl Picture {
    /// The words beside a server's tally, from the longest wording to the shortest.
    pub fn tally_wordings(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Vec<Text> {
        self.counter(scene, server, clock)
            .map_or_else(Vec::new, |counter| counter.note.wordings)
    }

    /// A server's counter, or `None` if it counts nothing or its tally is hidden.
    pub(super) fn counter(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Counter> {
        if let Some(tally) = server.vote_tally() {
            let mut counter = candidate_counter(scene, server, tally);
            if is_saving_vote(server) && !scene.tells_of_saving(server, self.layers) {
                counter.note = Note::BLANK;
            }
            return Some(counter);
        }
        if self.hides_tally(server) {
            return None;
        }
        self.leader_counter(scene, server, clock)
    }

    pub(super) fn hides_tally(&self, leader: &ServerView) -> bool {
        leader.hides_tally || self.quiet_leaders.contains(&leader.id)
    }

    /// Notes which leaders of a scene get no tally. Their titles depend on that, and are drawn without the scene.
    pub(super) fn with_quiet_leaders(self, scene: &Scene) -> Picture {
        let is_quiet = |copies: &&Copies| copies.outlook == Outlook::Committed && self.is_routine(scene, copies);
        let quiet = scene.activity.copies.iter().filter(is_quiet);
        Picture {
            quiet_leaders: quiet.map(|copies| copies.leader).collect(),
            ..self
        }
    }

    /// Whether these are the copies of a healthy leader's no-op, which no line is about.
    fn is_routine(&self, scene: &Scene, copies: &Copies) -> bool {
        self.layers.has(Layer::Copies)
            && copies.entry.as_ref().is_some_and(EntryView::is_no_op)
            && copies.outlook != Outlook::OldTerm
            && !copies.is_stranded
            && !self.is_about_no_op(scene, copies.leader, copies.index)
    }

    /// A leader shows the first of these that applies:
    ///
    /// 1. Its votes, if the picture hides copies altogether.
    /// 2. The copies of an entry that it has just committed.
    /// 3. The votes that have just elected it, until a follower has a copy of the entry being counted. If that is a
    ///    no-op that no line is about, they stay until it is committed.
    /// 4. The copies of its oldest uncommitted entry, or of its last entry if all are committed.
    fn leader_counter(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Counter> {
        let activity = &scene.activity;
        let is_own = |copies: &&Copies| copies.leader == server.id;
        let copies = activity.copies.iter().find(is_own)?;
        // A stranded leader's recent successes are not emphasized.
        let is_emphasized = |kind: EffectKind| !copies.is_stranded && has_effect(scene, server, &kind, clock);

        if !self.layers.has(Layer::Copies) {
            let votes = copies.winning_votes.clone()?;
            if !is_emphasized(EffectKind::Elected) {
                return Some(counter_with_late_votes(scene, server, votes));
            }
            return Some(Counter::of_votes(scene, server, votes));
        }

        if let Some(commit) = activity.commits.iter().find(is_own)
            && is_emphasized(EffectKind::Committed { index: commit.index })
            && !self.is_routine(scene, commit)
        {
            return Some(Counter {
                tally: commit.tally.clone(),
                note: self.copies_note(scene, server, commit),
                is_settled: false,
            });
        }

        let has_just_won = is_emphasized(EffectKind::Elected) && !has_follower_copy(copies);
        if (has_just_won || self.is_routine(scene, copies))
            && let Some(votes) = &copies.winning_votes
        {
            return Some(Counter::of_votes(scene, server, votes.clone()));
        }

        let is_settled = copies.outlook == Outlook::Committed && !copies.is_stranded;
        let mut note = self.copies_note(scene, server, copies);
        if is_settled && !is_emphasized(EffectKind::Committed { index: copies.index }) {
            note.color = MUTED;
        }
        Some(Counter {
            tally: copies.tally.clone(),
            note,
            is_settled,
        })
    }

    /// The note for a stranded leader. It names the newest stuck write, because an older one may
    /// since have been retried and committed elsewhere.
    fn stranded_note(&self, scene: &Scene, server: &ServerView) -> Note {
        let is_stuck = |write: &&Write| matches!(write.fate, Fate::Stuck { leader, .. } if leader == server.id);
        let mut wordings = match scene.situation.writes.iter().rfind(is_stuck) {
            Some(write) => {
                // The situation's label is meant for a sentence, and may have been cut short.
                let whole = scene.write_labels().find(|whole| label::brief(whole) == write.label);
                let label = whole.unwrap_or(&write.label);
                let names = [self.write_name(scene, label)].into_iter();
                let names = names.chain(self.shortest_write_name(scene, label));
                names.map(|name| words::stranded(&name)).collect()
            }
            None => vec![words::stranded_idle()],
        };
        wordings.push(words::stranded_in_short());
        Note::new(BAD, wordings)
    }

    /// Says that an entry is committed, or why it is not yet.
    fn copies_note(&self, scene: &Scene, server: &ServerView, copies: &Copies) -> Note {
        let names = self.entry_names(scene, copies.entry.as_ref(), copies.index);
        let entry = &names[0];
        let has_failed = |entry: &EntryView| entry.conditional == Some(Conditional::Failed);
        match copies.outlook {
            Outlook::Committed | Outlook::Waiting if copies.is_stranded => self.stranded_note(scene, server),
            Outlook::Committed if copies.entry.as_ref().is_some_and(has_failed) => {
                let named = names.iter().map(|name| words::had_no_effect(name));
                Note::new(INK, Vec::from_iter(named.chain([words::no_effect()])))
            }
            Outlook::Committed => {
                let named = names.iter().map(|name| words::committed(name));
                let mut wordings = Vec::from_iter(named.chain([words::key_committed()]));
                if let [group] = &copies.tally.groups[..] {
                    wordings.insert(0, words::committed_with(entry, group.count()));
                }
                Note::new(success_color(scene, server), wordings)
            }
            Outlook::OldTerm => Note::new(INK, [words::old_term(entry), words::old_term_in_short()]),
            Outlook::Waiting => self.replication_note(entry, copies, scene.tells_of_saving(server, self.layers)),
        }
    }

    /// How far the replication of an uncommitted entry has come.
    fn replication_note(&self, entry: &str, copies: &Copies, tells_of_saving: bool) -> Note {
        let groups = &copies.tally.groups[..];
        // A count of zero needs explaining, since the leader has the entry. Either its copy is not on disk yet, or
        // the leader is no longer a voter.
        if groups.iter().all(|group| group.count() == 0) {
            let mut marks = groups.iter().flat_map(|group| &group.marks);
            let is_leader_a_voter = marks.any(|mark| mark.from == copies.leader);
            return match (is_leader_a_voter, tells_of_saving) {
                (true, true) => Note::new(INK, [words::saving_entry(entry), words::saving()]),
                (true, false) => Note::BLANK,
                (false, _) => Note::new(INK, [words::own_copy_does_not_count(), words::no_longer_a_voter()]),
            };
        }
        match groups {
            [old, new] => joint_note(old, new),
            _ => Note::new(INK, self.count_wordings(entry, copies)),
        }
    }

    /// Says how many copies of an entry there are, from the longest wording to the shortest.
    fn count_wordings(&self, entry: &str, copies: &Copies) -> Vec<Text> {
        let group = &copies.tally.groups[0];
        let count = group.count();
        let needed = group.needed;
        if self.is_trace {
            return vec![
                words::copies_of_in_short(entry, count, needed),
                words::copies(count, needed),
            ];
        }
        match self.ring.detail {
            Detail::Compact | Detail::Small => vec![words::known_copies(count)],
            _ if copies.needs_newer_entry => vec![words::known_copies_of(entry, count), words::known_copies(count)],
            Detail::Full | Detail::Mini => vec![
                words::copies_of(entry, count, needed),
                words::known_copies_and_needed(count, needed),
            ],
        }
    }
}

fn has_effect(scene: &Scene, server: &ServerView, kind: &EffectKind, clock: Clock) -> bool {
    let mut effects = scene.activity.effects_at(clock.now_us);
    effects.any(|(effect, _)| effect.server == server.id && effect.kind == *kind)
}

fn has_follower_copy(copies: &Copies) -> bool {
    let mut marks = copies.tally.groups.iter().flat_map(|group| &group.marks);
    marks.any(|mark| mark.from != copies.leader && mark.state == VoteState::Granted)
}

/// A candidate's votes. If its voters differ from the cluster's, the longest wording also says how many it has.
fn candidate_counter(scene: &Scene, server: &ServerView, tally: Tally) -> Counter {
    let mut counter = Counter::of_votes(scene, server, tally);
    if server.electorate != scene.activity.electorate
        && let [group] = &counter.tally.groups[..]
        && !is_saving_vote(server)
    {
        let wordings = &mut counter.note.wordings;
        wordings.insert(0, words::of_its_voters(wordings[0].clone(), group.marks.len() as u64));
    }
    counter
}

/// Adds to the winning `tally` the votes that were cast but not needed to win. The picture shows beside each voter
/// whom it has voted for, so the numbers would otherwise disagree.
fn counter_with_late_votes(scene: &Scene, leader: &ServerView, mut tally: Tally) -> Counter {
    let has_voted = |voter: u64| {
        let voter = &scene.servers[voter as usize - 1];
        voter.term == leader.term && voter.voted_for == Some(leader.id)
    };
    for group in &mut tally.groups {
        let votes_cast = group.marks.iter().filter(|mark| has_voted(mark.from)).count();
        // A tally fills from the left, so only the number of votes matters here, not who cast them.
        for mark in &mut group.marks[..votes_cast] {
            mark.state = VoteState::Granted;
        }
    }
    let note = votes_note(scene, leader, &tally);
    Counter {
        tally,
        note: Note { color: MUTED, ..note },
        is_settled: true,
    }
}

/// Whether a candidate is still writing its own vote to disk. The vote does not count until then.
fn is_saving_vote(server: &ServerView) -> bool {
    let mut votes = server.votes.iter();
    votes.any(|mark| mark.from == server.id && mark.state == VoteState::Pending)
}

fn votes_note(scene: &Scene, server: &ServerView, tally: &Tally) -> Note {
    if is_saving_vote(server) {
        return Note::new(INK, [words::saving_vote(), ring::writing_own_vote()]);
    }
    let first_group = tally.groups.first();
    let count = first_group.map_or(0, TallyGroup::count);
    let needed = first_group.map_or(0, |group| group.needed);
    let won_color = success_color(scene, server);
    match (server.role, &tally.groups[..]) {
        (Role::Leader, [_old, _new]) => Note::new(won_color, [words::won_both()]),
        (Role::Leader, _) => Note::new(won_color, [words::won(count)]),
        (_, [old, new]) => joint_note(old, new),
        (Role::PreCandidate, _) => Note::new(INK, [words::pre_votes(count, needed)]),
        _ => Note::new(INK, [words::votes(count, needed)]),
    }
}

/// The color for a won election or a commit. It is neutral if the server has just broken a rule, or has violated one of
/// Raft's guarantees.
fn success_color(scene: &Scene, server: &ServerView) -> Shade {
    let mut effects = scene.activity.effects.iter();
    let breaks_rule = effects.any(|effect| effect.server == server.id && effect.breaks_rule);
    if breaks_rule || server.violates_property {
        INK
    } else {
        GOOD
    }
}

/// Gives the counts among both the old and the new voters, since joint consensus needs a majority of each.
fn joint_note(old: &TallyGroup, new: &TallyGroup) -> Note {
    let in_full = words::joint_in_full(old.count(), old.needed, new.count(), new.needed);
    let [old, new] = [old, new].map(|group| format!("{}/{}", group.count(), group.needed));
    Note::new(INK, [in_full, words::joint(&old, &new)])
}
