//! A message in flight: its fields, the actions on it, and buttons for the other messages.

use playground_text::{Locale, Text, controls, details as words};
use raft_playground::model::details::MessageDetails;
use raft_playground::model::{Actor, MessageKind, MessageView, Selection, Sign};
use raft_playground::session::{Action, Command, MessageId};
use yew::prelude::*;

use super::Props;
use crate::ring::legend;
use crate::ui::Intent;
use crate::ui::limited::limited;

const DELAYS_MS: [u64; 2] = [5, 50];

pub(super) fn view(details: &MessageDetails, props: &Props) -> Html {
    let (locale, message) = (props.ui.locale, &details.message);
    let button = |class: &'static str, text: String, action: Action| {
        html! { <button {class} onclick={props.ui.click(action)}>{ text }</button> }
    };
    let step = |back| Intent::Act(Action::NextMessage { back });
    let arrow = |name: Text, sign, back| props.ui.icon_button(&name, "icon", sign, step(back));
    let (id, sent) = (MessageId(message.id), details.sent);
    let (from, to) = message.ends();
    let title = details.title.text(locale);
    let (nth, of) = details.nth;
    let badge = match message.kind {
        // The legend's sample is a made-up write. The real entries are listed below.
        MessageKind::Entries(_) => Html::default(),
        kind => legend::picture(Sign::Message(kind), locale),
    };
    let end = if message.lost {
        words::is_lost()
    } else {
        words::arrives()
    };
    let moment = |name: Text, us: u64| (name.text(locale), controls::seconds(us).text(locale));
    let moments = [moment(words::sent(), message.sent_us), moment(end, message.ends_us())];
    let copy = |copy: &MessageView| {
        let word = if copy.lost {
            words::copy_is_lost()
        } else {
            words::copy_arrives()
        };
        let (name, value) = moment(word, copy.ends_us());
        let id = copy.id;
        let on_click = props.ui.click(Action::Select(Selection::Message(id)));
        html! { <span key={id}>{ &name }<button class="ask" aria-label={format!("{name} {value}")} onclick={on_click}>{ value }</button></span> }
    };
    let fact = |(name, value): (String, String), class: Option<&'static str>| html! { <div {class}><dt>{ name }</dt><dd>{ value }</dd></div> };
    html! {
        <section class="panel details message-details" aria-label={title.clone()}>
            { super::heading(props,
                html! {
                    <>
                        { title }<span class="way-of">{ " " }{ name(from, locale) }{ " → " }{ name(to, locale) }</span>
                    </>
                },
                badge) }
            // Above the text, so that the buttons can be reached without scrolling.
            { limited(props.why_not(Command::Drop { message: id }), locale, html! { <div class="deeds">
                { button("", words::drop().text(locale), Action::Do(Command::Drop { message: id })) }
                { button("", words::duplicate().text(locale), Action::Do(Command::Duplicate { message: id })) }
                { for DELAYS_MS.into_iter().map(|ms| button("", words::delay(ms).text(locale), Action::Do(Command::Delay { message: id, by_us: ms * 1_000 }))) }
            </div> }) }
            if !details.copies.is_empty() {
                <p class="copies">{ for details.copies.iter().map(copy) }</p>
            }
            <div class="facts">
                <p class="said">{ message.text.text(locale) }</p>
                { arrow(words::previous_message(), "‹", true) }
                <span class="nth">{ words::nth(nth, of).text(locale) }</span>
                { arrow(words::next_message(), "›", false) }
            </div>
            <p class="why">
                { details.why.as_ref().map(|(why, section)| html! { <>{ why.text(locale) }<span class="section">{ "\u{a0}" }{ section.name().text(locale) }</span></> }) }
                { " " }
                <button class="ask" onclick={props.ui.click(Action::Select(Selection::Event(sent)))}>{ controls::why().text(locale) }</button>
            </p>
            <dl>
                { for details.fields.iter().map(|field| fact((field.name.to_owned(), field.value.to_string()), Some("field"))) }
                { for moments.into_iter().map(|moment| fact(moment, None)) }
            </dl>
            <div class="deeds">
                { button("plain", words::sender(&name(from, locale)).text(locale), Action::Select(selection(from))) }
                { button("plain", words::receiver(&name(to, locale)).text(locale), Action::Select(selection(to))) }
            </div>
            <p class="hint">{ words::drag_hint().text(locale) }</p>
        </section>
    }
}

/// The short name of a server or a client, as in the ring.
fn name(who: Actor, locale: Locale) -> String {
    match who {
        Actor::Server(server) => locale.names.of(server).into(),
        Actor::Client(client) => format!("C{client}"),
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
