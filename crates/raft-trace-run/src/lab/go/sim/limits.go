package sim

// This file ends the process when the simulation itself cannot go on, for example because a library blocks in Go's
// real runtime. The command then reports that the solution cannot be tested, instead of blaming it.

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"time"
)

// limit is something that this package cannot simulate. It is never the solution's fault. It mirrors Limit in
// lab/solution/limit.rs.
type limit struct {
	// Kind is hang, initializer or internal.
	Kind string `json:"kind"`
	Text string `json:"text"`
	// At is the innermost line of the solution, if any.
	At string `json:"at"`
}

// giveUp reports a limit instead of the next answer and ends the process.
func giveUp(kind, text, at string) {
	_ = json.NewEncoder(Answers).Encode(map[string]limit{"limit": {kind, text, at}})
	os.Exit(2)
}

// GiveUpOnPanic is deferred by the main function, which calls none of the solution's code except through tasks.
func GiveUpOnPanic() {
	if problem := recover(); problem != nil {
		giveUp("internal", fmt.Sprint(problem), "")
	}
}

// hangCheckInterval is in real time. It only affects how soon a hang is noticed.
const hangCheckInterval = 200 * time.Millisecond

// choices counts how often the scheduler has chosen a task.
var choices atomic.Int64

var (
	// blockedPattern matches the header of a blocked goroutine in a stack dump, as in "goroutine 7 [chan receive]".
	blockedPattern = regexp.MustCompile(`^goroutine \d+ \[(chan |select|semacquire|sync\.|coroutine)`)
	// linePattern captures a position in the solution, such as raft.go:120.
	linePattern = regexp.MustCompile(marker + `(.+:\d+)`)
)

// watchForHangs gives up if the running task (a simulated goroutine) blocks in the real runtime. Tasks run one at a
// time, so no other task could unblock it. Go's own deadlock detection would look like a crash of the solution.
func watchForHangs() {
	lastCount := int64(-1)
	lastStacks := ""
	for {
		time.Sleep(hangCheckInterval)
		// Listing thousands of goroutines is too slow for a run that is making progress.
		if count := choices.Load(); count != lastCount {
			lastCount = count
			lastStacks = ""
			continue
		}
		stacks := otherStacks()
		// The garbage collector can block everyone for a moment, so a single look is not enough.
		if at, areAllBlocked := findHang(stacks); areAllBlocked && stacks == lastStacks {
			giveUp("hang", "", at)
		}
		lastStacks = stacks
	}
}

// otherStacks describes all goroutines but the caller, with an empty line between two of them.
func otherStacks() string {
	// runtime.Stack truncates its output, so grow the buffer until the dump fits. The caller's stack comes first.
	for buffer := make([]byte, 1<<18); ; buffer = make([]byte, 4*len(buffer)) {
		if size := runtime.Stack(buffer, true); size < len(buffer) {
			_, others, _ := strings.Cut(string(buffer[:size]), "\n\n")
			return others
		}
	}
}

// findHang reports whether all goroutines in a dump are blocked. If so, it returns the solution's line in one that is
// not just waiting for its turn in handOver.
func findHang(stacks string) (at string, areAllBlocked bool) {
	for _, stack := range strings.Split(stacks, "\n\n") {
		if !blockedPattern.MatchString(stack) {
			return "", false
		}
		if line := linePattern.FindStringSubmatch(stack); line != nil && !strings.Contains(stack, "sim.handOver(") {
			at = line[1]
		}
	}
	return at, true
}
