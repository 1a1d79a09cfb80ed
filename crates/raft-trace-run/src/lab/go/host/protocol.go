package host

import (
	"encoding/json"

	"rafttrace/lab/sim"
)

// This program runs a cluster of a student's Raft (the solution) for the Rust command raft-trace. The command sends
// lines such as "start" or "receive", and this file declares the JSON with which the program answers. The types mirror
// lab/solution/protocol/wire.rs, and lab/solution/protocol.rs lists the input lines.
//
// The command builds two records from the answers. The trace has the servers' states and messages in the terms of the
// Raft paper. The journal has the writes to the solution's own fields, so that a report can point to a line of code.

// State is a server's Raft state, as the trace records it.
type State struct {
	Role string `json:"role"`
	Term int    `json:"term"`
	// Vote is the index of the server that got this server's vote, or -1 for none.
	Vote   int  `json:"vote"`
	Commit int  `json:"commit"`
	Log    *Log `json:"log,omitempty"`
	// IsUnadmitted is set for a leader that acts as one, although its GetState does not say so yet.
	IsUnadmitted bool `json:"is_unadmitted,omitempty"`
}

// Log is a change to a server's log: Entries replace everything that follows the index After. Snapshot is the last
// index that the server's snapshot covers.
type Log struct {
	Snapshot int     `json:"snapshot"`
	After    int     `json:"after"`
	Entries  []Entry `json:"entries"`
}

// Entry is a term and a command. It is an array because the protocol sends it as one.
type Entry [2]int

func (e Entry) Term() int { return e[0] }

// Command is the number of a client's write, or 0 if no client has sent the entry.
func (e Entry) Command() int { return e[1] }

// Message is what a trace says about a message. The message itself stays in this process.
type Message struct {
	// To is the receiver's name, such as "S1".
	To string `json:"to"`
	// Key identifies the message when the command later delivers or drops it.
	Key  int    `json:"key"`
	Type string `json:"type"`
	// Source is the call stack that sent the message.
	Source string `json:"sent_at,omitempty"`

	// Each of these is nil if the message has no such field, or if the field was not recognized. Entries is a count.
	Term      *int  `json:"term,omitempty"`
	OK        *bool `json:"ok,omitempty"`
	Index     *int  `json:"index,omitempty"`
	IndexTerm *int  `json:"index_term,omitempty"`
	Entries   *int  `json:"entries,omitempty"`
	Commit    *int  `json:"commit,omitempty"`

	// Fields holds the message's content under the solution's own names, for the journal.
	Fields []Field `json:"fields,omitempty"`
}

// Harm is a failure that the course's tests would reject, such as a panic or an entry that is applied out of order. It
// ends the run.
type Harm struct {
	// Kind names a variant of HarmKind in lab/solution/harm.rs, such as "panic".
	Kind   string `json:"kind"`
	Server int    `json:"server"`
	// Details are the values that the report quotes, such as a panic's message.
	Details []string `json:"details,omitempty"`
	// At is the call stack of the failure.
	At []string `json:"at,omitempty"`

	// The remaining fields are about deliveries: entries or snapshots that a server hands to its state machine.

	// This is the wrong delivery.
	This *Delivery `json:"this,omitempty"`
	// Other is the earlier delivery that the wrong one contradicts.
	Other *Delivery `json:"other,omitempty"`
	// LateAt is the call stack of the late delivery, if IsOvertaken is set.
	LateAt []string `json:"late_at,omitempty"`
	// IsOvertaken is set if the server skipped an index but delivered it late, as in the order 1, 3, 2.
	IsOvertaken bool `json:"is_overtaken,omitempty"`
	// SendersDiffer is set if different goroutines made the wrong delivery and the late one (or else the earlier one).
	SendersDiffer bool `json:"senders_differ,omitempty"`
}

// Warning is a mistake that has done no harm so far.
type Warning struct {
	Kind    string   `json:"kind"`
	Details []string `json:"details"`
}

// printed is text that the solution has printed or logged. Server is -1 for a goroutine that belongs to no server.
type printed struct {
	Server int    `json:"server"`
	Us     int64  `json:"us"`
	Text   string `json:"text"`
}

// answer is the reply to one input line. Us is the current time in microseconds, and NextUs the earliest time at which
// a server can act by itself.
type answer struct {
	// Server is absent if time has passed without anything to report.
	Server *int       `json:"server,omitempty"`
	Us     int64      `json:"us"`
	NextUs *int64     `json:"next_us,omitempty"`
	State  *State     `json:"state,omitempty"`
	Send   []*Message `json:"send,omitempty"`
	// Applied is the number of the newest client write that the server has applied.
	Applied int       `json:"applied,omitempty"`
	Harm    *Harm     `json:"harm,omitempty"`
	Printed []printed `json:"printed,omitempty"`
	// Writes are the assignments to the solution's fields, for the journal.
	Writes []Write `json:"writes,omitempty"`
}

// Summary is the last answer of a run.
type Summary struct {
	// Waits are the goroutines that have been blocked for a long time and may be deadlocked.
	Waits []sim.Wait `json:"waits,omitempty"`
	// Idle are the solution's own goroutines that have waited a long time for something other than a lock.
	Idle     []sim.Wait `json:"idle,omitempty"`
	Warnings []Warning  `json:"warnings,omitempty"`
	// Misplaced is set if the newest applied command was not at the index that Start had returned.
	Misplaced *Warning `json:"misplaced,omitempty"`

	// These record which features the run has shown the solution to implement.
	Replicates bool `json:"replicates"`
	Saves      bool `json:"saves"`
	Snapshots  bool `json:"snapshots"`

	// Guess names the solution's fields that seem to hold its log, commit index and vote. An early run, the survey,
	// finds them, and later runs are given the result.
	Guess json.RawMessage `json:"guess,omitempty"`
	// IsGuessWrong is set if this run contradicts the guess that it was given.
	IsGuessWrong bool `json:"is_guess_wrong"`
}
