//! The label that invites the reader to click a server points at that server, and covers nothing.

use playground_session::layout::{Point, Rect, SERVERS_MAX};
use playground_session::model::Layers;
use playground_session::picture::{Clock, Picture};
use playground_session::session::{Action, Session};
use playground_text::{Lang, examples};
use raft_sim::Config;

use super::layout::{ARTICLE, PHONE, at_every_stop, texts};

/// What is wrong with the label at a server. `None` if there is no room for it.
fn problems_of_label(session: &mut Session, server: u64, size: (f64, f64), lang: Lang) -> Option<Vec<String>> {
    let layers = session.scene().presentation().layers.unwrap_or(Layers::FREE_PLAY);
    let scene = layers.ring_of(&session.scene());
    let clock = Clock::at(session.now_us());
    let picture = Picture::new(&scene, size, layers, lang);
    let place = picture.invitation_place(&scene, clock, server, &examples::click_it_to_restart().text(lang))?;

    let ring = &picture.ring;
    let in_ring_units = |point: Point| point * (1.0 / ring.scale);
    let Rect { width, height, .. } = place.area;
    let area = Rect::around(
        in_ring_units(place.area.center()),
        width / ring.scale,
        height / ring.scale,
    );
    let words = texts(&picture, &scene, &picture.marks(&scene, clock));
    let covered = words
        .iter()
        .filter(|word| word.message.is_none() && word.bounds.overlaps(area));
    let mut problems: Vec<String> = covered.map(|word| format!("covers “{}”", word.text)).collect();
    for other in scene.servers.iter() {
        let center = ring.center(other.id);
        if area.distance(center) < ring.radius {
            problems.push(format!("covers S{}", other.id));
        }
        let distance_from_tip = |center: Point| (center - in_ring_units(place.tip)).length();
        if distance_from_tip(center) < distance_from_tip(ring.center(server)) {
            problems.push(format!("points at S{}", other.id));
        }
    }
    if ring.frame.overhang(area) > 0.0 {
        problems.push("leaves the frame".to_owned());
    }
    Some(
        problems
            .iter()
            .map(|what| format!("S{server}'s label {what} at {size:?}"))
            .collect(),
    )
}

fn settled_cluster(servers: u64) -> Session {
    let mut session = Session::with_config(
        Config {
            servers,
            ..Config::default()
        },
        7,
    );
    session.start_opening();
    session.finish_opening();
    session
}

#[test]
fn a_plain_embed_has_room_at_its_leader() {
    for servers in [3, 5] {
        for lang in [Lang::En, Lang::Zh] {
            for size in [ARTICLE, PHONE] {
                let problems = problems_of_label(&mut settled_cluster(servers), 1, size, lang);
                assert_eq!(problems, Some(Vec::new()), "{servers} servers at {size:?} in {lang:?}");
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_label_at_a_crashed_server_covers_nothing() {
    for servers in 1..=SERVERS_MAX as u64 {
        for server in 1..=servers {
            let mut session = settled_cluster(servers);
            session.update(Action::Crash { server });
            for _ in 0..10 {
                session.update(Action::SeekTo {
                    us: session.now_us() + 37_000,
                });
                for size in [ARTICLE, PHONE] {
                    let problems = problems_of_label(&mut session, server, size, Lang::En).unwrap_or_default();
                    assert!(problems.is_empty(), "{servers} servers: {problems:?}");
                }
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_label_at_the_leader_covers_nothing_at_any_stop() {
    for lang in [Lang::En, Lang::Zh] {
        at_every_stop(lang, |session| {
            let Some(leader) = session.scene().leader else {
                return Vec::new();
            };
            let problems = [ARTICLE, PHONE].map(|size| problems_of_label(session, leader, size, lang));
            problems.into_iter().flatten().flatten().collect()
        });
    }
}

#[test]
fn from_the_openings_election_on_the_label_stays_in_place_and_hides_no_message_if_there_is_room() {
    // The sizes of a plain embed's ring, in an article and on a phone.
    for (servers, size, lang, has_room) in [
        (5, (670.0, 386.0), Lang::En, true),
        (5, (670.0, 386.0), Lang::Zh, true),
        (5, (348.0, 372.0), Lang::En, false),
        (5, (348.0, 372.0), Lang::Zh, false),
        (3, (670.0, 270.0), Lang::En, false),
    ] {
        let config = Config {
            servers,
            ..Config::default()
        };
        let mut session = Session::with_config(config, 7);
        session.start_opening();
        session.update(Action::Play);
        let layers = Layers::FREE_PLAY.without("key").unwrap();
        let text = examples::click_it_to_crash().text(lang);
        let mut places = Vec::new();
        while session.is_opening_under_way() {
            session.tick(100_000);
            let scene = layers.ring_of(&session.scene());
            let Some(leader) = scene.leader else { continue };
            let clock = Clock::at(session.now_us());
            let picture = Picture::new(&scene, size, layers, lang);
            let place = picture.invitation_place(&scene, clock, leader, &text).unwrap();
            for flight in picture.flights(&scene, clock) {
                let is_hidden = place.area.distance(flight.at(clock.now_us) * picture.ring.scale) == 0.0;
                assert!(!(has_room && is_hidden), "{:?} in {lang:?}", flight.message.kind);
            }
            places.push(place);
        }
        places.dedup();
        assert_eq!(places.len(), 1, "{servers} servers at {size:?} in {lang:?}");
    }
}
