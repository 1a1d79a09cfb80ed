package mit

// This file plays the service on top of a student's Raft, as the course's tester does. It reads applyCh, passes each
// entry and snapshot to the host to be checked, and asks the Raft to take snapshots. The bytes of every snapshot are
// remembered, so that one which comes back from a disk or a leader can be recognized.

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
)

type snapshotter interface {
	Snapshot(index int, snapshot []byte)
}

// conditionalInstaller is a Raft from the course of 2021 or 2022, which the service asks before it installs a snapshot.
type conditionalInstaller interface {
	CondInstallSnapshot(term, index int, snapshot []byte) bool
}

var (
	// snapshotIndexes maps the bytes of each snapshot that a service has taken to its index.
	snapshotIndexes = map[string]int{}
	// savedIndexes caches the results of savedSnapshot, by the bytes on the disk.
	savedIndexes = map[string]int{}
)

// runService is the service on top of the Raft: it reads applyCh, and takes a snapshot now and then.
func (n *node) runService(receive func() (sim.Sent, bool)) {
	for sent, ok := receive(); ok; sent, ok = receive() {
		n.handleApplyMsg(sent)
	}
}

// handleApplyMsg handles one message from applyCh. It uses reflection, as each solution has its own ApplyMsg type.
func (n *node) handleApplyMsg(sent sim.Sent) {
	message := dereference(reflect.ValueOf(sent.Value))
	field := message.FieldByName

	// If the index of the saved snapshot is unknown, assume that the snapshot ends just before the first entry.
	if n.isStartUnknown && isTrue(field("CommandValid")) {
		snapshotIndex := max(asInt(field("CommandIndex"))-1, 0)
		n.server.Restore("start", snapshotIndex, sim.Sent{})
	}
	n.isStartUnknown = false

	switch {
	case isTrue(field("SnapshotValid")):
		n.installSnapshot(asInt(field("SnapshotTerm")), asInt(field("SnapshotIndex")), field("Snapshot").Bytes(), sent)
	case isTrue(field("CommandValid")):
		n.applyEntry(asInt(field("CommandIndex")), field("Command").Interface(), sent)
	default:
		n.server.Ignore()
	}
}

// applyEntry hands an entry to the state machine, and takes a snapshot if one is due.
func (n *node) applyEntry(index int, command any, sent sim.Sent) {
	before := n.server.Applied()
	n.server.Apply(index, command, sent)
	isNew := n.server.Applied() > before

	// With an interval of 10, snapshots are due at the indexes 9, 19 and so on. An interval of 0 turns them off.
	interval := sim.Settings.SnapshotInterval
	isSnapshotDue := interval > 0 && (index+1)%interval == 0
	if isNew && isSnapshotDue {
		n.takeSnapshot(index)
	}
}

// installSnapshot accepts a snapshot only if some service has taken exactly these bytes at this index.
func (n *node) installSnapshot(term, index int, snapshot []byte, sent sim.Sent) {
	if installer, mustAsk := n.raft.(conditionalInstaller); mustAsk {
		isAccepted := false
		withTaskName("CondInstallSnapshot", func() { isAccepted = installer.CondInstallSnapshot(term, index, snapshot) })
		if !isAccepted {
			return
		}
	}

	takenAtIndex, isKnown := snapshotIndexes[string(snapshot)]
	switch {
	case isKnown && takenAtIndex == index:
		n.server.Restore("snapshot", index, sent)
	case len(snapshot) == 0 && sim.Settings.Project.TesterYear == 2021:
		// The tester of 2021 skips an empty snapshot.
	default:
		// Fail the run: the bytes are from another index, or are no snapshot at all (index 0).
		claimed := host.Delivery{Kind: "snapshot", Index: index}
		actual := host.Delivery{Kind: "snapshot", Index: takenAtIndex}
		host.Report(host.Harm{
			Kind: "snapshot", Server: n.server.Index, At: sent.Site.Lines(), This: &claimed, Other: &actual,
		})
	}
}

// restoreService starts the service from the snapshot on the disk. If the disk has bytes that contain no known
// snapshot, handleApplyMsg infers the index later.
func (n *node) restoreService() {
	index := n.savedSnapshot()
	n.server.Restore("start", index, sim.Sent{})
	n.isStartUnknown = index == 0 && len(n.disk.ReadSnapshot()) > 0
}

// savedSnapshot returns the index of the snapshot on the disk, or 0.
func (n *node) savedSnapshot() int {
	if len(snapshotIndexes) == 0 {
		return 0
	}
	saved := string(n.disk.ReadSnapshot())
	if _, isKnown := savedIndexes[saved]; !isKnown {
		savedIndexes[saved] = newestSnapshotIn(saved)
	}
	return savedIndexes[saved]
}

// newestSnapshotIn returns the highest index of a known snapshot anywhere inside the saved bytes, or 0. Until 2021, the
// tester did not read the disk, so a solution could wrap the snapshot in its own data.
func newestSnapshotIn(saved string) (newest int) {
	for snapshot, index := range snapshotIndexes {
		if strings.Contains(saved, snapshot) {
			newest = max(newest, index)
		}
	}
	return newest
}

// takeSnapshot hands the Raft a snapshot up to index. It has the format of the course's tests (the index, then all
// commands), because some solutions look inside.
func (n *node) takeSnapshot(index int) {
	raft, canSnapshot := n.raft.(snapshotter)
	if !canSnapshot {
		return
	}

	// Our clients' commands are integers. Anything else, such as a solution's own no-op, stays nil.
	commands := make([]any, index+1)
	for i := range commands {
		if command, isFromClient := host.CommandAt(i).(int); isFromClient {
			commands[i] = command
		}
	}

	var snapshot bytes.Buffer
	encoder := gob.NewEncoder(&snapshot)
	if encoder.Encode(index) != nil || encoder.Encode(commands) != nil {
		panic("gob cannot encode integers")
	}
	snapshotIndexes[snapshot.String()] = index
	withTaskName("Snapshot", func() { raft.Snapshot(index, snapshot.Bytes()) })
}

// withTaskName names the running goroutine during a call, so that a deadlock report can say which call never returned.
func withTaskName(name string, call func()) {
	task := sim.Current()
	task.Name = name
	call()
	task.Name = ""
}
