package sim

import (
	"encoding/json"
	"os"
)

// Settings describe the run. They come from the environment, because the solution's initializers already need them.
var Settings = readSettings()

// RunSettings mirrors Settings in lab/solution/protocol/wire.rs.
type RunSettings struct {
	Seed uint64
	// Stalls lets the scheduler hold up goroutines at random, as a busy machine would.
	Stalls bool
	// SnapshotInterval is the number of entries between two snapshots, or 0 for none.
	SnapshotInterval int `json:"snapshot_interval"`
	Project          Project
	// OutputFile collects what the solution prints or logs, if the user wants to see it.
	OutputFile string `json:"output_file"`
	// KeepsJournal is set while a failure is replayed for its report.
	KeepsJournal bool `json:"keeps_journal"`
	// Fields maps log, commit or offset to the solution's field that the user has named for it.
	Fields map[string]string
	// Guess names the fields that the survey, an early run, has found. It is nil during the survey.
	Guess json.RawMessage
}

// Project describes the student's Go module. It mirrors project in builder/project.go.
type Project struct {
	// Folder is the Raft package's folder, in which the course's tests run.
	Folder string
	// HasSynchronousTimers is set if Stop and Reset discard an unread tick.
	HasSynchronousTimers bool
	IgnoresRandSeed      bool
	// TesterYear is the first year of the course whose tester behaves like the solution's, or 0 for TinyKV.
	TesterYear int
	// PeersReadAt is the line at which a TinyKV solution reads Config.peers.
	PeersReadAt string
}

func readSettings() (settings RunSettings) {
	if err := json.Unmarshal([]byte(os.Getenv("RAFT_TRACE_LAB")), &settings); err != nil {
		panic("this program is started by `raft-trace lab`: " + err.Error())
	}
	return settings
}
