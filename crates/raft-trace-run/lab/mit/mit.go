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
	host.Main(&adapter{make: reflect.ValueOf(make), disks: map[int]disk{}, granted: map[int]vote{}, voters: map[vote]uint{}, guesser: newGuesser()})
}

func (a *adapter) Start(server *host.Server, clusterSize int) host.Node {
	signature := a.make.Type()
	a.clusterSize = clusterSize
	if a.disks[server.Index] == nil {
		a.disks[server.Index] = reflect.New(signature.In(2).Elem()).Interface().(disk)
	}
	n := &node{adapter: a, server: server, disk: a.disks[server.Index]}
	peers := make([]*labrpc.ClientEnd, clusterSize)
	for to := range peers {
		to := to
		peers[to] = labrpc.NewEnd(func(method string, args, reply any) bool { return n.call(to, method, args, reply) })
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, signature.In(3).Elem()), 0)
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
		// The course's skeleton returns -1.
		if index := number(results[0]); isTrue(results[2]) && index >= 0 {
			host.Promises[command], n.replicates = host.Promise{Index: index, Term: number(results[1])}, true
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
	_, hasSnapshots := bareType(a.make.Type().In(3).Elem()).FieldByName("SnapshotValid")
	summary.Replicates, summary.Snapshots = a.replicates, hasSnapshots && len(snapshotIndexes) > 0
	for _, disk := range a.disks {
		summary.Saves = summary.Saves || disk.RaftStateSize() > 0
	}
	if len(labgob.Unexported) > 0 {
		summary.Warnings = append(summary.Warnings, host.Warning{Kind: "unexported", Details: labgob.Unexported[:1]})
	}
	a.guesser.summarize(summary)
}
