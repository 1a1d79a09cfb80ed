package mit

// This file tests a guess at where a student's Raft keeps its log or commit index. The guess must agree with what the
// server has shown from outside: the entries that it has applied, the requests that it has sent, and the index that
// Start has promised for each command.
//
// Start is the method through which the service submits a command. It returns the index at which the leader has
// appended the command, and we call that index a promise. A guess at the log is a logLayout, and a guess at the commit
// index is the path to a field. guess.go discards the guesses that fail these tests.

import (
	"reflect"
	"slices"

	"rafttrace/lab/host"
)

// evidence is what is known about a server without any guess.
type evidence struct {
	server int
	// raft is the student's Raft, from which the guessed fields are read.
	raft reflect.Value
	// applied is the last index that the server has applied.
	applied int
	// savedSnapshot is the last index in the snapshot on the server's disk, or 0.
	savedSnapshot int
	// started is the highest index that Start has promised in the server's current term as the leader.
	started int
	// sent holds the requests since the last observation.
	sent []sentRequest
	// newVote is the candidate that the server has voted for since the last observation, or -1.
	newVote int
}

// commitProblem says why a field cannot be the commit index. It is "ahead" if it exceeds the log's last index, and
// "behind" if the server has applied or announced a higher index. An empty string means that the field fits.
func (known evidence) commitProblem(field *path, logEnd int) string {
	// Some followers let their commit index fall or run ahead, so check only a leader that has accepted a command.
	if known.started <= 0 {
		return ""
	}

	commit := field.intIn(known.raft)
	hasSentHigherCommit := slices.ContainsFunc(known.sent, func(r sentRequest) bool {
		if r.commit == nil {
			return false
		}
		// A request is stored with sentShift added. Recover the solution's own number, and adjust it as the field's
		// value was adjusted: for the guess commitIndex+1, the offset is 1.
		sentCommit := *r.commit - sentShift
		return sentCommit+field.offset > commit
	})
	switch {
	case commit > logEnd:
		return "ahead"
	case commit < known.applied || hasSentHigherCommit:
		return "behind"
	default:
		return ""
	}
}

// hasTakenSnapshot reports whether any server's service has taken a snapshot in this run.
func hasTakenSnapshot() bool { return len(snapshotIndexes) > 0 }

// keepsPromises reports whether a layout yields a log in which each command is at its promised index.
func (known evidence) keepsPromises(layout logLayout) bool {
	_, fitsPromises := layout.read(known.raft, known.savedSnapshot)
	return fitsPromises
}

// allows reports whether a layout yields a log that has what the server has started and applied.
func (known evidence) allows(layout logLayout) bool {
	log, fitsPromises := layout.read(known.raft, known.savedSnapshot)
	if !fitsPromises {
		return false
	}
	// Until the first snapshot, the log must reach from index 1 to the last promised index. Later, a stale leader may
	// replace its log with a snapshot.
	if !hasTakenSnapshot() && (log.After > 0 || lastIndex(log) < known.started) {
		return false
	}
	return known.hasLastApplied(log)
}

// hasLastApplied reports whether the last applied entry has been compacted, or is in the log with the right command.
func (known evidence) hasLastApplied(log *host.Log) bool {
	if known.applied <= known.savedSnapshot {
		return true
	}
	if known.applied > lastIndex(log) {
		return false
	}
	firstIndex := log.After + 1
	if known.applied < firstIndex {
		return true
	}

	// A client's command is a positive number. The log shows any other command, such as a no-op, as 0.
	command, _ := host.CommandAt(known.applied).(int)
	return log.Entries[known.applied-firstIndex].Command() == max(command, 0)
}
