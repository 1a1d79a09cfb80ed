//! Opens a link's code by replaying it. A short history is replayed at once; a long one continues as a background job.

use playground_session::session::{LinkReplay, Replay, Session, link_problem};
use playground_text::Text;
use yew::platform::spawn_local;

use super::Msg;
use super::job::JobRunner;

/// A replay of up to this many steps is too quick to notice.
const STEPS_AT_ONCE: u64 = 30_000;

pub(crate) struct OpenedLink {
    /// An invalid code leaves the session unchanged.
    pub(crate) is_valid: bool,
    /// Whether the replay exactly matches the session that produced the code.
    pub(crate) is_exact: bool,
    pub(crate) problem: Option<Text>,
}

/// Replays `code` and replaces `session` with the result. A long replay continues on the `runner` instead, and delivers
/// its session later, in [`Msg::Replayed`]. Without a runner, the whole history is replayed synchronously.
pub(super) fn open(session: &mut Session, code: &str, runner: Option<JobRunner<Msg>>) -> OpenedLink {
    let mut link = match LinkReplay::new(code) {
        Ok(link) => link,
        Err(error) => {
            return OpenedLink {
                is_valid: false,
                is_exact: false,
                problem: Some(link_problem(&error)),
            };
        }
    };

    // Each `advance` replays one batch of steps, and returns the session once the history is complete.
    let advances_max = match runner {
        Some(_) if link.steps() > STEPS_AT_ONCE => 0,
        Some(_) => STEPS_AT_ONCE / LinkReplay::STEPS,
        None => u64::MAX,
    };
    let mut replay = None;
    let finished = (0..advances_max).find_map(|_| link.advance());
    if let Some((opened, outcome)) = finished {
        session.replace_with(opened);
        replay = Some(outcome);
    } else if let Some(runner) = runner {
        runner.show_progress(link.progress());
        spawn_local(finish_in_background(link, session.is_scripted(), runner));
    }
    OpenedLink {
        is_valid: true,
        is_exact: replay == Some(Replay::Exact),
        problem: replay.and_then(Replay::problem),
    }
}

async fn finish_in_background(mut link: LinkReplay, is_scripted: bool, mut runner: JobRunner<Msg>) {
    while runner.checkpoint(|| link.progress()).await {
        if let Some((mut session, replay)) = link.advance() {
            session.set_scripted(is_scripted);
            return runner.finish(Msg::Replayed(Box::new(session), replay.problem()));
        }
    }
}
