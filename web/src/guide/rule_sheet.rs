//! Raft's rules, as in the paper's figure 2: each clause has a switch and lights up when it applies. Below the clauses
//! are the lines of `raft-core` that ran.
//!
//! Nothing here is a live region, and the switches' names never change: the announcer reports what happens.
//!
//! A *clause* is one sentence of the figure. Some clauses belong to a *rule* that can be switched off; the others are
//! always on. A clause has a [`Light`] when servers have just followed it ("lit"), or would have but for a rule that is
//! off ("lacked"). The box below *quotes* one clause's source: the hovered or focused one, or else the one that
//! [`Lights`] names. A light's `act` holds its clause, the source lines that ran, and the `missing` rule if one is off.

use std::rc::Rc;

use playground_session::model::clauses::{CLAUSE_GROUPS, Clause, Light, Lights};
use playground_session::model::cluster::ClusterSettings;
use playground_session::model::rules::rule_texts;
use playground_session::model::source::Source;
use playground_session::session::{Action, Command};
use playground_text::{Locale, Text, clauses as words, story};
use yew::prelude::*;

use crate::ui::{Intent, Part, Ui, dom};

#[derive(PartialEq)]
pub(crate) struct Props {
    pub(crate) lights: Rc<Lights>,
    pub(crate) cluster: Rc<ClusterSettings>,
    /// The hovered or focused clause. Its source is shown instead of the active clause's.
    pub(crate) pointed: Option<Clause>,
    /// Why the open puzzle disables the switches.
    pub(crate) refusal: Option<Text>,
    pub(crate) is_readonly: bool,
    pub(crate) is_in_tab: bool,
    pub(crate) ui: Ui,
}

pub(crate) fn view(props: &Props) -> Html {
    let locale = props.ui.locale;
    let quoted = props.lights.quoted.as_ref().map(|quote| quote.act.clause);
    let clause_part = |&clause: &Clause| {
        let row_props = ClauseProps {
            clause,
            light: props.lights.of(clause).cloned(),
            is_quoted: quoted == Some(clause),
            is_on: clause.rule().is_none_or(|rule| !props.cluster.off.contains(&rule)),
            refusal: props.refusal.clone(),
            is_readonly: props.is_readonly,
            ui: props.ui.clone(),
        };
        Part::new(clause_row, row_props).html()
    };
    html! {
        <section
            class="rule-sheet"
            role={props.is_in_tab.then_some("tabpanel")}
            aria-label={words::title().text(locale)}
        >
            <div class="clauses scroller">
                <div>
                    { for CLAUSE_GROUPS.iter().map(|(heading, clauses)| html! {
                        <div role="group" aria-label={heading().text(locale)}>
                            <h2 aria-hidden="true">{ heading().text(locale) }</h2>
                            { for clauses.iter().map(clause_part) }
                        </div>
                    }) }
                </div>
            </div>
            <div class="quote scroller" tabindex="0" role="group" aria-label={words::code().text(locale)}>
                { quote(props) }
            </div>
        </section>
    }
}

#[derive(PartialEq)]
struct ClauseProps {
    clause: Clause,
    light: Option<Light>,
    is_quoted: bool,
    is_on: bool,
    refusal: Option<Text>,
    is_readonly: bool,
    ui: Ui,
}

fn clause_row(row: &ClauseProps) -> Html {
    let ClauseProps { clause, is_on, .. } = *row;
    let ui = &row.ui;
    let rule = clause.rule();
    let is_locked = row.refusal.is_some() || row.is_readonly;
    let switchable_rule = if is_locked { None } else { rule };
    let tooltip = tooltip(row);

    // A click toggles the rule. If there is none to toggle, it quotes the clause.
    let quote_clause = move || Intent::PointAtClause(Some(clause));
    let on_click = match switchable_rule {
        Some(rule) => ui.click(Action::Do(Command::SetRule { rule, on: !is_on })),
        None => ui.click(quote_clause()),
    };
    // Only keyboard focus quotes this clause. The focus left by a click must not hide the active clause's source.
    let on_focus =
        ui.on_some(move |event: FocusEvent| dom::closest(&event, ".clause:focus-visible").map(|_| quote_clause()));

    let class = classes!(
        "clause",
        row.is_quoted.then_some("quoted"),
        row.light.as_ref().map(light_class)
    );
    html! {
        <button
            {class}
            role="switch"
            aria-checked={is_on.to_string()}
            aria-disabled={switchable_rule.is_none().then_some("true")}
            title={tooltip.text(ui.locale)}
            onclick={on_click}
            onpointerover={ui.on(move |_| quote_clause())}
            onpointerout={ui.on(|_| Intent::PointAtClause(None))}
            onfocusin={on_focus}
            onfocusout={ui.on(|_| Intent::PointAtClause(None))}
        >
            { switch_icon(row) }
            <span>{ clause.text().text(ui.locale) }</span>
            if let Some(note) = clause.note() {
                <i>{ note.text(ui.locale) }</i>
            }
            <small>{ clause.section().text(ui.locale) }</small>
            <b aria-hidden="true">{ row.light.as_ref().map(|light| short_names(light, ui.locale)) }</b>
        </button>
    }
}

