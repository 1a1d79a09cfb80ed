//! The root of the Yew application. It holds at most one playground at a time, and outlives it.
//!
//! Yew never removes the listeners on an application's root, so the root is kept and reused by the next element.

use std::cell::RefCell;
use std::rc::Rc;

use yew::html::Scope;
use yew::prelude::*;

use crate::app::{App, AppProps, Msg, queue};
use crate::ui::translation;

/// Sends messages to one playground.
#[derive(Clone, Default)]
pub(crate) struct PlaygroundHandle(Rc<RefCell<MountState>>);

enum MountState {
    /// Messages are queued until the playground has been created.
    Waiting(Vec<Msg>),
    Running(Scope<App>),
    Stopped,
}

impl Default for MountState {
    fn default() -> MountState {
        MountState::Waiting(Vec::new())
    }
}

impl PartialEq for PlaygroundHandle {
    fn eq(&self, other: &PlaygroundHandle) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl PlaygroundHandle {
    pub(crate) fn get(&self) -> Option<Scope<App>> {
        match &*self.0.borrow() {
            MountState::Running(app) => Some(app.clone()),
            _ => None,
        }
    }

    pub(crate) fn send(&self, msg: Msg) {
        match &mut *self.0.borrow_mut() {
            MountState::Waiting(messages) => messages.push(msg),
            MountState::Running(app) => queue::send(app, msg),
            MountState::Stopped => {}
        }
    }

    pub(crate) fn mark_running(&self, app: &Scope<App>) {
        let previous = self.0.replace(MountState::Running(app.clone()));
        if let MountState::Waiting(messages) = previous {
            app.send_message_batch(messages);
        }
    }

    pub(crate) fn mark_stopped(&self) {
        self.0.replace(MountState::Stopped);
    }
}

#[derive(Clone, Default, PartialEq, Properties)]
pub(crate) struct Props {
    /// `None` if no playground is running.
    pub(crate) settings: Option<AppProps>,
    /// Counts the playgrounds started here, so that each gets a new component.
    pub(crate) generation: u64,
}

#[component]
pub(crate) fn MountPoint(props: &Props) -> Html {
    // This also makes the script let go of the previous playground's nodes.
    translation::before_render();
    match props.settings.clone() {
        Some(settings) => html! { <App key={props.generation} ..settings /> },
        None => Html::default(),
    }
}
