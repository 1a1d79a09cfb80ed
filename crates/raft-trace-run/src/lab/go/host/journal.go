package host

// This file records which line of a solution changes which field. The builder has put a probe after each statement that
// can change one. At each probe, the server's watched values are compared with their previous state, and every
// difference is attributed to the probe's line. The replies of running RPC handlers are watched in the same way.

import (
	"reflect"

	"rafttrace/lab/sim"
)

// Write is a change to one of a server's fields, and the statement that has made it. It mirrors Write in
// lab/solution/journal.rs.
type Write struct {
	Server int    `json:"server"`
	Us     int64  `json:"us"`
	Field  string `json:"field"`
	// For a log, Old and New are lengths, and Kept is the number of leading entries that are unchanged.
	Old   int  `json:"old"`
	New   int  `json:"new"`
	IsLog bool `json:"is_log,omitempty"`
	Kept  int  `json:"kept,omitempty"`
	// IsFirst is set for the first value in this life of the server.
	IsFirst bool     `json:"is_first,omitempty"`
	At      []string `json:"at,omitempty"`
}

// journal records which statement changes which field. It is kept only while a failure is replayed for its report.
type journal struct {
	// us is the time of the current step.
	us int64
	// writes have not been reported yet.
	writes []Write
}

var runJournal journal

// Watch adds the fields of a Raft, and of any other structs, to the journal.
func (s *Server) Watch(roots ...any) {
	if sim.OnProbe == nil {
		return
	}
	for _, root := range roots {
		s.roots = append(s.roots, watchedRoot{value: reflect.ValueOf(root)})
	}
	// Record the initial values, which no line has written. The pseudo-field "(built)" says where the Raft was created.
	s.recordChanges(func() []string { return nil })
	built := Write{Server: s.Index, Us: runJournal.us, Field: "(built)", At: s.builtAt}
	runJournal.writes = append(runJournal.writes, built)
}

// WatchNumber adds a number that is not a field to the journal.
func (s *Server) WatchNumber(name string, read func() int) {
	if sim.OnProbe != nil {
		s.roots = append(s.roots, watchedRoot{read: read, watched: watched{path: name}})
	}
}

// watchedRoot is either a struct, in value, or a number that read returns.
type watchedRoot struct {
	value reflect.Value
	read  func() int
	watched
}

// recordChanges adds a Write for each watched value that has changed. lines returns the stack to attribute it to.
func (s *Server) recordChanges(lines func() []string) {
	addWrite := func(write Write) {
		write.Server = s.Index
		write.Us = runJournal.us
		write.At = lines()
		runJournal.writes = append(runJournal.writes, write)
	}
	for i := range s.roots {
		if root := &s.roots[i]; root.read != nil {
			root.set(root.read(), addWrite)
		} else {
			root.compare(root.value, addWrite)
		}
	}
}

// handleProbe attributes all changes since the previous probe to this probe's line.
func (c *cluster) handleProbe(probe sim.Probe) {
	// A negative index means a goroutine that belongs to no server.
	if probe.Server < 0 || c.servers[probe.Server] == nil {
		return
	}
	server := c.servers[probe.Server]
	if probe.IsBuild {
		server.builtAt = probe.Lines()
	}
	server.recordChanges(probe.Lines)
	for _, reply := range server.replies {
		reply.handleProbe(probe)
	}
}
