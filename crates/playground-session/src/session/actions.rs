//! Routes each action to the part of the session that carries it out.
//!
//! `update` handles one action of the user: it clears what the action ends, dispatches the action, and then lets the
//! open example and the questions catch up. An action that consists of other actions calls `dispatch` for each, so that
//! they are undone together. Faults and requests become commands, which all pass through `try_record`.
//!
//! Terms:
//!
//! * The *workbench* (`bench`) is the cluster on screen, with its history, selection and undo stack.
//! * A *puzzle* is an example that limits the user's commands. An *attempt* is the user's try at solving it.
//! * The *questions* ask the user to predict the result of a command.
//! * The *first steps* are the lesson for a new visitor.
//! * *Home* is the user's own cluster, which is set aside while an example is open.

use playground_model::exercise::ExerciseInput;
use playground_model::{Action, Selection};
use playground_view::{cluster, menu};
use raft_core::NodeId;
use raft_sim::{Command, Zones};

use super::example::ActiveExample;
use super::random_faults::RandomFaults;
use super::requests::Requests;
use super::workbench::Workbench;
use super::{Feedback, Session, config, faults, first_steps};

impl Session {
    /// Carries out an action. An action that is impossible at the moment is ignored.
    pub fn update(&mut self, action: Action) {
        self.begin_action(&action);
        let before = self.guide_before(&action);
        let leader_before = self.world().leader();
        let changes_cluster = action.changes_cluster();
        let cursor_before = self.timeline().moment();
        self.dispatch(action);
        self.follow_history();
        self.stop_at_link_end();
        let cursor = self.timeline().moment();
        if cursor != cursor_before {
            self.place.note_move(cursor);
        }
        if changes_cluster {
            self.end_empty_experiment();
            if self.bench.undo_stack.just_recorded().is_some() {
                self.bench.playhead.note_action();
            }
        }
        if let Some(before) = before {
            self.guide_after(&before);
        }
        let is_in_film = self
            .paced_screening()
            .is_some_and(|screening| screening.is_under_way_at(cursor));
        self.in_example(|open, bench| open.follow_cursor(is_in_film, bench));
        self.questions.close_if_outdated(&self.bench);
        // Tours and puzzles have questions of their own.
        if !self.example.open().is_some_and(ActiveExample::has_task) {
            self.questions.ask_about_commands(leader_before, &mut self.bench);
        }
        // The action's line is in the very next scene.
        if changes_cluster && self.is_playing() {
            self.plan();
        }
        self.bench.scenes.invalidate_all();
    }

    /// Notes the reader's place, and clears the previous action's feedback and a puzzle's reason for refusing a move.
    fn begin_action(&mut self, action: &Action) {
        self.feedback = Feedback::None;
        self.bench.begin_action(action);
        if matches!(
            action,
            Action::NextLine
                | Action::PreviousLine
                | Action::GoToLine(_)
                | Action::Forward
                | Action::Backward
                | Action::SkipToStop
        ) {
            self.update_screening();
        }
        if let Some(open) = self.example.open_mut() {
            open.move_bookmark(self.place.screening.as_ref(), self.bench.timeline());
        }
        if let Some(attempt) = self.example.attempt_mut()
            && (action.changes_cluster() || action.moves_time())
        {
            attempt.clear_refusal();
        }
        if action.replaces_cluster() {
            self.waits_after_lines = false;
        }
    }

