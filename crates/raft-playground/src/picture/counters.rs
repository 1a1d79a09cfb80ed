//! What a candidate or a leader is counting at the moment, as a tally and in words.
//!
//! A card has room for one [`Counter`]. A candidate counts votes, and a leader counts the copies of an entry. A count
//! that has just succeeded can stay while its effect plays, so that the reader sees the majority. A tally has one group
//! of voters, or two during a joint configuration: the old voters and the new ones.
//!
//! An *effect* is a brief emphasis after an event such as an election. A *stranded* leader cannot reach a majority.

use playground_text::{Text, picture as words, ring};

use super::note::Note;
use super::{Clock, Picture};
use crate::layout::Detail;
use crate::model::situation::{Fate, Write};
use crate::model::{Copies, EffectKind, Outlook, Role, Scene, ServerView, Tally, TallyGroup, VoteState};
use crate::palette::{BAD, GOOD, INK, MUTED, Shade};
use crate::view::Layers;

pub(super) struct Counter {
    pub(super) tally: Tally,
    pub(super) note: Note,
    /// Whether the count ended a while ago, so that other notes are more important.
    pub(super) is_settled: bool,
}

impl Counter {
    fn of_votes(server: &ServerView, tally: Tally) -> Counter {
        Counter {
            note: votes_note(server, &tally),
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

    /// A candidate's votes. For a leader: the votes that have just elected it, the copies that have just committed an
    /// entry, or else the copies of its oldest uncommitted entry.
    pub(super) fn counter(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Counter> {
        if let Some(tally) = server.vote_tally() {
            return Some(candidate_counter(scene, server, tally));
        }
        if server.hides_tally {
            return None;
        }
        self.leader_counter(scene, server, clock)
    }

    fn leader_counter(&self, scene: &Scene, server: &ServerView, clock: Clock) -> Option<Counter> {
        let activity = &scene.activity;
        let is_own = |copies: &&Copies| copies.leader == server.id;
        let copies = activity.copies.iter().find(is_own)?;
        // A stranded leader celebrates nothing, even while an effect is playing.
        let is_celebrating = |kind: EffectKind| !copies.is_stranded && has_effect(scene, server, &kind, clock);

        // If copies are hidden, the leader keeps showing its votes.
        if !self.layers.has(Layers::COPIES) {
            let votes = copies.winning_votes.clone()?;
            if !is_celebrating(EffectKind::Elected) {
                return Some(counter_with_late_votes(scene, server, votes));
            }
            return Some(Counter::of_votes(server, votes));
        }

        // An entry that has just been committed takes precedence over the next one.
        if let Some(commit) = activity.commits.iter().find(is_own)
            && is_celebrating(EffectKind::Committed { index: commit.index })
        {
            return Some(Counter {
                tally: commit.tally.clone(),
                note: self.copies_note(scene, server, commit),
                is_settled: false,
            });
        }

        // A new leader shows its votes until the effect ends or another server's copy counts.
        if is_celebrating(EffectKind::Elected)
            && !has_follower_copy(copies)
            && let Some(votes) = &copies.winning_votes
        {
            return Some(Counter::of_votes(server, votes.clone()));
        }

        let is_settled = copies.outlook == Outlook::Committed && !copies.is_stranded;
        let mut note = self.copies_note(scene, server, copies);
        if is_settled && !is_celebrating(EffectKind::Committed { index: copies.index }) {
            note.color = MUTED;
        }
        Some(Counter {
            tally: copies.tally.clone(),
            note,
            is_settled,
        })
    }

    /// The note for a stranded leader. Like the headline, it names the newest stuck write, because an older one may
    /// since have been retried and committed elsewhere.
    fn stranded_note(&self, scene: &Scene, server: &ServerView) -> Note {
        let is_stuck = |write: &&Write| matches!(write.fate, Fate::Stuck { leader, .. } if leader == server.id);
        let long = match scene.situation.writes.iter().rfind(is_stuck) {
            Some(write) => words::stranded(&self.write_name(&write.label)),
            None => words::stranded_idle(),
        };
        Note::new(BAD, [long, words::stranded_in_short()])
    }

    fn copies_note(&self, scene: &Scene, server: &ServerView, copies: &Copies) -> Note {
        let entry = self.entry_name(copies.entry.as_ref(), copies.index);
        match copies.outlook {
            Outlook::Committed | Outlook::Waiting if copies.is_stranded => self.stranded_note(scene, server),
            Outlook::Committed => Note::new(
                success_color(server),
                [words::committed(&entry), words::key_committed()],
            ),
            Outlook::OldTerm => Note::new(INK, [words::old_term(&entry), words::old_term_in_short()]),
            _ => self.replication_note(&entry, copies),
        }
    }

    /// How far the replication of an uncommitted entry has come.
    fn replication_note(&self, entry: &str, copies: &Copies) -> Note {
        let groups = &copies.tally.groups[..];
        // The leader's own copy counts only once it is on disk.
        if groups.iter().all(|group| group.count() == 0) {
            let mut marks = groups.iter().flat_map(|group| &group.marks);
            let is_leader_a_voter = marks.any(|mark| mark.from == copies.leader);
            let wordings = if is_leader_a_voter {
                [words::saving_entry(entry), words::saving()]
            } else {
                [words::own_copy_does_not_count(), words::no_longer_a_voter()]
            };
            return Note::new(INK, wordings);
        }
        match groups {
            [old, new] => joint_note(old, new),
            _ => Note::new(INK, self.count_wordings(entry, &groups[0])),
        }
    }

    /// Says how many copies of an entry there are, from the longest wording to the shortest.
    fn count_wordings(&self, entry: &str, group: &TallyGroup) -> Vec<Text> {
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
    let mut counter = Counter::of_votes(server, tally);
    if server.electorate != scene.activity.electorate
        && let [group] = &counter.tally.groups[..]
        && !is_saving_vote(server)
    {
        let wordings = &mut counter.note.wordings;
        wordings.insert(0, words::of_its_voters(wordings[0].clone(), group.marks.len() as u64));
    }
    counter
}

/// A while after the election, the tally includes the votes that came too late to matter, because the voters' titles
/// show them.
fn counter_with_late_votes(scene: &Scene, leader: &ServerView, mut tally: Tally) -> Counter {
    let has_voted = |voter: u64| {
        let voter = &scene.servers[voter as usize - 1];
        voter.term == leader.term && voter.voted_for == Some(leader.id)
    };
    for group in &mut tally.groups {
        let votes_cast = group.marks.iter().filter(|mark| has_voted(mark.from)).count();
        // A tally fills from the left, so only the number of votes matters here, not who cast them.
        group.marks[..votes_cast]
            .iter_mut()
            .for_each(|mark| mark.state = VoteState::Granted);
    }
    let note = votes_note(leader, &tally);
    Counter {
        tally,
        note: Note { color: MUTED, ..note },
        is_settled: true,
    }
}

/// A candidate's own vote counts only once it is on disk, so the candidate waits for that first.
fn is_saving_vote(server: &ServerView) -> bool {
    let mut votes = server.votes.iter();
    votes.any(|mark| mark.from == server.id && mark.state == VoteState::Pending)
}

fn votes_note(server: &ServerView, tally: &Tally) -> Note {
    if is_saving_vote(server) {
        return Note::new(INK, [words::saving_vote(), ring::writing_own_vote()]);
    }
    let first_group = tally.groups.first();
    let count = first_group.map_or(0, TallyGroup::count);
    let needed = first_group.map_or(0, |group| group.needed);
    let won_color = success_color(server);
    match (server.role, &tally.groups[..]) {
        (Role::Leader, [_, _]) => Note::new(won_color, [words::won_both()]),
        (Role::Leader, _) => Note::new(won_color, [words::won(count)]),
        (_, [old, new]) => joint_note(old, new),
        (Role::PreCandidate, _) => Note::new(INK, [words::pre_votes(count, needed)]),
        _ => Note::new(INK, [words::votes(count, needed)]),
    }
}

/// Nothing that a server does after breaking a guarantee counts as a success.
fn success_color(server: &ServerView) -> Shade {
    if server.violates_property { INK } else { GOOD }
}

fn joint_note(old: &TallyGroup, new: &TallyGroup) -> Note {
    let in_full = words::joint_in_full(old.count(), old.needed, new.count(), new.needed);
    let [old, new] = [old, new].map(|group| format!("{}/{}", group.count(), group.needed));
    Note::new(INK, [in_full, words::joint(&old, &new)])
}
