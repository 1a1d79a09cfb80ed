//! Parts of the page that re-render only when their properties change.

use std::any::Any;
use std::rc::Rc;

use yew::prelude::*;

use crate::ui::translation;

/// A view with its properties. The default renders nothing but is still a component: if one part appeared and another
/// disappeared in the same render, Yew 0.23 would insert the new element before the removed one and panic.
#[derive(Clone, Default, Properties)]
pub(crate) struct Part {
    view: Option<Rc<dyn View>>,
}

impl Part {
    pub(crate) fn new<P: PartialEq + 'static>(view: impl Fn(&P) -> Html + 'static, props: P) -> Part {
        Part {
            view: Some(Rc::new((view, props))),
        }
    }

    pub(crate) fn html(&self) -> Html {
        html! { <Memo ..self.clone() /> }
    }

    /// Renders the part as a keyed list item.
    pub(crate) fn keyed(self, key: u64) -> Html {
        html! { <Memo {key} ..self /> }
    }
}

impl PartialEq for Part {
    fn eq(&self, other: &Part) -> bool {
        match (&self.view, &other.view) {
            (Some(one), Some(other)) => one.equals(&**other),
            (one, other) => one.is_none() && other.is_none(),
        }
    }
}

/// A pair of a view function and its properties, with their types erased so that one component can render any part.
trait View: Any {
    fn render(&self) -> Html;
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<F: Fn(&P) -> Html + 'static, P: PartialEq + 'static> View for (F, P) {
    fn render(&self) -> Html {
        let (view, props) = self;
        view(props)
    }

    /// Every function has its own type, so the downcast also compares the views.
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<Self>().is_some_and(|other| self.1 == other.1)
    }
}

#[component]
fn Memo(part: &Part) -> Html {
    translation::before_render();
    part.view.as_ref().map_or_else(Html::default, |view| view.render())
}