    fn dispatch(&mut self, action: Action) {
        match action {
            // Playback
            Action::Pause => self.bench.playhead.pause(),
            Action::TogglePlay if self.is_playing() => {
                self.waits_after_lines |= self.has_next_line();
                self.bench.playhead.pause();
            }
            Action::Resume => self.resume(),
            Action::Play | Action::TogglePlay => self.play(),
            Action::Slower
            | Action::Faster
            | Action::SetSlowdown { .. }
            | Action::SetPace { .. }
            | Action::ToggleConstantSpeed => self.bench.playhead.playback.change_speed(&action),

            // The cursor
            Action::Forward if self.has_next_stop() || self.has_next_line() => self.next_line(),
            // Like Next, a remote goes no further than the embedding page's goal.
            Action::Forward
                if self
                    .lines()
                    .is_some_and(|lines| lines.lead_to_goal && lines.are_steppable) => {}
            Action::Backward if self.has_lines_or_previous_stop() || self.episode().is_some() => self.previous_line(),
            Action::NextLine => self.next_line(),
            Action::PreviousLine => self.previous_line(),
            Action::GoToLine(line) => self.go_to_line(line),
            Action::StepForward | Action::Forward => self.bench.step_forward(self.on_violation()),
            Action::StepBack | Action::Backward => self.bench.playhead.step_back(),
            Action::SeekTo { us } => self.bench.playhead.seek_to(self.within_link(us)),
            Action::GoToEvent { event } => self.bench.playhead.go_to_event(event),
            Action::NextStage => self.run_to_next_stage(),

            // The selection
            Action::Select(selection) => self.bench.open_details(selection),
            Action::Back => self.bench.go_back(),
            Action::Mark { server } => self.bench.selected.mark(server, self.bench.playhead.world()),
            Action::SelectVote { candidate, voter } => self.bench.select_vote(NodeId(candidate), NodeId(voter)),
            Action::NextMessage { back } => self.bench.select_next_message(back, self.on_violation()),
            Action::SelectArrow { event, has_details } => self.bench.select_arrow(event, has_details),
            Action::DragMessage { message, by_us } => self.feedback = Feedback::DraggedMessage { message, by_us },

            // Requests of the user's clients
            Action::Write { key, value }
            | Action::WriteTo {
                server: None,
                key,
                value,
            } => self.write(self.requests().write(&key, &value)),
            Action::WriteTo {
                server: Some(server),
                key,
                value,
            } => {
                self.write(self.requests().write(&key, &value).to(NodeId(server)));
            }
            Action::WriteNext => self.write(self.requests().write_next()),
            Action::WriteNextTo { server } => self.write(self.requests().write_next().to(NodeId(server))),
            Action::WriteAndFollow => {
                self.bench.follow_next_write();
                self.write(self.requests().write_next());
            }
            Action::Read { key, server, is_local } => {
                self.try_record(self.requests().read(&key, server.map(NodeId), is_local));
            }
            Action::ReadNext => self.try_record(self.requests().read_next()),
            Action::ReadFrom { server, mode } => self.try_record(self.requests().read_from(NodeId(server), mode)),

            // Faults and settings
            Action::Do(command) => self.try_record(command),
            Action::DoAll(commands) => self.try_record_all(commands),
            Action::Crash { server } => self.try_record(Command::Crash { server: NodeId(server) }),
            Action::Restart { server } => self.try_record(Command::Restart { server: NodeId(server) }),
            Action::Toggle { server } => self.toggle_server(NodeId(server)),
            Action::ToggleLink { a, b } => self.try_record_all(faults::toggle_link(self.world(), NodeId(a), NodeId(b))),
            Action::Isolate { server } => self.try_record_all(menu::isolate(self.world(), NodeId(server))),
            Action::Partition(preset) => self.try_record_all(faults::partition(self.world(), preset)),
            Action::PartitionAlongLine { sides } => {
                self.try_record_all(faults::partition_along_line(self.world(), &sides));
            }
            Action::ToggleZone { zone, fault } => {
                self.try_record_all(faults::toggle_zone(self.timeline(), zone, fault));
            }
            Action::SetDial { dial, on, stop } => {
                self.try_record_all(faults::dial_commands(dial, self.world(), on, stop));
            }
            Action::SetDisk { server, disk } => self.try_record_all(menu::set_disk(self.world(), NodeId(server), disk)),
            Action::ToggleSwitch(switch) => {
                self.try_record_all(cluster::toggle(switch, self.world()).into_iter().collect());
            }
            Action::SwitchAllRulesOn => self.try_record_all(faults::switch_all_rules_on(self.world())),
            Action::ToggleRandomFaults => self.toggle_random_faults(),

            // The first steps
            Action::TakeFirstStep => self.take_first_step(),
            Action::ResumeFirstSteps => self.resume_lesson(),
            Action::RewindFirstSteps => self.rewind_lesson(),

            // The history, and the panels about it
            Action::Undo => self.undo(),
            Action::Redo => self.redo(),
            // The branch that is left goes to the end of the list, so always taking the first visits them all.
            Action::CycleBranches => self.bench.switch_to_branch(0),
            Action::SwitchBranch(index) => self.bench.switch_to_branch(index),
            Action::Compare(index) => self.bench.time_view.compare(index, &mut self.bench.playhead),
            Action::TogglePanel(panel) => self.bench.time_view.toggle(panel),

            // Examples and exercises
            Action::OpenExample { example, stop } => self.open_example(example, stop),
            Action::CloseExample => self.return_home(),
            Action::NextStop => self.in_example(ActiveExample::run_to_next_stop),
            Action::ReplayToStop => self.replay_to_stop(),
            Action::SkipToStop => self.skip_to_stop(),
            Action::GoToStop(stop) => self.in_example(|open, bench| open.go_to_stop(stop, bench)),
            Action::GoToMoment(moment) => self.in_example(|open, bench| open.go_to_moment(moment, bench)),
            Action::LeaveExample => self.in_example(ActiveExample::leave),
            Action::ReturnToExample => self.return_to_example(),
            Action::OpenProof(code) => self.in_example(|open, bench| open.open_proof(code, bench)),
            Action::ShowAnswer(question) => self.in_example(|open, _| open.show_answer(question)),
            Action::TranslateExample(example) => {
                self.in_example(|open, _| open.translate(example));
                self.translate_screening();
            }
            Action::Reply(input) => self.handle_exercise_input(input),

            // New clusters
            Action::Reset { seed } => self.restart(seed, |_| {}),
            Action::SetServers { servers } => {
                self.restart_with(|config| (config.servers, config.zones) = (servers, Zones::default()));
            }
            Action::SetZones(zones) => self.restart_with(|config| config.set_zones(zones)),
            Action::EditZones(edit) => {
                let zones = edit.applied_to(&self.world().config().zones);
                self.restart_with(|config| config.set_zones(zones));
            }
            Action::SetElectionTimeout { ms } => self.restart_with(|config| config::set_election_timeout(config, ms)),
            Action::SetWritesPerSecond { writes } => {
                self.restart_with(|config| config.workload = config::workload(writes));
            }
            Action::SetSnapshotEvery { entries } => {
                self.restart_with(|config| config.snapshot_every = (entries > 0).then_some(entries));
            }
            Action::OpenOutage(outage) => self.open_outage(outage),

            // Only an imported trace has several runs to choose from.
            Action::OpenRun(_) => {}
        }
    }

