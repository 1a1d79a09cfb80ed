package host

// This file finds the line of an RPC handler that decides its reply. A probe fires after each statement that can change
// a field, and before each early return. The deciding line is the one that made the reply's verdict true, or else the
// early return, or else the last line that changed the reply.

import (
	"reflect"
	"regexp"
	"slices"
	"strings"

	"rafttrace/lab/sim"
)

// Reply follows an RPC handler, to find the statement that decides its answer.
type Reply struct {
	server *Server
	// task is the last one that has worked on the reply. A handler can leave that to another goroutine.
	task   *sim.Task
	method string
	value  reflect.Value
	watched
	// acceptedAt is the stack at which the verdict became true.
	acceptedAt []string
	// returnedAt is the stack of the handler's early return.
	returnedAt []string
	// changedAt is the stack of the last other change. Setting the term counts only if nothing else has changed.
	changedAt []string
}

// verdictPattern matches the lowercase name of a reply's yes-or-no field, such as VoteGranted or Success.
var verdictPattern = regexp.MustCompile(`grant|succe|^(is)?(ok|voted?|accept(ed)?|agree)$`)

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

func (r *Reply) handleProbe(probe sim.Probe) {
	if probe.IsReturn && r.task == sim.Current() && probe.IsIn(r.method) {
		r.returnedAt = probe.Lines()
	}
	r.compare(r.value, func(write Write) {
		r.task = sim.Current()
		name := strings.ToLower(write.Field)
		isVerdict := verdictPattern.MatchString(name)
		isTrue := write.New == 1 // A Write records a bool as 0 or 1.
		switch {
		case isVerdict && isTrue:
			r.acceptedAt = probe.Lines()
		case isVerdict:
			r.acceptedAt = nil
			r.changedAt = probe.Lines()
		case r.changedAt == nil || name != "term":
			r.changedAt = probe.Lines()
		}
	})
}

// Source stops watching the reply and returns the stack of the deciding line. If there is none, or r is nil, it returns
// handler, the position at which the handler begins.
func (r *Reply) Source(handler string) string {
	if r != nil {
		r.server.replies = slices.DeleteFunc(r.server.replies, func(open *Reply) bool { return open == r })
		for _, lines := range [][]string{r.acceptedAt, r.returnedAt, r.changedAt} {
			if len(lines) > 0 {
				return strings.Join(lines, " ← ")
			}
		}
	}
	return handler
}
