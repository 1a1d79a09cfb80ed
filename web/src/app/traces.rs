//! Reads a trace, the event log of any Raft implementation, as a background job.
//!
//! The bytes come from a JavaScript `TraceSource`: `open` returns the size, if known, and `next` returns each chunk.
//! An [`Opening`] parses the chunks in small pieces, between which the job can yield or be cancelled.

use js_sys::{Function, Promise, Reflect, Uint8Array};
use playground_session::session::Player;
use playground_session::trace::Opening;
use playground_text::{Text, trace as words};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::Msg;
use super::job::JobRunner;

/// The browser delivers megabytes at a time. A piece of this size takes about a millisecond to parse.
const PIECE_BYTES: usize = 16_384;

struct OpenedTrace {
    player: Box<dyn Player>,
    /// `None` if the trace is too long for a link.
    text_for_link: Option<String>,
}

/// Reads a `TraceSource` created by `traces.js`.
pub(super) async fn read(source: JsValue, mut runner: JobRunner<Msg>) {
    let outcome = parse_chunks(&source, &mut runner).await;
    // Aborts the download if it is still running.
    let _ = call(&source, "stop").await;
    match outcome {
        Ok(Some(opened)) => {
            let _ = call_with(&source, "accept", &opened.text_for_link.into()).await;
            runner.finish(Msg::TraceOpened(opened.player));
        }
        Ok(None) => {}
        Err(problem) => runner.finish(Msg::Failed(problem)),
    }
}

/// Returns `Ok(None)` if the job is cancelled.
async fn parse_chunks(source: &JsValue, runner: &mut JobRunner<Msg>) -> Result<Option<OpenedTrace>, Text> {
    let get = |name: &str| Reflect::get(source, &name.into()).unwrap_or_default();
    let name = get("name").as_string().unwrap_or_default();
    let problem = |why: JsValue| {
        let why = why.dyn_ref::<js_sys::Error>().map(|why| String::from(why.message()));
        words::not_read(&name, &why.unwrap_or_default())
    };
    // Traces from other sites are refused.
    if get("isElsewhere").is_truthy() {
        return Err(words::elsewhere(&name));
    }

    let size = call(source, "open").await.map_err(problem)?;
    let mut opening = Opening::new(&name, size.as_f64().map(|size| size as u64))?;
    runner.show_progress(opening.progress());
    loop {
        let next = call(source, "next").await.map_err(problem)?;
        // Anything other than bytes marks the end of the file.
        let Ok(chunk) = next.dyn_into::<Uint8Array>() else {
            break;
        };
        for piece in chunk.to_vec().chunks(PIECE_BYTES) {
            opening.push(piece)?;
            if !runner.checkpoint(|| opening.progress()).await {
                return Ok(None);
            }
        }
    }

    // The whole file has been read. Process its events, again in small steps.
    while opening.advance() {
        if !runner.checkpoint(|| opening.progress()).await {
            return Ok(None);
        }
    }
    Ok(Some(OpenedTrace {
        text_for_link: opening.take_text_for_link(),
        player: Box::new(opening.finish()?),
    }))
}

/// Calls a method of the source and awaits its result.
async fn call(source: &JsValue, method: &str) -> Result<JsValue, JsValue> {
    call_with(source, method, &JsValue::UNDEFINED).await
}

async fn call_with(source: &JsValue, method: &str, argument: &JsValue) -> Result<JsValue, JsValue> {
    let method: Function = Reflect::get(source, &method.into())?.dyn_into()?;
    JsFuture::from(Promise::resolve(&method.call1(source, argument)?)).await
}