    /// Advances the write that the user is following to its next stage, or reports that it is stuck.
    fn run_to_next_stage(&mut self) {
        let result = self.bench.next_stage(self.on_violation());
        if result.is_err() {
            self.feedback = Feedback::WriteIsStuck;
        }
    }

    fn handle_exercise_input(&mut self, input: ExerciseInput) {
        match input {
            ExerciseInput::Choose(choice) => self.in_example(|open, bench| open.choose(choice, bench)),
            ExerciseInput::ShowHint => self.in_example(|open, _| open.show_hint()),
            ExerciseInput::Predict(choice) => self.questions.predict(choice, &mut self.bench.playhead),
            ExerciseInput::Dismiss => self.questions.close(),
            ExerciseInput::ToggleQuestions => self.questions.toggle(),
        }
    }

    fn has_next_stop(&self) -> bool {
        let example = self.example.open();
        example.is_some_and(|open| open.has_next_stop(self.timeline()))
    }

    fn has_lines_or_previous_stop(&self) -> bool {
        let example = self.example.open();
        example.is_some_and(|open| open.has_previous_stop(self.timeline()))
            || self.lines().is_some_and(|lines| lines.are_steppable)
    }

    /// Lets the open example, if there is one, act on the workbench.
    pub(super) fn in_example(&mut self, act: impl FnOnce(&mut ActiveExample, &mut Workbench)) {
        if let Some(open) = self.example.open_mut() {
            act(open, &mut self.bench);
        }
    }

