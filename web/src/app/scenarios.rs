//! Plays a user-written scenario as a job, so that a long one does not block the page.

use std::rc::Rc;

use playground_session::view::{PlayedExample, ScenarioRun};
use playground_text::{Lang, Locale, Text};

use super::Msg;
use super::examples::{self, Position, UserScenario};
use super::job::JobRunner;

/// Plays a scenario and opens it at `position`. Without a position, the scenario is already open and is only
/// translated.
pub(super) async fn play(
    scenario: UserScenario,
    locale: Locale,
    position: Option<Position>,
    mut runner: JobRunner<Msg>,
) {
    let played = match ScenarioRun::with_names(&scenario.text, locale.names) {
        Ok(scenario_run) => run(scenario_run, scenario.id.clone(), locale.lang, &mut runner).await,
        Err(mistake) => Err(mistake),
    };
    match played {
        Ok(Some(played)) => runner.finish(Msg::Examples(examples::Msg::Played(played, position))),
        Ok(None) => {}
        Err(problem) => runner.finish(Msg::Examples(examples::Msg::Unplayable(scenario.id, problem, position))),
    }
}

/// Plays a parsed scenario to its end and gives the example this `id`. Returns `Ok(None)` if the job is cancelled.
pub(super) async fn run(
    mut scenario_run: ScenarioRun,
    id: Rc<str>,
    lang: Lang,
    runner: &mut JobRunner<Msg>,
) -> Result<Option<Box<PlayedExample>>, Text> {
    while scenario_run.advance() {
        let is_cancelled = !runner.checkpoint(|| scenario_run.progress()).await;
        if is_cancelled {
            return Ok(None);
        }
    }
    let progress = scenario_run.progress();
    let mut played = scenario_run.finish(lang)?;
    played.example.id = id;
    // Finishing is slow, and so is opening the example. This puts them in different frames.
    let is_wanted = runner.checkpoint(|| progress).await;
    Ok(is_wanted.then(|| Box::new(played)))
}
