//! Scripts with a fixed plot, for bugs that need a longer sequence of events than random faults ever produce.
//!
//! Both plots need five servers. Times are in percent of the election timeout, so a step at 350 comes 3.5 timeouts
//! after the start. Where a plot needs an election, it leaves two or three timeouts for it.

use crate::script::{Group, NO_SERVERS, ScriptStep, StepAction, StepTarget};

pub(crate) const SERVERS: usize = 5;

const S1: Group = 0b00001;
const S2: Group = 0b00010;
const S3: Group = 0b00100;
const S4: Group = 0b01000;
const S5: Group = 0b10000;

/// How many writes S1 gets at once. The other side of the partition gets one per server, so its logs stay shorter.
const WRITES_PER_BURST: usize = 4;

/// Makes the action that keeps a server from running for the given number of microseconds.
pub(crate) type Stop = fn(u64) -> StepAction;

pub(crate) struct Plot {
    timeout_us: u64,
    /// How a server is kept from running: with a pause or a crash of the given length.
    stop: Stop,
    pub(crate) steps: Vec<ScriptStep>,
    pub(crate) end_us: u64,
}

impl Plot {
    /// S1 leads twice, and its log is truncated in between. S2's acknowledgement from the first term is stale in the
    /// second, whether S1 remembers it or, with `delays_reply`, receives it late.
    pub(crate) fn second_leadership(timeout_us: u64, stop: Stop, delays_reply: bool) -> Plot {
        let mut plot = Plot::diverging_logs(timeout_us, stop, 1_700);
        if delays_reply {
            // Hold S2's replies back until S1 has new entries in its second term: 440 + 720 is just after 1,150.
            let us = plot.percent_to_us(720);
            plot.add_step(440, S2, StepAction::Delay { us });
        }
        // The newer leader truncates S1's log.
        plot.add_step(680, NO_SERVERS, StepAction::Heal);
        // S1 is the only server that runs, so it wins again, but it cannot reach S2.
        plot.add_step(820, S1, StepAction::Cut(S2));
        plot.stop_servers(820, S2, 520);
        plot.stop_servers(820, S3 | S4 | S5, 300);
        // Only S3 gets the new entries. S1 commits them if it also counts S2's stale acknowledgement.
        plot.add_step(1_150, S1 | S2 | S3, StepAction::Isolate);
        plot.add_step(1_150, S1, StepAction::Cut(S2));
        plot.write_to_s1(1_150);
        plot
    }

    /// S1 and S2 end up with long logs from an old term, and the others with short logs from a newer term.
    pub(crate) fn diverging_logs(timeout_us: u64, stop: Stop, end_percent: u64) -> Plot {
        let mut plot = Plot {
            timeout_us,
            stop,
            steps: Vec::new(),
            end_us: timeout_us * end_percent / 100,
        };
        // The only server that runs reaches the highest term, so it wins when the others resume.
        plot.stop_servers(1, S2 | S3 | S4 | S5, 300);

        // S1's writes reach only S2, so they are not committed.
        plot.add_step(350, S1 | S2, StepAction::Isolate);
        plot.write_to_s1(350);

        // By now, the majority has elected a leader of its own, which accepts a write.
        plot.add_step(600, S3 | S4 | S5, StepAction::Write);
        plot
    }

    fn write_to_s1(&mut self, at_percent: u64) {
        for _ in 0..WRITES_PER_BURST {
            self.add_step(at_percent, S1, StepAction::Write);
        }
    }

    fn stop_servers(&mut self, at_percent: u64, group: Group, length_percent: u64) {
        self.add_step(at_percent, group, (self.stop)(self.percent_to_us(length_percent)));
    }

    fn add_step(&mut self, at_percent: u64, group: Group, action: StepAction) {
        self.steps.push(ScriptStep {
            at_us: self.percent_to_us(at_percent),
            target: StepTarget::Servers(group),
            action,
        });
    }

    fn percent_to_us(&self, percent: u64) -> u64 {
        self.timeout_us * percent / 100
    }
}
