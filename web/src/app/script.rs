//! Recognises and plays a scenario that somebody has written.

use js_sys::{Function, Reflect, Uint8Array};
use playground_text::{Lang, Text};
use raft_playground::view::{File, Played, Script};
use wasm_bindgen::{JsCast, JsValue};

use super::Msg;
use super::examples::{self, Own, Place};
use super::job::Worker;

/// Plays a scenario, and opens it at a place. Without a place it is open already, and only changes its language.
pub(super) async fn play(own: Own, lang: Lang, place: Option<Place>, mut worker: Worker) {
    match run(own, lang, &mut worker).await {
        Ok(Some(played)) => worker.finish(Msg::Examples(examples::Msg::Played(played, place))),
        Ok(None) => {}
        Err(problem) => worker.finish(Msg::Failed(problem)),
    }
}

/// Nothing if it is cancelled.
async fn run(own: Own, lang: Lang, worker: &mut Worker) -> Result<Option<Box<Played>>, Text> {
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

/// Finds out what a `ShortFile` of `files.js` is. Its methods call the playground, so this runs outside of an update.
pub(super) async fn identify(file: JsValue, lang: Lang, worker: Worker) {
    let file = &file;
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
