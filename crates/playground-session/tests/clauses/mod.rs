//! The Rules tab: which clauses are lit, and which lines of the core it quotes.
//!
//! The figure lists Raft's rules as clauses. A clause lights up for a while when a server follows it. If the user has
//! switched its rule off, it lights up as missed instead. Each light quotes the lines of `raft-core` that it is about.

use std::collections::BTreeSet;
use std::fs;

use playground_session::model::clauses::{Act, CLAUSE_GROUPS, Clause, Light, Lights};
use playground_session::model::source::Source;
use playground_session::session::{Action, Command, Session};
use playground_session::view::lights;
use raft_core::{NodeId, Rule, Term};
use raft_scenario::Scenario;
use raft_scenario::included::all;
use raft_sim::{Timeline, World};

fn clauses() -> impl Iterator<Item = Clause> {
    CLAUSE_GROUPS.into_iter().flat_map(|(_, clauses)| clauses).copied()
}

/// Asserts that the quoted code really is at the stated line of `raft-core`.
#[track_caller]
fn assert_is_quoted(source: &Source) {
    let file = fs::read_to_string(format!("../raft-core/src/{}", source.file)).unwrap();
    let in_file = file.lines().skip(source.line - 1).take(source.code.lines().count());
    assert!(
        in_file.map(str::trim).eq(source.code.lines().map(str::trim)),
        "{source:?}"
    );
}

/// Whether a server's state before and after the step confirms the clause that has just been lit for it.
fn is_confirmed(clause: Clause, id: NodeId, before: &World, after: &World) -> bool {
    let [Some(before), Some(after)] = [before, after].map(|world| world.server(id)?.node()) else {
        return false;
    };
    let was_leader = before.leader_state().is_some();
    let is_leader = after.leader_state().is_some();
    let has_committed = after.commit_index() > before.commit_index();
    match clause {
        Clause::AdoptTerm => after.current_term() > before.current_term() && !is_leader,
        Clause::Campaign => after.voted_for() == Some(id),
        Clause::Win => !was_leader && is_leader,
        Clause::GiveWay => before.leader().is_none() && after.leader().is_some_and(|leader| leader != id),
        Clause::Heartbeat | Clause::GoBack => is_leader,
        Clause::Append => after.log().last_index() > before.log().last_index(),
        Clause::Commit => was_leader && has_committed,
        Clause::OwnTermOnly => is_leader && !has_committed,
        Clause::Apply => has_committed,
        Clause::LearnCommit => !is_leader && has_committed,
        Clause::Store | Clause::SaveEntries => after.log().last_position() != before.log().last_position(),
        Clause::SaveVote => after.voted_for().is_some_and(|candidate| candidate != id),
        Clause::DenyOldCandidate | Clause::RejectOldLeader => {
            after.current_term() > Term(1) && after.log().last_position() == before.log().last_position()
        }
        Clause::ResetTimer | Clause::TimeOut | Clause::CheckPrevious => !is_leader,
        Clause::OneVote => after.voted_for().is_some(),
        Clause::UpToDate => after.voted_for().is_some() || after.log().last_index().0 > 0,
    }
}

/// What has lit up in the scenarios so far.
#[derive(Default)]
struct Coverage {
    followed: BTreeSet<Clause>,
    missed: BTreeSet<(Clause, Rule)>,
    quoted: Vec<&'static Source>,
}

impl Coverage {
    /// Replays a scenario step by step, checks each light against the cluster, and records it.
    fn add(&mut self, scenario: &Scenario) {
        let play = scenario.play();
        let mut timeline = Timeline::replay(play.recording);
        let mut previous_lights = Lights::default();

        // Run a little beyond the end, where wrongly elected leaders commit.
        for _ in 0..play.end.step + 50 {
            let before = timeline.world().clone();
            timeline.step_forward();
            let world = timeline.world();
            let current_lights = lights(&timeline);

            for Light { act, servers } in &current_lights.lit {
                self.record(*act, world);
                let is_newly_followed = act.missing.is_none() && previous_lights.of(act.clause).is_none();
                if is_newly_followed {
                    let id = NodeId(servers[0]);
                    assert!(
                        is_confirmed(act.clause, id, &before, world),
                        "{act:?} in {:?}",
                        scenario.title
                    );
                }
            }
            previous_lights = current_lights;
        }
    }

