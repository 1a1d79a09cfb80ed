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
    let likely_encoding = property(&file, "guess").as_string().unwrap_or_default();
    let is_class_list = property(&file, "isClassList").is_truthy();
    let has_scenario_name = property(&file, "hasScenarioName").is_truthy();
    let decoder = |encoding: &str, _: &[u8]| call_method(&file, "decode", encoding)?.as_string();
    let identified = if is_class_list {
        Ok(OpenedFile::as_text(&bytes, &decoder, &likely_encoding))
    } else {
        OpenedFile::identify(&bytes, &decoder, &likely_encoding)
    };

    match identified {
        Ok((OpenedFile::Scenario(text), guessed_encoding)) => open_scenario(&file, &text, guessed_encoding, runner),
        // A script can have so many mistakes that only its name gives it away.
        Ok((OpenedFile::Other(text), guessed_encoding)) if has_scenario_name && !text.trim().is_empty() => {
            open_scenario(&file, &text, guessed_encoding, runner);
        }
        Ok((OpenedFile::Other(text), guessed_encoding)) => {
            let method: Function = property(&file, "other").unchecked_into();
            let _ = method.call2(&file, &text.into(), &guessed_encoding.into());
        }
        Ok((OpenedFile::Trace, _)) => {
            // A trace is read from the file itself, so no text is passed.
            call_method(&file, "other", "");
        }
        Err(why) => runner.finish(Msg::Failed(why)),
    }
}

fn open_scenario(file: &JsValue, text: &str, guessed_encoding: Option<String>, runner: JobRunner<Msg>) {
    let note = guessed_encoding.map(|encoding| problems::guessed_encoding(&encoding));
    runner.finish(Msg::Examples(examples::Msg::FileRead(note)));
    call_method(file, "scenario", text);
}

fn property(file: &JsValue, name: &str) -> JsValue {
    Reflect::get(file, &name.into()).unwrap_or_default()
}

/// Returns `None` if the method throws.
fn call_method(file: &JsValue, name: &str, argument: &str) -> Option<JsValue> {
    let method: Function = property(file, name).unchecked_into();
    method.call1(file, &argument.into()).ok()
}
