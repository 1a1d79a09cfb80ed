//! The thin bar that shows a step's lines and the reader's place among them.

use playground_session::model::Lines;
use playground_session::session::Action;
use playground_text::examples as words;
use yew::prelude::*;

use crate::ui::Ui;

/// One segment for each line. The keyboard has Back and Next instead, so the segments add no tab stops.
pub(super) fn view(lines: Option<&Lines>, ui: &Ui) -> Html {
    let Some(lines) = lines.filter(|lines| has_bar(lines)) else {
        return Html::default();
    };
    let segment = |index: usize| {
        // The line itself could give away what happens next.
        let name = words::line_of(index as u64 + 1, lines.texts.len() as u64).text(ui.locale);
        html! {
            <button
                class={(index < lines.earlier().len()).then_some("passed")}
                aria-current={(lines.current == Some(index)).then_some("step")}
                tabindex="-1"
                title={name.clone()}
                aria-label={name}
                onclick={ui.click(Action::GoToLine(index))}
            />
        }
    };
    html! { <div class="line-bar">{ for (0..lines.texts.len()).map(segment) }</div> }
}

/// The same bar without buttons, for an embed. Its row has no room to make them large enough for a finger.
pub(super) fn indicator(lines: Option<&Lines>) -> Html {
    let Some(lines) = lines.filter(|lines| has_bar(lines)) else {
        return Html::default();
    };
    let segment = |index: usize| {
        let class = (index < lines.earlier().len()).then_some("passed");
        html! { <i {class} aria-current={(lines.current == Some(index)).then_some("step")} /> }
    };
    html! { <div class="line-bar" aria-hidden="true">{ for (0..lines.texts.len()).map(segment) }</div> }
}

fn has_bar(lines: &Lines) -> bool {
    lines.are_steppable && lines.were_shown
}
