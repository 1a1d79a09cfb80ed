//! The list of examples in the header, and its search.
//!
//! The examples are in a [`Library`], which loads on first use. Without a query, the menu lists the library's chapters.
//! With one, it lists the matches, or the chapters again if nothing matches.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use playground_session::model::example::{Chapter, Example, TOUR};
use playground_session::model::library::{Article, Library, SearchHit};
use playground_session::session::Action;
use playground_text::{Lang, controls, examples as words, first_steps, practice, problems};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::html::ChildrenProps;
use yew::prelude::*;

use crate::ui::solved::Solved;
use crate::ui::{Intent, Ui, dom, role_diagram, translation};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) library: Option<Rc<Library>>,
    /// Whether the library failed to load.
    pub(crate) has_failed: bool,
    pub(crate) query: Rc<str>,
    /// The example that is open.
    pub(crate) open: Option<Rc<str>>,
    /// The step at which the user has left the built-in tour.
    pub(crate) tour_step: usize,
    pub(crate) solved: Solved,
    pub(crate) can_restore_progress: bool,
    pub(crate) ui: Ui,
}

/// The list and its search field. The field appears before the list has loaded, so that the user can type right away.
pub(crate) fn list(props: &Props) -> Html {
    let ui = &props.ui;
    let on_input = ui.on(|event: InputEvent| {
        let field = dom::target_as::<HtmlInputElement>(&event);
        Intent::Search(field.map(|field| field.value()).unwrap_or_default().into())
    });
    let search = words::search().text(ui.locale);
    let content = match &props.library {
        Some(library) => html! { <AtOpenExample>{ content(props, library) }</AtOpenExample> },
        None if props.has_failed => html! {
            <>
                <p role="alert">{ words::not_loaded().text(ui.locale) }</p>
                <button onclick={ui.click(Intent::LoadExamples)}>{ problems::try_again().text(ui.locale) }</button>
            </>
        },
        None => html! { <p>{ words::loading().text(ui.locale) }</p> },
    };
    html! {
        <div class="examples">
            <input
                type="search"
                placeholder={search.clone()}
                aria-label={search}
                value={props.query.to_string()}
                oninput={on_input}
                onkeydown={|event: KeyboardEvent| on_search_key(&event)}
            />
            { content }
        </div>
    }
}

/// Reveals the open example among its children when they first appear, and each time the menu opens.
#[component]
fn AtOpenExample(props: &ChildrenProps) -> Html {
    translation::before_render();
    let list = use_node_ref();
    use_effect_with(list.clone(), |list| {
        let menu = list.cast::<Element>().and_then(|list| list.closest(".popover").ok()?);
        let listening = menu.map(|menu| {
            reveal_open_example(&menu);
            let target = menu.clone().unchecked_into::<HtmlElement>();
            let listener = Closure::<dyn Fn()>::new(move || reveal_open_example(&menu));
            target.set_ontoggle(Some(listener.as_ref().unchecked_ref()));
            (target, listener)
        });
        move || {
            if let Some((target, _listener)) = listening {
                target.set_ontoggle(None);
            }
        }
    });
    html! { <div ref={list}>{ props.children.clone() }</div> }
}

/// Expands the open example's chapter and scrolls the example to the middle of the menu.
fn reveal_open_example(menu: &Element) {
    let Some(example) = dom::find(menu, ":popover-open details [aria-current]") else {
        return;
    };
    if let Ok(Some(chapter)) = example.closest("details:not([open])") {
        let _ = chapter.set_attribute("open", "");
    }
    let area = dom::bounds(menu);
    dom::scroll_down(menu, dom::bounds(&example).top() - area.top() - area.height() / 2.0);
}

/// In the search field, Enter opens the first result and the down arrow focuses it.
fn on_search_key(event: &KeyboardEvent) {
    if dom::is_for_input_method(event) {
        return;
    }
    let field = dom::target(event);
    let list = field.and_then(|field| field.parent_element());
    let first = |selector| dom::find(list.as_ref()?, selector)?.dyn_into::<HtmlElement>().ok();
    match event.key().as_str() {
        "Enter" => {
            if let Some(result) = first("[role=group] button") {
                result.click();
            }
        }
        "ArrowDown" => {
            if let Some(item) = first("[role=group] button, summary") {
                dom::focus(&item);
            }
        }
        _ => return,
    }
    dom::consume(event);
}

/// The search results, or else the chapters.
fn content(props: &Props, library: &Library) -> Html {
    let is_search = !props.query.trim().is_empty();
    let found = if is_search {
        library.search(&props.query)
    } else {
        Vec::new()
    };
    let articles = if is_search {
        library.articles(&props.query)
    } else {
        Vec::new()
    };
    // The class follows a Chinese lecture, so that is what most Chinese readers have come for.
    let mut chapters = Vec::from_iter(&library.chapters);
    if props.ui.locale.lang == Lang::Zh {
        chapters.sort_by_key(|chapter| !chapter.is_course);
    }
    html! {
        <>
            <span class="unseen" aria-live="polite">
                { is_search.then(|| controls::results((found.len() + articles.len()) as u64).text(props.ui.locale)) }
            </span>
            if is_search {
                { search_results(props, &found, &articles) }
            }
            if found.is_empty() {
                { for chapters.iter().enumerate().map(|(nth, chapter)| section(props, chapter, nth == 0)) }
                if !articles.contains(&Article::Comparison) {
                    { article_link(props, Article::Comparison) }
                }
            }
        </>
    }
}

