//! Turns played scenarios into examples, and builds the library of the built-in scenarios.
//!
//! A `Scenario` is a script with texts in English and Chinese. Playing it gives a `Play`: a recording, and the moment
//! of each caption. An `Example` combines the two in one language, as plain data that the page can open without playing
//! the script. A built-in example with a rule off, unless it is a puzzle, also carries a twin with all rules on.

use std::collections::HashMap;
use std::rc::Rc;

use playground_model::example::{Awaited, Example, Narration, Stop};
use playground_model::exercise::{Exercise, Puzzle};
use playground_model::sequence_options::{Note, SequenceOptions};
use playground_model::{Actor, label, prose};
use playground_text::{Lang, examples as words};
use raft_core::Payload;
use raft_scenario::{
    Condition, EventFilter, Lifeline, LocalizedText, MessageFate, Play, Scenario, ScriptAction, ServerEvent, When,
};
use raft_sim::{Command, Instant, Moment, Operation, Timeline};

use super::cast::cast;
use super::looks::{presentation, sequence_options};
use super::sequence::plot_start_us;
use super::steps_back::add_steps_back;

#[cfg(not(target_family = "wasm"))]
pub use included::library;

/// The built-in scenarios. The page does not include this module and loads the examples from a file instead.
#[cfg(not(target_family = "wasm"))]
mod included;

/// About as long as a message takes.
const LEAD_IN_US: u64 = 10_000;

/// Converts a played scenario into an example. `code` is its recording, positioned at the first stop, and `end`
/// is the moment at which it ends. The ID, the twin and the outcomes are left empty for the caller to fill in.
/// `history` has been replayed at least up to the first stop.
pub(super) fn to_example(
    scenario: &Scenario,
    play: &Play,
    history: &Timeline,
    end: Moment,
    code: Rc<str>,
    lang: Lang,
) -> Example {
    let localized = |text: &LocalizedText| in_lang(text, lang);
    let mut stops = to_stops(scenario, play, end, lang);
    let search_terms = search_terms(scenario, lang);

    let sequence = to_sequence_options(scenario, play, history, stops[0].moment(), lang);
    let start = plot_start(play, history, &sequence).min(stops[0].moment());
    add_outlines(scenario, play, &mut stops, lang);
    // Record at each stop how far the leader has lowered its followers' nextIndex since the previous one.
    add_steps_back(&play.recording, &mut stops);

    let mut cast = cast(play, start, &stops);
    cast.writes = first_writes(play);
    cast.subject = subject(&cast.writes, &stops);
    // A server with a name gets room in the ring, even if it never joins.
    cast.servers = cast.servers.max(scenario.presentation.names.given().len());

    let presentation = presentation(scenario).expect("it was checked when the scenario was parsed");

    Example {
        id: Rc::default(),
        title: localized(&scenario.title),
        text: localized(&scenario.text),
        code,
        start_step: start.step,
        start_us: start.at.0,
        questions: scenario
            .questions
            .iter()
            .map(|pair| (localized(&pair.question), localized(&pair.answer)))
            .collect(),
        also: search_terms.join("\n").into(),
        with_rule: None,
        outcomes: Vec::new(),
        cast,
        presentation,
        sequence,
        stops,
        planned_stops: play.recording.planned_stops.clone(),
    }
}

fn first_writes(play: &Play) -> Vec<String> {
    /// A script can have thousands of writes.
    const CONSIDERED_MAX: usize = 32;
    let writes = play.recording.commands.iter().filter_map(|(_, command)| match command {
        Command::Ask {
            operation: Operation::Write(write),
            ..
        } => Some(label::write(write).to_string()),
        _ => None,
    });
    writes.take(CONSIDERED_MAX).collect()
}

/// The write that the captions name most often, or the only write. Of equals, the first wins.
fn subject(writes: &[String], stops: &[Stop]) -> Option<String> {
    let mentions = |write: &String| stops.iter().filter(|stop| prose::names(&stop.text, write)).count();
    let named = writes
        .iter()
        .rev()
        .filter(|write| writes.len() == 1 || mentions(write) > 0);
    named.max_by_key(|write| mentions(write)).cloned()
}

/// Where the film begins: with the sequence diagram, and before any command at that time. If the author has something
/// to say before then, the opening is part of the first step.
fn plot_start(play: &Play, history: &Timeline, sequence: &SequenceOptions) -> Moment {
    let at = match play.narration.first() {
        Some(line) if line.moment.at.0 < sequence.from_us => play.plot_start.unwrap_or_default(),
        // A first line that only sets the scene would have a frozen picture, so it gets the last messages before it.
        Some(line)
            if line.moment.at.0 == sequence.from_us && line.from == line.moment && sequence.from_step.is_none() =>
        {
            Instant(sequence.from_us.saturating_sub(LEAD_IN_US))
        }
        _ => Instant(sequence.from_us),
    };
    let mut commands = play.recording.commands.iter().map(|&(moment, _)| moment);
    let first_command = commands.find(|moment| moment.at == at && moment.step >= sequence.from_step.unwrap_or(0));
    first_command.unwrap_or_else(|| {
        let mut timeline = history.clone();
        timeline.seek_to(at);
        timeline.moment()
    })
}

