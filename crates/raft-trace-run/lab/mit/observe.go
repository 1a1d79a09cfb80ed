package mit

// This file works out the role, term and vote of a student's server for the trace. The course's interface reveals only
// the term and whether the server leads, so the rest is inferred.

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
	// lateState is the unreported result of a GetState call that blocked and returned after Observe had.
	lateState *host.State
	// sent holds the requests since the last observation.
	sent []sentRequest
	// hasNewVote is set if the server has voted since the last observation.
	hasNewVote bool
	// The last terms in which it has asked for votes, sent entries, claimed to lead, and accepted a leader.
	campaignedIn, replicatedIn, ledIn, followedIn int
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

// Observe calls GetState in a task of its own, because GetState takes the solution's lock. Usually the call returns at
// once. If it blocks, the state is stored in n.lateState when it does return, and the next call to Observe can report
// that.
func (n *node) Observe() *host.State {
	lateState := n.lateState
	n.lateState = nil
	if n.raft == nil || n.isInGetState {
		return lateState
	}

	n.isInGetState = true
	var term, saved int
	var isLeader, hasObserveReturned bool
	n.server.Go("GetState", func() {
		term, isLeader = n.raft.GetState()
		saved = n.savedSnapshot()
		n.isInGetState = false
		// A solution that sleeps while it holds its lock may never answer at once.
		if hasObserveReturned {
			n.lateState = n.inferState(term, isLeader, saved)
			n.server.Announce()
		}
	})

	sim.Settle()
	if n.isInGetState {
		hasObserveReturned = true
		return lateState
	}
	return n.inferState(term, isLeader, saved)
}

// inferState combines an answer of GetState with the messages and the fields. saved is the index of the saved snapshot.
func (n *node) inferState(term int, isLeader bool, saved int) *host.State {
	n.noteCandidacy(term)
	state := &host.State{Role: "follower", Term: max(term, 0), Vote: n.voteIn(term)}
	known := n.gatherEvidence(term, saved)

	if isLeader {
		state.Role = "leader"
		n.ledIn = term
		known.started = n.startedIn(term)
	} else if n.actsAsLeader(term) {
		state.Role = "leader"
		state.IsUnadmitted = true
	} else if state.Vote == n.server.Index && n.hasOpenCampaign(term) {
		state.Role = "candidate"
	}

	state.Log, state.Commit = n.guesser.read(known)
	n.sent = nil
	n.hasNewVote = false
	return state
}

// gatherEvidence collects what the guesser can check the server's fields against.
func (n *node) gatherEvidence(term, saved int) evidence {
	known := evidence{
		server:        n.server.Index,
		raft:          reflect.ValueOf(n.raft),
		applied:       n.server.Applied(),
		savedSnapshot: saved,
		sent:          n.sent,
		newVote:       noVote,
	}
	if last := n.lastVotes[n.server.Index]; n.hasNewVote && last.term == term {
		known.newVote = last.candidate
	}
	return known
}

// actsAsLeader reports whether the server has won the term and sends entries in it. Some solutions' GetState admits
// that only after a first commit.
func (n *node) actsAsLeader(term int) bool {
	for _, request := range n.sent {
		if message := request.described; message.Type == "AppendEntries" && message.Term != nil {
			n.replicatedIn = max(n.replicatedIn, *message.Term)
		}
	}
	hasWon := bits.OnesCount(n.voters[vote{term, n.server.Index}])*2 > n.clusterSize
	return hasWon && term == n.replicatedIn && n.hasOpenCampaign(term)
}

// hasOpenCampaign reports whether the server has asked for votes in the term, and has neither claimed to lead nor
// accepted a leader since.
func (o *observer) hasOpenCampaign(term int) bool {
	return term == o.campaignedIn && term > max(o.ledIn, o.followedIn)
}

// noteCandidacy distinguishes real vote requests from pre-votes, which are for a term that the server has not reached.
func (n *node) noteCandidacy(term int) {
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
