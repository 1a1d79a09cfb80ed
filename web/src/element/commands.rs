//! The methods with which the element's script controls playback and acts on the cluster. Each takes effect at once,
//! and the page is rendered later. Server IDs and times arrive as JavaScript numbers.

use playground_session::session::{Action, Command, NodeId, Rule};
use wasm_bindgen::prelude::*;

use super::Playground;
use crate::app::{App, AttributeChange, Msg};

#[wasm_bindgen]
impl Playground {
    /// Starts playback.
    pub fn play(&self) {
        self.with_app(|app| app.act(Action::Play));
        self.send(Msg::Play);
    }

    /// Like `play`, but a film that waits for its reader after each line keeps doing so.
    pub fn resume(&self) {
        self.with_app(|app| app.act(Action::Resume));
        self.send(Msg::Play);
    }

    /// Gives a cluster that has just been started the opening: an uncontested election and one write. Returns whether
    /// the cluster has one.
    #[wasm_bindgen(js_name = startOpening)]
    pub fn start_opening(&self) -> bool {
        let has_opening = self.with_app(App::start_opening);
        self.send(Msg::Refresh);
        has_opening == Some(true)
    }

    /// Pauses playback.
    pub fn pause(&self) {
        self.with_app(App::note_pause_by_script);
        self.act(Action::Pause);
    }

    /// Pauses at the next event.
    pub fn step(&self) {
        self.with_app(App::note_pause_by_script);
        self.act(Action::StepForward);
    }

    /// Seeks to a simulated time in microseconds.
    pub fn seek(&self, us: f64) {
        self.act(Action::SeekTo { us: us as u64 });
    }

    /// Crashes the server with this ID.
    pub fn crash(&self, server: f64) {
        self.act(Action::Crash { server: server as u64 });
    }

    /// Restarts a crashed server from its disk.
    pub fn restart(&self, server: f64) {
        self.act(Action::Restart { server: server as u64 });
    }

    /// Makes a client send a write to the leader. Returns whether there is a leader; if not, the client tries each
    /// server in turn until one is elected.
    pub fn write(&self, key: &str, value: &str) -> bool {
        let has_leader = self.with_app(|app| app.read(|_, scene, _| scene.leader.is_some()));
        self.act(Action::Write {
            key: key.into(),
            value: value.into(),
        });
        has_leader.unwrap_or_default()
    }

    /// Partitions the network. `groups` holds each server's group, or a negative number for an isolated server.
    /// For example, `[0, 0, 1, 1, -1]` splits five servers into {S1, S2}, {S3, S4} and S5 alone.
    pub fn partition(&self, groups: &[i32]) {
        let last_group = groups.iter().copied().max().unwrap_or_default();
        let groups = (0..=last_group).map(|group| members_of(group, groups)).collect();
        self.act(Action::Do(Command::Partition { groups }));
    }

    /// Heals all links.
    pub fn heal(&self) {
        self.act(Action::Do(Command::HealAll));
    }

    /// Switches a rule on or off. The script has checked its ID.
    #[wasm_bindgen(js_name = setRule)]
    pub fn set_rule(&self, id: &str, on: bool) {
        if let Some(rule) = Rule::from_id(id) {
            self.act(Action::Do(Command::SetRule { rule, on }));
        }
    }

    /// Answers a request in the scenario language; see `phrases.js`.
    ///
    /// # Errors
    /// Fails if the text cannot be parsed or executed.
    pub fn phrase(&self, kind: &str, text: &str) -> Result<bool, JsError> {
        let Some(answer) = self.with_app(|app| app.as_script(|| app.answer(kind, text))) else {
            return Err(JsError::new("The playground has stopped."));
        };
        answer.map_err(|problem| {
            let error = JsError::new(&self.localize(&problem));
            // Show the error on the page too, except for a condition ("holds"), which only concerns the calling script.
            if kind != "holds" {
                self.send(Msg::AttributeChanged(AttributeChange::Problem(problem)));
            }
            error
        })
    }
}

/// The servers in one group, given each server's group in the order of their IDs.
fn members_of(wanted: i32, groups: &[i32]) -> Vec<NodeId> {
    let servers = (1..).map(NodeId).zip(groups);
    servers
        .filter(|&(_, &group)| group == wanted)
        .map(|(id, _)| id)
        .collect()
}
