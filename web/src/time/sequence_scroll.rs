//! Scrolls the sequence diagram after a render: sideways to a new leader, to a newly selected row, or to the end after
//! a new caption, a crash or a restart. Otherwise, the diagram stays where the reader has scrolled it.

use playground_session::model::Scene;
use web_sys::Element;

use crate::ui::dom;

/// What the diagram showed at the last render. A difference from the new scene is a reason to scroll.
#[derive(Default)]
pub(crate) struct SequenceScroll {
    selected_event: Option<u64>,
    captions_reached: usize,
    down_servers: Vec<u64>,
    /// The leader that has been brought into view, and the width that the diagram was laid out for then.
    leader_shown: Option<(u64, f64)>,
}

impl SequenceScroll {
    pub(crate) fn after_render(&mut self, root: &Element, scene: &Scene, width: f64) {
        let Some(sequence) = &scene.sequence else {
            self.leader_shown = None;
            return;
        };
        let reached = scene.example.as_ref().map_or(0, |open| open.reached);
        let has_new_selection = sequence.selected != self.selected_event;
        let has_moved_on = reached != self.captions_reached || scene.situation.down != self.down_servers;
        self.selected_event = sequence.selected;
        self.captions_reached = reached;
        self.down_servers.clone_from(&scene.situation.down);

        let Some(scroller) = dom::find(root, ".sequence") else {
            return;
        };
        if let Some(leader) = scene.leader
            && self.leader_shown != Some((leader, width))
        {
            self.leader_shown = Some((leader, width));
            scroll_to_lifeline(&scroller, leader);
        }
        if sequence.selected.is_some() && has_new_selection {
            scroll_to_selected(&scroller);
        } else if sequence.selected.is_none() && has_moved_on {
            // The scroller has `flex-direction: column-reverse`, so position 0 is the diagram's end.
            scroller.set_scroll_top(0);
        }
    }
}

/// Scrolls sideways, in a diagram that is too wide.
fn scroll_to_lifeline(scroller: &Element, server: u64) {
    let Some(head) = dom::find(scroller, &format!("[data-lifeline='{server}']")) else {
        return;
    };
    let head = dom::bounds(&head);
    let viewport = dom::bounds(scroller);
    if head.left() < viewport.left() || head.right() > viewport.right() {
        let distance = f64::midpoint(head.left(), head.right()) - f64::midpoint(viewport.left(), viewport.right());
        scroller.set_scroll_left(scroller.scroll_left() + (distance / dom::scale(scroller)) as i32);
    }
}

/// Centers the selected row if it is out of view. Unlike `scrollIntoView`, this never moves the host page.
fn scroll_to_selected(scroller: &Element) {
    let (Some(row), Some(heads)) = (dom::find(scroller, ".row.selected"), dom::find(scroller, ".heads")) else {
        return;
    };
    let row = dom::bounds(&row);
    let top = dom::bounds(&heads).bottom();
    let bottom = dom::bounds(scroller).bottom();
    if row.top() < top || row.bottom() > bottom {
        dom::scroll_down(
            scroller,
            f64::midpoint(row.top(), row.bottom()) - f64::midpoint(top, bottom),
        );
    }
}
