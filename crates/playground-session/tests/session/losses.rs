//! No history that the user has made is ever lost, whatever they do next.

use std::ops::Range;

use playground_session::lesson::{LinkTarget, Visit};
use playground_session::model::network::Preset;
use playground_session::session::{Action, Recording, Session};
use playground_session::view::library;
use playground_text::Lang;

use raft_core::Random;

const MOVES: usize = 60;

/// One thing that the user does.
#[derive(Clone, Debug)]
enum Move {
    Act(Action),
    /// Plays for this many frames.
    Watch(u64),
    /// Rewinds to this many thousandths of the history.
    Rewind(u64),
    OpenExample(&'static str),
    /// Opens the link to a new cluster with this seed.
    OpenLink(u64),
    Reload,
}

fn choose(random: &mut Random) -> Move {
    let server = random.between(1, 3);
    let action = match random.between(0, 32) {
        0..=4 => Action::Toggle { server },
        5..=7 => Action::WriteNext,
        8 => Action::Partition(Preset::Bridge),
        9..=11 => return Move::Watch(random.between(1, 12)),
        12..=15 => return Move::Rewind(random.between(0, 999)),
        16..=18 => Action::Undo,
        19 => Action::Redo,
        20 => Action::ToggleRandomFaults,
        21 => Action::CycleBranches,
        22 => Action::SetServers { servers: server + 2 },
        23 => Action::Reset { seed: server },
        24 | 25 => return Move::OpenExample(["roles", "next-in-line", "tour"][server as usize - 1]),
        26 => Action::CloseExample,
        27 => Action::GoToStop(server as usize - 1),
        28 => [Action::OpenOutage(None), Action::ResumeFirstSteps][server as usize % 2].clone(),
        29 => return Move::OpenLink(server),
        _ => return Move::Reload,
    };
    Move::Act(action)
}

fn visit_of(session: &mut Session) -> Visit {
    let scene = session.scene();
    Visit {
        clusters: Some(session.save_clusters()),
        ..Visit::of(session, &scene)
    }
}

/// A new page that has restored a visit, in the order of the page's `visits.rs`.
fn reloaded(text: &str) -> Session {
    let visit = Visit::read(text).unwrap();
    let mut session = Session::opening_result();
    session.load_clusters(&visit.clusters.unwrap_or_default());
    let target = visit.target.unwrap();
    if let LinkTarget::Recording(code) = &target {
        if !session.return_to(code) {
            session.open_code(code).unwrap();
        }
        session.restore_instruction(&visit.instruction, visit.first_steps);
    }
    if let Some(home) = visit.home {
        session.restore_home(home);
    }
    let mut open = |id: &str, stop: usize| {
        let example = library(Lang::En).find(id).unwrap();
        session.update(Action::OpenExample { example, stop });
    };
    match target {
        LinkTarget::Recording(_) => {}
        LinkTarget::Example { id, stop_number, .. } => open(&id, stop_number - 1),
        LinkTarget::Puzzle { id, proof } => {
            open(&id, 0);
            proof
                .into_iter()
                .for_each(|proof| session.update(Action::OpenProof(proof)));
        }
    }
    if let Some(code) = visit.experiment {
        session.leave_example_for(&code);
    }
    if visit.is_own_attempt {
        session.adopt_attempt();
    }
    session
}

/// A session, and the history after each of the user's interventions in it.
struct User {
    session: Session,
    made: Vec<Recording>,
}

impl User {
    fn after(moves: &[Move]) -> User {
        let mut user = User {
            session: Session::opening_result(),
            made: Vec::new(),
        };
        moves.iter().for_each(|next| user.make(next));
        user
    }

