package mit

// This file works out the role, term and vote of a student's server for the trace. The course's interface reveals only
// the term and whether the server leads, so the rest is inferred:
//
//   - A server's vote, and whether it is a candidate, follow from the messages that it has sent.
//   - Its log and commit index are read from the student's struct by reflection. The guesser finds those fields during
//     the survey, a calm early run, by checking all fields against evidence of what the server has done.

import (
	"math/bits"
	"reflect"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
)

// observer works out a server's state. The term and the leadership come from GetState, and votes from the messages.
type observer struct {
	// isInGetState is set while a call to GetState has not returned.
	isInGetState bool
	// lateState is the result of a GetState call that outlasted its Observe call. It has not been reported yet.
	lateState *host.State
	// sent holds the requests since the last observation.
	sent []sentRequest
	// hasNewVote is set if the server has voted since the last observation.
	hasNewVote bool
	// campaignedIn is the last term in which the server has asked for votes.
	campaignedIn int
	// replicatedIn is the last term in which recordAppends has seen the server send AppendEntries.
	replicatedIn int
	// ledIn is the last term in which GetState has said that the server leads.
	ledIn int
	// followedIn is the last term in which the server has accepted a leader.
	followedIn int
}

const noVote = -1

type vote struct{ term, candidate int }

// recordVote records that this server has cast a vote.
func (n *node) recordVote(v vote) {
	n.voters[v] |= 1 << n.server.Index
	if v.term >= n.lastVotes[n.server.Index].term {
		n.lastVotes[n.server.Index] = v
		n.hasNewVote = true
	}
}

// Observe returns the server's state, or nil if none is available.
//
// GetState takes the solution's lock and can block, so it runs in its own simulated goroutine. Usually it has returned
// by the time that all goroutines wait. If not, Observe gives up, and the goroutine later leaves its result in
// n.lateState. The next Observe falls back on that result if GetState blocks again.
func (n *node) Observe() *host.State {
	lateState := n.lateState
	n.lateState = nil
	if n.raft == nil || n.isInGetState {
		return lateState
	}

	n.isInGetState = true
	var term, snapshotIndex int
	var isLeader, hasObserveReturned bool
	n.server.Go("GetState", func() {
		term, isLeader = n.raft.GetState()
		snapshotIndex = n.savedSnapshot()
		n.isInGetState = false
		// A solution that sleeps while it holds its lock may never answer at once.
		if hasObserveReturned {
			n.lateState = n.inferState(term, isLeader, snapshotIndex)
			n.server.Announce()
		}
	})

	sim.Settle()
	if n.isInGetState {
		hasObserveReturned = true
		return lateState
	}
	return n.inferState(term, isLeader, snapshotIndex)
}

// inferState combines GetState's result with the server's messages and fields. It consumes the requests and the vote
// that were recorded since the last observation. snapshotIndex is the last index of the saved snapshot.
func (n *node) inferState(term int, isLeader bool, snapshotIndex int) *host.State {
	n.recordVoteRequests(term)
	state := &host.State{Role: "follower", Term: max(term, 0), Vote: n.voteIn(term)}
	known := n.gatherEvidence(term, snapshotIndex)

	if !isLeader {
		n.recordAppends()
	}
	switch {
	case isLeader:
		state.Role = "leader"
		n.ledIn = term
		known.started = n.startedIn(term)
	case n.actsAsLeader(term):
		state.Role = "leader"
		state.IsUnadmitted = true
	case state.Vote == n.server.Index && n.hasOpenCampaign(term):
		state.Role = "candidate"
	}

	state.Log, state.Commit = n.guesser.read(known)
	n.sent = nil
	n.hasNewVote = false
	return state
}

// gatherEvidence collects what the guesser can check the server's fields against.
func (n *node) gatherEvidence(term, snapshotIndex int) evidence {
	known := evidence{
		server:        n.server.Index,
		raft:          reflect.ValueOf(n.raft),
		applied:       n.server.Applied(),
		savedSnapshot: snapshotIndex,
		sent:          n.sent,
		newVote:       noVote,
	}
	if last := n.lastVotes[n.server.Index]; n.hasNewVote && last.term == term {
		known.newVote = last.candidate
	}
	return known
}

// recordAppends updates replicatedIn from the requests since the last observation.
func (n *node) recordAppends() {
	for _, request := range n.sent {
		if message := request.described; message.Type == "AppendEntries" && message.Term != nil {
			n.replicatedIn = max(n.replicatedIn, *message.Term)
		}
	}
}

// actsAsLeader reports whether the server has won the term and sends entries in it. In some solutions, GetState reports
// a leader only after its first commit.
func (n *node) actsAsLeader(term int) bool {
	votes := bits.OnesCount(n.voters[vote{term, n.server.Index}])
	hasWon := votes*2 > n.clusterSize
	return hasWon && term == n.replicatedIn && n.hasOpenCampaign(term)
}

// hasOpenCampaign reports whether the server has asked for votes in the term, and has neither claimed to lead nor
// accepted a leader since.
func (o *observer) hasOpenCampaign(term int) bool {
	return term == o.campaignedIn && term > max(o.ledIn, o.followedIn)
}

// recordVoteRequests examines the vote requests since the last observation. A request for a term that the server has
// not reached is relabeled as a pre-vote. The first request in a new term starts a campaign and implies that the server
// has voted for itself.
func (n *node) recordVoteRequests(term int) {
	for _, request := range n.sent {
		message := request.described
		switch {
		case message.Type != "RequestVote" || message.Term == nil:
			// Only vote requests with a known term matter.
		case *message.Term > term:
			message.Type = "PreVote"
		case *message.Term > max(n.campaignedIn, n.lastVotes[n.server.Index].term):
			n.campaignedIn = *message.Term
			n.recordVote(vote{*message.Term, n.server.Index})
		}
	}
}

// voteIn returns the candidate that the server has voted for in a term, according to its messages, or noVote. The
// solution's votedFor field only serves to notice a forgotten vote, because many solutions also keep the leader in it.
func (n *node) voteIn(term int) int {
	last := n.lastVotes[n.server.Index]
	if last.term != term || term == 0 || n.isVoteFieldCleared() {
		return noVote
	}
	return last.candidate
}

// isVoteFieldCleared reports whether the solution's votedFor is nil or negative. It is false if that field is unknown.
func (n *node) isVoteFieldCleared() bool {
	if len(n.guesser.votes) == 0 {
		return false
	}
	votedFor := n.guesser.votes[0].fieldIn(reflect.ValueOf(n.raft))
	return !votedFor.IsValid() || asInt(votedFor) < 0
}

// startedIn returns the highest index that Start has returned in a term. Only the survey needs it, so other runs get 0.
func (n *node) startedIn(term int) (index int) {
	if n.guesser.isSurvey {
		for _, promise := range host.Promises {
			if promise.Term == term {
				index = max(index, promise.Index)
			}
		}
	}
	return index
}
