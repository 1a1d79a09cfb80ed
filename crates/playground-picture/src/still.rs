//! A moment as one SVG image: for `toSVG()`, printing, saved images and the tutorial's stills.
//!
//! A [`Still`] holds the settings. For each scene, it lays out a new [`Picture`], stacks the picture's shapes and marks
//! in the same order as the page, and adds the table of logs if its [`Arrangement`] has one.
//!
//! The *ring* is the drawing of the servers in a circle. *Marks* are its moving parts, such as messages and timers.
//!
//! `toSVG()` and the printed full page are portrait, because they appear in a column of text. Only images for slides
//! are landscape.

use std::rc::Rc;

use playground_model::{Focus, Highlight, Layer, Layers, PartSet, Role, Scene, ServerView, Staging, Subtitle};
use playground_text::{Locale, Text, ring as words};

use super::shape::Shape;
use super::svg::{self, Colors, Element};
use super::{Clock, Mark, Picture, table};
use crate::layout::{Point, Rect, tenths};
use crate::palette::{PANEL, STAGE, Shade, Theme, custom_properties};

/// The free pixels around the ring in a frame of an animation, which has no page around it.
const FRAME_MARGIN: f64 = 10.0;

/// What a still shows, and where.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    RingOnly,
    LogsOnly,
    LogsBelow,
    /// The logs are beside the ring, in the proportions of a slide.
    Slide,
}

impl Arrangement {
    /// The arrangement that resembles an embedded playground with these parts. A still has no sequence diagram, so it
    /// shows the ring instead, unless it can show the logs.
    pub fn of(show: PartSet) -> Arrangement {
        if show.has(PartSet::RING) && show.has(PartSet::LOGS) {
            Arrangement::LogsBelow
        } else if show.has(PartSet::LOGS) {
            Arrangement::LogsOnly
        } else if show.has(PartSet::RING) || show.has(PartSet::SEQUENCE) {
            Arrangement::RingOnly
        } else {
            Arrangement::LogsOnly
        }
    }
}

#[derive(Clone, Debug)]
pub struct Still {
    /// The width and height of the ring's area, in pixels.
    pub size: (f64, f64),
    pub arrangement: Arrangement,
    pub colors: Colors,
    pub layers: Layers,
    pub highlight: Highlight,
    pub locale: Locale,
    /// Whether it is one frame of an animation.
    pub is_frame: bool,
    /// The picture that a clip's frames share; see [`Still::picture_for`].
    pub clip_picture: Option<Picture>,
    /// The layers of the live figure that will replace the still. They decide the layout, so that nothing moves then.
    pub live_layers: Option<Layers>,
}

impl Still {
    /// A size at which the ring shows all its details.
    pub const SIZE: (f64, f64) = (680.0, 630.0);

    /// Draws a scene as if it were paused, leaving out whatever `layers` hides. Nothing in it recedes.
    pub fn draw(&self, scene: &Rc<Scene>, now_us: u64) -> Element {
        let on_paper = |subtitle: &Subtitle| Subtitle {
            focus: subtitle.focus.as_ref().map(Focus::on_paper),
            ..subtitle.clone()
        };
        let paused = Rc::new(Scene {
            playing: false,
            subtitle: scene.subtitle.as_ref().map(on_paper),
            staging: Staging {
                past_focus: None,
                ..scene.staging.clone()
            },
            ..(**scene).clone()
        });
        let (content, frame, scale) = self.content(&paused, &[], now_us);
        svg_root(frame, scale, self.colors, self.locale).containing(content)
    }

    /// A picture whose trays are just wide enough for all of these scenes. `checkpoint` is told how many have been
    /// seen. Returns `None` if it returns false, or if there are no scenes.
    pub async fn picture_for(
        &self,
        scenes: impl Iterator<Item = Rc<Scene>>,
        mut checkpoint: impl AsyncFnMut(usize) -> bool,
    ) -> Option<Picture> {
        let mut scenes = scenes.map(|scene| self.layers.ring_of(&scene)).peekable();
        let mut picture = self.picture(scenes.peek()?);
        let mut width = 0.0;
        for (seen, scene) in scenes.enumerate() {
            if !checkpoint(seen).await {
                return None;
            }
            picture = picture.updated(&scene, self.ring_size(), self.layers, self.locale);
            width = picture.tray_width_needed(&scene).max(width);
            if width >= picture.ring.card_width {
                return Some(picture);
            }
        }
        picture.tray_width = Some(width);
        Some(picture)
    }

