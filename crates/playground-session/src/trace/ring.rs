//! Converts a trace's state at one moment into what the page draws in its ring of servers: the servers, the links
//! between them, and the candidates' votes.
//!
//! A trace is the recording of another program's cluster. It counts its servers from 0, as a `ServerId` or a `usize`.
//! The page counts them from 1, as a `u64`, so `ServerId(0)` is S1. Whatever a trace cannot report, such as timers and
//! disks, gets a neutral value.

use std::cmp::Reverse;

use playground_model::{DiskState, Electorate, LinkView, Membership, Role, ServerView, VoteMark, VoteState};
use playground_picture::layout::SERVERS_MAX;
use playground_text::{Text, ring as ring_words, story, trace as words};
use raft_trace_check::{Role as TracedRole, Server as TracedServer, ServerId, State, Vote};

use super::{PreparedRun, shown_role};

/// With more servers than this, the links are too many to tell apart.
const LINKED_SERVERS_MAX: usize = 2 * SERVERS_MAX;

/// The page's number for a trace's server.
fn page_id(id: ServerId) -> u64 {
    u64::from(id.0) + 1
}

/// The servers that consider themselves leaders, highest term first.
pub(super) fn leaders(state: &State) -> Vec<u64> {
    let leads = |(_, server): &(u64, &TracedServer)| server.role == TracedRole::Leader;
    let mut leaders: Vec<(u64, &TracedServer)> = (1..).zip(state.servers()).filter(leads).collect();
    leaders.sort_by_key(|(_, server)| Reverse(server.term));
    leaders.into_iter().map(|(id, _)| id).collect()
}

/// The leader whose log the others must match. There is none if a later leader has written an entry.
pub(super) fn authority<'a>(run: &PreparedRun, state: &'a State) -> Option<&'a TracedServer> {
    let leader = &state.servers()[*leaders(state).first()? as usize - 1];
    let last_term = |server: &TracedServer| run.history.entry(server.log.get(server.log.last_index())?).term;
    let mut last_terms = state.servers().iter().filter_map(last_term);
    last_terms
        .all(|term| leader.term.is_none_or(|own| term <= own))
        .then_some(leader)
}

/// The links between the servers. Empty if there are too many to tell apart.
pub(super) fn links(run: &PreparedRun, state: &State) -> Vec<LinkView> {
    let servers = state.servers().len();
    if servers > LINKED_SERVERS_MAX {
        return Vec::new();
    }
    let is_down = |index: usize| state.servers()[index].role == TracedRole::Down;
    let mut links = Vec::new();
    for a in 0..servers {
        for b in a + 1..servers {
            links.push(LinkView {
                a: a as u64 + 1,
                b: b as u64 + 1,
                cut_a_to_b: is_cut(run, state, a, b),
                cut_b_to_a: is_cut(run, state, b, a),
                has_own_settings: false,
                is_dead: is_down(a) || is_down(b),
            });
        }
    }
    links
}

/// Whether messages from `from` cannot reach `to`. Servers count from 0.
fn is_cut(run: &PreparedRun, state: &State, from: usize, to: usize) -> bool {
    // The history stores the sets of unreachable servers, and each server refers to its set by index.
    let Some(set_index) = state.servers()[from].cut else {
        return false;
    };
    run.history.cut(set_index).contains(&ServerId(to as u16))
}

/// Whether `asked` is running and its link to `asker` is intact in both directions. Servers count from 1.
pub(super) fn can_answer(run: &PreparedRun, state: &State, asker: u64, asked: u64) -> bool {
    let (asker, asked) = (asker as usize - 1, asked as usize - 1);
    state.servers()[asked].role != TracedRole::Down
        && !is_cut(run, state, asker, asked)
        && !is_cut(run, state, asked, asker)
}

/// The voters that a server knows of. If the trace does not report them, all servers vote.
pub(super) fn electorate(run: &PreparedRun, state: &State, server: &TracedServer) -> Electorate {
    let page_ids = |ids: &[ServerId]| ids.iter().copied().map(page_id).collect();
    // The old voters, which exist only during joint consensus, and the current ones.
    Electorate::of_majorities(match server.members {
        Some(index) => {
            let members = &run.history.members()[index as usize];
            [page_ids(&members.old_voters), page_ids(&members.voters)]
        }
        None => [Vec::new(), (1..=state.servers().len() as u64).collect()],
    })
}

pub(super) fn servers(run: &PreparedRun, state: &State) -> Vec<ServerView> {
    let leader = leaders(state).first().map(|id| &state.servers()[*id as usize - 1]);
    let voters_of_leader = leader.and_then(|leader| known_voters(run, leader));
    let violators = violators_so_far(run, state);

    let ids = (0..state.servers().len()).map(|index| ServerId(index as u16));
    ids.map(|id| server_view(run, state, id, voters_of_leader, &violators))
        .collect()
}

