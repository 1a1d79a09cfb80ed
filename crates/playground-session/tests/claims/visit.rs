//! A simulated user's visit to the page. After each action, the `Judge` checks the page's texts against the `Oracle`,
//! an independent replay of the same history. The *story* is the page's list of events.

use playground_session::model::first_steps::{Instruction, Prompt};
use playground_session::model::{Layers, Scene};
use playground_session::picture::{Picture, Still};
use playground_session::session::{Action, Session};
use playground_text::{Lang, Text};
use raft_core::{NodeId, Random, Rule};
use raft_sim::Event;

use super::claim::{Claim, Subject};
use super::judge::Judge;
use super::oracle::Oracle;
use super::{marks, page, reader};

/// A session, and the oracle that follows it.
pub(super) struct Visit {
    pub(super) session: Session,
    pub(super) picture: Picture,
    pub(super) oracle: Oracle,
    random: Random,
}

impl Visit {
    pub(super) fn new(mut session: Session) -> Visit {
        Visit {
            picture: Picture::new(&session.scene(), Still::SIZE, Layers::DEFAULT, Lang::En),
            oracle: Oracle::new(session.timeline().recording()),
            random: Random::new(session.seed()),
            session,
        }
    }

    /// Takes an action, opens the inspector on something and checks the page.
    pub(super) fn act(&mut self, action: Action, judge: &mut Judge) -> Result<(), String> {
        let may_rewind = matches!(action, Action::Undo | Action::SeekTo { .. } | Action::TakeFirstStep);
        self.session.update(action);
        // The oracle can only move forward, so it starts over.
        if may_rewind {
            self.oracle = Oracle::new(self.session.timeline().recording());
        }
        let selection = reader::random_selection(&mut self.random, &self.session);
        self.session.update(Action::Select(selection));
        self.check(judge)
            .map_err(|failure| format!("{failure} at #{}", self.session.code()))
    }

    fn check(&mut self, judge: &mut Judge) -> Result<(), String> {
        let scene = self.session.scene();
        self.catch_up_and_check_story(&scene, judge)?;
        self.check_panels(&scene, judge)?;
        marks::check(&scene, &self.oracle)?;
        judge.plant_faults(&self.oracle);
        self.check_suggested_steps(&scene)
    }

    /// Advances the oracle to the session's step, and judges each line of the story right after its own step.
    fn catch_up_and_check_story(&mut self, scene: &Scene, judge: &mut Judge) -> Result<(), String> {
        let Visit { session, oracle, .. } = self;
        while oracle.now.world.steps() < session.world().steps() {
            oracle.advance(session.timeline().recording());
            for event in &oracle.step {
                if let Some(line) = scene.story.iter().find(|line| line.event == event.id.0) {
                    for text in line.why.iter().chain([&line.what]) {
                        check_line(judge, oracle, event, text)?;
                    }
                }
            }
        }
        assert_eq!(oracle.now.world.trace_hash(), session.world().trace_hash());
        oracle.shown_at = session.world().now();
        Ok(())
    }

    fn check_panels(&mut self, scene: &Scene, judge: &mut Judge) -> Result<(), String> {
        let Visit { session, oracle, .. } = self;
        let overview = page::overview(scene, &self.picture, session.now_us());
        for (text, subject) in overview.into_iter().chain(page::inspector(scene, &oracle.step)) {
            judge.judge(oracle, &text, subject)?;
        }
        for row in page::rows(scene) {
            judge.judge_row(oracle, &row)?;
        }
        for selection in reader::minor_events(&oracle.step) {
            session.update(Action::Select(selection));
            for (text, subject) in page::inspector(&session.scene(), &oracle.step) {
                judge.judge(oracle, &text, subject)?;
            }
        }
        Ok(())
    }

    /// The instruction that Start here gives must be possible in the real cluster.
    fn check_suggested_steps(&self, scene: &Scene) -> Result<(), String> {
        let Prompt::Instruction { instruction, .. } = &scene.first_steps else {
            return Ok(());
        };
        let now = &self.oracle.now;
        let leads = |server: &u64| now.leads(NodeId(*server));
        let is_down = |server: &u64| now.is_down(NodeId(*server));
        let is_possible = match instruction {
            Instruction::CrashLeader(leader) | Instruction::WriteTo(leader) => leads(leader),
            Instruction::CutOff { leader, down } => leads(leader) && down.iter().all(is_down),
            Instruction::WriteToBoth(leaders) => leaders.iter().all(leads),
            Instruction::Restart(server) => is_down(server),
            Instruction::Heal => now.world.network().cuts().next().is_some(),
            Instruction::Retry(write) => !self.oracle.servers_asked(write).is_empty(),
            Instruction::Write | Instruction::Wait(_) => now.has_majority(),
            Instruction::StartOver => now.world.servers().len() < 3,
        };
        if is_possible {
            Ok(())
        } else {
            Err(format!("the instruction {instruction:?} cannot be followed"))
        }
    }
}

/// Checks one text from the story's line about `event`: what happened, or why. The event must be in the oracle's last
/// step.
pub(super) fn check_line(judge: &mut Judge, oracle: &Oracle, event: &Event, text: &Text) -> Result<(), String> {
    if rules_blamed(text).any(|rule| oracle.now.has_rule(rule)) {
        return Err(format!("“{text:?}” blames a rule that is on"));
    }
    judge.judge(oracle, text, page::subject_of(event))
}

/// The rules that a text claims are off.
pub(super) fn rules_blamed(text: &Text) -> impl Iterator<Item = Rule> {
    let claims = Claim::all_in(text, Subject::default())
        .into_iter()
        .filter(|claim| claim.kind.0 == "rule_off");
    claims.map(|claim| Rule::from_id(&claim.kind.1.replace('_', "-")).expect("the text is named after its rule"))
}
