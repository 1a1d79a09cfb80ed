//! The SVG writer. It turns shapes into elements, which the page renders, and elements into the text of an image file.
//!
//! An [`Element`] is a plain XML tree. Image files are also read by converters that support less of SVG than browsers
//! do. [`Colors::Variable`] only works in a browser, so any other choice also turns on the workarounds for converters.

use std::collections::BTreeSet;
use std::fmt::{self, Display};

use super::shape::{self, Label, Shape};
use crate::layout::{Font, Point, tenths};
use crate::palette::{PANEL, STAGE, Shade, Theme, shades};

pub const NAMESPACE: &str = "http://www.w3.org/2000/svg";
/// How much wider than its reserved width a label can be without touching its neighbors, counting both sides.
const OVERHANG_MAX: f64 = 4.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    pub name: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub text: String,
    pub children: Vec<Element>,
}

/// How colors are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colors {
    /// As numbers, which every program understands.
    Fixed(Theme),
    /// Like `Fixed`, but the ring's background has the panel's color, as in an embedded figure.
    Flat(Theme),
    /// As CSS custom properties, which follow the reader's theme.
    Variable,
}

impl Colors {
    /// Whether the output may be read by a converter, and so needs the workarounds.
    fn is_for_file(self) -> bool {
        self != Colors::Variable
    }

    /// The value of a `fill` or `stroke` attribute.
    pub(super) fn of(self, shade: Shade) -> String {
        match self {
            Colors::Flat(theme) if shade == STAGE => PANEL.of(theme).to_string(),
            Colors::Fixed(theme) | Colors::Flat(theme) => shade.of(theme).to_string(),
            Colors::Variable => format!("var(--{})", shade.name),
        }
    }
}

impl Element {
    pub fn new(name: &'static str) -> Element {
        Element {
            name,
            attributes: Vec::new(),
            text: String::new(),
            children: Vec::new(),
        }
    }

    pub(super) fn with(mut self, name: &'static str, value: impl Display) -> Element {
        self.attributes.push((name, value.to_string()));
        self
    }

    pub(super) fn with_some(self, name: &'static str, value: Option<impl Display>) -> Element {
        match value {
            Some(value) => self.with(name, value),
            None => self,
        }
    }

    pub(super) fn with_text(self, text: String) -> Element {
        Element { text, ..self }
    }

    #[must_use]
    pub fn containing(mut self, children: impl IntoIterator<Item = Element>) -> Element {
        self.children.extend(children);
        self
    }

    /// A group whose origin is at a point.
    pub(super) fn group_at(origin: Point) -> Element {
        Element::new("g").with_some("transform", (origin != Point::ORIGIN).then(|| translate(origin)))
    }

    pub fn of(shape: &Shape, colors: Colors) -> Element {
        match shape {
            Shape::Path { d, fill, pen, opacity } => {
                let path = Element::new("path")
                    .with("d", d)
                    .with("fill", fill.map_or_else(|| "none".to_owned(), |fill| colors.of(fill)))
                    .with_some("opacity", opacity_attribute(*opacity));
                let Some(pen) = pen else { return path };
                let dashes = pen
                    .dashes()
                    .map(|[dash, gap]| format!("{} {}", tenths(dash), tenths(gap)));
                path.with("stroke", colors.of(pen.color))
                    .with("stroke-width", pen.width)
                    .with_some("stroke-dasharray", dashes)
            }
            Shape::Label(label @ Label { halo: Some(halo), .. }) if colors.is_for_file() => {
                label_on_backdrop(label, *halo, colors)
            }
            Shape::Label(label) => label_element(label, colors),
        }
    }

    /// A line of text whose left end is vertically centered on `start`. Each run is either in `font` or in a code font.
    pub(super) fn line_of_text(runs: Vec<(String, Font)>, start: Point, font: Font, fill: String) -> Element {
        let line = Element::new("text")
            .with("x", tenths(start.x))
            .with("y", tenths(start.y + Label::BASELINE_EMS * font.size()))
            .with("font-size", tenths(font.size()))
            .with("fill", fill)
            .with("text-anchor", "start");
        if runs.iter().all(|(_, font)| !font.is_code) {
            return line.with_text(runs.into_iter().map(|(text, _)| text).collect());
        }
        let span = |(text, font): (String, Font)| {
            Element::new("tspan")
                .with_some("font-family", font.is_code.then_some(crate::layout::CODE_FAMILY))
                .with_some("font-size", font.is_code.then(|| tenths(font.size())))
                .with_text(text)
        };
        // Otherwise some programs drop the spaces around code.
        line.with("xml:space", "preserve")
            .containing(runs.into_iter().map(span))
    }

    /// Adds a style sheet that turns a light image dark in a browser's dark mode. The attributes keep their light
    /// colors, because converters support neither media queries nor custom properties.
    #[must_use]
    pub fn following_theme(mut self) -> Element {
        let mut rules = BTreeSet::new();
        self.add_dark_rules(&mut rules);
        let rules: String = rules.into_iter().collect();
        self.containing([Element::new("style").with_text(format!("@media(prefers-color-scheme:dark){{{rules}}}"))])
    }

