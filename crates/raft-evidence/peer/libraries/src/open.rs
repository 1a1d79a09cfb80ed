//! A random run of openraft in virtual time, with crashes, partitions, snapshots and changes of members. The trace is
//! written by `watch`, the helper that users copy. The seed decides the faults, but not the library's timeouts.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use fastrand::Rng;
use openraft::error::{InstallSnapshotError, NetworkError, RPCError, RaftError};
use openraft::network::{RPCOption, RaftNetwork, RaftNetworkFactory};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, InstallSnapshotRequest, InstallSnapshotResponse, VoteRequest,
    VoteResponse,
};
use openraft::storage::Adaptor;
use openraft::{AnyError, Config, SnapshotPolicy};
use openraft_memstore::{ClientRequest, IntoMemClientRequest, MemStore, TypeConfig};
use tokio::task::JoinHandle;
use tokio::time::sleep;

use crate::trace::Run;
use crate::watch::watch;

const IDS: [u64; 5] = [1, 2, 3, 4, 5];
const ROUNDS: u64 = 150;

type Raft = openraft::Raft<TypeConfig>;
type Reply<T, E = RaftError<u64>> = Result<T, RPCError<u64, (), E>>;

#[derive(Default)]
struct Servers {
    running: BTreeMap<u64, RunningServer>,
    /// One side of a partition. These servers reach only each other.
    partitioned: BTreeSet<u64>,
}

struct RunningServer {
    raft: Raft,
    /// The task that writes the server's trace.
    watcher: JoinHandle<()>,
}

#[derive(Clone, Default)]
struct Network(Arc<Mutex<Servers>>);

/// A connection between two servers, which calls the receiver directly. It is also openraft's connection factory, in
/// which role `to` is unused.
#[derive(Clone)]
struct Link {
    network: Network,
    from: u64,
    to: u64,
}

pub(crate) fn run(seed: u64) {
    let _run = Run::begin(&format!("openraft {seed}"));
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_time()
        .start_paused(true)
        .build();
    runtime
        .expect("a runtime")
        .block_on(run_with_faults(Rng::with_seed(seed)));
}

/// Starts a cluster. In each round, it then injects at most one fault and sends every server a request.
async fn run_with_faults(mut random: Rng) {
    let network = Network::default();
    let disks = IDS.map(|_| Arc::new(MemStore::new()));
    for (id, disk) in IDS.into_iter().zip(&disks) {
        network.start(id, disk).await;
    }
    let first = network.servers().running[&1].raft.clone();
    first.initialize(BTreeSet::from(IDS)).await.expect("the cluster is new");

    for round in 0..ROUNDS {
        sleep(Duration::from_millis(random.u64(20..100))).await;
        let index = random.usize(..IDS.len());
        // One roll out of 100 decides both the fault and the kind of request.
        let roll = random.u32(0..100);
        let is_down = !network.servers().running.contains_key(&IDS[index]);

        // A server that is down restarts unless the round changes the network, so most servers are usually up.
        match roll {
            0..6 => network.servers().partitioned = random.choose_multiple(IDS, 2).into_iter().collect(),
            6..10 => network.servers().partitioned.clear(),
            _ if is_down => network.start(IDS[index], &disks[index]).await,
            10..16 => network.stop(IDS[index]).await,
            _ => (),
        }

        // 4% of the requests choose three to five new voters. The others are writes.
        let voters: BTreeSet<u64> = random.choose_multiple(IDS, 3 + index % 3).into_iter().collect();
        for server in network.servers().running.values() {
            let raft = server.raft.clone();
            let voters = voters.clone();
            // Only a leader accepts, and it may never answer.
            tokio::spawn(async move {
                if roll >= 96 {
                    let retain_as_learners = true;
                    let _ = raft.change_membership(voters, retain_as_learners).await;
                } else {
                    let _ = raft.client_write(ClientRequest::make_request("client", round)).await;
                }
            });
        }
    }
}

impl Network {
    async fn stop(&self, id: u64) {
        let running = self.servers().running.remove(&id);
        if let Some(RunningServer { raft, watcher }) = running {
            raft.shutdown().await.expect("the server stops");
            watcher.await.expect("the helper ends with its server");
        }
    }

    /// Starts a server from its disk. It compacts its log often, so that followers soon need snapshots.
    async fn start(&self, id: u64, disk: &Arc<MemStore>) {
        let config = Config {
            snapshot_policy: SnapshotPolicy::LogsSinceLast(10),
            max_in_snapshot_log_to_keep: 2,
            ..Config::default()
        };
        let (log, machine) = Adaptor::new(disk.clone());
        let link = Link {
            network: self.clone(),
            from: id,
            to: id,
        };
        let raft = Raft::new(id, Arc::new(config), link, log, machine)
            .await
            .expect("the server starts");
        let watcher = tokio::spawn(watch(raft.clone(), disk.clone()));
        self.servers().running.insert(id, RunningServer { raft, watcher });
    }

    fn servers(&self) -> MutexGuard<'_, Servers> {
        self.0.lock().expect("no task has panicked with the lock")
    }
}

impl Link {
    /// Waits for the link's latency, which differs between links, and returns the receiver if it is reachable.
    async fn reach(&self) -> Result<Raft, NetworkError> {
        sleep(Duration::from_millis(3 * self.from + self.to)).await;
        let Servers { running, partitioned } = &*self.network.servers();
        let is_connected = partitioned.contains(&self.from) == partitioned.contains(&self.to);
        match running.get(&self.to) {
            Some(server) if is_connected => Ok(server.raft.clone()),
            _ => Err(network_error(AnyError::error("no connection"))),
        }
    }
}

fn network_error(error: impl Error + 'static) -> NetworkError {
    NetworkError::new(&error)
}

impl RaftNetworkFactory<TypeConfig> for Link {
    type Network = Link;

    async fn new_client(&mut self, to: u64, (): &()) -> Link {
        Link { to, ..self.clone() }
    }
}

impl RaftNetwork<TypeConfig> for Link {
    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<TypeConfig>,
        _: RPCOption,
    ) -> Reply<AppendEntriesResponse<u64>> {
        let receiver = self.reach().await?;
        Ok(receiver.append_entries(request).await.map_err(network_error)?)
    }

    async fn install_snapshot(
        &mut self,
        request: InstallSnapshotRequest<TypeConfig>,
        _: RPCOption,
    ) -> Reply<InstallSnapshotResponse<u64>, RaftError<u64, InstallSnapshotError>> {
        let receiver = self.reach().await?;
        Ok(receiver.install_snapshot(request).await.map_err(network_error)?)
    }

    async fn vote(&mut self, request: VoteRequest<u64>, _: RPCOption) -> Reply<VoteResponse<u64>> {
        let receiver = self.reach().await?;
        Ok(receiver.vote(request).await.map_err(network_error)?)
    }
}
