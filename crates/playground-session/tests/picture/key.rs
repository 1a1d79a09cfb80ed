//! The key below the ring has room for its symbols, and lists those of the current step.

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
fn the_key_lists_the_marks_of_the_current_step_and_changes_only_with_it() {
    let mut session = Session::new(1);
    let example = library(Lang::En).find("partition").unwrap();
    session.update(Action::OpenExample { example, stop: 0 });
    let mut has_votes = Vec::new();
    for _ in 0..4 {
        let mut keys = Vec::new();
        loop {
            let picture = Picture::new(&session.scene(), (382.0, 316.0), Layers::DEFAULT, Lang::En);
            let meaning = |mark: &Mark| match mark {
                Mark::Stamp {
                    glyph: Glyph::Text { text, .. },
                    ..
                } => Some(text.to_string()),
                _ => None,
            };
            keys.push(Vec::from_iter(picture.key_marks().iter().filter_map(meaning)));
            if !session.is_playing() {
                break;
            }
            session.tick(250_000);
        }
        keys.dedup();
        assert_eq!(keys.len(), 1, "{keys:#?}");
        has_votes.push(keys[0].iter().any(|meaning| meaning == "vote"));
        session.update(Action::NextStop);
    }
    assert_eq!(has_votes, [false, true, false, false]);
}
