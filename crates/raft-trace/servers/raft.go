// A complete Raft server that you can copy. Test it with: go build raft.go && raft-trace run -- ./raft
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

type Reply struct {
	ID    int  `json:"id"`
	Value *int `json:"value"`
}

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
	Wake    int64     `json:"wake"`

	me            string
	others        []string
	now           int64
	random        *rand.Rand
	votes         map[string]bool
	before, match map[string]int // before is nextIndex - 1
	applied       int
	register      *int
}

func start(in Input) *Raft {
	r := &Raft{Stable: Stable{Log: []Entry{}}, Role: "follower", me: in.Start.Server, now: in.Us}
	r.random, r.Save = rand.New(rand.NewSource(in.Start.Seed)), &r.Stable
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

func (r *Raft) timeOut() {
	if r.Role == "leader" {
		// Not over the map: its order is random.
		for _, to := range r.others {
			i := r.before[to]
			r.send(to, Message{Type: "AppendEntries", Index: i, IndexTerm: r.termAt(i), Entries: r.Log[i:], Commit: r.Commit})
		}
		r.Wake = r.now + 50_000
		return
	}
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
		last := r.termAt(len(r.Log))
		isUpToDate := m.IndexTerm > last || m.IndexTerm == last && m.Index >= len(r.Log)
		ok := isCurrent && isUpToDate && (r.Vote == "" || r.Vote == m.From)
		if ok {
			r.Vote = m.From
			r.resetTimer()
		}
		r.send(m.From, Message{Type: "RequestVoteReply", Ok: ok})
	case m.Type == "RequestVoteReply" && isCurrent && r.Role == "candidate" && m.Ok:
		if r.votes[m.From] = true; len(r.votes) >= r.majority() {
			r.Role, r.Wake, r.before, r.match = "leader", r.now, map[string]int{}, map[string]int{}
			for _, to := range r.others {
				r.before[to] = len(r.Log)
			}
		}
	case m.Type == "AppendEntries":
		if isCurrent {
			r.Role = "follower"
			r.resetTimer()
		}
		if !isCurrent || m.Index > len(r.Log) || r.termAt(m.Index) != m.IndexTerm {
			r.send(m.From, Message{Type: "AppendEntriesReply", Index: r.Commit})
			return
		}
		last := m.Index + len(m.Entries)
		if len(m.Entries) > 0 && (last > len(r.Log) || r.termAt(last) != m.Entries[len(m.Entries)-1].Term) {
			r.Log = append(r.Log[:m.Index], m.Entries...)
		}
		r.Commit = max(r.Commit, min(m.Commit, last))
		r.send(m.From, Message{Type: "AppendEntriesReply", Ok: true, Index: last})
	case m.Type == "AppendEntriesReply" && isCurrent && r.Role == "leader":
		if m.Ok {
			r.match[m.From] = max(r.match[m.From], m.Index)
		}
		r.before[m.From] = max(r.match[m.From], min(m.Index, len(r.Log)))
		stored := []int{len(r.Log)}
		for _, to := range r.others {
			stored = append(stored, r.match[to])
		}
		sort.Ints(stored)
		if index := stored[len(stored)-r.majority()]; index > r.Commit && r.termAt(index) == r.Term {
			r.Commit = index
		}
	}
}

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
		r.timeOut()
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
