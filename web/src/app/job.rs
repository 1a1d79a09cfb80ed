//! Long-running work, such as playing a script or reading a trace. It runs in slices so that the page stays responsive,
//! shows progress and can cancel it.
//!
//! The app keeps a [`Job`], and the asynchronous task holds a [`JobRunner`]. They share one slot for the progress text:
//! the job owns it, and the runner has the only weak reference. A job is therefore running while that reference exists.
//! Cancelling drops the slot, which the task notices at its next [`JobRunner::checkpoint`].

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use playground_text::Text;
use yew::html::Scope;
use yew::{Callback, Component};

use super::queue;
use super::slices::Slices;

type ProgressText = RefCell<Option<Text>>;

/// A job has new progress to show.
pub(crate) struct Progress {
    pub(super) is_first: bool,
}

/// The playground's current job, if any. Starting a new job cancels the previous one.
#[derive(Default)]
pub(super) struct Job(RefCell<Rc<ProgressText>>);

impl Job {
    pub(super) fn begin<C: Component>(&self, owner: &Scope<C>) -> JobRunner<C::Message> {
        self.cancel();
        let owner = owner.clone();
        JobRunner {
            progress: Rc::downgrade(&self.0.borrow()),
            send: Callback::from(move |message: C::Message| queue::send(&owner, message)),
            slices: Slices::begin(),
        }
    }

    pub(super) fn cancel(&self) {
        // Swapping in an empty slot drops the one that the runner refers to.
        self.0.take();
    }

    pub(super) fn is_running(&self) -> bool {
        Rc::weak_count(&self.0.borrow()) > 0
    }

    pub(super) fn progress(&self) -> Option<Text> {
        self.0.borrow().borrow().clone()
    }
}

/// The handle through which a running job yields to the browser. It sends its progress and its result to the app as
/// messages of type `M`.
pub(super) struct JobRunner<M> {
    /// The slot for the progress text. It can no longer be upgraded once the job is cancelled.
    progress: Weak<ProgressText>,
    send: Callback<M>,
    slices: Slices,
}

impl<M: From<Progress>> JobRunner<M> {
    /// Yields to the browser if the slice is used up. Returns `false` if the job has been cancelled.
    pub(super) async fn checkpoint(&mut self, progress: impl FnOnce() -> Text) -> bool {
        if self.slices.is_progress_due() {
            self.show_progress(progress());
        }
        self.slices.yield_if_due().await;
        self.progress.strong_count() > 0
    }

    pub(super) fn show_progress(&self, progress: Text) {
        if let Some(slot) = self.progress.upgrade() {
            let is_first = slot.replace(Some(progress)).is_none();
            self.send.emit(Progress { is_first }.into());
        }
    }

    /// Sends the result, unless the job was cancelled.
    pub(super) fn finish(self, result: M) {
        if let Some(slot) = self.progress.upgrade() {
            slot.take();
            self.send.emit(result);
        }
    }
}
