//! Layers select which marks the ring and the logs draw, so that an author can introduce them one at a time.
//!
//! Layers affect only the view. The session's scene stays complete, as do snapshots and events.

use std::rc::Rc;

use playground_text::{Text, problems, trace};

use crate::model::example::OpenExample;
use crate::model::{
    DiskState, Electorate, MessageKind, MessageView, Role, Scene, ServerView, TallyGroup, VoteMark, VoteState,
};

/// A set of layers, one bit each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layers(u32);

impl Layers {
    /// A server shows a value from its state machine instead of its term.
    pub const VALUES: Layers = Layers(1);
    /// The leader's shape and title.
    pub const LEADER: Layers = Layers(1 << 1);
    /// The shapes and titles of all roles.
    pub const ROLES: Layers = Layers(1 << 2 | Layers::LEADER.0);
    pub const TIMERS: Layers = Layers(1 << 3);
    pub const COUNTDOWNS: Layers = Layers(1 << 4 | Layers::TIMERS.0);
    pub const TERMS: Layers = Layers(1 << 5);
    /// The votes of an election that is under way.
    pub const VOTES: Layers = Layers(1 << 6);
    /// Followers keep showing their votes after the leader is known.
    const PAST_VOTES: Layers = Layers(1 << 19 | Layers::VOTES.0);
    pub const HEARTBEATS: Layers = Layers(1 << 7);
    pub const ENTRIES: Layers = Layers(1 << 8);
    pub const REPLIES: Layers = Layers(1 << 9);
    pub const ELECTIONS: Layers = Layers(1 << 10);
    /// Requests travel between a client and a server, so this layer includes the clients.
    pub const REQUESTS: Layers = Layers(1 << 11 | Layers::CLIENTS.0);
    pub const CLIENTS: Layers = Layers(1 << 12);
    pub const LINKS: Layers = Layers(1 << 13);
    /// Committed entries are solid, and the others are dashed.
    pub const COMMITS: Layers = Layers(1 << 14);
    /// The leader's nextIndex and matchIndex.
    pub const PROGRESS: Layers = Layers(1 << 15);
    /// Disks, clocks and the remaining marks in the logs.
    pub const DETAILS: Layers = Layers(1 << 16);
    pub const ACTIONS: Layers = Layers(1 << 17);
    pub const TIMELINE: Layers = Layers(1 << 18);
    /// The end of each server's log, in the ring.
    pub const LOGS: Layers = Layers(1 << 20);
    /// The leader's tally of copies.
    pub const COPIES: Layers = Layers(1 << 21 | Layers::LEADER.0 | Layers::COMMITS.0);
    /// The warning that no majority is left.
    pub const QUORUM: Layers = Layers(1 << 22);
    /// Brief notes on important moments.
    pub const EFFECTS: Layers = Layers(1 << 23);
    /// The line below the ring that explains its marks.
    pub const KEY: Layers = Layers(1 << 24);
    /// The number of voters and the majority, in a cluster whose members change.
    pub const CHANGING_MEMBERS: Layers = Layers(1 << 25);
    /// The number of voters and the majority, in any cluster.
    pub const MEMBERS: Layers = Layers(1 << 26 | Layers::CHANGING_MEMBERS.0);

    /// Everything but the values, which would replace the terms.
    pub const ALL: Layers = Layers(((1 << 27) - 1) & !Layers::VALUES.0);
    /// Everything but the values, the countdowns, the votes of past elections and members that never change.
    pub const DEFAULT: Layers = Layers(Layers::ALL.0 & !(1 << 4 | 1 << 19 | 1 << 26));

    /// The names that [`Layers::without`] accepts.
    pub const OPTIONAL: [&str; 8] = [
        "heartbeats",
        "replies",
        "timers",
        "logs",
        "clients",
        "links",
        "key",
        "progress",
    ];

    const MESSAGES: Layers =
        Layers(Layers::HEARTBEATS.0 | Layers::ENTRIES.0 | Layers::REPLIES.0 | Layers::ELECTIONS.0 | Layers::REQUESTS.0);

