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

// In 2021 and 2022, the service asks before it installs a snapshot.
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
		message := dereference(reflect.ValueOf(sent.Value))
		field := message.FieldByName
		// If the saved snapshot could not be read, trust the first entry to follow it.
		if n.isStartUnknown && isTrue(field("CommandValid")) {
			n.server.Restore("start", max(asInt(field("CommandIndex"))-1, 0), sim.Sent{})
		}
		n.isStartUnknown = false
		switch {
		case isTrue(field("SnapshotValid")):
			n.installSnapshot(asInt(field("SnapshotTerm")), asInt(field("SnapshotIndex")), field("Snapshot").Bytes(), sent)
		case isTrue(field("CommandValid")):
			index := asInt(field("CommandIndex"))
			before := n.server.Applied()
			n.server.Apply(index, field("Command").Interface(), sent)
			isNew := n.server.Applied() > before
			if interval := sim.Settings.SnapshotInterval; isNew && interval > 0 && (index+1)%interval == 0 {
				n.takeSnapshot(index)
			}
		default:
			n.server.Ignore()
		}
	}
}

// installSnapshot accepts a snapshot only if some service has taken exactly these bytes at this index.
func (n *node) installSnapshot(term, index int, snapshot []byte, sent sim.Sent) {
	if installer, asks := n.raft.(conditionalInstaller); asks {
		isAccepted := false
		withTaskName("CondInstallSnapshot", func() { isAccepted = installer.CondInstallSnapshot(term, index, snapshot) })
		if !isAccepted {
			return
		}
	}

	actual, isKnown := snapshotIndexes[string(snapshot)]
	switch {
	case isKnown && actual == index:
		n.server.Restore("snapshot", index, sent)
	// The tester of 2021 skips an empty snapshot.
	case len(snapshot) > 0 || sim.Settings.Project.TesterYear != 2021:
		this := host.Delivery{Kind: "snapshot", Index: index}
		other := host.Delivery{Kind: "snapshot", Index: actual}
		host.Report(host.Harm{
			Kind: "snapshot", Server: n.server.Index, At: sent.Site.Lines(), This: &this, Other: &other,
		})
	}
}

// restoreService starts the service from the snapshot on the disk.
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
	// Search for the known snapshots inside the saved bytes. Until 2021, the tester did not read the disk, so a
	// solution could wrap the snapshot in its own data.
	if _, isKnown := savedIndexes[saved]; !isKnown {
		savedIndexes[saved] = 0
		for snapshot, index := range snapshotIndexes {
			if strings.Contains(saved, snapshot) {
				savedIndexes[saved] = max(savedIndexes[saved], index)
			}
		}
	}
	return savedIndexes[saved]
}

// takeSnapshot hands the Raft a snapshot up to index. It has the format of the course's tests (the index, then all
// commands), because some solutions look inside.
func (n *node) takeSnapshot(index int) {
	raft, canSnapshot := n.raft.(snapshotter)
	if !canSnapshot {
		return
	}
	commands := make([]any, index+1)
	for i := range commands {
		if command, isOurs := host.CommandAt(i).(int); isOurs {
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