    pub(super) fn picture(&self, scene: &Scene) -> Picture {
        let size = self.ring_size();
        let mut picture = match (&self.clip_picture, self.live_layers) {
            (Some(shared), _) => shared.updated(scene, size, self.layers, self.locale),
            (None, Some(live)) => Picture::new(scene, size, live, self.locale).reduced_to(self.layers, scene),
            (None, None) => Picture::new(scene, size, self.layers, self.locale),
        };
        picture.highlight = self.highlight.clone();
        picture.with_quiet_leaders(scene)
    }

    fn margin(&self) -> f64 {
        if self.is_frame { FRAME_MARGIN } else { 0.0 }
    }

    fn ring_size(&self) -> (f64, f64) {
        let (width, height) = self.size;
        (width - 2.0 * self.margin(), height - 2.0 * self.margin())
    }

    /// The elements of the image, the area that they fill, and its scale in pixels per unit. `peers` are the scenes of
    /// the stills that this one lines up with, after [`Layers::ring_of`].
    pub(super) fn content(&self, scene: &Rc<Scene>, peers: &[Rc<Scene>], now_us: u64) -> (Vec<Element>, Rect, f64) {
        let scene = &self.layers.ring_of(scene);
        let mut picture = self.picture(scene);
        if !self.is_frame {
            picture.reduce_key_to_stop(scene, Clock::at(now_us));
        }
        let colors = self.colors;
        let margin = self.margin() / picture.ring.scale;
        let origin = Point::new(margin, margin);
        let ring_area = picture.ring.frame.grown(margin).moved(origin);
        let Areas { frame, stage, table } = self.arrange(ring_area, table::height(scene.table_rows()));
        let is_table_alone = self.arrangement == Arrangement::LogsOnly;

        let table_element = table.map(|place| {
            let marks = picture.table(scene, peers, place.width, is_table_alone);
            Element::group_at(Point::new(place.left, place.top))
                .containing(marks.iter().map(|mark| mark_element(mark, colors)))
        });

        // Stack the elements from back to front. An SVG's title is its alternative text, and is not drawn.
        let title = Element::new("title").with_text(picture.summary(&scene.servers).text(picture.locale));
        let mut content = vec![title, background(frame, PANEL, colors)];
        if !is_table_alone {
            content.extend([
                background(stage, STAGE, colors),
                Element::group_at(origin).containing(picture.draw_ring(scene, now_us, colors)),
            ]);
        }
        content.extend(table_element);

        // A table on its own is laid out in pixels. With a ring, it uses the ring's units.
        let scale = if is_table_alone { 1.0 } else { picture.ring.scale };
        (content, frame, scale)
    }

    fn arrange(&self, ring: Rect, table_height: f64) -> Areas {
        match self.arrangement {
            Arrangement::RingOnly => Areas {
                frame: ring,
                stage: ring,
                table: None,
            },
            Arrangement::LogsOnly => {
                let table = Rect::new(0.0, 0.0, self.size.0, table_height);
                Areas {
                    frame: table,
                    stage: ring,
                    table: Some(table),
                }
            }
            Arrangement::LogsBelow => {
                let table = Rect::new(0.0, ring.height, ring.width, table_height);
                let height = table.bottom();
                Areas {
                    frame: Rect { height, ..ring },
                    stage: ring,
                    table: Some(table),
                }
            }
            Arrangement::Slide => {
                let height = ring.height.max(table_height);
                let width = height * 16.0 / 9.0;
                let table_top = (height - table_height) / 2.0;
                Areas {
                    frame: Rect::new(0.0, 0.0, width, height),
                    stage: Rect { height, ..ring },
                    table: Some(Rect::new(ring.width, table_top, width - ring.width, table_height)),
                }
            }
        }
    }
}

/// Where the parts of a still are.
struct Areas {
    /// The whole image.
    frame: Rect,
    /// The ring's background, if the ring is drawn.
    stage: Rect,
    table: Option<Rect>,
}

impl Picture {
    /// Tells screen readers how many servers there are and which one leads.
    pub fn summary(&self, servers: &[ServerView]) -> Text {
        let leaders = servers.iter().filter(|server| server.role == Role::Leader);
        let leaders: Vec<Text> = leaders.map(|leader| leader.name.clone()).collect();
        let count = servers.len() as u64;
        if !self.layers.has(Layer::Leader) {
            return words::ring(count);
        }
        match &*leaders {
            [] => words::ring_without_leader(count),
            [leader] => words::ring_with_leader(count, leader.clone()),
            _ => words::ring_with_leaders(count, leaders),
        }
    }

