//! A client, which retries each write with the same serial number until it gets an answer.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use raft_core::session::{ClientId, Serial};
use raft_core::{Change, NodeId, Refusal};

use crate::Result;
use crate::network::Network;
use crate::protocol::{Add, Answer, Event, Request};

/// How long a client waits for one server's answer.
const ANSWER_TIMEOUT: Duration = Duration::from_millis(500);

/// How long a client keeps trying. The cluster may be electing a leader or restarting.
const GIVE_UP_AFTER: Duration = Duration::from_secs(30);

pub(crate) struct Client {
    id: ClientId,
    network: Arc<Network>,
    /// The server that the client believes is the leader.
    server: NodeId,
}

impl Client {
    pub(crate) fn new(id: ClientId, network: &Arc<Network>) -> Client {
        Client {
            id,
            network: network.clone(),
            server: NodeId(1),
        }
    }

    /// Increments this client's counter until `is_over` is set, and returns the number of acknowledged writes. Fails
    /// unless the n-th write sets the counter to n, and a final read agrees.
    pub(crate) fn write_until(mut self, is_over: &AtomicBool) -> Result<u64> {
        let client = self.id;
        let mut writes = 0;
        while !is_over.load(Ordering::Relaxed) {
            let serial = Serial(writes + 1);
            let counter = self.counter(&Request::Add(Add { client, serial }))?;
            if counter != serial.0 {
                return Err(format!("write {} of client {} set its counter to {counter}", serial.0, client.0).into());
            }
            writes = counter;
        }

        let counter = self.counter(&Request::Read(client))?;
        println!(
            "client {}: {writes} writes acknowledged, counter at {counter}",
            client.0
        );
        if counter != writes {
            return Err(format!("client {} wrote {writes} times, but reads {counter}", client.0).into());
        }
        Ok(writes)
    }

    fn counter(&mut self, request: &Request) -> Result<u64> {
        match self.ask(request)? {
            Answer::Counter(counter) => Ok(counter),
            _ => Err("expected the value of a counter, but got another answer".into()),
        }
    }

    /// Returns when the change has been applied.
    pub(crate) fn change_members(&mut self, change: &Change) -> Result<()> {
        self.ask(&Request::ChangeMembers(change.clone()))?;
        println!("members changed: {change}");
        Ok(())
    }

    /// Sends the request until it succeeds, following redirects and trying the next server when one does not answer.
    fn ask(&mut self, request: &Request) -> Result<Answer> {
        let started = Instant::now();
        let mut problem = "no server answers".to_owned();
        while started.elapsed() < GIVE_UP_AFTER {
            let (sender, answer) = mpsc::channel();
            self.network.send(self.server, Event::Request(request.clone(), sender));
            match answer.recv_timeout(ANSWER_TIMEOUT) {
                Ok(Answer::Refused(Refusal::NotLeader { leader: Some(leader) })) if leader != self.server => {
                    self.server = leader;
                    continue;
                }
                // An earlier attempt succeeded, but its answer was lost.
                Ok(Answer::Refused(Refusal::NoChange)) => return Ok(Answer::MembersChanged),
                Ok(Answer::Refused(why @ Refusal::NotLeader { .. })) => {
                    problem = why.to_string();
                    self.server = self.network.server_after(self.server);
                }
                // The leader is not ready for this request yet, so ask it again.
                Ok(Answer::Refused(why)) => problem = why.to_string(),
                Ok(Answer::NotCaughtUp) => problem = "the new server has not caught up".to_owned(),
                Ok(Answer::OutcomeUnknown) | Err(_) => self.server = self.network.server_after(self.server),
                Ok(answer) => return Ok(answer),
            }
            thread::sleep(Duration::from_millis(10));
        }
        Err(format!("client {} gives up: {problem}", self.id.0).into())
    }
}