    /// Records an act as followed or missed, and asserts that its rule is on or off accordingly.
    fn record(&mut self, act: Act, world: &World) {
        if !self.quoted.contains(&act.source) {
            self.quoted.push(act.source);
        }
        if let Some(rule) = act.missing {
            assert!(!world.rules().has(rule), "{act:?}");
            self.missed.insert((act.clause, rule));
        } else {
            assert!(act.clause.rule().is_none_or(|rule| world.rules().has(rule)), "{act:?}");
            self.followed.insert(act.clause);
        }
    }
}

#[test]
#[ignore = "slow"]
fn examples_cover_every_clause_and_switch() {
    let mut coverage = Coverage::default();
    for included in all().filter(|included| ["rules", "elections"].contains(&included.chapter)) {
        coverage.add(&included.scenario());
        coverage.add(&included.scenario().with_all_rules());
    }

    for clause in clauses() {
        assert!(coverage.followed.contains(&clause), "{clause:?} is never lit");
        let is_missed = |rule| coverage.missed.contains(&(clause, rule));
        assert!(clause.rule().is_none_or(is_missed), "{clause:?} is never missed");
        assert_is_quoted(clause.source());
    }
    coverage.quoted.into_iter().for_each(assert_is_quoted);
}

#[test]
fn the_lights_depend_only_on_the_moment() {
    let mut session = Session::new(7);
    session.update(Action::SetWritesPerSecond { writes: 1_000 });
    session.update(Action::Play);
    let mut seen = Vec::new();
    let mut rounds = 0..20_000;
    while session.now_us() < 900_000 {
        rounds.next().expect("too many iterations");
        session.tick(250_000);
        seen.push((session.now_us(), session.lights()));
    }
    for (us, lights) in seen.into_iter().rev().step_by(7) {
        session.update(Action::SeekTo { us });
        assert_eq!(session.lights(), lights, "at {us}");
    }
}

/// A cluster in which S1 has just timed out.
fn campaigning() -> Session {
    let mut session = Session::new(7);
    session.update(Action::Do(Command::TimeOut { server: NodeId(1) }));
    session
}

#[test]
fn a_clause_names_its_server_and_stays_lit_for_a_second() {
    let mut session = campaigning();
    let lights = session.lights();
    assert_eq!(lights.of(Clause::Campaign).unwrap().servers, [1]);
    assert_eq!(lights.quoted.as_ref(), lights.of(Clause::Campaign));

    session.update(Action::Play);
    (0..9).for_each(|_| session.tick(100_000));
    assert!(session.lights().of(Clause::Campaign).is_some());
    (0..20).for_each(|_| session.tick(100_000));
    assert_eq!(session.lights().of(Clause::Campaign), None);
}

#[test]
fn a_switch_puts_the_light_out_and_is_recorded_once() {
    let mut session = campaigning();
    let rule = Rule::RecordOwnVote;
    let on = false;
    let commands = session.recorded().0.commands.len();
    (0..2).for_each(|_| session.update(Action::Do(Command::SetRule { rule, on })));
    assert_eq!(session.recorded().0.commands.len(), commands + 1);
    assert_eq!(session.lights().of(Clause::Campaign), None);

    // With the rule off, the next campaign lights the clause as missed.
    session.update(Action::Do(Command::TimeOut { server: NodeId(2) }));
    let Light { act, servers } = session.lights().quoted.unwrap();
    assert_eq!(act.clause, Clause::Campaign);
    assert_eq!(act.missing, Some(rule));
    assert_eq!(servers, [2]);
}

#[test]
fn the_element_and_its_types_know_all_rules() {
    let ids: Vec<&str> = Rule::ALL.iter().map(|rule| rule.id()).collect();
    for (file, start) in [
        ("element/api/rules.js", "const RULES ="),
        ("npm/index.d.ts", "type Rule ="),
    ] {
        let text = fs::read_to_string(format!("../../web/{file}")).unwrap();
        let (_, declaration) = text.split_once(start).unwrap();
        let (list, _) = declaration.split_once(';').unwrap();
        let quoted_ids: Vec<&str> = list.split('"').skip(1).step_by(2).collect();
        assert_eq!(quoted_ids, ids, "{file}");
    }
}
