//! A job's progress and its cancel button, shown in place of the guide.

use playground_text::{Text, examples};
use yew::prelude::*;

use crate::ui::{Intent, Ui};

pub(crate) fn view((progress, ui): &(Text, Ui)) -> Html {
    html! {
        <div class="reading">
            <p role="status">{ progress.text(ui.locale) }</p>
            <button onclick={ui.click(Intent::Cancel)}>{ examples::cancel().text(ui.locale) }</button>
        </div>
    }
}
