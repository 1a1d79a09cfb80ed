//! The signs and colors that the tutorial's text shares with its figures. A *sign* is a small inline icon that shows
//! how the figures draw something, such as a leader or a heartbeat.

use std::collections::BTreeMap;

use playground_session::layout::tenths;
use playground_session::model::{MessageKind, Role, Sign, VoteState};
use playground_session::palette::{Theme, custom_properties, forced_properties, term_rules};
use playground_session::picture::svg::{Colors, Element};
use playground_session::picture::{Sample, sample};
use playground_text::Lang;

/// The values of `data-sign`. None of these signs contains words, so both languages use the same drawings.
const SIGNS: [(&str, Sign); 14] = [
    ("leader", Sign::Role(Role::Leader)),
    ("candidate", Sign::Role(Role::Candidate)),
    ("pre-candidate", Sign::Role(Role::PreCandidate)),
    ("follower", Sign::Role(Role::Follower)),
    ("removed", Sign::NotAMember),
    ("timer", Sign::Timer),
    ("heartbeat", Sign::Message(MessageKind::Heartbeat)),
    ("routine-reply", Sign::RoutineReply),
    ("granted", Sign::Vote(VoteState::Granted)),
    ("majority", Sign::Majority),
    ("client", Sign::Client),
    ("wall", Sign::Wall),
    ("cut", Sign::LinkCut),
    ("next-index", Sign::NextIndex),
];

/// Each sign as an `<svg>` element, by name.
pub(crate) fn drawings() -> BTreeMap<&'static str, String> {
    SIGNS.map(|(name, sign)| (name, drawing(sign))).into()
}

fn drawing(sign: Sign) -> String {
    let Sample { shapes, bounds } = sample(sign, Lang::En);
    let view_box = [bounds.left, bounds.top, bounds.width, bounds.height].map(|length| tenths(length).to_string());
    let element = |shape| Element::of(shape, Colors::Variable).to_string();
    format!(
        r#"<svg class="sign" viewBox="{}" aria-hidden="true">{}</svg>"#,
        view_box.join(" "),
        shapes.iter().map(element).collect::<String>(),
    )
}

/// The palette as a style sheet. `data-theme` on the root overrides the system's theme, and printing is always light.
pub(crate) fn palette() -> String {
    let [light, dark] = [Theme::Light, Theme::Dark].map(custom_properties);
    format!(
        ":root {{ color-scheme: light; {light} }}
         @media screen and (prefers-color-scheme: dark) {{
             :root:not([data-theme=light]) {{ color-scheme: dark; {dark} }}
         }}
         @media screen {{ :root[data-theme=dark] {{ color-scheme: dark; {dark} }} }}
         @media (forced-colors: active) {{ body {{ {} }} }}
{}",
        forced_properties(),
        term_rules(),
    )
}
