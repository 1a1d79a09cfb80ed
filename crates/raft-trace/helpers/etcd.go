// Writes a trace of etcd's Raft library, for raft-trace, to the file that RAFT_TRACE names.
package raft

import (
	"encoding/json"
	"os"
	"time"
)

// Tracer is a raft.TraceLogger for all servers of one run. Build with -tags with_tla.
//
//	tracer := BeginRun[raft.TracingEvent](t.Name())
//	defer tracer.End()
//	config.TraceLogger = tracer
type Tracer[Event any] struct {
	name string
	file *os.File
}

// BeginRun begins a run.
func BeginRun[Event any](name string) *Tracer[Event] {
	tracer := &Tracer[Event]{name: name}
	if path := os.Getenv("RAFT_TRACE"); path != "" {
		file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
		if err != nil {
			panic(err)
		}
		tracer.file = file
	}
	tracer.write(map[string]any{"run": name})
	return tracer
}

// End ends the run. Servers that still run write nothing more.
func (t *Tracer[Event]) End() {
	t.write(map[string]any{"end": t.name})
	t.file.Close()
}

// TraceEvent is called by the library.
func (t *Tracer[Event]) TraceEvent(event *Event) {
	t.write(map[string]any{"ts": time.Now(), "event": event})
}

func (t *Tracer[Event]) write(line map[string]any) {
	if t.file != nil {
		json.NewEncoder(t.file).Encode(line)
	}
}
