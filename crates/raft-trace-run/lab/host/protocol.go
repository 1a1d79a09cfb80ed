package host

import (
	"encoding/json"

	"rafttrace/lab/sim"
)

// These types mirror src/solution/protocol/wire.rs. src/solution/protocol.rs documents the protocol.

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

// Log is the part of a server's log that follows index After. Snapshot is the last index that its snapshot covers.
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
	To        string `json:"to"`
	Key       int    `json:"key"`
	Type      string `json:"type"`
	Source    string `json:"sent_at,omitempty"`
	Term      *int   `json:"term,omitempty"`
	OK        *bool  `json:"ok,omitempty"`
	Index     *int   `json:"index,omitempty"`
	IndexTerm *int   `json:"index_term,omitempty"`
	Entries   *int   `json:"entries,omitempty"`
	Commit    *int   `json:"commit,omitempty"`
	// Fields go into the journal, not into the trace.
	Fields []Field `json:"fields,omitempty"`
}

// Harm is something that the course's tests would reject. It ends the run.
type Harm struct {
	Kind    string   `json:"kind"`
	Server  int      `json:"server"`
	Details []string `json:"details,omitempty"`
	At      []string `json:"at,omitempty"`
	// A delivery is an entry or a snapshot that a server has applied. The field This holds the offending one, and Other
	// holds the one that it contradicts.
	This  *Delivery `json:"this,omitempty"`
	Other *Delivery `json:"other,omitempty"`
	// IsOvertaken is set if the server skipped an index but delivered it later. LateAt is the stack of that delivery.
	LateAt      []string `json:"late_at,omitempty"`
	IsOvertaken bool     `json:"is_overtaken,omitempty"`
	// SendersDiffer is set if different goroutines sent This and the late delivery (or Other, if there is none).
	SendersDiffer bool `json:"senders_differ,omitempty"`
}

// Warning is a mistake that has done no harm so far.
type Warning struct {
	Kind    string   `json:"kind"`
	Details []string `json:"details"`
}

type printed struct {
	Server int    `json:"server"`
	Us     int64  `json:"us"`
	Text   string `json:"text"`
}

// answer is the reply to one input line. Us is the current time in microseconds, and NextUs the earliest time at which
// a server can act by itself.
type answer struct {
	// Server is absent if time has passed without anything to report.
	Server  *int       `json:"server,omitempty"`
	Us      int64      `json:"us"`
	NextUs  *int64     `json:"next_us,omitempty"`
	State   *State     `json:"state,omitempty"`
	Send    []*Message `json:"send,omitempty"`
	Applied int        `json:"applied,omitempty"`
	Harm    *Harm      `json:"harm,omitempty"`
	Printed []printed  `json:"printed,omitempty"`
	Writes  []Write    `json:"writes,omitempty"`
}

// Summary is the last answer of a run.
type Summary struct {
	Waits    []sim.Wait `json:"waits,omitempty"`
	Idle     []sim.Wait `json:"idle,omitempty"`
	Warnings []Warning  `json:"warnings,omitempty"`
	// Misplaced is set if the newest applied command was not at the index that Start had returned.
	Misplaced *Warning `json:"misplaced,omitempty"`
	// These record which features the run has shown the solution to implement.
	Replicates bool `json:"replicates"`
	Saves      bool `json:"saves"`
	Snapshots  bool `json:"snapshots"`
	// Guess names the fields that seem to hold the solution's state. Only the survey, an early run, produces one.
	// IsGuessWrong is set if a later run contradicts it.
	Guess        json.RawMessage `json:"guess,omitempty"`
	IsGuessWrong bool            `json:"is_guess_wrong"`
}
