//! Works out which of the page's controls a puzzle forbids at the current moment, and why.
//!
//! A puzzle limits what the user may do to the cluster, for example by allowing only crashes. Its judge understands
//! simulator [`Command`]s, whereas the page offers buttons and [`Action`]s. This module translates each control into
//! the commands that it would send, and asks the judge about those without running them.

use playground_model::menu::MenuItem;
use playground_model::practice::{Practice, RowButton};
use playground_model::{Action, Selection};
use playground_text::{Text, practice as words};
use playground_view::menu::server_menu;
use playground_view::{menu, objections};
use raft_core::{NodeId, Rule};
use raft_scenario::Verdict;
use raft_sim::{Command, Links, MessageId, Timeline};

use super::goals::Goals;
use crate::session::requests::Requests;
use crate::session::selection::Selected;

pub(crate) struct Limits<'a> {
    goals: &'a Goals,
    timeline: &'a Timeline,
}

impl<'a> Limits<'a> {
    pub(super) fn new(goals: &'a Goals, timeline: &'a Timeline) -> Limits<'a> {
        Limits { goals, timeline }
    }

    /// Why these commands are forbidden, or `None` if they are allowed. Once the attempt has succeeded or become
    /// invalid, everything is allowed.
    pub(super) fn why_not(&self, commands: &[Command]) -> Option<Text> {
        if !matches!(self.goals.verdict, Verdict::Open { .. }) {
            return None;
        }
        let now = self.timeline.moment();
        if now < self.goals.begin && !commands.is_empty() {
            return Some(words::before_start());
        }
        let objection = self.goals.judge.objection(self.timeline.recording(), now, commands)?;
        Some(objections::why_not(objection))
    }

    /// If the puzzle forbids `command` but allows exactly one action in the server's menu, returns that action.
    ///
    /// A click on a server normally crashes it. In a puzzle that allows only timeouts, the click times it out instead.
    pub(crate) fn only_move_instead_of(&self, command: &Command, server: NodeId) -> Option<Action> {
        let is_allowed = self.why_not(std::slice::from_ref(command)).is_none();
        if is_allowed {
            return None;
        }

        // Skip the disabled items, and those that would select a setting that is already selected.
        let usable_items = self
            .menu_items(server.0)
            .filter(|item| item.why_not.is_none() && item.chosen != Some(true));
        let mut allowed = usable_items
            .map(|item| item.action)
            .filter(|action| self.why_not_action(action).is_none());
        match (allowed.next(), allowed.next()) {
            (Some(only), None) => Some(only),
            _ => None,
        }
    }

    /// The reasons for disabling the page's controls. The other fields of [`Practice`] keep their defaults.
    pub(super) fn view(&self, selected: &Selected) -> Practice {
        // A puzzle allows all sliders or none, and likewise all switches, so any one command can represent its group.
        let slider_command = Command::SetLoss { on: Links::All, ppm: 0 };
        let switch_command = Command::SetRule {
            rule: Rule::Majority,
            on: false,
        };
        Practice {
            forbidden_buttons: self.forbidden_buttons(),
            forbidden: self.forbidden_actions(selected),
            no_dials: self.why_not(&[slider_command]),
            no_switches: self.why_not(&[switch_command]),
            ..Practice::default()
        }
    }

    /// The forbidden buttons below the ring, with the reasons.
    fn forbidden_buttons(&self) -> Vec<(RowButton, Text)> {
        // Each button is judged by a sample of the commands that it sends.
        let sample = |button| match button {
            RowButton::Write => Requests::new(self.timeline).write_next(),
            RowButton::Read => Requests::new(self.timeline).read_next(),
            RowButton::Partition => Command::Partition { groups: Vec::new() },
            RowButton::Heal => Command::HealAll,
        };
        [RowButton::Write, RowButton::Read, RowButton::Partition, RowButton::Heal]
            .into_iter()
            .filter_map(|button| Some((button, self.why_not(&[sample(button)])?)))
            .collect()
    }

    /// The forbidden actions in the selected server's menu, the Cluster menu and the details panel, with the reasons.
    fn forbidden_actions(&self, selected: &Selected) -> Vec<(Action, Text)> {
        let menu_items = selected.marked().into_iter().flat_map(|server| self.menu_items(server));
        let changes = menu::member_changes(self.timeline.world());
        let removals = changes.remove.into_iter().map(|(_, item)| item);
        let in_menu = menu_items.chain([changes.add]).chain(removals).map(|item| item.action);
        let in_details = commands_in_details(selected.current()).into_iter().map(Action::Do);

        let mut forbidden = Vec::new();
        for action in in_menu.chain(in_details) {
            if let Some(reason) = self.why_not_action(&action) {
                forbidden.push((action, reason));
            }
        }
        forbidden
    }

    /// Why an action is forbidden, if it is. The match must cover every action in a server's menu: a missing action
    /// would look allowed until the user tries it.
    fn why_not_action(&self, action: &Action) -> Option<Text> {
        let world = self.timeline.world();
        let requests = Requests::new(self.timeline);
        let commands = match *action {
            Action::Do(ref command) => vec![command.clone()],
            Action::WriteNextTo { server } => vec![requests.write_next().to(NodeId(server))],
            Action::ReadFrom { server, mode } => vec![requests.read_from(NodeId(server), mode)],
            Action::Isolate { server } => menu::isolate(world, NodeId(server)),
            Action::SetDisk { server, ref disk } => menu::set_disk(world, NodeId(server), disk.clone()),
            _ => Vec::new(),
        };
        self.why_not(&commands)
    }

    fn menu_items(&self, server: u64) -> impl Iterator<Item = MenuItem> {
        let menu = server_menu(self.timeline.world(), server);
        menu.into_iter().flat_map(|menu| menu.rows).flat_map(|row| row.items)
    }
}

/// The commands that the details panel offers for a selected message or link.
fn commands_in_details(selection: Selection) -> Vec<Command> {
    match selection {
        Selection::Message(id) => vec![Command::Drop { message: MessageId(id) }],
        Selection::Link(a, b) => [(NodeId(a), NodeId(b)), (NodeId(b), NodeId(a))]
            .into_iter()
            .flat_map(|(from, to)| [Command::Cut { from, to }, Command::Heal { from, to }])
            .collect(),
        _ => Vec::new(),
    }
}
