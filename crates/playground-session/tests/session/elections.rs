//! What the scene shows of an election: roles, votes and timers.

use playground_session::model::{MessageKind, Role, Scene, ServerView, Story, TimerKind, VoteState};
use playground_session::session::{Action, Session};
use playground_text::{Text, reasons, story};
use raft_core::{ElectionStyle, Settings};
use raft_sim::Config;

use super::{crash, newest_leader, play_until, playing_session};

/// A session with other settings that plays in frames of a millisecond.
fn playing_session_with(raft: Settings, seed: u64) -> Session {
    let config = Config {
        raft,
        ..Config::default()
    };
    let mut session = Session::with_config(config, seed);
    session.update(Action::SetSlowdown { milli: 1_000 });
    session.update(Action::Play);
    session
}

/// Server ids count from 1.
fn server_view(scene: &Scene, id: u64) -> &ServerView {
    &scene.servers[id as usize - 1]
}

fn first_in_role(scene: &Scene, role: Role) -> Option<&ServerView> {
    scene.servers.iter().find(|server| server.role == role)
}

fn vote_states(scene: &Scene, candidate: u64) -> Vec<VoteState> {
    let votes = &server_view(scene, candidate).votes;
    votes.iter().map(|vote| vote.state).collect()
}

/// Plays until some server leads, and returns its id.
fn await_leader(session: &mut Session) -> u64 {
    let scene = play_until(session, |scene| newest_leader(scene).is_some());
    newest_leader(&scene).unwrap()
}

/// The story's latest line with this text.
fn story_line<'a>(scene: &'a Scene, what: &Text) -> Option<&'a Story> {
    scene.story.iter().find(|line| line.what == *what)
}

/// Whether a line says that its server waits to campaign in term 1, with any of the possible random delays.
fn announces_delay(line: &Story) -> bool {
    let server = line.who.server().unwrap();
    (150..=300).any(|delay_ms| line.what == story::waits_to_campaign(server, 1, delay_ms))
}

#[test]
fn a_session_opens_just_before_the_first_election() {
    for seed in 0..50 {
        let mut session = Session::new(seed);
        let scene = session.scene();
        assert!(!scene.playing);
        assert!(
            scene
                .servers
                .iter()
                .all(|server| server.role == Role::Follower && server.term == 0)
        );
        assert!(scene.story.is_empty() && scene.messages.is_empty());

        // Two seconds of real time at the default speed.
        session.update(Action::Play);
        (0..120).for_each(|_| session.tick(16_667));
        let scene = session.scene();
        // The story lists its newest line first.
        let first = scene.story.last().expect("something happens within two seconds");
        assert!(
            first.what == story::started_election(first.who.server().unwrap(), 1),
            "seed {seed}: {first:?}"
        );
    }
}

#[test]
fn a_leader_crashes_and_another_one_is_elected() {
    let mut session = playing_session(7);
    let first = await_leader(&mut session);
    let term = server_view(&session.scene(), first).term;

    // Toggling a running server crashes it.
    session.update(Action::Toggle { server: first });
    let scene = session.scene();
    assert_eq!(server_view(&scene, first).role, Role::Crashed);
    assert_eq!(scene.leader, None);
    assert_eq!(newest_leader(&scene), None);

    let second = await_leader(&mut session);
    assert_ne!(first, second);
    assert!(server_view(&session.scene(), second).term > term);

    // The old leader restarts and follows the new one.
    session.update(Action::Toggle { server: first });
    let scene = play_until(&mut session, |scene| server_view(scene, first).leader == Some(second));
    assert_eq!(server_view(&scene, first).role, Role::Follower);
}

