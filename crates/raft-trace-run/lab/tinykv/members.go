package tinykv

import (
	"reflect"
	"slices"
	"strings"
	"unsafe"

	pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"
	"github.com/pingcap-incubator/tinykv/raft"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
)

// A RawNode learns who its peers are in one of two ways. The tests of project 2A name them in the unexported field
// Config.peers. The raftstore, TinyKV's layer above Raft, cannot set that field. Its storage returns the peers as a
// ConfState instead, together with a HardState that is not empty.

// newRawNode creates the solution's RawNode. It sets Config.peers only if the storage returns no ConfState.
func newRawNode(id uint64, disk *storage) (*raft.RawNode, error) {
	config := &raft.Config{
		ID:            id,
		ElectionTick:  electionTick,
		HeartbeatTick: heartbeatTick,
		Storage:       disk,
		Applied:       disk.applied,
	}
	if !disk.hasConfState {
		// Reflection cannot set an unexported field, so write through its address.
		field := reflect.ValueOf(config).Elem().FieldByName("peers")
		*(*[]uint64)(unsafe.Pointer(field.UnsafeAddr())) = slices.Clone(disk.peers)
	}
	return raft.NewRawNode(config)
}

// checkConfState tries both ways on nodes outside the cluster, and reports whether the raftstore's way works. Ignoring
// the ConfState is a failure only from project 2C on, because 2B, which needs it, comes between 2A and 2C.
func checkConfState(server int, peers []uint64) bool {
	readsConfState := reachesPeers(&storage{peers: peers, hasConfState: true})
	isIgnored := !readsConfState && reachesPeers(&storage{peers: peers})
	// Discard what those nodes printed or sent, because it is not part of the run.
	sim.NewOutput()
	sim.TakeMarks()
	switch at := sim.Settings.Project.PeersReadAt; {
	// Snapshots are taken only when project 2C is tested.
	case isIgnored && sim.Settings.SnapshotInterval > 0:
		host.Report(host.Harm{Kind: "members", Server: server, At: strings.Fields(at)})
	case isIgnored:
		host.Warn("members", at)
	}
	return readsConfState
}

// reachesPeers reports whether a node that has restarted sends anything to another one when it times out.
func reachesPeers(disk *storage) (reaches bool) {
	// A node without peers often panics. If it has another reason, the cluster's nodes will panic too.
	defer func() { _ = recover() }()
	disk.hardState = pb.HardState{Term: 1}
	raw, _ := newRawNode(disk.peers[0], disk)
	isToPeer := func(message pb.Message) bool { return slices.Contains(disk.peers[1:], message.To) }

	// Ten election timeouts leave ample time for a campaign.
	for tick := 0; tick < 10*electionTick; tick++ {
		raw.Tick()
		if !raw.HasReady() {
			continue
		}
		ready := raw.Ready()
		if slices.ContainsFunc(ready.Messages, isToPeer) {
			return true
		}
		raw.Advance(ready)
	}
	return false
}
