//! What the page shows and says of a client that gives up, of a planned stop and of a client's name.

use std::rc::Rc;

use playground_session::model::{AnswerView, Layers, Role};
use playground_session::session::{Action, Session};
use playground_session::view::explain::situation::headline;
use playground_session::view::script_of;
use playground_text::Lang;

use super::{open, played};

const HEADER: &str = "version: 2\ntitle: t\nservers: 3\nnames: db-1, db-2, db-3\nlabels: c1 = shop\nleader: db-1\n";

/// A session at the script's last caption.
fn at_end(script: &str) -> Session {
    let played = played(&format!("{HEADER}{script}"));
    assert_eq!(played.failure, None);
    assert_eq!(played.note, None);
    let mut session = open(&played);
    session.update(Action::GoToStop(played.example.stops.len() - 1));
    session
}

/// The headline and the lines of What happened.
fn told(session: &mut Session, lang: Lang) -> String {
    let scene = session.scene();
    let headline = headline(&scene, Layers::DEFAULT);
    let story = scene
        .story
        .iter()
        .flat_map(|line| [Some(line.what.clone()), line.why.clone()]);
    let texts = [Some(headline.main), headline.detail]
        .into_iter()
        .chain(story)
        .flatten();
    texts.map(|text| text.text(scene.locale(lang)) + "\n").collect()
}

/// The lines that are shown while a script plays.
fn narration(script: &str) -> String {
    let mut session = open(&played(&format!("{HEADER}{script}")));
    let mut lines = Vec::new();
    while session.is_playing() {
        session.tick(50_000);
        let scene = session.scene();
        lines.extend(
            scene
                .subtitle
                .as_ref()
                .map(|line| line.text.text(scene.locale(Lang::En))),
        );
    }
    lines.dedup();
    lines.join("\n")
}

fn role(session: &mut Session, server: usize) -> Role {
    session.scene().servers[server - 1].role
}

#[test]
fn an_abandoned_write_stays_unknown_even_if_it_commits() {
    let script = "then: write stock=7 by shop to db-1\nwhen stock=7 is committed: shop gives up\n+100 ms: say: End.";
    let mut session = at_end(script);
    let english = told(&mut session, Lang::En);
    assert!(
        english.contains("shop gave up: the outcome of stock=7 is unknown.\n"),
        "{english}"
    );
    assert!(
        english.contains("db-1 answered shop, which had already given up"),
        "{english}"
    );
    assert!(
        !english.contains("shop received") && !english.to_lowercase().contains("client 1"),
        "{english}"
    );
    assert!(told(&mut session, Lang::Zh).contains("shop 放弃等待：stock=7 的结果未知"));
    let lines = narration(script);
    assert!(
        lines.contains("shop gives up: the outcome of stock=7 is unknown."),
        "{lines}"
    );

    // It holds after the last caption, and in a link without the script.
    (0..2_000).for_each(|_| session.update(Action::StepForward));
    let (mut linked, _) = Session::with_code(&session.code()).unwrap();
    for session in [&mut session, &mut linked] {
        let client = session.scene().clients[0].clone();
        assert_eq!(
            (client.call, client.answer),
            (None, Some(AnswerView::Unknown("stock=7".into())))
        );
    }
    assert_eq!(session.perform("write stock=8 by c1"), Ok(()));
    assert_eq!(session.skip_to("c1 was told stock=8"), Ok(()));
    assert_eq!(
        session.scene().clients[0].answer,
        Some(AnswerView::Written("stock=8".into()))
    );
}

#[test]
fn a_planned_stop_is_never_called_a_crash() {
    for stop in [
        "stop db-2",
        "stop the leader",
        "stop db-2 for 50 ms",
        "shut down everybody",
    ] {
        let script = format!("then: {stop}; write stock=7 by shop to db-2\n+100 ms: say: End.");
        let mut session = at_end(&script);
        let lines = narration(&script);
        assert!(lines.contains(" stop"), "{lines}");
        let all = [told(&mut session, Lang::En), told(&mut session, Lang::Zh), lines].concat();
        assert!(!all.contains("crash") && !all.contains("宕机"), "{all}");

        let scene = session.scene();
        let roles: Vec<Role> = (scene.lanes.iter())
            .flat_map(|lane| lane.stretches.iter().map(|stretch| stretch.role))
            .collect();
        assert!(
            roles.contains(&Role::Stopped) && !roles.contains(&Role::Crashed),
            "{stop}"
        );
    }
}

#[test]
fn a_stop_records_a_crash_and_is_edited_as_a_stop() {
    let [stopped, crashed] = ["stop", "crash"].map(|verb| at_end(&format!("then: {verb} db-2\n+1 s: say: End.")));
    assert_eq!(stopped.code(), crashed.code());
    let timeline = stopped.timeline();
    assert!(script_of(timeline.recording(), timeline.moment(), "t").contains("stop S2"));
}

#[test]
fn a_later_crash_and_a_click_are_crashes() {
    let mut session = at_end("then: stop db-2 for 50 ms\n+100 ms: crash db-2; say: End.");
    assert_eq!(role(&mut session, 2), Role::Crashed);

    // The click comes at the very moment at which the script would stop the server.
    let mut session = at_end("at 10 ms: say: Before.\nthen: stop db-2; say: After.");
    session.update(Action::GoToStop(0));
    session.update(Action::Toggle { server: 2 });
    assert_eq!(role(&mut session, 2), Role::Crashed);
    session.update(Action::GoToStop(1));
    assert_eq!(role(&mut session, 2), Role::Stopped);
}

#[test]
fn a_stop_outlasts_the_readers_changes_and_a_reload() {
    let mut session = at_end("then: stop db-2; say: End.");
    session.update(Action::Toggle { server: 3 });
    let example = Rc::clone(&session.scene().example.as_ref().unwrap().example);
    let mut reloaded = Session::new(1);
    reloaded.update(Action::OpenExample { example, stop: 0 });
    reloaded.leave_example_for(&session.code());
    for session in [&mut session, &mut reloaded] {
        assert_eq!([role(session, 2), role(session, 3)], [Role::Stopped, Role::Crashed]);
    }
}