/// A chapter as a collapsible list. The puzzle chapter also counts the solved puzzles, and ends with buttons for
/// managing solutions.
fn section(props: &Props, chapter: &Chapter, starts_open: bool) -> Html {
    let ui = &props.ui;
    let examples = &chapter.examples;
    let is_puzzle_chapter = examples.iter().all(|example| example.puzzle().is_some());
    let solved = examples
        .iter()
        .filter(|example| props.solved.moves(&example.id).is_some())
        .count() as u64;
    let count = examples.len() as u64;
    let count_label = if is_puzzle_chapter {
        practice::solved_of(solved, count).text(ui.locale)
    } else {
        count.to_string()
    };
    html! {
        <details name="chapter" open={starts_open}>
            <summary>{ chapter.title.to_string() }<small>{ count_label }</small></summary>
            if chapter.parts.is_empty() {
                <>{ for examples.iter().map(|example| example_button(props, example, None)) }</>
            } else {
                <ol>{ for chapter.parts().map(|(title, examples)| part(props, title, examples)) }</ol>
            }
            if is_puzzle_chapter {
                <button
                    class="plain"
                    popovertarget="examples"
                    popovertargetaction="hide"
                    onclick={ui.click(Intent::OpenClass)}
                >
                    { practice::class().text(ui.locale) }
                </button>
                <button
                    class="plain erase"
                    aria-disabled={(solved == 0).then_some("true")}
                    onclick={ui.click(Intent::EraseProgress)}
                >
                    { practice::forget().text(ui.locale) }
                </button>
                if props.can_restore_progress {
                    <button class="plain" onclick={ui.on(|event: MouseEvent| restore_progress(&event))}>
                        { practice::restore().text(ui.locale) }
                    </button>
                }
            }
        </details>
    }
}

/// Returns the intent that restores the erased progress. The clicked button will disappear, so it passes the focus on.
fn restore_progress(event: &MouseEvent) -> Intent {
    let list = dom::closest(event, ".examples");
    if let Some(erase) = list.and_then(|list| dom::find(&list, ".erase")) {
        dom::focus_without_scrolling(&erase);
    }
    Intent::RestoreProgress
}

/// A numbered part of a chapter. The style sheet numbers its examples too.
fn part(props: &Props, title: &str, examples: &[Rc<Example>]) -> Html {
    html! {
        <li>
            <b>{ title }</b>
            <>{ for examples.iter().map(|example| example_button(props, example, None)) }</>
        </li>
    }
}

fn search_results(props: &Props, found: &[SearchHit], articles: &[Article]) -> Html {
    html! {
        <div role="group">
            <>{ for articles.iter().map(|&article| article_link(props, article)) }</>
            if found.is_empty() && articles.is_empty() {
                <p>{ words::nothing_found().text(props.ui.locale) }</p>
            }
            if found.first().is_some_and(|best| best.is_weak) {
                <p>{ words::weak_match().text(props.ui.locale) }</p>
            }
            { for found.iter().map(|hit| example_button(props, &hit.example, hit.question)) }
        </div>
    }
}

fn article_link(props: &Props, article: Article) -> Html {
    let (title, address) = match article {
        Article::Comparison => (first_steps::comparison(), first_steps::comparison_address()),
        Article::Limits => (first_steps::limits(), first_steps::limits_address()),
    };
    html! { <a class="to-tutorial" href={address.text(props.ui.locale)}>{ title.text(props.ui.locale) }</a> }
}

/// The built-in tour goes on where the user has left it, unless they have finished it.
fn first_stop(props: &Props, example: &Example) -> usize {
    let is_resumed = &*example.id == TOUR && (1..example.stops.len()).contains(&props.tour_step);
    if is_resumed { props.tour_step - 1 } else { 0 }
}

/// One example. A search result also shows the matching question and its answer.
fn example_button(props: &Props, example: &Rc<Example>, question: Option<usize>) -> Html {
    // The variant with the rule on is not listed by itself.
    let mut variants = std::iter::once(example).chain(&example.with_rule);
    let is_open = variants.any(|variant| props.open.as_ref() == Some(&variant.id));
    let open = props.ui.click(match question {
        Some(question) => Intent::OpenAnswer(example.id.clone(), question),
        None => Intent::Act(Action::OpenExample {
            example: example.clone(),
            stop: first_stop(props, example),
        }),
    });
    let on_click = move |event: MouseEvent| {
        // `detail` counts clicks, and is 0 if a key pressed the button.
        if event.detail() == 0
            && let Some(root) = dom::closest(&event, ".playground")
        {
            // Runs after the example has been rendered.
            Timeout::new(0, move || focus_example(&root)).forget();
        }
        open.emit(event);
    };
    // An example can be found both by its title and by a question.
    let key = format!("{} {}", example.id, question.is_some());
    let has_diagram = question.is_some_and(|index| example.answers_with_role_diagram(index));
    let question = question.map(|index| &example.questions[index]);
    html! {
        <button
            {key}
            popovertarget="examples"
            popovertargetaction="hide"
            aria-current={is_open.then_some("true")}
            onclick={on_click}
        >
            <span>
                if let Some((question, answer)) = question {
                    { question.to_string() }<small>{ answer.to_string() }</small>
                    if has_diagram { { role_diagram::overview(props.ui.locale) } }
                } else {
                    { example.title.to_string() }
                }
            </span>
            if let Some(moves) = props.solved.moves(&example.id) {
                <small class="solved">
                    <span aria-hidden="true">{ "✓ " }</span>
                    { practice::solved_in(moves).text(props.ui.locale) }
                </small>
            }
        </button>
    }
}

/// Focuses the open example's Next button, or else a puzzle's task or the tour's first button.
fn focus_example(root: &Element) {
    let next = dom::find(root, ":is(.example .ways, .figure-row) .primary");
    if let Some(target) = next.or_else(|| dom::find(root, ".puzzle .said, .example .ways button")) {
        dom::focus_without_scrolling(&target);
    }
}
