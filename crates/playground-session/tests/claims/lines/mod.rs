//! Judges the generated lines: the subtitles of free play, of Start here and of scripts without `narrate`.
//!
//! A line can name several servers, clients and values, and covers several steps. `facts` splits it into claims about
//! one of each, and the `jury` requires every such claim to pass its check at one of those steps. `number` checks the
//! grammar, which the checks cannot see, and `omissions` finds what no line has told.

mod audience;
mod cases;
mod checks;
mod facts;
mod jury;
mod number;
mod omissions;
pub(super) mod scripts;
mod upshots;

use playground_session::model::Layers;
use playground_session::model::first_steps::INSTRUCTIONS;
use playground_session::model::network::Preset;
use playground_session::session::{Action, Command, Player, Session};
use playground_text::Lang;
use raft_core::{NodeId, Random};

use self::audience::Audience;
use self::jury::Jury;
use super::{ACTIONS, has_usual_seeds, reader, seeds, starting_session};
use crate::film::{examples, unnarrated};

#[test]
#[ignore = "slow"]
fn every_line_is_true_and_every_argument_is_checked() {
    let mut jury = Jury::default();
    for example in examples(Lang::En) {
        let id = example.id.to_string();
        Audience::new(id, Session::new(1), &mut jury).read_example(&unnarrated(example));
    }
    for script in cases::RARE {
        cases::read(script, &mut jury);
    }
    upshots::play(&mut jury);
    heal_early(&mut jury);
    change_the_past(&mut jury);
    for seed in seeds() {
        play_freely(seed, &mut jury);
        start_here(seed, &mut jury);
        let script = scripts::random(seed);
        Audience::new(format!("script {seed}"), Session::new(1), &mut jury).read_script(&script);
    }

    let mut failures = jury.failures();
    if has_usual_seeds() {
        failures.extend(jury.idle_checks());
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Watches random faults, or a random reader's clicks, or both.
fn play_freely(seed: u64, jury: &mut Jury) {
    let random = &mut Random::new(seed);
    let mut audience = Audience::new(format!("free play {seed}"), starting_session(seed), jury);
    if seed.is_multiple_of(5) {
        // These layers have their own wordings.
        let layers = Layers::parse("-terms -commits").expect("layers");
        audience.session.watch(layers, Lang::En.into());
    }
    if seed.is_multiple_of(2) {
        audience.act(Action::ToggleRandomFaults);
    }
    for _ in 0..ACTIONS {
        audience.act(match random.between(0, 9) {
            _ if seed.is_multiple_of(4) => Action::Play,
            0..=3 => reader::advanced_action(random, &audience.session),
            4 if seed % 4 == 3 => reader::toggle_rule(random, &audience.session),
            _ => reader::random_action(random, &audience.session),
        });
        audience.act(Action::Play);
        audience.watch(random.between(0, 70).pow(2));
    }
}

/// Follows the buttons of Start here. Odd seeds do not wait for the conclusions, and half of those also click
/// elsewhere.
fn start_here(seed: u64, jury: &mut Jury) {
    let random = &mut Random::new(seed);
    let mut audience = Audience::new(format!("Start here {seed}"), Session::opening(), jury);
    audience.session.show_first_steps(true);
    audience.act(Action::Play);
    audience.watch(random.between(0, 30_000));
    // A press without a leader only plays on, so there are a few to spare.
    for _ in 0..INSTRUCTIONS + 2 {
        if seed % 4 == 3 && random.between(0, 1) == 0 {
            audience.act(reader::random_action(random, &audience.session));
        } else {
            audience.act(Action::TakeFirstStep);
        }
        audience.act(Action::Play);
        let is_patient = seed.is_multiple_of(2);
        audience.watch(if is_patient { 40_000 } else { random.between(0, 20_000) });
        audience.read_conclusion();
    }
}

/// Start here has other conclusions if the network heals before both leaders have got a write.
fn heal_early(jury: &mut Jury) {
    for writes in [None, Some(Action::WriteNextTo { server: 1 }), Some(Action::WriteNext)] {
        let mut audience = Audience::new("an early heal".to_owned(), Session::opening_result(), jury);
        audience.session.show_first_steps(true);
        let split = [Action::Partition(Preset::LeaderInMinority)];
        for action in split.into_iter().chain(writes).chain([Action::Do(Command::HealAll)]) {
            audience.act(action);
            audience.act(Action::Play);
            audience.watch(40_000);
            audience.read_conclusion();
        }
    }
}

/// After the lesson, the first action in the past has a conclusion of its own.
fn change_the_past(jury: &mut Jury) {
    let crash = |id| Command::Crash { server: NodeId(id) };
    let crashes = (1..=5).map(|id| vec![crash(id)]).chain([[1, 2, 3].map(crash).into()]);
    for commands in crashes.chain([vec![Command::HealAll]]) {
        let mut audience = Audience::new("a change to the past".to_owned(), Session::opening_result(), jury);
        audience.session.show_first_steps(true);
        // Writing first has another conclusion, because no server is down yet.
        let buttons = std::iter::repeat_n(Action::TakeFirstStep, INSTRUCTIONS as usize - 1);
        for action in [Action::WriteNext].into_iter().chain(buttons) {
            audience.act(action);
            audience.act(Action::Play);
            audience.watch(40_000);
            audience.read_conclusion();
        }
        for action in [Action::RewindFirstSteps, Action::DoAll(commands), Action::Play] {
            audience.act(action);
        }
        audience.watch(40_000);
        audience.read_conclusion();
    }
}
