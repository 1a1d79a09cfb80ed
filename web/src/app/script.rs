//! Plays the script of an example that somebody has written. This code is loaded for the first such example.

use playground_text::{Lang, Text};
use raft_playground::view::{Played, Script};
use yew::platform::spawn_local;

use super::Msg;
use super::examples::{self, Own, Place};
use super::job::Worker;

/// What is to be played.
pub(super) struct Task {
    pub(super) own: Own,
    pub(super) lang: Lang,
    /// Where to open the example; none: it is open, and is to speak another language.
    pub(super) place: Option<Place>,
}

pub(super) fn run(task: Task, mut worker: Worker) {
    spawn_local(async move {
        if let Some(played) = play(&task, &mut worker).await.transpose() {
            worker.finish(played.map_or_else(Msg::Failed, |played| {
                Msg::Examples(examples::Msg::Played(played, task.place))
            }));
        }
    });
}

/// Nothing if it is cancelled.
async fn play(task: &Task, worker: &mut Worker) -> Result<Option<Box<Played>>, Text> {
    let mut script = Script::new(&task.own.text)?;
    while script.advance() {
        if !worker.rest(|| script.progress()).await {
            return Ok(None);
        }
    }
    let mut played = script.finish(task.lang)?;
    played.example.id = task.own.id.clone();
    Ok(Some(Box::new(played)))
}
