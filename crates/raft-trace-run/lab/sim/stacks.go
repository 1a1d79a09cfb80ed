package sim

import (
	"fmt"
	"runtime"
	"strings"
)

// The builder's line directives put this before the names of the solution's files.
const marker = "@solution/"

const linesMax = 8

// Site is the top of a stack. Taking one is cheap enough to do for every lock and message.
type Site [3]uintptr

var siteLines = map[Site][]string{}

// Caller returns the site from which the calling function was called, after skipping skip further frames.
func Caller(skip int) (site Site) {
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

// Mark remembers the site that appends to TinyKV's list of messages, and returns that list.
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

func position(file string, line int) string {
	if _, name, isOurs := strings.Cut(file, marker); isOurs {
		return fmt.Sprintf("%s:%d", name, line)
	}
	return ""
}

func fullStack() []string {
	counters := make([]uintptr, 64)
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
