package host

// This file holds what the host keeps for each running server until it reports to the command, `raft-trace lab`, which
// drives the run and plays the network.

import (
	"strconv"

	"rafttrace/lab/sim"
)

// Server is the host's side of one life of a server, from a start to the next crash.
type Server struct {
	*sim.Server
	node Node
	// outbox holds the messages that have not been reported yet.
	outbox []*Message
	// hasNews is set if the server has something to report to the command.
	hasNews bool
	// reportedLog is the log as it was last reported to the command.
	reportedLog *Log
	// The structs and RPC replies whose changes are traced to source lines; see journal.go.
	roots   []watchedRoot
	replies []*Reply
	// builtAt is the statement that has created the Raft.
	builtAt []string
	service
}

// Parcel is a message in flight.
type Parcel struct {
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

// Send hands a message to the network.
func (s *Server) Send(to int, described *Message, parcel Parcel) {
	described.To = "S" + strconv.Itoa(to+1)
	described.Key = len(parcels)
	parcels = append(parcels, parcel)
	s.outbox = append(s.outbox, described)
	s.hasNews = true
}

// trimReportedLog drops the leading entries that are unchanged since the last report. If [a b c] has become [a b d],
// only [d] after index 2 remains. An unchanged log becomes nil.
func (s *Server) trimReportedLog(state *State) *State {
	if state == nil || state.Log == nil {
		return state
	}
	previous := s.reportedLog
	current := state.Log
	s.reportedLog = current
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
