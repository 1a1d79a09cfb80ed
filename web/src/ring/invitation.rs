//! The label that points at a server and invites the reader to click it.

use std::rc::Rc;

use playground_session::model::Scene;
use playground_session::picture::{Clock, INVITATION_FONT, InvitationPlace, Picture};
use playground_session::session::Action;
use playground_text::examples as words;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::{Ui, dom, translation};

/// What an embed invites the reader to do. It asks for a crash, then for that server's restart, and then for nothing.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Invitation {
    #[default]
    Crash,
    Restart(u64),
    Nothing,
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    server: u64,
    text: Rc<str>,
    place: InvitationPlace,
    ui: Ui,
}

impl Props {
    /// The label at the leader or at the crashed server. `None` if there is no such server, or no room beside it.
    pub(crate) fn new(
        invitation: Invitation,
        scene: &Scene,
        picture: &Picture,
        clock: Clock,
        ui: &Ui,
    ) -> Option<Props> {
        let (server, [click, tap]) = match invitation {
            Invitation::Crash => (scene.leader?, [words::click_it_to_crash(), words::tap_it_to_crash()]),
            Invitation::Restart(server) => (server, [words::click_it_to_restart(), words::tap_it_to_restart()]),
            Invitation::Nothing => return None,
        };
        let is_touched = dom::matches_media("(pointer: coarse)");
        let text = if is_touched { tap } else { click }.text(ui.locale);
        Some(Props {
            server,
            place: picture.invitation_place(scene, clock, server, &text)?,
            text: text.into(),
            ui: ui.clone(),
        })
    }
}

pub(crate) fn view(props: &Props) -> Html {
    html! { <Label ..props.clone() /> }
}

/// A click on the label counts as a click on its server. The keyboard has the server itself.
#[component]
fn Label(props: &Props) -> Html {
    translation::before_render();
    let node = use_node_ref();
    // A `style` attribute would violate a strict Content Security Policy.
    use_effect_with((node.clone(), props.place), |(node, InvitationPlace { area, tip })| {
        let Some(label) = node.cast::<Element>() else { return };
        for (name, pixels) in [
            ("--left", area.left),
            ("--top", area.top),
            ("--width", area.width),
            ("--height", area.height),
            ("--tip-x", tip.x - area.left),
            ("--tip-y", tip.y - area.top),
            ("--font-size", INVITATION_FONT.size()),
        ] {
            dom::set_css_number(&label, name, pixels);
        }
    });
    let onclick = props.ui.click(Action::Toggle { server: props.server });
    html! { <p class="invitation-label" part="invitation" ref={node} {onclick}>{ &*props.text }</p> }
}
