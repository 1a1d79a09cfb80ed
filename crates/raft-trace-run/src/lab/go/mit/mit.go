// Package mit adapts a solution of MIT's 6.5840 (formerly 6.824) to the host. It plays the part of the course's tester.
// The types differ from year to year, so it uses reflection.
package mit

import (
	"reflect"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
	"rafttrace/lab/standins/labgob"
	"rafttrace/lab/standins/labrpc"
)

// Positions in Make(peers, me, persister, applyCh).
const (
	persisterParameter = 2
	applyChParameter   = 3
)

// adapter holds what all servers share, and what outlasts a crash.
type adapter struct {
	// constructor is the solution's Make function.
	constructor reflect.Value
	// A crashed server never runs again, so its next life can use the same Persister.
	disks map[int]disk
	// guesser finds the fields that hold the solution's log, commit index and vote.
	guesser *guesser
	// lastVotes is each server's last vote, according to its messages.
	lastVotes map[int]vote
	// voters maps a term and a candidate to the servers that have voted for it, as a bit set.
	voters      map[vote]uint
	clusterSize int
	// replicates is set once a leader has accepted a command.
	replicates bool
}

type raft interface {
	GetState() (term int, isLeader bool)
}

// disk is the part of the course's Persister that the adapter uses.
type disk interface {
	RaftStateSize() int
	ReadSnapshot() []byte
}

// node is one life of a server, from a start to the next crash. raft is nil until Make has returned.
type node struct {
	*adapter
	server *host.Server
	raft   raft
	disk   disk
	// handling holds the calls that this server has received but not answered.
	handling []*call
	// isStartUnknown is set if the server has started from a snapshot whose index we cannot read, because the solution
	// has encoded it in its own way. The first message on applyCh clears it.
	isStartUnknown bool
	observer
}

// Main takes the solution's Make function.
func Main(constructor any) {
	host.Main(&adapter{
		constructor: reflect.ValueOf(constructor),
		disks:       map[int]disk{},
		lastVotes:   map[int]vote{},
		voters:      map[vote]uint{},
		guesser:     newGuesser(),
	})
}

// Start begins a new life of a server. Like the course's tester, it calls Make with the server's old Persister, and
// runs a service that reads applyCh. Both run as tasks (simulated goroutines), after Start has returned.
func (a *adapter) Start(server *host.Server, clusterSize int) host.Node {
	a.clusterSize = clusterSize
	n := &node{adapter: a, server: server, disk: a.diskOf(server.Index)}
	peers := n.connectPeers()
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, a.applyMsgType()), 0)
	receive := sim.Watch(applyCh.Interface())
	n.restoreService()

	// Only the tester of 2020 reads applyCh before Make has returned.
	servesEarly := sim.Settings.Project.TesterYear == 2020
	if servesEarly {
		server.Go("", func() { n.runService(receive) })
	}
	server.Go("Make", func() {
		n.raft = n.callMake(peers, applyCh)
		n.watchState()
		if !servesEarly {
			server.Go("", func() { n.runService(receive) })
		}
	})
	return n
}

func (n *node) callMake(peers []*labrpc.ClientEnd, applyCh reflect.Value) raft {
	args := []reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(n.server.Index), reflect.ValueOf(n.disk), applyCh}
	return n.constructor.Call(args)[0].Interface().(raft)
}

// diskOf returns a server's Persister. On the first call, it creates an empty one of the type that Make takes.
func (a *adapter) diskOf(server int) disk {
	if a.disks[server] == nil {
		persisterType := a.constructor.Type().In(persisterParameter).Elem()
		a.disks[server] = reflect.New(persisterType).Interface().(disk)
	}
	return a.disks[server]
}

// applyMsgType is the element type of the applyCh that Make takes.
func (a *adapter) applyMsgType() reflect.Type {
	return a.constructor.Type().In(applyChParameter).Elem()
}

// connectPeers returns an RPC endpoint for each server, whose calls go through the simulated network.
func (n *node) connectPeers() []*labrpc.ClientEnd {
	peers := make([]*labrpc.ClientEnd, n.clusterSize)
	for to := range peers {
		to := to
		peers[to] = labrpc.NewEnd(func(method string, args, reply any) bool { return n.call(to, method, args, reply) })
	}
	return peers
}

// watchState adds the disk and the Raft's fields to the journal, which records the line behind each change. The number
// "(misplaced)" becomes 1 once an entry has not been at the index that the solution's Start returned for it.
func (n *node) watchState() {
	n.watchDisk()
	n.server.WatchNumber("(misplaced)", func() int { return min(n.guesser.misplaced[n.server.Index], 1) })
	n.server.Watch(n.raft)
}

// Submit passes a client's command to the solution's Start, and remembers the index that a leader promises for it.
func (n *node) Submit(command int) {
	if n.raft == nil {
		return
	}
	n.server.Go("Start", func() {
		// Some solutions give the command's type a name of their own.
		results := reflect.ValueOf(n.raft).MethodByName("Start").Call([]reflect.Value{reflect.ValueOf(command)})
		index, term, isLeader := asInt(results[0]), asInt(results[1]), isTrue(results[2])
		// The course's skeleton returns -1.
		if isLeader && index >= 0 {
			host.Promises[command] = host.Promise{Index: index, Term: term}
			n.replicates = true
		}
	})
}

// Crash fails the RPCs that the server has not answered.
func (n *node) Crash() {
	for _, open := range n.handling {
		open.fail(n.server.Clock())
	}
}

// Summarize reports which parts of the lab this run has shown the solution to implement.
func (a *adapter) Summarize(summary *host.Summary) {
	// In 2020, snapshots were part of a later lab, and each solution had its own interface for them.
	_, hasSnapshots := dereferenceType(a.applyMsgType()).FieldByName("SnapshotValid")
	summary.Replicates = a.replicates
	summary.Snapshots = hasSnapshots && len(snapshotIndexes) > 0
	for _, disk := range a.disks {
		summary.Saves = summary.Saves || disk.RaftStateSize() > 0
	}
	if len(labgob.Unexported) > 0 {
		summary.Warnings = append(summary.Warnings, host.Warning{Kind: "unexported", Details: labgob.Unexported[:1]})
	}
	a.guesser.summarize(summary)
}