    const NAMES: [(&str, Layers); 28] = [
        ("values", Layers::VALUES),
        ("leader", Layers::LEADER),
        ("roles", Layers::ROLES),
        ("timers", Layers::TIMERS),
        ("countdowns", Layers::COUNTDOWNS),
        ("terms", Layers::TERMS),
        ("votes", Layers::PAST_VOTES),
        ("messages", Layers::MESSAGES),
        ("heartbeats", Layers::HEARTBEATS),
        ("entries", Layers::ENTRIES),
        ("replies", Layers::REPLIES),
        ("elections", Layers::ELECTIONS),
        ("requests", Layers::REQUESTS),
        ("clients", Layers::CLIENTS),
        ("links", Layers::LINKS),
        ("commits", Layers::COMMITS),
        ("progress", Layers::PROGRESS),
        ("details", Layers::DETAILS),
        ("actions", Layers::ACTIONS),
        ("timeline", Layers::TIMELINE),
        ("logs", Layers::LOGS),
        ("copies", Layers::COPIES),
        ("quorum", Layers::QUORUM),
        ("members", Layers::MEMBERS),
        ("effects", Layers::EFFECTS),
        ("key", Layers::KEY),
        ("all", Layers::ALL),
        ("none", Layers(0)),
    ];

    /// Parses names separated by spaces or commas. An empty text selects the default layers, and `none` shows only the
    /// servers.
    pub fn parse(text: &str) -> Result<Layers, Text> {
        if text.trim().is_empty() {
            return Ok(Layers::DEFAULT);
        }
        let words = text.split(|letter: char| letter == ',' || letter.is_whitespace());
        let mut layers = Layers(0);
        for word in words.filter(|word| !word.is_empty()) {
            let known = Layers::NAMES.iter().find(|(name, _)| *name == word);
            let unknown = || problems::bad_layer(word, &Layers::NAMES.map(|(name, _)| name).join(", "));
            layers.0 |= known.ok_or_else(unknown)?.1.0;
        }
        Ok(layers)
    }

    pub fn has(self, layer: Layers) -> bool {
        self.0 & layer.0 == layer.0
    }

    /// Removes one of the layers that no other mark depends on. Returns `None` for any other name.
    pub fn without(self, name: &str) -> Option<Layers> {
        let (_, layer) = Layers::NAMES
            .iter()
            .find(|(known, _)| *known == name && Layers::OPTIONAL.contains(known))?;
        Some(Layers(self.0 & !layer.0))
    }

    /// Shows or hides the countdowns. The timers are shown either way.
    #[must_use]
    pub fn with_countdowns(self, is_on: bool) -> Layers {
        Layers(match is_on {
            true => self.0 | Layers::COUNTDOWNS.0,
            false => self.0 & !Layers::COUNTDOWNS.0 | Layers::TIMERS.0,
        })
    }

    /// The candidate that a follower voted for, if the ring should show it.
    pub fn shown_vote(self, server: &ServerView) -> Option<u64> {
        let is_shown = self.has(Layers::PAST_VOTES) || server.leader.is_none();
        server.follower_vote().filter(|_| is_shown)
    }

    /// Whether a server with this role gets a title. A crash is always shown.
    pub fn shows_title(self, role: Role) -> bool {
        match role {
            Role::Crashed => true,
            Role::Leader => self.has(Layers::LEADER),
            Role::Follower | Role::PreCandidate | Role::Candidate => self.has(Layers::ROLES),
        }
    }

    /// Hides the disks and the leader's indexes during the tour, which explains neither.
    #[must_use]
    pub fn for_scene(self, scene: &Scene) -> Layers {
        match scene.example.as_ref().is_some_and(OpenExample::is_tour) {
            true => Layers(self.0 & !(Layers::PROGRESS.0 | Layers::DETAILS.0)),
            false => self,
        }
    }

