//! Finds room beside a server for the label that invites the reader to click it. The page draws that label in HTML, so
//! no saved picture has it.

use playground_model::{Actor, Scene};

use super::network::BAR_HALF_LENGTH;
use super::{Clock, Label, Mark, Picture};
use crate::layout::{Barriers, Font, Point, Rect};

/// The label's size and weight. Its family is the host page's, so it is measured for any font.
pub const INVITATION_FONT: Font = Font::bold(13.0);

// These lengths are in pixels.
const LINE_HEIGHT: f64 = 15.0;
const PADDING_X: f64 = 11.0;
const PADDING_Y: f64 = 5.0;
/// From the server's timer to the label's edge. The label's tip is in this gap.
const GAP: f64 = 7.0;
/// The tip stays this far from the label's rounded corners.
const CORNER: f64 = 14.0;

/// The width and height of a message with a short write, in the ring's units.
const MESSAGE_SIZE: (f64, f64) = (48.0, 20.0);

/// Where the label goes, in pixels from the picture's top left corner.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct InvitationPlace {
    pub area: Rect,
    /// The point on the label's edge from which it points at the server.
    pub tip: Point,
}

impl Picture {
    /// A place for a label that points at a server, and is clear of everything that stands still in the picture. The
    /// place that the fewest messages pass is the best, and then one line is better than two.
    pub fn invitation_place(&self, scene: &Scene, clock: Clock, server: u64, text: &str) -> Option<InvitationPlace> {
        let ring = &self.ring;
        let center = ring.seats.get(server as usize - 1)?.center * ring.scale;
        let distance = ring.reach * ring.scale + GAP;
        let in_ring_units = |place: &InvitationPlace| {
            let Rect { width, height, .. } = place.area;
            Rect::around(
                place.area.center() * (1.0 / ring.scale),
                width / ring.scale,
                height / ring.scale,
            )
        };
        let barriers = Barriers::new(ring, &scene.links);
        let mut taken: Vec<Rect> = self.cut_labels(&barriers).iter().map(Label::bounds).collect();
        // An overwritten entry drops out of its tray.
        taken.extend(self.label_marks(scene, clock).iter().filter_map(Mark::bounds));
        if scene.staging.close_up().is_some() {
            taken.extend(self.close_up(scene, clock).map(|close_up| close_up.area));
        }
        if !scene.playing {
            let flights = self.flights(scene, clock);
            let news = flights.iter().filter(|flight| !flight.message.is_routine());
            taken.extend(news.map(|flight| flight.bounds(clock.now_us)));
        }
        let is_clear = |place: &InvitationPlace| {
            let spot = in_ring_units(place);
            ring.is_free(spot)
                && !taken.iter().any(|area| area.overlaps(spot))
                && !covers_cut(spot.grown(BAR_HALF_LENGTH * ring.radius), &barriers)
        };
        let traffic = self.traffic(scene, server, &barriers);
        let messages_passing = |place: &InvitationPlace| {
            let spot = in_ring_units(place);
            traffic.iter().filter(|message| message.overlaps(spot)).count()
        };
        let sizes = label_sizes(text).into_iter();
        let places = sizes.flat_map(|size| places_around(center, distance, size));
        places.filter(is_clear).min_by_key(messages_passing)
    }

    /// The boxes of a typical message at points along every route between two servers, and between this server and
    /// the first client.
    fn traffic(&self, scene: &Scene, server: u64, barriers: &Barriers) -> Vec<Rect> {
        const POINTS: u32 = 12;
        let servers = || scene.servers.iter().map(|server| Actor::Server(server.id));
        let pairs = servers().flat_map(|from| servers().map(move |to| (from, to)));
        let mut ends: Vec<_> = pairs.filter(|(from, to)| from != to).collect();
        if !self.ring.clients.is_empty() {
            let (client, server) = (Actor::Client(1), Actor::Server(server));
            ends.extend([(client, server), (server, client)]);
        }
        let (width, height) = MESSAGE_SIZE;
        let wall_label = || self.wall_label(&barriers.walls).map(|label| label.bounds());
        let boxes = ends.into_iter().flat_map(|(from, to)| {
            let route = self.ring.route(from, to, MESSAGE_SIZE, &barriers.walls, wall_label);
            let shares = (0..=POINTS).map(|nth| f64::from(nth) / f64::from(POINTS));
            shares.map(move |share| Rect::around(route.curve.at(route.parameter(share)), width, height))
        });
        boxes.collect()
    }
}

/// The label's width and height on one line, and on two.
fn label_sizes(text: &str) -> [(f64, f64); 2] {
    const TWO_LINES_SHARE: f64 = 0.65;
    let two_lines = INVITATION_FONT.wrapped(text, TWO_LINES_SHARE * INVITATION_FONT.width(text));
    [vec![text.to_owned()], two_lines].map(|lines| {
        let widths = lines.iter().map(|line| INVITATION_FONT.width_in_any_font(line));
        (
            widths.fold(0.0, f64::max) + 2.0 * PADDING_X,
            lines.len() as f64 * LINE_HEIGHT + 2.0 * PADDING_Y,
        )
    })
}

/// The places at a distance below, above and beside a point: first the centered ones, then those shifted to one side.
fn places_around(center: Point, distance: f64, (width, height): (f64, f64)) -> impl Iterator<Item = InvitationPlace> {
    let sides = [(0.0, 1.0), (0.0, -1.0), (1.0, 0.0), (-1.0, 0.0)].map(|(x, y)| Point::new(x, y));
    [0.0, 0.5, -0.5, 1.0, -1.0].into_iter().flat_map(move |shift| {
        sides.map(|outward| {
            let (depth, length) = if outward.x == 0.0 {
                (height, width)
            } else {
                (width, height)
            };
            let tip = center + outward * distance;
            let sideways = outward.right() * (shift * (length / 2.0 - CORNER).max(0.0));
            let area = Rect::around(tip + outward * (depth / 2.0) + sideways, width, height);
            InvitationPlace { area, tip }
        })
    })
}

fn covers_cut(spot: Rect, Barriers { walls, on_links }: &Barriers) -> bool {
    const WALL_POINTS: u32 = 48;
    let along_walls = walls
        .iter()
        .flat_map(|wall| (0..=WALL_POINTS).map(|nth| wall.at(f64::from(nth) / f64::from(WALL_POINTS))));
    let mut points = along_walls.chain(on_links.iter().map(|barrier| barrier.at));
    points.any(|point| spot.distance(point) == 0.0)
}
