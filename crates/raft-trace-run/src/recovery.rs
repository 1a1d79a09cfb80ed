//! Watches a cluster after the faults end: a leader must be elected, and every server that it can reach must commit its
//! log.
//!
//! The world calls `Recovery::check` once per election timeout. When a check sees a new leader, a client sends it a
//! write. At the next check, the end of that leader's log becomes the goal, which every server must store and commit. A
//! change of leader resets the goal. The cluster has recovered as soon as a check finds no problem, and is stuck if a
//! problem remains at the time limit.
//!
//! A script can keep a minority cut off. Those servers are absent, and only the present ones have to recover.
//!
//! The servers under test need not report their roles, logs or commit indexes, nor answer clients. Each check uses the
//! evidence that there is. `Habits` records what their answers have revealed so far, such as whether they report roles.

use raft_trace_check::Role;
use raft_trace_text::recovery as texts;

use crate::clients::Clients;
use crate::finding::Finding;
use crate::habits::Habits;
use crate::protocol::role_name;
use crate::recorder::TracedState;
use crate::script::{Group, NO_SERVERS, contains};
use crate::server::name;

/// How many election timeouts recovery can take. A leader that backs up one entry per heartbeat needs about 30.
const TIMEOUTS_MAX: u64 = 100;
/// The shorter limit on being leaderless if the servers reset their timers when they refuse a vote. Random timeouts
/// always end such a wait eventually, so the usual limit would never be reached.
const POSTPONED_TIMEOUTS_MAX: u64 = 4;
/// A request can fail, so clients retry after this many checks.
const CHECKS_PER_RETRY: u64 = 10;
/// Without a known leader, clients try the next server after this many checks.
const CHECKS_PER_SERVER: u64 = 2;
/// Without clients, a leader shows that it works by lasting for this many checks.
const STEADY_CHECKS: u64 = 3;

/// Checks the cluster once per election timeout.
pub(crate) struct Recovery {
    /// The minority that stays cut off.
    pub(crate) absent: Group,
    /// When the faults ended.
    healed_us: u64,
    /// The election timeout, which is also the time between checks.
    timeout_us: u64,
    checks: u64,
    has_had_leader: bool,
    /// The servers that were candidates at any check.
    campaigned: Group,
    /// The leader at the last check, if there was exactly one.
    leader: Option<Leader>,
    /// The check at which the leader was first seen.
    leader_since: u64,
    /// The last index of the leader's log after the write.
    goal: Option<u64>,
}

#[derive(Clone, Copy, PartialEq)]
struct Leader {
    server: usize,
    term: Option<u64>,
}

/// A server that has not caught up with the leader.
struct Lag {
    server: usize,
    headline: String,
}

/// What counts as recovery for a student's solution of a course lab. Its log and commit index are only guessed, so the
/// usual goal does not apply.
#[derive(Clone, Copy)]
pub(crate) enum LabGoal<'a> {
    /// One leader must last for `STEADY_CHECKS`, and every server must be in its term.
    SteadyLeader,
    /// Every server must apply a new write. The slice holds the newest write that each server has applied.
    Applied(&'a [u64]),
}

/// What the simulation should do after a check.
pub(crate) enum RecoveryStep {
    Wait,
    /// A client reads from this server and writes: a leader commits earlier entries only with one of its own term.
    SendRequests(usize),
    Done,
    Stuck(Stuck),
}

/// A cluster that has not recovered in time.
pub(crate) struct Stuck {
    pub(crate) has_leader: bool,
    pub(crate) headline: String,
    pub(crate) at_us: u64,
    /// How many election timeouts have passed.
    pub(crate) timeouts: u64,
    /// Whether the wait was cut short because the servers reset their election timers when they refuse a vote.
    pub(crate) is_postponed: bool,
    /// Whether the servers reveal their roles.
    pub(crate) shows_roles: bool,
    /// The minority that stays cut off.
    pub(crate) absent: Group,
    /// The first server that is behind the leader.
    pub(crate) lagging: Option<usize>,
    /// The state of each server.
    pub(crate) servers: Vec<String>,
}

impl Stuck {
    pub(crate) fn finding(&self) -> Finding {
        if self.has_leader {
            Finding::NoProgress
        } else {
            Finding::NoLeader
        }
    }
}

