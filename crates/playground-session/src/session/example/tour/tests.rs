//! Tests the tour's hints with a user who does whatever they say.

use std::rc::Rc;

use playground_model::network::Preset;
use playground_text::Lang;
use playground_view::library;

use super::*;
use crate::session::Session;

const FRAME_US: u64 = 16_667;
const FRAMES_MAX: usize = 20_000;

fn start_tour(tour: &Rc<Example>) -> Session {
    let mut session = Session::new(1);
    let example = tour.clone();
    session.update(Action::OpenExample { example, stop: 0 });
    let mut rounds = 0..FRAMES_MAX;
    while session.is_playing() {
        rounds.next().expect("too many iterations");
        session.tick(FRAME_US);
    }
    session
}

/// Follows the guide until a step is reached.
fn follow_guide(session: &mut Session, until: usize) {
    for _ in 0..FRAMES_MAX {
        let open = session.scene().example.clone().unwrap();
        if open.reached >= until {
            return;
        }
        let action = match open.hint.unwrap() {
            Hint::Play | Hint::PlayBeforeWriting => Action::Play,
            Hint::Watch => {
                session.tick(FRAME_US);
                continue;
            }
            Hint::Write | Hint::WriteToBoth => Action::WriteNext,
            Hint::WriteTo(server) => Action::WriteNextTo { server },
            Hint::CrashLeader(server) | Hint::Restart(server) => Action::Toggle { server },
            Hint::CrashAnother => {
                let up = session.world().servers().iter().find(|server| server.node().is_some());
                Action::Crash {
                    server: up.unwrap().id().0,
                }
            }
            Hint::CutLeaderOff => Action::Partition(Preset::LeaderInMinority),
            Hint::Heal => Action::Do(Command::HealAll),
            Hint::TryMore | Hint::DeadEnd => panic!("only a puzzle can fail"),
        };
        session.update(action);
    }
    let hint = session.scene().example.clone().unwrap().hint;
    panic!("step {until} is not reached: {hint:?}");
}

/// At each step, the user first takes a detour. The hints must still lead to the end of the tour.
#[test]
#[ignore = "slow"]
fn the_guide_always_leads_to_the_end_of_a_step() {
    let detours = [
        vec![Action::Play],
        vec![Action::WriteNext],
        vec![Action::ReadNext, Action::Play],
        vec![Action::Crash { server: 1 }],
        vec![
            Action::Crash { server: 2 },
            Action::Crash { server: 3 },
            Action::Crash { server: 4 },
        ],
        vec![Action::Partition(Preset::Halves), Action::WriteNext],
        vec![Action::Partition(Preset::LeaderInMinority), Action::Play],
        vec![Action::Do(Command::HealAll), Action::Play],
    ];
    let tour = library(Lang::En).find(TOUR).unwrap();
    for step in 1..=TOUR_STEPS {
        for actions in &detours {
            let mut session = start_tour(&tour);
            follow_guide(&mut session, step);
            actions.iter().for_each(|action| session.update(action.clone()));
            (0..100).for_each(|_| session.tick(FRAME_US));
            follow_guide(&mut session, step + 1);
            assert!(!session.is_playing(), "time stops after step {step}");
            follow_guide(&mut session, TOUR_STEPS + 1);
        }
    }
}
