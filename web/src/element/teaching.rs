//! The API that the editor and the class list in `web/teaching/` call.
//!
//! A *draft* is the scenario text in the editor. The *class list* grades the links that students hand in. A *notice* is
//! a callback to the element's script.

use playground_session::model::library::Library;
use playground_session::{lesson, view};
use playground_text::Lang;
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::app::element_script::to_js;
use crate::app::examples::UserScenario;
use crate::app::{Msg, editor};
use crate::ui::Intent;

#[wasm_bindgen]
impl Playground {
    /// Pauses playback and sends the `class` notice, which asks the script to open the class list.
    #[wasm_bindgen(js_name = openClass)]
    pub fn open_class(&self) {
        self.send(Msg::User(Intent::OpenClass));
    }

    /// Brings back the whole layout, if a phone is showing an example as a figure.
    #[wasm_bindgen(js_name = leaveFigure)]
    pub fn leave_figure(&self) {
        self.send(Msg::Editor(editor::Msg::LeaveFigure));
    }

    /// Adds or removes the editor's space in the layout.
    #[wasm_bindgen(js_name = showEditor)]
    pub fn show_editor(&self, is_shown: bool) {
        self.send(Msg::Editor(editor::Msg::Show(is_shown)));
    }

    /// Plays a draft and sends the `played` notice. If a line is given, the draft then opens at that line as the
    /// example `id`.
    #[wasm_bindgen(js_name = playDraft)]
    pub fn play_draft(&self, text: &str, id: &str, line: Option<usize>) {
        let text = text.into();
        let id = id.into();
        self.send(Msg::Editor(editor::Msg::Play(UserScenario { text, id }, line)));
    }

    /// Seeks to the moment at which this line of the last playable draft runs.
    #[wasm_bindgen(js_name = goToLine)]
    pub fn go_to_line(&self, line: usize) {
        self.send(Msg::Editor(editor::Msg::GoToLine(line)));
    }
}

/// Returns the number of characters to replace before the cursor, and the possible completions.
#[wasm_bindgen]
pub fn completions(text_before_cursor: &str) -> JsValue {
    let found = view::completions(text_before_cursor);
    to_js(&(found.replaces, found.options))
}

/// Removes the solution and the hint from a puzzle. Returns `None` if the text is not a puzzle.
#[wasm_bindgen(js_name = withoutSolution)]
pub fn without_solution(text: &str) -> Option<String> {
    view::without_solution(text)
}

/// Removes the solution of any custom puzzle from a link's fragment. `names` are the servers' names, with commas.
#[wasm_bindgen(js_name = withoutScriptedSolutions)]
pub fn without_scripted_solutions(fragment: &str, names: &str) -> String {
    lesson::without_scripted_solutions(fragment, view::parse_names(names).unwrap_or_default())
}

/// Grades the links that students hand in, given their URL fragments.
#[wasm_bindgen]
pub struct Grader(lesson::Grader);

#[wasm_bindgen]
impl Grader {
    /// `examples` holds the contents of the example file for the language `tag`.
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

    /// The ID and title of each built-in puzzle.
    pub fn puzzles(&self) -> JsValue {
        to_js(&self.0.puzzles())
    }

    /// Sets the puzzle or the task that all links are for. Returns its title, or `None` if this link has neither.
    #[wasm_bindgen(js_name = setHomework)]
    pub fn set_homework(&mut self, link: &str) -> Option<String> {
        self.0.set_homework(link)
    }

    /// Returns a `Grade`; see `web.d.ts`.
    pub fn grade(&mut self, link: &str) -> JsValue {
        to_js(&self.0.grade(link))
    }
}
