//! What a line names is in the picture.

use std::rc::Rc;

use playground_session::model::{Layer, Layers, Membership, Scene, Selection, Share, Target};
use playground_session::picture::{Clock, Mark, Picture, Shape};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

use super::passages::watch_script;
use super::viewer::Viewing;
use super::{at_stop, quiet_cluster, watch_after};
use crate::authoring::played;

pub(super) const LAPTOP: (f64, f64) = (838.0, 453.0);

/// The texts on the canvas, each with its opacity.
pub(super) fn texts(scene: &Rc<Scene>, layers: Layers, now_us: u64) -> Vec<(String, f64)> {
    let scene = layers.ring_of(scene);
    let mut texts = Vec::new();
    for mark in Picture::new(&scene, LAPTOP, layers, Lang::En).marks(&scene, Clock::at(now_us)) {
        let Mark::Stamp { glyph, opacity, .. } = mark else {
            continue;
        };
        for shape in glyph.shapes() {
            if let Shape::Label(label) = shape {
                texts.push((label.text, opacity));
            }
        }
    }
    texts
}

fn opacities(texts: &[(String, f64)], wanted: &str) -> Vec<f64> {
    texts
        .iter()
        .filter(|(text, _)| text == wanted)
        .map(|&(_, opacity)| opacity)
        .collect()
}

/// The last scene in which a line has the reader's attention.
pub(super) fn at_rest(viewing: &Viewing, line: usize) -> &Rc<Scene> {
    viewing.lines[line]
        .scenes
        .iter()
        .rfind(|scene| scene.focus().is_some())
        .unwrap()
}

/// Whether a text is on the canvas at the end of a line, once its effects have begun.
fn shows(viewing: &Viewing, line: usize, wanted: &str) -> bool {
    let scene = at_rest(viewing, line);
    let now_us = scene.activity.effects.last().map_or(0, |effect| effect.at_us);
    opacities(&texts(scene, Layers::DEFAULT, now_us), wanted).contains(&1.0)
}

#[test]
fn a_line_about_two_of_three_servers_that_both_act_highlights_both() {
    let viewing = watch_script("at 0 ms: time out S2; time out S3\n  narrate: S2 and S3 time out.\n+1 ms: say: Done.");
    assert_eq!(at_rest(&viewing, 0).pointed_at(), [2, 3].map(Target::Server));
}

#[test]
fn a_line_about_most_servers_highlights_one_and_no_empty_cell() {
    let viewing = watch_script(
        "at 0 ms: reboot S1; time out S1\n  narrate: S1 starts over.\n\
         when S2 granted S1 and S3 granted S1\n  narrate: S2 and S3 vote for S1.\n\
         when S1 leads\n  narrate: S1 appends entry 2.\n+1 ms: say: Done.",
    );
    assert_eq!(at_rest(&viewing, 1).pointed_at(), [Target::Server(1)]);
    let own_copy = Target::Entry { server: 1, index: 2 };
    assert_eq!(at_rest(&viewing, 2).pointed_at(), [Target::Server(1), own_copy]);
}

#[test]
fn a_no_op_has_its_label_only_where_it_matters() {
    let labels = |session: &mut Session| {
        let scene = session.scene();
        let shown = texts(
            &scene,
            scene.presentation().layers.unwrap_or(scene.default_layers()),
            session.now_us(),
        );
        shown.iter().filter(|(text, _)| text.contains("no-op")).count()
    };
    let mut free_play = quiet_cluster(1);
    assert_eq!(labels(&mut free_play), 0);
    let term = free_play.scene().logs[0].entry(1).unwrap().term;
    free_play.update(Action::Select(Selection::Entry {
        server: 1,
        index: 1,
        term,
    }));
    assert_eq!(labels(&mut free_play), 5);

    assert_eq!(labels(&mut at_stop("four-servers", 0)), 0);
    let about_no_ops = library(Lang::En).find("no-op-per-term").unwrap();
    assert!(!about_no_ops.presentation.layers.unwrap().has(Layer::QuietNoOps));

    for (layers, caption, has_labels) in [
        ("", "Done.", false),
        ("", "S1 has appended a no-op.", true),
        ("", "S1 追加了一个空条目。", true),
        ("layers: -quiet-no-ops\n", "Done.", true),
        ("layers: terms logs\n", "Done.", true),
        ("layers: all\n", "Done.", true),
    ] {
        let example = Rc::new(
            played(&format!(
                "title: Test\nversion: 2\nleader: S1\n{layers}at 1 ms: say: {caption}"
            ))
            .example,
        );
        let mut session = Session::new(1);
        session.update(Action::OpenExample { example, stop: 0 });
        session.update(Action::GoToStop(0));
        assert_eq!(labels(&mut session) >= 5, has_labels, "{layers}{caption}");
    }
}

