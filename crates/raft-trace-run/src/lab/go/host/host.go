// Package host runs a cluster for `raft-trace lab`. The command decides when a message arrives, a server crashes or a
// client writes; this package carries that out, lets time pass in between, and reports what the servers do.
//
// Each input is a line with a word and numbers, and each answer is a line of JSON; see lab/solution/protocol.rs. After
// an input, the solution's tasks (its simulated goroutines) run until all of them wait, which is called settling.
// The protocol counts microseconds, but all times in this package are nanoseconds unless their names say otherwise.
package host

import (
	"bufio"
	"encoding/json"
	"log"
	"os"
	"slices"
	"strconv"
	"strings"

	"rafttrace/lab/sim"
)

const (
	microsecond = 1_000
	serversMax  = 9
)

// A wait that lasts this many nanoseconds is assumed never to end.
const longWait = 8_000_000_000

// Adapter connects the host to one course's Raft.
type Adapter interface {
	// Start begins a new life of the server, from what its earlier lives have saved.
	Start(server *Server, clusterSize int) Node
	Summarize(summary *Summary)
}

// Node is one life of a server. Its methods run outside any task, so they start tasks to call the solution.
type Node interface {
	Submit(command int)
	// Observe returns nil if the solution is in the middle of a change.
	Observe() *State
	// Crash is called after the server's tasks have been stopped.
	Crash()
}

type cluster struct {
	adapter Adapter
	// servers holds nil for a server that is down.
	servers [serversMax]*Server
	printed []printed
}

// Main answers commands until its input ends.
func Main(adapter Adapter) {
	// Drop the real timestamps from the solution's log lines. The report shows virtual times instead.
	log.SetFlags(0)
	c := &cluster{adapter: adapter}
	if sim.Settings.KeepsJournal {
		sim.OnProbe = c.handleProbe
	}

	lines := bufio.NewScanner(os.Stdin)
	answers := json.NewEncoder(sim.Answers)
	for lines.Scan() {
		result := c.execute(parseInput(lines.Text()))
		if result == nil {
			continue
		}
		if err := answers.Encode(result); err != nil {
			return
		}
	}
}

// parseInput does not check for errors, because only our own command writes these lines.
func parseInput(line string) (command string, numbers []int) {
	words := strings.Fields(line)
	numbers = make([]int, len(words)-1)
	for i := range numbers {
		numbers[i], _ = strconv.Atoi(words[i+1])
	}
	return words[0], numbers
}

// execute carries out one input line and returns its answer, or nil if it has none. The first number is always the
// time.
func (c *cluster) execute(command string, numbers []int) any {
	now := int64(numbers[0]) * microsecond
	args := numbers[1:]
	switch command {
	case "start":
		index, seed, clusterSize := args[0], args[1], args[2]
		server := newServer(index, uint64(seed), now)
		c.servers[server.Index] = server
		return c.runInput(server, now, func() { server.node = c.adapter.Start(server, clusterSize) })
	case "receive":
		server, key := c.servers[args[0]], args[1]
		return c.runInput(server, now, func() { parcels[key].Arrive(server.node) })
	case "write":
		server, id := c.servers[args[0]], args[1]
		return c.runInput(server, now, func() { server.node.Submit(id) })
	case "wait":
		untilUs, running := args[0], args[1]
		return c.wait(now, int64(untilUs)*microsecond, running)
	case "lose":
		key := args[0]
		parcels[key].Fail(now)
	case "crash":
		server := c.servers[args[0]]
		c.servers[server.Index] = nil
		server.Advance(now)
		server.reportGap()
		server.Crash()
		server.node.Crash()
	case "end":
		return c.summarize(now)
	}
	return nil
}

func (c *cluster) runInput(server *Server, now int64, input func()) *answer {
	server.Advance(now)
	input()
	c.settle(server.Index, now)
	return c.answerFor(server, now)
}

// wait fires timers in order until a server has something to report, or the time reaches until. A solution that polls
// therefore costs no round trips. running is a bit set: server i takes part only if bit i is set.
func (c *cluster) wait(now, until int64, running int) *answer {
	for {
		// Find the earliest timer. sim.Shared owns the goroutines that belong to no server.
		next := sim.Shared
		due := until + 1 // No timer is due so far.
		if at, exists := sim.Shared.NextTimer(); exists {
			due = min(due, at)
		}
		for index, server := range c.servers {
			isRunning := running&(1<<index) != 0
			if server == nil || !isRunning {
				continue
			}
			if server.hasNews || currentHarm() != nil {
				return c.answerFor(server, now)
			}
			if at, exists := server.NextTimer(); exists && at < due {
				next = server.Server
				due = at
			}
		}

		if due > until {
			return c.addClusterFields(&answer{Us: until / microsecond})
		}
		// The command counts in whole microseconds.
		now = max(now, roundUpToUs(due)*microsecond)
		next.Advance(now)
		c.settle(next.Index, now)
	}
}

// settle runs tasks until all of them wait, and attributes what they print to the server.
func (c *cluster) settle(server int, now int64) {
	runJournal.us = now / microsecond
	sim.Settle()
	if text := sim.NewOutput(); text != "" {
		c.printed = append(c.printed, printed{Server: server, Us: now / microsecond, Text: text})
	}
}

// answerFor returns what has changed on a server, and what it has sent, since its last report.
func (c *cluster) answerFor(server *Server, now int64) *answer {
	reported := &answer{Server: &server.Index, Us: now / microsecond}
	if sim.Failed == nil {
		// Observing calls the solution, and that call must not be held up at random.
		stalls := server.Stalls
		server.Stalls = false
		reported.State = server.trimReportedLog(server.node.Observe())
		server.Stalls = stalls
		c.settle(server.Index, now)
	}
	reported.Send = server.outbox
	reported.Applied = server.lastCommand
	server.outbox = nil
	server.hasNews = false
	return c.addClusterFields(reported)
}

// addClusterFields adds the fields that concern the whole cluster to an answer.
func (c *cluster) addClusterFields(reported *answer) *answer {
	reported.Harm = currentHarm()
	reported.Printed = c.printed
	c.printed = nil
	reported.Writes = runJournal.writes
	runJournal.writes = nil
	reported.NextUs = c.nextEventUs()
	return reported
}

// nextEventUs returns the earliest time at which a wait can have a result, or nil if nothing is pending.
func (c *cluster) nextEventUs() *int64 {
	times := make([]int64, 0, 1+2*serversMax)
	if at, exists := sim.Shared.NextTimer(); exists {
		times = append(times, at)
	}
	for _, server := range c.servers {
		if server == nil {
			continue
		}
		if at, exists := server.NextTimer(); exists {
			times = append(times, at)
		}
		if server.hasNews {
			// News is due at once.
			times = append(times, 0)
		}
	}
	if len(times) == 0 {
		return nil
	}
	earliest := roundUpToUs(slices.Min(times))
	return &earliest
}

func roundUpToUs(ns int64) int64 { return (ns + microsecond - 1) / microsecond }

func (c *cluster) summarize(now int64) *Summary {
	summary := &Summary{Warnings: warnings, Misplaced: misplaced}
	for _, server := range c.servers {
		if server != nil && sim.Failed == nil {
			summary.Waits = append(summary.Waits, server.LongWaits(now-longWait)...)
			if sim.Settings.KeepsJournal {
				summary.Idle = append(summary.Idle, server.IdleWaits(now-longWait)...)
			}
		}
	}
	c.adapter.Summarize(summary)
	return summary
}
