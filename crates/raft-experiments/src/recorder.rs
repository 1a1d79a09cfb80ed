//! A trial's cluster, together with the recording that replays it on the page.
//!
//! The recording is shared as a [`Code`], the text in a link. A code *opens* at the moment that the page shows first.

use raft_sim::{Code, Command, Config, Instant, Moment, Observer, Recording, TraceHash, World};

/// A world that records its commands. Unlike a `Timeline`, it keeps no events or checkpoints, so it is faster.
pub(crate) struct Recorder {
    world: World,
    recording: Recording,
    /// The time at which the recording should open. Cleared once the world reaches it.
    opens_at: Option<Instant>,
    /// The moment at which the recording opens, and the hash with which the page verifies its replay up to there.
    opening: (Moment, TraceHash),
}

impl Recorder {
    pub(crate) fn new(config: Config, seed: u64) -> Recorder {
        let world = World::new(config.clone(), seed);
        Recorder {
            opening: (world.moment(), world.trace_hash()),
            opens_at: None,
            recording: Recording::new(config, seed),
            world,
        }
    }

    pub(crate) fn world(&self) -> &World {
        &self.world
    }

    pub(crate) fn command(&mut self, command: Command) {
        let moment = self.world.moment();
        self.world.command(&command, &mut ());
        self.recording.commands.push((moment, command));
    }

    /// Executes the next step, unless it is later than `last`. Returns whether it did.
    pub(crate) fn step_until(&mut self, last: Instant, observer: &mut dyn Observer) -> bool {
        self.world.next_step_at().is_some_and(|next| next <= last) && self.world.step(observer)
    }

    pub(crate) fn advance_to(&mut self, at: Instant) {
        if let Some(opens_at) = self.opens_at.take_if(|opens_at| *opens_at <= at) {
            self.world.advance_to(opens_at, &mut ());
            self.opening = (self.world.moment(), self.world.trace_hash());
        }
        self.world.advance_to(at, &mut ());
    }

    /// Makes the recording open at this time, once [`Recorder::advance_to`] has reached it. A past time means now.
    pub(crate) fn open_at(&mut self, at: Instant) {
        self.opens_at = Some(at.max(self.world.now()));
    }

    pub(crate) fn code(&self) -> Code {
        let (moment, hash) = self.opening;
        Code::new(self.recording.clone(), moment, hash)
    }

    /// # Panics
    ///
    /// Panics if one of Raft's guarantees was violated, because the trial would then have measured a bug.
    pub(crate) fn assert_correct(&self, seed: u64) {
        let properties = self.world.properties().expect("trials are watched");
        let violation = properties.violations().next();
        assert!(violation.is_none(), "seed {seed}: {violation:?}");
    }

    /// Opens the code as the page does, and checks that it leads to exactly this world. Returns its opening time.
    #[cfg(test)]
    pub(crate) fn assert_replays(&self) -> Instant {
        let code = Code::decode(&self.code().encode()).expect("a valid code");
        let mut timeline = raft_sim::Timeline::replay(code.recording.clone());
        timeline.seek(code.moment);
        assert_eq!(timeline.moment(), code.moment);
        assert!(code.matches(timeline.world().trace_hash()));
        while timeline.world().steps() < self.world.steps() {
            assert!(timeline.step_forward());
        }
        assert_eq!(timeline.world().trace_hash(), self.world.trace_hash());
        code.moment.at
    }
}
