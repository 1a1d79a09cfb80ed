//! A visitor who clicks faster than the picture can show the effects. With `--include-ignored --nocapture`, the tests
//! print the longest times.

use playground_session::model::LinkView;
use playground_session::model::network::Preset;
use playground_session::session::{Action, Command, Player, Session};
use raft_core::Random;

use super::{at_stop, quiet_cluster};
use crate::controls::Controls;

const FRAME_MS: u64 = 20;
const SEEDS: u64 = 30;

#[derive(Clone, Copy, Debug)]
enum Setting {
    StartHere,
    FreePlay,
    Figure,
    Example,
}

struct Visitor {
    session: Session,
    random: Random,
    /// The longest pause between two clicks.
    pause_ms_max: u64,
    /// The cluster time at each frame.
    frames_us: Vec<u64>,
}

impl Visitor {
    fn new(setting: Setting, seed: u64) -> Visitor {
        let mut session = match setting {
            Setting::StartHere => Session::opening_result(),
            Setting::FreePlay => quiet_cluster(seed),
            Setting::Figure | Setting::Example => at_stop("way-of-a-request", 0),
        };
        match setting {
            Setting::StartHere => {
                session.show_first_steps(true);
                session.advance_us(seed * 13_000);
            }
            Setting::FreePlay => {}
            Setting::Figure => _ = session.set_figure(true),
            Setting::Example => {
                session.update(Action::NextStop);
                (0..seed * 5).for_each(|_| session.tick(FRAME_MS * 1_000));
            }
        }
        Visitor {
            frames_us: vec![session.now_us()],
            session,
            random: Random::new(seed),
            pause_ms_max: [300, 800, 2_000][seed as usize % 3],
        }
    }

    fn now_ms(&self) -> u64 {
        (self.frames_us.len() as u64 - 1) * FRAME_MS
    }

    /// The page starts playback after a click.
    fn click(&mut self, action: Action) {
        self.session.update(action);
        self.session.update(Action::Play);
    }

    fn play_frame(&mut self) {
        self.session.tick(FRAME_MS * 1_000);
        self.session.scene_while_playing();
        self.frames_us.push(self.session.now_us());
    }

    /// Waits until the next click is due, and returns when the condition was first seen to hold.
    fn pause(&mut self, condition: &str) -> Option<u64> {
        let mut met_ms = None;
        for _ in 0..self.random.between(300, self.pause_ms_max) / FRAME_MS {
            self.play_frame();
            if met_ms.is_none() && self.session.holds(condition).unwrap() {
                met_ms = Some(self.now_ms());
            }
        }
        met_ms
    }

    /// A crash, a restart, a write or a cut. Each of them changes the cluster.
    fn random_action(&mut self) -> Action {
        let servers = self.session.world().servers().len() as u64;
        let server = self.random.between(1, servers);
        let scene = self.session.scene();
        let has_cuts = scene.links.iter().any(LinkView::is_cut);
        match self.random.between(0, 9) {
            0 => Action::Toggle {
                server: scene.leader.unwrap_or(server),
            },
            1 | 2 => Action::Toggle {
                server: scene.situation.down.first().copied().unwrap_or(server),
            },
            3 => Action::Toggle { server },
            4 if has_cuts => Action::Do(Command::HealAll),
            4 if scene.leader.is_some() => Action::Partition(Preset::LeaderInMinority),
            5 => Action::ToggleLink {
                a: server,
                b: server % servers + 1,
            },
            _ => Action::WriteNext,
        }
    }

    /// The longest time on screen in which the cluster's time has advanced by less than `us`.
    fn slowest_ms(&self, us: u64) -> u64 {
        let frames =
            |(first, from_us): (usize, &u64)| self.frames_us[first..].partition_point(|to_us| to_us - from_us < us);
        self.frames_us.iter().enumerate().map(frames).max().unwrap() as u64 * FRAME_MS
    }
}

/// Checks the time that `measure` returns for each visitor.
#[track_caller]
fn check(limit_ms: u64, measure: impl Fn(&mut Visitor) -> u64) {
    let mut failures = Vec::new();
    for setting in [Setting::StartHere, Setting::FreePlay, Setting::Figure, Setting::Example] {
        let times_ms: Vec<u64> = (0..SEEDS)
            .map(|seed| measure(&mut Visitor::new(setting, seed)))
            .collect();
        println!(
            "{setting:?}: at most {} ms of {limit_ms}",
            times_ms.iter().max().unwrap()
        );
        if times_ms.iter().any(|&ms| ms > limit_ms) {
            failures.push(format!("{setting:?}, by seed: {times_ms:?}"));
        }
    }
    assert!(failures.is_empty(), "over {limit_ms} ms:\n{}", failures.join("\n"));
}

