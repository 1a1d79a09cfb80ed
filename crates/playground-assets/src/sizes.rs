//! Exports layout sizes as CSS custom properties, so that Rust and the style sheets use the same numbers.
//!
//! `web/element/host/height.css` adds up these heights, so that a live `<raft-playground>` is as tall as the SVG image
//! that it replaces. `web/element/sharing/links.js` reads the heights for the `<iframe>` code that users copy. The
//! *ring* is the drawing of the servers. All lengths are in pixels.

use playground_session::layout::SERVERS_MAX;
use playground_session::picture::poster::{
    BORDER_WIDTH, CAPTION_HEIGHT, INSET, INVITATION_HEIGHT, ROW_HEIGHT, RingHeights,
};
use playground_session::picture::sequence::HEADS_HEIGHT;
use playground_session::picture::{CELL_HEIGHT, LARGE_CELL_HEIGHT, SPAN_HEIGHT, table_height};
use playground_session::session::Config;

/// A narrower figure has the phone's layout. The style sheets repeat this width, because a container query cannot use a
/// custom property.
const WIDE_WIDTH_MIN: f64 = 520.0;
/// On a phone, the caption needs another line.
const CAPTION_LINE: f64 = 21.0;

/// In an article's column, the space between the caption and the row of controls.
pub(crate) const ABOVE_ROW: f64 = 6.0;

/// The height of the ring and the side panel in a wide column. Puzzles use this layout.
const STAGE_HEIGHT_MAX: f64 = 490.0;
const HEADLINE_HEIGHT: f64 = 50.0;
/// The default height of a button.
const CONTROL_HEIGHT: f64 = 32.0;
const BAR_PADDING: f64 = 8.0;
/// One row of the controls: either the actions or the playback buttons.
const BAR_HEIGHT: f64 = CONTROL_HEIGHT + 2.0 * BAR_PADDING;

const FAILURE_TABLE_HEIGHT: f64 = 700.0;

/// An example's iframe is this much taller than a figure of the default cluster.
const IFRAME_SLACK: f64 = 10.0;

pub(crate) fn style_sheet() -> String {
    let fixed = in_pixels(&[
        ("frame-border", BORDER_WIDTH),
        ("picture-inset", INSET),
        ("wide-caption-height", CAPTION_HEIGHT),
        ("caption-line", CAPTION_LINE),
        ("invitation-height", INVITATION_HEIGHT),
        ("buttons-height", ROW_HEIGHT),
        ("wide-above-row", ABOVE_ROW),
        ("empty-table-height", table_height(0)),
        ("table-row-height", table_height(1) - table_height(0)),
        ("table-cell-height", CELL_HEIGHT),
        ("table-large-cell-height", LARGE_CELL_HEIGHT),
        ("table-span-height", SPAN_HEIGHT),
        ("heads-height", HEADS_HEIGHT),
    ]);
    let layouts = in_pixels(&[
        ("stage-height-max", STAGE_HEIGHT_MAX),
        ("headline-height", HEADLINE_HEIGHT),
        ("control-height", CONTROL_HEIGHT),
        ("bar-padding", BAR_PADDING),
        ("bar-height", BAR_HEIGHT),
        ("failure-table-height", FAILURE_TABLE_HEIGHT),
    ]);
    let default_servers = Config::default().servers as usize;
    let default = for_servers(default_servers);
    let iframes = iframe_heights(default_servers);
    let mut rules = vec![
        format!(":host{{{fixed}{default}{iframes}}}"),
        format!(".sized-box{{{layouts}}}"),
    ];

    // The `nodes` attribute gives the number of servers until the WebAssembly has loaded and set `data-seats`.
    for servers in 1..=SERVERS_MAX {
        let selector = format!(":host([nodes='{servers}']),.sized-box[data-seats='{servers}']");
        rules.push(format!("{selector}{{{}}}", for_servers(servers)));
    }
    rules.concat()
}

/// The rule with which the sample articles reserve a default figure's space until the element's script has loaded.
pub(crate) fn placeholder_rule() -> String {
    let ring = RingHeights::of(Config::default().servers as usize);
    let wide = figure_height(ring.wide);
    let narrow = figure_height(ring.narrow) + CAPTION_LINE + INVITATION_HEIGHT;
    // A percentage in padding refers to the container's width, and the large factor turns `clamp` into a switch.
    format!(
        "raft-playground:not(:defined) {{
           display: block; margin-block: 1em; height: 0;
           padding-bottom: clamp({wide}px, ({WIDE_WIDTH_MIN}px - 100%) * 9999, {narrow}px);
         }}"
    )
}

/// The height of a figure with a ring, a caption and a row of buttons.
fn figure_height(ring_height: f64) -> f64 {
    ring_height + 2.0 * INSET + CAPTION_HEIGHT + ROW_HEIGHT
}

/// A copied iframe has a fixed height, which suits its layout in an article's column.
fn iframe_heights(servers: usize) -> String {
    let figure = figure_height(RingHeights::of(servers).wide);
    let puzzle = 2.0 * BORDER_WIDTH + STAGE_HEIGHT_MAX + HEADLINE_HEIGHT + BAR_HEIGHT;
    in_pixels(&[
        ("example-iframe-height", figure + IFRAME_SLACK),
        ("puzzle-iframe-height", puzzle),
        ("failure-table-iframe-height", FAILURE_TABLE_HEIGHT),
    ])
}

/// The properties that depend on the number of servers: the log table's rows, and the ring's height in each layout.
fn for_servers(servers: usize) -> String {
    let ring = RingHeights::of(servers);
    let heights = in_pixels(&[
        ("wide-ring", ring.wide),
        ("wide-ring-min", ring.wide_min),
        ("narrow-ring", ring.narrow),
        ("squeezed-ring", ring.squeezed),
    ]);
    format!("--rows:{servers};{heights}")
}

fn in_pixels(lengths: &[(&str, f64)]) -> String {
    lengths
        .iter()
        .map(|(name, length)| format!("--{name}:{length}px;"))
        .collect()
}
