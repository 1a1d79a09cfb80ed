package mit

// This file tests a guess at where a student's Raft keeps its log or commit index. The guess must agree with what the
// server has shown from outside: the entries that it has applied, the requests that it has sent, and the index that
// Start has promised for each command.

import (
	"reflect"
	"slices"

	"rafttrace/lab/host"
)

// evidence is what is known about a server without any guess.
type evidence struct {
	server                 int
	raft                   reflect.Value
	applied, savedSnapshot int
	// started is the highest index that Start has promised in the server's current term as the leader.
	started int
	// sent holds the requests since the last observation, and newVote is the vote that it has cast since then, or -1.
	sent    []sentRequest
	newVote int
}

// commitProblem says why a field cannot be the commit index: ahead, behind, or an empty string if it can be.
func (known evidence) commitProblem(field *path, lastIndex int) string {
	// Some followers let their commit index fall or run ahead, so check only a leader that has accepted a command.
	if known.started <= 0 {
		return ""
	}

	commit := field.intIn(known.raft)
	hasSentHigherCommit := slices.ContainsFunc(known.sent, func(r sentRequest) bool {
		// Undo the shift with which the request was stored, and count from the same base as the field.
		return r.commit != nil && *r.commit-sentShift+field.offset > commit
	})
	switch {
	case commit > lastIndex:
		return "ahead"
	case commit < known.applied || hasSentHigherCommit:
		return "behind"
	default:
		return ""
	}
}

// hasTakenSnapshot reports whether any server's service has taken a snapshot in this run.
func hasTakenSnapshot() bool { return len(snapshotIndexes) > 0 }

func (known evidence) keepsPromises(layout logLayout) bool {
	_, fitsPromises := layout.read(known.raft, known.savedSnapshot)
	return fitsPromises
}

// allows reports whether a layout yields a log that has what the server has started and applied.
func (known evidence) allows(layout logLayout) bool {
	log, fitsPromises := layout.read(known.raft, known.savedSnapshot)
	isAppliedInSnapshot := known.applied <= known.savedSnapshot
	if !fitsPromises || lastIndex(log) < known.applied && !isAppliedInSnapshot {
		return false
	}
	// Until the first snapshot, the log must reach from index 1 to the last promised index. Later, a stale leader may
	// replace its log with a snapshot.
	if !hasTakenSnapshot() && (log.After > 0 || lastIndex(log) < known.started) {
		return false
	}

	// If the last applied entry is still in the log, it must have the command that was applied.
	slot := known.applied - log.After - 1
	command, _ := host.CommandAt(known.applied).(int)
	return isAppliedInSnapshot || slot < 0 || log.Entries[slot].Command() == max(command, 0)
}
