package host

// This file records which line of a solution changes which field. The builder has put a probe after each statement that
// can change one. At each probe, the server's watched values are compared with their previous state, and every
// difference is attributed to the probe's line. The replies of running RPC handlers are watched in the same way.

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"rafttrace/lab/sim"
)

// Write is a change to one of a server's fields, and the statement that has made it. It mirrors Write in
// src/solution/journal.rs.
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

// Reply follows an RPC handler, to find the statement that decides its answer.
type Reply struct {
	server *Server
	// task is the last one that has worked on the reply. A handler can leave that to another goroutine.
	task   *sim.Task
	method string
	value  reflect.Value
	watched
	// accepted is the stack at which the verdict became true.
	accepted []string
	// returned is the stack of the handler's early return.
	returned []string
	// changed is the stack of the last other change. Setting the term counts only if nothing else has changed.
	changed []string
}

// verdictPattern matches the lowercase name of a reply's yes-or-no field, such as VoteGranted or Success.
var verdictPattern = regexp.MustCompile(`grant|succe|^(is)?(ok|voted?|accept(ed)?|agree)$`)

var changes journal

// Watch adds the fields of a Raft, and of any other structs, to the journal.
func (s *Server) Watch(roots ...any) {
	if sim.OnProbe == nil {
		return
	}
	for _, root := range roots {
		s.roots = append(s.roots, watchedRoot{value: reflect.ValueOf(root)})
	}
	s.recordChanges(func() []string { return nil })
	changes.writes = append(changes.writes, Write{Server: s.Index, Us: changes.us, Field: "(built)", At: s.builtAt})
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

func (s *Server) recordChanges(lines func() []string) {
	found := func(write Write) {
		write.Server = s.Index
		write.Us = changes.us
		write.At = lines()
		changes.writes = append(changes.writes, write)
	}
	for i := range s.roots {
		if root := &s.roots[i]; root.read != nil {
			root.set(root.read(), found)
		} else {
			root.compare(root.value, found)
		}
	}
}

func (c *cluster) probe(probe sim.Probe) {
	if probe.Server < 0 || c.servers[probe.Server] == nil {
		return
	}
	server := c.servers[probe.Server]
	if probe.IsBuild {
		server.builtAt = probe.Lines()
	}
	server.recordChanges(probe.Lines)
	for _, reply := range server.replies {
		reply.probe(probe)
	}
}

// WatchReply follows a reply until the call to Source. It returns nil unless the journal is kept.
func (s *Server) WatchReply(method string, value reflect.Value) *Reply {
	if sim.OnProbe == nil {
		return nil
	}
	reply := &Reply{server: s, task: sim.Current(), method: method, value: value}
	// Remember the initial values without reporting them.
	reply.compare(value, func(Write) {})
	s.replies = append(s.replies, reply)
	return reply
}

func (r *Reply) probe(probe sim.Probe) {
	if probe.IsReturn && r.task == sim.Current() && probe.IsIn(r.method) {
		r.returned = probe.Lines()
	}
	r.compare(r.value, func(write Write) {
		r.task = sim.Current()
		name := strings.ToLower(write.Field)
		isVerdict := verdictPattern.MatchString(name)
		switch {
		case isVerdict && write.New == 1:
			r.accepted = probe.Lines()
		case isVerdict:
			r.accepted = nil
			r.changed = probe.Lines()
		case r.changed == nil || name != "term":
			r.changed = probe.Lines()
		}
	})
}

// Source returns the statement that has decided the reply, or else the given position of the handler.
func (r *Reply) Source(handler string) string {
	if r != nil {
		r.server.replies = slices.DeleteFunc(r.server.replies, func(open *Reply) bool { return open == r })
		for _, lines := range [][]string{r.accepted, r.returned, r.changed} {
			if len(lines) > 0 {
				return strings.Join(lines, " ← ")
			}
		}
	}
	return handler
}
