//! Builds the scene from the timeline and the session's view settings.
//!
//! The other modules in `view` build the scene's parts. Unchanged parts are shared with the previous scene.
//!
//! A scene is built in two passes. The first builds the ring and copies the rest from the last scene. The second builds
//! the panels, and is skipped if the view is `ring_only`. Results that are looked up by an event's or a message's id
//! are reused only while the history stays the same.

use std::rc::Rc;

use playground_model::cluster::ClusterSettings;
use playground_model::details::Details;
use playground_model::{Activity, Lane, Mark, Scene, Selection};
use raft_sim::Timeline;

use super::clients::{LatestAnswers, clients_with_answers};
use super::copies::{commits, copies};
use super::effects::effects;
use super::in_flight::in_flight;
use super::lanes::{lanes, thinned};
use super::links::{self, links};
use super::logs::LogRowBuilder;
use super::majorities::{current_members, disputed_witness, electorate};
use super::marks::marks;
use super::properties::{properties, sometimes_properties};
use super::queries::workload_clients;
use super::servers::{keep_entry_counts, servers};
use super::session_view::SessionView;
use super::shared::{shared, shared_rc, shared_str};
use super::tails::tails;
use super::zones::zones;
use crate::cluster::{cluster_settings, last_rule_off};
use crate::details::selection_details;
use crate::explain::story::Narrator;
use crate::failure_table::failure_table;
use crate::menu::server_menu;

/// Builds scenes and remembers the last one.
#[derive(Debug, Default)]
pub struct SceneBuilder {
    last: Rc<Scene>,
    logs: LogRowBuilder,
    answers: LatestAnswers,
    /// How many milestones the last scene's lanes and marks were derived from.
    milestone_count: usize,
    /// Whether the history has changed since the last scene, so that its event and message ids may now mean something
    /// else.
    history_changed: bool,
}

impl SceneBuilder {
    /// Must be called when a command is recorded, or after switching to another branch.
    pub fn mark_history_changed(&mut self) {
        self.history_changed = true;
    }

    pub fn last(&self) -> &Scene {
        &self.last
    }

    /// The scene at the timeline's cursor. Returns the previous `Rc` if nothing has changed.
    pub fn build(&mut self, timeline: &Timeline, narrator: &Narrator, view: &SessionView) -> Rc<Scene> {
        let last = self.last.clone();
        let mut scene = self.build_ring(timeline, view);
        if !view.ring_only {
            scene = self.add_panels(scene, timeline, narrator, view);
        }
        if scene != *last {
            self.last = Rc::new(scene);
        }
        // The panels still belong to the old history until they have been rebuilt.
        if !view.ring_only {
            self.history_changed = false;
        }
        self.last.clone()
    }

    /// The parts that change with every message: the ring with its activity, and the messages in flight.
    fn build_ring(&mut self, timeline: &Timeline, view: &SessionView) -> Scene {
        let world = timeline.world();
        let last = &self.last;
        let reusable = if self.history_changed { None } else { Some(&**last) };
        let (messages, requests) = in_flight(timeline, view.dragged, reusable);
        let mut servers = servers(world, &last.servers);
        let keeps_logs = view.ring_only && !last.has_live_logs();
        if keeps_logs {
            keep_entry_counts(&mut servers, &last.servers);
        }

        self.answers.update(timeline);
        let effects = effects(timeline, reusable.map_or(&[], |reusable| &reusable.activity.effects));
        let members = current_members(world);
        let leaders = &view.situation.leaders;
        let activity = Activity {
            tails: tails(world),
            copies: copies(world, leaders),
            automatic_clients: workload_clients(world) as usize,
            commits: commits(world, leaders, &effects),
            electorate: electorate(&members, world.settings().rules),
            electorate_of: disputed_witness(world),
            has_new_members: members != world.config().initial_members(),
            clients: clients_with_answers(timeline, &self.answers),
            effects,
        };
        Scene {
            servers: shared(&last.servers, servers),
            activity: shared_rc(Some(&last.activity), Some(activity)).unwrap_or_default(),
            links: shared(&last.links, links(world)),
            zones: shared(&last.zones, zones(world)),
            messages: shared(&last.messages, messages),
            requests: shared(&last.requests, requests),
            leader: world.leader().map(|leader| leader.0),
            leaders: shared(&last.leaders, leaders.iter().map(|leader| leader.server).collect()),
            situation: Rc::clone(&view.situation),
            playing: view.playing,
            subtitle: view.subtitle.clone(),
            lines: view.lines.clone(),
            staging: view.staging.clone(),
            logs: if keeps_logs {
                Rc::clone(&last.logs)
            } else {
                shared(&last.logs, self.logs.rows(world, &last.logs))
            },
            ..(**last).clone()
        }
    }

