// Package tinykv runs a student's solution to TinyKV's project 2 under package host, our test harness.
//
// The solution is a RawNode, which does no I/O. It returns its pending work as a Ready: state to save, messages to send
// and entries to apply. In TinyKV, a component called the raftstore does that work and ticks the node's clock. This
// package takes the raftstore's place. Channels and sleeps go through package sim, so sim.Send(c)(v) means c <- v.
//
// A RawNode is not safe for concurrent use, so each server has one goroutine that calls it. Ticks, messages and
// proposals reach that goroutine as functions in its inbox. The host counts servers from 0, and TinyKV from 1.
//
// The builder replaces the two imports from TinyKV with the solution's packages.
package tinykv

import (
	"strconv"
	"strings"
	"time"

	pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"
	"github.com/pingcap-incubator/tinykv/raft"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
)

// The values of TinyKV's own tests.
const (
	tickInterval  = 50 * time.Millisecond
	electionTick  = 10
	heartbeatTick = 2
)

// A RawNode that returns this many Readys in a row is assumed never to advance.
const readysMax = 100

const inboxCapacity = 4096

// adapter holds what all servers share and what survives their crashes.
type adapter struct {
	disks map[int]*storage
	// readsConfState says whether the solution takes its peers from the storage rather than from its Config.
	readsConfState bool
	// isChecked is set once the first node to start has determined readsConfState.
	isChecked bool
}

// node is one server from its start to its next crash.
type node struct {
	*adapter
	server  *host.Server
	storage *storage
	raw     *raft.RawNode
	peers   []uint64
	inbox   chan func()
	// isBusy is set while the storage may lag behind the RawNode, so that the two must not be observed.
	isBusy bool
}

// Main runs the solution.
func Main() { host.Main(&adapter{disks: map[int]*storage{}}) }

// Summarize reports which parts of Raft the solution has. A TinyKV solution is assumed to have them all.
func (a *adapter) Summarize(summary *host.Summary) {
	summary.Replicates, summary.Saves, summary.Snapshots = true, true, true
}

// Start starts or restarts a server on its storage, with one goroutine for the RawNode and one for its ticks.
func (a *adapter) Start(server *host.Server, clusterSize int) host.Node {
	n := &node{adapter: a, server: server, inbox: make(chan func(), inboxCapacity), isBusy: true}
	for id := 1; id <= clusterSize; id++ {
		n.peers = append(n.peers, uint64(id))
	}
	if a.disks[server.Index] == nil {
		a.disks[server.Index] = &storage{peers: n.peers}
	}
	n.storage = a.disks[server.Index]
	// The state machine resumes at the last applied index.
	server.Restore("start", int(n.storage.applied), sim.Sent{})
	server.Go("", n.run)
	server.Go("", func() {
		for {
			sim.Sleep(tickInterval)
			sim.Send(n.inbox)(func() { n.raw.Tick() })
		}
	})
	return n
}

func (n *node) run() {
	n.createRawNode()
	for {
		n.handleReadys()
		n.isBusy = false
		input := sim.Receive(n.inbox)
		n.isBusy = true

		// Like the raftstore, handle all queued inputs before asking for a Ready.
		input()
		for sim.Len(n.inbox) > 0 {
			input = sim.Receive(n.inbox)
			input()
		}
	}
}

func (n *node) createRawNode() {
	if !n.isChecked {
		n.isChecked = true
		n.readsConfState = checkConfState(n.server.Index, n.peers)
	}
	// Like the raftstore, offer the peers in a ConfState only together with a HardState that is not empty.
	n.storage.hasConfState = n.readsConfState && !raft.IsEmptyHardState(n.storage.hardState)

	raw, err := newRawNode(uint64(n.server.Index+1), n.storage)
	if err != nil {
		panic(err)
	}
	// The student has not implemented NewRawNode yet.
	if raw == nil || raw.Raft == nil {
		sim.Fail("unfinished", "NewRawNode")
	}

	// Track changes to the saved vote and the Raft's fields, so that a report can name the line at fault.
	n.server.WatchNumber("(vote)", func() int { return int(n.storage.hardState.Vote) })
	n.server.Watch(raw.Raft)
	n.raw = raw
}

func (n *node) handleReadys() {
	for count := 0; n.raw.HasReady(); count++ {
		if count == readysMax {
			sim.Fail("ready")
		}
		n.handleReady(n.raw.Ready())
	}
}

func (n *node) handleReady(ready raft.Ready) {
	n.save(&ready)
	n.sendMessages(&ready)
	for _, entry := range ready.CommittedEntries {
		n.apply(entry)
	}
	n.raw.Advance(ready)
}

func (n *node) save(ready *raft.Ready) {
	if !raft.IsEmptySnap(&ready.Snapshot) {
		n.storage.install(ready.Snapshot.Metadata)
		n.server.Restore("snapshot", int(n.storage.applied), sim.Sent{})
	}
	n.storage.append(ready.Entries)
	if !raft.IsEmptyHardState(ready.HardState) {
		n.storage.hardState = ready.HardState
	}
}