/// Says why the clause cannot be switched off, or else what can go wrong without it.
fn tooltip(row: &ClauseProps) -> Text {
    let Some(rule) = row.clause.rule() else {
        return words::always_on();
    };
    if let Some(refusal) = &row.refusal {
        return refusal.clone();
    }
    let [_name, risk] = rule_texts(rule);
    risk
}

/// A track whose knob is on the right while the rule is on. A clause without a rule gets a bullet instead.
fn switch_icon(row: &ClauseProps) -> Html {
    let knob_x = if row.is_on { "15" } else { "7" };
    html! {
        <svg viewBox="0 0 22 14" aria-hidden="true">
            if row.clause.rule().is_some() {
                <rect x="1" y="1" width="20" height="12" rx="6" />
                <circle cx={knob_x} cy="7" r="4" />
            } else {
                <circle cx="11" cy="7" r="2" />
            }
        </svg>
    }
}

fn light_class(light: &Light) -> &'static str {
    if light.act.missing.is_some() { "lacked" } else { "lit" }
}

/// Abbreviates the servers' names: `S2`, `S2 S4` or `S2 +3`.
fn short_names(light: &Light, locale: Locale) -> String {
    let name = |server| story::server(server).text(locale);
    match light.servers[..] {
        [] => String::new(),
        [only] => name(only),
        [one, other] => format!("{} {}", name(one), name(other)),
        [first, ref others @ ..] => format!("{} +{}", name(first), others.len()),
    }
}

/// The box below the clauses: which servers applied the quoted clause, and the source lines that ran.
fn quote(props: &Props) -> Html {
    let lights = &*props.lights;
    let locale = props.ui.locale;

    // The user's choice wins, even if that clause is not lit.
    let (clause, light) = if let Some(clause) = props.pointed {
        (clause, lights.of(clause))
    } else if let Some(light) = &lights.quoted {
        (light.act.clause, Some(light))
    } else {
        return html! { <p class="hint">{ words::hint().text(locale) }</p> };
    };

    let missing_rule = light.and_then(|light| light.act.missing);
    // If the rule that is off is not the clause's own, name that rule instead.
    let text = match missing_rule {
        Some(rule) if missing_rule != clause.rule() => {
            let [name, _risk] = rule_texts(rule);
            name
        }
        _ => clause.text(),
    };
    let servers = light.map(|light| {
        // The last light stays quoted after it has gone out, but loses its color.
        let class = lights.of(clause).map(light_class);
        html! { <b {class}>{ servers_text(light).text(locale) }</b> }
    });
    html! {
        <>
            <p>{ servers }{ text.text(locale) }</p>
            { source_lines(light.map_or(clause.source(), |light| light.act.source)) }
        </>
    }
}

/// Names the servers that followed a clause, or that lacked its rule.
fn servers_text(light: &Light) -> Text {
    let servers: Vec<_> = light.servers.iter().copied().map(story::server).collect();
    if light.act.missing.is_some() {
        words::lacked(servers)
    } else {
        words::followed(servers)
    }
}

fn source_lines(source: &Source) -> Html {
    html! {
        <div class="lines" lang="en" translate="no">
            <small>{ format!("raft-core/src/{}:{}", source.file, source.line) }</small>
            { for (source.line..).zip(source.code.lines()).map(|(number, line)| html! {
                <code data-line={number.to_string()}><span>{ line }</span></code>
            }) }
        </div>
    }
}
