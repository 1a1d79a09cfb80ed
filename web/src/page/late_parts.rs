//! The parts that the first picture does not need. Only the second WebAssembly file calls [`loaded`], so their code is there.

use std::rc::Rc;

use raft_playground::lesson::Held;
use raft_playground::model::details::Details;
use raft_playground::model::example::Stop;
use raft_playground::model::practice::{Hint, Outcome, Practice, Subject};
use raft_playground::model::{LogRow, Role, Scene, Selection, Server};

use yew::{Callback, Html};

use super::Page;
use super::options::Show;
use crate::guide::first_steps::{self, Words};
use crate::guide::panel_focus::has_details;
use crate::guide::{class, details, example, figure, guarantees, lesson, prediction, progress, puzzle, story, tabs};
use crate::logs;
use crate::menus::{actions, examples, help, lesson_menu, menu, settings_panel, share};
use crate::ring::{clients, legend, partition_line, pointer};
use crate::time::{branches, diagram, lanes};
use crate::ui::recycled_keys::RecycledKeys;
use crate::ui::solved::Solved;
use crate::ui::{Part, Ui};

/// Makes [`Late`] and [`loaded`] from rows `Name => view, properties;`. With `?` in its properties, a part can be absent.
macro_rules! late_parts {
    (|$page:ident, $scene:ident, $ui:ident| $($name:ident => $view:path, $props:expr;)*) => {
        #[derive(Clone, Copy)]
        pub(crate) enum Late {
            $($name,)*
        }

        pub(crate) fn loaded(part: Late, $page: &Page) -> Part {
            let ($scene, $ui) = ($page.scene, $page.ui.clone());
            let present = || Some(match part {
                $(Late::$name => Part::new($view, $props),)*
            });
            present().unwrap_or_default()
        }
    };
}

late_parts! { |page, scene, ui|
    Branches => branches::view, branches::Props { branches: scene.branch_list.clone()?, ui };
    Class => class_page, (page.panels.class.clone()?, class::Props { library: page.library.cloned(), ui });
    Clients => clients::view, clients::Props { clients: scene.clients.clone(), selection: scene.selection, ui };
    Details => details::view, details::Props {
        details: scene.details.clone(),
        logs: hidden_logs(page).filter(|_| matches!(scene.details.as_deref(), Some(Details::Write(_)))),
        can_go_back: scene.can_go_back,
        practice: scene.practice.clone(),
        ui,
    };
    Diagram => diagram::view, diagram::Props { diagram: scene.diagram.clone()?, selection: scene.selection, ui };
    Example => Part::html, example_or_puzzle(page)?;
    Examples => examples::list, examples::Props {
        library: page.library.cloned(),
        has_failed: page.has_library_failed,
        query: page.panels.query.clone(),
        open: scene.example.as_ref().map(|open| open.example.id.clone()),
        solved: solved(page),
        ui,
    };
    Figure => figure::view, figure::Props {
        lights: page.panels.lights.clone()?,
        cluster: scene.cluster.clone(),
        pointed: page.panels.clause,
        refusal: scene.practice.as_ref().and_then(|practice| practice.no_switches.clone()),
        is_readonly: page.appearance.is_readonly,
        is_in_tab: page.appearance.show == Show::ALL,
        ui,
    };
    FirstSteps => first_steps::view, page.first_steps(Words::of(scene, page.appearance.frame.has_logs));
    Guarantees => guarantees::view, (scene.selection == Selection::Guarantees).then(|| guarantees::Props {
        properties: scene.properties.clone(),
        seen: scene.seen.clone(),
        seed: page.seed,
        can_go_back: scene.can_go_back,
        ui,
    })?;
    Help => help::dialog, ui.lang;
    Lanes => lanes::past, page.lanes();
    Legend => legend::view, legend::Props { signs: page.panels.signs.clone(), playing: scene.playing, lang: ui.lang };
    Lesson => lesson::view, lesson::Props {
        held: page.panels.classroom.as_ref()?.held.clone()?,
        library: page.library.cloned(),
        shared: page.panels.shared.clone(),
        ui,
    };
    LessonMenu => lesson_menu::view, lessons(page);
    Logs => logs::view, logs::Props {
        logs: scene.logs.clone(),
        servers: page.servers.clone(),
        selection: scene.selection,
        marked: scene.marked,
        pointed: page.panels.pointed,
        highlights: current_stop(scene).and_then(|stop| Some([*stop.entries.iter().min()?, *stop.entries.iter().max()?])),
        columns: page.panels.log_scroll.columns(&scene.logs),
        at_end: page.panels.log_scroll.is_at_end(),
        ui,
    };
    Marks => lanes::marks, page.lanes();
    Menu => menu::view, menu::Props { menu: scene.menu.clone(), ui };
    MoreActions => actions::more, page.now();
    PartitionLine => partition_line::view, partition_line::Props {
        servers: scene.servers.len(),
        line: page.partitioning.line,
        lang: ui.lang,
    };
    Pointer => pointer::view, page.panels.classroom.as_ref()?.is_pointing.then_some(())?;
    Prediction => prediction::view, (scene.prediction().filter(|_| !has_details(scene))?.clone(), ui);
    Presets => actions::presets, (page.now(), page.partitioning.side);
    Progress => progress::view, (page.progress.clone()?, ui);
    Rules => settings_panel::rule_switches, settings(scene, ui);
    Settings => settings_panel::settings, settings(scene, ui);
    Share => share::menu, share::Props { shared: page.panels.shared.clone(), is_readonly: page.appearance.is_readonly, ui };
    Highlights => example::highlights, example::HighlightsProps { servers: scene.servers.len(), at: pointed_at(scene) };
    Story => story::view, story::Props {
        story: scene.story.clone(),
        before: scene.story_before,
        is_new: is_new(scene),
        lines: page.panels.lines.lines(scene.story.len()),
        shown: RecycledKeys::update(&page.panels.line_keys, scene.story_before, scene.story.len() as u64),
        ui,
    };
    Verdict => tabs::verdict, (scene.properties.clone(), ui);
}

