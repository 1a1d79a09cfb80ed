//! The branches of the history: a list, and a comparison of two of them.
//!
//! When the user rewinds and acts, the old future is kept as a branch. The list starts with the branch on screen. Each
//! other branch says where it diverges and what was done there, and can be switched to or compared. Every pair of
//! values in a [`Comparison`] has the branch on screen first.

use std::rc::Rc;

use playground_session::model::TimePanel;
use playground_session::model::branches::{Branch, Branches, Comparison, ServerRows, Values};
use playground_session::session::Action;
use playground_text::{Locale, Text, controls, story, time};
use web_sys::Element;
use yew::prelude::*;

use crate::ui::{Ui, dom};

pub(crate) fn view((branches, ui): &(Rc<Branches>, Ui)) -> Html {
    let locale = ui.locale;
    let hint = if branches.others.is_empty() {
        time::no_branches()
    } else {
        time::branches_hint()
    };
    let title = controls::branches(branches.others.len() as u64 + 1).text(locale);
    let close = Action::TogglePanel(TimePanel::Branches);
    html! {
        <section class="panel branches" role="group" aria-label={title.clone()}>
            <div class="heading">
                <h2>{ title }</h2>
                { ui.icon_button(&controls::close(), "icon plain close", "×", close.into()) }
            </div>
            <p class="hint">{ hint.text(locale) }</p>
            <ul role="list">
                <li class="present">
                    <b>{ time::branch(branches.number).text(locale) }</b>
                    <span>{ time::shown_now().text(locale) }</span>
                    <span class="reach">{ describe_end(branches.end_us, branches.leader, locale) }</span>
                </li>
                { for branches.others.iter().map(|branch| other_branch(branch, branches, ui)) }
            </ul>
            { for branches.comparison.iter().map(|comparison| comparison_table(comparison, locale)) }
        </section>
    }
}

/// Scrolls to the comparison, which can be out of sight below the list.
pub(crate) fn scroll_to_comparison(root: &Element) {
    let find = |selector| dom::find(root, selector);
    if let (Some(comparison), Some(panel), Some(heading)) =
        (find(".comparison"), find(".branches"), find(".branches > .heading"))
    {
        // The heading sticks to the top and would cover the column names.
        let below = dom::bounds(&comparison).top() - dom::bounds(&heading).bottom();
        dom::scroll_down(&panel, below);
    }
}

/// Says how far a branch reaches and who leads there. `leader` is a server's ID and its term.
fn describe_end(end_us: u64, leader: Option<(u64, u64)>, locale: Locale) -> String {
    let leader = leader.map_or_else(time::no_leader, |(server, term)| time::led_by(server, term));
    time::reaches(end_us, leader).text(locale)
}

fn other_branch(branch: &Branch, branches: &Branches, ui: &Ui) -> Html {
    let locale = ui.locale;
    let index = branch.index;
    let is_compared = branches
        .comparison
        .as_ref()
        .is_some_and(|comparison| comparison.index == index);
    let button = |action: Action, words: Text, pressed: Option<&'static str>| {
        html! { <button onclick={ui.click(action)} aria-pressed={pressed}>{ words.text(locale) }</button> }
    };
    // Describes what the user did on either branch, and adds the time if that was after the branches diverged.
    let action_text = |(at_us, what): &(u64, Text)| {
        if *at_us == branch.diverges_us {
            what.clone()
        } else {
            time::later(*at_us, what.clone())
        }
    };
    let done = branch.done.as_ref().map_or_else(time::nothing_done, action_text);
    html! {
        <li key={index} role="group" aria-label={time::branch(branch.number).text(locale)}>
            <b>{ time::branch(branch.number).text(locale) }</b>
            <span>
                { time::begins_at().text(locale) }{ " " }
                <span class="when">{ controls::seconds(branch.diverges_us).text(locale) }</span>
                { " · " }{ done.text(locale) }
                if let Some(instead) = &branch.instead {
                    { " · " }{ time::here(action_text(instead)).text(locale) }
                }
            </span>
            <span class="reach">{ describe_end(branch.end_us, branch.leader, locale) }</span>
            <span class="buttons">
                if is_compared {
                    { button(Action::Compare(None), time::stop_comparing(), Some("true")) }
                } else {
                    { button(Action::Compare(Some(index)), time::compare(), Some("false")) }
                }
                { button(Action::SwitchBranch(index), time::switch(), None) }
            </span>
        </li>
    }
}

fn comparison_table(comparison: &Comparison, locale: Locale) -> Html {
    let [present_event, other_event] = comparison.first.each_ref().map(|first| match first {
        Some((us, what)) => time::turn(*us, what.clone()).text(locale),
        None => time::nothing_until_now().text(locale),
    });
    let [present_number, other_number] = comparison.numbers;
    let clients = comparison
        .clients
        .iter()
        .map(|(client, values)| differing_row(&time::client_waits_for(*client).text(locale), values));
    html! {
        <div class="scroller comparison" tabindex="0" role="group" aria-label={time::compare().text(locale)}>
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ controls::seconds(comparison.at_us).text(locale) }</th>
                        <th scope="col">
                            { time::branch(present_number).text(locale) }
                            <small>{ time::shown_now().text(locale) }</small>
                        </th>
                        <th scope="col">
                            { time::branch(other_number).text(locale) }
                            if let Some(us) = comparison.left_us {
                                <small>{ time::simulated_since(us).text(locale) }</small>
                            }
                        </th>
                    </tr>
                </thead>
                <tbody>
                    <tr>
                        <th scope="row">{ time::first_difference().text(locale) }</th>
                        <td>{ present_event }</td>
                        <td>{ other_event }</td>
                    </tr>
                </tbody>
                { for comparison.servers.iter().map(|server| server_rows(server, locale)) }
                <tbody>{ for clients }</tbody>
            </table>
            if comparison.servers.is_empty() && comparison.clients.is_empty() {
                <p class="hint">{ time::no_difference().text(locale) }</p>
            }
        </div>
    }
}

/// A server's rows, with the differences highlighted.
fn server_rows(server: &ServerRows, locale: Locale) -> Html {
    html! {
        <tbody key={server.server}>
            <tr><th scope="rowgroup" colspan="3">{ story::server(server.server).text(locale) }</th></tr>
            { for server.rows.iter().map(|(name, [one, other])| html! {
                <tr class={(one != other).then_some("differs")}>
                    <th scope="row">{ name.text(locale) }</th>
                    <td>{ one.text(locale) }</td>
                    <td>{ other.text(locale) }</td>
                </tr>
            }) }
            if let Some(index) = server.log_from {
                <tr class="differs"><td colspan="3">{ time::logs_differ_from(index).text(locale) }</td></tr>
            }
            { for server.keys.iter().map(|(key, values)| differing_row(key, values)) }
        </tbody>
    }
}

/// Two values that differ.
fn differing_row(name: &str, values: &Values) -> Html {
    html! {
        <tr class="differs">
            <th scope="row">{ name.to_string() }</th>
            { for values.iter().map(|value| html! { <td>{ value.as_deref().unwrap_or("—").to_string() }</td> }) }
        </tr>
    }
}
