// A complete Raft server that you can copy. Test it with: go build raft.go && raft-trace run -- ./raft
//
// The server reads one line of JSON (an Input) and answers with one line (the exported fields of Raft). raft-trace
// provides the clock, the network and the disk. All times are in microseconds, and log indexes start at 1.
//
// The state machine is one register that holds the ID of the last write. Reads go through the log too.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand"
	"os"
	"sort"
)

type Entry struct {
	Term  int    `json:"term"`
	Value string `json:"value"`
}

// Message is any request or reply. The meaning of Index and IndexTerm depends on the Type:
//
//   - RequestVote: the candidate's last entry.
//   - AppendEntries: the entry before Entries (prevLogIndex and prevLogTerm in the paper).
//   - AppendEntriesReply: Index is the last entry that is known to match the leader's log.
type Message struct {
	To        string  `json:"to"`
	From      string  `json:"from,omitempty"`
	Type      string  `json:"type"`
	Term      int     `json:"term"`
	Ok        bool    `json:"ok"`
	Index     int     `json:"index"`
	IndexTerm int     `json:"index_term"`
	Entries   []Entry `json:"entries"`
	Commit    int     `json:"commit"`
}

// Stable is what survives a crash.
type Stable struct {
	Term int     `json:"term"`
	Vote string  `json:"vote"`
	Log  []Entry `json:"log"`
}

// Reply answers a client's request with the register's value, which is nil before the first write.
type Reply struct {
	ID    int  `json:"id"`
	Value *int `json:"value"`
}

// Input is the time and at most one event: a start, a message, or the ID of a client's write or read.
type Input struct {
	Us    int64
	Start *struct {
		Server  string
		Servers []string
		Seed    int64
		Saved   *Stable
	}
	Receive     *Message
	Write, Read int
}

// Raft is the server. Its exported fields are its answer.
type Raft struct {
	Stable
	Role    string    `json:"role"`
	Commit  int       `json:"commit"`
	Save    *Stable   `json:"save"`
	Send    []Message `json:"send"`
	Replies []Reply   `json:"replies"`
	Wake    int64     `json:"wake"` // when the next election or heartbeat is due

	me         string
	others     []string
	now        int64
	random     *rand.Rand
	votes      map[string]bool
	prevIndex  map[string]int // nextIndex - 1 for each follower
	matchIndex map[string]int
	applied    int
	register   *int
}

func start(in Input) *Raft {
	r := &Raft{Stable: Stable{Log: []Entry{}}, Role: "follower", me: in.Start.Server, now: in.Us}
	r.random = rand.New(rand.NewSource(in.Start.Seed))
	r.Save = &r.Stable // Every answer saves the current stable state.
	if in.Start.Saved != nil {
		r.Stable = *in.Start.Saved
	}
	for _, name := range in.Start.Servers {
		if name != r.me {
			r.others = append(r.others, name)
		}
	}
	r.resetTimer()
	return r
}

// resetTimer starts an election timeout of 150 to 300 ms.
func (r *Raft) resetTimer() { r.Wake = r.now + 150_000 + r.random.Int63n(150_000) }

func (r *Raft) majority() int { return (len(r.others)+1)/2 + 1 }

func (r *Raft) send(to string, m Message) {
	m.To, m.Term = to, r.Term
	r.Send = append(r.Send, m)
}

func (r *Raft) termAt(index int) int {
	if index == 0 {
		return 0
	}
	return r.Log[index-1].Term
}

// replicate sends each follower the entries that it may lack. It repeats every 50 ms, and so is also the heartbeat.
func (r *Raft) replicate() {
	// Ranging over the map would send in random order, and a run could not be replayed.
	for _, to := range r.others {
		i := r.prevIndex[to]
		r.send(to, Message{
			Type: "AppendEntries", Index: i, IndexTerm: r.termAt(i), Entries: r.Log[i:], Commit: r.Commit,
		})
	}
	r.Wake = r.now + 50_000
}

// campaign starts an election in the next term.
func (r *Raft) campaign() {
	r.Role, r.Term, r.Vote, r.votes = "candidate", r.Term+1, r.me, map[string]bool{r.me: true}
	for _, to := range r.others {
		r.send(to, Message{Type: "RequestVote", Index: len(r.Log), IndexTerm: r.termAt(len(r.Log))})
	}
	r.resetTimer()
}

