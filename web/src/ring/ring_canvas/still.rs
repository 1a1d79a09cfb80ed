//! Renders the canvas's content as SVG shapes, so that a saved picture is sharp at any size. Messages use the classes
//! in `glyph.css`, which colours them.

use std::f64::consts::TAU;

use raft_playground::layout::{Point, Ring, tenths, timer_left};
use raft_playground::model::{MessageKind, MessageView, ServerView};
use web_sys::Element;

use super::{CanvasMoment, RingCanvas, timer_stroke};
use crate::ring::canvas_style::{CanvasStyle, Colour};
use crate::ring::glyph::{self, POINTER, SIGN_Y};
use crate::ring::server;
use crate::ui::numbers::digits;

impl RingCanvas {
    pub(crate) fn still(&self) -> Option<Element> {
        let (CanvasMoment { scene, ring, .. }, style) = (&self.shown, self.style.as_ref()?);
        let all = web_sys::window()?.document()?.create_element_ns(Some(SVG), "g").ok()?;
        for server in scene.servers.iter() {
            timer(&all, server, &self.shown, style);
        }
        for message in scene.in_flight() {
            self::message(&all, message, ring, self.shown.now_us, style);
        }
        let writing = scene.servers.iter().filter(|server| server.writing);
        for server in writing.filter(|server| server::shows_disk_writes(server)) {
            let transform = transform_to(server::disk_badge(server.id, ring), style.shapes);
            let badge = add(&all, "g", &[("transform", &transform)])?;
            add(&badge, "circle", &[("r", "9"), ("fill", style.colour(Colour::Stage))]);
            let stroke = ("stroke", style.colour(Colour::Muted));
            let attributes = [("d", server::DISK), ("fill", "none"), stroke, ("stroke-width", "1.5")];
            add(&badge, "path", &attributes);
        }
        Some(all)
    }
}

const SVG: &str = "http://www.w3.org/2000/svg";

fn timer(to: &Element, server: &ServerView, shown: &CanvasMoment, style: &CanvasStyle) -> Option<Element> {
    let timer = server.timer.as_ref()?;
    let (width, colour) = timer_stroke(server, timer.kind);
    let radius = server::timer_radius(server, &shown.ring);
    let dashes = format!("{} 1000", tenths(timer_left(timer, shown.now_us) * TAU * radius));
    // An SVG circle starts at 3 o'clock, but a timer starts at 12.
    let transform = transform_to(shown.ring.center(server.id), 1.0) + " rotate(-90)";
    add(
        to,
        "circle",
        &[
            ("transform", &transform),
            ("r", &digits(radius)),
            ("fill", "none"),
            ("stroke", style.colour(colour)),
            ("stroke-width", &digits(width)),
            ("stroke-dasharray", &dashes),
        ],
    )
}

fn message(to: &Element, message: &MessageView, ring: &Ring, now_us: u64, style: &CanvasStyle) -> Option<()> {
    let (pose, glyph) = (ring.message(message, now_us), glyph::glyph(message.kind));
    let (transform, opacity) = (transform_to(pose.at, style.shapes), digits(pose.opacity));
    let attributes = [("class", glyph.class), ("transform", &transform), ("opacity", &opacity)];
    let shape = add(to, "g", &attributes)?;
    if let Some(corners) = glyph.pointer {
        let heading = 180.0 * ring.bearing(message.from, message.to) as f64 / ring.centers.len() as f64;
        let outline = glyph::rotated(corners, heading);
        add(&shape, "path", &[("class", POINTER), ("d", &outline)]);
    }
    for &(class, outline) in glyph.strokes {
        add(&shape, "path", &[("class", class), ("d", outline)]);
    }
    let (class, text) = glyph.sign?;
    let sign = add(&shape, "text", &[("class", class), ("y", &digits(SIGN_Y))])?;
    match message.kind {
        MessageKind::Entries(entries) => sign.set_text_content(Some(&entries.to_string())),
        _ => sign.set_text_content(Some(text)),
    }
    Some(())
}

fn transform_to(to: Point, scale: f64) -> String {
    format!("translate({} {}) scale({})", tenths(to.x), tenths(to.y), digits(scale))
}

fn add(to: &Element, name: &str, attributes: &[(&str, &str)]) -> Option<Element> {
    let shape = to.owner_document()?.create_element_ns(Some(SVG), name).ok()?;
    for (name, value) in attributes {
        shape.set_attribute(name, value).ok()?;
    }
    to.append_child(&shape).ok()?;
    Some(shape)
}