/// The servers involved in the safety violations up to `state`. A server can occur more than once.
fn violators_so_far(run: &PreparedRun, state: &State) -> Vec<ServerId> {
    let mut violators = Vec::new();
    for violation in &run.violations {
        if (violation.event as usize) < state.position() {
            violators.extend(violation.contradiction.iter().map(|step| step.server));
        }
    }
    violators
}

/// Builds one server's view. The leader's configuration decides whether the server is a member and how many votes it
/// needs. If the trace reports no such configuration, the server's own is used.
fn server_view(
    run: &PreparedRun,
    state: &State,
    id: ServerId,
    voters_of_leader: Option<&[ServerId]>,
    violators: &[ServerId],
) -> ServerView {
    let server = state.server(id);
    let is_unreported = server.role == TracedRole::Unknown && server.term.is_none() && server.log.last_index() == 0;
    let voters = voters_of_leader.or_else(|| known_voters(run, server));
    let membership = if is_unreported {
        Membership::Unknown
    } else if voters.is_none_or(|voters| voters.contains(&id)) {
        Membership::Voter
    } else {
        Membership::NotAMember
    };

    let role = shown_role(server.role);
    let votes = if matches!(role, Role::Candidate | Role::PreCandidate) {
        reported_votes(state, id, server)
    } else {
        Vec::new()
    };
    let voter_count = voters.map_or(state.servers().len(), <[ServerId]>::len) as u64;
    let majority = voter_count / 2 + 1;

    ServerView {
        id: page_id(id),
        name: story::server(page_id(id)),
        note: None,
        comparison: None,
        hides_tally: false,
        role,
        term: server.term.unwrap_or(0),
        leader: None,
        timer: None,
        value: None,
        status: Some(status_text(run, state, id, votes.len() as u64, majority).unwrap_or_else(|| words::name(""))),
        electorate: if votes.is_empty() {
            Electorate::default()
        } else {
            electorate(run, state, server)
        },
        votes: votes.into(),
        voted_for: None,
        term_is_volatile: false,
        vote_is_volatile: false,
        log_len: server.log.last_index(),
        commit_index: server.commit.unwrap_or(0),
        log_after_crash: None,
        paused: false,
        membership,
        is_isolated: is_isolated(run, state, usize::from(id.0)),
        drift_ppm: 0,
        own_timeout_us: None,
        disk: DiskState::Normal,
        transferring_to: None,
        violates_property: violators.contains(&id),
    }
}

/// The voters in a server's configuration, if the trace reports it.
fn known_voters<'a>(run: &'a PreparedRun, server: &TracedServer) -> Option<&'a [ServerId]> {
    Some(&run.history.members()[server.members? as usize].voters)
}

/// Whether a server has links, and all of them are cut in both directions.
fn is_isolated(run: &PreparedRun, state: &State, index: usize) -> bool {
    let count = state.servers().len();
    let mut others = (0..count).filter(|&other| other != index);
    count > 1 && others.all(|other| is_cut(run, state, index, other) && is_cut(run, state, other, index))
}

/// The votes that the trace reports, including the candidate's own.
fn reported_votes(state: &State, candidate: ServerId, server: &TracedServer) -> Vec<VoteMark> {
    let mut votes = Vec::new();
    for (from, voter) in (1..).zip(state.servers()) {
        if voter.vote == Vote::For(candidate) && voter.term == server.term {
            votes.push(VoteMark {
                from,
                state: VoteState::Granted,
            });
        }
    }
    votes
}

/// The text below a server: since when it has led, how many votes it has, or whom it has voted for.
fn status_text(run: &PreparedRun, state: &State, id: ServerId, votes: u64, majority: u64) -> Option<Text> {
    let server = state.server(id);
    match (server.role, server.vote) {
        (TracedRole::Leader, _) => role_start_us(run, state, id).map(words::since),
        (TracedRole::Candidate | TracedRole::PreCandidate, _) => Some(ring_words::votes(votes, majority)),
        (TracedRole::Follower, Vote::For(candidate)) => Some(ring_words::voted_for(page_id(candidate))),
        _ => None,
    }
}

/// The time since which a server has had its current role and term. `None` before the first event.
fn role_start_us(run: &PreparedRun, state: &State, id: ServerId) -> Option<u64> {
    // A server's history is divided into stretches, each with one role and term, in the order of time.
    let stretches = &run.overview.lanes[usize::from(id.0)].stretches;
    let latest_event = run.history.events().get(state.position().checked_sub(1)?)?;
    let begun = stretches.partition_point(|stretch| stretch.from_us <= latest_event.at_us);
    Some(stretches[..begun].last()?.from_us)
}