    /// The scene for the ring to draw, with the hidden messages and server marks removed.
    pub fn ring_of(self, scene: &Rc<Scene>) -> Rc<Scene> {
        let layers = self.for_scene(scene);
        if layers.has(Layers::DEFAULT) && !layers.has(Layers::VALUES) {
            return Rc::clone(scene);
        }
        let shown = |messages: &[MessageView]| {
            let messages = messages.iter().filter(|message| layers.has(layer_of(message.kind)));
            messages.cloned().collect()
        };
        Rc::new(Scene {
            servers: scene
                .servers
                .iter()
                .map(|server| layers.server(server, scene))
                .collect(),
            messages: shown(&scene.messages),
            requests: shown(&scene.requests),
            ..(**scene).clone()
        })
    }

    fn server(self, whole: &ServerView, scene: &Scene) -> ServerView {
        let mut server = whole.clone();
        if self.has(Layers::VALUES) {
            server.value = value(whole, scene);
        }
        if !self.shows_title(server.role) {
            server.role = Role::Follower;
        }
        if !self.has(Layers::TIMERS) {
            server.timer = None;
        }
        // The tally of votes follows the candidate's title, so it needs the "roles" layer.
        if !self.has(Layers::VOTES) || server.role != whole.role {
            (server.votes, server.voted_for) = (Rc::default(), None);
        }
        // Without a tally of copies to take its place, the winner keeps its tally of votes.
        if self.has(Layers::PAST_VOTES)
            && self.has(Layers::ROLES)
            && !self.has(Layers::COPIES)
            && let Some((electorate, votes)) = votes_won(whole, scene)
        {
            (server.electorate, server.votes) = (electorate, votes);
        }
        // A trace's status line is about votes, so it is hidden along with them.
        if !self.has(Layers::VOTES) {
            server.status = server.status.map(|_| trace::name(""));
        }
        server.is_isolated &= self.has(Layers::LINKS);
        if !self.has(Layers::DETAILS) {
            (server.disk, server.log_after_crash) = (DiskState::Normal, None);
            (server.term_is_volatile, server.vote_is_volatile) = (false, false);
            (server.drift_ppm, server.transferring_to, server.violates_property) = (0, None, false);
        }
        server
    }
}

/// A leader's voters and their votes, as long as a majority of them are still in the leader's term.
fn votes_won(leader: &ServerView, scene: &Scene) -> Option<(Electorate, Rc<[VoteMark]>)> {
    let copies = scene.activity.copies.iter().find(|copies| copies.leader == leader.id)?;
    let group = |group: &TallyGroup| (group.marks.iter().map(|mark| mark.from).collect(), group.needed);
    let electorate = Electorate {
        groups: copies.tally.groups.iter().map(group).collect(),
    };
    let vote = |server: &ServerView| {
        let state = if server.voted_for? == leader.id {
            VoteState::Granted
        } else {
            VoteState::Denied
        };
        Some(VoteMark { from: server.id, state })
    };
    let in_term = scene.servers.iter().filter(|server| server.term == leader.term);
    let votes: Rc<[VoteMark]> = in_term.filter_map(vote).collect();
    let has_granted = |voter| {
        votes
            .iter()
            .any(|vote| vote.from == voter && vote.state == VoteState::Granted)
    };
    let has_won = electorate.count(has_granted).is_met();
    has_won.then_some((electorate, votes))
}

pub(crate) fn layer_of(kind: MessageKind) -> Layers {
    use MessageKind as M;
    match kind {
        M::Heartbeat => Layers::HEARTBEATS,
        M::Entries(_) | M::Snapshot => Layers::ENTRIES,
        M::Accepted | M::Rejected | M::SnapshotReceived => Layers::REPLIES,
        M::VoteRequest | M::VoteGranted | M::VoteDenied | M::TimeoutNow => Layers::ELECTIONS,
        M::PreVoteRequest | M::PreVoteGranted | M::PreVoteDenied => Layers::ELECTIONS,
        M::Request | M::Answer | M::RequestRejected => Layers::REQUESTS,
    }
}

