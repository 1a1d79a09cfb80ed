//! The address of the page: it has the seed and the options of the cluster, or the open example.

use raft_playground::model::example::TOUR;

use super::App;
use super::host::Host;

/// What the address has now.
pub(super) struct Address {
    pub(super) seed: String,
    pub(super) options: Vec<(&'static str, String)>,
    /// The open example and its step.
    pub(super) example: String,
}

impl App {
    /// Keeps the seed and the options of the cluster in the address, so that a reload brings it back. An example has its
    /// own cluster, so its link is short.
    pub(super) fn keep_options(&mut self, host: &Host) {
        let session = self.session.get_mut();
        let (mut seed, mut options) = (session.seed().to_string(), session.options());
        if session.shows_example() {
            seed.clear();
            options.iter_mut().for_each(|(_, value)| value.clear());
        }
        if seed != self.address.seed {
            host.chosen("seed", &seed);
        }
        for ((name, value), _) in options
            .iter()
            .zip(&self.address.options)
            .filter(|(now, kept)| now != kept)
        {
            host.chosen(name, value);
        }
        (self.address.seed, self.address.options) = (seed, options);
    }

    /// The open example and the moment, as in links. Nothing if the cluster is another one.
    pub(super) fn place_in_example(&self) -> String {
        let is_at_stop = self.drawing.scene.example.as_ref().is_some_and(|open| open.is_at_stop);
        let session = self.session.borrow();
        match &*self.address.example {
            "" => String::new(),
            place if let Some(proof) = session.proof() => {
                [place.split('&').next().unwrap_or(place), "&", &proof].concat()
            }
            step if is_at_stop => step.to_owned(),
            step if session.shows_example() => format!("{step}&at={}", session.now_us()),
            _ => String::new(),
        }
    }

    /// Keeps the open example in the address, so that a link leads to it.
    pub(super) fn keep_example(&mut self, host: &Host) {
        let open = self.drawing.scene.example.as_ref();
        let open = open.filter(|open| !open.has_left && !open.example.id.is_empty());
        let address = open.map_or("", |open| &open.address);
        if let Some(tour) =
            open.filter(|open| &*open.example.id == TOUR && open.reached.max(1) != self.panels.tour_step)
        {
            self.panels.tour_step = tour.reached.max(1);
            host.chosen("tour", &self.panels.tour_step.to_string());
        }
        if address != self.address.example {
            host.chosen("example", address);
            self.address.example = address.to_owned();
        }
    }
}
