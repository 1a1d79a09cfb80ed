package sim

// This file has the probes: calls that the builder inserts into a student's code, each with the line number of the
// statement beside it. They let the host find out which line has changed a field or decided a reply.

import (
	"runtime"
	"strconv"
	"strings"
)

// Probe is a statement that the running task has reached. It can be examined only during the call to OnProbe.
type Probe struct {
	// Server is the index of the task's server.
	Server   int
	IsReturn bool
	IsBuild  bool
	line     int
}

// OnProbe is set only while a failure is replayed for its report, so probes cost a search almost nothing.
var OnProbe func(Probe)

// Wrote follows each statement that can change a field.
func Wrote(line int) {
	if OnProbe != nil {
		OnProbe(Probe{Server: current.server.Index, line: line})
	}
}

// Returns precedes each early return without results.
func Returns(line int) {
	if OnProbe != nil {
		OnProbe(Probe{Server: current.server.Index, IsReturn: true, line: line})
	}
}

// Builds precedes each statement that creates a Raft.
func Builds(line int) {
	if OnProbe != nil {
		OnProbe(Probe{Server: current.server.Index, IsBuild: true, line: line})
	}
}

// Lines returns the statement's position and those of its callers, innermost first.
func (p Probe) Lines() []string {
	lines := fullStack()
	if len(lines) > 0 {
		// Replace the line of the inserted call with that of its statement.
		fileAndColon := lines[0][:strings.LastIndex(lines[0], ":")+1]
		lines[0] = fileAndColon + strconv.Itoa(p.line)
	}
	return lines
}

// IsIn reports whether the statement belongs to the named method, or to a closure in it.
func (p Probe) IsIn(method string) bool {
	counters := make([]uintptr, 8)
	// Skip two frames: runtime.Callers and this method.
	frames := runtime.CallersFrames(counters[:runtime.Callers(2, counters)])
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		// The innermost frame in the solution decides. Its name is like raft.(*Raft).RequestVote.func1.
		if position(frame.File, frame.Line) != "" {
			return strings.Contains(frame.Function+".", ")."+method+".")
		}
	}
	return false
}