/// The first key of a server's state machine, as in `x=7`.
fn value(server: &ServerView, scene: &Scene) -> Option<Rc<str>> {
    let row = scene.logs.iter().find(|row| row.server == server.id && !row.crashed)?;
    let (key, value) = row.state.first()?;
    Some(format!("{key}={value}").into())
}

#[cfg(test)]
mod tests {
    use playground_text::Lang;

    use super::*;
    use crate::session::{Action, Session};

    /// Every scene of a run with a write, a crash and two elections.
    fn scenes() -> Vec<Rc<Scene>> {
        let mut session = Session::new(7);
        session.update(Action::WriteNext);
        let mut scenes = Vec::new();
        for step in 0..400 {
            if step == 200 {
                let server = session.scene().leader.expect("a leader");
                session.update(Action::Crash { server });
            }
            session.update(Action::StepForward);
            scenes.push(session.scene());
        }
        scenes
    }

    fn ring(layers: &str, scene: &Rc<Scene>) -> Rc<Scene> {
        Layers::parse(layers).expect("valid layers").ring_of(scene)
    }

    #[test]
    fn all_includes_every_layer_but_the_values() {
        let every = "roles countdowns terms votes messages links commits progress details actions timeline \
            logs copies quorum members effects key";
        for layers in [" all ", every] {
            assert_eq!(Layers::parse(layers), Ok(Layers::ALL), "{layers}");
        }
        assert_eq!(Layers::parse(""), Ok(Layers::DEFAULT));
        assert!(!Layers::DEFAULT.has(Layers::COUNTDOWNS) && Layers::DEFAULT.has(Layers::TIMERS));
        assert!(scenes().iter().all(|scene| Rc::ptr_eq(&ring("", scene), scene)));
    }

    #[test]
    fn without_layers_only_crashes_remain() {
        for scene in scenes() {
            let bare = ring("none", &scene);
            assert_eq!(bare.in_flight().count(), 0);
            for (server, whole) in bare.servers.iter().zip(scene.servers.iter()) {
                assert_eq!(server.role == Role::Crashed, whole.role == Role::Crashed);
                assert!(matches!(server.role, Role::Follower | Role::Crashed));
                assert!(server.timer.is_none() && server.votes.is_empty() && server.voted_for.is_none());
                assert!(server.value.is_none());
            }
        }
    }

    #[test]
    fn each_message_is_in_exactly_one_layer() {
        let scenes = scenes();
        let count = |layers| -> usize { scenes.iter().map(|scene| ring(layers, scene).in_flight().count()).sum() };
        let kinds = ["heartbeats", "entries", "replies", "elections", "requests"].map(count);
        assert!(kinds.iter().all(|&messages| messages > 0), "{kinds:?}");
        assert_eq!([kinds.iter().sum(), count("messages")], [count("all"); 2]);
    }

    #[test]
    fn a_running_server_shows_the_value_that_it_has_applied() {
        let scenes = scenes();
        assert!(ring("values", &scenes[0]).servers.iter().all(|it| it.value.is_none()));
        for server in ring("values", &scenes[399]).servers.iter() {
            assert_eq!(server.value.as_deref(), (server.role != Role::Crashed).then_some("x=1"));
        }
    }

    #[test]
    fn a_winner_keeps_its_votes_unless_copies_are_counted() {
        let scene = &scenes()[199];
        let votes = |layers| {
            let ring = ring(layers, scene);
            let leader = ring.servers.iter().find(|server| server.role == Role::Leader);
            crate::model::Tally::of_votes(leader.expect("a leader"))
        };
        assert!(votes("roles votes").is_some_and(|tally| tally.is_met()));
        assert!(votes("roles votes copies").is_none());
    }

    #[test]
    fn an_unknown_layer_is_named_with_the_valid_ones() {
        let problem = Layers::parse("values, vots").expect_err("a typo").text(Lang::En);
        assert!(
            problem.contains("“vots”") && problem.contains("votes, messages"),
            "{problem}"
        );
    }
}
