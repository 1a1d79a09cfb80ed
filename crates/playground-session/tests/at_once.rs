//! Draws clips and strips without the pauses that the page makes.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use playground_session::clip::{Clip, Look, Range, Reel};
use playground_session::picture::svg::Element;
use playground_text::Text;

pub(crate) trait AtOnce {
    fn reel_at_once(&mut self, range: &Range, look: &Look) -> Result<Reel, Text>;
    fn strip_at_once(&mut self, range: &Range, look: &Look) -> Result<Element, Text>;
}

impl AtOnce for Clip {
    fn reel_at_once(&mut self, range: &Range, look: &Look) -> Result<Reel, Text> {
        finish(self.reel(range, look, async |_| true))
    }

    fn strip_at_once(&mut self, range: &Range, look: &Look) -> Result<Element, Text> {
        finish(self.strip(range, look, async |_| true))
    }
}

pub(crate) fn finish<T>(work: impl Future<Output = T>) -> T {
    match pin!(work).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => panic!("a checkpoint has waited"),
    }
}
