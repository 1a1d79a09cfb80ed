//! Layers remove marks from the scene that the ring draws.

use std::rc::Rc;

use playground_session::model::{Layer, Layers, Role, Scene};
use playground_session::session::{Action, Session};
use playground_text::Lang;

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
        logs copies quorum members effects key fields waits states disks";
    for layers in [" all ", every] {
        assert_eq!(Layers::parse(layers), Ok(Layers::ALL), "{layers}");
    }
}

#[test]
fn the_default_has_timers_but_no_countdowns() {
    assert_eq!(Layers::parse(""), Ok(Layers::DEFAULT));
    assert!(!Layers::DEFAULT.has(Layer::Countdowns));
    assert!(Layers::DEFAULT.has(Layer::Timers));
}

#[test]
fn the_default_layers_do_not_copy_the_scene() {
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
            assert!(server.timer.is_none());
            assert!(server.votes.is_empty());
            assert!(server.voted_for.is_none());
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
    assert_eq!(kinds.iter().sum::<usize>(), count("all"));
    assert_eq!(count("messages"), count("all"));
}

#[test]
fn a_running_server_shows_the_value_that_it_has_applied() {
    let scenes = scenes();
    assert!(
        ring("values", &scenes[0])
            .servers
            .iter()
            .all(|server| server.value.is_none())
    );
    for server in ring("values", scenes.last().expect("a scene")).servers.iter() {
        assert_eq!(server.value.as_deref(), (server.role != Role::Crashed).then_some("x=1"));
    }
}

#[test]
fn an_unknown_layer_is_named_with_the_valid_ones() {
    let problem = Layers::parse("values, vots").expect_err("a typo").text(Lang::En);
    assert!(
        problem.contains("“vots”") && problem.contains("votes, messages"),
        "{problem}"
    );
}
