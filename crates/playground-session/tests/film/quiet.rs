//! What the words are not about recedes or goes, and stays so while the film pauses.

use std::rc::Rc;

use playground_session::model::{Cargo, EffectKind, Layers, MessageKind, Scene};
use playground_session::picture::{Picture, Shape};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

use super::passages::watch_script;
use super::subjects::{LAPTOP, at_rest, texts};
use super::viewer::watch;
use super::{at_stop, open_at, watch_after};
use crate::authoring::played;

/// The words on the servers' cards and on the canvas.
fn words(scene: &Rc<Scene>, layers: Layers, now_us: u64) -> Vec<String> {
    let ring = layers.ring_of(scene);
    let picture = Picture::new(&ring, LAPTOP, layers, Lang::En);
    let titles = ring.servers.iter().flat_map(|server| picture.title(server));
    let titles = titles.filter_map(|shape| match shape {
        Shape::Label(label) => Some(label.text),
        Shape::Path { .. } => None,
    });
    titles
        .chain(texts(scene, layers, now_us).into_iter().map(|(text, _)| text))
        .collect()
}

fn mentions(session: &mut Session, layers: &str, wanted: &str) -> bool {
    let words = words(&session.scene(), Layers::parse(layers).unwrap(), session.now_us());
    words.iter().any(|text| text.contains(wanted))
}

/// The messages in the ring, none of which may be faint.
fn shown_messages(session: &mut Session, layers: Layers) -> Vec<MessageKind> {
    let scene = layers.ring_of(&session.scene());
    assert!(!scene.in_flight().any(|message| scene.recedes(message)));
    scene.in_flight().map(|message| message.kind).collect()
}

/// A caption right after a handover, while votes, no-ops and rejections are in flight.
fn after_transfer(caption: &str) -> Session {
    let script = format!(
        "version: 2\ntitle: Handover\nleader: S1\nat 0 ms: write x=1 by c1 to S1\nwhen everybody has x=1\n\
         +20 ms: transfer leadership to S2\nwhen S2 leads\n  say: {caption}\n  look at S1, S2"
    );
    open_at(Rc::new(played(&script).example), 0)
}

#[test]
fn a_caption_leaves_out_the_messages_that_it_is_not_about() {
    let mut session = after_transfer("S2 has taken over from S1.");
    assert!(session.scene().messages.len() > 4);
    assert_eq!(shown_messages(&mut session, Layers::DEFAULT), []);

    // The reader who looks for them finds them.
    session.update(Action::NextMessage { back: false });
    assert_eq!(shown_messages(&mut session, Layers::DEFAULT).len(), 1);

    let mut session = at_stop("keep-timer-on-denied-vote", 0);
    assert_eq!(shown_messages(&mut session, Layers::DEFAULT), []);
    let chosen = Layers::parse("roles heartbeats").unwrap();
    assert_eq!(shown_messages(&mut session, chosen), [MessageKind::Heartbeat; 2]);
}

#[test]
fn a_rejection_for_a_leader_that_has_stepped_down_stays_only_if_the_caption_speaks_of_it() {
    let rejections = |caption: &str| {
        let script = format!(
            "version: 2\ntitle: Stale\nleader: S1\nat 0 ms: isolate S1; time out S2\nwhen S2 leads\n\
             +50 ms: pause S2; heal\nwhen S1 is a follower\n  say: {caption}\n  look at S1"
        );
        let mut session = open_at(Rc::new(played(&script).example), 0);
        shown_messages(&mut session, Layers::DEFAULT).contains(&MessageKind::Rejected)
    };
    assert_eq!(
        ["S1 steps down.", "The others reject S1.", "其他节点拒绝了 S1。"].map(rejections),
        [false, true, true]
    );
}

#[test]
fn a_caption_keeps_the_messages_that_it_is_about() {
    use MessageKind as M;
    for caption in ["The new leader sends a no-op.", "新 Leader 发出 AppendEntries。"] {
        assert_eq!(
            shown_messages(&mut after_transfer(caption), Layers::DEFAULT),
            [M::Entries(1); 4]
        );
    }
    for (id, step, kind) in [
        ("truncate-only-on-conflict", 1, M::Entries(1)),
        ("giving-way", 1, M::Entries(1)),
        ("check-previous-entry", 1, M::Entries(1)),
        ("heartbeat-timeout", 1, M::Heartbeat),
        ("heartbeat-finds-a-gap", 2, M::Rejected),
        ("way-of-a-request", 2, M::Accepted),
        ("distant-majority", 2, M::Accepted),
        ("all-at-once", 2, M::Accepted),
        ("match-vote-term", 1, M::VoteGranted),
        ("persist-vote", 1, M::VoteRequest),
        ("paused-leader", 2, M::VoteRequest),
        ("equal-logs-may-win", 1, M::VoteDenied),
        ("not-transitive-with-pre-vote", 2, M::PreVoteDenied),
        ("turned-away", 1, M::Request),
        ("keep-matching-suffix", 1, M::Snapshot),
    ] {
        for lang in [Lang::En, Lang::Zh] {
            let mut session = open_at(library(lang).find(id).unwrap(), step - 1);
            let shown = shown_messages(&mut session, Layers::DEFAULT);
            assert!(shown.contains(&kind), "{id}, step {step} in {lang:?}: {shown:?}");
        }
    }
}