impl Recovery {
    pub(crate) fn new(healed_us: u64, timeout_us: u64) -> Recovery {
        Recovery {
            healed_us,
            timeout_us,
            absent: NO_SERVERS,
            checks: 0,
            has_had_leader: false,
            campaigned: NO_SERVERS,
            leader: None,
            leader_since: 0,
            goal: None,
        }
    }

    /// Examines the cluster, and says what the world should do until the next check.
    pub(crate) fn check(
        &mut self,
        servers: &[TracedState],
        clients: &Clients,
        habits: Habits,
        lab: Option<LabGoal<'_>>,
    ) -> RecoveryStep {
        self.checks += 1;
        let present: Vec<usize> = (0..servers.len())
            .filter(|server| !contains(self.absent, *server))
            .collect();
        self.observe(servers, &present);

        let leader = self.leader.map(|leader| leader.server);
        let lag = match (leader, lab) {
            (Some(leader), Some(goal)) => self.lag_in_lab(goal, servers, &present, leader, clients),
            _ => self.lag_in_log(servers, &present),
        };
        let lagging = lag.as_ref().map(|lag| lag.server);

        let Some(headline) = self.describe_problem(servers, clients, habits, lab, lag) else {
            return RecoveryStep::Done;
        };

        let is_postponed = self.is_election_postponed(servers, &present, habits);
        if self.checks < TIMEOUTS_MAX && !is_postponed {
            return self.keep_trying(&present);
        }
        RecoveryStep::Stuck(Stuck {
            has_leader: self.has_steady_leader(lab),
            headline,
            at_us: self.healed_us + self.checks * self.timeout_us,
            timeouts: self.checks,
            is_postponed,
            shows_roles: habits.shows_roles(),
            absent: self.absent,
            lagging,
            servers: describe_servers(servers, habits),
        })
    }

    /// The first reason why the cluster has not recovered yet, or `None` if it has.
    fn describe_problem(
        &self,
        servers: &[TracedState],
        clients: &Clients,
        habits: Habits,
        lab: Option<LabGoal<'_>>,
        lag: Option<Lag>,
    ) -> Option<String> {
        let has_replies = clients.replies() > 0;
        if self.leader.is_none() {
            // If clients get replies although no server appears to lead or campaign, the reported roles are unreliable.
            // Such a program is judged by its replies, like one that reports no roles.
            let trusts_roles = habits.shows_roles() && (servers.iter().any(has_campaigned) || !has_replies);
            if trusts_roles {
                return Some(texts::no_single_leader().to_owned());
            }
            if !has_replies {
                return Some(texts::no_replies().to_owned());
            }
        } else if !self.has_steady_leader(lab) {
            return Some(texts::leader_changes().to_owned());
        }

        if let Some(lag) = lag {
            return Some(lag.headline);
        }

        // A program that answers clients at all must also answer a new write. For a lab, its own goal is enough.
        let has_met_lab_goal = lab.is_some() && self.leader.is_some();
        if has_replies && !has_met_lab_goal && !clients.has_written_since(self.healed_us) {
            return Some(texts::no_write_replies().to_owned());
        }
        None
    }

    /// Updates the leader, the goal and the record of who has campaigned.
    fn observe(&mut self, servers: &[TracedState], present: &[usize]) {
        let leader = sole_leader(servers, present);
        if leader != self.leader {
            self.leader = leader;
            self.leader_since = self.checks;
            self.goal = None;
        } else if self.goal.is_none() {
            self.goal = leader.and_then(|leader| servers[leader.server].last_index());
        }

        for &server in present {
            self.has_had_leader |= servers[server].role == Role::Leader;
            if has_campaigned(&servers[server]) {
                self.campaigned |= 1 << server;
            }
        }
    }

    fn has_steady_leader(&self, lab: Option<LabGoal<'_>>) -> bool {
        let checks_needed = match lab {
            Some(LabGoal::SteadyLeader) => STEADY_CHECKS,
            _ => 1,
        };
        self.leader.is_some() && self.checks >= self.leader_since + checks_needed
    }