    /// Adds the panels to a scene whose ring is up to date.
    fn add_panels(&mut self, ring: Scene, timeline: &Timeline, narrator: &Narrator, view: &SessionView) -> Scene {
        let world = timeline.world();
        let story = narrator.latest(world.events());
        let last = self.last.clone();
        let same_history = !self.history_changed;
        let (lanes, marks) = self.lanes_and_marks(timeline, view.span_us);
        let mut menu = view.marked.and_then(|marked| server_menu(world, marked));
        if let Some((menu, practice)) = menu.as_mut().zip(view.practice.as_ref()) {
            menu.limit(practice);
        }
        Scene {
            settings: shared(&last.settings, links::settings(world)),
            cluster: cluster(timeline, &last.cluster),
            clients: shared(&last.clients, ring.activity.clients.clone()),
            story: shared(&last.story, story.cloned().collect()),
            story_before: narrator.count_before_latest(world.events()),
            properties: shared(
                &last.properties,
                properties(timeline, same_history.then_some(&*last.properties)),
            ),
            seen: shared(&last.seen, sometimes_properties(world)),
            marks,
            selection: view.selection,
            can_go_back: view.can_go_back,
            marked: view.marked,
            undo: view.undo.clone(),
            redo: view.redo.clone(),
            is_at_link_end: view.is_at_link_end,
            first_steps: view.first_steps.clone(),
            told: view.told.clone(),
            random_faults: view.random_faults,
            example: view.example.clone(),
            practice: view.practice.clone(),
            menu: shared_rc(last.menu.as_ref(), menu),
            details: details(timeline, narrator, view, last.details.as_ref(), same_history),
            future_us: Some(timeline.end().at.0).filter(|&end| end > world.now().0),
            branches: view.branches,
            sequence: shared_rc(last.sequence.as_ref(), view.sequence.clone()),
            branch_list: shared_rc(last.branch_list.as_ref(), view.branch_list.clone()),
            lanes,
            next_write: (
                shared_str(&last.next_write.0, &view.next_write.0),
                shared_str(&last.next_write.1, &view.next_write.1),
            ),
            next_read: shared_str(&last.next_read, &view.next_read),
            slowdown_milli: view.slowdown_milli,
            is_paced: view.is_paced,
            is_away: view.is_away,
            span_us: view.span_us,
            ..ring
        }
    }

    /// The time slider's contents. Finding them takes a pass over all milestones, to which a history only ever adds.
    fn lanes_and_marks(&mut self, timeline: &Timeline, span_us: u64) -> (Rc<[Lane]>, Rc<[Mark]>) {
        let last = &self.last;
        let milestones = timeline.milestones();
        let servers = timeline.world().servers().iter().map(|server| server.id().0);
        let has_same_inputs = !self.history_changed
            && milestones.len() == self.milestone_count
            && span_us == last.span_us
            && servers.eq(last.lanes.iter().map(|lane| lane.server));
        if has_same_inputs {
            return (Rc::clone(&last.lanes), Rc::clone(&last.marks));
        }
        self.milestone_count = milestones.len();
        let lanes = thinned(lanes(timeline), &last.lanes, span_us);
        (
            shared(&last.lanes, lanes),
            shared(&last.marks, marks(milestones, span_us)),
        )
    }
}

fn cluster(timeline: &Timeline, last: &Rc<ClusterSettings>) -> Rc<ClusterSettings> {
    let cluster = ClusterSettings {
        last_off: last_rule_off(timeline),
        ..cluster_settings(timeline.world())
    };
    if cluster == **last {
        last.clone()
    } else {
        Rc::new(cluster)
    }
}

/// The details of the selection. `last` holds the previous scene's details, which are reused where possible.
fn details(
    timeline: &Timeline,
    narrator: &Narrator,
    view: &SessionView,
    last: Option<&Rc<Details>>,
    same_history: bool,
) -> Option<Rc<Details>> {
    // The causes of an event never change, and finding them can take a while.
    if same_history
        && let Selection::Event(id) = view.selection
        && let Some(last) = last
        && matches!(&**last, Details::Event(details) if details.event == id)
    {
        return Some(last.clone());
    }

    // The failure table does not depend on the history.
    if view.selection == Selection::Failures {
        let last_table = last.and_then(|last| match &**last {
            Details::Failures(table) => Some(&**table),
            _ => None,
        });
        let table = failure_table(timeline.world(), last_table)?;
        return shared_rc(last, Some(Details::Failures(Box::new(table))));
    }

    let reusable = if same_history { last.map(Rc::as_ref) } else { None };
    let mut details = selection_details(timeline, narrator, view, reusable)?;
    // An entry keeps its label even after it has disappeared from every log.
    if let (Details::Entry(entry), Some(Details::Entry(last))) = (&mut details, last.map(|last| &**last))
        && entry.label.is_empty()
        && (entry.index, entry.term) == (last.index, last.term)
    {
        entry.label = last.label.clone();
    }
    shared_rc(last, Some(details))
}