#[test]
fn a_candidates_votes_are_on_their_way_then_granted() {
    let mut session = playing_session(7);
    let scene = play_until(&mut session, |scene| first_in_role(scene, Role::Candidate).is_some());
    let candidate = first_in_role(&scene, Role::Candidate).unwrap();
    assert_eq!(candidate.votes.len(), 5);
    assert_eq!(candidate.vote_tally().unwrap().groups[0].needed, 3);
    assert!(
        candidate.votes.iter().all(|vote| vote.state == VoteState::Pending),
        "the candidate's own vote is still being written"
    );
    assert_eq!(candidate.voted_for, Some(candidate.id));

    // The candidate's own vote is granted first.
    let id = candidate.id;
    let granted = |scene: &Scene| {
        let votes = server_view(scene, id).votes.iter();
        votes.filter(|vote| vote.state == VoteState::Granted).count()
    };
    let scene = play_until(&mut session, |scene| granted(scene) == 1);
    let votes = &server_view(&scene, id).votes;
    let own = votes.iter().find(|vote| vote.state == VoteState::Granted).unwrap();
    assert_eq!(own.from, id);

    // The votes disappear once the candidate has won.
    play_until(&mut session, |scene| newest_leader(scene) == Some(id));
    assert!(server_view(&session.scene(), id).votes.is_empty());
}

#[test]
fn a_crashed_servers_vote_is_shown_as_missing() {
    use VoteState::{Granted, Missing};

    let mut session = playing_session(7);
    for server in 1..=4 {
        crash(&mut session, server);
    }
    let scene = play_until(&mut session, |scene| vote_states(scene, 5).contains(&Missing));
    assert_eq!(server_view(&scene, 5).role, Role::Candidate);
    let only_own_vote = [Missing, Missing, Missing, Missing, Granted];
    play_until(&mut session, |scene| vote_states(scene, 5) == only_own_vote);
}

/// A server asks whether it could win, and campaigns only if a majority says yes (dissertation, §9.6).
#[test]
fn pre_vote_is_shown_and_explained() {
    let raft = Settings {
        pre_vote: true,
        ..Settings::default()
    };
    let mut session = playing_session_with(raft, 7);

    // The pre-candidate asks the four others, and has only its own pre-vote so far.
    let scene = play_until(&mut session, |scene| first_in_role(scene, Role::PreCandidate).is_some());
    let server = first_in_role(&scene, Role::PreCandidate).unwrap();
    assert_eq!(server.term, 0, "nothing is promised yet");
    assert_eq!(server.voted_for, None, "nothing is promised yet");
    let kinds: Vec<MessageKind> = scene.messages.iter().map(|message| message.kind).collect();
    assert_eq!(kinds, [MessageKind::PreVoteRequest; 4]);

    for mark in server.votes.iter() {
        let is_own = mark.from == server.id;
        let expected = if is_own { VoteState::Granted } else { VoteState::Pending };
        assert_eq!(mark.state, expected);
    }

    // It goes on to win, and the story gives the pre-votes as the reason for its election.
    let scene = play_until(&mut session, |scene| newest_leader(scene).is_some());
    let server = server.id;
    let term = 1;
    assert_eq!(newest_leader(&scene), Some(server));
    assert!(story_line(&scene, &story::started_pre_vote(server, term)).is_some());
    let candidacy = story_line(&scene, &story::started_election(server, term)).unwrap();
    let would_win = reasons::majority_would_vote(3, 5);
    assert_eq!(candidacy.why, Some(would_win));
}

/// In a two-stage election, a server first increments its term, and campaigns only after a random delay.
#[test]
fn two_stage_elections_are_shown_and_explained() {
    let raft = Settings {
        election_style: ElectionStyle::TWO_STAGE,
        ..Settings::default()
    };
    let mut session = playing_session_with(raft, 7);

    // First stage: all servers wait as followers in term 1.
    let all_wait = |scene: &Scene| {
        let mut timers = scene.servers.iter().map(|server| server.timer.map(|timer| timer.kind));
        timers.all(|kind| kind == Some(TimerKind::ElectionDelay))
    };
    let scene = play_until(&mut session, all_wait);
    assert!(
        scene
            .servers
            .iter()
            .all(|server| (server.role, server.term) == (Role::Follower, 1))
    );

    // Second stage: one server's delay ends, and it wins that same term.
    let leader = await_leader(&mut session);
    let scene = session.scene();
    assert_eq!(scene.story.iter().filter(|line| announces_delay(line)).count(), 5);
    let candidacy = story_line(&scene, &story::started_election(leader, 1)).unwrap();
    assert_eq!(candidacy.why, Some(reasons::wait_ended()));
}