#[test]
fn no_words_are_faded_wherever_a_film_is_paused() {
    for id in ["partition", "four-servers", "overlapping-majorities"] {
        let mut session = Session::new(1);
        let example = library(Lang::En).find(id).unwrap();
        session.update(Action::OpenExample { example, stop: 0 });
        let mut receded = 0;
        for _ in 0..100 {
            watch(&mut session, |_, seconds| seconds > 0.4);
            let is_at_stop = !session.is_playing();
            session.update(Action::Pause);
            let scene = session.scene();
            receded += scene.in_flight().filter(|message| scene.recedes(message)).count();
            // Overwritten entries and a close-up fade in or out.
            let mut effects = scene.activity.effects.iter();
            if scene.staging.comparison.is_none()
                && !effects.any(|effect| matches!(effect.kind, EffectKind::Overwritten { .. }))
            {
                let mut faded = texts(&scene, Layers::DEFAULT, session.now_us());
                faded.retain(|(text, opacity)| *opacity < 1.0 && !text.is_empty());
                assert_eq!(faded, [], "{id} at {} µs", session.now_us());
            }
            let has_next = scene
                .example
                .as_ref()
                .is_some_and(|open| open.reached < open.stop_count());
            match (is_at_stop, has_next) {
                (true, false) => break,
                (true, true) => session.update(Action::NextStop),
                (false, _) => session.update(Action::Play),
            }
        }
        assert!(receded > 0, "{id}");
    }
}

#[test]
fn a_note_goes_while_the_line_is_about_another_server() {
    let viewing = watch_script(
        "at 0 ms: write x=1 by c1 to S1\nwhen everybody has x=1\n  narrate: S1 has committed it.\n\
         +1 ms: crash S3\n  narrate: S3 crashes.\n+1 ms: say: Done.",
    );
    let has_note = |line| {
        let words = words(at_rest(&viewing, line), Layers::DEFAULT, u64::MAX / 2);
        words.iter().any(|text| text.starts_with("x=1 committed"))
    };
    assert_eq!([0, 1].map(has_note), [true, false]);
}

#[test]
fn an_example_labels_old_votes_and_unsaved_state_only_if_its_layers_name_them() {
    let mut restarted = at_stop("preferred-leader", 1);
    assert!(!mentions(&mut restarted, "", "voted for"));
    assert!(mentions(&mut restarted, "+votes", "voted for"));

    let mut candidate = at_stop("back-with-a-high-term", 0);
    assert!(!mentions(&mut candidate, "", "vote unsaved"));
    assert!(mentions(&mut candidate, "+disks", "vote unsaved"));

    // A reader who steps in sees everything.
    restarted.update(Action::Toggle { server: 3 });
    restarted.update(Action::Pause);
    assert!(mentions(&mut restarted, "", "voted for"));
}

#[test]
fn entries_that_come_back_at_once_are_not_called_overwritten() {
    let overwritten = |session: &mut Session, action| {
        let viewing = watch_after(session, action);
        let scenes = viewing.lines.iter().flat_map(|line| &line.scenes);
        let effects = scenes.flat_map(|scene| scene.activity.effects.iter());
        let counts = effects.filter_map(|effect| match effect.kind {
            EffectKind::Overwritten { count, .. } => Some(count),
            _ => None,
        });
        counts.max()
    };
    let mut session = at_stop("truncate-only-on-conflict", 0);
    assert_eq!(overwritten(&mut session, Action::ReplayToStop), None);
    assert_eq!(overwritten(&mut session, Action::NextStop), Some(1));
}

#[test]
fn hidden_retries_have_no_columns() {
    let mut session = at_stop("four-servers", 2);
    assert!(session.scene().logs[0].last_index() > 3);
    assert!(!mentions(&mut session, "", "retry"));

    let viewing = watch_after(&mut session, Action::ReplayToStop);
    for scene in viewing.lines.iter().flat_map(|line| &line.scenes) {
        let ring = Layers::DEFAULT.ring_of(scene);
        let mut cargoes = ring.messages.iter().map(|message| &message.cargo);
        assert!(!cargoes.any(|cargo| matches!(cargo, Cargo::Entry(4.., _))));
    }
}

#[test]
fn two_majorities_of_one_term_have_bands_only_if_both_can_be_drawn() {
    let bands = |id| {
        let scene = at_stop(id, 1).scene();
        let layers = scene.presentation().layers.unwrap();
        let ring = layers.ring_of(&scene);
        Picture::new(&ring, LAPTOP, layers, Lang::En)
            .bands(&ring.zones, &ring.servers)
            .len()
    };
    assert_eq!(["overlapping-majorities", "persist-vote"].map(bands), [2, 0]);
}
