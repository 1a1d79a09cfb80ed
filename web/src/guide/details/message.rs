//! A message in flight: its fields, the actions on it, and buttons for the other messages.

use playground_session::model::details::MessageDetails;
use playground_session::model::{Actor, MessageKind, MessageView, Selection, Sign};
use playground_session::session::{Action, Command, MessageId};
use playground_text::{Locale, Text, controls, details as words};
use yew::prelude::*;

use super::Props;
use crate::ring::legend;
use crate::ui::Ui;
use crate::ui::limited::limited;

const DELAYS_MS: [u64; 2] = [5, 50];

pub(super) fn view(details: &MessageDetails, props: &Props) -> Html {
    let ui = &props.ui;
    let locale = ui.locale;
    let message = &details.message;
    let (from, to) = message.ends();
    let sender = name(from, locale);
    let receiver = name(to, locale);

    let title = details.title.text(locale);
    let heading = html! { <>{ &title }<span class="way-of">{ " " }{ &sender }{ " → " }{ &receiver }</span></> };
    let badge = match message.kind {
        // No badge: the legend's picture shows a made-up write, which would contradict this message's entries.
        MessageKind::Entries(_) => Html::default(),
        kind => legend::picture(Sign::Message(kind), locale),
    };
    let (nth, total) = details.nth;
    let arrow = |name: Text, sign, back| ui.icon_button(&name, "icon", sign, Action::NextMessage { back }.into());

    html! {
        <section class="panel details message-details" aria-label={title}>
            { super::heading(props, heading, badge) }
            // Above the text, so that the buttons can be reached without scrolling.
            { fault_buttons(MessageId(message.id), props) }
            if !details.copies.is_empty() {
                <p class="copies">{ for details.copies.iter().map(|copy| duplicate_button(copy, ui)) }</p>
            }
            <div class="facts">
                <p class="said">{ message.text.text(locale) }</p>
                { arrow(words::previous_message(), "‹", true) }
                <span class="nth">{ words::nth(nth, total).text(locale) }</span>
                { arrow(words::next_message(), "›", false) }
            </div>
            <p class="why">
                if let Some((why, section)) = &details.why {
                    { why.text(locale) }
                    <span class="section">{ "\u{a0}" }{ section.name().text(locale) }</span>
                }
                { " " }
                { super::why_button(details.sent, ui) }
            </p>
            { fields(details, locale) }
            <div class="deeds">
                { button("plain", &words::sender(&sender), Action::Select(selection(from)), ui) }
                { button("plain", &words::receiver(&receiver), Action::Select(selection(to)), ui) }
            </div>
            <p class="hint">{ words::drag_hint().text(locale) }</p>
        </section>
    }
}

/// The buttons that drop, duplicate or delay the message. All are disabled if the open puzzle forbids dropping it.
fn fault_buttons(message: MessageId, props: &Props) -> Html {
    let fault = |label: Text, command| button("", &label, Action::Do(command), &props.ui);
    let delay = |ms: u64| {
        let by_us = ms * 1_000;
        fault(words::delay(ms), Command::Delay { message, by_us })
    };
    let buttons = html! {
        <div class="deeds">
            { fault(words::drop(), Command::Drop { message }) }
            { fault(words::duplicate(), Command::Duplicate { message }) }
            { for DELAYS_MS.map(delay) }
        </div>
    };
    limited(props.why_not(Command::Drop { message }), props.ui.locale, buttons)
}

/// Says when a duplicate of the message arrives or is lost. A click selects the duplicate.
fn duplicate_button(copy: &MessageView, ui: &Ui) -> Html {
    let outcome = if copy.lost {
        words::copy_is_lost()
    } else {
        words::copy_arrives()
    };
    let outcome = outcome.text(ui.locale);
    let time = controls::seconds(copy.ends_us()).text(ui.locale);
    let on_click = ui.click(Action::Select(Selection::Message(copy.id)));
    html! {
        <span key={copy.id}>
            { &outcome }
            <button class="ask" aria-label={format!("{outcome} {time}")} onclick={on_click}>{ time }</button>
        </span>
    }
}

/// The message's fields, followed by the times at which its flight begins and ends.
fn fields(MessageDetails { message, fields, .. }: &MessageDetails, locale: Locale) -> Html {
    let outcome = if message.lost {
        words::is_lost()
    } else {
        words::arrives()
    };
    let times = [(words::sent(), message.sent_us), (outcome, message.ends_us())];
    html! {
        <dl>
            { for fields.iter().map(|field| html! {
                <div class="field"><dt>{ field.name }</dt><dd>{ field.value.to_string() }</dd></div>
            }) }
            { for times.map(|(name, us)| html! {
                <div><dt>{ name.text(locale) }</dt><dd>{ controls::seconds(us).text(locale) }</dd></div>
            }) }
        </dl>
    }
}

fn button(class: &'static str, label: &Text, action: Action, ui: &Ui) -> Html {
    html! { <button {class} onclick={ui.click(action)}>{ label.text(ui.locale) }</button> }
}

/// The short name of a server or a client, as in the ring.
fn name(who: Actor, locale: Locale) -> String {
    match who {
        Actor::Server(server) => locale.names.of(server).into(),
        Actor::Client(client) => locale.names.client_in_short(client).into(),
        Actor::Operator | Actor::Cluster => String::new(),
    }
}

fn selection(who: Actor) -> Selection {
    match who {
        Actor::Server(server) => Selection::Server(server),
        Actor::Client(client) => Selection::Client(client),
        Actor::Operator | Actor::Cluster => Selection::Nothing,
    }
}
