//! Answers what the script of the element asks in the language of scenarios. This code is in the file of the parser.

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use yew::html::Scope;

use super::{App, Change, Msg};

/// A `Phrase` of `web.d.ts`.
pub(crate) struct Request(pub(crate) JsValue);

impl Request {
    fn get(&self, name: &str) -> JsValue {
        Reflect::get(&self.0, &name.into()).unwrap_or_default()
    }

    /// Calls `resolve` or `reject`.
    pub(super) fn settle(&self, how: &str, with: &JsValue) {
        let _ = self.get(how).unchecked_into::<Function>().call1(&self.0, with);
    }
}

pub(super) fn answer(scope: &Scope<App>, request: &Request) {
    let [kind, text] = ["kind", "text"].map(|name| request.get(name).as_string().unwrap_or_default());
    let Some(app) = scope.get_component() else {
        return request.settle("reject", &"The playground has stopped.".into());
    };
    let (lang, mut session) = (app.ui.lang, app.session.borrow_mut());
    let result = match &*kind {
        _ if app.trace.borrow().is_some() => Err(playground_text::problems::not_in_a_trace(&text)),
        "do" => session.perform(&text, lang).map(|()| true),
        "until" => session.stop_when(&text, lang).map(|()| true),
        "forget" => {
            session.forget_stop();
            Ok(true)
        }
        _ => session.holds(&text, lang),
    };
    drop(session);
    drop(app);
    match result {
        Ok(is_so) => request.settle("resolve", &is_so.into()),
        Err(problem) => {
            request.settle("reject", &problem.text(lang).into());
            // A script hears of its own mistakes; the reader has pressed a button.
            if kind != "holds" {
                scope.send_message(Msg::Change(Change::Problem(problem)));
            }
        }
    }
}