    fn make(&mut self, next: &Move) {
        let session = &mut self.session;
        match next {
            Move::Act(action) => {
                let before = session.timeline().recording().clone();
                session.update(action.clone());
                if action.is_intervention() && *session.timeline().recording() != before {
                    self.made.push(session.timeline().recording().clone());
                }
            }
            Move::Watch(frames) => {
                session.update(Action::SetSlowdown { milli: 1_000 });
                session.update(Action::Play);
                (0..*frames).for_each(|_| session.tick(50_000));
            }
            Move::Rewind(share) => session.update(Action::SeekTo {
                us: session.end_us() * share / 1_000,
            }),
            Move::OpenExample(id) => {
                let example = library(Lang::En).find(id).unwrap();
                session.update(Action::OpenExample { example, stop: 0 });
            }
            Move::OpenLink(seed) => {
                session.open_code(&Session::new(*seed).code()).unwrap();
            }
            Move::Reload => *session = reloaded(&visit_of(session).write()),
        }
    }

    /// Every history that closing the example, redo, undo and the list of branches lead to.
    fn explore(&mut self) -> Vec<Recording> {
        let session = &mut self.session;
        let mut found = Vec::new();
        let mut look = |session: &Session| {
            let branches = session.timeline().branches().iter();
            found.extend(branches.map(|branch| branch.recording.clone()));
            found.push(session.timeline().recording().clone());
        };
        look(session);
        session.update(Action::CloseExample);
        for action in [Action::Redo, Action::Undo] {
            for _ in 0..2 * MOVES {
                look(session);
                session.update(action.clone());
            }
        }
        found
    }

