//! The form beside Write, for a key, a value and a server of the user's choice.
//!
//! It is not a `<form>`, which a sandboxed frame could not submit.

use playground_session::layout;
use playground_session::model::Role;
use playground_session::model::menu::request_draft::{Field, RequestDraft};
use playground_session::model::practice::RowButton;
use playground_session::session::Action;
use playground_text::{Text, controls as words, server};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::close_menu;
use crate::menus::controls::{KEY_EMS_MAX, RowState};
use crate::ui::{dom, popover, translation};

/// The arrow and its popover.
pub(super) fn view(state: &RowState) -> Html {
    let name = words::own_request().text(state.ui.locale);
    let label = html! { <span class="unseen">{ &name }</span> };
    let form = html! { <RequestForm state={state.clone()} /> };
    popover::with_class("request-form", Some("own-request"), label, Some(name), None, form)
}

#[derive(PartialEq, Properties)]
struct Props {
    state: RowState,
}

#[derive(Default)]
struct RequestForm {
    /// `None` until the user changes something.
    edited: Option<RequestDraft>,
    /// The field that kept the last request from being sent.
    invalid: Option<Field>,
}

enum Message {
    Type(Field, String),
    ChooseServer(Option<u64>),
    Checked(Option<Field>),
}

impl Component for RequestForm {
    type Message = Message;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let draft = self.draft(&ctx.props().state);
        self.invalid = None;
        match message {
            Message::Type(Field::Key, text) => self.edited.insert(draft).key = text.into(),
            Message::Type(Field::Value, text) => self.edited.insert(draft).value = text.into(),
            Message::ChooseServer(server) => self.edited.insert(draft).server = server,
            Message::Checked(invalid) => self.invalid = invalid,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        translation::before_render();
        let state = &ctx.props().state;
        let locale = state.ui.locale;
        let draft = self.draft(state);
        let key = layout::shortened(draft.key.trim(), KEY_EMS_MAX);
        let button = |kind, name: Text, hint: Option<Text>, request| {
            let refusal = state.why_not(kind);
            html! {
                <button
                    class={(matches!(kind, RowButton::Write) && refusal.is_none()).then_some("primary")}
                    title={refusal.or(hint.as_ref()).map(|hint| hint.text(locale))}
                    aria-disabled={refusal.map(|_| "true")}
                    onclick={sender(ctx, request).reform(MouseEvent::into)}
                >
                    { name.text(locale) }
                </button>
            }
        };
        let local_hint = server::read_local_hint();

        html! {
            // With `tabindex`, a click between the fields keeps the focus here, where no key is a shortcut.
            <div class="request-form" role="group" aria-label={words::own_request().text(locale)} tabindex="-1">
                <div>{ self.input(ctx, Field::Key, &draft) }{ "=" }{ self.input(ctx, Field::Value, &draft) }</div>
                <label>{ words::send_to().text(locale) }{ server_choice(ctx, draft.server) }</label>
                if let Some(field) = self.invalid {
                    <p id="request-rule" role="alert">{ field.rule().text(locale) }</p>
                }
                <div>
                    { button(RowButton::Write, words::send_write(), None, draft.write()) }
                    { button(RowButton::Read, words::read(&key), Some(words::read_hint()), draft.read(false)) }
                    { button(RowButton::Read, words::read_locally(&key), Some(local_hint), draft.read(true)) }
                </div>
            </div>
        }
    }
}

impl RequestForm {
    /// What the form shows. At first, that is the last written key, which is worth both reading and overwriting.
    fn draft(&self, state: &RowState) -> RequestDraft {
        let mut draft = self.edited.clone().unwrap_or_else(|| RequestDraft {
            key: state.next_read.clone(),
            value: state.next_write.1.clone(),
            server: None,
        });
        // A new cluster may lack the chosen server.
        draft.server.take_if(|server| *server > state.servers);
        draft
    }

    fn input(&self, ctx: &Context<Self>, field: Field, draft: &RequestDraft) -> Html {
        let (name, text) = match field {
            Field::Key => (words::key(), &draft.key),
            Field::Value => (words::value(), &draft.value),
        };
        let name = name.text(ctx.props().state.ui.locale);
        let is_invalid = self.invalid == Some(field);
        let on_input = move |event: InputEvent| Some(Message::Type(field, dom::typed_text(&event)?));
        let write = sender(ctx, draft.write());
        let on_key = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !dom::is_for_input_method(&event) {
                write.emit(event.into());
            }
        };
        let on_focus = |event: FocusEvent| {
            if let Some(input) = dom::target_as::<HtmlInputElement>(&event) {
                input.select();
            }
        };
        html! {
            <input
                value={text.clone()}
                placeholder={name.clone()}
                aria-label={name}
                aria-invalid={is_invalid.then_some("true")}
                aria-describedby={is_invalid.then_some("request-rule")}
                data-first-field={(field == Field::Key).then_some("")}
                autocomplete="off"
                autocapitalize="off"
                autocorrect="off"
                spellcheck="false"
                enterkeyhint="send"
                onfocus={on_focus}
                oninput={ctx.link().batch_callback(on_input)}
                onkeydown={on_key}
            />
        }
    }
}

fn server_choice(ctx: &Context<RequestForm>, chosen: Option<u64>) -> Html {
    let state = &ctx.props().state;
    let locale = state.ui.locale;
    let leader = state.leader().map_or_else(words::any_server, words::the_leader);
    let servers = state.roles.iter().map(|&(id, role)| {
        let is_replaced = role == Role::Leader && state.leader() != Some(id);
        let name = words::server_with_role(id, if is_replaced { words::old_leader() } else { role.word() });
        html! { <option key={id} value={id.to_string()} selected={chosen == Some(id)}>{ name.text(locale) }</option> }
    });
    let on_change = |event: Event| Some(Message::ChooseServer(dom::typed_text(&event)?.parse().ok()));
    html! {
        <select onchange={ctx.link().batch_callback(on_change)}>
            <option value="" selected={chosen.is_none()}>{ leader.text(locale) }</option>
            { for servers }
        </select>
    }
}

/// A listener that sends a valid request and closes the form, which would cover the request's way and its answer.
fn sender(ctx: &Context<RequestForm>, request: Result<Action, Field>) -> Callback<Event> {
    let ui = ctx.props().state.ui.clone();
    ctx.link().callback(move |event: Event| {
        // Otherwise Enter would also press the arrow, which gets the focus back.
        event.prevent_default();
        if let Ok(action) = &request {
            close_menu(&event);
            ui.send(action.clone());
        }
        Message::Checked(request.as_ref().err().copied())
    })
}
