//! The one description of the ring: every position, shape and label, decided without a browser.
//!
//! A [`Picture`] returns two kinds of things. [`Shape`]s change rarely, and the page puts them into its document: zones,
//! links, walls and servers. [`Mark`]s change all the time, and the page draws them on a canvas: logs, tallies, timers,
//! messages and effects. A [`Still`] writes both as one SVG image.

mod cards;
mod clients;
mod effects;
mod entry;
mod footer;
mod glyph;
mod highlight;
mod legend;
mod logs;
mod mark;
mod messages;
mod network;
mod notes;
mod pips;
mod servers;
mod shape;
pub mod sheet;
mod still;
pub mod svg;
mod table;

use std::rc::Rc;

use playground_text::{Lang, Text, zones};

pub use glyph::Glyph;
pub use legend::{Sample, sample};
pub use mark::Mark;
pub use messages::Flight;
pub use shape::{Dash, Label, Pen, Shape};
pub use sheet::Caption;
pub use still::{Arrangement, Still, rules_still};

use crate::layout::{Ring, RingSpec, ZoneSpec};
use crate::model::zones::ZoneView;
use crate::model::{Highlight, Scene};
use crate::palette::{TermColor, term_color};
use crate::view::Layers;

/// Draws scenes using one layout. The scenes must have passed through [`Layers::ring_of`].
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub ring: Rc<Ring>,
    pub layers: Layers,
    pub lang: Lang,
    /// What the author points at. Captions can add more targets.
    pub highlight: Highlight,
    is_trace: bool,
}

/// The time to draw, and how things move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    pub now_us: u64,
    /// The time that the timers show. The page updates them less often than the messages.
    pub timers_us: u64,
    /// Whether effects are frozen because the reader prefers reduced motion.
    pub is_calm: bool,
}

impl Clock {
    pub fn at(now_us: u64) -> Clock {
        Clock {
            now_us,
            timers_us: now_us,
            is_calm: false,
        }
    }
}

impl Picture {
    /// The picture for a scene in an area of this many pixels.
    pub fn new(scene: &Scene, size: (f64, f64), layers: Layers, lang: Lang) -> Picture {
        Picture {
            ring: Rc::new(Ring::new(spec(scene, size, layers, lang))),
            layers,
            lang,
            highlight: Highlight::default(),
            is_trace: scene.trace.is_some(),
        }
    }

    /// Like [`Picture::new`], but keeps this picture's layout if it still fits.
    #[must_use]
    pub fn updated(&self, scene: &Scene, size: (f64, f64), layers: Layers, lang: Lang) -> Picture {
        let spec = spec(scene, size, layers, lang);
        let ring = match spec == self.ring.spec {
            true => Rc::clone(&self.ring),
            false => Rc::new(Ring::new(spec)),
        };
        Picture {
            ring,
            layers,
            lang,
            highlight: self.highlight.clone(),
            is_trace: scene.trace.is_some(),
        }
    }

    /// Everything that moves, from back to front. Logs and labels come after the messages, so they stay on top.
    pub fn marks(&self, scene: &Scene, clock: Clock) -> Vec<Mark> {
        let columns = self.columns(scene);
        let flights = self.flights_of(scene, scene.in_flight(), &columns);
        let mut marks = Vec::new();
        self.draw_ripples(scene, clock, &mut marks);
        self.draw_trays(&mut marks);
        let highlighted = self.highlighted_slots(scene, &columns);
        marks.extend(highlighted.iter().copied().map(highlight::ground));
        self.draw_timers(scene, clock, &mut marks);
        self.draw_flights(scene, &flights, clock, &mut marks);
        self.draw_logs(scene, &columns, &mut marks);
        marks.extend(highlighted.into_iter().map(highlight::outline));
        self.draw_effects(scene, &columns, clock, &mut marks);
        self.draw_cards(scene, clock, &mut marks);
        self.draw_clients(scene, &mut marks);
        self.draw_footer(scene, &columns, &mut marks);
        marks
    }

    fn words(&self, text: &Text) -> String {
        text.text(self.lang)
    }

    /// Without the "terms" layer, everything has the first term's color.
    fn color(&self, term: u64) -> TermColor {
        term_color(if self.layers.has(Layers::TERMS) { term } else { 1 })
    }
}

/// Whether automatic clients write so often that nobody could read each value.
fn has_heavy_workload(scene: &Scene) -> bool {
    scene.cluster.writes_per_second >= 50
}

fn spec(scene: &Scene, (width, height): (f64, f64), layers: Layers, lang: Lang) -> RingSpec {
    let zone = |zone: &ZoneView| ZoneSpec {
        first: zone.first,
        last: zone.last,
        // A single letter would not be recognized as a name.
        name: match zone.name.len() {
            1 => zones::zone(&zone.name).text(lang),
            _ => zone.name.to_string(),
        },
    };
    RingSpec {
        width,
        height,
        servers: scene.servers.len(),
        has_logs: layers.has(Layers::LOGS),
        has_footer: layers.has(Layers::KEY) || layers.has(Layers::QUORUM),
        has_clients: layers.has(Layers::CLIENTS) && scene.trace.is_none(),
        zones: scene.zones.iter().map(zone).collect(),
    }
}
