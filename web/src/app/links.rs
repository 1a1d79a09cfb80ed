//! Opens the code of a link: a short history at once, a long one as a job.

use playground_text::Text;
use raft_playground::session::{Replay, Replaying, Session, link_problem};
use yew::platform::spawn_local;

use super::Msg;
use super::job::Worker;

/// Nobody notices the replay of so many steps.
const STEPS_AT_ONCE: u64 = 30_000;

/// The result of opening a code.
pub(crate) struct Opened {
    /// If not, nothing has changed.
    pub(crate) is_valid: bool,
    /// Whether this is exactly what was shown where the code was made.
    pub(crate) is_exact: bool,
    pub(crate) problem: Option<Text>,
}

/// Without a worker, it replays all at once.
pub(super) fn open(session: &mut Session, code: &str, worker: Option<Worker>) -> Opened {
    let mut link = match Replaying::new(code) {
        Ok(link) => link,
        Err(error) => {
            return Opened {
                is_valid: false,
                is_exact: false,
                problem: Some(link_problem(&error)),
            };
        }
    };
    let pieces = worker.as_ref().map_or(u64::MAX, |_| STEPS_AT_ONCE / Replaying::STEPS);
    let replay = (0..pieces).find_map(|_| link.advance()).map(|(opened, replay)| {
        session.replace_with(opened);
        replay
    });
    if let (None, Some(worker)) = (replay, worker) {
        worker.show(link.progress());
        spawn_local(finish(link, worker));
    }
    Opened {
        is_valid: true,
        is_exact: replay == Some(Replay::Exact),
        problem: replay.and_then(Replay::problem),
    }
}

async fn finish(mut link: Replaying, mut worker: Worker) {
    while worker.rest(|| link.progress()).await {
        if let Some((session, replay)) = link.advance() {
            return worker.finish(Msg::Replayed(Box::new(session), replay.problem()));
        }
    }
}