    /// Gives each light palette color in this tree a class, and collects the rules that make those classes dark. The
    /// rules cannot select by the color itself, because optimizers rewrite `#ffffff` as `#fff`.
    fn add_dark_rules(&mut self, rules: &mut BTreeSet<String>) {
        let mut classes = Vec::new();
        for (name, value) in &self.attributes {
            if ["fill", "stroke"].contains(name)
                && let Some(shade) = shades().find(|shade| shade.light.to_string() == *value)
            {
                let class = format!("{name}-{}", shade.name);
                // `:root` keeps the rule from applying to a page that inlines the image.
                rules.insert(format!("svg:root .{class}{{{name}:{}}}", shade.dark));
                classes.push(class);
            }
        }
        if !classes.is_empty() {
            self.attributes.push(("class", classes.join(" ")));
        }
        for child in &mut self.children {
            child.add_dark_rules(rules);
        }
    }
}

/// The attributes that every shape inherits. Set them on the element that contains all the shapes.
pub const INHERITED: [(&str, &str); 4] = [
    ("font-family", crate::layout::FONT_FAMILY),
    ("text-anchor", "middle"),
    ("stroke-linecap", "round"),
    ("stroke-linejoin", "round"),
];

/// The value of a `transform` attribute.
pub fn translate(to: Point) -> String {
    format!("translate({} {})", tenths(to.x), tenths(to.y))
}

/// Formats an opacity; `None` if it is the default.
pub(super) fn opacity_attribute(opacity: f64) -> Option<String> {
    // Anything higher would be written as 1.00.
    (opacity < 0.995).then(|| format!("{opacity:.2}"))
}

/// Replaces a label's *halo*, the outline that sets it off from its background, with a translucent rectangle. Only
/// browsers can be trusted to paint an outline behind the letters.
fn label_on_backdrop(label: &Label, halo: Shade, colors: Colors) -> Element {
    const CORNER_RADIUS: f64 = 4.0;
    const OPACITY: f64 = 0.8;

    let backdrop = Shape::filled(shape::rounded(label.bounds(), CORNER_RADIUS), halo).faded(OPACITY);
    let letters = Label {
        halo: None,
        ..label.clone()
    };
    Element::new("g").containing([Element::of(&backdrop, colors), label_element(&letters, colors)])
}

fn label_element(label: &Label, colors: Colors) -> Element {
    let mut text = Element::new("text")
        .with("x", tenths(label.center.x))
        .with("y", tenths(label.baseline()))
        .with_some("font-family", label.font.is_code.then_some(crate::layout::CODE_FAMILY))
        .with("font-size", tenths(label.font.size()))
        .with("font-weight", if label.font.is_bold { "700" } else { "400" })
        .with_some("font-style", label.font.is_italic.then_some("italic"))
        .with("fill", colors.of(label.color));

    // A single character keeps its natural width, and so does a text whose width is only an estimate.
    if label.font.knows(&label.text) && label.text.chars().count() > 1 {
        text = with_reserved_width(text, label, colors);
    }
    if let Some(halo) = label.halo {
        text = text
            .with("stroke", colors.of(halo))
            .with("stroke-width", tenths(Label::HALO_WIDTH))
            .with("paint-order", "stroke");
    }
    text.with_text(label.text.clone())
}

/// Fits a label's `text` element to the width that the layout has reserved, in case it is drawn in a fallback typeface.
fn with_reserved_width(mut text: Element, label: &Label, colors: Colors) -> Element {
    let mut length = label.width();
    if let Some(scale_x) = narrowing_scale(label, colors) {
        text = text
            .with("transform", narrowing_matrix(label, scale_x))
            .with("text-anchor", "start");
        // The matrix scales `textLength` too, so divide by the scale to end up at the reserved width.
        length /= scale_x;
    }
    text.with("textLength", tenths(length))
        .with("lengthAdjust", "spacingAndGlyphs")
}

/// The factor by which a file narrows a label that could overflow, because rsvg-convert ignores `textLength`. Programs
/// that support `textLength` stretch the label back to the reserved width.
fn narrowing_scale(label: &Label, colors: Colors) -> Option<f64> {
    let scale_x = (label.width() + OVERHANG_MAX) / label.font.width_in_any_font(&label.text);
    // The factor is rounded to two decimals, and narrowing by 1% or less is not worth a transform.
    (colors.is_for_file() && scale_x < 0.99).then(|| (scale_x * 100.0).round() / 100.0)
}

/// The transform for a narrowed label. Older versions of rsvg-convert misplace such a label if it is anchored at its
/// middle, so it is anchored at its start.
fn narrowing_matrix(label: &Label, scale_x: f64) -> String {
    // The matrix maps x to scale_x * x + shift, which must be the label's left edge.
    let shift = tenths(label.bounds().left - label.center.x * scale_x);
    format!("matrix({scale_x} 0 0 1 {shift} 0)")
}

/// Formats the element as XML.
impl Display for Element {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "<{}", self.name)?;
        for (name, value) in &self.attributes {
            write!(f, " {name}=\"{}\"", Escaped(value))?;
        }
        if self.text.is_empty() && self.children.is_empty() {
            return f.write_str("/>");
        }
        write!(f, ">{}", Escaped(&self.text))?;
        for child in &self.children {
            child.fmt(f)?;
        }
        write!(f, "</{}>", self.name)
    }
}

struct Escaped<'a>(&'a str);

impl Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.chars().try_for_each(|letter| match letter {
            '<' => f.write_str("&lt;"),
            '>' => f.write_str("&gt;"),
            '&' => f.write_str("&amp;"),
            '"' => f.write_str("&quot;"),
            // XML cannot represent these at all.
            '\0'..='\x08' | '\x0b' | '\x0c' | '\x0e'..='\x1f' | '\u{fffe}' | '\u{ffff}' => f.write_str("\u{fffd}"),
            letter => write!(f, "{letter}"),
        })
    }
}