// apply passes a committed entry to the host's state machine, and compacts the log if a snapshot is due.
func (n *node) apply(entry pb.Entry) {
	var command any
	if number := commandOf(entry); number > 0 {
		command = number
		// The host expects each command at the index that was promised for it. Propose returns no index, so the entry's
		// own position serves as the promise.
		host.Promises[number] = host.Promise{Index: int(entry.Index), Term: int(entry.Term)}
	}
	// The storage must not have another entry at a committed index.
	if saved, err := n.storage.Term(entry.Index); err == nil && saved != entry.Term {
		sim.Fail("unsaved", strconv.Itoa(int(entry.Index)))
	}
	n.server.Apply(int(entry.Index), command, sim.Sent{})
	n.storage.applied = uint64(n.server.Applied())

	interval := uint64(sim.Settings.SnapshotInterval)
	if interval > 0 && n.storage.applied%interval == 0 && n.storage.applied > 0 {
		n.storage.compact(n.storage.applied - 1)
	}
}

func (n *node) sendMessages(ready *raft.Ready) {
	// The builder has instrumented each append to the solution's msgs to record its source line, called a mark. Marks
	// can be paired with messages only if there are equally many.
	sources := sim.TakeMarks()
	for i := range ready.Messages {
		source := ""
		if len(sources) == len(ready.Messages) {
			source = strings.Join(sources[i].Lines(), " ← ")
		}
		n.send(&ready.Messages[i], source)
	}
}

// send puts a message on the simulated network, unless its receiver does not exist. source names the lines that queued
// the message, if they are known.
func (n *node) send(message *pb.Message, source string) {
	if message.To < 1 || int(message.To) > len(n.peers) {
		return
	}
	sent := copyMessage(message)
	described := describe(sent)
	described.Source = source
	n.server.Send(int(message.To)-1, described, host.Parcel{
		// A RawNode is not told about lost messages.
		Fail: func(int64) {},
		Arrive: func(receiver host.Node) {
			to := receiver.(*node)
			// A message that the RawNode refuses is dropped.
			to.post(func() { _ = to.raw.Step(*copyMessage(sent)) })
		},
	})
}

// copyMessage returns a copy that shares no memory with the message, as if it had crossed a network.
func copyMessage(message *pb.Message) *pb.Message {
	copied := &pb.Message{}
	if err := host.Transfer(message, copied); err != nil {
		sim.Fail("rpc", message.MsgType.String()+": "+err.Error())
	}
	return copied
}

// post queues an input for the RawNode's goroutine without blocking the caller.
func (n *node) post(input func()) { n.server.Go("", func() { sim.Send(n.inbox)(input) }) }

// Submit proposes a client's command if this server is the leader.
func (n *node) Submit(command int) {
	n.post(func() {
		if n.raw.Raft.State == raft.StateLeader {
			// A refused proposal is like any other write that never commits.
			_ = n.raw.Propose([]byte(strconv.Itoa(command)))
		}
	})
}

// Crash has nothing to do: the scheduler stops the goroutines, and the storage survives as it is.
func (n *node) Crash() {}

// Observe returns the server's state, with the log from its storage, or nil while an input is being handled.
func (n *node) Observe() *host.State {
	if n.isBusy {
		return nil
	}
	r := n.raw.Raft
	disk := n.storage
	role := "follower"
	switch r.State {
	case raft.StateCandidate:
		role = "candidate"
	case raft.StateLeader:
		role = "leader"
	}

	log := &host.Log{Snapshot: int(disk.truncated.Index), After: int(disk.truncated.Index), Entries: []host.Entry{}}
	for _, entry := range disk.entries {
		log.Entries = append(log.Entries, host.Entry{int(entry.Term), commandOf(entry)})
	}
	commit := int(max(disk.hardState.Commit, disk.applied))
	return &host.State{Role: role, Term: int(r.Term), Vote: int(r.Vote) - 1, Commit: commit, Log: log}
}

// commandOf returns the number that a client has proposed, or 0 for another entry, such as a leader's no-op.
func commandOf(entry pb.Entry) int {
	number, _ := strconv.Atoi(string(entry.Data))
	return number
}

// describe translates a message to the terms of the Raft paper, for the trace.
func describe(m *pb.Message) *host.Message {
	number := func(value uint64) *int { converted := int(value); return &converted }
	described := &host.Message{Type: m.MsgType.String(), Term: number(m.Term), Fields: host.FieldsOf(m)}
	ok := !m.Reject
	// Show the message's type by name.
	for i, field := range described.Fields {
		if field.Name == "MsgType" {
			described.Fields[i].Value = described.Type
		}
	}

	switch m.MsgType {
	case pb.MessageType_MsgRequestVote:
		described.Type = "RequestVote"
		described.Index = number(m.Index)
		described.IndexTerm = number(m.LogTerm)
	case pb.MessageType_MsgRequestVoteResponse:
		described.Type = "RequestVoteReply"
		described.OK = &ok
	case pb.MessageType_MsgAppend:
		described.Type = "AppendEntries"
		described.Index = number(m.Index)
		described.IndexTerm = number(m.LogTerm)
		described.Entries = number(uint64(len(m.Entries)))
		described.Commit = number(m.Commit)
	case pb.MessageType_MsgAppendResponse:
		described.Type = "AppendEntriesReply"
		described.OK = &ok
		if ok {
			described.Index = number(m.Index)
		}
	case pb.MessageType_MsgSnapshot:
		described.Type = "InstallSnapshot"
	}
	return described
}
