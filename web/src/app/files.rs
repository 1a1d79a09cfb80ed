//! Detects the type of a file that the user has opened, and hands the file back to the element's script.

use js_sys::{Function, Reflect, Uint8Array};
use playground_session::view::OpenedFile;
use playground_text::problems;
use wasm_bindgen::{JsCast, JsValue};

use super::Msg;
use super::examples;
use super::job::JobRunner;

/// Detects the type of a `ShortFile` from `files.js`, and calls the file's `scenario` or `other` method. Those methods
/// call into the playground, so this must run outside an update.
pub(super) async fn identify(file: JsValue, runner: JobRunner<Msg>) {
    let bytes = property(&file, "bytes").unchecked_into::<Uint8Array>().to_vec();
    let text = property(&file, "text").as_string().unwrap_or_default();
    let has_scenario_name = property(&file, "hasScenarioName").is_truthy();
    let identified = if property(&file, "isClassList").is_truthy() {
        Ok(OpenedFile::as_text(text))
    } else {
        OpenedFile::identify(&bytes, &text)
    };

    match identified {
        Ok(OpenedFile::Scenario(text)) => open_scenario(&file, &text, runner),
        // A script can have so many mistakes that only its name gives it away.
        Ok(OpenedFile::Other(text)) if has_scenario_name && !text.trim().is_empty() => {
            open_scenario(&file, &text, runner);
        }
        Ok(OpenedFile::Other(text)) => hand_back(&file, "other", &text),
        // A trace is read from the file itself, so no text is passed.
        Ok(OpenedFile::Trace) => hand_back(&file, "other", ""),
        Err(why) => runner.finish(Msg::Failed(why)),
    }
}

fn open_scenario(file: &JsValue, text: &str, runner: JobRunner<Msg>) {
    let guessed_encoding = property(file, "guessedEncoding").as_string();
    let note = guessed_encoding.map(|encoding| problems::guessed_encoding(&encoding));
    runner.finish(Msg::Examples(examples::Msg::FileRead(note)));
    hand_back(file, "scenario", text);
}

fn property(file: &JsValue, name: &str) -> JsValue {
    Reflect::get(file, &name.into()).unwrap_or_default()
}

fn hand_back(file: &JsValue, method: &str, text: &str) {
    let method: Function = property(file, method).unchecked_into();
    let _ = method.call2(file, &text.into(), &property(file, "guessedEncoding"));
}