/// Gives each stop the author's lines on the way there, and the steps that the script has waited for.
fn add_outlines(scenario: &Scenario, play: &Play, stops: &mut [Stop], lang: Lang) {
    let mut follows_question = false;
    for stop in stops.iter_mut() {
        stop.outline.leads_to_question = stop.is_question && !follows_question;
        follows_question = stop.is_question;
    }

    let last = stops.len() - 1;
    for narration in &play.narration {
        // Without captions, all lines lead to the stop at the end.
        let index = if play.stops.is_empty() { last } else { narration.stop };
        let Some(stop) = stops.get_mut(index) else { break };
        stop.outline.narration.push(Narration {
            from_step: narration.from.step,
            step: narration.moment.step,
            us: narration.moment.at.0,
            servers: narration.servers.iter().map(|server| server.0).collect(),
            text: in_lang(&narration.text, lang),
        });
    }

    let mut unmatched_lines: HashMap<usize, &[Condition]> = HashMap::new();
    for block in &scenario.script {
        if let When::Until(conditions) = &block.when {
            unmatched_lines.insert(block.line, conditions);
        }
    }
    // A line's first entry is the moment at which its block was triggered.
    for (line, moment) in &play.lines {
        let Some(conditions) = unmatched_lines.remove(line) else {
            continue;
        };
        let Some(stop) = stops.iter_mut().find(|stop| stop.step >= moment.step) else {
            continue;
        };
        stop.outline.awaited_steps.push(moment.step);
        if stop.step == moment.step {
            stop.outline.is_at_awaited = stop.us == moment.at.0;
            stop.outline.awaited = conditions.last().map(awaited_by).unwrap_or_default();
        }
    }
}

fn awaited_by(condition: &Condition) -> Awaited {
    let event = match condition {
        Condition::InFlight(_) => return Awaited::Sending,
        Condition::Happened(_, event) | Condition::HappenedTimes(_, event, _) | Condition::Ever(event) => event,
        _ => return Awaited::Change,
    };
    match event {
        EventFilter::Message(MessageFate::Received | MessageFate::Missed, _) => Awaited::Arrival,
        // A server's verdict on a request shows in its reply.
        EventFilter::Message(MessageFate::Sent, _)
        | EventFilter::Event(
            ServerEvent::Granted
            | ServerEvent::GrantedPreVote
            | ServerEvent::Denied(_)
            | ServerEvent::RejectedTerm
            | ServerEvent::RejectedEntries,
            _,
        ) => Awaited::Sending,
        EventFilter::Event(..) => Awaited::Change,
    }
}

/// The sequence diagram's options: those that the script sets, and those that depend on how it played.
fn to_sequence_options(
    scenario: &Scenario,
    play: &Play,
    history: &Timeline,
    first_stop: Moment,
    lang: Lang,
) -> SequenceOptions {
    let DiagramStarts { start, breaks } = diagram_starts(scenario, play);

    // Start at `begin the diagram`, or else after the election that `leader:` asks for. If the script has neither,
    // choose a time from the recording.
    let from_us = match start.map(|start| start.at).or(play.plot_start) {
        Some(at) => at.0,
        None => plot_start_us(history, first_stop),
    };

    // The operator needs a lifeline only if the diagram includes one of its requests to the leader.
    let is_shown_operator_request =
        |(moment, command): &(Moment, Command)| moment.at.0 >= from_us && label::request_to_leader(command).is_some();
    let mut options = sequence_options(scenario).expect("it was checked when the scenario was parsed");
    options.omissions.no_ops |= scenario.presentation.hide.is_none() && are_no_ops_incidental(play);
    SequenceOptions {
        from_us,
        from_step: start.map(|start| start.step),
        breaks: breaks.iter().map(|moment| (moment.step, moment.at.0)).collect(),
        has_operator: play.recording.commands.iter().any(is_shown_operator_request),
        notes: play.notes.iter().map(|note| to_note(note, lang)).collect(),
        ..options
    }
}

/// An example with clients is about their requests. But a no-op that follows a write can be what commits it (§5.4.2).
fn are_no_ops_incidental(play: &Play) -> bool {
    let has_later_no_op = play.world.servers().iter().any(|server| {
        let log = server.log();
        let are_no_ops = log
            .iter_from(log.first_index())
            .map(|(_, entry)| matches!(entry.payload, Payload::NoOp));
        are_no_ops.skip_while(|&is_no_op| is_no_op).any(|is_no_op| is_no_op)
    });
    !play.world.clients().is_empty() && !has_later_no_op
}