#[test]
#[ignore = "slow"]
fn the_cluster_keeps_moving_under_random_clicks() {
    check(8_000, |visitor| {
        while visitor.now_ms() < 30_000 {
            let action = visitor.random_action();
            visitor.click(action);
            visitor.pause("somebody leads");
        }
        visitor.slowest_ms(300_000)
    });
}

#[test]
#[ignore = "slow"]
fn a_crashed_leader_is_replaced_while_the_visitor_clicks_elsewhere() {
    check(8_000, |visitor| {
        let leader = visitor.session.scene().leader.unwrap();
        let servers = visitor.session.world().servers().len() as u64;
        // The other servers are a majority, and nothing is done to them.
        let bystander = if servers >= 5 { leader % servers + 1 } else { leader };
        visitor.click(Action::Toggle { server: leader });
        while visitor.now_ms() < 30_000 {
            if let Some(ms) = visitor.pause("somebody leads") {
                return ms;
            }
            let is_candidate = visitor.session.holds(&*format!("S{bystander} is a candidate")).unwrap();
            let action = match visitor.random.between(0, 3) {
                0 => Action::WriteNext,
                _ if is_candidate => Action::WriteNext,
                1 => Action::ToggleLink {
                    a: leader,
                    b: leader % servers + 1,
                },
                _ => Action::Toggle { server: bystander },
            };
            visitor.click(action);
        }
        visitor.now_ms()
    });
}

/// Presses Write ten times. Returns the times from the first and the last click to the commit of its write.
fn write_ten_times(visitor: &mut Visitor) -> [u64; 2] {
    let write = |visitor: &mut Visitor| {
        let (key, value) = visitor.session.scene().next_write.clone();
        visitor.click(Action::WriteNext);
        format!("{key}={value} is committed")
    };
    let first = write(visitor);
    let (mut first_ms, mut last) = (None, String::new());
    for _ in 1..10 {
        first_ms = first_ms.or(visitor.pause(&first));
        last = write(visitor);
    }
    let clicked_ms = visitor.now_ms();
    while !visitor.session.holds(&*last).unwrap() && visitor.now_ms() < 60_000 {
        visitor.play_frame();
        if first_ms.is_none() && visitor.session.holds(&*first).unwrap() {
            first_ms = Some(visitor.now_ms());
        }
    }
    [first_ms.unwrap_or(visitor.now_ms()), visitor.now_ms() - clicked_ms]
}

#[test]
#[ignore = "slow"]
fn ten_quick_writes_are_committed_promptly() {
    check(4_000, |visitor| write_ten_times(visitor)[0]);
    check(5_000, |visitor| write_ten_times(visitor)[1]);
}

/// The cluster time that passes in six seconds, in which the visitor acts every 0.4 s.
fn us_under_clicks(mut session: Session, action: &Action) -> u64 {
    let from_us = session.now_us();
    for _ in 0..15 {
        session.update(action.clone());
        session.update(Action::Play);
        (0..20).for_each(|_| session.tick(FRAME_MS * 1_000));
    }
    session.now_us() - from_us
}

#[test]
fn a_constant_speed_does_not_catch_up() {
    let mut session = quiet_cluster(1);
    session.update(Action::SetSlowdown { milli: 100_000 });
    assert_eq!(us_under_clicks(session, &Action::WriteNext), 60_000);
}

#[test]
fn the_pace_is_calm_again_once_the_visitor_rests() {
    let visitor = &mut Visitor::new(Setting::FreePlay, 0);
    write_ten_times(visitor);
    (0..10_000 / FRAME_MS).for_each(|_| visitor.play_frame());
    visitor.click(Action::WriteNext);
    let viewing = super::watch(&mut visitor.session, |_, seconds| seconds > 3.0);
    assert!(viewing.flights.len() > 4, "{viewing:?}");
    assert!(
        viewing.flights.iter().all(|&(_, seconds)| seconds > 0.55),
        "{viewing:?}"
    );
}

#[test]
fn a_queue_that_cannot_drain_does_not_keep_the_haste() {
    let visitor = &mut Visitor::new(Setting::FreePlay, 0);
    visitor.session.perform("crash every follower").unwrap();
    (0..6).for_each(|_| visitor.click(Action::WriteNext));
    let from_us = visitor.session.now_us();
    (0..2_000 / FRAME_MS).for_each(|_| visitor.play_frame());
    assert!(visitor.session.now_us() - from_us < 80_000);
}

#[test]
fn a_puzzle_keeps_its_pace() {
    let [calm, quick] = [false, true].map(|is_quick| {
        let mut session = at_stop("next-in-line", 0);
        session.update(Action::Play);
        for server in [2, 3] {
            if is_quick || server == 2 {
                session.update(Action::Toggle { server });
            }
            (0..40).for_each(|_| session.tick(FRAME_MS * 1_000));
        }
        (session.now_us(), session.recorded().0.commands.len())
    });
    assert!(quick.1 > calm.1 && quick.0 <= calm.0, "{quick:?} {calm:?}");
}
