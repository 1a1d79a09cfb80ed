//! Updates the page when the element's script changes an attribute. `element/attributes.rs` has parsed the value.

use std::rc::Rc;

use playground_session::model::{Highlight, Layers, PartSet};
use playground_text::{Lang, Text};
use yew::prelude::*;

use super::App;
use crate::page::options::Theme;
use crate::page::state::LanguageRequest;

/// A change that the script has made to a running playground.
pub(crate) enum AttributeChange {
    /// The session has already applied the change.
    Applied,
    /// The session has moved to the time in the `at` attribute, or has opened the failure table.
    Moved,
    Lang(Lang),
    Theme(Theme),
    Show(Option<PartSet>),
    Layers(Option<Layers>),
    Highlight(Highlight),
    Readonly(bool),
    /// The value is invalid.
    Problem(Text),
}

impl App {
    /// Applies a changed attribute, after clearing the error messages that the change makes obsolete.
    pub(super) fn on_attribute(&mut self, ctx: &Context<App>, change: AttributeChange) {
        // A message about content that failed to open outlasts changes to the presentation. The script also sets the
        // theme, the highlight and the time as soon as the playground appears, which must not clear the errors found
        // at startup.
        let shows_opening_problems = self.alerts.problems == self.alerts.opening_problems;
        let keeps_problems = match change {
            AttributeChange::Theme(_) | AttributeChange::Highlight(_) => true,
            AttributeChange::Moved => shows_opening_problems || self.alerts.problems == ctx.props().options.problems,
            // The script sends this whenever it starts a new cluster, to which the old errors do not apply.
            AttributeChange::Applied => false,
            _ => shows_opening_problems,
        };
        if !keeps_problems {
            self.alerts.clear_problems();
        }

        match change {
            AttributeChange::Applied | AttributeChange::Moved => {}
            AttributeChange::Lang(lang) => {
                self.appearance.next_lang = Some(LanguageRequest {
                    lang,
                    is_users_choice: false,
                });
                self.change_language(ctx);
            }
            AttributeChange::Theme(theme) => self.appearance.theme = theme,
            AttributeChange::Show(show) => self.appearance.requested.show = show,
            AttributeChange::Layers(layers) => {
                self.appearance.requested.layers = layers;
                self.appearance.has_countdowns = None;
            }
            AttributeChange::Highlight(highlight) => self.drawing.picture.highlight = highlight,
            AttributeChange::Readonly(readonly) => self.appearance.is_readonly = readonly,
            AttributeChange::Problem(problem) => self.report_problems(ctx, Rc::new([problem])),
        }
    }
}
