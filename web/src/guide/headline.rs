//! One sentence about the latest important moment, for an embed that has no room for the list of events.

use playground_text::{Lang, controls};
use raft_playground::model::{Actor, Story};
use yew::prelude::*;

pub(crate) fn view((line, lang): &(Option<Story>, Lang)) -> Html {
    let [name, rest] = match line {
        None => [String::new(), controls::before_first_election().text(*lang)],
        Some(line) if line.who == Actor::Cluster => [String::new(), line.what.text(*lang)],
        Some(line) => line.what.name_and_rest(*lang),
    };
    html! { <div class="headline"><p><b>{ name }</b>{ rest }</p></div> }
}
