//! The page's colors in both themes. `web` generates its style sheet from them.
//!
//! Consecutive terms have very different hues, and the page also shows each term's number. Gray and red are left out
//! because they mean "crashed", and green because it means success. The tests check the contrast of every text on every
//! background.

use std::fmt::{self, Write as _};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rgb(pub u8, pub u8, pub u8);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Light,
    Dark,
}

/// A color in both themes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Shade {
    /// The name of the CSS custom property, without the leading dashes.
    pub name: &'static str,
    pub light: Rgb,
    pub dark: Rgb,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TermColor {
    /// Used for outlines, lanes and text on a panel, and as the background of leaders and committed entries.
    pub line: Shade,
    /// The background of other entries and servers.
    pub fill: Shade,
}

/// The number of hues for terms. Terms 1 to 8 use them as they are, and terms 9 to 16 in a darker, *strong* variant.
pub const TERM_COLORS: usize = 8;

const fn shade(name: &'static str, light: u32, dark: u32) -> Shade {
    Shade {
        name,
        light: rgb(light),
        dark: rgb(dark),
    }
}

const fn rgb(hex: u32) -> Rgb {
    Rgb((hex >> 16) as u8, (hex >> 8) as u8, hex as u8)
}

const fn term(line: Shade, fill: Shade) -> TermColor {
    TermColor { line, fill }
}

