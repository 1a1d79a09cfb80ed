//! Decides what a new playground shows first, and whether it starts playing.

use std::rc::Rc;

use playground_session::session::{Action, Session};
use playground_text::Text;
use yew::prelude::*;

use crate::app::job::Job;

use super::{App, links};
use crate::page::options::Options;

pub(super) struct Startup {
    pub(super) session: Session,
    /// Still running if the `state` attribute holds a long recording.
    pub(super) job: Job,
    /// The error messages about invalid attributes.
    pub(super) problems: Rc<[Text]>,
    /// Whether the page has opened paused on the "first steps" panel for new visitors.
    pub(super) awaits_play: bool,
}

impl Startup {
    pub(super) fn run(ctx: &Context<App>, reduced_motion: bool) -> Startup {
        let options = &ctx.props().options;
        let mut session = first_session(options, reduced_motion);
        let job = Job::default();
        let mut problems = options.problems.to_vec();

        let mut shows_shared_moment = false;
        if let Some(code) = &options.state {
            let opened = links::open(&mut session, code, Some(job.begin(ctx.link())));
            shows_shared_moment = opened.is_exact;
            problems.extend(opened.problem);
        }
        if job.progress().is_some() {
            ctx.props().script.notify("busy", &());
        }

        // A shared moment starts paused so that it can be studied. With reduced motion, everything does.
        let plays = options.autoplay && !reduced_motion && !shows_shared_moment;
        session.update(if plays { Action::Play } else { Action::Pause });
        Startup {
            session,
            job,
            problems: problems.into(),
            awaits_play: options.is_plain_address && !plays,
        }
    }
}

/// The session that a playground starts with, whose cluster the attributes describe. A plain embed and the full page
/// without parameters play the opening, or show only its result if the user prefers reduced motion.
fn first_session(options: &Options, reduced_motion: bool) -> Session {
    let mut session = Session::with_config(options.config.clone(), options.seed);
    session.set_full_page(options.full_page);
    if options.is_plain_address || options.plays_opening {
        session.start_opening();
        if reduced_motion {
            session.finish_opening();
        }
    }
    if let Some(milli) = options.slowdown_milli {
        session.update(Action::set_speed(milli, options.is_paced));
    }
    session
}
