//! Builds the servers, links and votes of a trace's ring.
//!
//! A trace counts its servers from 0, as a `ServerId` or a `usize`. The page counts them from 1, as a `u64`. Whatever a
//! trace cannot report, such as timers and disks, gets a neutral value.

use std::cmp::Reverse;

use playground_text::{Text, ring as ring_words, story, trace as words};
use raft_trace_check::{Role as TracedRole, Server as TracedServer, ServerId, State, Vote};

use super::{PreparedRun, shown_role};
use crate::layout::SERVERS_MAX;
use crate::model::{DiskState, Electorate, LinkView, Membership, Role, ServerView, VoteMark, VoteState};

/// The servers that consider themselves leaders, highest term first.
pub(super) fn leaders(state: &State) -> Vec<u64> {
    let leads = |(_, server): &(u64, &TracedServer)| server.role == TracedRole::Leader;
    let mut leaders: Vec<(u64, &TracedServer)> = (1..).zip(state.servers()).filter(leads).collect();
    leaders.sort_by_key(|(_, server)| Reverse(server.term));
    leaders.into_iter().map(|(id, _)| id).collect()
}

/// The links between the servers. Empty if there are too many to tell apart.
pub(super) fn links(run: &PreparedRun, state: &State) -> Vec<LinkView> {
    let servers = state.servers().len();
    if servers > 2 * SERVERS_MAX {
        return Vec::new();
    }
    let servers = servers as u64;
    let pairs = (1..=servers).flat_map(|a| (a + 1..=servers).map(move |b| (a, b)));
    let is_link_cut = |from: u64, to: u64| is_cut(run, state, from as usize - 1, to as usize - 1);
    let is_down = |id: u64| state.servers()[id as usize - 1].role == TracedRole::Down;
    let link = |(a, b)| LinkView {
        a,
        b,
        cut_a_to_b: is_link_cut(a, b),
        cut_b_to_a: is_link_cut(b, a),
        has_own_settings: false,
        is_dead: is_down(a) || is_down(b),
    };
    pairs.map(link).collect()
}

fn is_cut(run: &PreparedRun, state: &State, from: usize, to: usize) -> bool {
    let cut = state.servers()[from].cut;
    cut.is_some_and(|index| run.history.cut(index).contains(&ServerId(to as u16)))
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
    let numbers = |ids: &[ServerId]| ids.iter().map(|id| u64::from(id.0) + 1).collect();
    Electorate::of_majorities(match server.members {
        Some(index) => {
            let members = &run.history.members()[index as usize];
            [numbers(&members.old_voters), numbers(&members.voters)]
        }
        None => [Vec::new(), (1..=state.servers().len() as u64).collect()],
    })
}

pub(super) fn servers(run: &PreparedRun, state: &State) -> Vec<ServerView> {
    let leader = leaders(state).first().map(|id| &state.servers()[*id as usize - 1]);
    let leaders_voters = leader.and_then(|leader| known_voters(run, leader));

    // The servers involved in the violations so far.
    let broken = run
        .violations
        .iter()
        .filter(|violation| (violation.event as usize) < state.position());
    let steps = broken.flat_map(|violation| &violation.contradiction);
    let violators: Vec<ServerId> = steps.map(|step| step.server).collect();

    let ids = (0..state.servers().len()).map(|index| ServerId(index as u16));
    ids.map(|id| server_view(run, state, id, leaders_voters, &violators))
        .collect()
}

/// The server's membership is judged by `leaders_voters`, or else by the voters that the server itself reports.
fn server_view(
    run: &PreparedRun,
    state: &State,
    id: ServerId,
    leaders_voters: Option<&[ServerId]>,
    violators: &[ServerId],
) -> ServerView {
    let server = state.server(id);
    let is_unknown = server.role == TracedRole::Unknown && server.term.is_none() && server.log.last_index() == 0;
    let voters = leaders_voters.or_else(|| known_voters(run, server));
    let membership = if is_unknown {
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
    let majority = voters.map_or(state.servers().len(), <[ServerId]>::len) as u64 / 2 + 1;

    ServerView {
        id: u64::from(id.0) + 1,
        name: story::server(u64::from(id.0) + 1),
        note: None,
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
        disk: DiskState::Normal,
        transferring_to: None,
        violates_property: violators.contains(&id),
    }
}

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
    let has_voted = |(_, voter): &(u64, &TracedServer)| voter.vote == Vote::For(candidate) && voter.term == server.term;
    let voters = (1..).zip(state.servers()).filter(has_voted);
    let mark = |(from, _)| VoteMark {
        from,
        state: VoteState::Granted,
    };
    voters.map(mark).collect()
}

/// The text below a server.
fn status_text(run: &PreparedRun, state: &State, id: ServerId, votes: u64, majority: u64) -> Option<Text> {
    let server = state.server(id);
    match (server.role, server.vote) {
        (TracedRole::Leader, _) => stretch_start_us(run, state, id).map(words::since),
        (TracedRole::Candidate | TracedRole::PreCandidate, _) => Some(ring_words::votes(votes, majority)),
        (TracedRole::Follower, Vote::For(candidate)) => Some(ring_words::voted_for(u64::from(candidate.0) + 1)),
        _ => None,
    }
}

/// The start of a server's current stretch, the period with one role and term.
fn stretch_start_us(run: &PreparedRun, state: &State, id: ServerId) -> Option<u64> {
    let stretches = &run.overview.lanes[usize::from(id.0)].stretches;
    let event = run.history.events().get(state.position().checked_sub(1)?)?;
    let next = stretches.partition_point(|stretch| stretch.from_us <= event.at_us);
    Some(stretches.get(next.checked_sub(1)?)?.from_us)
}