    /// Draws the whole ring from back to front, in the same order as the page.
    fn draw_ring(&self, scene: &Scene, now_us: u64, colors: Colors) -> Vec<Element> {
        let behind = self.shapes_behind_servers(scene);
        let above = self.titles_and_zone_names(scene);

        // Each server is drawn in two parts, so that the marks pass over its body but under its face.
        let mut elements = vec![shape_group(Point::ORIGIN, &behind, colors)];
        for server in &scene.servers[..] {
            elements.push(shape_group(self.ring.center(server.id), &self.server(server), colors));
        }
        let marks = self.marks(scene, Clock::at(now_us));
        elements.extend(marks.iter().map(|mark| mark_element(mark, colors)));
        for server in &scene.servers[..] {
            let face = self.server_face(server);
            elements.push(shape_group(self.ring.center(server.id), &face, colors));
        }
        elements.push(shape_group(Point::ORIGIN, &above, colors));
        elements
    }

    fn shapes_behind_servers(&self, scene: &Scene) -> Vec<Shape> {
        let links = if self.layers.has(Layer::Links) {
            &scene.links[..]
        } else {
            &[]
        };

        let mut shapes = self.bands(&scene.zones, &scene.servers);
        shapes.extend(self.highlights(&self.pointed_at(scene)));
        shapes.extend(self.empty_seats());
        shapes.extend(links.iter().map(|link| self.link(link)).chain(self.barriers(links)));
        shapes
    }

    fn titles_and_zone_names(&self, scene: &Scene) -> Vec<Shape> {
        let mut shapes: Vec<Shape> = scene.servers.iter().flat_map(|server| self.title(server)).collect();
        for (nth, zone) in scene.zones.iter().enumerate() {
            shapes.extend(self.zone_name(nth, zone));
        }
        shapes
    }
}

/// Groups shapes whose coordinates are relative to `origin`.
fn shape_group(origin: Point, shapes: &[Shape], colors: Colors) -> Element {
    Element::group_at(origin).containing(shapes.iter().map(|shape| Element::of(shape, colors)))
}

/// The root of an image. `scale` is in pixels per unit.
pub(super) fn svg_root(frame: Rect, scale: f64, colors: Colors, locale: Locale) -> Element {
    let mut root = Element::new("svg")
        .with("xmlns", svg::NAMESPACE)
        .with(
            "viewBox",
            format!("0 0 {} {}", tenths(frame.width), tenths(frame.height)),
        )
        .with("width", tenths((frame.width * scale).round()))
        .with("height", tenths((frame.height * scale).round()))
        .with("lang", locale.lang.tag())
        .with("direction", "ltr")
        .with("role", "img");
    for (name, value) in svg::INHERITED {
        root = root.with(name, value);
    }
    if colors == Colors::Variable {
        root = root.containing([theme_style()]);
    }
    root
}

/// Defines the colors as CSS variables that follow the reader's light or dark theme.
fn theme_style() -> Element {
    let [light, dark] = [Theme::Light, Theme::Dark].map(custom_properties);
    let css = format!("svg{{{light}}}@media(prefers-color-scheme:dark){{svg{{{dark}}}}}");
    Element::new("style").with_text(css)
}

/// A background of the area's size. It always begins at the origin.
pub(super) fn background(area: Rect, color: Shade, colors: Colors) -> Element {
    let rect = Element::new("rect")
        .with("width", tenths(area.width))
        .with("height", tenths(area.height));
    rect.with("fill", colors.of(color))
}

pub(super) fn mark_element(mark: &Mark, colors: Colors) -> Element {
    let (shapes, origin, opacity) = mark.shapes();
    let mut elements = shapes.iter().map(|shape| Element::of(shape, colors));
    match mark {
        // A stamp is a small picture whose shapes are moved and faded together.
        Mark::Stamp { message, .. } => Element::group_at(origin)
            .with_some("opacity", svg::opacity_attribute(opacity))
            .with_some("data-message", *message)
            .containing(elements),
        // Any other mark is one shape that already has its position and opacity.
        _ => elements.next().unwrap_or_else(|| Element::new("g")),
    }
}