/// The darker variant of a color. Its fill stays lighter than its line, because a solid entry means "committed".
const fn strong([line_name, fill_name]: [&'static str; 2], TermColor { line, fill }: TermColor) -> TermColor {
    TermColor {
        line: Shade {
            name: line_name,
            light: mix(line.light, INK.light, 50),
            // The dark theme's line is darkened, because a brighter one would look white.
            dark: mix(line.dark, PANEL.dark, 20),
        },
        fill: Shade {
            name: fill_name,
            light: mix(fill.light, line.light, 30),
            dark: mix(fill.dark, PANEL.dark, 60),
        },
    }
}

/// Mixes `percent` percent of `other` into a color.
const fn mix(color: Rgb, other: Rgb, percent: u16) -> Rgb {
    const fn channel(one: u8, other: u8, percent: u16) -> u8 {
        ((one as u16 * (100 - percent) + other as u16 * percent) / 100) as u8
    }
    Rgb(
        channel(color.0, other.0, percent),
        channel(color.1, other.1, percent),
        channel(color.2, other.2, percent),
    )
}

pub const INK: Shade = shade("ink", 0x1a1d24, 0xeceff3);
/// Less important text.
pub const MUTED: Shade = shade("muted", 0x565d69, 0xb0b8c2);
pub const LINK: Shade = shade("link", 0x0f5aa8, 0x85b8f2);
/// Success.
pub const GOOD: Shade = shade("good", 0x0b7a3e, 0x66cd92);
/// Errors and violations.
pub const BAD: Shade = shade("bad", 0xb0201a, 0xff8a7a);
/// The background of the page.
pub const PAPER: Shade = shade("paper", 0xfaf9f6, 0x121419);
/// The background of a panel.
pub const PANEL: Shade = shade("panel", 0xffffff, 0x1b1e24);
/// The background of the ring.
pub const STAGE: Shade = shade("stage", 0xf4f3ee, 0x171a1f);
/// The outline of panels and buttons.
pub const EDGE: Shade = shade("edge", 0xe1e0da, 0x30343c);
/// Lines that must be visible, with a contrast of 3:1. The ring draws idle links more faintly.
pub const WIRE: Shade = shade("wire", 0x8b8a84, 0x656b76);
/// Slider tracks and empty lanes.
pub const FAINT: Shade = shade("faint", 0xdfded8, 0x32363e);

/// The background of what an author or a caption points at, like a highlighter pen.
pub const SPOT: Shade = shade("spot", 0xfcec9a, 0x474e5c);
/// The edge of a highlight. A dark yellow would be olive, so in the dark theme only the edge is yellow. It also stands
/// out in forced-colors mode, which removes backgrounds.
pub const SPOT_EDGE: Shade = shade("spot-edge", 0xf5cd2f, 0xffd84d);

/// The colors of term 0, before a server has seen an election.
pub const NO_TERM: TermColor = term(
    shade("term-none-line", 0x6b7280, 0x9aa3af),
    shade("term-none-fill", 0xeeeeec, 0x2a2e35),
);

/// The colors of terms 1 to 8.
pub const TERMS: [TermColor; TERM_COLORS] = [
    term(
        shade("term-1-line", 0x1f6fb0, 0x74b4ee),
        shade("term-1-fill", 0xc6defa, 0x254360),
    ),
    term(
        shade("term-2-line", 0x946200, 0xe6b04a),
        shade("term-2-fill", 0xfed9a0, 0x543e10),
    ),
    term(
        shade("term-3-line", 0x8c4792, 0xd39ada),
        shade("term-3-fill", 0xeccdf7, 0x4e3050),
    ),
    term(
        shade("term-4-line", 0x00708a, 0x4cc9e0),
        shade("term-4-fill", 0xaeefe8, 0x134450),
    ),
    term(
        shade("term-5-line", 0xb02a80, 0xf78ed2),
        shade("term-5-fill", 0xffcfdb, 0x5c2548),
    ),
    term(
        shade("term-6-line", 0x625610, 0xdcc48e),
        shade("term-6-fill", 0xe0dfae, 0x473c24),
    ),
    term(
        shade("term-7-line", 0x5548c8, 0xaaa2f8),
        shade("term-7-fill", 0xeceaff, 0x38346e),
    ),
    term(
        shade("term-8-line", 0x24407f, 0xb4cbff),
        shade("term-8-fill", 0xd0d7e4, 0x2c3a5c),
    ),
];

/// The colors of terms 9 to 16.
pub const STRONG_TERMS: [TermColor; TERM_COLORS] = [
    strong(["term-1-strong", "term-1-strong-fill"], TERMS[0]),
    strong(["term-2-strong", "term-2-strong-fill"], TERMS[1]),
    strong(["term-3-strong", "term-3-strong-fill"], TERMS[2]),
    strong(["term-4-strong", "term-4-strong-fill"], TERMS[3]),
    strong(["term-5-strong", "term-5-strong-fill"], TERMS[4]),
    strong(["term-6-strong", "term-6-strong-fill"], TERMS[5]),
    strong(["term-7-strong", "term-7-strong-fill"], TERMS[6]),
    strong(["term-8-strong", "term-8-strong-fill"], TERMS[7]),
];

/// A term's colors. They repeat every 16 terms, so term 17 looks like term 1.
pub fn term_color(term: u64) -> TermColor {
    if term == 0 {
        return NO_TERM;
    }
    let nth = ((term - 1) % (2 * TERM_COLORS as u64)) as usize;
    if nth < TERM_COLORS {
        TERMS[nth]
    } else {
        STRONG_TERMS[nth - TERM_COLORS]
    }
}

/// The CSS class that sets `--term-line` and `--term-fill` to a term's colors.
pub fn term_class(term: u64) -> &'static str {
    const CLASSES: [&str; 2 * TERM_COLORS] = [
        "term-1", "term-2", "term-3", "term-4", "term-5", "term-6", "term-7", "term-8", "term-9", "term-10", "term-11",
        "term-12", "term-13", "term-14", "term-15", "term-16",
    ];
    match term {
        0 => "term-none",
        _ => CLASSES[((term - 1) % CLASSES.len() as u64) as usize],
    }
}

/// Declares every color as a custom property, for use inside a CSS rule.
pub fn custom_properties(theme: Theme) -> String {
    let mut css = String::new();
    for shade in shades() {
        let _ = write!(css, "--{}:{};", shade.name, shade.of(theme));
    }
    css
}

/// The CSS rules for all classes of [`term_class`].
pub fn term_rules() -> String {
    let mut css = String::new();
    let colors = std::iter::once(&NO_TERM).chain(&TERMS).chain(&STRONG_TERMS);
    for (class, TermColor { line, fill }) in (0..).map(term_class).zip(colors) {
        let (line, fill) = (line.name, fill.name);
        let _ = write!(css, ".{class}{{--term-line:var(--{line});--term-fill:var(--{fill})}}");
    }
    css
}

impl fmt::Display for Rgb {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{:02x}{:02x}{:02x}", self.0, self.1, self.2)
    }
}

