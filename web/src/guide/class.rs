//! The dialog in which a teacher checks a pasted list of links to solutions.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use playground_text::{Lang, controls, examples, practice as words};
use raft_playground::model::example::Library;
use raft_playground::model::practice::AttemptResult;
use raft_playground::session::{CheckedLink, ClassList};
use web_sys::{HtmlDialogElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::ui::{Intent, Ui};

/// How many links are checked between renders.
const LINKS_PER_BATCH: usize = 8;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) library: Option<Rc<Library>>,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    html! { <Class ..props.clone() /> }
}

/// A separate component, so that the students' names never leave it.
#[derive(Default)]
struct Class {
    dialog: NodeRef,
    field: NodeRef,
    list: ClassList,
    next_batch: Option<Timeout>,
}

enum Msg {
    Edited,
    CheckNext,
}

impl Component for Class {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Class>) -> Class {
        Class::default()
    }

    fn update(&mut self, ctx: &Context<Class>, msg: Msg) -> bool {
        if let (Msg::Edited, Some(field)) = (msg, self.field.cast::<HtmlTextAreaElement>()) {
            self.list = ClassList::new(&field.value());
        }
        let Props { library, ui } = ctx.props();
        if let Some(library) = library {
            (0..LINKS_PER_BATCH).for_each(|_| self.list.check_next(library, ui.lang));
            let link = ctx.link().clone();
            self.next_batch =
                (self.list.waiting() > 0).then(|| Timeout::new(0, move || link.send_message(Msg::CheckNext)));
        }
        true
    }

    /// The library has loaded or the language has changed.
    fn changed(&mut self, ctx: &Context<Class>, _: &Props) -> bool {
        Component::update(self, ctx, Msg::Edited)
    }

    fn view(&self, ctx: &Context<Class>) -> Html {
        let Props { library, ui } = ctx.props();
        let (lang, rows) = (ui.lang, &self.list.rows);
        let solved = rows
            .iter()
            .filter(|row| matches!(row.outcome, AttemptResult::Solved { .. }));
        let status = match (rows.len() as u64, self.list.waiting() as u64) {
            _ if library.is_none() => Some(examples::loading()),
            (0, 0) => None,
            (all, 0) => Some(words::class_total(solved.count() as u64, all)),
            (done, waiting) => Some(words::checking(done, done + waiting)),
        };
        html! {
            <dialog ref={self.dialog.clone()} class="class" aria-label={words::class().text(lang)} onclose={ui.on(|_: Event| Intent::CloseClass)}
                onkeydown={|event: KeyboardEvent| event.stop_propagation()}>
                <h2>{ words::class().text(lang) }</h2>
                <p>{ words::class_intro().text(lang) }</p>
                <textarea ref={self.field.clone()} rows="6" wrap="off" spellcheck="false" autocomplete="off" aria-label={words::class_list().text(lang)}
                    oninput={ctx.link().callback(|_| Msg::Edited)} />
                <p role="status">{ status.map(|status| status.text(lang)) }</p>
                if !rows.is_empty() {
                    <table>
                        <thead><tr>{ for [words::name(), words::puzzle(), words::result()].map(|name| html! { <th scope="col">{ name.text(lang) }</th> }) }</tr></thead>
                        <tbody>{ for rows.iter().map(|it| row(it, lang)) }</tbody>
                    </table>
                }
                <form method="dialog"><button>{ controls::close().text(lang) }</button></form>
            </dialog>
        }
    }

    fn rendered(&mut self, _: &Context<Class>, is_first: bool) {
        if let Some(dialog) = self.dialog.cast::<HtmlDialogElement>().filter(|_| is_first) {
            let _ = dialog.show_modal();
        }
    }
}

fn row(row: &CheckedLink, lang: Lang) -> Html {
    let (class, sign, result) = match &row.outcome {
        AttemptResult::Solved { moves } => (Some("solved"), "✓ ", words::solved_in(*moves)),
        AttemptResult::Open { moves } => (None, "✗ ", words::not_solved(*moves)),
        AttemptResult::Void(why) => (None, "✗ ", why.clone()),
    };
    html! {
        <tr>
            <th scope="row">{ row.name.clone() }</th>
            <td>if let Some(link) = &row.link { <a href={["#", link].concat()} target="_blank">{ row.puzzle.clone() }</a> }</td>
            <td {class}><span aria-hidden="true">{ sign }</span>{ result.text(lang) }</td>
        </tr>
    }
}
