//! The key below the ring has room for its symbols.

use playground_text::Lang;
use raft_playground::model::{Layers, Symbol};
use raft_playground::picture::Picture;
use raft_playground::session::{Action, Session};
use raft_playground::view::library;

#[test]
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
