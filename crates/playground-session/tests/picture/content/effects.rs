//! Effects are short-lived marks for what has just happened, such as a commit or an overwritten entry.
//!
//! `after_start(script, ms)` elects S2, commits x=3, plays the script and pauses at `ms`.

use playground_session::model::{EffectKind, Layers};
use playground_session::picture::{Clock, Still};
use playground_session::session::{Action, Session, read_options};
use playground_text::Lang;

use super::{REPAIR, after_start, picture, step_until};
use crate::controls::Controls;
use crate::picture::{draw, still};

#[test]
fn a_moment_looks_the_same_however_it_was_reached() {
    let mut forward = after_start(REPAIR, 0);
    let mut rewound = after_start(REPAIR, 0);
    let mut effects = 0;
    for us in (0..700_000).step_by(9_000) {
        rewound.update(Action::SeekTo { us: 5_000_000 });
        rewound.scene();
        let [one, other] = [&mut forward, &mut rewound].map(|session| {
            session.seek_to_us(us);
            draw(session, &still(Still::SIZE, Lang::En))
        });
        assert!(one == other, "at {us} µs");
        effects += forward.scene().activity.effects_at(us).count();
    }
    assert!(effects > 10, "{effects}");
}

#[test]
fn effects_stand_still_under_reduced_motion() {
    let mut session = after_start(REPAIR, 450);
    step_until(&mut session, "z=9 overwritten");
    let start_us = session.now_us();
    let scene = session.scene();
    let picture = picture(&mut session);
    let without_messages = Layers::parse("logs effects").unwrap().ring_of(&scene);
    let marks = |age_us, is_calm| {
        picture.marks(
            &without_messages,
            Clock {
                is_calm,
                ..Clock::at(start_us + age_us)
            },
        )
    };
    // The effect lasts 60 ms. Within that time it moves, unless `is_calm` asks for reduced motion.
    assert_ne!(marks(40_000, false), marks(55_000, false));
    assert_eq!(marks(40_000, true), marks(55_000, true));
    assert_ne!(marks(40_000, true), marks(70_000, true), "the effect ends");
}

#[test]
fn a_stream_of_commits_has_no_effects() {
    let (config, _) = read_options([("writes-per-second", "100")]);
    let mut session = Session::with_config(config, 7);
    let mut with_effect = 0;
    for us in (2_000_000..3_000_000).step_by(10_000) {
        session.seek_to_us(us);
        let scene = session.scene();
        with_effect += scene
            .activity
            .effects_at(us)
            .filter(|(effect, _)| matches!(effect.kind, EffectKind::Committed { .. }))
            .count();
    }
    assert!(session.scene().activity.last_index() > 100);
    assert!(with_effect <= 5, "{with_effect} of 100 frames");
}
