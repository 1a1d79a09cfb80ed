//! Draws the *ring*, the main picture of the cluster, in which the servers sit on a circle. Every position, shape and
//! label is decided here, without a browser, so the page and exported images look the same.
//!
//! A [`Picture`] returns two kinds of things. [`Shape`]s change rarely, and the page puts them into its document:
//! zones, links, walls and servers. [`Mark`]s change all the time, and the page draws them on a canvas: logs, tallies,
//! timers, messages and effects. A [`Still`] writes both as one SVG image.
//!
//! The inputs are a [`Scene`], which is the cluster at one moment, and the [`Layers`], which say what kinds of detail
//! to show. The submodules share these terms:
//!
//! - A *seat* is a server's place on the ring, and its *card* is the rows of text beside it.
//! - A *tray* is the row of a card that shows the end of the server's log.
//! - A *tally* is a row of dots that counts votes or copies toward a majority.
//! - A *flight* is a message on its way, and a *wall* separates the sides of a partition.
//! - The *close-up* shows what a server compares.
//! - The *key* is the legend below the ring.
//!
//! There is one file per kind of mark, and `sequence/` draws the sequence diagram. In `layout/`, `seating.rs` fits the
//! servers and their cards into an area, and `routes.rs` gives each link two lanes.

#![cfg_attr(not(test), warn(unused_crate_dependencies))]
#![allow(missing_docs, reason = "not a library: most names need no explanation")]

mod cards;
mod clients;
mod close_up;
mod columns;
mod counters;
mod cut_labels;
mod effects;
mod entry;
mod flight;
mod footer;
mod glyph;
mod highlight;
mod icon;
mod invitation;
mod key;
pub mod layout;
mod legend;
mod logs;
mod mark;
mod message_glyphs;
mod messages;
mod network;
mod note;
mod notes;
mod operator;
pub mod palette;
mod paragraph;
mod piles;
mod pips;
pub mod poster;
mod rules;
mod seats;
pub mod sequence;
mod servers;
mod shape;
pub mod sheet;
mod snapshot;
mod spacing;
mod still;
pub mod strip;
mod subject;
pub mod svg;
mod table;
mod trays;
mod writes;

use std::rc::Rc;

use playground_model::zones;
use playground_text::{Locale, Text};

pub use close_up::CloseUp;
pub use flight::Flight;
pub use glyph::Glyph;
pub use invitation::{INVITATION_FONT, InvitationPlace};
pub use legend::{Sample, sample};
pub use mark::Mark;
pub use network::BarrierTarget;
pub use rules::rules_still;
pub use shape::{Dash, Label, Pen, Shape};
pub use sheet::Caption;
pub use still::{Arrangement, Still};
pub use table::{CELL_HEIGHT, LARGE_CELL_HEIGHT, SHORT_WRITE_EMS_MAX, SPAN_HEIGHT, height as table_height};

use playground_model::zones::ZoneView;
use playground_model::{EffectKind, Highlight, Layer, Layers, Scene, Symbol};

use crate::layout::{Font, NAME_FONT_MIN, Rect, Ring, RingSpec, ZoneSpec};
use crate::palette::{TermColor, term_color};
use key::Key;

const KEY_FONT: Font = Font::regular(12.0);
/// An enlarged ring does not enlarge its key beyond the size of the buttons' text.
const KEY_PIXELS_MAX: f64 = 14.0;
/// At most this many clients get room for their answers.
const CLIENTS_MAX: usize = 6;
const HEAVY_WRITES_PER_SECOND: u64 = 50;

/// Draws scenes using one layout. Pass each scene through [`Layers::ring_of`] first, to remove what the layers hide.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    pub ring: Rc<Ring>,
    pub layers: Layers,
    pub locale: Locale,
    /// What the author points at. Captions can add more targets.
    pub highlight: Highlight,
    /// Narrows the trays. Only a clip knows how long its logs will get.
    tray_width: Option<f64>,
    /// Whether the scenes come from another program's event log rather than from the simulator.
    is_trace: bool,
    /// Whether entries are bare terms, as in the paper's figures.
    shows_only_terms: bool,
    /// The author's notes on servers that have not been added yet.
    seat_notes: Vec<(u64, Rc<str>)>,
    /// The leaders without a tally, because all that they have committed lately is a no-op that no line is about.
    quiet_leaders: Vec<u64>,
    key: Rc<DrawnKey>,
}

/// The key is laid out once, together with the ring.
#[derive(Debug)]
struct DrawnKey {
    source: Key,
    marks: Vec<Mark>,
}