impl Shade {
    pub fn of(self, theme: Theme) -> Rgb {
        match theme {
            Theme::Light => self.light,
            Theme::Dark => self.dark,
        }
    }
}

/// Every color, in a fixed order.
pub fn shades() -> impl Iterator<Item = Shade> {
    let general = [
        INK, MUTED, LINK, GOOD, BAD, PAPER, PANEL, STAGE, EDGE, WIRE, FAINT, SPOT, SPOT_EDGE,
    ];
    let terms = std::iter::once(NO_TERM).chain(TERMS).chain(STRONG_TERMS);
    general
        .into_iter()
        .chain(terms.flat_map(|color| [color.line, color.fill]))
}

/// The declarations that replace every color with a system color in forced-colors mode.
pub fn forced_properties() -> String {
    let declaration = |shade: Shade| format!("--{}:{};", shade.name, system_color(shade));
    shades().map(declaration).collect()
}

fn system_color(shade: Shade) -> &'static str {
    let is_background = [PAPER, PANEL, STAGE, FAINT, SPOT].contains(&shade) || shade.name.ends_with("-fill");
    if [LINK, SPOT_EDGE].contains(&shade) {
        "Highlight"
    } else if is_background {
        "Canvas"
    } else {
        "CanvasText"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The least contrast that WCAG 2 allows at level AA, for text and for graphics.
    const TEXT_CONTRAST: f64 = 4.5;
    const LINE_CONTRAST: f64 = 3.0;
    /// The gray of term 0 is held to a lower standard than other text.
    const NO_TERM_CONTRAST: f64 = 3.5;
    /// The least contrast between a color and its strong variant.
    const STRENGTH_CONTRAST: f64 = 1.25;
    const THEMES: [Theme; 2] = [Theme::Light, Theme::Dark];

    /// `Element::following_theme` finds a shade by its light color.
    #[test]
    fn a_light_color_has_one_dark_color() {
        for shade in shades() {
            let mut same = shades().filter(|other| other.light == shade.light);
            assert!(same.all(|other| other.dark == shade.dark), "{}", shade.name);
        }
    }

    /// The WCAG 2 contrast ratio: 1 for equal colors and 21 for black on white.
    fn contrast(a: Rgb, b: Rgb) -> f64 {
        let channel = |value: u8| {
            let value = f64::from(value) / 255.0;
            if value <= 0.040_45 {
                value / 12.92
            } else {
                ((value + 0.055) / 1.055).powf(2.4)
            }
        };
        let luminance = |Rgb(r, g, b): Rgb| 0.2126 * channel(r) + 0.7152 * channel(g) + 0.0722 * channel(b);
        let (a, b) = (luminance(a), luminance(b));
        (a.max(b) + 0.05) / (a.min(b) + 0.05)
    }

    fn assert_contrast(text: Shade, background: Shade, at_least: f64) {
        for theme in THEMES {
            let found = contrast(text.of(theme), background.of(theme));
            assert!(
                found >= at_least,
                "{} on {} in {theme:?}: {found:.2}",
                text.name,
                background.name
            );
        }
    }

    #[test]
    fn contrast_matches_wcag() {
        assert!((contrast(rgb(0), rgb(0x00ff_ffff)) - 21.0).abs() < 0.001);
        assert!((contrast(rgb(0x0077_7777), rgb(0x00ff_ffff)) - 4.478).abs() < 0.001);
    }

    #[test]
    fn links_can_be_seen() {
        assert_contrast(WIRE, STAGE, LINE_CONTRAST);
    }

    #[test]
    fn text_is_readable_on_page_backgrounds() {
        for background in [PAPER, PANEL, STAGE] {
            for text in [INK, MUTED, LINK, GOOD, BAD] {
                assert_contrast(text, background, TEXT_CONTRAST);
            }
            for color in TERMS.into_iter().chain(STRONG_TERMS).chain([NO_TERM]) {
                let at_least = if color == NO_TERM {
                    NO_TERM_CONTRAST
                } else {
                    TEXT_CONTRAST
                };
                assert_contrast(color.line, background, at_least);
            }
        }
    }

    #[test]
    fn text_and_outlines_stand_out_from_normal_fills() {
        for color in TERMS.into_iter().chain([NO_TERM]) {
            assert_contrast(INK, color.fill, TEXT_CONTRAST);
            assert_contrast(MUTED, color.fill, TEXT_CONTRAST);
            assert_contrast(color.line, color.fill, LINE_CONTRAST);
        }
    }

    #[test]
    fn ink_is_readable_on_strong_fills() {
        for color in STRONG_TERMS {
            assert_contrast(INK, color.fill, TEXT_CONTRAST);
        }
    }

    /// Leaders and committed entries, for example, have a line color as their background.
    #[test]
    fn inverted_text_is_readable() {
        assert_contrast(PANEL, INK, TEXT_CONTRAST);
        for color in TERMS.into_iter().chain(STRONG_TERMS).chain([NO_TERM]) {
            assert_contrast(PANEL, color.line, TEXT_CONTRAST);
        }
    }

    #[test]
    fn no_two_terms_look_the_same() {
        for theme in THEMES {
            for (i, a) in TERMS.iter().enumerate() {
                for b in &TERMS[..i] {
                    let apart = largest_channel_difference(a.line.of(theme), b.line.of(theme));
                    assert!(apart >= 30, "{} and {} in {theme:?}: {apart}", a.line.name, b.line.name);
                }
            }
        }
    }

    fn largest_channel_difference(Rgb(r1, g1, b1): Rgb, Rgb(r2, g2, b2): Rgb) -> u8 {
        r1.abs_diff(r2).max(g1.abs_diff(g2)).max(b1.abs_diff(b2))
    }

    /// Projects a color onto the color wheel, which has gray at its center, red at 0°, green at 120° and blue at -120°.
    /// Returns the distance from the center and the angle in degrees.
    fn chroma_and_hue(Rgb(red, green, blue): Rgb) -> (f64, f64) {
        let [red, green, blue] = [red, green, blue].map(f64::from);
        let sin_120 = 0.75_f64.sqrt();
        let x = red - (green + blue) / 2.0;
        let y = (green - blue) * sin_120;
        (x.hypot(y), y.atan2(x).to_degrees())
    }

    /// A crashed server is gray, with a red cross and a red label. Green means success.
    #[test]
    fn no_term_is_gray_red_or_green() {
        const GRAY_CHROMA_MAX: f64 = 50.0;
        const DEGREES_FROM_RED_MIN: f64 = 30.0;
        let green_hues = 60.0..=180.0;

        for theme in THEMES {
            let (_, red) = chroma_and_hue(BAD.of(theme));
            for TermColor { line, .. } in TERMS {
                let (chroma, hue) = chroma_and_hue(line.of(theme));
                assert!(chroma > GRAY_CHROMA_MAX, "{} in {theme:?}", line.name);
                assert!((hue - red).abs() > DEGREES_FROM_RED_MIN, "{} in {theme:?}", line.name);
                assert!(!green_hues.contains(&hue), "{} in {theme:?}", line.name);
            }
        }
    }

    #[test]
    fn terms_of_one_color_differ_in_strength() {
        for (weak, strong) in TERMS.into_iter().zip(STRONG_TERMS) {
            // The fills of entries and servers, and the lines of lanes.
            assert_contrast(strong.fill, weak.fill, STRENGTH_CONTRAST);
            assert_contrast(strong.line, weak.line, STRENGTH_CONTRAST);
        }
    }

    #[test]
    fn term_colors_wrap_around() {
        assert_eq!(term_class(0), "term-none");
        assert_eq!(term_class(1), "term-1");
        assert_eq!(term_class(8), "term-8");
        assert_eq!(term_class(9), "term-9");
        assert_eq!(term_class(17), "term-1");
        assert_eq!(term_class(u64::MAX), "term-15");
    }

    #[test]
    fn css_has_term_classes_and_custom_properties() {
        assert!(term_rules().starts_with(".term-none{--term-line:var(--term-none-line);"));
        assert!(
            term_rules().ends_with(".term-16{--term-line:var(--term-8-strong);--term-fill:var(--term-8-strong-fill)}")
        );
        assert!(custom_properties(Theme::Light).contains("--ink:#1a1d24;"));
    }
}