/// What stands in for a part until the file is loaded.
pub(crate) fn placeholder(part: Late, page: &Page) -> Part {
    match part {
        Late::FirstSteps => Part::new(first_steps::view, page.first_steps(Words::at_first(page.scene))),
        Late::Lanes => Part::new(lanes::waiting, page.scene.lanes.len() as u64),
        Late::Story => Part::new(story::before_loaded, (is_new(page.scene), page.ui.lang)),
        _ => Part::default(),
    }
}

fn example_or_puzzle(page: &Page) -> Option<Part> {
    let (open, library, ui) = (page.scene.example.clone()?, page.library.cloned(), page.ui.clone());
    let practice = page.scene.practice.as_deref().cloned().unwrap_or_default();
    let Practice {
        goals: percents,
        attempt,
        guess,
        ..
    } = practice;
    let Some(attempt) = attempt else {
        let logs = hidden_logs(page);
        let held = page.panels.classroom.as_deref().and_then(|room| room.held.as_ref());
        return Some(Part::new(
            example::view,
            example::Props {
                open,
                percents,
                guess,
                library,
                logs,
                lesson_goes_on: held.is_some_and(Held::goes_on),
                ui,
            },
        ));
    };
    let (solved, shared) = (solved(page), page.panels.shared.clone());
    Some(Part::new(
        puzzle::view,
        puzzle::Props {
            open,
            attempt,
            percents,
            library,
            solved,
            shared,
            ui,
        },
    ))
}

fn lessons(page: &Page) -> lesson_menu::Props {
    let room = page.panels.classroom.as_deref().cloned().unwrap_or_default();
    lesson_menu::Props {
        mine: page.appearance.is_full_page.then_some(room.mine),
        last: room.last,
        can_undo: room.before_removal.is_some(),
        problem: room.problem,
        shared: page.panels.shared.clone(),
        library: page.library.cloned(),
        is_pointing: room.is_pointing,
        ui: page.ui.clone(),
    }
}

/// Nothing is read from the browser before there is a list of puzzles to show it in.
fn solved(page: &Page) -> Solved {
    page.library.map_or_else(Solved::default, |_| Solved::read())
}

fn class_page((view, props): &(Callback<class::Props, Html>, class::Props)) -> Html {
    view.emit(props.clone())
}

/// Whether the cluster stands at its start.
fn is_new(scene: &Scene) -> bool {
    let waits = |server: &Server| server.term == 0 && server.role == Role::Follower;
    !scene.playing && scene.servers.iter().all(waits)
}

fn settings(scene: &Scene, ui: Ui) -> settings_panel::Props {
    let (cluster, settings) = (scene.cluster.clone(), scene.settings.clone());
    let practice = scene.practice.clone();
    settings_panel::Props {
        cluster,
        settings,
        practice,
        ui,
    }
}

/// The logs, if they cannot be seen beside the guide.
fn hidden_logs(page: &Page) -> Option<Rc<[LogRow]>> {
    (!page.appearance.shows_logs()).then(|| page.scene.logs.clone())
}

/// The servers and clients to look at. In the tour they follow from what the user has done.
fn pointed_at(scene: &Scene) -> Option<(Vec<u64>, Vec<u64>)> {
    let (open, stop) = (scene.example.as_ref()?, current_stop(scene)?);
    let servers = match open.hint {
        _ if !open.is_tour() => return Some((stop.servers.clone(), stop.clients.clone())),
        Some(Hint::CrashLeader(server) | Hint::Restart(server) | Hint::WriteTo(server)) => vec![server],
        _ if open.subject == Some(Subject::Candidate) => stop.servers.clone(),
        _ => Vec::new(),
    };
    Some((servers, Vec::new()))
}

/// The stop of the open example, while its caption is about what is shown.
fn current_stop(scene: &Scene) -> Option<&Stop> {
    let open = scene.example.as_ref();
    let attempt = scene.practice.as_ref().and_then(|practice| practice.attempt.as_ref());
    let has_moved = attempt.is_some_and(|attempt| attempt.outcome != Outcome::Open { moves: 0 });
    open.filter(|open| !open.has_left && !open.is_running && !has_moved)?
        .stop()
}