    /// Decides whether clients send requests at this check, and to which server.
    fn keep_trying(&self, present: &[usize]) -> RecoveryStep {
        if let Some(leader) = self.leader {
            let is_new_leader = self.leader_since == self.checks;
            if is_new_leader || self.checks.is_multiple_of(CHECKS_PER_RETRY) {
                return RecoveryStep::SendRequests(leader.server);
            }
        } else if self.checks.is_multiple_of(CHECKS_PER_SERVER) {
            let turn = (self.checks / CHECKS_PER_SERVER) as usize;
            return RecoveryStep::SendRequests(present[turn % present.len()]);
        }
        RecoveryStep::Wait
    }

    /// Whether to give up early because the servers reset their election timers when they refuse a vote. With that bug,
    /// candidates that cannot win keep the server with the newest log from campaigning.
    fn is_election_postponed(&self, servers: &[TracedState], present: &[usize], habits: Habits) -> bool {
        let refusals_reset_timers = habits.postponed.is_some();
        if !refusals_reset_timers || self.has_had_leader || self.checks != POSTPONED_TIMEOUTS_MAX {
            return false;
        }

        // Logs compare by last term and then by last index. An unknown log or term sorts first.
        let newest = present.iter().max_by_key(|&&server| servers[server].last_entry());
        newest.is_some_and(|&server| !contains(self.campaigned, server))
    }

    /// The first present server that has not met the lab's goal.
    fn lag_in_lab(
        &self,
        goal: LabGoal<'_>,
        servers: &[TracedState],
        present: &[usize],
        leader: usize,
        clients: &Clients,
    ) -> Option<Lag> {
        let mut present = present.iter().copied();
        match goal {
            LabGoal::SteadyLeader => {
                let server = present.find(|&server| servers[server].term != servers[leader].term)?;
                Some(Lag {
                    server,
                    headline: texts::other_term(name(server)),
                })
            }
            LabGoal::Applied(applied) => {
                let first_new_write = clients.first_after(self.healed_us);
                let server = present.find(|&server| applied[server] < first_new_write)?;
                Some(Lag {
                    server,
                    headline: texts::applies_nothing(name(server)),
                })
            }
        }
    }

    /// The first present server that has not stored the entry at `self.goal`, or else the first that has not committed
    /// it. An index that a server does not report is not held against it.
    fn lag_in_log(&self, servers: &[TracedState], present: &[usize]) -> Option<Lag> {
        let goal = self.goal?;
        let is_behind = |index: Option<u64>| index.is_some_and(|index| index < goal);
        if let Some(&server) = present.iter().find(|&&server| is_behind(servers[server].last_index())) {
            return Some(Lag {
                server,
                headline: texts::missing_entry(name(server), goal),
            });
        }
        let &server = present.iter().find(|&&server| is_behind(servers[server].commit))?;
        Some(Lag {
            server,
            headline: texts::uncommitted_entry(name(server), goal),
        })
    }
}

fn sole_leader(servers: &[TracedState], present: &[usize]) -> Option<Leader> {
    let mut leaders = present.iter().filter(|&&server| servers[server].role == Role::Leader);
    let &server = leaders.next()?;
    let term = servers[server].term;
    leaders.next().is_none().then_some(Leader { server, term })
}

/// Whether the server's current role shows that it has campaigned.
fn has_campaigned(server: &TracedState) -> bool {
    !matches!(server.role, Role::Unknown | Role::Follower)
}

fn describe_servers(servers: &[TracedState], habits: Habits) -> Vec<String> {
    if habits.shows_roles() {
        servers.iter().enumerate().map(describe).collect()
    } else {
        vec![texts::roles_unknown().to_owned()]
    }
}

/// One line with the server's name, its role and the numbers that it has reported.
fn describe((index, server): (usize, &TracedState)) -> String {
    let numbers = [
        (texts::term(), server.term),
        (texts::last_index(), server.last_index()),
        (texts::commit_index(), server.commit),
    ];
    let mut details = String::new();
    for (label, number) in &numbers {
        if let Some(number) = *number {
            details += &texts::number(label, number);
        }
    }
    let role = if server.has_shown_role {
        role_name(server.role)
    } else {
        texts::role_unknown()
    };
    format!("{}: {role}{details}", name(index))
}

/// Says what the cluster is waiting for, and lists its servers.
pub(crate) fn stuck_headline(stuck: &Stuck) -> String {
    texts::stuck(&stuck.headline, stuck.timeouts, stuck.servers.join("\n     "))
}
