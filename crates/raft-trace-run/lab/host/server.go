package host

import (
	"strconv"

	"rafttrace/lab/sim"
)

// Server is the host's side of one life of a server.
type Server struct {
	*sim.Server
	node    Node
	outbox  []*Message
	hasNews bool
	// reportedLog is the log as it was last reported to the command.
	reportedLog *Log
	// The journal watches these values.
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
	described.To, described.Key = "S"+strconv.Itoa(to+1), len(parcels)
	parcels, s.outbox, s.hasNews = append(parcels, parcel), append(s.outbox, described), true
}

// changes drops the part of the log that has been reported before.
func (s *Server) changes(state *State) *State {
	if state == nil || state.Log == nil {
		return state
	}
	before, now := s.reportedLog, state.Log
	s.reportedLog = now
	if before == nil || before.After != now.After {
		return state
	}
	same := 0
	for same < min(len(before.Entries), len(now.Entries)) && before.Entries[same] == now.Entries[same] {
		same++
	}
	state.Log = &Log{Snapshot: now.Snapshot, After: now.After + same, Entries: now.Entries[same:]}
	if same == len(before.Entries) && same == len(now.Entries) {
		state.Log = nil
	}
	return state
}

// Announce makes the server report its state after this step, even if it has sent and applied nothing.
func (s *Server) Announce() { s.hasNews = true }
