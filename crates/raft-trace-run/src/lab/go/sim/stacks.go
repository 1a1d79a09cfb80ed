package sim

// This file turns call stacks into positions in the student's code, such as raft.go:120. Frames in other code, such as
// this package, are left out.

import (
	"fmt"
	"runtime"
	"strings"
)

// The builder's line directives put this before the names of the solution's files.
const marker = "@solution/"

// A stack is reported with at most this many positions.
const linesMax = 8

// Site holds the program counters of a stack's top three frames. Taking one is cheap enough to do for every lock and
// message.
type Site [3]uintptr

var siteLines = map[Site][]string{}

// Caller returns the site from which the calling function was called, after skipping skip further frames.
func Caller(skip int) (site Site) {
	// The three frames are runtime.Callers, this function and the calling function.
	runtime.Callers(3+skip, site[:])
	return site
}

// Lines returns the site's positions in the solution, innermost first.
func (s Site) Lines() []string {
	if _, isKnown := siteLines[s]; !isKnown {
		siteLines[s] = solutionLines(s[:])
	}
	return siteLines[s]
}

// Mark wraps each append to a TinyKV solution's outgoing messages. It records the call site as a mark, so that a report
// can say which line sent a message, and returns its argument unchanged.
func Mark[T any](messages T) T {
	current.server.marks = append(current.server.marks, Caller(0))
	return messages
}

// TakeMarks returns the running server's marks since the last call.
func TakeMarks() (marks []Site) {
	marks, current.server.marks = current.server.marks, nil
	return marks
}

// Position returns the file and line at which a function begins, if it is part of the solution.
func Position(function uintptr) string {
	return position(runtime.FuncForPC(function).FileLine(function))
}

// position formats a file and a line as raft.go:120. It returns an empty string for a file outside the solution.
func position(file string, line int) string {
	if _, name, isInSolution := strings.Cut(file, marker); isInSolution {
		return fmt.Sprintf("%s:%d", name, line)
	}
	return ""
}

// fullStack returns the solution's positions on the running task's stack, innermost first.
func fullStack() []string {
	counters := make([]uintptr, 64)
	// Skip two frames: runtime.Callers and this function.
	return solutionLines(counters[:runtime.Callers(2, counters)])
}

func solutionLines(counters []uintptr) []string {
	lines := []string{}
	frames := runtime.CallersFrames(append([]uintptr{}, counters...))
	for hasMore := true; hasMore && len(lines) < linesMax; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		if line := position(frame.File, frame.Line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// Here returns the innermost line of the solution on the running task's stack, or an empty string.
func Here() string { return Innermost(fullStack()) }

// Innermost returns the first line of a stack, or an empty string.
func Innermost(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return lines[0]
}
