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

// checkConfState reports whether the solution learns its peers from the ConfState. It tries that on a node outside the
// cluster. If only Config.peers works, it also tells the student so.
func checkConfState(server int, peers []uint64) bool {
	readsConfState := reachesPeers(&storage{peers: peers, hasConfState: true})
	// If neither way works, the solution has another bug, and the ConfState is not to blame.
	readsOnlyConfig := !readsConfState && reachesPeers(&storage{peers: peers, hasConfState: false})

	// Discard what those nodes printed or sent, because it is not part of the run.
	sim.NewOutput()
	sim.TakeMarks()

	if readsOnlyConfig {
		reportIgnoredConfState(server)
	}
	return readsConfState
}

// reportIgnoredConfState points at the line that reads Config.peers. Students first need the ConfState in project 2B,
// so this is a warning while 2A is tested, and a failure for 2C.
func reportIgnoredConfState(server int) {
	line := sim.Settings.Project.PeersReadAt
	// Only project 2C takes snapshots.
	testsProject2C := sim.Settings.SnapshotInterval > 0
	if !testsProject2C {
		host.Warn("members", line)
		return
	}
	// The call stack has only this line, or is empty if the line is unknown.
	host.Report(host.Harm{Kind: "members", Server: server, At: strings.Fields(line)})
}

// reachesPeers reports whether a node that has restarted sends anything to another one when it times out.
func reachesPeers(disk *storage) (reaches bool) {
	// A node without peers often panics, which counts as not reaching them. This hides no other bug, because such a
	// bug also makes the cluster's nodes panic.
	defer func() { _ = recover() }()

	// Restart the first peer. A HardState that is not empty makes it look as if it had run before.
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