/// The example's stops. There is always at least one.
fn to_stops(scenario: &Scenario, play: &Play, end: Moment, lang: Lang) -> Vec<Stop> {
    let mut stops: Vec<Stop> = play.stops.iter().map(|stop| to_stop(scenario, stop, lang)).collect();
    let has_captions = !stops.is_empty();
    if !has_captions {
        // A scenario without captions gets a single stop at its end.
        stops.push(Stop {
            text: in_lang(&scenario.text, lang),
            is_end: true,
            ..blank_stop(end)
        });
    }

    // If the parser had to choose the initial terms, a stop at the start shows them. Links and `image:` lines count it.
    if scenario.has_chosen_terms && !has_captions && end != Moment::default() {
        let text = match &*stops[0].text {
            "" => words::initial_state().text(lang).into(),
            description => description.into(),
        };
        let start = blank_stop(Moment::default());
        stops.insert(0, Stop { text, ..start });
    }
    stops
}

fn to_stop(scenario: &Scenario, stop: &raft_scenario::Stop, lang: Lang) -> Stop {
    let localized = |text: &LocalizedText| in_lang(text, lang);
    Stop {
        exercise: to_exercise(scenario, stop, lang),
        // If the `when` before the caption timed out, the caption may be untrue, so it names that line.
        text: match stop.missed_line {
            Some(line) => words::missed_caption(line as u64, &localized(&stop.text))
                .text(lang)
                .into(),
            None => localized(&stop.text),
        },
        is_question: stop.is_question,
        servers: stop.servers.iter().map(|server| server.0).collect(),
        entries: stop.entries.iter().map(|index| index.0).collect(),
        clients: stop.clients.iter().map(|client| client.0).collect(),
        notes: stop
            .notes
            .iter()
            .map(|(server, note)| (server.0, localized(note)))
            .collect(),
        ..blank_stop(stop.moment)
    }
}

/// What a stop asks of the user: to meet goals, or else to choose an answer.
fn to_exercise(scenario: &Scenario, stop: &raft_scenario::Stop, lang: Lang) -> Option<Exercise> {
    let localized = |text: &LocalizedText| in_lang(text, lang);
    if stop.task.goals.is_empty() {
        return stop.right_choice.map(|right| Exercise::Choices {
            words: stop.choices.iter().map(localized).collect(),
            right,
        });
    }
    Some(Exercise::Goals {
        task: stop.task.source.as_str().into(),
        words: stop.task.goals.iter().map(|goal| localized(&goal.words)).collect(),
        puzzle: scenario.puzzle.as_ref().map(|puzzle| Puzzle {
            moves: puzzle.moves,
            // `line` is where the script says `solution:`.
            has_solution: puzzle.line.is_some(),
            hint: localized(&puzzle.hint),
        }),
    })
}

fn to_note((moment, lifeline, text): &(Moment, Lifeline, LocalizedText), lang: Lang) -> Note {
    Note {
        step: moment.step,
        us: moment.at.0,
        actor: match lifeline {
            Lifeline::Server(server) => Actor::Server(server.0),
            Lifeline::Client(client) => Actor::Client(client.0),
            Lifeline::Operator => Actor::Operator,
        },
        text: in_lang(text, lang),
    }
}

/// Extra terms under which a search finds the example: its questions and title in the other language, and its keywords
/// in both.
fn search_terms(scenario: &Scenario, lang: Lang) -> Vec<Rc<str>> {
    let other_lang = if lang == Lang::En { Lang::Zh } else { Lang::En };
    let questions = scenario.questions.iter().map(|pair| &pair.question);
    let texts = questions.chain([&scenario.title]).map(|text| in_lang(text, other_lang));
    let keywords = [&scenario.keywords.en, &scenario.keywords.zh];
    let keywords = keywords.into_iter().flat_map(|words| words.split([',', '，', '、']));
    texts.chain(keywords.map(|words| words.trim().into())).collect()
}

fn in_lang(text: &LocalizedText, lang: Lang) -> Rc<str> {
    match lang {
        Lang::En | Lang::Added(_) => text.en.as_str().into(),
        Lang::Zh => text.zh.as_str().into(),
    }
}

/// When the instruction `begin the diagram` ran.
struct DiagramStarts {
    /// The last time before the first caption.
    start: Option<Moment>,
    /// Each time after the first caption. The diagram begins anew at these moments.
    breaks: Vec<Moment>,
}

fn diagram_starts(scenario: &Scenario, play: &Play) -> DiagramStarts {
    let mut start = None;
    let mut breaks = Vec::new();
    let mut has_caption = false;
    for step in &scenario.script {
        for (line, _text, action) in &step.actions {
            match action {
                ScriptAction::Say(_) => has_caption = true,
                ScriptAction::BeginDiagram if has_caption => breaks.extend(moment_of_line(play, *line)),
                // Start at the step's first line, so that the diagram includes the step's other instructions.
                ScriptAction::BeginDiagram => start = moment_of_line(play, step.line),
                _ => {}
            }
        }
    }
    DiagramStarts { start, breaks }
}

/// When a line of the script first ran, if it ran at all.
fn moment_of_line(play: &Play, line: usize) -> Option<Moment> {
    let (_, moment) = play.lines.iter().find(|(played, _)| *played == line)?;
    Some(*moment)
}

fn blank_stop(moment: Moment) -> Stop {
    Stop {
        step: moment.step,
        us: moment.at.0,
        ..Stop::default()
    }
}
