package host

// The host is the Go program that runs a student's servers. It is driven by `raft-trace lab`, which simulates the
// network. This file holds what each server has done since the host last reported to raft-trace.

import (
	"strconv"

	"rafttrace/lab/sim"
)

// Server is the host's side of one life of a server, from a start to the next crash.
type Server struct {
	*sim.Server
	// node is the student's Raft, behind its course's adapter.
	node Node
	// outbox holds the messages that have not been reported yet.
	outbox []*Message
	// hasNews is set if the server has something to report to raft-trace.
	hasNews bool
	// reportedLog is the log as it was last reported to raft-trace.
	reportedLog *Log
	// The structs and RPC replies whose changes are traced to source lines; see journal.go.
	roots   []watchedRoot
	replies []*Reply
	// builtAt is the source position of the statement that created the Raft.
	builtAt []string
	// service is the state machine to which the Raft applies its entries.
	service
}

// Parcel is the part of a message that stays in the host. raft-trace gets only a description, the Message, and
// decides whether it arrives or is lost.
type Parcel struct {
	// Arrive delivers the message.
	Arrive func(receiver Node)
	// Fail tells the caller, at the given time, that the message was lost.
	Fail func(at int64)
}

// parcels is indexed by Message.Key.
var parcels []Parcel

func newServer(index int, seed uint64, now int64) *Server {
	server := &Server{Server: sim.NewServer(index, seed, now)}
	server.Stalls = sim.Settings.Stalls
	return server
}

// Send queues a message for the next report. The receiver is given by its index, so 0 is S1.
func (s *Server) Send(to int, description *Message, parcel Parcel) {
	description.To = "S" + strconv.Itoa(to+1)
	description.Key = len(parcels)
	parcels = append(parcels, parcel)
	s.outbox = append(s.outbox, description)
	s.hasNews = true
}

// trimReportedLog drops the leading entries that are unchanged since the last report. If [a b c] has become [a b d],
// only [d] after index 2 remains. An unchanged log becomes nil. It changes state in place and returns it, and
// remembers the whole log for the next call.
func (s *Server) trimReportedLog(state *State) *State {
	if state == nil || state.Log == nil {
		return state
	}
	previous := s.reportedLog
	current := state.Log
	s.reportedLog = current
	// Entries are compared by position, so report the whole log if its start has moved, as after a snapshot.
	if previous == nil || previous.After != current.After {
		return state
	}

	same := 0
	for same < min(len(previous.Entries), len(current.Entries)) && previous.Entries[same] == current.Entries[same] {
		same++
	}
	state.Log = &Log{Snapshot: current.Snapshot, After: current.After + same, Entries: current.Entries[same:]}
	if same == len(previous.Entries) && same == len(current.Entries) {
		state.Log = nil
	}
	return state
}

// Announce makes the server report its state after this step, even if it has sent and applied nothing.
func (s *Server) Announce() { s.hasNews = true }
