//! Highlights the servers, clients and entries that an author or a caption points at. A highlight is a soft background
//! with a yellow edge, which nothing else in the picture uses.

use playground_model::{Highlight, Layer, Scene, Target};

use super::shape::{self, Pen, Shape};
use super::{Mark, Picture};
use crate::layout::Rect;
use crate::palette::{SPOT, SPOT_EDGE};

const EDGE: Pen = Pen::new(SPOT_EDGE, 1.6);
/// How far a highlight extends beyond an entry or a client.
const MARGIN: f64 = 2.6;
/// How far it extends beyond a server's timer.
const SERVER_MARGIN: f64 = 4.0;

impl Picture {
    /// Everything that the author, the current caption and the close-up point at.
    pub fn pointed_at(&self, scene: &Scene) -> Highlight {
        let mut by_caption = scene.pointed_at();
        if let Some(comparison) = self.layers.close_up_in(scene) {
            // A close-up takes over a line's focus, but leaves a stop's `look at`.
            if scene.focus().is_some() {
                by_caption.clear();
            }
            by_caption.extend(comparison.targets());
        }
        // The red ring around a server that broke a guarantee is emphasis enough.
        for server in scene
            .servers
            .iter()
            .filter(|server| server.violates_property && self.layers.has(Layer::Details))
        {
            by_caption.retain(|&target| target != Target::Server(server.id));
        }
        // A line can announce a client's first request, but not a client that never appears.
        let is_drawn = |id| {
            let is_announced =
                scene.focus().is_some() && self.ring.spec.client_servers.iter().any(|&(client, _)| client == id);
            is_announced || scene.activity.clients.iter().any(|client| client.id == id)
        };
        self.highlight
            .targets()
            .chain(by_caption)
            .filter(|&target| !matches!(target, Target::Client(id) if !is_drawn(id)))
            .collect()
    }

    /// The backgrounds of the highlighted servers and clients.
    pub fn highlights(&self, highlight: &Highlight) -> Vec<Shape> {
        let outline = |target| match target {
            Target::Server(server) => {
                let seat = self.ring.seats.get(usize::try_from(server).ok()?.checked_sub(1)?)?;
                Some(shape::circle(seat.center, self.ring.reach + SERVER_MARGIN))
            }
            Target::Client(client) => Some(shape::rounded(self.ring.client(client)?.grown(MARGIN), 10.0)),
            Target::Index(_) | Target::Entry { .. } => None,
        };
        let background = |outline| Shape::path(outline, Some(SPOT), Some(EDGE));
        highlight.targets().filter_map(outline).map(background).collect()
    }
}

/// The background of a highlighted entry, column or name.
pub(super) fn spot(area: Rect) -> Mark {
    Mark::plate(area.grown(MARGIN), 6.0, Some(SPOT), Some(EDGE))
}