    /// A history that the user has made, but can no longer reach.
    fn lost(mut self) -> Option<Recording> {
        let found = self.explore();
        let is_found = |made: &Recording| {
            found.iter().any(|other| {
                (&other.config, other.seed) == (&made.config, made.seed) && other.commands.starts_with(&made.commands)
            })
        };
        self.made.into_iter().find(|made| !is_found(made))
    }
}

#[test]
fn nothing_is_lost() {
    check_histories_stay_reachable(0..1);
    check_redo_reverts_undo(0..3);
    check_reloads_change_nothing(0..3);
}

#[test]
#[ignore = "slow"]
fn nothing_is_lost_with_many_seeds() {
    check_histories_stay_reachable(1..40);
    check_redo_reverts_undo(3..200);
    check_reloads_change_nothing(3..100);
}

fn check_histories_stay_reachable(seeds: Range<u64>) {
    for seed in seeds {
        let mut random = Random::new(seed);
        let moves: Vec<Move> = (0..MOVES).map(|_| choose(&mut random)).collect();
        // Exploring changes the session, so each check starts from the beginning.
        for count in 1..=MOVES {
            let lost = User::after(&moves[..count]).lost().map(|lost| lost.commands);
            assert_eq!(lost, None, "seed {seed}, after {:?}", &moves[..count]);
        }
    }
}

/// After any step, a reload brings back the user's cluster with its cursor, its end and its branches.
fn check_reloads_change_nothing(seeds: Range<u64>) {
    let shown = |session: &mut Session| {
        let timeline = session.timeline();
        let branches = timeline.branches().iter();
        let branches: Vec<_> = branches
            .map(|branch| (branch.number, branch.end, branch.leader))
            .collect();
        let history = (session.code(), timeline.end(), timeline.branch_number(), branches);
        (
            history,
            session.scene().example.as_ref().map(|open| open.example.id.clone()),
        )
    };
    for seed in seeds {
        let mut random = Random::new(seed);
        let mut user = User::after(&[]);
        let moves: Vec<Move> = (0..MOVES).map(|_| choose(&mut random)).collect();
        for (nth, next) in moves.iter().enumerate() {
            user.make(next);
            let visit = visit_of(&mut user.session);
            let is_own = matches!(visit.target, Some(LinkTarget::Recording(_))) || visit.is_own_attempt;
            if is_own || !user.session.timeline().branches().is_empty() && visit.experiment.is_some() {
                let mut reloaded = reloaded(&visit.write());
                assert_eq!(
                    shown(&mut reloaded),
                    shown(&mut user.session),
                    "seed {seed}, after {:?}",
                    &moves[..=nth]
                );
            }
        }
    }
}

fn check_redo_reverts_undo(seeds: Range<u64>) {
    for seed in seeds {
        let mut random = Random::new(seed);
        let mut user = User::after(&[]);
        for nth in 0..MOVES {
            user.make(&choose(&mut random));
            let session = &mut user.session;
            let mut states = Vec::new();
            while session.scene().undo.is_some() && states.len() < 4 {
                states.push((session.recorded(), session.trace_hash()));
                session.update(Action::Undo);
            }
            for state in states.into_iter().rev() {
                session.update(Action::Redo);
                let redone = (session.recorded(), session.trace_hash());
                assert_eq!(redone, state, "seed {seed}, move {nth}");
            }
        }
    }
}

#[test]
fn many_branches_and_clusters_displace_none_of_the_users() {
    let crash = Move::Act(Action::Toggle { server: 2 });
    let branch = [Move::Watch(4), Move::Rewind(300), crash.clone()];
    let cluster = [crash, Move::Act(Action::SetServers { servers: 3 }), Move::Watch(3)];
    for round in [branch, cluster] {
        let moves: Vec<Move> = round.iter().cycle().take(30 * round.len()).cloned().collect();
        assert_eq!(User::after(&moves).lost(), None);
    }
}

#[test]
fn only_the_latest_clusters_of_a_script_are_kept() {
    let mut user = User::after(&[Move::Act(Action::Toggle { server: 2 })]);
    let session = &mut user.session;
    for seed in 0..100 {
        session.set_scripted(true);
        if seed % 2 == 0 {
            session.update(Action::Reset { seed });
        } else {
            let mut linked = Session::new(seed);
            linked.update(Action::Crash { server: 3 });
            session.open_code(&linked.code()).unwrap();
        }
        session.update(Action::Crash { server: 1 });
        session.set_scripted(false);
        // The reader has clicked a link that gives this command.
        if seed == 20 {
            session.claim_changes();
            user.made.push(session.timeline().recording().clone());
        }
    }
    let mut seeds: Vec<u64> = user.explore().iter().map(|found| found.seed).collect();
    seeds.sort_unstable();
    seeds.dedup();
    assert!(seeds.len() < 15, "{seeds:?}");
    assert_eq!(user.lost(), None);
}

#[test]
fn reloads_add_nothing_to_what_is_saved() {
    let crash = Move::Act(Action::Toggle { server: 2 });
    for last in [
        Move::OpenLink(3),
        Move::OpenExample("roles"),
        Move::OpenExample("next-in-line"),
    ] {
        let mut user = User::after(&[crash.clone(), last, crash.clone(), Move::Reload]);
        let saved = user.session.save_clusters();
        (0..3).for_each(|_| user.make(&Move::Reload));
        assert_eq!(user.session.save_clusters(), saved);
    }
}

#[test]
fn a_full_storage_keeps_what_is_nearest_to_the_screen() {
    let crash = Move::Act(Action::Toggle { server: 2 });
    let round = [
        Move::Act(Action::Reset { seed: 5 }),
        Move::Watch(12),
        crash.clone(),
        Move::Rewind(300),
        crash,
    ];
    let moves: Vec<Move> = round.iter().cycle().take(8 * round.len()).cloned().collect();
    let mut session = User::after(&moves).session;
    let visit = visit_of(&mut session);
    let whole = visit.write().len();
    let plain = Visit {
        clusters: None,
        ..visit.clone()
    };

    for (room, branches) in [(whole, 1), (whole / 2, 1), (plain.write().len(), 0)] {
        let mut stored = String::new();
        let is_whole = visit.clone().store(|text| {
            text.clone_into(&mut stored);
            text.len() <= room
        });
        assert_eq!(is_whole, room == whole);
        let mut restored = reloaded(&stored);
        assert_eq!((restored.code(), restored.scene().branches), (session.code(), branches));
    }
}

#[test]
fn the_link_to_a_reloaded_cluster_does_not_displace_its_branches() {
    let crash = Move::Act(Action::Toggle { server: 2 });
    let mut user = User::after(&[crash.clone(), Move::Watch(8), Move::Rewind(100), crash, Move::Reload]);
    user.session.open_code(&user.session.code()).unwrap();
    assert_eq!(user.lost(), None);
}