func (r *Raft) receive(m Message) {
	if m.Term > r.Term {
		if r.Role == "leader" {
			r.resetTimer()
		}
		r.Role, r.Term, r.Vote = "follower", m.Term, ""
	}
	isCurrent := m.Term == r.Term
	switch {
	case m.Type == "RequestVote":
		r.handleRequestVote(m)
	case m.Type == "RequestVoteReply" && isCurrent && r.Role == "candidate" && m.Ok:
		r.votes[m.From] = true
		if len(r.votes) >= r.majority() {
			r.becomeLeader()
		}
	case m.Type == "AppendEntries":
		r.handleAppendEntries(m)
	case m.Type == "AppendEntriesReply" && isCurrent && r.Role == "leader":
		if m.Ok {
			r.matchIndex[m.From] = max(r.matchIndex[m.From], m.Index)
		}
		// Continue after the index in the reply. A late reply must not take us back before matchIndex.
		r.prevIndex[m.From] = max(r.matchIndex[m.From], min(m.Index, len(r.Log)))
		r.maybeCommit()
	}
}

// handleRequestVote grants one vote per term, to a candidate whose log is at least as up-to-date as ours (§5.4.1).
func (r *Raft) handleRequestVote(m Message) {
	lastTerm := r.termAt(len(r.Log))
	isUpToDate := m.IndexTerm > lastTerm || (m.IndexTerm == lastTerm && m.Index >= len(r.Log))
	ok := m.Term == r.Term && isUpToDate && (r.Vote == "" || r.Vote == m.From)
	if ok {
		r.Vote = m.From
		r.resetTimer()
	}
	r.send(m.From, Message{Type: "RequestVoteReply", Ok: ok})
}

func (r *Raft) becomeLeader() {
	r.Role = "leader"
	r.Wake = r.now // The first heartbeat is due at once.
	r.prevIndex = map[string]int{}
	r.matchIndex = map[string]int{}
	for _, to := range r.others {
		r.prevIndex[to] = len(r.Log)
	}
}

// handleAppendEntries stores the leader's entries if our log has the entry before them (§5.3).
func (r *Raft) handleAppendEntries(m Message) {
	isCurrent := m.Term == r.Term
	if isCurrent {
		r.Role = "follower"
		r.resetTimer()
	}
	if !isCurrent || m.Index > len(r.Log) || r.termAt(m.Index) != m.IndexTerm {
		// The current leader has all committed entries, so it can try again from our commit index.
		r.send(m.From, Message{Type: "AppendEntriesReply", Index: r.Commit})
		return
	}

	// If we have the request's last entry, we have all of them. Such a late request must not truncate the log.
	last := m.Index + len(m.Entries)
	if len(m.Entries) > 0 && (last > len(r.Log) || r.termAt(last) != m.Entries[len(m.Entries)-1].Term) {
		r.Log = append(r.Log[:m.Index], m.Entries...)
	}
	r.Commit = max(r.Commit, min(m.Commit, last))
	r.send(m.From, Message{Type: "AppendEntriesReply", Ok: true, Index: last})
}

// maybeCommit commits the last entry that a majority has stored, if it is from the current term (§5.4.2).
func (r *Raft) maybeCommit() {
	stored := []int{len(r.Log)}
	for _, to := range r.others {
		stored = append(stored, r.matchIndex[to])
	}
	sort.Ints(stored)
	if index := stored[len(stored)-r.majority()]; index > r.Commit && r.termAt(index) == r.Term {
		r.Commit = index
	}
}

// call handles one input and any timer that is due, and then applies the newly committed entries.
func (r *Raft) call(in Input) {
	r.now, r.Send, r.Replies = in.Us, nil, nil
	switch {
	case in.Receive != nil:
		r.receive(*in.Receive)
	case in.Write != 0 && r.Role == "leader":
		r.Log = append(r.Log, Entry{r.Term, fmt.Sprint("write ", in.Write)})
	case in.Read != 0 && r.Role == "leader":
		r.Log = append(r.Log, Entry{r.Term, fmt.Sprint("read ", in.Read)})
	}
	if r.now >= r.Wake {
		if r.Role == "leader" {
			r.replicate()
		} else {
			r.campaign()
		}
	}
	for ; r.applied < r.Commit; r.applied++ {
		kind, id := "", 0
		if _, err := fmt.Sscan(r.Log[r.applied].Value, &kind, &id); err != nil {
			log.Fatal(err)
		}
		if kind == "write" {
			r.register = &id
		}
		r.Replies = append(r.Replies, Reply{id, r.register})
	}
}

// Go has min and max built in only from version 1.21.
func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}

func max(a, b int) int {
	if a > b {
		return a
	}
	return b
}

func main() {
	inputs, answers := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var r *Raft
	for {
		var in Input
		if err := inputs.Decode(&in); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		if in.Start != nil {
			r = start(in)
		}
		r.call(in)
		if err := answers.Encode(r); err != nil {
			log.Fatal(err)
		}
	}
}