    pub(super) fn requests(&self) -> Requests<'_> {
        Requests::new(self.timeline())
    }

    /// A click on a server crashes or restarts it. If a puzzle forbids that, the click makes the only move that the
    /// puzzle allows on this server.
    fn toggle_server(&mut self, server: NodeId) {
        let command = faults::toggle_server(self.world(), server);
        let attempt = self.example.attempt();
        let substitute =
            attempt.and_then(|attempt| attempt.limits(self.timeline()).only_move_instead_of(&command, server));
        match substitute {
            Some(action) => self.dispatch(action),
            None => self.try_record(command),
        }
    }

    fn take_first_step(&mut self) {
        let Some(instruction) = self.instruction() else { return };
        self.play();
        for action in first_steps::actions_for(instruction, self.world()) {
            self.dispatch(action);
        }
    }

    /// Tours and puzzles allow no random faults.
    fn toggle_random_faults(&mut self) {
        let was_on = self.bench.random_faults.take().is_some();
        if !was_on && !self.example.open().is_some_and(ActiveExample::has_task) {
            self.bench.random_faults = Some(RandomFaults::new(self.timeline()));
            self.forget_episode();
            self.in_example(ActiveExample::leave);
            self.bench.playhead.play();
        }
    }

    /// Records a client's write, if that is possible, after letting the selection move on to the latest write.
    fn write(&mut self, write: Command) {
        if faults::is_possible(self.world(), &write) {
            self.bench.selected.switch_to_latest_write();
            self.try_record(write);
        }
    }

    /// Records the commands as one change, unless they lack room or the open puzzle forbids any of them.
    fn try_record_all(&mut self, commands: Vec<Command>) {
        if self.check_room_for(&commands) && self.check_puzzle_move(&commands) {
            for command in commands {
                self.try_record(command);
            }
        }
    }

    /// Records a command at the cursor, unless it is impossible, lacks room, or the open puzzle forbids it.
    fn try_record(&mut self, command: Command) {
        if !faults::is_possible(self.world(), &command) {
            return;
        }
        let commands = std::slice::from_ref(&command);
        let is_allowed = self.check_room_for(commands) && self.check_puzzle_move(commands);
        if !is_allowed {
            return;
        }
        // A forced timeout makes the timer due right now. Fire it if the session is paused, so that the user sees the
        // result, or if a question about the result may follow.
        let fires_timer = matches!(command, Command::TimeOut { .. }) && (!self.is_playing() || self.questions.are_on());
        self.bench.record(command);
        if fires_timer && self.timeline().next_step_at() == Some(self.world().now()) {
            self.bench.step(self.on_violation());
        }
    }

    /// Whether the open puzzle allows these commands at the cursor. If not, its panel says why.
    fn check_puzzle_move(&mut self, commands: &[Command]) -> bool {
        let attempt = self.example.attempt_mut();
        let is_allowed = attempt.is_none_or(|attempt| attempt.try_move(commands, self.bench.timeline()));
        if !is_allowed {
            // Close the details, which would cover the puzzle's panel.
            self.bench.select(Selection::Nothing);
        }
        is_allowed
    }
}

#[cfg(test)]
mod tests {
    use playground_model::Role;
    use raft_core::NodeId;
    use raft_sim::Command;

    use crate::session::{Action, Session};

    #[test]
    fn a_forced_timeout_starts_an_election_at_once() {
        let mut session = Session::new(7);
        for server in [1, 3] {
            let server = NodeId(server);
            session.update(Action::Do(Command::TimeOut { server }));
            let role = session.scene().servers[server.0 as usize - 1].role;
            assert_eq!(role, Role::Candidate, "S{}", server.0);
        }
    }
}
