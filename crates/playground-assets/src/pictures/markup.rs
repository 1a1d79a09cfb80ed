//! Finds the figures in the tutorial. This parser understands only our own markup, not HTML in general.

/// A `<raft-playground>` element, and the multiple-choice exercise that follows it.
#[derive(Debug, PartialEq)]
pub(crate) struct Figure {
    pub(crate) id: String,
    pub(crate) scenario: String,
    /// The simulated time at which the figure opens, from an attribute such as `at="150 ms"`.
    pub(crate) at_us: Option<u64>,
    /// The value of the `show` attribute.
    pub(crate) parts: String,
    pub(crate) layers: String,
    pub(crate) highlight: String,
    /// The commands that lead to the moment shown in the picture.
    pub(crate) picture: Option<String>,
    /// The commands that run to reveal the exercise's answer; `None` if there is no exercise.
    pub(crate) exercise: Option<String>,
    /// The condition under which each choice is right.
    pub(crate) choices: Vec<String>,
    /// The commands of each command button that acts on the figure.
    pub(crate) button_commands: Vec<String>,
}

pub(crate) fn figures(html: &str) -> impl Iterator<Item = Figure> {
    let elements = html.split("<raft-playground").skip(1);
    // A puzzle makes no sense as a picture.
    let figures = elements.filter(|rest| attribute(rest, "puzzle").is_none());
    figures.map(|rest| figure(rest, html))
}

/// `rest` is the part of the page from the element's attributes up to the next element.
fn figure(rest: &str, html: &str) -> Figure {
    let tag = between(rest, "", ">").unwrap_or_default();
    let id = attribute(tag, "id").unwrap_or_default();
    let button_commands = commands_for(&id, html);
    let scenario = between(rest, "text/x-raft\">", "</script>").unwrap_or_default();
    let exercise = between(rest, "<fieldset", "</fieldset>").unwrap_or_default();
    let choices = exercise
        .split("<button")
        .filter_map(|button| attribute(button, "data-if"));
    Figure {
        id,
        scenario: scenario.to_owned(),
        at_us: start_us(tag),
        parts: attribute(tag, "show").unwrap_or_default(),
        layers: attribute(tag, "layers").unwrap_or_default(),
        highlight: attribute(tag, "highlight").unwrap_or_default(),
        picture: attribute(tag, "data-picture"),
        exercise: attribute(exercise, "data-run"),
        choices: choices.collect(),
        button_commands,
    }
}

/// The `command` attribute of each button on the page that targets the figure `id`.
fn commands_for(id: &str, html: &str) -> Vec<String> {
    html.split("<button")
        .filter_map(|rest| between(rest, "", ">"))
        .filter(|button| attribute(button, "commandfor").as_deref() == Some(id))
        .filter_map(|button| attribute(button, "command"))
        .collect()
}

fn start_us(tag: &str) -> Option<u64> {
    let ms: u64 = attribute(tag, "at")?.strip_suffix(" ms")?.parse().ok()?;
    Some(ms * 1_000)
}

fn attribute(tag: &str, name: &str) -> Option<String> {
    let value = between(tag, &format!(" {name}=\""), "\"")?;
    Some(value.replace("&gt;", ">").replace("&lt;", "<"))
}

/// The text between the first `start` and the next `end`. An empty `start` matches at the beginning.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once(end)?.0)
}