#[test]
fn an_operators_request_arrives_before_its_effect() {
    let viewing = watch_script("at 0 ms: remove S3\n  narrate: We remove S3.\n+50 ms: say: Done.");
    let scenes = &viewing.lines[0].scenes;
    let before_effect = scenes.iter().take_while(|scene| scene.logs[0].last_index() == 1);
    let shares: Vec<Share> = before_effect
        .filter_map(|scene| Some(scene.staging.request.as_ref()?.2))
        .collect();
    assert!(shares.len() > 30 && shares[shares.len() - 1].get() > 0.9, "{shares:?}");

    let refused = watch_script("at 0 ms: remove S3\n  remove S2\n  narrate: One at a time.\n+1 ms: say: Done.");
    assert!(shows(&refused, 0, "operator: remove S2"));
}

#[test]
fn a_fault_of_a_disk_or_a_clock_has_its_mark() {
    for (instructions, mark) in [
        (
            "the next write of S2 fails\n  write x=1 to S1\nwhen S2 failed to write",
            "disk failed",
        ),
        ("the clock of S2 runs 50 % slow", "clock −50%"),
        ("the clock of S2 jumps back by 20 ms", "clock −20 ms"),
    ] {
        let viewing = watch_script(&format!(
            "at 0 ms: {instructions}\n  narrate: Look at S2.\n+1 ms: say: Done."
        ));
        assert!(shows(&viewing, 0, mark), "{mark}");
    }
    let crash = watch_script("at 0 ms: crash S2\n  narrate: Look at S2.\n+1 ms: say: Done.");
    assert!(!shows(&crash, 0, "disk failed"));
}

#[test]
fn a_timeout_that_differs_shows_its_number_while_a_line_names_its_server() {
    let viewing = watch_script(
        "election timeout of S2: 1 to 2 s\nat 0 ms:\n  narrate: S2 waits longer.\n\
         +20 ms: crash S3\n  narrate: S3 crashes.\n+1 ms: say: Done.",
    );
    assert_eq!(
        [0, 1].map(|line| shows(&viewing, line, "timeout: 1000–2000 ms")),
        [true, false]
    );
}

#[test]
fn a_second_copy_of_a_write_says_that_it_is_a_retry() {
    let mut session = at_stop("majority-has-it-client-not-told", 1);
    let shown = texts(&session.scene(), Layers::DEFAULT, session.now_us());
    assert_eq!(opacities(&shown, "retry").len(), 4);
}

#[test]
fn a_server_is_a_member_while_its_vote_counts() {
    let mut session = at_stop("overlapping-majorities", 0);
    let viewing = watch_after(&mut session, Action::NextStop);
    let voters = viewing
        .lines
        .iter()
        .flat_map(|line| &line.scenes)
        .map(|scene| &scene.servers[4]);
    let memberships: Vec<_> = voters
        .filter(|voter| voter.voted_for == Some(4))
        .map(|voter| voter.membership)
        .collect();
    assert!(!memberships.is_empty() && memberships.iter().all(|&shown| shown == Membership::Voter));
}