// The marks follow from the source and the ring, and `Picture` compares the ring itself.
impl PartialEq for DrawnKey {
    fn eq(&self, other: &DrawnKey) -> bool {
        self.source == other.source
    }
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
    pub fn new(scene: &Scene, size: (f64, f64), layers: Layers, locale: impl Into<Locale>) -> Picture {
        Picture::lay_out(scene, size, layers, scene.locale(locale), None).with_quiet_leaders(scene)
    }

    /// Seating the servers is expensive, so a `known` ring is kept if only the key has changed.
    fn lay_out(scene: &Scene, size: (f64, f64), layers: Layers, locale: Locale, known: Option<&Rc<Ring>>) -> Picture {
        let key = Key::new(scene, layers, locale.lang);
        let spec = ring_spec(scene, size, layers, locale);
        let ring = match known {
            Some(ring) if ring.spec == spec => Rc::clone(ring),
            _ => Rc::new(Ring::new(spec)),
        };
        let marks = key_marks(&key, &ring, footer::key_area(&ring));
        Picture {
            ring,
            layers,
            locale,
            highlight: Highlight::default(),
            tray_width: None,
            is_trace: scene.trace.is_some(),
            shows_only_terms: scene.cluster.shows_only_terms,
            seat_notes: seats::notes(scene),
            quiet_leaders: Vec::new(),
            key: Rc::new(DrawnKey { source: key, marks }),
        }
    }

    /// The same layout with fewer layers.
    fn reduced_to(self, layers: Layers, scene: &Scene) -> Picture {
        let source = Key::new(scene, layers, self.locale.lang);
        let marks = key_marks(&source, &self.ring, footer::key_area(&self.ring));
        Picture {
            layers,
            key: Rc::new(DrawnKey { source, marks }),
            ..self
        }
    }

    /// Leaves only the marks of the stop in the key, if the scene is at one. An image has no later steps to hold still
    /// for.
    fn reduce_key_to_stop(&mut self, scene: &Scene, clock: Clock) {
        let Some(present) = scene.symbols_at_stop() else { return };
        let has_loss = self
            .visible_effects(scene, clock)
            .any(|(effect, _)| matches!(effect.kind, EffectKind::Lost { .. }));
        // The cast does not know which messages the caption leaves out.
        let is_drawn = |symbol: &Symbol| match *symbol {
            Symbol::Lost => has_loss,
            symbol if key::is_message(symbol) => scene
                .messages
                .iter()
                .any(|shown| Symbol::of_message(shown) == Some(symbol)),
            _ => true,
        };
        let source = self.key.source.reduced_to(present, is_drawn);
        let marks = key_marks(&source, &self.ring, footer::key_area(&self.ring));
        self.key = Rc::new(DrawnKey { source, marks });
    }

    /// Like [`Picture::new`], but keeps this picture's highlight, and its layout if that still fits.
    #[must_use]
    pub fn updated(&self, scene: &Scene, size: (f64, f64), layers: Layers, locale: impl Into<Locale>) -> Picture {
        let locale = scene.locale(locale);
        let has_same_layout = Key::new(scene, layers, locale.lang) == self.key.source
            && ring_spec(scene, size, layers, locale) == self.ring.spec;
        let picture = if has_same_layout {
            Picture {
                layers,
                locale,
                is_trace: scene.trace.is_some(),
                shows_only_terms: scene.cluster.shows_only_terms,
                seat_notes: seats::notes(scene),
                ..self.clone()
            }
        } else {
            Picture {
                highlight: self.highlight.clone(),
                tray_width: self.tray_width,
                ..Picture::lay_out(scene, size, layers, locale, Some(&self.ring))
            }
        };
        picture.with_quiet_leaders(scene)
    }

    /// Everything that moves, from back to front. Logs and labels come after the messages, so they stay on top.
    pub fn marks(&self, scene: &Scene, clock: Clock) -> Vec<Mark> {
        let labels = self.label_marks(scene, clock);
        let mut marks = Vec::new();
        self.draw_timers(scene, clock, &mut marks);
        let mut flights = self.flights_avoiding(scene, &labels, clock);
        let close_up = self.close_up_avoiding(scene, &labels, &flights, clock);
        let mut request = Vec::new();
        self.draw_operators_request(scene, &mut request);
        // These two stand still for a while, and half a message beside them would be unreadable.
        let covers = request.iter().filter_map(Mark::bounds);
        for cover in covers.chain(close_up.as_ref().map(|close_up| close_up.area)) {
            flights.retain(|flight| !flight.bounds(clock.now_us).overlaps(cover));
        }
        marks.extend(close_up.as_ref().map(CloseUp::tail));
        self.draw_flights(scene, &flights, &labels, clock, &mut marks);
        marks.extend(request);
        marks.extend(labels);
        marks.extend(close_up.into_iter().flat_map(CloseUp::panel));
        marks
    }

