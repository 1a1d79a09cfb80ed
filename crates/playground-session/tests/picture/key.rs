//! The key below the ring has room for its symbols, and holds still.

use playground_session::model::{Layers, Symbol};
use playground_session::picture::{Glyph, Mark, Picture};
use playground_session::session::{Action, Session};
use playground_session::view::library;
use playground_text::Lang;

#[test]
#[ignore = "slow"]
fn every_example_with_up_to_five_servers_has_room_for_its_key() {
    const LAPTOP: (f64, f64) = (838.0, 453.0);
    const ARTICLE: (f64, f64) = (670.0, 344.0);
    const PHONE: (f64, f64) = (382.0, 316.0);

    let mut problems = Vec::new();
    for lang in [Lang::En, Lang::Zh] {
        for example in library(lang).chapters.into_iter().flat_map(|chapter| chapter.examples) {
            let id = example.id.clone();
            let layers = example.presentation.layers.unwrap_or(Layers::DEFAULT);
            let mut session = Session::new(1);
            session.update(Action::OpenExample { example, stop: 0 });
            for size in [LAPTOP, ARTICLE, PHONE] {
                let picture = Picture::new(&session.scene(), size, layers, lang);
                let (mut wanted, meanings) = picture.measure_whole_key();
                wanted.retain(|symbol| !Symbol::DISPENSABLE.contains(symbol) || size.0 > PHONE.0);
                if picture.ring.seats.len() <= 5 && meanings < wanted.len() {
                    problems.push(format!("{id} in {lang:?} at {size:?}: {wanted:?}"));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn items_are_added_as_an_example_plays_and_never_move() {
    let mut session = Session::new(1);
    let example = library(Lang::En).find("partition").unwrap();
    session.update(Action::OpenExample { example, stop: 0 });
    let mut keys: Vec<Vec<Mark>> = Vec::new();
    for _ in 0..4 {
        while session.is_playing() {
            let picture = Picture::new(&session.scene(), (382.0, 316.0), Layers::DEFAULT, Lang::En);
            let is_text = |mark: &&Mark| {
                matches!(
                    mark,
                    Mark::Stamp {
                        glyph: Glyph::Text { .. },
                        ..
                    }
                )
            };
            keys.push(picture.key_marks().iter().filter(is_text).cloned().collect());
            session.tick(250_000);
        }
        session.update(Action::NextStop);
    }
    keys.dedup();
    assert!(keys.len() > 2);
    assert!(keys.windows(2).all(|pair| pair[1].starts_with(&pair[0])), "{keys:#?}");
}
