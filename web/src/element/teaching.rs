//! The API that the editor and the class list in `web/teaching/` call.

use playground_text::Lang;
use raft_playground::model::example::Library;
use raft_playground::{lesson, view};
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::app::examples::UserScenario;
use crate::app::host::to_js;
use crate::app::{Msg, editor};
use crate::ui::Intent;

#[wasm_bindgen]
impl Playground {
    /// Pauses, and sends the notice `class`.
    #[wasm_bindgen(js_name = openClass)]
    pub fn open_class(&self) {
        self.send(Msg::User(Intent::OpenClass));
    }

    /// Makes room for the editor, or takes it back.
    #[wasm_bindgen(js_name = showEditor)]
    pub fn show_editor(&self, is_shown: bool) {
        self.send(Msg::Editor(editor::Msg::Show(is_shown)));
    }

    /// Plays a draft, and sends the notice `played`. Given a line, the draft then opens as the example `id`, at that line.
    #[wasm_bindgen(js_name = playDraft)]
    pub fn play_draft(&self, text: &str, id: &str, line: Option<usize>) {
        let (text, id) = (text.into(), id.into());
        self.send(Msg::Editor(editor::Msg::Play(UserScenario { text, id }, line)));
    }

    /// Goes to the moment of a line of the last playable draft.
    #[wasm_bindgen(js_name = goToLine)]
    pub fn go_to_line(&self, line: usize) {
        self.send(Msg::Editor(editor::Msg::GoToLine(line)));
    }
}

/// How many characters before the cursor a completion replaces, and the completions.
#[wasm_bindgen]
pub fn completions(text_before_cursor: &str) -> JsValue {
    let found = view::completions(text_before_cursor);
    to_js(&(found.replaces, found.options))
}

/// A puzzle's text without its solution and hint; nothing if the text is not a puzzle.
#[wasm_bindgen(js_name = withoutSolution)]
pub fn without_solution(text: &str) -> Option<String> {
    view::without_solution(text)
}

/// Grades the fragments of links.
#[wasm_bindgen]
pub struct Grader(lesson::Grader);

#[wasm_bindgen]
impl Grader {
    /// `examples` is the file of the examples in that language.
    #[wasm_bindgen(constructor)]
    pub fn new(tag: &str, examples: &[u8]) -> Grader {
        let library = Library::from_bytes(examples).unwrap_or_default();
        Grader(lesson::Grader::new(library, Lang::from_tag(tag).unwrap_or_default()))
    }

    /// Whether every part of the link can be decoded.
    #[wasm_bindgen(js_name = isWhole)]
    pub fn is_whole(&self, link: &str) -> bool {
        self.0.is_whole(link)
    }

    /// The id and the title of each built-in puzzle.
    pub fn puzzles(&self) -> JsValue {
        to_js(&self.0.puzzles())
    }

    /// Judges all links against the puzzle in this one. Returns its title, if it has a puzzle.
    #[wasm_bindgen(js_name = setHomework)]
    pub fn set_homework(&mut self, link: &str) -> Option<String> {
        self.0.set_homework(link)
    }

    /// A `Grade` of `web.d.ts`.
    pub fn grade(&mut self, link: &str) -> JsValue {
        to_js(&self.0.grade(link))
    }
}
