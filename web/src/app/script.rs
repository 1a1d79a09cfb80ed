//! Recognises and plays the script of an example that somebody has written. This code is loaded for the first such example
//! or file, and for the first example with goals.

use js_sys::{Function, Reflect, Uint8Array};
use playground_text::{Lang, Text};
use raft_playground::session::Action;
use raft_playground::view::{File, Played, Script};
use wasm_bindgen::{JsCast, JsValue};
use yew::platform::spawn_local;

use super::Msg;
use super::examples::{self, Own, Place};
use super::job::Worker;
use crate::guide::class;

pub(super) enum Task {
    /// Plays a script, and opens it at a place; none: it is open, and is to speak another language.
    Play(Own, Lang, Option<Place>),
    /// Finds out what a `ShortFile` of `files.js` is.
    Identify(JsValue, Lang),
    /// Opens an example with goals, now that they can be judged.
    Open(Vec<Action>),
    ShowClass,
}

pub(super) fn run(task: Task, mut worker: Worker) {
    match task {
        Task::Play(own, lang, place) => spawn_local(async move {
            if let Some(played) = play(own, lang, &mut worker).await.transpose() {
                worker.finish(played.map_or_else(Msg::Failed, |played| {
                    Msg::Examples(examples::Msg::Played(played, place))
                }));
            }
        }),
        Task::Identify(file, lang) => identify(&file, lang, worker),
        Task::Open(actions) => worker.finish(Msg::Examples(examples::Msg::Ready(actions))),
        Task::ShowClass => worker.finish(Msg::Class((|props| class::view(&props)).into())),
    }
}

/// Nothing if it is cancelled.
async fn play(own: Own, lang: Lang, worker: &mut Worker) -> Result<Option<Box<Played>>, Text> {
    let mut script = Script::new(&own.text, lang)?;
    while script.advance() {
        if !worker.rest(|| script.progress()).await {
            return Ok(None);
        }
    }
    let mut played = script.finish(lang)?;
    played.example.id = own.id;
    Ok(Some(Box::new(played)))
}

fn identify(file: &JsValue, lang: Lang, worker: Worker) {
    let get = |name: &str| Reflect::get(file, &name.into()).unwrap_or_default();
    let call = |method, text: &str| get(method).unchecked_into::<Function>().call1(file, &text.into()).ok();
    let bytes = get("bytes").unchecked_into::<Uint8Array>().to_vec();
    match File::identify(&bytes, &|label, _| call("decode", label)?.as_string(), lang) {
        Ok(File::Scenario(text)) => drop(call("scenario", &text)),
        Ok(File::Other(text)) => drop(call("other", &text)),
        Ok(File::Trace) => drop(call("other", "")),
        Err(why) => worker.finish(Msg::Failed(why)),
    }
}
