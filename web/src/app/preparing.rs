//! Has the session simulate in slices what an action or a code needs, before the app goes on with it.

use playground_session::session::{Action, Destination, Session};
use playground_text::Text;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::drawing::Pace;
use super::job::JobRunner;
use super::{App, Msg};

/// Whatever needs no more pieces than this takes effect during the click, on any machine.
const PIECES_AT_ONCE: usize = 8;

impl App {
    /// Applies an action, after any long simulation that it needs. Returns whether a render is needed.
    pub(super) fn prepare_and_act(&mut self, ctx: &Context<App>, action: Action) -> bool {
        let is_undo = matches!(action, Action::Undo | Action::Redo);
        if is_undo
            && self.errands.preparation.is_running()
            && let Some(later) = &mut self.errands.later_undos
        {
            later.push(action);
            return false;
        }

        let is_ignored = self.trace.borrow().is_some() || (self.appearance.is_readonly && action.changes_cluster());
        let session = self.session.get_mut();
        if is_ignored || is_quick(|| session.prepare(&action)) {
            return self.on_action(ctx, &action);
        }

        // Random faults would change the history that the action is meant for.
        session.update(Action::Pause);
        let history = session.history();
        let scope = ctx.link().clone();
        let mut runner = self.errands.preparation.begin(&scope);
        self.errands.later_undos = is_undo.then(Vec::new);
        spawn_local(async move {
            let is_on_screen = |app: &App| app.session.borrow().history() == history && app.trace.borrow().is_none();
            let next_piece = || {
                let app = scope.get_component().filter(|app| is_on_screen(app))?;
                app.session.borrow_mut().prepare(&action)
            };
            if run_pieces(next_piece, &mut runner).await {
                let still_applies = scope.get_component().is_some_and(|app| is_on_screen(&app));
                runner.finish(Msg::Prepared(still_applies.then_some(action)));
            }
        });
        self.refresh(ctx, Pace::Whole);
        true
    }

    pub(super) fn on_prepared(&mut self, ctx: &Context<App>, action: &Action) {
        let later_undos = self.errands.later_undos.take();
        self.on_action(ctx, action);
        for action in later_undos.into_iter().flatten() {
            self.prepare_and_act(ctx, action);
        }
    }

    /// Returns whether a code can be opened now. If `prepare` needs long, it goes on as the app's job, which then sends
    /// `retry`.
    pub(super) fn prepare_to_open(
        &mut self,
        ctx: &Context<App>,
        code: &str,
        prepare: fn(&mut Session, &Destination) -> Option<Text>,
        retry: Msg,
    ) -> bool {
        let Some(destination) = Destination::decode(code) else {
            // Opening it reports the problem.
            return true;
        };
        if is_quick(|| prepare(self.session.get_mut(), &destination)) {
            return true;
        }
        self.abandon_opening(&ctx.props().script);
        self.errands.preparation.cancel();
        let scope = ctx.link().clone();
        let mut runner = self.job.begin(&scope);
        spawn_local(async move {
            let next_piece = || prepare(&mut scope.get_component()?.session.borrow_mut(), &destination);
            if run_pieces(next_piece, &mut runner).await {
                runner.finish(retry);
            }
        });
        false
    }
}

/// Prepares a few pieces, and returns whether they were all.
fn is_quick(mut next_piece: impl FnMut() -> Option<Text>) -> bool {
    (0..PIECES_AT_ONCE).any(|_| next_piece().is_none())
}

/// Prepares all the pieces. Returns false if the job is canceled.
async fn run_pieces(next_piece: impl Fn() -> Option<Text>, runner: &mut JobRunner<Msg>) -> bool {
    while let Some(progress) = next_piece() {
        if !runner.checkpoint(|| progress).await {
            return false;
        }
    }
    true
}