    /// The marks around the ring: cards, clients and the footer.
    fn label_marks(&self, scene: &Scene, clock: Clock) -> Vec<Mark> {
        let columns = self.choose_columns(scene);
        let trays = self.trays(scene, &columns);
        let subject = self.subject(scene);
        let mut marks = Vec::new();
        self.draw_trays(scene, &trays, &mut marks);
        self.draw_logs(scene, &trays, &subject, clock, &mut marks);
        self.draw_indexes(scene, &trays, clock, &mut marks);
        self.draw_effects(scene, &trays, &subject, clock, &mut marks);
        self.draw_cards(scene, &subject, clock, &mut marks);
        self.draw_clients(scene, &subject, &mut marks);
        self.draw_footer(scene, &columns.writes, clock, &mut marks);
        marks
    }

    fn localize(&self, text: &Text) -> String {
        text.text(self.locale)
    }

    /// Without the "terms" layer, everything has the first term's color.
    fn term_color(&self, term: u64) -> TermColor {
        term_color(if self.layers.has(Layer::Terms) { term } else { 1 })
    }
}

fn key_marks(key: &Key, ring: &Ring, area: Rect) -> Vec<Mark> {
    key.for_ring(ring).marks(area, key_font(ring))
}

fn key_font(ring: &Ring) -> Font {
    let size = ring.metrics().note.size().min(KEY_FONT.size());
    Font::regular(size.min(KEY_PIXELS_MAX / ring.scale))
}

/// Whether automatic clients write so often that nobody could read each value.
fn has_heavy_workload(scene: &Scene) -> bool {
    scene.cluster.writes_per_second >= HEAVY_WRITES_PER_SECOND
}

/// Everything that the layout depends on. Equal specs give equal rings, which [`Picture::updated`] relies on.
fn ring_spec(scene: &Scene, (width, height): (f64, f64), layers: Layers, locale: Locale) -> RingSpec {
    let zone = |zone: &ZoneView| ZoneSpec {
        first: zone.first,
        last: zone.last,
        name: zones::title(&zone.name).text(locale),
    };
    let cast = scene.cast();
    let warns_of_lost_majority = layers.has(Layer::Quorum);
    let will_lose_majority = cast.is_some_and(|cast| cast.loses_majority);
    RingSpec {
        width,
        height,
        servers: scene.servers.len(),
        newcomers: scene.seats() - scene.servers.len(),
        has_logs: layers.has(Layer::Logs),
        has_long_writes: !has_heavy_workload(scene) && !scene.write_labels().all(writes::is_short),
        has_footer: layers.has(Layer::Key) || warns_of_lost_majority,
        has_status: footer::shows_voters(scene, layers) || (warns_of_lost_majority && will_lose_majority),
        has_key: Key::needs_row(scene, layers),
        has_warning: warns_of_lost_majority,
        name_width: widest_given_name(locale),
        is_busy: has_heavy_workload(scene) || cast.is_some_and(|cast| cast.is_busy),
        clients: clients_to_place(scene, layers),
        client_servers: (cast.iter().flat_map(|cast| &cast.client_servers).copied())
            .filter(|&(client, server)| {
                client as usize > scene.activity.automatic_clients && server as usize <= scene.seats()
            })
            .collect(),
        automatic_clients: scene.activity.automatic_clients,
        client_ems: clients::status_ems(scene, locale),
        zones: scene.zones.iter().map(zone).collect(),
    }
}

/// The width of the longest server name that an author or a trace has given, in the smallest font for names.
fn widest_given_name(locale: Locale) -> f64 {
    locale
        .names
        .given()
        .iter()
        .map(|name| NAME_FONT_MIN.width(name))
        .fold(0.0, f64::max)
}

/// How many clients need room, not counting those of the automatic workload. If clients are shown at all, there is
/// room for at least one.
fn clients_to_place(scene: &Scene, layers: Layers) -> usize {
    if !layers.has(Layer::Clients) || scene.trace.is_some() {
        return 0;
    }
    let expected = scene.cast().map_or(0, |cast| cast.clients);
    let total = scene.activity.clients.len().max(expected);
    total
        .saturating_sub(scene.activity.automatic_clients)
        .clamp(1, CLIENTS_MAX)
}
