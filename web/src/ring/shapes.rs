//! Puts the picture's shapes into the document. `playground_session::picture` decides how they look.

use playground_session::layout::{Rect, tenths};
use playground_session::picture::Shape;
use playground_session::picture::svg::{self, Colors, Element};
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// The shapes in a group that sets the attributes they inherit.
pub(crate) fn group<'a>(class: &'static str, shapes: impl IntoIterator<Item = &'a Shape>) -> Html {
    container(class, elements(shapes))
}

/// A group that sets the inherited attributes once for all the [`elements`] in its content.
pub(crate) fn container(class: &'static str, content: Html) -> Html {
    let mut group = VTag::new("g");
    group.add_attribute("class", class);
    for (name, value) in svg::INHERITED {
        group.add_attribute(name, value);
    }
    group.add_child(content);
    group.into()
}

/// The shapes alone, for use inside a [`container`].
pub(crate) fn elements<'a>(shapes: impl IntoIterator<Item = &'a Shape>) -> Html {
    shapes
        .into_iter()
        .map(|shape| html_of(Element::of(shape, Colors::Variable)))
        .collect()
}

/// An invisible rectangle that takes pointer events.
pub(super) fn hit_area(area: Rect) -> Html {
    let [x, y, width, height] = [area.left, area.top, area.width, area.height].map(|length| tenths(length).to_string());
    html! { <rect class="hit" {x} {y} {width} {height} rx="8" /> }
}

pub(crate) fn view_box(area: Rect) -> String {
    [area.left, area.top, area.width, area.height]
        .map(|length| tenths(length).to_string())
        .join(" ")
}

/// Converts an SVG element to DOM nodes, one by one, because a Trusted Types policy forbids parsing markup.
pub(crate) fn node_of(element: &Element) -> Option<web_sys::Element> {
    let document = web_sys::window()?.document()?;
    let node = document.create_element_ns(Some(svg::NAMESPACE), element.name).ok()?;
    for (name, value) in &element.attributes {
        node.set_attribute(name, value).ok()?;
    }
    node.set_text_content(Some(&element.text));
    for child in &element.children {
        node.append_child(&node_of(child)?.into()).ok()?;
    }
    Some(node)
}

fn html_of(element: Element) -> Html {
    let mut tag = VTag::new(element.name);
    for (name, value) in element.attributes {
        tag.add_attribute(name, value);
    }
    if !element.text.is_empty() {
        tag.add_child(element.text.into());
    }
    tag.into()
}
