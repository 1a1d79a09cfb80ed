//! Detects the type of an opened file and plays user-written scenarios.

use std::rc::Rc;

use js_sys::{Function, Reflect, Uint8Array};
use playground_text::{Lang, Locale, Text, problems};
use raft_playground::view::{OpenedFile, PlayedExample, ScenarioRun};
use wasm_bindgen::{JsCast, JsValue};

use super::Msg;
use super::examples::{self, Position, UserScenario};
use super::job::JobRunner;

/// Plays a scenario and opens it at `position`. Without a position, the scenario is already open and is only
/// translated.
pub(super) async fn play(
    scenario: UserScenario,
    locale: Locale,
    position: Option<Position>,
    mut runner: JobRunner<Msg>,
) {
    let played = match ScenarioRun::with_names(&scenario.text, locale.names) {
        Ok(script) => run(script, scenario.id, locale.lang, &mut runner).await,
        Err(mistake) => Err(mistake),
    };
    match played {
        Ok(Some(played)) => runner.finish(Msg::Examples(examples::Msg::Played(played, position))),
        Ok(None) => {}
        Err(problem) => runner.finish(Msg::Failed(problem)),
    }
}

/// Returns `Ok(None)` if the job is cancelled.
pub(super) async fn run(
    mut script: ScenarioRun,
    id: Rc<str>,
    lang: Lang,
    runner: &mut JobRunner<Msg>,
) -> Result<Option<Box<PlayedExample>>, Text> {
    while script.advance() {
        if !runner.checkpoint(|| script.progress()).await {
            return Ok(None);
        }
    }
    let mut played = script.finish(lang)?;
    played.example.id = id;
    Ok(Some(Box::new(played)))
}

/// Detects the type of a `ShortFile` from `files.js`. The file's methods call into the playground, so this must run
/// outside an update.
pub(super) async fn identify(file: JsValue, runner: JobRunner<Msg>) {
    let file = &file;
    let get = |name: &str| Reflect::get(file, &name.into()).unwrap_or_default();
    let call = |method, text: &str| get(method).unchecked_into::<Function>().call1(file, &text.into()).ok();
    let bytes = get("bytes").unchecked_into::<Uint8Array>().to_vec();
    let guess = get("guess").as_string().unwrap_or_default();
    match OpenedFile::identify(&bytes, &|label, _| call("decode", label)?.as_string(), &guess) {
        Ok((OpenedFile::Scenario(text), guessed)) => {
            let note = guessed.map(|encoding| problems::guessed_encoding(&encoding));
            runner.finish(Msg::Examples(examples::Msg::FileNote(note)));
            call("scenario", &text);
        }
        Ok((OpenedFile::Other(text), guessed)) => {
            let other = get("other").unchecked_into::<Function>();
            let _ = other.call2(file, &text.into(), &guessed.into());
        }
        Ok((OpenedFile::Trace, _)) => drop(call("other", "")),
        Err(why) => runner.finish(Msg::Failed(why)),
    }
}
