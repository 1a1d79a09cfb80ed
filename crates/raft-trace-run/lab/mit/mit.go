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
	make reflect.Value
	// A crashed server never runs again, so its next life can use the same Persister.
	disks   map[int]disk
	guesser *guesser
	// granted is each server's last vote, according to its messages.
	granted map[int]vote
	// voters has a bit for each server that has cast the vote.
	voters      map[vote]uint
	clusterSize int
	replicates  bool
}

type raft interface {
	GetState() (term int, isLeader bool)
}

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
	// isStartUnknown is set until the first delivery if the snapshot on the disk has an encoding of the solution's own.
	isStartUnknown bool
	observer
}

// Main takes the solution's Make function.
func Main(make any) {
	host.Main(&adapter{
		make:    reflect.ValueOf(make),
		disks:   map[int]disk{},
		granted: map[int]vote{},
		voters:  map[vote]uint{},
		guesser: newGuesser(),
	})
}

func (a *adapter) Start(server *host.Server, clusterSize int) host.Node {
	signature := a.make.Type()
	a.clusterSize = clusterSize
	if a.disks[server.Index] == nil {
		a.disks[server.Index] = reflect.New(signature.In(persisterParameter).Elem()).Interface().(disk)
	}
	n := &node{adapter: a, server: server, disk: a.disks[server.Index]}

	peers := make([]*labrpc.ClientEnd, clusterSize)
	for to := range peers {
		to := to
		peers[to] = labrpc.NewEnd(func(method string, args, reply any) bool { return n.call(to, method, args, reply) })
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, signature.In(applyChParameter).Elem()), 0)
	receive := sim.Watch(applyCh.Interface())
	n.restore()

	// Only the tester of 2020 reads applyCh before Make has returned.
	servesEarly := sim.Settings.Project.TesterYear == 2020
	if servesEarly {
		server.Go("", func() { n.serve(receive) })
	}
	server.Go("Make", func() {
		args := []reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(server.Index), reflect.ValueOf(n.disk), applyCh}
		n.raft = a.make.Call(args)[0].Interface().(raft)
		n.watchDisk()
		server.WatchNumber("(misplaced)", func() int { return min(a.guesser.misplaced[server.Index], 1) })
		server.Watch(n.raft)
		if !servesEarly {
			server.Go("", func() { n.serve(receive) })
		}
	})
	return n
}

func (n *node) Submit(command int) {
	if n.raft == nil {
		return
	}
	n.server.Go("Start", func() {
		// Some solutions give the command's type a name of their own.
		results := reflect.ValueOf(n.raft).MethodByName("Start").Call([]reflect.Value{reflect.ValueOf(command)})
		index, term, isLeader := number(results[0]), number(results[1]), isTrue(results[2])
		// The course's skeleton returns -1.
		if isLeader && index >= 0 {
			host.Promises[command] = host.Promise{Index: index, Term: term}
			n.replicates = true
		}
	})
}

func (n *node) Crash() {
	for _, open := range n.handling {
		open.fail(n.server.Clock())
	}
}

func (a *adapter) Summarize(summary *host.Summary) {
	// In 2020, snapshots were part of a later lab, and each solution had its own interface for them.
	_, hasSnapshots := bareType(a.make.Type().In(applyChParameter).Elem()).FieldByName("SnapshotValid")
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
